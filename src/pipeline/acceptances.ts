import { acceptHead, reasonsOf } from '../analysis/harms/accept-lines.ts';
import { acceptsOutagesOf, externalFailures } from '../analysis/needs/external-failures.ts';
import { serviceGraphOf } from '../analysis/needs/service-graph.ts';
import { acceptanceOfFinding } from '../analysis/rules/accept.ts';
import { acceptanceOfRisk, risksOf } from '../analysis/views/summary/risks.ts';
import { listed } from '../base/units.ts';
import { ifDecided } from '../base/work.ts';
import type { Finding } from '../findings/finding.ts';
import { amendFinding, withAsides } from '../findings/finding.ts';
import { alwaysPhrase, isLoss, outcomes } from '../findings/outcomes.ts';
import type { RecoveryRow } from '../findings/recovery-row.ts';
import type { System } from '../language/model/system.ts';
import type { Acceptance, SystemCode } from '../language/model/system-code.ts';

/**
 * Applies a system's `accept` lines. A finding becomes information once all of its outcomes are accepted, and a line that
 * matches no finding, `risks` line or loss of a recovery gets a warning, unless it may be meant for a generated run.
 */
export function applyAcceptances(
  { acceptances, expectedFindings }: SystemCode,
  system: System,
  findings: readonly Finding[],
  recoveries: readonly RecoveryRow[],
  isLeftToRuns: () => boolean,
): readonly Finding[] {
  if (acceptances.length === 0) return findings;
  const used = new Set(findings.flatMap((finding) => acceptanceOfFinding(acceptances, finding).lines));
  const unmatched = acceptances.filter(
    (line) =>
      !used.has(line) &&
      !recoveries.some((row) => coversLoss(line, row)) &&
      !findings.some((finding) => mayCover(line, finding) || coversFinalState(line, finding)),
  );
  const risks = unmatched.length === 0 ? [] : risksOf(system);
  const graph = unmatched.length > 0 && system.services.some(({ external }) => external) && ifDecided(() => serviceGraphOf(system));
  const failures = (graph ? externalFailures(graph) : []).map(({ external, stopped }) => ({
    name: external.name,
    stops: system.services.filter(({ index }) => index === external.index || stopped.has(index)).map(({ name }) => name),
  }));
  const unneeded = unmatched.filter(
    (line) =>
      !risks.some((risk) => acceptanceOfRisk([line], risk).lines.length > 0) && !failures.some(({ name }) => acceptsOutagesOf(line, name)),
  );
  const isStillError = (finding: Finding): boolean =>
    withAcceptances(finding, acceptances).severity === 'error' && !expectedFindings.some(({ code }) => code === finding.code);
  const isForRuns = ({ outcome, deployment }: Acceptance): boolean => {
    // Beside an error about its subject, it is more likely a failed attempt to accept that.
    if (findings.some((finding) => finding.deployment === deployment && isStillError(finding))) return false;
    if (system.workloads.some(({ name }) => name === deployment)) return true;
    return ['stops', 'unsafe'].includes(outcome) && isLeftToRuns();
  };
  return [
    ...findings.map((finding) => withAcceptances(finding, acceptances)),
    ...unneeded.filter((line) => !isForRuns(line)).map((line) => unneededFinding(line, findings, failures)),
  ];
}

const concerns = (line: Acceptance, { deployment, service, caller, outcomes: possible }: Finding): boolean =>
  (deployment ?? service ?? caller) === line.deployment && possible?.includes(line.outcome) === true;

const coversLoss = ({ outcome, deployment, faultModel }: Acceptance, row: RecoveryRow): boolean =>
  isLoss(outcome) &&
  row.goal !== null &&
  (faultModel ?? row.faultModel) === row.faultModel &&
  row.loss.acceptedStores?.includes(deployment) === true;

/** While a requirement of the deployment is undecided or has no value, nobody knows whether the line is needed. */
const mayCover = (line: Acceptance, { code, deployment }: Finding): boolean =>
  (code === 'DS3090' || code === 'DS3091') && deployment === line.deployment;

/** The last step of a change points to the lines that its final state needs, although today's system may not need them. */
const coversFinalState = (line: Acceptance, { code, labels = [] }: Finding): boolean =>
  code === 'DS3950' && labels.some(({ span }) => span === line.span);

function withAcceptances(finding: Finding, acceptances: readonly Acceptance[]): Finding {
  const { lines, open } = acceptanceOfFinding(acceptances, finding);
  if (lines.length === 0) return finding;
  const { notes = [], outcomes: possible = [] } = finding;
  if (open.length > 0) {
    const accepted = possible.filter((outcome) => !open.includes(outcome));
    return withAsides(finding, [{ kind: 'partly-accepted', accepted, open }]);
  }
  const because = reasonsOf(lines);
  const severity = finding.severity === 'hint' ? 'hint' : 'information';
  const advised = finding.acceptedHelp ? amendFinding(finding, { help: finding.acceptedHelp }) : finding;
  return { ...advised, severity, notes: [...notes, `accepted: ${because}`], expected: { because }, isAccepted: true };
}

function unneededFinding(
  line: Acceptance,
  findings: readonly Finding[],
  failures: readonly { name: string; stops: readonly string[] }[],
): Finding {
  const { outcome, deployment, faultModel, span } = line;
  const { predicate } = outcomes[outcome];
  const finding = { code: 'DS2091', severity: 'warning', span, deployment } as const;
  if (faultModel !== null && findings.some((other) => concerns(line, other) && other.faultModel === undefined)) {
    return {
      ...finding,
      message: `This \`accept\` has no effect: \`${deployment}\` ${predicate} ${alwaysPhrase([outcome])}, not only under \`${faultModel}\`.`,
      why: 'A line with `under` accepts only what the faults of that model cause.',
      help: `Fix the deployment, or accept the outcome in general: \`${acceptHead(outcome, deployment)} because "…"\`.`,
    };
  }
  const external = failures.find(({ stops }) => stops.includes(deployment))?.name;
  if (external !== undefined) {
    return {
      ...finding,
      message: `This \`accept\` has no effect: no check finds that a fault model stops \`${deployment}\`.`,
      help: `To accept the outages of the external service \`${external}\`, write \`${acceptHead(outcome, external)} because "…"\`.`,
    };
  }
  const others = findings
    .flatMap((other) => (other.deployment === deployment ? (other.outcomes ?? []) : []))
    .filter((other) => other !== outcome);
  return {
    ...finding,
    message: `This \`accept\` isn't needed: no check finds that \`${deployment}\` ${predicate}${faultModel === null ? '' : ` under \`${faultModel}\``}.`,
    why: 'If it stays, it will hide this outcome when a later change causes it.',
    notes: others.length === 0 ? [] : [`The findings of \`${deployment}\` are about ${listed([...new Set(others)])}.`],
    fixes: [{ title: 'Remove this `accept`', edits: [{ span, text: '' }] }],
    tags: ['unnecessary'],
  };
}
