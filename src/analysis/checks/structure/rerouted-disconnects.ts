import { uniqueBy } from '../../../base/unique-by.ts';
import type { Finding } from '../../../findings/finding.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { System } from '../../../language/model/system.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { arcsOf } from '../../../theory/paths/arcs.ts';
import { Paths } from '../../../theory/paths/paths.ts';
import { areLinked } from '../../facts/links.ts';
import { NodeSubset } from '../../facts/node-subset.ts';
import { listedNodes } from './names.ts';

/**
 * DS2114: `cut` takes a link down, but messages are routed around it through other nodes. That is intended in a sparse
 * network. If all members and clients are linked directly, nothing is relayed otherwise, so the author probably didn't expect it.
 */
export function reroutedDisconnects(system: System): Finding[] {
  const isCutting = system.scenarios.some(({ actions }) => actions.some(({ action }) => action.kind === 'cut'));
  if (system.network.complete || !isCutting) return [];
  const graph = graphOf(system.network, system.nodes.length);
  if (!system.deployments.every(({ members }) => areLinked(system, NodeSubset.of(members)))) return [];
  if (system.deployments.length > 0 && system.deployments.every(({ carriers }) => carriers?.hasRouters === false)) return [];
  const isRelayed = ({ clients, calls }: System['workloads'][number]): boolean =>
    calls.some(({ targets }) =>
      clients.some((client) => !targets.some((target) => target === client || graph.out[client]?.includes(target))),
    );
  if (system.workloads.some(isRelayed)) return [];
  return system.scenarios.flatMap(({ actions }) =>
    uniqueBy(actions, ({ span }) => spanKey(span)).flatMap(({ action, choices, span }): Finding[] => {
      if (action.kind !== 'cut' || action.copy !== null || choices !== undefined) return [];
      const path = wayAround(system, action.from, action.to, action.one_way === true);
      if (path === null) return [];
      const [from, ...between] = path;
      const to = between.pop();
      if (between.every((node) => system.groups[system.nodes[node]!.group]!.attributes.forwards)) return [];
      return [
        {
          code: 'DS2114',
          severity: 'warning',
          span,
          message: `This cut has little effect: ${listedNodes(system, [from as number])} still reaches ${listedNodes(system, [to as number])} through ${listedNodes(system, between)}.`,
          headline: 'This cut has little effect, because messages take a detour',
          why: "If a file declares any `link`, nodes route messages around a cut link. Real servers don't do that.",
          help: 'Add `(forwards: false)` to these nodes, or write `channel` instead of `link`. Or drop the messages on these links: `loss(a, b)` and `loss(b, a)`.',
        },
      ];
    }),
  );
}

/** A detour between the ends of a cut link, including both ends. Null if no link is cut, or if there is no detour. */
function wayAround({ network, nodes }: System, one: readonly number[], other: readonly number[], isOneWay: boolean): number[] | null {
  const { from, to } = arcsOf(network, nodes.length);
  const [first, second] = [new Set(one), new Set(other)];
  const isAlong = (arc: number): boolean => first.has(from[arc]!) && second.has(to[arc]!);
  const isCut = (arc: number): boolean => isAlong(arc) || (!isOneWay && second.has(from[arc]!) && first.has(to[arc]!));
  const cut = from.findIndex((_, arc) => isAlong(arc));
  const route = cut < 0 ? null : new Paths(network, nodes.length, { isCut }).findRoute(from[cut]!, to[cut]!);
  return route && [from[cut]!, ...route.map((hop) => hop.to)];
}
