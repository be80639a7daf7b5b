import type { Explanation, Outcome, Subject } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import { describeEstimate, describeMethod } from '../../../findings/words/estimates.ts';
import { describeFailedCalls } from '../../../findings/words/failed-calls.ts';
import { toSentence } from '../../../findings/words/grammar.ts';
import { writeHeadline } from '../../../findings/words/headline.ts';
import type { LoadSearchReport, ScenarioResult, Verdict } from '../result.ts';
import { hasPromise, resultOfScenario, resultOfVerdict } from '../verdicts/not-checked.ts';
import { joinSchedules } from './joined-results.ts';
import { roundedText } from './limit.ts';
import { chartStudy } from './study-charts.ts';
import type { RunSummary, Sweep, SweepRow } from './summary.ts';

/** The summary of the results of one scenario for several cells of its grid. Null for any other results. */
export function sweepSummary(all: readonly ScenarioResult[]): RunSummary | null {
  const results = joinSchedules(all);
  const [first, second] = results;
  const summary = first?.search && !second ? summarizeSearch(first, first.search) : summarizeCells(results);
  if (summary?.picture?.kind !== 'sweep') return null;
  const charts = chartStudy(`${first!.system}.${first!.scenario}`, [{ title: '', results }]) ?? undefined;
  return { ...summary, picture: { ...summary.picture, charts } };
}

function summarizeCells(results: readonly ScenarioResult[]): RunSummary | null {
  const [first] = results;
  if (!first || results.length < 2 || results.some(({ variant, scenario }) => variant === null || scenario !== first.scenario)) return null;
  const name = joinTuple(first.cell!.map(({ constant }) => constant));
  const shown = results.flatMap((result) =>
    result.verdicts.filter((verdict) => verdict.kind === 'expectation' || resultOfVerdict(verdict, result) !== 'holds'),
  );
  const verdicts = [...new Map(shown.map((verdict) => [verdict.text, verdict])).values()];
  const hasFailedCalls = results.some(({ failedCalls }) => failedCalls?.failed);
  const rows = results.map(
    (result): SweepRow => ({
      value: joinTuple(result.cell!.map(({ text }) => text)),
      variant: result.variant ?? '',
      result: resultOfScenario(result),
      ...(hasFailedCalls && { failedCalls: describeFailedCalls(result.failedCalls) }),
      seed: result.shown?.seed ?? null,
      cells: verdicts.map(({ text }) => cellOf(result, text)),
    }),
  );
  const columns = verdicts.map(({ text }) => {
    // A bound that depends on the varied constant can't be drawn as one line.
    const limits = results.flatMap((result) => result.verdicts.filter((each) => each.text === text).map(({ limit }) => limit ?? null));
    return {
      text: text.replace(/\s+/g, ' '),
      limit: limits.every((limit) => limit?.value === limits[0]?.value) ? (limits[0] ?? null) : null,
    };
  });
  const sweep: Sweep = { kind: 'sweep', name, columns, rows };
  const failures = (at: number): number => rows.filter(({ cells }) => cells[at]?.result === 'breaks').length;
  const crossings = [...columns.keys()]
    .filter((at) => failures(at) > 0)
    .sort((a, b) => failures(b) - failures(a))
    .map((at) => crossing(sweep, at, verdicts[at] as Verdict));
  const valuesWith = (kind: SweepRow['result']): string[] => rows.filter(({ result }) => result === kind).map(({ value }) => value);
  const [broken, open] = [valuesWith('breaks'), valuesWith('not-checked')];
  const isPartial = rows.some(({ cells }) => cells.some(({ result }) => result === 'not-checked'));
  const explainAll = (result: 'partly-checked' | 'ran' | RunSummary['result'], values: readonly string[]): Explanation =>
    explainSweep({ kind: 'scenario', name: first.scenario }, { kind: 'swept', constant: name, values, result });
  const failed = crossings.length === 0 && broken.length > 0 ? [explainAll('breaks', broken)] : crossings.slice(0, 3);
  const best = isPartial || !results.some(hasExpectation) ? 'partly-checked' : 'holds';
  const passed = explainAll(results.some(hasPromise) || results.some(hasExpectation) ? best : 'ran', valuesWith('holds'));
  const [explanation = passed, ...others] = open.length > 0 ? [...failed, explainAll('not-checked', open)] : failed;
  const besides = others.map(writeHeadline).map(toSentence).join(' ');
  return {
    result: broken.length > 0 ? 'breaks' : open.length > 0 ? 'not-checked' : 'holds',
    explanation,
    sentence: toSentence(writeHeadline(explanation)),
    detail: besides,
    besides,
    scope: describeScope(results),
    links: [],
    picture: addMeasures(sweep, results),
  };
}

