import type { Finding } from '../../../base/finding.ts';
import { type GapId, type GapName, gapId } from '../../../base/gap-names.ts';
import { formatDuration, listed } from '../../../base/units.ts';
import { Cancelled, OutOfWork } from '../../../base/work.ts';
import type { Goal, Service } from '../../../language/model/service.ts';
import { goalUnder } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { acceptanceOfFinding } from '../../assess/accept.ts';
import type { Assessment, Gap, Harm, TemporaryStop } from '../../assess/assessment.ts';
import { isWorkLimit, type Recovery, staysUp } from '../../assess/assessment.ts';
import { modelsOf } from '../../assess/faults.ts';
import { acceptsOutagesOf, externalFailures } from '../../assess/needs/external-failures.ts';
import { componentOf } from '../../assess/needs/service-graph.ts';
import type { Survivals } from '../../assess/needs/survival.ts';
import { failuresIn } from '../../assess/needs/what-if.ts';
import { judgedByGoals } from '../../assess/recovery/scope.ts';
import { CutSetSearch } from '../../services/cut-sets.ts';
import { withLeaderNeeds } from '../../services/graph.ts';
import { coldStartOf } from '../../services/what-if.ts';
import { timeText } from '../../wording/recovery-words.ts';
import { acceptHead } from '../accept-lines.ts';
import { serviceDoubt, unknownPauseReason } from '../gap-words.ts';
import { harmFinding } from '../harm-words.ts';
import { longerFailover } from '../temporary-stops.ts';
import { AvailabilityGoals } from './availability-goal.ts';
import { checkDependencies } from './dependency-findings.ts';
import { DowntimeExceptions } from './downtime-exceptions.ts';
import { DowntimeGoals, switchVerdict } from './downtime-goal.ts';
import { downtimeFinding } from './goal-findings.ts';
import { PartitionGoals } from './partition-goals.ts';
import { goalGapText, goalReport, isGoalHarm, recoveryRow } from './recovery-findings.ts';
import { coldStartFinding, strandedFinding, strandedInTurnFinding } from './restart-findings.ts';
import { sequenceFinding } from './sequence-findings.ts';
import { survivalFixes } from './service-fixes.ts';
import { bypassedBy, reportGoalAssumptions, reportServiceGaps } from './service-gaps.ts';
import { type Case, ServiceReport, type ServicesUnderCheck } from './service-report.ts';
import { allHold, claimOf, type ServiceVerdict, type Verdict } from './service-verdict.ts';
import { breachPhrase, breachReport, disruptionFinding, type StopReport, violationReport } from './stop-findings.ts';

export interface ServiceResults {
  /** The given findings, followed by those about services. Findings with one root cause have the same `sharedCause`. */
  readonly findings: readonly Finding[];
  readonly services: readonly ServiceVerdict[];
}

/**
 * Checks every service under every fault model, against its goals, and for cycles that keep it from restarting.
 * @param others the findings about deployments, which a finding about a service can take the place of.
 */
export function checkServices(checked: ServicesUnderCheck, others: readonly Finding[]): ServiceResults {
  const { services, dependencies, zones } = checked.system;
  if (services.length + dependencies.length > 0 || zones.some(({ fault }) => fault)) {
    try {
      return new ServiceCheck(checked, others).run();
    } catch (error) {
      if (error instanceof OutOfWork) checked.notChecked(gapId('work-limit', ['services']), `the services: ${error.reason}`);
      else if (!(error instanceof Cancelled)) throw error;
    }
  }
  return { findings: others, services: [] };
}

interface ServiceStop {
  readonly service: Service;
  readonly model: FaultModel | null;
  readonly stop: StopReport;
}

class ServiceCheck {
  private readonly survivals: Survivals;
  private readonly goals: DowntimeGoals;
  private readonly exceptions: DowntimeExceptions;
  private readonly partitionGoals: PartitionGoals;
  private readonly availability: AvailabilityGoals;
  private readonly report: ServiceReport;
  private readonly cutSets: CutSetSearch;
  /** By service and cause. */
  private readonly stops = new Map<string, ServiceStop>();
  private readonly briefStops = new Map<Service, number>();

