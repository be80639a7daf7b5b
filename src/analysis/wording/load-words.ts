import type { LoadDoubt } from '../../base/traffic.ts';
import { formatLatency, formatShare, roundTo } from '../../base/units.ts';
import { phraseServers } from '../../findings/words/load-facts.ts';
import type { LoadMetric } from '../../language/model/service-goal.ts';
import type { ServiceGraph } from '../services/graph.ts';
import type { Station } from '../services/traffic/hops.ts';
import { nameServers } from '../services/traffic/jam-facts.ts';

/** "2.4×" */
export function headroomText(factor: number): string {
  if (factor < 0.01) return 'under 0.01×';
  return `${roundTo(factor, factor < 100 ? 2 + Number(factor < 1.2 && factor >= 1) : 3)}×`;
}

/** "p99 latency" */
export function goalName(measure: LoadMetric): string {
  if (measure === 'failures') return 'success';
  return measure === 'utilization' ? measure : `${measure} latency`;
}

export function limitText(measure: LoadMetric, value: number): string {
  if (measure === 'failures') return `${roundTo(100 - roundTo(100 * value, 3), 12)}%`;
  return measure === 'utilization' ? formatShare(value) : formatLatency(value);
}

/** "about 58 ms" */
export function figureText(measure: LoadMetric, { value, isEstimate }: { readonly value: number; readonly isEstimate: boolean }): string {
  return `${isEstimate && value < Infinity ? 'about ' : ''}${limitText(measure, value)}`;
}

/** "`db`", "the busiest node of `shard`" */
export function stationText(graph: ServiceGraph, station: Station): string {
  return phraseServers(nameServers(graph, station));
}

/** Why some nodes may get more requests than dsys counts, as a clause. */
export function loadDoubtText(doubt: LoadDoubt, nodes: string): string {
  const texts: Readonly<Record<LoadDoubt, string>> = {
    cycle: `requests reach ${nodes} through a cycle of needs; end it with \`serving(…, calls: 0)\``,
    split: `requests reach ${nodes} from one of several node groups that share calls; give each group a service of its own, or let a run decide`,
    quorum: `nothing says how many nodes of ${nodes} one request loads; add \`serving(…, calls: …)\``,
    guess: `${nodes} can't serve one call for each request; state its load with \`serving(…)\``,
    paths: `requests reach ${nodes} along too many combinations of caches and alternatives`,
    operations: `workloads also call operations on ${nodes}, which the service's own figures leave out; call a service that needs the deployment instead`,
    unreached: `no workload reaches ${nodes}; add one that calls a service, or state a rate in \`serving(…)\``,
    waiting: `calls to external services would take all workers of ${nodes} if those block; state its \`workers\``,
    stated: `a stated rate doesn't say what the workers of ${nodes} wait for; replace it with a workload`,
    untimed: `the workers of ${nodes} wait for an external service without a \`latency\``,
    deadlock: `requests hold a worker of ${nodes} while they wait for another one; a run can decide`,
    refill: `an empty cache overloads ${nodes} until it has refilled, and nothing says how long that takes; a run can estimate it`,
    hash: `the busiest node of ${nodes} is nearly saturated, and the hash function decides`,
  };
  return texts[doubt];
}
