import { numbered } from '../../../base/numbered.ts';
import type { Budget } from '../../../language/model/budget.ts';
import type { Service, Store } from '../../../language/model/service.ts';
import { renumberStake } from '../../../language/model/stake.ts';
import type { Constant, Deployment, Network, NodeGroup, System, Zone } from '../../../language/model/system.ts';
import { asSetIfLong } from '../../../theory/node-lists.ts';
import { mentioned } from '../../facts/mentions.ts';
import { keepInZones, replaceZones } from '../../facts/zone-index.ts';
import { judgedByGoals } from '../../needs/judged-by-goals.ts';
import { serviceGraphOf } from '../../needs/service-graph.ts';
import { isLayered } from '../../services/traffic/pools.ts';
import { nodesOfGroup } from '../../wording/words.ts';
import {
  copyBackup,
  copyDependencies,
  copyDeployment,
  copyService,
  copySource,
  copyStandby,
  copyStore,
  type Numbering,
} from './renumber.ts';

/** Some declarations of a system, in their order, with all that they refer to. */
export interface ClosedPart {
  readonly services: readonly Service[];
  readonly deployments: readonly Deployment[];
  readonly groups: readonly NodeGroup[];
}

/** A system that has only this part, numbered from 0. Zones and fault models keep their numbers. */
export function cutOut(whole: System, part: ClosedPart): System {
  const { services, deployments, groups } = part;
  const nodes = groups.flatMap(nodesOfGroup);
  const names = new Set([...services, ...groups].map(({ name }) => name).concat(deployments.map(({ called }) => called)));
  const groupNames = new Set(groups.map(({ name }) => name));
  const groupAt = numberInOrder(groups.map(({ index }) => index));
  const to: Numbering = {
    node: numberInOrder(nodes),
    service: numberInOrder(services.map(({ index }) => index)),
    deployment: numberInOrder(deployments.map(({ index }) => index)),
    group: (name) => name,
  };
  const has = (store: Store): boolean => {
    if (store.kind === 'group') return groupNames.has(store.group);
    return (store.kind === 'service' ? to.service(store.service) : to.deployment(store.deployment)) >= 0;
  };
  const running = cutDeployments(whole, deployments, nodes, to);
  const isRead = ({ name }: Constant): boolean => running.protocols.some((protocol) => mentioned(protocol, 'constant').has(name));
  const canFail = (zone: number): boolean => !whole.zones[zone]?.fault || has(whole.zones[zone].fault.store);
  const { name, uri, span, nameSpan, seed, timing } = whole;
  return {
    ...{ name, uri, span, nameSpan, seed, timing },
    ...{ quorums: [], adversaries: [], specifications: [], workloads: [], scenarios: [], explorations: [], expectedFindings: [] },
    ...running,
    constants: whole.constants.filter(isRead),
    zones: cutZones(whole, nodes, to, has),
    groups: groups.map((group, index) => ({ ...group, index, first: Math.max(0, to.node(group.first)) })),
    nodes: nodes.map((node, index) => ({ ...whole.nodes[node]!, index, group: groupAt(whole.nodes[node]!.group) })),
    network: cutNetwork(whole.network, nodes),
    ...(whole.rebuilt && { rebuilt: { ...whole.rebuilt, indices: nodes.map((node) => whole.rebuilt!.indices[node]!) } }),
    faultModels: whole.faultModels.map((model) => ({
      ...model,
      budgets: model.budgets.flatMap((budget) => cutBudget(budget, to, nodes, canFail)),
    })),
    services: services.map((service) => ({ ...copyService(service, to), partitionGoals: [] })),
    dependencies: whole.dependencies.filter(({ of }) => has(of)).map((block) => copyDependencies(block, to)),
    standbys: whole.standbys?.filter(({ original }) => has(original)).map((standby) => copyStandby(standby, to)),
    backups: whole.backups?.filter(({ original }) => has(original)).map((backup) => copyBackup(backup, to)),
    rebuilds: whole.rebuilds?.filter(({ group }) => groupNames.has(group)),
    traffic: whole.traffic?.filter(({ callee }) => has(callee)).map((source) => copySource(source, to)),
    acceptances: whole.acceptances?.filter(({ deployment }) => names.has(deployment)),
    inWhole: {
      judgedByGoals: [...names].filter((each) => judgedByGoals(whole).has(each)),
      hasTraffic: serviceGraphOf(whole).traffic !== undefined,
      isLayered: isLayered(serviceGraphOf(whole)),
    },
  };
}

