// What the protocols show of their members at some time: labels, leaders and decisions.

import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { ValueTree } from '../../../base/value-tree.ts';
import type { ShownLine, ShownTable } from '../../../output/editor-api/scene.ts';
import type { PlayedRun } from '../../../output/editor-api/view-model.ts';
import { countUpTo } from './sorted.ts';
import { summarize } from './state/value-words.ts';

const maxLabels = 2;
const maxLabelLength = 14;

export interface Label {
  readonly name: string;
  readonly text: string;
}

/** The first position at which members have decided differently. */
export interface Fork {
  readonly line: number;
  readonly position: number;
  readonly camps: readonly { readonly value: ValueTree; readonly nodes: readonly number[] }[];
}

/** A time in which a member takes itself for the leader. */
export interface Reign {
  readonly node: number;
  readonly fromMs: number;
  readonly toMs: number;
}

const emptyTable: ShownTable = { lines: [], values: [], time: [], node: [], line: [], index: [], value: [] };

/** A cursor in the table. Moving forward applies only the rows in between. */
export class Shown {
  /** The number of rows that are applied. It identifies the state. */
  applied = 0;
  readonly table: ShownTable;
  /** By line and node: the value of a label, 1 for a leader, or the decisions. */
  private states: Map<number, number[]>[] = [];
  /** By node: its labels, each with the longest text that it ever has. */
  private readonly labelLines = new Map<number, Map<number, string>>();

  constructor(table: ShownTable | null) {
    this.table = table ?? emptyTable;
    const { lines, line, node, value } = this.table;
    const ofArrows = lines.findIndex(({ points }) => points);
    for (const [row, index] of line.entries()) {
      if (lines[index]?.kind !== 'label' || index === ofArrows) continue;
      const own = getOrInsert(this.labelLines, node[row] as number, () => new Map<number, string>());
      const text = this.textOf(value[row] as number);
      if (text.length >= (own.get(index) ?? '').length) own.set(index, text);
    }
    this.reset();
  }

  seek(timeMs: number): void {
    const { time, fullAt = Infinity } = this.table;
    const now = Math.round(timeMs * 1e6);
    const wanted = now >= fullAt ? 0 : countUpTo(time, now);
    if (wanted < this.applied) this.reset();
    while (this.applied < wanted) this.apply(this.applied++);
  }

  labelsOf(node: number): Label[] {
    return this.linesOf(node).flatMap(([line]) => {
      const [value] = this.states[line]?.get(node) ?? [];
      return value === undefined ? [] : { name: this.nameOf(line), text: this.textOf(value) };
    });
  }

  /** The labels with their longest texts, for which the picture keeps room. */
  widestLabelsOf(node: number): Label[] {
    return this.linesOf(node).map(([line, text]) => ({ name: this.nameOf(line), text }));
  }

  countDecisions(line: number, node: number): number {
    return this.states[line]?.get(node)?.length ?? 0;
  }

  leads(node: number): boolean {
    return this.table.lines.some(({ kind }, line) => kind === 'leader' && this.states[line]?.get(node)?.[0] === 1);
  }

  /** In order of their start. A crash ends one, and what a Byzantine member claims is none. */
  listReigns({ bands, durationMs }: Pick<PlayedRun, 'bands' | 'durationMs'>): Reign[] {
    const { line, node, index, time, fullAt = Infinity } = this.table;
    const byMember = Map.groupBy(this.listRows('leader'), (row) => `${line[row]} ${node[row]}`);
    const crashes = bands.filter(({ kind }) => kind === 'crash' || kind === 'outage' || kind === 'byzantine');
    const toReigns = (row: number, at: number, rows: readonly number[]): Reign[] => {
      if (index[row] !== 1) return [];
      const toMs = Math.min(durationMs, (time[rows[at + 1] ?? -1] ?? fullAt) / 1e6);
      return interrupt({ node: node[row] as number, fromMs: (time[row] as number) / 1e6, toMs }, crashes);
    };
    return [...byMember.values()].flatMap((rows) => rows.flatMap(toReigns)).sort((a, b) => a.fromMs - b.fromMs);
  }

  listRows(kind: ShownLine['kind']): number[] {
    const { lines, line } = this.table;
    return [...line.keys()].filter((row) => lines[line[row] as number]?.kind === kind);
  }

  findFork(isHonest: (node: number) => boolean): Fork | null {
    for (const [line, { kind }] of this.table.lines.entries()) {
      if (kind !== 'decided') continue;
      const logs = [...(this.states[line] ?? [])].filter(([node]) => isHonest(node)).sort((a, b) => a[0] - b[0]);
      const position = firstDisagreement(logs.map(([, log]) => log));
      if (position === Infinity) continue;
      const decided = logs.filter(([, log]) => position < log.length);
      const camps = [...Map.groupBy(decided, ([, log]) => log[position] as number)]
        .sort((a, b) => a[0] - b[0])
        .map(([value, members]) => ({ value: this.table.values[value] as ValueTree, nodes: members.map(([node]) => node) }));
      return { line, position, camps };
    }
    return null;
  }

  private linesOf(node: number): [number, string][] {
    return [...(this.labelLines.get(node) ?? [])].sort((a, b) => a[0] - b[0]).slice(0, maxLabels);
  }

  private nameOf(line: number): string {
    return (this.table.lines[line] as ShownLine).name;
  }

  /** A member of an enum needs no type beside the label's name. */
  private textOf(value: number): string {
    const tree = this.table.values[value] ?? '';
    return summarize(typeof tree === 'string' ? tree.replace(/^[A-Z]\w*\.(?=\w+$)/, '') : tree, maxLabelLength);
  }

  private reset(): void {
    this.applied = 0;
    this.states = this.table.lines.map(() => new Map());
  }

  private apply(row: number): void {
    const { lines, line, node, index, value } = this.table;
    const { kind } = lines[line[row] as number] as ShownLine;
    if (kind === 'spread' || kind === 'keeps') return;
    const state = getOrInsert(this.states[line[row] as number] as Map<number, number[]>, node[row] as number, () => []);
    if (kind === 'leader') {
      state[0] = index[row] as number;
      return;
    }
    state.length = index[row] as number;
    if ((value[row] as number) >= 0) state.push(value[row] as number);
  }
}

function interrupt(reign: Reign, crashes: PlayedRun['bands']): Reign[] {
  if (reign.toMs <= reign.fromMs) return [];
  const crash = crashes.find(({ nodes, fromMs, toMs }) => fromMs < reign.toMs && reign.fromMs < toMs && nodes.includes(reign.node));
  if (!crash) return [reign];
  return [...interrupt({ ...reign, toMs: crash.fromMs }, []), ...interrupt({ ...reign, fromMs: crash.toMs }, crashes)];
}

/** Two logs that differ can't both agree with the longest. */
function firstDisagreement(logs: readonly (readonly number[])[]): number {
  const longest = logs.reduce((best, log) => (log.length > best.length ? log : best), []);
  const positions = logs.map((log) => log.findIndex((value, at) => value !== longest[at])).filter((at) => at >= 0);
  return positions.reduce((least, at) => Math.min(least, at), Infinity);
}
