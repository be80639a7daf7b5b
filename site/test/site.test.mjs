// Uses the built site in Chromium. `npm run test:site` builds it first.
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { deflateSync } from 'node:zlib';
import { findChromium, howToGetChromium, launchBrowser, openPage } from '../../test/vscode/browser.mjs';
import { serve } from './serve.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const linkTo = (text) => `playground/#code=${deflateSync(JSON.stringify([['main.dsys', text]])).toString('base64url')}`;
const shop = `import Raft from "dsys/consensus/raft"

system Shop {
  node replica[3]
  node client
  timing partially_synchronous(delay: 20ms)
  faults Update { crash 2 of replica }
  run Raft on replica

  scenario TwoCrash under Update (duration: 20s, seeds: 10) {
    at 5s crash([replica[0], replica[1]])
    at 10s call Submit(command: "order") from client to any(replica) with (timeout: 1s, retries: 9)
    expect count(Committed) >= 1
  }
}
`;
const outage = (zone) => `import Etcd from "dsys/products"
system S {
  zone a, b, c
  node etcd[3] in [a, b, c]
  faults Z { outage 1 of [a, b, c] }
  run Etcd as kv on etcd
  service Api { needs kv }
  scenario Out (duration: 20s, seeds: 10) {
    at 10s outage(${zone})
    expect downtime(Api) <= 500ms
  }
}`;
const risky = `import Kafka from "dsys/products"
system S {
  zone pdx01, pdx02, pdx04
  node kafka[3] in [pdx01, pdx02, pdx04]
  faults Power { outage 1 of [pdx01, pdx02, pdx04] }
  run Kafka(replication_factor: 2) as bus on kafka
  service ControlPlane { needs bus }
}`;

test('the guide to goals has a "Try it" link', () => {
  assert.match(readFileSync(here('../dist/docs/guides/services.html'), 'utf8'), /class="try"/);
});

