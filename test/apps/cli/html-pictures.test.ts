// Members, Spread and Served in an HTML report: drawn, accessible in each theme, and playable with reduced motion.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folderWith, Package } from './dsys.ts';

// These modules are JavaScript without types.
const tool = (name: string) => import(new URL(`../../vscode/${name}.mjs`, import.meta.url).href);
const { findChromium, launchBrowser, openPage } = await tool('browser');

const systems = {
  Members: `import Raft from "dsys/consensus/raft"
system Config {
  zone a, b, c
  node server[3] in [a, b, c]
  node app[2] in [a, c]
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run Raft on server
  workload writes on app { call Submit(command: unique) to nearest(server) with (rate: 5/s, timeout: 1s, start: 1s) }
  scenario Alone (duration: 8s, seeds: 1) {
    at 2s partition(c, a + b, for: 4s)
    expect success(Submit) >= 99%
  }
}`,
  Spread: `import GossipSub from "dsys/broadcast/gossipsub"
system Blobs {
  node home[20] (uplink: 10Mbps)
  link random(home, degree: 6) with (latency: 50ms)
  run GossipSub on home
  scenario Blob (duration: 6s, seeds: 1) {
    at 3s call Publish(payload(250KB)) from home[0] to home[0]
    expect max(time_to_reach(Heard, 95%)) <= 500ms
  }
}`,
  Served: `system Feed {
  node cache (capacity: 500/s, cpu: 0.1ms)
  node db (capacity: 20/s, cpu: 5ms)
  service Timeline { needs serving(db, behind: cache, hits: 90%) }
  workload readers { call Timeline with (rate: 60/s, timeout: 1s) }
  scenario Cold (duration: 10s, seeds: 1) {
    at 3s crash(cache)
    expect success(Timeline) >= 99%
  }
}`,
};

const themes = [
  { colorScheme: 'light', contrast: 'no-preference', body: '.vscode-light' },
  { colorScheme: 'dark', contrast: 'no-preference', body: '.vscode-dark' },
  { colorScheme: 'light', contrast: 'more', body: '.vscode-high-contrast-light' },
  { colorScheme: 'dark', contrast: 'more', body: '.vscode-high-contrast:not(.vscode-high-contrast-light)' },
];

describe.runIf(await findChromium())('in a browser', () => {
  const folder = folderWith(Object.fromEntries(Object.entries(systems).map(([name, text]) => [`${name}.dsys`, text])));
  const dsys = new Package();
  let browser: Awaited<ReturnType<typeof launchBrowser>>;
  beforeAll(async () => {
    browser = await launchBrowser({ ...(await (await tool('install')).ensureInstalled()), folder });
  });
  afterAll(async () => {
    await browser?.close();
    dsys.remove();
    rmSync(folder, { recursive: true });
  });

  test.each([
    ['Members', '.members .tile'],
    ['Spread', '.dots path[d^="M"]'],
    ['Served', '.served-row'],
  ])('a report draws %s, which is accessible in every theme and plays with reduced motion', async (name, part) => {
    const file = join(folder, `${name}.html`);
    writeFileSync(file, (await dsys.runNext(['test', `${name}.dsys`, '--jobs', '1', '--format', 'html'], folder)).stdout);
    const { page } = await openPage(browser, { width: 900, height: 800 });
    page.setDefaultTimeout(30_000);
    const events: string[] = [];
    for (const kind of ['pageerror', 'console']) page.on(kind, (event: unknown) => events.push(`${kind} ${event}`));
    await page.goto(pathToFileURL(file).href);
    await page.getByRole('button', { name: 'Watch the run' }).first().press('Enter');
    const runs = page.locator('.runs');
    await runs.getByRole('button', { name, exact: true, pressed: true }).waitFor();
    const stage = runs.getByRole('group', { name: 'The stage' });
    await stage.locator(part).first().waitFor({ state: 'attached' });

    const { expectAccessible } = await tool('accessibility');
    for (const [at, { body, ...media }] of themes.entries()) {
      await page.emulateMedia(media);
      await page.locator(`body${body}`).waitFor();
      await expectAccessible(page.mainFrame(), `${name} in ${body}`, { isSeen: at > 0 });
    }

    expect(await page.evaluate("matchMedia('(prefers-reduced-motion: reduce)').matches")).toBe(true);
    const slider = stage.getByRole('slider', { name: 'Time', exact: true });
    const readTime = async () => Number(await slider.getAttribute('aria-valuenow'));
    await slider.press('Home');
    const startMs = await readTime();
    await stage.getByRole('button', { name: 'Play', exact: true }).press('Enter');
    await expect.poll(readTime, { timeout: 30_000 }).toBeGreaterThan(startMs);
    await slider.press('End');
    await stage.getByRole('button', { name: 'Play', exact: true }).waitFor();
    expect(events).toEqual([]);
  });
});
