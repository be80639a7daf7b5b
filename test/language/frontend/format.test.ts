import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { formatText } from '../../../src/language/frontend/format/format.ts';
import { whitespaceEdits } from '../../../src/language/frontend/format/whitespace-edits.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { parseText } from '../../../src/language/frontend/parser.ts';
import { documentationOf } from '../../../src/language/frontend/syntax.ts';
import { plainTree } from '../../support/plain-tree.ts';
import { Draws, RandomProgram } from '../../support/random-program.ts';
import { seedsOf, someOf } from '../../support/tries.ts';
import { samples } from './samples.ts';

const uri = 'file:///a.dsys';
const folder = fileURLToPath(new URL('../../../examples/', import.meta.url));
const library = nodeLibrary(import.meta.url);
const files: Readonly<Record<string, string>> = {
  ...samples,
  ...Object.fromEntries(
    readdirSync(folder)
      .filter((name) => name.endsWith('.dsys'))
      .map((name) => [name, readFileSync(folder + name, 'utf8')]),
  ),
  ...Object.fromEntries(library.list().map((path) => [path, library.read(path) ?? ''])),
};

function formatted(text: string): string {
  const result = formatText(uri, text);
  if ('findings' in result) throw new Error(`not formatted: ${result.findings[0]?.message}\n${text}`);
  return result.text;
}

/** What a text says: its tree, its comments, and what documents which declaration. */
function meaning(text: string): unknown {
  const { ast, findings } = parseText(uri, text);
  expect(findings).toEqual([]);
  const comments = text.match(/\/\/[^\n]*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"/g) ?? [];
  return {
    tree: plainTree(ast),
    documentation: ast.declarations.flatMap((node) => [node, ...('members' in node ? node.members : [])].map(documentationOf)),
    comments: comments.map((comment) => comment.replace(/\s+/g, ' ').trim()),
  };
}

/** Checks what holds for every text that can be read. */
function expectFormattable(text: string): void {
  const once = formatted(text);
  const [after, before] = [meaning(once), meaning(text)];
  // Trees are large, and `expect` takes its time.
  if (!isDeepStrictEqual(after, before)) expect(after).toEqual(before);
  expect(formatted(once)).toBe(once);
  expect(applied(text, once)).toBe(once);
}

function applied(before: string, after: string): string {
  let text = before;
  for (const { span, text: now } of whitespaceEdits(uri, before, after).reverse())
    text = text.slice(0, span.start) + now + text.slice(span.end);
  return text;
}

/** The same words with other white space between them. */
function shaken(text: string, draws: Draws): string {
  return text.replace(/\/\/[^\n]*\n|\/\*[\s\S]*?\*\/|"[^"\n]*"|[ \n]+/g, (match) => {
    if (/^["/]/.test(match)) return match;
    if (match.includes('\n')) return draws.of(['\n', '\n\n\n', '  \n\t', '\n        ', '\n  ', match]);
    return draws.of([' ', ' ', '   ', '\t', match]);
  });
}

const toShake = new Set(someOf(Object.keys(files), 60));

describe('every text keeps its meaning, and formatting it twice changes nothing more', () => {
  it.each(Object.keys(files))('%s', (name) => {
    const text = files[name] as string;
    expectFormattable(text);
    for (const seed of toShake.has(name) ? seedsOf(20, 1) : []) expectFormattable(shaken(text, new Draws(seed)));
  });

  it('generated programs', () => {
    for (const seed of seedsOf(300, 30)) expectFormattable(new RandomProgram(seed).text());
  });
});

const layouts: Readonly<Record<string, readonly [before: string, after: string]>> = {
  'indentation and spaces': [
    'system  Bank{\nzone a   zone b\n    node replica [ 3 ] in[a,b](cpu:1ms)\n link replica--replica with(latency:2ms)}',
    'system Bank {\n  zone a  zone b\n  node replica[3] in [a, b] (cpu: 1ms)\n  link replica -- replica with (latency: 2ms)\n}\n',
  ],
  'braces on lines of their own': [
    'protocol P\n{\n  on start\n  {\n    if n>1\n    {\n      return\n    }\n    else\n    {\n      return\n    }\n  }\n}\n',
    'protocol P {\n  on start {\n    if n > 1 {\n      return\n    } else {\n      return\n    }\n  }\n}\n',
  ],
  'a block on one line stays there': ['const a=1\nsystem S{node a  node b}', 'const a = 1\nsystem S { node a  node b }\n'],
  'lines that go on': [
    'protocol P {\n  requires safety n>2\nbecause "two are\\n few"\n  requires liveness n >= 1\n  fun f(\n a: Int,\nb:Int\n): Int = a\n      + b\n}',
    'protocol P {\n  requires safety   n > 2\n    because "two are\\n few"\n  requires liveness n >= 1\n  fun f(\n    a: Int,\n    b: Int\n  ): Int = a\n    + b\n}\n',
  ],
  'types, sets, maps, signs and ranges': [
    'const a:Map< Int,Set <Int>>? = { 1 : { - 1 } }\nconst b = - ( 1-2 ) .. 3<4\nconst c = { }',
    'const a: Map<Int, Set<Int>>? = {1: {-1}}\nconst b = -(1 - 2)..3 < 4\nconst c = {}\n',
  ],
  'at most one empty line, and none at edges': [
    '\n\nsystem S {\n\n\n  node a\n\n\n\n  node b\n\n}\n\n\n',
    'system S {\n  node a\n\n  node b\n}\n',
  ],
  'comments behind code share a column': [
    'system S {\n  node a // one\n  node longer[3]    // two\n\n  node b           // alone\n}\n',
    'system S {\n  node a            // one\n  node longer[3]    // two\n\n  node b           // alone\n}\n',
  ],
  'comments above code move with it': [
    'system S {\n// a\n      /* b\n         c */\n  node a\n      /**\n  * Two.\n  */\n  node b\n        // last\n}\n// end',
    'system S {\n  // a\n  /* b\n     c */\n  node a\n  /**\n   * Two.\n   */\n  node b\n  // last\n}\n// end\n',
  ],
  'a condition and what it starts': [
    'system S { node a scenario T (duration: 1s) { when a.size==1 crash(a) at 1s crash(a) } }',
    'system S { node a  scenario T (duration: 1s) { when a.size == 1  crash(a)  at 1s crash(a) } }\n',
  ],
};

describe('the format', () => {
  it.each(Object.keys(layouts))('%s', (name) => {
    const [before, after] = layouts[name] as readonly [string, string];
    expect(formatted(before)).toBe(after);
    expectFormattable(before);
  });

  it('line endings are those of the first line', () => {
    expect(formatted('const a=1\r\n// b\r\n')).toBe('const a = 1\r\n// b\r\n');
    expect(formatted('const a=1\r\nconst b = 2\n')).toBe('const a = 1\r\nconst b = 2\r\n');
    expect(formatted('const a=1\rconst b = 2')).toBe('const a = 1\rconst b = 2\r');
  });

  it('half-typed text is left alone', () => {
    for (const text of Object.values(files)) {
      const half = text.slice(0, text.length / 2);
      if (parseText(uri, half).findings.length > 0) expect(formatText(uri, half)).toHaveProperty('findings');
    }
    expect(formatText(uri, 'system S {\n node a[\n}')).toMatchObject({ findings: [{ severity: 'error' }] });
  });

  it('an empty text stays empty', () => expect(formatted(' \n\n')).toBe(''));
});

it('keeps the index of a path beside its name', () => {
  const text = 'system S {\n  accept stops of cell[0].Api under usual[1].Loss because "It is a test."\n}\n';
  expect(formatted(text)).toBe(text);
});
