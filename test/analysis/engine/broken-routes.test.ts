/* What checks say about routes that break, and that runs agree. */
import { expect, test } from 'vitest';
import { Engine } from '../../../src/analysis/engine/index.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { fileWith, replaysOf, resultsOf } from '../../support/replays.ts';

const routed = (faults: string, lines: string) => `import Etcd from "dsys/products"
  system S { node e[3] (forwards: false, availability: 100%)  node r[3] (forwards: true)
    link main = e -- r[0] with (latency: 1ms, reroute: 8s)
    link e -- r[1] with (latency: 2ms, reroute: 20s)
    link e -- r[2] with (latency: 3ms)
    domain duct tray = main
    faults F { ${faults} }  ${lines} }`;

function assess(text: string) {
  const { system } = replaysOf(text);
  return new Engine(system).assess(0, system.faultModels[0]!);
}

test.each(['crash 1 of r', 'cut 1 of nodes', 'outage 1 of [tray]'])('goals count `reroute` after %s', (faults) => {
  for (const goal of ['requires downtime <= 5s', 'survives F with (rto: 5s)']) {
    const text = routed(faults, `service Shop { needs e[0], e[1]  ${goal} }`);
    const { findings, run } = replaysOf(text);
    expect(run(findings[0]!.replay!)).toMatchObject({ outcome: 'harm', measured: 8e9 });
    expect(replaysOf(text.replace('5s', '9s')).findings).toEqual([]);
  }
});

test.each([
  ['crash 1 of r[1..2]', 0],
  ['crash 1 of e', 0],
  ['crash 1 of r', 8e9],
  ['crash 2 of r', 20e9],
])('only the routes in use add to a pause: %s', (faults, time) => {
  expect(assess(routed(faults, 'service Shop { needs atleast(2, e) }')).pause.time).toBe(time);
});

test.each([
  [
    'the only node with a quick link is left without a route',
    'link web[0] + db -- r[0]  link web[1] -- r[0] with (reroute: 200s)  link web[1] + db -- r[1] with (latency: 10ms)',
  ],
  [
    'the first detour leads to the same relay',
    `link web + db -- r[0]  link web -- r[1]  link db -- r[2]
     link r[0] -- r[1..2] with (reroute: 200s)  link r[1] -- r[2] with (latency: 10ms)`,
  ],
])('a service waits for a long `reroute` if %s', (_, links) => {
  const { findings, run } = replaysOf(`system S { node r[3] (forwards: true)  node web[2] (forwards: false)  node db (forwards: false)
    ${links}  faults F { crash 1 of r[0] }  service Shop { needs atleast(1, web), db } }`);
  expect(findings).toMatchObject([{ code: 'DS3902' }]);
  expect(run(findings[0]!.replay!)).toMatchObject({ outcome: 'harm', measured: 200e9 });
});

test.each([
  ['a service', 'service Chain { needs CometBFT }'],
  ['a called deployment', 'workload pay on app { call Submit(command: unique) to any(v) with (rate: 1/s, timeout: 3s) }'],
])('a long `reroute` that only may stop %s leaves it open, unless a goal allows it', (_, lines) => {
  const isOpen = (reroute: string, goal = '') => {
    const { report } = replaysOf(`import CometBFT from "dsys/products"
      system S { node r[2] (forwards: true)  node v[4] (forwards: false)  node app (forwards: false)
        link v -- r[0] with (reroute: ${reroute})  link v + app -- r[1] with (latency: 10ms)
        run CometBFT on v  faults F { crash 1 of r[0] }  ${lines}  ${goal} }`);
    return summaryOf(report, { scenarios: 'apart' }).some((each) => 'gap' in each && each.gap?.name === 'service-stop');
  };
  const goal = `requires downtime(${lines.startsWith('service') ? 'Chain' : 'CometBFT'}) <= 10min`;
  expect([isOpen('200s'), isOpen('20s'), isOpen('200s', goal)]).toEqual([true, false, false]);
});

test('a failover can follow the time to `reroute`', () => {
  const measure = (faults: string) => assess(routed(faults, 'run Etcd on e')).pause.least;
  expect(measure('crash 1 of r')).toBe(8e9 + measure('crash 1 of e'));
});

test.each([
  ['omission 1 of r', true],
  ['omission 1 of r[1]', false],
  ['omission 1 of r[1]  crash 1 of r[0]', true],
  ['omission 1 of e', false],
])('routes keep taking an omitting relay: %s', (faults, isOpen) => {
  const { checked } = replaysOf(routed(faults, 'run Etcd on e'));
  expect(JSON.stringify(checked.caveats).includes('omitting-relays')).toBe(isOpen);
});

test.each([
  'service Shop { needs e[0], e[1] }',
  'node lead (forwards: false)  link lead -- r  run Etcd on lead  dependencies of lead { needs e[0] }',
])('and so do the routes to a need: %s', (lines) => {
  const isOpen = (faults: string) => JSON.stringify(replaysOf(routed(faults, lines)).checked.caveats).includes('omitting-relays');
  expect([isOpen('omission 1 of r'), isOpen('crash 1 of r')]).toEqual([true, false]);
});

test.each([1, 2])('one cut, and a client behind %i links', (count) => {
  const { findings } = replaysOf(`system S { node user  node hub (forwards: true)  node server (cpu: 1ms)
    link user -- hub  link hub -- server with (count: ${count})
    faults F { cut 1 of nodes }  service Ask { needs server }  workload w on user { call Ask with (rate: 20/s) } }`);
  expect(findings).toHaveLength(2 - count);
});

test.each([
  ['', true],
  ['at 1s crash(app[0])', true],
  ['at 1s cut(app, db)', false],
])('a service runs on a chain of hosts: %s', (fault, passed) => {
  const text = `system S { node web[2] (forwards: false)  node app[2] (forwards: false)  node db (forwards: false)
    link app -- web + db
    service Shop { needs atleast(1, web), atleast(1, app), db }
    scenario X (duration: 5s, seeds: 1) { ${fault}  expect downtime(Shop) <= 1s } }`;
  expect(resultsOf(fileWith(text).systems[0]!)[0]!.verdicts.find(({ kind }) => kind === 'expectation')).toMatchObject({ passed });
});

test.each(['outage 1 of [pipe]', 'crash 1 of r'])('a leader that is cut off by `%s` costs a failover', (faults) => {
  const holds = (goal: string) =>
    replaysOf(`import Etcd from "dsys/products"
      system S { node q[3]  node r (forwards: true)  link n = q[0] -- r  link r -- q[1..2]  link q[1] -- q[2]  domain duct pipe = n
        run Etcd on q  faults F { ${faults} }  service Shop { needs Etcd  ${goal} } }`).checked.services[0]!.holds;
  expect(holds('requires downtime <= 10ms')).not.toBe(true);
  expect(holds('survives F with (rto: 10ms)')).not.toBe(true);
  expect(holds('requires downtime <= 1min')).toBe(true);
});
