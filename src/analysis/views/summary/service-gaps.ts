import { gapId } from '../../../base/gap-names.ts';
import { formatDuration, listed } from '../../../base/units.ts';
import { slowsRequests } from '../../../language/model/budget.ts';
import { capacityOfNode } from '../../../language/model/capacity.ts';
import { isDomain, zonesOfBudget, zonesPhrase } from '../../../language/model/domains.ts';
import { findServers } from '../../../language/model/find-servers.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { zoneNames } from '../../../language/model/text/node-names.ts';
import { pausesOf } from '../../facts/pauses.ts';
import { callingNodes, reachedByServices } from '../../needs/needed-nodes.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { reaches, targetsOf } from '../../rules/gaps/fault-coverage.ts';
import { isUnplaced, unplacedMembers } from '../../rules/gaps/unplaced-nodes.ts';
import type { CaveatReporter } from '../../scorecard/caveats.ts';
import { allConditions, awaitedBy, type Condition, componentAt, leavesOf, neededBy, type ServiceGraph } from '../../services/graph.ts';
import { reliedOnBy } from '../../services/stores.ts';
import { poolsBehind, reachesPool } from '../../services/traffic/pools.ts';
import { joined } from '../../wording/words.ts';
import { likelyFaults, unreliableNodes } from './attribute-gaps.ts';
import { sparedDomains, sparedNodes, sparedZones, unplacedGap } from './gaps.ts';

/**
 * Reports what the checks of services take for granted, and the parts of the system that no fault model tests.
 * @param stopped the deployments that have an error because of their dependencies.
 * @param zones the zones whose outages leave a downtime goal open.
 */