  constructor(
    private readonly checked: ServicesUnderCheck,
    private readonly others: readonly Finding[],
  ) {
    const { engine } = checked;
    this.survivals = engine.survivals;
    this.goals = new DowntimeGoals(engine.survivals, engine.sequences);
    this.exceptions = new DowntimeExceptions(engine);
    this.report = new ServiceReport(checked);
    this.partitionGoals = new PartitionGoals(checked, (finding) => this.report.findings.push(finding));
    this.availability = new AvailabilityGoals(checked, this.report, this.exceptions);
    this.cutSets = new CutSetSearch(this.survivals.graph);
  }

  run(): ServiceResults {
    const { checked } = this;
    const services = checked.system.services.flatMap((service) => (service.external === null ? [this.check(service)] : []));
    this.addFixes();
    const stopped: number[] = [];
    for (const deployment of checked.system.deployments) {
      const { findings, isStopped } = checkDependencies(checked, deployment);
      this.report.findings.push(...findings);
      if (isStopped) stopped.push(componentOf(checked.system, deployment));
    }
    this.report.flushGaps();
    reportServiceGaps(checked.system, this.survivals.graph, checked, stopped);
    if (services.some(({ availability }) => availability !== null)) checked.assumed('nodes and zones fail independently of each other');
    reportGoalAssumptions(checked.system, this.survivals.graph, [...this.availability.perfectDomains], checked);
    return { findings: [...this.others, ...this.report.findings].map((finding) => this.report.current(finding)), services };
  }

  private check(service: Service): ServiceVerdict {
    if (this.checked.shouldStop?.()) throw new Cancelled();
    const first = this.report.findings.length;
    const { system, engine } = this.checked;
    const all = modelsOf(system).map((model) => engine.assess(service.index, model));
    const isJudged = judgedByGoals(system).has(service.name) && this.survivals.outageOf({}).isUp(service.index);
    const cases = isJudged ? all.flatMap((each) => this.goalCase(service, each) ?? []) : all.map((each) => this.caseOf(service, each));
    const recovery = service.survives && all.map((each) => recoveryRow(engine.graph, each.faults as FaultModel, each.recovery as Recovery));
    const mayAddUp = cases.some(({ assessment }) => assessment.gaps.some(isAboutSequences));
    const comesBack = allHold([this.checkRestart(service, cases), !mayAddUp || 'undecided']);
    const faultModels = all.map((each) => ({
      name: each.faults?.name ?? null,
      survives: cases.find(({ assessment }) => assessment === each)?.survives ?? staysUp(each),
    }));
    const { availability: slo, downtime: rto } = service.goals;
    const availability = slo && this.availability.of(service, slo, cases);
    const inModels =
      rto && allHold([comesBack, ...cases.map((each) => (isJudged ? each.survives : this.checkDowntime(service, rto, each)))]);
    const recovers = rto && (inModels === true ? this.checkBeyondModels(service, rto, cases) : inModels);
    const risked = recovers ? this.exceptions.riskedStops(service.index) : [];
    for (const stops of risked)
      this.report.gap(
        service,
        gapId('downtime-risks', this.exceptions.riskyBehind(service.index, modelsOf(system))),
        (names) => `the downtime goal of ${names} during ${stops}, because dsys doesn't know how long they last`,
      );
    const downtime = rto && { goal: rto.limit, holds: allHold([recovers ?? true, risked.length === 0 || 'undecided']) };
    const servesCutOff = service.partitionGoals?.length ? this.partitionGoals.of(service) : null;
    const holds = allHold([
      servesCutOff ?? true,
      ...cases.map(({ survives }) => survives),
      comesBack,
      availability?.holds ?? true,
      downtime?.holds ?? true,
    ]);
    const briefStop = this.briefStops.get(service);
    const { index, name } = service;
    const exceptions = rto && recovers === true ? [...this.exceptions.externalOutages(index, rto.limit), ...risked] : null;
    const needed = externalFailures(this.survivals.graph).flatMap(({ external, stopped }) => (stopped.has(index) ? [external.name] : []));
    const survived = cases.flatMap(({ assessment }) => (staysUp(assessment) === true ? [assessment.faults] : []));
    const risky = this.exceptions.riskyBehind(index, survived);
    const caveats = { ...(needed.length > 0 && { externals: needed }), ...(risky.length > 0 && { risky }), ...(recovery && { recovery }) };
    const hasFigure = availability?.holds === true || recovers === true;
    const bypassed = hasFigure ? bypassedBy(this.survivals.graph, index) : [];
    const isTimed = recovers === true || recovery?.some(({ goal }) => goal && goal.rto !== null);
    const active = isTimed ? this.exceptions.instantChoices(index) : [];
    const claim = claimOf({ name, faultModels, availability, downtime, servesCutOff, ...caveats }, briefStop, exceptions, bypassed, active);
    const own = this.report.findings.slice(first);
    const worst = own.find(({ code, severity }) => code === 'DS3905' && severity === 'error') ?? own.find(isError) ?? own[0];
    const headline = worst?.message.replace(/\.$/, '') ?? claim ?? `It is unknown whether ${name} stays up`;
    const verdict = { service: index, name, holds, faultModels, availability, downtime, servesCutOff, claim, headline, ...caveats };
    return briefStop === undefined ? verdict : { ...verdict, briefStop };
  }

