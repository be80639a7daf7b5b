import { uniqueBy } from '../../../base/unique-by.ts';
import { enumerated, listed as quoted } from '../../../base/units.ts';
import { type CatalogueEntry, entryNamed, type SettingSource, stopsText, withRacks } from '../catalogue.ts';
import type { Cluster, Member, ReplicaSet, Setting, Settings } from '../reader.ts';
import { type Clause, clause } from '../statements.ts';
import { acceptancesIn, isQuorum } from './annotations.ts';
import type { Candidate } from './configuration.ts';
import { type Configuration, millisecondsOf, settingValueOf } from './configuration.ts';
import { commonName, lastWord, zoneSuffix } from './grouping.ts';
import { isTopicOf, type Topic } from './operators.ts';
import { entryOfImage, mainImageOf } from './recognize.ts';
import { selects } from './selector.ts';
import { antiAffinityOf, termCounts } from './spread.ts';
import { type Comparison, compareSettings, separateServerOf } from './stated.ts';
import { unreadOf } from './unread.ts';
import { dig, itemsOf, textOf, wholeOf } from './values.ts';
import { unreadFieldsOf } from './workload-fields.ts';
import { addressOf, isStateful, replicasOf, type Unread, type Workload } from './workloads.ts';

/** A cluster with the workloads that run its members. */
export interface Service extends Pick<Comparison, 'findings' | 'erased' | 'early'> {
  readonly cluster: Cluster;
  readonly workloads: readonly Workload[];
  /** The same object in the services that make up one product, such as its voters and its members with data. */
  readonly whole?: { readonly name: string };
  /** The indices of each workload's members in the cluster. */
  readonly slots: ReadonlyMap<Workload, readonly number[]>;
  /** Whether the product spreads its copies over the zones in which its members happen to run. */
  readonly isZoneAware: boolean;
  /** Whether it is a router or a tool, for which one pod is enough. */
  readonly isTool: boolean;
  readonly assumptions: readonly string[];
  /** The fields, settings and files that dsys didn't read, and that its verdict takes to be harmless. */
  readonly unread: readonly string[];
  /** All fields, settings and files that may matter and aren't in the model, even if the service has only one member. */
  dropped(): readonly Unread[];
  readonly topics: readonly Topic[];
  /** What the product calls its voters, such as `controllers`, if it needs some and the input has none for this cluster. */
  readonly missingVoters?: string;
}

const spreadHelp = (key: string, more: string): string =>
  `Spread the pods: \`topologySpreadConstraints\` with \`topologyKey: ${key}\`, \`maxSkew: 1\`${more} \`whenUnsatisfiable: DoNotSchedule\`.`;

const help: NonNullable<Cluster['help']> = {
  machine: spreadHelp('kubernetes.io/hostname', ' and'),
  zone: spreadHelp('topology.kubernetes.io/zone', ', `minDomains: 3` and'),
  racks: "Configure each member's zone, then declare that with the annotation `dsys-copies: zones`.",
  down: 'Find out why with `kubectl describe pod`.',
};

