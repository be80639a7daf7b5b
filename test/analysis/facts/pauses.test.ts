import { describe, expect, it } from 'vitest';
import { longestPause, unknownPauses, yearlyPauses } from '../../../src/analysis/facts/pause-times.ts';
import { pausesOf } from '../../../src/analysis/facts/pauses.ts';
import { worstPause } from '../../../src/analysis/facts/worst-pause.ts';
import type { Deployment, System } from '../../../src/language/model/system.ts';
import { type FaultSet, noFaults } from '../../../src/theory/quorums/fault-sets.ts';
import { checkText, systemIn } from '../../support/pauses.ts';

const second = 1e9;
const election = 'pauses "election" when one of members fails with (mean: 1s, p99: 2s, silent_mean: 10s, silent_p99: 20s)';
const single = (lines: string, attributes = '', zones = '') =>
  systemIn(`protocol P(on_off: Bool = false) { ${lines} }
    system S { zone a, b ${zones}  node r[4] in [a, a, a, b] (${attributes})  run P on r }`);
const longest = (system: System, faults: Partial<FaultSet>, deployments = system.deployments) =>
  longestPause(system, deployments, { ...noFaults, ...faults }).time / second;
const yearly = (system: System, deployments = system.deployments) =>
  yearlyPauses(system, deployments).causes.map(({ kind, index, count, time }) => [
    kind,
    index,
    +count.toFixed(6),
    +(time / second).toFixed(6),
  ]);

describe('the pauses of a deployment', () => {
  it('name the nodes that can cause them, and the chance', () => {
    const system = single(`${election}  pauses "wait" when any of members - members.first fails with (mean: 3s, p99: 2 * round_trip(99%))`);
    expect(pausesOf(system, system.deployments[0] as Deployment).pauses).toMatchObject([
      {
        name: 'election',
        nodes: [0, 1, 2, 3],
        chance: 0.25,
        lengths: [{ killed: { mean: second, p99: 2 * second }, silent: { p99: 20 * second } }],
      },
      { name: 'wait', nodes: [1, 2, 3], chance: 1, lengths: [{ silent: { mean: 3 * second, p99: 4e6 } }] },
    ]);
  });

  it.each([
    ['pauses never', []],
    [`${election} if on_off`, []],
    ['', ["`P` doesn't state its pauses"]],
    ['pauses "x" when any of members fails with (mean: 1s - 2s, p99: 1s)', [expect.stringContaining('a time is negative')]],
    ['pauses "x" when any of members fails with (mean: delay, p99: delay)', [expect.stringContaining("can't be computed")]],
  ])('are none or unknown with `%s`', (lines, reasons) => {
    const system = single(lines);
    expect(pausesOf(system, system.deployments[0] as Deployment).pauses).toEqual([]);
    expect(unknownPauses(system, system.deployments).map(({ reason }) => reason)).toEqual(reasons);
  });

  it('take the shorter time only for a crash on a machine that refuses connections', () => {
    expect(longest(single(election), { crashed: [0] })).toBe(20);
    const refusing = single(election, 'refuses: true');
    expect([{}, { crashed: [0] }, { outages: [1] }, { omitting: [0] }].map((faults) => longest(refusing, faults))).toEqual([0, 2, 20, 20]);
  });
});

describe('pauses in a year', () => {
  const days = (count: number) => `mtbf: ${count}d, mttr: 1h`;

  it('count the failures of the leader and of its zone', () => {
    expect(yearly(single(election, days(73), `(${days(365)})`))).toEqual([
      ['group', 0, 5, 50],
      ['zone', 0, 0.75, 7.5],
      ['zone', 1, 0.25, 2.5],
    ]);
  });

  it('count only the longest pause when a zone holds two offices', () => {
    const standby = 'pauses "standby" when one of members fails with (mean: 4s, p99: 4s)';
    expect(yearly(single(`${election} ${standby}`, '', `(${days(365)})`))).toEqual([
      ['zone', 0, 1, 0.75 * 10 + 0.25 * 4],
      ['zone', 1, 0.5, 0.25 * 10 + 0.25 * 4],
    ]);
  });

  it('count a pause that recurs for as long as the node is down', () => {
    const turns = 'pauses "missed turn" when any of members fails with (mean: 5s, p99: 5s, every: 1min)';
    expect(yearly(single(turns, days(365)))).toEqual([['group', 0, 4, 4 * 60 * 5]]);
  });

  it('name what has no `mtbf`', () => {
    const system = single(election, 'availability: 99%');
    expect(yearlyPauses(system, system.deployments).withoutMtbf).toEqual([
      { kind: 'group', index: 0, canFail: true },
      { kind: 'zone', index: 0, canFail: false },
      { kind: 'zone', index: 1, canFail: false },
    ]);
  });
});

