/* Runs decide what the calculation leaves open, and can refute what it has decided. */
import { describe, expect, test } from 'vitest';
import { judge } from '../../support/promises.ts';

const store = (lines: string, call = 'rate: 2/s, timeout: 1s, retries: 3') => `import Raft from "dsys/consensus/raft"
system Store {
  node server[3]
  node app
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run Raft on server
  workload writers on app { call Submit(command: unique) to any(server) with (${call}) }
  ${lines}
}`;

const election = (restartsTimer: boolean, lines = 'faults One { crash 1 of server }') => `
system Cluster {
  node server[3]
  run Election on server
  ${lines}
}
protocol Election {
  requires liveness available(atleast(1, members)) because "one member must be left to lead"
  requires safety crashed < n because "one member must be left to lead"
  message Heartbeat
  timer beat every 300ms
  timer silence
  var leading = false
  on start { set silence after 1s }
  on timeout beat { broadcast Heartbeat }
  on m: Heartbeat from sender { if sender < self { leading = false  ${restartsTimer ? 'set silence after 1s' : 'cancel silence'} } }
  on timeout silence { leading = true }
  always OneLeader after 2s { correct.count(m => m.leading) == 1 }
}`;

const markOf = async (text: string, command?: 'test') => (await judge(text, command)).mark;

describe('a fault that no requirement covers', () => {
  test('holds without a scenario if callers are served', async () => {
    const { mark, report } = await judge(store('channel server -- server with (loss: 15%)'));
    expect(mark).toBe('holds');
    expect(report.systems[0]!.runs!.counts).toEqual([{ faultModel: null, runs: 5 }]);
  });

  test('breaks the promise to its callers if they are not', async () => {
    const { errors } = await judge(store('channel server -- server with (loss: 90%)'));
    expect(errors).toMatchObject([{ code: 'DS5040', caller: 'writers', outcomes: ['stops'], witness: { kind: 'run', seed: 1 } }]);
  });

  test('is not covered by a scenario of the user', async () => {
    const scenario = 'scenario Brief (duration: 1s, seeds: 1) { expect messages >= 0 }';
    expect(await markOf(store(`channel server -- server with (loss: 90%)  ${scenario}`))).toBe('breaks');
  });

  test('stays open if no run can show its effect', async () => {
    const { open } = await judge(`protocol Quiet { message Ping  timer tick every 1s  on timeout tick { broadcast Ping }  on m: Ping { } }
      system S { node peer[3]  faults One { crash 1 of peer }  run Quiet on peer }`);
    expect(open).toMatchObject([{ name: 'no-requirements', obstacle: 'unobserved' }]);
  });
});

describe('a goal that only runs judge', () => {
  const goal = 'faults Down { crash 1 of server }  requires success(Submit) >= 99% under Down';

  test('needs no scenario', async () => expect(await markOf(store(goal, 'rate: 2/s, timeout: 1s, retries: 9'))).toBe('holds'));

  test('is judged under the faults of its model, whatever a scenario injects', async () => {
    const { errors } = await judge(store(`${goal}  scenario Calm under Down (duration: 5s, seeds: 1) { }`, 'rate: 2/s, timeout: 1s'));
    expect(errors).toMatchObject([{ code: 'DS5040', faultModel: 'Down' }]);
  });

  test.each(['messages <= 1000', 'count(Committed) >= 1'])('stays open if it depends on the length of a run: %s', async (condition) => {
    const { open, requests } = await judge(store(`requires ${condition}`));
    expect(open).toMatchObject([{ name: 'measured-goal', fate: 'line' }]);
    expect(requests).toEqual([]);
  });
});

describe('a property of the user', () => {
  test('breaks at the crash of the member that leads', async () => {
    const { errors } = await judge(election(false));
    expect(errors).toMatchObject([{ code: 'DS5040', deployment: 'Election', faultModel: 'One' }]);
  });

  test('holds in a correct protocol', async () => expect(await markOf(election(true))).toBe('holds'));

  test('is withdrawn by `expect violated`', async () => {
    const lines =
      'faults One { crash 1 of server }  scenario S under One (duration: 9s) { at 3s crash(server[0])  expect violated(OneLeader) }';
    expect(await markOf(election(false, lines))).toBe('holds');
  });

  test('is never confirmed against Byzantine nodes', async () => {
    const { open } = await judge(`protocol Safe {
        requires safety byzantine <= 1 because "it ignores all messages"
        requires liveness available(atleast(1, members)) because "it works alone"
        var x = 0
        invariant Zero { forall m in members: m.x == 0 }
      }
      system S { node peer[3]  faults Evil { byzantine 1 of peer }  run Safe on peer }`);
    expect(open).toMatchObject([{ name: 'untested-properties', obstacle: 'attacker' }]);
  });
});

