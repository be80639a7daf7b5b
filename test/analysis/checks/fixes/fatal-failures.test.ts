import { expect, test } from 'vitest';
import { checked } from './fixing.ts';

const ledger = (zones: string, nodes: number) => `import Tendermint from "dsys/consensus/tendermint"
system Ledger {
  timing partially_synchronous(delay: 50ms)
  zone ${zones}
  node v[${nodes}] in [${zones}]
  faults Rogue { byzantine 1 zone of [${zones}] }
  run Tendermint as chain on v
  service Pay { needs chain }
}`;

test('no fix makes the loss of a further zone fatal, and the advice is a fourth zone, which works', () => {
  const errors = checked(ledger('a, b, c', 4)).findings.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ code }) => code)).toEqual(['DS3003', 'DS3901']);
  for (const { fixes = [], help } of errors) expect([fixes, help]).toEqual([[], expect.stringContaining('at least 4 independent zones')]);
  expect(checked(ledger('a, b, c, d', 4)).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});
