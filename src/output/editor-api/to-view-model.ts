// Converts a simulation result to the panel's view model. The conversion is pure, so the language server runs it where
// the simulation ran and sends on only plain arrays. Row limits keep a long run manageable for the editor, and omitted
// rows are counted.

import type { Span } from '../../base/source.ts';
import { contains, sameStart } from '../../base/source.ts';
import { counted } from '../../base/units.ts';
import type { Cause } from '../../execution/simulator/cause/cause.ts';
import { isOpen, type ScenarioResult, type Verdict } from '../../execution/simulator/result.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import { notCheckedIn } from '../../execution/simulator/verdicts/not-checked.ts';
import { moveExplanation } from '../../findings/explanation/explanation.ts';
import { packInfinities } from '../../findings/explanation/infinities.ts';
import { splitCause } from '../../findings/words/cause.ts';
import { describeFact } from '../../findings/words/facts.ts';
import type { System } from '../../language/model/system.ts';
import { writesOfAll } from '../../pipeline/replay/write-calls.ts';
import { buildCodeView } from './code-view.ts';
import { handlersOf } from './handlers.ts';
import { mapRunLoads } from './link-loads.ts';
import type { RunDetails } from './run-details.ts';
import { buildScene } from './run-scene.ts';
import { playbackOf } from './run-story.ts';
import { findVictims } from './run-victims.ts';
import { noSteps, stepTableOf } from './step-table.ts';
import { Texts } from './texts.ts';
import { topologyOfRun } from './topology-view.ts';
import { bandsOf } from './trace-bands.ts';
import { findBreach } from './trace-breach.ts';
import { eventKindNames, eventsOf, maxRows, statesOf } from './trace-log.ts';
import { messagesOf } from './trace-messages.ts';
import { plotsOf } from './trace-plots.ts';
import type { CauseView, ExploredView, PlayedRun, RunView, SourcePlace, VerdictView } from './view-model.ts';
import { viewVersion } from './view-model.ts';

/** Finds the line and column of a span. Returns null if the file's text isn't available. */
export type PlaceOf = (span: Span) => SourcePlace | null;

/** Converts the simulator's nanoseconds to the view's milliseconds. */
export function toMs(ns: number): number {
  return ns / 1e6;
}

/** A light view has the tables of a trace with at most this many rows. */
const maxLightRows = 20_000;
/** The sample of messages in the scene of a light view without tables. */
const lightMessages = 3_000;

/** The view of a scenario's result; its shown run should have been made with a trace. */
export function toViewModel(system: System, result: ScenarioResult, placeOf: PlaceOf): RunView {
  return buildView(system, result, placeOf, true);
}

/** Leaves out the tables of a long run, unless they tell the story of a violation. Without messages, they tell if anything has happened. */
export function toLightView(system: System, result: ScenarioResult, placeOf: PlaceOf, key: string): RunView {
  const trace = result.shown?.trace ?? emptyTrace;
  const isShort = trace.length <= maxLightRows;
  const hasTables = isShort || result.cause !== undefined || !trace.kind.includes(EventKind.send);
  const { scene, ...view } = buildView(system, result, placeOf, hasTables);
  return { ...view, scene: scene && !isShort ? { ...scene, values: null } : scene, deferred: { key, hasTables } };
}

/** What a light view leaves out, as far as the trace of the result has it. */
export function toRunDetails(system: System, result: ScenarioResult, placeOf: PlaceOf): RunDetails {
  const { messages, events, states, steps, code, texts, omitted, scene } = toViewModel(system, result, placeOf);
  return { messages, events, states, steps, code, texts, omitted, scene };
}

