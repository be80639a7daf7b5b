// Simulates the first scenario or exploration of each file, and prints what the panel would get, for `dev-page.mjs`.

import { readFileSync } from 'node:fs';
import { sweepSummary } from '../../../src/execution/simulator/summary/sweep.ts';
import { toViewModel } from '../../../src/output/editor-api/to-view-model.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { checkedFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

const views = process.argv.slice(2).map((subject) => {
  const [file = '', name] = subject.split(':');
  const { code, system } = checkedFile('dev.dsys', readFileSync(file, 'utf8')).systems[0]!;
  const request = { code, scenarios: [name ?? code.scenarios[0]!.name], trace: true, constants: {} };
  const { results } = code.explorations.some((each) => each.name === name)
    ? runExplorations(request)
    : runScenarios({ ...request, seed: null, runs: 2, summary: true, limits: defaultLimits });
  const result = results.find(({ passed }) => !passed) ?? results[0]!;
  return { ...toViewModel(system!, result, ({ uri }) => ({ uri, line: 0, character: 0 })), sweep: sweepSummary(results) ?? undefined };
});
process.stdout.write(JSON.stringify(views));
