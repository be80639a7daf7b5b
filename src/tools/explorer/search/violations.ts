import { failureKey, failuresIn, type StepFailure } from '../nodes/host.ts';
import type { Violation } from '../properties/properties.ts';
import type { Reductions } from '../reductions/reductions.ts';
import type { StoredState } from '../states/state-set.ts';
import { lateMessagesIn } from '../transitions/late-messages.ts';
import { timeIn } from '../transitions/time-steps.ts';
import type { TraceStep, TransitionSystem } from '../transitions/transition-system.ts';
import { TraceBuilder } from './trace-builder.ts';

/** A run that violates a property, fails in a handler, or reaches a condition that is expected to be `reachable`. */
export interface Counterexample {
  /** An index into `Properties.all`, or -1 for a failure that is not expected. */
  readonly property: number;
  readonly failure: StepFailure | null;
  readonly detail: string;
  /** The steps in order, beginning with the startup. */
  readonly path: readonly TraceStep[];
  /** Set if the last steps repeat forever. */
  readonly loops?: true;
  /** The time of the violation in ns, or 0 without a clock. */
  readonly time: number;
  /** The messages that slow nodes delay in the run. */
  readonly late?: readonly number[];
}

/** `detail` is set if the run ends in a permutation of the stored state, so that the violation names other nodes. */
type Trace = Pick<Counterexample, 'path' | 'time' | 'late'> & { readonly detail?: string };

/** Keeps the first counterexample for each property and for each failing statement. */
export class ViolationLog {
  found: Counterexample[] = [];

  constructor(
    private readonly model: TransitionSystem,
    private readonly reductions: Reductions,
    private readonly stateOf: (state: number) => StoredState,
  ) {}

  has(property: number): boolean {
    return this.found.some((other) => other.property === property);
  }

  /** Records that a state violates a property. For liveness, `cycle` has the steps that repeat from there. */
  report(state: StoredState, property: number, detail: string, cycle: readonly TraceStep[] = []): void {
    const trace = this.has(property) ? null : this.traceTo(state, property, null);
    if (trace)
      this.found.push({
        property,
        failure: null,
        detail,
        ...trace,
        path: [...trace.path, ...cycle],
        ...(cycle.length > 0 && { loops: true }),
      });
  }

  /** Records the failures of an outcome. An expected `assert` counts as a violation of its property instead. */
  reportFailures(outcome: number, traceTo: (failure: StepFailure) => Trace | null): void {
    for (const failure of failuresIn(this.model.cache.outcomes.failures[outcome])) {
      const property = this.model.properties.expecting(failure);
      const isSame = (other: Counterexample): boolean =>
        other.failure ? failureKey(other.failure) === failureKey(failure) : other.property === property;
      const trace = this.found.some(isSame) ? null : traceTo(failure);
      if (!trace) continue;
      this.found.push(
        property < 0 ? { property, failure, detail: '', ...trace } : { property, failure: null, detail: failure.message, ...trace },
      );
    }
  }

  /** The run to a state, or to a `failure` in a step from its parent. If there is none, a reduction was wrong, and it is refuted. */
  traceTo(last: StoredState, property: number, failure: StepFailure | null): Trace | null {
    const { model, reductions } = this;
    const { cache, properties } = model;
    const chain = failure ? [] : [last.vector];
    for (let state = last; state.parent >= 0; chain.push(state.vector)) state = this.stateOf(state.parent);
    chain.reverse();
    // A property can name particular nodes, so under symmetry reduction only some states of the last orbit may violate it.
    const needsCheck = reductions.symmetry !== null && properties.all[property]?.kind !== 'history';
    let violation: Violation | undefined;
    const accepts = (state: Int32Array): boolean => {
      if (needsCheck) violation = properties.evaluate(cache, state, 0).find((each) => each.property === property);
      return !needsCheck || violation !== undefined;
    };
    const path = new TraceBuilder(model, reductions).build(chain, accepts, failure);
    if (!path) reductions.refute();
    const late = lateMessagesIn(model, chain, property);
    return path && { path, late, time: timeIn(model, chain.at(-1) as Int32Array), ...(violation && { detail: violation.detail }) };
  }
}
