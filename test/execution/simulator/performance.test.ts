/* Bundles, signatures, cores and their metrics, against arithmetic and against single calls. */
import { describe, expect, test } from 'vitest';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkSystem } from '../../../src/pipeline/check.ts';
import { runCaveats } from '../../../src/pipeline/summary.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { isSample } from '../../support/tries.ts';

const codeOf = (text: string) => uncheckedSystems('performance.dsys', text)[0]!;

function run(text: string, summary = false, seed = 1) {
  const request = { scenarios: [], seed, runs: 1, trace: false, summary, constants: {}, limits: defaultLimits };
  return runScenarios({ code: codeOf(text), ...request }).results[0]!;
}

const measure = (text: string) => run(text).shown!.expectations.map(({ measured }) => measured!);
const expectNear = (value: number | null | undefined, wanted: number, error: number) =>
  expect(Math.abs(value! / wanted - 1), `${value} against ${wanted}`).toBeLessThanOrEqual(error);

describe('signatures', () => {
  const votes = (attributes: string, signed = 'm.id', cost = '') => `
    protocol Round {
      message Ask(id: Int)
      message Vote(vote: Signed<Int>)
      message Done(id: Int, votes: List<Signed<Int>>) ${cost}
      event Asked(id: Int)
      event Certified(id: Int)
      var votes: List<Signed<Int>> = []
      on start { if self == members.first { emit Asked(1)  broadcast Ask(1) } }
      on m: Ask { reply Vote(sign(${signed})) }
      on m: Vote { votes += m.vote  if votes.size == 67 { broadcast Done(1, votes) } }
      on m: Done { emit Certified(m.id) }
    }
    system Votes {
      node v[100] (uplink: 100Mbps, downlink: 100Mbps, ${attributes})
      channel v -- v with (latency: 50ms)
      run Round on v
      scenario Once (duration: 1s) {
        expect max(time_between(Asked, Certified)) <= 1s
        expect upload(v[0]) <= 1GB
        expect cpu_use(v[1]) <= 90%
      }
    }`;

  test.each([
    ['signatures: ed25519', 189e6, 431e3],
    ['signatures: bls', 295e6, 16.3e3],
    ['signatures: bls, cores: 8', 169e6, 16.3e3],
    ['signatures: bls, cpu: 1ns, workers: 4', 295e6, 16.3e3],
  ])('a round of 100 validators with %s', (attributes, time, upload) => {
    const measured = measure(votes(attributes));
    expectNear(measured[0], time, 0.02);
    expectNear(measured[1], upload, 0.02);
  });

  test('a voter pays for its signature, and for a certificate, separate signatures, or the `cpu` of the message', () => {
    const own = 'cores: 2, signatures: scheme(size: 1B, sign: 7ms, verify: 2ms, each: 1ms, aggregates: false)';
    expect(measure(votes(own))[2]).toBeCloseTo((7 + 2 + 66) / 2000, 6);
    expect(measure(votes(own, 'hash(self)'))[2]).toBeCloseTo((7 + 67 * 2) / 2000, 6);
    expect(measure(votes(`${own}, cpu: 1ms`, 'm.id', 'with (cpu: votes.size * 3ms)'))[2]).toBeCloseTo((7 + 67 * 3) / 2000 + 0.001, 6);
  });

  test('a run says what it assumes, unless nothing takes time', () => {
    const assumed = (attributes: string) => runCaveats(checkSystem(codeOf(votes(attributes)), {}), null).map(({ text }) => text);
    expect(assumed('signatures: bls')).toEqual([expect.stringContaining('ideal transport'), expect.stringContaining('2.1ms to verify')]);
    expect(assumed('cost: 1')).toEqual([]);
  });
});

