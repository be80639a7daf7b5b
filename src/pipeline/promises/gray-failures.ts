/* The worst slowdown need not be the largest: that one can depose a leader, while a milder one leaves it in office, too slow to serve. */

import { Engine } from '../../analysis/engine/index.ts';
import { usualTime } from '../../analysis/facts/slow-members.ts';
import { ifDecided } from '../../base/work.ts';
import type { ReplayFault } from '../../findings/replay.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { thorough } from '../api.ts';

/** A round trip has two delays, and a slowdown stretches all of each, or the half up to a relay. Both factors have a margin of a fifth. */
const sharesOfPatience: readonly number[] = [0.6, 1.2];

/** The faults again, with each larger slowdown cut to a factor at which a round trip just outlasts a caller's patience. */
export function listGrayFailures(system: System, model: FaultModel, all: readonly (readonly ReplayFault[])[]): ReplayFault[][] {
  if (!model.budgets.some(({ kind }) => kind === 'timing')) return [];
  const delays = countAwaitedDelays(system, model);
  return sharesOfPatience.flatMap((share) => {
    const amount = Math.max(2, Math.ceil(share * delays));
    const isLarger = (fault: ReplayFault): boolean => fault.kind === 'slow' && fault.amount > amount;
    return all
      .filter((faults) => faults.some(isLarger))
      .map((faults) => faults.map((each) => (isLarger(each) ? { ...each, amount } : each)));
  });
}

/** For how many message delays the most impatient caller of a deployment with failovers waits, over all attempts. */
function countAwaitedDelays(system: System, model: FaultModel): number {
  const engine = Engine.of(system, { effort: thorough });
  const calls = system.workloads.flatMap((workload) => workload.calls);
  const counts = calls.flatMap(({ deployment: index, timeout, retries }) => {
    const deployment = system.deployments[index];
    if (!deployment || timeout === null || system.protocols[deployment.protocol]?.pauses?.own.length === 0) return [];
    const delay = ifDecided(() => usualTime(engine.rulesOf(deployment, model).facts, timeout)) ?? 0;
    return (timeout * (retries + 1)) / delay;
  });
  return Math.min(...counts);
}
