// Launches the system's Chromium and watches that nothing leaves this machine.

import { constants } from 'node:fs';
import { access, mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

export const howToGetChromium =
  'Install Chromium (on Debian and Ubuntu: `sudo apt-get install chromium-headless-shell`), or name one in the environment variable DSYS_CHROMIUM.';

/** The Chromium that `DSYS_CHROMIUM` names, else one on the PATH; undefined where there is none. */
export async function findChromium() {
  const named = process.env.DSYS_CHROMIUM;
  if (named) return named;
  const folders = (process.env.PATH ?? '').split(path.delimiter).filter(Boolean);
  // The first has no windows of its own to draw.
  for (const name of ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome']) {
    for (const folder of folders) if (await isProgram(path.join(folder, name))) return path.join(folder, name);
  }
  return undefined;
}

function isProgram(file) {
  return access(file, constants.X_OK).then(
    () => true,
    () => false,
  );
}

/**
 * @param {{ playwright: string, folder: string }} options
 *   `folder`: temporary folder for the browser's own files.
 */
export async function launchBrowser({ playwright, folder }) {
  const chromium = await findChromium();
  if (!chromium) throw new Error(`There is no Chromium. ${howToGetChromium}`);
  const { chromium: launcher } = await import(pathToFileURL(playwright).href);
  const home = path.join(folder, 'browser');
  await mkdir(home, { recursive: true });
  const fontsConf = path.join(home, 'fonts.conf');
  await writeFile(fontsConf, fontsConfig(home));
  return launcher.launch({
    executablePath: chromium,
    headless: true,
    env: {
      ...process.env,
      FONTCONFIG_FILE: fontsConf,
      HOME: home,
      XDG_CACHE_HOME: home,
    },
    args: [
      '--disable-gpu',
      '--disable-dev-shm-usage',
      // Else it asks its makers for news of itself at every start.
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-quic',
      '--disable-sync',
      // Names of other machines do not even resolve, whatever asks for them.
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1',
    ],
  });
}

/** The DejaVu fonts, which come with Chromium on Debian, for whatever family a page asks for: pictures look the same everywhere. */
function fontsConfig(cache) {
  const prefer = (family, font) => `<alias binding="same"><family>${family}</family><prefer><family>${font}</family></prefer></alias>`;
  return `<?xml version="1.0"?><!DOCTYPE fontconfig SYSTEM "fonts.dtd"><fontconfig>
<dir>/usr/share/fonts</dir><cachedir>${cache}</cachedir>
${prefer('monospace', 'DejaVu Sans Mono')}
${['system-ui', 'sans-serif', 'sans', 'Arial', 'Times New Roman', 'Ubuntu', 'Droid Sans'].map((family) => prefer(family, 'DejaVu Sans')).join('\n')}
<match><edit name="family" mode="append_last"><string>DejaVu Sans</string></edit></match>
</fontconfig>\n`;
}

/**
 * Opens a page whose requests to other machines are refused and listed in `violations`.
 * A webview's resources have addresses under vscode-cdn.net that its own service worker answers from the local server;
 * those never reach the network and are not violations.
 */
export async function openPage(browser, { width = 1440, height = 900 } = {}) {
  const context = await browser.newContext({ viewport: { width, height }, locale: 'en-US', reducedMotion: 'reduce' });
  // For what never comes: a busy machine takes its time.
  context.setDefaultTimeout(180_000);
  // Signs of progress that turn for ever: each picture of them is drawn without a graphics card.
  await context.addInitScript(() => {
    const still = new CSSStyleSheet();
    still.replaceSync('*, ::before, ::after { animation: none !important }');
    document.adoptedStyleSheets.push(still);
  });
  const violations = [];
  context.on('requestfailed', (request) => {
    const { errorText } = request.failure();
    if (triedToLeave(request.url(), errorText)) violations.push(`${request.method()} ${request.url()}: ${errorText}`);
  });
  context.on('response', (response) => {
    if (!isLocal(response.url()) && !response.fromServiceWorker()) violations.push(`answered: ${response.url()}`);
  });
  const page = await context.newPage();
  return { context, page, violations };
}

/** The result that a test adds for its requests and connections to other machines: there must be none. */
export function staysHere(name, violations) {
  return {
    name: `${name}: no request leaves the machine`,
    passed: violations.length === 0,
    error: violations.length === 0 ? undefined : [...new Set(violations)].join('\n'),
  };
}

/**
 * Whether a failed request was meant for another machine. Closing a webview aborts the resources that its service worker has
 * yet to answer. One that missed the service worker fails in another way, because its name doesn't resolve.
 */
export function triedToLeave(address, errorText) {
  if (isLocal(address)) return false;
  const isWebviewResource = new URL(address).hostname.endsWith('.vscode-resource.vscode-cdn.net');
  return !(isWebviewResource && errorText === 'net::ERR_ABORTED');
}

function isLocal(address) {
  const url = new URL(address);
  if (['data:', 'blob:', 'about:', 'vscode-file:', 'chrome-extension:'].includes(url.protocol)) return true;
  return ['localhost', '127.0.0.1', '[::1]'].includes(url.hostname);
}