/** The services of groups of workloads. A name that occurs in several namespaces gets its namespace in front. */
export function servicesOf(groups: readonly (readonly Candidate[])[], topics: readonly Topic[]): readonly Service[] {
  const namespaceOf = (group: readonly Candidate[]): string => group[0]?.workload.resource.namespace ?? 'default';
  const byName = Map.groupBy(groups, nameOf);
  const shared = new Set([...byName].flatMap(([name, same]) => (new Set(same.map(namespaceOf)).size > 1 ? [name] : [])));
  return groups.flatMap((group) => {
    const name = shared.has(nameOf(group)) ? `${namespaceOf(group)}/${nameOf(group)}` : nameOf(group);
    const said = annotationOf(group, 'dsys-product');
    const entry = said === undefined ? group.find((each) => each.entry)?.entry : entryNamed(said);
    const split = annotationOf(group, 'dsys-quorum') === undefined ? entry?.split : undefined;
    if (!split) return serviceOf(name, entry, group, topics);
    const [voters, holders] = [group.filter((each) => plays(each, 'voter', split)), group.filter((each) => plays(each, 'data', split))];
    // Without other members, a name such as `kafka-controller` is no proof that its pods hold no data.
    const isStated = ({ workload, configuration }: Candidate): boolean =>
      workload.operated !== undefined || configuration.lookUp([...split.keys, ...split.dataKeys]) !== undefined;
    const data = holders.length === 0 && !group.some(isStated) ? voters : holders;
    const isSingle = replicasOf(group.map(({ workload }) => workload)) === 1 && data.length === 1;
    const rest = group.filter((each) => !voters.includes(each) && !data.includes(each));
    const voting = isSingle ? [] : serviceOf(data.length === 0 ? name : `${name}-${split.suffix}`, entryNamed(split.voters), voters, []);
    // Members without stated roles may rely on another product, as Kafka can on ZooKeeper.
    const lacksVoters = voters.length === 0 && data.some(({ configuration }) => configuration.lookUp([...split.keys, ...split.voterKeys]));
    // The members with data depend on the voters.
    const inherited = voting.flatMap(({ cluster }) => cluster.doubts ?? []);
    const whole = { name };
    return [
      ...voting.map((service) => ({ ...service, whole })),
      ...tiersOf(name, data, split)
        .flatMap((tier) => serviceOf(tier.name, entry, tier.holders, topics, voters))
        .map((service) => ({
          ...service,
          whole,
          ...(lacksVoters && { missingVoters: split.suffix }),
          cluster: { ...service.cluster, doubts: uniqueBy([...(service.cluster.doubts ?? []), ...inherited], ({ text }) => text) },
        })),
      ...rest.flatMap((each) => serviceOf(each.workload.name, undefined, [each], [])),
    ];
  });
}

/** The different sets of members that each keep all copies of some data. */
function tiersOf(
  name: string,
  data: readonly Candidate[],
  split: NonNullable<CatalogueEntry['split']>,
): readonly { readonly name: string; readonly holders: readonly Candidate[] }[] {
  const all = (split.tiers ?? []).map((tier) => ({
    name: `${name}-${tier}`,
    holders: data.filter((each) => plays(each, 'data', { ...split, data: `\\bdata(_${tier})?\\b` })),
  }));
  const tiers = uniqueBy(
    all.filter(({ holders }) => holders.length > 0),
    ({ holders }) => holders.map((each) => data.indexOf(each)).join(),
  );
  return tiers.length > 1 ? tiers : [{ name, holders: data }];
}

function annotationOf(group: readonly Candidate[], key: string): string | undefined {
  return group.map(({ workload }) => workload.resource.annotations[key]).find((value) => value !== undefined);
}

function nameOf(group: readonly Candidate[]): string {
  const [{ workload, entry }] = group as [Candidate];
  const name = workload.operated?.cluster ?? annotationOf(group, 'dsys-service') ?? commonName(group.map((each) => each.workload));
  return entry?.split && !workload.operated && group.length === 1 ? name.replace(/-(controller|master)$/, '') : name;
}

function plays(
  { workload, configuration, entry }: Candidate,
  role: 'data' | 'voter',
  split: NonNullable<CatalogueEntry['split']>,
): boolean {
  const listed = workload.operated?.roles ?? configuration.lookUp(split.keys)?.value;
  const switched = configuration.lookUp(role === 'data' ? split.dataKeys : split.voterKeys)?.value;
  if (listed === undefined && switched !== undefined) return switched.toLowerCase() === 'true';
  return new RegExp(split[role]).test(listed ?? partOf(workload, entry) ?? split.otherwise);
}

function partOf(workload: Workload, entry: CatalogueEntry | undefined): string | undefined {
  return entry?.parts && Object.hasOwn(entry.parts, lastWord(workload)) ? entry.parts[lastWord(workload)] : undefined;
}