describe('a client without a timeout', () => {
  const endless = (lines = '') =>
    store(`faults One { crash 1 of server }  faults Other { crash 1 of server[0] }  ${lines}`, 'think: 500ms');

  test('waits for good for a crashed server', async () => expect((await judge(endless())).errors).toMatchObject([{ caller: 'writers' }]));

  test('is accepted only under the fault model that a line names', async () => {
    const accept = (model: string) => `accept stops of writers under ${model} because "It is restarted."`;
    expect((await judge(endless(accept('One')))).errors).toMatchObject([{ faultModel: 'Other' }]);
    const { mark, report } = await judge(endless(`${accept('One')}  ${accept('Other')}`));
    expect(mark).toBe('holds');
    expect(report.findings.filter(({ severity }) => severity === 'warning')).toEqual([]);
  });
});

describe('where the calculation has decided everything', () => {
  const lying = `protocol Lying {
      requires liveness available(majority(members)) because "its author thinks so"
      pauses never
      operation Put(key: Int)
      message Ask(call_of: Call)
      message Done(call_of: Call)
      on op: Put { send Ask(op) to members.last }
      on m: Ask from p { send Done(m.call_of) to p }
      on m: Done { reply to m.call_of }
    }
    system S { node peer[3]  faults One { crash 1 of peer }  run Lying on peer }`;

  test('`check` runs nothing', async () => expect(await judge(lying)).toMatchObject({ mark: 'holds', requests: [] }));

  test('a run of `test` that breaks a promise is an error', async () => {
    expect((await judge(lying, 'test')).errors).toMatchObject([{ code: 'DS5040', deployment: 'Lying', faultModel: 'One' }]);
  });

  test('calls to a crashed node are no failure of the others', async () => {
    expect(await markOf(store('faults One { crash 1 of server }', 'rate: 5/s, timeout: 1s'), 'test')).toBe('holds');
  });
});

test('the runs of `check` end when its budget does, and leave their cells open', async () => {
  const { open, requests } = await judge(`system S {
      node api[2] (capacity: 10_000_000/s, cpu: 10us)
      service Shop { needs serving(api)  requires p99(latency) <= 10.5us }
      workload users { call Shop with (rate: 50_000/s) }
    }`);
  expect(open).toMatchObject([{ name: 'load-goal', obstacle: 'postponed' }]);
  expect(requests).toEqual([]);
});

test("`check` doesn't refer to `test` for runs that won't fit there either", async () => {
  const { open } = await judge(`system S {
      node api[2] (capacity: 10_000_000/s, cpu: 10us)
      service Shop { needs serving(api)  requires p99(latency) <= 10.5us }
      workload users { call Shop with (rate: 500_000/s) }
    }`);
  expect(open).toMatchObject([{ name: 'load-goal', obstacle: 'budget' }]);
});

test.each(['check', 'test'] as const)('in `%s`, runs that end at a broken promise are not called too long', async (command) => {
  const { errors, open } = await judge(store('channel server -- server with (loss: 90%)'), command);
  expect(errors).toMatchObject([{ code: 'DS5040' }]);
  expect(new Set(open.map(({ obstacle }) => obstacle))).toEqual(new Set(['interrupted']));
});

test('a missed goal has the cause that its run shows', async () => {
  const { errors } = await judge(store('faults One { crash 1 of server }  requires success(Submit) >= 99%', 'rate: 5/s, timeout: 1s'));
  expect(errors[0]!.run!.explanation!.facts).toMatchObject([{ kind: 'faulty-target' }]);
  expect(errors[0]!.help).toContain('`retries`');
});

test('no run starts a program of the user', async () => {
  const { requests, errors } = await judge(
    `external protocol Echo { operation Put(key: Int) }
    system S { node peer[3]  faults One { crash 1 of peer }  run Echo on peer }`,
    'test',
  );
  expect(errors).toEqual([]);
  expect(requests).toEqual([]);
});

