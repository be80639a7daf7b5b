import type { CompiledProperty } from '../../compiler/program.ts';
import type { StateCondition } from '../../model/exploration-rules.ts';
import { spanKey } from '../../model/span-key.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Interner } from '../states/interner.ts';
import type { Properties } from './properties.ts';

/** State constraints, as in TLC. A state that violates one is stored and checked, but it has no successors. */
export class Constraints {
  /** By constraint, whether some state was cut off by it. The last entry says whether some state satisfied them all. */
  private readonly seen: boolean[];
  private readonly compiled: readonly CompiledProperty[];
  /** By view, the memoized result of `evaluate`. */
  private readonly results: number[] = [];

  constructor(
    private readonly all: readonly StateCondition[],
    private readonly cache: StepCache,
    private readonly properties: Properties,
    private readonly interner: Interner,
  ) {
    this.seen = new Array<boolean>(all.length + 1).fill(false);
    this.compiled = all.map(
      ({ deployment, condition }) => cache.programs[deployment]?.conditions.get(spanKey(condition.span)) as CompiledProperty,
    );
  }

  /** The names of the constraints that have cut off a run. */
  get cutting(): readonly string[] {
    return this.all.filter((_, at) => this.seen[at]).map(({ name }) => name);
  }

  get excludeEverything(): boolean {
    return this.cutting.length > 0 && !this.seen[this.all.length];
  }

  /** Whether runs end in this state. `vector` has the exact length of the state. */
  cutOff(vector: Int32Array): boolean {
    const view = this.properties.stateViewOf(this.cache, vector, 0);
    if (view < 0) return false;
    this.results[view] ??= this.evaluate(vector);
    return this.results[view] > 0;
  }

  /** The number of constraints that a state violates. */
  private evaluate(vector: Int32Array): number {
    const { all, cache, properties } = this;
    properties.loadMessages(vector);
    let violated = 0;
    for (const [at, compiled] of this.compiled.entries()) {
      const { deployment, name } = all[at] as StateCondition;
      const { instances, members, correct } = properties.observe(cache, vector, deployment);
      if (compiled.check(instances, members, correct, -1) === null) continue;
      const failure = compiled.failure(instances, members, correct, -1);
      if (failure) throw new CannotExplore(`the constraint \`${name}\` ends in an error: ${failure.message}`);
      this.note(at);
      violated++;
    }
    if (violated === 0) this.note(all.length);
    return violated;
  }

  /** A new entry counts as an interned value, because all workers and every resumed search repeat the states that intern one. */
  private note(at: number): void {
    if (this.seen[at]) return;
    this.interner.admit();
    this.seen[at] = true;
  }
}

/** As in "the constraint `Small`". */
export function constraintsText(names: readonly string[], word: 'and' | 'or'): string {
  const noun = names.length > 1 && word === 'and' ? 'constraints' : 'constraint';
  return `the ${noun} ${names.map((name) => `\`${name}\``).join(` ${word} `)}`;
}
