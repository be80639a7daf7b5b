// Reads the tables that only pictures need: the inverse of `trace-tables.ts`.

import { getOrInsert } from '../../base/get-or-insert.ts';
import type { ValueBranch, ValueTree } from '../../base/value-tree.ts';
import type { FaultReach, TraceAnnex, ValueTable } from '../../execution/simulator/trace/annex.ts';
import { AnnexBuilder } from '../../execution/simulator/trace/annex-builder.ts';

type Column = Exclude<keyof ValueTable, 'variables' | 'values' | 'fullAt'>;

/** The panel gets all changes in one message, so later ones are left out. */
const maxChanges = 150_000;
const maxDepth = 200;

export class AnnexReader {
  private readonly built = new AnnexBuilder();
  private readonly faults: FaultReach[] = [];
  private readonly changes: Record<Column, number[]> = { time: [], node: [], variable: [], index: [], removed: [], key: [], value: [] };
  private readonly variables = new Map<string, number>();
  private readonly values: ValueTree[] = [];
  private readonly valueIndices = new Map<string, number>();
  private fullAt: number | undefined;

  /**
   * @param nodeOf throws for an unknown name.
   * @param damaged the error for a record of another shape.
   */
  constructor(
    private readonly nodeOf: (name: unknown) => number,
    private readonly damaged: () => Error,
  ) {}

  /** Skips the tables that it doesn't know. */
  read(table: unknown, record: unknown): void {
    if (table === 'faults') this.faults.push(this.readReach(record));
    else if (table === 'hops') this.readHop(this.list(record));
    else if (table === 'waits') this.readWait(this.list(record));
    else if (table === 'values') this.readChange(this.list(record));
  }

  finish(valuesUntil: number | undefined): TraceAnnex {
    const { changes, faults, values } = this;
    const fullAt = this.fullAt ?? valuesUntil;
    const table = { ...changes, variables: [...this.variables.keys()], values, ...(fullAt !== undefined && { fullAt }) };
    return { ...this.built.finish(), faults, values: changes.time.length > 0 ? table : undefined };
  }

  private readReach(record: unknown): FaultReach {
    const { link, sides, nodes, from, to, isOneWay, copy } = (record ?? {}) as Readonly<Record<string, unknown>>;
    const id = this.number(link);
    const find = (names: unknown): number[] => this.list(names).map(this.nodeOf);
    if (sides !== undefined) return { id, kind: 'sides', sides: this.list(sides).map(find) };
    if (nodes !== undefined) return { id, kind: 'nodes', nodes: find(nodes) };
    const ends = { from: find(from), to: find(to), isOneWay: isOneWay === true };
    return { id, kind: 'links', ...ends, ...(copy !== undefined && { copy: this.number(copy) }) };
  }

  private readHop([start, end, from, to, link]: readonly unknown[]): void {
    this.built.addHop(this.number(link), this.nodeOf(from), this.nodeOf(to), this.number(start), this.number(end));
  }

  private readWait([time, node, link]: readonly unknown[]): void {
    this.built.addWait(this.number(link), this.nodeOf(node), this.number(time));
  }

  private readChange([time, node, variable, value, index = -1, removed = 0, key = null]: readonly unknown[]): void {
    const { changes, variables } = this;
    if (changes.time.length >= maxChanges) {
      this.fullAt ??= this.number(time);
      return;
    }
    if (typeof variable !== 'string') throw this.damaged();
    changes.time.push(this.number(time));
    changes.node.push(this.nodeOf(node));
    changes.variable.push(getOrInsert(variables, variable, () => variables.size));
    changes.index.push(this.number(index));
    changes.removed.push(this.number(removed));
    changes.key.push(this.intern(key));
    changes.value.push(this.intern(value));
  }

  private intern(value: unknown): number {
    if (value === null) return -1;
    if (!isValueTree(value, maxDepth)) throw this.damaged();
    return getOrInsert(this.valueIndices, JSON.stringify(value), () => this.values.push(value) - 1);
  }

  private number(value: unknown): number {
    if (typeof value !== 'number') throw this.damaged();
    return value;
  }

  private list(value: unknown): readonly unknown[] {
    if (!Array.isArray(value)) throw this.damaged();
    return value;
  }
}

function isValueTree(value: unknown, depth: number): value is ValueTree {
  if (typeof value === 'string') return true;
  const { kind, name, keys, items } = (value ?? {}) as Partial<ValueBranch>;
  const hasNames = Array.isArray(keys) && [kind, name, ...keys].every((text) => typeof text === 'string');
  return depth > 0 && hasNames && Array.isArray(items) && items.every((item) => isValueTree(item, depth - 1));
}
