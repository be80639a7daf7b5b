// The Served picture in Chromium.

import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { listCallers } from '../../../../src/apps/panel/stage/served/callers.ts';
import type { Served, ServedRow, Step } from '../../../../src/findings/served-rows.ts';
import type { ComparisonView } from '../../../../src/output/editor-api/comparison-view.ts';
import type { RunView } from '../../../../src/output/editor-api/view-model.ts';
import { generatorSeed, tries } from '../../../support/tries.ts';
import { hasBrowser, narrow, openPanel, type Panel, uri } from '../browser-panel.ts';

const names = fc.constantFrom('a', 'frankfurt', '<i>x</i>', 'W'.repeat(60));
const times = fc.constantFrom(1, 3e5, 999.6e6, 1.0004e9, 4e12);
const rows = fc
  .record({
    name: fc.constantFrom('Submit', 'Submit', 'Submit', 'a_deployment_with_a_long_name.Write'),
    zone: names,
    most: fc.tuple(...[0, 1, 2].map(() => fc.constantFrom(0, 1, 40, 300_000))),
    p99: fc.option(times),
    goal: fc.option(fc.record({ statistic: fc.constantFrom('p99', 'p99', 'mean'), limit: fc.constant(1e9), measured: times }), {
      nil: undefined,
    }),
  })
  .map(({ most, ...row }): ServedRow => {
    const steps = Array.from(
      { length: 60 },
      (_, at) => most.map((count, kind) => Math.ceil((count * ((at * (kind + 2)) % 7)) / 6)) as Step,
    );
    return { ...row, callers: [], callerCount: 0, open: 0, steps };
  });
const summaries = fc
  .record({ duration: fc.constantFrom(2e6, 30e9, 7200e9), rows: fc.array(rows, { minLength: 1, maxLength: 16, size: 'max' }) })
  .map(({ duration, rows }): Served => ({ duration, from: 0, rows: rows.map((row, at) => ({ ...row, zone: `${row.zone}${at}` })) }));

const countCalls = (own: readonly (ServedRow | undefined)[]) => own.flatMap((row) => row?.steps.flat() ?? []).reduce((a, b) => a + b, 0);

test('runs that have merged different callers are compared by the same ones', () => {
  const row = (label: object, calls: number) => ({ name: 'Put', ...label, steps: [[calls, 0, 0]], callers: [] }) as unknown as ServedRow;
  const runs = [
    [row({ zone: 'a' }, 1), row({ zone: 'b' }, 2), row({ others: 2 }, 12)],
    [row({ zone: 'a' }, 1), row({ zone: 'c' }, 4), row({ others: 2 }, 10)],
  ].map((own) => ({ served: { duration: 1, from: 0, rows: own } }));
  const told = listCallers(runs).map(({ title, rows }) => [title, ...rows.map((each) => countCalls([each]))]);
  expect(told).toEqual([
    ['a', 1, 1],
    ['3 others', 14, 14],
  ]);
});

