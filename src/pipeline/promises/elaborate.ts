import { expand } from '../../language/model/expand/expand.ts';
import { excessOf } from '../../language/model/fault-budget.ts';
import { findGoalObstacle } from '../../language/model/measured-goal.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import type { System } from '../../language/model/system.ts';
import type { ScenarioCode, SystemCode } from '../../language/model/system-code.ts';
import type { SystemSource } from '../replay/choose-scenario.ts';
import { withScenario } from '../replay/scenario-text.ts';
import { addScenarioGoals } from '../scenario-goals.ts';
import type { GeneratedRun } from './plan.ts';

export interface ElaboratedRuns {
  /** The system with the generated scenarios instead of its own. All else keeps its place in the user's file. */
  readonly code: SystemCode;
  /** By name, with their goals. It lacks those that have an error, or that exceed their fault model. */
  readonly scenarios: ReadonlyMap<string, Scenario>;
}

export function elaborateRuns(source: SystemSource, system: System, runs: readonly GeneratedRun[]): ElaboratedRuns {
  const { text, code: original, constants = {} } = source;
  const lines = runs.flatMap(({ scenario }) => scenario.lines);
  const file = source.fileAs(withScenario(text, original, { name: '', lines }));
  const errors = file.findings.filter(({ severity }) => severity === 'error');
  const own = new Set(original.scenarios.map(({ name }) => name));
  const isSound = ({ name, span }: ScenarioCode): boolean =>
    !own.has(name) && !errors.some((error) => span.start <= error.span.start && error.span.start < span.end);
  const extended = file.systems.find(({ name }) => name === original.name);
  const written = extended?.scenarios.filter(isSound) ?? [];
  // A run can name an adversary of the library that the file doesn't import.
  const added = extended?.adversaries.filter(({ name }) => !original.adversaries.some((each) => each.name === name)) ?? [];
  const adversaries = [...original.adversaries, ...added];
  const measuredGoals = original.measuredGoals?.filter((goal) => findGoalObstacle(system, goal) === null) ?? [];
  const { shapes: _, ...unvaried } = original;
  const code: SystemCode = { ...unvaried, adversaries, scenarios: written, explorations: [], measuredGoals };
  const expanded = expand(code, { constants, isForRuns: true }).system;
  const isAllowed = ({ faults, actions }: Scenario): boolean =>
    faults === null || excessOf(system, system.faultModels[faults]!, actions).length === 0;
  const scenarios = expanded ? addScenarioGoals(code, expanded).scenarios.filter(isAllowed) : [];
  return { code, scenarios: new Map(scenarios.map((scenario) => [scenario.name, scenario])) };
}
