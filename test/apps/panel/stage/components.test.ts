// The pictures of services in Chromium, 600 pixels wide, with the data of the real server.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { realisticSystems } from '../../../../bench/systems.ts';
import { shop } from '../../../support/shop.ts';
import { hasBrowser, openPanel, type Panel, tool, uri, wide } from '../browser-panel.ts';

const root = join(import.meta.dirname, '../../../..');
const reported = (name: string) => readFileSync(join(root, `test/pipeline/replay/reported/${name}.dsys`), 'utf8');
const screen = { width: 600, height: 800 };

const storm = readFileSync(join(root, 'examples/outage-dynamodb-2015-retries.dsys'), 'utf8').replace(/^ *expect finding.*/gm, '');

/** Of sixteen services, Front and the first four rely on Ledger, whose only node is in zone a. */
const market = `system Market {
  zone a, b
  faults ZoneLoss { outage any zone }
  node ledger in a
  node stock[2] in [a, b]
  service Front { needs S0, S1, S5, S6 }
  service Ledger { needs ledger }
  service Stock { needs atleast(1, stock) }
  ${Array.from({ length: 13 }, (_, at) => `service S${at} { needs ${at < 4 ? 'Ledger, ' : ''}${at < 9 ? 'Stock' : `S${at - 4}`} }`).join('\n')}
}`;

