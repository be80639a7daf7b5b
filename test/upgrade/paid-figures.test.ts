// Beside a line for `success`, the figures of an operation are those of 0.7, whose `dsys run --format json` gave the recorded values.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runToSave } from '../output/report/saved-runs.ts';

const recorded: { call: string; faults: string; figures: (number | null)[] }[] = JSON.parse(
  readFileSync(new URL('../released/c85255be-paid-figures.json', import.meta.url), 'utf8'),
);

const lines = ['success(Ask) >= 0%', 'throughput(Ask) >= 0/s', 'downtime(Ask) <= 1h'].concat(
  ['mean', 'p50', 'p99', 'max'].map((statistic) => `${statistic}(latency(Ask)) <= 1h`),
);

test.each(recorded)('$call, $faults', ({ call, faults, figures }) => {
  const { expectations } = runToSave(`protocol Echo { operation Ask()  on op: Ask { reply } }
    system Pool {
      node server[3]  node user[2]
      link user -- server with (latency: uniform(2ms, 40ms))
      run Echo on server
      workload w on user { call Ask() to ${call} }
      scenario S (duration: 12s) { ${faults}  ${lines.map((line) => `expect ${line}`).join('  ')} }
    }`);
  expect(expectations.map(({ measured }) => measured)).toEqual(figures);
});
