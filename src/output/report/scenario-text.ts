import stringWidth from 'fast-string-width';
import { printable, printableLine } from '../../base/printable.ts';
import { isLibraryUri } from '../../base/source.ts';
import { counted, durationLiteral, enumerated, formatDuration, formatSeconds, listed } from '../../base/units.ts';
import { shortenHashes } from '../../base/value-tree.ts';
import type { Cause } from '../../execution/simulator/cause/cause.ts';
import { isOpen, type RunResult, type ScenarioResult, type Verdict, type Violation } from '../../execution/simulator/result.ts';
import { hasFewerCauses, type ShrinkReport, sizesText } from '../../execution/simulator/shrink/report.ts';
import { roundedText } from '../../execution/simulator/summary/limit.ts';
import type { OutlastingGoal } from '../../execution/simulator/summary/summary.ts';
import { frequencyText } from '../../execution/simulator/verdicts/frequency.ts';
import { resultOfScenario, resultOfVerdict } from '../../execution/simulator/verdicts/not-checked.ts';
import { writeCause } from '../../findings/words/cause.ts';
import { describeEstimate } from '../../findings/words/estimates.ts';
import { writeGist } from '../../findings/words/run-summary.ts';
import { scheduleText } from '../../language/model/text/schedule-text.ts';
import { isOfLibraryAlone, isToldByFinding } from './brief-run.ts';
import { coverageLines } from './coverage-text.ts';
import { explorationLines, searchText } from './exploration-text.ts';
import { isTabled, type ScenarioReport, scenarioName } from './report.ts';
import { resultMark } from './result-mark.ts';
import { markOfScenario, nameVerdict } from './scenario-mark.ts';
import { tableLines } from './service-overview-text.ts';
import type { SourceLocator } from './sources.ts';
import type { Style } from './style.ts';
import { historyLines, summaryLines, zoneLines } from './summary-text.ts';
import { type EventText, eventsBefore } from './trace-text.ts';

/** Events of the trace to show before a violation. */
const maxEvents = 15;
/** The maximum width of the first column. A longer expectation shifts only its own line. */
const maxTextWidth = 56;
/** Events are truncated because a message that carries a log could fill the screen. */
const maxEventLength = 120;
/** The maximum number of violations to show for a run. Later ones are usually consequences of the first. */
const maxViolations = 3;

/**
 * Renders what happened in a scenario. Only `verbose` repeats what its findings say.
 * @param findings those that tell what has failed, as text.
 */
export function renderScenario(report: ScenarioReport, places: SourceLocator, style: Style, verbose = false, findings = ''): string {
  const { result, searched } = report;
  const place = places.of(result.span);
  const under = result.faultModel === null ? '' : ` under ${result.faultModel}`;
  const kind = resultOfScenario(result);
  const mark = scenarioMark(report, style);
  const { summary } = result;
  const bars = summary?.picture?.kind === 'history' ? historyLines(summary.picture, style) : [];
  const isRepeated = !verbose && isToldByFinding(result);
  const told = summary && !isRepeated ? [...summaryLines(summary, style), ...unjudgedLines(report), ...bars] : [];
  const name = verbose ? scenarioName(result) : nameBriefly(result);
  const head = `${mark} ${style.bold(printable(name))}${printable(under)}`;
  if (result.explored) {
    const lines = explorationLines(result.explored, report.seconds, style, verbose || result.findings.length === 0);
    return `${[`${head} ${style.dim(`${printable(place.path)}:${place.line}`)}`, ...told, ...lines].join('\n')}\n`;
  }
  const further = searched && !verbose ? `, plus ${searched} ${adversarial}` : '';
  const lines = [
    `${head} ${style.dim(`${printable(place.path)}:${place.line}, ${seedsOf(result)}${further}${releaseOf(result)}`)}`,
    ...told,
  ];
  const steps = result.shown && !verbose ? lastSteps(result.shown, result, style) : [];
  if (!isRepeated) lines.push(...steps);
  if (result.seeds.count > 0 || kind === 'breaks') lines.push(...verdictLines(report, style, verbose));
  lines.push(...measureLines(report), ...zoneLines(result, style));
  if (searched && verbose) lines.push(style.dim(`  ${searchedText(searched, report)}`));
  if (result.coverage) lines.push(...coverageLines(result.coverage, places, style));
  lines.push(...stopLines(result, style));
  if (result.shown && verbose) lines.push(...shownRun(result.shown, summary ? undefined : result.cause, style));
  if (findings) lines.push(findings.trimEnd());
  if (isOfLibraryAlone(result)) lines.push(...steps);
  if (kind === 'breaks') lines.push(...repeatLines(report, style, verbose));
  lines.push(...shrunkRuns(report, style, verbose));
  return `${lines.join('\n')}\n`;
}

