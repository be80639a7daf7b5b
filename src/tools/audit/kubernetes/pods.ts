import { getOrInsert } from '../../../base/get-or-insert.ts';
import { below, canMeet, type Labels, type Resource } from './documents.ts';
import { LabelIndex } from './selector.ts';
import { kindOfKey } from './spread.ts';
import { dig, itemsOf, textOf, wholeOf } from './values.ts';
import { type Inventory, type ListedPod, ownerOf, type Workload } from './workloads.ts';

/* Reads a listing of the cluster. Each pod joins the workload that owns it, and pods whose owner isn't listed form workloads of their own. */

export interface Listing {
  readonly workloads: readonly Workload[];
  /** Running pods that belong to no workload. */
  readonly strays: readonly Resource[];
}

/** Drains leave these pods alone, or they are meant to end. */
const passingOwners = /^(Job|DaemonSet|Workflow|TaskRun)$/;

export function withPods(controlled: readonly Workload[], operated: readonly Workload[], inventory: Inventory): Listing {
  const pods = inventory
    .ofKind('Pod')
    .filter((pod) => !/^(Succeeded|Failed)$/.test(textOf(pod.get('status', 'phase'))))
    .filter((pod) => pod.get('spec', 'nodeName') !== undefined || pod.get('status', 'phase') !== undefined)
    .filter((pod) => !passingOwners.test(ownerOf(pod)?.kind ?? ''));
  const byResource = new Map(controlled.map((workload) => [workload.resource, workload]));
  const owners = new Map(pods.map((pod) => [pod, topOwnerOf(pod, inventory)]));
  const homes = new Map<Resource, Workload>();
  for (const [pod, owner] of owners) {
    const home = owner && byResource.get(inventory.named(owner.kind, owner.name, pod.namespace) as Resource);
    if (home) homes.set(pod, home);
  }
  // The StatefulSets that an operator has made say more than its resource does.
  const made = new LabelIndex(controlled);
  const declared = operated.filter(
    (workload) =>
      !made
        .selected({ matchLabels: workload.operated?.identity })
        .some(({ resource }) => ownerOf(resource) !== null && canMeet(resource.namespace, workload.resource.namespace)),
  );
  const homeless = new LabelIndex(pods.filter((pod) => !homes.has(pod)));
  for (const workload of [...controlled, ...declared]) {
    const { resource, labels } = workload;
    // Before apps/v1, the selector was optional.
    const selector = workload.operated
      ? { matchLabels: workload.operated.identity }
      : (resource.get('spec', 'selector') ?? { matchLabels: labels });
    for (const pod of homeless.selected(workload.kind === 'ReplicationController' ? { matchLabels: labels } : selector)) {
      const isFree = !homes.has(pod) && (workload.operated !== undefined || owners.get(pod) === null);
      if (isFree && canMeet(pod.namespace, resource.namespace)) homes.set(pod, workload);
    }
  }
  const nodes = new Map(inventory.ofKind('Node').map((node) => [node.name, node]));
  const zones = new Map<Resource, string | undefined>();
  const listed = (pod: Resource): ListedPod => {
    const machine = textOf(pod.get('spec', 'nodeName')) || undefined;
    const node = nodes.get(machine ?? '');
    const zone = node && getOrInsert(zones, node, () => Object.entries(node.labels).find(([key]) => kindOfKey(key) === 'zone')?.[1]);
    return { pod, machine, zone, isReady: machine !== undefined && isHealthy(pod) && (!node || isReady(node)) };
  };
  const podsOf = Map.groupBy(pods, (pod) => homes.get(pod));
  const rest = podsOf.get(undefined) ?? [];
  const unlisted = Map.groupBy(
    rest.filter((pod) => owners.get(pod)),
    (pod) => `${pod.namespace} ${owners.get(pod)?.kind} ${owners.get(pod)?.name}`,
  );
  return {
    workloads: [
      ...[...controlled, ...declared].map((workload) => filled(workload, (podsOf.get(workload) ?? []).map(listed), pods.length > 0)),
      ...[...unlisted.values()].map((own) => workloadOfPods(own.map(listed), owners.get(own[0] as Resource) as Owner, inventory)),
    ],
    strays: rest.filter((pod) => !owners.get(pod)),
  };
}

type Owner = NonNullable<ReturnType<typeof ownerOf>>;

