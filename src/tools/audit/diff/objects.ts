/* Compares Kubernetes objects field by field. A change is clearly worse, covered by the audit, known to be harmless, or "not compared". */

import { uniqueBy } from '../../../base/unique-by.ts';
import { counted, listed } from '../../../base/units.ts';
import { inBoth, type Versions } from '../../../base/versions.ts';
import { type LocalChange, paired, type Uncompared } from '../../../pipeline/diff/change.ts';
import { deliveryKey } from '../kubernetes/delivery.ts';
import { canMeet, labelsOf, type Resource } from '../kubernetes/documents.ts';
import { type Manifests, manifestsOf } from '../kubernetes/manifests.ts';
import { objectsOf } from '../kubernetes/objects.ts';
import { alwaysSucceeds } from '../kubernetes/probes.ts';
import { selects } from '../kubernetes/selector.ts';
import { dig, entriesOf, itemsOf, textOf } from '../kubernetes/values.ts';
import { ownerOf, type Workload } from '../kubernetes/workloads.ts';
import { locationOf } from '../locations.ts';
import type { InputFile } from '../reader.ts';
import { hasDeliveryObjects } from '../unread.ts';
import { type ChangedField, changedFields, halts, isHarmless, labelOf } from './fields.ts';
import { describeRouteHarms, listCutOff } from './routes.ts';
import { type Selector, selectorsIn } from './selectors.ts';
import { mayHarm } from './unjudged-settings.ts';

interface KubernetesObject {
  readonly resource: Resource;
  /** Its kind, namespace and name. */
  readonly id: string;
  readonly path: string;
  readonly workloads: readonly Workload[];
  readonly manifests: Manifests;
  readonly selectors: readonly Selector[];
}

const idOf = ({ kind, namespace, name }: Resource): string => `${kind} ${namespace ?? 'default'} ${name}`;
const titleOf = ({ kind, name }: Resource): string => (name ? `${kind} \`${name}\`` : kind);
const isBudget = ({ kind }: Resource): boolean => kind === 'PodDisruptionBudget';
const podOf = ({ get }: Resource, key: string): readonly unknown[] => itemsOf(get('spec', 'template', 'spec', key));

function objectsIn(files: readonly (InputFile & { readonly path: string })[]): KubernetesObject[] {
  // Each file is read alone, because the audit keeps only one of the objects that share a name.
  const all = files.flatMap((file) => objectsOf([file]).resources.map((resource) => ({ resource, id: idOf(resource), path: file.path })));
  const manifests = manifestsOf(uniqueBy(all, ({ id }) => id).map(({ resource }) => resource));
  const workloads = Map.groupBy(manifests.workloads, ({ resource }) => idOf(resource));
  // What a listing says about running pods and machines is left to the audit.
  return all
    .filter(({ resource }) => !ownerOf(resource) && resource.kind !== 'Node' && !resource.get('spec', 'nodeName'))
    .map((each) => ({ ...each, manifests, selectors: selectorsIn(each.resource.get()), workloads: workloads.get(each.id) ?? [] }));
}

/**
 * @param audited the differences between the audits of the same files.
 * @param followed the objects of Flux and Argo CD whose folders are compared in their place.
 */
