import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { checkTopology } from '../application/check.ts';
import type { Edge, Part } from '../application/topology.ts';
import { isAuxiliary } from '../application/topology.ts';
import { callsByAddress, type SourceFacts } from '../facts.ts';
import type { Judge } from '../judge.ts';
import type { Cluster, Reader, Reading, ReadOptions } from '../reader.ts';
import { withSpare } from '../size.ts';
import { type AuditStatement, assumedAt, type Clause, clause, type GapTopic, uncheckedAt } from '../statements.ts';
import { survivedPlaces, unreadTexts } from '../words.ts';
import { budgetResults } from './blocked-drains.ts';
import { absenceOf, versionAssumption } from './budgets.ts';
import { deliveryKey } from './delivery.ts';
import { checkDrains, erasedData } from './drains.ts';
import { kubernetesFacts } from './facts.ts';
import { type Manifests, manifestsOf } from './manifests.ts';
import { objectsOf } from './objects.ts';
import { Placement } from './placement.ts';
import { hasStarted } from './probes.ts';
import { mainImageOf } from './recognize.ts';
import { valuesClause } from './releases.ts';
import type { Service } from './services.ts';
import { customKeysOf } from './spread.ts';
import { topologyOf } from './topology.ts';
import { unknownFields } from './workload-fields.ts';
import { addressOf, isStateful, type Workload } from './workloads.ts';

/*
 * Reads Kubernetes manifests and listings. It finds the services (manifests.ts), and works out which of their members Kubernetes can take
 * away at once: by drains and updates (drains.ts), or with a machine or zone (placement.ts). The judge decides what each loss does.
 */

export const kubernetesReader: Reader = {
  format: 'Kubernetes manifests',
  detects: () => true,
  read(files, judge, options = {}) {
    const { resources, errors, foreign } = objectsOf(files);
    const home = resources[0]?.uri ?? files.find(({ uri }) => !foreign.includes(uri) && !errors.some((error) => error.uri === uri))?.uri;
    if (home === undefined) return { clusters: [], errors, foreign };
    return { ...readingOf(manifestsOf(resources), { uri: home, start: 0, end: 0 }, judge, options), errors, foreign };
  },
};

interface Checked {
  readonly service: Service;
  readonly cluster: Cluster;
  readonly findings: readonly Finding[];
  /** The assumptions that a budget and its pods share a namespace. */
  readonly namespaces?: readonly Clause[];
  readonly hasUnknownBudget?: boolean;
  /** Why it is open what the loss of a machine or zone does. */
  readonly open: 'unlisted' | 'unlabelled' | 'operator' | null;
}

function readingOf(manifests: Manifests, home: Span, judge: Judge, options: ReadOptions): Reading {
  const { services, unread } = manifests;
  const checked = services.map((service) => check(service, manifests, judge));
  const byWorkload = new Map<Workload, Service[]>();
  for (const service of services) for (const workload of service.workloads) getOrInsert(byWorkload, workload, () => []).push(service);
  const results = budgetResults({
    ...manifests,
    servicesOf: (workload) => byWorkload.get(workload) ?? [],
    hasUnknownPods: unread.some(({ kind }) => kind !== 'DaemonSet') || manifests.workloads.some(({ operated }) => operated),
    judge,
  });
  const topology = topologyOf(manifests);
  const { applications, edges, ...inferred } = checkTopology(topology, options.calls ?? [], judge);
  const singlePoints = applications.flatMap((each) => each.singlePoints ?? []);
  const fatal = new Set(singlePoints.flatMap(({ clusters }) => clusters));
  const findings = [...inferred.findings, ...results.filter((result) => 'severity' in result), ...withoutRepeats(checked)];
  const statements = [
    ...inferred.statements,
    ...summaryOf(checked, manifests, fatal, options),
    ...manifests.statements,
    ...results.filter((result) => 'kind' in result),
  ];
  if (services.length + findings.length + statements.length + unread.length === 0) {
    const text = 'fault tolerance, because these files contain no workload with more than one replica';
    statements.push(uncheckedAt(home, clause('no-replicas', [], text)));
  }
  const needs = needsOf(
    edges.filter(({ isOptional }) => !isOptional),
    singlePoints,
  );
  const optional = optionalClusters(edges, new Set(applications.flatMap(({ entries }) => entries)));
  const clusters = checked.map(({ cluster, service }): Cluster => {
    if (![needs, fatal, optional].some((each) => each.has(service.cluster))) return cluster;
    const accepted = optional.has(service.cluster)
      ? new Map([['stops', 'its callers work without it'], ...(cluster.accepted ?? [])])
      : cluster.accepted;
    return { ...cluster, accepted, needs: needs.get(service.cluster), isSinglePoint: fatal.has(service.cluster) };
  });
  const facts = (): readonly SourceFacts[] => kubernetesFacts(manifests, callsByAddress(topology.parts, edges));
  return { clusters, findings, statements, applications, edges, facts };
}

