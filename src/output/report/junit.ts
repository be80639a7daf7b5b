import { sizesText } from '../../execution/simulator/shrink/report.ts';
import { resultOfScenario } from '../../execution/simulator/verdicts/not-checked.ts';
import type { Finding } from '../../findings/finding.ts';
import { isOpenPromise } from '../../findings/mark.ts';
import type { ByKind, Statement } from '../../findings/statement.ts';
import { listNotes, writeWhy } from '../../findings/words/findings.ts';
import { type FileReport, type Report, type ScenarioReport, scenarioName } from './report.ts';
import { resultWords } from './result-mark.ts';
import { markOfScenario, nameVerdict } from './scenario-mark.ts';
import type { SourceLocator } from './sources.ts';
import { adviseInSentences, statementSentence } from './statement-lines.ts';
import { statementsOf } from './statements.ts';
import { describeWitness } from './witness.ts';
import { escapeXml } from './xml.ts';

interface Case {
  readonly name: string;
  /** A one-line message with its details, or null if the case passed. */
  readonly failure: { readonly message: string; readonly type: string; readonly text: string } | null;
  /** Set if it has no answer: its promise is open, or a limit or the user stopped it. */
  readonly error: { readonly message: string; readonly type: 'open' | 'stopped' } | null;
  /** Why it was not checked. */
  readonly skipped?: string | undefined;
  readonly output: string;
  readonly seconds: number;
}

interface Suite {
  readonly name: string;
  /** Jenkins treats everything before the last dot as the package. GitLab links to `file`. */
  readonly className: string;
  readonly file: string;
  readonly cases: readonly Case[];
}

/** Whether a statement is a test case of its own, or a line in the output of the file's check. */
const isCase: ByKind<boolean> = { holds: false, breaks: false, risk: true, accepted: false, assumed: false, 'not-checked': true };

/** A report as JUnit XML: a suite for each file, with a case for its checks, each scenario, each risk, and each item that was not checked. */
export function renderJunit(report: Report, places: SourceLocator): string {
  const byFile = Map.groupBy(statementsOf(report), ({ span }) => span.uri);
  const suites = report.files.map((file): Suite => {
    const name = places.sources.pathOf(file.uri);
    const statements = byFile.get(file.uri) ?? [];
    return {
      name,
      className: classNameOf(name),
      file: places.sources.repositoryPathOf(file.uri) ?? name,
      cases: [
        checkCase(
          file,
          statements.filter(({ kind }) => !isCase[kind]),
          places,
        ),
        ...report.scenarios.filter(({ result }) => result.uri === file.uri).map((scenario) => scenarioCase(scenario, report, places)),
        ...statements.filter(({ kind }) => isCase[kind]).map((statement) => statementCase(statement, report)),
      ],
    };
  });
  const all = suites.flatMap((suite) => suite.cases);
  const lines = ['<?xml version="1.0" encoding="UTF-8"?>', `<testsuites name="dsys"${totals(all)}>`];
  for (const suite of suites) {
    lines.push(`  <testsuite name="${escapeXml(suite.name)}"${totals(suite.cases)}>`);
    for (const testCase of suite.cases) lines.push(...caseLines(testCase, suite));
    lines.push('  </testsuite>');
  }
  lines.push('</testsuites>');
  return `${lines.join('\n')}\n`;
}

function totals(cases: readonly Case[]): string {
  const failures = cases.filter((testCase) => testCase.failure !== null).length;
  const errors = cases.filter((testCase) => testCase.failure === null && testCase.error !== null).length;
  const skipped = cases.filter((testCase) => testCase.skipped !== undefined).length;
  const seconds = cases.reduce((sum, testCase) => sum + testCase.seconds, 0);
  return ` tests="${cases.length}" failures="${failures}" errors="${errors}" skipped="${skipped}" time="${seconds.toFixed(3)}"`;
}

/** `systems/v1.2/bank.dsys` → `systems.v1_2.bank` */
function classNameOf(path: string): string {
  const parts = path.replace(/\.dsys$/i, '').split('/');
  return parts
    .filter((part) => part !== '')
    .map((part) => part.replaceAll('.', '_'))
    .join('.');
}

