import { printableLine } from '../../base/printable.ts';
import { counted, formatCount, formatTime, listed } from '../../base/units.ts';
import type { Explanation, Fact } from '../../findings/explanation/explanation.ts';
import type { ReplayEvent } from '../../findings/explanation/replay-events.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Mark } from '../../findings/mark.ts';
import { predictsHarm, type Replay } from '../../findings/replay.ts';
import type { Replayed } from '../../findings/replayed.ts';
import { phraseFacts } from '../../findings/words/facts.ts';
import { headlineOf } from '../../findings/words/findings.ts';
import { agree, quote, toSentence } from '../../findings/words/grammar.ts';
import { writeHeadline } from '../../findings/words/headline.ts';
import { phraseEvent } from '../../findings/words/replay-events.ts';
import { describeOmission, predictionText } from '../../findings/words/replays.ts';
import type { Offer } from '../../pipeline/replay/replays.ts';
import type { WrittenScenario } from '../../pipeline/replay/scenario-text.ts';
import { toStoredReplay } from '../../stored/fault-words.ts';
import { locationOf } from './json.ts';
import type { SourceLocator } from './sources.ts';
import type { Style } from './style.ts';

/** The result of one replay. */
export interface ReplayReport extends Pick<Replayed, 'outcome'> {
  /** The duration in ns, or the number of lost writes. Null if there is none, or if everything is lost. */
  readonly measured: number | null;
  readonly system: string;
  /** Null for the worst case of a fault model. */
  readonly finding: Finding | null;
  readonly replay: Replay;
  /** Null if none can show it. */
  readonly scenario: WrittenScenario | null;
  /** What was measured, or why nothing was. */
  readonly detail: string;
  /** What the runs show, which may differ from the finding. */
  readonly explanation: Explanation;
  readonly events: readonly ReplayEvent[];
  /** The limit on events, if it has stopped a run. */
  readonly limit?: number;
  readonly isAborted?: Replayed['isAborted'];
  /** How many other scenarios haven't shown the harm either. */
  readonly retries?: number;
}

export interface ReplayTextOptions {
  readonly places: SourceLocator;
  readonly style: Style;
  readonly verbose: boolean;
  readonly save: boolean;
  /** Set if several systems are replayed. */
  readonly namesSystem: boolean;
}

const results = {
  harm: { head: 'FAIL', color: 'red', summary: 'with harm' },
  harmless: { head: 'pass', color: 'green', summary: 'without harm' },
  unseen: { head: 'ran ', color: 'yellow', summary: "with no harm seen, which doesn't rule it out" },
  unreproduced: { head: 'ran ', color: 'yellow', summary: "not reproduced, which doesn't rule out the harm" },
  unchecked: { head: 'skip', color: 'yellow', summary: 'not replayed' },
  stopped: { head: 'open', color: 'yellow', summary: 'stopped by a limit' },
} as const;

function classify({ outcome, replay, limit }: ReplayReport): keyof typeof results {
  if (outcome === 'harm') return 'harm';
  if (limit) return 'stopped';
  if (outcome === 'not-checked') return 'unchecked';
  if (replay.isOpen) return 'unseen';
  return predictsHarm(replay.measure) ? 'unreproduced' : 'harmless';
}

/** Says what runs in place of scenarios. */
export function renderChoice(path: string, offers: readonly Offer[]): string {
  const models = [...new Set(offers.flatMap(({ finding, replay }) => (finding ? [] : (replay.faultModel ?? []))))];
  const what =
    models.length > 0 ? `the worst ${agree(offers, 'case', 'cases')} of ${listed(models)}` : agree(offers, 'its finding', 'its findings');
  return `${printableLine(`${path} has no scenarios, so dsys plays ${what}.`)}\n\n`;
}

export function renderReplay(report: ReplayReport, options: ReplayTextOptions): string {
  const { finding, explanation, replay, scenario, system } = report;
  const { style, verbose, namesSystem } = options;
  const { head, color } = results[classify(report)];
  const origin = `${finding?.code ?? `worst case of ${quote(replay.faultModel ?? '')}`}${namesSystem ? ` in ${quote(system)}` : ''}`;
  const headline = printableLine(finding ? headlineOf(finding) : writeHeadline(explanation));
  const lines = [
    `${style.bold(`${style[color](head)}  ${headline}`)} (${printableLine(origin)})`,
    ...renderTimeline(report.events),
    ...listNotes(report, options).map(([label, text]) => `  = ${style.bold(`${label}:`)} ${printableLine(text)}`),
    ...(verbose && scenario ? scenario.lines.map((line) => `      ${printableLine(line)}`) : []),
  ];
  return `${lines.join('\n')}\n\n`;
}

function renderTimeline(events: readonly ReplayEvent[]): string[] {
  const times = events.map(({ at }) => (at === undefined ? '' : formatTime(at)));
  const width = Math.max(0, ...times.map(({ length }) => length));
  return events.map((event, row) => {
    const time = times[row] === times[row - 1] ? '' : (times[row] as string);
    return `  ${time.padStart(width)}  ${printableLine(toSentence(phraseEvent(event)))}`;
  });
}

