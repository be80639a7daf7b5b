import { strict as assert } from 'node:assert';
import { stat } from 'node:fs/promises';
import * as vscode from 'vscode';
import type { DsysApi } from '../../../src/apps/extension/main.ts';
import { open } from './editor.ts';
import { test } from './harness.ts';

/** It is quick to load: `bench/start-up.ts` measures how quick. */
const bundleMaxBytes = 2 * 1024 * 1024;

function extension(): vscode.Extension<DsysApi> {
  const found = vscode.extensions.getExtension<DsysApi>('dsys.dsys');
  assert.ok(found, 'the extension is there');
  return found;
}

test('it activates', async () => {
  await extension().activate();
  assert.equal(extension().isActive, true);
});

test(`its bundle is at most ${bundleMaxBytes / 1024 / 1024} MiB`, async () => {
  const { size } = await stat(extension().extensionUri.with({ scheme: 'file' }).fsPath.concat('/dist/extension/extension.cjs'));
  assert.ok(size <= bundleMaxBytes, `${size} bytes`);
});

test('a .dsys file opens in the dsys language', async () => {
  const document = await open('counter.dsys');
  assert.equal(document.languageId, 'dsys');
});

test('the language server answers', async () => {
  await extension().exports.ready;
});
