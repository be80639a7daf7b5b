/* Replays findings in the calling thread, by the parts that `dsys run --findings` uses. */

import { isOpen } from '../../src/execution/simulator/result.ts';
import type { MeasuredOutage } from '../../src/findings/explanation/measured-outage.ts';
import type { ReplayEvent } from '../../src/findings/explanation/replay-events.ts';
import type { Finding } from '../../src/findings/finding.ts';
import type { Replay } from '../../src/findings/replay.ts';
import { measurementText, obstacleText } from '../../src/findings/words/replays.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { System } from '../../src/language/model/system.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { briefFindings } from '../../src/output/report/brief-findings.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { judgeReplay, limitEvents, replayable, scenarioOfReplay } from '../../src/pipeline/replay/replays.ts';
import { withScenario } from '../../src/pipeline/replay/scenario-text.ts';
import { searchHarm, type Tried } from '../../src/pipeline/replay/search.ts';
import { listEvents } from '../../src/pipeline/replay/timeline.ts';
import { library } from './library.ts';
import { readMap } from './map-files.ts';
import { runScenarios } from './run-scenarios.ts';

const workspace = new Workspace({ readText: readMap, library });
const uri = 'file:///replayed.dsys';

export function fileWith(text: string) {
  workspace.setText(`${uri}~`, text);
  return workspace.check(`${uri}~`);
}

export function resultsOf(code: SystemCode, scenarios: readonly string[] = [], limits = defaultLimits) {
  return runScenarios({ code, scenarios, seed: null, runs: null, trace: false, constants: {}, limits }).results;
}

export interface ReplayRun extends Tried {
  readonly measured: number | null;
  readonly detail: string;
  readonly outage?: MeasuredOutage | undefined;
  readonly events?: readonly ReplayEvent[];
  readonly scenario: string;
  /** Set if only this variant of the replay has shown the harm. */
  readonly variant?: Replay;
}

/** Checks a file with one system. */
export function replaysOf(text: string, limits = defaultLimits) {
  workspace.setText(uri, text);
  const report = checkFile(workspace, uri, { fixes: false, effort: 5 });
  const checked = report.systems[0]!;
  const { code, system } = checked;
  if (!system) throw new Error(report.findings.map(({ message }) => message).join('\n'));
  const run = (replay: Replay, isWorstCase = false): ReplayRun => runReplay(text, code, system, replay, isWorstCase, limits);
  const runFirst = (replay: Replay): ReplayRun => runOnce(text, code, system, replay);
  const shown: readonly Finding[] = briefFindings(report.findings);
  return { report, checked, system, shown, findings: replayable(shown), run, runFirst };
}

export function runReplay(
  text: string,
  code: SystemCode,
  system: System,
  replay: Replay,
  isWorstCase = false,
  limits = defaultLimits,
): ReplayRun {
  const search = searchHarm<ReplayRun>(system, replay);
  let step = search.next();
  while (!step.done) {
    const [variant] = step.value;
    step = search.next({ ...runOnce(text, code, system, variant, isWorstCase, limits), ...(variant !== replay && { variant }) });
  }
  return step.value;
}

/** What the scenario of a replay shows after an edit of the system. */
export function runCured(
  text: string,
  code: SystemCode,
  system: System,
  replay: Replay,
  [cause = '', remedy = '']: readonly string[],
): Tried {
  const chosen = scenarioOfReplay({ text, code, fileAs: fileWith }, system, replay, false);
  if (chosen.kind === 'none') return { outcome: 'not-checked' };
  const { start, end } = code.span;
  const longer = withScenario(text, code, chosen.scenario);
  const cured = longer.slice(0, start) + longer.slice(start, end - 1).replaceAll(cause, remedy) + longer.slice(end - 1);
  const [result] = resultsOf(fileWith(cured).systems.find(({ name }) => name === code.name)!, [chosen.scenario.name]);
  return judgeReplay(system, replay, chosen.scenario, result!.verdicts, isOpen);
}

export function runOnce(
  text: string,
  code: SystemCode,
  system: System,
  replay: Replay,
  isWorstCase = false,
  limits = defaultLimits,
): ReplayRun {
  const chosen = scenarioOfReplay({ text, code, fileAs: fileWith }, system, replay, isWorstCase);
  if (chosen.kind === 'none')
    return { outcome: 'not-checked', isAborted: true, measured: null, detail: obstacleText(replay.measure, chosen.error), scenario: '' };
  const [result] = resultsOf(chosen.code, [chosen.scenario.name], {
    ...limits,
    events: Math.min(limits.events, limitEvents(chosen.scenario)),
  });
  const replayed = judgeReplay(system, replay, chosen.scenario, result!.verdicts, isOpen);
  const measured = replayed.verdict?.measured?.[0]?.value ?? null;
  return {
    outcome: replayed.outcome,
    isAborted: replayed.isAborted,
    measured,
    detail: measurementText(replay, replayed),
    outage: replayed.verdict?.outage,
    events: listEvents(system, replay, chosen.scenario, replayed, result!.shown),
    scenario: chosen.scenario.lines.join('\n'),
  };
}
