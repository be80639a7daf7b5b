import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createDsysServices } from '../../../src/apps/langium/index.ts';
import { parseText } from '../../../src/language/frontend/parser.ts';
import { samples } from '../../language/frontend/samples.ts';
import { plainTree } from '../../support/plain-tree.ts';
import { plantedBugs } from '../../support/planted.ts';
import { root, shipped } from './shipped.ts';

const { Dsys } = createDsysServices();

function expectSameTree(text: string): void {
  const own = parseText('file:///a.dsys', text);
  const { value, lexerErrors, parserErrors } = Dsys.parser.LangiumParser.parse(text);
  expect([...own.findings, ...lexerErrors, ...parserErrors.map(({ message }) => message)]).toEqual([]);
  expect(plainTree(own.ast)).toEqual(plainTree(value));
}

describe("Langium's parser and ours read the same tree", () => {
  it.each(Object.keys(samples))('%s', (name) => expectSameTree(samples[name]!));

  it.each(shipped)('%s', (path) => expectSameTree(readFileSync(join(root, path), 'utf8')));

  it.each(plantedBugs())('$name', ({ text }) => expectSameTree(text));

  it.each(['reply\n log.add(1)', 'reply\n x = 1', 'return\n f(1)', 'reply\n to p', 'reply x\n to p', 'x = m.reply\n (1)'])(
    '%j',
    (statements) => expectSameTree(`protocol P { on m: Ping from p { ${statements} } }`),
  );
});

it('reports an expression that overflows the stack, and then parses the next text', () => {
  const deep = Dsys.parser.LangiumParser.parse(`const a = ${'('.repeat(5000)}1${')'.repeat(5000)}`);
  expect(deep.lexerErrors.map(({ message }) => message)).toEqual([expect.stringContaining('nested too deeply')]);
  expectSameTree('const n = 3');
  const long = Dsys.parser.LangiumParser.parse(`const a = ${'1+'.repeat(30_000)}1`);
  expect(long.lexerErrors.map(({ message }) => message)).toEqual([expect.stringContaining('nested too deeply')]);
});
