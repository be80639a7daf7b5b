import type { Deployment, System } from '../../language/model/system.ts';
import type { WorkloadCall } from '../../language/model/workload.ts';
import { estimateMargin } from './cost/routing.ts';
import { hasLastingLoad, type SystemLoad } from './load.ts';

/** Something that calls wait for, with its utilization by each of `SystemLoad.calls` and by everything else. */
interface Queue {
  readonly shares: readonly number[];
  readonly background: number;
}

/** Times are in ns. */
export interface Stall {
  readonly length: number;
  /** For how long a member is paused, so that the protocol's own messages pile up too. */
  readonly pause?: number;
  /** How many times slower a node can be. */
  readonly slowness?: (node: number) => number;
  /** How often the protocol sends all waiting calls again. */
  readonly repeatPeriod?: number;
}

/** The calls to a deployment that can pile up in its queues, and fail there. Timeouts are in ns. */
export function listImpatientCalls(system: System, { index }: Deployment): { readonly workload: string; readonly timeout: number }[] {
  if (!hasLastingLoad(system)) return [];
  return system.workloads.flatMap(({ name, calls }) =>
    calls.flatMap(({ deployment, rate, limit, timeout }) =>
      deployment === index && rate !== null && limit === null && timeout !== null ? { workload: name, timeout } : [],
    ),
  );
}

/** How often a call is sent if it gets no answer within `wait` ns. A closed loop sends no more than it would anyway. */
export function countAttempts({ timeout, rate, retries }: WorkloadCall, wait: number = Infinity): number {
  return timeout === null || rate === null ? 1 : 1 + Math.min(retries, Math.floor(wait / timeout));
}

/**
 * For how many ns after a stall the answers of a deployment may come later than `timeout`. It assumes that the protocol keeps
 * every attempt, and serves them in their order, and that a repeat costs as much as its call.
 * This is the fluid model of a queue, as for services.
 */
export function boundCatchUp(load: SystemLoad, deployment: Deployment, stall: Stall, timeout: number): number {
  const { length, pause = 0, slowness = () => 1, repeatPeriod = Infinity } = stall;
  const times = listQueues(load, deployment, slowness).map((queue) => {
    const arrivals = sumArrivals(load, queue, length);
    const repeats = (length * arrivals) / repeatPeriod;
    if (repeats > 0 && queue.background + arrivals + repeats >= 1) return Infinity;
    const backlog = length * (arrivals + repeats) + pause * queue.background;
    const excess = backlog - timeout * (1 - queue.background);
    if (excess <= 0) return 0;
    const spare = 1 - queue.background - repeats - sumArrivals(load, queue, Infinity);
    return spare > 0 ? excess / spare : Infinity;
  });
  return times.reduce((longest, time) => Math.max(longest, time), 0);
}

/** The utilization by open-loop calls that wait for `wait` ns. */
function sumArrivals({ calls }: SystemLoad, { shares }: Queue, wait: number): number {
  const parts = calls.map(({ call }, at) => (call.rate === null ? 0 : (shares[at] ?? 0) * countAttempts(call, wait)));
  return (1 + estimateMargin) * parts.reduce((sum, part) => sum + part, 0);
}

function listQueues({ calls, nodes, lines, ceilings }: SystemLoad, { index }: Deployment, slowness: (node: number) => number): Queue[] {
  const ownRates = calls.map(({ call, openRate }) => (call.deployment === index ? openRate : 0));
  const blocks = ceilings
    .filter(({ deployment, rate }) => deployment === index && rate > 0)
    .map(({ rate, utilisation }): Queue => ({ shares: ownRates.map((own) => (utilisation * own) / rate), background: 0 }));
  const ofNodes = nodes.flatMap(({ node, limits }) => limits.map((limit) => slowDown(limit, slowness(node))));
  const queues: Queue[] = [...ofNodes, ...lines(), ...blocks];
  return queues.filter(({ shares }) => shares.some((share, at) => share > 0 && ownRates[at]! > 0));
}

function slowDown({ shares, background }: Queue, factor: number): Queue {
  return { shares: shares.map((share) => factor * share), background: factor * background };
}