export function reportServiceGaps(
  system: System,
  graph: ServiceGraph,
  { assumed, assumedHere, notChecked }: CaveatReporter,
  stopped: readonly number[],
  zones: readonly number[],
): void {
  const { components } = graph;
  const budgets = system.faultModels.flatMap((model) => model.budgets);
  // The summary already names the members of deployments that never fail.
  const members = new Set(components.flatMap((component) => component.members));
  const direct = leavesOf(components.flatMap(({ kind, needs }) => (kind === 'deployment' ? [] : needs))).nodes;
  const named = [
    ...new Set([
      ...callingNodes(graph),
      ...leavesOf(components.flatMap(({ startsAfter, leaders = [] }) => [...startsAfter, ...leaders.flatMap(({ needs }) => needs)])).nodes,
    ]),
  ];
  const bare = named.filter((node) => !members.has(node));
  const reported = new Set(unplacedMembers(system));
  const unplaced = named.filter((node) => !reported.has(node) && isUnplaced(system, node));
  for (const { gap, text } of unplacedGap(system, unplaced)) notChecked(gap, text);
  const failing = new Set(
    budgets.flatMap((budget) => ('count' in budget && budget.kind !== 'timing' ? (targetsOf(system, budget) ?? []) : [])),
  );
  const spared = bare.filter((node) => !failing.has(node));
  if (system.faultModels.length === 0) {
    if (listRunning(system).length === 0) notChecked(gapId('no-faults'), 'any faults, because there is no `faults` block');
  } else if (spared.length > 0) {
    const { gap, text } = sparedNodes(system, spared);
    notChecked(gap, text);
  }
  const domains = system.faultModels.length === 0 ? [] : sparedDomains(system, new Set(bare));
  for (const { gap, text } of domains) notChecked(gap, text);
  if (zones.length > 0)
    notChecked(
      gapId('downtime-zones', zoneNames(system, zones)),
      `the downtime during an outage of ${zonesPhrase(system, zones)}, which no \`outage\` budget includes`,
    );
  const losesZones = budgets.flatMap(zonesOfBudget).some((zone) => !isDomain(system.zones[zone]));
  const elsewhere = bare.filter((node) => losesZones && failing.has(node) && !zones.includes(system.nodes[node]?.zone ?? -1));
  const hasGoal = system.services.some(({ goals }) => goals.availability !== null);
  for (const { gap, text } of [...sparedZones(system, elsewhere), ...likelyFaults(system, new Set(bare), hasGoal)]) notChecked(gap, text);
  for (const text of unreliableNodes(system, bare, hasGoal)) assumedHere(text);
  if (bare.length > 0 && system.network.classes.some(({ loss }) => loss > 0))
    notChecked(gapId('service-fault', ['links']), 'how services cope with links that lose messages');
  const nouns = { byzantine: 'wrong answers', timing: 'slow answers', loss: 'message loss' };
  const namesNodes = components.some(({ kind, needs, leaders }) => leaders || (kind === 'service' && leavesOf(needs).nodes.length > 0));
  for (const [kind, noun] of Object.entries(nouns)) {
    // The requirements of a deployment say what wrong answers do to its members.
    if (kind === 'byzantine' && !namesNodes) continue;
    if (
      !budgets.some(
        (budget) => budget.kind === kind && reaches(system, budget, new Set(slowsRequests(budget) ? listUnloaded(graph, bare) : bare)),
      )
    )
      continue;
    notChecked(gapId('service-fault', [kind]), `how services cope with ${noun} on the nodes that their \`needs\` lines name`);
  }
  const slow = budgets.flatMap((budget) => (budget.kind === 'timing' && budget.externals?.names) || []);
  const uncalled = slow.filter((name) => !isCalled(graph, name));
  if (uncalled.length > 0)
    notChecked(
      gapId('service-fault', ['timing', ...uncalled]),
      `slow answers of ${listed(uncalled)}, which no workload reaches through nodes`,
    );
  if (components.some(({ kind, needs }) => kind !== 'deployment' && needs.some(hasChoice))) {
    assumed('services switch to another node or alternative at once, and the rest can carry the load');
  }
  const reached = reachedByServices(graph);
  const counted = new Set(direct);
  // One service's goals can leave out a deployment that another service names.
  const behindGoals = new Set(
    direct.some((node) => members.has(node))
      ? system.services.flatMap(({ index, goals }) => ((goals.availability ?? goals.downtime) ? bypassedBy(system, graph, index) : []))
      : [],
  );
  const bypassed = components.filter(
    ({ name, members: own }, index) =>
      isRunning(system, index) && (!reached.has(index) || behindGoals.has(name)) && own.some((node) => counted.has(node)),
  );
  if (bypassed.length > 0) {
    const names = bypassed.map(({ name }) => name);
    notChecked(
      gapId('bypassed-failovers', names),
      `the failovers of ${listed(names)} in services, because their \`needs\` lines name its nodes instead of the deployment`,
    );
  }
  for (const { called } of sharingLeaders(system, graph)) {
    notChecked(
      gapId('passive-capacity', [called]),
      `whether the members of \`${called}\` share the load as \`serving\` assumes, because only one of them leads`,
    );
  }
  const placed = system.services.flatMap(({ name, external }) => (external?.place === undefined ? [] : name));
  const splits = budgets.some(({ kind }) => kind === 'partition') || system.services.some(({ partitionGoals }) => partitionGoals?.length);
  if (splits && placed.length > 0) notChecked(gapId('external-partition', placed), `whether a partition cuts off ${listed(placed)}`);
  const externals = components.flatMap(({ kind, name, sites }) => (kind === 'external' && !sites && !slow.includes(name) ? [name] : []));
  if (externals.length > 0 && budgets.length > 0) assumed(`the fault models don't affect ${listed(externals)}`);
  const judged = new Set(stopped.flatMap((component) => neededBy(graph, component)));
  const unused = system.dependencies.flatMap(({ of }) => {
    const index =
      of.kind === 'deployment'
        ? system.services.length + of.deployment
        : components.findIndex(({ kind, name }) => kind === 'group' && name === of.group);
    return reached.has(index) || judged.has(index) ? [] : (components[index]?.name ?? []);
  });
  if (unused.length > 0)
    notChecked(gapId('unused-dependencies', unused), `the dependencies of ${listed([...new Set(unused)])}, which no service needs`);
}

