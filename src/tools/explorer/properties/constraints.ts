import type { CompiledProperty } from '../../../compiler/program.ts';
import { readsInFlight, type StateCondition } from '../../../language/model/exploration-rules.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Interner } from '../states/interner.ts';
import { PairInterner } from '../states/pair-interner.ts';
import type { MessageRules } from './exploration-rules.ts';
import { type Properties, readsOf } from './properties.ts';
import { ViewMemo } from './view-memo.ts';

/** State constraints, as in TLC. A state that violates one is stored and checked, but it has no successors. */
export class Constraints {
  /** By constraint, whether some state was cut off by it. The last entry says whether some state satisfied them all. */
  private readonly seen: boolean[];
  private readonly compiled: readonly CompiledProperty[];
  /** Constraints usually read less than the properties, such as a few counters, so they have views of their own. */
  private readonly results = new ViewMemo(
    (vector) => this.viewOf(vector),
    (vector) => this.evaluate(vector),
  );
  private readonly reads: readonly number[];
  private readonly readsMessages: boolean;
  private readonly views = new PairInterner();
  /** By node state, an id for the part that constraints read. */
  private readonly nodeViews: number[] = [];
  private readonly nodeViewIds = new Map<string, number>();

  constructor(
    private readonly all: readonly StateCondition[],
    private readonly cache: StepCache,
    private readonly properties: Properties,
    private readonly rules: MessageRules,
    private readonly interner: Interner,
  ) {
    this.seen = new Array<boolean>(all.length + 1).fill(false);
    this.compiled = all.map(
      ({ deployment, condition }) => cache.programs[deployment]?.conditions.get(spanKey(condition.span)) as CompiledProperty,
    );
    this.reads = readsOf(cache.programs.map((_, deployment) => this.compiled.filter((_, at) => all[at]?.deployment === deployment)));
    this.readsMessages = all.some(({ condition }) => readsInFlight(condition));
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
    return !this.properties.isMidStep(vector) && this.results.get(vector, 0) > 0;
  }

  private viewOf(vector: ArrayLike<number>): number {
    const { cache, nodeViews, nodeViewIds, views } = this;
    while (nodeViews.length < cache.nodeStates.count) {
      const text = cache.nodeStates.viewText(nodeViews.length, this.reads);
      if (!nodeViewIds.has(text)) nodeViewIds.set(text, nodeViewIds.size);
      nodeViews.push(nodeViewIds.get(text) as number);
    }
    let view = 0;
    for (let at = 0; at < cache.nodes.length; at++) view = views.intern(view, nodeViews[vector[at] as number] as number);
    return this.readsMessages ? this.rules.extendView(views, view, vector) : view;
  }

  /** The number of constraints that a state violates. */
  private evaluate(vector: ArrayLike<number>): number {
    const { all, cache, properties } = this;
    properties.load(cache, vector);
    let violated = 0;
    for (const [at, compiled] of this.compiled.entries()) {
      const { deployment, name } = all[at] as StateCondition;
      const { instances, members, correct } = properties.observed(cache, vector, deployment);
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