function repeatLines({ repeat, repeats = [] }: ScenarioReport, style: Style, verbose: boolean): string[] {
  const commands = !verbose && repeats.length > 0 ? repeats : [repeat];
  return commands.map((command) => `  repeat with ${style.bold(printable(command))}`);
}

/** Why a scenario passes although its calls fail. */
function unjudgedLines(report: ScenarioReport): string[] {
  const { unjudged, outlasting } = report.result.summary ?? {};
  if (outlasting) return outlastingLines(outlasting);
  if (!unjudged || markOfScenario(report) !== 'holds') return [];
  const why = unjudged.timeout === null ? '' : `The calls time out after ${formatDuration(unjudged.timeout)}. `;
  const line = `expect success(${unjudged.operation}) >= 99%`;
  return [`  ${printable(`${why}The scenario passes because no line judges them; to change that, add \`${line}\`.`)}`];
}

function outlastingLines({ name, limit, duration }: OutlastingGoal): string[] {
  const why: string = `The run ends before \`${name}\` has been down for the ${formatDuration(limit)} that its goal allows`;
  return [
    `  ${printable(why)}, so only \`dsys check\` judges that goal.`,
    `  To test it here too, write \`duration: ${durationLiteral(duration)}\`.`,
  ];
}

function measureLines(report: ScenarioReport): string[] {
  if (isTabled(report)) return [];
  const measures = (report.result.figures ?? []).filter(({ isMeasure }) => isMeasure);
  const rows = measures.map((figure) => [figure.text, `${describeEstimate(figure)}${figure.doubt ? `: ${figure.doubt}` : ''}`]);
  const notes = report.result.verdicts.filter(({ kind, isNote }) => kind === 'when' && isNote);
  return [...tableLines(rows, 8, Infinity), ...notes.map(({ text, detail }) => `  ${printable(`\`${text}\` ${detail}.`)}`)];
}

function stopLines({ stopped, isStale }: ScenarioResult, style: Style): string[] {
  if (stopped === 'limit') return [`  ${style.yellow('stopped by a limit')}`];
  return stopped === 'cancelled' && !isStale ? [`  ${style.yellow('stopped early')}`] : [];
}

function verdictLines(report: ScenarioReport, style: Style, verbose: boolean): string[] {
  const { result } = report;
  const rows = result.verdicts.filter((verdict) => verbose || needsRow(verdict, result));
  const width = Math.min(maxTextWidth, Math.max(0, ...rows.map((verdict) => stringWidth(printable(verdict.text)))));
  const lines = rows.map((verdict) => {
    const text = printable(oneLine(verdict.text));
    const fill = ' '.repeat(Math.max(0, width - stringWidth(text)));
    // The finding lists the calls that the picture shows.
    const isDrawn = result.summary?.picture?.kind === 'history' && !verdict.passed;
    const detail = isDrawn ? verdict.detail.replace(/:\n.*/s, '') : verdict.detail;
    return `  ${verdictMark(verdict, report, style)}  ${text}${fill}  ${printable(detail)}${howOften(verdict, result, style)}`;
  });
  const held = result.verdicts.filter((verdict) => verdict.passed && !rows.includes(verdict) && isWorthNaming(verdict, result));
  if (lines.length > 0 || held[0]) lines.unshift(...failureLines(result, rows, style));
  if (!held[0]) return lines;
  const names = held.map(({ text }) => oneLine(text));
  const properties = held.filter(({ kind }) => kind !== 'expectation').length;
  const all = properties > 2 ? [...names.slice(0, -properties), counted(properties, 'property', 'properties')] : names;
  return [...lines, `  ${resultMark('holds', style)}  ${printable(enumerated(all, Infinity))}${howOften(held[0], result, style)}`];
}

/** The findings tell what has failed, but a list of verdicts must not show only those that hold. */
function failureLines(result: ScenarioResult, rows: readonly Verdict[], style: Style): string[] {
  const failed = result.verdicts.filter((verdict) => resultOfVerdict(verdict, result) === 'breaks');
  if (failed.length === 0 || rows.some(({ passed }) => !passed)) return [];
  const own = failed.filter(({ span }) => !isLibraryUri(span.uri)).map(({ text }) => oneLine(text));
  const { subject } = result.summary?.explanation ?? {};
  const ofLibrary = subject && subject.kind !== 'property' ? `a guarantee of \`${subject.name}\`` : oneLine(failed[0]!.text);
  const what = own.length > 0 ? enumerated(own, Infinity) : ofLibrary;
  return [`  ${resultMark('breaks', style)}  ${printable(what)}`];
}

