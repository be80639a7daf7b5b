import { expect, test } from 'vitest';
import { stepChanges } from '../../../src/tools/explorer/search/step-semantics.ts';
import { checkedFile } from '../../support/library.ts';

const { affects } = stepChanges.find(({ reason }) => reason.includes('from left to right'))!;

test.each([
  ['if next() in seen { return }', true],
  ['if isNew(next()) { return }', true],
  ['seen = seen | {next()}', true],
  ['count = next()', true],
  ['let all = seen.map(x => x + next())', true],
  ['if isNew(count) { return }', false],
  ['let number = next()  seen += number', false],
])('the order of evaluation keeps a save with `%s` from being resumed: %s', (body, isRefused) => {
  const text = `protocol P {
    var count = 0
    var seen: Set<Int> = {}
    fun next(): Int { count += 1  return count }
    fun isNew(x: Int): Bool { let known = x in seen  seen += x  return not known }
    on start { ${body} }
  }
  system S { node r  run P on r  explore Q { } }`;
  const system = checkedFile('steps.dsys', text).systems[0]!.system!;
  expect(affects?.(system, system.explorations[0]!)).toBe(isRefused);
});
