import type { Part } from '../application/topology.ts';
import { type Call, doubtsOf, type SourceFacts } from '../facts.ts';
import type { ComposeProject } from './project.ts';
import { child } from './tree.ts';

/** The facts of each service. All containers share one machine, which may be in any zone. */
export function composeFacts(
  { services }: ComposeProject,
  parts: readonly Part[],
  calls: ReadonlyMap<string, readonly Call[]>,
): readonly SourceFacts[] {
  const homes = new Map(
    parts.flatMap(({ clusters }) => clusters).flatMap((cluster) => (cluster.addresses ?? []).map((each) => [each, cluster])),
  );
  return services.map(({ name, tree, replicas }): SourceFacts => {
    const address = `compose/${name}`;
    const cluster = homes.get(address);
    const product = cluster?.product;
    return {
      address,
      at: tree.at,
      instances: {
        count: replicas,
        countAt: (child(tree, 'deploy', 'replicas') ?? child(tree, 'scale') ?? tree).at,
        countedBy: 'other',
        signs: cluster?.signers !== undefined,
        placement: { at: tree.at, zones: null, mostInZone: () => replicas, isEven: false, canWait: false },
      },
      doubts: cluster ? doubtsOf(cluster) : ['it is a job, which ends before the application starts'],
      products: typeof product === 'string' ? [{ name: product, settings: {}, readable: [] }] : [],
      calls: calls.get(address) ?? [],
    };
  });
}
