import operators from '../../../../library/operators.json' with { type: 'json' };
import { type AuditStatement, type Clause, clause, uncheckedAt } from '../statements.ts';
import { Cursor, type Reads } from './cursor.ts';
import { below, canMeet, type Field, type Labels, labelsOf, type Path, type Resource } from './documents.ts';
import { surelySelects } from './selector.ts';
import { unreadFields } from './unread.ts';
import { canonicalJson, dig, itemsOf, textOf, wholeOf } from './values.ts';
import type { Inventory, Operated, Unread, Workload } from './workloads.ts';

/*
 * Turns the resources of operators into the workloads and budgets that the operators make of them, as `library/operators.json` says.
 * cursor.ts describes its paths, conditions and templates.
 */

interface OperatorEntry {
  readonly operator: string;
  /** The API group of `kind`. */
  readonly group: string;
  readonly kind: string;
  /** The resource that this one is a part of. Without `name`, it is the one in the same namespace. */
  readonly parent?: { readonly kind: string; readonly name?: string };
  /** What follows the resource's name in the names of the Secrets into which the operator writes its address. */
  readonly secrets?: readonly string[];
  readonly sets?: readonly SetEntry[];
  /** Fields that no set reads, and that can't change a verdict. */
  readonly ignores?: readonly string[];
  /** For a topic: its cluster, which is a template, and the paths of its replication factor and its settings. */
  readonly topic?: { readonly cluster: string; readonly copies: string; readonly config: string };
  /** Labels in the selectors of budgets that block evictions until the operator has moved the work away. */
  readonly releasesBudgets?: readonly string[];
  /** Components and settings that no set describes. `what` is a template. */
  readonly notChecked?: readonly { readonly if: readonly string[]; readonly what: string }[];
}

interface SetEntry {
  /** The items that each describe a set of pods. `*` stands for all items of a list. */
  readonly each: string;
  readonly if?: readonly string[];
  /** The kind of children that replace this set. */
  readonly unlessChildren?: string;
  /** A name in `library/products.json`. */
  readonly product: string;
  readonly cluster: string;
  /** The default is the cluster's name. */
  readonly name?: string;
  readonly count: string;
  readonly defaultCount?: number;
  /** A path that takes precedence over `count`. */
  readonly countOverride?: string;
  /** A list with the `votes` and `priority` of each member. */
  readonly elections?: string;
  /** A template for its roles. */
  readonly roles?: string;
  /** The labels that only these pods have, and their other labels. */
  readonly identity: Labels;
  readonly labels?: Labels;
  /** Where the user adds labels to the pods, and the label that is `true` for each role, which replaces its `*`. */
  readonly podLabels?: readonly string[];
  readonly roleLabel?: string;
  /** The fields that the operator ignores unless a feature gate is on. */
  readonly featureGates?: Labels;
  /** Where fields of the pod's spec are, and where the product's settings are. */
  readonly specs?: readonly string[];
  readonly config?: readonly string[];
  /** Whether the first of the `specs` that is set replaces the others. */
  readonly isFirstSpecOnly?: boolean;
  /** Whether the operator overrides the product's defaults with values that the resource doesn't show. */
  readonly hasOwnDefaults?: boolean;
  /** The anti-affinity that the operator requires. Its key is the machine unless the path `key` has another. */
  readonly apart?: {
    readonly if?: readonly string[];
    readonly key?: string;
    readonly scope?: 'cluster';
    /** Whether the product itself applies the key, rather than the scheduler. */
    readonly isEnforced?: boolean;
  };
  /** Templates for a failure domain and the most members in one. `apart` then only means different machines. */
  readonly perDomain?: { readonly if: readonly string[]; readonly key: string; readonly most: string };
  /** How to keep the pods apart. */
  readonly apartHelp?: string;
  /** The help if a setting switches that anti-affinity off. */
  readonly apartHelpIf?: { readonly if: readonly string[]; readonly help: string };
  /** Whether the operator's own configuration decides where the pods may run. */
  readonly isPlacedByOperator?: boolean;
  /** The budget that the operator makes. It allows one eviction, unless it has a `minAvailable` or there is a number below the path `at`. */
  readonly budget?: {
    readonly if?: readonly string[];
    readonly at?: string;
    readonly scope?: string;
    readonly blocksSingle?: boolean;
    readonly minAvailable?: string;
    readonly help?: string;
    readonly assumes?: string;
    /** It allows no eviction if only one pod has one of these roles. A pod without a list at `at` has them all. */
    readonly blocksSole?: { readonly at: readonly string[]; readonly roles: readonly string[]; readonly when: string };
    /** The conditions under which it protects a primary that can write alone. */
    readonly keepsPrimary?: readonly string[];
    /** Set if no source confirms the default, so that it supports no claim. */
    readonly isUnverified?: boolean;
  };
  readonly noBudgetHelp?: string;
  readonly racksHelp?: string;
  /** The rack of the whole set, or a list of racks that share its pods, with the paths of their node labels and their zone. */
  readonly rack?: string;
  readonly racks?: { readonly each: string; readonly labels: readonly string[]; readonly zone?: string };
  readonly zoneAware?: readonly string[];
  /** Conditions of which each means that the data ends with the pod, and the name of the volume for data in the pod's spec. */
  readonly ephemeral?: readonly string[];
  readonly dataVolume?: string;
  /** Settings with which dsys can't say what the set survives. */
  readonly doubts?: readonly { readonly if: readonly string[]; readonly because: string }[];
  /** Why it can lose writes, unless they wait for standbys. */
  readonly losesWrites?: string;
  /** The number of standbys that each write waits for. */
  readonly standbys?: {
    readonly counts: readonly string[];
    readonly if: readonly string[];
    /** A number that the operator lowers when fewer standbys are ready. */
    readonly whileReady: string;
    /** The conditions under which a failover needs so many standbys that one of them has every write. */
    readonly failoverQuorum: readonly string[];
  };
}

