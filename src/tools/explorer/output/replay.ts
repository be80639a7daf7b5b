import type { RunResult, Violation } from '../../../execution/simulator/result.ts';
import { type RunOutcome, runWithSample } from '../../../execution/simulator/run-once.ts';
import { nameFor } from '../../../execution/simulator/shrink/shrink.ts';
import { specificationsFor } from '../../../execution/simulator/verdicts/specifications.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { scenarioText } from '../../../language/model/text/scenario-text.ts';
import type { ExplorationResult } from '../explore.ts';
import type { Counterexample } from '../search/violations.ts';
import { adversariesText, byzantineNodesIn, withAdversaries } from './adversary-text.ts';
import { type ScenarioStyle, scenarioOf } from './counterexample.ts';

/** A counterexample as the simulator repeats it. */
export interface CounterexampleReplay {
  /** A name that no scenario or exploration of the system has. */
  readonly name: string;
  /** The scenario as source text, to be inserted into the system. */
  readonly text: string;
  /** The adversaries that it needs, to be inserted before the system. It is empty if there are none. */
  readonly adversaries: string;
  readonly run: RunResult;
  readonly expectations: Scenario['expectations'];
  readonly observations: RunOutcome['observations'];
}

/** The simplest style comes first. */
const styles: readonly ScenarioStyle[] = [
  { splits: true, waits: false, retries: null, shifts: false },
  { splits: true, waits: true, retries: null, shifts: false },
  { splits: 'members', waits: true, retries: null, shifts: false },
  { splits: false, waits: true, retries: null, shifts: false },
  { splits: true, waits: true, retries: 'unheard', shifts: false },
  { splits: true, waits: true, retries: 'late', shifts: false },
  { splits: true, waits: false, retries: null, shifts: true },
];

/** Writes a counterexample as a scenario and simulates it. Null if no style reproduces the violation. The names of `earlier` are taken. */
export function replayOf(
  system: System,
  exploration: Exploration,
  explored: ExplorationResult,
  found: Counterexample,
  earlier: readonly (CounterexampleReplay | null)[] = [],
): CounterexampleReplay | null {
  const taken = [...system.scenarios, ...system.explorations, ...earlier].flatMap((each) => each?.name ?? []);
  const property = explored.properties[found.property];
  const wanted = property?.kind === 'history' ? 'History' : property?.kind === 'reachable' ? 'Reached' : (property?.text ?? 'Error');
  const name = nameFor(taken, `${exploration.name}_${wanted}`);
  const { cache } = explored;
  const byzantineNodes = byzantineNodesIn(cache, found.path, `${name}_Adversary`);
  if (!byzantineNodes) return null;
  const { system: extended, programs } =
    byzantineNodes.length > 0 ? withAdversaries(cache, byzantineNodes) : { system, programs: cache.programs };
  const choices = property?.kind === 'history' ? answerChoicesOf(explored, found) : [[]];
  for (const style of choices.flatMap((overtaken) => styles.map((each) => ({ ...each, overtaken })))) {
    if (property?.isExploredOnly && !style.waits) continue;
    const scenario = scenarioOf(exploration, explored, found, name, byzantineNodes, style);
    if (!scenario) continue;
    const specifications = specificationsFor(system, scenario);
    const outcome = runWithSample(extended, programs, scenario, 1, {
      trace: true,
      observes: true,
      limits: { keepsValues: true },
      specifications,
    });
    if (!isSame(explored, found, scenario, outcome)) continue;
    const adversaries = adversariesText(byzantineNodes, cache);
    return {
      name,
      text: scenarioText(scenario, extended),
      adversaries,
      run: outcome.result,
      expectations: scenario.expectations,
      observations: outcome.observations,
    };
  }
  return null;
}

/** The limit on the choices of answers that are simulated to find the one that violates a criterion. */
const maxAnswerChoices = 32;

/** The values of `ScenarioStyle.overtaken` that a run allows, beginning with the one in which each first answer arrives. */
function answerChoicesOf({ cache, calls }: ExplorationResult, { path }: Counterexample): readonly (readonly number[])[] {
  const answers = path.flatMap(({ outcome }) => cache.outcomes.answers[outcome] ?? []);
  let choices: readonly (readonly number[])[] = [[]];
  for (const call of calls.keys()) {
    const count = Math.max(1, answers.filter((answer) => answer.call === call).length);
    choices = choices.flatMap((before) => Array.from({ length: count }, (_, late) => [...before, late])).slice(0, maxAnswerChoices);
  }
  return choices;
}

/** The violation in a replay that a counterexample is about. The simulator may report others, such as an `eventually` at the end. */
export function violationIn({ violations }: RunResult, { properties }: ExplorationResult, found: Counterexample): Violation | undefined {
  const violated = properties[found.property];
  return violations.find(({ kind, span, property, deployment }) =>
    found.failure
      ? kind === 'assert' && span.start === found.failure.span.start
      : property === violated?.text && deployment === violated.deployment,
  );
}

function isSame(explored: ExplorationResult, found: Counterexample, { expectations }: Scenario, { result }: RunOutcome): boolean {
  const { property, failure } = found;
  if (failure && failure.kind !== 'assert') return result.error?.span.start === failure.span.start;
  const violated = explored.properties[property];
  // The simulator can repeat the steps, but it can't evaluate the condition.
  if (violated?.isExploredOnly) return !result.error;
  if (violated?.kind === 'reachable') return result.expectations[0]?.held === true;
  if (violated?.kind !== 'history') return violationIn(result, explored, found) !== undefined;
  const expect = expectations[0]?.expect;
  return expect?.kind === 'history' && result.expectations[0]?.held === expect.negated;
}
