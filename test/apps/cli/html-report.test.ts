// `--format html`: one file that loads nothing, and in which the user's text stays text.

import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import type { SystemsView } from '../../../src/output/editor-api/system-view.ts';
import { cluster, set } from '../../tools/audit/manifests.ts';
import { folderWith, Package } from './dsys.ts';

const hostile = "</script><!--<script>alert(1)</script><img src=x onerror=alert(1)>&amp;'";
const folder = folderWith({
  'shop.dsys': `import Etcd, Redis from "dsys/products"
system Shop {
  zone a, b, c
  node etcd[3] in [a, a, b]
  node redis[3] in [a, b, c]
  faults ZoneLoss { outage 1 of [a, b, c] }
  run Etcd as config on etcd
  run Redis as carts on redis
  accept lost_writes of carts because "${hostile}"
  service Checkout { needs config  prefers carts }
}
`,
  'runs.dsys': `protocol Beat {
  event Started
  requires liveness crashed < n
  on start { emit Started }
}
system Fine {
  node n[3]
  faults One { crash 1 of n }
  run Beat on n
  scenario Starts (duration: 1s, seeds: 1) { expect count(Started) == 3 }
  scenario Misses (duration: 1s, seeds: 1) { expect count(Started) == 4 }
}
`,
  'busy.dsys': `protocol Beat {
  var beats = 0
  message Ping
  timer tick every 10ms
  on timeout tick { beats += 1  broadcast Ping }
  on m: Ping { }
  invariant Few { forall m in members: m.beats < 900 }
}
system Busy {
  node n[5]
  run Beat on n
  scenario Long (duration: 10s, seeds: 2) { at 2s crash(n[0]) }
}
`,
  'chain.dsys': 'system Chain { node n  service Back { needs n }  service Front { needs Back } }\n',
  '<b>broken.dsys': 'system Broken { node n[3 }\n',
  'open.dsys': 'import Etcd from "dsys/products"\nsystem Open { node e[3]  run Etcd on e }\n',
  'mixed/bad.yaml': 'apiVersion: v1\nkind: [\n',
  'mixed/pods.json': cluster(['m1/a', 'm2/b', 'm3/c']),
  'lib.dsys': 'protocol P { requires }\n',
  'manifests/db.yaml': set(),
  'manifests/pods.json': cluster(['m1/<img src=x>', 'm2/<img src=x>', 'm3/b']),
});
const dsys = new Package();
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

async function report(...args: string[]) {
  const { code, stdout: html } = await dsys.runNext([...args, '--format', 'html'], folder);
  const view = JSON.parse(/id="report-data">(.*?)<\/script>/s.exec(html)?.[1] ?? '') as SystemsView;
  return { code, html, view, headlines: view.systems.map(({ overview: { headline } }) => `${headline.verdict}: ${headline.text}`) };
}

test('analyze writes one page whose policy allows only its own script and style', async () => {
  const { code, html, view, headlines } = await report('analyze', 'shop.dsys');
  expect([code, ...headlines]).toEqual([1, 'breaks: `Checkout` stops if zone `a` fails']);
  expect(view.systems[0]?.overview.accepted[0]?.text).toContain(hostile);
  const premises = [...(view.systems[0]?.overview.notChecked ?? []), ...(view.systems[0]?.overview.assumed ?? [])].map(({ text }) => text);
  expect(premises).toContain('there are no network partitions, process pauses or restarts with a lost disk');
  expect(premises).toContainEqual(expect.stringMatching(/^messages arrive within/));
  const hashOf = (tag: string) =>
    createHash('sha256')
      .update(new RegExp(`<${tag}>(.*?)</${tag}>`, 's').exec(html)?.[1] ?? '')
      .digest('base64');
  expect(html).toContain(`default-src 'none'; script-src 'sha256-${hashOf('script')}'; style-src 'sha256-${hashOf('style')}';`);
  expect(html.match(/<\/script|<!--|<img/gi)).toEqual(['</script', '</script']);
  expect(html).not.toContain(folder);
});

test('a report without cards leaves out the program that lays them out', async () => {
  expect((await report('analyze', 'open.dsys')).html.includes('org.eclipse.elk')).toBe(false);
});

test('a failing scenario comes before what the checks have found to hold', async () => {
  const { code, view, headlines } = await report('test', 'runs.dsys', '--jobs', '1');
  expect([code, ...headlines]).toEqual([1, 'breaks: The count of `Started` ends at 3 in `Misses`']);
  expect(view.systems[0]?.overview.headline.cause).toContain('exactly 4');
  expect(view.systems[0]?.runs?.map(({ title, summary }) => `${title} ${summary.result}`)).toEqual(['Starts holds', 'Misses breaks']);
});

test('a report has the run that its sentence is about, with a sample of the messages and no absolute path', async () => {
  const { html, view } = await report('test', 'busy.dsys', '--jobs', '1');
  const { summary, played } = view.systems[0]?.runs?.[0] ?? {};
  expect(summary?.result).toBe('breaks');
  expect(played?.bands).toMatchObject([{ kind: 'crash', fromMs: 2000 }]);
  expect(played?.verdicts.flatMap(({ timeMs }) => timeMs ?? [])).toEqual([9000]);
  expect(played?.scene.flights.type.length).toBeGreaterThan(4_000);
  expect(played?.scene.flights.type.length).toBeLessThan(7_000);
  expect(html).not.toContain(folder);
});

