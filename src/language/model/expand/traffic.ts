import type { Distribution } from '../../../base/distribution.ts';
import { anyRate, type Keys } from '../../../base/traffic.ts';
import { Attributes, allRead, checked } from '../attributes.ts';
import { bounds } from '../bounds.ts';
import { serviceCallAttributes, servingArguments } from '../builtins/services.ts';
import { capacityOfNode, poolNeed, servingNeed } from '../capacity.ts';
import type { Expression } from '../code.ts';
import { mean } from '../distributions.ts';
import { allNeeds, type Need } from '../service.ts';
import type { System } from '../system.ts';
import type { NeedCode, ServiceCallCode } from '../system-code.ts';
import type { TrafficSource } from '../traffic.ts';
import type { Generator } from '../workload.ts';
import type { ExpandContext } from './context.ts';
import { expandGenerator } from './deployments.ts';

/* Expands `serving(…)`, and the calls that send requests along needs. Each function returns null after an error. */

type Served = Extract<NeedCode, { readonly kind: 'served' }>;

/** Reports a node group that doesn't say what it can serve. */
function hasCapacities(context: ExpandContext, nodes: readonly number[], { span }: Expression, isCpuEnough: boolean): boolean {
  const groupOf = (node: number | undefined): ExpandContext['groups'][number] | undefined =>
    context.groups[context.nodes[node ?? -1]?.group ?? -1];
  const group = groupOf(nodes.find((node) => capacityOfNode(context, node) === 0 && !(isCpuEnough && groupOf(node)?.attributes.cpu)));
  if (group === undefined) return true;
  context.report('DS2022', 'error', span, `dsys can't tell what \`${group.name}\` can serve, because it has no \`capacity\`.`, {
    help: `Add the rate that one node can serve, as in \`node ${group.name}… (capacity: 200/s)\`.`,
    labels: [{ span: group.nameSpan, message: 'declared here' }],
  });
  return false;
}

/** `serving(RATE, NODES)` */
export function expandStatedRate(
  context: ExpandContext,
  code: Extract<NeedCode, { kind: 'serving' }>,
  nodes: readonly number[],
): Need | null {
  const rate = context.number(code.rate);
  if (rate === undefined || !checked(context, 'serving', rate, bounds.positive, code.rate.span, code.rate.type)) return null;
  return hasCapacities(context, nodes, code.nodes, false) ? poolNeed(servingNeed(context, anyRate, nodes), nodes, 'any', { rate }) : null;
}

/** `serving(ITEM, calls: …)`. `item` is a service, a deployment, or some nodes. */
export function expandServed(
  context: ExpandContext,
  code: Served,
  item: Need | readonly number[],
  cache: Need | readonly number[] | null,
): Need | null {
  const written = new Attributes(context, servingArguments, code.attributes);
  const { calls: times, hits, timeout, concurrency, cpu, choices } = written.values();
  if (context.findings.some(({ span }) => span === written.valueSpan('calls') || span === written.valueSpan('hits'))) return null;
  const callee = 'kind' in item ? item : nodesServing(context, code, item, times > 0, { cpu, choices });
  if (callee === null) return null;
  const limits = (timeout ?? concurrency) !== null && { limits: { timeout, concurrency } };
  if (cache === null && times === 1 && !limits && !('kind' in item)) return callee;
  if (cache === null) return { kind: 'atleast', count: 1, of: [callee], calls: { times, hits: null, ...limits } };
  // The members of a deployment are added with its load.
  const [parts, nodes] = 'kind' in cache ? [[cache], []] : [cache.map(nodeNeed), cache];
  const anyNodes: Need = { kind: 'atleast', count: 0, of: parts, isGuard: true };
  return { kind: 'atleast', count: 2, of: [callee, poolNeed(anyNodes, nodes, 'cache')], calls: { times, hits, ...limits } };
}

function nodeNeed(node: number): Need {
  return { kind: 'nodes', quorum: { kind: 'node', node } };
}