function cutZones(whole: System, nodes: readonly number[], to: Numbering, has: (store: Store) => boolean): readonly Zone[] {
  const kept = keepInZones(whole.zones, nodes, (all) => keepNodes(all, nodes, to));
  const ofStores = kept.filter(({ fault }) => fault);
  const cut = ({ fault, ...plain }: Zone): Zone =>
    fault && has(fault.store) ? { ...plain, fault: { ...fault, store: copyStore(fault.store, to) } } : plain;
  return replaceZones(kept, ofStores.map(cut));
}

/** The place of each of these numbers, and -1 for any other. */
function numberInOrder(numbers: readonly number[]): (index: number) => number {
  const places = new Map(numbers.map((each, at) => [each, at]));
  return (index) => places.get(index) ?? -1;
}

/** Both lists are ascending, so it is enough to read the shorter one. */
function keepNodes(all: readonly number[], kept: readonly number[], to: Numbering): number[] {
  const listed = asSetIfLong(all, kept.length);
  return keepNumbered(listed ? kept.filter((node) => listed.has(node)) : all, to.node);
}

function keepNumbered(items: readonly number[], placeOf: (index: number) => number): number[] {
  return items.filter((item) => placeOf(item) >= 0).map(placeOf);
}

function cutDeployments(
  whole: System,
  kept: readonly Deployment[],
  nodes: readonly number[],
  to: Numbering,
): Pick<System, 'deployments' | 'protocols'> {
  const protocols = new Map<number, number>();
  const deployments = kept.map((deployment) => ({
    ...copyDeployment(whole, deployment, to),
    protocol: numbered(protocols, deployment.protocol),
    uses: deployment.uses.map(({ name, protocol, providers, reached, bound, single }) => ({
      name,
      protocol: protocol < 0 ? protocol : numbered(protocols, protocol),
      providers: keepNumbered(providers, to.deployment),
      reached: keepNumbered(reached, to.deployment),
      bound: nodes.map((node) => to.deployment(bound[node] ?? -1)),
      single: to.deployment(single),
    })),
  }));
  return { deployments, protocols: [...protocols.keys()].map((protocol) => whole.protocols[protocol]!) };
}

function cutNetwork(network: Network, nodes: readonly number[]): Network {
  const kinds = new Map<number, number>();
  const kind = Int32Array.from(nodes, (node) => numbered(kinds, network.kind[node]!));
  const own = [...kinds.keys()];
  const pairClass = Int32Array.from(own.flatMap((from) => own.map((to) => network.pairClass[from * network.kinds + to]!)));
  return { ...network, kind, kinds: own.length, pairClass };
}

function cutBudget(budget: Budget, to: Numbering, kept: readonly number[], canFail: (zone: number) => boolean): Budget | [] {
  if (budget.kind === 'outage') {
    const zones = budget.zones.filter(canFail);
    return zones.length === 0 ? [] : { ...budget, zones, count: Math.min(budget.count, zones.length) };
  }
  if (budget.kind === 'partition' || budget.nodes === null) return budget;
  const nodes = keepNodes(budget.nodes, kept, to);
  // A service promises right answers under each fault model that has Byzantine nodes, even far away.
  if (nodes.length === 0 && budget.kind !== 'byzantine') return [];
  if (!('count' in budget)) return { ...budget, nodes };
  return { ...budget, nodes, count: Math.min(budget.count, nodes.length), ...renumberStake(budget, () => kept) };
}
