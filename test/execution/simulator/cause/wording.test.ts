/** Explanations and verdicts claim no more than the run shows. */
import { expect, test } from 'vitest';
import { writeCause } from '../../../../src/findings/words/cause.ts';
import { defaultLimits } from '../../../../src/pipeline/api.ts';
import { checkedFile } from '../../../support/library.ts';
import { runScenarios } from '../../../support/run-scenarios.ts';

function run(protocol: string, actions = '', rest = '') {
  const text = `protocol P { ${protocol} } ${rest}
    system S { node n[3]  node c  run P on n  scenario X (duration: 3s, seeds: 10) { ${actions} } }`;
  const { code } = checkedFile('wording.dsys', text).systems[0]!;
  const { cause, verdicts } = runScenarios({
    code,
    scenarios: [],
    seed: null,
    runs: null,
    trace: true,
    constants: {},
    limits: defaultLimits,
  }).results[0]!;
  return { said: cause?.explanation, details: verdicts.map(({ detail }) => detail).join('\n') };
}

test('an always that is false when it begins to apply', () => {
  expect(run('var leads = false  always One after 1s { members.count(m => m.leads) == 1 }').said).toMatchObject({
    outcome: { at: 1e9 },
    facts: [{ names: ['n[0]', 'n[1]', 'n[2]'], values: [['leads', 'false']] }],
    asides: [{ remark: 'before-always' }],
  });
});

test('votes with different contents are not called a double vote', () => {
  const protocol = `var leads = false  var term = 0  message Ask  message Yes(t: Int)  operation Go(voter: Node)
    on o: Go { send Ask to o.voter  reply }
    on m: Ask from p { term += 1  send Yes(term) to p }
    on m: Yes { leads = true }
    invariant One { forall a, b in members: a.leads and b.leads implies a == b }`;
  expect(writeCause(run(protocol, 'at 1s call Go(n[1]) from c to n[0]  at 2s call Go(n[1]) from c to n[2]').said!)).toContain(
    '`n[1]` sends `Yes(t: 1)` to `n[0]` and `Yes(t: 2)` to `n[2]`',
  );
});

test('a missed deadline names the faulty members', () => {
  const { said } = run(
    'var done = false  eventually Done within 1s { forall m in members: m.done }',
    'at 0s crash(n[1])  at 0s byzantine(n[2], silent)',
  );
  expect(said).toMatchObject({
    outcome: { how: 'deadline' },
    facts: [{ kind: 'state' }, { names: ['n[1]'], state: 'down' }, { names: ['n[2]'], state: 'Byzantine' }],
    asides: [{ remark: 'suspect-nodes' }],
  });
});

test('seeds that ended with an error are not counted as passed', () => {
  const { details } = run(
    'var known: Map<Int, Int> = {0: 0}  operation Read(): Int  on o: Read { reply known[random(0..1)] }  invariant Small { forall m in members: m.known.size == 1 }',
    'at 1s call Read() from c to n[0]  expect linearizable(Zero)',
    'specification Zero { operation Read(): Int { reply 0 } }',
  );
  expect(details).toMatch(/passed with the \d of 10 seeds that ended without an error/);
  expect(details).toMatch(/held in all 10 seeds \(\d seeds ended early with an error\)/);
});
