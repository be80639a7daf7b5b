import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Loss } from '../judge.ts';
import { acceptancesIn } from './annotations.ts';
import { below, canMeet, type Field, type Labels, labelsOf } from './documents.ts';
import { LabelIndex, selects, surelySelects } from './selector.ts';
import { dig, entriesOf, itemsOf, textOf, wholeOf } from './values.ts';
import { containersOf, type Inventory, replicasOf, type Workload } from './workloads.ts';

/*
 * Computes which pods the Kubernetes scheduler may put on one machine or into one zone, given their node selectors, volumes, affinities,
 * host ports and topology spread constraints. Only hard rules count, because the scheduler may ignore preferences.
 */

/** The kinds of failure domains, from smallest to largest. A `domain` is any other label of the nodes, such as their rack. */
export const kinds = ['machine', 'domain', 'zone', 'region'] as const;
export type DomainKind = (typeof kinds)[number];

export function kindOfKey(key: string): DomainKind {
  if (key === 'kubernetes.io/hostname' || key === 'metadata.name') return 'machine';
  // Storage drivers have keys of their own, such as `topology.gke.io/zone`.
  const [, kind] = /^(?:(?:topology\.[^/]+|failure-domain\.beta\.kubernetes\.io)\/)?(zone|region)$/.exec(key) ?? [];
  return (kind as DomainKind | undefined) ?? 'domain';
}

/** A custom key such as `zone` can mean anything. It only counts in a workload's favor if the user vouches for it. */
function provenKindOf(key: string, { resource }: Workload): DomainKind {
  const isKnown = /^(topology\.(kubernetes\.io|gke\.io|[^/]*\bcsi\b[^/]*)|failure-domain\.beta\.kubernetes\.io)\//.test(key);
  const kind = kindOfKey(key);
  return isKnown || kind === 'machine' || acceptancesIn(resource.annotations['dsys-accept'] ?? '')?.has(`setting ${key}`) ? kind : 'domain';
}

/** A hard rule about the pods that it `counts` in one failure domain. */
interface Rule {
  readonly kind: DomainKind;
  counts(other: Workload): boolean;
  /** The most such pods in one domain, if the pods can reach `places` of them. Without it, no other such pod may be there. */
  readonly most?: (places: number) => number;
}

const required = 'requiredDuringSchedulingIgnoredDuringExecution';

/** Beyond this many combinations, the remaining workloads are assumed to be able to meet. */
const maxCombinations = 200;

/** The first of a workload's specs that has a field of the affinity. Operators often leave out the level `affinity`. */
function affinityOf({ specs }: Workload, ...names: readonly string[]): unknown {
  return specs
    .flatMap((spec) => names.map((name) => spec.get('affinity', name) ?? spec.get(name)))
    .find((value) => entriesOf(value).length > 0);
}

export function constraintsOf({ specs }: Workload): readonly Field[] {
  const spec = specs.find((each) => itemsOf(each.get('topologySpreadConstraints')).length > 0);
  return spec ? itemsOf(spec.get('topologySpreadConstraints')).map((_, index) => below(spec, 'topologySpreadConstraints', index)) : [];
}

export function antiAffinityOf(workload: Workload, strength: 'required' | 'preferred'): readonly unknown[] {
  const affinity = affinityOf(workload, 'podAntiAffinity', 'additionalPodAntiAffinity');
  return itemsOf(dig(affinity, `${strength}DuringSchedulingIgnoredDuringExecution`));
}

/** The keys of a workload's required anti-affinity that Kubernetes doesn't set itself. Such a rule ignores nodes without that label. */
export function customKeysOf(workload: Workload): readonly string[] {
  const standard = /^$|^kubernetes\.io\/hostname$|^(topology|failure-domain\.beta)\.kubernetes\.io\/(zone|region)$/;
  const keys = antiAffinityOf(workload, 'required').map((term) => textOf(dig(term, 'topologyKey')));
  const apart = workload.operated?.apart;
  return [...keys, apart && !apart.isEnforced ? apart.key : ''].filter((key) => !standard.test(key));
}

/** Whether a required node affinity chooses zones or regions in another way than by listing them, such as with `NotIn`. */
export function hasExcludedZones(workload: Workload): boolean {
  return itemsOf(dig(affinityOf(workload, 'nodeAffinity'), required, 'nodeSelectorTerms'))
    .flatMap((term) => itemsOf(dig(term, 'matchExpressions')))
    .filter((each) => ['zone', 'region'].includes(kindOfKey(textOf(dig(each, 'key')))))
    .some((each) => !['In', 'Exists'].includes(textOf(dig(each, 'operator') ?? 'In')));
}