  /** Null unless a `survives` line of the service names the fault model. */
  private goalCase(service: Service, assessment: Assessment): Case | null {
    const { faults: model } = assessment;
    const goal = goalUnder(service, model?.name);
    if (goal === null) return null;
    const [stop = null] = assessment.problems.map((harm) => this.reportStop(service, model, harm));
    const { gaps, slowest } = assessment.recovery as Recovery;
    const [gap] = gaps;
    if (gaps.some(isWorkLimit)) this.checked.leaveOpen();
    if (gap)
      this.report.gap(
        service,
        gapUnder('recovery-goal', model),
        (names) => `the goals of ${names} for \`${goal.faultModel}\`: ${goalGapText(this.checked.engine, gap)}`,
      );
    if (stop !== null || gap) return { assessment, stop, survives: stop === null && 'undecided' };
    return { assessment, stop, survives: goal.rto === null || slowest.time > 0 || this.checkSwitches(service) };
  }

  /** A goal that would hold whatever its limit rests on nothing but instant switches. */
  private checkSwitches(service: Service): Verdict {
    const choices = this.exceptions.isUntimed(service.index) ? this.exceptions.instantChoices(service.index) : [];
    if (choices.length === 0) return true;
    const reason = `nothing says how long a switch among ${listed(choices, 3)} takes; write \`failover(…, after: …)\`, or \`serving(…)\` if all are active`;
    this.report.gap(service, gapId('downtime-switch'), (names) => `the downtime goal of ${names}: ${reason}`);
    return 'undecided';
  }

  /** What can still break a downtime goal that holds under every fault model. */
  private checkBeyondModels(service: Service, { limit }: Goal<number>, cases: readonly Case[]): Verdict {
    const isAccepted = ({ name }: Service): boolean => this.checked.code.acceptances.some((line) => acceptsOutagesOf(line, name));
    const slow = this.exceptions.slowExternals(service.index, limit).filter((each) => !isAccepted(each));
    for (const { name, external } of slow) {
      const length = external?.mttr ? `last ${timeText(external.mttr)} and so miss it` : 'have no `mttr`';
      const text = `during outages of \`${name}\`, which ${length}; to leave them out, write \`${acceptHead('stops', name)} because "…"\``;
      this.report.gap(service, gapId('downtime-externals', [name]), (names) => `the downtime goal of ${names} ${text}`);
    }
    const hasTimedStop = cases.some(({ assessment }) => assessment.stop ?? assessment.briefStop);
    return allHold([slow.length === 0 || 'undecided', hasTimedStop || this.checkSwitches(service)]);
  }

  private caseOf(service: Service, assessment: Assessment): Case {
    const { gaps, briefStop, stop, faults: model } = assessment;
    for (const gap of gaps) this.reportGap(service, model, gap, 'stop');
    if (briefStop !== null) this.reportBriefStop(service, briefStop);
    return { assessment, stop: stop && this.reportStop(service, model, stop), survives: staysUp(assessment) };
  }

