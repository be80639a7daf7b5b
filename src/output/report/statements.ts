import { idealTransport } from '../../analysis/views/summary/performance.ts';
import { counted, listed } from '../../base/units.ts';
import type { ScenarioResult, Verdict } from '../../execution/simulator/result.ts';
import { describeOpen } from '../../execution/simulator/verdicts/not-checked.ts';
import { type GapName, gapId } from '../../findings/gap-names.ts';
import { nameValues } from '../../findings/ignored-value.ts';
import { asPartial, isOpenPromise, type Mark, markOf } from '../../findings/mark.ts';
import { distinct, failsStrict, type Statement } from '../../findings/statement.ts';
import { describeAccuracy, describeLoadBound } from './accuracy.ts';
import { addWaysOut, writeAcceptance } from './gap-advice.ts';
import { allFindings, isTabled, type Report, type ScenarioReport, scenarioName } from './report.ts';
import { listUnchecked, markOfScenario } from './scenario-mark.ts';

/** The summary that every format shows: the statements of each file's static checks, corrected and extended by the runs. */
export function statementsOf(report: Report): readonly Statement[] {
  return addWaysOut(dropBookkeeping(gatherStatements(report), report));
}

/** Items that a finding or another command covers. Only `--strict` still fails on them. */
const bookkeeping: readonly (GapName | undefined)[] = [
  'no-system',
  'idle-nodes',
  'proofs',
  'skipped-runs',
  'blocked-runs',
  'exceeded-budget',
  'spread-estimate',
];

function dropBookkeeping(statements: readonly Statement[], report: Report): readonly Statement[] {
  if (report.strict || report.allowsOpen) return statements;
  const hasErrors = allFindings(report).some(({ finding }) => finding.severity === 'error');
  return statements.filter(({ gap }) => !bookkeeping.includes(gap?.name) && !(hasErrors && gap?.name === 'errors'));
}

function gatherStatements({ files, scenarios, stopped }: Report): Statement[] {
  const results = scenarios.map(({ result }) => result);
  const failed = Map.groupBy(
    results.filter(({ passed, stopped }) => !passed && stopped === 'no'),
    ({ uri, system }) => `${uri} ${system}`,
  );
  const open = new Set(
    scenarios.filter((each) => markOfScenario(each) === 'not-checked').map(({ result }) => `${result.uri} ${result.system}`),
  );
  const ofChecks = files.flatMap(({ uri, statements }) =>
    [...Map.groupBy(statements, ({ subject }) => subject)].flatMap(([subject, own]) => {
      const failing = failed.get(`${uri} ${subject}`);
      if (failing) return withFailedRuns(own, failing);
      return open.has(`${uri} ${subject}`) ? own.map(asPartial) : own;
    }),
  );
  const judged = new Set(
    results.flatMap((result) => result.verdicts.filter((each) => isProperty(each) && !each.notChecked).map((each) => keyOf(result, each))),
  );
  const ofRuns = scenarios.flatMap((scenario) => {
    const { result } = scenario;
    const unchecked = listUnchecked(scenario, (verdict) => judged.has(keyOf(result, verdict)));
    return joinDeadlines(unchecked, result);
  });
  const bounds = results.flatMap((result) =>
    (result.explored?.assumed ?? describeLeftOut(result)).map(
      (text): Statement => ({ kind: 'assumed', text, subject: scenarioName(result), span: result.span, isDetail: !result.explored }),
    ),
  );
  const last = files.at(-1);
  const rest: Statement[] =
    last && stopped !== 'no' && results.every((result) => result.stopped === 'no')
      ? [
          {
            kind: 'not-checked',
            gap: gapId('stopped'),
            text: 'everything that remained when dsys stopped',
            subject: null,
            span: { uri: last.uri, start: 0, end: 0 },
          },
        ]
      : [];
  return distinct([...ofChecks, ...scenarios.flatMap(listCaveats), ...bounds, ...ofRuns, ...rest]);
}