describe('bundles', () => {
  const blocks = ({ call = 'rate: 1005/s, bundle: 20ms', node = 'uplink: 100Mbps', cut = 'fill(1000)', more = '' }) => `
    protocol Blocks {
      operation Submit(command: Data)
      message Block(commands: List<Data>)
      message Stored(count: Int)
      timer tick
      scales with (batch: 1000)
      var pool: List<Data> = []
      var callers: List<Call> = []
      on start { set tick after 50ms }
      on op: Submit { pool += op.command  callers += op }
      on timeout tick {
        let block = pool.${cut}
        pool = pool.drop(block.size)
        broadcast Block(block)
        set tick after 50ms
      }
      on m: Block { reply Stored(m.commands.size) }
      on m: Stored {
        for i in 0..m.count - 1 { reply to callers[i] }
        callers = callers.drop(m.count)
      }
    }
    system S {
      node v[2] (${node})
      channel v -- v with (latency: 100ms)
      run Blocks on v
      workload w on v { call Submit(payload(1000B, cpu: 100us)) to nearest(v) with (${call}) }
      scenario R (duration: 5s, measure_from: 1s) { expect throughput(Submit) >= 1/s  ${more} }
    }`;

  test('count as all their calls, from `measure_from`', () => {
    const { verdicts, shown, utilization } = run(blocks({}), true);
    expect(verdicts[0]).toMatchObject({ passed: true, notChecked: undefined });
    expectNear(shown!.expectations[0]!.measured, 2010, 0.01);
    expectNear(utilization!.uplink, 0.0804, 0.01);
    expectNear(utilization!.cpu, 0.1005, 0.01);
    expect(measure(blocks({ call: 'rate: 1005/s, bundle: 20ms, start: 1s, limit: 50' }))).toEqual([25]);
  });

  test.each(['cpu: 300us', 'cpu: 600us, workers: 2', 'capacity: 5000/s, cpu: 1us'])('load a node with %s as single calls do', (node) => {
    const [bundled, single] = ['rate: 500/s, bundle: 20ms', 'rate: 500/s, arrival: constant'].map((call) =>
      run(blocks({ call, node }), true),
    );
    expectNear(bundled!.utilization!.cpu, single!.utilization!.cpu!, 0.05);
  });

  test.each(['fill(20)', 'fill(1000, 20KB)'])('%s limits a block', (cut) => {
    expectNear(measure(blocks({ cut, call: 'rate: 1000/s, bundle: 5ms' }))[0], 800, 0.01);
  });

  test('without bundles, `fill` is `take`, and a bundle of less than a call is none', () => {
    const digestOf = (cut: string, call = 'rate: 100/s') => run(blocks({ cut, call })).shown!.digest;
    for (const count of [0, 3]) expect(digestOf(`fill(${count})`, 'rate: 100/s, bundle: 5ms')).toBe(digestOf(`take(${count})`));
  });

  test.each([
    [{ cut: 'take(30)' }, 'use `fill`'],
    [{ cut: 'fill(10)' }, 'exceeds a block'],
    [{ call: 'rate: 1000/s, bundle: 100ms' }, 'too long'],
  ])('performance is not checked with %o', (options, reason) => {
    expect(run(blocks(options)).verdicts[0]!.notChecked).toContain(reason);
  });

  test('performance is not checked for a protocol that declares no batches', () => {
    expect(run(blocks({}).replace('scales with (batch: 1000)', '')).verdicts[0]!.notChecked).toContain("doesn't batch");
  });

  test('an explanation has the figure of its verdict', () => {
    const { summary, shown } = run(blocks({ more: 'expect mean(latency(Submit)) <= 1ms' }), true);
    expect(summary!.explanation!.outcome).toMatchObject({ time: shown!.expectations[1]!.measured });
  });

  test('the static check leaves their load to scenarios', () => {
    const { caveats, findings } = checkSystem(codeOf(blocks({ node: 'uplink: 1Mbps' })), {});
    expect(caveats.map(({ text }) => text)).toContainEqual(expect.stringContaining('scenarios decide'));
    expect(findings.filter(({ code }) => code.startsWith('DS36'))).toEqual([]);
  });
});

/** The mean of each figure over some seeds, because a single p99 varies by more than bundles change it. */
function measureSeeds(text: string) {
  const runs = (isSample ? [1] : [1, 2, 3, 4, 5]).map((seed) => run(text, false, seed).shown!.expectations);
  return runs[0]!.map((_, at) => runs.reduce((sum, each) => sum + each[at]!.measured!, 0) / runs.length);
}