/** Whether a verdict has a figure or a caveat that neither its finding nor a plain "pass" tells. */
function needsRow(verdict: Verdict, { seeds, findings, shown }: ScenarioResult): boolean {
  const { passed, rate, notChecked, hasCaveats, measured, early } = verdict;
  // A property that is left open is a hint of the closing summary.
  if (verdict.isNote || (notChecked !== undefined && verdict.property !== undefined)) return false;
  if (notChecked !== undefined || hasCaveats) return true;
  if (!passed) return findings.length === 0 || (rate !== undefined && frequencyText(rate, seeds.count) !== '');
  return measured !== undefined || early !== undefined || rate?.of !== 'failures' || rate.runs < seeds.count || Boolean(shown?.error);
}

/** Beside a failure, the properties that hold only distract. */
function isWorthNaming({ isNote, notChecked, kind }: Verdict, { passed }: ScenarioResult): boolean {
  return !isNote && notChecked === undefined && (passed || kind === 'expectation');
}

function howOften({ rate }: Verdict, { seeds }: ScenarioResult, style: Style): string {
  const often = rate ? frequencyText(rate, seeds.count) : '';
  return often && style.dim(`; ${often}`);
}

/** The steps that led to an error or a violation. Those before a missed deadline have nothing to do with it. */
function lastSteps(run: RunResult, { cause, summary }: ScenarioResult, style: Style): string[] {
  if (run.error) return eventLines(run, -1, run.error.time, style);
  const violation = run.violations.find(({ property }) => property === cause?.property) ?? run.violations[0];
  const told = cause && !summary ? [`  ${style.bold(printable(writeCause(cause.explanation)))}`] : [];
  if (cause?.moments.length)
    return [
      ...told,
      ...alignEvents(
        cause.moments.map((each) => ({ ...each, time: formatSeconds(each.time) })),
        style,
      ),
    ];
  if (!violation || violation.event < 0) return told;
  return [...told, ...eventLines(run, violation.event, violation.time, style, cause?.hasHashes)];
}

function scenarioMark(report: ScenarioReport, style: Style): string {
  const mark = markOfScenario(report);
  if (mark !== null) return resultMark(mark, style);
  const { seeds, explored } = report.result;
  return seeds.count === 0 && !explored ? 'skip' : 'ran ';
}

function verdictMark(verdict: Verdict, report: ScenarioReport, style: Style): string {
  const word = nameVerdict(verdict, report);
  return word === 'skip' || word === 'hint' ? style.dim(word) : resultMark(word, style);
}

