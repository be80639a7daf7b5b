// The shipped examples in Chromium. With DSYS_PICTURES, this makes a contact sheet's pictures.

import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { frameAt } from '../../../../src/output/diagram/story.ts';
import type { RunView } from '../../../../src/output/editor-api/view-model.ts';
import { isSample, someOf } from '../../../support/tries.ts';
import { hasBrowser, narrow, openPanel, type Panel, uri } from '../browser-panel.ts';
import { expectHonestPictures } from './picture-judge.ts';

const folder = new URL('../../../../examples/', import.meta.url);
const read = (name: string) => readFileSync(new URL(name, folder), 'utf8');
const files = readdirSync(folder).filter((name) => name.endsWith('.dsys'));
const examples = files.filter((name) => /^system /m.test(read(name)));

/** The times at which a deployment is "up" amid calls that all fail, or "down" amid calls that are all answered. */
function listContradictions({ summary, playback, durationMs, bands }: RunView): string[] {
  const strips = summary?.picture?.kind === 'timeline' ? summary.picture.strips.filter(({ shows }) => shows === 'calls') : [];
  const boxes = playback?.diagram.boxes.filter(({ isService, component }) => !isService && component >= 0) ?? [];
  const shares = Array.from({ length: 50 }, (_, at) => (at + 0.5) / 50).filter((share) => share * durationMs > (bands[0]?.fromMs ?? 0));
  return boxes.flatMap(({ id, name }) => {
    const own = strips.filter((strip) => boxes.length === 1 || strip.name.startsWith(`${name}.`));
    return shares.flatMap((share) => {
      const around = (series: 'answered' | 'failed') =>
        own.flatMap((strip) => [-1, 0, 1].map((by) => strip[series][Math.floor(share * strip[series].length) + by] ?? 0));
      const only = (some: number[], none: number[]) => own.length > 0 && some.every(Boolean) && !none.some(Boolean);
      const { tone, text } = frameAt(playback!.story, share * durationMs * 1e6).statusOf(id);
      const isWrongUp = tone === 'ok' && only(around('failed'), around('answered'));
      const isWrongDown = text.startsWith('down') && only(around('answered'), around('failed'));
      return isWrongUp || isWrongDown ? `${name} is ${text} at ${share * durationMs} ms` : [];
    });
  });
}

describe.runIf(hasBrowser)('is drawn tidily:', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
    for (const imported of files.filter((name) => !examples.includes(name)))
      await panel.client.open(new URL(imported, uri).href, read(imported));
  });
  afterAll(() => panel.close());

  test.each(isSample ? someOf(examples, 12) : examples)('the system view of %s', async (name) => {
    const view = await panel.showSystem(`${name}-system`, read(name));
    const { topology, overview } = view;
    expect(await panel.page.locator('.stage-frame [role=group] :is(.stage-node, .card, .tile, .dots)').count()).toBeGreaterThan(0);
    await panel.expectTidy();
    await panel.expectLabelled(
      topology!,
      overview.rows.filter(({ isGoal, kind }) => !isGoal && kind !== 'group'),
    );
    await expectHonestPictures(panel, view);
  });

  test.each(examples)('the first run of %s, which agrees with its calls', async (name) => {
    await panel.client.change(uri, read(name));
    const run = (await panel.showScenario(name, { runs: 1, keepsEvents: false })) ?? (await panel.showReplay(name));
    if (!run?.scene) return;
    await panel.expectTidyAtBothWidths();
    await panel.expectLabelled(run.topology, run.playback?.diagram.boxes ?? []);
    expect(listContradictions(run)).toEqual([]);
    await expectHonestPictures(panel, run);
    if (run.topology.nodes.length === 0 || run.topology.nodes.length > 500) return;
    await panel.page.locator('.switch').getByRole('button', { name: 'Network' }).click();
    expect(await panel.page.locator('.stage-node').count()).toBe(run.topology.nodes.length);
  });
});
