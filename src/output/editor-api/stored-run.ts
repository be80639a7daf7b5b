// The view of a run that a trace file holds. The file's rows give the tables and the messages in flight. Its opening has what only the
// source and the other seeds can tell, and the release that wrote it draws all of that. Other releases take just the verdicts.

import { counted, formatDuration, formatTime } from '../../base/units.ts';
import type { RunSummary } from '../../execution/simulator/summary/summary.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import { detailAt, nameAt } from '../../execution/simulator/trace/trace-steps.ts';
import type { TracePart } from '../../stored/trace/read-in-parts.ts';
import type { TraceHeader } from '../../stored/trace/trace-file.ts';
import type { StoredResult, StoredVerdict, TraceEnding, TraceOpening } from '../../stored/trace/trace-opening.ts';
import type { TraceFile } from '../../stored/trace/trace-reader.ts';
import { countRequests } from './call-counts.ts';
import type { Scene } from './scene.ts';
import { noSteps } from './step-table.ts';
import { Texts } from './texts.ts';
import { bandsOf } from './trace-bands.ts';
import { collectFlights, tally } from './trace-flights.ts';
import { measureInboxes } from './trace-inboxes.ts';
import { eventKindNames, eventsOf, maxRows, statesOf } from './trace-log.ts';
import { messagesOf } from './trace-messages.ts';
import { plotsOf } from './trace-plots.ts';
import { type RunView, type TopologyView, type VerdictView, viewVersion } from './view-model.ts';

const maxFlights = 30_000;

const tableKeys = ['messageTypes', 'eventKinds', 'variables', 'texts', 'messages', 'events', 'states', 'steps', 'omitted'] as const;
const moveKeys = ['knownMs', 'flights', 'keptShares', 'values'] as const;
/** These need the source, or other runs. */
const liveKeys = ['code', 'deferred', 'declarations', 'further', 'offeredCalls', 'sweep', 'summaryPlaces'] as const;

type Tables = Pick<RunView, (typeof tableKeys)[number]>;
type Moves = Pick<Scene, (typeof moveKeys)[number]>;

/** A view without the parts that rows give. */
interface Described extends Omit<RunView, keyof Tables | 'scene'> {
  readonly scene?: Omit<Scene, keyof Moves> | undefined;
}

/** What a trace file keeps of a view. The file is made to be shared, so it has no path. */
export function toOpening(run: RunView): TraceOpening {
  const view: Described = { ...omit(run, [...tableKeys, ...liveKeys]), handlers: [], scene: run.scene && omit(run.scene, moveKeys) };
  return { result: toResult(run), view: JSON.parse(JSON.stringify(view, dropPlace)) };
}

function omit<Whole extends object, Key extends keyof Whole>(whole: Whole, keys: readonly Key[]): Omit<Whole, Key> {
  return Object.fromEntries(Object.entries(whole).filter(([key]) => !keys.includes(key as Key))) as Omit<Whole, Key>;
}

/** A place leads to a line of the source, whereas a span only stays for its type. */
function dropPlace(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('uri' in value)) return value;
  return 'start' in value ? { ...value, uri: '' } : null;
}

function toResult({ passed, mark, summary, verdicts, scenario, problem }: RunView): StoredResult {
  const isOpen = mark === 'not-checked' || verdicts.some(({ kind, isOpen }) => kind === 'expectation' && isOpen);
  return {
    result: toKind({ passed, isOpen, isNote: mark === null }),
    sentence: summary?.sentence ?? problem ?? scenario,
    detail: summary?.detail ?? '',
    verdicts: verdicts.map(toStoredVerdict),
  };
}

function toStoredVerdict(verdict: VerdictView): StoredVerdict {
  const { text, detail, timeMs } = verdict;
  return { text, result: toKind(verdict), detail, time: timeMs === null ? null : Math.round(timeMs * 1e6) };
}

function toKind({ passed, isOpen, isNote }: { passed: boolean; isOpen: boolean; isNote?: boolean | undefined }): StoredResult['result'] {
  if (!passed) return 'breaks';
  if (isNote) return null;
  return isOpen ? 'not-checked' : 'holds';
}

/** @param release the version of this dsys. */
export function toStoredView({ file, ending }: TracePart, release: string): RunView {
  const { header, trace, opening } = file;
  const own = header.tool === release ? opening?.view : undefined;
  const described = own && isDescribed(own) ? own : describeRows(file);
  const { durationMs, cause } = described;
  const knownMs = trace.truncated ? (trace.time.at(-1) ?? 0) / 1e6 : durationMs;
  const tables = tabulate(trace, durationMs);
  // The opening tells the whole run, and its messages will follow.
  const isComing = ending === 'loading' && described === own;
  const moves: Moves = {
    knownMs: isComing ? durationMs : knownMs,
    ...collectFlights(trace, durationMs, maxFlights),
    values: trace.annex?.values ?? null,
  };
  // The sides count the messages of the whole run.
  const isThere = (row: number): boolean => header.sample === 1 && row < tables.messages.type.length;
  return {
    ...described,
    ...tables,
    scene: described.scene && { ...described.scene, ...moves },
    cause: cause && { ...cause, sides: cause.sides.map((side) => ({ ...side, messages: side.messages.filter(isThere) })) },
    skipsSeeds: true,
    stored: { hasVerdict: opening !== undefined, ending, notes: listNotes(file, ending, knownMs, described !== own) },
  };
}