function listNotes(report: ReplayReport, { places, verbose, save }: ReplayTextOptions): [label: string, text: string][] {
  const { finding, replay, scenario, outcome, detail, retries, limit } = report;
  const notes: [string, string][] = [];
  // The headline says what a drill predicts, without the library's terms.
  if (scenario && (verbose || !finding || !replay.trial?.drill)) notes.push(['predicted', predictionText(replay)]);
  notes.push([outcome === 'not-checked' ? 'not replayed' : 'measured', detail]);
  const causes = outcome === 'harm' ? chooseCauses(report) : [];
  if (causes.length > 0) notes.push(['why', phraseFacts(causes)]);
  if (finding && scenario) notes.push(...compareFaults(finding, report).map((text): [string, string] => ['note', text]));
  if (scenario && replay.replicas) notes.push(['note', `the run has only the replicas of one item, on ${listed(replay.replicas)}`]);
  if (limit) notes.push(['help', `a replay stops after ${formatCount(limit)} events; to run it in full, --save it as a scenario`]);
  if (scenario?.omitsWorkloads) notes.push(['left out', describeOmission(replay)]);
  if (retries && verbose) notes.push(['also tried', counted(retries, 'other scenario')]);
  const location = verbose && finding && places.of(finding.span);
  if (location) notes.push(['finding', `${location.path}:${location.line}:${location.column}`]);
  if (scenario && (verbose || save)) notes.push(['scenario', scenario.name]);
  return notes;
}

/** Where the timeline seems to contradict the headline. */
function compareFaults({ explanation }: Finding, { replay, explanation: { trigger } }: ReplayReport): string[] {
  const [predicted] = explanation?.trigger.faults ?? [];
  if (predicted?.isRestart && replay.faults.every(({ lasts }) => typeof lasts !== 'number'))
    return ['the run stays in the middle of the restart, because its `rolling` line has no `for`'];
  const played = trigger.faults.filter(({ kind }) => kind === predicted?.kind).flatMap(({ names }) => names);
  const isOther = played.length > 0 && !predicted?.names.some((name) => played.includes(name));
  return isOther ? [`the run hits ${listed(played)} instead, which the same fault model allows`] : [];
}

/** The facts of the finding that neither the timeline nor the figures repeat. */
function chooseCauses({ finding, explanation, replay: { measure } }: ReplayReport): readonly Fact[] {
  const facts = finding?.explanation?.facts ?? [];
  const hasFigure = measure.kind === 'spread' || measure.kind === 'network' || ('predicted' in measure && measure.predicted !== null);
  if (hasFigure) return facts.filter(({ kind }) => kind === 'step' || kind === 'lag');
  return explanation.facts.length > 0 ? [] : facts.slice(-1);
}

/** For an error without a replay. */
export function renderUnplayable(finding: Finding, { bold, yellow }: Style): string {
  const head = bold(`${yellow(results.unchecked.head)}  ${printableLine(headlineOf(finding))}`);
  return `${head} (${finding.code})\n  = ${bold('not replayed:')} the check names no faults to inject, and no figure that a run measures\n\n`;
}

/** A replay measures one goal, but a finding can name two. */
function confirmsFinding({ finding, outcome }: ReplayReport): boolean {
  const predicted = finding?.explanation?.outcome;
  return finding !== null && outcome === 'harm' && !(predicted?.kind === 'missed-goal' && predicted.own);
}

/** @param planned how many replays were to run. */
export function renderReplaySummary(reports: readonly ReplayReport[], planned: number, canSave: boolean): string {
  const parts = Object.entries(results).flatMap(([result, { summary }]) => {
    const { length } = reports.filter((report) => classify(report) === result);
    return length === 0 ? [] : `${length} ${summary}`;
  });
  if (reports.length < planned) parts.push(`${planned - reports.length} without a result, because dsys was interrupted`);
  const isConfirmed = reports.length === planned && reports.every(confirmsFinding);
  const confirmation = agree(planned, 'The run confirms the finding', `The runs confirm the ${planned} findings`);
  const advice = canSave ? ` To keep ${agree(planned, 'it as a scenario', 'them as scenarios')}, add --save.` : '';
  return `${isConfirmed ? confirmation : `${counted(planned, 'replay')}: ${parts.join('; ')}`}.${advice}\n`;
}

export function replayJson(reports: readonly ReplayReport[], mark: Mark, places: SourceLocator, version: string): string {
  const replays = reports.map(({ system, finding, replay, scenario, outcome, measured, detail, explanation: { facts } }) => ({
    system,
    finding: finding && { code: finding.code, message: finding.message, ...locationOf(finding.span, places) },
    ...toStoredReplay(replay),
    scenario: scenario && {
      name: scenario.name,
      text: scenario.lines.join('\n'),
      ...(scenario.imports?.length && { imports: scenario.imports }),
      ...(scenario.omitsWorkloads && { omitsWorkloads: true }),
    },
    outcome,
    measured,
    detail: facts.length > 0 && outcome !== 'not-checked' ? `${detail}: ${phraseFacts(facts)}` : detail,
  }));
  return `${JSON.stringify({ format: 'dsys-replays', version: 1, tool: { name: 'dsys', version }, mark, replays }, null, 2)}\n`;
}
