import { readFileSync } from 'node:fs';
import type { Span } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { RunSummary } from '../../execution/simulator/summary/summary.ts';
import { sweepSummary } from '../../execution/simulator/summary/sweep.ts';
import type { Finding } from '../../findings/finding.ts';
import { type Statement, type StatementKind, wholeSystem } from '../../findings/statement.ts';
import type { System } from '../../language/model/system.ts';
import {
  type NamedRun,
  rangeIn,
  type SourceRange,
  type SystemsView,
  systemViewOf,
  worstFirst,
} from '../../output/editor-api/system-view.ts';
import { topologyView } from '../../output/editor-api/topology-view.ts';
import type { PlayedRun } from '../../output/editor-api/view-model.ts';
import { listComparisons } from '../../output/report/compared-runs.ts';
import { drawsCharts, drawsServices, renderHtml } from '../../output/report/html.ts';
import { withFailure, withPromises } from '../../output/report/overview-parts.ts';
import { listShownScreens, type Report, type ScenarioReport, scenarioName } from '../../output/report/report.ts';
import { markOfScenario } from '../../output/report/scenario-mark.ts';
import type { SourceLocator } from '../../output/report/sources.ts';
import { type CommandFailure, statementsOf } from '../../output/report/statements.ts';
import type { CheckReport } from '../../pipeline/api.ts';
import { isInSystem } from '../../pipeline/copies/owners.ts';
import { type MappedOverview, mappedOverview, type ToldFinding, withFindings } from '../../pipeline/mapped-overview.ts';
import { installed, toolVersion } from '../api/installation.ts';

/* `--format html`: collects the data of the system view, and puts it into one file with the panel's drawing code. */

/** A system of a report. That of an audit has no nodes and links. */
export interface ReportedSystem extends MappedOverview {
  readonly system: System | null;
  readonly scenarios?: readonly ScenarioReport[];
  readonly played?: ReadonlyMap<ScenarioReport, PlayedRun>;
}

export function htmlOf(systems: readonly ReportedSystem[], places: SourceLocator, command: string, failure: CommandFailure | null): string {
  // The file is made to be shared, so it has no absolute paths.
  const rangeOf = (span: Span): SourceRange => ({ ...rangeIn(places.lines(span.uri), span), uri: places.sources.pathOf(span.uri) });
  const isExplained = failure?.kind !== 'unread' && systems.some(({ overview }) => overview.headline.verdict === 'breaks');
  const isOpen = ({ overview }: ReportedSystem): boolean => overview.notChecked.length > 0 || overview.headline.verdict === 'at-risk';
  const blamed = isExplained ? [] : failure?.kind === 'strict' && systems.some(isOpen) ? systems.filter(isOpen) : systems;
  const views = systems.map((each) => ({
    ...systemViewOf(
      { ...each, overview: withFailure(each.overview, blamed.includes(each) ? failure : null) },
      each.system && topologyView(each.system),
      rangeOf,
    ),
    runs: runsOf(each),
  }));
  const incomplete = failure?.kind !== 'stopped' ? undefined : 'This report is incomplete, because dsys was stopped or reached a limit.';
  const notice = incomplete ?? (views.length === 0 ? 'Nothing was checked, because these files have no `system`.' : undefined);
  const scenarios = systems.flatMap((each) => each.scenarios ?? []);
  const overviews = systems.map(({ overview }) => overview);
  return pageOf({ systems: worstFirst(views), comparisons: listComparisons(scenarios, overviews), notice }, command);
}

export function pageOf(view: SystemsView, command: string): string {
  const read = (name: string): string => readFileSync(installed(`dist/report/${name}`), 'utf8');
  const topologies = [view.run?.topology, ...view.systems.map(({ topology }) => topology)];
  const elk = view.systems.some(drawsServices) || view.run?.playback?.diagram.arrows.length ? read('elk.js') : '';
  const land = topologies.some((topology) => topology?.nodes.some(({ place }) => place)) ? read('land.js') : '';
  const plot = drawsCharts(view) ? read('plot.js') : '';
  const script = `${elk}${land}${plot}${read('report.js')}\n${read('THIRD-PARTY-NOTICES.txt').replace(/^/gm, '// ')}\n`;
  const style = read('report.css');
  return renderHtml({ ...view, footer: `Written by dsys ${command}, version ${toolVersion()}.` }, { script, style });
}

