import { expect, test } from 'vitest';
import { RunningCode } from '../../../src/stored/running-code.ts';
import { check } from '../../analysis/engine/commands.ts';

function meaningOf(parameters: string, payload: string, given = '') {
  const message = `message M(count: Int) ${payload && `with (payload: ${payload})`}`;
  const text = `protocol P${parameters} { ${message}  on start { broadcast M(2) }  on m: M {} }  system S { node a[2]  run P${given} on a }`;
  return new RunningCode(check(text).checked.code).meaning;
}

test.each([
  ['(size: Size = 0B)', 'count * size', '', true],
  ['(size: Size = 0B)', 'count * size', '(size: 1KB)', false],
  ['(size: Size = 0B)', 'size + 1KB', '', false],
  ['(size: Size = 1KB)', 'size', '', false],
])('with %s and a payload of %s%s, stored runs still apply: %s', (parameters, payload, given, isSame) => {
  expect(meaningOf(parameters, payload, given) === meaningOf('', '')).toBe(isSame);
});
