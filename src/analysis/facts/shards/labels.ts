import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import type { MethodName } from '../../../language/model/builtins/methods.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import { isDomain, isDomainBudget } from '../../../language/model/domains.ts';
import { deploymentEnvironment } from '../../../language/model/environment.ts';
import { type Environment, EvaluationError, evaluate } from '../../../language/model/evaluate/evaluate.ts';
import { networkOf } from '../../../language/model/network/carriers.ts';
import { zonesAround } from '../../../language/model/placement.ts';
import { nodesOfQuorum } from '../../../language/model/quorum-values.ts';
import { clausesOfRisk } from '../../../language/model/risk-clauses.ts';
import { groupByStake } from '../../../language/model/stake.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { Type } from '../../../language/model/types.ts';
import { isQuorum, nodesOf } from '../../../language/model/value-operations.ts';
import type { QuorumSystem, Value } from '../../../language/model/values.ts';
import { walkExpression, walkStatements } from '../../../language/model/walk.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import type { Labels } from '../../../theory/quorums/replica-classes.ts';
import type { Facts } from '../facts.ts';
import { mentioned, withDependencies } from '../mentions.ts';

type NodeSets = readonly (readonly number[])[];

/**
 * Everything that can make a requirement treat two nodes or two zones differently.
 * @param isQuantitative whether latencies, service times, availabilities and workloads count too.
 */
export function labelsOf({ system, deployment, model }: Facts, isQuantitative: boolean): Labels {
  const named = namedSets(system, deployment);
  const budgets = model?.budgets ?? [];
  const sets = [
    ...named,
    ...budgets.map((budget) => ('nodes' in budget ? (budget.nodes ?? []) : [])),
    ...budgets.flatMap(groupByStake),
    // Domains aren't part of the tree of zones, so they label their nodes.
    ...system.zones.flatMap((zone) => (isDomain(zone) ? [zone.nodes] : [])),
    ...budgets.flatMap((budget) => (isDomainBudget(budget) ? budget.whole.zones.map((zone) => system.zones[zone]?.nodes ?? []) : [])),
    ...(isQuantitative ? system.workloads.flatMap(({ clients, calls }) => [clients, ...calls.map(({ targets }) => targets)]) : []),
    ...(isQuantitative ? system.deployments.map(({ members }) => members) : []),
  ];
  const memberships: string[] = [];
  sets.forEach((set, index) => {
    for (const node of set) memberships[node] = `${memberships[node] ?? ''}${index},`;
  });
  const network = networkOf(system, deployment);
  const hasNamedLinks = [...system.zones, ...(model?.cuts ?? [])].some(({ links }) => links);
  const nodes = isQuantitative || !network.complete ? [...system.nodes.keys()] : [...new Set(named.flat())].sort((a, b) => a - b);
  const groups = system.groups.map(({ attributes }) =>
    isQuantitative ? JSON.stringify({ ...attributes, weights: [] }) : attributes.drift,
  );
  const linksOf = (node: number): number | string => {
    if (network.complete) return isQuantitative ? (network.kind[node] ?? 0) : 0;
    const areDistinct = network.copy || hasNamedLinks || (isQuantitative && new Set(network.linkClass).size > 1);
    return areDistinct ? node : `${twinsOf(system)[node]} ${network.hosts?.[node]}`;
  };
  return {
    nodes,
    around: zonesAround(system.nodes, system.zones),
    ofNode: (node) => `${memberships[node]} ${system.nodes[node]?.weight} ${groups[system.nodes[node]?.group ?? -1]} ${linksOf(node)}`,
    ofZone: (zone) => {
      const outages = budgets.map((budget) => (budget.kind === 'outage' && budget.zones.includes(zone) ? 1 : 0));
      if (!isQuantitative) return `${outages}`;
      return `${outages} ${JSON.stringify({ ...system.zones[zone], index: 0, name: '', parent: 0, nodes: [], span: null })}`;
    },
  };
}

const twins = new WeakMemo<System, readonly number[]>();

/** For each node, the first node with the same neighbors, apart from each other. Swapping two such nodes preserves all links. */
function twinsOf(system: System): readonly number[] {
  return twins.get(system, () => {
    const graph = graphOf(system.network, system.nodes.length);
    const first = new Map<string, number>();
    return system.nodes.map(({ index }) => {
      const neighbors = [graph.out[index] ?? [], graph.in[index] ?? []];
      const linked = neighbors.map((others) => [...others, index].sort((a, b) => a - b));
      return Math.min(...[`apart ${neighbors.join('|')}`, `linked ${linked.join('|')}`].map((key) => getOrInsert(first, key, () => index)));
    });
  });
}

const known = new WeakMemo<Deployment, NodeSets>();