/** The Deployment rather than its ReplicaSet, and for static pods the name that they share. */
function topOwnerOf(pod: Resource, inventory: Inventory): Owner | null {
  const owner = ownerOf(pod);
  if (owner?.kind === 'Node' || (!owner && (pod.annotations['kubernetes.io/config.mirror'] || pod.labels.tier === 'control-plane'))) {
    const suffix = `-${textOf(pod.get('spec', 'nodeName'))}`;
    return { kind: 'Node', name: pod.name.endsWith(suffix) ? pod.name.slice(0, -suffix.length) : (pod.labels.component ?? pod.name) };
  }
  if (!owner?.kind.startsWith('Replica')) return owner;
  const set = inventory.named(owner.kind, owner.name, pod.namespace);
  if (!set) return { kind: 'Deployment', name: owner.name.replace(/-[a-z0-9]+$/, '') };
  const top = ownerOf(set);
  return top && inventory.named(top.kind, top.name, pod.namespace) ? top : owner;
}

/** A pod without a status, as in an abridged listing, counts as healthy. One that is being deleted doesn't. */
function isHealthy(pod: Resource): boolean {
  return (pod.get('status', 'phase') ?? 'Running') === 'Running' && !pod.get('metadata', 'deletionTimestamp') && isReady(pod);
}

function isReady(resource: Resource): boolean {
  const condition = itemsOf(resource.get('status', 'conditions')).find((each) => dig(each, 'type') === 'Ready');
  return condition === undefined || /^true$/i.test(textOf(dig(condition, 'status')));
}

/** Gives a workload one entry for each replica. Without pods, its status still says how many are ready. */
function filled(workload: Workload, pods: readonly ListedPod[], hasListing: boolean): Workload {
  const { resource, replicas } = workload;
  if (pods.length === 0) {
    // Some tools write a status of zeros into manifests.
    const isListed =
      !workload.operated && resource.get('status', 'replicas') !== undefined && (hasListing || resource.get('metadata', 'uid'));
    const ready = wholeOf(resource.get('status', 'readyReplicas')) ?? 0;
    if (!isListed || ready >= replicas) return workload;
    return { ...workload, pods: Array.from({ length: replicas }, (_, index) => (index < ready ? { isReady: true } : null)) };
  }
  // During an update, a Deployment has more pods than replicas.
  let surplus = pods.length - replicas;
  const kept = pods.filter(({ isReady }) => isReady || surplus-- <= 0);
  const length = Math.max(replicas, kept.length);
  return { ...workload, replicas: length, pods: Array.from({ length }, (_, index) => kept[index] ?? null) };
}

function workloadOfPods(pods: readonly ListedPod[], { kind, name }: Owner, inventory: Inventory): Workload {
  const resource = pods[0]?.pod as Resource;
  const labels: Labels = Object.fromEntries(
    Object.entries(resource.labels).filter(([key, value]) => pods.every(({ pod }) => pod?.labels[key] === value)),
  );
  const owner = inventory.named(kind, name, resource.namespace);
  // The pods of a StatefulSet are numbered from 0, so a gap is a missing pod.
  const highest = kind === 'StatefulSet' ? pods.reduce((most, { pod }) => Math.max(most, wholeOf(pod?.name.split('-').at(-1)) ?? 0), 0) : 0;
  const length = Math.max(pods.length, highest < 2 * pods.length + 2 ? highest + 1 : 0, itemsOf(owner?.get('spec', 'pods')).length);
  const at = resource.at('metadata', 'name');
  const all = Array.from({ length }, (_, index) => pods[index] ?? null);
  return { resource, name, kind, replicas: length, labels, specs: [below(resource, 'spec')], nameAt: at, countAt: at, pods: all };
}

/** Adds the pods that a budget's status expects and the listing lacks, if the workload's controller isn't listed. */
export function withExpectedPods(workloads: readonly Workload[], inventory: Inventory): readonly Workload[] {
  const index = new LabelIndex(workloads);
  const expected = new Map<Workload, number>();
  for (const budget of inventory.ofKind('PodDisruptionBudget')) {
    const count = wholeOf(budget.get('status', 'expectedPods')) ?? 0;
    const covered = count === 0 ? [] : index.selected(budget.get('spec', 'selector'));
    const [only, other] = covered.filter(({ resource }) => canMeet(resource.namespace, budget.namespace));
    const healthy = wholeOf(budget.get('status', 'currentHealthy')) ?? count;
    if (only?.resource.kind === 'Pod' && !other && count > only.replicas && healthy <= only.replicas) expected.set(only, count);
  }
  return workloads.map((workload) => {
    const length = expected.get(workload);
    return length ? { ...workload, replicas: length, pods: Array.from({ length }, (_, at) => workload.pods?.[at] ?? null) } : workload;
  });
}
