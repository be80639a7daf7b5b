import { jsonText } from '../../base/printable.ts';
import type { Span } from '../../base/source.ts';
import type { LoadSearchReport, ScenarioResult } from '../../execution/simulator/result.ts';
import { resultOfScenario, resultOfVerdict } from '../../execution/simulator/verdicts/not-checked.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import type { Finding, Fix, Label } from '../../findings/finding.ts';
import { markOfStatement } from '../../findings/mark.ts';
import type { Statement } from '../../findings/statement.ts';
import { writeCause } from '../../findings/words/cause.ts';
import { describeFact } from '../../findings/words/facts.ts';
import { headlineOf, listNotes, writeWhy } from '../../findings/words/findings.ts';
import { writeGist } from '../../findings/words/run-summary.ts';
import { toStoredCombination, toStoredReplay } from '../../stored/fault-words.ts';
import type * as json from './json-report.ts';
import { allFindings, countFindings, type Report } from './report.ts';
import { listRunRows } from './run-rows.ts';
import { markOfScenario } from './scenario-mark.ts';
import type { SourceLocator } from './sources.ts';
import { countNotChecked, markOfReport, statementsOf } from './statements.ts';

/** Renders a report as JSON, as documented in docs/reference/formats.md. Within one `version`, fields may be added, but never changed or removed. */
export function renderJson(report: Report, places: SourceLocator): string {
  const findings = allFindings(report);
  const statements = statementsOf(report);
  const document: json.Report = {
    format: 'dsys-report',
    version: 1,
    tool: { name: 'dsys', version: report.version },
    command: report.command,
    mark: markOfReport(report),
    stopped: report.stopped,
    strict: report.strict,
    summary: {
      ...countFindings(findings.map(({ finding }) => finding)),
      scenariosPassed: report.scenarios.filter(({ result }) => result.passed).length,
      scenariosFailed: report.scenarios.filter(({ result }) => !result.passed).length,
      scenariosWarned: 0,
      notChecked: countNotChecked(statements),
    },
    statements: statements.map((statement) => statementJson(statement, places)),
    files: report.files.map((file) => ({
      path: places.sources.pathOf(file.uri),
      deployments: file.cards.map(cardOf),
      services: (file.services ?? []).map(serviceOf),
    })),
    findings: findings.map(({ finding, scenario }) => findingOf(finding, scenario, places)),
    scenarios: report.scenarios.map(({ result, acceptedGaps = [], repeat, shrunk, searched }) => ({
      ...resultOf(result, places),
      mark: markOfScenario({ result, acceptedGaps }),
      repeat,
      searched: searched ?? 0,
      shrunk: shrunkOf(result, shrunk ?? []),
    })),
  };
  return `${jsonText(document, 2)}\n`;
}

export function statementJson(statement: Statement, places: SourceLocator): json.Statement {
  const { kind, text, subject, span, gap, help } = statement;
  return {
    kind,
    mark: markOfStatement(statement),
    text,
    subject,
    ...(gap && { gap: { name: gap.name, subjects: gap.subjects } }),
    ...(help && { help }),
    ...locationOf(span, places),
  };
}

function serviceOf({ system, verdict }: NonNullable<Report['files'][number]['services']>[number]): json.Service {
  const { name, headline, holds, faultModels, availability: slo, downtime, recovery, missedLimits } = verdict;
  const availability = slo && {
    goal: slo.goal,
    holds: slo.holds,
    atLeast: slo.isComplete ? 1 - slo.down.high : 0,
    atMost: 1 - slo.down.low,
  };
  return {
    system,
    name,
    headline,
    holds,
    faultModels,
    availability,
    downtime,
    ...(recovery && { recovery }),
    ...(missedLimits && { missedLimits }),
  };
}

function cardOf({ system, card }: Report['files'][number]['cards'][number]): json.Deployment {
  const { protocol, faultModel, summary, numbers, requirements } = card;
  return { system, protocol, faultModel, summary, numbers, requirements };
}

/** The shrunk runs of a scenario, if there are any. */
function shrunkOf({ shrunk = [], findings }: ScenarioResult, commands: readonly string[]): json.ShrunkRun[] {
  return shrunk.map(({ finding, ...report }, index) => ({
    code: finding === null ? null : (findings[finding]?.code ?? null),
    ...report,
    command: commands[index] ?? null,
  }));
}

