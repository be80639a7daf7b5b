import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { criteria } from '../../../src/language/model/builtins/criteria.ts';
import { faultActionWords } from '../../../src/language/model/builtins/fault-actions.ts';
import { givenNames } from '../../../src/language/model/builtins/names.ts';

/* The colours that the editor shows before the language server answers: the grammar in `syntaxes/` knows the words that the tables know. */

interface Rule {
  readonly name?: string;
  readonly match?: string;
  readonly captures?: Readonly<Record<string, { readonly name: string }>>;
}
const file = fileURLToPath(new URL('../../../syntaxes/dsys.tmLanguage.json', import.meta.url));
const { repository } = JSON.parse(readFileSync(file, 'utf8')) as {
  repository: Readonly<Record<'declarations' | 'handlers' | 'statements' | 'expressions', { patterns: readonly Rule[] }>>;
};

/** The scope of the first capture in a line whose text is the word. */
function scopeOf(line: string, word: string): string | undefined {
  for (const { match, captures } of repository.declarations.patterns) {
    if (match === undefined || captures === undefined) continue;
    const found = new RegExp(match.replace(/\\x\{([0-9a-f]{4})\}/g, '\\u$1')).exec(line);
    const group = found?.findIndex((text, at) => at > 0 && text === word) ?? -1;
    if (group > 0) return captures[group]?.name;
  }
  return undefined;
}

test.each(Object.entries(faultActionWords))('the fault action %s, behind a time and where it begins a line', (name, { example }) => {
  expect(scopeOf(`    at 5s ${example}`, name)).toBe('support.function.fault.dsys');
  expect(scopeOf(`    when n > 2 after 10ms ${example}`, name)).toBe('support.function.fault.dsys');
  expect(scopeOf(`    ${example}`, name)).toBe('support.function.fault.dsys');
  expect(scopeOf(`    let x = ${name}s(1)`, name)).toBeUndefined();
});

test.each(Object.keys(criteria))('the criterion %s is coloured as `violated` is', (name) => {
  const like = scopeOf('    expect violated(Agreement)', 'violated');
  expect(like).toBe('keyword.other.expect.dsys');
  expect(scopeOf(`    expect ${name}(Register)`, name)).toBe(like);
  expect(scopeOf(`    expect not ${name}(Register)`, name)).toBe(like);
});

/** The scope of a word that a rule without captures matches first. */
function plainScopeOf(line: string, word: string): string | undefined {
  for (const { match = '$^', name } of [repository.statements, repository.expressions, repository.declarations].flatMap(
    ({ patterns }) => patterns,
  )) {
    const found = [...line.matchAll(new RegExp(match.replace(/\\x\{([0-9a-f]{4})\}/g, '\\u$1'), 'g'))].find(([text]) => text === word);
    if (found && name) return name.replace('$1', found[1] ?? '');
  }
  return undefined;
}

test('the names that handlers can read, and the words of timers, loops and callers', () => {
  const names = Object.entries(givenNames).filter(([, { where }]) => where === 'node' || where === 'handlers');
  expect(names.length).toBeGreaterThan(4);
  for (const [name] of names) expect(plainScopeOf(`let x = ${name}`, name), name).toBe('variable.language.dsys');
  expect(plainScopeOf('timer beat every 100ms', 'every')).toBe('keyword.other.every.dsys');
  expect(plainScopeOf('for name, end in held { }', 'for')).toBe('keyword.control.dsys');
  expect(plainScopeOf('stores Write.v for m in members', 'stores')).toBe('keyword.other.stores.dsys');
  expect(plainScopeOf('set beat', 'set')).toBe('keyword.control.set.dsys');
  expect(plainScopeOf('var kept: Data', 'Data')).toBe('support.type.dsys');
});

test('every zone of a list', () => {
  expect(scopeOf('zone a, b, c  node x', 'a, b, c')).toBe('entity.name.namespace.zone.dsys');
});

test.each([
  ['node web[6] across eu', 'across'],
  ['outage any zone', 'outage'],
  ['outage any zone', 'any zone'],
  ['rolling 1 of broker', 'rolling'],
  ['faults F { corrupt orders }', 'corrupt'],
  ['at 5s corrupt(orders)', 'corrupt'],
  ['survives ZoneLoss with (rto: 1min)', 'survives'],
  ['needs failover(a, b, after: 1s)', 'failover'],
  ['needs serving(5/s, web)', 'serving'],
  ['standby copy of orders (lag: 5s)', 'standby'],
  ['backup nightly of orders in us', 'backup'],
  ['external Pay in eu', 'external'],
])('in `%s`, `%s` is coloured, but not as the name of a variable', (line, word) => {
  const scopeIn = (text: string) => scopeOf(text, word) ?? plainScopeOf(text, word);
  expect(scopeIn(line)).toMatch(/^(keyword|storage|support|entity\.name\.function)/);
  expect(scopeIn(`if ${word} and ready { ${word} = false }`)).toBeUndefined();
});
