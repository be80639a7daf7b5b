import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { checkedFile } from '../../support/library.ts';
import { replaysOf } from '../../support/replays.ts';
import { runScenario } from '../../support/run-scenarios.ts';

/** Checks a file with one system, and prepares its scenarios for runs. */
export function prepared(text: string) {
  const { findings, systems } = checkedFile('service.dsys', text);
  const system = systems[0]?.system && expand(systems[0].code, { isForRuns: true }).system;
  if (!system) throw new Error(findings.map(({ message }) => message).join('\n'));
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  const runsOf = (scenario: (typeof system.scenarios)[number]) =>
    Array.from({ length: scenario.seeds }, (_, seed) => runOnce(system, programs, scenario, seed + 1));
  return { system, programs, runs: () => system.scenarios.map(runsOf) };
}

/** The first metric of each scenario in seconds, for each seed. */
export function downtimesOf(text: string) {
  const { system, runs } = prepared(text);
  return { system, downtimes: runs().map((seeds) => seeds.map((run) => (run.expectations[0]?.measured ?? Number.NaN) / 1e9)) };
}

/** The verdict on the `downtime` of the first scenario. */
export function verdictOf(text: string) {
  const { system, programs } = prepared(text);
  const [scenario] = system.scenarios;
  const result = scenario && runScenario({ system, programs, scenario, variant: null, firstSeed: 1, seeds: scenario.seeds, trace: true });
  return result?.verdicts.find((verdict) => verdict.text.includes('downtime('));
}

/** The replay of the first finding of this file with this code. */
export function replayOf(text: string, code: string, service?: string) {
  const { checked, run } = replaysOf(text);
  return run(checked.findings.find((finding) => finding.code === code && finding.service === (service ?? finding.service))!.replay!);
}
