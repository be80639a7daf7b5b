/* Follows single runs through a transition system, without reductions, and checks the states on the way. */
import { DeadlineCheck } from '../liveness/deadline-check.ts';
import { Fairness } from '../liveness/fairness.ts';
import { failureKey, failuresIn, type StepFailure } from '../nodes/host.ts';
import type { Violation } from '../properties/properties.ts';
import type { Counterexample } from '../search/violations.ts';
import { SuccessorGenerator, type SuccessorSink } from '../transitions/successors.ts';
import { dueIn, timeIn } from '../transitions/time-steps.ts';
import { startStep, stepOf, type TraceStep, type TransitionSystem } from '../transitions/transition-system.ts';

/** The labels of a run's transitions, from the last one backwards. Runs with a common beginning share it. */
export interface Trail {
  readonly label: number;
  readonly parent: Trail | null;
}

/** A run so far. */
export interface Run {
  /** Its last state. If its last step ended in an error, it is the state before that step. */
  readonly vector: Int32Array;
  /** The state in which it began, and the steps to that state. */
  readonly origin: { readonly vector: Int32Array; readonly path: readonly TraceStep[] };
  readonly trail: Trail | null;
}

export interface RunViolation extends Violation {
  /** Identifies the property or the failing statement. */
  readonly key: number | string;
  readonly failure: StepFailure | null;
}

/** Decides whether a successor is wanted. `vector` is only valid during the call. */
type SuccessorFilter = (label: number, vector: Int32Array, length: number, isVisible: boolean) => boolean;

/** A failed `assert` that is expected counts as a violation of the `property` that expects it. */
export function violationOf(property: number, failure: StepFailure): RunViolation {
  return property < 0
    ? { key: failureKey(failure), property, failure, detail: '' }
    : { key: property, property, failure: null, detail: failure.message };
}

export const runFrom = (origin: Run['origin']): Run => ({ vector: origin.vector, origin, trail: null });

export function labelsOf(run: Run): number[] {
  const labels: number[] = [];
  for (let at = run.trail; at; at = at.parent) labels.push(at.label);
  return labels.reverse();
}

export function pathOf(run: Run): readonly TraceStep[] {
  return [...run.origin.path, ...labelsOf(run).flatMap((label) => (label === 0 ? [] : [stepOf(label)]))];
}

export class Runs implements SuccessorSink {
  private readonly generator: SuccessorGenerator;
  private readonly fairness: Fairness;
  private readonly deadlines: DeadlineCheck | null;
  /** The violations that `deadlines` has reported for the current state. */
  private missed: Violation[] = [];
  private emit: SuccessorSink['onSuccessor'] = () => {};
  private current: Int32Array = new Int32Array(0);

  constructor(readonly model: TransitionSystem) {
    this.generator = new SuccessorGenerator(model, this);
    this.fairness = new Fairness(model);
    const { clock, obligations } = model;
    const report = (_: number, property: number, detail: string): number => this.missed.push({ property, detail });
    this.deadlines = obligations && clock && new DeadlineCheck(model, obligations, clock, report);
  }

  get transitions(): number {
    return this.generator.transitions;
  }

  /** The runs that consist of a startup. There can be several, because a fault before the start can be charged to several budgets. */
  afterStartup(startup: readonly number[]): readonly Run[] {
    const path = startup.map(startStep);
    const runs: Run[] = [];
    this.emit = (vector, length) => runs.push(runFrom({ vector: vector.slice(0, length), path }));
    this.generator.initialStates.build(startup, false);
    return runs;
  }

  /** The runs with which a search begins, up to about `most` of them. */
  initial(most: number): readonly Run[] {
    const { start } = this.model;
    if (start?.vectors) return start.vectors.map((vector) => runFrom({ vector, path: start.path }));
    const runs: Run[] = [];
    this.generator.initialStates.forEachStartup({
      isDone: () => runs.length >= most,
      onStartup: (startup) => runs.push(...this.afterStartup(startup)),
    });
    return runs;
  }

  /** The runs that are one transition longer. */
  successorsOf(run: Run, isWanted: SuccessorFilter = () => true): Run[] {
    const runs: Run[] = [];
    if (this.hasEnded(run)) return runs;
    this.current = run.vector;
    this.emit = (vector, length, label, isVisible) => {
      if (isWanted(label, vector, length, isVisible))
        runs.push({ vector: vector.slice(0, length), origin: run.origin, trail: { label, parent: run.trail } });
    };
    this.generator.expand(run.vector, run.vector.length);
    return runs;
  }

  hasEnded({ trail }: Run): boolean {
    return trail !== null && this.model.cache.outcomes.isFatal(trail.label >>> 1);
  }

  /** What the last step of a run and its last state violate. */
  violationsOf({ vector, trail }: Run): readonly RunViolation[] {
    const { model } = this;
    const { cache, histories, layout, networkFaults, obligations, properties } = model;
    const found: RunViolation[] = failuresIn(cache.outcomes.failures[(trail?.label ?? 0) >>> 1]).map((failure) =>
      violationOf(properties.expecting(failure), failure),
    );
    const add = ({ property, detail }: Violation): number => found.push({ key: property, property, failure: null, detail });
    // Properties are not checked in the intermediate states of an outage.
    if (networkFaults && networkFaults.failingZoneIn(vector[layout.faultState] as number) >= 0) return found;
    properties.checkNodes(cache, vector, dueIn(model, vector)).forEach(add);
    if (properties.checksHistory) properties.checkHistory(histories, vector[layout.history] as number).forEach(add);
    if (this.deadlines) {
      this.missed = [];
      this.deadlines.checkQuiescence(0, vector, vector.length);
      this.missed.forEach(add);
      return found;
    }
    const open = obligations?.of(vector[layout.obligations] as number) ?? [];
    if (open.length > 0 && this.fairness.isQuiescent(vector, vector.length))
      for (const { property, text } of open) add({ property, detail: text });
    return found;
  }

  /** Marks the liveness properties as undecided for which the runs so far were too short. */
  markUndecided(): void {
    this.deadlines?.checkCycles();
  }

  counterexampleOf(run: Run, { property, failure, detail }: RunViolation): Counterexample {
    return { property, failure, detail, path: pathOf(run), time: timeIn(this.model, run.vector) };
  }

  onSuccessor(vector: Int32Array, length: number, label: number, isVisible: boolean): void {
    this.emit(vector, length, label, isVisible);
  }

  onFailure(label: number): void {
    if (this.model.cache.outcomes.isFatal(label >>> 1)) this.emit(this.current, this.current.length, label, false);
  }
}
