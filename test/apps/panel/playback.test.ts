// The diagram in Chromium, 600 pixels wide, with the data of the real server.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { realisticSystems } from '../../../bench/systems.ts';
import { type FailureScenarioResult, type ReplaysResult, requests } from '../../../src/output/editor-api/messages.ts';
import type { SystemsView } from '../../../src/output/editor-api/system-view.ts';
import type { RunView } from '../../../src/output/editor-api/view-model.ts';
import { hasBrowser, openPanel, type Panel, tool, uri } from './browser-panel.ts';

const root = join(import.meta.dirname, '../../..');
const reported = (name: string) => readFileSync(join(root, `test/pipeline/replay/reported/${name}.dsys`), 'utf8');
const screen = { width: 600, height: 800 };

const storm = readFileSync(join(root, 'examples/outage-dynamodb-2015-retries.dsys'), 'utf8').replace(/^ *expect finding.*/gm, '');

/** Runs in the page, and lists the labels that are small, leave their box or the diagram, or overlap another. */
const untidyLabels = `(() => {
  const svg = document.querySelector('.diagram svg');
  const labels = [...svg.querySelectorAll('text')].filter((text) => text.textContent.trim() !== '');
  const boxes = labels.map((text) => text.getBoundingClientRect());
  const isIn = (a, b) => a.left >= b.left - 0.5 && a.right <= b.right + 0.5 && a.top >= b.top - 0.5 && a.bottom <= b.bottom + 0.5;
  const overlap = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
  return labels.flatMap((text, at) => {
    const frame = text.closest('svg > g').querySelector('rect').getBoundingClientRect();
    const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
    const isClipped = !isIn(boxes[at], frame) || boxes[at].right > svg.parentElement.getBoundingClientRect().right;
    const overlaps = boxes.some((other, index) => index !== at && overlap(boxes[at], other));
    return [size < 11.99 && 'small', isClipped && 'clipped', overlaps && 'overlaps'].filter(Boolean).map((why) => why + ': ' + text.textContent);
  });
})()`;

