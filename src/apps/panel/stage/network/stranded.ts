// The working nodes that faults have separated from most of their network.

import type { LinkView, TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { Faults } from '../faults.ts';

/** The direction of links doesn't count. */
export function findStranded({ nodes, links, complete }: TopologyView, faults: Faults): Set<number> {
  const isUp = (node: number): boolean => faults.conditionOf(node) !== 'crash';
  const working = [...nodes.keys()].filter(isUp);
  if (complete) return new Set(working.filter((node) => faults.isCutOff(node)));
  const usual = findLargestPart([...nodes.keys()], links);
  const members = working.filter((node) => usual.has(node));
  const whole = links.filter(({ from, to }) => isUp(from) && isUp(to) && faults.stateOfLink(from, to) !== 'cut');
  const left = findLargestPart(members, whole);
  return new Set(members.filter((node) => !left.has(node)));
}

function findLargestPart(nodes: readonly number[], links: readonly LinkView[]): ReadonlySet<number> {
  const unseen = new Map(nodes.map((node) => [node, [] as number[]]));
  for (const { from, to } of links) {
    unseen.get(from)?.push(to);
    unseen.get(to)?.push(from);
  }
  let largest = new Set<number>();
  for (const start of unseen.keys()) {
    const part = new Set([start]);
    for (const node of part) {
      for (const neighbor of unseen.get(node) ?? []) part.add(neighbor);
      unseen.delete(node);
    }
    if (part.size > largest.size) largest = part;
  }
  return largest;
}
