// A click on the what-if map of 200 services, in Chromium: the time from the event to the finished layout.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { largeArchitecture } from '../test/services/large.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const tool = (name: string) => import(pathToFileURL(join(root, `test/vscode/${name}.mjs`)).href);
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const [source, html] = [join(folder, 'large.dsys'), join(folder, 'large.html')];
writeFileSync(source, largeArchitecture(200));
writeFileSync(html, execFileSync('node', [join(root, 'dist/cli/dsys.cjs'), 'analyze', source, '--format', 'html'], { maxBuffer: 1e9 }));

/** Fails three zones or nodes and repairs them again, five times. It runs in the page. */
const clicks = (selector: string): string => `{
  const buttons = [...document.querySelectorAll('${selector}')].slice(0, 3);
  Array.from({ length: 5 }, () => [...buttons, ...buttons].map((button) => {
    const started = performance.now();
    button.click();
    document.body.getBoundingClientRect();
    return performance.now() - started;
  }));
}`;

const { playwright } = await (await tool('install')).ensureInstalled();
const browser = await (await tool('browser')).launchBrowser({ playwright, folder });
try {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  await page.goto(pathToFileURL(html).href);
  for (const rows of ['the first rows', 'all rows']) {
    if (rows === 'all rows') await page.getByRole('button', { name: 'Show all' }).first().click();
    for (const [name, selector] of Object.entries({ zone: '.what-if thead .toggle', node: '.what-if .dot' })) {
      const rounds: number[][] = await page.evaluate(clicks(selector));
      const value = percentile(
        rounds.map((times) => Math.max(...times)),
        0.5,
      );
      report({ name: `click on a ${name}, 200 services, ${rows}, slowest of 6, median`, value, unit: 'ms', maxValue: 50 });
    }
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
