// Generated systems of 1 to 10,000 nodes in Chromium. No label is clipped or overlaps, and each says what the data says.

import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { generatorSeed, isSample, tries } from '../../../support/tries.ts';
import { drawnBy } from '../../../systems/dice.ts';
import { textOf } from '../../../systems/print.ts';
import { systems } from '../../../systems/systems.ts';
import { hasBrowser, narrow, openPanel, type Panel, wide } from '../browser-panel.ts';
import { expectHonestPictures } from './picture-judge.ts';
import { drawCalls, drawGossip, drawValidators, type Sized } from './sized-systems.ts';

const sizes = isSample ? [1, 4, 13, 300, 10_000] : [1, 2, 3, 4, 7, 13, 40, 100, 300, 2_000, 10_000];

const drawing = [drawValidators, drawGossip, drawCalls].flatMap((draw) =>
  sizes.map(async (size) => {
    // Checking so many stakes takes half a minute.
    const count = isSample && draw === drawValidators ? Math.min(size, 1_500) : size;
    const [drawn] = await fc.sample(
      drawnBy((dice) => draw(dice, count)),
      { numRuns: 1, seed: generatorSeed + count },
    );
    return { name: `${draw.name} with ${count} nodes`, ...drawn! };
  }),
);
const sized = await Promise.all(drawing);

const shared = (await fc.sample(systems, { numRuns: tries(60, 10), seed: generatorSeed })).map((design, at) => ({
  name: `system ${at}`,
  text: textOf(design),
}));

describe.runIf(hasBrowser)('draws what the data says:', { timeout: 180_000 }, () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  });
  afterAll(() => panel.close());

  test.each([...sized, ...shared].map((each: Sized & { name: string }, at) => ({ ...each, at })))(
    '$name',
    async ({ name, text, stakes, at }) => {
      await panel.page.setViewportSize(at % 3 === 2 ? wide : narrow);
      const view = await panel.showSystem(name, text);
      expect(view.topology, view.overview.headline.text).not.toBeNull();
      await expectHonestPictures(panel, view, stakes);
      const run = await panel.showScenario(`${name}, run`, { runs: 1, keepsEvents: false });
      if (run?.scene) await expectHonestPictures(panel, run, stakes);
    },
  );
});