function hasExpectation({ verdicts }: ScenarioResult): boolean {
  return verdicts.some(({ kind }) => kind === 'expectation');
}

function joinTuple(items: readonly string[]): string {
  return items.length === 1 ? items[0]! : `(${items.join(', ')})`;
}

function addMeasures(sweep: Sweep, results: readonly ScenarioResult[]): Sweep {
  const texts = [...new Set(results.flatMap(({ figures = [] }) => figures.flatMap(({ text, isMeasure }) => (isMeasure ? text : []))))];
  const rows = sweep.rows.map((row, at): SweepRow => {
    const cells = texts.map((text) => {
      const figure = results[at]!.figures?.find((each) => each.text === text);
      return { result: null, text: figure ? describeEstimate(figure) : '–', value: null };
    });
    return { ...row, result: row.result === 'holds' && !hasPromise(results[at]!) ? null : row.result, cells: [...cells, ...row.cells] };
  });
  return { ...sweep, columns: [...texts.map((text) => ({ text, limit: null })), ...sweep.columns], rows };
}

function describeScope(results: readonly ScenarioResult[]): string {
  const schedule = results.find((result) => result.schedule)?.schedule;
  if (schedule) return `The failures are from runs with schedule ${schedule}.`;
  const [seeds = 0, other] = new Set(results.map((result) => result.seeds.count));
  if (other !== undefined) return '';
  if (seeds === 1) return 'One seed for each value.';
  const measures = results.flatMap(({ figures = [] }) => figures.filter(({ isMeasure }) => isMeasure));
  if (measures.length === 0) return `The worst of ${seeds} seeds for each value.`;
  return `${describeMethod(measures, `${seeds} seeds`)}${results.some(hasExpectation) ? ' An expectation shows its worst run.' : ''}`;
}

/** Rates that are too high are no failure of a search. */
function summarizeSearch(
  result: ScenarioResult,
  { trials, constant, holdsUpTo: rate, isOpen, limitedBy }: LoadSearchReport,
): RunSummary | null {
  const summary = summarizeCells(trials.map((trial) => trial.result));
  if (!summary || rate === null || isOpen) return summary;
  const explanation = explainSweep({ kind: 'scenario', name: result.scenario }, { kind: 'carries', constant, rate, limitedBy });
  const sentence = toSentence(writeHeadline(explanation));
  return { ...summary, result: resultOfScenario(result), explanation, sentence, detail: '', besides: '' };
}

function cellOf(result: ScenarioResult, text: string): SweepRow['cells'][number] {
  const verdict = result.verdicts.find((each) => each.text === text);
  if (!verdict) return { result: 'not-checked', text: 'no result', value: null };
  const kind = resultOfVerdict(verdict, result);
  const [quantity] = verdict.measured ?? [];
  const value = quantity?.value ?? null;
  if (quantity && (value !== null || quantity.isNever)) {
    const figure = value === null ? 'never' : roundedText(value, quantity.unit, verdict.limit?.value ?? value);
    // The rest of the run could still have spoiled a figure that holds so far.
    return result.isPartial
      ? { result: kind === 'holds' ? 'not-checked' : kind, text: `${figure} (partial)`, value }
      : { result: kind, text: figure, value };
  }
  const { rate } = verdict;
  const fails = rate?.of === 'failures' && rate.seen > 0 ? `fails in ${rate.seen} of ${rate.runs}` : 'fails';
  return { result: kind, text: { holds: 'holds', breaks: fails, 'not-checked': 'not checked' }[kind], value };
}

/** Says for which values one column holds. It names only values that were tried, because nothing is known of those in between. */
function crossing({ name, columns, rows }: Sweep, at: number, { measured }: Verdict): Explanation {
  const { text, limit } = columns[at] as Sweep['columns'][number];
  const valuesWith = (kind: SweepRow['result']): string[] =>
    rows.filter(({ cells }) => cells[at]?.result === kind).map(({ value }) => value);
  const [good, bad] = [valuesWith('holds'), valuesWith('breaks')];
  const metric = limit && good.length > 0 ? measured?.[0]?.text : undefined;
  return explainSweep(
    { kind: 'metric', name: metric ?? text },
    { kind: 'crossing', constant: name, good, bad, limit: metric ? limit : null },
  );
}

function explainSweep(subject: Subject, outcome: Outcome): Explanation {
  return { subject, outcome, trigger: noTrigger, facts: [] };
}