/** The roles of the products that a workload's name or its operator can give. Other parts play the usual roles. */
const specialRoles = /^(arbiter|garbd)$/;

function serviceOf(
  name: string,
  entry: CatalogueEntry | undefined,
  group: readonly Candidate[],
  allTopics: readonly Topic[],
  voters: readonly Candidate[] = [],
): readonly Service[] {
  // A name such as `las-vegas-nv` only means a role next to the workload that it is a part of.
  const roleOf = ({ workload }: Candidate): string =>
    workload.operated?.roles ?? (group.length > 1 ? partOf(workload, entry) : undefined) ?? '';
  const parts = group
    .filter((each) => roleOf(each) !== 'voteless' && each.workload.replicas > 0)
    .sort((a, b) => Number(specialRoles.test(roleOf(a))) - Number(specialRoles.test(roleOf(b))));
  const [first] = parts;
  if (!first) return [];
  const workloads = parts.map(({ workload }) => workload);
  const racks = parts.map((each) => rackOf(each, entry));
  const hasRacks = new Set(racks).size > 1 && !racks.includes(undefined);
  const members: Member[] = [];
  const slots = new Map<Workload, readonly number[]>();
  for (const [at, part] of parts.entries()) {
    const role = entry?.role ?? (specialRoles.test(roleOf(part)) ? roleOf(part) : undefined);
    const further =
      entry?.unelectable && part.configuration.lookUp(part.entry?.split?.keys ?? [])?.value.includes(entry.unelectable)
        ? [entry.unelectable]
        : [];
    const own = membersOf(part.workload, role === undefined ? {} : { roles: [role, ...further] }, hasRacks ? racks[at] : undefined);
    slots.set(
      part.workload,
      own.map((_, index) => members.length + index),
    );
    for (const [index, member] of own.entries()) {
      const weight = part.workload.operated?.elections[index]?.votes ?? 1;
      members.push(weight === 1 ? member : { ...member, weight });
    }
  }
  const { configuration, workload } = first;
  const topics = entry?.replicaSets ? allTopics.filter((topic) => isTopicOf(topic, workload)) : [];
  const quorum = annotationOf(group, 'dsys-quorum');
  const assumptions = entry?.assumes && members.length > 1 ? [entry.assumes.replace('{name}', () => `\`${name}\``)] : [];
  const namespaces = [...new Set(workloads.flatMap((each) => assumedNamespace(each, workloads)))];
  assumptions.push(...namespaces, ...workloads.flatMap(({ operated }) => operated?.budget?.assumes ?? []));
  const { doubts, assumed, findings, erased, early } = compareSettings(name, entry, parts, members);
  const accepted = new Map(group.flatMap((each) => [...(acceptancesIn(each.workload.resource.annotations['dsys-accept'] ?? '') ?? [])]));
  const hasRule = quorum !== undefined && isQuorum(quorum);
  const dropped = (): readonly Unread[] =>
    parts.flatMap((part) =>
      hasRule
        ? unreadFieldsOf(part.workload)
        : entry?.product
          ? [...unreadFieldsOf(part.workload), ...unreadOf(part, entry, configuration)]
          : [],
    );
  const unread = members.length > 1 ? dropped() : [];
  const unreadIf = (isDecisive: boolean): readonly Unread[] => {
    const chosen = unread.filter((each) => each.isDecisive === isDecisive);
    return uniqueBy(chosen, ({ text }) => text);
  };
  const minor = unreadIf(false).map(({ text }) => text);
  const reasonFor = (setting: Unread): string | undefined => accepted.get(`setting ${setting.name}`);
  const decisive = unreadIf(true).filter((setting) => reasonFor(setting) === undefined);
  const workloadDoubts: Clause[] = decisive.length > 0 ? [unreadDoubt(decisive)] : [];
  for (const { resource, replicas, scaled, exclusiveClaim } of workloads) {
    if (exclusiveClaim && replicas > 1)
      workloadDoubts.push(
        clause('exclusive-claim', [exclusiveClaim], `its pods share the claim \`${exclusiveClaim}\`, which only one machine can mount`),
      );
    // The extra pods of a rolling update don't count as being above the minimum.
    if (scaled && scaled.fewest < Math.min(replicas, wholeOf(resource.get('spec', 'replicas')) ?? 0))
      workloadDoubts.push(
        clause('autoscaler-minimum', [], "its autoscaler's minimum is below `replicas`; remove `replicas` to check the minimum"),
      );
  }
  for (const each of members.length > 1 ? workloads : []) {
    const home = each.pods?.[0]?.pod?.namespace ?? 'default';
    const names = neededNamespaces(each, workloads).find((listed) => !listed.includes(home));
    if (names)
      workloadDoubts.push(
        clause(
          'affinity-namespaces',
          names,
          `its pods may share a machine or zone: its \`podAntiAffinity\` only counts pods in ${quoted(names)}, and it has no \`metadata.namespace\` to show that it runs there`,
        ),
      );
  }
  const waived = unreadIf(true).flatMap((setting) => {
    const reason = reasonFor(setting);
    if (reason === undefined) return [];
    const text = `not reading ${setting.text} of \`${name}\``;
    return [{ ...clause(`unread-setting ${setting.danger}`, [setting.name, name], text), reason }];
  });
  const base = {
    name,
    addresses: workloads.map(addressOf),
    at: workload.nameAt,
    countAt: workload.countAt,
    members,
    stops: stopsText(entry?.stops, name),
    help: workload.operated?.racksHelp ? { ...help, racks: workload.operated.racksHelp } : help,
    accepted,
    waived,
  };
  // The voters place the copies, so their settings count.
  const isZoneAware =
    annotationOf(group, 'dsys-copies') === 'zones' ||
    (voters.length > 0 ? voters : parts).every((each) => each.workload.operated?.isZoneAware);
  const service = {
    workloads,
    slots,
    isZoneAware: isZoneAware && !hasRacks,
    isTool: entry?.product === null,
    topics,
    findings,
    erased,
    early,
    dropped,
  };
  if (entry?.standalone && (members.length === 1 || annotationOf(group, 'dsys-product') === undefined)) {
    const size =
      'Set up replication and failover, for example with an operator or a managed database. More pods would be separate databases.';
    const cluster: Cluster = { ...base, doubts, help: { ...help, size }, product: { needs: members.length }, isUnreplicated: true };
    return [{ ...service, cluster, unread: [], assumptions: members.length === 1 ? assumed : [] }];
  }
  if (hasRule) {
    const cluster: Cluster = { ...base, doubts: workloadDoubts, product: { needs: quorum === 'majority' ? quorum : Number(quorum) } };
    return [{ ...service, cluster, isZoneAware: false, findings: [], unread: minor, assumptions: namespaces }];
  }
  const settingsOf = (sources: readonly SettingSource[] = []): Settings => settingsFrom(sources, configuration, members.length);
  const timing = timingFrom(entry, configuration);
  const settings = { ...settingsOf(entry?.settings), ...timing, ...prioritiesOf(workload) };
  const sets = (entry?.replicaSets ?? [])
    .filter(({ onlyWith }) => !onlyWith || configuration.lookUp(onlyWith))
    .map((set): ReplicaSet => ({ name: set.name, at: workload.nameAt, settings: settingsOf(set.settings) }));
  const guessed = (entry?.replicaSets?.[0]?.settings ?? []).filter(
    ({ keys = [] }) => configuration.isIncomplete() && !configuration.lookUp(keys),
  );
  if (guessed.length > 0 && members.length > 1) {
    const values = guessed.map((source) => `\`${source.keys?.[0]}\` is ${sets[0]?.settings?.[source.name]?.value}`);
    assumptions.push(`in \`${name}\`, ${values.join(' and ')}, because the input lacks some of its settings`);
  }
  const separate = parts.every(separateServerOf) ? separateServerOf(first) : undefined;
  const { signs = '', help: howToJoin } = (separate ?? entry)?.clustering ?? {};
  const joinHelp =
    (separate || members.length < 3) && !workload.operated && !new RegExp(signs).test(configuration.whole()) ? howToJoin : undefined;
  let cluster: Cluster = {
    ...base,
    ...(separate && { isUnclustered: true }),
    ...(joinHelp && { help: { ...help, size: joinHelp } }),
    ...(workload.operated?.elections.length && {
      help: { ...help, size: 'Run 3 voting members, of which at least 2 have a priority above 0.' },
    }),
    doubts: [...doubts, ...workloadDoubts],
    isStateless:
      !entry && !separate && !workloads.some((each) => isStateful(each) || each.exclusiveClaim || entryOfImage(mainImageOf(each))),
    losesWrites: workload.operated?.losesWrites,
    ...productOf(entry, settings, workload, members.length),
    ...(sets.length > 0 && { settings: { ...sets[0]?.settings, ...timing }, replicaSets: [...sets, ...topics.map(topicSet)] }),
  };
  const known = hasRacks ? members.map(({ rack }) => rack) : isZoneAware ? members.map(({ zone }) => zone) : [];
  if (known.some((rack) => rack !== undefined)) cluster = withRacks(cluster, known);
  return [{ ...service, cluster, unread: minor, assumptions: [...assumptions, ...assumed] }];
}