test.each(['analyze', 'test'])('%s shows the errors of files that it cannot check', async (command) => {
  const { code, html, headlines } = await report(command, '<b>broken.dsys', 'lib.dsys');
  expect([code, ...headlines]).toEqual([1, expect.stringMatching(/^breaks/), expect.stringMatching(/^breaks/)]);
  expect(html).not.toContain('<b>broken');
  expect(html.match(/<li>Not checked: the whole system/g)).toHaveLength(2);
});

test.each([
  [1, ['test', 'open.dsys', '--strict']],
  [2, ['audit', 'mixed']],
])('a command that exits with %i looks failed in every format: %s', async (exitCode, args) => {
  const { code, stdout } = await dsys.runNext([...args, '--report', 'markdown=out.md', '--report', 'html=out.html'], folder);
  const [markdown, html] = ['out.md', 'out.html'].map((name) => readFileSync(join(folder, name), 'utf8'));
  expect(code).toBe(exitCode);
  expect(`${stdout}${markdown}`).not.toContain('no problems');
  expect(markdown).toMatch(/^## dsys: .*(--strict|could not be read)/);
  expect(html).toContain('"headline":{');
  expect(/"headline":\{.*?"verdict":"(.*?)"/.exec(html ?? '')?.[1]).toBe('breaks');
});

test('analyze --strict leads with the reason why it fails', async () => {
  const { code, headlines } = await report('analyze', 'open.dsys', '--strict');
  expect([code, ...headlines]).toEqual([1, expect.stringMatching(/^breaks: Failed because of --strict/)]);
});

test('the table of an audit shows what the loss of a machine can do to pods that nothing keeps apart', async () => {
  const { overview } = (await report('audit', 'manifests/db.yaml')).view.systems[0] ?? {};
  const at = overview?.columns.findIndex(({ id }) => id === 'machine') ?? -1;
  expect(overview?.rows[0]?.cells[at]?.text).toBe('down (at worst)');
});

test('an audit can write its report beside the usual output', async () => {
  const { code, stdout } = await dsys.runNext(['audit', 'manifests', '--report', 'html=audit.html'], folder);
  expect([code, stdout]).toEqual([1, expect.stringContaining('DS6001')]);
  const html = readFileSync(join(folder, 'audit.html'), 'utf8');
  expect(html).toContain('Losing zone `&#60;img src=x&#62;` stops');
  expect(html).not.toContain('<img');
});

// These modules are JavaScript without types.
const tool = (name: string) => import(new URL(`../../vscode/${name}.mjs`, import.meta.url).href);
const { findChromium, launchBrowser, openPage } = await tool('browser');

describe.runIf(await findChromium())('in a browser', () => {
  test('the report is accessible, works by keyboard, prints every row, and runs none of the given text', async () => {
    const { playwright } = await (await tool('install')).ensureInstalled();
    const { expectAccessible } = await tool('accessibility');
    const browser = await launchBrowser({ playwright, folder });
    try {
      const { page } = await openPage(browser, { width: 900, height: 600 });
      const events: string[] = [];
      for (const name of ['dialog', 'pageerror', 'console']) page.on(name, (event: unknown) => events.push(`${name} ${event}`));
      const file = join(folder, 'review.html');
      writeFileSync(file, (await report('test', 'shop.dsys', 'runs.dsys', '--jobs', '1')).html);
      await page.goto(pathToFileURL(file).href);
      expect(await page.locator('main').innerText()).toContain(hostile);
      expect(await page.locator('img').count()).toBe(0);

      const answer = () => page.locator('.what-if td.answer').first().innerText();
      await page.getByText('Each part in each zone').press('Enter');
      expect(await answer()).toBe('✗ down (needs config)');
      await page.getByRole('button', { name: 'Clear the failures' }).press('Enter');
      await page.getByRole('button', { name: /^Checkout: up/ }).press('Enter');
      expect(await answer()).toBe('✗ down');
      await page.getByRole('button', { name: 'Clear the failures' }).press('Enter');
      await page.locator('.what-if [tabindex="0"]').focus();
      for (const key of ['Home', 'ArrowDown', 'Space']) await page.keyboard.press(key);
      expect(await answer()).toMatch(/^◔ pauses/);
      for (const key of ['ArrowRight', 'Enter']) await page.keyboard.press(key);
      expect(await answer()).toBe('✗ down (needs config)');
      await page.getByLabel('System', { exact: true }).selectOption('runs.dsys Fine');
      await page.getByRole('button', { name: 'Watch the run' }).first().press('Enter');
      await page
        .locator('.runs')
        .getByRole('button', { name: /^n\[2\]: up/ })
        .waitFor();
      expect(events).toEqual([]);

      for (const colorScheme of ['light', 'dark']) {
        for (const contrast of ['no-preference', 'more']) {
          await page.emulateMedia({ colorScheme, contrast });
          const look =
            contrast === 'more' ? `high-contrast${colorScheme === 'light' ? '-light' : ':not(.vscode-high-contrast-light)'}` : colorScheme;
          await page.locator(`body.vscode-${look}`).waitFor();
          await expectAccessible(page.mainFrame(), look);
        }
      }
      await page.evaluate("dispatchEvent(new Event('beforeprint'))");
      expect(await page.locator('.system h1').count()).toBe(2);
      expect(await page.locator('.on-paper .members .tile').count()).toBe(9);

      const { html } = await report('analyze', 'chain.dsys');
      expect(html).toContain('Eclipse Public License');
      writeFileSync(file, html);
      await page.goto(pathToFileURL(file).href);
      await page.getByRole('group', { name: 'The services of Chain' }).waitFor();
      expect(events).toEqual([]);
    } finally {
      await browser.close();
    }
  });
});
