import { WeakMemo } from '../../../base/memo.ts';
import type { Span } from '../../../base/source.ts';
import type { Clause } from '../statements.ts';
import { below, canMeet, type Field, type Labels, labelsOf, listAt, type Resource } from './documents.ts';
import { dig, itemsOf, textOf, wholeOf } from './values.ts';

/** Pods that are made from one template. */
export interface Workload {
  /** The controller, the operator's resource, or the first pod if the input has neither. */
  readonly resource: Resource;
  readonly name: string;
  /** The kind of the controller. It is `Node` for static pods. */
  readonly kind: string;
  readonly replicas: number;
  /** The range in which an autoscaler keeps the number of replicas. */
  readonly scaled?: { readonly fewest: number; readonly most: number; readonly at: Span } | undefined;
  /** The name of a claim that its pods share, although only one machine or pod can mount it. */
  readonly exclusiveClaim?: string | undefined;
  /** Whether the input has a Service that is named after its first pod. */
  readonly hasPodServices?: boolean;
  /** The labels of its pods. */
  readonly labels: Labels;
  /** The pod's spec. An operator's resource can have its parts in several places. */
  readonly specs: readonly Field[];
  readonly nameAt: Span;
  readonly countAt: Span;
  readonly operated?: Operated;
  /** Its pods according to a listing of the cluster. Null stands for a pod that is missing. */
  readonly pods?: readonly (ListedPod | null)[];
}

/** What an operator's resource says about a workload, beyond its pods. */
export interface Operated {
  readonly operator: string;
  readonly product: string;
  readonly cluster: string;
  readonly roles: string | undefined;
  readonly identity: Labels;
  readonly config: readonly Field[];
  readonly hasOwnDefaults: boolean;
  readonly apart: { readonly key: string; readonly isClusterWide: boolean; readonly isEnforced: boolean } | null;
  readonly perDomain: { readonly key: string; readonly most: number } | undefined;
  readonly apartHelp: string | undefined;
  readonly noBudgetHelp: string | undefined;
  readonly racksHelp: string | undefined;
  readonly antiAffinityPath: string | undefined;
  readonly isPlacedByOperator: boolean;
  readonly nodeSelector: Labels;
  readonly budget: {
    readonly scope: string;
    readonly field: Field | null;
    readonly blocksSingle: boolean;
    readonly minAvailable?: string | undefined;
    readonly help?: string | undefined;
    readonly assumes?: string | undefined;
    /** The roles of these pods that block all evictions if no other pod has them. */
    readonly sole?: { readonly roles: readonly string[]; readonly when: string } | undefined;
    readonly keepsPrimary?: boolean | undefined;
    readonly isUnverified?: boolean | undefined;
  } | null;
  readonly rack: string | undefined;
  readonly isZoneAware: boolean;
  readonly ephemeralAt: Span | null;
  readonly standbys: number;
  readonly doubts: readonly Clause[];
  readonly losesWrites: string | undefined;
  /** The votes and priorities of the first members. */
  readonly elections: readonly { readonly votes: number; readonly priority: number }[];
  readonly unread: readonly Unread[];
}

/** A field or setting that dsys doesn't read. */
export interface Unread {
  /** The name in the input, by which `dsys-accept` refers to a decisive one. */
  readonly name: string;
  /** Its name in backticks, or a phrase for configuration that dsys can't see. */
  readonly text: string;
  /** A stable name for the danger that the text points out. Unlike `name`, `dsys diff` never takes another one for a rename. */
  readonly danger?: string;
  /** Whether it can override what a verdict relies on. */
  readonly isDecisive: boolean;
}

export interface ListedPod {
  /** Undefined if only the controller's status says that the pod exists. */
  readonly pod?: Resource;
  readonly machine?: string | undefined;
  readonly zone?: string | undefined;
  readonly isReady: boolean;
}

/** The objects of the input by kind, and by kind and name. */
export class Inventory {
  private readonly kinds: ReadonlyMap<string, readonly Resource[]>;
  private readonly names: ReadonlyMap<string, readonly Resource[]>;

  constructor(readonly all: readonly Resource[]) {
    this.kinds = Map.groupBy(all, ({ kind }) => kind);
    this.names = Map.groupBy(all, ({ kind, name }) => `${kind} ${name}`);
  }

  ofKind(kind: string): readonly Resource[] {
    return this.kinds.get(kind) ?? [];
  }

