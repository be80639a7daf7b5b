import { withSigners } from '../signers/check.ts';
import type { AuditStatement } from '../statements.ts';
import { Budgets } from './budgets.ts';
import { configurationOf } from './configuration.ts';
import type { Resource } from './documents.ts';
import { grouped } from './grouping.ts';
import { operatedParts } from './operators.ts';
import { withExpectedPods, withPods } from './pods.ts';
import { recognized } from './recognize.ts';
import { type Service, servicesOf } from './services.ts';
import { sharesVolume, signersOf } from './signers.ts';
import { Scheduler } from './spread.ts';
import { controlledWorkloads, Inventory, ownerOf, type Workload } from './workloads.ts';

/** What a set of Kubernetes objects runs. */
export interface Manifests {
  readonly inventory: Inventory;
  readonly workloads: readonly Workload[];
  readonly services: readonly Service[];
  readonly budgets: Budgets;
  readonly scheduler: Scheduler;
  /** The parts of operators' resources that aren't checked. */
  readonly statements: readonly AuditStatement[];
  /** Objects that may run pods, and that aren't part of any workload. */
  readonly unread: readonly Resource[];
}

/** The API groups of Kubernetes itself and of common add-ons whose objects don't run pods. */
const passiveGroups = /^([^./]+|[^/]+\.k8s\.io|cert-manager\.io|keda\.sh|[^/]+\.istio\.io|external-secrets\.io|traefik\.io)(\/|$)/;

const passiveKinds =
  /(Monitor|Rule|Probe|AlertmanagerConfig|Policy|Dashboard|Datasource|Repository|Secret|Route|Certificate|Issuer|Class|Binding)$/;

/** Whether it is a DaemonSet, or a custom resource for which an operator may run pods. */
function mayRunPods({ kind, get }: Resource): boolean {
  const version = get('apiVersion');
  if (kind === 'DaemonSet') return true;
  if (passiveKinds.test(kind)) return false;
  return typeof version === 'string' && (!passiveGroups.test(version) || /^(elasticsearch|kibana)\./.test(version));
}

export function manifestsOf(resources: readonly Resource[]): Manifests {
  const inventory = new Inventory(resources);
  const operated = operatedParts(inventory);
  const listing = withPods(controlledWorkloads(inventory), operated.workloads, inventory);
  const workloads = withExpectedPods(listing.workloads, inventory);
  const budgets = new Budgets(workloads, inventory);
  const scheduler = new Scheduler(workloads, inventory);
  const candidates = workloads.map((workload) => {
    const configuration = configurationOf(workload, inventory);
    return { workload, configuration, entry: recognized(workload, configuration) };
  });
  const services = servicesOf(grouped(candidates, budgets, scheduler), operated.topics).map((service) => ({
    ...service,
    cluster: withSigners({ ...service.cluster, sharesVolume: service.workloads.some(sharesVolume) }, service.workloads.flatMap(signersOf)),
  }));
  const read = new Set([
    ...operated.read,
    ...services.flatMap(({ topics }) => topics.map(({ resource }) => resource)),
    ...workloads.flatMap(({ resource }) => {
      const owner = resource.kind === 'Pod' ? ownerOf(resource) : null;
      return owner ? [inventory.named(owner.kind, owner.name, resource.namespace)] : [resource];
    }),
  ]);
  const unread = [...resources.filter((resource) => mayRunPods(resource) && !read.has(resource)), ...listing.strays];
  return { inventory, workloads, services, budgets, scheduler, unread, statements: operated.statements };
}