function shrunkRuns({ result, shrunk: commands }: ScenarioReport, style: Style, verbose: boolean): string[] {
  const { shrunk = [] } = result;
  if (verbose) return shrunk.flatMap((report, index) => shrunkRun(report, commands?.[index], style));
  const report = shrunk.find((each) => each.finding === null || hasFewerCauses(each));
  if (!report) return [];
  const rest = report.isCutShort ? '; --shrink-runs may shrink it further' : '';
  return [`  a smaller run that fails too, to paste into the system${style.dim(rest)}:`, ...indentScenario(report)];
}

function indentScenario({ text }: ShrinkReport): string[] {
  return text.split('\n').map((line) => `  ${printable(line)}`);
}

/** The smallest failing run as a scenario to paste into the system, and the command that runs it. */
function shrunkRun(report: ShrinkReport, command: string | undefined, style: Style): string[] {
  const { failure, runs, isCutShort } = report;
  const rest = isCutShort ? '; --shrink-runs may shrink it further' : '';
  return [
    `  smallest failing run for ${style.bold(printable(oneLine(failure)))}: ${sizesText(report)}${style.dim(`; shrinking took ${counted(runs, 'run')}${rest}`)}`,
    ...indentScenario(report),
    ...(command === undefined ? [] : [`  paste it into the system and run ${style.bold(printable(command))}`]),
  ];
}

/** A scenario that didn't fail, for use in long lists: what happened, and one line for each expectation. */
export function renderScenarioBriefly(report: ScenarioReport, style: Style): string {
  const { result, searched, seconds } = report;
  const { explored, summary } = result;
  if (explored) {
    const proof = [`${explored.claims.join('; ')} (${searchText(explored, seconds)})`, ...explored.growth].join('. ');
    return `${scenarioMark(report, style)} ${printable(scenarioName(result))} ${style.dim(printable(proof))}\n`;
  }
  const { count, first } = result.seeds;
  const runs = `${count > 1 && first === 1 ? counted(count, 'seed') : seedsOf(result)}${searched ? `, plus ${searched} ${adversarial}` : ''}`;
  const lines = [`${scenarioMark(report, style)} ${printable(scenarioName(result))} ${style.dim(runs)}`];
  const seed = `seed ${summary?.seed ?? result.shown?.seed}`;
  const origin = count > 1 && !summary?.namesSeed ? style.dim(` (${seed})`) : '';
  const isBeside =
    summary?.explanation?.outcome.kind === 'unbroken' && result.verdicts.some((each) => each.kind === 'expectation' && isOpen(each));
  if (summary && !isBeside) lines.push(`  ${printableLine(writeGist(summary))}${origin}`, ...unjudgedLines(report));
  for (const verdict of count === 0 ? [] : result.verdicts.filter(({ kind }) => kind === 'expectation')) {
    const sign = verdictMark(verdict, report, style);
    lines.push(`  ${sign}  ${printable(oneLine(verdict.text))}  ${style.dim(printable(briefDetail(verdict, count)))}`.trimEnd());
  }
  return `${[...lines, ...measureLines(report)].join('\n')}\n`;
}

function briefDetail(verdict: Verdict, seeds: number): string {
  const { measured: [quantity] = [], limit, rate, detail } = verdict;
  if (isOpen(verdict) && verdict.endsInOutage) return 'not checked: the run ends during an outage, so raise `duration`';
  if (isOpen(verdict)) return `not checked: ${oneLine(verdict.notChecked ?? detail)}`;
  if (rate?.of === 'witnesses') return `in ${rate.seen} of ${counted(rate.runs, 'seed')}`;
  if (!quantity) return seeds > 1 ? 'in every seed' : '';
  if (!limit || quantity.value === null) return oneLine(detail);
  return `${roundedText(quantity.value, quantity.unit, limit.value)}${rate && seeds > 1 ? ' at worst' : ''}`;
}

const adversarial = 'with adversarial message ordering';

