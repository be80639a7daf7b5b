// The pictures of load and robustness, and what is drawn before the verdict, in Chromium.

import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { requests } from '../../../../src/output/editor-api/messages.ts';
import type { SystemsView } from '../../../../src/output/editor-api/system-view.ts';
import { hasBrowser, narrow, openPanel, type Panel, uri } from '../browser-panel.ts';

const read = (name: string) => readFileSync(new URL(`../../../../examples/${name}.dsys`, import.meta.url), 'utf8');

describe.runIf(hasBrowser)('the panel', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  });
  afterAll(() => panel.close());
  const texts = (selector: string): Promise<string[]> => panel.page.locator(selector).allTextContents();

  /** The outline must have the same first picture, and no verdict. */
  async function showGrowing(name: string, text: string) {
    await panel.client.change(uri, text);
    const view = await panel.client.request<SystemsView>(requests.systemView, { uri, upTo: 'outline' });
    await panel.show(`${name}-outline`, { kind: 'system', view, isUpdate: false });
    const readPicture = () => panel.page.locator('.stage-frame [role=group]').first().getAttribute('aria-label');
    const first = await readPicture();
    expect((await texts('h1')).join()).toContain('Checking…');
    await panel.showSystem(name, text, true);
    expect(await readPicture()).toBe(first);
  }

  test('draws the loads and the detour of the facts, also in their replay', async () => {
    await showGrowing('duct', read('shared-duct').replace('expect finding DS3603', ''));
    expect(await texts('.load-label[data-facts] > text')).toEqual(['175%', '+70Gbps']);
    await panel.expectTidyAtBothWidths();
    await panel.page.getByRole('button', { name: 'No fault' }).press('Enter');
    await panel.settle();
    expect(await texts('.load-label:not(.strong, .dim)')).toEqual(['35%', '35%']);
    await panel.page.locator('.load-link').last().focus();
    expect((await texts('.load-link title')).at(-1)).toMatch(/35Gbps from site\[0\] to site\[1\]\n +70% if link \w+ is cut/);
    await panel.showReplay('duct-replay');
    expect(await texts('.load-label.bad > text')).toEqual(['175%', '175%']);
  });

  test('draws the connections of a split layer, and who is cut off at the cursor', async () => {
    await panel.client.change(
      uri,
      `import PeerDiscovery from "dsys/dht/discovery"
      import CometBFT from "dsys/products"
      system Chain {
        node validator[4] (forwards: false)
        node sentry[8] (forwards: false)
        node seed (forwards: false)
        link validator -- own(sentry)
        link mesh(sentry + seed) with (latency: 20ms)
        timing partially_synchronous(delay: 1s, gst: 0s)
        run PeerDiscovery(boot: {seed}, private: validator, target: 2) as peers on nodes
        run CometBFT(full_nodes: sentry) as chain over peers on validator
        scenario X (duration: 30s, seeds: 1) {
          at 5s omission(connections(peers, validator[0]) + connections(peers, validator[1]))
          expect success(Signed) >= 90%
        }
      }`,
    );
    await panel.showScenario('eclipse');
    expect(await panel.page.locator('.cut-off circle').count()).toBe(2);
    expect(await panel.page.locator('.connections path').getAttribute('d')).toMatch(/^M/);
    await panel.expectTidyAtBothWidths();
  });

  test.each([
    ['before its fault', 'at 1s crash(r[1])', '80%'],
    ['in its second fault', 'at 1s cut(r[2], r[3], for: 1s)  at 3s cut(r[0], r[1], for: 1s)', '160%'],
  ])('opens a run when its links are busiest: %s', async (name, faults, share) => {
    await panel.client.change(
      uri,
      `system Ring {
        node r[4]
        link line(r[1..3]) with (bandwidth: 5Gbps)
        link r[0] -- r[1] + r[3] with (bandwidth: 10Gbps)
        traffic r[0] -> r[1] with (rate: 8Gbps)
        scenario X (duration: 9s, seeds: 1) { ${faults}  expect link_utilization <= 70% }
      }`,
    );
    await panel.showScenario(name);
    expect(await texts('.load-label[data-facts] > text')).toContain(share);
  });

  test('leads with the curves for a goal on a large network', async () => {
    await showGrowing(
      'hubs',
      read('hubs')
        .replace('[500]', '[600]')
        .replace(/accept .*/, ''),
    );
    expect((await texts('h1')).join()).toContain('if its 90 hubs crash');
    const share = /Only ([\d.]+%)/.exec((await texts('.frame-words')).join())?.[1];
    expect(await texts('.plot-label > text')).toEqual(
      expect.arrayContaining([`Attack ≤ ${share}`, 'goal 90%', 'hubs first, with the fix']),
    );
    expect((await texts('.robustness .fact-mark')).sort()).toEqual(['1', '2', '3']);
    await panel.expectTidyAtBothWidths();
  });

  test('labels the node that the headline names in a crowd', async () => {
    await showGrowing('line', 'system Long { node p[600]  link line(p)  faults One { crash 1 of p[300] } }');
    expect(await texts('.column-head .is-strong')).toContain('p[300]');
    await panel.expectTidy();
  });
});