function buildView(system: System, result: ScenarioResult, placeOf: PlaceOf, hasTables: boolean): RunView {
  const { shown } = result;
  const trace = shown?.trace ?? emptyTrace;
  const tabulated = hasTables ? trace : emptyTrace;
  const texts = new Texts();
  const topology = topologyOfRun(system, trace);
  const durationMs = measureRun(result, trace);
  const { messages, omitted, rowOf } = messagesOf(tabulated, durationMs, texts, maxRows);
  const events = eventsOf(tabulated, texts);
  const states = statesOf(tabulated, texts);
  const steps = tabulated.length === 0 ? noSteps : stepTableOf(trace, rowOf, maxRows);
  const problem = problemOf(result);
  const bands = bandsOf(trace, topology, durationMs, result.shown?.course?.slowExternals);
  const playback = playbackOf(system, result, bands, placeOf);
  const votes = playback?.diagram.boxes.find((box) => box.votes)?.votes;
  const quorum = system.deployments.length === 1 && votes && !votes.weights ? votes : null;
  const maxMessages = hasTables ? undefined : lightMessages;
  return {
    version: viewVersion,
    scenario: result.scenario,
    faultModel: result.faultModel,
    variant: result.variant,
    passed: result.passed,
    notChecked: notCheckedIn(result),
    problem,
    problemPlace: shown?.error ? placeOf(shown.error.span) : null,
    seed: shown?.seed ?? 0,
    seeds: result.seeds.count,
    // An axis needs a length even for a run that ended at once.
    durationMs: durationMs || 1,
    digest: shown?.digest ?? '',
    topology,
    verdicts: result.verdicts.map((verdict) => verdictView(system, result, verdict, placeOf)),
    explored: exploredView(result),
    cause: result.cause ? causeView(result.cause, rowOf, placeOf) : null,
    breach: findBreach(result, trace),
    summary: result.summary && { ...result.summary, explanation: packInfinities(result.summary.explanation) },
    summaryPlaces: result.summary?.links.map(({ span }) => placeOf(span)) ?? [],
    callers: findVictims(system, result),
    handlers: handlersOf(system, placeOf),
    messageTypes: trace.names,
    eventKinds: eventKindNames,
    variables: trace.names,
    messages,
    bands,
    playback,
    loads: mapRunLoads(system, result, topology, bands),
    scene: trace.nodes.length > 0 || playback ? { ...buildScene(system, result, trace, durationMs || 1, maxMessages), quorum } : undefined,
    ...(hasTables && messages.type.length === 0 && { offeredCalls: writeCalls(system, durationMs) }),
    events: events.table,
    states: states.table,
    steps,
    code: buildCodeView(system, trace, steps.node.length, placeOf),
    plots: plotsOf(system, trace, durationMs),
    omitted: { messages: omitted, events: events.omitted, states: states.omitted },
    texts: texts.all,
  };
}

/** What the stage needs of a result, without any path of a file. Null if its shown run has no trace. */
export function toPlayedRun(system: System, result: ScenarioResult, maxMessages: number): PlayedRun | null {
  const trace = result.shown?.trace;
  if (!trace || trace.nodes.length === 0) return null;
  const topology = topologyOfRun(system, trace);
  const durationMs = measureRun(result, trace) || 1;
  const bands = bandsOf(trace, topology, durationMs, result.shown?.course?.slowExternals);
  const told = packInfinities(result.summary?.explanation);
  const explanation = told && moveExplanation(told, () => ({ uri: '', start: 0, end: 0 }));
  return {
    topology,
    durationMs,
    bands,
    playback: playbackOf(system, result, bands, () => null),
    loads: mapRunLoads(system, result, topology, bands),
    messageTypes: trace.names,
    breach: findBreach(result, trace),
    summary: result.summary && { ...result.summary, links: [], explanation },
    verdicts: result.verdicts.map((verdict) => verdictView(system, result, verdict, () => null)),
    scene: buildScene(system, result, trace, durationMs, maxMessages),
  };
}

/** A few calls, spread over the run. */
function writeCalls(system: System, durationMs: number): string[] {
  const times = [0.1, 0.3, 0.6].map((share) => Math.floor(share * durationMs) * 1e6);
  return system.deployments.flatMap((deployment) => writesOfAll(system, deployment, times));
}

function measureRun({ shown }: ScenarioResult, trace: Trace): number {
  return toMs(Math.max(shown?.end ?? 0, trace.time[trace.length - 1] ?? 0));
}

