/* Chooses the run that the result of an exploration shows, and explains it in the result's first lines. */

import { remark } from '../../../execution/simulator/cause/evidence.ts';
import { causeOf } from '../../../execution/simulator/cause/find-cause.ts';
import type { RunResult, ScenarioResult, Violation } from '../../../execution/simulator/result.ts';
import { summarize } from '../../../execution/simulator/summary/summarize.ts';
import { EventKind } from '../../../execution/simulator/trace/trace.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { System } from '../../../language/model/system.ts';
import type { ExplorationResult } from '../explore.ts';
import type { Counterexample } from '../search/violations.ts';
import { type CounterexampleReplay, violationIn } from './replay.ts';

/** `replays` are those of `explored.found`. `trace` says whether the shown run includes its trace. */
export function withHeadline(
  system: System,
  explored: ExplorationResult,
  replays: readonly (CounterexampleReplay | null)[],
  result: ScenarioResult,
  trace: boolean,
): ScenarioResult {
  const runs = explored.found.flatMap((found, at) => (replays[at] ? [{ ...replays[at], found }] : []));
  const unexpected = runs.find(({ found }) => !explored.properties[found.property]?.shouldBreak);
  const replay = unexpected ?? runs[0];
  if (!replay) return result;
  const shown = { ...replay.run, trace: trace ? replay.run.trace : null };
  // An expected run doesn't explain why the exploration failed.
  if (!unexpected && result.findings.length > 0) return { ...result, shown };
  const violation = violationIn(replay.run, explored, replay.found);
  const violations = violation && !(explored.rules?.instant.length && isIntermediate(replay.run, violation)) ? [violation] : [];
  const ending = explored.clock ? undefined : endingOf(explored, replay.found);
  const cause = causeOf(system, { ...replay.run, violations }, () => false, ending);
  const explained = { ...result, shown, cause };
  // The times of a replay are arbitrary, so only a violation is worth a summary, and only a history is worth a picture.
  const summary = summarize(system, replay.expectations, { ...explained, shown: { ...shown, violations } }, replay.observations);
  const isHistory = summary?.picture?.kind === 'history';
  if (!summary || !(isHistory || cause)) return explained;
  const findings = result.findings.map((each, at) => (at === 0 && unexpected ? { why: summary.reason, ...each } : each));
  return { ...explained, findings, summary: isHistory ? summary : { ...summary, picture: null } };
}

/** Whether the simulator saw an invariant break before the last state. With instant messages, the explorer didn't judge that moment. */
function isIntermediate({ trace }: RunResult, { kind, time }: Violation): boolean {
  return kind === 'invariant' && trace?.kind.some((event, row) => event === EventKind.state && (trace.time[row] as number) > time) === true;
}

/** Why a counterexample to liveness never gets any further. */
function endingOf({ cache }: ExplorationResult, { path, loops }: Counterexample): Fact[] {
  const lost = path.map(({ outcome }) => cache.outcomes.faultEvents.get(outcome)).find((event) => event?.kind === 'lost call');
  const ending = remark(loops ? 'loop' : 'halt');
  return lost ? [{ kind: 'lost-call', operation: lost.operation }, ending] : [ending];
}
