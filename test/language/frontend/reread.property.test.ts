import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Protocol } from '../../../src/language/frontend/generated/ast.ts';
import { type ParsedFile, parseText } from '../../../src/language/frontend/parser.ts';
import { type Tokens, tokenize } from '../../../src/language/frontend/syntax/lexer.ts';
import { documentationOf, nameSpanOf, spanOf, textOf } from '../../../src/language/frontend/syntax.ts';
import { casesOf } from '../../support/tries.ts';

/* Of an edited text only a part is read again. Tokens and tree must be those of a text that is read for the first time. */
const uri = 'file:///reread.dsys';
const text = `const few = 1 + 2
/** Many. */ const many = few
/** Counts. */
protocol Count(step: Int = 1) {
  var total = 0 // so far
  /** Doubles. */ fun twice(x: Int): Int { return 2 * x }
  fun thrice(x: Int) = 3 * x
  on start { total = twice(1)  set tick after 50ms }
  /* not said */
  role server {
    on m: Add from p { if m.value != 0 { total += m.value } else { return } }
    /** Says it. */
    fun said(): String { return "a \\" // b" }
  }
  on timeout tick { broadcast Add(total) }
}
adversary Liar for Count { on m: Add { total = 5 } }
system Small { node a[3]  run Count on a } /** Of nothing. */
`;

const pieces = [
  '',
  '{',
  '}',
  '(',
  ')',
  '/*',
  '*/',
  '/** d */',
  '//',
  '"',
  "'",
  '\n',
  '\r\n',
  ' ',
  '/s',
  '=',
  '* 2',
  '!',
  '#',
  'x',
  '1',
  'on',
  'role r {',
];
const edit = fc.record({
  at: fc.nat(text.length),
  length: fc.constantFrom(0, 0, 1, 2, 30),
  put: fc.constantFrom(...pieces),
  undone: fc.boolean(),
});

/** The texts on the way. */
const versions = fc.tuple(fc.boolean(), fc.array(edit, { minLength: 1, maxLength: 8 })).map(([hasReturns, edits]) => {
  let now = hasReturns ? text.replaceAll('\n', '\r\n') : text;
  const all = [now];
  for (const { at, length, put, undone } of edits) {
    const edited = now.slice(0, at) + put + now.slice(at + length);
    all.push(edited);
    if (undone) all.push(now);
    else now = edited;
  }
  return all;
});

function listed({ count, kind, start, end, firstOfLine, errors, documentation }: Tokens): string {
  return JSON.stringify([[kind, start, end, firstOfLine].map((column) => [...column.subarray(0, count + 1)]), errors, [...documentation]]);
}

function written({ ast, findings, dropped }: ParsedFile): string {
  return JSON.stringify([findings, dropped, ast], (key, value) => {
    if (key === '$container') return value && spanOf(value);
    if (key === '$cstNode') return undefined;
    return value?.$type ? { ...value, said: [spanOf(value), nameSpanOf(value), textOf(value), documentationOf(value)] } : value;
  });
}

it('finds the tokens of an edited text that it finds in a new one', async () => {
  await fc.assert(
    fc.property(versions, fc.constantFrom(1, 2, 100), (all, maxErrors) => {
      let tokens: Tokens | undefined;
      for (const version of all) {
        tokens = tokenize(uri, version, maxErrors, tokens);
        expect(listed(tokens), version).toBe(listed(tokenize(uri, version, maxErrors)));
      }
    }),
    casesOf(3000, 300),
  );
});

it('builds the tree of an edited text that it builds of a new one', async () => {
  await fc.assert(
    fc.property(versions, (all) => {
      let parsed: ParsedFile | undefined;
      for (const version of all) {
        parsed = parseText(uri, version, parsed);
        expect(written(parsed), version).toBe(written(parseText(uri, version)));
      }
    }),
    casesOf(1000, 100),
  );
});

it('keeps the handlers and functions that an edit leaves alone', () => {
  const membersOf = ({ ast }: ParsedFile): readonly object[] => (ast.declarations[2] as Protocol).members;
  const before = parseText(uri, text);
  const old = membersOf(before);
  const after = parseText(uri, text.replace('twice(1)', 'twice(10)'), before);
  expect(membersOf(after).map((member) => old.includes(member))).toEqual([false, true, false, false, false, true]);
});
