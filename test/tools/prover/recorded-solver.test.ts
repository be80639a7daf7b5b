import { expect, test, vi } from 'vitest';
import { prove } from '../../../src/tools/prover/prove.ts';
import { type Answers, type Mode, RecordedSolver } from './recorded-solver.ts';
import { checked, election, electionLemmas } from './support.ts';
import { realZ3 } from './z3.ts';

/** Runs sessions of commands, and counts those that reach Z3. */
async function ask(sessions: string[][], record: Answers = new Map(), mode: Mode = 'trust', setup = '') {
  const { reset, run: solve } = await realZ3();
  const run = vi.fn(solve);
  const solver = new RecordedSolver({ reset, run }, setup, record, mode);
  const answers = sessions.map((session) => {
    solver.reset();
    return session.map((commands) => solver.run(commands)).join('');
  });
  return { answers, solved: run.mock.calls.length, asked: solver.asked };
}

const possible = ['(declare-const x Int)(assert (> x 0))', '(check-sat)'];
const impossible = ['(declare-const x Int)(assert (> x x))', '(check-sat)'];

test('only a query with the same setup and history is answered from the record', async () => {
  const { asked } = await ask([possible]);
  expect(await ask([possible], asked)).toMatchObject({ answers: ['sat'], solved: 0 });
  expect(await ask([possible], asked, 'trust', 'another version')).toMatchObject({ answers: ['sat'], solved: 2 });
  expect(await ask([impossible, possible], asked)).toMatchObject({ answers: ['unsat', 'sat'], solved: 2 });
});

test('a query that leaves the record is solved with its own earlier commands, and no others', async () => {
  const { asked } = await ask([possible]);
  const longer = [...possible, '(assert (< x 0))(check-sat)'];
  expect(await ask([impossible, possible, longer], asked)).toMatchObject({ answers: ['unsat', 'sat', 'satunsat'], solved: 5 });
});

test('verifying finds a wrong answer in the record', async () => {
  const { asked } = await ask([possible]);
  const wrong = new Map([...asked].map(([key, answer]) => [key, answer.replace('sat', 'unsat')]));
  expect(await ask([possible], asked, 'verify')).toMatchObject({ answers: ['sat'], solved: 2 });
  await expect(ask([possible], wrong, 'verify')).rejects.toThrow('but the record has "unsat"');
});

test("a protocol's record doesn't prove a broken version of it", async () => {
  const verdictOf = (text: string, solver: RecordedSolver) => prove(checked(text).lemmas[0]!, solver, { maxFailures: 1 }).verdict;
  const text = election(electionLemmas);
  const first = new RecordedSolver(await realZ3(), '', new Map(), 'trust');
  expect(verdictOf(text, first)).toBe('proved');
  const second = new RecordedSolver(await realZ3(), '', first.asked, 'trust');
  expect(verdictOf(text.replace('durable choice', 'var choice'), second)).toBe('failed');
});
