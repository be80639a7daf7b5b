import { failureKey, failuresIn, type StepFailure } from '../nodes/host.ts';
import type { Reductions } from '../reductions/reductions.ts';
import { AtomicSteps } from '../transitions/atomic-steps.ts';
import { SuccessorGenerator, type SuccessorSink } from '../transitions/successors.ts';
import { startStep, stepOf, type TraceStep, type TransitionSystem } from '../transitions/transition-system.ts';

/**
 * Reconstructs the steps of a counterexample. The state set keeps only each state's parent, so the steps between them are generated again.
 * Under symmetry reduction the stored states are representatives, and the builder follows all real states that map to them.
 */
export class TraceBuilder implements SuccessorSink {
  private readonly successors: SuccessorGenerator;
  private readonly atomic: AtomicSteps;
  /** The stored state to reach next. */
  private target: Int32Array = new Int32Array(0);
  /** The real states that match the target, keyed by their text. */
  private matches = new Map<string, { readonly vector: Int32Array; readonly steps: readonly TraceStep[] }>();
  private maxMatches = 0;
  /** The steps to the state that is being expanded. */
  private steps: readonly TraceStep[] = [];
  private wantedFailure: string | null = null;
  private failingSteps: readonly TraceStep[] | null = null;

  constructor(
    private readonly model: TransitionSystem,
    private readonly reductions: Reductions,
  ) {
    this.atomic = new AtomicSteps(model, this, reductions.deadMessages);
    this.successors = new SuccessorGenerator(model, this.atomic.input, reductions.deadMessages);
  }

  /** A run through the states of `chain` that ends with `failure`, or else in a state that `accepts`. Null if there is no such run. */
  build(chain: readonly Int32Array[], accepts: (state: Int32Array) => boolean, failure: StepFailure | null): readonly TraceStep[] | null {
    const { symmetry } = this.reductions;
    // An orbit can be huge. Any one of its states will do, unless the property names particular nodes.
    return (symmetry && this.follow(chain, accepts, failure, 1)) ?? this.follow(chain, accepts, failure, Number.POSITIVE_INFINITY);
  }

  private follow(
    chain: readonly Int32Array[],
    accepts: (state: Int32Array) => boolean,
    failure: StepFailure | null,
    maxMatches: number,
  ): readonly TraceStep[] | null {
    const { initialStates } = this.successors;
    this.maxMatches = maxMatches;
    this.matches = new Map();
    this.wantedFailure = null;
    this.target = chain[0] as Int32Array;
    const { start } = this.model;
    if (start?.vectors) this.matches.set('', { vector: this.target, steps: start.path });
    else
      initialStates.forEachStartup({
        onStartup: (startup) => {
          this.steps = startup.map(startStep);
          initialStates.build(startup);
        },
      });
    for (const target of chain.slice(1)) {
      this.target = target;
      this.expandMatches();
    }
    if (!failure) return [...this.matches.values()].find(({ vector }) => accepts(vector))?.steps ?? null;
    this.wantedFailure = failureKey(failure);
    this.expandMatches();
    return this.failingSteps;
  }

  private expandMatches(): void {
    const { matches } = this;
    const { persistentSets, symmetry } = this.reductions;
    this.matches = new Map();
    for (const { vector, steps } of matches.values()) {
      this.steps = steps;
      // A real state and its representative may have different persistent sets.
      if (persistentSets && !symmetry) this.successors.persistentSet = persistentSets.select(vector, vector.length);
      this.successors.expand(vector, vector.length);
    }
  }

  onSuccessor(next: Int32Array, length: number, label: number): void {
    if (length !== this.target.length || this.matches.size >= this.maxMatches) return;
    const vector = next.slice(0, length);
    this.reductions.symmetry?.canonicalize(next, length, this.model.layout.head);
    if (!this.target.every((value, i) => value === next[i]) || this.matches.has(vector.join())) return;
    this.matches.set(vector.join(), { vector, steps: this.stepsThrough(label) });
  }

  private stepsThrough(label: number): readonly TraceStep[] {
    return [...this.steps, ...[...this.atomic.earlier, label].filter((each) => each !== 0).map(stepOf)];
  }

  onFailure(label: number): void {
    const step = stepOf(label);
    const failures = failuresIn(this.model.cache.outcomes.failures[step.outcome]);
    if (failures.some((each) => failureKey(each) === this.wantedFailure)) this.failingSteps ??= this.stepsThrough(label);
  }
}
