import { Work } from '../../base/work.ts';
import { accessOf } from '../../language/model/network/access.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { Damage } from '../../theory/graphs/faults/fallible-graph.ts';
import { arcsOf } from '../../theory/paths/arcs.ts';
import { noDamage } from '../../theory/paths/failures.ts';
import { type LoadedNetwork, listCapacities, measureGauges, roundShare } from '../../theory/paths/gauges.ts';
import type { PathFaults } from '../../theory/paths/paths.ts';
import { goneNodes } from '../../theory/quorums/fault-sets.ts';
import { defaultLimit, type FactsOptions } from '../facts/facts.ts';
import { loadEffort } from '../facts/link-utilization.ts';
import { searchLoads } from '../facts/load-searches.ts';
import { type Caller, listCallers } from '../needs/callers.ts';
import { nodesBehind } from '../needs/needed-nodes.ts';
import type { ServiceGraph, Source } from '../services/graph.ts';

/* A link that `traffic` loads to u > 100% delivers only 1/u of its messages, and so of the requests that cross it. */

/** Allowed faults with which requests to a service cross an overloaded link. */
export interface FullLink extends Damage {
  readonly sent: LoadedNetwork;
  readonly load: Float64Array;
  readonly gauge: number;
  /** A lower bound on the share of all its requests that fail. */
  readonly failures: number;
}

export interface FullLinks {
  /** Null if no request is known to cross one. */
  readonly worst: FullLink | null;
  /** Whether any may, on its way to the service or between its nodes. */
  readonly mayCross: boolean;
}

const none: FullLinks = { worst: null, mayCross: false };

/** The faults of this many of the busiest links are tried. */
const mostLinks = 8;

export function findFullLinks(
  system: System,
  graph: ServiceGraph,
  service: number,
  model: FaultModel | null,
  options: FactsOptions,
): FullLinks {
  const sent = describeTraffic(system);
  if (sent === null) return none;
  const work = new Work(loadEffort * (options.limit ?? defaultLimit) * (options.effort ?? 1), options.shouldStop);
  const { peaks, isComplete } = searchLoads(system, model, { ...sent, count: mostLinks, floor: 1 }, work);
  const overloads = peaks.filter(({ utilization }) => roundShare(utilization) > 1);
  if (overloads.length === 0) return isComplete ? none : { ...none, mayCross: true };
  const sources = graph.traffic?.sources.filter(({ component }) => component === service) ?? [];
  const callers = listCallers(system).filter(({ callee }) => callee === service);
  const found = [noDamage, ...overloads].flatMap((damage) => listCrossed(system, sent, damage, sources, callers));
  const [worst = null] = found.sort((a, b) => b.failures - a.failures);
  // Faults can move the requests and the overload to any link.
  if (model !== null) return { worst, mayCross: true };
  const nodes = [...new Set([...sources.flatMap(({ clients }) => clients), ...nodesBehind(graph, service)])];
  const crossing = measureShares(
    sent,
    nodes.flatMap((from) => nodes.map((to): Pair => [from, to])),
    {},
  );
  return { worst, mayCross: listOverloaded(sent, measureGauges(sent)).some((gauge) => crossing[gauge]! > 0) };
}

/** Null unless `traffic` crosses listed links that have a `bandwidth`. */
function describeTraffic(system: System): LoadedNetwork | null {
  const { network, demands, nodes } = system;
  if (network.complete || !demands) return null;
  const capacity = listCapacities(network, accessOf(system)).fill(Infinity, arcsOf(network, nodes.length).to.length);
  const flow = { from: demands.from, to: demands.to, rate: demands.rate, hosts: network.hosts };
  return capacity.some(Number.isFinite) ? { network, nodeCount: nodes.length, flows: [flow], capacity } : null;
}

function listOverloaded({ capacity }: LoadedNetwork, load: Float64Array): number[] {
  return [...load.keys()].filter((gauge) => roundShare(load[gauge]! / capacity[gauge]!) > 1);
}

/** A request fails if the link drops each of its attempts. */
function listCrossed(
  system: System,
  sent: LoadedNetwork,
  { faults, cut }: Damage,
  sources: readonly Source[],
  callers: readonly Caller[],
): FullLink[] {
  const down = goneNodes(system, faults);
  const load = measureGauges(sent, { down, cut });
  const total = sources.reduce((sum, { rate }) => sum + rate, 0);
  const crossing = sources.flatMap((source) => {
    const { calls = [] } = callers.find(({ span }) => span === source.span) ?? {};
    const targets = calls[0]?.targets.filter((node) => !down.includes(node)) ?? [];
    const shares = targets.map((to) =>
      measureShares(
        sent,
        calls.flatMap(({ from }): Pair[] => [
          [from, to],
          [to, from],
        ]),
        { down, cut },
      ),
    );
    // Nothing says which target a request takes, so the one that is least affected counts.
    const shareAt = (gauge: number): number => Math.min(...shares.map((each) => each[gauge]!)) / source.clients.length;
    return targets.length > 0 ? { source, shareAt } : [];
  });
  return listOverloaded(sent, load).flatMap((gauge): FullLink | [] => {
    const dropped = 1 - sent.capacity[gauge]! / load[gauge]!;
    const failing = crossing.map(({ source: { rate, retries }, shareAt }) => rate * (shareAt(gauge) * dropped) ** (retries + 1));
    const failures = failing.reduce((sum, rate) => sum + rate, 0) / total;
    return failures > 0 ? { faults, cut, sent, load, gauge, failures } : [];
  });
}

type Pair = readonly [from: number, to: number];

/** For each gauge, how many of these pairs have their routes across it. */
function measureShares(sent: LoadedNetwork, pairs: readonly Pair[], faults: PathFaults): Float64Array {
  const remote = pairs.filter(([from, to]) => from !== to);
  const [from, to] = [Int32Array.from(remote, ([node]) => node), Int32Array.from(remote, ([, node]) => node)];
  const flow = { from, to, rate: new Float64Array(remote.length).fill(1), hosts: sent.network.hosts };
  return measureGauges({ ...sent, flows: [flow] }, faults);
}
