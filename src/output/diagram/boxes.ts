import {
  type Condition,
  type Copy,
  componentAt,
  componentsIn,
  type FailureDomain,
  leavesOf,
  type ServiceGraph,
  type Sites,
  switchesOf,
} from '../../analysis/services/graph.ts';
import type { MapRow } from '../../analysis/services/what-if-map.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { formatSpacedHours } from '../../base/units.ts';
import { type Arrow, among, type Box, boxIdOf, type Diagram, type NodeGroup } from './diagram.ts';
import { readingKindsOf } from './readings.ts';
import { findVotes, stakeOf } from './stake.ts';

/* Which boxes and arrows the diagram of a system has. */

/** A service graph with a row for each component. */
export interface SystemParts {
  readonly graph: ServiceGraph;
  readonly rows: readonly (Pick<MapRow, 'component' | 'name' | 'note' | 'nodes'> & Partial<Pick<MapRow, 'doubt' | 'rules'>>)[];
}

export function diagramOf({ graph, rows }: SystemParts): Diagram {
  const groups = Map.groupBy([...graph.nodes.keys()], (node) => graph.nodes[node]?.group ?? '');
  const groupId = (node: number): string => {
    const { component = -1, group } = graph.nodes[node] ?? {};
    return component < 0 ? `group ${group}` : boxIdOf(component);
  };
  const arrowsTo = (
    from: string,
    kind: Arrow['kind'],
    conditions: readonly Condition[],
    drawn: ReadonlySet<number> = new Set(),
  ): Arrow[] => {
    const plain = leavesOf(conditions).nodes.filter((node) => !drawn.has(node));
    const targets = new Set([...plain.map(groupId), ...componentsIn(graph, conditions).map(boxIdOf)]);
    return [...targets].map((to) => ({ from, to, kind }));
  };
  const ofNeeds = rows.flatMap(({ component }) => {
    const { needs, prefers, startsAfter, members } = componentAt(graph, component);
    const id = boxIdOf(component);
    const alternatives = findAlternatives(needs);
    return [
      ...arrowsTo(id, 'needs', needs.flatMap(dropGuards), new Set(members)).map((arrow) => ({
        ...arrow,
        among: alternatives.get(arrow.to),
      })),
      ...arrowsTo(id, 'prefers', prefers),
      ...arrowsTo(id, 'starts after', startsAfter),
    ];
  });
  const ofCopies = (graph.copies ?? []).flatMap((copy): Arrow[] => {
    const from = boxIdOf(copy.original);
    if (copy.kind === 'rebuild') return [];
    if (copy.kind === 'standby') return [{ from, to: boxIdOf(copy.component), kind: 'copy' }];
    return [{ from, to: `backup ${copy.name}`, kind: 'copy' }, ...arrowsTo(`backup ${copy.name}`, 'needs', copy.needs)];
  });
  const arrows = uniqueBy(
    [...ofNeeds, ...ofCopies].filter(({ from, to }) => from !== to),
    ({ from, to }) => `${from} ${to}`,
  );
  const [incoming, outgoing] = [Map.groupBy(arrows, ({ to }) => to), Map.groupBy(arrows, ({ from }) => from)];
  const plain = new Map(
    [...groups].flatMap(([name, nodes]) => (incoming.has(`group ${name}`) ? [[`group ${name}`, { name, nodes }]] : [])),
  );
  /** A service that runs on one node group of its own has these nodes in its box. */
  const takeOwnNodes = (id: string): readonly number[] => {
    const [only, ...others] = (outgoing.get(id) ?? []).filter(({ to }) => to.startsWith('group '));
    if (only?.kind !== 'needs' || others.length > 0 || incoming.get(only.to)?.length !== 1) return [];
    const { nodes = [] } = plain.get(only.to) ?? {};
    plain.delete(only.to);
    return nodes;
  };
  const replaced = new Map(
    switchesOf(graph).flatMap(({ of }) => {
      const [first, ...others] = of.map((part) => arrowsTo('', 'needs', [part])[0]?.to);
      return others.flatMap((other) => (other === first ? [] : [[other, first] as const]));
    }),
  );
  const boxOf = (id: string, name: string, nodes: readonly number[], sites?: Sites, copy?: Copy): Box => {
    const place = placeOf(graph, nodes, sites);
    const replaces = copy ? boxIdOf(copy.original) : replaced.get(id);
    const detail = copy?.kind === 'backup' ? `every ${formatSpacedHours(copy.loss)}` : undefined;
    const [zones, readings] = [zonesOf(graph, nodes, place), readingKindsOf(graph, { id, nodes })];
    return { id, name, note: '', isService: false, component: -1, nodes, zones, place, replaces, detail, readings };
  };
  const boxes = rows.map(({ component, name, note, nodes: listed, doubt, rules = [] }): Box => {
    const { kind, sites, needs, unmodelled } = componentAt(graph, component);
    const id = boxIdOf(component);
    const isService = kind === 'service';
    const nodes = isService ? takeOwnNodes(id) : listed;
    const copy = graph.copies?.find((each) => each.kind === 'standby' && each.component === component);
    const hasOtherLimits = unmodelled || doubt || rules.some(({ outcomes, isRisk }) => !isRisk && outcomes.includes('stops'));
    const needed = hasOtherLimits ? undefined : countNeeded(needs, nodes);
    const stake = kind === 'deployment' ? stakeOf(graph, component, nodes) : undefined;
    return {
      ...boxOf(id, name, nodes, sites, copy),
      note: isService ? '' : note,
      isService,
      component,
      stake,
      votes: kind === 'deployment' ? findVotes(graph, component, nodes) : undefined,
      needed,
    };
  });
  for (const [id, { name, nodes }] of plain) boxes.push(boxOf(id, name, nodes));
  for (const copy of graph.copies ?? []) {
    if (copy.kind === 'backup') boxes.push({ ...boxOf(`backup ${copy.name}`, copy.name, [], copy.sites, copy), note: 'backup' });
  }
  const names = { nodeNames: graph.nodes.map(({ name }) => name), domainNames: graph.domains.map(({ name }) => name) };
  return among({ boxes, arrows, ...names, omitted: 0 }, new Set(boxes.map(({ id }) => id)));
}

