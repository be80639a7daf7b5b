import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { withAsides } from '../../../findings/finding.ts';
import type { GoalOwner, Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Harm } from '../../engine/index.ts';
import type { FixTrials } from '../../fixes/fixes.ts';
import { helpWith } from '../../fixes/fixes.ts';
import { harmFinding } from '../../harms/harm-finding.ts';
import { harmReplay } from '../../replay/replays.ts';
import type { CheckFindings } from '../../scorecard/check-findings.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { Violations } from '../requirements/remedies.ts';
import { breachReport, disruptionFinding, type StopReport, violationReport } from './findings.ts';
import { markInsufficient, survivalFixes } from './remedies.ts';
import { sequenceFinding } from './sequence-findings.ts';
import { captionFixes } from './words.ts';

interface ServiceStop {
  readonly service: Service;
  readonly model: FaultModel | null;
  readonly stop: StopReport;
}

/** Collects the stops of all services, and links those with one cause. */
export class Stops {
  /** By service and cause. */
  private readonly stops = new Map<string, ServiceStop>();
  /** By service and fault model. */
  private readonly firsts = new Map<string, StopReport>();
  /** For each cause that a fix may remove, the stop that is nearest to it. */
  private readonly nearest = new Map<string | undefined, ServiceStop>();

  constructor(private readonly report: CheckFindings) {}

  /** @param described the report of a harm that another kind of goal has worded. */
  explain({ card, remarks }: Sheet, service: Service, model: FaultModel | null, harm: Harm, described?: StopReport): void {
    const replay = harmReplay(card.engine, service.index, model, harm);
    if (harm.cause.kind === 'disruption') {
      remarks.findings.push({ ...disruptionFinding(card.engine, service, harm.cause.disruption, harm.cause.breach), replay });
      return;
    }
    const found = described ?? this.describe(service, model, harm);
    // What happens without faults is the same under every fault model.
    const { stop } = getOrInsert(this.stops, `${service.index} ${found.finding.sharedCause} ${harm.outcomes}`, () => {
      const added = { service, model, stop: { ...found, finding: { ...found.finding, replay } } };
      remarks.findings.push(added.stop.finding);
      for (const other of found.related) this.report.share(other, found.finding);
      this.askForFixes(added);
      return added;
    });
    getOrInsert(this.firsts, `${service.index} ${model?.name}`, () => stop);
  }

  /** The report of a stop that doesn't end by itself. */
  find(service: GoalOwner, model: FaultModel | null): StopReport | undefined {
    return this.firsts.get(`${service.index} ${model?.name}`);
  }

  /** Reports a missed goal as an aside of the stop that causes it. If the stop is accepted, the goal keeps its own finding. */
  addConsequence(service: GoalOwner, model: FaultModel | null, missed: Finding): void {
    const { report } = this;
    const cause = this.find(service, model)?.finding;
    if (!cause || report.isAccepted(cause)) return;
    const { explanation, sharedCause } = withAsides(report.current(cause), missed.explanation?.facts.slice(-1) ?? []);
    report.amend(cause, { explanation });
    report.amend(missed, { sharedCause: sharedCause as string, sharedRank: -2 });
  }

  describe(service: Service, model: FaultModel | null, harm: Harm): StopReport {
    const { card, findings } = this.report;
    const { engine } = card;
    const { cause } = harm;
    if (cause.kind === 'needs') return breachReport(engine, service, model, cause.breach, findings);
    if (cause.kind === 'requirement') return violationReport(engine, service, cause, findings);
    const isSequence = cause.kind === 'sequence' && model !== null;
    const finding = isSequence ? sequenceFinding(engine, service, model, cause.sequence) : harmFinding(engine, service.index, model, harm);
    return { finding, related: [], nodes: [] };
  }

  private askForFixes(added: ServiceStop): void {
    const { report, nearest } = this;
    const { finding, nodes, course, helpedBy } = added.stop;
    // Without an earlier remedy, the help of the cause stays as it is.
    if (helpedBy && report.remedies.length > 0) {
      report.remedies.push(() => {
        const { help = finding.help, acceptedHelp } = report.current(helpedBy);
        report.amend(finding, { help, acceptedHelp });
      });
    }
    if (report.isAccepted(finding) || (nodes.length === 0 && !course)) return;
    if (nearest.size === 0) report.remedies.push((trials) => this.addFixes(trials.withBudget('stops')));
    const { sharedCause, sharedRank = 0 } = finding;
    if (sharedRank < (nearest.get(sharedCause)?.stop.finding.sharedRank ?? Infinity)) nearest.set(sharedCause, added);
  }

  /** Looks for fixes once for each root cause. Those of a deployment with the same cause will do if none makes the service survive. */
  private addFixes(trials: FixTrials): void {
    const { report } = this;
    const isDeferred = trials.defers(this.nearest.size);
    const byCause = Map.groupBy([...this.stops.values()], ({ stop }) => stop.finding.sharedCause);
    for (const [cause, { service, model, stop }] of this.nearest) {
      const related = stop.related.map((each) => (isDeferred ? report.current(each) : report.use(Violations).withFixes(each, trials)));
      const found = isDeferred ? null : survivalFixes(trials, service.index, model, { ...stop, related });
      const fixes = found?.fixes ?? related.find((other) => other.fixes?.length)?.fixes ?? [];
      const help = found === null || found.isEnough || stop.course ? helpWith(fixes) : { help: notEnough(service) };
      const victims = byCause.get(cause) ?? [];
      for (const { finding, keepsHelp, unfixed } of victims.map((each) => each.stop)) {
        if (fixes.length > 0)
          report.amend(finding, { fixes: captionFixes(fixes, stop.finding, finding), ...(keepsHelp ? { help: finding.help } : help) });
        else if (unfixed && trials.isComplete) report.amend(finding, unfixed);
      }
      if (!stop.course) this.markForTopVictim(trials, victims, service, fixes);
    }
  }

  /** Reports show the victim with the highest rank, which may need more than the service that the fixes are for. */
  private markForTopVictim(trials: FixTrials, victims: readonly ServiceStop[], saved: Service, fixes: readonly Fix[]): void {
    const [top] = victims.toSorted((a, b) => (b.stop.finding.sharedRank ?? 0) - (a.stop.finding.sharedRank ?? 0));
    if (!top || top.service === saved || fixes.length === 0) return;
    this.report.amend(top.stop.finding, { fixes: markInsufficient(trials, top.service.index, top.model, fixes) });
  }
}

function notEnough({ name }: Service): string {
  return `The fix removes this cause, but isn't enough for all goals of \`${name}\`; \`dsys check --fix\` tries several changes together.`;
}