/** The systems of checked files, with the results of their scenarios. */
export function testedSystems(report: Report, checks: readonly CheckReport[]): ReportedSystem[] {
  const statements = statementsOf(report);
  return checks.flatMap((check) => {
    const findings = report.files.find(({ uri }) => uri === check.uri)?.findings ?? check.findings;
    const systems = check.systems.map((checked): ReportedSystem => {
      const { code, system } = checked;
      const scenarios = report.scenarios.filter(({ result }) => result.uri === check.uri && result.system === code.name);
      const isOwn = ({ subject, span }: Statement): boolean =>
        span.uri === check.uri && (subject === null || subject.split('.')[0] === code.name);
      const premises = (wanted: StatementKind): Statement[] => statements.filter((each) => each.kind === wanted && isOwn(each));
      // The overview has the findings of the system's own check. Those of runs, and errors elsewhere in the file, are added.
      const isMissing = (finding: Finding): boolean =>
        !check.findings.includes(finding) ||
        (system !== null &&
          !check.systems.some((other) => isInSystem(other.code, finding)) &&
          !checked.findings.some(({ message }) => message === finding.message));
      const { overview, ...drawn } = mappedOverview(check, checked);
      const tested = withFindings(overview, [...scenarios.flatMap(({ result }) => toldFindings(result)), ...findings.filter(isMissing)]);
      const named = (each: Statement): Statement =>
        each.subject?.includes('.') ? { ...each, text: `in \`${each.subject.slice(code.name.length + 1)}\`, ${each.text}` } : each;
      const merged = (own: MappedOverview['overview']['assumed'], kind: StatementKind): typeof own =>
        uniqueBy([...premises(kind).map(named), ...own], ({ text }) => text);
      return {
        overview: withPromises(
          {
            ...tested,
            notChecked: merged(overview.notChecked, 'not-checked'),
            accepted: merged(overview.accepted, 'accepted'),
            assumed: merged(overview.assumed, 'assumed'),
          },
          statements.filter(isOwn).map(named),
          listShownScreens(report, check.uri).find(({ table }) => table.system === code.name) ?? null,
        ),
        ...drawn,
        system,
        scenarios,
      };
    });
    return systems.length > 0 ? systems : withoutSystem(check);
  });
}

/** The findings of a scenario. The first error leads with what happened to the system, and names the property or expectation as its cause. */
function toldFindings({ findings, summary, variant, scenario }: ScenarioReport['result']): readonly ToldFinding[] {
  const first = findings.find(({ severity }) => severity === 'error');
  if (!first || summary?.result !== 'breaks') return findings;
  const lead = `${variant === null ? '' : `With ${variant}, `}${summary.sentence.replace(/\.$/, '')}`;
  // The picture shows the calls that a longer message lists, and adding the failing run as a scenario doesn't repair the system.
  const message = first.message.includes('\n') ? `Scenario \`${scenario}\` fails. ${summary.scope || summary.detail}` : first.message;
  const told = { ...first, lead, message: ((summary.repeatsFinding || summary.needsReason) && summary.reason) || message, fixes: [] };
  return [told, ...findings.filter((each) => each !== first)];
}

/** An entry for the errors of a file that belong to no checked system, if there are any. */
export function withoutSystem({ uri, findings }: Pick<CheckReport, 'uri' | 'findings'>): ReportedSystem[] {
  if (!findings.some(({ severity }) => severity === 'error')) return [];
  const span = { uri, start: 0, end: 0 };
  const system = decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1));
  const headline = { verdict: 'holds', text: '', cause: null, fix: null, help: null, code: null, span, row: null, column: null } as const;
  const empty = {
    system,
    span,
    headline,
    others: [],
    columns: [],
    rows: [],
    downtime: [],
    accepted: [],
    assumed: [],
    notChecked: [{ text: wholeSystem, span }],
  };
  return [{ overview: withFindings(empty, findings), map: null, system: null }];
}

/** The values of a sweep share one entry. */
function runsOf({ scenarios = [], played }: ReportedSystem): NamedRun[] {
  // The spans of a summary have absolute paths.
  const unlinked = (summary: RunSummary): RunSummary => ({ ...summary, links: [], explanation: undefined });
  return [...Map.groupBy(scenarios, ({ result }) => result.scenario).values()].flatMap((same): NamedRun[] => {
    const sweep = sweepSummary(same.map(({ result }) => result));
    const single = sweep ? same.filter(({ result }) => result.schedule) : same;
    const runs = single.map((scenario): NamedRun => {
      const { result, repeat } = scenario;
      const kind = markOfScenario(scenario) ?? 'holds';
      const sentence = { holds: 'It passes.', breaks: 'It fails.', 'not-checked': 'It is not fully checked.' }[kind];
      const summary = result.summary ?? { result: kind, sentence, detail: '', scope: '', links: [], picture: null };
      return {
        title: scenarioName(result).slice(result.system.length + 1),
        summary: unlinked({ ...summary, result: kind }),
        repeat,
        played: played?.get(scenario),
      };
    });
    return sweep ? [{ title: same[0]!.result.scenario, summary: unlinked(sweep) }, ...runs] : runs;
  });
}
