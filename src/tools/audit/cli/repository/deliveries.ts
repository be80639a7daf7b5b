import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { getOrInsert } from '../../../../base/get-or-insert.ts';
import type { InputFile } from '../../input.ts';
import { changesManifests, type Delivery, deliveryKey, withOverrides, withVariables } from '../../kubernetes/delivery.ts';
import { canonicalJson, itemsOf, textOf } from '../../kubernetes/values.ts';
import type { AuditEnvironment } from './audit-environment.ts';
import { type Bundle, type BundleOptions, chartBundle, overlayBundle, renderedBundle } from './bundles.ts';
import { type DeliveredFolder, deliveredEntries, deliveredFolder, existsWithin } from './delivered-folders.ts';
import { kustomizationIn, overlayAt, textAt } from './overlays.ts';
import { renderedSuffix } from './render.ts';
import { renderDelivery, valueFilesOf } from './render-delivery.ts';

/** Builds what the objects of Flux and Argo CD deploy. Where dsys can't apply their changes, nothing in the folder is said to survive. */
export class Deliverer {
  private readonly results = new Map<string | undefined, readonly Bundle[]>();
  private readonly titles: string[] = [];

  constructor(private readonly options: BundleOptions) {}

  /** Undefined if its folder isn't in the repository. */
  deliver(delivery: Delivery, holder: InputFile): readonly Bundle[] | undefined {
    const place = deliveredFolder(delivery, this.options.boundaryOf);
    if (!place) return undefined;
    const identity = canonicalJson([place, { ...delivery, resource: deliveryKey(delivery.resource) }]);
    return getOrInsert(this.results, identity, () => this.build(delivery, place, holder.origins ?? [holder.uri]));
  }

  private build(written: Delivery, place: DeliveredFolder, holders: readonly string[]): readonly Bundle[] {
    const { root, folder } = place;
    const { mayRun, nameOf } = this.options;
    const overrides = ['', `-${written.resource.name}`]
      .map((end) => join(folder, `.argocd-source${end}.yaml`))
      .filter((path) => existsWithin(path, root));
    const delivery = withOverrides(
      written,
      overrides.flatMap((path) => textAt(path) ?? []),
      mayRun && isChart(folder),
    );
    const title = this.titleOf(delivery, folder);
    const placed = (bundle: Bundle): Bundle => ({
      ...bundle,
      files: bundle.files.map((file) => asDelivered(file, delivery, title, holders)),
    });
    if (!changesManifests(delivery)) return bundlesAt(place, delivery, this.options).map(placed);
    const components = itemsOf(delivery.kustomize?.components).map((each) => join(folder, textOf(each)));
    const inputs = [
      ...overrides,
      ...valueFilesOf(delivery.helm?.files ?? [], place).toReversed(),
      ...components.flatMap((path) => (existsWithin(path, root) ? [...overlayAt(path).files] : [])),
      ...bundlesAt(place, delivery, { ...this.options, mayRun: false }).flatMap((each) => each.inputs),
    ].filter((path) => existsWithin(path, root));
    const source = { name: `${nameOf(folder)} by ${title}`, inputs, gap: { of: delivery, uri: delivery.resource.uri } };
    const changed = renderedBundle(source, join(folder, title), renderDelivery(delivery, place, mayRun) ?? {});
    if (!changed.gap) return [{ ...placed(changed), isDelivered: true }];
    return [
      changed,
      ...bundlesAt(place, delivery, this.options).map((each) => ({ ...placed(each), unapplied: each.unapplied ?? new Set<string>() })),
    ];
  }

  /** Each cluster of a fleet usually has an object of the same name. */
  private titleOf({ resource }: Delivery, folder: string): string {
    const title = `${resource.kind} ${resource.name.replace(/[^\w.-]/g, '_')}`;
    this.titles.push(join(folder, title));
    const number = this.titles.filter((each) => each === join(folder, title)).length;
    return number === 1 ? title : `${title} #${number}`;
  }
}

function isChart(folder: string): boolean {
  return existsSync(join(folder, 'Chart.yaml'));
}

function bundlesAt(place: DeliveredFolder, { directory, helm }: Delivery, options: BundleOptions): readonly Bundle[] {
  const { folder } = place;
  if (isChart(folder) && (directory || helm)) return [chartBundle(folder, null, options)];
  if (kustomizationIn(folder)) return [overlayBundle(folder, options)];
  const entries = deliveredEntries(place, directory);
  const inputs = entries.filter((path) => !kustomizationIn(path));
  const overlays = entries.filter(kustomizationIn).map((path) => overlayBundle(path, options));
  return [{ name: options.nameOf(folder), inputs, files: inputs.flatMap(options.read) }, ...overlays];
}

/** With the object's namespace and variables. */
function asDelivered(file: InputFile, delivery: Delivery, title: string, holders: readonly string[]): InputFile {
  const { namespace, defaultNamespace } = delivery;
  const namespaceOf = (written: string | null): string | null =>
    namespace || file.namespaceOf?.(written) || written || defaultNamespace || null;
  const text = withVariables(file.text, delivery);
  if (text === file.text && !file.origins) return { ...file, namespaceOf };
  const uri = text === file.text ? file.uri : pathToFileURL(`${fileURLToPath(file.uri)} by ${title}${renderedSuffix}`).href;
  return { uri, text, namespaceOf, origins: [...holders, ...(file.origins ?? [file.uri])] };
}

/** The changes of these objects weren't applied. The root of the repository may be unknown, so any folder with their path counts. */
export function changersOf({ name, files, isDelivered }: AuditEnvironment, waiting: readonly Delivery[]): readonly Delivery[] {
  if (isDelivered || waiting.length === 0) return [];
  const isIn = (folder: string, path: string): boolean => path === '' || `${folder.replaceAll('\\', '/')}/`.includes(`/${path}/`);
  if (name !== null) return waiting.filter(({ path }) => isIn(resolve(name), path));
  const manifests = files.filter(({ uri, text }) => uri.startsWith('file:') && /\bapiVersion"?\s*:/.test(text));
  return waiting.filter(({ path, resource }) =>
    manifests.some(({ uri }) => uri !== resource.uri && isIn(dirname(fileURLToPath(uri)), path)),
  );
}

/** Without targets, the findings stay and only the claims go. */
export function withheld<Environment extends AuditEnvironment>(environment: Environment, waiting: readonly Delivery[]): Environment {
  return changersOf(environment, waiting).length > 0 ? { ...environment, unapplied: environment.unapplied ?? new Set() } : environment;
}
