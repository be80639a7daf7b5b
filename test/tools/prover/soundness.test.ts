import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { LemmasCode } from '../../../src/language/model/lemmas.ts';
import { Induction } from '../../../src/tools/prover/prove.ts';
import { defaultSteps } from '../../../src/tools/prover/result.ts';
import { testByRuns } from '../../../src/tools/prover/test-runs.ts';
import { TransitionSystem } from '../../../src/tools/prover/transition-system.ts';
import { checked as checkedSystem } from '../explorer/kit.ts';
import { benchmark, checked, election, electionLemmas, errorsOf, proved } from './support.ts';
import { z3 } from './z3.ts';

const small = (members: string, invariant = 'true', lemmas = '') => `
protocol P {
  requires safety byzantine == 0 and wiped == 0
  durable x = 0
  durable maybe: Int? = 1
  fun bump(): Int { x += 1  return 1 }
  fun clear(): Int { maybe = none  return 1 }
  ${members}
  invariant Holds { forall a in members: ${invariant} }
}
lemmas L for P { ${lemmas}  proof Holds }`;

const lemmasOf = (text: string) => checked(text).lemmas[0] as LemmasCode;
const tested = (text: string) => testByRuns(lemmasOf(text), new TransitionSystem(lemmasOf(text)));

it.each([
  [
    'a constant in two branches',
    'fun f(): Set<Int> { if n > 0 { return {1} }  return {2} }  on start { if x > 0 { x = f().min } else { x = f().min } }',
  ],
  ['an unused default', 'on start { x = -1  let y = maybe.or(bump()) }'],
  ['an effect in a threshold', 'on start { let y = peers.size >= bump() }'],
  ['the period of a timer', 'fun f(): Duration { x = 1  return 1s }  timer t every f()'],
  ['a narrowed variable', 'on start { if maybe != none and clear() > 0 { let y: Int? = maybe  if y == none { x = 1 } } }'],
])('neither the formulas nor the runs overlook %s', async (_, members) => {
  const text = small(members, 'a.x == 0');
  expect((await proved(text, { isGuarded: false })).verdict).toBe('failed');
  expect(tested(text)).toMatchObject({ claim: 'Holds', run: { deployment: ['n = 1'], steps: ['node[0] starts'] } });
});

describe('narrowing follows the order of evaluation', () => {
  const errors = (code: string) =>
    errorsOf(small(`var m: Map<Int, Int> = {}  fun f(a: Int, b: Int): Int = a  on start { if maybe != none { ${code} } }`));

  it.each([
    'x = [1, 2].sum(i => maybe + clear())',
    'assert forall i in [1, 2]: maybe < clear()',
    'm[maybe] = clear()',
    'x = f(b: maybe, a: clear())',
    'm = {1: clear(), maybe: 2}',
    'match x { clear() => { }  else => { x = maybe } }',
    'x = clear()  if maybe == clear() { x = maybe }',
  ])('and rejects `%s`', (code) => {
    expect(errors(code)).toHaveLength(1);
    expect(errors(code.replaceAll('clear', 'bump'))).toEqual([]);
  });

  it.each(['m[1] = maybe + clear()', 'x = f(a: maybe, b: clear())', 'x = f(b: 1, a: maybe + clear())'])('and accepts `%s`', (code) => {
    expect(errors(code)).toEqual([]);
  });
});

describe('the guards', () => {
  it('report a run in place of a proof', async () => {
    // This stands for a mistake in the translation.
    const discharge = vi.spyOn(Induction.prototype, 'discharge').mockReturnValue(true);
    onTestFinished(() => discharge.mockRestore());
    const { verdict, failures } = await proved(small('', 'n * 5_000_000_000_000_000 > 0'));
    expect([verdict, failures[0]?.run?.deployment]).toEqual(['failed', ['n = 2']]);
  });

  it('run only what the premises allow', () => {
    const text = election(electionLemmas);
    expect(tested(text)).toBe('passed');
    expect(tested(text.replace('n / 2 + 1', '1'))).toBe('passed');
    expect(tested(text.replace('n / 2 + 1', '1').replace('intersect(Enough)', 'true'))).toMatchObject({ claim: 'OneLeader' });
    expect(JSON.stringify(tested(text.replace('wiped == 0', 'true')))).toContain('loses its disk');
  });

  it('say if nothing could be run', async () => {
    expect((await proved(small('requires safety n > 20', 'a.x == 0'))).notCovered.join()).toContain('a cross-check with real runs');
  });

  it('notice facts that contradict each other', async () => {
    const lemmas = lemmasOf(small('on start { x = 1 }', 'a.x >= 0'));
    const induction = new Induction(new TransitionSystem(lemmas), lemmas.claims, await z3(), defaultSteps);
    expect(induction.isContradictory()).toBe(false);
    induction.system.values.signature.addFact('state.x', '(< n 0)');
    expect(induction.isContradictory()).toBe(true);
  });
});

describe('a proof that assumes no duplicates', () => {
  const lock = benchmark('lock-server-plain');

  it('covers the lock server, but only with that premise', async () => {
    expect(await proved(lock)).toMatchObject({ verdict: 'proved', faults: { excludesDuplicates: true } });
    expect((await proved(lock.replace('message_duplication == 0', 'true'))).verdict).toBe('refused');
  });

  it.each(['reply Grant  reply Grant', 'for i in {1, 2} { reply Grant }', 'send Grant to [self, self]', 'send Grant to members'])(
    'counts every copy in `%s`',
    async (sends) => {
      const text = lock.replace('reply Grant', sends);
      expect((await proved(text, { isGuarded: false, maxFailures: 1 })).failures).toMatchObject([{ claim: 'Single', step: 'on Lock' }]);
      expect(tested(text)).toMatchObject({ claim: 'Single' });
    },
  );

  it.each([
    ['', false],
    ['faults F { loss 1% }', false],
    ['faults F { duplicate 1% }', true],
    ['link peer -- peer with (duplicate: 1%)', true],
    ['node hub  link peer -- hub with (duplicate: 1%)', true],
  ])('is checked against a system with `%s`', (line, isUnsafe) => {
    const { findings } = checkedSystem(lock.replace('run PlainLock', `${line}\n run PlainLock`));
    expect(findings.some(({ code }) => code === 'DS3001')).toBe(isUnsafe);
  });
});