describe.runIf(hasBrowser)('in the panel', () => {
  const write = (scenario: string) => `protocol Echo { operation Ask()  on op: Ask { reply to op } }
    system Shop {
      zone near, far  node server in near  node app[2] in [near, far]
      link server -- app[0] with (latency: 1ms)  link server -- app[1] with (latency: 60ms)
      run Echo on server
      workload users on app { call Ask() to server with (rate: 10/s, arrival: constant, timeout: 500ms) }
      scenario Day (duration: 6s, seeds: 1) { ${scenario} }
    }`;
  const slow = 'at 2s pause(server, for: 200ms)  expect p50(latency(Ask)) <= 100ms on far';
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  });
  afterAll(() => panel.close());

  const read = (selector: string) => panel.page.locator(selector).allTextContents();
  const readTime = async () => Number(await panel.page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));
  const pickServed = () => panel.page.getByRole('button', { name: 'Served', exact: true }).click();
  async function showRun(scenario: string): Promise<RunView> {
    await panel.client.change(uri, write(scenario));
    const run = (await panel.showScenario('served', { runs: 1, keepsEvents: false }))!;
    await pickServed();
    return run;
  }

  test('a missed goal leads to the worst zone, with a player and the faults of that zone', async () => {
    await showRun(slow);
    // Only the messages of the user's own protocol come before it.
    expect((await read('.switch button')).slice(0, 2)).toEqual(['Network', 'Served']);
    expect(await read('.served-name text:first-of-type')).toEqual(['far', 'near']);
    expect(await panel.page.locator('.served-row').first().locator('.fact-mark, .gauge.warn').count()).toBeGreaterThan(1);
    await panel.page.locator('.served-seek').click();
    expect(Math.abs((await readTime()) - 3000)).toBeLessThan(30);
    await panel.page.getByRole('button', { name: 'zone far' }).press('Enter');
    expect((await read('.stage-menu')).join()).toMatch(/at [23]\.\d+s outage\(far\)/);
    await panel.page.keyboard.press('Escape');
    await panel.page.getByRole('slider', { name: 'Time' }).press('Home');
    expect(await readTime()).toBe(0);
    await panel.page.getByRole('button', { name: 'Play' }).click();
    await expect.poll(readTime).toBeGreaterThan(0);
  });

  test('the previous run shows behind the new one', async () => {
    await showRun('at 2s crash(server, for: 1s)  expect success(Ask) >= 99%');
    const failed = (await read('.served text.harm')).map((text: string) => `before: ${Number.parseInt(text, 10)} failed`);
    await showRun('expect success(Ask) >= 99%');
    expect((await read('.served text')).filter((text: string) => text.startsWith('before')).sort()).toEqual(failed.sort());
    expect(await panel.page.locator('.served path.previous[d*=V]').count()).toBe(2);
  });

  test('a run without the summary of its callers has its lane of calls, and no such picture', async () => {
    const run = await showRun('at 2s crash(server, for: 1s)  expect success(Ask) >= 99%');
    await panel.show('old', { kind: 'run', run: { ...run, summary: { ...run.summary!, served: undefined } } as unknown as RunView }, false);
    expect(await read('.switch button')).not.toContain('Served');
    expect(await panel.page.locator('.track.of-calls .calls.bad[d^=M]').count()).toBe(1);
  });

  test('generated summaries are tidy, alone and compared, and their names stay text', async () => {
    const run = await showRun(slow);
    const cases = fc.tuple(summaries, fc.integer({ min: 1, max: 3 }), fc.array(fc.tuple(fc.nat(9), names), { maxLength: 5 }));
    for (const [served, count, starts] of await fc.sample(cases, { seed: generatorSeed, numRuns: tries(120, 12) })) {
      const faults = starts.map(([at, name]) => ({
        from: (at * served.duration) / 10,
        to: ((at + 2) * served.duration) / 10,
        label: name,
      }));
      const protocols = Array.from({ length: count }, (_, at) => ({
        title: `${'Long'.repeat(4 * at)}P`,
        result: 'holds',
        figure: null,
        served,
      }));
      const comparison = { system: 'S', scenario: 'Day', protocols, faults, failures: [], table: [[]], assumed: [], notChecked: [] };
      if (count > 1) await panel.show('compared', { kind: 'comparison', comparison: comparison as unknown as ComparisonView }, false);
      else await panel.show('alone', { kind: 'run', run: { ...run, summary: { ...run.summary!, served } } }, false);
      if (count === 1) await pickServed();
      await panel.expectTidyAtBothWidths();
      const totals = (await read('.served-row > g > title')).map((text: string) =>
        text
          .replace(/.*: |,(?=\d)/g, '')
          .match(/\d+/g)!
          .reduce((sum: number, each: string) => sum + Number(each), 0),
      );
      expect(totals.reduce((a: number, b: number) => a + b, 0)).toBe(count * countCalls(served.rows));
      expect(await panel.page.evaluate("[...document.querySelectorAll('.served')].some((e) => e.scrollWidth > e.clientWidth)")).toBe(false);
      expect(await read('.served i')).toEqual([]);
    }
  });
});
