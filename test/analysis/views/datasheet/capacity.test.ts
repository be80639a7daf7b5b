import { describe, expect, it } from 'vitest';
import { linesOf, sectionsOf } from './card-of.ts';

/** The section on cost and load, as people read it. */

const section = (text: string) => sectionsOf(text).find(({ id }) => id === 'capacity');

const store = (more = '', call = '') => `import Register from "dsys/replication/register"
  system Store {
    node replica[5] (cpu: 1ms)
    node client[2]
    faults Two { crash 2 of replica }
    run Register on replica
    ${more}
    ${call}
  }`;

describe('what a deployment costs and carries', () => {
  it('counts messages and delays, and says how busy the members are now and after the worst outage', () => {
    const found = section(
      store('', 'workload w on client { call Write(v: unique) to any(replica) with (rate: 30/s, timeout: 1s, retries: 5) }'),
    );
    expect(linesOf(found)).toMatchInlineSnapshot(`
      "[busiest node 20% busy]
      \`Read\`: 16 messages, answered after 6 message delays, 13ms
        \`Query\` 4 (called to others), \`State\` 4 (others to called), \`Store\` 4 (called to others), \`Stored\` 4 (others to called).
        In any run without faults: 8 to 40 messages, exactly 6 delays.
      \`Write\`: 16 messages, answered after 6 message delays, 13ms
        \`Query\` 4 (called to others), \`State\` 4 (others to called), \`Store\` 4 (called to others), \`Stored\` 4 (others to called).
        In any run without faults: 8 to 40 messages, exactly 6 delays.
      busiest members: all 5 about 20% busy
        \`replica[0]\`: \`Write\` of \`w\`: 60/s × 3.4 messages × 1ms = 20%.
      \`Write\` under this load: answered after 13.64ms on average, 0.818 in progress at once
      highest stable rate: below 4.9× the declared load, at which \`replica[0]\` is saturated
        \`Write\` of \`w\`: up to 147/s per client (2 clients).
      if \`replica[0]\` and \`replica[1]\` crash: all 3 about 18% busy"
    `);
  });

  it('counts the delays of calls between members as they are: none for those that a node makes to itself', () => {
    const serve = (nodes: number, workload: string) =>
      section(`protocol Serve { operation Ask on op: Ask { reply } }
      system Shop {
        node a[${nodes}] (cpu: 1ms)
        run Serve on a
        ${workload}
      }`)?.rows[0];
    const calls = 'workload w on a { call Ask() to any(a) with (rate: 10/s) }';
    // One call in n goes to the caller itself; the others take 2 delays of 1 ms, and each costs 1 ms at both ends.
    expect(serve(2, calls)).toMatchObject({ value: '0 messages, answered after 1 message delay, 3ms' });
    expect(serve(4, calls)).toMatchObject({ value: '0 messages, answered after 1.5 message delays, 3.5ms' });
    // Nobody calls: as another node would.
    const both = { least: 2, expected: 2, most: 2 };
    expect(serve(4, '')).toMatchObject({ value: '0 messages, answered after 2 message delays, 4ms', data: { delays: both } });
    expect(serve(1, '')).toMatchObject({ data: { delays: both } });
  });

  it('says how long clients wait that keep a server busy all the time, by the response time law', () => {
    const found = section(`protocol Serve { operation Ask on op: Ask { reply } }
      system Shop {
        node server (cpu: 10ms)
        node client[30]
        run Serve on server
        workload w on client { call Ask() to server with (think: exponential(100ms)) }
      }`);
    // 30 clients / 100 calls a second - 100 ms; four runs of 100 s gave 198.5 to 201.1 ms.
    expect(linesOf(found)).toContain('`Ask` under this load: answered after 200ms on average, 20 in progress at once');
    expect(linesOf(found)).not.toContain('highest stable rate');
  });

  it('tells what a slow member would have to do', () => {
    const text = store('', 'workload w on client { call Write(v: unique) to any(replica) with (rate: 30/s) }');
    const found = section(text.replace('crash 2 of replica', 'slow 1 of replica with (factor: 8)'));
    expect(found?.rows.at(-1)).toMatchObject({
      label: 'if `replica[0]` is 8× slower',
      value: 'its load is 163% of its capacity',
      data: { node: 'replica[0]', slowdown: 8 },
    });
  });

  it('tells of no load where the worst outage leaves no quorum', () => {
    const call = 'workload w on client { call Write(v: unique) to any(replica) with (rate: 30/s) }';
    const found = section(store('', call).replace('crash 2', 'crash 3'));
    expect(found?.rows.at(-1)).toMatchObject({
      label: 'if `replica[0]`, `replica[1]` and `replica[2]` crash',
      value: 'operations that need `Read` stop: no quorum is left',
      data: { noQuorum: 'Read' },
    });
  });

  it('says that clients in a zone that fails call nobody', () => {
    const found = section(`import Register from "dsys/replication/register"
      system Store {
        zone a  zone b  zone c
        node replica[3] in [a, b, c] (cpu: 1ms)
        node client[2] in [a, b]
        faults A { outage 1 of a }
        run Register on replica
        workload w on client { call Write(v: unique) to any(replica) with (rate: 30/s, timeout: 1s, retries: 5) }
      }`);
    expect(found?.rows.at(-1)).toMatchObject({
      label: 'if zone `a` fails',
      notes: ['The calls of 1 of 2 clients are left out: it is down too.'],
    });
  });

  it('says nothing of load where nothing is called', () => {
    const found = section(store());
    expect(found?.rows.map(({ label }) => label)).toEqual(['`Read`', '`Write`']);
    expect(found?.headline).toBeUndefined();
  });

  it('tells how far a protocol scales by what it says of itself', () => {
    const found = section(`protocol P { scales with (serial: 5%, crosstalk: 0.1%) } system S { node r[10] run P on r }`);
    expect(linesOf(found)).toMatchInlineSnapshot(`
      "speedup: 6.9× with 10 members, and below 20× with any number of them
        This assumes a fixed amount of work. If the work grows with the number of members, the speedup is 9.55× (Gustafson 1988).
      throughput with crosstalk: 6.49× that of one member; the maximum is 9.04×, with 31 members"
    `);
  });

  it('has nothing to say of a protocol that nobody can call and that does not scale', () => {
    expect(section('protocol P { } system S { node r[3] run P on r }')).toBeUndefined();
  });

  it('keeps machines from infinities', () => {
    const found = section(`import Raft from "dsys/consensus/raft"
      system S { node r[3] (cpu: 1ms) node c timing partially_synchronous(delay: 10ms, gst: 0s) run Raft on r
        workload w on c { call Submit(command: unique) to any(r) with (rate: 10/s) } }`);
    expect(JSON.stringify(found)).not.toMatch(/Infinity|NaN/);
    expect(found?.rows.map(({ label }) => label)).toEqual([
      '`Submit`',
      'with no calls',
      'busiest members',
      '`Submit` under this load',
      'highest stable rate',
    ]);
    expect(JSON.parse(JSON.stringify(found?.rows[0]?.data))).toMatchObject({ operation: 'Submit', total: { least: 0, most: null } });
  });
});
