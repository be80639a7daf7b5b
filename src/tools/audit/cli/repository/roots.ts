import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Delivery, deliveriesIn } from '../../kubernetes/delivery.ts';
import { type Bundle, type BundleOptions, chartBundle, overlayBundle } from './bundles.ts';
import { deliveredFolder, isWithin } from './delivered-folders.ts';
import { Deliverer } from './deliveries.ts';
import type { RepositoryLayout } from './layout.ts';
import { kustomizationIn } from './overlays.ts';

/** A file, chart or overlay that nothing else deploys, with all that Flux and Argo CD deploy because of it. */
export interface Root {
  /** The file that stands for it. */
  readonly path: string;
  /** Absent if it deploys itself, and so is among its steps. */
  readonly own: Bundle | undefined;
  readonly steps: readonly Step[];
}

export interface Step {
  readonly delivery: Delivery;
  /** Empty for the cluster to which the root is applied. */
  readonly cluster: string;
  /** Absent if its folder isn't in the repository. */
  readonly bundles: readonly Bundle[] | undefined;
}

/** Objects can deploy further objects. The ones below this many levels aren't followed. */
const maxDepth = 8;

export function findRoots({ charts, overlays, loose }: RepositoryLayout, options: BundleOptions): readonly Root[] {
  const { read, nameOf, boundaryOf } = options;
  const builders = new Map<string, () => Bundle>();
  for (const path of loose) builders.set(path, () => ({ name: nameOf(dirname(path)), inputs: [path], files: read(path) }));
  for (const { folder, values } of charts)
    for (const path of values) builders.set(path ?? join(folder, 'Chart.yaml'), () => chartBundle(folder, path, options));
  for (const folder of overlays.keys()) builders.set(kustomizationIn(folder) ?? folder, () => overlayBundle(folder, options));
  // Starting outside the deployed folders saves rendering them twice.
  const manifests = new Set([...loose, ...[...overlays.values()].flatMap((each) => [...each.manifests.keys()])]);
  const targets = [...manifests].flatMap((path) =>
    read(path)
      .flatMap(deliveriesIn)
      .flatMap((each) => deliveredFolder(each, boundaryOf)?.folder ?? [])
      .filter((folder) => !isWithin(path, folder)),
  );
  const isTarget = new Map([...builders.keys()].map((path) => [path, targets.some((folder) => isWithin(path, folder))]));
  const deliverer = new Deliverer(options);
  const roots = new Map<string, Root>();
  const deployed = new Set<string>();
  for (const [path, build] of [...builders].sort(([a], [b]) => Number(isTarget.get(a)) - Number(isTarget.get(b)))) {
    if (deployed.has(realPathOf(path))) continue;
    const own = build();
    const steps = stepsFrom(own, deliverer);
    for (const input of steps.flatMap(({ bundles = [] }) => bundles.flatMap(({ inputs }) => inputs.map(realPathOf)))) {
      deployed.add(input);
      roots.delete(input);
    }
    roots.set(realPathOf(path), { path, own: deployed.has(realPathOf(path)) ? undefined : own, steps });
  }
  return [...roots.values()];
}

function stepsFrom(root: Bundle, deliverer: Deliverer): readonly Step[] {
  const steps: Step[] = [];
  const visited: Step[] = [];
  const visit = ({ files, unapplied }: Bundle, home: string, depth: number): void => {
    for (const [file, delivery] of files.flatMap((file) => deliveriesIn(file).map((each) => [file, each] as const))) {
      const cluster = delivery.cluster || home;
      const bundles = depth < maxDepth ? deliverer.deliver(delivery, file) : undefined;
      if (bundles && visited.some((each) => each.bundles === bundles && each.cluster === cluster)) continue;
      visited.push({ delivery, cluster, bundles });
      // Changes that weren't applied may concern the object, and through it all that it deploys.
      const marked = unapplied ? bundles?.map((each) => ({ ...each, unapplied: each.unapplied ?? new Set<string>() })) : bundles;
      steps.push({ delivery, cluster, bundles: marked });
      for (const bundle of marked ?? []) visit(bundle, cluster, depth + 1);
    }
  };
  visit(root, '', 0);
  return steps;
}

function realPathOf(path: string): string {
  return path !== '-' && existsSync(path) ? realpathSync(path) : path;
}
