import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { proofHeadline } from '../../../src/tools/prover/report/proof-text.ts';
import { z3Version } from '../../../src/tools/prover/workers/z3.ts';
import { folderWith, Package } from '../../apps/cli/dsys.ts';
import { replayTutorial } from '../../support/tutorial.ts';
import { election, electionLemmas, proved } from './support.ts';

const pathOf = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** A protocol with one operation, without Byzantine members and lost disks. */
const tiny = (members: string, body: string, invariant: string, lemmas = '') => `
protocol P(limit: Int = 3) {
  requires safety byzantine == 0 and wiped == 0
  operation Do(k: Int)
  ${members}
  on op: Do { ${body} }
  invariant Holds { forall a in members: ${invariant} }
}
lemmas L for P { ${lemmas}  proof Holds }`;

it('proves an inductive invariant', async () => {
  const { verdict, requirements, faults } = await proved(tiny('durable x = 0', 'x += 2', 'a.x mod 2 == 0'));
  expect({ verdict, requirements }).toEqual({ verdict: 'proved', requirements: ['byzantine == 0 and wiped == 0'] });
  expect(faults).toEqual({ byzantine: false, lostDisks: false, unsyncedWrites: true });
});

it.each([
  ['51%', 'proved'],
  ['50%', 'failed'],
])('one leader is elected by a quorum of %s: %s', async (share, verdict) => {
  const text = election(electionLemmas).replace('atleast(needed', `atleast(${share}`).replace('intersect(Enough)', 'true');
  expect((await proved(text)).verdict).toBe(verdict);
});

it('the runs that test a claim read a percentage as a share', async () => {
  const { failures } = await proved(tiny('quorum Q = weighted(members, 80%)', '', 'n == 1 or not Q.met({a})'));
  expect(failures.filter(({ run }) => run)).toEqual([]);
});

it.each([
  ['broadcast M  x += 2', true],
  ['x += 2  broadcast M', false],
])('says whether `%s` relies on an atomic write', async (body, relies) => {
  const { notCovered } = await proved(tiny('durable x = 0  message M', body, 'a.x mod 2 == 0'));
  expect(notCovered.some((text) => text.includes('one atomic write'))).toBe(relies);
});

describe('`intersect` says no more than the check of a deployment verifies', () => {
  const verdictOf = async (requirement: string, invariant: string) => {
    const text = `protocol P(q: Quorum) {
      requires safety wiped == 0 and ${requirement}
      var votes: Set<Node> = {}
      operation Vote()
      on op: Vote from c { votes += c }
      invariant Holds { forall a, b in members: q.met(a.votes) and q.met(b.votes) implies ${invariant} }
    }
    lemmas L for P { proof Holds }`;
    return (await proved(text)).verdict;
  };

  it('quorums share a node, which need not be a member', async () => {
    expect(await verdictOf('byzantine == 0 and intersect(q)', '(exists p in a.votes: p in b.votes)')).toBe('proved');
    expect(await verdictOf('byzantine == 0 and intersect(q)', '(exists p in a.votes: p in members)')).toBe('failed');
  });

  it('a quorum of federated slices can have only Byzantine nodes', async () => {
    expect(await verdictOf('intersect(q)', '(exists p in a.votes: p in b.votes)')).toBe('failed');
  });
});

it('pins one version of Z3', () => {
  const { optionalDependencies } = JSON.parse(readFileSync(pathOf('package.json'), 'utf8'));
  expect(optionalDependencies['z3-solver']).toBe(z3Version);
  expect(readFileSync(pathOf('docs/guides/proving.md'), 'utf8')).toContain(`z3-solver@${z3Version}`);
});

