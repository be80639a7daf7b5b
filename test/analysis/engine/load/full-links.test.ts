// What backlogs and overloaded links do to services that only share them.

import { expect, test } from 'vitest';
import { fileWith, replaysOf, resultsOf } from '../../../support/replays.ts';
import { check } from '../commands.ts';

test.each([
  ['50s', ['Browse']],
  // Its own requests are dropped meanwhile, so a run waits for 55s.
  ['35s', []],
  ['5s', []],
])('a service stops if it waits over a minute behind the backlog of a failover of %s', (after, stopped) => {
  const { errors } = check(`system Shop {
    node api[2] (capacity: 100/s, cpu: 10ms)
    node db[2]
    faults Db { crash 1 of db }
    service Orders { needs failover(db, after: ${after}), serving(api)  survives Db with (rto: 30min) }
    service Browse { needs serving(api) }
    workload buyers { call Orders with (rate: 120/s) }
    workload readers { call Browse with (rate: 50/s, timeout: 1s) }
  }`);
  expect(errors.map(({ service }) => service)).toEqual(stopped);
});

const wan = (traffic: string, more = '', retries = 0) => `system Wan {
  node user (forwards: false)
  node router[3] (forwards: true)
  node api (forwards: false, cpu: 1ms)
  link user -- router[0]
  link mesh(router) with (bandwidth: 1Gbps)
  link router[1] -- api
  traffic ${traffic} with (rate: 2Gbps)
  requires link_utilization <= 300%
  service Web { needs serving(api)  requires success >= 90% }
  workload users on user { call Web with (rate: 50/s, timeout: 1s, retries: ${retries}) }
  ${more}
}`;

function judge(text: string) {
  const { checked, errors } = check(text);
  return errors[0]?.numbers?.failures ?? checked.services[0]!.meetsLoadGoals;
}

test('at most 1/u of the requests succeed if they cross a link at u', () => {
  expect(judge(wan('router[0] -> router[1]'))).toBe(0.5);
  expect(judge(wan('router[1] -> router[0]'))).toBe(0.5);
  expect(judge(wan('router[0] -> router[1]', '', 1))).toBe(0.25);
  expect(judge(wan('router[0] -> router[1]', '', 4))).toBe('undecided');
  expect(judge(wan('router[0] -> router[2]'))).toBe(true);
});

test('a cut can move the overload onto the route, and the replay shows that', () => {
  const text = wan('router[0] -> router[2]', 'faults Cut { cut 1 of links(router[0], router[2]) }');
  const { findings, runFirst } = replaysOf(text);
  expect(findings.map(({ code, faultModel }) => [code, faultModel])).toEqual([['DS3907', 'Cut']]);
  expect(runFirst(findings[0]!.replay!).measured).toBeCloseTo(0.5, 1);
});

test.each([
  ['', 'holds'],
  ['at 1s cut(pop[0], pop[1])', 'not-checked'],
])('a run with `%s` measures `link_utilization` only on links of known bandwidth', (action, result) => {
  const file = fileWith(`system Net {
    node pop[3] (forwards: true)
    link pop[0] -- pop[1] with (bandwidth: 100Gbps)
    link pop[2] -- pop[0..1]
    traffic pop[0] -> pop[1] with (rate: 70Gbps)
    scenario S (duration: 5s, seeds: 1) { ${action}  expect link_utilization <= 80% }
  }`);
  const [verdict] = resultsOf(file.systems[0]!)[0]!.verdicts;
  expect(verdict!.notChecked === undefined ? 'holds' : 'not-checked').toBe(result);
});