function verdictView(system: System, result: ScenarioResult, verdict: Verdict, placeOf: PlaceOf): VerdictView {
  const broken = findViolation(system, result, verdict);
  return {
    text: verdict.text,
    kind: verdict.kind,
    ...(verdict.deployment !== undefined && { deployment: verdict.deployment }),
    ...(verdict.property !== undefined && { property: verdict.property }),
    passed: verdict.passed,
    isOpen: isOpen(verdict),
    ...(!verdict.passed && verdict.notChecked && { notChecked: verdict.notChecked }),
    ...(verdict.isNote && { isNote: true }),
    detail: verdict.detail,
    seed: verdict.seed,
    ...(verdict.measured && { measured: verdict.measured, outage: verdict.outage, rate: verdict.rate }),
    ...(verdict.explanation && { explanation: verdict.explanation, rate: verdict.rate }),
    place: placeOf(verdict.span),
    timeMs: broken ? toMs(broken.time) : null,
    ...(broken && { broken: broken.property }),
  };
}

function exploredView({ explored, stopped }: ScenarioResult): ExploredView | null {
  if (!explored) return null;
  const { assumed, claims, growth, states, found } = explored;
  return { assumed, claims, growth, size: counted(states, 'state'), steps: found[0]?.steps ?? [], isOpen: stopped !== 'no' };
}

function causeView(cause: Cause, rowOf: ReadonlyMap<number, number>, placeOf: PlaceOf): CauseView {
  const { explanation, property, documentation, variables, fork } = cause;
  return {
    explanation,
    sentence: splitCause(explanation),
    step: explanation.asides?.map(describeFact).join(' ') ?? '',
    property,
    place: placeOf(cause.span),
    documentation,
    timeMs: toMs(cause.time),
    fromMs: toMs(cause.from),
    variables,
    sides: cause.sides.map(({ node, value, decided, messages }) => ({
      node,
      value,
      decidedMs: decided === null ? null : toMs(decided),
      // A message has no row if it is beyond the view's row limit.
      messages: messages.flatMap((number) => rowOf.get(number) ?? []),
    })),
    fork: fork && { node: fork.node, timeMs: toMs(fork.time), lies: fork.lies },
  };
}

/** The time in nanoseconds at which the shown run violated a verdict's property, its expected property or its consistency criterion. */
function findViolation(
  system: System,
  { scenario, shown }: ScenarioResult,
  { span, kind, deployment }: Verdict,
): { readonly time: number; readonly property: string } | undefined {
  const expectations = [...system.scenarios, ...system.explorations].find(({ name }) => name === scenario)?.expectations ?? [];
  const index = expectations.findIndex((candidate) => sameStart(candidate.span, span));
  const expect = expectations[index]?.expect;
  const time = shown?.expectations[index]?.at;
  if (expect?.kind === 'history') return time === undefined ? undefined : { time, property: 'consistency' };
  // A verdict's span covers the property's name, whereas a violation's span covers the whole property.

  return shown?.violations.find((violation) =>
    expect?.kind === 'violated'
      ? violation.property === expect.property && violation.deployment === expect.deployment
      : violation.kind === kind && contains(violation.span, span) && (deployment === undefined || violation.deployment === deployment),
  );
}

function problemOf({ shown, stopped, explored }: ScenarioResult): string | null {
  if (shown?.error) {
    const { node, message, kind } = shown.error;
    return `${kind === 'limit' ? 'Stopped by a limit' : 'Run-time error'}${node ? ` at ${node}` : ''}: ${message}`;
  }
  // An exploration's claims already say how far it got.
  if (explored) return null;
  if (stopped === 'limit') return 'The simulation hit a limit before it tried all seeds.';
  if (stopped === 'cancelled') return 'The simulation was canceled before it tried all seeds.';
  if (shown?.trace?.truncated) return 'This run had more events than the panel can keep. It shows only the first ones.';
  return null;
}

const emptyTrace: Trace = {
  version: 1,
  nodes: [],
  zones: [],
  length: 0,
  truncated: false,
  time: new Float64Array(),
  kind: new Uint8Array(),
  node: new Int32Array(),
  peer: new Int32Array(),
  name: new Int32Array(),
  link: new Int32Array(),
  detail: new Int32Array(),
  names: [],
  details: [],
};
