/*
 * Tells a hunt which states are new in a way that may matter. An abstraction keeps a few state variables and ignores the others, the
 * messages, and which node is which. A feature is the hash of a state under one abstraction. A collision only makes a state look familiar.
 *
 * Each set of variables gives two abstractions. The exact one keeps their values: "the terms are 2, 2 and 3". The coarse one keeps only
 * their sizes and their order among the nodes: "one term is ahead of the other two".
 */
import type { TransitionSystem } from '../transitions/transition-system.ts';

/** Pairs are formed among this many of the variables that properties read. */
const maxPaired = 6;

/** An exact abstraction of all variables, or of one that no property reads, is a `detail`. */
export type Grade = 'coarse' | 'exact' | 'detail';

export function mix(hash: number, value: number): number {
  const mixed = Math.imul(hash ^ value, 0x9e_37_79_b1);
  return (Math.imul(mixed ^ (mixed >>> 15), 0x85_eb_ca_6b) + 1) | 0;
}

/** A value of a variable. Equal values are the same object. */
interface VariableValue {
  readonly hash: number;
  readonly order: number | string;
  /** The number of its items, or else whether it is other than 0, `false` and `none`. */
  readonly size: number;
}

const absent: VariableValue = { hash: 0, order: '', size: -1 };

export class Abstractions {
  /** The sets of variables, as indexes into the variables of all deployments. Set `i` has the abstractions `2i` (coarse) and `2i + 1`. */
  private readonly sets: readonly (readonly number[])[];
  readonly grades: readonly Grade[];
  /** By node state, the values of its variables. */
  private readonly values: (readonly VariableValue[])[] = [];
  private readonly known = new Map<string, VariableValue>();

  /** `reads`: see `NodeStateTable`. */
  constructor(
    private readonly model: TransitionSystem,
    reads: readonly number[],
  ) {
    const isRead = model.cache.programs.flatMap(({ state }, deployment) =>
      state.map((_, at) => (((reads[deployment] as number) >>> Math.min(at, 31)) & 1) === 1),
    );
    const all = [...isRead.keys()];
    const read = all.filter((variable) => isRead[variable]);
    const paired = read.slice(0, maxPaired);
    const pairs = paired.flatMap((first, at) => paired.slice(at + 1).map((second) => [first, second]));
    this.sets = [...all.map((variable) => [variable]), ...pairs, ...(read.length > 2 ? [read] : []), all];
    this.grades = this.sets.flatMap((set): Grade[] =>
      set.every((variable) => isRead[variable]) ? ['coarse', 'exact'] : ['exact', 'detail'],
    );
  }

  /** Reports the features of a state in which one node has changed from the node state `before`. */
  forEachChanged(vector: Int32Array, nodeIndex: number, before: number, report: (abstraction: number, feature: number) => void): void {
    if (vector[nodeIndex] === before) return;
    const nodes: (readonly VariableValue[])[] = [];
    for (let at = 0; at < this.model.layout.nodeCount; at++) nodes.push(this.valuesOf(vector[at] as number));
    const old = this.valuesOf(before);
    const now = nodes[nodeIndex] as readonly VariableValue[];
    for (let at = 0; at < this.sets.length; at++) {
      const set = this.sets[at] as readonly number[];
      if (set.every((variable) => old[variable] === now[variable])) continue;
      let coarseSum = 0;
      let exactSum = 0;
      for (const values of nodes) {
        let coarse = 0;
        let exact = 0;
        for (const variable of set) {
          const value = values[variable] as VariableValue;
          let rank = 0;
          for (const other of nodes) if (other[variable] !== value && (other[variable] as VariableValue).order < value.order) rank += 1;
          coarse = mix(coarse, (value.size << 10) + rank);
          exact = mix(exact, value.hash);
        }
        coarseSum = (coarseSum + coarse) | 0;
        exactSum = (exactSum + exact) | 0;
      }
      report(2 * at, coarseSum);
      report(2 * at + 1, exactSum);
    }
  }

  /** Stands for the branch that a handler took: the variables that the step changed, and the types of the messages that it sent. */
  branchOf(before: number, outcome: number): number {
    const { messages, outcomes } = this.model.cache;
    const old = this.valuesOf(before);
    const now = this.valuesOf(outcomes.nextOf(outcome));
    let hash = 0;
    for (let variable = 0; variable < old.length; variable++) if (old[variable] !== now[variable]) hash = mix(hash, variable);
    for (const message of outcomes.emitted[outcome] as Int32Array) hash = mix(hash, ~(messages.kind[message] as number));
    return hash;
  }

  private valuesOf(state: number): readonly VariableValue[] {
    this.values[state] ??= this.read(state);
    return this.values[state];
  }

  private read(state: number): readonly VariableValue[] {
    const { nodeStates, programs } = this.model.cache;
    const instances = nodeStates.load(state);
    return programs.flatMap((program, deployment) =>
      program.state.map(({ type }, at) => {
        const instance = instances[deployment];
        if (!instance) return absent;
        const value: unknown = instance.read(at);
        const text = program.canonical(value, type);
        const key = `${deployment} ${at} ${text}`;
        const known = this.known.get(key);
        if (known) return known;
        const isNumber = typeof value === 'number' && type.kind !== 'Node';
        const made = { hash: mix(1, this.known.size), order: isNumber ? value : type.kind === 'Node' ? 0 : text, size: sizeOf(value) };
        this.known.set(key, made);
        return made;
      }),
    );
  }
}

function sizeOf(value: unknown): number {
  if (typeof value !== 'object' || value === null) return Number(Boolean(value));
  return Array.isArray(value) ? value.length : 'size' in value && typeof value.size === 'number' ? value.size : 1;
}