export function objectChanges(
  files: Versions<Parameters<typeof objectsIn>[0]>,
  audited: readonly LocalChange[],
  followed: Versions<ReadonlySet<string>> = { old: new Set(), now: new Set() },
): { changes: LocalChange[]; uncompared: Uncompared[] } {
  const objects = inBoth(files, objectsIn);
  const resources = inBoth(objects, (all) => all.map(({ resource }) => resource));
  const ids = inBoth(objects, (all) => new Set(all.map(({ id }) => id)));
  const renamed = (keyOf: (resource: Resource) => string) => (each: KubernetesObject) =>
    ids.old.has(each.id) && ids.now.has(each.id) ? null : `${each.resource.kind} ${keyOf(each.resource)}`;
  const { pairs, deleted, added } = paired(objects, [
    ({ id, path }) => `${id} ${path}`,
    ({ id }) => id,
    renamed(({ name }) => name),
    renamed(({ get, name }) => JSON.stringify(get()).replaceAll(name, '')),
    renamed(() => ''),
  ]);
  const renames = new Map(pairs.map(({ old, now }) => [old.resource.name, now.resource.name] as const).filter(([old, now]) => old !== now));
  const followsRename = ({ old, now }: ChangedField): boolean =>
    JSON.stringify(old)?.replace(/[\w-]+/g, (word) => renames.get(word) ?? word) === JSON.stringify(now);
  const isAudited = ({ resource: { name }, workloads }: KubernetesObject): boolean =>
    workloads.length > 0 && audited.some(({ about = [] }) => about.some((each) => each === name || each.endsWith(`/${name}`)));
  const selected = new Set([...objects.old, ...objects.now].flatMap(({ selectors }) => selectors.flatMap(({ keys }) => keys)));
  const emptied = new Map(pairs.map((pair) => [pair, emptiedSelectors(pair)]));
  const blamed = new Set([...emptied.values()].flat().flatMap(({ keys }) => keys));
  const changes: LocalChange[] = [];
  const uncompared: Uncompared[] = [];
  for (const pair of pairs) {
    const { old, now } = inBoth(pair, ({ resource }) => resource);
    const fields = changedFields({ old: old.get(), now: now.get() });
    const harms = harmsOf(pair, fields);
    for (const text of describeRouteHarms({ old, now }, resources)) harms.push([text, /backend/i]);
    for (const { path } of emptied.get(pair) ?? []) harms.push([`no longer selects any pod in these files with \`${path}\``, path]);
    for (const [text] of harms)
      changes.push({ effect: 'worse', kind: 'survival', text: `${titleOf(old)} ${text}`, span: now.at('metadata', 'name') });
    const keepsData =
      !/^(Deployment|DaemonSet|Job|CronJob)$/.test(now.kind) || /"(persistentVolumeClaim|hostPath|nfs)":/.test(JSON.stringify(now.get()));
    const isCovered = (field: ChangedField): boolean => {
      const { name, paths } = field;
      if (
        isHarmless(field, selected, keepsData) ||
        blamed.has(labelOf(field)) ||
        harms.some(([, cause, other]) => cause === name || other === name || (cause instanceof RegExp && cause.test(name)))
      )
        return true;
      if (isBudget(now) && /^metadata|^spec\.(minAvailable|maxUnavailable)$/.test(name)) return true;
      if (name === 'metadata.name') return pair.now.workloads.length > 0;
      if (followsRename(field) || (/^spec.strategy.rollingUpdate.maxUnavailable$/.test(name) && now.kind === 'Deployment')) return true;
      if (/podAntiAffinity|topologySpread|topologyKey|nodeSelector|\.synchronous/.test(name)) return isAudited(pair.now);
      const side = field.now === undefined ? 'old' : 'now';
      const { resource, workloads } = pair[side];
      return workloads.some(({ countAt }) => countAt.start === resource.at(...paths[side]).start);
    };
    const left = fields.filter((field) => !isCovered(field));
    const open = openFields(pair, left, followed);
    const names = [...open, ...left].map(({ outermost }) => outermost.replace(/^spec\.(template\.spec\.)?/, ''));
    if (left.length > 0)
      uncompared.push({ subject: titleOf(now), fields: [...new Set(names)], ...(open.length > 0 && { openIn: now.uri }) });
  }
  for (const each of [...deleted, ...added]) {
    const { id, resource } = each;
    const isGone = !ids.now.has(id);
    if ((!isGone && ids.old.has(id)) || isAudited(each) || (isBudget(resource) && !isGone)) continue;
    const purpose = describePurpose(each, resources.now);
    if (isGone && purpose)
      changes.push({ effect: 'worse', kind: 'survival', text: `${titleOf(resource)}, which ${purpose}, is gone`, span: null });
    else
      uncompared.push({
        subject: `the ${isGone ? 'deleted' : 'new'} ${titleOf(resource)}`,
        fields: [],
        ...(isGone && deploysOthers(resource) && { openIn: resource.uri }),
      });
  }
  return { changes, uncompared };
}

/** What is lost if an object is deleted, and only the `remaining` ones are left. */
function describePurpose(object: KubernetesObject, remaining: readonly Resource[]): string | undefined {
  const { kind, name } = object.resource;
  if (kind === 'Namespace' && remaining.some(({ namespace }) => namespace === name)) return 'holds other objects of these files';
  if (ownsVolumes(object)) return 'keeps data';
  if (selectsPods(object)) return 'leads to pods';
  if (kind === 'ScheduledBackup') return 'makes backups';
  const cutOff = listCutOff(object.resource, remaining);
  return cutOff.length > 0 ? `is the way in to ${listed(cutOff)}` : undefined;
}

function deploysOthers(resource: Resource): boolean {
  return hasDeliveryObjects(JSON.stringify(resource.get(), ['apiVersion', 'kind']));
}

