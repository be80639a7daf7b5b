import { boundRouteDelays, lateShare } from '../../../theory/delays/route-delays.ts';
import { upperQuantile } from '../distributions.ts';
import type { FaultModel, Network, System, Timing } from '../system.ts';

/** What a derived delay bound follows from. */
export type Surroundings = Pick<System, 'network' | 'zones' | 'nodes' | 'faultModels'>;

/** Even on a fast network, scheduling and queueing delay real messages by some milliseconds. */
const minDelay = 10e6;

/** The timing of a system that runs a product and has no `timing` line: every message is as fast as the slowest route. */
export function derivedTiming(surroundings: Surroundings): Timing {
  const { network, nodes } = surroundings;
  // Runs cap the latency of each link at this bound, so it also covers the links that no route takes.
  const link = findSlowestLink(network, network.complete ? network.pairClass : network.linkClass);
  const route = network.complete ? 0 : findSlowestRoute(surroundings, [...nodes.keys()]);
  return { model: 'partially_synchronous', delay: roundDelay(Math.max(link, route)), gst: 0, span: null, isDerived: true };
}

/** The derived bound on the messages between these nodes, so that a distant client doesn't make a local cluster look slow. */
export function derivedDelayAmong(members: readonly number[], surroundings: Surroundings): number {
  const { network } = surroundings;
  if (!network.complete) return roundDelay(findSlowestRoute(surroundings, members));
  const kinds = [...new Set(members.map((node) => network.kind[node] as number))];
  const used = kinds.flatMap((from) => kinds.map((to) => network.pairClass[from * network.kinds + to] as number));
  return roundDelay(findSlowestLink(network, used));
}

function findSlowestLink({ classes }: Network, used: Iterable<number>): number {
  const latencies = [...new Set(used)].flatMap((index) => classes[index]?.latency ?? []);
  return latencies.reduce((most, latency) => Math.max(most, upperQuantile(latency, lateShare)), 0);
}

/** Under any of the fault models. */
function findSlowestRoute(topology: Surroundings, members: readonly number[]): number {
  const models: readonly (FaultModel | null)[] = [null, ...topology.faultModels];
  return Math.max(...models.map((model) => boundRouteDelays({ topology, model, members }).low));
}

/** Whether a derived bound depends on the routes. */
export function followsRoutes({ timing, network, nodes }: System): boolean {
  return timing.isDerived === true && !network.complete && (nodes.length - 1) * findSlowestLink(network, network.linkClass) > minDelay;
}

export function roundDelay(time: number): number {
  return roundedUp(Math.max(minDelay, time));
}

const steps = [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10];

/** Rounds up to a number that a person would write. */
export function roundedUp(time: number): number {
  if (time <= 0) return 0;
  const unit = 10 ** Math.floor(Math.log10(time));
  return Math.round(unit * (steps.find((step) => step * unit >= time * (1 - 1e-9)) ?? 10));
}
