import { uniqueBy } from '../../../base/unique-by.ts';
import { Fairness } from '../liveness/fairness.ts';
import type { StepFailure } from '../nodes/host.ts';
import { SuccessorGenerator, type SuccessorSink } from '../transitions/successors.ts';
import { stepOf, type TransitionSystem } from '../transitions/transition-system.ts';

/** A state, with the transition that leads to it. */
export interface Successor {
  readonly vector: Int32Array;
  /** See `stepOf`. */
  readonly label: number;
  /** If the failure ends the run, `vector` is the state before the step. */
  readonly failure: StepFailure | null;
  /** For an initial state, the outcomes of its startup. */
  readonly starts: readonly number[];
}

/** Further initial states are not offered. */
const maxInitialStates = 64;

/** Lists the successors of one state at a time, without reductions, for a user who steps through an exploration. */
export class Stepper implements SuccessorSink {
  private readonly generator: SuccessorGenerator;
  private successors: Successor[] = [];
  private failed = new Set<number>();
  private starts: readonly number[] = [];

  constructor(private readonly model: TransitionSystem) {
    this.generator = new SuccessorGenerator(model, this);
  }

  initialStates(): readonly Successor[] {
    const { initialStates } = this.generator;
    this.successors = [];
    initialStates.forEachStartup({
      isDone: () => this.successors.length >= maxInitialStates,
      onStartup: (startup) => {
        this.starts = startup;
        initialStates.build(startup, false);
      },
    });
    return this.successors;
  }

  successorsOf({ vector }: Successor): readonly Successor[] {
    this.successors = [];
    this.failed = new Set();
    this.starts = [];
    this.generator.expand(vector, vector.length);
    const fatal = [...this.failed].filter((label) => !this.successors.some((each) => each.label === label));
    // Steps to equal states are offered once. For example, a crash that loses unsynced writes is a plain crash if there are none.
    const distinct = uniqueBy(this.successors, (each) => each.vector.join());
    return [...distinct, ...fatal.map((label) => ({ vector, label, starts: [] }))].map((each) => ({
      ...each,
      failure: this.model.cache.outcomes.failures[stepOf(each.label).outcome] ?? null,
    }));
  }

  /** The liveness properties that are violated because a fair run can stop in this state. */
  unfulfilledIn(vector: Int32Array): readonly number[] {
    const { layout, obligations } = this.model;
    if (!obligations || !new Fairness(this.model).isQuiescent(vector, vector.length)) return [];
    return obligations.of(vector[layout.obligations] as number).map(({ property }) => property);
  }

  onSuccessor(vector: Int32Array, length: number, label: number): void {
    this.successors.push({ vector: vector.slice(0, length), label, failure: null, starts: this.starts });
  }

  onFailure(label: number): void {
    this.failed.add(label);
  }
}
