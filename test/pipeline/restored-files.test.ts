import { expect, test } from 'vitest';
import { emptyLibrary } from '../../src/language/frontend/library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { checkFile } from '../../src/pipeline/check.ts';

test.each([
  ['a protocol', 'protocol P { var unused = 0 }'],
  ['a system', 'system S { node a  faults F { crash 1 of a }  service Api { needs a } }'],
])('the findings of %s follow an edit after its file was gone for a while', (_, text) => {
  const uri = 'file:///restored.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  const listStarts = (version: string) => {
    workspace.setText(uri, version);
    return checkFile(workspace, uri, { fixes: false }).findings.map(({ span }) => span.start);
  };
  const [first, gone, restored, moved] = [text, '', text, `\n${text}`].map(listStarts);
  expect([first!.length > 0, gone, restored]).toEqual([true, [], first]);
  expect(moved).toEqual(first!.map((start) => start + 1));
});
