import { expect, test, vi } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import type { Program } from '../../../src/compiler/program.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { systemOf } from '../../support/compile-text.ts';

/** In ms: `is_bad` flips at the first four, and the run ends at the last. */
const [flips, end] = [[10, 20, 40, 50], 70];
const delays = [0, 5, 10, 15, 20, 21, 39, 40, 45, 50, 51, 60, 70, 71];

function prepare(count: number) {
  const system = systemOf(
    `protocol P {
      var is_bad = false
      var flipped = 0
      timer flip
      on start { set flip after ${flips[0]}ms }
      on timeout flip {
        is_bad = not is_bad
        flipped += 1
        if flipped < ${count} { set flip after [${flips.map((time) => `${time}ms`)}][flipped] - now }
      }
      ${delays.map((delay) => `always After${delay} after ${delay}ms { forall m in members: not m.is_bad }`).join('\n')}
    }`,
    { system: `system S { node m  run P on m  scenario X (duration: ${end}ms) { } }` },
  );
  const program = compileDeployment(system, 0);
  const run = (persistences: Program['persistences']) =>
    runOnce(system, [Object.assign(Object.create(program), { persistences })], system.scenarios[0]!, 1);
  return { persistences: program.persistences, run };
}

test.each([3, 4])('an `always` breaks at the first bad moment from its start on, with %i changes', (count) => {
  const { persistences, run } = prepare(count);
  const isBadAt = (time: number): boolean => flips.slice(0, count).filter((flip) => flip <= time).length % 2 === 1;
  const moments = Array.from({ length: end + 1 }, (_, time) => time);
  const expected = delays.flatMap((delay) => {
    const time = moments.find((each) => each >= delay && isBadAt(each));
    return time === undefined ? [] : [`After${delay} ${time}`];
  });
  const { violations, steps } = run(persistences);
  expect(violations.map(({ property, time }) => `${property} ${time / 1e6}`).sort()).toEqual(expected.sort());
  expect(steps).toBe(run([]).steps);
});

test('an `always` is not evaluated before it is due', () => {
  const { persistences, run } = prepare(4);
  const late = persistences.find(({ name }) => name === 'After60')!;
  const check = vi.fn(late.check);
  run([{ ...late, check }]);
  expect(check).toHaveBeenCalledTimes(1);
});
