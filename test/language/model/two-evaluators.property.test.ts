import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { numberFunctions } from '../../../src/language/model/builtins/functions.ts';
import { signaturePattern } from '../../../src/language/model/builtins/signature.ts';
import { randomExpressions } from '../../support/random-expressions.ts';
import { tries } from '../../support/tries.ts';
import { twoValues } from '../../support/two-evaluators.ts';

/*
 * The static evaluator and the compiled code are two readings of one language. Random expressions must mean the same to
 * both: the same value, or an error in both.
 */

const numRuns = tries(600);

const { int, bool, list, set } = randomExpressions({ ints: ['n', 'n'], isProtocol: true });

const { real } = fc.letrec<{ real: string }>((tie) => ({
  real: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.constantFrom('0.0', '0.5', '1.1', '(-1.5)', '3.0', '1e200', '1e-200', '(1.0 * n)'),
    fc.tuple(tie('real'), fc.constantFrom('+', '-', '*', '/'), tie('real')).map(([a, op, b]) => `(${a} ${op} ${b})`),
    fc.tuple(tie('real'), fc.constantFrom('2', '7', '-3', '0.5', '1025', '-1025')).map(([a, k]) => `(${a} ^ ${k})`),
    fc.tuple(fc.constantFrom('sqrt', 'exp', 'log', 'log2', 'log10', 'abs'), tie('real')).map(([f, a]) => `${f}(${a})`),
    fc.tuple(fc.constantFrom('floor', 'ceil', 'round'), tie('real')).map(([f, a]) => `(1.0 * ${f}(${a}))`),
    fc.tuple(tie('real'), tie('real'), tie('real')).map(([x, mean, sd]) => `normal_tail(${x}, ${mean}, ${sd})`),
  ),
}));

describe('the static evaluator and the compiled code agree', () => {
  for (const [type, expressions] of [
    ['Int', int],
    ['Real', real],
    ['Bool', bool],
    ['List<Int>', list],
    ['Set<Int>', set],
  ] as const) {
    it(`on expressions of type ${type}`, async () => {
      await fc.assert(
        fc.property(expressions, (text) => {
          // Of several errors in an expression, either may come first.
          const [statically, compiled] = twoValues(type, text).map((value) => value.replace(/^error: .*/, 'error'));
          expect(statically).toBe(compiled);
        }),
        { numRuns },
      );
    });
  }

  it('on what a function of numbers says that has no value', () => {
    const numbers = { Int: ['0', '1', '-1', '9007199254740991'], Real: ['0', '1', '-1', '0.5', '1e300', '-1e300', '1e-320'] };
    for (const { signature } of Object.values(numberFunctions)) {
      const { form, parameters, result } = signaturePattern(signature);
      const name = form.replace(/\(.*/, '');
      const type = result.name === 'Int' ? 'Int' : 'Real';
      const choices = parameters.map((parameter) => numbers[parameter.type.name === 'Int' ? 'Int' : 'Real']);
      const calls = choices.reduce<string[][]>((before, values) => before.flatMap((rest) => values.map((value) => [...rest, value])), [[]]);
      for (const given of calls) {
        const [inConstants, inRuns] = twoValues(type, `${name}(${given.join(', ')})`);
        expect(inConstants, `${name}(${given})`).toBe(inRuns);
      }
    }
  });
});
