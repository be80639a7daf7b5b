import { strict as assert } from 'node:assert';
import * as vscode from 'vscode';
import type { RunView } from '../../../src/output/editor-api/view-model.ts';
import { codeOf, diagnosticsWhen } from './editor.ts';
import { test } from './harness.ts';

const examples = [
  { name: 'two-rings', codes: ['DS3005'], cure: 'Add link west[1] -- east[1]' },
  { name: 'shop', codes: ['DS3901', 'risk'], cure: 'Move etcd[1] from a to c' },
];

/** Closing all editors would wait for an answer about any unsaved one, and the active editor may be the panel. */
async function discard(uri: vscode.Uri): Promise<void> {
  await vscode.window.showTextDocument(uri);
  await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  await vscode.workspace.fs.delete(uri);
}

for (const { name, codes, cure } of examples)
  test(`the walkthrough: ${name} has one mistake, whose fix makes its scenario pass`, async () => {
    const uri = await vscode.commands.executeCommand<vscode.Uri>('dsys.openExample', name);
    assert.equal(vscode.workspace.asRelativePath(uri), `${name}.dsys`);
    const [mistake, ...others] = await diagnosticsWhen(uri, (all) => all.length > 0);
    assert.deepEqual([mistake && codeOf(mistake), ...others.map(codeOf)], codes);
    const run = () => vscode.commands.executeCommand<RunView>('dsys.run', uri);
    assert.equal((await run()).passed, false);

    const actions = await vscode.commands.executeCommand<vscode.CodeAction[]>('vscode.executeCodeActionProvider', uri, mistake?.range);
    const fix = actions.find(({ title }) => title === cure);
    assert.ok(fix?.edit, actions.map(({ title }) => title).join('; '));
    await vscode.workspace.applyEdit(fix.edit);
    await diagnosticsWhen(uri, (all) => all.length === 0);
    const { passed, foreseen } = await run();
    assert.deepEqual({ passed, foreseen }, { passed: true, foreseen: undefined });
    await discard(uri);
  });

test('New File creates its file in the workspace, saves it there, and never overwrites one', async () => {
  const create = () => vscode.commands.executeCommand<vscode.Uri>('dsys.newFile', 'network');
  const read = async (uri: vscode.Uri) => new TextDecoder().decode(await vscode.workspace.fs.readFile(uri));
  const first = await create();
  const template = await read(first);
  await vscode.window.activeTextEditor?.edit((edit) => edit.insert(new vscode.Position(0, 0), '// Mine.\n'));
  await vscode.commands.executeCommand('workbench.action.files.save');
  const second = await create();
  assert.deepEqual(
    [first, second].map((uri) => vscode.workspace.asRelativePath(uri)),
    ['network.dsys', 'network-2.dsys'],
  );
  assert.deepEqual([await read(first), await read(second)], [`// Mine.\n${template}`, template]);
  for (const uri of [first, second]) await discard(uri);
});
