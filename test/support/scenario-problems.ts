import type { Scenario } from '../../src/language/model/scenario.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { runScenarios } from './run-scenarios.ts';
import { isSoak } from './tries.ts';

/**
 * The problems of a shipped scenario: with all its seeds in the soak, and otherwise with as few as show what it expects.
 * @param digest the digest that its first seed must have.
 */
export function scenarioProblems(code: SystemCode, { name, seeds }: Scenario, digest?: string): readonly string[] {
  if (isSoak) return problemsOf(code, name, seeds, 1, digest);
  // Each range of seeds includes the one before, so no violation is lost.
  for (let runs = 1; runs < seeds; runs *= 4) {
    if (problemsOf(code, name, runs, 1, digest).length === 0) return [];
  }
  return problemsOf(code, name, seeds, 1, digest);
}

/** The ways in which `runs` consecutive seeds of a scenario miss its expectations. */
export function problemsOf(code: SystemCode, scenario: string, runs: number, seed = 1, digest?: string): readonly string[] {
  const request = { code, scenarios: [scenario], seed, runs, trace: false, constants: {}, limits: defaultLimits };
  const { results, findings, stopped } = runScenarios(request);
  const failed = results.flatMap(({ verdicts }) => verdicts.filter(({ passed }) => !passed));
  const found = results[0]?.runs[0]?.digest;
  return [
    ...(digest === undefined || found === digest ? [] : [`the digest is ${found}, not ${digest}`]),
    ...(stopped === 'no' && results.length > 0 && results.every(({ passed }) => passed) ? [] : [`not passed, stopped: ${stopped}`]),
    ...[...findings, ...results.flatMap((result) => result.findings)].map(({ message }) => message),
    ...failed.map(({ text, detail }) => `${text}: ${detail}`),
  ];
}
