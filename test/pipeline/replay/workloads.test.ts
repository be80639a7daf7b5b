import { expect, test } from 'vitest';
import { failureScenarios } from '../../../src/pipeline/replay/clicked-failure.ts';
import { replayScenarios } from '../../../src/pipeline/replay/replay-scenarios.ts';
import { replayable } from '../../../src/pipeline/replay/replays.ts';
import { fileWith, replaysOf, resultsOf } from '../../support/replays.ts';

const calling = (rate: number) => `workload w on user { call Put(key: 1) to any(db) with (rate: ${rate}/s) }`;

test.each([
  ['workload w { call Shop with (rate: 5000/s) }', '(capacity: 100000/s)', true],
  [calling(10), '', true],
  [calling(10_000), '', false],
])('replays keep `%s` %s, or else say so', (workload, capacity, isKept) => {
  const { system, checked } = replaysOf(`protocol Store {
      quorum Any = atleast(1, members)  requires liveness available(Any)  pauses never  operation Put(key: Int)  on op: Put { reply } }
    system S { zone a  zone b  node db in a ${capacity}  node web in b  node user in b  run Store as store on db
      backup copy of store in b (every: 1h, restore: 1min)  faults F { corrupt store }  ${workload}
      service Shop { needs web, store  survives F with (rto: 10s, rpo: 2h) }
      service Ledger { needs web, store  survives F with (rto: 1h, rpo: 10s) } }`);
  const findings = replayable(checked.findings);
  expect(findings.map(({ replay }) => replay.measure.kind)).toEqual(['downtime', 'lost_data']);
  for (const { replay } of findings) {
    const { lines, omitsWorkloads } = replayScenarios(system, replay, 'X')[0]!;
    expect([lines.join().includes('workloads: none'), omitsWorkloads]).toEqual([!isKept, !isKept]);
  }
});

test('a run that measures lost data sends the requests whose backlog can keep a restore going', () => {
  const { systems } = fileWith(`system S { zone a  zone b  node db in a (capacity: 100/s)  backup copy of db in b (every: 2s, restore: 12s)
    workload w { call Shop with (rate: 80/s) }  service Shop { needs serving(db) }
    scenario X (duration: 1min, seeds: 1) { at 5s crash(db, for: 10s)  expect lost_data(Shop) <= 2s } }`);
  expect(resultsOf(systems[0]!)[0]!.shown!.metrics.requests).toMatchObject([{ service: 'Shop' }]);
});

test.each([
  [10, true],
  [10_000, false],
])('a clicked failure keeps a workload of %d/s, or else says so', (rate, isKept) => {
  const { system } = replaysOf(`protocol Store {
      quorum Any = atleast(1, members)  requires liveness available(Any)  pauses never  operation Put(key: Int)  on op: Put { reply } }
    system S { node db[2]  node user  run Store as store on db  ${calling(rate)}  service Shop { needs store } }`);
  const none = { zones: [], byzantine: [], omitting: [], slow: [], sides: [], cut: [], loses: null, loss: 0, duplicate: 0 };
  const { lines, omitsWorkloads } = failureScenarios(system, { ...none, faultModel: null, crashed: ['db[0]'] }, null)[0]!;
  expect([lines.join().includes('workloads: none'), omitsWorkloads]).toEqual([!isKept, !isKept]);
});
