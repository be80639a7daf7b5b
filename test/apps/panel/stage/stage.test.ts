// The stage in Chromium, with the runs of the real server.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasBrowser, narrow, openPanel, type Panel, tool, uri } from '../browser-panel.ts';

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

describe.runIf(hasBrowser)('the stage', () => {
  let panel: Panel;
  let page: Panel['page'];
  beforeAll(async () => {
    panel = await openPanel(narrow);
    page = panel.page;
  });
  afterAll(() => panel.close());

  async function play(name: string, text: string) {
    await panel.client.change(uri, text);
    return (await panel.showScenario(name))!;
  }

  const nodes = (): Promise<string[]> =>
    page.evaluate("[...document.querySelectorAll('.stage-node > [role=button]')].map((node) => node.getAttribute('aria-label'))");
  const slider = () => page.locator('.stage').getByRole('slider', { name: 'Time' });
  const timeMs = async () => Number(await slider().getAttribute('aria-valuenow'));

  const pick = (picture: string) => page.getByRole('button', { name: picture, exact: true }).click();
  const expectTidy = () => panel.expectTidyAtBothWidths();

  test('opens during a partition, with the votes of each side, until it heals', async () => {
    await play('split', split);
    expect(await timeMs()).toBeGreaterThan(3000);
    expect(await page.locator('.heading').allTextContents()).toEqual(['3 of 5, needs 3', '2 of 5, needs 3']);
    await expectTidy();
    await (await tool('accessibility')).expectAccessible(page.mainFrame(), 'light');
    await pick('Network');
    expect(await page.locator('.stage-link.cut').count()).toBe(6);
    await expectTidy();
    await (await tool('accessibility')).expectAccessible(page.mainFrame(), 'light');
    await slider().press('End');
    expect(await page.locator('.stage-link.cut, .hull').count()).toBe(0);
    expect((await nodes()).filter((label) => label.includes('leader'))).toHaveLength(1);
  });

  test('a cut link that splits the network has the votes of both sides', async () => {
    const text = split
      .replace('link mesh(v)', 'link v[0] -- v[1]  link v[1] -- v[2]  link mesh(v[2..4])')
      .replace(/partition\(.*/, 'cut(v[1], v[2])');
    await play('bridge', text.replaceAll('Raft', 'Pbft').replace('/raft', '/pbft'));
    expect(await page.locator('.stage-node.stranded').count()).toBe(2);
    await pick('Members');
    expect(await page.locator('.heading').allTextContents()).toEqual(['3 of 5, needs 4', '2 of 5, needs 4']);
  });

  test('a run that loses writes opens while two members lead', async () => {
    const text = `import Redis from "dsys/products"
system Sessions {
  zone a, b, c
  node redis[3] in [a, b, c]
  node app[2] in [a, b]
  run Redis on redis
  workload users on app { call Write(v: unique) with (rate: 2/s, timeout: 1s) }
  scenario Island (duration: 90s, seeds: 1) { at 10s partition(a, b + c, for: 50s)  expect lost_writes(Write) == 0 }
}`;
    await play('rivals', text);
    expect(await page.locator('.stage-node.leader').count()).toBe(2);
    expect(await page.locator('.time-mark title').allTextContents()).toContain('two leaders');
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
    const labels = (await nodes()).sort();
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
    await pick('Network');
    expect(await nodes()).toHaveLength(count);
    expect(await page.locator('h1').innerText()).toContain(`Heard reaches all ${count} members`);
    await expectTidy();
  });

  test('tells how far a cut flood came', async () => {
    await play('flood-cut', flood(8, 'ring(peer)', 'at 0s partition(peer[0..2], peer[3..7])'));
    expect(await page.locator('h1').innerText()).toMatch(/^!.*Heard reaches 3 of 8 members after the network splits/s);
  });

  test('of many floods, it plays one that misses a working node, and marks that node', async () => {
    const text = `import Flooding from "dsys/broadcast/flooding"
system Field {
  node sensor[20]
  link grid(sensor, columns: 5) with (latency: 10ms)
  faults Two { crash 2 of sensor }
  run Flooding(ttl: 14) as alarm on sensor
  workload ops on sensor[0] { call Flood() to sensor[0] with (rate: 5/s, timeout: 1s) }
  scenario Corner (duration: 10s, seeds: 1) { at 2s crash(sensor[14])  at 6s crash(sensor[18]) }
}`;
    const cutOff = async () => (await nodes()).filter((label) => label.includes('cut off')).map((label) => label.split(':')[0]);
    await play('corner', text);
    expect(await page.locator('h1').innerText()).toMatch(/^!.*Heard reaches 17 of 20 members/s);
    expect(await page.locator('.stage-frame').textContent()).toMatch(/sensor\[19\].*never/);
    await pick('Network');
    expect(await cutOff()).toEqual(['sensor[19]']);
    await panel.showSystem('corner-system', text);
    expect(await cutOff()).toEqual(['sensor[0]']);
    expect(await page.locator('.outcome').innerText()).toContain('alarm is down');
  });

  test('offers the messages of thousands of nodes', async () => {
    await play('crowd', flood(2000, 'random(peer, degree: 4)'));
    await pick('Network');
    expect(await page.locator('.stage-node').count()).toBe(2000);
    expect(await page.locator('.stage .message').count()).toBeGreaterThan(0);
    await expectTidy();
  });

  test('the system view draws a topology that runs nothing', async () => {
    await panel.showSystem('bare', 'system Bare { node n[9]  link grid(n, columns: 3) }');
    expect(await nodes()).toHaveLength(9);
    expect(await page.locator('.stage-link').count()).toBe(12);
  });

  test('in the system view, clicks fail nodes and move none', async () => {
    await panel.showSystem('clicked', split.replace('run Raft', 'timing synchronous(delay: 50ms)  run Raft'));
    await pick('Network');
    const place = () => page.getByRole('button', { name: /^v\[4\]:/ }).boundingBox();
    const before = await place();
    for (const at of [0, 1, 2]) {
      await page.getByRole('button', { name: `v[${at}]: up` }).click();
      await panel.settle();
      expect(await place()).toEqual(before);
    }
    expect(await page.locator('.outcome').innerText()).toContain('Raft is down');
    await page.getByRole('button', { name: 'link v[3] to v[4]' }).press('Enter');
    await page.getByRole('menuitem').click();
    expect(await page.evaluate("posted.findLast(({ type }) => type === 'simulate').failure")).toMatchObject({
      crashed: ['v[0]', 'v[1]', 'v[2]'],
      cut: [['v[3]', 'v[4]']],
    });
    await page.getByRole('button', { name: 'Clear the failures' }).click();
  });

  test('a member that the keyboard fails keeps the focus, and the bar counts without it', async () => {
    await panel.showSystem('pressed', split.replace('Split', 'Pressed').replace('run Raft', 'timing synchronous(delay: 50ms)  run Raft'));
    await pick('Members');
    await page.getByRole('button', { name: 'v[0]: up' }).press('Enter');
    await panel.settle();
    expect(await page.evaluate("document.activeElement.getAttribute('aria-label')")).toMatch(/^v\[0\]: crashed/);
    expect(await page.locator('.heading').textContent()).toBe('4 of 5 are up, needs 3');
    await page.getByRole('button', { name: 'Clear the failures' }).click();
  });

  test('a run in which nothing happens offers calls, which make something happen', async () => {
    const idle = flood(5, 'ring(peer)').replace(/at 100ms.*/, 'CALLS');
    await play('idle', idle.replace('CALLS', ''));
    await page.getByRole('button', { name: 'Add some calls' }).click();
    const lines = await page.evaluate("posted.findLast(({ type }) => type === 'rerun').origin.lines");
    expect((await play('called', idle.replace('CALLS', lines.join('\n')))).messages.type.length).toBeGreaterThan(0);
  });

  test('each tab of the drawer opens below the stage, at its time', async () => {
    await play('drawer', split);
    await slider().press('End');
    for (const tab of await page.locator('.drawer-tabs button').all()) {
      await tab.click();
      await panel.settle();
      expect((await page.locator('.drawer-page:visible').boundingBox()).y).toBeLessThan(0.8 * narrow.height);
    }
    expect(await page.locator('.cursor-time').textContent()).toContain('12s');
  });
});
