// Why a component is down or degraded at some moment of a run.

import { type Condition, componentAt, componentsIn, hasWorkingSite, isMet, type ServiceGraph } from '../../analysis/services/graph.ts';
import type { Frame } from '../diagram/story.ts';

export interface Failed {
  readonly frame: Frame;
  readonly isDown: (component: number) => boolean;
}

/** The first of its needs that isn't met, with its own nodes before other components. */
export function findReason(graph: ServiceGraph, component: number, nodes: readonly number[], { frame, isDown }: Failed): string | null {
  const { needs, sites } = componentAt(graph, component);
  const corruptions = [...frame.domains].filter((domain) => graph.domains[domain]?.fault?.kind === 'corruption');
  if (!hasWorkingSite(sites, corruptions)) return 'corrupted';
  const isNodeUp = (node: number): boolean => frame.nodes.get(node) !== 'down';
  const own = new Set(nodes.filter((node) => !isNodeUp(node)));
  const isAny = (): boolean => true;
  const isLacking = (need: Condition): boolean => isMet(need, isAny, isAny) && !isMet(need, (node) => !own.has(node), isAny);
  if (own.size > 0 && needs.some(isLacking)) return `${nodes.length - own.size} of ${nodes.length} left`;
  const unmet = needs.filter((need) => !isMet(need, isNodeUp, (other) => !isDown(other)));
  const lacking = componentsIn(graph, unmet).find(isDown);
  return lacking === undefined ? null : `needs \`${componentAt(graph, lacking).name}\``;
}

/** The status of each component that lacks something which it only prefers, or needs such a component. */
export function findDegraded(graph: ServiceGraph, { frame, isDown }: Failed): Map<number, string> {
  const isNodeUp = (node: number): boolean => frame.nodes.get(node) !== 'down';
  const degraded = new Map<number, string>();
  const isUnmet = (need: Condition): boolean => !isMet(need, isNodeUp, (other) => !isDown(other) && !degraded.has(other));
  for (let known = -1; known < degraded.size;) {
    known = degraded.size;
    for (const [component, { needs, prefers }] of graph.components.entries()) {
      const passedOn = degraded.size > 0 ? needs.filter((need) => componentsIn(graph, [need]).some((other) => degraded.has(other))) : [];
      const unmet = [...prefers, ...passedOn].filter(isUnmet);
      const lacking = componentsIn(graph, unmet).find(isDown);
      if (unmet.length > 0)
        degraded.set(component, lacking === undefined ? 'degraded' : `degraded without \`${componentAt(graph, lacking).name}\``);
    }
  }
  return degraded;
}
