import { expect, test } from 'vitest';
import { examplesOf } from '../support/check-pages.ts';
import { LspClient } from '../support/lsp-client.ts';

test('the calculated findings come first, and those of generated runs follow from the background', async () => {
  const client = await LspClient.start();
  const uri = 'file:///promises/config.dsys';
  expect(await client.open(uri, examplesOf('DS5040')[0]!.text)).toEqual([]);
  expect(await client.next(uri, (found) => found.length > 0)).toMatchObject([{ code: 'DS5040' }]);
  expect(await client.stop()).toBe(0);
});
