/*
 * A log orders the steps of different nodes only through their messages, so it stands for many interleavings. A breadth-first search of
 * its consistent cuts decides whether some or all of them violate an invariant. Only steps that change what the invariant reads count.
 */

import type { CompiledProperty, Instance, Program } from '../../../compiler/program.ts';
import type { Candidate } from './candidate.ts';
import type { LogLine } from './log.ts';

/** A node after a line of its log. */
export interface Moment {
  readonly line: LogLine;
  /** Undefined if several states fit the log. */
  readonly state: Candidate['state'] | undefined;
  readonly isUp: boolean;
  /** A vector clock, indexed by node. */
  readonly clock: readonly number[];
}

export interface Violation {
  readonly line: LogLine;
  readonly bindings: string;
}

export class Interleavings {
  /** A violation in at least one interleaving. */
  possible: Violation | undefined;
  private readonly changes: (Moment & { readonly key: string; readonly cost: number })[][] = [];

  /**
   * @param arity how many members the invariant compares at a time, or 0 if it needs all of them.
   * @param budget the remaining work, which bounds time and memory. It is negative if the search is incomplete.
   */
  constructor(
    readonly invariant: CompiledProperty,
    readonly arity: number,
    private readonly program: Program,
    private readonly instances: readonly (Instance | undefined)[],
    public budget: number,
  ) {}

  /** The first moment of each member must be its initial state. */
  record(node: number, moment: Moment): void {
    if (this.arity === 1 || this.budget < 0) return;
    this.changes[node] ??= [];
    const changes = this.changes[node];
    let key = `${moment.isUp}`;
    const state = moment.state?.map((value, index) => {
      const variable = this.program.state[index];
      // Keeping every version of the other variables could take quadratic memory.
      if (!variable || !(this.invariant.reads & (1 << Math.min(index, 31)))) return changes[0] ? changes[0].state?.[index] : value;
      key += `;${this.program.canonical(value, variable.type)}`;
      return value;
    });
    const cost = key.length / 100;
    this.budget -= cost;
    if (key !== changes.at(-1)?.key) changes.push({ ...moment, state, key, cost });
  }

  /** Searches every group of `arity` members. Returns a violation only if no interleaving avoids one. */
  search(
    members: readonly number[],
    group: readonly number[] = [],
    size = Math.min(this.arity || Infinity, members.length),
  ): Violation | undefined {
    if (this.arity === 1 || this.budget < 0) return undefined;
    if (group.length === size) return this.searchGroup(group);
    for (let at = 0; at <= members.length - size + group.length; at++) {
      const certain = this.search(members.slice(at + 1), [...group, members[at] as number], size);
      if (certain) return certain;
    }
    return undefined;
  }

  /** A cut has a position in the changes of each node. The search continues only from cuts that satisfy the invariant. */
  private searchGroup(group: readonly number[]): Violation | undefined {
    for (let cuts = [group.map(() => 0)]; ;) {
      const next = new Map<string, number[]>();
      let violation: Violation | undefined;
      for (const cut of cuts) {
        const steps = group.map((node, at) => this.changes[node]?.[(cut[at] as number) + 1]);
        for (const [at, step] of steps.entries()) {
          if (this.budget < 0) return undefined;
          if (!step || group.some((node, other) => other !== at && (steps[other]?.clock[node] ?? Infinity) <= (step.clock[node] as number)))
            continue;
          const after = cut.map((position, other) => (other === at ? position + 1 : position));
          const key = after.join();
          if (next.has(key)) continue;
          const bindings = this.check(group, after, group[at] as number);
          if (bindings === null) next.set(key, after);
          else violation = { line: step.line, bindings };
          this.possible ??= violation;
        }
      }
      if (next.size === 0) return violation;
      cuts = [...next.values()];
    }
  }

  private check(group: readonly number[], cut: readonly number[], changed: number): string | null {
    const correct: number[] = [];
    this.budget -= group.length / 2;
    for (const [at, node] of group.entries()) {
      const moment = this.changes[node]?.[cut[at] as number];
      if (!moment?.state) return null;
      this.budget -= moment.cost;
      this.instances[node]?.restore(moment.state);
      if (moment.isUp) correct.push(node);
    }
    return this.invariant.check(this.instances, group, correct, changed);
  }
}