export interface Topic {
  readonly resource: Resource;
  /** Empty if the topic belongs to the only cluster of its namespace. */
  readonly cluster: string;
  readonly copies: Field;
  readonly config: Field;
}

const entries = operators as unknown as readonly OperatorEntry[];
const entriesByKind = Map.groupBy(entries, ({ kind }) => kind);

export const releasedBudgetLabels: ReadonlyMap<string, string> = new Map(
  entries.flatMap(({ operator, releasesBudgets = [] }) => releasesBudgets.map((label) => [label, operator] as const)),
);

/** A resource without `apiVersion` is only recognized if its kind is specific. */
export function operatorOf(resource: Resource): OperatorEntry | undefined {
  const group = textOf(resource.get('apiVersion')).split('/')[0];
  return entriesByKind.get(resource.kind)?.find((entry) => entry.group === group || (group === '' && /[a-z0-9][A-Z]/.test(entry.kind)));
}

export interface OperatedParts {
  readonly workloads: readonly Workload[];
  readonly topics: readonly Topic[];
  /** The resources that have been understood. */
  readonly read: ReadonlySet<Resource>;
  /** The parts of these resources that aren't checked. */
  readonly statements: readonly AuditStatement[];
}

export function operatedParts(inventory: Inventory): OperatedParts {
  const reads: Reads = new Map();
  const found = inventory.all.flatMap((resource) => {
    const entry = operatorOf(resource);
    if (!entry) return [];
    return [{ entry, cursor: new Cursor(resource, parentOf(resource, entry, inventory, reads), reads) }];
  });
  const children = Map.groupBy(found, ({ cursor }) => cursor.parent);
  const made = found.flatMap(({ entry, cursor }) => {
    cursor.fields(entry.ignores);
    return (entry.sets ?? [])
      .filter((set) => !children.get(cursor.resource)?.some((child) => child.entry.kind === set.unlessChildren))
      .flatMap((set) => cursor.each(set.each).map((item) => ({ set, item })))
      .filter(({ set, item }) => item.holds(set.if))
      .flatMap(({ set, item }) => workloadsOf(entry, set, item).map((workload): Made => ({ workload, set, item })));
  });
  const topics = found.flatMap(({ entry: { topic }, cursor }): readonly Topic[] => {
    if (!topic) return [];
    const field = (path: string): Field => below(cursor.resource, ...path.split('/'));
    return [{ resource: cursor.resource, cluster: cursor.text(topic.cluster), copies: field(topic.copies), config: field(topic.config) }];
  });
  const running = new Set(made.map(({ item }) => item.resource));
  const parents = found.flatMap(({ cursor }) => (cursor.parent && running.has(cursor.resource) ? [cursor.parent] : []));
  const statements = found.flatMap(({ entry: { notChecked = [] }, cursor }) =>
    notChecked
      .filter((part) => running.has(cursor.resource) && cursor.holds(part.if))
      .map((part): AuditStatement => {
        const values = (part.what.match(/\{[^}]+\}/g) ?? []).map((placeholder) => cursor.text(placeholder));
        const gap = clause(`operator-part ${part.if}`, [cursor.resource.name], cursor.text(part.what), values);
        return uncheckedAt(cursor.resource.at('metadata', 'name'), gap);
      }),
  );
  const workloads = [...Map.groupBy(made, ({ item }) => item.resource).values()].flatMap((same) => withUnread(same, reads));
  return { workloads, topics, statements, read: new Set([...running, ...parents]) };
}

