import { Memo, WeakMemo } from '../../base/memo.ts';
import { Work } from '../../base/work.ts';
import { isRandom } from '../../language/model/budget.ts';
import { upperQuantile } from '../../language/model/distributions.ts';
import { Fingerprint } from '../../language/model/fingerprint.ts';
import type { FaultModel, Network } from '../../language/model/system.ts';
import { findSlowestRoute } from '../graphs/faults/figures.ts';
import { findCost, listMeanLatencies } from '../paths/arcs.ts';
import { FaultFamily, type FaultTopology } from '../quorums/fault-sets.ts';

/** The share of messages that may take longer than a delay bound that dsys derives or proposes. */
export const lateShare = 0.001;

export interface RouteQuestion {
  /** Its links must be listed. */
  readonly topology: FaultTopology;
  readonly model: FaultModel | null;
  readonly members: readonly number[];
  /** Set if each link takes its mean latency, and not the one that only `lateShare` of the messages exceed. */
  readonly isMean?: true;
}

/** Allowed faults leave a route of `low` ns between two members, and none leave a slower one than `high`. */
export interface RouteDelays {
  readonly low: number;
  readonly high: number;
}

/** Each expansion takes a first look, so it must be cheap. Digests of runs depend on this limit. */
const firstLimit = 150_000;

/** By content, because most edits and tried fixes leave the links as they are. */
const known = new Memo<RouteDelays>();
const networks = new WeakMemo<Network, string>();

/**
 * The slowest route between members that faults leave connected. Random faults only count toward `high`, because their worst case is
 * unlikely.
 * @param work for a second look, if the bounds of the first are too far apart.
 */
export function boundRouteDelays(question: RouteQuestion, work: Work = new Work(firstLimit)): RouteDelays {
  const { topology, model, members, isMean } = question;
  const content = new Fingerprint();
  const { budgets = [], cuts = [] } = model ?? {};
  const withoutPlaces = (key: string, value: unknown): unknown => (/span$/i.test(key) ? undefined : value);
  content.data(JSON.stringify([budgets, cuts, model && topology.zones.map(({ nodes, links }) => [nodes, links])], withoutPlaces));
  content.numbers(members);
  const key = `${work.limit} ${isMean} ${topology.nodes.length} ${networks.get(topology.network, describeLinks)} ${content.text}`;
  return known.get(key, () => searchRoutes(question, work));
}

function describeLinks({ from, to, directed, linkClass, copy, hosts, classes, isMultipath }: Network): string {
  const content = new Fingerprint();
  content.data([isMultipath, classes.map(({ latency, metric }) => [latency, metric])]);
  for (const column of [from, to, directed, linkClass, copy, hosts]) content.numbers(column ?? []);
  return content.text;
}

function searchRoutes({ topology, model, members, isMean }: RouteQuestion, work: Work): RouteDelays {
  const { zones, nodes } = topology;
  const network = isMean ? topology.network : withLateLatencies(topology.network, nodes.length);
  const search = (faults: FaultModel | null): ReturnType<typeof findSlowestRoute> =>
    findSlowestRoute(new FaultFamily({ network, zones, nodes }, faults), members, work);
  const certain = model && withoutRandomFaults(model);
  const { value, bound } = search(certain);
  const hosts = network.hosts?.reduce((sum, isHost) => sum + isHost, 0) ?? 0;
  const slowestLink = listMeanLatencies(network).reduce((most, each) => Math.max(most, each), 0);
  const longest = slowestLink * Math.min(nodes.length - 1, nodes.length - hosts + 1);
  return { low: value, high: Math.max(value, Math.min(longest, certain === model ? bound : search(model).bound)) };
}

function withoutRandomFaults(model: FaultModel): FaultModel {
  const { budgets, cuts } = model;
  if (!budgets.some(isRandom) && !cuts?.some(isRandom)) return model;
  return { ...model, budgets: budgets.filter((each) => !isRandom(each)), ...(cuts && { cuts: cuts.filter((each) => !isRandom(each)) }) };
}

const lateNetworks = new WeakMemo<Network, Network>();

/**
 * The same routes, on which every link is late. The search can only bound routes that are no longer than their cost, so the costs grow
 * too: by a power of two, which keeps every tie.
 */
function withLateLatencies(network: Network, nodeCount: number): Network {
  if (network.classes.every(({ latency, metric }) => latency.kind === 'constant' && metric === undefined)) return network;
  return lateNetworks.get(network, () => {
    const links = network.classes.map((link) => ({
      link,
      cost: findCost(link, nodeCount),
      late: Math.min(Math.ceil(upperQuantile(link.latency, lateShare)), Number.MAX_SAFE_INTEGER),
    }));
    let scale = 1;
    for (const { cost, late } of links) while (scale * cost < late) scale *= 2;
    const classes = links.map(({ link, cost, late }) => ({
      ...link,
      metric: scale * cost,
      latency: { kind: 'constant', value: late } as const,
    }));
    // Arcs are cached by `linkClass`, and those of the real network must stay.
    return { ...network, classes, linkClass: network.linkClass.slice() };
  });
}
