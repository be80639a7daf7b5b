/* Checks and runs agree on the routes of a service's later calls. */
import { expect, test } from 'vitest';
import { judgeBoth } from '../../../support/both-judges.ts';
import { factsOf } from '../../../support/told.ts';
import { protocols } from '../../../systems/protocols.ts';

const rpc = (line: string, forwards: boolean, more = '', actions = '') =>
  judgeBoth(`node balancer (cpu: 1ms, forwards: true)  node rpc[2] (cpu: 2ms, forwards: ${forwards})  node index[2] (cpu: 1ms, forwards: false)
    link rpc -- index + balancer  ${more}
    service Rpc { needs balancer, serving(rpc)  ${line} }
    workload wallets { call Rpc with (rate: 20/s, timeout: 2s) }
    scenario Run (duration: 8s, seeds: 1) { ${actions}  expect success(Rpc) >= 99% }`);

test.each(['prefers serving(index)', 'prefers serving(index, concurrency: 50)', 'needs serving(index)'])(
  'both name the missing route of `%s`',
  (line) => {
    const { errors, measure, explain } = rpc(line, false);
    expect(factsOf(errors[0], 'no-path')).toMatchObject([{ from: ['balancer'], to: ['index'] }]);
    expect(factsOf(errors[0], 'no-carrier')).toMatchObject([{ names: ['rpc'] }]);
    expect(measure('Run')).toBe(0);
    expect(explain('Run').map(({ kind }) => kind)).toContain('no-path');
  },
);

test.each([
  ['the host forwards', true, ''],
  ['there is a direct link', false, 'link balancer -- index'],
])('both pass if %s', (_, forwards, more) => {
  const { codes, measure } = rpc('prefers serving(index)', forwards, more);
  expect(codes).toEqual([]);
  expect(measure('Run')).toBe(1);
});

test('both pass if the preferred item has a timeout of its own', () => {
  const { codes, measure } = rpc('prefers serving(index, timeout: 100ms)', false);
  expect(codes).toEqual([]);
  expect(measure('Run')).toBe(1);
});

test('requests go on without a preferred item whose route a fault has broken', () => {
  const more = 'node hub (forwards: true)  link hub -- balancer + index  faults Hub { crash 1 of hub }';
  const { codes, measure } = rpc('prefers serving(index)', false, more, 'at 2s crash(hub)');
  expect(codes).toEqual([]);
  expect(measure('Run')).toBe(1);
});

test('a node that is stranded on one side still works on another that has it too', () => {
  const { codes, measure } = judgeBoth(
    `node store (forwards: false)  node hub (forwards: true)  node lockbox (forwards: false)  node target (forwards: false)
    node guardian[3] (forwards: false)  node indexer (forwards: false)  node pg (forwards: false)
    link hub -- store + lockbox + target + guardian + indexer  link indexer -- pg
    run Steady as chain on store
    dependencies of lockbox { needs chain }
    run Bridge(k: 2) as bridge on source: lockbox, guardian: guardian, target: target
    service Withdrawals { needs bridge }
    run Steady as db on pg
    service Explorer { needs indexer, db }
    scenario Run (duration: 5s, seeds: 1) { expect downtime(Withdrawals) <= 1s }`,
    `import Bridge from "dsys/transaction/bridge"\n${protocols.Steady.source}`,
  );
  expect(codes).toEqual([]);
  expect(measure('Run')).toBeLessThan(1e9);
});
