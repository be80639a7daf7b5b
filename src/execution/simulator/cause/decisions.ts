// Where the decisions that two members `show` first differ. Unlike the values in the rows of a trace, they are whole.

import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { ValueTree } from '../../../base/value-tree.ts';
import type { Violation } from '../result.ts';
import type { ShownTable } from '../trace/annex.ts';

interface Difference {
  /** The innermost named field in which two values differ, and the way to it, such as `.block.txs[0]`. Both may be ''. */
  readonly field: string;
  readonly path: string;
  readonly values: readonly [string, string];
}

export interface RivalDecisions extends Difference {
  /** From 1. */
  readonly position: number;
}

export function findRivalDecisions(table: ShownTable, violation: Violation, nodes: readonly number[]): RivalDecisions | null {
  if (table.fullAt !== undefined && table.fullAt <= violation.time) return null;
  const [one = [], other = []] = nodes.map((node) => listDecisions(table, violation, node));
  const at = one.findIndex((decision, index) => decision !== other[index]);
  const difference = findDifference(one[at], other[at]);
  return difference ? { position: at + 1, ...difference } : null;
}

export interface UndoneDecisions {
  readonly nodes: readonly number[];
  /** The most that one of them gives up at once. */
  readonly count: number;
  readonly time: number;
}

/** The members that give up their side of a fork after the violation. Null unless all honest members agree in the end. */
export function findUndone(
  table: ShownTable,
  violation: Violation,
  { position }: RivalDecisions,
  byzantine: readonly number[],
): UndoneDecisions | null {
  if (table.fullAt !== undefined) return null;
  const line = findLine(table, violation);
  const logs = new Map<number, number[]>();
  const dropped: { readonly node: number; readonly value: number; readonly count: number; readonly time: number }[] = [];
  for (const [row, value] of table.value.entries()) {
    const [node, index, time] = [table.node[row] as number, table.index[row] as number, table.time[row] as number];
    if (table.line[row] !== line || byzantine.includes(node)) continue;
    const log = getOrInsert(logs, node, () => []);
    const held = log[position - 1];
    if (time >= violation.time && index < position && held !== undefined)
      dropped.push({ node, value: held, count: log.length - index, time });
    log.length = index;
    if (value >= 0) log.push(value);
  }
  const [winner, ...rivals] = new Set([...logs.values()].flatMap((log) => log[position - 1] ?? []));
  const losses = dropped.filter(({ value }) => value !== winner);
  if (rivals.length > 0 || winner === undefined || !losses[0]) return null;
  const nodes = [...new Set(losses.map(({ node }) => node))].sort((a, b) => a - b);
  return { nodes, count: Math.max(...losses.map(({ count }) => count)), time: losses[0].time };
}

function findLine({ lines }: ShownTable, { deployment }: Violation): number {
  return lines.findIndex((each) => each.deployment === deployment && each.kind === 'decided');
}

function listDecisions(table: ShownTable, violation: Violation, node: number): ValueTree[] {
  const line = findLine(table, violation);
  const { time } = violation;
  const decisions: ValueTree[] = [];
  for (const [row, value] of table.value.entries()) {
    if (table.line[row] !== line || table.node[row] !== node || (table.time[row] as number) > time) continue;
    decisions.length = table.index[row] as number;
    if (value >= 0) decisions.push(table.values[value] as ValueTree);
  }
  return decisions;
}

export function findDifference(one: ValueTree | undefined, other: ValueTree | undefined): Difference | undefined {
  const differences = listDifferences(one, other, '', '');
  // A string, such as a command, says more than a number or a node.
  return differences.find(({ values }) => values[0].startsWith('"')) ?? differences[0];
}

/** The places in which both have a plain value, and these differ. */
function listDifferences(one: ValueTree | undefined, other: ValueTree | undefined, field: string, path: string): Difference[] {
  if (typeof one === 'string' && typeof other === 'string') return one === other ? [] : [{ field, path, values: [one, other] }];
  if (typeof one !== 'object' || typeof other !== 'object' || one.kind === 'set' || one.kind === 'map') return [];
  return one.items.flatMap((item, at) =>
    listDifferences(item, other.items[at], one.keys[at] ?? field, one.keys[at] ? `${path}.${one.keys[at]}` : `${path}[${at}]`),
  );
}
