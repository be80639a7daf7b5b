import { describe, expect, test } from 'vitest';
import { placed } from '../../../src/apps/panel/cause/story-labels.ts';
import { storyLanes } from '../../../src/apps/panel/cause/story-lanes.ts';
import { storyScale } from '../../../src/apps/panel/cause/story-scale.ts';
import type { CauseView, RunView } from '../../../src/output/editor-api/view-model.ts';

describe('time', () => {
  test('runs evenly where every arrow has room', () => {
    const { at, shortened, toMs } = storyScale(100, 110, [
      [100, 104],
      [104, 110],
    ]);
    expect(shortened).toBe(false);
    expect(at(100)).toBeCloseTo(3);
    expect(at(110)).toBeCloseTo(72);
    expect(at(105)).toBeCloseTo((3 + 72) / 2);
    expect(at(toMs)).toBeCloseTo(100);
  });

  test('shortens long waits where arrows would be upright, and keeps the order', () => {
    const { at, shortened, ticks } = storyScale(0, 10_000, [
      [0, 5],
      [9_995, 10_000],
    ]);
    expect(shortened).toBe(true);
    expect(at(5) - at(0)).toBeGreaterThan(4);
    expect(at(0)).toBeLessThan(at(5));
    expect(at(5)).toBeLessThan(at(9_995));
    expect(at(10_000)).toBeCloseTo(72);
    expect(at(10_001)).toBeGreaterThan(72);
    expect(ticks.at(-1)).toBe(10_000);
  });

  test('has a length even if everything happens at once', () => {
    const { at, ticks } = storyScale(0, 0, []);
    expect(Number.isFinite(at(0))).toBe(true);
    expect(ticks.every(Number.isFinite)).toBe(true);
  });
});

describe('lanes', () => {
  const cause = (sides: readonly (readonly [number, readonly number[]])[], fork: number | null): CauseView =>
    ({
      sides: sides.map(([node, messages]) => ({ node, messages, value: '', decidedMs: 1 })),
      fork: fork === null ? null : { node: fork, timeMs: 0, lies: true },
    }) as never;
  const run = (nodes: number, messages: readonly (readonly [number, number])[]): RunView =>
    ({
      topology: { nodes: Array.from({ length: nodes }, () => ({})) },
      messages: { from: messages.map(([from]) => from), to: messages.map(([, to]) => to) },
    }) as never;

  test('a violation that involves no node shows the faulty nodes, or else all', () => {
    expect(storyLanes({ ...run(15, []), bands: [{ nodes: [9, 3] }] as never }, cause([], null))).toEqual([3, 9]);
    expect(storyLanes({ ...run(15, []), bands: [] }, cause([], null))).toHaveLength(15);
  });

  test('who told both lies between them', () => {
    expect(
      storyLanes(
        run(4, []),
        cause(
          [
            [1, []],
            [2, []],
          ],
          0,
        ),
      ),
    ).toEqual([3, 1, 0, 2]);
  });

  test('of a large system only those who take part are shown, each on the side that heard of it', () => {
    const messages = [
      [10, 4],
      [11, 5],
    ] as const;
    expect(
      storyLanes(
        run(40, messages),
        cause(
          [
            [4, [0]],
            [5, [1]],
          ],
          null,
        ),
      ),
    ).toEqual([10, 4, 5, 11]);
  });
});

describe('labels', () => {
  const label = { width: 40, height: 20 };

  test('take the first free place inside', () => {
    const boxes = placed(
      [
        { ...label, places: [[50, 50]] },
        {
          ...label,
          places: [
            [55, 55],
            [5, 50],
            [50, 80],
          ],
        },
        { ...label, places: [[50, 50]] },
      ],
      100,
      100,
    );
    expect(boxes.map((box) => box && [box.x, box.y])).toEqual([[50, 50], [50, 80], null]);
  });
});