describe('the longest pause under a fault model', () => {
  const worst = (faults: string, placement = '[a, b, c]') => {
    const system = systemIn(`protocol P {
        role broker { }  role controller { }
        pauses "failover" when one of broker fails with (mean: 1s, p99: crashed * 10s)
        pauses "election" when one of controller fails with (mean: 1s, p99: 3s, background: true)
      }
      system S {
        zone a, b, c, d  node x[3] in [a, b, c]  node y[3] in ${placement}
        faults F { ${faults} }  run P on broker: x, controller: y
      }`);
    return worstPause(system, system.deployments, system.faultModels[0] ?? null).time / second;
  };

  it.each([
    ['crash 1 of y', undefined, 0],
    ['crash 1 of x + y', undefined, 10],
    ['crash 2 of x + y', undefined, 20],
    ['crash 1 of x  crash 1 of y', undefined, 13],
    ['crash 3 of x[0..1] + y', undefined, 23],
    ['outage 1 of [a, b, c, d]', undefined, 13],
    ['outage 1 of [a, b, c, d]', 'd', 10],
    ['outage 1 of [a, b, c, d]  crash 1 of x', 'd', 20],
  ])('`%s`, controllers in %s', (faults, placement, seconds) => {
    expect(worst(faults, placement)).toBe(seconds);
  });
});

describe('a used deployment', () => {
  const layered = (lines: string) =>
    systemIn(`protocol Store { pauses "election" when one of members fails with (mean: 1s, p99: 2s) }
      protocol Db { uses store: Store  role db { }  role meta { }  ${lines} }
      system S {
        zone a, b (mtbf: 365d, mttr: 1h)
        node pg[2] in [a, b]  node kv[2] in [a, b]
        run Store on kv  run Db on db: pg, meta: kv
      }`);
  const failover = 'pauses "failover" when one of db fails with (mean: 30s, p99: 40s)';
  const times = (lines: string) => {
    const system = layered(lines);
    return [{ crashed: [0] }, { crashed: [2] }, { outages: [0] }].map((faults) => longest(system, faults, system.deployments.slice(1)));
  };

  it('adds its pause, and stops its user unless that tolerates it', () => {
    expect(times(failover)).toEqual([40, 2, 42]);
    expect(times(`${failover}  tolerates pauses of store for 10s`)).toEqual([40, 0, 42]);
    expect(times(`${failover}  tolerates pauses of store for 1500ms`)).toEqual([40, 2, 42]);
    expect(times('pauses never')).toEqual([0, 2, 2]);
  });

  it('counts once if both are needed', () => {
    const system = layered(failover);
    expect(yearly(system)).toEqual([0, 1].map((zone) => ['zone', zone, 0.75, 15.5]));
  });
});

it.each([
  ['pauses never  pauses never', 'DS1051'],
  ['pauses "" when any of members fails with (mean: 1s, p99: 1s)', 'DS1051'],
  ['pauses "x" when any of members fails with (mean: 1s)', 'DS1214'],
  ['pauses "x" when any of members fails with (mean: 1s, p99: 1s, silent_p99: 2s)', 'DS1051'],
  ['pauses "x" when any of members fails with (mean: 1s, p99: 1s) if available(majority(members))', 'DS1051'],
  ['pauses never  tolerates pauses of store for 1s', 'DS1051'],
])('`%s` is reported as %s', (lines, code) => {
  const errors = checkText(`protocol P { ${lines} }`).findings.filter(({ severity }) => severity === 'error');
  expect(errors.map((finding) => finding.code)).toEqual([code]);
});

it('reserves none of its words', () => {
  const text =
    'protocol P { const one = 1  const fails = one  const never = fails  const tolerates = never  const pauses = tolerates  pauses never }';
  expect(checkText(text).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});
