import { type CatalogueEntry, catalogue, entryNamed } from '../catalogue.ts';
import { type Configuration, commandOf } from './configuration.ts';
import type { Field } from './documents.ts';
import { declaredBy } from './images.ts';
import { isAbridged } from './storage.ts';
import { hasScript, ownContainers } from './unread.ts';
import { dig, itemsOf, textOf } from './values.ts';
import { containersOf, isStateful, ownerOf, type Workload } from './workloads.ts';

/** Words in the name of an image that make it a tool or a client, rather than the product itself. */
const toolWords =
  /\b(exporter|operator|backup|restore|proxy|agent|client|cli|express|mongos|ui|web|console|consumer|producer|worker|connect|connector|manager|admin|dashboards?|reloader|gateway|router|sidecar|init|tools?|box|canary|test|shell|k8s-control-plane|curator|rest|bridge)\b/;

/** Words after a product's name that only describe its build. */
const buildWords =
  /(-(server|enterprise|community|oss|ce|ee|ha|cluster|node|db|fips|ubi\d*|rhel\d*|centos\d*|alpine|debian\d*|amd64|arm64|image|docker|k8s|kubernetes|v?\d[\d.]*))*/
    .source;

const patterns = catalogue.map((entry) => ({
  entry,
  image: new RegExp(`^(?<start>.*-)?(?:${entry.images.join('|') || '(?!)'})${buildWords}$`),
  // With other words after the product's name, only a volume for data tells the product from its clients.
  variant: new RegExp(`^(?<start>.*-)?(?:${entry.images.join('|') || '(?!)'})(?<rest>-.*)$`),
  named: new RegExp(entry.named ?? ''),
  when: new RegExp(entry.when ?? ''),
  configured: new RegExp(entry.configured ?? ''),
}));

function imageOf(container: Field): string {
  return imageName(textOf(container.get('image')));
}

/** Without the registry and tag. */
export function imageName(image: string): string {
  const path = image.split('@')[0] as string;
  return (path.slice(path.lastIndexOf('/') + 1).split(':')[0] as string).toLowerCase().slice(0, 128);
}

/** The image of the first container, which tells unknown products apart. */
export function mainImageOf(workload: Workload): string {
  const [first] = containersOf(workload);
  return first ? imageOf(first) : '';
}

/** The product that a workload runs, according to its annotation, its operator, or its images and settings. */
export function recognized(workload: Workload, configuration: Configuration): CatalogueEntry | undefined {
  const { resource, labels, operated } = workload;
  const said = operated?.product ?? resource.annotations['dsys-product'];
  if (said !== undefined) {
    const entry = entryNamed(said);
    return operated && workload.replicas > (entry?.maxMembers ?? workload.replicas) ? undefined : entry;
  }
  const containers = containersOf(workload);
  const keepsData = itemsOf(resource.get('spec', 'volumeClaimTemplates')).length > 0;
  const canBeMember = isStateful(workload) || resource.annotations['dsys-quorum'] !== undefined;
  for (const [index, container] of containers.entries()) {
    // An application can have the agent of Consul or Vault, or etcd's proxy, beside it.
    if (
      index > 0 &&
      /\b(agent|proxy|client|sidecar|backup)\b/.test(`${textOf(container.get('name'))} ${commandOf(container).replace(/--\S+/g, '')}`)
    )
      continue;
    const image = imageOf(container);
    const words = [
      workload.name.split('-').slice(-3).join('-'),
      labels['app.kubernetes.io/component'],
      labels.component,
      textOf(container.get('name')),
    ];
    const found = patterns.find((pattern) => {
      const { entry } = pattern;
      if (!canBeMember && !entry.isAnyWorkload) return false;
      const match = pattern.image.exec(image) ?? (keepsData ? pattern.variant.exec(image) : null);
      if (!match || toolWords.test(`${match.groups?.start ?? ''} ${match.groups?.rest ?? ''}`)) return false;
      if (workload.replicas > (entry.maxMembers ?? workload.replicas) || containers.length > (entry.maxContainers ?? containers.length))
        return false;
      if (entry.named && !pattern.named.test(words.join(' ').toLowerCase())) return false;
      return (
        (!entry.when || pattern.when.test(configuration.own())) && (!entry.configured || pattern.configured.test(configuration.whole()))
      );
    });
    // A later entry of the same name only adds a way to recognize the product.
    if (found) return entryNamed(found.entry.name);
  }
  return isPlainDatabase(workload, configuration) ? plainDatabase : undefined;
}

const plainDatabase = catalogue.find(({ standalone }) => standalone);

/** The product that the name of an image or program suggests, whatever its settings are. */
export function entryOfImage(name: string): CatalogueEntry | undefined {
  if (toolWords.test(name)) return undefined;
  return patterns.find(({ entry, image }) => (entry.standalone || !(entry.named || entry.when || entry.configured)) && image.test(name))
    ?.entry;
}

/** Whether each pod is a database of its own. With several pods, the input must show that nothing sets up replication. */
function isPlainDatabase(workload: Workload, configuration: Configuration): boolean {
  const [main] = containersOf(workload);
  if (!main || !plainDatabase?.standalone) return false;
  const { programs, replication, directories } = plainDatabase.standalone;
  const mounts = itemsOf(main.get('volumeMounts')).map((mount) => textOf(dig(mount, 'mountPath')));
  const isCustom = Object.entries(directories).some(
    ([directory, variables]) => mounts.some((path) => path.startsWith(directory)) && new RegExp(variables).test(configuration.whole()),
  );
  if (!isCustom && entryOfImage(imageOf(main)) !== plainDatabase) return false;
  // The same images also run clients.
  if (!new RegExp(`^($|-|(\\S*/)?(${programs})( |$))`).test(commandOf(main))) return false;
  if (workload.replicas === 1) return new RegExp(plainDatabase.named ?? '').test(workload.name);
  const isOfficial = declaredBy(textOf(main.get('image'))) !== null;
  const mayHide =
    isAbridged(workload) ||
    hasScript(workload) ||
    configuration.isIncomplete() ||
    ownContainers(workload).length > 1 ||
    mounts.some((path) => /initdb|^\/etc\//.test(path));
  return isOfficial && !mayHide && !ownerOf(workload.resource) && !new RegExp(replication).test(configuration.whole());
}
