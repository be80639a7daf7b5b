import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { Broadcasts } from '../../../src/execution/simulator/network/broadcasts.ts';
import { type RunOptions, runOnce } from '../../../src/execution/simulator/run-once.ts';
import type { Trace } from '../../../src/execution/simulator/trace/trace.ts';
import { CoverageRecorder } from '../../../src/execution/simulator/verdicts/coverage-recorder.ts';
import { systemOf } from '../../support/compile-text.ts';
import { rowsOf } from './rows.ts';

const protocol = `protocol Tell {
  message Word(round: Int)
  timer tick
  var round = 0
  var heard = 0
  on start { set tick after random(0ms..10ms) }
  on timeout tick { round += 1  broadcast Word(round)  set tick after 10ms }
  on m: Word from p {
    heard += 1
    if heard mod 29 == 0 { broadcast Word(m.round) }
    if heard mod 7 == 0 { send Word(0) to p }
  }
}`;
const plain = 'node r[11]  link r -- r with (latency: normal(2ms, 1ms))  run Tell on r';

let schedule = 'latency';

type Run = (programs: ReturnType<typeof compileDeployment>[]) => RunOptions;

/** All that a run tells, first as it is and then with each message of a broadcast sent by itself. */
function bothWays(declarations: string, actions = '', options: Run = () => ({ trace: true }), code = protocol): readonly unknown[] {
  const scenarioText = `scenario S (duration: 100ms, seeds: 1, schedule: ${schedule}) { ${actions} }`;
  const system = systemOf(code, { system: `system Test { ${declarations}  ${scenarioText} }` });
  const [scenario] = system.scenarios;
  if (!scenario) throw new Error('no scenario');
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  const run = (): unknown => {
    const chosen = options(programs);
    const { trace, ...result } = runOnce(system, programs, scenario, 1, chosen);
    return { result, rows: trace && rowsOf(trace), truncated: trace?.truncated, coverage: chosen.coverage?.data };
  };
  const send = vi.spyOn(Broadcasts.prototype, 'send');
  const together = run();
  expect(send).toHaveReturnedWith(true);
  send.mockReturnValue(false);
  return [together, run()];
}

afterEach(() => vi.restoreAllMocks());

describe.each(['latency', 'random', 'pct(3)', 'delay_bounded(3)'])(
  'under %s, a broadcast gives the same run as its messages one by one',
  (each) => {
    beforeEach(() => {
      schedule = each;
    });

    it.each([
      ['where some latencies are zero, and some end after the run', plain],
      ['where all arrive at the same time', 'node r[9]  link r -- r with (latency: 1ms)  run Tell on r'],
      ['without any latency', 'node r[4]  link r -- r with (latency: 0ms)  run Tell on r'],
      ['where Δ cuts latencies', `${plain}  timing partially_synchronous(delay: 2500us, gst: 30ms)`],
      ['where nodes serve one message at a time', plain.replace('r[11]', 'r[11] (cpu: 1ms)')],
      ['among three members', 'node r[3]  run Tell on r'],
      ['among some of the nodes', `node idle[3]  ${plain}`],
      ['in two deployments', `${plain}  node s[3]  link s -- s with (latency: exponential(3ms))  run Tell on s`],
      [
        'over links of several kinds, one of which loses messages',
        `${plain}  link r[2] -- r with (latency: uniform(1ms, 30ms))  link r[4] -- r[7] with (latency: 1ms, loss: 30%)`,
      ],
    ])('%s', (_, declarations) => {
      const [together, alone] = bothWays(declarations);
      expect(together).toEqual(alone);
    });

    it.each([
      'at 21ms crash(r[3], for: 30ms)',
      'at 21ms pause(r[3], for: 30ms)',
      'at 21ms partition(r[0..4], r[5..10], for: 30ms)',
      'at 21ms byzantine(r[3], equivocate)',
    ])('where a fault meets messages on their way: %s', (action) => {
      const [together, alone] = bothWays(plain, action);
      expect(together).toEqual(alone);
    });

    it.each<[string, Run]>([
      ['a trace that is cut off inside a broadcast', () => ({ trace: true, limits: { traceEvents: 55 } })],
      ['coverage', (programs) => ({ trace: false, coverage: new CoverageRecorder(programs) })],
    ])('with %s', (_, options) => {
      const [together, alone] = bothWays(plain, '', options);
      expect(together).toEqual(alone);
    });

    it.each([
      // Where a strategy chooses, every delivery takes time.
      ...(each === 'latency' ? [['an instant', '0ms', { instantSteps: 3 }, 'instant'] as const] : []),
      ['pending events', '1ms', { pending: 5_000 }, 'pending'] as const,
    ])('up to the limit of %s', (_, latency, limits, word) => {
      const echo = 'protocol Tell { message Word  on start { broadcast Word }  on m: Word { broadcast Word } }';
      const declarations = `node r[4]  link r -- r with (latency: ${latency})  run Tell on r`;
      const [together, alone] = bothWays(declarations, '', () => ({ trace: true, limits }), echo);
      expect(together).toEqual(alone);
      expect(together).toMatchObject({ result: { error: { kind: 'limit', message: expect.stringContaining(word) } } });
    });

    it('in a trace that is handed out in parts', () => {
      const parts: Trace[] = [];
      bothWays(plain.replace('r[11]', each === 'latency' ? 'r[20]' : 'r[26]'), '', () => ({ trace: (part) => parts.push(part) }));
      const rows = parts.map(rowsOf);
      expect(rows.length).toBeGreaterThan(2);
      expect(rows.slice(0, rows.length / 2)).toEqual(rows.slice(rows.length / 2));
    });
  },
);
