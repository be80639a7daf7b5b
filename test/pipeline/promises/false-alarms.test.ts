/* A missing value leaves a promise open only if it can decide it. */
import { describe, expect, test } from 'vitest';
import { systemSummary } from '../../../src/pipeline/summary.ts';
import { judge } from '../../support/promises.ts';

async function listOpen(text: string): Promise<string[]> {
  const { errors, open } = await judge(text, 'test');
  expect(errors).toEqual([]);
  return open.map(({ name }) => name);
}

test.each([
  ['zone eu (mtbf: 300d, mttr: 1s)  node db in eu', 'outage 1 of [eu]'],
  ['node db (mtbf: 300d, mttr: 1s)', 'crash 1 of db'],
])('a generated fault that recovers ends after its `mttr`: %s', async (nodes, budget) => {
  const text = `system S { ${nodes}  faults Bad { ${budget} with (recovers: true) }  service Ledger { needs db  survives Bad with (rto: 1s) } }`;
  expect(await listOpen(text)).toEqual([]);
});

describe('the time of a switch', () => {
  const site = (faults: string, needs = 'atleast(1, web)') => `system S {
    node web[3] (cpu: 5ms)
    node app
    external Mail
    external Post
    faults Some { ${faults} }
    service Site { needs ${needs}  requires downtime <= 30s }
    workload users on app { call Site with (rate: 2/s, timeout: 2s, retries: 2) }
  }`;

  test.each(['loss 1%', 'crash 1 of web with (for: 10s)', 'pause 2 of web with (for: 10s)'])('is not needed under %s', async (faults) => {
    expect(await listOpen(site(faults))).toEqual([]);
  });

  test.each(['crash 1 of web', 'crash 1 of web with (for: 29s)', 'crash 2 of web with (for: 20s)'])(
    'is needed under %s',
    async (faults) => {
      expect(await listOpen(site(faults))).toEqual(['downtime-switch']);
    },
  );

  test('is needed among external services, whatever the faults', async () => {
    expect(await listOpen(site('loss 1%', 'serving(web), atleast(1, [Mail, Post])'))).toContain('downtime-switch');
  });
});

describe('the number of nodes that a call of a quorum loads', () => {
  const site = (cpu: string, faults: string) => `system S {
    node web[4] (cpu: ${cpu})
    node app
    faults Some { ${faults} }
    service Site { needs atleast(2, web)  requires success >= 95% }
    workload users on app { call Site with (rate: 2/s, timeout: 2s, retries: 2) }
  }`;

  test('is not needed if all of them answer in time', async () => {
    expect(await listOpen(site('100ms', 'crash 1 of web'))).toEqual([]);
  });

  test.each([
    ['the retries could overload them', '200ms', 'crash 1 of web'],
    ['a slow one could fall behind', '100ms', 'slow 1 of web with (factor: 2)'],
    ['each call may be lost', '100ms', 'loss 10%'],
  ])('is needed if %s', async (_, cpu, faults) => {
    expect((await listOpen(site(cpu, faults))).sort()).toEqual(['load-goal', 'service-load']);
  });
});

test.each(['', 'requires success(store) >= 80%'])(
  'the probes of a generated run leave slow members time for their calls %s',
  async (goal) => {
    const text = `import Pbft from "dsys/consensus/pbft"
  system S {
    node db[4] (cpu: 10ms)
    node app
    timing partially_synchronous(delay: 100ms, gst: 0s)
    run Pbft(patience: 2s) as store on db
    faults Some { pause 1 of db with (for: 1s) }
    workload users on app { call Submit(command: unique) to any(db) with (rate: 2/s, arrival: constant, timeout: 3s, retries: 4) }
    requires downtime(store) <= 15s  ${goal}
  }`;
    expect(await listOpen(text)).toEqual([]);
  },
);

test('runs time a partition among relays', async () => {
  const site = (goal: string) => `system S {
    node web[2] (cpu: 20ms, forwards: false)
    node app (forwards: false)
    node relay[2] (forwards: true)
    link web + app -- relay with (latency: 1ms)
    faults Some { partition with (for: 20s) }
    service Site { needs atleast(2, web)  requires downtime <= ${goal} }
    workload users on app { call Site with (rate: 2/s, timeout: 2s) }
  }`;
  expect(await listOpen(site('2min'))).toEqual([]);
  expect((await judge(site('15s'))).mark).toBe('breaks');
});

describe('a store without `cpu`, which fails over', () => {
  const site = (goal: string) => `import Raft from "dsys/consensus/raft"
  system S {
    node db[3]
    node web[2] (cpu: 5ms)
    timing partially_synchronous(delay: 100ms, gst: 0s)
    run Raft(heartbeat: 500ms, election: 5s..10s) as store on db
    faults Some { crash 1 of db }
    service Site { needs serving(web), store  ${goal} }
    workload users { call Site with (rate: 2/s, timeout: 2s) }
  }`;

  test('leaves a goal for success to runs', async () => {
    expect(await listOpen(site('requires success >= 99%'))).toEqual([]);
  });

  test('leaves a goal for latency open', async () => {
    expect(await listOpen(site('requires p99(latency) <= 1s'))).toEqual(['load-goal']);
  });
});

test('a member risks no long election if the faults reach only hosts that relay nothing', async () => {
  const site = (forwards: boolean) => `import Raft from "dsys/consensus/raft"
  system S {
    node db[3] (forwards: false)
    node web[3] (forwards: ${forwards})
    node relay (forwards: true)
    link db + web -- relay
    timing partially_synchronous(delay: 100ms, gst: 0s)
    run Raft(heartbeat: 500ms, election: 50s..100s) on db
    faults Some { crash 1 of web }
  }`;
  expect((await judge(site(false))).errors).toEqual([]);
  expect((await judge(site(true))).errors).toMatchObject([{ code: 'DS3014' }]);
});

test('a property that breaks in the run of one system is no error of another that runs the protocol', async () => {
  const { report } = await judge(
    `protocol Ping { message Hello  var heard: Bool = false  on start { send Hello to members }
      on m: Hello from peer { if peer != self { heard = true } }  eventually Heard within 1s { forall a in members: a.heard } }
    system Near { node a[2]  faults F { loss 1% }  run Ping on a }
    system Far { node a[2]  link a -- a with (latency: 5s)  faults F { loss 1% }  run Ping on a }`,
    'test',
  );
  const breaks = report.systems.map((each) => systemSummary(report, each, { scenarios: 'apart' }).some(({ kind }) => kind === 'breaks'));
  expect(breaks).toEqual([false, true]);
});