/** The statements of a system whose runs fail, which overrides what the check claims. */
function withFailedRuns(statements: readonly Statement[], failing: readonly ScenarioResult[]): readonly Statement[] {
  if (statements.some(({ kind }) => kind === 'breaks')) return statements;
  const { subject, span } = statements.find(({ kind }) => kind === 'holds') ?? statements[0]!;
  const names = [...new Set(failing.map(({ scenario }) => scenario))];
  const failure: Statement = { kind: 'breaks', text: `\`${subject}\` fails in ${listed(names)}`, namesSystem: true, subject, span };
  return [failure, ...statements.filter(({ kind }) => kind !== 'holds')];
}

/** The terminal has one line for all properties whose deadlines a run doesn't reach. */
function joinDeadlines(statements: readonly Statement[], { verdicts }: ScenarioResult): Statement[] {
  const late = new Map(verdicts.filter(({ due }) => due !== undefined).map((verdict) => [describeOpen(verdict), verdict]));
  const joined = statements.filter(({ kind, text }) => kind === 'not-checked' && late.has(text));
  const open = joined.flatMap(({ text }) => late.get(text) ?? []);
  const due = Math.max(0, ...open.map((verdict) => verdict.due ?? 0));
  const what = open.length === 1 ? `the property \`${open[0]?.property}\`` : counted(open.length, 'property', 'properties');
  const least = due < 300e9 ? `${Math.ceil(due / 1e9) + 1}s` : `${Math.ceil(due / 60e9) + 1}min`;
  const advice = due > 0 ? `Set \`duration\` to at least ${least}` : 'Raise `duration`, or end the faults earlier';
  const briefText = `${what} of the protocol, because the run is too short. ${advice}`;
  return statements.map((each) => (joined.includes(each) ? { ...each, briefText, isDetail: each !== joined[0] } : each));
}

export function listCaveats(report: ScenarioReport): Statement[] {
  const { result, caveats = [] } = report;
  const hasFigures = result.figures !== undefined || result.verdicts.some(({ measured }) => measured !== undefined);
  const isMeasured = hasFigures && (isTabled({ ...report, isInGrid: false }) || report.modelsPerformance === true);
  const load = result.search ?? result.listedLoad;
  // A search reports the run just below the load that fails.
  const strain = result.strain === 'calm' && result.search?.failsAt ? 'saturated' : result.strain;
  const texts = [
    ...(isMeasured ? [idealTransport] : []),
    ...(isMeasured && strain ? [describeAccuracy(strain)] : []),
    ...(load ? [describeLoadBound(load.isUpperBound)] : []),
  ];
  return [...caveats, ...texts.map((text): Statement => ({ kind: 'assumed', text, subject: result.system, span: result.span }))];
}

export function describeLeftOut({ leftOut = [] }: ScenarioResult): string[] {
  const everyday = leftOut.filter(({ isDoubtful }) => !isDoubtful);
  return everyday.length === 0 ? [] : [`it is safe for the run to leave out ${nameValues(everyday)}`];
}

/** The worst mark of a report. With `--strict`, whatever is neither ruled out nor accepted counts as broken. */
export function markOfReport(report: Report): Mark {
  const statements = statementsOf(report);
  const mark = markOfFailure(failureOfMark(markOfPromises(report, statements), statements, report));
  return mark === 'holds' && report.unread ? 'not-checked' : mark;
}

export function markOfFailure(failure: CommandFailure | null): Mark {
  if (failure === null) return 'holds';
  return failure.kind === 'problems' || failure.kind === 'strict' ? 'breaks' : 'not-checked';
}

function markOfPromises(report: Report, statements: readonly Statement[]): Mark {
  const findings = allFindings(report).map(({ finding }) => finding);
  return markOf({ findings, runs: report.scenarios.map(markOfScenario), statements });
}

