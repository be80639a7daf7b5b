import type { Distribution } from '../../../base/distribution.ts';
import { once } from '../../../theory/probability/counts.ts';
import { type Delay, drawn, noDelay } from '../../../theory/probability/delays.ts';
import { type Revisits, waitOfQueue } from '../../../theory/probability/erlang.ts';
import type { ServiceTime } from '../../../theory/probability/queueing.ts';
import { chainReplies, chooseReply, failAfter, type Reply, succeedAfter, timeOutReply } from '../../../theory/probability/replies.ts';
import type { GraphNode } from '../graph.ts';
import type { NodeLoad, Servicing } from './hops.ts';

/* How long a request waits at one node. Times are in ns. */

/** A year stands for a wait without an end, so that sums and ratios stay numbers. */
export const endlessWait: number = 3e16;

/** @param own the `cpu` of a call. */
export function findWork({ cpu, capacity = Infinity }: GraphNode, own?: Distribution): Distribution {
  return own ?? cpu ?? { kind: 'exponential', mean: 1e9 / capacity };
}

/** The squared coefficient of variation. */
export function findVariation({ mean, secondMoment }: ServiceTime): number {
  return mean === 0 ? 0 : secondMoment / mean ** 2 - 1;
}

export function waitFor(servicing: Servicing, rate: number, revisits: Revisits = { calls: once, share: 1 }): Delay {
  const { workers, cost, mean } = servicing;
  const capacity = (workers * 1e9) / mean;
  return cost === 0 ? noDelay : waitOfQueue(rate * cost * capacity, capacity, workers, findVariation(servicing), revisits);
}

/** Until a request has a worker and a core, or is rejected. */
export function waitAtNode({ queue }: GraphNode, { cores, held, unlimited, isLeaf }: NodeLoad, rate: number, revisits: Revisits): Reply {
  const first = held ?? cores;
  const shared = waitFor(first, rate, revisits);
  const reserved = unlimited ? waitFor(unlimited, rate, revisits) : shared;
  const wait = succeedAfter(reserved.mean < shared.mean ? reserved : shared);
  const forCore = held && cores.workers < held.workers ? waitFor(cores, rate, revisits) : noDelay;
  // No core idles while a request waits for a worker, so the wait for a core covers both.
  if (queue === undefined && isLeaf && forCore !== noDelay) return succeedAfter(forCore);
  if (queue === undefined) return chainReplies([wait, succeedAfter(forCore)]);
  // The queue rejects what the cores can't serve, so only the other workers are ahead of a request that has got one.
  const isSaturated = forCore !== noDelay && rate * cores.cost >= 1;
  const admitted = isSaturated ? drawn({ kind: 'constant', value: (first.workers / cores.workers - 1) * cores.mean }) : forCore;
  return chainReplies([limitQueue(wait, queue, first, rate), succeedAfter(admitted)]);
}

/**
 * Rejections shorten the queue, so there are fewer of them than long waits in an unlimited one. Below saturation, their share is exact
 * for exponential service times (Boots and Tijms, "A Multiserver Queueing System with Impatient Customers").
 */
function limitQueue(wait: Reply, limit: number, { cost }: Servicing, rate: number): Reply {
  const utilization = rate * cost;
  const rejection = failAfter(limit);
  if (utilization >= 1) {
    // The wait is a random walk that drifts toward the limit, and stays this far below it on average.
    const shortfall = Math.min(limit / 2, (cost * 1e9) / (utilization - 1));
    return chooseReply(1 / utilization, succeedAfter(drawn({ kind: 'constant', value: limit - shortfall })), rejection);
  }
  const { success, delay } = timeOutReply(wait, limit);
  return chooseReply(success / (1 - utilization * (1 - success)), succeedAfter(delay), rejection);
}

/** A queue drops the requests that would wait for this many of their timeouts. */
export const timeoutsInQueue: number = 2;

export function findQueueLimit(node: GraphNode | undefined, timeout: number | null): number {
  return node?.queue ?? (node?.heldWorkers ? Infinity : timeoutsInQueue * (timeout ?? Infinity));
}
