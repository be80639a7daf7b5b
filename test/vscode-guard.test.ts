import { expect, test } from 'vitest';

// The module is JavaScript without types.
const { triedToLeave } = await import(new URL('vscode/browser.mjs', import.meta.url).href);

const resource = 'https://vscode-remote+localhost-003a4000.vscode-resource.vscode-cdn.net/dist/panel/panel.js';

test.each([
  ['a resource of a webview that closes', resource, 'net::ERR_ABORTED', false],
  ['a request to this machine', 'http://localhost:4000/missing.js', 'net::ERR_CONNECTION_REFUSED', false],
  ['a resource that missed the service worker', resource, 'net::ERR_NAME_NOT_RESOLVED', true],
  ['a resource that the service worker could not answer', resource, 'net::ERR_FAILED', true],
  ['an aborted request to another machine', 'https://other.invalid/panel.js', 'net::ERR_ABORTED', true],
  ['an aborted request to the rest of that domain', 'https://main.vscode-cdn.net/index.html', 'net::ERR_ABORTED', true],
])('whether %s tried to leave the machine', (_, address, errorText, expected) => {
  expect(triedToLeave(address, errorText)).toBe(expected);
});
