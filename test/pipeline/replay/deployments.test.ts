import { expect, test } from 'vitest';
import { nameOfReplay } from '../../../src/pipeline/replay/replay-scenarios.ts';
import { fileWith, replaysOf, resultsOf } from '../../support/replays.ts';

const systemWith = (lines: string) => `import Etcd from "dsys/products"
system S { node n[7]  link ring(n)  faults Three { crash 3 of n }  ${lines} }`;

function measure(lines: string, action: string, metric: string) {
  const [code] = fileWith(systemWith(`${lines}  scenario X (duration: 7s, seeds: 1) { at 4s ${action}  expect ${metric} <= 0s }`)).systems;
  const [result] = resultsOf(code!);
  return { digest: result!.runs[0]!.digest, value: result!.shown!.expectations[0]!.measured };
}

test('a replay measures the deployment itself, and blames a split for the lost quorum', () => {
  const { findings, run } = replaysOf(systemWith('run Etcd on n'));
  const { scenario, outage } = run(findings[0]!.replay);
  expect(scenario).toMatch(/^scenario .*expect downtime\(Etcd\)/s);
  expect(outage?.facts.at(-1)).toMatchObject({ kind: 'too-few', part: 'largest', needed: 4 });
});

test.each([
  ['downtime', 'crash({n[0], n[3]})'],
  ['downtime', 'crash(n, for: 2s)'],
  ['lost_data', 'corrupt(kv)'],
])('the %s of a deployment after %s is that of a service which only needs it', (metric, action) => {
  const own = measure('run Etcd as kv on n', action, `${metric}(kv)`);
  expect(own.value).toBeGreaterThan(0);
  expect(own).toEqual(measure('run Etcd as kv on n  service kvProbe { needs kv }', action, `${metric}(kvProbe)`));
});

test('a replay measures a deployment that has the name of an operation', () => {
  const { findings, run } = replaysOf(systemWith('run Etcd as Put on n'));
  expect(run(findings[0]!.replay)).toMatchObject({ outcome: 'harm', scenario: expect.stringContaining('downtime(deployment: Put)') });
  expect(measure('run Etcd as Put on n', 'crash(n)', 'downtime(Put)').value).toBeNull();
});

test('a protocol that runs twice names no deployment', () => {
  const { findings } = fileWith(
    systemWith('run Etcd as a on n  run Etcd as b on n  scenario X (duration: 5s) { expect downtime(Etcd) <= 1s }'),
  );
  expect(findings.map(({ code }) => code)).toEqual(['DS1270']);
});

test('the name of a scenario keeps Chinese names', () => {
  const { findings } = replaysOf('system 商城 { node 接口  faults 故障 { crash 1 of 接口 }  service 下单_api { needs 接口 } }');
  expect(nameOfReplay(findings[0]!.replay, false)).toBe('下单ApiIsDownUnder故障');
});
