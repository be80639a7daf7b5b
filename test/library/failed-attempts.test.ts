/* A partition can make Redis Sentinel's first attempt to fail over miss, and the next one waits. */
import { expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/index.ts';
import { componentOf } from '../../src/analysis/needs/service-graph.ts';
import { problemsOf } from '../support/scenario-problems.ts';
import { systemText, verdictOf } from './verdict.ts';

const outage = 'outage any zone with (recovers: true)';
const split = 'partition with (for: 20s)';

function carts(failoverTimeout: string, faults: string, more = '') {
  return verdictOf(
    systemText(`
      zone a, b, c
      node redis[3] in [a, b, c]
      node sentinel[3] in [a, b, c]
      node web in b
      faults Bad { ${faults} }
      run Redis(down_after: 5s, failover_timeout: ${failoverTimeout}) on redis: redis, sentinel: sentinel
      accept lost_writes of Redis because "A lost cart is no harm."
      accept data_loss of Redis because "A lost cart is no harm."
      accept split_brain of Redis because "A lost cart is no harm."
      ${more}`),
  );
}

const run = (expectation: string): string => `
  workload shoppers on web { call Write(v: unique) to any(redis) with (rate: 2/s, timeout: 200ms, retries: 5, start: 1s) }
  scenario Both under Bad (duration: 8min) {
    at 30s outage(a, for: 1h)
    at 30s partition(sentinel[1], for: 20s)
    expect ${expectation}
  }`;

test.each([
  { timeout: '3min', outcomes: ['stops'] },
  { timeout: '10s', outcomes: [] },
])('with a failover_timeout of $timeout, the check agrees with runs', ({ timeout, outcomes }) => {
  const { errors, report } = carts(timeout, `${outage}  ${split}`, run('downtime(Write) <= 1min'));
  expect(errors.map(({ outcome }) => outcome)).toEqual(outcomes);
  expect(problemsOf(report.systems[0]!.code, 'Both', 5).length > 0).toBe(outcomes.length > 0);
});

test.each([outage, split, `crash 1 of sentinel  ${split}`])('no attempt is needed or disturbed under `%s`', (faults) => {
  expect(carts('3min', faults).errors).toEqual([]);
});

test('the pause includes the wait for the second attempt', () => {
  const pauseUnder = (faults: string): number => {
    const system = carts('10s', faults).report.systems[0]!.system!;
    return new Engine(system).assess(componentOf(system, system.deployments[0]!), system.faultModels[0]!).pause.least;
  };
  expect(pauseUnder(outage)).toBeLessThan(10e9);
  expect(pauseUnder(`${outage}  ${split}`)).toBeGreaterThan(pauseUnder(outage) + 20e9);
  const limit = `${Math.ceil(pauseUnder(`${outage}  ${split}`) / 1e9)}s`;
  expect(problemsOf(carts('10s', `${outage}  ${split}`, run(`downtime(Write) <= ${limit}`)).report.systems[0]!.code, 'Both', 10)).toEqual(
    [],
  );
});

test('so does the recovery time of a service', () => {
  const service = (rto: string): string => `service Cart { needs Redis  survives Bad with (rto: ${rto}) }`;
  const faults = `${outage}  ${split}`;
  expect(carts('10s', faults, service('40s')).errors).toMatchObject([{ service: 'Cart', outcome: 'stops' }]);
  expect(carts('10s', faults, service('65s')).errors).toEqual([]);
  expect(problemsOf(carts('10s', faults, run('downtime(Write) <= 40s')).report.systems[0]!.code, 'Both', 5)).not.toEqual([]);
});
