import { dirname } from 'node:path';
import type { InputFile } from '../../input.ts';
import { changesManifests, type Delivery, deliveryKey, hasOnlyPaths } from '../../kubernetes/delivery.ts';
import { objectsOf } from '../../kubernetes/objects.ts';
import type { AuditEnvironment } from './audit-environment.ts';
import type { Bundle, BundleOptions } from './bundles.ts';
import { deliveredFolder, isWithin } from './delivered-folders.ts';
import { changersOf, withheld } from './deliveries.ts';
import { repositoryLayout, withLooseValues } from './layout.ts';
import { findRoots, type Root, type Step } from './roots.ts';

/** What the manifests, charts and overlays of a repository deploy. `dsys audit` and `dsys diff` both start here. */
export interface Deployed {
  /** The files that belong to no chart, overlay or cluster. */
  readonly loose: AuditEnvironment;
  /** The bundles that run together: those of one cluster, or a chart or overlay by itself. */
  readonly groups: readonly { readonly name: string; readonly bundles: readonly Bundle[] }[];
  /** The objects of Flux and Argo CD whose folders are audited in their place. */
  readonly followed: readonly Delivery[];
  /** The paths of the files that Flux and Argo CD deploy. */
  readonly delivered: readonly string[];
  /** The manifests in their folders that they leave out. */
  readonly omitted: readonly InputFile[];
}

/** All paths are absolute. */
export function findDeployed(paths: readonly string[], named: ReadonlySet<string>, options: BundleOptions): Deployed {
  const sorted = repositoryLayout(paths, named);
  const layout = options.mayRun ? withLooseValues(sorted) : sorted;
  const roots = findRoots(layout, options);
  const steps = roots.flatMap((root) => root.steps);
  const remaining = new Set(roots.flatMap(({ path, own }) => (own ? path : [])));
  const omitted = omittedPaths(
    roots,
    layout.loose.filter((path) => remaining.has(path) && !named.has(path)),
    options,
  );
  const kept = layout.loose.filter((path) => named.has(path) || (remaining.has(path) && !omitted.includes(path)));
  const loose = { name: null, files: kept.flatMap(options.read) };
  const groups = groupsOf(roots, new Set(layout.loose), options);
  const waiting = steps.flatMap(({ delivery, bundles }) => (!bundles && changesManifests(delivery) ? delivery : []));
  const changers = new Set([loose, ...groups.flatMap(({ bundles }) => bundles)].flatMap((each) => changersOf(each, waiting)));
  const gaps = [...changers].map(
    (of): Bundle => ({ name: deliveryKey(of.resource), files: [], inputs: [], gap: { of, uri: of.resource.uri } }),
  );
  const byObject = [...Map.groupBy(steps, ({ delivery }) => deliveryKey(delivery.resource)).values()];
  return {
    loose: withheld(loose, waiting),
    groups: [
      ...groups.map(({ name, bundles }) => ({ name, bundles: bundles.map((each) => withheld(each, waiting)) })),
      ...gaps.map((gap) => ({ name: gap.name, bundles: [gap] })),
    ],
    followed: byObject.flatMap((same) => (same.every(isFollowed) ? same.map(({ delivery }) => delivery) : [])),
    delivered: steps.flatMap(({ bundles = [] }) => bundles.flatMap(({ inputs }) => inputs)).filter((path) => /\.(ya?ml|json)$/.test(path)),
    omitted: omitted.flatMap(options.read),
  };
}

function isFollowed({ delivery, bundles }: Step): boolean {
  return hasOnlyPaths(delivery.resource) && (bundles?.every(({ gap, unapplied }) => !gap || unapplied?.size === 0) ?? false);
}

/** The loose files of one folder are applied to the same cluster. */
function groupsOf(roots: readonly Root[], loose: ReadonlySet<string>, { nameOf }: BundleOptions): Deployed['groups'] {
  const all = roots.flatMap(({ path, own, steps }) => {
    const name = own?.name ?? nameOf(dirname(path));
    const delivered = steps.flatMap(({ cluster, bundles = [] }) => bundles.map((bundle) => ({ name, cluster, bundle })));
    return own && !loose.has(path) ? [{ name, cluster: '', bundle: own }, ...delivered] : delivered;
  });
  // The address of a cluster may be confidential, so it is no part of a name.
  return [...Map.groupBy(all, ({ name, cluster }) => cluster || `/${name}`).values()].map((same) => {
    const [{ name, cluster, bundle }] = same as [(typeof all)[number]];
    return { name: cluster ? bundle.name : name, bundles: [...new Set(same.map((each) => each.bundle))] };
  });
}

function omittedPaths(roots: readonly Root[], candidates: readonly string[], { read, boundaryOf }: BundleOptions): readonly string[] {
  const deliveries = roots.flatMap(({ steps }) => steps.map(({ delivery }) => delivery));
  // A path that a template computes may lead anywhere.
  if (deliveries.some(({ path }) => path === '')) return [];
  const folders = deliveries.flatMap((each) => deliveredFolder(each, boundaryOf)?.folder ?? []);
  const holders = new Set(roots.flatMap(({ path, steps }) => (steps.length > 0 ? path : [])));
  return candidates.filter(
    (path) => !holders.has(path) && folders.some((folder) => isWithin(path, folder)) && objectsOf(read(path)).resources.length > 0,
  );
}
