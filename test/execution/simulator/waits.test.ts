/* What still waits at the end of a run is either in flight or stuck. Longer runs and planted stalls say which. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isOpen } from '../../../src/execution/simulator/result.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { fileWith } from '../../support/replays.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { casesOf } from '../../support/tries.ts';

function run(text: string) {
  const { systems, findings } = fileWith(text);
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  const request = { code: systems[0]!, scenarios: [], seed: 1, runs: 1, trace: false, summary: true, constants: {}, limits: defaultLimits };
  const { verdicts, summary } = runScenarios(request).results[0]!;
  const verdict = (start: string) => verdicts.find(({ text }) => text.startsWith(start))!;
  const resultOf = (start: string) => {
    if (isOpen(verdict(start))) return 'open';
    return verdict(start).passed ? 'held' : 'failed';
  };
  return { verdict, resultOf, summary };
}

const flood = (peers: number, ttl: number, at: number, duration: number) =>
  run(`import Flooding from "dsys/broadcast/flooding"
    system Search {
      node peer[${peers}]
      link line(peer)
      run Flooding(ttl: ${ttl}) on peer
      scenario Once (duration: ${duration}ms) { at ${at}ms call Flood() from peer[0] to peer[0] }
    }`);

describe('a flood', () => {
  it('says who has not heard it, and how long a run has to be', () => {
    expect(flood(8, 3, 0, 5000).verdict('leads_to Reached').notChecked).toBe(
      'some of its requests were answered, but others still wait at the end of the run; ' +
        'in seed 1, the request for a = peer[0], b = peer[4] has waited for 5s, and 3 more are open; ' +
        'to decide it, raise `duration` to at least 10s',
    );
    expect(flood(8, 3, 0, 10_000).resultOf('leads_to Reached')).toBe('failed');
  });

  it('holds in a short run only if it holds in a long one', async () => {
    const size = fc.integer({ min: 2, max: 8 });
    await fc.assert(
      fc.property(size, size, fc.nat(2000), fc.constantFrom(3, 5, 20, 300, 4000), (peers, ttl, at, left) => {
        const short = flood(peers, ttl, at, at + left).resultOf('leads_to Reached');
        const long = flood(peers, ttl, at, 60_000).resultOf('leads_to Reached');
        expect(short).toBeOneOf(left >= 20 && long === 'held' ? ['held'] : ['open', long]);
      }),
      casesOf(200),
    );
  });
});

interface Desk {
  /** A call waits for `delay` ms, and then for the next of the batches that are `every` ms apart. */
  readonly delay: number;
  readonly every: number;
  readonly serves?: string;
  readonly batch?: number;
  readonly action?: string;
}

/** Two calls a second without a timeout, for a minute. */
const desk = ({ delay, every, serves = 'true', batch = 1000, action = '' }: Desk) =>
  run(`protocol Desk {
      operation Ask(id: Int)
      var due: Map<Int, Duration> = {}
      var asked: Map<Int, Call> = {}
      timer tick every ${every}ms
      on op: Ask { due[op.id] = now + ${delay}ms  asked[op.id] = op }
      on timeout tick {
        let room = ${batch}
        for id in due.keys { if room > 0 and due[id] <= now and (${serves}) { reply to asked[id]  due -= id  room -= 1 } }
      }
      eventually Served within 10min { forall m in members, id in m.due.keys: id in m.due leads_to not (id in m.due) }
    }
    system Office {
      node clerk
      node user
      run Desk on clerk
      workload asks on user { call Ask(id: unique) with (rate: 2/s) }
      scenario Day (duration: 60s) { ${action}  expect success(Ask) == 100%  expect downtime(Ask) <= 50s }
    }`);

const desks = fc.noShrink(fc.record({ delay: fc.constantFrom(0, 300, 2000, 9000), every: fc.constantFrom(200, 700, 3100) }));
const resultsOf = (given: Desk) => ['leads_to Served', 'success', 'downtime'].map(desk(given).resultOf);

describe('a steady workload without timeouts', () => {
  it('passes however long its calls take', async () => {
    await fc.assert(
      fc.property(desks, (given) => void expect(resultsOf(given)).toEqual(['held', 'held', 'held'])),
      casesOf(100, 10),
    );
    expect(desk({ delay: 9000, every: 3100 }).summary?.explanation?.outcome.kind).toBe('calls-answered');
  });

  it('passes if only a few of its calls are slow', () => {
    expect(resultsOf({ delay: 0, every: 200, serves: 'id mod 4 > 0 or due[id] + 8s <= now' })).toEqual(['held', 'held', 'held']);
  });

  it('does not pass once its answers have stopped, whatever pause came before', async () => {
    const pauses = fc.constantFrom('true', 'now > 12s', 'now < 10s or now > 25s');
    await fc.assert(
      fc.property(desks, pauses, fc.integer({ min: 0, max: 30 }), (given, pause, stop) => {
        const [served, success, downtime] = resultsOf({ ...given, serves: `now < ${stop}s and (${pause})` });
        expect(served).toBe('open');
        expect([success, downtime]).not.toContain('held');
      }),
      casesOf(100, 10),
    );
  });

  it('fails if a fault stops it, even shortly before the end', async () => {
    await fc.assert(
      fc.property(desks, fc.integer({ min: 1, max: 58 }), (given, at) => {
        expect(desk({ ...given, action: `at ${at}s crash(clerk)` }).resultOf('success')).toBe('failed');
      }),
      casesOf(100, 10),
    );
  });

  it('is not checked while its calls have waited a little longer than any before', () => {
    const { verdict } = desk({ delay: 9000, every: 200, serves: 'now < 55s' });
    expect(verdict('success').notChecked).toContain('calls had waited longer than any answered one; raise `duration`');
  });

  it.each([
    ['a single call is lost', { delay: 2000, every: 200, serves: 'id != 40' }],
    ['a backlog grows', { delay: 0, every: 800, batch: 1 }],
    ['a pause is followed by a shorter stop', { delay: 0, every: 200, serves: 'now > 15s and now < 55s' }],
  ])('fails if %s', (_, given) => {
    expect(resultsOf(given).slice(0, 2)).toEqual(['open', 'failed']);
  });
});