  private reportStop(service: Service, model: FaultModel | null, harm: Harm): StopReport | null {
    if (harm.cause.kind === 'disruption') {
      this.report.findings.push(disruptionFinding(this.survivals, service, harm.cause.disruption, harm.cause.breach));
      return null;
    }
    const stop = this.stopReport(service, model, harm);
    // What happens without faults is the same under every fault model.
    const key = `${service.index} ${stop.finding.sharedCause} ${harm.outcomes}`;
    const known = this.stops.get(key);
    if (known !== undefined) return known.stop;
    this.report.findings.push(stop.finding);
    this.stops.set(key, { service, model, stop });
    for (const other of stop.related) this.report.share(other, stop.finding);
    return stop;
  }

  private stopReport(service: Service, model: FaultModel | null, harm: Harm): StopReport {
    const { survivals, others } = this;
    const { cause } = harm;
    if (model && isGoalHarm(harm)) return goalReport(this.checked.engine, service, model, harm, others);
    if (cause.kind === 'needs') return breachReport(survivals, service, model, cause.breach, others);
    if (cause.kind === 'requirement') return violationReport(survivals, service, cause, others);
    const finding =
      cause.kind === 'sequence' && model
        ? sequenceFinding(survivals, service, model, cause.sequence)
        : harmFinding(this.checked.engine, service.index, model, harm);
    return { finding, related: [], nodes: [] };
  }

  private reportBriefStop(service: Service, { disruption, breach }: TemporaryStop): void {
    const length = disruption.length ?? 0;
    this.briefStops.set(service, Math.max(length, this.briefStops.get(service) ?? 0));
    // An outage that exceeds the downtime goal is known to be intolerable, and the check of that goal reports it.
    if (length > (service.goals.downtime?.limit ?? length)) return;
    const stop = `\`${service.name}\` stops for up to ${formatDuration(length)} if ${breachPhrase(this.checked.system, breach, disruption.model)}`;
    this.checked.assumedHere(
      `you can tolerate short outages (${stop}${longerFailover(this.goals.boundsOfPauses()[service.index] ?? 0, length)})`,
    );
  }

  private reportGap(service: Service, model: FaultModel | null, gap: Gap, question: 'stop' | 'restart'): void {
    const doubt = serviceDoubt(this.checked.engine, model, gap, question);
    if (isWorkLimit(gap) || gap.kind === 'requirement') this.checked.leaveOpen();
    const name: GapName = isAboutSequences(gap) ? 'service-sequence' : `service-${question}`;
    if (doubt !== null) this.report.gap(service, gapUnder(name, model), (names) => `whether ${names} can ${doubt}`);
  }

  private checkRestart(service: Service, cases: readonly Case[]): Verdict {
    const { survivals } = this;
    if (coldStartOf(survivals.graph).comesBack(service.index) || !survivals.outageOf({}).isUp(service.index)) return true;
    const verdicts = cases.map(({ assessment, stop }): Verdict => {
      const { stranding, faults: model } = assessment;
      if (model === null || stranding === null) return true;
      if (stranding.kind === 'undecided') {
        this.reportGap(service, model, stranding.gap, 'restart');
        return 'undecided';
      }
      const finding =
        stranding.kind === 'needs'
          ? strandedFinding(survivals, service, model, stranding.breach)
          : strandedInTurnFinding(survivals, service, model, stranding.sequence);
      if (finding === null) return true;
      // The cycle is the worse news, so it leads the report of the stop that closes it.
      const cause = assessment.stop?.cause;
      const isSameStop =
        cause?.kind === 'needs'
          ? !survivals.outageOf(failuresIn(survivals.system, cause.breach.faults)).comesBack(service.index)
          : stranding.kind === 'sequence';
      this.report.findings.push({ ...finding, sharedRank: 1_000 + (finding.sharedRank ?? 0) });
      for (const other of isSameStop && stop ? [stop.finding, ...stop.related] : []) this.report.share(other, finding);
      return false;
    });
    if (verdicts.includes(false)) return false;
    const warning = coldStartFinding(survivals, this.cutSets, service);
    if (warning === null) {
      this.report.leaveOpen(
        service,
        gapId('service-restart'),
        (names) => `whether ${names} can start, because a \`starts_after\` line can never be met`,
      );
      return 'undecided';
    }
    this.report.findings.push(warning);
    return allHold(verdicts);
  }

