import { uniqueBy } from '../../../base/unique-by.ts';
import { counted } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { type CatalogueEntry, officialServerOf, stopsText } from '../catalogue.ts';
import type { Member } from '../cluster.ts';
import { endpointOf, listAddresses } from '../locations.ts';
import { type Clause, clause } from '../statements.ts';
import { bootstrapMistake } from './bootstrap.ts';
import type { Candidate } from './configuration.ts';
import { commandOf } from './configuration.ts';
import { canMeet } from './documents.ts';
import { lastWord } from './grouping.ts';
import { compareProbes, hasStarted } from './probes.ts';
import { type Erasure, isAbridged, storageOf } from './storage.ts';
import { hasScript, ownContainers, settingsOf } from './unread.ts';
import { dig, itemsOf, textOf } from './values.ts';
import { containersOf, ownerOf, type Workload } from './workloads.ts';

/* Compares what a product's own settings say about its members and its storage with the pods and volumes of its workloads. */

export interface Comparison {
  /** Why dsys can't say what the service survives. */
  readonly doubts: readonly Clause[];
  /** What the verdict takes for granted about the members and their data, as one sentence. Empty if the input shows all of it. */
  readonly assumed: readonly string[];
  readonly findings: readonly Finding[];
  /** The workloads whose members lose their data when they are evicted. */
  readonly erased: ReadonlyMap<Workload, Erasure>;
  /** The workloads whose probes succeed before a member has rejoined. */
  readonly early: ReadonlySet<Workload>;
}

