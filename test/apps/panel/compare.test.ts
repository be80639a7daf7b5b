import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CancellationTokenSource, type CodeLens } from 'vscode-languageserver';
import { cellStatuses } from '../../../src/analysis/views/overview/system-overview.ts';
import { rank } from '../../../src/apps/panel/compare/ranking.ts';
import { writeHeadline } from '../../../src/apps/panel/compare/words.ts';
import type { ComparisonView } from '../../../src/output/editor-api/comparison-view.ts';
import { type RunResult, requests } from '../../../src/output/editor-api/messages.ts';
import { twoServers } from '../../pipeline/two-servers.ts';
import { casesOf } from '../../support/tries.ts';
import { folderWith } from '../cli/dsys.ts';
import { hasBrowser, narrow, openPanel, type Panel, uri } from './browser-panel.ts';

test('a green headline names only protocols that pass and survive, and that nothing unchecked could beat', async () => {
  const protocol = fc.record({
    result: fc.constantFrom('holds', 'breaks', 'not-checked'),
    status: fc.constantFrom(...cellStatuses),
    value: fc.integer({ min: 1, max: 3 }),
    isLeast: fc.boolean(),
    failedShare: fc.constantFrom(0, 0, 0.04, 0.05, 0.3),
  });
  const law = fc.property(fc.array(protocol, { minLength: 2, maxLength: 4 }), (drawn) => {
    const protocols = drawn.map((each, at) => ({ ...each, title: `P${at}`, text: '', figure: { ...each, text: `${each.value}` } }));
    const view = { protocols, measure: 'load', scenario: 'S' } as unknown as ComparisonView;
    const failure = { title: 'it', isLoss: false, isDeclared: true, alike: [], cells: protocols };
    const [tone, text] = writeHeadline(view, rank(view, failure), failure);
    const possible = protocols.filter(({ result, status }) => result !== 'breaks' && status !== 'stops' && status !== 'unsafe');
    expect(tone === 'stops').toBe(possible.length === 0);
    const passing = protocols.filter(({ result, status }) => result === 'holds' && cellStatuses.indexOf(status) < 3);
    const isLossy = ({ failedShare }: (typeof protocols)[number]) => passing.some((rival) => failedShare >= rival.failedShare + 0.05);
    const praise = text.split('fewer failed calls')[0]!;
    for (const named of protocols.filter(({ title }) => praise.includes(title))) {
      expect(isLossy(named)).toBe(false);
      expect([named.result, cellStatuses.indexOf(named.status) < 3]).toEqual(['holds', true]);
      const better = possible.filter(
        (each) => !praise.includes(each.title) && !isLossy(each) && (each.isLeast || each.value > named.value),
      );
      if (tone === 'ok') expect(better).toEqual([]);
    }
  });
  await fc.assert(law, casesOf(5000));
});