/** The clusters that every caller can do without, in the user's own words. */
function optionalClusters(edges: readonly Edge[], entries: ReadonlySet<Part>): ReadonlySet<Cluster> {
  const incoming = Map.groupBy(
    edges.filter(({ from, to }) => !isAuxiliary(from) && !entries.has(to)),
    ({ to }) => to,
  );
  return new Set([...incoming].flatMap(([part, own]) => (own.every(({ key }) => key === 'dsys-prefers') ? part.clusters : [])));
}

function needsOf(edges: readonly Edge[], singlePoints: readonly Part[]): ReadonlyMap<Cluster, Cluster['needs']> {
  const incoming = Map.groupBy(edges, ({ to }) => to);
  const stopped = new Set(singlePoints);
  for (const part of stopped) for (const { from } of incoming.get(part) ?? []) stopped.add(from);
  return new Map(
    [...Map.groupBy(edges, ({ from }) => from)].flatMap(([{ clusters }, own]) => {
      const needs = { names: own.map(({ to }) => to.name), hasSinglePoint: own.some(({ to }) => stopped.has(to)) };
      return clusters.map((cluster) => [cluster, needs] as const);
    }),
  );
}

/** Pods that both hold data and vote are in two services, but each mistake in their manifest is reported once. */
function withoutRepeats(checked: readonly Checked[]): readonly Finding[] {
  return [...Map.groupBy(checked, ({ service }) => service.workloads[0]?.resource).values()].flatMap((same) => {
    const all = same.flatMap(({ findings }) => findings);
    if (same.length === 1) return all;
    const groups = Map.groupBy(all, ({ code, span }) => `${code} ${span.uri} ${span.start}`);
    return [...groups.values()].map((equal) => equal.find(({ severity }) => severity === 'error') ?? (equal.at(-1) as Finding));
  });
}

