// The entry of a map or list in which two nodes differ. It needs the whole values, because the rows of a trace cut them off.

import type { ValueTree } from '../../../base/value-tree.ts';
import type { Violation } from '../result.ts';
import type { ValueTable } from '../trace/annex.ts';
import { EventKind } from '../trace/trace.ts';
import { detailAt, nameAt } from '../trace/trace-steps.ts';
import { findDifference } from './decisions.ts';
import { wordsOf } from './differing-words.ts';
import type { CausalHistory } from './past.ts';

export interface DifferingEntry {
  /** `verdict[4]` or `log[2].command` */
  readonly path: string;
  readonly values: readonly [string, string];
  /** For each node, the first row of the step that wrote it, or -1 for an initial value. */
  readonly steps: readonly number[];
}

interface Entry {
  readonly value: ValueTree | undefined;
  readonly time: number;
}

/** Entries may differ harmlessly, so it prefers one whose key the counterexample names, and then one that was just written. */
export function findDifferingEntry(
  history: CausalHistory,
  violation: Violation,
  owner: string,
  variable: string,
  nodes: readonly number[],
): DifferingEntry | null {
  const table = history.trace.annex?.values;
  if (!table || (table.fullAt ?? Infinity) <= violation.time) return null;
  const index = table.variables.findIndex((name) => name === variable || name === `${owner}.${variable}`);
  const [one, other] = nodes.map((node) => listEntries(table, index, node, violation.time));
  const differing = [...(one ?? [])].flatMap(([key, { value, time }]) => {
    const difference = findDifference(value, other?.get(key)?.value);
    return difference ? { key, ...difference, isNew: [time, other?.get(key)?.time].includes(violation.time) } : [];
  });
  const named = new Set(wordsOf(violation.detail));
  const found = differing.find(({ key }) => named.has(key)) ?? differing.find(({ isNew }) => isNew) ?? differing[0];
  if (!found) return null;
  const { key, path, values } = found;
  const steps = [one, other].map((entries, at) =>
    findWrite(history, nodes[at] ?? -1, entries?.get(key)?.time ?? 0, variable, values[at] ?? ''),
  );
  return { path: `${variable}[${key}]${path}`, values, steps };
}

/** By key or position. Empty for a variable that is no map or list. */
function listEntries(table: ValueTable, variable: number, node: number, until: number): Map<string, Entry> {
  let entries: (Entry & { readonly key: ValueTree | undefined })[] = [];
  let isSet = false;
  for (const [row, time] of table.time.entries()) {
    if (time > until) break;
    if (table.node[row] !== node || table.variable[row] !== variable) continue;
    const value = table.values[table.value[row] as number];
    const index = table.index[row] as number;
    if (index < 0) {
      entries = [];
      isSet = typeof value === 'object' && value.kind === 'set';
      continue;
    }
    const added = value === undefined ? [] : [{ key: table.values[table.key[row] as number], value, time }];
    entries.splice(index, table.removed[row] as number, ...added);
  }
  return new Map(isSet ? [] : entries.map((entry, at) => [String(entry.key ?? at), entry]));
}

/** Of the node's steps at that time, the first that shows the value, or else the last. */
function findWrite({ trace, stepOf, last }: CausalHistory, node: number, time: number, variable: string, value: string): number {
  let step = -1;
  for (let row = 0; time > 0 && row <= last; row += 1) {
    if (trace.time[row] !== time || trace.node[row] !== node) continue;
    step = Math.max(step, stepOf[row] as number);
    if (trace.kind[row] === EventKind.state && nameAt(trace, row) === variable && wordsOf(detailAt(trace, row)).includes(value)) break;
  }
  return step;
}