/** Why a command fails. The exit code, the closing line, the heading in Markdown and the verdict of a page all follow from it. */
export interface CommandFailure {
  readonly kind: 'unread' | 'stopped' | 'problems' | 'strict' | 'open';
  readonly text: string;
}

const problemsFailure: CommandFailure = { kind: 'problems', text: 'The check has failed' };
const stoppedFailure: CommandFailure = { kind: 'stopped', text: 'dsys stopped before it had checked everything' };

export function failureOf(report: Report): CommandFailure | null {
  if (report.unread) return { kind: 'unread', text: `${counted(report.unread, 'input')} could not be read` };
  const isStopped = report.stopped !== 'no';
  // For these, exit code 3 says that there is work to resume.
  if (isStopped && (report.allowsOpen || report.scenarios.some(({ result }) => result.search))) return stoppedFailure;
  const statements = statementsOf(report);
  const failure = failureOfMark(markOfPromises(report, statements), statements, report);
  return failure?.kind === 'open' && report.allowsOpen ? null : failure;
}

export function failureOfMark(
  mark: Mark,
  statements: readonly Statement[],
  { stopped, strict }: Pick<Report, 'stopped' | 'strict'>,
): CommandFailure | null {
  if (mark === 'breaks') return problemsFailure;
  if (stopped !== 'no') return stoppedFailure;
  if (strict && statements.some(failsStrict)) return strictFailureOf(statements);
  if (mark === 'holds') return null;
  return { kind: 'open', text: counted(statements.filter(isOpenPromise).length, 'open promise') };
}

export function strictFailureOf(statements: readonly Statement[]): CommandFailure | null {
  return statements.some(failsStrict) ? { kind: 'strict', text: strictFailure(statements)[0]?.slice(0, -1) ?? '' } : null;
}

export function countNotChecked(statements: readonly Statement[]): number {
  return statements.filter(({ kind }) => kind === 'not-checked').length;
}

/** Why `--strict` fails, and the line that would accept the first item. Empty if everything was checked. */
export function strictFailure(statements: readonly Statement[]): string[] {
  const risks = statements.filter(({ kind }) => kind === 'risk').length;
  // The risks of an audit belong to no system, so no `accept` line can accept them.
  const isAcceptable = statements.some(({ kind, subject }) => kind === 'risk' && subject !== null);
  const unaccepted = `Failed because of --strict: ${isAcceptable ? `${counted(risks, 'risk has', 'risks have')} no \`accept\` line` : `${counted(risks, 'risk was', 'risks were')} found`}.`;
  return [...(risks === 0 ? [] : [unaccepted]), ...notCheckedFailure(statements)];
}

function notCheckedFailure(statements: readonly Statement[]): string[] {
  const open = statements.filter((each) => each.kind === 'not-checked');
  if (open.length === 0) return [];
  const failed = `Failed because of --strict: ${counted(open.length, 'item was', 'items were')} not checked.`;
  const first = open.find((each) => writeAcceptance(each, statements) !== null);
  if (!first?.subject) return [failed];
  if (first.gap.name === 'skipped-runs') return [failed, 'Run `dsys test` instead, which also runs scenarios and explorations.'];
  const [system] = first.subject.split(/[. /]/);
  return [
    failed,
    `To accept ${open.length === 1 ? 'it' : 'one'}, add a line like this to \`${system}\`: ${writeAcceptance(first, statements)}`,
  ];
}

/** A property belongs to the system, so one scenario that judges it is enough. An expectation belongs to its scenario. */
function isProperty({ kind, deployment }: Verdict): boolean {
  return kind !== 'expectation' && deployment !== undefined;
}

/** Two protocols can have properties with the same name, so the key includes the place of the declaration. */
function keyOf({ uri, system }: ScenarioResult, { kind, text, span }: Verdict): string {
  return `${uri} ${system} ${kind} ${text} ${span.uri} ${span.start}`;
}