function check(whole: Service, { budgets, scheduler }: Manifests, judge: Judge): Checked {
  const { members, product } = whole.cluster;
  if (members.length < 2 || whole.cluster.isUnreplicated) {
    // A single Redis without a volume may be meant as a cache, but one whose volume is hidden is not.
    const isCache = whole.workloads.some((workload) => /redis|valkey|keydb|dragonfly/.test(mainImageOf(workload)));
    const findings = whole.workloads.flatMap((workload) =>
      !isCache || whole.erased.get(workload)?.hiddenAt ? erasedData(whole, workload) : [],
    );
    return { service: whole, cluster: { ...whole.cluster, possible: { survives: [] } }, findings, open: null };
  }
  const service = { ...whole, cluster: withSpare(whole.cluster, judge) };
  const drains = checkDrains(service, budgets, judge);
  const placement = new Placement(service, scheduler, judge);
  const isListed = members.some(({ machine }) => machine !== undefined);
  const isByOperator = service.workloads.some(({ operated }) => operated?.isPlacedByOperator);
  const waiting = isListed ? [] : placement.unschedulable();
  const mayBeBound = !isListed && waiting.length === 0 && judge.tolerance(service.cluster) > 0;
  const pinned = mayBeBound ? placement.bound('machine') : [];
  const bound = mayBeBound && pinned.length === 0 ? placement.bound('zone') : pinned;
  // Static pods stay where they are. For a running workload without a quorum, its actual placement says enough.
  const isSettled = service.workloads.some(({ kind }) => kind === 'Node') || (isListed && product === null);
  const isOnOneMachine = service.workloads.every((workload) => scheduler.boundTo(workload, 'machine')?.size === 1);
  const shared = isSettled || isByOperator || (isOnOneMachine && bound.length > 0) ? [] : placement.sharedMachine();
  const isOpen = !isListed && product !== null && waiting.length === 0;
  // A finding overrides the claim about the same loss. A fatal machine makes its zone fatal too.
  const machine = isOpen && pinned.length + shared.length === 0 ? placement.survives('machine') : null;
  const zone = isOpen && bound.length + shared.length === 0 ? placement.survives('zone') : null;
  const unaware = zone !== null && zone !== 'always' ? placement.withoutRacks() : [];
  const hasUnknownBudget = service.workloads.some(
    (each) => each.operated?.budget?.isUnverified && budgets.of(each).some(({ spec }) => spec === null),
  );
  const survives = [
    ...(drains.survives && !hasUnknownBudget && waiting.length === 0 ? [{ failures: ['drains'], text: 'drains' } as const] : []),
    ...survivedPlaces(machine, unaware.length > 0 ? null : zone),
  ];
  const hasZones = members.every((member) => member.isDown || member.zone !== undefined);
  const unlisted = isByOperator ? 'operator' : zone === null && bound.length + waiting.length === 0 ? 'unlisted' : null;
  const namespaces = service.workloads.flatMap((workload) =>
    budgets.of(workload).flatMap(({ name, operator, resource: { namespace } }) => {
      const own = workload.resource.namespace;
      if (operator !== null || own === namespace) return [];
      const [pods, budget] = [`\`${workload.name}\``, `the disruption budget \`${name}\``];
      const text = `you apply ${own === null ? pods : budget} to the namespace \`${own ?? namespace}\`, like ${own === null ? budget : pods}; a budget only protects pods in its own namespace`;
      const subjects = own === null ? [workload.name, `${namespace}`, name] : [name, own, workload.name];
      return [clause('budget-namespace', subjects, text)];
    }),
  );
  const labels = [
    ...new Set(service.workloads.flatMap((each) => customKeysOf(each).filter((key) => !scheduler.unprovenKeysOf(each).includes(key)))),
  ].map((key) => `every machine has the label \`${key}\`, which the anti-affinity of \`${whole.cluster.name}\` relies on`);
  const covering = [...new Set(service.workloads.flatMap((workload) => budgets.of(workload)))];
  const doubts = [...(whole.cluster.doubts ?? []), ...covering.flatMap(absenceOf)];
  const around = (product === null ? [] : service.workloads)
    .flatMap((workload) => [...budgets.of(workload).map(({ spec }) => (workload.operated ? null : spec)), ...scheduler.classesOf(workload)])
    .flatMap((each) => unknownFields(each?.get()).map(({ text }) => text));
  return {
    service: {
      ...whole,
      assumptions: [...whole.assumptions, ...labels, ...covering.flatMap(versionAssumption)],
      unread: [...new Set([...whole.unread, ...around])],
    },
    cluster: { ...whole.cluster, doubts, possible: { survives, mayShareMachine: shared.length > 0 }, forgetsData: whole.erased.size > 0 },
    hasUnknownBudget,
    namespaces,
    findings: [...whole.findings, ...drains.findings, ...waiting, ...bound, ...unaware, ...shared],
    open: product === null ? null : isListed ? (hasZones ? null : 'unlabelled') : unlisted,
  };
}

const limits = 'a pod that is ready has rejoined, the remaining pods can carry the load, and a lost pod is back before the next failure';
const starts = 'the pods start, their images apply these settings, and their peers and clients can reach them';

