import { fileURLToPath } from 'node:url';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';

const uri = 'file:///work/a.dsys';
const workspace = new Workspace({
  readText: () => undefined,
  library: nodeLibrary(fileURLToPath(new URL('../../../../package.json', import.meta.url))),
});

export function check(text: string) {
  workspace.setText(uri, text);
  return checkFile(workspace, uri, {});
}

export function codeOf(text: string) {
  workspace.setText(uri, text);
  const { systems, findings } = workspace.check(uri);
  const errors = findings.filter(({ severity }) => severity === 'error');
  if (errors.length > 0) throw new Error(`${errors.map(({ message }) => message).join('\n')}\n${text}`);
  return systems;
}