  private checkDowntime(service: Service, goal: Goal<number>, under: Case): Verdict {
    const { faults: model, gaps } = under.assessment;
    // Nothing says when an overload ends.
    if (under.assessment.stop?.cause.kind === 'overloaded' || gaps.some(({ kind }) => kind === 'load')) return 'undecided';
    const mayBeStuck = (under.stop !== null || gaps.length > 0) && withLeaderNeeds(this.survivals.graph, service.index).length > 0;
    if (mayBeStuck || under.assessment.stop?.cause.kind === 'deception') {
      this.report.gap(
        service,
        gapUnder('downtime-goal', model),
        (names) => `the downtime goal of ${names} while members are up but can't work`,
      );
      return 'undecided';
    }
    const survival = this.survivals.of(service.index, model);
    const found = this.goals.of(service.index, goal.limit, model, survival);
    const verdict = found.kind === 'holds' ? switchVerdict(this.survivals.graph, under.assessment, goal.limit) : found;
    if (verdict.kind === 'holds') {
      if (under.stop !== null) this.checked.assumed('every failure that stops a service is repaired within its `mttr`');
      if (under.stop !== null || this.briefStops.has(service)) this.checked.assumed('no further failure prolongs an outage');
      const unknown = model && unknownPauseReason(this.checked.engine, service.index, model);
      // A scenario doesn't close this gap, because its expectation can be looser than the goal.
      if (unknown) this.report.gap(service, gapUnder('downtime-goal', model), (names) => `the downtime goal of ${names}: ${unknown}`);
      return (model !== null && !unknown && !gaps.some(({ kind }) => kind === 'unplaced')) || 'undecided';
    }
    if (verdict.kind === 'undecided') {
      if (
        survival.kind === 'undecided' ||
        gaps.some((gap) => gap.kind === 'waiting-restart' || (gap.kind === 'sequence' && isWorkLimit(gap)))
      )
        return 'undecided';
      this.report.leaveOpen(service, gapUnder('downtime-goal', model), (names) => `the downtime goal of ${names}: ${verdict.reason}`);
      return 'undecided';
    }
    const finding = downtimeFinding(this.survivals, service, goal, model, verdict);
    this.report.findings.push(finding);
    if (verdict.kind !== 'pause' && verdict.kind !== 'switch')
      this.report.followsFrom(under.stop, finding, `The outage also breaks its downtime goal of ${formatDuration(goal.limit)}.`);
    return false;
  }

  /** Looks for fixes once for each root cause. Those of a deployment with the same cause will do if none makes the service survive. */
  private addFixes(): void {
    const { code, system, trials } = this.checked;
    if (trials === undefined) return;
    const nearest = new Map<string | undefined, ServiceStop>();
    for (const each of this.stops.values()) {
      if (acceptanceOfFinding(code.acceptances, each.stop.finding).isAccepted) continue;
      const { sharedCause, sharedRank = 0 } = each.stop.finding;
      if ((each.stop.nodes.length > 0 || each.stop.course) && sharedRank < (nearest.get(sharedCause)?.stop.finding.sharedRank ?? Infinity))
        nearest.set(sharedCause, each);
    }
    const isDeferred = trials.defers(nearest.size);
    for (const [cause, { service, model, stop }] of nearest) {
      const found = isDeferred ? null : survivalFixes(code, system, trials, service.index, model, stop);
      const fixes = found?.fixes ?? stop.related.find((other) => other.fixes?.length)?.fixes ?? [];
      if (fixes.length === 0) continue;
      const titles = fixes.slice(0, 3).map(({ title }, at) => (at === 0 ? title : title.charAt(0).toLowerCase() + title.slice(1)));
      const reports = [...this.stops.values()].map((each) => each.stop);
      for (const { finding, keepsHelp } of reports.filter((each) => each.finding.sharedCause === cause)) {
        const rest = found === null || found.isEnough || stop.course ? '' : ` That isn't enough on its own to keep ${service.name} up.`;
        const help = keepsHelp ? finding.help : `${titles.join(', or ')}.${rest}`;
        this.report.amend(finding, { fixes, help });
      }
    }
  }
}

function gapUnder(name: GapName, model: FaultModel | null): GapId {
  return gapId(name, model ? [model.name] : []);
}

function isError({ severity }: Finding): boolean {
  return severity === 'error';
}

function isAboutSequences({ kind }: Gap): boolean {
  return kind === 'sequence' || kind === 'waiting-restart';
}