/** Whether a topology spread constraint is a hard rule rather than a preference. */
export function isBinding(constraint: Field): boolean {
  return constraint.get('whenUnsatisfiable') !== 'ScheduleAnyway';
}

/** Whether a term only counts the pods of one revision, although an update replaces the pods one by one where they are. */
export function isPerRevision(term: unknown, { kind }: Workload): boolean {
  const keys = itemsOf(dig(term, 'matchLabelKeys')).map(textOf);
  return kind === 'StatefulSet' && keys.some((key) => /^controller-revision-hash$|\/pod-(name|index)$/.test(key));
}

/** Whether a term of `workload` counts the pods of `other`. */
export function termCounts(term: unknown, workload: Workload, other: Workload): boolean {
  const { namespace } = other.resource;
  const [listed, selector] = [itemsOf(dig(term, 'namespaces')).map(textOf), dig(term, 'namespaceSelector')];
  const isInScope =
    listed.length === 0 && !selector
      ? canMeet(workload.resource.namespace, namespace)
      : listed.some((name) => canMeet(name, namespace)) || selects(selector, { 'kubernetes.io/metadata.name': namespace ?? 'default' });
  const isAlike = (key: unknown): boolean => workload.labels[textOf(key)] === other.labels[textOf(key)];
  return (
    isInScope &&
    !isPerRevision(term, workload) &&
    itemsOf(dig(term, 'matchLabelKeys')).every((key) => workload.labels[textOf(key)] === undefined || isAlike(key)) &&
    !itemsOf(dig(term, 'mismatchLabelKeys')).some((key) => workload.labels[textOf(key)] !== undefined && isAlike(key)) &&
    (other.operated ? surelySelects : selects)(dig(term, 'labelSelector'), other.labels)
  );
}

function hostPortsOf(workload: Workload): readonly string[] {
  const isOnHost = workload.specs.some((spec) => spec.get('hostNetwork') === true);
  return containersOf(workload)
    .flatMap((container) => itemsOf(container.get('ports')))
    .flatMap((port) => {
      const number = wholeOf(dig(port, 'hostPort') ?? (isOnHost ? dig(port, 'containerPort') : undefined));
      return number ? [`${number}/${textOf(dig(port, 'protocol')) || 'TCP'}`] : [];
    });
}

function common(sets: readonly (ReadonlySet<string> | null)[]): ReadonlySet<string> | null {
  const [first, ...others] = sets.filter((set) => set !== null);
  return first ? new Set([...first].filter((name) => others.every((other) => other.has(name)))) : null;
}

/** The domains that a list of terms allows. The terms are alternatives, and the expressions within a term must all hold. */
function allowedBy(terms: unknown, kind: DomainKind, kindOf: typeof kindOfKey = kindOfKey): ReadonlySet<string> | null {
  const alternatives = itemsOf(terms).map((term) =>
    common(
      ['matchExpressions', 'matchFields', 'matchLabelExpressions']
        .flatMap((list) => itemsOf(dig(term, list)))
        .filter((each) => kindOf(textOf(dig(each, 'key'))) === kind && (dig(each, 'operator') ?? 'In') === 'In')
        .filter((each) => itemsOf(dig(each, 'values')).length > 0)
        .map((each) => new Set(itemsOf(dig(each, 'values')).map(textOf))),
    ),
  );
  return alternatives.includes(null) || alternatives.length === 0 ? null : new Set(alternatives.flatMap((each) => [...(each ?? [])]));
}

export class Scheduler {
  private readonly index: LabelIndex<Workload>;
  private readonly rules = new Map<Workload, readonly Rule[]>();
  private readonly bounds = new Map<Workload, Map<string, ReadonlySet<string> | null>>();

  constructor(
    workloads: readonly Workload[],
    private readonly inventory: Inventory,
  ) {
    this.index = new LabelIndex(workloads);
  }