/** The sets of nodes that the requirements of a deployment can name, whatever the replica set is. */
function namedSets(system: System, deployment: Deployment): NodeSets {
  return known.get(deployment, () => {
    const { members, roles, sharding, uses } = deployment;
    const protocol = system.protocols[deployment.protocol] as ProtocolCode;
    const conditions = [...protocol.requirements.map(({ condition }) => condition), ...protocol.risks.flatMap(clausesOfRisk)];
    const defaults = protocol.parameters.filter(({ name }) => sharding?.defaults.includes(name)).flatMap(({ value }) => value ?? []);
    const typical = protocol.constants.find(({ name }) => name === sharding?.name)?.value;
    const code = [...new Set([...conditions, ...defaults].flatMap((start) => withDependencies(protocol, start)))].filter(
      (part) => part !== typical,
    );
    const read = new Set(mentioned(code, 'parameter'));
    // A constant may measure the assignment. Its nodes only become distinct if a condition looks at them.
    const assignment = protocol.sharding?.attributes.find(({ name }) => name === 'assignment')?.value;
    const direct = mentioned([conditions, protocol.quorums, protocol.functions], 'parameter');
    if (assignment?.kind === 'parameter' && !direct.has(assignment.name)) read.delete(assignment.name);
    const given = deployment.arguments.flatMap(({ name, value }, index) =>
      read.has(name) && !sharding?.defaults.includes(name) ? setsIn(value, protocol.parameters[index]?.type, members) : [],
    );
    const used = [...new Set(uses.flatMap(({ bound }) => bound))].flatMap((index) => system.deployments[index] ?? []);
    const ofUsed = used.flatMap((each) => [
      each.members,
      ...each.roles.map(({ nodes }) => nodes),
      ...each.quorums.flatMap(({ system: quorum }) => (quorum === null ? [] : thresholdsOf(quorum))),
      ...each.arguments.flatMap(({ value }, index) => setsIn(value, system.protocols[each.protocol]?.parameters[index]?.type, members)),
    ]);
    return [members, ...roles.map(({ nodes }) => nodes), ...given, ...ofUsed, ...pickedByPosition(system, deployment, code)];
  });
}

const positional: ReadonlySet<MethodName> = new Set(['first', 'last', 'take', 'fill', 'drop']);

/** The nodes that the code singles out by their order, as `master.first` does. */
function pickedByPosition(system: System, deployment: Deployment, code: readonly unknown[]): NodeSets {
  const environment = deploymentEnvironment(system, deployment);
  const sets: (readonly number[])[] = [];
  const visit = (part: Expression): void => {
    const isPick =
      part.kind === 'index' ||
      (part.kind === 'method' && positional.has(part.method)) ||
      (part.kind === 'intrinsic' && (part.name === 'spread' || part.name === 'grid'));
    if (!isPick || !hasNodes(part.type)) return;
    try {
      if (takesAllReplicas(part, deployment, environment)) return;
      sets.push(...setsIn(evaluate(part, environment), part.type, deployment.members));
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      sets.push(...deployment.members.map((node) => [node]));
    }
  };
  for (const part of code) {
    if (Array.isArray(part)) walkStatements(part, () => {}, visit);
    else walkExpression(part as Expression, visit);
  }
  return sets;
}

/** Whether this is `spread(members, count)` in partitions that have no more than `count` members. */
function takesAllReplicas(pick: Expression, { sharding }: Deployment, environment: Environment): boolean {
  if (pick.kind !== 'intrinsic' || pick.name !== 'spread') return false;
  if (sharding?.role !== null || sharding.name !== null || sharding.assignment !== null) return false;
  const [nodes, count] = pick.arguments;
  if (nodes?.kind !== 'given' || nodes.name !== 'members' || count?.kind !== 'parameter') return false;
  return Number(evaluate(count, environment)) >= sharding.replicas.length;
}

function hasNodes(type: Type): boolean {
  if (type.kind === 'Map') return hasNodes(type.key) || hasNodes(type.value);
  return 'of' in type ? hasNodes(type.of) : type.kind === 'Node' || type.kind === 'Quorum' || type.kind === 'Record';
}

/** Sets of nodes such that a permutation that preserves each of them also preserves the value. */
function setsIn(value: Value, type: Type | undefined, members: readonly number[]): NodeSets {
  if (type === undefined || value === null || !hasNodes(type)) return [];
  if (isQuorum(value)) return thresholdsOf(value);
  if (typeof value === 'number') return [[value]];
  if (type.kind === 'Set' && type.of.kind === 'Node') return [nodesOf(value) ?? []];
  if ('of' in type && typeof value === 'object' && 'items' in value) return value.items.flatMap((item) => setsIn(item, type.of, members));
  return members.map((node) => [node]);
}

function thresholdsOf(quorum: QuorumSystem): NodeSets {
  if (quorum.kind !== 'atleast') return nodesOfQuorum(quorum).map((node) => [node]);
  const direct = quorum.of.flatMap((part) => (part.kind === 'node' ? [part.node] : []));
  const own = new Set(direct).size === direct.length ? [direct] : direct.map((node) => [node]);
  return [...own, ...quorum.of.flatMap((part) => (part.kind === 'node' ? [] : thresholdsOf(part)))];
}