  named(kind: string, name: string, namespace: string | null): Resource | undefined {
    const same = this.names.get(`${kind} ${name}`) ?? [];
    return same.find((each) => each.namespace === namespace) ?? same.find((each) => canMeet(each.namespace, namespace));
  }
}

/** The controller of an object. */
export function ownerOf(resource: Resource): { readonly kind: string; readonly name: string } | null {
  const owners = itemsOf(resource.get('metadata', 'ownerReferences'));
  const owner = owners.find((each) => dig(each, 'controller') === true) ?? owners[0];
  return owner ? { kind: textOf(dig(owner, 'kind')), name: textOf(dig(owner, 'name')) } : null;
}

/** The kinds with `replicas` and a pod template, including those of Argo Rollouts, OpenShift and OpenKruise. */
const controllerKinds = ['StatefulSet', 'Deployment', 'ReplicaSet', 'ReplicationController', 'Rollout', 'DeploymentConfig', 'CloneSet'];

/** The workloads that Kubernetes' own controllers run. A Deployment's ReplicaSets are part of it. */
export function controlledWorkloads(inventory: Inventory): readonly Workload[] {
  const scalers = new Map<Resource | undefined, Workload['scaled']>();
  for (const scaler of [...inventory.ofKind('HorizontalPodAutoscaler'), ...inventory.ofKind('ScaledObject')]) {
    const spec = below(scaler, 'spec');
    const kind = textOf(spec.get('scaleTargetRef', 'kind')) || 'Deployment';
    const fewest = Math.max(1, wholeOf(spec.get('minReplicas') ?? spec.get('minReplicaCount')) ?? 1);
    const most = Math.max(fewest, wholeOf(spec.get('maxReplicas') ?? spec.get('maxReplicaCount')) ?? 100);
    const at = spec.at(spec.get('minReplicaCount') === undefined ? 'minReplicas' : 'minReplicaCount');
    scalers.set(inventory.named(kind, textOf(spec.get('scaleTargetRef', 'name')), scaler.namespace), { fewest, most, at });
  }
  return inventory.all.flatMap((resource): readonly Workload[] => {
    const { kind, name, namespace } = resource;
    if (!controllerKinds.includes(kind) || (kind === 'Rollout' && resource.get('spec', 'template') === undefined)) return [];
    const owner = kind.startsWith('Replica') ? ownerOf(resource) : null;
    if (owner && inventory.named(owner.kind, owner.name, namespace)) return [];
    const scaled = scalers.get(resource);
    const stated = wholeOf(resource.get('spec', 'replicas'));
    return [
      {
        resource,
        name,
        kind,
        replicas: scaled && stated !== 0 ? Math.min(scaled.most, Math.max(scaled.fewest, stated ?? 1)) : (stated ?? 1),
        scaled,
        exclusiveClaim: itemsOf(resource.get('spec', 'template', 'spec', 'volumes'))
          .map((volume) => textOf(dig(volume, 'persistentVolumeClaim', 'claimName')))
          .find((claim) => {
            const modes: readonly unknown[] = itemsOf(
              inventory.named('PersistentVolumeClaim', claim, namespace)?.get('spec', 'accessModes'),
            );
            return modes.length > 0 && modes.every((mode) => /Once/.test(textOf(mode)));
          }),
        hasPodServices: inventory.named('Service', `${name}-0`, namespace) !== undefined,
        labels: labelsOf(resource.get('spec', 'template', 'metadata', 'labels')),
        specs: [below(resource, 'spec', 'template', 'spec')],
        nameAt: resource.at('metadata', 'name'),
        countAt: stated === undefined ? resource.at('metadata', 'name') : resource.at('spec', 'replicas'),
      },
    ];
  });
}

/** What the `source` of a model calls it. */
export function addressOf({ resource, kind, name, operated }: Workload): string {
  return `${resource.namespace === null ? '' : `${resource.namespace}/`}${operated ? resource.kind : kind}/${name}`;
}

/** Whether its pods have identities and usually keep data, as opposed to the interchangeable pods of a Deployment. */
export function isStateful({ kind }: Workload): boolean {
  return kind === 'StatefulSet' || !controllerKinds.includes(kind);
}

const containers = new WeakMemo<readonly Field[], readonly Field[]>();

export function containersOf({ specs }: Workload): readonly Field[] {
  return containers.get(specs, () => specs.flatMap((spec) => listAt(spec, 'containers')));
}

export function replicasOf(workloads: readonly Workload[]): number {
  return workloads.reduce((sum, { replicas }) => sum + replicas, 0);
}
