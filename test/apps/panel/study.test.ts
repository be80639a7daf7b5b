import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type RunResult, requests } from '../../../src/output/editor-api/messages.ts';
import { hasBrowser, narrow, openPanel, type Panel, uri } from './browser-panel.ts';

const system = (lines: string) => `protocol Ping {
  message Hello  event Heard
  on start { broadcast Hello }
  on m: Hello { emit Heard }
}
system S {
  const size = 3
  const delay = 5ms
  node v[size]
  channel v -- v with (latency: exponential(delay))
  run Ping on v
  scenario Study (duration: 2s, seeds: 4) { ${lines}  measure max(time_to_each(Heard)), messages }
}`;

describe.skipIf(!hasBrowser)('a study in the panel', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  });
  afterAll(() => panel.close());

  test('has a chart for each figure, and a point opens the worst run of its cell alone', async () => {
    await panel.client.change(
      uri,
      system('vary size in [2, 4, 8]  vary delay in [1ms, 2ms, 3ms, 4ms, 5ms, 6ms, 7ms, 8ms, 9ms, 10ms, 20ms, 30ms]'),
    );
    await panel.showScenario('Study');
    await panel.expectTidyAtBothWidths();
    const count = (selector: string) => panel.page.locator(selector).count();
    expect([await count('[data-chart]'), await count('[data-series]'), await count('[data-point]')]).toEqual([2, 12, 72]);
    await panel.page.locator('[data-chart="0"] [data-point]').nth(4).press('Enter');
    const origin: object = await panel.page.evaluate("posted.findLast(({ type }) => type === 'rerun').origin");
    const run = await panel.client.request<RunResult>(requests.run, origin);
    expect(run).toMatchObject({ variant: 'size = 4, delay = 2ms', sweep: { picture: { rows: { length: 36 } } } });
  });

  test('shows its means without a `vary` too', async () => {
    await panel.client.change(uri, system(''));
    await panel.showScenario('plain');
    expect(await panel.page.locator('.first-screen .run-zones th').allTextContents()).toEqual(['max(time_to_each(Heard))', 'messages']);
  });
});