/** Of the fields that weren't judged, those that may concern availability. */
function openFields(
  { old, now }: Versions<KubernetesObject>,
  fields: readonly ChangedField[],
  followed: Versions<ReadonlySet<string>>,
): readonly ChangedField[] {
  if (fields.length === 0 || now.resource.kind === 'CustomResourceDefinition') return [];
  if (followed.old.has(deliveryKey(old.resource)) && followed.now.has(deliveryKey(now.resource)))
    return fields.filter((field) => mayHarm(field, 'origins'));
  if (now.manifests.unread.includes(now.resource) && now.resource.kind !== 'DaemonSet')
    return fields.filter((field) => field.name === 'metadata.name' || mayHarm(field, 'availability'));
  // The audit judges a new rule, and an autoscaler's higher counts.
  const isAudited = ({ name, old: before, now: after }: ChangedField): boolean =>
    before === undefined || (/^spec\.(min|max)Replica/.test(name) && Number(after) > Number(before));
  return fields.filter((field) => !isAudited(field) && mayHarm(field, 'copies'));
}

/** Whether its name is part of the names of volumes. */
function ownsVolumes({ resource, workloads }: KubernetesObject): boolean {
  if (workloads.some(({ operated }) => operated)) return workloads.some(({ operated }) => !operated?.ephemeralAt);
  const keys = /"(volumeClaimTemplates":\[|(storage|persistence)":)\{/;
  return (
    resource.kind === 'PersistentVolumeClaim' ||
    keys.test(resource.kind.endsWith('Definition') ? '' : (JSON.stringify(resource.get('spec')) ?? ''))
  );
}

/** What happens to the object, and the fields that cause it. */
type Harm = readonly [predicate: string, cause: RegExp | string, otherCause?: string | undefined];

function harmsOf(pair: Versions<KubernetesObject>, fields: readonly ChangedField[]): Harm[] {
  const harms = [...lostData(pair), ...moreAtOnce(pair)];
  const { old, now } = inBoth(pair, ({ resource }) => podOf(resource, 'containers'));
  const containers = paired({ old, now }, [(each) => dig(each, 'name'), () => 'renamed']).pairs;
  const isProbed = (each: unknown): boolean => Boolean(dig(each, 'readinessProbe')) && !alwaysSucceeds(dig(each, 'readinessProbe'));
  if (containers.some((each) => isProbed(each.old) && !isProbed(each.now)))
    harms.push([
      'loses a readiness probe, so a pod counts as ready as soon as it starts: it gets requests, and a drain or update can stop the next pod',
      /readinessProbe/,
    ]);
  if (selectsPods(pair.old) && !selectsPods(pair.now))
    harms.push(['no longer selects any pod in these files, so requests to it fail', /^spec\.selector/]);
  const [was, is] = [pair.old.resource, pair.now.resource];
  if (selectsPods(pair.old) && (was.name !== is.name || !canMeet(was.namespace, is.namespace)))
    harms.push([`becomes \`${is.name}.${is.namespace ?? 'default'}\`, so requests to its old name fail`, /^metadata\.name/]);
  const starts = inBoth(pair, ({ resource }) => Number(resource.get('spec', 'ordinals', 'start') ?? 0));
  if (ownsVolumes(pair.old) && starts.old !== starts.now)
    harms.push(['numbers its pods differently, so some or all of them get new names and empty volumes', /^spec\.ordinals/]);
  const ports = inBoth(pair, missingPorts);
  for (const port of ports.now.filter((each) => !ports.old.includes(each)))
    harms.push([`sends requests to the port \`${port}\`, which its pods don't have`, /targetPort$/]);
  for (const { old: before, now: after } of paired(inBoth(pair, numericPorts), [({ port }) => port, () => 'renumbered']).pairs) {
    // Without a `targetPort`, the `port` is the target.
    const port = fields.find(({ name, now }) => name.endsWith('.port') && textOf(now) === after.target);
    if (before.isDeclared && !after.isDeclared && selectsPods(pair.now))
      harms.push([
        `sends requests to the port \`${after.target}\`, which isn't a \`containerPort\` of its pods`,
        /targetPort$/,
        port?.name,
      ]);
  }
  const directories = inBoth({ old, now }, (all) => all.flatMap(dataDirectoriesOf));
  for (const path of new Set(directories.old.filter((each) => !directories.now.includes(each))))
    harms.push([`no longer finds its data in \`${locationOf(path)}\`, because its data directory has changed`, dataDirectory]);
  const backup = /^spec\..*(backups?|barmanObjectStore|pgbackrest)$/i;
  for (const key of new Set(fields.flatMap(({ outermost, now }) => (now === undefined && backup.test(outermost) ? outermost : []))))
    harms.push([`loses its backup settings in \`${key}\``, /backup|barman|pgbackrest/i]);
  for (const { name, now: value, paths } of fields.filter(halts)) {
    const event = textOf(value) === '0' ? 'is scaled to zero' : 'is stopped or paused';
    harms.push([`${event} by \`${paths.now.at(-1)}: ${textOf(value)}\``, name]);
  }
  return harms;
}

/** The arguments and variables that say where a product keeps its data. */
const dataDirectory = /(?:data[-_.]?(?:dir|directory|path)|dbpath|log[._]dirs|PGDATA|path\.data|wal[-_]dir|--dir|--store)\b/i;

function dataDirectoriesOf(container: unknown): string[] {
  const words = ['command', 'args', 'env']
    .flatMap((key) => itemsOf(dig(container, key)))
    .map((each) => textOf(each) || `${textOf(dig(each, 'name'))}=${textOf(dig(each, 'value'))}`);
  const found = words.join(' ').matchAll(new RegExp(`${dataDirectory.source}(?:=|\\s+)["']?([^\\s"';]+)`, 'gi'));
  return [...found].map(([, path = '']) => path.replace(/(?<=.)\/$/, ''));
}

/** The workloads whose pods an object can select, including those of kinds that the audit doesn't read. */
function podsNear({ resource, manifests }: KubernetesObject, isWide = false): Pick<Workload, 'resource' | 'labels'>[] {
  const others = manifests.unread.map((each) => ({ resource: each, labels: labelsOf(each.get('spec', 'template', 'metadata', 'labels')) }));
  return [...manifests.workloads, ...others].filter((each) => isWide || canMeet(each.resource.namespace, resource.namespace));
}

function podsBehind(service: KubernetesObject): Resource[] {
  const selector = service.resource.get('spec', 'selector');
  if (service.resource.kind !== 'Service' || selector === undefined) return [];
  // Controllers add these labels to each pod.
  const wanted = entriesOf(labelsOf(selector)).filter(([key]) => !/pod-(name|index|template-hash)$/.test(key));
  return podsNear(service).flatMap(({ resource, labels }) => (wanted.every(([key, value]) => labels[key] === value) ? resource : []));
}

const selectsPods = (service: KubernetesObject): boolean => podsBehind(service).length > 0;

const containersBehind = (service: KubernetesObject): unknown[] =>
  podsBehind(service).flatMap((pod) => [...podOf(pod, 'containers'), ...podOf(pod, 'initContainers')]);

/** The ports of a Service whose target is a number. A pod can also listen on a port that it doesn't declare. */
function numericPorts(service: KubernetesObject): { readonly port: string; readonly target: string; readonly isDeclared: boolean }[] {
  const declared = containersBehind(service).flatMap((each) =>
    itemsOf(dig(each, 'ports')).map((port) => textOf(dig(port, 'containerPort'))),
  );
  return itemsOf(service.resource.get('spec', 'ports')).flatMap((each) => {
    const port = textOf(dig(each, 'port'));
    const target = textOf(dig(each, 'targetPort')) || port;
    return /^\d+$/.test(target) ? [{ port, target, isDeclared: declared.includes(target) }] : [];
  });
}

/** The named target ports of a Service that none of its pods has. */
function missingPorts(service: KubernetesObject): string[] {
  const containers = containersBehind(service);
  const names = containers.flatMap((each) => itemsOf(dig(each, 'ports')).map((port) => dig(port, 'name')));
  const targets = itemsOf(service.resource.get('spec', 'ports')).map((port) => textOf(dig(port, 'targetPort')));
  return targets.filter((port) => containers.length > 0 && /\D/.test(port) && !names.includes(port));
}

/** The selectors that matched a workload and now match none. A selector is known by its contents, or else by its place. */
function emptiedSelectors(pair: Versions<KubernetesObject>): Selector[] {
  const matches = (object: KubernetesObject, { value, isWide }: Selector): boolean =>
    podsNear(object, isWide).some(({ labels }) => selects(value, labels));
  const selectors = inBoth(pair, (each) => each.selectors.filter(({ path }) => !/(node|namespace)Selector$/.test(path)));
  return paired(selectors, [({ value }) => JSON.stringify(value), ({ path }) => path]).pairs.flatMap(({ old, now }) =>
    !matches(pair.now, now) && matches(pair.old, old) && pair.now.resource.kind !== 'Service' ? now : [],
  );
}

function lostData(pair: Versions<KubernetesObject>): Harm[] {
  const { old, now } = inBoth(pair, ({ resource }) => resource);
  const claims = inBoth({ old, now }, claimsOf);
  const empty = 'gets new, empty volumes, because';
  if (!canMeet(old.namespace, now.namespace) && (ownsVolumes(pair.old) || claims.old.size > 0))
    return [[`${empty} it moves to the namespace \`${now.namespace}\``, 'metadata.namespace']];
  if (old.name !== now.name && ownsVolumes(pair.old)) return [[`${empty} it is renamed to \`${now.name}\``, 'metadata.name']];
  return [...claims.old].flatMap(([claim, mounts]): Harm[] => {
    const kept = claims.now.get(claim);
    if (!kept) return [[`loses the data in \`${claim}\`, because that claim is renamed or removed`, /volume(s|Mounts|ClaimTemplates)\b/]];
    const names = podOf(now, 'containers').map((each) => dig(each, 'name'));
    // A sidecar may go with its mount.
    const lost = mounts.filter(({ place }) => !kept.some((each) => each.place === place));
    const moved = lost.find(({ container }) => lost.length === mounts.length || names.includes(container));
    return moved
      ? [[`no longer finds its data in \`${moved.place.split('\n')[0]}\`, because the mount of \`${claim}\` has changed`, /volumeMounts/]]
      : [];
  });
}

/** The persistent claims of its pods, each with its mounts. A place is a mount's path and its `subPath`, on two lines. */
function claimsOf(resource: Resource): Map<string, { readonly container: unknown; readonly place: string }[]> {
  const volumes = [
    ...itemsOf(resource.get('spec', 'volumeClaimTemplates')).map((each) => [0, 1].map(() => dig(each, 'metadata', 'name'))),
    ...podOf(resource, 'volumes').map((each) => [dig(each, 'persistentVolumeClaim', 'claimName'), dig(each, 'name')]),
  ];
  const mountsOf = (volume: unknown) =>
    podOf(resource, 'containers').flatMap((container) =>
      itemsOf(dig(container, 'volumeMounts'))
        .filter((mount) => dig(mount, 'name') === volume)
        .map((mount) => ({
          container: dig(container, 'name'),
          place: `${textOf(dig(mount, 'mountPath')).replace(/(?<=.)\/$/, '')}\n${textOf(dig(mount, 'subPath') ?? dig(mount, 'subPathExpr'))}`,
        })),
    );
  return new Map(volumes.filter(([claim]) => claim).map(([claim, volume]) => [textOf(claim), mountsOf(volume)]));
}

/** More pods at once are only worse if fewer are left. A budget that blocked all drains may come to allow one eviction. */
function moreAtOnce(pair: Versions<KubernetesObject>): Harm[] {
  const workloads = inBoth(pair, (each) => each.workloads);
  return paired(workloads, [({ name }) => name, () => 'renamed']).pairs.flatMap(({ old, now }) => {
    const evicted = ({ manifests }: KubernetesObject, workload: Workload): number =>
      Math.min(workload.replicas, ...manifests.budgets.of(workload).map((budget) => budget.evicted));
    const counts = [
      ['a drain', Math.max(1, evicted(pair.old, old)), evicted(pair.now, now), ''],
      ['an update', updatedAtOnce(old), updatedAtOnce(now), /^spec\.(updateS|s)trategy/],
    ] as const;
    return counts
      .filter(([, before, after]) => after > before && now.replicas - after < old.replicas - before)
      .map(
        ([event, before, after, cause]): Harm => [
          `can lose ${after} of its ${counted(now.replicas, 'pod')} at once in ${event}, instead of ${before}`,
          cause,
        ],
      );
  });
}

function updatedAtOnce({ kind, resource, replicas, operated }: Workload): number {
  const isDeployment = kind === 'Deployment' && !operated;
  const strategy = resource.get('spec', isDeployment ? 'strategy' : 'updateStrategy');
  if (dig(strategy, 'type') === 'Recreate') return replicas;
  const value = textOf(dig(strategy, 'rollingUpdate', 'maxUnavailable')) || (isDeployment ? '25%' : '1');
  const count = Number.parseFloat(value) * (value.endsWith('%') ? replicas : 100);
  return Math.min(replicas, (isDeployment ? Math.floor : Math.ceil)(count / 100));
}