test('every example of a finding has a "Try it" link', () => {
  for (const name of readdirSync(here('../../docs/checks')).filter((each) => each.startsWith('DS'))) {
    const examples = readFileSync(here(`../../docs/checks/${name}`), 'utf8').match(/^```dsys$/gm) ?? [];
    const links = readFileSync(here(`../dist/docs/checks/${name.replace('.md', '.html')}`), 'utf8').match(/class="try"/g) ?? [];
    assert.equal(links.length, examples.length, name);
  }
});

describe('in Chromium', { skip: (await findChromium()) ? false : howToGetChromium }, () => {
  let folder;
  let server;
  let browser;
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'dsys-site-'));
    server = await serve(here('../dist'), '/any/base/');
    browser = await launchBrowser({ playwright: here('../node_modules/playwright-core/index.mjs'), folder });
  });
  after(async () => {
    await browser?.close();
    server?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Opens a page in a fresh profile. Apart from `expected` ones, no errors may occur, and no request may leave the site. */
  async function visit(path, use, expected = /^$/) {
    const { context, page, violations } = await openPage(browser);
    const errors = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    try {
      await page.goto(new URL(path, server.url).href);
      await use(page, page.frameLocator('#panel'));
      assert.deepEqual([...violations, ...errors.filter((error) => !expected.test(error))], []);
      assert.deepEqual(
        server.requests.filter((each) => !each.startsWith('/any/base/')),
        [],
      );
    } catch (error) {
      const state = await page.locator('#notice, .findings').allInnerTexts();
      error.message = [error.message, ...state, ...errors].join('\n');
      throw error;
    } finally {
      await context.close();
    }
  }

  const sees = (page, selector, hasText) => page.locator(selector).filter({ hasText }).first().waitFor();
  const hasNoErrors = (page) => sees(page, '#problem-count', /^0 errors/);

  test('the manual has navigation, highlighted code and a search', () =>
    visit('docs/checks/DS3004.html', async (page) => {
      const color = (selector) =>
        page
          .locator(selector)
          .first()
          .evaluate((element) => getComputedStyle(element).color);
      assert.notEqual(await color('pre .keyword'), await color('pre'));
      assert.ok((await page.locator('nav a').count()) > 10);
      await page.getByRole('searchbox').fill('DS3004');
      await page.keyboard.press('Enter');
      await page.locator('#search a[href$="/any/base/docs/checks/DS3004.html"]').first().click();
      await sees(page, 'h1', 'DS3004');
    }));

  test('open an example, break it, apply the fix, simulate, and open the shared link', async () => {
    let shared;
    await visit('examples/etcd-three-zones.dsys.html', async (page, panel) => {
      await page.getByRole('link', { name: 'Try it' }).click();
      await hasNoErrors(page);
      await panel.locator('.systems').waitFor();

      await page.locator('.cm-content').click();
      await page.keyboard.press('Control+End');
      await page.keyboard.insertText('\nsystem Mine { node mine[3]  faults Two { crash 2 of mine }  run Etcd on mine }\n');
      await sees(page, '#problems .error', 'DS3004');
      await page.locator('.cm-lintRange-error').first().waitFor();
      await page.locator('#problems .error .fixes button').first().click();
      await hasNoErrors(page);
      await sees(page, '.cm-line', 'node mine[5]');

      await page.getByRole('button', { name: 'Run', exact: true }).click();
      await panel.getByRole('button', { name: 'Run again' }).waitFor();
      await sees(panel, '#app', 'Passed');
      await page.getByRole('button', { name: 'Copy link' }).click();
      await sees(page, '#notice', 'The link');
      shared = page.url();
    });
    await visit(shared, async (page, panel) => {
      await hasNoErrors(page);
      await panel.locator('.system-name option', { hasText: 'Mine' }).waitFor({ state: 'attached' });
    });
  });

  test('the system view applies a fix and simulates a failure', () =>
    visit('playground/', async (page, panel) => {
      await panel
        .getByRole('button', { name: /^Simulate/ })
        .first()
        .click();
      await panel.getByRole('button', { name: 'Back to the system' }).click();
      await panel.getByTitle('Apply this fix').first().click();
      await hasNoErrors(page);
      await page.getByRole('button', { name: 'Last run' }).click();
      await sees(page, '#outdated', 'The text has changed since this run.');
    }));

  test('pointing at a node marks its declaration', () =>
    visit(linkTo('system Ring { node n[5]  link ring(n) }'), async (page, panel) => {
      await panel.getByText('drag between them').waitFor();
      await panel.getByRole('button', { name: 'n[1]: up' }).hover();
      await sees(page, '.pointed', 'node');
    }));

  async function replaceText(page, text) {
    await page.locator('.cm-content').click();
    await page.keyboard.press('Control+A');
    // When typing over highlighted text, Chromium tries to add an inline style, which the page's policy reports.
    await page.keyboard.press('Delete');
    await page.keyboard.insertText(text);
  }

  test('the example of parts opens with colors, has one error for all copies, and simulates it', () =>
    visit('docs/reference/language.html', async (page, panel) => {
      await page.locator('.code', { hasText: 'part Cell' }).getByRole('link', { name: 'Try it' }).click();
      await hasNoErrors(page);
      await sees(page, '.cm-line span', /^part$/);
      await panel.locator('.system-name option', { hasText: 'Staging' }).waitFor({ state: 'attached' });
      const [, text] = /```dsys\n([^`]*part Cell[^`]*)```/.exec(readFileSync(here('../../docs/reference/language.md'), 'utf8'));
      await replaceText(page, text.replace('zones: [a, b, c]', 'zones: [a, b]'));
      await sees(page, '#problems .error', 'cell[0].Api');
      assert.equal(await page.locator('#problems .error', { hasText: 'cell[1].Api' }).count(), 0);
      await panel
        .getByRole('button', { name: /^Simulate/ })
        .first()
        .click();
      await panel.getByRole('button', { name: 'Back to the system' }).waitFor();
    }));

  test('"Run again" runs all seeds after an edit, and a single seed says that it ran alone', () =>
    visit(linkTo(outage('a')), async (page, panel) => {
      await page.locator('#run').click();
      await sees(panel, '.badge', 'Failed');
      await replaceText(page, outage('b'));
      await panel.getByRole('button', { name: 'Run again' }).click();
      await sees(panel, 'h1', 'zone b');
      assert.match(await panel.locator('.frame-bar').textContent(), /Failed.*10 seeds/);

      // The panel shows the seed with the longest downtime, so only a lower limit links to another one.
      await replaceText(page, outage('b').replace('500ms', '9s  expect downtime(Api) >= 0s'));
      await panel.getByRole('button', { name: 'Run again' }).click();
      await sees(panel, '.badge', '✓ Passed');
      await panel.getByRole('button', { name: /^Expectations/ }).click();
      await panel
        .getByRole('button', { name: /^show seed/ })
        .first()
        .click();
      await sees(panel, '.badge', /Seed \d+ passed/);
      await sees(panel, '.not-checked', /the other seeds, because only seed \d+ ran/);
      await panel.getByRole('button', { name: 'Run all seeds' }).click();
      await sees(panel, '.frame-bar', '10 seeds');
    }));

  test('a risk is counted, and a generated scenario says that it does not measure it', () =>
    visit(linkTo(risky), async (page, panel) => {
      await sees(page, '#problem-count', '0 errors, 0 warnings, 1 risk');
      await sees(page, '#run-hint', 'add a scenario');
      assert.deepEqual(await panel.locator('.premises dt').allTextContents(), ['Assumed']);
      await sees(panel, '.outcome', 'If zone pdx01 fails');
      await panel.getByRole('button', { name: 'Clear the failures' }).click();
      await panel.getByRole('button', { name: 'What if' }).click();
      await panel.getByRole('button', { name: 'zone pdx02' }).click();
      await sees(panel, '.outcome', 'ControlPlane and bus pause');
      await panel.getByRole('button', { name: /^All failures/ }).click();
      await panel.locator('.failures .cell').first().click();
      await panel.getByRole('button', { name: /^Expectations/ }).click();
      await sees(panel, '.not-checked', 'bus can lose writes');
    }));

  test('a draft survives a reload, leaving the page and opening a link', () =>
    visit(linkTo(shop), async (page) => {
      await replaceText(page, '// mine');
      await page.reload();
      await sees(page, '.cm-line', '// mine');
      await page.getByRole('link', { name: 'Manual' }).click();
      await page.goto(new URL(linkTo(shop), server.url).href);
      await sees(page, '.cm-line', 'system Shop');
      await sees(page, '#notice', 'Open your draft');
      await page.getByRole('link', { name: 'Playground' }).click();
      await sees(page, '.cm-line', '// mine');
      await page.getByRole('link', { name: 'Open the example instead' }).click();
      await sees(page, '.cm-line', 'system ');
    }));

  test('each tab gets its own draft back', () =>
    visit(linkTo(shop), async (page) => {
      await replaceText(page, '// first');
      const other = await page.context().newPage();
      await other.goto(page.url().split('#')[0]);
      await sees(other, '.cm-line', '// first');
      await replaceText(other, '// second');
      await sees(page, '#notice', 'Another tab has replaced');
      await page.getByRole('link', { name: 'Playground' }).click();
      await sees(page, '#notice', 'restored');
      await sees(page, '.cm-line', '// first');
      for (const letter of 'xyz') {
        await other.locator('.cm-line').click();
        await other.keyboard.type('-');
        await other.waitForURL(/#/);
        await other.keyboard.type(letter);
        const edited = new RegExp(`second.*-${letter}`);
        await sees(other, '.cm-line', edited);
        await other.reload();
        await sees(other, '.cm-line', edited);
      }
    }));

  const unplaced = (goal) => `import Etcd from "dsys/products"
system S {
  zone a, b, c
  node etcd[3] in [a, b, c]
  node click[2]
  faults Z { outage 1 of [a, b, c] }
  run Etcd as kv on etcd
  service Api { needs kv, atleast(1, click) ${goal} }
}`;

  test('a generated scenario discloses nodes without a zone and its default limit, and follows a new goal', () =>
    visit(linkTo(unplaced('')), async (page, panel) => {
      await sees(page, '#problem-count', /\d not checked/);
      await sees(panel, 'body', 'In S, kv survives');
      await panel.getByRole('button', { name: /^All failures/ }).click();
      await panel.locator('.failures .cell').filter({ hasText: 'pauses' }).first().click();
      await panel.getByRole('button', { name: /^Expectations/ }).click();
      await sees(panel, '.not-checked', 'what a zone outage does to click');
      await panel.getByRole('button', { name: /^What happened/ }).click();
      await sees(panel, '.note', "limit of 1min is dsys's default");
      await replaceText(page, unplaced('requires downtime <= 10ms'));
      await panel.getByRole('button', { name: 'Run again' }).click();
      await sees(panel, '.badge', 'Failed');
      await sees(panel, 'body', /The outage lasts from \S+ to /);
      assert.doesNotMatch(await panel.locator('body').textContent(), /dsys's default/);
    }));

  test('the panel loads ELK for the picture of services', () =>
    visit(linkTo('system Chain { node n  service Back { needs n }  service Front { needs Back } }'), (_, panel) =>
      panel.getByRole('group', { name: 'The services of Chain' }).waitFor(),
    ));

  test('on a phone, the search box is usable and tables keep words whole', () =>
    visit(linkTo(risky), async (page, panel) => {
      await page.setViewportSize({ width: 375, height: 750 });
      assert.ok((await page.getByRole('searchbox').boundingBox()).width > 200);
      const cell = panel.locator('.failures .cell').first();
      assert.equal(await cell.evaluate((element) => getComputedStyle(element).overflowWrap), 'normal');
    }));

  test('the search ranks the manual above the pages for contributors', () =>
    visit('search.html?q=simulator', async (page) => {
      assert.match(await page.locator('#search a').first().getAttribute('href'), /\/docs\/(?!architecture)/);
    }));

  test('completion and hover', () =>
    visit(linkTo(shop), async (page) => {
      await sees(page, '#problems .error', 'DS3004');
      await page.locator('.cm-content').getByText('Raft', { exact: true }).first().hover();
      await sees(page, '.cm-tooltip .documentation', 'replicates a log');
      await page.mouse.move(0, 0);
      await page.locator('.cm-content').getByText('Committed', { exact: true }).dblclick();
      await page.keyboard.insertText('Elec');
      await page.keyboard.press('Control+Space');
      await page.getByRole('option', { name: /^Elected/ }).click();
      await sees(page, '.cm-line', 'count(Elected)');
      await page.keyboard.press('Control+End');
      await page.keyboard.insertText('import Paxos from "dsys/consensus/pax');
      await page.keyboard.press('Control+Space');
      await page.getByRole('option', { name: /^dsys\/consensus\/paxos/ }).click();
      await sees(page, '.cm-line', /^import Paxos from "dsys\/consensus\/paxos$/);
    }));

  test('an exploration runs, and can be stepped through', () =>
    visit(linkTo(readFileSync(here('../../test/vscode/workspace/explore.dsys'), 'utf8')), async (page, panel) => {
      await page.locator('#run').click();
      await sees(panel, '#app', 'Passed');
      await panel.getByRole('button', { name: 'Step through' }).click();
      await panel.getByRole('button', { name: /crash/ }).first().waitFor();
    }));

  test('a link carries the files that its example imports', () =>
    visit('docs/checks/DS1202.html', async (page) => {
      await page.getByRole('link', { name: 'Try it' }).last().click();
      await hasNoErrors(page);
      assert.deepEqual(await page.locator('#file option').allTextContents(), ['main.dsys', 'echo.dsys']);
    }));

  test('an endless handler and an endless run leave the page usable', () =>
    visit(linkTo(readFileSync(here('endless.dsys'), 'utf8')), async (page, panel) => {
      await hasNoErrors(page);
      await page.locator('#scenario').selectOption('Long.Hours');
      await page.locator('#run').click();
      await sees(page, '#progress', /\d/);
      await sees(panel, 'h1', 'Running:');
      await page.locator('#stop').click();
      await sees(panel, '#app', 'There is no verdict.');
      await page.locator('#run').waitFor();
      await page.locator('#scenario').selectOption('Stuck.Spins');
      await page.locator('#run').click();
      await sees(panel, '#app', 'Failed');
    }));

  test('the text of a link stays text, and imports fetch nothing', async () => {
    const markup = `<img src=${server.url}leak id=injected> ![picture](${server.url}leak) [link](${server.url}leak)`;
    const source = `/** ${markup} */
protocol Marked { requires safety members.size > 5 else unsafe "${markup}" because "${markup}" }
system S { node a[3]  run Marked on a }`;
    await visit(linkTo(source), async (page, panel) => {
      await sees(page, '#problems', 'Marked');
      await sees(panel, '#app', '<img src=');
      await page.locator('.cm-content').getByText('Marked', { exact: true }).first().hover();
      await sees(page, '.cm-tooltip .documentation', '<img src=');
      assert.equal(await page.locator('#injected, .cm-tooltip img, .cm-tooltip a').count(), 0);
      assert.equal(await panel.locator('img').count(), 0);
    });
    await visit(linkTo(`import Remote from "${server.url}leak.dsys"\n`), (page) => sees(page, '#problems .error', 'DS12'));
    assert.ok(!server.requests.some((path) => path.includes('leak')));
  });

  test('only workers can compile code, and they have no network and no origin', () =>
    visit(
      linkTo(shop),
      async (page) => {
        await sees(page, '#problems .error', 'DS3004');
        // A timer's text is compiled under the page's policy, whereas Playwright's own calls are exempt from it.
        const violated = () =>
          new Promise((resolve) => {
            document.addEventListener('securitypolicyviolation', ({ blockedURI }) => resolve(blockedURI));
            window.setTimeout('0');
          });
        for (const frame of page.frames().filter((each) => !each.url().endsWith('engine.html'))) {
          assert.equal(await frame.evaluate(violated), 'eval');
        }
        assert.ok(page.workers().length > 0);
        const probe = async (url) => [self.origin, await fetch(url, { mode: 'no-cors' }).catch(() => 'refused')];
        assert.deepEqual(await page.workers()[0].evaluate(probe, `${server.url}leak`), ['null', 'refused']);
        assert.ok(!server.requests.some((path) => path.includes('leak')));
      },
      /Content Security Policy/,
    ));

  test('a damaged link warns that an edit replaces the draft', () =>
    visit(linkTo(shop), async (page) => {
      await replaceText(page, '// mine');
      await page.waitForURL(/#/);
      const other = await page.context().newPage();
      await other.goto(page.url().slice(0, -8));
      await sees(other, '#notice', /damaged.*replaces the draft/);
    }));

  test('a damaged or oversized link says so', async () => {
    await visit(linkTo(shop).slice(0, -20), (page) => sees(page, '#notice', 'incomplete or damaged'));
    await visit(linkTo(' '.repeat(30_000_000)), (page) => sees(page, '#notice', 'more than 200 kB'));
  });
});