function parentOf(resource: Resource, { parent }: OperatorEntry, inventory: Inventory, reads: Reads): Resource | undefined {
  if (!parent) return undefined;
  if (parent.name === undefined) return inventory.ofKind(parent.kind).find(({ namespace }) => canMeet(namespace, resource.namespace));
  return inventory.named(parent.kind, new Cursor(resource, undefined, reads).text(parent.name), resource.namespace);
}

interface Made {
  readonly workload: Workload;
  readonly set: SetEntry;
  readonly item: Cursor;
}

/** Gives the workloads of one resource its unread fields. A field belongs to the sets that are nearest around it, or else to all. */
function withUnread(made: readonly Made[], reads: Reads): readonly Workload[] {
  const unreadIn = (resource: Resource | undefined): ReturnType<typeof unreadFields> =>
    resource ? unreadFields(resource.get('spec'), ['spec'], (path) => reads.get(resource)?.has(path.join('/')) === true) : [];
  const { resource, parent } = (made[0] as Made).item;
  const [own, inherited] = [unreadIn(resource), operatorOf(resource)?.parent?.name ? unreadIn(parent) : []];
  const depthOf = ({ set, item }: Made, path: Path): number =>
    [item.resolve(`${set.count}/..`)[1], item.path].find((around) => around.every((key, index) => key === path[index]))?.length ?? 0;
  const depths = own.map(({ path }) => Math.max(...made.map((each) => depthOf(each, path))));
  return made.map((each) => {
    const unread = [...gatedFields(each), ...own.filter(({ path }, index) => depthOf(each, path) === depths[index]), ...inherited];
    return { ...each.workload, operated: { ...(each.workload.operated as Operated), unread } };
  });
}

function gatedFields({ set, item }: Made): readonly Unread[] {
  return Object.entries(set.featureGates ?? {})
    .filter(([field]) => item.peek(field))
    .map(([field, gate]) => ({
      name: field,
      danger: 'feature-gate',
      text: `\`${field}\` (the operator ignores it unless its feature gate \`${gate}\` is on)`,
      isDecisive: true,
    }));
}

/** The labels that the pods are known to have. */
function podLabelsOf(set: SetEntry, item: Cursor): Labels {
  const { podLabels = [], roleLabel, roles = '', isFirstSpecOnly } = set;
  const paths = isFirstSpecOnly ? podLabels.filter((path) => item.peek(`${path}/../..`)).slice(0, 1) : podLabels;
  const ofRoles = roleLabel
    ? item
        .text(roles)
        .split(',')
        .map((role) => ({ [roleLabel.replace('*', role)]: 'true' }))
    : [];
  const added = item.fields(paths).map((field) => labelsOf(field.get()));
  return Object.assign({}, ...added.reverse(), ...ofRoles, item.labels(set.labels), item.labels(set.identity));
}

/** The fields of a pod's spec that decide where it runs. Operators often leave out the level `affinity`. */
const placementPaths = [
  ...['podAntiAffinity', 'additionalPodAntiAffinity', 'podAffinity', 'nodeAffinity'].flatMap((key) => [key, `affinity/${key}`]),
  'topologySpreadConstraints',
  'nodeSelector',
];

/** The parts of the pod's spec, and a doubt for each placement rule that two of them set. */
function specsOf(
  { specs = [], isFirstSpecOnly }: SetEntry,
  item: Cursor,
): { readonly specs: readonly Field[]; readonly doubts: readonly Clause[] } {
  const within = (spec: string, path: string): string => (spec === '' ? path : `${spec}/${path}`);
  for (const spec of specs) {
    item.fields(
      [...placementPaths, 'hostNetwork', ...['env', 'args', 'command'].map((key) => `containers/*/${key}`)].map((path) =>
        within(spec, path),
      ),
    );
  }
  const present = specs.filter((spec) => item.peek(spec)).slice(0, isFirstSpecOnly ? 1 : undefined);
  const doubts = placementPaths
    .filter(
      (path) =>
        new Set(present.flatMap((spec) => canonicalJson(item.peek(within(spec, path))?.get()) ?? []).filter((text) => text.length > 2))
          .size > 1,
    )
    .map((path) =>
      clause(
        `set-twice ${path}`,
        [],
        `it sets \`${path.replace('/', '.')}\` twice, and dsys doesn't know how the operator combines the two`,
      ),
    );
  return { specs: present.flatMap((spec) => item.peek(spec) ?? []), doubts };
}

