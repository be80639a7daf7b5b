import { createHash } from 'node:crypto';
import type { Solver } from '../../../src/tools/prover/solver.ts';

/** The solver's output, by the hash of its setup and of all commands since the last reset. */
export type Answers = Map<string, string>;

/** `trust` solves only what isn't recorded. `verify` solves everything, and throws if the record has another answer. */
export type Mode = 'trust' | 'verify';

/** Answers from a record where it can. The solver gets the commands that it has missed only when it is needed. */
export class RecordedSolver implements Solver {
  /** All queries so far, with the answers of the record or the solver. */
  readonly asked: Answers = new Map();
  private key = '';
  private missed: { readonly key: string; readonly commands: string }[] = [];
  private needsReset = true;

  constructor(
    private readonly solver: Solver,
    private readonly setup: string,
    private readonly record: Answers,
    private readonly mode: Mode,
  ) {
    this.reset();
  }

  reset(): void {
    this.key = hashOf(this.setup);
    this.missed = [];
    this.needsReset = true;
  }

  run(commands: string): string {
    const key = hashOf(`${this.key}\n${commands}`);
    this.key = key;
    this.missed.push({ key, commands });
    const recorded = this.mode === 'trust' ? this.record.get(key) : undefined;
    const answer = recorded ?? this.catchUp();
    this.asked.set(key, answer);
    return answer;
  }

  private catchUp(): string {
    if (this.needsReset) this.solver.reset();
    this.needsReset = false;
    let answer = '';
    for (const { key, commands } of this.missed.splice(0)) {
      answer = this.solver.run(commands);
      const recorded = this.record.get(key) ?? answer;
      if (recorded !== answer) throw new Error(`Z3 answers "${answer}" to query ${key}, but the record has "${recorded}".`);
    }
    return answer;
  }
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('base64url').slice(0, 12);
}