/** Checks only the parts that are read before the panel gets the view. The checksums vouch for the rest. */
function isDescribed(view: object): view is Described {
  const { version, durationMs, topology, cause } = view as Partial<Described>;
  const hasLength = typeof durationMs === 'number' && durationMs > 0;
  const hasNodes = Array.isArray(topology?.nodes) && topology.nodes.every((node) => typeof node?.name === 'string');
  const hasSides = cause === null || (Array.isArray(cause?.sides) && cause.sides.every((side) => Array.isArray(side?.messages)));
  return version === viewVersion && hasLength && hasNodes && hasSides;
}

function tabulate(trace: Trace, durationMs: number): Tables {
  const texts = new Texts();
  const { messages, omitted } = messagesOf(trace, durationMs, texts, maxRows);
  const events = eventsOf(trace, texts);
  const states = statesOf(trace, texts);
  return {
    messageTypes: trace.names,
    eventKinds: eventKindNames,
    variables: trace.names,
    texts: texts.all,
    messages,
    events: events.table,
    states: states.table,
    steps: noSteps,
    omitted: { messages: omitted, events: events.omitted, states: states.omitted },
  };
}

function describeRows({ header, trace, opening }: TraceFile): Described {
  const durationMs = Math.max(header.end, trace.time.at(-1) ?? 0) / 1e6 || 1;
  const topology = listNodes(header);
  const { result, sentence, detail, verdicts } = opening?.result ?? readViolations(header, trace);
  const summary: RunSummary = { result: result ?? 'not-checked', sentence, detail, scope: '', links: [], picture: null };
  return {
    version: viewVersion,
    scenario: header.scenario,
    faultModel: null,
    variant: header.variant,
    passed: result !== 'breaks',
    mark: result,
    problem: null,
    problemPlace: null,
    seed: header.seed,
    seeds: 1,
    durationMs,
    digest: header.digest,
    topology,
    verdicts: verdicts.map(fromStoredVerdict),
    explored: null,
    cause: null,
    summary,
    handlers: [],
    bands: bandsOf(trace, topology, durationMs),
    plots: plotsOf({ deployments: [], protocols: [] }, trace, durationMs),
    scene: {
      sent: tally(trace, EventKind.send, maxFlights),
      inboxes: measureInboxes(trace, durationMs),
      requests: countRequests(trace.annex?.requests, durationMs * 1e6),
      shown: null,
      members: [],
    },
  };
}

/** A header has no links, so any two nodes may talk. */
function listNodes({ system, nodes }: TraceHeader): TopologyView {
  const zones = [...new Set(nodes.flatMap(({ zone }) => zone ?? []))];
  return {
    system,
    nodes: nodes.map(({ name, zone }) => ({ name, group: name.replace(/\[\d+\]$/, ''), zone: zones.indexOf(zone ?? '') })),
    zones: zones.map((name) => ({ name, parent: -1 })),
    links: [],
    complete: true,
    runsOwnProtocol: true,
  };
}

/** Without an opening, the rows tell what broke, but not whether the scenario expected that, or more. */
function readViolations({ nodes, end }: TraceHeader, trace: Trace): StoredResult {
  const broken = new Map<string, StoredVerdict>();
  for (let row = 0; row < trace.length; row++) {
    if (trace.kind[row] !== EventKind.violation && trace.kind[row] !== EventKind.error) continue;
    const text = nameAt(trace, row) || 'the code';
    if (!broken.has(text)) broken.set(text, { text, result: 'breaks', detail: detailAt(trace, row), time: trace.time[row] as number });
  }
  const verdicts = [...broken.values()];
  const [first] = verdicts;
  if (first) return { result: 'breaks', sentence: `\`${first.text}\` fails at ${formatTime(first.time ?? 0)}.`, detail: '', verdicts };
  return { result: null, sentence: `A run of ${counted(nodes.length, 'node')} over ${formatDuration(end)}.`, detail: '', verdicts };
}

function fromStoredVerdict({ text, result, detail, time }: StoredVerdict): VerdictView {
  const marks = { passed: result !== 'breaks', isOpen: result === 'not-checked', ...(result === null && { isNote: true as const }) };
  return { text, kind: 'expectation', ...marks, detail, seed: null, place: null, timeMs: time === null ? null : time / 1e6 };
}

function listNotes({ header, trace, opening }: TraceFile, ending: TraceEnding, knownMs: number, isPlain: boolean): string[] {
  const where = `${formatTime(knownMs * 1e6)} of ${formatDuration(header.end)}, after ${counted(trace.length, 'event')}`;
  const endings: Readonly<Record<TraceEnding, string>> = {
    whole: trace.truncated ? `This trace holds only a part of the run: it ends at ${where}.` : '',
    incomplete: `This file is incomplete: it ends at ${where}.`,
    damaged: `This file was edited or damaged: its intact part ends at ${where}.`,
    large: `This trace is too long to show: the pictures end at ${where}. \`--trace-sample\` saves fewer.`,
    loading: `Loading the events after ${formatTime(knownMs * 1e6)}…`,
  };
  const saved = `dsys ${header.tool} saved this run, so only its ${opening ? 'verdicts and events' : 'events'} are shown`;
  return [
    endings[ending],
    header.sample > 1 ? `This trace holds one message in ${header.sample}.` : '',
    isPlain ? `${saved}, as if all nodes were linked. For all pictures, run \`${header.file}\` again.` : '',
  ].filter(Boolean);
}