function caseLines(testCase: Case, { className, file }: Suite): string[] {
  const time = testCase.seconds.toFixed(3);
  const head = `    <testcase name="${escapeXml(testCase.name)}" classname="${escapeXml(className)}" file="${escapeXml(file)}" time="${time}"`;
  const body: string[] = [];
  const { failure, error, skipped, output } = testCase;
  if (failure)
    body.push(
      `      <failure message="${escapeXml(failure.message)}" type="${escapeXml(failure.type)}">${escapeXml(failure.text)}</failure>`,
    );
  else if (error !== null) body.push(`      <error message="${escapeXml(error.message)}" type="${error.type}"/>`);
  else if (skipped !== undefined) body.push(`      <skipped message="${escapeXml(skipped)}"/>`);
  if (output !== '') body.push(`      <system-out>${escapeXml(output)}</system-out>`);
  return body.length === 0 ? [`${head}/>`] : [`${head}>`, ...body, '    </testcase>'];
}

function statementCase(statement: Statement, { strict, allowsOpen }: Report): Case {
  const passed: Case = { name: statementSentence(statement), failure: null, error: null, output: '', seconds: 0 };
  const message = adviseInSentences(statement);
  if (strict) return { ...passed, failure: { message, type: statement.kind, text: '' } };
  if (isOpenPromise(statement) && !allowsOpen) return { ...passed, error: { message, type: 'open' } };
  return { ...passed, skipped: message };
}

function checkCase(file: FileReport, statements: readonly Statement[], places: SourceLocator): Case {
  const errors = file.findings.filter((finding) => finding.severity === 'error');
  const others = file.findings.filter((finding) => finding.severity === 'warning');
  return {
    name: 'check',
    failure: failureOf(errors, places),
    error: null,
    output: [...others.map((finding) => oneFinding(finding, places)), ...statements.map(statementSentence)].join('\n'),
    seconds: file.seconds ?? 0,
  };
}

function scenarioCase(scenario: ScenarioReport, report: Report, places: SourceLocator): Case {
  const { result, repeat, shrunk = [], seconds = 0 } = scenario;
  const error = errorOf(scenario, report);
  const errors = result.findings.filter((finding) => finding.severity === 'error');
  const failed = result.verdicts.filter((verdict) => !verdict.passed);
  const words = { ...resultWords, skip: 'skip', hint: 'hint' };
  const verdicts = result.verdicts.map((verdict) => `${words[nameVerdict(verdict, scenario)]} ${verdict.text}: ${verdict.detail}`);
  const output = [
    ...verdicts,
    `seeds: ${result.seeds.count}`,
    ...(result.shown ? [`seed ${result.shown.seed} has digest ${result.shown.digest}`] : []),
    `repeat: ${repeat}`,
    ...(result.shrunk ?? []).flatMap(({ failure, text, ...sizes }, index) => [
      `smallest failing run for ${failure}: ${sizesText(sizes)}`,
      text,
      ...(shrunk[index] === undefined ? [] : [`paste it into the system and run ${shrunk[index]}`]),
    ]),
  ];
  const failure =
    result.passed || (errors.length === 0 && failed.length === 0)
      ? null
      : (failureOf(errors, places) ?? {
          message: failed.map((verdict) => `${verdict.text}: ${verdict.detail}`).join('; '),
          type: 'verdict',
          text: '',
        });
  return {
    name: scenarioName(result),
    failure: failure && { ...failure, text: `${failure.text}\nrepeat: ${repeat}`.trim() },
    error,
    skipped: error === null && resultOfScenario(result) === 'not-checked' ? 'nothing was checked' : undefined,
    output: output.join('\n'),
    seconds,
  };
}

function errorOf(scenario: ScenarioReport, { allowsOpen }: Report): Case['error'] {
  const { stopped } = scenario.result;
  if (stopped !== 'no') return { message: stopped === 'limit' ? 'stopped by a limit' : 'stopped early', type: 'stopped' };
  return markOfScenario(scenario) === 'not-checked' && !allowsOpen ? { message: 'a promise is open', type: 'open' } : null;
}

function failureOf(errors: readonly Finding[], places: SourceLocator): Case['failure'] {
  const [first] = errors;
  if (!first) return null;
  const more = errors.length > 1 ? ` (and ${errors.length - 1} more)` : '';
  return { message: `${first.message}${more}`, type: first.code, text: errors.map((finding) => oneFinding(finding, places)).join('\n\n') };
}

function oneFinding(finding: Finding, places: SourceLocator): string {
  const place = places.of(finding.span);
  return [
    `${place.path}:${place.line}:${place.column}: ${finding.severity}[${finding.code}]: ${finding.message}`,
    ...[writeWhy(finding)].map((why) => why && `why: ${why}`),
    finding.witness && `witness: ${describeWitness(finding.witness)}`,
    ...listNotes(finding).map((note) => `note: ${note}`),
    finding.help && `help: ${finding.help}`,
    finding.source && `source: ${finding.source}`,
  ]
    .filter((line) => line !== undefined && line !== '')
    .join('\n');
}
