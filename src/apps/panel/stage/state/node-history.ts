// Rebuilds the variables of one node at any time from the changes to their items.

import type { ValueBranch, ValueTree } from '../../../../base/value-tree.ts';
import type { ValueTable } from '../../../../output/editor-api/scene.ts';
import { countUpTo } from '../sorted.ts';

export interface NodeState {
  /** `before` is the value before the node's latest change. */
  readonly variables: readonly { readonly name: string; readonly value: ValueTree; readonly before: ValueTree }[];
  /** The time of that change, or null if it has had none. */
  readonly changedMs: number | null;
  /** Set if the values are unknown, because their recording ended at this time. */
  readonly endedMs?: number;
}

type Editable = string | (ValueBranch & { readonly keys: string[]; readonly items: ValueTree[] });

export class NodeHistory {
  private readonly rows: readonly number[];
  private readonly times: readonly number[];
  /** The variables after the first `applied` rows. */
  private values = new Map<number, Editable>();
  private applied = 0;
  private last: { readonly end: number; readonly state: NodeState } | undefined;

  constructor(
    private readonly table: ValueTable,
    readonly node: number,
  ) {
    this.rows = [...table.node.keys()].filter((row) => table.node[row] === node);
    this.times = this.rows.map((row) => table.time[row] as number);
  }

  at(timeMs: number): NodeState {
    const { fullAt = Infinity } = this.table;
    const now = Math.round(timeMs * 1e6);
    if (now >= fullAt) return { variables: [], changedMs: null, endedMs: fullAt / 1e6 };
    const end = countUpTo(this.times, now);
    if (this.last?.end !== end) this.last = { end, state: this.rebuild(end) };
    return this.last.state;
  }

  private rebuild(end: number): NodeState {
    const time = this.times[end - 1] ?? 0;
    const start = countUpTo(this.times, time - 1);
    this.seek(start);
    const earlier = new Map([...this.values].map(([variable, value]) => [variable, copyOf(value)]));
    const later = new Map([...this.values].map(([variable, value]) => [variable, copyOf(value)]));
    for (const row of this.rows.slice(start, end)) this.apply(later, row);
    const variables = [...later]
      .sort((a, b) => a[0] - b[0])
      .map(([variable, value]) => ({ name: this.table.variables[variable] ?? '', value, before: earlier.get(variable) ?? value }));
    return { variables, changedMs: start > 0 ? time / 1e6 : null };
  }

  private seek(count: number): void {
    if (count < this.applied) {
      this.values = new Map();
      this.applied = 0;
    }
    while (this.applied < count) this.apply(this.values, this.rows[this.applied++] as number);
  }

  private apply(values: Map<number, Editable>, row: number): void {
    const { table } = this;
    const variable = table.variable[row] as number;
    const index = table.index[row] as number;
    const value = table.values[table.value[row] as number];
    const key = table.values[table.key[row] as number];
    const edited = values.get(variable);
    if (index < 0 || typeof edited !== 'object') {
      values.set(variable, copyOf(value ?? ''));
      return;
    }
    edited.items.splice(index, table.removed[row] as number, ...(value === undefined ? [] : [value]));
    edited.keys.splice(index, table.removed[row] as number, ...(typeof key === 'string' ? [key] : []));
  }
}

function copyOf(value: ValueTree): Editable {
  return typeof value === 'string' ? value : { ...value, keys: [...value.keys], items: [...value.items] };
}
