import type { AllowedFaults } from '../environment/allowed-faults.ts';
import type { Clock } from '../environment/clock.ts';
import type { ExploredCall } from '../environment/explored-calls.ts';
import type { NetworkFaults } from '../environment/network-faults.ts';
import type { ClientHistories } from '../nodes/client-history.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Constraints } from '../properties/constraints.ts';
import type { MessageRules } from '../properties/exploration-rules.ts';
import type { Obligations } from '../properties/obligations.ts';
import type { Properties } from '../properties/properties.ts';
import type { Budgets } from '../states/budgets.ts';
import type { Interner } from '../states/interner.ts';
import type { StateLayout } from '../states/state-vector.ts';
import type { ByzantineMessages } from './byzantine-messages.ts';
import type { StartFaults } from './start-faults.ts';

/** The model that is checked, with its properties. It knows nothing of a search, so all passes of an exploration share it. */
export interface TransitionSystem {
  readonly layout: StateLayout;
  readonly interner: Interner;
  readonly cache: StepCache;
  readonly properties: Properties;
  /** Null if the exploration has only calls and expectations. */
  readonly rules: MessageRules | null;
  readonly constraints: Constraints | null;
  /** Null unless the exploration checks liveness. */
  readonly obligations: Obligations | null;
  /** Null unless the exploration has a `duration`. */
  readonly clock: Clock | null;
  readonly budgets: Budgets;
  /** The limit on timeouts in a run. It is infinite if every timer that is due fires. */
  readonly timeouts: number;
  readonly calls: readonly ExploredCall[];
  /** By call, the indexes of the nodes that can receive it. */
  readonly callTargets: readonly (readonly number[])[];
  readonly histories: ClientHistories;
  readonly faults: AllowedFaults;
  readonly startFaults: StartFaults;
  /** Null if no state needs to record partitions, omissions, pauses or outages. */
  readonly networkFaults: NetworkFaults | null;
  /** The `NodeStatus` values for which a crash in the middle of a step differs from a crash after it. */
  readonly midStepStatuses: readonly number[];
  /** The actions that make a node Byzantine. */
  readonly byzantineActions: readonly number[];
  /** Null if Byzantine nodes are silent or follow written adversaries. */
  readonly byzantineMessages: ByzantineMessages | null;
  /** Set for a search that is one part of a longer run. The steps of `path` lead to `vectors`, which replace the initial states. */
  readonly start?: { readonly path: readonly TraceStep[]; readonly vectors: readonly Int32Array[] | null };
}

/** Whether a step changes only its node, the budgets, the history and an unordered set of messages. Such models take a fast path. */
export function isPlain({ clock, networkFaults, obligations, faults, histories, layout, rules }: TransitionSystem): boolean {
  return (
    !clock &&
    !networkFaults &&
    !obligations &&
    !faults.hasFifoLinks &&
    !histories.retries &&
    layout.signatures < 0 &&
    !(rules?.restrictsOrder && faults.mayStopReceiving)
  );
}

export interface TraceStep {
  /** An id of `OutcomeTable`. */
  readonly outcome: number;
  /** Whether a duplicate of the delivered message stays in flight. */
  readonly leavesCopy: boolean;
}

/**
 * Decodes the label of a transition, which is twice its outcome, plus one if it leaves a duplicate. Label 0 marks an initial state or
 * the passing of time, and has no step.
 */
export function stepOf(label: number): TraceStep {
  return { outcome: label >>> 1, leavesCopy: (label & 1) === 1 };
}

export const startStep = (outcome: number): TraceStep => ({ outcome, leavesCopy: false });
