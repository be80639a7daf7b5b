import type { AllowedFaults } from '../environment/allowed-faults.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import { PairInterner } from '../states/pair-interner.ts';

/** A crash or a recovery. */
export interface CrashStep {
  readonly nodeIndex: number;
  readonly action: number;
}

/**
 * The crashes and recoveries that the fault model allows. They depend only on the nodes' statuses, so they are memoized for each pattern.
 */
export class CrashSteps {
  private readonly byPattern: (readonly CrashStep[])[] = [];
  /** Interns a pattern one node at a time, skipping the nodes that are up. */
  private readonly patterns = new PairInterner();

  constructor(
    private readonly cache: StepCache,
    private readonly faults: AllowedFaults,
  ) {}

  /** The steps are ordered by node index, and then by `NodeStatus`. */
  enabledIn(states: Int32Array): readonly CrashStep[] {
    const { byPattern, patterns } = this;
    const nodeCount = this.cache.nodes.length;
    let pattern = 0;
    for (let nodeIndex = 0; nodeIndex < nodeCount; nodeIndex++) {
      const status = this.cache.nodeStates.status[states[nodeIndex] as number] as number;
      if (status !== NodeStatus.up) pattern = patterns.intern(pattern, nodeIndex * 8 + status);
    }
    byPattern[pattern] ??= this.find(states);
    return byPattern[pattern] as readonly CrashStep[];
  }

  /** Whether a node can crash into `status` in the middle of its next step, which may be its recovery. */
  allowsMidStep(states: Int32Array, nodeIndex: number, status: number): boolean {
    const { cache } = this;
    const isUp = cache.nodeStates.isUp(states[nodeIndex] as number);
    return this.enabledIn(isUp ? states : states.with(nodeIndex, cache.nodeStates.initial(nodeIndex))).some(
      (step) => step.nodeIndex === nodeIndex && step.action === this.cache.actions.crash + status,
    );
  }

  private find(states: Int32Array): readonly CrashStep[] {
    const { cache, faults } = this;
    const crashed = cache.nodeStates.crashStatusesIn(states);
    return cache.nodes.flatMap((_, nodeIndex) => {
      const current = cache.nodeStates.status[states[nodeIndex] as number];
      if (current === NodeStatus.byzantine) return [];
      if (current !== NodeStatus.up) return faults.recovers(nodeIndex, current) ? [{ nodeIndex, action: cache.actions.recover }] : [];
      return [NodeStatus.crashed, NodeStatus.lostUnsynced, NodeStatus.lostDisk]
        .filter((status) => faults.allows(crashed.with(nodeIndex, status), nodeIndex))
        .map((status) => ({ nodeIndex, action: cache.actions.crash + status }));
    });
  }
}
