import { printable } from '../../../base/printable.ts';
import { counted, formatSeconds } from '../../../base/units.ts';
import { EventKind, type Trace } from '../../../execution/simulator/trace/trace.ts';
import { contentAt, isFault, nameAt, stepsOf } from '../../../execution/simulator/trace/trace-steps.ts';
import type { TraceFile } from '../../../stored/trace/trace-reader.ts';
import { describeEvent } from '../trace-text.ts';

/** The maximum length of an arrow's label. Longer labels make the diagram wider than a page. */
const maxLabelLength = 80;

/** Viewers such as GitHub reject a diagram with more characters than this (Mermaid's `maxTextSize`). */
const maxDiagramSize = 50_000;
/** The characters reserved for the header and the closing note. */
const sizeAround = 1_000;
/** The maximum number of participants in a diagram without events. */
const maxIdleParticipants = 100;

/**
 * Renders a sequence diagram, with an arrow for each delivered message, `--x` for each lost one, and notes for faults,
 * violations, events and calls. After `limit` lines, or at the viewers' size limit, a note says how many events were
 * omitted.
 */
export function* renderMermaid({ header, trace }: TraceFile, limit: number): Generator<string> {
  const { causeOf } = stepsOf(trace);
  const participants = new Map<number, string>();
  const lines: string[] = [];
  let size = sizeAround;
  let more = 0;
  for (let row = 0; row < trace.length; row += 1) {
    const line = lineOf(trace, row, causeOf);
    if (line === null) continue;
    const added = [trace.node[row] as number, trace.peer[row] as number]
      .filter((node, at, both) => node >= 0 && !participants.has(node) && both.indexOf(node) === at)
      .map((node) => [node, participant(trace, node)] as const);
    size += [line, ...added.map(([, text]) => text)].reduce((sum, text) => sum + text.length + '  \n'.length, 0);
    if (more > 0 || lines.length >= limit || size > maxDiagramSize) {
      more += 1;
      continue;
    }
    for (const [node, text] of added) participants.set(node, text);
    lines.push(line);
  }
  yield `%% ${escaped(`${header.system}.${header.scenario}, seed ${header.seed}, digest ${header.digest}`)}\nsequenceDiagram\n`;
  if (lines.length === 0)
    for (const node of trace.nodes.slice(0, maxIdleParticipants).keys()) participants.set(node, participant(trace, node));
  const shown = [...participants].sort(([a], [b]) => a - b);
  for (const [, text] of shown) yield `  ${text}\n`;
  const all = shown.length > 1 ? `n${shown[0]?.[0]},n${shown.at(-1)?.[0]}` : `n${shown[0]?.[0]}`;
  for (const line of lines) yield `  ${line.replace(/^Note over ALL:/, `Note over ${all}:`)}\n`;
  if (more > 0) yield `  Note over ${all}: ${counted(more, 'more event')}. Choose with --from, --to, --nodes and --limit\n`;
}

function participant(trace: Trace, node: number): string {
  return `participant n${node} as ${escaped(trace.nodes[node] ?? '')}`;
}

/** The diagram line for a row, or null if the row is not drawn. `ALL` is a placeholder for all participants. */
function lineOf(trace: Trace, row: number, causeOf: Int32Array): string | null {
  const kind = trace.kind[row] as number;
  const node = trace.node[row] as number;
  const peer = trace.peer[row] as number;
  const time = formatSeconds(trace.time[row] as number);
  if ((kind === EventKind.deliver || kind === EventKind.lose) && node >= 0 && peer >= 0) {
    return `n${peer}${kind === EventKind.deliver ? '->>' : '--x'}n${node}: ${label(`${nameAt(trace, row)} ${contentAt(trace, row, causeOf)}`)} (${time})`;
  }
  const noted = [
    EventKind.violation,
    EventKind.error,
    EventKind.emit,
    EventKind.timeout,
    EventKind.call,
    EventKind.reply,
    EventKind.giveUp,
  ];
  if (!isFault(kind) && !(noted as readonly number[]).includes(kind)) return null;
  return `Note over ${node < 0 ? 'ALL' : `n${node}`}: ${label(describeEvent(trace, row).text)} (${time})`;
}

function label(text: string): string {
  const characters = [...text.replaceAll(/\s+/g, ' ').trim()];
  return escaped(characters.length > maxLabelLength ? `${characters.slice(0, maxLabelLength - 1).join('')}…` : characters.join(''));
}

/**
 * Mermaid ends a statement at `;` or a line break, begins an entity with `#`, a comment with `%%`, and reads `end` and `wrap:` as
 * keywords. After `style` or `classDef`, it takes `:#…;` for a color and drops the semicolon.
 */
function escaped(text: string): string {
  return printable(text)
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[#;<>%&\\$]/g, entity)
    .replaceAll(/\bend\b|wrap:|(?:style|classDef)(?=.*:)/gi, (word) => `${entity(word)}${word.slice(1)}`);
}

function entity(text: string): string {
  return `#${text.charCodeAt(0)};`;
}
