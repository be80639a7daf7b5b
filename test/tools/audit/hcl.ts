import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Evaluator } from '../../../src/tools/audit/terraform/hcl/evaluate.ts';
import { hclParser } from '../../../src/tools/audit/terraform/hcl/parser.ts';
import { isMap, itemsOf, Unknown, unknownIn, type Value } from '../../../src/tools/audit/terraform/hcl/values.ts';
import { folderOf, type TerraformFolders } from '../../../src/tools/audit/terraform/source/folders.ts';
import { auditedFiles } from './audited.ts';

const bytesOf = (name: string): Uint8Array => readFileSync(createRequire(import.meta.url).resolve(name));

export const parse = await hclParser(
  bytesOf('web-tree-sitter/web-tree-sitter.wasm'),
  bytesOf('@tree-sitter-grammars/tree-sitter-hcl/tree-sitter-hcl.wasm'),
);

const root = 'file:///repository/';

/** Audits a repository of Terraform's source, given by the paths of its files. `named` lists those on the command line. */
export function auditedSource(texts: Readonly<Record<string, string>>, ...named: string[]) {
  const all = Object.keys(texts)
    .sort()
    .map((path) => ({ uri: root + path, text: texts[path] as string, isNamed: named.includes(path) }));
  const folders: TerraformFolders = {
    parse,
    filesIn: (folder) => (folder.startsWith(root) ? all.filter(({ uri }) => folderOf(uri) === folder) : 'outside'),
  };
  return auditedFiles(all.map((file) => ({ ...file, folders })));
}

/** The value of an expression as JSON would have it, or `undefined` if some of it is unknown. Every name is unknown. */
export function evaluated(expression: string): unknown {
  const body = parse({ uri: 'test:', text: `a = ${expression}\n` });
  const value = 'attributes' in body ? body.attributes.get('a')?.value : undefined;
  if (!value) throw new Error(`can't parse ${expression}`);
  const result = new Evaluator().valueOf(value, () => new Unknown('a name'));
  return unknownIn(result) ? undefined : JSON.parse(JSON.stringify(plain(result)));
}

function plain(value: Value): unknown {
  if (isMap(value)) return Object.fromEntries([...value].map(([key, item]) => [key, plain(item)]));
  return itemsOf(value)?.map(plain) ?? value;
}

/** Each with its value. `hcl-oracle.test.ts` confirms them with Terraform. */
export const expressions: readonly (readonly [string, unknown])[] = [
  ['1 + 2 * 3 - 4 / 2', 5],
  ['10 - 3 - 2', 5],
  ['-7 % 4', -3],
  ['!{ a = true }.a', false],
  ['1 + { a = 2 }.a * [3][0]', 7],
  ['false ? 1 : true ? 2 : 3', 2],
  ['true ? 1 : false ? 2 : 3', 1],
  ['true ? false ? 1 : 2 : 3', 2],
  ['true || false && false', true],
  ['1 < 2 == true && "1" != 1', true],
  ['"2" + 1', 3],
  ['true ? 1 : "a"', '1'],
  ['"${1}"', 1],
  ['" a ${1} ${true} "', ' a 1 true '],
  ['"  "', '  '],
  ['"# a // b"', '# a // b'],
  ['"a\\n\\"\\u00e9\\\\n $${b} %%{c}"', 'a\n"é\\n ${b} %{c}'],
  ['"é😀${"x"}"', 'é😀x'],
  ['<<-END\n    a=${1 + 1}\n      b\\n\n    END', 'a=2\n  b\\n\n'],
  ['<<END\n  a\n# b\nEND', '  a\n# b\n'],
  ['{ a = 1, "b" : 2, ("c") = 3, a = 4 }', { a: 4, b: 2, c: 3 }],
  ['[1, /* two */ 2].1', 2],
  ['[{ a = [1, 2] }, { a = [3, 4] }][*].a[0]', [1, 3]],
  ['[{ a = [1, 2] }, { a = [3, 4] }].*.a[0]', [1, 2]],
  ['null[*]', []],
  ['"a"[*]', ['a']],
  ['[for k, v in { b = 1, a = 2 } : "${k}${v}"]', ['a2', 'b1']],
  ['[for i, v in [5, 6, 7] : i if v != 6]', [0, 2]],
  ['{ for v in ["ab", "ac", "b"] : length(v) => v... }', { 1: ['b'], 2: ['ab', 'ac'] }],
  ['{ for k, v in toset(["b", "a", "b"]) : k => v }', { a: 'a', b: 'b' }],
  ['try({ a = 1 }.b, [][0], null.a, 3)', 3],
  ['[can({ a = 1 }.b), can(1)]', [false, true]],
  ['try(coalesce(null, ""), element([], 0), lookup({}, "a"), 4)', 4],
  ['merge([{ a = 1, b = 1 }, null, { b = 2 }]...)', { a: 1, b: 2 }],
  ['[lookup({ a = null }, "a", 1), lookup({}, "a", 1)]', [null, 1]],
  ['[coalesce(null, "", "a"), coalesce(null, false, true), coalesce(1, "a")]', ['a', false, '1']],
  ['coalescelist([], [1])', [1]],
  ['[element([1, 2], 3), one([]), one([1]), length({ a = 1 }), length("abc")]', [2, null, 1, 1, 3]],
  [
    '[range(3), range(1, 7, 4), range(2, 0)]',
    [
      [0, 1, 2],
      [1, 5],
      [2, 1],
    ],
  ],
  ['[concat([1], [2]), flatten([1, [2, [3]]]), slice([1, 2, 3], 1, 2)]', [[1, 2], [1, 2, 3], [2]]],
  ['[compact(["a", "", null]), distinct([2, 1, 2]), sort(["b", "a"])]', [['a'], [2, 1], ['a', 'b']]],
  ['[keys({ b = 1, a = 2 }), values({ b = 1, a = 2 }), zipmap(["a"], [1])]', [['a', 'b'], [2, 1], { a: 1 }]],
  ['[contains(["a"], "a"), contains(["1"], 1), alltrue([]), anytrue([false, true])]', [true, false, true, true]],
  [
    '[tolist([1, "a"]), tomap({ a = 1, b = "c" }), tonumber("2"), tobool("true"), tostring(null)]',
    [['1', 'a'], { a: '1', b: 'c' }, 2, true, null],
  ],
  ['[min(2, 1), max([2, 10]...), ceil(3 / 2), floor(3 / 2), abs(-1)]', [1, 10, 2, 1, 1]],
  ['format("%s-%02d%%", "a", 3)', 'a-03%'],
  ['[join("-", split(".", "a.b")), replace("aXa", "a", "$&"), lower("A"), upper("a"), trimspace(" a ")]', ['a-b', '$&X$&', 'a', 'A', 'a']],
  [
    '[trimprefix("ab", "a"), trimsuffix("ab", "b"), startswith("ab", "a"), endswith("ab", "a"), strcontains("ab", "b")]',
    ['b', 'a', true, false, true],
  ],
];
