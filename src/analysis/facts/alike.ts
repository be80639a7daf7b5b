import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { numbered } from '../../base/numbered.ts';
import type { Budget } from '../../language/model/budget.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import { isStakeBudget } from '../../language/model/stake.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import type { Type } from '../../language/model/types.ts';
import type { QuorumSystem, SetValue, Value } from '../../language/model/values.ts';
import { asksForCosts, mentions } from './mentions.ts';

/*
 * Large systems run the same product many times in the same way. Two deployments are alike if replacing the members of one by those
 * of the other, in order, changes nothing that a requirement, a pause or a timer can depend on. Results for the first one then hold
 * for the others. A new attribute of a node, link or deployment that can affect these results must become part of `shapeOf`.
 */

/** An earlier deployment whose results can be reused. */
export interface Original {
  readonly deployment: Deployment;
  /** The member that takes the place of a member of the original. */
  readonly nodeFor: (node: number) => number;
}

interface Shapes {
  readonly first: Map<string, Deployment>;
  readonly originals: Map<Deployment, Original | null>;
  classes?: Int32Array;
}

const shapes = new WeakMemo<System, Shapes>();

/** The deployment of the same shape that was asked about first. Null for that one, for unusual ones, and without caches. */
export function originalOf(system: System, deployment: Deployment): Original | null {
  const { deployments, network, workloads } = system;
  if (deployments.length < 2 || deployments[deployment.index] !== deployment || !network.complete) return null;
  // The requests of a workload without clients or operations only flow along needs, which no protocol sees.
  if (workloads.some(({ calls, clients }) => calls.length + clients.length > 0)) return null;
  const known = shapes.get(system, () => ({ first: new Map(), originals: new Map() }));
  const found = known.originals.get(deployment);
  return found === undefined ? findOriginal(system, deployment, known) : found;
}

function findOriginal(system: System, deployment: Deployment, known: Shapes): Original | null {
  const isRepeated = system.deployments.some((other) => other !== deployment && other.protocol === deployment.protocol);
  if (isRepeated) known.classes ??= faultClasses(system, system.faultModels);
  const shape = isRepeated && known.classes ? shapeOf(system, deployment, known.classes) : null;
  const first = shape === null ? deployment : getOrInsert(known.first, shape, () => deployment);
  const nodeFor = (node: number): number => deployment.members[first.members.indexOf(node)] as number;
  const original = first === deployment ? null : { deployment: first, nodeFor };
  known.originals.set(deployment, original);
  return original;
}

/** Larger deployments are seldom repeated, and the search for their members would take quadratic time. */
const maxMembers = 64;

/** These names depend on more than the shape. */
const surroundings: readonly string[] = ['has_alternative', 'spans_regions', 'zones_down', 'zones_lost', 'region_lost'];

/** Null if the deployment involves other nodes or deployments, or has arguments in which nodes can't be recognized. */
function shapeOf(system: System, deployment: Deployment, classes: Int32Array): string | null {
  const { members, roles, quorums, uses, sharding, delay } = deployment;
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || uses.length > 0 || sharding !== undefined || members.length > maxMembers) return null;
  if (deployment.assumed) return null;
  if (!comparable.get(protocol, isComparable)) return null;
  let isClosed = true;
  const local = (node: number): number => {
    const place = members.indexOf(node);
    isClosed &&= place >= 0;
    return place;
  };
  const quorumText = (quorum: QuorumSystem | null): string => {
    if (quorum?.kind === 'node') return `${local(quorum.node)}`;
    if (quorum?.kind === 'atleast') return `${quorum.count}(${quorum.of.map(quorumText)})`;
    if (quorum?.kind === 'weighted') return `${quorum.threshold}(${quorum.nodes.map(local)}*${quorum.weights})`;
    isClosed = false;
    return '';
  };
  const valueText = (value: Value, type: Type | undefined): string => {
    if (type?.kind === 'Quorum') return quorumText(value as QuorumSystem);
    if (type && isNodeSet(type)) return `${((value as SetValue).items as readonly number[]).map(local)}`;
    // JSON has no word for infinity.
    return typeof value === 'number' ? `${value}` : JSON.stringify(value, (_, part) => (typeof part === 'number' ? `${part}` : part));
  };
  const groups = new Map<number, number>();
  const parts: (string | number | undefined)[] = [deployment.protocol, delay];
  for (const node of members) {
    const { group = -1, weight, uplink, downlink } = system.nodes[node] ?? {};
    if (!groups.has(group)) parts.push(JSON.stringify(system.groups[group]?.attributes));
    parts.push(numbered(groups, group), classes[node], system.network.kind[node], weight, uplink, downlink);
  }
  for (const { nodes, isLeftOut } of roles) parts.push(`${isLeftOut} ${nodes.map(local)}`);
  for (const quorum of quorums) parts.push(quorumText(quorum.system));
  deployment.arguments.forEach(({ value, span }, at) => {
    parts.push(span === null ? 'default' : 'written', valueText(value, protocol.parameters[at]?.type));
  });
  return isClosed ? parts.join('|') : null;
}

const comparable = new WeakMemo<ProtocolCode, boolean>();

/** The costs of calls come from runs, whose random choices depend on the indices of the nodes. */
function isComparable(protocol: ProtocolCode): boolean {
  const isKnown = (type: Type): boolean => type.kind === 'Quorum' || isNodeSet(type) || !mayHoldNodes(type);
  // The triggers of risks are evaluated for each deployment.
  const conditions = [protocol.requirements, protocol.risks.map(({ condition }) => condition)];
  if (surroundings.some((name) => mentions(conditions, 'given', name)) || mentions(conditions, 'intrinsic', 'can_disturb')) return false;
  return protocol.parameters.every(({ type }) => isKnown(type)) && !asksForCosts(protocol.requirements, protocol);
}

function isNodeSet(type: Type): boolean {
  return type.kind === 'Set' && type.of.kind === 'Node';
}

function mayHoldNodes(type: Type): boolean {
  if (type.kind === 'Map') return mayHoldNodes(type.key) || mayHoldNodes(type.value);
  return 'of' in type ? mayHoldNodes(type.of) : ['Node', 'Quorum', 'Record', 'Data', 'Zone'].includes(type.kind);
}

/** A number for each node. Nodes with equal numbers are in the same zones, domains and budgets of these fault models. */
export function faultClasses({ nodes, zones }: System, models: readonly FaultModel[]): Int32Array {
  const classes = new Int32Array(nodes.length);
  const budgets = models.flatMap((model) => model.budgets).flatMap(listDistinguished);
  let count = 1;
  for (const list of [...zones.map((zone) => zone.nodes), ...budgets]) {
    if (list.length === 0) continue;
    const split = new Map<number, number>();
    for (const node of list) classes[node] = count + numbered(split, classes[node] as number);
    count += split.size;
  }
  return classes;
}

/** Searches choose the nodes of a stake budget one by one, so even those with equal stakes differ. */
function listDistinguished(budget: Budget): (readonly number[])[] {
  if (isStakeBudget(budget)) return budget.nodes.map((node) => [node]);
  return 'nodes' in budget ? [budget.nodes ?? []] : [];
}