describe.runIf(hasBrowser)('in a browser', { timeout: 180_000 }, () => {
  let panel: Panel;
  let client: Panel['client'];
  let page: Panel['page'];
  let show: Panel['show'];

  beforeAll(async () => {
    panel = await openPanel(screen);
    ({ client, page, show } = panel);
  }, 600_000);
  afterAll(() => panel.close());

  async function showSystem(name: string, text: string) {
    await client.change(uri, text);
    await show(name, { kind: 'system', view: await client.request<SystemsView>(requests.systemView, { uri }), isUpdate: false });
  }

  async function showReplay(name: string, text: string, finding: number) {
    await client.change(uri, text);
    const params = (await client.request<ReplaysResult>(requests.replays, { uri }))[finding]?.params;
    const { scenario } = await client.request<FailureScenarioResult>(requests.failureScenario, params);
    await show(name, { kind: 'run', run: await client.request<RunView>(requests.run, { uri, system: params?.system, scenario, runs: 1 }) });
  }

  const steps = async (): Promise<string[]> =>
    (await page.locator('.walkthrough li').allInnerTexts()).map((text: string) => text.replace(/\s+/g, ' '));
  const box = (name: string) => page.locator(`.diagram [aria-label^="${name}"]`).first();

  async function expectTidy() {
    expect(await page.evaluate(untidyLabels)).toEqual([]);
    for (const step of await page.locator('.walkthrough button').all()) {
      await step.dispatchEvent('click');
      expect(await page.evaluate(untidyLabels)).toEqual([]);
    }
  }

  test('a prediction ends with the missed goal, and a standby is opposite its primary', async () => {
    await showSystem('sre', reported('sre'));
    const told = await steps();
    expect(told[0]).toMatch(/^0:00 zone east fails; .*Checkout.* are down/);
    expect(told).toContain('15:00 orders_dr takes over, without the last 2 min of writes; Checkout is back');
    expect(told).toContain('✗ Checkout loses 2 min of writes, and misses its goal of 1 min by 1 min');
    const [primary, standby] = [await box('orders Postgres').boundingBox(), await box('orders_dr').boundingBox()];
    expect(standby.y).toBe(primary.y);
    expect(standby.x).toBeGreaterThan(primary.x + primary.width);
    await expectTidy();
    await page.getByLabel('Focus on').selectOption('the whole system');
    await box('Basket').waitFor();
    await expectTidy();
    await page.setViewportSize({ ...screen, width: 460 });
    await page.waitForFunction("document.querySelector('.diagram svg').clientWidth < 430");
    await expectTidy();
    await page.setViewportSize(screen);
  });

  test('the first screen of a replay has the steps and the missed goal, and it plays by keyboard', async () => {
    await showReplay('drill-run', reported('drill'), 0);
    expect((await steps()).at(-1)).toBe('✗ Checkout loses 2 min of writes, and misses its goal of 1 min by 1 min');
    for (const part of [page.locator('.walkthrough li').last(), box('Checkout')]) {
      const { y, height } = await part.boundingBox();
      expect(y + height).toBeLessThan(screen.height);
    }
    expect(await box('orders_dr').getAttribute('aria-label')).toContain('is taking over');
    // The run leaves this protocol out.
    expect(await box('accounts').getAttribute('aria-label')).not.toContain('lead');
    await page.getByRole('button', { name: 'Play' }).press('Enter');
    await page.locator('.diagram [aria-label^="orders_dr"][aria-label$="has taken over"]').waitFor();
    await page.getByRole('slider', { name: 'Time', exact: true }).press('Home');
    await page.getByRole('button', { name: 'Play' }).waitFor();
    expect(await box('orders_dr').getAttribute('aria-label')).toMatch(/: (up|starts)$/);
    await box('Checkout').press('Enter');
    const line = reported('drill')
      .split('\n')
      .findIndex((each) => each.includes('service Checkout'));
    expect(await page.evaluate("posted.findLast(({ type }) => type === 'reveal').place.line")).toBe(line);
    await expectTidy();
    await page.locator('.diagram circle[role="button"]').last().click();
    await page.locator('.node-state select:focus').waitFor();
    await (await tool('accessibility')).expectAccessible(page.mainFrame(), 'light');
  });

  test('a chain shows its stake by operator, in the prediction and in the run', async () => {
    await showSystem('web3', reported('web3'));
    expect((await steps())[0]).toMatch(/^0:00 operator foundation turns Byzantine/);
    await box('foundation, 38% of the votes').waitFor();
    expect(await page.locator('.diagram').textContent()).toContain('2 of 5 votes Byzantine');
    await expectTidy();
    await showReplay('web3-run', reported('web3'), 0);
    await page.getByRole('button', { name: 'Components' }).click();
    expect(await page.locator('.diagram').textContent()).toContain('38% of the stake Byzantine');
    expect(await box('ledger').getAttribute('aria-label')).toMatch(/one ledger: validator\[\d\].*another ledger: validator\[\d\]/);
    await expectTidy();
  });

  test('a retry storm outlasts its fault', async () => {
    await showSystem('storm', storm);
    await page.getByRole('button', { name: 'Play it in a run' }).click();
    expect(await page.evaluate('posted.at(-1)')).toMatchObject({
      type: 'simulate',
      row: 'Membership',
      failure: { faultModel: 'Disruption' },
    });
    await showReplay('storm-run', storm, 0);
    expect((await steps()).join('\n')).toMatch(
      /slow down.*Membership is down.*recover.*Membership is still down after .* misses its limit/s,
    );
    await page.locator('.walkthrough button').last().click();
    expect(await box('Membership').getAttribute('aria-label')).toMatch(/load 2\d\d%, backlog \d.*requests pile up/);
    await expectTidy();
  });

  test.each(realisticSystems(root))('no label of the broken twin of $name is clipped or overlaps', async ({ name, broken }) => {
    await showSystem(name, broken);
    if ((await page.locator('.diagram').count()) === 0) return;
    const missed = page.locator('.walkthrough li', { hasText: 'must survive' }).first();
    expect((await missed.boundingBox()).y).toBeLessThan(screen.height / 2);
    expect(await page.locator('.walkthrough .tone-risk', { hasText: 'must survive' }).count()).toBe(0);
    await expectTidy();
  });
});
