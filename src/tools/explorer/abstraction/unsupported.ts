import type { Exploration } from '../../../language/model/exploration.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';

/**
 * The abstraction needs a model in which an additional message never disables a step or changes a property, and in which a delivery
 * depends only on the state of its receiver. It also has to start at the beginning, because its ids are not those of a prefix.
 */
export function obstacleToAbstraction(model: TransitionSystem, { from, waypoints }: Exploration): string | undefined {
  const { cache, clock, faults, layout, midStepStatuses, networkFaults, obligations, rules } = model;
  const obstacles: readonly (readonly [unknown, string])[] = [
    [clock, 'a `duration`'],
    [obligations, '`liveness`'],
    [from, '`from`'],
    [waypoints, '`waypoints`'],
    [rules?.hasInstant, '`instant`'],
    [rules?.readsMessages, '`in_flight`'],
    [faults.hasFifoLinks, 'FIFO links'],
    [networkFaults, 'zone outages'],
    [layout.signatures >= 0, 'Byzantine nodes that make up signed messages'],
    [cache.readsRefusing, 'crashes in a protocol that reads `refusing`'],
    [midStepStatuses.length > 0 && cache.runner.dispatcher.isUsed, 'crashes in a protocol with `uses`'],
    [midStepStatuses.length > 0, '`loses` in a protocol that calls `sync`'],
  ];
  return obstacles.find(([applies]) => applies)?.[1];
}
