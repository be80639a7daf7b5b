import { expect, test } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { RunningCode } from '../../../src/stored/running-code.ts';
import { listBlocks, readPage } from '../../support/manual.ts';

const examples = listBlocks(readPage('guides/exploring'), 'dsys').map((text, at) => [`${at + 1}`, text] as const);
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

test.each(examples)('example %s keeps its meaning after an edit that reuses its protocol', (name, text) => {
  const uri = `file:///${encodeURIComponent(name)}.dsys`;
  const [before, after] = [text, text.replace(/}\n$/, '  // edited\n}\n')].map((version) => {
    workspace.setText(uri, version);
    const { findings, systems } = checkFile(workspace, uri);
    return [findings.map(({ message }) => message), new RunningCode(systems[0]!.code).meaning];
  });
  expect(after).toEqual(before);
});