export function compareSettings(
  name: string,
  entry: CatalogueEntry | undefined,
  parts: readonly Candidate[],
  members: readonly Member[],
): Comparison {
  const doubts: Clause[] = [];
  const findings: Finding[] = [];
  const erased = new Map<Workload, Erasure>();
  const early = new Set<Workload>();
  const isRunning = members.some(({ machine }) => machine !== undefined);
  const isGroup = members.length > 1 && Boolean(entry?.product);
  const isUnclustered = isGroup && parts.every((part) => runsAlone(part, entry) || separateServerOf(part));
  if (isUnclustered) doubts.push(clause('unclustered', [], 'nothing in its settings makes its pods form one cluster'));
  const shared = isGroup && repeated(parts.flatMap(memberIdsOf));
  if (shared) doubts.push(clause('same-identity', [shared], `several of its pods have the same identity, \`${shared}\``));
  const unshown = new Set<Premise>();
  const guesses = new Set<string>();
  const unstarted: Candidate[] = [];
  for (const part of parts) {
    const { workload, configuration } = part;
    for (const doubt of workload.operated?.doubts ?? []) doubts.push(doubt);
    for (const { keys = [], configured, because } of members.length > 1 ? [entry, part.entry].flatMap((each) => each?.doubts ?? []) : []) {
      const isCertain = keys.length === 0 && !configured;
      if (isCertain || configuration.lookUp(keys) || (configured && new RegExp(configured).test(configuration.whole())))
        doubts.push(clause(`product-setting ${keys} ${configured}`, [], because));
    }
    const holdsData =
      entry?.product && !entry.isStateless && !/arb|garbd/.test(workload.operated?.roles ?? entry.parts?.[lastWord(workload)] ?? '');
    // The voters of a product keep their data where its other members do, unless their entry says otherwise.
    const storage = holdsData ? storageOf(part, entry.dataDirectory || entry.directories ? entry : (part.entry ?? entry)) : undefined;
    for (const doubt of storage?.doubts ?? []) doubts.push(doubt);
    for (const path of storage?.undeclared ?? [])
      guesses.add(
        `the image of \`${name}\` declares no \`VOLUME ${path}\`; otherwise, its data would bypass the persistent volume that is mounted at a parent directory`,
      );
    for (const path of storage?.scratch ?? []) guesses.add(`\`${name}\` keeps no data in \`${path}\`, which isn't on a persistent volume`);
    if (storage?.erasure) erased.set(workload, storage.erasure);
    const images = entry?.imagesWithoutDataDirectory;
    const official = containersOf(workload).filter((each) => images && new RegExp(images).test(textOf(each.get('image'))));
    const lacksDirectory = !erased.has(workload) && !configuration.lookUp(entry?.dataDirectory ?? []);
    if (lacksDirectory && isGroup && !isUnclustered && images && !mayHide(part, entry, /data.dir/)) {
      if (official.some((each) => !each.get('workingDir')))
        erased.set(workload, {
          at: workload.nameAt,
          because: `it sets no \`--${entry.dataDirectory?.[0]}\`, so its data directory isn't on a persistent volume`,
        });
      else
        doubts.push(
          clause(
            'no-data-directory',
            [],
            `it sets no \`--${entry.dataDirectory?.[0]}\`, and dsys can't tell where its image keeps the data`,
          ),
        );
    }
    if (entry && isGroup && !isUnclustered) {
      const unjoined = hasStarted(workload) ? undefined : missingSecret(part);
      if (unjoined) doubts.push(unjoined);
      // Another image may set its own defaults.
      const isShown = official.length > 0 && !mayHide(part, entry, /listen/);
      if (entry.listens && !configuration.lookUp([entry.listens.peers])) {
        if (isShown)
          doubts.push(
            clause(
              'local-peers',
              [],
              `its pods can't reach each other: without \`--${entry.listens.peers}\`, it listens for peers only on \`localhost\``,
            ),
          );
        else if (!workload.operated) unshown.add('cluster');
      }
      if (isShown && !hasStarted(workload) && !mayHide(part, entry, /initial/)) unstarted.push(part);
      const probing = compareProbes(part, entry, isShown);
      for (const doubt of probing.doubts) doubts.push(doubt);
      for (const guess of probing.assumed) guesses.add(guess);
      if (probing.isEarly) early.add(workload);
    }
    if (storage?.premise && !erased.has(workload)) unshown.add(storage.premise);
    const [, first, last] = (entry?.hostRange && new RegExp(entry.hostRange).exec(configuration.own())) || [];
    const hosts = Number(last) - Number(first) + 1;
    if (isGroup && hosts > members.length)
      doubts.push(
        clause('server-count', [], `its settings name ${hosts} servers, but the input has ${members.length}`, [hosts, members.length]),
      );
    const list = entry?.voters;
    // The settings of a single pod have its own address, but those of a template need a variable.
    const address = workload.replicas > 1 && workload.resource.kind === 'StatefulSet' && configuration.lookUp(list?.addressKeys ?? []);
    if (address && /^\w+:\/\/[\w.:,/-]+$/.test(address.value))
      doubts.push(
        clause('same-address', [address.value], `all its pods advertise the same address, \`${address.value.split(',').map(endpointOf)}\``),
      );
    const listed = list && !(list.isInitial && isRunning) ? configuration.lookUp(list.keys) : undefined;
    const stated =
      listed ?? list?.countKeys?.map((key) => configuration.lookUp([key])).find((each) => each && list.countKeys?.includes(each.key));
    if (!stated?.value && !workload.operated) unshown.add('cluster');
    if (!list || !stated?.value) continue;
    const voters = listed && list.each ? new Set(stated.value.match(new RegExp(list.each, 'g'))).size : Number.parseInt(stated.value, 10);
    const mistake =
      listed &&
      (repeatedPeer(stated.value) ??
        (voters === members.length && (missingPeer(stated.value, workload, members) ?? unresolvedPeer(stated.value, workload))));
    if (mistake) doubts.push({ ...mistake, text: `${list.called} ${mistake.text}` });
    if (voters === members.length) continue;
    if (!voters || /[$`]|\{\{/.test(stated.value)) {
      const [variable] = /\$(\(\w+\)|\{\w+\})|^\$[A-Z_]+$/.exec(stated.value) ?? [];
      doubts.push(
        clause(
          'uncounted-voters',
          [variable],
          `dsys can't count the voters in ${list.called}${variable ? ` without the value of \`${variable}\`` : ''}`,
        ),
      );
      continue;
    }
    const mismatch = `${list.called} has ${counted(voters, 'voter')}, but the input has ${counted(members.length, 'member')}`;
    doubts.push(clause('voter-count', [], mismatch, [voters, members.length]));
    const needs = Math.floor(voters / 2) + 1;
    if (findings.length > 0 || Math.min(voters, members.length) > needs || (list.isInitial && voters < members.length)) continue;
    findings.push({
      code: 'DS6002',
      severity: 'warning',
      span: stated.at() ?? workload.countAt,
      trigger: 'member',
      figures: [voters, members.length],
      message: `The restart or loss of one member can stop ${stopsText(entry?.stops, name)}: ${mismatch}. A quorum is ${counted(needs, 'voter')}.`,
      deployment: name,
      outcome: 'stops',
      outcomes: ['stops'],
      help: 'Run a pod for each voter, and have at least 3 voters. If some run elsewhere, pass their manifests too.',
      numbers: { members: members.length, needs },
    });
  }
  // A failed bootstrap often follows from one of the mistakes above.
  for (const part of doubts.length === 0 ? unstarted : []) {
    const mistake = entry && bootstrapMistake(part, entry);
    if (mistake) doubts.push(mistake);
  }
  const assumed = isGroup && doubts.length === 0 ? assumptionOf(name, entry, unshown) : [];
  return { doubts: uniqueBy(doubts, ({ text }) => text), assumed: [...assumed, ...guesses], findings, erased, early };
}

