import { expect, test } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { replaysOf } from '../../support/replays.ts';
import { factsOf } from '../../support/told.ts';
import { check } from './commands.ts';

const bridge = (faults: string, need = 'rpc', size = '') => `import Bridge from "dsys/transaction/bridge"
  system S {
    node home  node away  node verifier  node rpc${size}  node spare${size}
    timing partially_synchronous(delay: 300ms)
    standby spare of rpc (lag: 1s, failover: 1min)
    dependencies of verifier { needs ${need} }
    run Bridge(k: 1) as bridge on source: home, guardian: verifier, target: away
    faults Attack { ${faults} }
    accept stops of bridge because "A stop is tolerable."
  }`;

const isLie = (finding: Finding) => factsOf(finding, 'deceived').length > 0;

test.each([
  ['crash 1 of rpc  byzantine 1 of spare', 'rpc', '', true],
  ['pause 1 of rpc with (for: 5min)  byzantine 1 of spare', 'rpc', '', true],
  ['byzantine 1 of spare', 'rpc', '', false],
  ['crash 2 of rpc  byzantine 2 of spare', 'majority(rpc)', '[3]', true],
  ['crash 2 of rpc  byzantine 1 of spare', 'majority(rpc)', '[3]', false],
  ['crash 1 of rpc  byzantine 2 of spare', 'majority(rpc)', '[3]', false],
])('a standby is believed only after its promotion: %s', (faults, need, size, isDeceived) => {
  expect(check(bridge(faults, need, size)).errors.some(isLie)).toBe(isDeceived);
});

test('a run shows the lies of a promoted standby', () => {
  const { findings, run } = replaysOf(bridge('crash 1 of rpc with (recovers: true)  byzantine 1 of spare'));
  expect(run(findings.find(isLie)!.replay).outcome).toBe('harm');
});
