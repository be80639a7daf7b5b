// The workbench as a user meets it: open, run a command, open a file, look at a webview, take a picture.

import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';

/** Address of a workbench on `workspace`, with an extension under development where one is given. */
function workbenchUrl({ port, workspace, extension }) {
  const payload = [
    ...(extension ? [['extensionDevelopmentPath', `vscode-remote://localhost:${port}${extension}`]] : []),
    ['skipWelcome', 'true'],
  ];
  return `http://localhost:${port}/?folder=${encodeURIComponent(workspace)}&payload=${encodeURIComponent(JSON.stringify(payload))}`;
}

export class Workbench {
  /** @param {import('playwright-core').Page} page */
  constructor(page, { server, workspace, extension, extensions, artifacts, hasPictures = false }) {
    this.page = page;
    this.server = server;
    this.workspace = workspace;
    this.extension = extension;
    this.extensions = extensions;
    this.artifacts = artifacts;
    this.hasPictures = hasPictures;
  }

  async open() {
    const { page, server, workspace, extension } = this;
    await page.goto(server.url ?? workbenchUrl({ port: server.port, workspace, extension }));
    await page.locator('.monaco-workbench .statusbar').waitFor();
  }

  /** Closes what is open and shows the files again, as in a new window. */
  async closeAll() {
    await this.command('View: Close All Editors');
    await this.page.locator('.tabs-container .tab').first().waitFor({ state: 'detached' });
    const panel = this.page.locator('.part.panel');
    if (await panel.isVisible()) await panel.locator('.codicon-panel-close').click();
    await this.command('View: Show Explorer');
    await this.page.locator('.explorer-folders-view').waitFor();
  }

  /** Opens a file of the workspace by name, as with Ctrl+P. */
  async openFile(relative) {
    const { page } = this;
    const input = page.locator('.quick-input-widget input[type=text]');
    const row = page.locator('.quick-input-widget .monaco-list-row', { hasText: path.basename(relative) }).first();
    // Quick Open lists the files once when it opens, so it can miss a file that was just written.
    for (let attempt = 1; ; attempt++) {
      await page.keyboard.press('Control+P');
      await input.waitFor();
      await input.fill(relative);
      const isListed = await row.waitFor({ timeout: 15_000 }).then(
        () => true,
        () => false,
      );
      if (isListed || attempt === 3) break;
      await page.keyboard.press('Escape');
    }
    await this.choose(path.basename(relative));
    await this.tab(path.basename(relative)).waitFor();
  }

  /** Runs a command of the palette by its title. */
  async command(title) {
    const { page } = this;
    await page.keyboard.press('F1');
    const input = page.locator('.quick-input-widget input[type=text]');
    await input.waitFor();
    await input.fill(`>${title}`);
    await this.choose(title);
  }

  /** Shows only the problems of one file, because the list leaves rows out of the page if those of other files push them out of view. */
  async showProblems(file) {
    await this.command('Problems: Focus on Problems View');
    await this.page.locator('.part.panel').getByPlaceholder('Filter (e.g. text').fill(file);
  }

  /** Rests on a word until the hover says what is wanted: the first one may tell only what is known so far, and never changes. */
  async hover(word, hasText) {
    const hover = this.page.locator('.monaco-hover:not(.hidden)', { hasText });
    const shows = () =>
      hover.waitFor({ timeout: 5_000 }).then(
        () => true,
        () => false,
      );
    for (let tries = 1; tries < 20; tries++) {
      await word.hover();
      if (await shows()) return hover;
      await this.page.mouse.move(5, 5);
    }
    await word.hover();
    await hover.waitFor();
    return hover;
  }

  /** Takes a quick fix at the cursor. `picture` names the picture of its menu. */
  async quickFix(title, picture) {
    await (await this.offeredFix(title, picture)).click({ force: true });
  }

  /** Opens the menu of quick fixes, and returns one of its rows. */
  async offeredFix(title, picture) {
    const { page } = this;
    const fix = page.locator('.action-widget .monaco-list-row', { hasText: title }).first();
    // A moment after a click, VS Code asks for fixes by itself, and gives up a menu that is still waiting.
    await page.waitForTimeout(400);
    // On a busy machine the first menu may end before the search does.
    for (let menus = 1; !(await fix.isVisible()); menus++) {
      await page.keyboard.press('Control+.');
      await fix.waitFor({ timeout: 5_000 }).catch((error) => {
        if (menus === 10) throw error;
      });
    }
    await this.picture(picture);
    return fix;
  }

  /** Takes what a list offers first, once that is what was asked for: the list still shows other things while one types. */
  async choose(text) {
    await this.page.locator('.quick-input-list .monaco-list-row.focused', { hasText: text }).waitFor();
    await this.page.keyboard.press('Enter');
  }

  tab(name) {
    return this.page.locator('.tabs-container .tab', { hasText: name }).first();
  }

  /**
   * The document inside the visible webview: VS Code nests it two frames deep and names it `active-frame`.
   * Resolves when it is there.
   */
  async webview() {
    const outer = this.page.locator('iframe.webview.ready');
    await outer.waitFor();
    const inner = outer.contentFrame().locator('iframe#active-frame');
    await inner.waitFor();
    const frame = await (await inner.elementHandle()).contentFrame();
    // VS Code may replace the frame at any time while it loads.
    if (frame === null) return this.webview();
    try {
      await frame.locator('main#app > :not(.loading)').first().waitFor();
    } catch (error) {
      if (!frame.isDetached()) throw error;
    }
    return frame.isDetached() ? this.webview() : frame;
  }

  /**
   * Changes the colour theme and waits until the workbench wears it. By the workspace's settings: the editor watches
   * them, while a user's settings are read once by a workbench in a browser.
   * @param {string} name as in the settings: `Default Dark Modern`
   * @param {string} kind class of the workbench under it: `vs`, `vs-dark`, `hc-black`, `hc-light`
   */
  async theme(name, kind) {
    const folder = path.join(this.workspace, '.vscode');
    await mkdir(folder, { recursive: true });
    await writeFile(path.join(folder, 'settings.json'), JSON.stringify({ 'workbench.colorTheme': name }));
    await this.page.locator(`.monaco-workbench.${kind}`).waitFor();
  }

  /** For people to look at: only where they have asked for it, since drawing everything anew takes long. */
  async picture(name) {
    if (this.hasPictures) await this.screenshot(name);
  }

  async screenshot(name) {
    await this.page.screenshot({ path: path.join(this.artifacts, `${name}.png`) });
  }
}