function repeated(items: readonly string[]): string | undefined {
  return items.find((item, at) => items.indexOf(item) < at);
}

/** The constant identities that a StatefulSet gives its pods. An identity occurs twice if several pods get it. */
function memberIdsOf({ workload, configuration, entry }: Candidate): readonly string[] {
  if (!entry?.memberId || workload.resource.kind !== 'StatefulSet') return [];
  const pattern = new RegExp(`^(${entry.memberId})=["']?\\w[\\w.-]*["']?$`, 'i');
  // Start scripts often replace a placeholder in a configuration file.
  const own = hasScript(workload) ? { ...configuration, files: () => [] } : configuration;
  const id = settingsOf({ workload, configuration: own })
    .map(({ name, value }) => `${name}=${value}`)
    .find((each) => pattern.test(each));
  return id === undefined ? [] : workload.replicas > 1 ? [id, id] : [id];
}

/** Which pod a list of voters names although it doesn't exist, as a predicate. Other hosts may be Services, so they aren't compared. */
function missingPeer(list: string, { name, resource }: Workload, members: readonly Member[]): Clause | undefined {
  const missing = [...list.matchAll(/(?<![\w.-])(([\w-]{1,63})-\d+)(?:\.([\w-]+)|(?=[:,]|$))/g)].find(
    ([, pod, stem, domain = '']) =>
      (stem === name || domain === resource.get('spec', 'serviceName')) && !members.some((member) => member.name === pod),
  );
  return missing && clause('missing-peer', [missing[1]], `names \`${missing[1]}\`, which isn't one of its pods`);
}

/** Which of its pods a list of voters names in a domain that isn't theirs, as a predicate. Their DNS names are `POD.SERVICE.NAMESPACE.svc`. */
function unresolvedPeer(list: string, { name, resource, hasPodServices }: Workload): Clause | undefined {
  if (resource.kind !== 'StatefulSet') return undefined;
  const own = textOf(resource.get('spec', 'serviceName'));
  const hosts = /(?<![\w.-])([\w-]{1,63})-\d+\.([\w-]+)(?:\.([\w$(){}-]+)(\.svc[\w.-]*)?)?(?=[:,]|$)/g;
  for (const [host, stem, service, namespace, suffix] of list.matchAll(hosts)) {
    // `POD.NAMESPACE` is a Service for one pod, and other domains may be outside Kubernetes.
    const isPodName = namespace ? suffix || namespace === resource.namespace : !hasPodServices && service !== resource.namespace;
    if (stem !== name || !isPodName) continue;
    const start = `names \`${host}\`, which doesn't resolve to its pod: the StatefulSet`;
    if (service !== own)
      return clause(
        own ? 'peer-service' : 'no-service-name',
        [host, own || undefined],
        `${start} ${own ? `has \`serviceName: ${own}\`` : 'has no `serviceName`'}`,
      );
    if (namespace && !namespace.includes('$') && !canMeet(namespace, resource.namespace))
      return clause('peer-namespace', [host, `${resource.namespace}`], `${start} is in the namespace \`${resource.namespace}\``);
  }
  return undefined;
}

/** What a list of voters repeats, as a predicate. In etcd, one name may have several URLs, but not those of two pods. */
function repeatedPeer(list: string): Clause | undefined {
  const address = repeated(listAddresses(list));
  if (address) return clause('repeated-address', [address], `has the address \`${endpointOf(address)}\` twice`);
  const pods = new Map([...list.matchAll(/([\w.-]{1,253})=\w+:\/\/([a-z][\w-]*-\d+)[.:]/g)].map(([, name = '', pod]) => [pod, name]));
  const name = repeated([...pods.values()]);
  return name ? clause('repeated-name', [name], `gives the name \`${name}\` to two pods`) : undefined;
}

type Premise = 'cluster' | 'volume' | 'unseen volume';

