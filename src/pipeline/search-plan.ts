/* Decides how many runs the search for other schedules gets. The command, the editor and the API all ask here. */

import { beyondBudget } from '../analysis/checks/structure/beyond-budget.ts';
import { Engine } from '../analysis/engine/index.ts';
import { contains, isLibraryUri, type Span } from '../base/source.ts';
import { ifDecided } from '../base/work.ts';
import type { ScenarioResult } from '../execution/simulator/result.ts';
import type { Schedule } from '../language/model/builtins/schedules.ts';
import type { ProtocolCode } from '../language/model/code.ts';
import { expand } from '../language/model/expand/expand.ts';
import { findShape } from '../language/model/parts.ts';
import { variesWithSeed } from '../language/model/seed-index.ts';
import type { System } from '../language/model/system.ts';
import type { ScenarioCode, SystemCode } from '../language/model/system-code.ts';
import { listCombinations } from '../language/model/varied-values.ts';
import type { RunRequest } from './api.ts';
import { listSearchSchedules, searchRunsDefault } from './search.ts';

export interface SearchPart {
  readonly schedule: Schedule;
  readonly runs: number;
}

type Subject = Pick<RunRequest, 'code' | 'constants'>;

/** A search that is sized by cost may take this many events, or as many as the scenario's own runs. */
const minSearchEvents = 300_000;

/** This many steps of a handler take about as long as one event. */
const stepsPerEvent = 20;

/**
 * The search is shortened only where it would repeat the library's own tests. The schedules then take turns in getting a run.
 * @param results those of the scenario's own runs, one for each value of a `vary`.
 * @param chosenRuns the user's number of runs for each schedule.
 */
export function planSearch(
  subject: Subject,
  scenario: ScenarioCode,
  results: readonly ScenarioResult[],
  chosenRuns?: number,
): SearchPart[] {
  const schedules = listSearchSchedules(subject.code, scenario);
  const full = schedules.length * (chosenRuns ?? searchRunsDefault);
  const affordable = countAffordableRuns(results);
  const isShort = chosenRuns === undefined && affordable < full && isTestedByLibrary(subject, scenario);
  const total = isShort ? affordable : full;
  return schedules.map((schedule, at) => ({ schedule, runs: Math.ceil((total - at) / schedules.length) })).filter(({ runs }) => runs > 0);
}

function countAffordableRuns(results: readonly ScenarioResult[]): number {
  const events = results.reduce((sum, { shown }) => sum + (shown?.steps ?? 0) + (shown?.handlerSteps ?? 0) / stepsPerEvent, 0);
  return Math.max(1, results[0]?.seeds.count ?? 0, Math.floor(minSearchEvents / events));
}

function isTestedByLibrary({ code, constants }: Subject, scenario: ScenarioCode): boolean {
  if (hasOwnCode(code) || variesWithSeed(code)) return false;
  const index = code.scenarios.indexOf(scenario);
  const { system } = expand(code, { constants });
  const { vary = [], expectations = [] } = system?.scenarios[index] ?? {};
  if (expectations.some(({ expect }) => expect.kind === 'history')) return false;
  if (vary.length === 0) return isWithinRequirements(system, index);
  return listCombinations(vary.map(({ name, values }) => values.map((value) => [name, value] as const))).every((cell) => {
    const varied = { ...Object.fromEntries(cell), ...constants };
    return isWithinRequirements(expand(findShape(code, varied), { constants: varied }).system, index);
  });
}

function hasOwnCode({ protocols, adversaries }: SystemCode): boolean {
  const written = [...protocols.flatMap(listBehavior), ...adversaries];
  return protocols.some(({ isExternal }) => isExternal) || written.some(({ span }) => !isLibraryUri(span.uri));
}

/** A user's `product` only chooses the parameters of a protocol, so it has none of these. */
function listBehavior(protocol: ProtocolCode): { readonly span: Span }[] {
  const { handlers, functions, invariants, eventualities, responses, persistences } = protocol;
  return [...handlers, ...functions, ...invariants, ...eventualities, ...responses, ...persistences];
}

/** Whether the scenario stays within its fault model, and all requirements hold under that. An undecided one doesn't count. */
function isWithinRequirements(system: System | null, index: number): boolean {
  const scenario = system?.scenarios[index];
  if (!system || !scenario) return false;
  const model = system.faultModels[scenario.faults ?? -1] ?? null;
  if (model === null && scenario.actions.length > 0) return false;
  if (beyondBudget(system, (_, describe) => describe([])).some(({ span }) => contains(scenario.span, span))) return false;
  const engine = Engine.of(system);
  return system.deployments.every((deployment) =>
    system.protocols[deployment.protocol]?.requirements.every(
      (requirement) => ifDecided(() => engine.rulesOf(deployment, model).evaluate(requirement).holds) === true,
    ),
  );
}