/** A guard tells how much load a need gets, and may name what only other services use. A cache is the service's own. */
function dropGuards(need: Condition): Condition[] {
  if (need.kind !== 'atleast' || need.pool?.routing === 'cache') return [need];
  return need.isGuard ? [] : [{ ...need, of: need.of.flatMap(dropGuards) }];
}

/** For each box that only one need names, as one of several components. A failover takes time, so it makes up for nothing at once. */
function findAlternatives(needs: readonly Condition[]): Map<string, Arrow['among']> {
  const found = new Map<string, Arrow['among']>();
  for (const need of needs) {
    const boxes = leavesOf([need]).components.map(boxIdOf);
    const isPlain = need.kind === 'atleast' && !need.failover && !need.weights && need.of.every(({ kind }) => kind === 'component');
    const among = isPlain && need.count < boxes.length ? { boxes, needed: need.count } : undefined;
    for (const box of boxes) found.set(box, found.has(box) ? undefined : among);
  }
  return found;
}

/** Undefined unless each need that names one of these nodes just counts all of them. */
function countNeeded(needs: readonly Condition[], nodes: readonly number[]): number | undefined {
  const own = new Set(nodes);
  const relevant = needs.filter((need) => leavesOf([need]).nodes.some((node) => own.has(node)));
  const counts = relevant.flatMap((need) => {
    if (need.kind !== 'atleast' || need.weights || need.rate || need.of.length !== own.size) return [];
    return need.of.every((part) => part.kind === 'node' && own.has(part.node)) ? need.count : [];
  });
  return counts.length > 0 && counts.length === relevant.length ? Math.max(...counts) : undefined;
}

const [maxZones, maxLabel] = [9, 11];

/** Groups nodes by their innermost zones, or else by the outermost ones. Inside `east`, the zone `east_a` is just `a`. */
function zonesOf({ domains }: ServiceGraph, all: readonly number[], place: number): NodeGroup[] {
  const zones = domains.filter(({ kind }) => kind === 'zone').map((zone) => ({ zone, nodes: new Set(zone.nodes) }));
  const around = (node: number): FailureDomain[] => zones.flatMap(({ zone, nodes }) => (nodes.has(node) ? zone : []));
  const groupings = [-1, 0].map((end) => Map.groupBy(all, (node) => around(node).at(end)?.name ?? ''));
  const groups = groupings.find(({ size }) => size <= maxZones) ?? new Map([['', all]]);
  const outer = domains[place]?.name ?? '';
  return Array.from(groups, ([name, nodes]) => {
    const own = outer !== '' && `${name}_`.startsWith(`${outer}_`) ? name.slice(outer.length + 1) : name;
    // The names of zones differ at their ends.
    return { label: own.length > maxLabel ? `…${own.slice(1 - maxLabel)}` : own, nodes };
  });
}

function placeOf({ domains }: ServiceGraph, nodes: readonly number[], sites?: Sites): number {
  const holds = (domain: FailureDomain, index: number): boolean =>
    nodes.length > 0 ? nodes.every((node) => domain.nodes.includes(node)) : sites?.every((site) => site.includes(index)) === true;
  // Outer zones come before the zones in them.
  return domains.findIndex((domain, index) => domain.kind === 'zone' && holds(domain, index));
}
