/*
 * Z3 for the tests. `answers/` has a record for each test file. The sample trusts it, and every other run verifies it.
 * A missing answer costs only time.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { once } from '../../../src/base/once.ts';
import type { Solver } from '../../../src/tools/prover/solver.ts';
import { loadZ3 } from '../../../src/tools/prover/workers/z3.ts';
import { type Answers, RecordedSolver } from './recorded-solver.ts';

export const realZ3 = once(() => loadZ3([import.meta.url]));

/** These choose Z3's version and options. Some options outlast a reset, so a query's own text doesn't show all that apply to it. */
const setup = ['tools/prover/workers/z3-version', 'tools/prover/workers/z3', 'tools/prover/workers/z3-instance', 'tools/prover/solver']
  .map((path) => readFileSync(new URL(`../../../src/${path}.ts`, import.meta.url), 'utf8').replaceAll('\r', ''))
  .join('');

/** Importing `isSample` would add every user of this file to the soak. */
const mode = process.env.SAMPLE ? 'trust' : 'verify';

const solvers = new Map<string, RecordedSolver>();

/** The solver of the running test's file. */
export async function z3(): Promise<Solver> {
  const name = basename(expect.getState().testPath as string, '.test.ts');
  const path = new URL(`answers/${name}.json`, import.meta.url);
  const solver = solvers.get(name) ?? new RecordedSolver(await realZ3(), setup, readAnswers(path), mode);
  solvers.set(name, solver);
  if (process.env.UPDATE) onTestFinished(() => writeAnswers(path, solver.asked));
  return solver;
}

function readAnswers(path: URL): Answers {
  if (process.env.UPDATE || !existsSync(path)) return new Map();
  return new Map(Object.entries(JSON.parse(readFileSync(path, 'utf8'))));
}

function writeAnswers(path: URL, answers: Answers): void {
  writeFileSync(path, `${JSON.stringify(Object.fromEntries(answers), null, 2)}\n`);
}
