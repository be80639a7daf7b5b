// Where the decisions that two members `show` first differ. Unlike the values in the rows of a trace, they are whole.

import type { ValueTree } from '../../../base/value-tree.ts';
import type { Violation } from '../result.ts';
import type { ShownTable } from '../trace/annex.ts';

export interface RivalDecisions {
  /** From 1. */
  readonly position: number;
  /** The innermost named field in which they differ, or ''. */
  readonly field: string;
  readonly values: readonly [string, string];
}

export function findRivalDecisions(table: ShownTable, violation: Violation, nodes: readonly number[]): RivalDecisions | null {
  if (table.fullAt !== undefined && table.fullAt <= violation.time) return null;
  const [one = [], other = []] = nodes.map((node) => listDecisions(table, violation, node));
  const at = one.findIndex((decision, index) => decision !== other[index]);
  const differences = listDifferences(one[at], other[at], '');
  // A string, such as a command, says more than a number or a node.
  const difference = differences.find(({ values }) => values[0].startsWith('"')) ?? differences[0];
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

/** The places in which both have a plain value, and these differ. */
function listDifferences(one: ValueTree | undefined, other: ValueTree | undefined, field: string): Omit<RivalDecisions, 'position'>[] {
  if (typeof one === 'string' && typeof other === 'string') return one === other ? [] : [{ field, values: [one, other] }];
  if (typeof one !== 'object' || typeof other !== 'object' || one.kind === 'set' || one.kind === 'map') return [];
  return one.items.flatMap((item, at) => listDifferences(item, other.items[at], one.keys[at] ?? field));
}
