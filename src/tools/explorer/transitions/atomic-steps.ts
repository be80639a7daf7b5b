import { formatCount } from '../../../base/units.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import type { MessageFilter } from './state-builder.ts';
import { SuccessorGenerator, type SuccessorSink } from './successors.ts';
import type { TransitionSystem } from './transition-system.ts';

/** The limits on the deliveries that follow each other in one step, and on the intermediate states of one step. */
const maxDeliveries = 200;
const maxIntermediateStates = 100_000;

/**
 * Merges a step with the deliveries of the instant messages that it causes, in every order, so that a search stores no state in between.
 * It sits between a `SuccessorGenerator` and its sink.
 */
export class AtomicSteps implements SuccessorSink {
  /** While the sink is called: the labels of the transitions that came before the one that it receives. */
  readonly earlier: number[] = [];
  /** One generator for each depth, because a generator's buffers are in use while its successors are expanded. */
  private readonly generators: SuccessorGenerator[] = [];
  private readonly intermediate = new Set<string>();

  constructor(
    private readonly model: TransitionSystem,
    private readonly sink: SuccessorSink,
    private readonly filter: MessageFilter | null,
  ) {}

  /** What a generator reports to. Without instant messages, that is the sink itself. */
  get input(): SuccessorSink {
    return this.model.rules?.hasInstant ? this : this.sink;
  }

  onSuccessor(vector: Int32Array, length: number, label: number, isVisible: boolean): void {
    const { earlier, generators } = this;
    if (!this.model.rules?.dueIn(vector, length)) {
      this.sink.onSuccessor(vector, length, label, isVisible);
      return;
    }
    const depth = earlier.length;
    if (depth === 0 && this.intermediate.size > 0) this.intermediate.clear();
    if (depth >= 2 && !this.isNew(vector, length, label)) return;
    generators[depth] ??= new SuccessorGenerator(this.model, this, this.filter);
    earlier.push(label);
    try {
      generators[depth].expand(vector, length);
    } finally {
      earlier.pop();
    }
  }

  onFailure(label: number): void {
    this.sink.onFailure(label);
  }

  /** False if the same transitions have already led to this state in another order. Fairness depends on which ones were taken. */
  private isNew(vector: Int32Array, length: number, label: number): boolean {
    const { earlier, intermediate } = this;
    const fix = 'Remove a message from `instant`.';
    if (earlier.length > maxDeliveries)
      throw new CannotExplore(`a step doesn't end, because instant messages cause each other more than ${maxDeliveries} times. ${fix}`);
    if (intermediate.size > maxIntermediateStates)
      throw new CannotExplore(`the instant messages of one step lead to more than ${formatCount(maxIntermediateStates)} states. ${fix}`);
    const key = `${[...earlier, label].sort()} ${vector.subarray(0, length)}`;
    return intermediate.size < intermediate.add(key).size;
  }
}
