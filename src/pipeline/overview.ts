import { unplannedFaults } from '../analysis/views/datasheet/unplanned-faults.ts';
import { buildOverview } from '../analysis/views/overview/index.ts';
import type { StatedGoal } from '../analysis/views/overview/stated-goals.ts';
import type { SystemOverview } from '../analysis/views/overview/system-overview.ts';
import { assumptionsOf, productAssumptions } from '../analysis/views/summary/assumptions.ts';
import { contains, sameSpan } from '../base/source.ts';
import { formatSpacedTime } from '../base/units.ts';
import type { Finding } from '../findings/finding.ts';
import { distinct, type Statement } from '../findings/statement.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import { isOfSibling } from './alternative-findings.ts';
import type { CheckedSystem, CheckReport } from './api.ts';
import { type CheckOptions, checkSystem, reportOf } from './check.ts';
import { isOfOtherSystem } from './copies/owners.ts';
import { showFindings } from './copies/shown-findings.ts';
import { overviewsOf } from './services.ts';
import { keyOf, systemSummary } from './summary.ts';

export type { SystemOverview };

export interface OverviewOptions {
  /** A factor on the work limits of searches. The default of 1 is fast enough for the editor. */
  readonly effort?: number | undefined;
  /** How many services or deployments get their yearly downtime, which is the slowest part. The default is 3. */
  readonly mostDowntimes?: number | undefined;
  /** Leaves out the figures and curves of the network. */
  readonly skipsTopology?: boolean;
}

/** The overview of one system of a checked file. */
export function systemOverview(report: CheckReport, checked: CheckedSystem, options: OverviewOptions = {}): SystemOverview {
  const { code, system, services } = checked;
  const findings = withAcceptedMarked(report, checked);
  const own = new Set(findings.map(keyOf));
  // Errors anywhere outside of other systems keep this one from being checked.
  const others = report.systems.filter((other) => !sameSpan(other.code.span, code.span)).map((other) => other.code.span);
  const concerns = ({ span }: Finding): boolean =>
    system === null ? !others.some((other) => contains(other, span)) : [code, ...code.protocols].some((each) => contains(each.span, span));
  const reported = report.findings.filter(
    (finding) =>
      (own.has(keyOf(finding)) && !isOfOtherSystem(code, finding)) || (concerns(finding) && !isOfSibling(report, checked, finding)),
  );
  const statements = distinct([...systemSummary(report, checked, { scenarios: 'apart' }), ...behindTable(checked, reported)]);
  const { effort = 1, mostDowntimes = 3, skipsTopology } = options;
  const goals = listStatedGoals(checked, statements);
  const shown = showFindings({ systems: [checked], findings: reported });
  return buildOverview({ code, system, findings, services, reported: shown, statements, goals, effort, mostDowntimes, skipsTopology });
}

/** Those in doubt come first, and then those that have a picture. */
function listStatedGoals({ claims = [], estimates = [], services }: CheckedSystem, statements: readonly Statement[]): StatedGoal[] {
  const goals = statements.flatMap((statement): StatedGoal | [] => {
    const { kind, text, service } = statement;
    const estimate = estimates.find((each) => each.text === text);
    const { doubt, explanation, help } = estimate ?? {};
    const isStated = estimate || claims.includes(text) || services.some(({ name, statesGoals }) => statesGoals && name === service);
    return isStated && (kind === 'holds' || (kind === 'not-checked' && doubt)) ? { statement, doubt, explanation, help } : [];
  });
  return goals.sort((a, b) => Number(!a.doubt) - Number(!b.doubt) || Number(!a.explanation) - Number(!b.explanation));
}

/** What the table rests on even beside an error, and the failures that nobody has asked about. */
function behindTable({ code, system }: CheckedSystem, reported: readonly Finding[]): Statement[] {
  if (system === null) return [];
  const unplanned = unplannedFaults(system);
  // An overview lists no notes, but its table lacks these parts of the data files.
  const unread = reported.filter((finding) => finding.code === 'DS1284');
  const texts = [
    ...assumptionsOf(system).map(({ text, isSpecific }) => ({ text, isDetail: !isSpecific })),
    ...unread.map(({ message, expected }) => ({ text: message, isDetail: expected !== undefined })),
    ...(unplanned ? [{ text: unplanned }] : []),
  ];
  return [...texts, ...productAssumptions(system)].map((each) => ({ ...each, kind: 'assumed', subject: code.name, span: code.nameSpan }));
}

/** The findings of a system. Those that a comment or `dsys.json` accepts are marked like those that the system itself expects. */
export function withAcceptedMarked(report: CheckReport, { code, findings }: CheckedSystem): Finding[] {
  const accepted = [...report.findings.filter(({ expected }) => expected), ...report.lowered.map(({ finding }) => finding)];
  const keys = new Set(accepted.filter((finding) => !isOfOtherSystem(code, finding)).map(keyOf));
  return findings.map((finding) =>
    !finding.expected && keys.has(keyOf(finding)) ? { ...finding, expected: {}, severity: 'information' } : finding,
  );
}

/** Like `systemOverview`. If the headline is a missed availability goal, its advice is the change that saves the most downtime. */
export function advisedOverview(report: CheckReport, checked: CheckedSystem, options: CheckOptions): SystemOverview {
  return withBestSaving(systemOverview(report, checked, options), checked.code, options);
}

/** This can take seconds. */
export function withBestSaving(overview: SystemOverview, code: SystemCode, options: CheckOptions): SystemOverview {
  const { headline } = overview;
  if (headline.code !== 'DS3903' || headline.fix !== null) return overview;
  const [service] = overviewsOf(code, options, 2, 1);
  const best = headline.row === `service:${service?.name}` ? service?.downtime?.fixes[0] : undefined;
  if (best === undefined || !service?.downtime?.hasSufficientFix) return overview;
  return { ...overview, headline: { ...headline, help: `${best.title}. That saves ${formatSpacedTime(best.time)} a year.` } };
}

/** Checks a system without language errors, such as one that an audit has built, and returns its overview. */
export function overviewOfCode(code: SystemCode, options: CheckOptions & OverviewOptions = {}): SystemOverview {
  const checked = checkSystem(code, options);
  return systemOverview(reportOf(code.span.uri, '', [], [checked], options.severities), checked, options);
}