/** Where the resource takes an anti-affinity. A `placement` has no level `affinity`. */
function antiAffinityPathOf({ specs = [] }: SetEntry, item: Cursor): string | undefined {
  const spec = specs.includes('') ? '' : specs[0];
  if (spec === undefined) return undefined;
  const keys = [...item.resolve(spec)[1], ...(spec.includes('placement') ? [] : ['affinity']), 'podAntiAffinity'];
  return keys
    .map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`))
    .join('')
    .slice(1);
}

function budgetOf({ group }: OperatorEntry, { budget }: SetEntry, item: Cursor, name: string, labels: Labels): Operated['budget'] {
  if (!budget || !item.holds(budget.if)) return null;
  const { at, scope, blocksSingle = false, minAvailable, help, assumes, blocksSole, keepsPrimary, isUnverified } = budget;
  const [, , selector] =
    at === undefined ? [] : ['minAvailable', 'maxUnavailable', 'selector'].map((key) => item.field(at ? `${at}/${key}` : key));
  if (selector && !surelySelects(selector.get(), labels)) return null;
  const field = at === undefined ? null : item.peek(at);
  const [roles] = item.fields(blocksSole?.at);
  const sole = blocksSole && {
    when: blocksSole.when,
    roles: blocksSole.roles.filter((role) => !roles || JSON.stringify(roles.get()).includes(role)),
  };
  return {
    scope: `${group} ${scope === undefined ? name : item.text(scope)}`,
    field,
    blocksSingle,
    minAvailable,
    help,
    assumes,
    sole,
    isUnverified,
    keepsPrimary: keepsPrimary && item.holds(keepsPrimary),
  };
}

function workloadsOf(entry: OperatorEntry, set: SetEntry, item: Cursor): readonly Workload[] {
  const { resource } = item;
  const [count] = item.fields([...(set.countOverride === undefined ? [] : [set.countOverride]), set.count]);
  const replicas = count ? wholeOf(count.get()) : set.defaultCount;
  // The settings of a set without pods don't matter.
  if (replicas === 0 && set.each !== 'spec') item.field('');
  if (!replicas) return [];
  const nameFrom = (template: string): string => item.text(template).replace(/-$/, '');
  const cluster = nameFrom(set.cluster);
  const name = nameFrom(set.name ?? set.cluster);
  const { apart, racks, standbys } = set;
  const { specs, doubts } = specsOf(set, item);
  const labels = podLabelsOf(set, item);
  const perDomain =
    set.perDomain && item.holds(set.perDomain.if)
      ? { key: item.text(set.perDomain.key), most: wholeOf(item.text(set.perDomain.most)) ?? replicas }
      : undefined;
  // Ceph calls a machine `host`.
  const key = textOf(apart?.key && !perDomain ? item.field(apart.key)?.get() : '').replace(/^host$/, '') || 'kubernetes.io/hostname';
  const ephemeral = set.ephemeral?.filter((condition) => item.holds([condition]))[0];
  const emptyDir = (set.dataVolume === undefined ? [] : specs)
    .flatMap((spec) => itemsOf(spec.get('volumes')).map((_, index) => below(spec, 'volumes', index)))
    .find((volume) => volume.get('name') === set.dataVolume && dig(volume.get(), 'emptyDir') !== undefined);
  const [standbyCount] = item.fields(standbys?.counts);
  const waitsFor = item.holds(standbys?.if) ? (wholeOf(standbyCount?.get()) ?? 0) : 0;
  // Such writes still wait after one failure only if a standby is left.
  const waitsWhileReady = standbys !== undefined && item.holds([standbys.whileReady, ...standbys.if]) && replicas > 2;
  const hasFailoverQuorum = standbys !== undefined && item.holds(standbys.failoverQuorum) && standbyCount !== undefined;
  const operated: Operated = {
    operator: entry.operator,
    product: set.product,
    cluster,
    roles: set.roles === undefined ? undefined : item.text(set.roles),
    identity: item.labels(set.identity),
    config: item.fields(set.config),
    hasOwnDefaults: set.hasOwnDefaults === true || (entry.parent?.name !== undefined && item.parent === undefined),
    apart:
      apart && item.holds(apart.if) && key !== 'none'
        ? { key, isClusterWide: apart.scope === 'cluster', isEnforced: apart.isEnforced === true }
        : null,
    apartHelp: set.apartHelpIf && item.holds(set.apartHelpIf.if) ? set.apartHelpIf.help : set.apartHelp,
    perDomain,
    noBudgetHelp: set.noBudgetHelp,
    racksHelp: set.racksHelp,
    antiAffinityPath: antiAffinityPathOf(set, item),
    isPlacedByOperator: set.isPlacedByOperator === true,
    nodeSelector: {},
    budget: budgetOf(entry, set, item, name, labels),
    rack: set.rack === undefined ? undefined : item.text(set.rack),
    isZoneAware: set.zoneAware !== undefined && item.holds(set.zoneAware),
    ephemeralAt:
      ephemeral === undefined
        ? (emptyDir?.at('name') ?? null)
        : (item.fields([ephemeral.split('=')[0] as string])[0]?.at() ?? resource.at('metadata', 'name')),
    standbys: Math.max(waitsFor, hasFailoverQuorum ? replicas - 1 - (wholeOf(standbyCount.get()) ?? 0) : 0),
    doubts: [
      ...doubts,
      ...(set.doubts ?? []).filter((doubt) => item.holds(doubt.if)).map((doubt) => clause(`operator-field ${doubt.if}`, [], doubt.because)),
    ],
    elections: itemsOf(set.elections && item.field(set.elections)?.get()).map((member) => {
      const votes = wholeOf(dig(member, 'votes')) ?? 1;
      return { votes, priority: Number(textOf(dig(member, 'priority')) || votes) };
    }),
    unread: [],
    losesWrites: waitsFor === 0 && !waitsWhileReady && replicas > 1 ? set.losesWrites : undefined,
  };
  const isWhole = set.each === 'spec' || !count;
  const nameAt = isWhole ? resource.at('metadata', 'name') : (item.field('name') ?? item.field('metadata/name') ?? count).at();
  const whole: Workload = {
    resource,
    name,
    kind: resource.kind,
    replicas,
    labels,
    specs,
    nameAt,
    countAt: count?.at() ?? nameAt,
    operated,
  };
  const inRacks = racks ? item.each(racks.each) : [];
  if (!racks || inRacks.length === 0) return [whole];
  return inRacks.flatMap((rack, index): readonly Workload[] => {
    const share = Math.floor(replicas / inRacks.length) + (index < replicas % inRacks.length ? 1 : 0);
    const rackName = rack.text('{name}') || String(index);
    const zone = textOf(racks.zone && rack.field(racks.zone)?.get());
    const nodeSelector = Object.assign(
      zone ? { 'topology.kubernetes.io/zone': zone } : {},
      ...rack.fields(racks.labels).map((each) => labelsOf(each.get())),
    );
    const identity = { ...operated.identity, 'cassandra.datastax.com/rack': rackName };
    const own = { ...operated, rack: rackName, nodeSelector, identity };
    const rackSpecs = [...specs, ...specsOf({ ...set, specs: [''] }, rack).specs];
    return share === 0
      ? []
      : [{ ...whole, name: `${name}-${rackName}`, replicas: share, labels: { ...labels, ...identity }, specs: rackSpecs, operated: own }];
  });
}

/** Whether a topic belongs to the cluster of a workload, which its operator's resource or the labels of its pods name. */
export function isTopicOf({ resource, cluster }: Topic, workload: Workload): boolean {
  const own = workload.operated?.cluster ?? workload.labels['strimzi.io/cluster'];
  return own !== undefined && canMeet(resource.namespace, workload.resource.namespace) && (cluster === '' || cluster === own);
}

/** The resource whose operator writes this Secret for its clients. */
export function writerOfSecret(secret: string, namespace: string | null, inventory: Inventory): Resource | undefined {
  const writes = (resource: Resource): boolean =>
    canMeet(resource.namespace, namespace) &&
    (operatorOf(resource)?.secrets ?? []).some((suffix) => `${secret}-`.startsWith(`${resource.name}${suffix}-`));
  return entries.flatMap(({ kind, secrets }) => (secrets ? inventory.ofKind(kind) : [])).find(writes);
}
