/* What `check` says about one system, and what its scenarios measure. */
import { defaultLimits } from '../../src/pipeline/api.ts';
import { replaysOf } from './replays.ts';
import { runScenarios } from './run-scenarios.ts';

export function judgeBoth(lines: string, imports = '') {
  const { checked, shown, system, run } = replaysOf(`${imports}\nsystem S {\n${lines}\n}`);
  const errors = shown.filter(({ severity }) => severity === 'error');
  const request = { code: checked.code, seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits };
  const runOne = (scenario: string, summary: boolean) => runScenarios({ ...request, scenarios: [scenario], summary }).results[0]!;
  return {
    system,
    errors,
    codes: errors.map(({ code }) => code),
    warnings: shown.filter(({ severity }) => severity === 'warning').map(({ code }) => code),
    gaps: checked.caveats.flatMap((each) => ('gap' in each && each.gap ? each.gap.name : [])),
    /** The facts in the summary of a scenario. */
    explain: (scenario: string) => runOne(scenario, true).summary!.explanation!.facts,
    /** The first figure that the scenario expects. */
    measure: (scenario: string) => runOne(scenario, false).verdicts.find(({ measured }) => measured?.length)!.measured![0]!.value!,
    replay: (at = 0) => run(errors[at]!.replay!).outcome,
  };
}
