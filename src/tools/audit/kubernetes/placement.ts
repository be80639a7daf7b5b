import { counted, listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { copiesOf, withRacks } from '../catalogue.ts';
import type { Proviso } from '../cluster.ts';
import { anyOf, exactly, indicesOf, type Judge, type Loss, type Verdict } from '../judge.ts';
import type { PlaceKind } from '../places.ts';
import type { Cluster } from '../reader.ts';
import { consequence, isCertain, neededText, numbersOf, stoppedText } from '../words.ts';
import { labelsOf } from './documents.ts';
import { sizeOf } from './drains.ts';
import { isSelectable, unknownKeys } from './selector.ts';
import type { Service } from './services.ts';
import { antiAffinityOf, constraintsOf, type DomainKind, isBinding, isPerRevision, kinds, type Scheduler, termCounts } from './spread.ts';
import { dig, wholeOf } from './values.ts';
import type { Workload } from './workloads.ts';

/* Checks the worst placement of a service's members that the scheduling rules allow. */

const machineKey = 'kubernetes.io/hostname';

export class Placement {
  private readonly cluster: Cluster;

  constructor(
    private readonly service: Service,
    private readonly scheduler: Scheduler,
    private readonly judge: Judge,
  ) {
    this.cluster = service.cluster;
  }

  /** The condition on the cluster under which the service survives the loss of any one. Null if it may not. */
  survives(lost: PlaceKind): Proviso | null {
    const size = this.cluster.members.length;
    const isSafe = (kind: DomainKind, places: number): boolean =>
      this.scheduler
        .colocated(this.service, lost, { kind, places })
        .every((loss) => !this.lose(loss, lost === 'zone' ? places : null).stops);
    const spread = kinds
      .slice(kinds.indexOf(lost))
      .filter((kind) => this.service.workloads.some((each) => this.scheduler.isSpreadOver(each, kind)));
    if (spread.length === 0) return isSafe(lost, size) ? 'always' : null;
    const conditions = spread.flatMap((kind) => {
      let needed = size + 1;
      while (needed > 1 && isSafe(kind, needed - 1)) needed = this.cluster.product === null ? 1 : needed - 1;
      return needed > size ? [] : [{ kind, least: needed }];
    });
    return conditions.some(({ least }) => least === 1) ? 'always' : (conditions[0] ?? null);
  }

  /** The verdict if the lost members are those of one among `zones` zones, over which a zone-aware product spreads its copies. */
  private lose(loss: Loss, zones: number | null, isAware: boolean = this.service.isZoneAware): Verdict {
    const { cluster, judge } = this;
    const count = sizeOf(loss);
    if (zones === null || zones < 2 || !isAware || count >= cluster.members.length) return judge.lose(cluster, loss);
    // More zones than this make no difference to any usual number of copies.
    const others = Math.min(zones, 7) - 1;
    const aware = withRacks(
      cluster,
      indicesOf(cluster).map((index) => (index < count ? 'lost' : String(index % others))),
    );
    return judge.lose(aware, exactly(indicesOf(cluster).slice(0, count)));
  }

  /** Reports a sharded product that ignores the zones over which its pods are spread, so that each pod would need a zone of its own. */
  withoutRacks(): readonly Finding[] {
    const { cluster, judge, service } = this;
    const members = cluster.members.length;
    const isAware = service.isZoneAware || cluster.members.some(({ rack }) => rack !== undefined);
    if (isAware || members <= Math.max(3, copiesOf(cluster)) || judge.tolerance(cluster) > 1) return [];
    const verdict = judge.lose(cluster, anyOf(2, cluster));
    const isKafka = cluster.product === 'Kafka';
    const told = cluster.help?.racks;
    return [
      {
        code: 'DS6001',
        severity: 'warning',
        span: cluster.at,
        trigger: 'zone',
        message: `Losing one zone can stop ${stoppedText(cluster, verdict)}: ${isKafka ? 'without `broker.rack`' : "unless it knows its members' zones"}, several or all copies of ${isKafka ? 'a partition' : 'the same data'} may be in one zone.`,
        ...consequence(cluster, verdict),
        ...(told && { help: told }),
        numbers: { members, copies: copiesOf(cluster) },
      },
    ];
  }

  /** Reports pods that can't start, because their rules leave them no place. */
  unschedulable(): readonly Finding[] {
    const { cluster, judge, scheduler } = this;
    return this.service.workloads.flatMap((workload): readonly Finding[] => {
      const kind = (['machine', 'zone', 'region'] as const).find((each) => scheduler.capacity(workload, each) < workload.replicas);
      if (!kind) return [];
      const waiting = workload.replicas - scheduler.capacity(workload, kind);
      const verdict = judge.lose(cluster, anyOf(waiting + 1, cluster));
      const places = [...(scheduler.boundTo(workload, kind) ?? [])];
      const room =
        places.length === 0
          ? `no ${kind} meets all its rules`
          : `its rules leave room for only ${workload.replicas - waiting} in ${listed(places)}`;
      const effect = !verdict.stops
        ? ''
        : judge.lose(cluster, anyOf(waiting, cluster)).stops
          ? `, which stops ${stoppedText(cluster, verdict)}`
          : `, so the next failure stops ${stoppedText(cluster, verdict)}`;
      return [
        {
          code: 'DS6001',
          severity: verdict.stops && cluster.product !== null ? 'error' : 'warning',
          span: workload.countAt,
          trigger: 'scheduling',
          message: `${waiting} of the ${counted(workload.replicas, 'pod')} of \`${workload.name}\` can never start${effect}: ${room}.`,
          ...(verdict.stops && consequence(cluster, verdict)),
          help: `Allow more ${kind}s, or spread the pods with \`topologySpreadConstraints\` that allow several in one ${kind}.`,
          numbers: { members: cluster.members.length, down: waiting },
        },
      ];
    });
  }

  /** Reports pods that are restricted to so few machines or zones that one of them must hold too many. */
  bound(kind: PlaceKind): readonly Finding[] {
    const { cluster, judge, scheduler } = this;
    const { workloads, slots } = this.service;
    const members = cluster.members.length;
    const membersOf = (chosen: readonly Workload[]): readonly number[] => chosen.flatMap((workload) => slots.get(workload) ?? []);
    const report = (lost: string, where: string, loss: Loss, verdict: Verdict, help: string): readonly Finding[] => {
      const isSure = isCertain(cluster, verdict) || sizeOf(loss) === members;
      return [
        {
          code: 'DS6001',
          severity: isSure && cluster.product !== null ? 'error' : 'warning',
          span: cluster.at,
          trigger: kind,
          message: `Losing ${lost} ${isSure ? 'stops' : 'can stop'} ${stoppedText(cluster, verdict)}: ${where}, and ${neededText(cluster, verdict, judge)}.`,
          ...consequence(cluster, verdict),
          help,
          numbers: { members, lost: sizeOf(loss), needs: numbersOf(cluster, verdict, judge).needs },
        },
      ];
    };
    const bounds = workloads.map((workload) => scheduler.boundTo(workload, kind));
    const names = [...new Set(bounds.flatMap((each) => [...(each ?? [])]))].sort();
    const zones = kind === 'zone' && !bounds.includes(null) ? names.length : null;
    const isByVolumes = workloads.some((workload) => scheduler.volumesIn(workload, kind) !== null);
    const isNamed = kind === 'machine' && workloads.some(({ specs }) => specs[0]?.get('nodeName'));
    const help = isNamed
      ? 'Remove `nodeName`.'
      : `Let ${isByVolumes ? 'the StorageClass and the node affinity' : '`nodeSelector` and `nodeAffinity`'} choose at least 3 ${kind}s.`;
    // With enough zones, the product only has to be told about them.
    const helpFor = (loss: Loss): string => (this.lose(loss, zones, true).stops ? help : (cluster.help?.racks ?? help));
    for (const name of names) {
      const loss = exactly(membersOf(workloads.filter((_, at) => bounds[at]?.size === 1 && bounds[at].has(name))));
      const verdict = this.lose(loss, zones);
      const who = sizeOf(loss) === members ? 'its pods' : `${sizeOf(loss)} of its ${members} members`;
      const where = `${who} may only ${isByVolumes ? 'have their volumes' : 'run'} there`;
      if (sizeOf(loss) > 0 && verdict.stops) return report(`${kind} \`${name}\``, where, loss, verdict, helpFor(loss));
    }
    if (!bounds.includes(null) && bounds.some((each) => (each?.size ?? 0) > 1)) {
      const loss = anyOf(Math.ceil(members / names.length), cluster);
      const verdict = this.lose(loss, zones);
      const where = `its pods may only run in ${listed(names)}, so one of these holds at least ${sizeOf(loss)} of its ${members} members`;
      if (verdict.stops) return report(`one ${kind}`, where, loss, verdict, helpFor(loss));
    }
    for (const workload of workloads.filter((each) => scheduler.isGathered(each, kind))) {
      const loss = exactly(membersOf([workload]));
      const verdict = judge.lose(cluster, loss);
      const where = `a required \`podAffinity\` keeps all pods of \`${workload.name}\` together`;
      if (verdict.stops) return report(`one ${kind}`, where, loss, verdict, 'Use `podAntiAffinity` to keep them apart.');
    }
    return kind === 'zone' ? this.racks() : [];
  }

  /** Reports racks that are too few, or that aren't in different zones. */
  private racks(): readonly Finding[] {
    const { cluster, judge, scheduler } = this;
    const racks = Map.groupBy(indicesOf(cluster), (index) => cluster.members[index]?.rack);
    if (racks.size < 2 || cluster.product === null) return [];
    const common = {
      code: 'DS6001',
      severity: 'warning',
      span: cluster.at,
      numbers: { members: cluster.members.length, racks: racks.size },
    } as const;
    const fatal = [...racks.values()].map((own) => judge.lose(cluster, exactly(own))).find(({ stops }) => stops);
    if (fatal) {
      const message = `Losing one rack can stop ${stoppedText(cluster, fatal)}: it has only ${racks.size} racks, and ${neededText(cluster, fatal, judge)}.`;
      return [{ ...common, trigger: 'rack', message, ...consequence(cluster, fatal), help: 'Use 3 racks in 3 zones.' }];
    }
    const free = this.service.workloads.filter((workload) => scheduler.boundTo(workload, 'zone') === null);
    if (free.length === 0 || this.survives('zone') !== null) return [];
    const verdict = judge.lose(cluster, exactly(indicesOf(cluster)));
    const message = `Losing one zone can stop ${stoppedText(cluster, verdict)}: it spreads its copies over ${racks.size} sets of pods, but nothing binds ${listed(free.map(({ name }) => name))} to a zone.`;
    const help = 'Give each set a `nodeSelector` with its own `topology.kubernetes.io/zone`.';
    return [{ ...common, trigger: 'zone', message, ...consequence(cluster, verdict), help }];
  }

  /** Reports members that may share a machine that the service can't afford to lose, because no hard rule separates them. */
  sharedMachine(): readonly Finding[] {
    const { cluster, judge, scheduler, service } = this;
    const members = cluster.members.length;
    const worstOf = (each: Service): Loss => {
      const byKind = kinds.map(
        (kind) => scheduler.colocated(each, 'machine', { kind, places: members }).toSorted((a, b) => sizeOf(b) - sizeOf(a))[0] ?? [],
      );
      return byKind.reduce((least, loss) => (sizeOf(loss) < sizeOf(least) ? loss : least));
    };
    if (this.survives('machine') !== null) return [];
    const loss = worstOf(service);
    const together = sizeOf(loss);
    if (together < 2) return [];
    const loose = service.workloads.find((workload) => sizeOf(worstOf({ ...service, workloads: [workload] })) > 1);
    const who = together < members ? `${together} of its ${members}` : members === 2 ? 'both of its' : `all ${members} of its`;
    const [key] = loose ? scheduler.unprovenKeysOf(loose) : [];
    const reason = key
      ? `its anti-affinity has no effect on machines without the label \`${key}\``
      : loose
        ? whyLoose(loose)
        : `nothing keeps ${listed(service.workloads.map(({ name }) => name))} apart from each other`;
    return [
      {
        code: 'DS6003',
        severity: 'warning',
        span: cluster.at,
        message: `One machine can take down \`${cluster.name}\`: ${who} members may run on it, because ${reason}.`,
        ...consequence(cluster, judge.lose(cluster, loss)),
        ...(key && { notes: [`If every machine has that label, add the annotation \`dsys-accept: "setting ${key}: REASON"\`.`] }),
        why: 'When machines are scarce, as during an upgrade, the scheduler puts pods on any machine that the rules allow.',
        ...(loose
          ? spreadFix(loose, judge.tolerance(cluster))
          : { help: 'Give their pods a common label, and select it in the anti-affinity or spread rules.' }),
        source: "Kubernetes' documentation, Pod Topology Spread Constraints",
        numbers: { members, together },
      },
    ];
  }
}

/** A hard topology spread constraint whose `maxSkew` is greater than 1. */
function skewed(workload: Workload): ReturnType<typeof constraintsOf>[number] | undefined {
  return constraintsOf(workload).find((each) => isBinding(each) && (wholeOf(each.get('maxSkew')) ?? 1) > 1);
}

function whyLoose(workload: Workload): string {
  if (workload.exclusiveClaim) return `they share the claim \`${workload.exclusiveClaim}\``;
  const hard = constraintsOf(workload).filter(isBinding);
  const terms = antiAffinityOf(workload, 'required');
  if ([...terms, ...hard.map((each) => each.get())].some((term) => isPerRevision(term, workload)))
    return 'with `matchLabelKeys`, an updated pod ignores the old ones';
  if (skewed(workload)) return `\`maxSkew\` is ${wholeOf(skewed(workload)?.get('maxSkew'))}`;
  const [unknown] = [...terms, ...hard.map((each) => each.get())].flatMap((term) =>
    unknownKeys(dig(term, 'labelSelector'), workload.labels),
  );
  if (workload.operated && unknown) return `its placement rule selects the label \`${unknown}\`, which these pods aren't known to have`;
  const selectsOwn = (term: unknown): boolean => termCounts(term, workload, workload);
  if (hard.length > 0)
    return hard.some((each) => selectsOwn(each.get()))
      ? 'its `topologySpreadConstraints` allow that if they also count other pods, or if there are too few machines or zones'
      : "the `labelSelector` of its `topologySpreadConstraints` doesn't match these pods";
  if (terms.length > 0) return 'its required `podAntiAffinity` only selects other pods, or another namespace';
  const soft = [
    ...antiAffinityOf(workload, 'preferred').map((term) => dig(term, 'podAffinityTerm')),
    ...constraintsOf(workload).map((each) => each.get()),
  ];
  if (soft.length > 0 && !soft.some(selectsOwn))
    return "the rule that should keep them apart is only a preference, and doesn't select these pods";
  return soft.length > 0
    ? 'the rule that keeps them apart is only preferred, not required'
    : workload.operated
      ? "its operator doesn't keep them apart by default"
      : 'nothing keeps them apart';
}

/** Offers an edit where one is safe, such as in a block-style pod spec without constraints, and a help text otherwise. */
function spreadFix(workload: Workload, tolerance: number): Pick<Finding, 'fixes' | 'help'> {
  const { resource, labels, specs, operated } = workload;
  const constraints = constraintsOf(workload);
  if (workload.exclusiveClaim)
    return {
      help: `Only one machine can mount the claim \`${workload.exclusiveClaim}\`. Move its data to \`ReadWriteMany\` or object storage before you spread the pods.`,
    };
  if (operated?.apartHelp) return { help: operated.apartHelp };
  const terms = [...antiAffinityOf(workload, 'required'), ...constraints.map((each) => each.get())];
  if (terms.some((term) => isPerRevision(term, workload))) return { help: 'Remove `matchLabelKeys`.' };
  const skew = skewed(workload);
  if (skew) return { fixes: [{ title: 'Set `maxSkew` to 1', edits: [{ span: skew.at('maxSkew'), text: '1' }], preferred: true }] };
  const place = operated || resource.kind === 'Pod' ? null : specs[0]?.inside();
  const chosen = Object.entries(labelsOf(resource.get('spec', 'selector', 'matchLabels') ?? labels));
  if (
    !place ||
    specs[0]?.get('topologySpreadConstraints') !== undefined ||
    chosen.length === 0 ||
    !chosen.every(([, value]) => isSelectable(value))
  ) {
    const where = operated?.antiAffinityPath ? `, at \`${operated.antiAffinityPath}\`` : '';
    return {
      help: `Add a required \`podAntiAffinity\` with \`topologyKey: ${machineKey}\` that selects these pods${where}. A pod without a machine of its own then stays Pending.`,
    };
  }
  // No machine may hold more members than the service can lose.
  const machines = Math.max(Math.min(3, workload.replicas), Math.ceil(workload.replicas / Math.max(1, tolerance)));
  const title = `Spread them over at least ${machines} machines (with fewer, some pods stay Pending)`;
  const lines = [
    'topologySpreadConstraints:',
    '- maxSkew: 1',
    `  minDomains: ${machines}`,
    `  topologyKey: ${machineKey}`,
    '  whenUnsatisfiable: DoNotSchedule',
    '  labelSelector:',
    '    matchLabels:',
    ...chosen.map(([key, value]) => `      ${/^[\w./-]+$/.test(key) ? key : JSON.stringify(key)}: ${JSON.stringify(value)}`),
    '',
  ];
  return { fixes: [{ title, edits: [{ span: place.span, text: lines.join(`\n${place.indent}`) }] }] };
}