/** States what was assumed, and what wasn't checked. */
function summaryOf(
  checked: readonly Checked[],
  { unread }: Manifests,
  singlePoints: ReadonlySet<Cluster>,
  { followed, isModeled }: ReadOptions,
): AuditStatement[] {
  const together = (topic: GapTopic, chosen: readonly Checked[], text: (names: string) => string): readonly AuditStatement[] => {
    const names = chosen.map(({ cluster }) => cluster.name);
    return chosen.slice(0, 1).map(({ cluster }) => uncheckedAt(cluster.at, clause(topic, names, text(listed(names)))));
  };
  const assumedOnce = (chosen: readonly Checked[], text: string): readonly AuditStatement[] =>
    chosen.slice(0, 1).map(({ cluster }) => assumedAt(cluster.at, text));
  const surviving = checked.filter(
    ({ cluster }) => cluster.possible?.survives.length && cluster.product !== null && !cluster.doubts?.length && !cluster.forgetsData,
  );
  const open = (why: Checked['open']): readonly Checked[] => checked.filter((each) => each.open === why);
  const command = '`kubectl get nodes,pods,sts,pdb,cm -A -o json | dsys audit -`';
  const unknown = checked.filter(({ cluster }) => cluster.product === null);
  const isQuorumLike = ({ service, cluster }: Checked): boolean =>
    cluster.members.length > 1 && !service.isTool && service.workloads.some(isStateful);
  const quorumLike = unknown.filter(isQuorumLike);
  const isOpen = ({ service }: Checked): boolean => !service.workloads.every((each) => isModeled?.(addressOf(each)));
  const others = unknown.filter((each) => !isQuorumLike(each) && isOpen(each));
  const singles = others.filter(({ cluster, service }) => cluster.members.length === 1 && !singlePoints.has(service.cluster));
  const unchecked = unread.filter((resource) => !followed?.has(deliveryKey(resource)));
  return [
    ...checked.flatMap(({ service, cluster }) => service.assumptions.map((text) => assumedAt(cluster.at, text))),
    ...checked.flatMap(({ namespaces = [], cluster }) =>
      namespaces.map((shared): AuditStatement => ({ kind: 'assumed', ...shared, subject: null, span: cluster.at, isCompared: true })),
    ),
    // Pods that both hold data and vote are in two services, and get one line.
    ...uniqueBy(
      checked.filter(({ service, cluster }) => service.unread.length > 0 && !cluster.doubts?.length).reverse(),
      ({ service: { workloads }, cluster }) => `${workloads[0]?.resource.namespace} ${workloads[0]?.name ?? cluster.name}`,
    )
      .reverse()
      .map(({ service, cluster: { name, at } }): AuditStatement => {
        return { kind: 'assumed', ...unreadTexts(name, service.unread), subject: null, span: at };
      }),
    ...assumedOnce(surviving, limits),
    ...assumedOnce(
      surviving.filter(({ service }) => !service.workloads.every(hasStarted)),
      starts,
    ),
    ...checked.flatMap(({ service: { missingVoters }, cluster: { name, at } }) => {
      if (!missingVoters) return [];
      const text = `the ${missingVoters} of \`${name}\`, which it can't work without, because none of its pods in the input has that role`;
      return uncheckedAt(at, clause(`missing-voters ${missingVoters}`, [name], text));
    }),
    ...together(
      'unknown-budget',
      checked.filter((each) => each.hasUnknownBudget),
      (names) =>
        `what drains do to ${names}, because dsys doesn't know the operator's default budget; pass the running pods with ${command}`,
    ),
    ...together('unlisted-pods', open('unlisted'), (names) => `what losing a zone does to ${names}; pass the running pods with ${command}`),
    ...together(
      'unlabelled-nodes',
      open('unlabelled'),
      (names) => `what losing a zone does to ${names}, because the input has no zone label for some of their nodes`,
    ),
    ...together(
      'placed-by-operator',
      open('operator'),
      (names) =>
        `what losing a machine or zone does to ${names}, because the operator's own settings decide where the pods run; pass them with ${command}`,
    ),
    ...together(
      'unknown-product',
      quorumLike,
      (names) =>
        `${names}, whose ${quorumLike.length === 1 ? 'product' : 'products'} dsys doesn't recognize; say how many members must be up with the annotation \`dsys-quorum\``,
    ),
    ...together(
      'unknown-quorum',
      others.filter(({ cluster }) => cluster.members.length > 1),
      (names) => `whether one pod is enough for ${names}; dsys only looked for the loss of all pods at once`,
    ),
    ...[...Map.groupBy(singles, ({ service }) => service.workloads[0]?.kind.replace('Node', 'Pod'))].flatMap(([kind, same]) =>
      together(
        `single-pod ${kind}`,
        same,
        (names) =>
          `whether you can do without ${kind} ${names}, ${same.length === 1 ? 'which' : 'each of which'} stops when its only pod is lost`,
      ),
    ),
    ...[...Map.groupBy(unchecked, ({ kind }) => kind)].map(([kind, same]) => {
      const names = same.map(({ name }) => name);
      const values = same
        .filter(({ get }) => get('spec', 'values') !== undefined)
        .slice(0, 3)
        .map(valuesClause);
      const advice =
        kind === 'HelmRelease'
          ? `${values.length > 0 ? ` (${values.join('; ')})` : ''}; pass its objects with \`helm get manifest NAME | dsys audit -\``
          : '';
      const text = `whether ${kind} ${listed(names)} ${same.length === 1 ? 'survives' : 'survive'} a failure${advice}`;
      return uncheckedAt(same[0]?.at('metadata', 'name') as Span, clause(`unread-kind ${kind}`, names, text));
    }),
  ];
}
