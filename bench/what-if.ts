// A click on the what-if map of 200 services, and a move of its time slider, in Chromium: the CPU time from the event to the finished layout.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { largeArchitecture } from '../test/analysis/services/large.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const tool = (name: string) => import(pathToFileURL(join(root, `test/vscode/${name}.mjs`)).href);
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const [source, html] = [join(folder, 'large.dsys'), join(folder, 'large.html')];
writeFileSync(source, largeArchitecture(200));
writeFileSync(html, execFileSync('node', [join(root, 'dist/cli/dsys.cjs'), 'analyze', source, '--format', 'html'], { maxBuffer: 1e9 }));

const { playwright } = await (await tool('install')).ensureInstalled();
const browser = await (await tool('browser')).launchBrowser({ playwright, folder });
try {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  await page.goto(pathToFileURL(html).href);
  // The clock of the page's thread leaves out the time that other processes take.
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const threadMs = async (): Promise<number> => {
    const { metrics }: { metrics: { name: string; value: number }[] } = await devtools.send('Performance.getMetrics');
    return 1e3 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  };
  await page.evaluate("document.querySelector('.prediction .toggle').click()");
  for (const focus of ['one service', 'the whole system']) {
    if (focus === 'the whole system') await page.getByRole('button', { name: /^Show \d+ more/ }).click();
    await page.locator('.sheet').waitFor();
    // The slider moves between the time before the fault and the end, which changes the most.
    const best = [Infinity, Infinity];
    for (let move = 0; move < 10; move++) {
      const started = await threadMs();
      await page.evaluate(`(async () => {
        document.querySelector('.stage').dispatchEvent(new KeyboardEvent('keydown', { key: '${move % 2 === 0 ? 'Home' : 'End'}' }));
        await Promise.resolve();
        document.body.offsetHeight;
      })()`);
      best[move % 2] = Math.min(best[move % 2] as number, (await threadMs()) - started);
    }
    report({ name: `move the time slider, 200 services, ${focus}, best of 5`, value: Math.max(...best), unit: 'ms', maxValue: 50 });
  }
  await page.reload();
  await page.getByText('Each part in each zone').click();
  for (const rows of ['the first rows', 'all rows']) {
    if (rows === 'all rows') await page.getByRole('button', { name: 'Show all' }).first().click();
    for (const [name, selector] of Object.entries({ zone: '.what-if thead .toggle', node: '.what-if .dot' })) {
      // Each round fails three of them, and then repairs them.
      const best = new Array<number>(6).fill(Infinity);
      for (let click = 0; click < 5 * best.length; click++) {
        const started = await threadMs();
        await page.evaluate(`document.querySelectorAll('${selector}')[${click % 3}].click(); document.body.offsetHeight`);
        best[click % 6] = Math.min(best[click % 6] as number, (await threadMs()) - started);
      }
      const value = Math.max(...best);
      report({ name: `click on a ${name}, 200 services, ${rows}, slowest of 6, best of 5`, value, unit: 'ms', maxValue: 50 });
    }
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