function findingOf(finding: Finding, scenario: ScenarioResult | null, places: SourceLocator): json.Finding {
  return {
    code: finding.code,
    severity: finding.severity,
    message: finding.message,
    ...(finding.explanation && { headline: headlineOf(finding), facts: finding.explanation.facts.map(factOf) }),
    ...locationOf(finding.span, places),
    deployment: finding.deployment ?? null,
    service: finding.service ?? null,
    ...(finding.caller !== undefined && { caller: finding.caller }),
    ...(finding.system !== undefined && { systems: finding.within ?? [finding.system, ...(finding.variants ?? [])] }),
    ...(finding.copies && { copies: finding.copies }),
    outcome: finding.outcome ?? null,
    outcomes: finding.outcomes ?? [],
    faultModel: finding.faultModel ?? null,
    why: writeWhy(finding) ?? null,
    help: finding.help ?? null,
    source: finding.source ?? null,
    notes: listNotes(finding),
    labels: (finding.labels ?? []).map((label: Label) => ({ message: label.message, ...locationOf(label.span, places) })),
    witness: finding.witness ?? null,
    ...(finding.replay && { replay: toStoredReplay(finding.replay) }),
    numbers: finding.numbers ?? {},
    tags: finding.tags ?? [],
    fixes: (finding.fixes ?? []).map((fix) => fixJson(fix, places)),
    scenario: scenario && { system: scenario.system, scenario: scenario.scenario, variant: scenario.variant },
  };
}

function factOf(fact: Fact): json.Fact {
  const { span: _, ...fields } = fact;
  return { ...fields, text: describeFact(fact) };
}

function resultOf(result: ScenarioResult, places: SourceLocator): Omit<json.Scenario, 'mark' | 'repeat' | 'searched' | 'shrunk'> {
  const { shown } = result;
  return {
    system: result.system,
    scenario: result.scenario,
    variant: result.variant,
    cell: result.cell && Object.fromEntries(result.cell.map(({ constant, value, text }) => [constant, value ?? text])),
    schedule: result.schedule ?? null,
    faultModel: result.faultModel,
    ...locationOf(result.span, places),
    passed: result.passed,
    result: resultOfScenario(result),
    stopped: result.stopped,
    ...(result.otherRelease && { otherRelease: result.otherRelease }),
    verdicts: result.verdicts.map((verdict) => ({
      text: verdict.text,
      kind: verdict.kind,
      passed: verdict.passed,
      result: resultOfVerdict(verdict, result),
      detail: verdict.detail,
      seed: verdict.seed,
      rate: verdict.rate ?? null,
      measured: verdict.measured ?? [],
      ...locationOf(verdict.span, places),
    })),
    ...(result.search && { search: searchOf(result.search, result) }),
    runs: listRunRows(result),
    figures: result.figures,
    failedCalls: result.failedCalls,
    explored: result.explored ? { ...result.explored, notChecked: result.explored.notChecked.map(({ text }) => text) } : null,
    coverage: result.coverage
      ? {
          ...result.coverage,
          faults: result.coverage.faults.map(({ kinds, runs }) => ({ kinds: toStoredCombination(kinds), runs })),
          items: result.coverage.items.map(({ span, never: _, ...item }) => ({ ...item, ...locationOf(span, places) })),
        }
      : null,
    cause: result.cause ? writeCause(result.cause.explanation) : null,
    sentence: result.summary ? writeGist(result.summary) : null,
    ...(result.summary?.zones && { zones: result.summary.zones }),
    ...emptyAnswersOf(result),
    shown: shown && {
      seed: shown.seed,
      digest: shown.digest,
      end: shown.end,
      steps: shown.steps,
      delivered: shown.delivered,
      error: shown.error && { ...withoutSpan(shown.error), ...locationOf(shown.error.span, places) },
      violations: shown.violations.map((violation) => ({ ...withoutSpan(violation), ...locationOf(violation.span, places) })),
      expectations: shown.expectations.map(({ outage: _, ...rest }) => rest),
      metrics: shown.metrics,
    },
  };
}

function emptyAnswersOf({ summary }: ScenarioResult): Pick<json.Scenario, 'emptyAnswers'> {
  const facts = summary?.explanation?.asides?.filter((fact) => fact.kind === 'empty-answers') ?? [];
  return facts.length > 0 ? { emptyAnswers: facts.map(({ name, reply, count, total }) => ({ name, reply, count, total })) } : {};
}

function searchOf({ trials, ...found }: LoadSearchReport, { utilization }: ScenarioResult): json.LoadSearch {
  return {
    ...found,
    utilization: utilization ?? null,
    trials: trials.map(({ rate, result }) => ({
      rate,
      result: resultOfScenario(result),
      measured: result.verdicts.flatMap(({ measured = [] }) => measured),
      failedCalls: result.failedCalls,
      isPartial: result.isPartial === true,
      runs: listRunRows(result),
      figures: result.figures,
    })),
  };
}

function withoutSpan<T extends { readonly span: Span }>({ span: _, ...rest }: T): Omit<T, 'span'> {
  return rest;
}

/** Lines and columns count from 1 and offsets from 0, in UTF-16 units. The end is exclusive. */
export function fixJson({ title, preferred = false, edits }: Fix, places: SourceLocator): json.Finding['fixes'][number] {
  return { title, preferred, edits: edits.map(({ span, text }) => ({ ...locationOf(span, places), text })) };
}

export function locationOf(span: Span, places: SourceLocator): json.Location {
  const place = places.of(span);
  return {
    path: place.path,
    range: {
      start: { line: place.line, column: place.column, offset: span.start },
      end: { line: place.endLine, column: place.endColumn, offset: span.end },
    },
  };
}
