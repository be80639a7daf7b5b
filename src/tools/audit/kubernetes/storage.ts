import type { Span } from '../../../base/source.ts';
import type { CatalogueEntry } from '../catalogue.ts';
import { locationOf } from '../locations.ts';
import { type Clause, clause } from '../statements.ts';
import type { Candidate } from './configuration.ts';
import { commandOf, isSpellingOf } from './configuration.ts';
import type { Field } from './documents.ts';
import { declaredBy, usualVolumesOf } from './images.ts';
import { isScript } from './setting-texts.ts';
import { namesDirectory, settingsOf } from './unread.ts';
import { dig, entriesOf, itemsOf, textOf } from './values.ts';
import { containersOf, type Workload } from './workloads.ts';

/* Works out whether a member that is evicted comes back with its data. */

/** Why an eviction erases a member's data, as a clause. */
export interface Erasure {
  readonly at: Span;
  readonly because: string;
  /** The path at which the claim belongs, if a `VOLUME` of the image hides it. */
  readonly hiddenAt?: string;
}

export interface Storage {
  readonly erasure?: Erasure | undefined;
  readonly doubts: readonly Clause[];
  /** What has to be assumed, if the input doesn't show where the data is. */
  readonly premise?: 'volume' | 'unseen volume';
  /** The mounts inside a data directory that don't outlast the pod, and that are assumed to hold no data because of their names. */
  readonly scratch?: readonly string[];
  /** The directories at which an unknown image is assumed to declare no `VOLUME`. */
  readonly undeclared?: readonly string[];
}

const endsWithPod = 'it is on a volume that is deleted with its pod';

/** Subdirectories in which products keep their data, and subdirectories that they can do without. */
const dataPath = /\/(member|(pg_)?wal|snap|version-2|journal|commitlog|raft|(pg)?data|db|mnesia|indices)\/$/;
const scratchPath = /\/\.?(te?mp|run|cache|logs|conf(ig)?(db|\.d)?|certs?|tls|ssl|secrets?|plugins)\/$/;

