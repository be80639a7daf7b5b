import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type RunProgressParams, requests, runProgressNotification } from '../../../src/output/editor-api/messages.ts';
import { protocolVersion } from '../../../src/output/editor-api/panel-messages.ts';
import type { LiveProgress } from '../../../src/output/editor-api/running-view.ts';
import { hasBrowser, narrow, openPanel, type Panel, uri } from './browser-panel.ts';

const text = `import Raft from "dsys/consensus/raft"
system Town {
  zone east, west
  node server[3] in [east, west]
  node user[2] in [east, west]
  run Raft on server
  workload users on user { call Submit("x") to any(server) with (rate: 30/s, timeout: 200ms) }
  scenario Busy (duration: 30s, seeds: 1) { at 10s isolate(server[1], for: 10s)  expect success(Submit) >= 99% }
}`;

describe.skipIf(!hasBrowser)('a live run', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
    await panel.client.change(uri, text);
  });
  afterAll(() => panel.close());

  const tell = async (message: object) => {
    await panel.page.evaluate(`postMessage(JSON.parse(${JSON.stringify(JSON.stringify({ version: protocolVersion, ...message }))}), '*')`);
    await panel.page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
  };
  const posted = (type: string): Promise<{ level?: string }[]> => panel.page.evaluate(`posted.filter(({ type }) => type === '${type}')`);
  const press = (name: string | RegExp) => panel.page.getByRole('button', { name, exact: true }).click();

  test('opens with the plan, keeps the focus on Stop, and is no pass once stopped', async () => {
    const { page, client } = panel;
    const seen: LiveProgress[] = [];
    client.connection.onNotification(runProgressNotification, ({ progress }: RunProgressParams) => void seen.push(progress));
    await client.request(requests.run, { uri, isLight: true, shrinks: false, progressToken: 'live' });
    const plan = seen[0]!;
    const show = (progress: LiveProgress, isStopped = false) =>
      tell({
        type: 'show',
        origin: { uri },
        subject: { kind: 'running', running: { system: 'Town', scenario: 'Busy', progress, isStopped } },
      });

    await show(plan);
    expect(await page.locator('h1').innerText()).toBe('Running: 0s of 30s');
    expect(await page.locator('.running-words').innerText()).toBe('At 10s, server[1] is cut off.');
    expect(await page.locator('.served-row').count()).toBe(2);
    await panel.expectTidyAtBothWidths();

    await page.getByRole('button', { name: 'Stop' }).focus();
    const later = { ...plan, protocol: '<i>Raft', variant: 'n = 4', moment: { ...plan.moment!, now: 8.7e9 } };
    await show(later);
    expect(await page.locator('.frame-path .facts').innerText()).toBe('Town · <i>Raft · n = 4 · seed 1');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Escape');
    expect(await posted('stop')).toHaveLength(2);

    await show(later, true);
    expect(await page.locator('h1').innerText()).toBe('Stopped at 8s of 30s');
    expect(await page.locator('#app').innerText()).not.toMatch(/pass|✓/i);
  });

  test('asks for its details only when they are needed, and stays where it is', async () => {
    const { page, client } = panel;
    const { key } = (await panel.showScenario('light', { isLight: true }))!.deferred!;
    const answer = async (level: string) =>
      tell({ type: 'details', key, level, details: await client.request(requests.runDetails, { key, level }) });
    const clock = await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow');
    await press('Served');
    await press('Metrics');
    await panel.settle();
    expect(await posted('load')).toEqual([]);

    await press('Events');
    await page.getByText('Loading the trace…').waitFor();
    await tell({ type: 'noDetails', key, reason: 'it is gone' });
    expect(await page.getByRole('alert').innerText()).toContain("Couldn't load the trace: it is gone.");
    await press('Try again');
    await answer('tables');
    await page.locator('.at-cursor').waitFor();

    await press('Network');
    await press(/^server\[0\]: /);
    await page.getByRole('menuitem', { name: 'Show the state of server[0]' }).click();
    await page.getByText('Recording whole values…').waitFor();
    await answer('everything');
    await panel.settle();
    expect(await page.locator('.stage').innerText()).toMatch(/term\s+\d/);
    expect((await posted('load')).map(({ level }) => level)).toEqual(['tables', 'tables', 'everything']);
    expect(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow')).toBe(clock);
  });

  test('a passing row of a scenario that fails is neither failed nor green', async () => {
    const varied =
      'system S { const n = 1  node a[n]  run P on a  scenario X (duration: 1s, seeds: 1) { vary n in [2, 9]  expect messages <= 9 } }';
    await panel.client.change(uri, `protocol P { message M  on start { broadcast M }  on m: M { } }\n${varied}`);
    await panel.showScenario('failing-row');
    expect(await panel.page.locator('.badge').getAttribute('class')).toBe('badge failed');
    await panel.showScenario('passing-row', { seed: 1, variant: 'n = 2' });
    expect(await panel.page.locator('.badge').getAttribute('class')).toBe('badge open');
    expect(await panel.page.locator('.badge').innerText()).toContain('n = 2');
  });
});
