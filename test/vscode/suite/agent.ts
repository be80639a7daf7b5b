import { strict as assert } from 'node:assert';
import * as vscode from 'vscode';
import { test } from './harness.ts';

test('the agent of the editor checks a specification', async () => {
  const names = vscode.lm.tools.map(({ name }) => name).filter((name) => name.startsWith('dsys_'));
  assert.deepEqual(names.toSorted(), [
    'dsys_analyze',
    'dsys_check',
    'dsys_example',
    'dsys_explain',
    'dsys_reference',
    'dsys_repair',
    'dsys_test',
  ]);
  const input = { text: 'system S { node a[3]  node a }' };
  const { content } = await vscode.lm.invokeTool('dsys_check', { input, toolInvocationToken: undefined });
  const [part] = content as readonly vscode.LanguageModelTextPart[];
  assert.match(part?.value ?? '', /^stdin\.dsys:1:28 error DS\d+: /);
});
