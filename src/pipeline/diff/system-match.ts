import { serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { type Condition, componentAt } from '../../analysis/services/graph.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { nodeLabel } from '../../base/node-label.ts';
import type { Span } from '../../base/source.ts';
import { inBoth, type Versions } from '../../base/versions.ts';
import { zonesOfBudget } from '../../language/model/domains.ts';
import { fingerprintOf } from '../../language/model/fingerprint.ts';
import { isWrittenFor } from '../../language/model/parts.ts';
import { displayName } from '../../language/model/product.ts';
import type { System, SystemNode } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { paired } from './change.ts';
import { matchGraphs, type Vertex } from './graph-match.ts';

/** One version of a system that could be expanded. */
export interface SystemVersion {
  readonly code: SystemCode;
  readonly system: System;
  /** The source of one of its lines, which can be in the file of a part or a base. */
  readonly textOf: (span: Span) => string;
}

/** The lists of `System` whose items are matched as declarations. */
export const declarationLists = [
  'zones',
  'groups',
  'deployments',
  'services',
  'faultModels',
  'quorums',
  'workloads',
  'scenarios',
  'explorations',
  'constants',
] as const;

export type DeclarationList = (typeof declarationLists)[number];
export type Side = keyof Versions<unknown>;
type List = DeclarationList | 'nodes';

/** Which declarations and nodes of two versions of a system are the same, whatever their names and their order. */
export class SystemMatch {
  readonly systems: Versions<System>;
  /** For each old name, the new names of the declarations that had it. */
  readonly renames = new Map<string, Set<string>>();
  private readonly partners = { old: new Map<string, number>(), now: new Map<string, number>() };

  constructor(readonly versions: Versions<SystemVersion>) {
    this.systems = inBoth(versions, ({ system }) => system);
    const { old, now } = inBoth(versions, verticesOf);
    for (const [before, after] of matchGraphs({ old: [...old.keys()], now: [...now.keys()] })) {
      const [from, to] = [old.get(before), now.get(after)];
      if (from === undefined || to === undefined || before.name === null || after.name === null) continue;
      this.pair(before.kind as List, from, to);
      getOrInsert(this.renames, before.name, () => new Set()).add(after.name);
    }
    getOrInsert(this.renames, this.systems.old.name, () => new Set()).add(this.systems.now.name);
    this.matchNodes();
  }

  /** The index that an item of `side` has in the other version. */
  partner(side: Side, list: List, index: number): number | undefined {
    return this.partners[side].get(`${list} ${index}`);
  }

  /** A number that is equal for the same item in both versions: its new index, or a negative number if it was deleted. */
  id(side: Side, list: List, index: number): number {
    return side === 'now' || index < 0 ? index : (this.partner('old', list, index) ?? -2 - index);
  }

  /** The nodes of the other version that stand for these. A whole group stands for the whole group, whatever its size. */
  nodesInOther(side: Side, nodes: readonly number[]): number[] {
    const [own, other] = [this.systems[side], this.systems[side === 'old' ? 'now' : 'old']];
    return [...Map.groupBy(nodes, (node) => own.nodes[node]?.group ?? -1)]
      .flatMap(([group, members]) => {
        const whole = members.length === own.groups[group]?.size && other.groups[this.partner(side, 'groups', group) ?? -1];
        return whole
          ? Array.from({ length: whole.size }, (_, at) => whole.first + at)
          : members.flatMap((node) => this.partner(side, 'nodes', node) ?? []);
      })
      .sort((a, b) => a - b);
  }

  private pair(list: List, old: number, now: number): void {
    this.partners.old.set(`${list} ${old}`, now);
    this.partners.now.set(`${list} ${now}`, old);
  }

  /** Only the nodes of a map have names of their own. For the others, zones count for more than positions. */
  private matchNodes(): void {
    const label = ({ name, group }: SystemNode, side: Side): string => (this.systems[side].groups[group]?.map ? nodeLabel(name) : '');
    const group = (node: SystemNode, side: Side): string => `${this.id(side, 'groups', node.group)}[${label(node, side)}]`;
    const place = (node: SystemNode, side: Side): string => `${group(node, side)} ${this.id(side, 'zones', node.zone)}`;
    const { pairs } = paired(
      inBoth(this.systems, ({ nodes }) => nodes),
      [
        (node, side) => `${place(node, side)} ${node.weight} ${node.position}`,
        (node, side) => `${place(node, side)} ${node.weight}`,
        place,
        (node, side) => `${group(node, side)} ${node.position}`,
        group,
      ],
    );
    for (const { old, now } of pairs) this.pair('nodes', old.index, now.index);
  }
}

export function nameOfItem(item: System[DeclarationList][number]): string {
  return 'called' in item ? item.called : item.name;
}

/** The graph of a system's declarations, each with its index in its list. */
export function verticesOf({ code, system, textOf }: SystemVersion): Map<Vertex, number> {
  const indices = new Map<Vertex, number>();
  const lists = new Map<string, Vertex[]>();
  const add = (kind: string, name: string | null, label: string, isLoose: boolean): Vertex => {
    const vertex: Vertex = { kind, name, label, edges: [], isLoose };
    indices.set(vertex, getOrInsert(lists, kind, () => []).push(vertex) - 1);
    return vertex;
  };
  const link = (from: Vertex | undefined, label: string, list: DeclarationList, index: number): void => {
    const target = lists.get(list)?.[index];
    if (target) from?.edges.push([label, target]);
  };
  const linkNodes = (from: Vertex | undefined, label: string, nodes: readonly number[]): void => {
    for (const [group, own] of Map.groupBy(nodes, (node) => system.nodes[node]?.group ?? -1))
      link(from, `${label} ${own.length}`, 'groups', group);
  };
  const names = new Set(declarationLists.flatMap((list) => system[list].map(nameOfItem)));
  /** The two ends of a link count as two lines, so that the groups of one end aren't mistaken for those of the other. */
  const linesOf = (span: Span): string[][] =>
    (span.uri === code.uri || isWrittenFor(code, span) ? textOf(span) : '')
      .replace(/"(?:[^"\\\n]|\\.)*"|\/\/.*|\/\*[\s\S]*?\*\/|\[\d+\]/g, '')
      .split(/\n|--|->/)
      .map((line) => line.match(/[\p{L}\p{N}_.]+?(?=\.\p{L}|[^\p{L}\p{N}_.]|$)/gu)?.map((word) => word.replace(/^\./, '')) ?? []);
  const withoutNames = (words: readonly string[]): string => `${words.filter((word) => !names.has(word)).sort()}`;

  for (const zone of system.zones) add('zones', zone.name, fingerprintOf([zone.domainKind, zone.availability, zone.mtbf, zone.mttr]), true);
  for (const { name, size, attributes } of system.groups)
    add('groups', name, fingerprintOf([size, { ...attributes, cost: null, weights: attributes.weights.toSorted() }]), true);
  for (const { called, protocol, arguments: given } of system.deployments) {
    const settings = given.map(({ value }) => (typeof value !== 'object' || value?.kind === 'range' ? value : null));
    add('deployments', called, `${displayName(system.protocols[protocol])} ${fingerprintOf(settings)}`, false);
  }
  for (const { name, goals, external } of system.services) add('services', name, fingerprintOf([goals, external]), external !== null);
  for (const { name, budgets } of system.faultModels)
    add('faultModels', name, `${budgets.map((budget) => `${budget.kind} ${'count' in budget && budget.count}`).sort()}`, true);
  // These refer to other declarations in many ways, so their references are taken from the source text.
  const written = [
    ...(['quorums', 'workloads', 'scenarios', 'explorations', 'constants'] as const).flatMap((kind) =>
      system[kind].map(({ name, span }) => ({ kind, name, span })),
    ),
    ...[...code.links, ...code.channels, ...(code.demands ?? [])].map(({ span }) => ({ kind: 'links', name: null, span })),
  ].map(({ kind, name, span }) => ({ lines: linesOf(span), vertex: add(kind, name, withoutNames(linesOf(span).flat()), true) }));
  const byName = Map.groupBy(indices.keys(), ({ name }) => name);
  for (const { lines, vertex } of written) {
    for (const words of lines) {
      const targets = words.flatMap((word) => byName.get(word) ?? []).filter((target) => target !== vertex);
      // Of a group and a deployment with the same name, only one may be renamed.
      for (const target of targets) if (target.kind !== 'deployments') vertex.edges.push([withoutNames(words), target]);
    }
  }

  for (const zone of system.zones) {
    link(lists.get('zones')?.[zone.index], 'in', 'zones', zone.parent);
    linkNodes(lists.get('zones')?.[zone.index], 'holds', zone.nodes);
  }
  for (const [index, { budgets }] of system.faultModels.entries()) {
    const vertex = lists.get('faultModels')?.[index];
    for (const budget of budgets) {
      for (const zone of zonesOfBudget(budget)) link(vertex, budget.kind, 'zones', zone);
      if ('nodes' in budget) linkNodes(vertex, budget.kind, budget.nodes ?? []);
    }
  }
  for (const { index, members, roles } of system.deployments) {
    linkNodes(lists.get('deployments')?.[index], 'on', members);
    for (const role of roles) linkNodes(lists.get('deployments')?.[index], role.name, role.nodes);
  }
  const graph = serviceGraphOf(system);
  const listOf = { service: 'services', external: 'services', deployment: 'deployments', group: 'groups' } as const;
  for (const component of graph.components) {
    const vertex = lists.get(listOf[component.kind])?.[component.index];
    const visit = (conditions: readonly Condition[], label: string): void => {
      const nodes = conditions.flatMap((condition) => (condition.kind === 'node' ? [condition.node] : []));
      linkNodes(vertex, label, nodes);
      for (const condition of conditions) {
        if (condition.kind === 'atleast') visit(condition.of, `${label} ${condition.count}`);
        if (condition.kind !== 'component') continue;
        const { kind, index } = componentAt(graph, condition.component);
        link(vertex, label, listOf[kind], index);
      }
    };
    for (const line of ['needs', 'prefers', 'startsAfter'] as const) visit(component[line], line);
  }
  return indices;
}
