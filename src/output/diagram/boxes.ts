import {
  type Condition,
  type Copy,
  componentAt,
  componentsIn,
  type FailureDomain,
  leavesOf,
  type ServiceGraph,
  type Sites,
} from '../../analysis/services/graph.ts';
import type { Outage } from '../../analysis/services/what-if.ts';
import type { WhatIfMap } from '../../analysis/services/what-if-map.ts';
import { hoursText } from '../../analysis/wording/recovery-words.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';

/* Which boxes and arrows the diagram of a system has. */

export interface Box {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  /** -1 for plain nodes and for a backup. */
  readonly component: number;
  readonly nodes: readonly number[];
  /** Set if it is a standby or a backup. */
  readonly copy?: Copy | undefined;
  /** The outermost zone that holds all of it, or -1. */
  readonly place: number;
}

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly kind: 'needs' | 'prefers' | 'starts after' | 'copy';
  readonly label: string;
}

export interface Diagram {
  readonly boxes: readonly Box[];
  readonly arrows: readonly Arrow[];
  /** How many boxes of the system it leaves out. */
  readonly omitted: number;
}

export const boxIdOf = (component: number): string => `component ${component}`;

/** More boxes than this can't be read beside an editor. */
const maxBoxes = 22;

export function diagramOf({ graph, rows }: WhatIfMap): Diagram {
  const groups = groupBy([...graph.nodes.keys()], (node) => graph.nodes[node]?.group ?? '');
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
    return [...targets].map((to) => ({ from, to, kind, label: kind === 'starts after' ? 'to start' : '' }));
  };
  const ofNeeds = rows.flatMap(({ component }) => {
    const { needs, prefers, startsAfter, members } = componentAt(graph, component);
    const id = boxIdOf(component);
    return [
      ...arrowsTo(id, 'needs', needs, new Set(members)),
      ...arrowsTo(id, 'prefers', prefers),
      ...arrowsTo(id, 'starts after', startsAfter),
    ];
  });
  const ofCopies = (graph.copies ?? []).flatMap((copy): Arrow[] => {
    const [from, time] = [boxIdOf(copy.original), hoursText(copy.loss)];
    if (copy.kind === 'rebuild') return [];
    if (copy.kind === 'standby') return [{ from, to: boxIdOf(copy.component), kind: 'copy', label: `${time} behind` }];
    return [
      { from, to: `backup ${copy.name}`, kind: 'copy', label: `every ${time}` },
      ...arrowsTo(`backup ${copy.name}`, 'needs', copy.needs),
    ];
  });
  const arrows = uniqueBy(
    [...ofNeeds, ...ofCopies].filter(({ from, to }) => from !== to),
    ({ from, to }) => `${from} ${to}`,
  );
  const [incoming, outgoing] = [groupBy(arrows, ({ to }) => to), groupBy(arrows, ({ from }) => from)];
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
  const boxes = rows.map(({ component, name, note, nodes: listed }): Box => {
    const { kind, sites } = componentAt(graph, component);
    const id = boxIdOf(component);
    const nodes = kind === 'service' ? takeOwnNodes(id) : listed;
    const copy = graph.copies?.find((each) => each.kind === 'standby' && each.component === component);
    return { id, name, note: kind === 'service' ? '' : note, component, nodes, copy, place: placeOf(graph, nodes, sites) };
  });
  for (const [id, { name, nodes }] of plain) boxes.push({ id, name, note: '', component: -1, nodes, place: placeOf(graph, nodes) });
  for (const copy of graph.copies ?? []) {
    if (copy.kind === 'backup')
      boxes.push({
        id: `backup ${copy.name}`,
        name: copy.name,
        note: 'backup',
        component: -1,
        nodes: [],
        copy,
        place: placeOf(graph, [], copy.sites),
      });
  }
  return among({ boxes, arrows, omitted: 0 }, new Set(boxes.map(({ id }) => id)));
}

export function isTooLarge({ boxes }: Diagram): boolean {
  return boxes.length > maxBoxes;
}

/** The part of a large diagram below one component: first the path to the cause of its stop, and then its nearest needs. */
export function focusedOn(diagram: Diagram, root: number, outage: Outage): Diagram {
  if (!isTooLarge(diagram)) return diagram;
  const path = outage.isUp(root) ? [root] : outage.chainOf(root).map(({ component }) => component);
  const kept = new Set(path.slice(0, maxBoxes).map(boxIdOf));
  const outgoing = groupBy(diagram.arrows, ({ from }) => from);
  for (const id of kept)
    for (const { to } of outgoing.get(id) ?? []) if (kept.size < Math.min(maxBoxes, maxBoxes / 2 + path.length)) kept.add(to);
  return among(diagram, kept);
}

function among({ boxes, arrows }: Diagram, kept: ReadonlySet<string>): Diagram {
  return {
    boxes: boxes.filter(({ id }) => kept.has(id)),
    arrows: arrows.filter(({ from, to }) => kept.has(from) && kept.has(to)),
    omitted: boxes.length - kept.size,
  };
}

function placeOf({ domains }: ServiceGraph, nodes: readonly number[], sites?: Sites): number {
  const holds = (domain: FailureDomain, index: number): boolean =>
    nodes.length > 0 ? nodes.every((node) => domain.nodes.includes(node)) : sites?.every((site) => site.includes(index)) === true;
  // Outer zones come before the zones in them.
  return domains.findIndex((domain, index) => domain.kind === 'zone' && holds(domain, index));
}