function nodesServing(
  context: ExpandContext,
  { of, key }: Served,
  nodes: readonly number[],
  isCalled: boolean,
  { cpu, choices }: { readonly cpu: Distribution | null; readonly choices: number },
): Need | null {
  if (isCalled && of.kind === 'nodes' && !hasCapacities(context, nodes, of.value, true)) return null;
  const weight = cpu && of.kind === 'nodes' ? weighCall(context, cpu, nodes, of.value) : 1;
  if (weight === null) return null;
  const own = { ...(cpu && { work: { cpu, weight } }), ...(choices !== 1 && { choices }) };
  const quorumOf = (count: number): Need & { readonly kind: 'nodes' } => ({
    kind: 'nodes',
    quorum: { kind: 'atleast', count, of: nodes.map((node) => ({ kind: 'node', node })) },
  });
  if (key === undefined) {
    const isSized = nodes.every((node) => capacityOfNode(context, node) > 0);
    return poolNeed(isSized ? servingNeed(context, anyRate, nodes) : quorumOf(1), nodes, 'any', own);
  }
  const keys = keysOf(expandGenerator(context, key));
  return keys && poolNeed({ ...quorumOf(nodes.length), rule: 'all' }, nodes, 'key', { keys, ...own });
}

/** As how many of their usual requests a call counts for some nodes. */
function weighCall(context: ExpandContext, cpu: Distribution, nodes: readonly number[], { span }: Expression): number | null {
  const times = nodes.map((node) => context.groups[context.nodes[node]?.group ?? -1]?.attributes.cpu);
  const [usual, ...others] = new Set(times.map((time) => (time ? mean(time) : 0)));
  if (usual && others.length === 0) return mean(cpu) / usual;
  context.report('DS2022', 'error', span, "dsys can't compare this call with the usual work of these nodes.", {
    help: 'Give all of them the same `cpu`.',
  });
  return null;
}

function keysOf(generator: Generator | null): Keys | null {
  if (generator?.kind === 'zipf') return { count: generator.keys, skew: generator.s };
  return generator?.kind === 'uniform_key' ? { count: generator.keys, skew: 0 } : null;
}

/** Calls of operations load the dependencies of their deployments only in a system that says how requests flow. */
export function expandSources(
  context: ExpandContext,
  { services, dependencies, workloads }: Pick<System, 'services' | 'dependencies' | 'workloads'>,
): TrafficSource[] {
  const ofServices = (context.code.serviceCalls ?? []).flatMap((code) => expandServiceCall(context, code) ?? []);
  const lines = [...services.flatMap(({ needs, prefers }) => [...needs, ...prefers]), ...dependencies.flatMap(({ needs }) => needs)];
  const isFollowed = (): boolean => allNeeds(lines).some(saysHowRequestsFlow) || reachesStatedRate(services, dependencies);
  if (ofServices.length === 0 && (workloads.length === 0 || !isFollowed())) return [];
  const ofOperations = workloads.flatMap(({ name, clients, calls }) =>
    calls.flatMap(({ deployment, rate, limit, arrival, timeout, start, span }): TrafficSource | [] => {
      if (rate === null || limit !== null || clients.length === 0) return [];
      const callee = { kind: 'deployment', deployment } as const;
      return { workload: name, callee, rate: rate * clients.length, arrival, timeout, retries: 0, start, clients, span };
    }),
  );
  return [...ofServices, ...ofOperations];
}

function saysHowRequestsFlow(need: Need): boolean {
  return need.kind === 'atleast' && (need.calls !== undefined || (need.pool !== undefined && need.pool.rate === undefined));
}

/** Whether the calls of operations can exceed a rate that a need states. They only get there through dependencies. */
function reachesStatedRate(services: System['services'], dependencies: System['dependencies']): boolean {
  const reached = new Set(allNeeds(dependencies.flatMap(({ needs }) => needs)));
  for (const need of reached) {
    if (need.kind === 'atleast' && need.pool?.rate !== undefined) return true;
    const callee = need.kind === 'service' ? services[need.service] : undefined;
    for (const next of callee ? allNeeds([...callee.needs, ...callee.prefers]) : []) reached.add(next);
  }
  return false;
}

function expandServiceCall(context: ExpandContext, code: ServiceCallCode): TrafficSource | null {
  const { workload, service, span } = code;
  const clients = code.clients === null ? [] : context.nodeSet(code.clients);
  const { rate, arrival, timeout, retries, start, ...unread } = new Attributes(context, serviceCallAttributes, code.attributes).values();
  allRead(unread);
  // Without its load, the system would seem to carry it.
  context.broken ||= clients === undefined || rate === null;
  if (clients === undefined || rate === null || (code.clients !== null && clients.length === 0)) return null;
  const total = rate * Math.max(1, clients.length);
  return { workload, callee: { kind: 'service', service }, rate: total, arrival, timeout, retries, start, clients, span };
}
