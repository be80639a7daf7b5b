import { reach } from '../../theory/graphs/graph.ts';
import { mark } from '../../theory/node-marks.ts';
import { markLive } from '../../theory/paths/ducted-graph.ts';
import type { WhatIfMap } from './what-if-map.ts';

/** The workloads that call a component, and have a node that is up but reaches no working target. */
export function listUnservedWorkloads(
  { callers }: WhatIfMap,
  component: number,
  failed: { readonly nodes: ReadonlySet<number>; readonly domains: readonly number[] },
  isWorking: (node: number) => boolean,
): string[] {
  const lines = callers?.lines.filter(({ callee }) => callee === component) ?? [];
  if (!callers || lines.length === 0) return [];
  const network = { ...callers.network, hosts: mark(callers.hosts, callers.network.nodeCount) };
  const live = markLive(network, [...failed.nodes], failed.domains);
  const isServed = (client: number, targets: readonly number[]): boolean => {
    const trees = network.complete ? [] : (['out', 'in'] as const).map((direction) => reach(network, client, live, direction));
    return targets.some((target) => isWorking(target) && trees.every(({ seen }) => seen[target]));
  };
  const unserved = lines.filter(({ clients, targets }) => clients.some((client) => live[client] && !isServed(client, targets)));
  return [...new Set(unserved.map(({ workload }) => workload))];
}
