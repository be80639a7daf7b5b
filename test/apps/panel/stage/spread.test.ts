// The picture of a spread in a browser: it agrees with its headline, plays, and lets the user choose a node.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasBrowser, narrow, openPanel, type Panel, uri } from '../browser-panel.ts';

const blobs = `import GossipSub from "dsys/broadcast/gossipsub"
system Blobs {
  node home[24] (uplink: 10Mbps)
  node dc[6] (uplink: 1Gbps)
  link random(home + dc, degree: 6) with (latency: 50ms)
  faults One { crash 1 of home }
  run GossipSub on home + dc
  scenario Blob (duration: 8s, seeds: 1) {
    at 3s call Publish(payload(250KB)) from home[0] to home[0]
    expect max(time_to_reach(Heard, 95%)) <= 700ms
  }
}`;

describe.runIf(hasBrowser)('a spread', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  });
  afterAll(() => panel.close());

  const read = (): Promise<string[]> => panel.page.locator('.spread text').allTextContents();
  const readHeadline = (): Promise<string> => panel.page.locator('h1').innerText();

  test('has the estimate before a run', async () => {
    await panel.showSystem('spread-estimate', blobs);
    const [, time] = /needs about (\S+) to reach 95%/.exec(await readHeadline())!;
    expect(await read()).toEqual(expect.arrayContaining([`95% at about ${time}`, 'goal: 700ms', 'margin', 'home[0] is first']));
    await panel.expectTidyAtBothWidths();
    await panel.page.getByTitle('Run Blob').click();
    expect(await panel.page.evaluate('posted.at(-1)')).toMatchObject({ type: 'rerun', origin: { uri, system: 'Blobs', scenario: 'Blob' } });
  });

  test('has the measured time and the way to the last node, and plays by pointer and keyboard', async () => {
    const { page } = panel;
    await panel.showScenario('spread-run');
    const [, time] = /takes up to (\S+) to reach 95%/.exec(await readHeadline())!;
    const last = await page.locator('.frame-facts code').first().innerText();
    expect(await read()).toEqual(expect.arrayContaining([`95% at ${time}`, 'of 30 nodes', 'the way to', last]));
    await panel.expectTidyAtBothWidths();

    const slider = page.locator('.spread').getByRole('slider', { name: 'Time' });
    const countPending = async () =>
      page.evaluate(
        "[...document.querySelectorAll('.dots.pending path:not(.core)')].map((path) => path.getAttribute('d')).join().split('M').length - 1",
      );
    expect(await countPending()).toBe(0);
    await slider.press('Home');
    await slider.press('ArrowRight');
    await panel.settle();
    const [, heard] = /: (\d+) of 30 nodes/.exec(await slider.getAttribute('aria-valuetext'))!;
    expect(Number(heard)).toBeGreaterThan(1);
    expect(await countPending()).toBe(30 - Number(heard));
    await slider.click();
    await panel.expectTidy();
    const clicked = await countPending();
    expect(clicked).toBeLessThan(30 - Number(heard));
    await page.locator('.spread').getByRole('button', { name: 'Play' }).click();
    await expect.poll(countPending, { timeout: 10_000 }).toBeLessThan(clicked);

    const picker = page.locator('.picker g[role=button]');
    await picker.press('ArrowDown');
    await picker.press('Enter');
    await page.getByText(`Show the state of ${last}`).click();
    await page.locator('.stage-state').waitFor();
    await panel.expectTidy();
  });
});
