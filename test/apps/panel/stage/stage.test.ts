// The stage in Chromium, with the runs of the real server.

import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { requests, type ScenariosResult } from '../../../../src/output/editor-api/messages.ts';
import type { RunView } from '../../../../src/output/editor-api/view-model.ts';
import { someOf } from '../../../support/tries.ts';
import { hasBrowser, openPanel, type Panel, tool, uri } from '../browser-panel.ts';

const folder = new URL('../../../../examples/', import.meta.url);
const read = (name: string) => readFileSync(new URL(name, folder), 'utf8');
const examples = readdirSync(folder).filter((name) => name.endsWith('.dsys') && /^\s*scenario /m.test(read(name)));
const narrow = { width: 660, height: 800 };
const wide = { width: 1380, height: 800 };

const split = `import Raft from "dsys/consensus/raft"
system Split {
  node v[5]
  link mesh(v) with (latency: 20ms)
  run Raft on v
  scenario Halves (duration: 12s, seeds: 1) {
    at 3s partition({v[0], v[1]}, {v[2], v[3], v[4]}, for: 6s)
  }
}`;

const fork = `import Tendermint from "dsys/consensus/tendermint"
system Chain {
  node v[7]
  link mesh(v) with (latency: 20ms)
  timing partially_synchronous(delay: 200ms, gst: 1s)
  run Tendermint on v
  scenario Collusion (duration: 10s, seeds: 20) {
    at 0s byzantine({v[0], v[1], v[2]}, collude)
    at 1s call Tendermint.Submit(command: unique) from v to any(v)
    at 2s call Tendermint.Submit(command: unique) from v to any(v)
  }
}`;

/** A flood among `count` peers. */
const flood = (count: number, links: string, faults = '') => `protocol Relay {
  var has = false
  message Block()
  event Heard()
  operation Publish()
  fun hear() {
    if has { return }
    has = true
    emit Heard()
    send Block() to neighbors
  }
  on op: Publish { hear()  reply }
  on m: Block { hear() }
}
system Overlay {
  node peer[${count}]
  link ${links} with (latency: 10ms)
  run Relay on peer
  scenario Spread (duration: 2s, seeds: 1) {
    ${faults}
    at 100ms call Publish() from peer[0] to peer[0]
  }
}`;

/** Runs in the page, and lists the stage's texts that leave their picture or overlap another. */
const untidyLabels = `[...document.querySelectorAll('.stage svg')].flatMap((svg) => {
  const labels = [...svg.querySelectorAll('text')].filter((text) => text.textContent.trim() !== '');
  const boxes = labels.map((text) => text.getBoundingClientRect());
  const frame = svg.getBoundingClientRect();
  const isIn = (a) => a.left >= frame.left - 1 && a.right <= frame.right + 1 && a.top >= frame.top - 1 && a.bottom <= frame.bottom + 1;
  const overlap = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 2 && b.top < a.bottom - 2;
  return labels.flatMap((text, at) => [
    ...(isIn(boxes[at]) ? [] : ['clipped: ' + text.textContent]),
    ...(boxes.some((other, index) => index !== at && overlap(boxes[at], other)) ? ['overlaps: ' + text.textContent] : []),
  ]);
})`;

