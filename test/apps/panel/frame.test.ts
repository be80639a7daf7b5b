// The first screen in Chromium: its words, what recurs in the picture, and how both connect to the text.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { protocolVersion } from '../../../src/output/editor-api/panel-messages.ts';
import type { SourceRange } from '../../../src/output/editor-api/view-model.ts';
import { hasBrowser, narrow, openPanel, type Panel, tool, uri } from './browser-panel.ts';

const ring = `import CometBFT from "dsys/products"
system Chain {
  node v[7]
  link ring(v) with (latency: 20ms)
  faults TwoDown { crash 2 of v }
  faults OneDown { crash 1 of v }
  run CometBFT on v
  scenario Both (duration: 20s, seeds: 1) { at 5s crash({v[0], v[2]})  expect count(Decided) >= 1000 }
}`;

describe.runIf(hasBrowser)('the first screen', () => {
  let panel: Panel;
  let page: Panel['page'];
  beforeAll(async () => {
    panel = await openPanel(narrow);
    page = panel.page;
  });
  afterAll(() => panel.close());

  const texts = (selector: string): Promise<string[]> => page.locator(selector).allTextContents();
  const node = (index: number) => page.locator(`[data-target="node ${index}"]`);
  const lastPosted = (type: string) => page.evaluate(`posted.findLast(({ type }) => type === '${type}')`);
  const styleOf = (selector: string, name: string) =>
    page.evaluate(`getComputedStyle(document.querySelector('${selector}')).getPropertyValue('${name}')`);

  async function applyPosted(text: string): Promise<string> {
    const edits = (await lastPosted('applyFix')).fix.edits.map(({ span, text: newText }: { span: SourceRange; text: string }) => ({
      range: { start: span, end: { line: span.endLine, character: span.endCharacter } },
      newText,
    }));
    return TextDocument.applyEdits(TextDocument.create(uri, 'dsys', 1, text), edits);
  }

  async function moveCursor(line: number) {
    const message = { version: protocolVersion, type: 'point', place: { uri, line, character: 8 } };
    await page.evaluate(`postMessage(${JSON.stringify(message)}, '*')`);
    await panel.settle();
  }

  test('numbers its facts in the picture, and pointing at one fades the rest', async () => {
    await panel.showSystem('ring', ring);
    expect((await page.locator('.frame-picture').boundingBox()).y).toBeLessThanOrEqual(150);
    expect(await texts('.caption .title')).toEqual(['CometBFT', '1 of 7', 'v[0]', 'v[1]', 'v[2]']);
    expect(await texts('[data-facts="2"] .tally')).toEqual(['4 of 7, needs 5']);
    await (await tool('accessibility')).expectAccessible(page.mainFrame(), 'light');
    await page.locator('.frame-facts li').last().focus();
    expect([await styleOf('.tally text', 'opacity'), await styleOf('.crash .body', 'opacity')]).toEqual(['1', '0.2']);
  });

  test('keeps an endless outage endless on its way through JSON', async () => {
    const text = `system Airline {
      node web[2] (workers: 4, cpu: 10ms)
      external Fraud (latency: 100ms)
      faults Slow { slow 1 of Fraud with (factor: 20) }
      workload travellers { call CheckIn with (rate: 20/s, timeout: 1s) }
      workload buyers { call Book with (rate: 10/s, timeout: 5s) }
      service CheckIn { needs serving(web) }
      service Book { needs serving(web), Fraud }
    }`;
    await panel.showSystem('endless', text);
    expect(await page.locator('h1').innerText()).toContain('CheckIn is down for good');
    expect(await texts('.card title')).toContainEqual(expect.stringMatching(/^CheckIn.*down for good$/));
  });

  test('names the workloads that a harm reaches', async () => {
    const text = `system Shop {
      node db  node web  node till[2]
      faults Loss { crash 1 of db }
      service Pay { needs db  survives Loss with (rto: 5s) }
      service Browse { needs web }
      workload buyers on till { call Pay with (rate: 5/s, timeout: 1s) }
      workload readers { call Browse with (rate: 5/s, timeout: 1s) }
      scenario Gone under Loss (duration: 20s, seeds: 1) { at 5s crash(db)  expect success(Pay) >= 99% }
    }`;
    await panel.showSystem('callers', text);
    expect(await texts('.frame-words .reason code')).toEqual(['buyers', 'till']);
    await panel.showScenario('callers-run', { runs: 1 });
    expect(await texts('.frame-victims code')).toEqual(['buyers', 'till']);
  });

  test('draws the links of a fix, which moves no node, and then the previous run', async () => {
    await panel.showSystem('ring', ring);
    const before = await node(4).boundingBox();
    const lines = await texts('.frame-footer > code');
    expect(lines).toHaveLength(4);
    expect(await page.locator('.new-link.proposed').count()).toBe(4);
    await page.getByTitle('Apply this fix').click();
    const fixed = await applyPosted(ring);
    for (const line of lines) expect(fixed).toContain(line.slice(2));
    await panel.showScenario('before');
    await panel.showSystem('fixed', fixed, true);
    expect(await page.locator('h1').innerText()).toContain('survives');
    expect(await node(4).boundingBox()).toEqual(before);
    await panel.showScenario('after');
    expect(await page.locator('.new-link').count()).toBe(4);
    expect(await texts('.frame-changes tbody tr:first-child td')).toEqual(['4 of 7, needs 5', '5 of 7, needs 5']);
  });

  test('a replay compares its facts with the predicted ones', async () => {
    await panel.client.change(uri, ring.replace('v[7]', 'v[4]').replace('ring(v)', 'mesh(v)'));
    await panel.showReplay('replay');
    expect((await texts('.frame-facts li')).at(-1)).toMatch(/2 of 4.*=\sas\spredicted/);
  });

  test('follows the cursor, and points back', async () => {
    await panel.showSystem('ring', ring);
    await moveCursor(3);
    expect(await styleOf('.stage-link', '--glow')).not.toBe('');
    expect(await styleOf('.halo', '--glow')).toBe('');
    await moveCursor(5);
    expect(await texts('.stage-node.crash')).toHaveLength(1);
    await moveCursor(0);
    await node(4).click({ modifiers: ['Control'] });
    expect((await lastPosted('mark')).range).toMatchObject({ line: 2, character: 2 });
    expect((await lastPosted('reveal')).place.line).toBe(2);
    expect(await texts('.tally')).toEqual(['4 of 7, needs 5']);
  });

  test('adds a link by dragging or by keyboard, and removes only one with its own line', async () => {
    const commented = ring.replace('20ms)', '20ms) // leased');
    const linked = commented.replace('leased', 'leased\n  link v[1] -- v[4] with (latency: 20ms)');
    await panel.showSystem('commented', commented);
    await node(3).dragTo(node(4));
    for (const [index, key] of [
      [1, 'l'],
      [4, 'Escape'],
    ] as const)
      await node(index).press(key);
    expect(await lastPosted('applyFix')).toBeUndefined();
    await node(1).dragTo(node(4));
    expect(await applyPosted(commented)).toBe(linked);
    for (const index of [1, 5]) await node(index).press('l');
    expect(await applyPosted(commented)).toBe(linked.replace('v[4]', 'v[5]'));

    await panel.showSystem('linked', linked, true);
    await page.getByRole('button', { name: 'link v[3] to v[4]' }).press('Delete');
    expect(await texts('[role=menuitem]')).toEqual(['Simulate a cut of this link']);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'link v[1] to v[4]' }).press('Delete');
    expect(await applyPosted(linked)).toBe(commented);
  });

  test('draws a path that is too long, and a run without a cause of its own quotes the checks', async () => {
    await panel.showSystem(
      'far',
      `import Flooding from "dsys/broadcast/flooding"
system Alarm {
  node n[8]  link ring(n)  faults One { crash 1 of n }  run Flooding(ttl: 4) on n
  scenario Alert under One (duration: 3s, seeds: 1) { at 1s crash(n[1])  at 2s call Flood() from n[0] to n[0]  expect count(Heard) >= 7 }
}`,
    );
    expect((await texts('.stage-legend')).join()).toContain('the shortest path, 6 hops');
    await panel.showScenario('far-run');
    expect(await page.locator('.frame-words').innerText()).toMatch(/The checks say: .*ttl stops it after 4/);
    expect(await page.locator('.stage-frame').textContent()).toMatch(/n\[2\].*n\[3\].*never/);
  });

  test('says what a lost cache adds to the load', async () => {
    await panel.showSystem(
      'cache',
      `system News {
  node cache[2]  node db (capacity: 30/s)  faults One { crash 1 of cache }
  service Front { needs serving(db, behind: cache, hits: 90%) }
  workload readers { call Front with (rate: 100/s) }
}`,
    );
    expect(await texts('.frame-facts li')).toContain('2Without cache[0], 45/s more reach db.');
  });

  test('labels the cities of its headline on a crowded map, as text', async () => {
    const hostile = '<b>Hub</b>';
    const rows = Array.from({ length: 90 }, (_, at) => `city${at},${at % 3 === 0 ? hostile : `city${at - 1}`}`);
    await panel.client.open(new URL('wan.csv', uri).href, ['source,target', ...rows].join('\n'));
    await panel.showSystem('map', 'system Wan { node pop from "wan.csv"  faults One { crash 1 of pop }  requires stays_connected }');
    expect(await texts('h1 code')).toContain(hostile);
    expect(await texts('.crash .title')).toEqual([hostile]);
  });
});
