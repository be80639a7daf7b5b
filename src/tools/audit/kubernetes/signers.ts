import type { Mount, Signer, SignerContainer } from '../signers/signer.ts';
import { maySign, signingKeysOf } from '../signers/signing-keys.ts';
import { commandOf } from './configuration.ts';
import type { Field } from './documents.ts';
import { hasScript } from './unread.ts';
import { canonicalJson, dig, itemsOf, textOf } from './values.ts';
import { containersOf, type Workload } from './workloads.ts';

/** The containers of a workload that sign with a validator's keys. */
export function signersOf(workload: Workload): readonly Signer[] {
  const { name, countAt, replicas, scaled, resource } = workload;
  return containersOf(workload)
    .filter((container) => maySign(textOf(container.get('image')), commandOf(container)))
    .flatMap((container) => signingKeysOf(described(container, workload)) ?? [])
    .map((keys) => ({
      ...keys,
      name,
      at: countAt,
      copies: Math.max(replicas, scaled?.most ?? 0),
      overlapAt: overlapsInUpdates(workload) ? resource.at('metadata', 'name') : undefined,
    }));
}

export function sharesVolume(workload: Workload): boolean {
  if (workload.replicas < 2 || hasOwnSpecs(workload)) return false;
  const isWritable = (volume: unknown): boolean =>
    ['persistentVolumeClaim', 'nfs'].some((kind) => dig(volume, kind) && !dig(volume, kind, 'readOnly'));
  const names = workload.specs.flatMap((spec) => itemsOf(spec.get('volumes')).filter(isWritable)).map((volume) => dig(volume, 'name'));
  const mounts = containersOf(workload).flatMap((container) => itemsOf(container.get('volumeMounts')));
  return mounts.some((mount) => names.includes(dig(mount, 'name')) && !dig(mount, 'readOnly') && filesOf(mount, workload) !== null);
}

/** By default, a Deployment adds a quarter of its pods, rounded up, before it removes any. */
function overlapsInUpdates({ resource }: Workload): boolean {
  return resource.kind === 'Deployment' && resource.get('spec', 'strategy', 'type') !== 'Recreate';
}

function described(container: Field, workload: Workload): SignerContainer {
  const variables = itemsOf(container.get('env')).map(
    (each) => [textOf(dig(each, 'name')), dig(each, 'valueFrom') ? undefined : textOf(dig(each, 'value'))] as const,
  );
  return {
    image: textOf(container.get('image')),
    command: commandOf(container),
    variables: new Map(variables),
    mounts: itemsOf(container.get('volumeMounts')).map(
      (mount): Mount => ({ path: textOf(dig(mount, 'mountPath')), files: filesOf(mount, workload) }),
    ),
    isPrepared: hasScript(workload) || container.get('envFrom') !== undefined || hasOwnSpecs(workload),
  };
}

/** Without a controller in the input, the first pod's spec says nothing about the others. */
function hasOwnSpecs({ resource, replicas }: Workload): boolean {
  return resource.kind === 'Pod' && replicas > 1;
}

/** The kinds of volumes that have the same files in every pod, each with the fields that choose the files. */
const sharedVolumes = {
  secret: ['secretName', 'items'],
  configMap: ['name', 'items'],
  projected: ['sources'],
  persistentVolumeClaim: ['claimName'],
  nfs: ['server', 'path'],
} as const;

function filesOf(mount: unknown, workload: Workload): string | null {
  const { specs, resource } = workload;
  const name = dig(mount, 'name');
  const isClaimedPerPod = itemsOf(resource.get('spec', 'volumeClaimTemplates')).some((claim) => dig(claim, 'metadata', 'name') === name);
  if (isClaimedPerPod || dig(mount, 'subPathExpr') || hasOwnSpecs(workload)) return null;
  const volume = specs.flatMap((spec) => itemsOf(spec.get('volumes'))).find((each) => dig(each, 'name') === name);
  const [kind, fields] = Object.entries(sharedVolumes).find(([each]) => dig(volume, each)) ?? [];
  if (kind === undefined || fields === undefined) return null;
  const source = canonicalJson(fields.map((field) => dig(volume, kind, field)));
  return `${resource.namespace ?? 'default'} ${kind} ${source}/${textOf(dig(mount, 'subPath'))}`;
}
