/** Compares the compiler, the prover and the explorer on generated code. The prover's guards are off, so that they hide nothing. */
import { expect, test } from 'vitest';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { System } from '../../../src/language/model/system.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { Untranslatable } from '../../../src/tools/prover/frame.ts';
import { RandomWalk } from '../../../src/tools/prover/random-walk.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText } from '../explorer/kit.ts';
import { compare } from './comparison.ts';
import { forms, randomCode } from './random-code.ts';
import { checked, proved } from './support.ts';

const asOperation = (statement: string) => `operation Do()  on op: Do { ${statement} }`;

/** After each step, the acting node's variables as conditions, and the messages so far. */
function statesOf(text: string, length: number) {
  const walk = new RandomWalk(expand(checked(text).systems[0] as SystemCode).system as System, 0);
  const { program } = walk;
  return Array.from(walk.steps(1, length), (step) => ({
    state: program.state.map(({ name, type }, at) => `a.${name} == ${program.format(walk.instances[step?.node ?? 0]?.read(at), type)}`),
    sent: JSON.stringify(walk.sent),
  }));
}

test.for(numbersOf(30 * forms.length))('operands are evaluated from left to right: %i', (seed) => {
  const { statement, sequenced, file } = randomCode(seed);
  expect(statesOf(file(asOperation(statement)), 12), statement).toEqual(statesOf(file(asOperation(sequenced)), 12));
});

test.for(numbersOf(10 * forms.length, 2 * forms.length))('the formulas allow the real steps: %i', async (seed, { skip }) => {
  const { statement, file } = randomCode(seed);
  try {
    expect((await compare(file(asOperation(statement)), 4, 2, 0)).contradicted, statement).toEqual([]);
  } catch (error) {
    skip(error instanceof Untranslatable, 'The prover refuses it.');
    throw error;
  }
});

test.for(numbersOf(4 * forms.length))('nothing that the explorer refutes is proved: %i', async (seed, { skip }) => {
  const { statement, file } = randomCode(seed * 7);
  const start = `durable started = false  on start { started = true  ${statement} }`;
  const [, reached, ...later] = statesOf(file(start), 0);
  skip(later.length === 0, 'A start ends in a run-time error.');
  // A proof knows the state before `on start`, so this claim is inductive if the translation gets any variable wrong.
  const claim = reached?.state.filter((condition) => !condition.includes('r[')).join(' and ');
  const text = file(`${start}  invariant Unreached { forall a in members: not (${claim}) }`, 'proof Unreached');
  expect(exploredText(text).explored.found, statement).not.toEqual([]);
  expect((await proved(text, { isGuarded: false, explains: false, steps: 60_000 })).verdict, statement).not.toBe('proved');
});