describe('a line that the calculation does not read', () => {
  const listFailing = async (text: string) => (await judge(text)).errors.map(({ code, caller }) => [code, caller]);

  test.each(['', 'requires downtime(Raft) <= 2min'])('is judged by what callers see: %s', async (goal) => {
    expect(await listFailing(store(`faults Line { loss 99% on app }  ${goal}`))).toEqual([['DS5040', 'writers']]);
    expect(await markOf(store(`faults Line { loss 5% on app }  ${goal}`))).toBe('holds');
  });

  test('stays open if runs ignore it too', async () => {
    const { open } = await judge(`system S { node web (cpu: 1ms)  node app (uplink: 1bps)  service Site { needs serving(web) }
      workload users on app { call Site with (rate: 1/s, timeout: 1s) } }`);
    expect(open).toMatchObject([{ name: 'unread-path', fate: 'limit' }]);
  });

  test('can be the tail of a latency', async () => {
    const watching = (factor: number) => `import Heartbeat from "dsys/membership/heartbeat"
      system S { node server[4]  link server -- server with (latency: lognormal(15ms, 0.5))  timing partially_synchronous(delay: 150ms, gst: 0s)
        faults One { slow 1 of server with (factor: ${factor}) }  run Heartbeat(period: 100ms, timeout: 250ms) on server }`;
    expect([await markOf(watching(10)), await markOf(watching(2))]).toEqual(['breaks', 'holds']);
  });
});

test('the failover after a partition counts toward the minute', async () => {
  const split = (length: string) => `import Raft from "dsys/consensus/raft"
    system S { node db[4]  timing partially_synchronous(delay: 50ms, gst: 0s)  faults Split { partition with (for: ${length}) }
      run Raft(heartbeat: 1s, election: 10s..20s) on db }`;
  expect([await markOf(split('59s')), await markOf(split('10s'))]).toEqual(['breaks', 'holds']);
});

test('probes do not overload the store behind a service', async () => {
  const text = `import MultiPaxos from "dsys/consensus/multi_paxos"
    system S { node db[4] (cpu: 10ms)  node web[2] (cpu: 5ms)  timing partially_synchronous(delay: 100ms, gst: 0s)  faults One { crash 1 of web }
      run MultiPaxos(beat: 500ms, patience: 3s..6s) as store on db  service Site { needs serving(web), store }
      workload users { call Site with (rate: 1/s, timeout: 2s) } }`;
  expect(await markOf(text, 'test')).toBe('holds');
});

test('a pause beside a crash is played as a pause', async () => {
  const goal = 'faults F { pause 1 of server with (for: 5s)  crash 1 of server }  requires success(Submit) >= 50%';
  expect(await judge(store(goal))).toMatchObject({ mark: 'holds' });
});

test('a quorum of nodes needs a rate only if it might be busy', async () => {
  const quorum = (rate: string) => `system S { node web[3] (cpu: 10ms)  service Site { needs atleast(2, web) }
    workload users { call Site with (rate: ${rate}, timeout: 1s) } }`;
  expect([await markOf(quorum('10/s')), await markOf(quorum('100/s'))]).toEqual(['holds', 'open']);
});

describe('a goal for success', () => {
  test('says nothing about a run that stops its only caller', async () => {
    const text = store('faults Any { crash 1 of nodes }  faults Zone { outage 1 of [a, b, c] }  requires success(Submit) >= 90%')
      .replace('node server[3]', 'zone a, b, c  node server[3] in [a, b, c]')
      .replace('node app', 'node app in a')
      .replace('retries: 3', 'retries: 9');
    expect(await markOf(text, 'test')).toBe('holds');
  });

  test('is decided although some calls always wait for a crashed target', async () => {
    const text = store('faults One { crash 1 of server }  requires success(Submit) >= 90%', 'rate: 2/s, timeout: 15s, retries: 5');
    expect(await markOf(text)).toBe('holds');
  });
});

test('the `accept` line of a witness gets no warning', async () => {
  const cluster = (line: string) => `import AkkaSplitBrainResolver from "dsys/products"
    import Heartbeat from "dsys/membership/heartbeat"
    system S { node member[5]  faults F { crash 1 of member }  run Heartbeat on member  run AkkaSplitBrainResolver on member  ${line} }`;
  expect((await judge(cluster(''))).errors).toMatchObject([{ code: 'DS5040', outcome: 'stops' }]);
  const { mark, report } = await judge(cluster('accept stops of AkkaSplitBrainResolver because "It is slow."'));
  expect([mark, report.findings.filter(({ code }) => code === 'DS2091')]).toEqual(['holds', []]);
});