describe.runIf(hasBrowser)('in a browser', { timeout: 180_000 }, () => {
  let panel: Panel;
  let client: Panel['client'];
  let page: Panel['page'];
  let showSystem: Panel['showSystem'];

  beforeAll(async () => {
    panel = await openPanel(screen);
    ({ client, page, showSystem } = panel);
  }, 600_000);
  afterAll(() => panel.close());

  async function showReplay(name: string, text: string) {
    await client.change(uri, text);
    await panel.showReplay(name);
  }

  async function openSteps() {
    await page.getByRole('button', { name: 'What happened' }).click();
    await panel.settle();
  }

  const namesOf = (cards: string): Promise<string[]> =>
    page.evaluate(`[...document.querySelectorAll('${cards} .name')].map((name) => name.firstChild.data)`);

  const steps = async (): Promise<string[]> =>
    (await page.locator('.walkthrough li').allInnerTexts()).map((text: string) => text.replace(/\s+/g, ' '));
  const box = (name: string) => page.locator(`.stage [aria-label^="${name}"]`).first();

  async function expectTidy() {
    await panel.expectTidy();
    for (const step of await page.locator('.walkthrough button').all()) {
      await step.dispatchEvent('click');
      await panel.expectTidy();
    }
  }

  test('a run opens once it has noticed the failover that its fault began', async () => {
    await showReplay(
      'bank',
      `import RDS from "dsys/products"
      system Bank {
        zone a, b
        node auth in a
        node sql[2] in [a, b]
        faults ZoneLoss { outage 1 of [a] }
        run RDS(multi_az: true) as ledger on sql
        service Transfer { needs auth, ledger }
      }`,
    );
    expect(await box('ledger').locator('..').textContent()).toContain('pauses');
  });

  test('a prediction draws a pause as a pause', async () => {
    await showSystem('paused', storm);
    expect(await page.locator('h1').innerText()).toContain('pause');
    await page.getByRole('button', { name: 'Members', exact: true }).click();
    expect((await page.locator('.column-head').allTextContents()).join()).toContain('paused');
  });

  test('a prediction ends with the missed goal, and opens on its store and the standby', async () => {
    await showSystem('sre', reported('sre'));
    await page.getByRole('button', { name: 'What if' }).click();
    const told = await steps();
    expect(told[0]).toMatch(/^0s zone east fails; .*Checkout.* are down/);
    expect(told).toContain('15min orders_dr takes over, without the last 2 min of writes; Checkout is back');
    expect(told).toContain('✗ Checkout loses 2 min of writes, and misses its goal of 1 min by 1 min');
    expect(await page.locator('.card.origin').textContent()).toMatch(/^orders Postgres.*in east/);
    expect(await box('orders_dr').locator('..').textContent()).toMatch(/in west.*2\smin behind/);
    await expectTidy();
    await page.getByRole('button', { name: /^Show \d+ more/ }).click();
    await box('Basket').waitFor();
    await expectTidy();
    await page.setViewportSize({ ...screen, width: 460 });
    await page.getByRole('button', { name: 'Members', exact: true }).click();
    await box('east, a zone: down').waitFor();
    await expectTidy();
    await page.setViewportSize(screen);
  });

  test('the first screen of a replay has the harm and its cause, and it plays by keyboard', async () => {
    await showReplay('drill-run', reported('drill'));
    expect(await page.locator('h1').innerText()).toContain('Checkout loses the last 2min of its writes after zone east fails');
    expect(await namesOf('.origin')).toEqual(['orders']);
    for (const part of [page.locator('.origin'), box('Checkout')]) {
      const { y, height } = await part.boundingBox();
      expect(y + height).toBeLessThan(screen.height);
    }
    expect(await box('orders_dr').getAttribute('aria-label')).toContain('is taking over');
    // The run leaves this protocol out.
    expect(await box('accounts').getAttribute('aria-label')).not.toContain('lead');
    await page.getByRole('button', { name: 'Play' }).press('Enter');
    await page.locator('.stage [aria-label^="orders_dr"][aria-label$="has taken over"]').waitFor();
    await page.getByRole('slider', { name: 'Time', exact: true }).press('Home');
    await page.getByRole('button', { name: 'Play' }).waitFor();
    expect(await box('orders_dr').getAttribute('aria-label')).toMatch(/: (up|starts)$/);
    await box('Checkout').press('Enter');
    await page.getByRole('menuitem', { name: 'Go to Checkout' }).press('Enter');
    const line = reported('drill')
      .split('\n')
      .findIndex((each) => each.includes('service Checkout'));
    expect(await page.evaluate("posted.findLast(({ type }) => type === 'reveal').place.line")).toBe(line);
    await expectTidy();
    await openSteps();
    expect((await steps()).at(-1)).toBe('✗ Checkout loses 2 min of writes, and misses its goal of 1 min by 1 min');
    await box('orders_dr').click();
    await page.getByRole('menuitem', { name: /^Show the state/ }).click();
    await page.locator('.stage-state').waitFor();
    await (await tool('accessibility')).expectAccessible(page.mainFrame(), 'light');
  });

  test('a chain shows its stake by operator, in the prediction and in the run', async () => {
    await showSystem('web3', reported('web3'));
    await page.getByRole('button', { name: 'What if' }).click();
    expect((await steps())[0]).toMatch(/^0s operator foundation turns Byzantine/);
    await page.getByRole('button', { name: 'Members', exact: true }).click();
    await box('foundation, a domain: Byzantine').waitFor();
    await expectTidy();
    await showReplay('web3-run', reported('web3'));
    await page.getByRole('button', { name: 'Members', exact: true }).click();
    expect(await page.locator('.stage .heading').textContent()).toMatch(/38% of the stake is Byzantine/);
    await page.getByRole('button', { name: 'Services' }).click();
    expect(await box('ledger').getAttribute('aria-label')).toMatch(/("[^"]+"): validator\[\d\].*(?!\1)"[^"]+": validator\[\d\]/);
    await expectTidy();
  });

  test('a retry storm outlasts its fault', async () => {
    await showSystem('storm', storm);
    await page.getByRole('button', { name: 'Simulate' }).click();
    expect(await page.evaluate('posted.at(-1)')).toMatchObject({
      type: 'simulate',
      row: 'Membership',
      failure: { faultModel: 'Disruption' },
    });
    await showReplay('storm-run', storm);
    await openSteps();
    expect((await steps()).join('\n')).toMatch(
      /slow down.*Membership is down.*recover.*Membership is still down after .* misses its limit/s,
    );
    await page.locator('.walkthrough button').last().click();
    await panel.settle();
    expect(await box('Membership').getAttribute('aria-label')).toMatch(/load 2\d\d%, backlog \d.*requests pile up/);
    await expectTidy();
  });

  test('many services fold to the path from the cause, or dim the rest if there is room', async () => {
    await showSystem('market', market);
    const path = ['Front', 'Ledger', 'S0', 'S1', 'S2', 'S3'];
    expect(await page.locator('.causes button').allTextContents()).toEqual(['Ledgerdown (needs ledger), stops 5 services']);
    expect(await namesOf('.origin')).toEqual(['Ledger']);
    expect(await namesOf('.card:not(.aside)')).toEqual(path);
    expect(await namesOf('.card')).toHaveLength(7);
    await page.setViewportSize(wide);
    await expectTidy();
    expect(await namesOf('.card:not(.aside)')).toEqual(path);
    expect(await namesOf('.card')).toHaveLength(16);
    await box('S5').hover();
    expect(await namesOf('.near')).toEqual(['Front', 'Stock', 'S5', 'S9']);
    await page.getByLabel('Focus on').selectOption('S9');
    await panel.settle();
    expect(await namesOf('.card')).toEqual(['Stock', 'S5', 'S9']);
    await page.setViewportSize(screen);
  });

  test('a repair moves no card, and a new service changes the order of none', async () => {
    const text = market.replace('Market', 'Edited');
    const places = () => page.evaluate("[...document.querySelectorAll('.card')].map((card) => card.getAttribute('transform'))");
    const order = async () => {
      const boxes = await Promise.all([0, 1, 2, 3, 4, 5, 6, 7, 8].map((at) => box(`S${at}:`).boundingBox()));
      return [...boxes.keys()].sort((a, b) => boxes[a].y - boxes[b].y || boxes[a].x - boxes[b].x);
    };
    await page.setViewportSize(wide);
    await showSystem('edited', text);
    const before = { places: await places(), order: await order() };
    await showSystem(
      'repaired',
      text.replace('ledger in a', 'ledger[2] in [a, b]').replace('needs ledger', 'needs atleast(1, ledger)'),
      true,
    );
    expect(await namesOf('.origin')).toEqual([]);
    expect(await places()).toEqual(before.places);
    await showSystem('grown', text.replace('service Front', 'service Admin { needs S3, S8 }  service Front'), true);
    expect(await order()).toEqual(before.order);
    await page.setViewportSize(screen);
  });

  test('a shop has the same cards and members in its prediction and its run, and only its cause is solid', async () => {
    for (const show of [showSystem, showReplay]) {
      await show('shop', shop);
      expect(await namesOf('.card.bad')).toEqual(['Checkout', 'Etcd', 'db']);
      expect(await namesOf('.origin')).toEqual(['Etcd']);
      expect(await box('db').getAttribute('aria-label')).toMatch(/down \(needs etcd\)$/i);
      await page.getByRole('button', { name: 'Members', exact: true }).click();
      const down = (await page.locator('.tile.crash title').allTextContents()).map((title: string) => title.split(':')[0]);
      expect(down).toEqual(['api[0]', 'api[3]', 'pg[0]', 'etcd[0]', 'etcd[1]']);
      await page.getByRole('button', { name: 'Services' }).click();
    }
  });

  test('a run without any node has its picture, which opens on the service that misses its limit', async () => {
    const text = `system Hosted {
  external Mail (availability: 99%)
  external Cards (availability: 99%)
  faults Vendors { outage 2 of [Mail, Cards] }
  service Notify { needs Mail }
  service Pay { needs Cards }
  scenario Both (duration: 20s, seeds: 1) {
    at 2s outage(Mail, for: 9s)
    at 2s outage(Cards, for: 5s)
    expect downtime(Notify) <= 10s
    expect downtime(Pay) <= 1s
  }
}`;
    await client.change(uri, text);
    await panel.showScenario('hosted');
    expect(await namesOf('.origin')).toEqual(['Cards']);
  });

  test.each(realisticSystems(root))('no label of the broken twin of $name is clipped or overlaps', async ({ name, broken }) => {
    await showSystem(name, broken);
    const harm = page.locator('.card.origin, .heading .bad, .tile.byzantine').first();
    const { y, height } = await harm.boundingBox();
    expect(y + height).toBeLessThan(screen.height);
    expect(await page.locator('.walkthrough li', { hasText: 'must survive' }).count()).toBeGreaterThan(0);
    expect(await page.locator('.walkthrough .tone-risk', { hasText: 'must survive' }).count()).toBe(0);
    await expectTidy();
  });
});
