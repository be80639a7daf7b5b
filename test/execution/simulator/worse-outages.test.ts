/* A summary tells an outage from its beginning, and never gets better when the faults get worse. */
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import type { RunSummary, Timeline } from '../../../src/execution/simulator/summary/summary.ts';
import { runToSave } from '../../output/report/saved-runs.ts';
import { seedsOf } from '../../support/tries.ts';

function measureToldOutage({ picture }: RunSummary): number {
  const [{ from, to } = { from: 0, to: 0 }] = (picture as Timeline).strips.find(({ shows }) => shows === 'calls')!.outages;
  return (to - from) / 1e9;
}

test('an outage that holds up most calls is still an outage', () => {
  const { summary } = runToSave(`import Tendermint from "dsys/consensus/tendermint"
    system Chain {
      zone europe, america, asia
      node v[7] across [europe, america, asia]
      node wallet in asia
      link mesh(v) with (latency: 40ms)
      link wallet -- v with (latency: 20ms)
      timing partially_synchronous(delay: 200ms, gst: 0s)
      run Tendermint on v
      workload payments on wallet { call Submit(command: unique) to any(v) with (rate: 2/s, timeout: 5s, retries: 5) }
      scenario Apart (duration: 30s) {
        at 5s partition(europe, america + asia, for: 10s)
        at 8.641s crash(v[1])
        expect success(Submit) >= 95%
      }
    }`);
  expect(summary.explanation).toMatchObject({
    outcome: { kind: 'stalls', time: expect.closeTo(15e9, -10) },
    trigger: { faults: [{ at: 5e9 }] },
  });
});

/** Seeds in which hardly a call is answered between two outages. */
const closeOutages = [5090, 5351];

test.each([...seedsOf(600, 40), ...closeOutages])('neither a longer outage nor a second one improves a summary, seed %i', (seed) => {
  const random = new Random(seed, 'outages');
  const pick = <Item>(...items: Item[]): Item => items[random.nextInt(items.length)]!;
  const fault = pick('pause(server', 'crash(server', 'isolate(server', 'isolate(client');
  const patience = pick('timeout: 500ms', 'timeout: 500ms, retries: 50', 'timeout: 500ms, retries: 3', 'timeout: 30s');
  const rate = pick(5, 20);
  const goal = pick('', 'expect p99(latency(Ask)) <= 1min');
  const summarize = (...outages: (readonly [from: number, to: number])[]): RunSummary =>
    runToSave(`protocol P { operation Ask()  on op: Ask { reply } }
      system S {
        node server  node client
        link client -- server with (latency: 10ms)
        run P on server
        workload w on client { call Ask() to server with (rate: ${rate}/s, ${patience}) }
        scenario R (duration: 20s) { ${outages.map(([from, to]) => `at ${from}s ${fault}, for: ${to - from}s)`).join('  ')}  ${goal} }
      }`).summary;
  const from = random.nextInt(9);
  const to = from + 3 + random.nextInt(4);
  const other = pick([to + 1, to + 2 + random.nextInt(18 - to)] as const, from > 2 ? ([0, from - 1] as const) : ([to + 2, 19] as const));
  const before = summarize([from, to]);
  expect(measureToldOutage(before)).toBeGreaterThan(0);
  for (const worse of [summarize([from, to + 1 + random.nextInt(19 - to)]), summarize([from, to], other), summarize([0, 19])]) {
    // An outage is measured from one call to another, and those are up to a timeout apart.
    expect(measureToldOutage(worse), worse.sentence).toBeGreaterThanOrEqual(measureToldOutage(before) - 0.5);
    expect(['stalls', 'down-for']).toContain(worse.explanation!.outcome.kind);
    if (before.result === 'breaks') expect(worse.result).toBe('breaks');
  }
});

const jam = [{ kind: 'pile-up', names: ['report'] }];
const down = [{ kind: 'needs' }, { kind: 'down', names: ['report'] }];

test.each([
  [150, 'crash(report, for: 6s)', { extent: 'mostly', facts: jam }],
  [150, 'crash(report, for: 3s)  at 8s crash(report, for: 3s)', { extent: 'partly', facts: jam, later: { from: 7.1e9, facts: down } }],
  [300, 'crash(report, for: 6s)', { facts: down, later: { facts: jam } }],
])('an outage with a backlog begins with the crash, and names each cause once: %i/s, %s', (capacity, faults, cause) => {
  const { summary, expectations } = runToSave(`system Orders {
    node report (capacity: ${capacity}/s, cpu: 3ms)
    service Consume { needs serving(report) }
    workload orders { call Consume with (rate: 100/s) }
    scenario Away (duration: 40s) { at 4s ${faults}  expect downtime(Consume) <= 1s }
  }`);
  expect(expectations[0]!.outage).toMatchObject({ from: 4e9, ...cause });
  expect(summary.explanation!.facts).toMatchObject(cause.facts);
});
