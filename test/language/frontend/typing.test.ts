/** A line that is being typed in a finished file: a few errors at most, however much of the file depends on the line. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';

const blocksOf = (page: string): string[] => {
  const text = readFileSync(fileURLToPath(new URL(`../../../docs/${page}`, import.meta.url)), 'utf8');
  return [...text.matchAll(/```dsys[^\n]*\n([\s\S]*?)```/g)].map((match) => match[1] as string);
};
const closers: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/** The start of a line as an editor has it: brackets are closed as they are typed, but for that of a block. */
function typed(line: string, end: number): string {
  const start = line.slice(0, end);
  if (end === line.length) return start;
  let open = '';
  for (const character of start) {
    if (character in closers) open = closers[character] + open;
    else if (character === open[0]) open = open.slice(1);
  }
  return start + open;
}

test.each([
  ['an election', blocksOf('guides/tutorial.md').at(-1) as string, 3],
  ['a bank', blocksOf('reference/language.md')[0] as string, 4],
])('%s', (_, text, most) => {
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  const lines = text.split('\n');
  for (const [at, line] of lines.entries()) {
    const indentation = line.length - line.trimStart().length;
    for (let end = indentation + 1; end <= line.length; end += 2) {
      const now = lines.map((each, index) => (index === at ? typed(line, end) : each));
      workspace.setText('file:///typed.dsys', now.join('\n'));
      const errors = workspace.check('file:///typed.dsys').findings.filter(({ severity }) => severity === 'error');
      expect(errors.length, `line ${at + 1}: ${typed(line, end)}`).toBeLessThanOrEqual(most);
    }
  }
});
