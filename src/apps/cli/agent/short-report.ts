import { counted } from '../../../base/units.ts';
import { isHint, type Mark } from '../../../findings/mark.ts';
import type { ByKind, Statement, StatementKind } from '../../../findings/statement.ts';
import { resultWords } from '../../../output/report/result-mark.ts';
import { type StatementLine, statementLines } from '../../../output/report/statement-lines.ts';

/** The parts of `dsys … --format json` that an agent needs. */
interface JsonReport {
  readonly mark: Mark;
  readonly stopped: string;
  readonly summary: {
    readonly error: number;
    readonly warning: number;
    readonly scenariosPassed: number;
    readonly scenariosFailed: number;
  };
  readonly statements: readonly (Omit<Statement, 'span'> & { readonly path: string; readonly mark: Mark | null })[];
  readonly findings: readonly {
    readonly code: string;
    readonly severity: string;
    readonly message: string;
    readonly path: string;
    readonly range: { readonly start: { readonly line: number; readonly column: number } };
    readonly help?: string | null;
    readonly fixes?: readonly { readonly title: string }[];
  }[];
  readonly files: readonly {
    readonly deployments: readonly { readonly faultModel: string | null; readonly protocol: string; readonly summary: string }[];
  }[];
  readonly scenarios: readonly {
    readonly system: string;
    readonly scenario: string;
    readonly variant: string | null;
    readonly mark: Mark | null;
    readonly verdicts: readonly { readonly text: string; readonly passed: boolean; readonly detail: string }[];
    readonly repeat: string;
    readonly explored?: { readonly claims: readonly string[] } | null;
    readonly shrunk?: readonly { readonly text?: string }[];
  }[];
}

/** The maximum number of entries of each kind, because every line uses up the agent's context. */
const maxEntries = 12;

/** Condenses a JSON report to each problem, its location and its first fix. The worst come first, because long answers are truncated. */
export function shortReport(json: string): string {
  const { mark, findings, files, scenarios, statements, stopped } = JSON.parse(json) as JsonReport;
  const findingsOf = (wanted: string): string[] => findings.filter(({ severity }) => severity === wanted).map(findingText);
  const survived = files
    .flatMap(({ deployments }) => deployments)
    .map(({ protocol, faultModel, summary }) => `${protocol}${faultModel === null ? '' : ` under ${faultModel}`}: ${summary}`);
  const withoutHints = statements.map(readStatement).filter((each) => !isHint(each));
  const summary = statementLines(withoutHints, files.length > 1 ? (path) => path : null);
  const said = (wanted: StatementKind): string[] => summary.filter(({ kind }) => kind === wanted).map(lineText);
  const sections: ByKind<readonly string[]> = {
    'not-checked': limited(said('not-checked'), 'open promise'),
    // These would only repeat the errors and the failed scenarios.
    breaks: [],
    holds: limited(said('holds'), 'result'),
    risk: limited(said('risk'), 'risk'),
    accepted: limited(said('accepted'), 'accepted finding'),
    assumed: limited(said('assumed'), 'assumption'),
  };
  const problems = [
    ...(mark === 'not-checked' && stopped === 'no' ? ['Not every promise is checked.'] : []),
    ...(stopped === 'no' ? [] : ['Stopped early: incomplete.']),
    ...limited(findingsOf('error'), 'error'),
    ...limited(scenarios.filter((each) => each.mark === 'breaks').map(scenarioText), 'failed scenario'),
    ...limited(scenarios.filter((each) => each.mark === 'not-checked').map(scenarioText), 'open scenario'),
    ...limited(findingsOf('warning'), 'warning'),
  ];
  return [
    ...(problems.length === 0 && sections.risk.length === 0 ? ['No problems.'] : problems),
    ...Object.values(sections).flat(),
    ...limited(survived, 'deployment'),
    ...limited(scenarios.filter((each) => each.mark === 'holds').map(scenarioText), 'passed scenario'),
    ...limited(scenarios.filter((each) => each.mark === null).map(scenarioText), 'scenario'),
  ].join('\n');
}

/** JSON has the mark of a statement, but not what that follows from. */
function readStatement({ path, mark, gap, ...rest }: JsonReport['statements'][number]): Statement {
  const isOpen = mark === 'not-checked';
  const span = { uri: path, start: 0, end: 0 };
  return {
    ...rest,
    span,
    ...(gap && { gap: { ...gap, fate: isOpen ? 'line' : 'hint' } }),
    ...(isOpen && { isPartial: true }),
  } as Statement;
}

function lineText({ text, mark, help = [] }: StatementLine): string {
  return [...(mark === 'not-checked' ? ['?'] : []), text, ...help].join(' ');
}

function limited(entries: readonly string[], kind: string): readonly string[] {
  return entries.length > maxEntries
    ? [...entries.slice(0, maxEntries), `and ${counted(entries.length - maxEntries, `more ${kind}`)}`]
    : entries;
}

function findingText({ severity, code, message, path, range: { start }, fixes, help }: JsonReport['findings'][number]): string {
  const fix = fixes?.[0]?.title ?? help;
  return `${path}:${start.line}:${start.column} ${severity} ${code}: ${message}${fix ? ` Fix: ${fix}` : ''}`;
}

function scenarioText({ system, scenario, variant, mark, verdicts, repeat, shrunk, explored }: JsonReport['scenarios'][number]): string {
  const name = `${system}.${scenario}${variant === null ? '' : ` (${variant})`}`;
  if (mark === null) return `ran ${name}`;
  if (mark === 'holds') return `pass ${name}${explored ? `: ${explored.claims.join('; ')}` : ''}`;
  const failed = verdicts.filter((verdict) => !verdict.passed).map(({ text, detail }) => `  ${text}: ${detail.split('\n', 1)[0]}`);
  const smallest = shrunk?.find(({ text }) => text !== undefined)?.text;
  const shrunkRun = smallest === undefined ? [] : [`  smallest failing run:\n${smallest}`];
  return [`${resultWords[mark]} ${name}`, ...failed, `  again: ${repeat}`, ...shrunkRun].join('\n');
}