  /** The names of the domains to which its node selector, node affinity or volumes restrict a workload, or null if it can run in any. */
  boundTo(workload: Workload, kind: DomainKind, keys: 'likely' | 'proven' = 'likely'): ReadonlySet<string> | null {
    if (kind === 'domain') return null;
    const known = getOrInsert(this.bounds, workload, () => new Map());
    return getOrInsert(known, kind + keys, () => {
      const kindOf = (key: string): DomainKind => (keys === 'proven' ? provenKindOf(key, workload) : kindOfKey(key));
      const { specs, resource, operated } = workload;
      // The scheduler itself sets the machine of a running pod.
      const machine = resource.kind === 'Pod' ? '' : textOf(specs[0]?.get('nodeName'));
      const selectors: readonly Labels[] = [
        labelsOf(specs.map((spec) => spec.get('nodeSelector')).find((each) => entriesOf(each).length > 0)),
        operated?.nodeSelector ?? {},
        machine ? { 'kubernetes.io/hostname': machine } : {},
      ];
      return common([
        ...selectors.flatMap(Object.entries).map(([key, value]) => (kindOf(key) === kind ? new Set([value as string]) : null)),
        allowedBy(dig(affinityOf(workload, 'nodeAffinity'), required, 'nodeSelectorTerms'), kind, kindOf),
        this.volumesIn(workload, kind),
      ]);
    });
  }

  /** The custom topology keys that some machine may lack. The input's Nodes, or the user, can vouch for a key. */
  unprovenKeysOf(workload: Workload): readonly string[] {
    const nodes = this.inventory.ofKind('Node');
    return customKeysOf(workload)
      .filter((key) => !acceptancesIn(workload.resource.annotations['dsys-accept'] ?? '')?.has(`setting ${key}`))
      .filter((key) => nodes.length === 0 || !nodes.every(({ labels }) => Object.hasOwn(labels, key)));
  }

  /** The storage classes of a StatefulSet's volumes, if the input has them. */
  classesOf({ resource }: Workload): readonly (Field | undefined)[] {
    return itemsOf(resource.get('spec', 'volumeClaimTemplates')).map((claim) => {
      const name =
        dig(claim, 'spec', 'storageClassName') ?? dig(claim, 'metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class');
      return name === undefined || name === null
        ? this.inventory
            .ofKind('StorageClass')
            .find(({ annotations }) => annotations['storageclass.kubernetes.io/is-default-class'] === 'true')
        : this.inventory.named('StorageClass', textOf(name), null);
    });
  }

  /** The domains in which these classes can create volumes. */
  volumesIn(workload: Workload, kind: DomainKind): ReadonlySet<string> | null {
    return common(
      this.classesOf(workload).flatMap((storage) => {
        const zones = kind === 'zone' ? textOf(storage?.get('parameters', 'zones') ?? storage?.get('parameters', 'zone')) : '';
        return [allowedBy(storage?.get('allowedTopologies'), kind), zones ? new Set(zones.split(/\s*,\s*/)) : null];
      }),
    );
  }

  /** Whether a required pod affinity draws all pods of a workload into one domain of this kind. */
  isGathered(workload: Workload, kind: DomainKind): boolean {
    return itemsOf(dig(affinityOf(workload, 'podAffinity'), required)).some(
      (term) => kindOfKey(textOf(dig(term, 'topologyKey'))) === kind && termCounts(term, workload, workload),
    );
  }

  /** How many pods of a workload can start at all in the domains that it is restricted to. */
  capacity(workload: Workload, kind: DomainKind): number {
    const places = this.boundTo(workload, kind)?.size ?? Number.POSITIVE_INFINITY;
    const own = this.rulesOf(workload).filter((rule) => rule.kind === kind && rule.counts(workload));
    return Math.min(workload.replicas, places * Math.min(workload.replicas, ...own.map(({ most }) => most?.(places) ?? 1)));
  }

  /** Whether a workload has a hard topology spread constraint for this kind of domain. */
  isSpreadOver(workload: Workload, kind: DomainKind): boolean {
    return this.rulesOf(workload).some((rule) => rule.kind === kind && rule.most !== undefined);
  }