function unreadDoubt(decisive: readonly Unread[]): Clause {
  const names = decisive.map(({ name }) => name);
  const texts = decisive.map(({ text }) => text);
  const dangers = [...new Set(decisive.flatMap(({ danger }) => danger ?? []))].sort();
  return clause(`unread-settings ${dangers}`, names, `dsys can't rule out harm from ${enumerated(texts, texts.length)}`);
}

/** MongoDB's priorities. The audit only cares whether a member can become primary. */
function prioritiesOf({ operated, replicas }: Workload): Settings {
  const value = Array.from({ length: replicas }, (_, index) => Number(operated?.elections[index]?.priority !== 0));
  return value.includes(0) ? { priority: { value } } : {};
}

/** The namespaces of the anti-affinity terms that only keep the pods apart in these, if the manifest doesn't name its own. */
function neededNamespaces(workload: Workload, all: readonly Workload[]): readonly (readonly string[])[] {
  if (workload.resource.namespace !== null) return [];
  return antiAffinityOf(workload, 'required')
    .filter((term) => all.some((other) => termCounts(term, workload, other)) && !selects(dig(term, 'namespaceSelector'), {}))
    .map((term) => itemsOf(dig(term, 'namespaces')).map(textOf))
    .filter((names) => names.length > 0);
}