// The uplinks are full at 2,700 calls a second.
test.each([
  [1080, 0.05],
  [2160, 0.15],
])('at %d calls a second, the latencies of bundles are within %d of those of single calls', (rate, error) => {
  for (const protocol of isSample ? ['Jolteon'] : ['Jolteon', 'Mysticeti']) {
    const [single, ...bundled] = ['', ', bundle: 20ms', ', bundle: 100ms'].map((bundle) =>
      measureSeeds(`import ${protocol} from "dsys/consensus/${protocol.toLowerCase()}"
        system Five {
          zone a = aws.us_east_1, b = aws.eu_north_1, c = aws.ap_southeast_2, d = aws.us_west_1, e = aws.ap_northeast_1
          node v[10] in [a, b, c, d, e] (uplink: 10Mbps, downlink: 10Mbps, cores: 16, signatures: ed25519)
          timing partially_synchronous(delay: 200ms, gst: 0s)
          run ${protocol} on v
          workload users on v { call Submit(payload(512B)) to nearest(v) with (rate: ${rate / 10}/s${bundle}) }
          scenario R (duration: 30s, measure_from: 5s) { expect p50(latency(Submit)) <= 9s  expect p99(latency(Submit)) <= 9s }
        }`),
    );
    for (const figures of bundled) for (const at of [0, 1]) expectNear(figures[at], single![at]!, error);
  }
});

test('`nearest` follows routes, and draws among equals', () => {
  const text = `protocol P { operation Ask()  event Asked  on op: Ask { emit Asked  reply } }
    system S {
      node v[4]  node hub  node user
      link user -- hub with (latency: 1ms)  link hub -- v[0..1] with (latency: 2ms)  link user -- v[2..3] with (latency: 4ms)
      run P on v
      workload w on user { call Ask() to nearest(v) with (rate: 50/s) }
      scenario R (duration: 1s) { call Ask() from user to nearest(v)  expect max(latency(Ask)) <= 9ms  expect reach(Asked) >= 1% }
    }`;
  expect(measure(text)).toEqual([6e6, 0.5]);
  expect(run(text, true).utilization).toEqual({ uplink: null, cpu: null });
});

test('`time_between` and `time_to_all` wait for every correct receiver', () => {
  const spread = (fault: string) => `protocol P {
      operation Say(id: Int)  message Copy(id: Int)  event Heard(id: Int, by: Node)
      on op: Say { emit Heard(op.id, self)  broadcast Copy(op.id)  reply }
      on m: Copy { emit Heard(m.id, self) }
    }
    system S {
      node v[3]  channel v[0] -- v[1] with (latency: 10ms)  channel v[0] -- v[2] with (latency: 30ms)
      run P on v
      scenario R (duration: 3s, measure_from: 1s) {
        ${fault}
        ${[100, 2000, 2995].map((time) => `at ${time}ms call Say(${time}) from v[0] to v[0]`).join('  ')}
        expect mean(time_between(Heard, Heard)) <= 1s  expect time_to_all(Heard) <= 5s
      }
    }`;
  expect(measure(spread(''))).toEqual([20e6, 130e6]);
  expect(measure(spread('at 0s crash(v[2], for: 1s)'))).toEqual([20e6, 2030e6]);
  expect(measure(spread('at 0s crash(v[2])'))).toEqual([10e6, 110e6]);
  expect(measure(spread('at 0s omission(v[2])'))).toEqual([Infinity, Infinity]);
});

test('`measure_from` applies to services', () => {
  const [success, throughput] = measure(`system S {
    node web (cpu: 1ms)  service Shop { needs web }
    workload w { call Shop with (rate: 200/s, timeout: 100ms) }
    scenario R (duration: 10s, measure_from: 5s) {
      at 1s crash(web, for: 2s)  expect success(Shop) >= 99%  expect throughput(Shop) >= 1/s
    }
  }`);
  expect(success).toBe(1);
  expectNear(throughput, 200, 0.1);
});