describe('with Z3', { timeout: 600_000 }, () => {
  it.each([
    ['an initial value', 'durable x = 1', '', 'a.x == 0'],
    ['a crash', 'var x = 0  durable y = 0', 'x += 1  y += 1', 'a.x == a.y'],
    ['a loop that counts', 'durable x = 0', 'for p in members { x += 1 }', 'a.x <= 1'],
    ['a loop that reads another key', 'durable s: Set<Int> = {0}', 'for i in {1, 2} { if i - 1 in s { s += i } }', 'not 2 in a.s'],
    ['a loop that returns', 'durable s: Set<Int> = {}', 'for i in {1, 2} { s += i  return }', 'a.s.is_empty or 2 in a.s'],
    ['a list with repeats', 'durable s: Map<Int, Int> = {1: 0}', 's[1] = 0  for i in [1, 1] { s[i] += 1 }', 'a.s.get(1, 0) <= 1'],
    ['deep recursion', 'durable x = 0  fun f(k: Int) { if k > 5 { x = 1 } else { f(k + 1) } }', 'f(0)', 'a.x == 0'],
    ['a call in a reply', 'durable x = 0  fun f(): Int { x = 1  return 1 }  event E(v: Int)', 'emit E(f())', 'a.x == 0'],
    [
      'a set that outlives its variables',
      'durable x = 0  durable s: Set<Int> = {}',
      'x = 0  let t = {0, 1}.filter(i => i == x)  x = 1  s = t',
      'not 0 in a.s',
    ],
    ['a missing key', 'durable s: Map<Int, Int> = {}', '', 'a.s[0] == a.s[0]'],
    ['a division by zero', 'durable x = 4  fun f(k: Int): Int = 120 / k', 'if op.k > 250 { x = 0 }', 'f(a.x) == f(a.x)'],
    ['an overflowing sum', 'durable x = 0', 'if op.k > 250 { x = op.k }', 'a.x + a.x >= 0'],
    ['an overflowing multiple', 'durable x = 0', 'if op.k > 250 { x = 10_000 }', 'a.x * 1_000_000_000_000 >= 0'],
    [
      'an overflowing `+=`',
      'durable x = 0  fun f(k: Int): Int { let s = k  s += k  return s }',
      'if op.k > 250 { x = op.k }',
      'f(a.x) >= 0',
    ],
    ['an overflowing square', 'durable x = 0  fun f(k: Int): Int = k * k', 'if op.k > 250 { x = 100_000_000 }', 'f(a.x) == f(a.x)'],
    ['a division of constants', 'requires safety n >= 6', '', 'members.count(p => p == a) >= 6 / (n - 7) or true'],
    ['an assert', 'durable x = 0  fun f(k: Int): Bool { assert k >= 0  return true }', 'if op.k > 250 { x = -1 }', 'f(a.x)'],
    ['an assignment', 'durable x = 0  fun f(k: Int): Bool { let l = [1]  l[k] = 2  return true }', 'if op.k > 250 { x = 1 }', 'f(a.x)'],
    ['a size that a premise demands', 'requires safety n >= 7  durable x = 0', 'x = 1', 'a.x == 0'],
    ['a client', 'durable s: Set<Node> = {}  operation Join()  on op: Join from c { s += c }', '', 'a.s.all(p => p in members)'],
    ['a neighbor', 'durable s: Set<Node> = {}', 's = neighbors', 'a.s.all(p => p in members)'],
    ['two random choices', 'durable x = true', 'x = random(0..1) == random(0..1)', 'a.x'],
    ['two readings of the clock', 'durable x = true  durable t = 0s', 'x = t == now  t = now', 'a.x'],
    ['a parameter other than its default', 'durable x = 0', 'x = limit', 'a.x <= 3'],
    ['a repeated message', 'durable x = 0  message M()  on start { send M() to self }  on m: M { x += 1 }', '', 'a.x <= 1'],
    ['division of a negative number', 'durable x = 0', 'x = -1 / 2', 'a.x == 0'],
  ])("doesn't prove what is false because of %s", async (_, members, body, invariant) => {
    expect((await proved(tiny(members, body, invariant))).verdict).toBe('failed');
  });

  it.each([
    ['a loop over keys', 'durable s: Map<Int, Int> = {}', 's[op.k] = 0  for i in s.keys { s[i] += 2 }', 'a.s.all((i, v) => v mod 2 == 0)'],
    ['an assert that holds', 'durable x = 0  fun f(k: Int): Bool { assert k >= 0  return k <= 1 }', 'x = 1', 'f(a.x)'],
    ['a divisor that is never 0', 'durable x = 4  fun f(k: Int): Int = 120 / k', 'x = 2', 'f(a.x) == f(a.x)'],
    ['a choice from a range', 'durable x = 0', 'x = random(0..3)', 'a.x <= 3'],
    ['a bounded sum', 'durable x = 0', 'x = random(0..3)', 'a.x >= 0 and a.x + a.x <= 6 and a.x < 2 * n + 2'],
    ['a difference of counters', 'durable x = 0  durable y = 0', 'x += 2  y += 1', 'a.y >= 0 and a.x - a.y >= 0'],
    ['a start on a new node', 'durable x = 0  on start { x += 1 }', '', 'a.x <= 1'],
    [
      'names in any script',
      'durable größe = 0  enum Farbe { Grün, Weiß }  var f = Farbe.Grün',
      'größe = 1',
      'a.f != Farbe.Weiß and a.größe < 2',
    ],
  ])('proves an invariant with %s', async (_, members, body, invariant) => {
    expect((await proved(tiny(members, body, invariant))).verdict).toBe('proved');
  });

  it.each([
    [tiny('requires safety limit > n and limit < 1  durable x = 0', 'x = 1', 'a.x == 0'), 'contradict each other'],
    [tiny('durable x = 0', 'x = 1', 'a.x == 0', 'assumes wiped > 0'), 'contradict each other'],
    [tiny('durable s: Set<Int> = {}', '', 'a.s.sum() == 0'), "can't be translated"],
    [tiny('durable x = 0  durable y = 0  fun f(): Int { x = 1  return 2 }', 'y = f() * f()', 'a.x == 0'), 'call it on a line of its own'],
    [tiny('requires safety intersect(atleast(0, members))', '', 'n > 0'), 'vacuous'],
    [tiny('requires safety intersect(atleast(n / 2, members))', '', 'n > 0'), 'vacuous'],
    [tiny('quorum Q = atleast(n / 2, members)  requires safety intersect(Q, Q, Q)', '', 'n > 0'), 'vacuous'],
    [tiny('durable x = 1  fun f(k: Int): Int = [1, 2].drop(k).first', 'x = op.k', 'f(a.x) == f(a.x)'), 'if this fails at run time'],
    [election(''), 'nothing to prove'],
  ])('refuses a proof (%#)', async (text, message) => {
    expect(await proved(text)).toMatchObject({ verdict: 'refused', refusal: { message: expect.stringContaining(message) } });
  });

  it('warns of requirements that only counting shows to be impossible', async () => {
    const result = await proved(tiny('role r { }  requires safety r.size > n  durable x = 0', '', 'a.x == 0'));
    expect(proofHeadline(result)).toContain('but dsys found no deployment with up to 8 nodes');
    expect(result.notCovered.at(-1)).toContain('whether the proof is vacuous');
  });

  it("doesn't warn of a proof that needs five nodes", async () => {
    const result = await proved(tiny('requires safety n >= 5  durable x = 0', '', 'a.x == 0'));
    expect([result.verdict, result.sizeWarning]).toEqual(['proved', undefined]);
  });

  it('finds the size at which quorums stop intersecting', async () => {
    const text = election(electionLemmas).replace('atleast(needed', 'atleast(3').replace('intersect(Enough)', 'true');
    expect((await proved(text)).failures[0]?.counterexample?.nodes).toHaveLength(6);
  });

  it('never passes when the solver runs out of steps', async () => {
    expect((await proved(election(electionLemmas), { steps: 300 })).verdict).toBe('undecided');
  });

  it.each([
    ['byzantine == 0', 'from', 'Byzantine'],
    ['wiped == 0', 'loses its disk', ''],
  ])('shows the fault that `%s` excludes', async (requirement, action, trait) => {
    const { failures } = await proved(election(electionLemmas).replace(`requires safety ${requirement}`, ''), { maxFailures: 1 });
    expect(failures[0]?.counterexample?.action).toContain(action);
    expect(failures[0]?.counterexample?.nodes.flatMap(({ traits }) => traits).join()).toBe(trait);
  });

  it('docs/guides/proving.md shows what dsys says, and the command explains a missing solver', async () => {
    const dsys = new Package();
    const folder = folderWith({ 'first.dsys': election('proof OneLeader') });
    try {
      const missing = await dsys.run(['prove', 'first.dsys'], { cwd: folder, env: { NODE_PATH: '' } });
      expect(missing).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining(`z3-solver@${z3Version}`) });
      mkdirSync(join(folder, 'node_modules'));
      symlinkSync(pathOf('node_modules/z3-solver'), join(folder, 'node_modules/z3-solver'));
      const json = await dsys.runNext(['prove', 'first.dsys', '--format', 'json'], folder);
      expect(json.code).toBe(1);
      expect(JSON.parse(json.stdout)).toMatchObject({
        format: 'dsys-proofs',
        proofs: [{ verdict: 'failed', path: 'first.dsys', failures: [{ claim: 'OneLeader', step: 'on Yes' }] }],
      });
      const page = readFileSync(pathOf('docs/guides/proving.md'), 'utf8');
      const actual = await replayTutorial(page, folder, (session, within) => dsys.replay(session, within));
      if (process.env.UPDATE) writeFileSync(pathOf('docs/guides/proving.md'), actual);
      else expect(actual).toBe(page);
    } finally {
      dsys.remove();
      rmSync(folder, { recursive: true, force: true });
    }
  });
});

it.each([
  ['requires safety n <= 1', 'if `n <= 1`'],
  ['const total = n  requires safety total <= 1', '(but the premises allow at most 1 member)'],
])('the headline is limited by `%s`', async (premise, scope) => {
  expect(proofHeadline(await proved(tiny(premise, 'reply', 'n <= 1')))).toBe(`\`Holds\` of P is proved ${scope}`);
});

it('the headline says that quorums of a fixed size limit the number of members', async () => {
  expect(proofHeadline(await proved(tiny('requires safety intersect(atleast(2, members))', '', 'n > 0')))).toContain('at most 3 members');
});
