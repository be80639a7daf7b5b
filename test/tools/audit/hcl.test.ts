import { expect, test } from 'vitest';
import { evaluated, expressions, parse } from './hcl.ts';

test.each(expressions)('%s has its value', (expression, value) => {
  expect(evaluated(expression)).toEqual(value);
});

test.each([
  'x ? 1 : 2',
  'x == null',
  'try(x.a, 1)',
  'can(x.a)',
  'length(try([x.a], []))',
  'coalesce(x, 1)',
  'length(flatten([x]))',
  'length(toset([x, "a"]))',
  'length([for v in [1] : v if x])',
  'merge({ a = 1 }, x).a',
  'contains([x], 1)',
  'try(cidrhost("10.0.0.0/8", 1), "a")',
  'try(tonumber("1e1"), 0)',
  'replace("a", "/a/", "b")',
  '"%{ if true }a%{ endif }"',
  '"a ${~ 1}"',
  '1 / 3 * 3',
  'tolist([]) == []',
  'constructor(1)',
])('%s is unknown, rather than guessed', (expression) => {
  expect(evaluated(expression)).toBeUndefined();
});

test.each([
  ['x && false', false],
  ['length([x, x])', 2],
  ['merge({ a = x }, { b = 1 }).b', 1],
])('%s is known, whatever `x` is', (expression, value) => {
  expect(evaluated(expression)).toEqual(value);
});

test.each([
  ['a = 1\nb = = 2\n', 2, /isn't valid HCL/],
  ['a {\n  b = 1\n', 2, /isn't valid HCL/],
  ['a = 1 b = 2\n', 1, /isn't valid HCL/],
  ['{ "a": 1 }', 1, /isn't valid HCL/],
  ['a = 1\na = 2\n', 2, /set twice/],
  [`a = ${'['.repeat(200)}${']'.repeat(200)}`, 1, /nested too deeply/],
  [`a = 1${' + 1'.repeat(5000)}`, 1, /nested too deeply/],
  ['a = "\0"', 1, /zero bytes/],
])('invalid file %# gets one message', (text, line, message) => {
  expect(parse({ uri: 'test:', text })).toEqual({ line, message: expect.stringMatching(message) });
});
