// Where the decisions that two members `show` first differ. Unlike the values in the rows of a trace, they are whole.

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

function listDecisions(table: ShownTable, { deployment, time }: Violation, node: number): ValueTree[] {
  const line = table.lines.findIndex((each) => each.deployment === deployment && each.kind === 'decided');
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