/** The command that repeats the run names the schedule. */
function nameBriefly(result: ScenarioResult): string {
  if (!result.schedule) return scenarioName(result);
  const search = result.schedule === 'rewinding' ? 'with Byzantine nodes that reuse old messages' : adversarial;
  return `${scenarioName({ ...result, schedule: undefined })} ${search}`;
}

function searchedText(runs: number, { searchedWith }: ScenarioReport): string {
  return `${counted(runs, 'more run')} ${searchedWith ? `with ${listed(searchedWith.map(scheduleText), 4)}` : adversarial} found no safety violation`;
}

function seedsOf({ seeds: { count, first, last } }: ScenarioResult): string {
  if (count === 0) return 'no run finished';
  return count === 1 ? `seed ${first}` : `${counted(count, 'seed')} (${first} to ${last})`;
}

function releaseOf({ otherRelease }: ScenarioResult): string {
  return otherRelease ? `, run by dsys ${printable(otherRelease)}` : '';
}

function shownRun(run: RunResult, cause: Cause | undefined, style: Style): string[] {
  const requests = run.metrics.requests?.reduce((sum, { calls }) => sum + calls, 0);
  const sent = requests ? `, ${counted(requests, 'request')} sent` : '';
  const lines = [
    style.dim(
      `  seed ${run.seed}: digest ${run.digest}, ${counted(run.steps, 'event')}, ${counted(run.delivered, 'message')} delivered${sent}, ended at ${formatDuration(run.end)}`,
    ),
  ];
  if (cause) lines.push(`  ${style.bold(printable(writeCause(cause.explanation)))}`);
  const { error } = run;
  if (error) {
    lines.push(
      `  ${style.red(error.kind === 'limit' ? 'limit' : 'error')} at ${formatSeconds(error.time)} on ${printable(error.node)}: ${printable(error.message)}`,
    );
    lines.push(...eventLines(run, -1, error.time, style));
  }
  for (const [index, violation] of run.violations.slice(0, maxViolations).entries()) {
    lines.push(...violationLines(run, violation, index === 0 && !error, style));
  }
  const more = run.violations.length - maxViolations;
  if (more > 0) lines.push(`  ${style.dim(`and ${counted(more, 'more violation')} in this run`)}`);
  return lines;
}

function violationLines(run: RunResult, violation: Violation, withEvents: boolean, style: Style): string[] {
  const detail = violation.detail === '' ? '' : `: ${printable(violation.detail)}`;
  const line = `  ${style.red(`${violation.kind} ${printable(violation.property)} broke`)} at ${formatSeconds(violation.time)}${detail}`;
  if (!withEvents) return [line];
  // A missed deadline has no event of its own (-1), so the events before that time are shown.
  return [line, ...eventLines(run, violation.event, violation.time, style)];
}

function eventLines(run: RunResult, event: number, time: number, style: Style, hasHashes: boolean = false): string[] {
  if (!run.trace) return [];
  // If the trace was truncated earlier, its last events are unrelated to the violation.
  const last = run.trace.length > 0 ? (run.trace.time[run.trace.length - 1] as number) : 0;
  if (run.trace.truncated && last < time) return [`    ${style.dim('the trace ends before this moment')}`];
  const events = eventsBefore(run.trace, event, time, maxEvents);
  return alignEvents(hasHashes ? events.map((each) => ({ ...each, text: shortenHashes(each.text) })) : events, style);
}

function alignEvents(events: readonly EventText[], style: Style): string[] {
  const nodeWidth = Math.max(0, ...events.map((step) => stringWidth(printable(step.node))));
  const timeWidth = Math.max(0, ...events.map((step) => step.time.length));
  return events.map((step) => {
    const node = printable(step.node);
    return `    ${style.dim(step.time.padStart(timeWidth))}  ${node}${' '.repeat(nodeWidth - stringWidth(node))}  ${cut(printable(oneLine(step.text)))}`;
  });
}

function cut(text: string): string {
  return text.length > maxEventLength ? `${text.slice(0, maxEventLength - 1)}…` : text;
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
