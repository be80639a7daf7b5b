import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type CaptionRequest, CaptionRoom } from '../../../../src/apps/panel/stage/captions.ts';
import { casesOf } from '../../../support/tries.ts';

function placeCaptions(requests: readonly CaptionRequest[], ...surroundings: ConstructorParameters<typeof CaptionRoom>) {
  const room = new CaptionRoom(...surroundings);
  return requests.map((request) => room.place(request));
}

const room = { width: 300, height: 200 };
const between = (min: number, max: number) => fc.integer({ min, max });
const request = fc.record({
  beside: fc.record({ x: between(0, room.width), y: between(0, room.height), radius: between(3, 30) }),
  direction: between(0, 6),
  sizes: fc.array(fc.record({ width: between(10, 120), height: between(16, 48) }), { minLength: 1, maxLength: 3 }),
});

test('captions stay in the picture, and cover no node and no other caption', async () => {
  const property = fc.property(fc.array(request, { maxLength: 12 }), (requests) => {
    const discs = requests.map(({ beside }) => beside);
    const boxes = placeCaptions(requests, discs, room).flatMap((caption) => caption ?? []);
    const problems = boxes.flatMap(({ x, y, width, height }, at) => {
      const [right, bottom] = [x + width, y + height];
      const isOutside = x < 0 || y < 0 || right > room.width || bottom > room.height;
      const covered = boxes
        .slice(0, at)
        .filter((box) => box.x < right && x < box.x + box.width && box.y < bottom && y < box.y + box.height);
      const hidden = discs.filter(
        (disc) => Math.hypot(Math.max(x - disc.x, 0, disc.x - right), Math.max(y - disc.y, 0, disc.y - bottom)) < disc.radius,
      );
      return [...(isOutside ? ['outside'] : []), ...covered, ...hidden];
    });
    expect(problems).toEqual([]);
  });
  await fc.assert(property, casesOf(1000));
});

test('a caption takes its preferred side, and is shortened before it is left out', () => {
  const beside = { x: 150, y: 100, radius: 10 };
  const place = (...widths: number[]) =>
    placeCaptions([{ beside, direction: 0, sizes: widths.map((width) => ({ width, height: 16 })) }], [beside], room)[0];
  expect(place(50)).toMatchObject({ x: 165, y: 92, version: 0, anchor: 'start' });
  expect(place(400, 50)).toMatchObject({ version: 1 });
  expect(place(400)).toBeNull();
});