/** The nodes whose slowness no request shows. */
function listUnloaded(graph: ServiceGraph, nodes: readonly number[]): number[] {
  const loaded = new Set(
    graph.traffic?.sources.flatMap(({ component }) => poolsBehind(graph, component).flatMap(({ pool }) => pool.nodes)),
  );
  return nodes.filter((node) => !loaded.has(node) || graph.nodes[node]?.capacity === undefined);
}

function isCalled(graph: ServiceGraph, external: string): boolean {
  const called = (graph.traffic?.sources ?? []).map(({ component }) => component).filter((each) => reachesPool(graph, each));
  return [...reliedOnBy(graph, called)].some((each) => componentAt(graph, each).name === external);
}

/** The deployments with a single leader of which a `serving` need counts on several members. */
function sharingLeaders(system: System, { components }: ServiceGraph): Deployment[] {
  if (!system.groups.some(({ attributes }) => attributes.capacity)) return [];
  const shared = allConditions(components.flatMap(({ needs }) => needs)).flatMap((need) => {
    if (need.kind !== 'atleast' || need.rate === undefined || need.deployment !== undefined) return [];
    return leavesOf([need]).nodes.filter((node) => capacityOfNode(system, node) < (need.rate ?? 0));
  });
  const hasLeader = (each: Deployment): boolean => !each.sharding && findServers(system, each).parts !== null;
  const sharing = new Set(shared);
  return listRunning(system).filter((each) => each.members.filter((node) => sharing.has(node)).length > 1 && hasLeader(each));
}

/** The names of the deployments that a service doesn't need, although it needs their nodes. */
export function bypassedBy(system: System, graph: ServiceGraph, service: number): string[] {
  const needed = new Set(neededBy(graph, service));
  const parts = [...needed].map((index) => componentAt(graph, index));
  const nodes = new Set(leavesOf(parts.flatMap(({ kind, needs }) => (kind === 'deployment' ? [] : needs))).nodes);
  return graph.components
    .filter(({ members }, index) => isRunning(system, index) && !needed.has(index) && members.some((node) => nodes.has(node)))
    .map(({ name }) => name);
}

/** Reports what the goals take for granted. `perfect` are the zones and domains that count as never failing. */
export function reportGoalAssumptions(system: System, graph: ServiceGraph, perfect: readonly number[], { assumed }: CaveatReporter): void {
  if (perfect.length > 0) {
    const [fail, they] = perfect.length === 1 ? ['fails', 'it has'] : ['fail', 'they have'];
    const names = perfect.toSorted((a, b) => a - b).map((domain) => graph.domains[domain]?.name ?? '');
    assumed(`${listed(names)} never ${fail} as a whole, because ${they} no \`mtbf\` and \`mttr\``);
  }
  if (listRunning(system).length > 0 && system.services.some(({ goals }) => goals.downtime !== null)) {
    assumed('each failover ends before the next failure or restart');
    const rotating = listRunning(system)
      .filter((each) => pausesOf(system, each).pauses.some(({ shares }) => shares))
      .map(({ called }) => called);
    if (rotating.length > 0) assumed(`the order in which the members of ${listed(rotating)} take turns is unrelated to which of them fail`);
  }
  if (system.services.every(({ external }) => external === null)) return;
  const awaited = new Set(system.services.flatMap(({ index, goals }) => (goals.downtime === null ? [] : awaitedBy(graph, index))));
  const externals = system.services.flatMap(({ index, name, external }) => {
    if (external === null || !awaited.has(index)) return [];
    return [`\`${name}\`${external.mttr === null ? '' : ` (${formatDuration(external.mttr)} each)`}`];
  });
  if (externals.length > 0) assumed(`outages of ${joined(externals)} don't count against downtime goals`);
}

function hasChoice(condition: Condition): boolean {
  return condition.kind === 'atleast' && (condition.count !== condition.of.length || condition.of.some(hasChoice));
}

function isRunning(system: System, component: number): boolean {
  const deployment = deploymentAt(system, component);
  return Boolean(deployment && !deployment.goal);
}