function assumptionOf(name: string, entry: CatalogueEntry | undefined, unshown: ReadonlySet<Premise>): readonly string[] {
  const rule = typeof entry?.product === 'object' ? entry.product : null;
  const votes = entry?.votes || entry?.role !== undefined || (rule?.needs === 'majority' && !rule.copies);
  const clauses = [
    ...(unshown.has('cluster') ? [`form one cluster${votes ? ' in which all vote' : ''}`] : []),
    ...(unshown.has('unseen volume')
      ? ['keep their data on persistent volumes that the input leaves out']
      : unshown.has('volume')
        ? ['keep their data on persistent volumes']
        : []),
  ];
  return clauses.length === 0 ? [] : [`the members of \`${name}\` ${clauses.join(', and ')}`];
}

/** The product of a workload whose pods are certain to start as separate servers. */
export function separateServerOf(part: Candidate): CatalogueEntry | undefined {
  const entry = plainServerOf(part);
  return entry && lacks(part, entry, entry.clustering?.signs ?? '') ? entry : undefined;
}

/** Why the pods of a workload can't join each other, if nothing gives them the secret that their product needs for that. */
function missingSecret(part: Candidate): Clause | undefined {
  const entry = plainServerOf(part);
  const secret = entry?.clustering?.secret;
  if (!entry || !secret || !lacks(part, entry, secret.signs)) return undefined;
  const mounts = containersOf(part.workload).map((container) => container.get('volumeMounts'));
  return new RegExp(secret.signs).test(JSON.stringify(mounts)) ? undefined : clause('no-shared-secret', [], secret.because);
}

function lacks(part: Candidate, entry: CatalogueEntry, pattern: string): boolean {
  const signs = new RegExp(pattern);
  return !mayHide(part, entry, signs) && !signs.test(part.configuration.whole());
}

/** The product of a workload that starts an official image, with no script and no file that the input lacks. */
function plainServerOf(part: Candidate): CatalogueEntry | undefined {
  const { workload, configuration } = part;
  const [main, other] = ownContainers(workload);
  const entry = main && officialServerOf(textOf(main.get('image')), commandOf(main));
  if (!entry || other || main.get('lifecycle', 'postStart') || ownerOf(workload.resource) || isAbridged(workload)) return undefined;
  const volumes = workload.specs.flatMap((spec) => itemsOf(spec.get('volumes')));
  const maps = volumes.filter((volume) => dig(volume, 'configMap')).map((volume) => dig(volume, 'name'));
  const hidesFiles =
    configuration.isIncomplete() ||
    volumes.some((volume) => dig(volume, 'secret') ?? dig(volume, 'projected')) ||
    itemsOf(main.get('volumeMounts')).some(
      (mount) => /^\/(etc|conf)/.test(textOf(dig(mount, 'mountPath'))) && !maps.includes(dig(mount, 'name')),
    );
  return hidesFiles || hasScript(workload) ? undefined : entry;
}

/** Whether the input shows all settings of the pods, and none of them names other members. */
function runsAlone(part: Candidate, entry: CatalogueEntry | undefined): boolean {
  if (!entry?.clustering) return false;
  const signs = new RegExp(entry.clustering.signs);
  const { specs } = part.workload;
  const volumes = specs.flatMap((spec) => itemsOf(spec.get('volumes')));
  const hasFiles =
    volumes.some((volume) => dig(volume, 'configMap') ?? dig(volume, 'secret') ?? dig(volume, 'projected')) ||
    specs.some((spec) => itemsOf(spec.get('initContainers')).length > 0);
  return !hasFiles && !mayHide(part, entry, signs) && !signs.test(part.configuration.whole());
}

/** Whether an operator, a script, a configuration file, a reference or an omitted part of a listing may hold a setting. */
function mayHide({ workload, configuration }: Candidate, entry: CatalogueEntry, setting: RegExp): boolean {
  const containers = containersOf(workload);
  if (isAbridged(workload) && workload.pods?.some((listed) => listed?.pod)) return true;
  if (workload.operated || containers.length === 0 || /--config|config.file|local_config/.test(configuration.own())) return true;
  return containers.some((container) => {
    const program = textOf(itemsOf(container.get('command'))[0])
      .split('/')
      .at(-1);
    const isScript = program ? program !== entry.clustering?.program : /\b(ba)?sh\b/.test(commandOf(container));
    const isReferenced = (variable: unknown): boolean =>
      Boolean(dig(variable, 'valueFrom')) && setting.test(textOf(dig(variable, 'name')).toLowerCase());
    return isScript || itemsOf(container.get('envFrom')).length > 0 || itemsOf(container.get('env')).some(isReferenced);
  });
}