export function storageOf(part: Candidate, entry: CatalogueEntry | undefined): Storage {
  const { workload, configuration } = part;
  const { operated, nameAt, specs } = workload;
  if (operated?.ephemeralAt) return { erasure: { at: operated.ephemeralAt, because: endsWithPod }, doubts: [] };
  if (operated) return { doubts: [], premise: 'volume' };
  const containers = containersOf(workload);
  const program = entry?.clustering?.program;
  const isHidden =
    configuration.isIncomplete() ||
    containers.some((each) => itemsOf(each.get('envFrom')).length > 0) ||
    (configuration.files().length > 0 && configuration.lookUp(entry?.dataDirectory ?? []) !== undefined) ||
    containers.map(commandOf).some((command) => isScript(command) || /--config|\.sh\b/.test(command)) ||
    // A command that doesn't name the server's program may set anything.
    (itemsOf(containers[0]?.get('command')).length > 0 && !(program && containers.some((each) => commandOf(each).includes(program))));
  const runs = (image: string): boolean =>
    containers.some((each) => /^(?:docker\.io\/)?(?:library\/)?([^:@]*)/.exec(textOf(each.get('image')))?.[1] === image);
  const doubts: Clause[] = [];
  const erasures: Erasure[] = [];
  const volumes: unknown[] = [];
  const roots: string[] = [];
  let isShown = false;
  const servers = containers.filter((each, at) => at === 0 || entry?.images.some((image) => textOf(each.get('image')).match(image)));
  const serverMounts = mountsOf(workload, servers);
  const settings = settingsOf(part);
  const known = containers.map((each) => declaredBy(textOf(each.get('image')))).filter((each) => each !== null);
  const declared = known.flat();
  const isAbove = (path: string, directory: string = path): boolean => {
    const mount = mountOf(directory, workload);
    return mount !== undefined && isInside(directory, path) && !isInside(mount.path, path);
  };
  /** Why a directory ends with its pod, if it does. */
  const erasureOf = (directory: string, setting: string | undefined, at: Span): Erasure | undefined => {
    const subject = `${setting === undefined ? 'its data directory' : `\`${setting}\` is`} \`${locationOf(directory).slice(0, 200)}\`${setting === undefined ? '' : ', which'}`;
    if (volumeOf(directory, workload).lasts === false) return { at, because: `${subject} isn't on a persistent volume` };
    const hiddenAt = declared.find(({ path }) => isAbove(path, directory))?.path;
    if (hiddenAt === undefined) return undefined;
    const because = `${subject} isn't on the volume at \`${mountOf(directory, workload)?.path}\`: the image declares \`VOLUME ${hiddenAt}\`, so containerd mounts a temporary volume there`;
    return { at, because, hiddenAt };
  };
  const mayBeMoved =
    settings.some(namesDirectory) ||
    containers[0]?.get('workingDir') ||
    /\s-s\b|--store|workdir|data_file_dir|kafka_log_dir/.test(configuration.whole());
  const keys = entry?.dataDirectory ?? [];
  const directories: NonNullable<CatalogueEntry['directories']> = [
    { keys },
    ...(entry?.directories ?? []),
    ...Object.entries((!mayBeMoved && entry?.defaultDirectories) || {}).map(([image, otherwise]) => ({ keys, image, otherwise })),
  ];
  for (const { keys, image, configured, otherwise } of directories) {
    const stated = configuration.lookUp(keys);
    const isDefault = configured
      ? new RegExp(configured).test(configuration.whole())
      : image !== undefined && !isHidden && !isAbridged(workload) && runs(image);
    const fallback = isDefault ? otherwise : undefined;
    for (const directory of (stated?.value || fallback)?.split(',') ?? []) {
      const { lasts, volume } = volumeOf(directory.trim(), workload);
      const setting = stated && (settings.find(({ key }) => isSpellingOf(key, stated.key))?.name ?? keys[0]);
      const erasure = erasureOf(directory.trim(), setting, stated?.at() ?? nameAt);
      if (erasure) erasures.push(erasure);
      if (lasts === null && stated)
        doubts.push(
          clause(
            'unknown-data-volume',
            [directory],
            `dsys can't tell which volume holds its data directory \`${locationOf(directory).slice(0, 80)}\``,
          ),
        );
      isShown ||= lasts !== null;
      volumes.push(volume);
      if (lasts) roots.push(directory.trim());
    }
  }
  for (const { path, keys } of declared) {
    const stated = keys && configuration.lookUp(keys);
    const erasure = keys && erasureOf(stated?.value ?? path, stated && keys[0], stated?.at() ?? nameAt);
    if (!erasure?.hiddenAt) continue;
    if (stated || !(isHidden || configuration.files().length > 0)) erasures.push(erasure);
    else doubts.push(clause('hidden-directory', [path, erasure.hiddenAt], `unless a script or file moves its data, ${erasure.because}`));
  }
  const compared = directories.flatMap(({ keys }) => keys);
  for (const { name, key, value } of settings.filter(namesDirectory)) {
    if (compared.some((each) => isSpellingOf(key, each) && configuration.lookUp([each]))) continue;
    for (const directory of value.split(/[\s"',;=[\]]+/).filter((word) => /[/$]/.test(word))) {
      const erasure = erasureOf(directory, name, configuration.lookUp([key])?.at() ?? nameAt);
      // Only these names are sure to mean the data itself.
      if (erasure && /^(storage\.path|(jetstream\.|--)store_dir|PGDATA|--datadir)$/.test(name)) erasures.push(erasure);
      else if (erasure)
        doubts.push(
          clause(
            'temporary-directory',
            [name, directory, erasure.hiddenAt],
            `${erasure.because}, and dsys doesn't know whether it can do without these files`,
          ),
        );
      else if (volumeOf(directory, workload).lasts === null)
        doubts.push(clause('unknown-volume', [name], `dsys can't tell which volume holds the directory of \`${name}\``));
      else roots.push(directory);
    }
  }
  for (const root of roots) {
    if (!serverMounts.some(({ name, path }) => name === mountOf(root, workload)?.name && isInside(root, path)))
      doubts.push(clause('sidecar-volume', [root], `only a sidecar seems to mount the volume for its data directory \`${root}\``));
  }
  // If the data directory is unknown, it can be on any claim.
  for (const { path } of isShown ? [] : serverMounts) {
    const { lasts, volume } = volumeOf(path, workload);
    if (lasts && (!volume || dig(volume, 'persistentVolumeClaim'))) roots.push(path);
  }
  // A mount below a data directory hides that part of the persistent volume.
  const scratch: string[] = [];
  for (const { name, path } of serverMounts) {
    if (!roots.some((root) => isInside(path, root) && !isInside(root, path))) continue;
    const volume = itemsOf(specs[0]?.get('volumes')).find((each) => dig(each, 'name') === name);
    if (scratchPath.test(resolved(path))) {
      if (!isTemporary(volume) && !dig(volume, 'hostPath')) continue;
      // Kafka's partitions and ZooKeeper's transactions are also called logs, so only the settings can rule out that they are here.
      if (resolved(path).endsWith('/logs/') && (isHidden || !isShown))
        doubts.push(
          clause('temporary-logs', [path], `dsys can't tell whether it keeps data in \`${path}\`, which isn't on a persistent volume`),
        );
      else scratch.push(path);
      continue;
    }
    volumes.push(volume);
    if (!isTemporary(volume)) continue;
    const because = `the temporary volume \`${name}\` is mounted at \`${path}\`, where it hides a part of the persistent volume`;
    if (isShown && dataPath.test(resolved(path))) erasures.push({ at: nameAt, because });
    else doubts.push(clause('temporary-mount', [name, path], because));
  }
  const undeclared = (known.length > 0 ? [] : usualVolumesOf(entry))
    .filter(({ path, keys = entry?.dataDirectory ?? [] }) => isAbove(path, configuration.lookUp(keys)?.value ?? path))
    .map(({ path }) => path);
  const all = itemsOf(specs[0]?.get('volumes'));
  const used = containers.flatMap((each) => [...itemsOf(each.get('volumeMounts')), ...itemsOf(each.get('volumeDevices'))]);
  const isUsed = (named: unknown): boolean => isAbridged(workload) || used.some((mount) => dig(mount, 'name') === dig(named, 'name'));
  const hasClaims = itemsOf(workload.resource.get('spec', 'volumeClaimTemplates')).some((claim) => isUsed(dig(claim, 'metadata')));
  const hasLasting = hasClaims || all.filter(isUsed).some((volume) => dig(volume, 'persistentVolumeClaim') ?? dig(volume, 'hostPath'));
  const likely = dataVolumesOf(workload);
  const at = (volume: unknown): Span => specs[0]?.at('volumes', all.indexOf(volume), 'name') ?? nameAt;
  const temporary = hasLasting ? undefined : likely.find(isTemporary);
  if (temporary) erasures.unshift({ at: at(temporary), because: endsWithPod });
  // Static pods and single pods can be tied to their machine.
  for (const volume of workload.replicas < 2 || workload.kind === 'Node' ? [] : isShown ? volumes : hasClaims ? [] : likely) {
    const claim = textOf(dig(volume, 'persistentVolumeClaim', 'claimName'));
    if (claim !== '' && workload.resource.kind !== 'Pod')
      doubts.push(
        clause(
          'shared-data-claim',
          [claim],
          `all its pods keep their data on the one claim \`${claim}\`; give each its own with \`volumeClaimTemplates\``,
        ),
      );
    const shared = ['nfs', 'csi', 'cephfs', 'glusterfs', 'azureFile', 'iscsi', 'rbd'].find((type) => dig(volume, type));
    if (shared)
      doubts.push(
        clause(
          `shared-volume ${shared}`,
          [],
          `its data is on a volume of the type \`${shared}\`, which may be shared by its pods or deleted with them`,
        ),
      );
    if (dig(volume, 'hostPath'))
      erasures.push({ at: at(volume), because: 'it is on a `hostPath`, which stays behind when the pod moves to another machine' });
  }
  const isOnContainer = !hasLasting && likely.length === 0 && !isAbridged(workload);
  if (!isShown && isOnContainer && workload.kind === 'StatefulSet')
    erasures.push({ at: nameAt, because: 'its pods mount no persistent volume' });
  const [erasure] = erasures;
  return {
    erasure,
    doubts,
    ...(!erasure && { undeclared, scratch }),
    ...(!erasure && !isShown && { premise: hasLasting ? 'volume' : 'unseen volume' }),
  };
}

/** Containers without any settings or mounts come from a listing or an example that was shortened. */
export function isAbridged(workload: Workload): boolean {
  return containersOf(workload).every((each) => ['command', 'args', 'env', 'volumeMounts'].every((key) => each.get(key) === undefined));
}

/** Kubernetes treats a volume without a source as an `emptyDir`. */
function isTemporary(volume: unknown): boolean {
  return volume !== undefined && entriesOf(volume).every(([key, value]) => value === null || /^(name|emptyDir|ephemeral)$/.test(key));
}

function mountsOf(
  workload: Workload,
  containers: readonly Field[] = containersOf(workload),
): readonly { readonly name: string; readonly path: string }[] {
  return containers
    .flatMap((container) => itemsOf(container.get('volumeMounts')))
    .map((mount) => ({ name: textOf(dig(mount, 'name')), path: textOf(dig(mount, 'mountPath')) }));
}

function isInside(inner: string, outer: string): boolean {
  return resolved(inner).startsWith(resolved(outer));
}

/** A directory without `.`, `..` or repeated slashes, and with a slash at its end. */
function resolved(path: string): string {
  const [root = '', ...names] = path.split('/');
  const kept: string[] = [];
  for (const name of names) {
    if (name === '..') kept.pop();
    else if (name !== '' && name !== '.') kept.push(name);
  }
  return [root, ...kept, ''].join('/');
}

/** The innermost mount that contains a directory. */
function mountOf(directory: string, workload: Workload): ReturnType<typeof mountsOf>[number] | undefined {
  return mountsOf(workload)
    .toSorted((a, b) => b.path.length - a.path.length)
    .find(({ path }) => isInside(directory, path));
}

/** The volumes whose name or path suggests that they hold the data. */
function dataVolumesOf(workload: Workload): readonly unknown[] {
  const mounts = mountsOf(workload).filter(({ name, path }) => /data|storage|^\/var\/lib\/|^\/bitnami\//i.test(`${path} ${name}`));
  return itemsOf(workload.specs[0]?.get('volumes')).filter((volume) => mounts.some(({ name }) => name === dig(volume, 'name')));
}

/** The volume of a directory, unless it is claimed for each pod, and whether it outlasts the pod. Null if the manifest doesn't tell. */
function volumeOf(directory: string, workload: Workload): { readonly lasts: boolean | null; readonly volume?: unknown } {
  const claims = itemsOf(workload.resource.get('spec', 'volumeClaimTemplates')).map((claim) => dig(claim, 'metadata', 'name'));
  const mount = mountOf(directory, workload);
  if (mount && claims.includes(mount.name)) return { lasts: true };
  const volume = mount && itemsOf(workload.specs[0]?.get('volumes')).find((each) => dig(each, 'name') === mount.name);
  if (mount && !isTemporary(volume)) return { lasts: true, volume };
  // The data may be in a subdirectory that has a volume of its own.
  const hasInner = mountsOf(workload).some((each) => each.path !== mount?.path && isInside(each.path, directory));
  return { lasts: hasInner || (!mount && !/^\/[^$`{]*$/.test(directory)) ? null : false };
}
