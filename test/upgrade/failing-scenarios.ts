import { expand } from '../../src/language/model/expand/expand.ts';
import type { ScenarioCode, SystemCode } from '../../src/language/model/system-code.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { foundBreak, isSearchable, listSearchSchedules } from '../../src/pipeline/search.ts';
import { runExplorations } from '../../src/tools/explorer/workers/explore.ts';
import { runScenarios } from '../support/run-scenarios.ts';
import { problemsOf } from '../support/scenario-problems.ts';

interface Options {
  /** The scenarios and explorations that needn't run, as `System.Name`. */
  readonly skipped: readonly string[];
  /** Whether a scenario must also survive a search of message orders, as in `dsys test`. */
  readonly searches: boolean;
}

/** The scenarios and explorations of a system that don't pass, as `System.Name`. */
export function findFailingScenarios(code: SystemCode, { skipped, searches }: Options): string[] {
  const qualify = ({ name }: { readonly name: string }): string => `${code.name}.${name}`;
  const isWanted = (each: { readonly name: string }): boolean => !skipped.includes(qualify(each));
  const fails = (scenario: ScenarioCode): boolean => failsWithItsSeeds(code, scenario) || (searches && failsInSearch(code, scenario));
  const scenarios = code.scenarios.filter(isWanted).filter(fails);
  const explorations = code.explorations.filter(isWanted).filter(({ name }) => !passesExploration(code, name));
  return [...scenarios, ...explorations].map(qualify);
}

function failsWithItsSeeds(code: SystemCode, { name }: ScenarioCode): boolean {
  const { system } = expand(code, { isForRuns: true });
  const seeds = system?.scenarios.find((scenario) => scenario.name === name)?.seeds ?? 1;
  return problemsOf(code, name, seeds).length > 0;
}

/** Each schedule gets one run, because the five of `dsys test` would take most of the test's time. */
function failsInSearch(code: SystemCode, scenario: ScenarioCode): boolean {
  if (!isSearchable(code, scenario)) return false;
  const request = { code, scenarios: [scenario.name], seed: null, runs: 1, trace: false, constants: {} };
  return listSearchSchedules(code, scenario)
    .flatMap((schedule) => runScenarios({ ...request, schedule, safetyOnly: true, limits: defaultLimits }).results)
    .some(foundBreak);
}

function passesExploration(code: SystemCode, name: string): boolean {
  const { results } = runExplorations({ code, scenarios: [name], constants: {} });
  return results.length > 0 && results.every(({ passed }) => passed);
}