describe.skipIf(!hasBrowser)('in the panel', () => {
  const text = twoServers
    .replace('event Shipped', '$&  requires safety byzantine == 0 because "it trusts all"')
    .replace('invariant Bounded', 'requires safety byzantine <= 1 because "it checks" requires liveness n > 1 because "it asks"  $&')
    .replace('scenario Limit', 'faults Rogue { byzantine 1 of v }  scenario Calm (duration: 1s) { expect p50(latency(Put)) <= 1s }  $&')
    .replace('scenario Limit', 'scenario Own for Ship (duration: 1s) { expect count(Shipped) > 0 }  $&');
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
    await panel.client.change(uri, text);
  });
  afterAll(() => panel.close());

  const compare = (scenario: string) => panel.client.request<ComparisonView>(requests.compare, { uri, system: 'Pair', scenario });
  const show = (comparison: ComparisonView) => panel.show(comparison.scenario, { kind: 'comparison', comparison }, false);
  const read = (selector: string) => panel.page.locator(`.first-screen ${selector}`).allTextContents();
  const lastOrigin = () => panel.page.evaluate("posted.findLast(({ type }) => type === 'rerun').origin");

  test('each scenario has one lens', async () => {
    const lenses = await panel.client.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri } });
    const choices = lenses.flatMap(({ command }) => (command?.command === 'dsys.run' ? command.arguments![1] : []));
    const shared = ['Calm', 'Limit'].map((scenario) => ({ system: 'Pair', scenario, compares: true }));
    expect(choices).toEqual([...shared, { system: 'Pair/Ship', scenario: 'Own' }]);
    await expect(compare('Own')).rejects.toThrow('no alternatives to compare');
  });

  test('a comparison reports its progress, and can be canceled', async () => {
    const { connection } = panel.client;
    const source = new CancellationTokenSource();
    connection.onUnhandledProgress(({ value }) => value.kind === 'report' && source.cancel());
    const params = { uri, system: 'Pair', scenario: 'Limit', runs: 10_000, workDoneToken: 'compare' };
    await expect(connection.sendRequest(requests.compare, params, source.token)).rejects.toThrow('canceled');
  });

  test('a column ranks its survivors, and a point opens its run', async () => {
    const view = await compare('Limit');
    await show(view);
    await panel.expectTidyAtBothWidths();
    expect(await read(':is(h1, tbody th)')).toEqual(['✓ Only Check survives 1 Byzantine node', 'Check', 'Ship']);
    await panel.page.getByRole('button', { name: 'holds up to' }).press('Enter');
    expect(await read(':is(h1, tbody th)')).toEqual(['✓ Ship carries the most load', 'Ship', 'Check']);
    await panel.settle();
    await panel.page.locator('[data-point]').last().press('Enter');
    const run = await panel.client.request<RunResult>(requests.run, await lastOrigin());
    const { x: rate } = view.chart!.charts[0]!.points.at(-1)!;
    expect(run).toMatchObject({ topology: { system: 'Pair/Check' }, variant: `load = ${rate}/s`, passed: false });
  });

  test('twelve long names on the same curves stay text, and apart', async () => {
    const view = await compare('Limit');
    const repeat = <Item>(items: readonly Item[]) =>
      Array.from({ length: 12 }, (_, at) => ({ ...items[at % 2]!, title: `<i>${at}${'Long'.repeat(at)}` }));
    const series = repeat(view.chart!.series).map(({ title }, color) => ({ name: title, color, style: 0 }));
    await show({ ...view, failures: [], protocols: repeat(view.protocols), chart: { ...view.chart!, series } });
    await panel.expectTidyAtBothWidths();
    expect(await read('i')).toEqual([]);
  });

  test('without a search, it shows the calls of each protocol, and the table of `dsys run` below', async () => {
    const view = await compare('Calm');
    await show(view);
    await panel.expectTidyAtBothWidths();
    expect(await read('.served-name')).toEqual(['Ship', 'Check']);
    expect((await read('.served .fact-mark')).sort()).toEqual(['1', '2']);
    await panel.page.getByRole('button', { name: 'Show the run of Ship' }).press('Enter');
    expect(await lastOrigin()).toMatchObject({ system: 'Pair/Ship', scenario: 'Calm', compares: false });
    await panel.page.getByText('Results', { exact: true }).click();
    expect(await panel.page.locator('[aria-label=Results] tbody :is(th, td)').allTextContents()).toEqual(view.table.slice(1).flat());
    await panel.page.getByRole('button', { name: 'Calm' }).click();
    expect(await read('h1')).toEqual(['✓ Ship has the lowest p50(latency(Put))']);
    await panel.page.getByRole('button', { name: 'Check', exact: true }).first().click();
    expect(await lastOrigin()).toMatchObject({ system: 'Pair/Check', scenario: 'Calm', compares: false });
  });

  test('a protocol that another schedule breaks fails, as in `dsys run`', async () => {
    const racy = `protocol Order(isStrict: Bool) {
      message Step(k: Int)  timer second  var last = 0  var wrong = false
      on start { if self == members.first { broadcast Step(1)  set second after 5ms } }
      on timeout second { broadcast Step(2) }
      on m: Step { if m.k < last and isStrict { wrong = true }  last = m.k }
      invariant InOrder { forall m in members: not m.wrong }
    }
    system Pair { node p[5]  run Order(true) or Order(false) on p  scenario Race (duration: 1s, seeds: 1) {} }`;
    await panel.client.change(uri, racy);
    const { table, protocols } = await compare('Race');
    expect(table[1]).toEqual(['result', '✗ fails with schedule random', '✓ passes']);
    expect(protocols.map(({ result }) => result)).toEqual(['breaks', 'holds']);
  });

  test('an HTML report has the same page, and leads to the runs of a protocol', async () => {
    const folder = folderWith({ 'pair.dsys': twoServers });
    const command = [join(import.meta.dirname, '../../../dist/cli/dsys.cjs'), 'test', folder, '--format', 'html'];
    await panel.page.goto('about:blank');
    await panel.page.setContent(execFileSync(process.execPath, command, { encoding: 'utf8', maxBuffer: 1e8 }));
    rmSync(folder, { recursive: true });
    expect((await read('h1'))[0]).toBe('✓ Ship carries the most load');
    await panel.page.getByRole('button', { name: 'Check', exact: true }).click();
    expect(await read('.system-name :checked')).toEqual([expect.stringContaining('Pair/Check')]);
  });
});
