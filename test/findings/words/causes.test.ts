// Harms whose headline has only a figure. Their facts must say where it comes from.
import { expect, test } from 'vitest';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { findExample } from '../../support/manual.ts';
import { checkOne } from '../../support/one-system.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { factsOf } from '../../support/told.ts';

function explainRun(text: string) {
  const { code } = checkOne(text).checked;
  const request = { code, scenarios: [], seed: null, runs: 1, trace: false, summary: true, constants: {}, limits: defaultLimits };
  return runScenarios(request).results[0]!.summary!.explanation!;
}

test('a run names the busiest link and its detour', () => {
  const scenario = 'scenario Dig (duration: 2s) { at 1s cut(pop[1], pop[2])  expect link_utilization <= 80% }';
  const { outcome, facts } = explainRun(findExample('guides/networks').replace('requires', `${scenario} requires`));
  expect(outcome).toMatchObject({ kind: 'busiest-link', share: expect.closeTo(1.1) });
  expect(facts).toMatchObject([{ kind: 'detour' }, { kind: 'link-load', names: ['pop[0] -- pop[4]'] }]);
});

test('slow requests name the queue in which they wait', () => {
  const { facts } = explainRun(`system S {
    node api[3] (cpu: 10ms)
    service Buy { needs serving(api) }
    workload fans { call Buy with (rate: 180/s) }
    scenario X (duration: 10s) { at 1s crash(api[0])  expect p99(latency(Buy)) <= 50ms }
  }`);
  expect(facts).toContainEqual(expect.objectContaining({ kind: 'queue-wait', name: 'api' }));
});

test('a route that is too slow has its links', () => {
  const text = 'system S { node r[8]  link ring(r) with (latency: 5ms)  faults C { cut 1 of r }  requires worst_latency <= 25ms }';
  expect(checkOne(text).problems[0]?.explanation?.facts.at(-1)?.links).toHaveLength(7);
});

test('a slow spread names an uplink that is enough', () => {
  const write = (uplink: string) => `import GossipSub from "dsys/broadcast/gossipsub"
  system S {
    node peer[60] (uplink: ${uplink})
    link random(peer, degree: 8) with (latency: 30ms)
    run GossipSub on peer
    scenario Block (duration: 20s) {
      at 2s call Publish(payload(1MB)) from peer[0] to peer[0]
      expect max(time_to_reach(Heard, 95%)) <= 2s
    }
  }`;
  const [lack] = factsOf(checkOne(write('10Mbps'), { fixes: true }).problems[0], 'spread-uplink');
  expect(checkOne(write(`${Math.ceil((10 * lack!.needed) / lack!.uplink)}Mbps`)).problems).toEqual([]);
});

test('a spread that a crash has cut short names the nodes behind it', () => {
  const write = (ttl: number, crashed: number) => `import Flooding from "dsys/broadcast/flooding"
  system S {
    node v[7]
    link tree(v)
    run Flooding(ttl: ${ttl}) on v
    scenario X (duration: 3s) { at 1s crash(v[${crashed}])  at 2s call Flood() from v[0] to v[0]  expect reach(Heard) >= 90% }
  }`;
  expect(explainRun(write(9, 2)).facts).toMatchObject([{ kind: 'split', names: ['v[5]', 'v[6]'] }]);
  expect(explainRun(write(1, 6))).toMatchObject({ trigger: { faults: [] }, facts: [{ kind: 'unreached' }] });
});

test('an outage that outlasts the crash of a cache says that it stays empty', () => {
  const write = (fault: string) => `system S {
    node cache (capacity: 5000/s)
    node sql[3] (cpu: 20ms)
    service Browse { needs serving(sql, behind: cache, hits: 90%) }
    workload fans { call Browse with (rate: 220/s, timeout: 1s) }
    scenario X (duration: 30s) { at 1s ${fault}  expect downtime(Browse) <= 10s }
  }`;
  const listKinds = (fault: string) => explainRun(write(fault)).facts.map(({ kind }) => kind);
  expect(listKinds('crash(cache, for: 5s)')).toEqual(['empty-cache', 'pile-up']);
  expect(listKinds('crash(cache)')).not.toContain('empty-cache');
});

test('the replay of a missed downtime goal allows for bad luck with a backlog', () => {
  const { problems } = checkOne(`system S {
    node db (capacity: 100/s, mtbf: 300d, mttr: 9s)
    workload users { call Shop with (rate: 90/s) }
    faults F { crash 1 of db }
    service Shop { needs serving(db)  requires downtime <= 1s }
  }`);
  expect(problems.find(({ code }) => code === 'DS3904')?.replay?.measure).toMatchObject({
    needsLoad: true,
    range: { least: expect.any(Number) },
  });
});