function assumedNamespace(workload: Workload, all: readonly Workload[]): readonly string[] {
  const names = new Set(neededNamespaces(workload, all).flat());
  if (names.size === 0) return [];
  return [`\`${workload.name}\` is applied to a namespace that its \`podAntiAffinity\` lists (${quoted([...names])})`];
}

function productOf(
  entry: CatalogueEntry | undefined,
  settings: Settings,
  { operated }: Workload,
  members: number,
): Pick<Cluster, 'product' | 'settings' | 'externalRoles'> {
  const product = entry?.product ?? null;
  if (product === null) return { product };
  if (typeof product === 'string') return { product, settings, externalRoles: entry?.externalRoles ?? [] };
  const copies = settings.copies?.value;
  const quorum = Number(settings.quorum?.value ?? 0);
  const majority = quorum > Math.floor(members / 2) + 1 ? quorum : 'majority';
  const needs = typeof product.needs === 'number' ? product.needs + (operated?.standbys ?? 0) : majority;
  return { product: { ...product, needs, ...(typeof copies === 'number' && copies > 0 && { copies }) } };
}

function rackOf({ workload, configuration }: Candidate, entry: CatalogueEntry | undefined): string | undefined {
  const stated = workload.operated?.rack ?? configuration.lookUp(entry?.rackKeys ?? [])?.value;
  // A product that the library lacks has no setting to look at. Such charts only make a workload for each zone if it is zone-aware.
  return stated ?? (typeof entry?.product === 'object' ? zoneSuffix.exec(workload.name)?.[1] : undefined);
}