describe.runIf(hasBrowser)('the stage', () => {
  let panel: Panel;
  let page: Panel['page'];
  beforeAll(async () => {
    panel = await openPanel(narrow);
    page = panel.page;
  });
  afterAll(() => panel.close());

  async function play(name: string, text: string, runs?: number) {
    await panel.client.change(uri, text);
    const scenarios = await panel.client.request<ScenariosResult>(requests.scenarios, { uri });
    const first = scenarios.find(({ explores }) => !explores);
    const params = { uri, system: first?.system, scenario: first?.scenario, runs, keepsEvents: true, shrinks: false };
    const run = await panel.client.request<RunView>(requests.run, params);
    await panel.show(name, { kind: 'run', run }, false);
    return run;
  }

  const nodes = (): Promise<string[]> =>
    page.evaluate("[...document.querySelectorAll('.stage-node > [role=button]')].map((node) => node.getAttribute('aria-label'))");
  const slider = () => page.locator('.stage').getByRole('slider', { name: 'Time' });
  const timeMs = async () => Number(await slider().getAttribute('aria-valuenow'));

  async function expectTidy() {
    for (const size of [wide, narrow]) {
      await page.setViewportSize(size);
      await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve))))');
      expect(await page.evaluate(untidyLabels), `at ${size.width} pixels`).toEqual([]);
    }
  }

  test('opens during a partition, with the votes of each side, until it heals', async () => {
    await play('split', split);
    expect(await timeMs()).toBeGreaterThan(3000);
    expect(await page.locator('.stage-status .votes').allInnerTexts()).toEqual(['2 of 3 votes', '3 votes, enough']);
    expect(await page.locator('.stage-link.cut').count()).toBe(6);
    await expectTidy();
    await (await tool('accessibility')).expectAccessible(page.mainFrame(), 'light');
    await slider().press('End');
    expect(await page.locator('.stage-link.cut, .stage-status .votes').count()).toBe(0);
    expect((await nodes()).filter((label) => label.includes('leader'))).toHaveLength(1);
  });

  test('plays and steps by keyboard', async () => {
    await play('split', split);
    await slider().press('Home');
    await slider().press('ArrowRight');
    const stepped = await timeMs();
    expect(stepped).toBeGreaterThan(0);
    await slider().press(' ');
    await expect.poll(timeMs, { timeout: 30_000 }).toBeGreaterThan(stepped);
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  });

  test("a node's menu shows its state, and asks for the same seed with one more line", async () => {
    const { seed } = await play('split', split);
    const node = page.getByRole('button', { name: /^v\[3\]:/ });
    await node.press('Enter');
    await page.getByRole('menuitem', { name: 'Show the state of v[3]' }).click();
    expect(await page.locator('.stage-state .row .name').allInnerTexts()).toContainEqual(expect.stringMatching(/term/i));
    await node.click();
    await page.getByRole('menuitem', { name: /^Crash it/ }).click();
    const line = `at ${(Math.floor(await timeMs()) + 1) / 1000}s crash(v[3])`;
    expect(await page.evaluate("posted.findLast(({ type }) => type === 'rerun').origin")).toMatchObject({ seed, lines: [line] });
  });

  test('opens at a fork, with the Byzantine nodes and what the others decided', async () => {
    await play('fork', fork);
    const labels = await nodes();
    expect(labels.map((label) => label.includes('Byzantine'))).toEqual([true, true, true, false, false, false, false]);
    expect(new Set(labels.flatMap((label) => /decided (\w)/.exec(label)?.[1] ?? []))).toEqual(new Set(['A', 'B']));
    await expectTidy();
  });

  test.each([
    ['ring(peer)', 8],
    ['star(peer[0], peer)', 12],
    ['tree(peer, fanout: 2)', 31],
    ['grid(peer, columns: 20)', 400],
  ])('draws each node of %s, which all hear', async (links, count) => {
    await play(`flood-${count}`, flood(count, links));
    expect(await nodes()).toHaveLength(count);
    expect(await page.locator('h1').innerText()).toContain(`Half of the ${count} nodes had heard`);
    await expectTidy();
  });

  test('tells how far a cut flood came', async () => {
    await play('flood-cut', flood(8, 'ring(peer)', 'at 0s partition(peer[0..2], peer[3..7])'));
    expect(await page.locator('h1').innerText()).toContain(
      'Only 3 of 8 nodes ever heard: the news stops spreading while peer[0..2] is cut off',
    );
  });

  test('draws thousands of nodes on a canvas', async () => {
    await play('swarm', flood(2000, 'random(peer, degree: 4)'));
    await page.getByRole('group', { name: 'The 2,000 nodes of Overlay' }).waitFor();
    const isPainted = `((canvas) => canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean))`;
    expect(await page.evaluate(`${isPainted}(document.querySelector('canvas.picture'))`)).toBe(true);
    await expectTidy();
  });

  test.each(someOf(examples, 8))('no label in the first run of %s is clipped or overlaps', async (name) => {
    const { scene } = await play(name, read(name), 1);
    const tab = page.getByRole('button', { name: 'Network', exact: true });
    if (await tab.isVisible()) await tab.click();
    expect(await page.locator('.stage').isVisible()).toBe(Boolean(scene));
    await expectTidy();
  });
});
