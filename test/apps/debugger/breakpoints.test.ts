import { expect, test } from 'vitest';
import { Replay } from '../../../src/apps/debugger/replay.ts';
import { runKey } from '../../../src/output/editor-api/messages.ts';
import { debuggedRun } from '../../support/run-view.ts';

// Each counter is changed by one line, so the recorded state says in which steps that line ran.
const text = `protocol P {
  message Ping
  timer beat every 300ms
  var started = 0  var recovered = 0  var late = 0  var early = 0  var returned = 0  var called = 0  var looped = 0  var never = 0
  on start {
    started += 1
  }
  on recover {
    recovered += 1
  }
  on timeout beat {
    broadcast Ping
    if now > 2s {
      // a comment
      late += 1
    } else {
      early += 1
    }
    if now > 1h {
      never += 1
    }
  }
  on m: Ping from sender {
    if sender < self { return }
    returned += 1
    for p in members.filter(p => p > sender) {
      looped += 1
      if late > 0 { count() }
    }
  }
  fun count() {
    called += 1
  }
}
system S {
  node v[4]
  link mesh(v) with (latency: 20ms, loss: 10%)
  run P on v
  scenario X (duration: 3s) { at 1s crash(v[1], for: 500ms) }
}`;
const { view, runs } = debuggedRun('lines.dsys', 1, text);
const uri = view.handlers[0]?.place.uri ?? '';

async function listStops(code: string): Promise<number[]> {
  const replay = new Replay(view);
  const line = text.split('\n').findIndex((each) => each.includes(code));
  expect(replay.setBreakpoints(uri, [{ uri, line, condition: '' }])).not.toContain(undefined);
  const stops: number[] = [];
  for (replay.at = -1; await replay.toBreakpoint(1, async () => null);) stops.push(replay.at);
  return stops;
}

test.each(['started', 'recovered', 'late', 'early', 'returned', 'called', 'looped', 'never'])(
  'stops exactly where `%s` grows',
  async (name) => {
    const replay = new Replay(view);
    const read = (node: number, step: number): number => Number(replay.stateAt(node, step).get(name) ?? 0);
    const grown = view.steps.node.flatMap((node, step) => (read(node, step) > read(node, step - 1) ? step : []));
    expect(grown.length > 0).toBe(name !== 'never');
    expect(await listStops(`${name} += 1`)).toEqual(grown);
  },
);

test('a comment stands for the next statement, and the head of a function for its calls', async () => {
  expect(await listStops('// a comment')).toEqual(await listStops('late += 1'));
  expect(await listStops('fun count')).toEqual(await listStops('called += 1'));
});

test('`now` is the time of the step', async () => {
  const evaluate = (expression: string, steps: number[]) => runs.evaluate({ run: runKey(view), expression, isCondition: false, steps });
  expect(evaluate('now', await listStops('recovered += 1'))).toEqual([{ value: '1.5s' }]);
  expect(evaluate('now - 1s == 500ms', await listStops('recovered += 1'))).toEqual([{ value: 'true' }]);
});