function membersOf(
  { name, replicas, pods, nameAt, countAt, resource }: Workload,
  role: Pick<Member, 'roles'>,
  rack: string | undefined,
): readonly Member[] {
  const taken = new Set(pods?.map((listed) => listed?.pod?.name));
  let ordinal = wholeOf(resource.get('spec', 'ordinals', 'start')) ?? 0;
  return Array.from({ length: replicas }, (_, index): Member => {
    const listed = pods?.[index];
    if (listed?.pod) {
      const { pod, machine, zone, isReady } = listed;
      return {
        name: pod.name,
        at: isReady ? pod.at('spec', 'nodeName') : pod.at('metadata', 'name'),
        machine,
        zone,
        rack,
        isDown: !isReady,
        ...role,
      };
    }
    while (taken.has(`${name}-${ordinal}`)) ordinal++;
    return { name: `${name}-${ordinal++}`, at: listed === null ? countAt : nameAt, rack, isDown: listed === null, ...role };
  });
}

function settingsFrom(sources: readonly SettingSource[], configuration: Configuration, members: number): Settings {
  return Object.fromEntries(
    sources.flatMap(({ name, keys = [], otherwise, assumed, small, isCapped, words }): readonly (readonly [string, Setting])[] => {
      const stated = configuration.lookUp(keys);
      const value = settingValueOf(stated?.value, words);
      const spelled = keys[0] === undefined ? {} : { spelled: keys[0] };
      if (value !== undefined) {
        const at = stated?.at();
        return [[name, { value, ...spelled, ...(at && { at }) }]];
      }
      if (assumed !== undefined && (stated || configuration.isIncomplete())) {
        // One member must be able to leave, unless the input says otherwise.
        return [[name, { value: Math.max(1, assumed - Math.max(0, 3 - members)), ...spelled }]];
      }
      if (small && members < small.below) return [[name, { value: small.value, ...spelled }]];
      if (otherwise === undefined) return [];
      return [[name, { value: isCapped && typeof otherwise === 'number' ? Math.min(otherwise, members) : otherwise, ...spelled }]];
    }),
  );
}

function timingFrom(entry: CatalogueEntry | undefined, configuration: Configuration): Settings {
  return Object.fromEntries(
    Object.entries(entry?.milliseconds ?? {}).flatMap(([name, keys]) => {
      const stated = configuration.lookUp(keys);
      const [value, at] = [millisecondsOf(stated?.value), stated?.at()];
      return value === undefined ? [] : [[name, { value, isDuration: true, ...(at && { at }) }]];
    }),
  );
}

function topicSet({ resource, copies, config }: Topic): ReplicaSet {
  const key = 'min.insync.replicas';
  const [factor, inSync] = [wholeOf(copies.get()), textOf(config.get(key))];
  const inSyncAt = config.find([key], inSync, inSync);
  return {
    name: `topic \`${resource.name}\``,
    at: resource.at('metadata', 'name'),
    settings: {
      ...(factor !== undefined && { replication_factor: { value: factor, at: copies.at(), spelled: 'replicas' } }),
      ...(/^true$/i.test(textOf(config.get('unclean.leader.election.enable'))) && { unclean_leader_election_enable: { value: true } }),
      ...(wholeOf(inSync) !== undefined && {
        min_insync_replicas: { value: Number(inSync), spelled: key, ...(inSyncAt && { at: inSyncAt }) },
      }),
    },
  };
}