  /**
   * The largest sets of members that may be in one domain of the kind `lost`.
   * @param spread the kind of domain whose topology spread constraints count, and how many such domains the cluster has.
   */
  colocated(
    { workloads, slots }: { readonly workloads: readonly Workload[]; readonly slots: ReadonlyMap<Workload, readonly number[]> },
    lost: DomainKind,
    spread: { readonly kind: DomainKind; readonly places: number },
  ): readonly Loss[] {
    const around = kinds.slice(kinds.indexOf(lost));
    const excludes = (a: Workload, b: Workload): boolean =>
      this.rulesOf(a).some((rule) => !rule.most && around.includes(rule.kind) && rule.counts(b));
    // Different values of any label mean different machines.
    const keys = lost === 'machine' ? 'likely' : 'proven';
    const areApart = (a: Workload, b: Workload): boolean =>
      excludes(a, b) ||
      excludes(b, a) ||
      around.some((kind) => common([this.boundTo(a, kind, keys), this.boundTo(b, kind, keys)])?.size === 0);
    const limit = (workload: Workload, counted: readonly Workload[]): number => {
      // For example, pods that are restricted to two machines can't span three zones.
      const reach = kinds.slice(0, kinds.indexOf(spread.kind) + 1).map((kind) => this.boundTo(workload, kind)?.size || spread.places);
      const own = this.rulesOf(workload).filter((rule) => rule.kind === spread.kind && counted.every(rule.counts));
      return Math.min(...own.map(({ most }) => most?.(Math.min(spread.places, ...reach)) ?? Number.POSITIVE_INFINITY));
    };
    return compatibleSets(workloads, areApart).map((set) => {
      const shares = set.map((workload) => ({
        count: Math.min(workload.replicas, excludes(workload, workload) ? 1 : limit(workload, [workload])),
        among: slots.get(workload) ?? [],
      }));
      const together = Math.max(...set.map((workload) => limit(workload, set)));
      const isLimited = together < shares.reduce((sum, { count }) => sum + count, 0);
      return isLimited ? [{ count: together, among: shares.flatMap(({ among }) => among) }] : shares;
    });
  }

  private rulesOf(workload: Workload): readonly Rule[] {
    return getOrInsert(this.rules, workload, () => {
      const { operated } = workload;
      const ruleOf = (term: unknown): Rule => ({
        kind: kindOfKey(textOf(dig(term, 'topologyKey'))),
        counts: (other) => termCounts(term, workload, other),
      });
      const hasKey = (term: unknown): boolean => textOf(dig(term, 'topologyKey')) !== '';
      const ports = hostPortsOf(workload);
      const unproven = this.unprovenKeysOf(workload);
      const rules: Rule[] = antiAffinityOf(workload, 'required')
        .filter((term) => hasKey(term) && !unproven.includes(textOf(dig(term, 'topologyKey'))))
        .map(ruleOf);
      if (ports.length > 0) rules.push({ kind: 'machine', counts: (other) => hostPortsOf(other).some((port) => ports.includes(port)) });
      if (operated?.apart && !unproven.includes(operated.apart.key)) {
        const { key, isClusterWide } = operated.apart;
        rules.push({
          kind: kindOfKey(key),
          counts: (other) => other === workload || (isClusterWide && other.operated?.cluster === operated.cluster),
        });
      }
      if (operated?.perDomain) {
        const { key, most } = operated.perDomain;
        rules.push({ kind: kindOfKey(key), counts: (other) => other === workload, most: () => most });
      }
      for (const constraint of constraintsOf(workload).filter((each) => isBinding(each) && hasKey(each.get()))) {
        const rule = ruleOf(constraint.get());
        const skew = Math.max(1, wholeOf(constraint.get('maxSkew')) ?? 1);
        // A selector can also count the pods of other services, which may then fill all other domains.
        const pods = replicasOf([...new Set([workload, ...this.index.selected(constraint.get('labelSelector'))])].filter(rule.counts));
        // The fullest domain has at most `skew` more pods than the emptiest. With fewer than `minDomains` domains, the minimum counts as 0.
        const most = (places: number): number =>
          places < (wholeOf(constraint.get('minDomains')) ?? 1) ? skew : Math.floor(skew + Math.max(0, pods - skew) / places);
        rules.push({ ...rule, kind: provenKindOf(textOf(constraint.get('topologyKey')), workload), most });
      }
      return rules;
    });
  }
}

/** The largest sets of workloads of which no two are kept apart. */
function compatibleSets(workloads: readonly Workload[], areApart: (a: Workload, b: Workload) => boolean): readonly (readonly Workload[])[] {
  let sets: (readonly Workload[])[] = [[]];
  for (const workload of workloads) {
    const apart = new Set(sets.length > maxCombinations ? [] : [...new Set(sets.flat())].filter((other) => areApart(workload, other)));
    const joined = sets.map((set) => [...set.filter((other) => !apart.has(other)), workload]).sort((a, b) => b.length - a.length);
    const largest = joined.filter((set, index) => !joined.slice(0, index).some((other) => set.every((each) => other.includes(each))));
    sets = [...sets.filter((set) => set.some((other) => apart.has(other))), ...largest];
  }
  return sets;
}
