import { specificationsFor } from '../../../src/execution/simulator/verdicts/specifications.ts';
import type { Scenario } from '../../../src/language/model/scenario.ts';
import type { System } from '../../../src/language/model/system.ts';
import { replayOf } from '../../../src/tools/explorer/output/replay.ts';
import { type ExploredText, exploredText } from './kit.ts';

const specifications = new WeakMap<Scenario, ReturnType<typeof specificationsFor>>();

/** What judges the calls of a scenario, compiled once for all of its runs. */
export function judgesOf(system: System, scenario: Scenario): ReturnType<typeof specificationsFor> {
  const judges = specifications.get(scenario) ?? specificationsFor(system, scenario);
  specifications.set(scenario, judges);
  return judges;
}

/**
 * Explores a text, and compares it with simulated runs of its scenarios. What it finds must break in a simulated run too: `unrepeated` is
 * what doesn't.
 *
 * @param asked the properties that the exploration looks for.
 * @param runs so many of each scenario.
 * @param brokenIn what breaks in a run.
 */
export function compared(
  text: string,
  asked: readonly string[],
  runs: number,
  brokenIn: (explored: ExploredText, scenario: Scenario, seed: number) => readonly string[],
) {
  const result = exploredText(text);
  const { system, exploration, explored } = result;
  const found = new Set(explored.found.map(({ property: question }) => explored.properties[question]?.text));
  const missed = new Set<string>();
  for (const scenario of system.scenarios) {
    for (let seed = 1; seed <= runs; seed++) {
      for (const name of brokenIn(result, scenario, seed)) {
        if (asked.includes(name) && !found.has(name)) missed.add(`${name} in ${scenario.name}, seed ${seed}`);
      }
    }
  }
  const unrepeated = explored.found
    .filter((each) => replayOf(system, exploration, explored, each) === null)
    .map(({ property: question }) => explored.properties[question]?.text ?? 'an error');
  return { ending: explored.ending, missed: [...missed], unrepeated, text };
}
