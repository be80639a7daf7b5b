import { type Term, tokensOf } from './formula.ts';
import type { Axiom } from './quorums.ts';
import type { TransitionSystem } from './transition-system.ts';

/** A session of an SMT solver. */
export interface Solver {
  /** Forgets everything, so that no answer depends on earlier queries. */
  reset(): void;
  /** Runs SMT-LIB commands, and returns their output. */
  run(commands: string): string;
}

export type Answer = 'sat' | 'unsat' | 'unknown';

/** How quantifiers are instantiated: only with the terms at hand, or also with the values of candidate models. */
export type Strategy = 'matching' | 'models';

const strategies: Readonly<Record<Strategy, string>> = {
  matching: '(set-option :auto_config false)(set-option :smt.mbqi false)',
  models: '(set-option :auto_config true)(set-option :smt.mbqi true)',
};

/** Without quantifiers, these settings make Z3 about three times as fast. They outlast a reset, so other queries restore the defaults. */
const forSmallSystems = '(set-option :smt.relevancy 0)(set-option :smt.arith.solver 2)';
const forProofs = '(set-option :smt.relevancy 2)(set-option :smt.arith.solver 6)';

/** Asks questions about a transition system, under its premises. `steps` limits Z3's own count of work for each, never the time. */
export class Queries {
  count = 0;
  /** The axioms that have been part of a query. */
  readonly used = new Set<Axiom>();
  private axioms: readonly Axiom[];

  constructor(
    private readonly system: TransitionSystem,
    private readonly solver: Solver,
    private readonly steps: number,
  ) {
    this.axioms = system.premises.flatMap(({ axiom }) => axiom ?? []);
  }

  /** Adds the facts about quorums that the premises imply. Call it after all claims have been translated. */
  addCounting(): void {
    const implied = this.system.quorums.counting().filter(({ condition }) => condition === 'true' || this.implies(condition));
    this.axioms = [...this.axioms, ...implied];
  }

  /** The same axioms with a share of the steps. */
  limitedTo(share: number): Queries {
    const queries = new Queries(this.system, this.solver, Math.ceil(this.steps * share));
    queries.axioms = this.axioms;
    return queries;
  }

  implies(formula: Term): boolean {
    return this.check([`(not ${formula})`]) === 'unsat';
  }

  /** The formulas with the axioms and definitions that concern them. */
  private completed(formulas: readonly Term[]): Term[] {
    const { values, quorums } = this.system;
    const all = [...this.axioms.filter(({ sorts }) => sorts.length === 0).map(({ formula }) => formula), ...formulas];
    for (let known = -1, added: Term[] = []; ; known = added.length) {
      const symbols = values.signature.symbolsOf([...all, ...added]);
      const axioms = this.axioms.filter(({ sorts }) => sorts.length > 0 && sorts.every((sort) => symbols.has(sort)));
      added = [...quorums.definitions(symbols), ...axioms.map(({ formula }) => formula)];
      if (added.length > known) continue;
      for (const axiom of [...axioms, ...this.axioms.filter(({ sorts }) => sorts.length === 0)]) this.used.add(axiom);
      return [...added, ...all];
    }
  }

  /** Whether the formulas can all be true. `mentioned` are terms that will be evaluated in the model. */
  check(formulas: readonly Term[], strategy: Strategy = 'models', mentioned: readonly Term[] = []): Answer {
    const script = this.system.values.signature.script(this.completed(formulas), mentioned);
    this.solver.reset();
    expectSilence(`(set-option :produce-unsat-cores false)${forProofs}${strategies[strategy]}${script}`, this.solver);
    return this.checkAgain();
  }

  /** Whether the axioms and facts that queries about these formulas assume can all be true. The formulas aren't asserted. */
  checkBackground(formulas: readonly Term[], strategy: Strategy): Answer {
    return this.check(this.completed(formulas).slice(0, -formulas.length), strategy, formulas);
  }

  /** Adds a formula to the last query if it then still has a model. */
  prefer(formula: Term): boolean {
    expectSilence(`(push)(assert ${formula})`, this.solver);
    if (this.checkAgain() === 'sat') return true;
    expectSilence('(pop)', this.solver);
    return false;
  }

  checkAgain(): Answer {
    this.count++;
    return answerTo('(check-sat)', this.solver, this.steps);
  }

  /** The value of a term in the model of the last check. */
  valueOf(term: Term): string {
    return this.solver.run(`(eval ${term} :completion true)`);
  }
}

/** Many related queries about a system of a few nodes. The solver keeps its declarations, and premises are switched on by name. */
export class Session {
  private readonly commands = new Set<string>();
  private readonly switches = new Map<Term, string>();
  private readonly declared = new WeakSet<readonly Term[]>();
  /** The goal of the last check, which is asserted in a scope of its own. */
  private goal: Term | null = null;

  constructor(
    private readonly system: TransitionSystem,
    private readonly solver: Solver,
    private readonly steps: number,
  ) {
    solver.reset();
    expectSilence(`(set-option :produce-unsat-cores true)${strategies.models}${forSmallSystems}`, solver);
    this.add([...system.premises.flatMap(({ axiom }) => axiom?.formula ?? []), '(>= n 1)'], []);
  }

  /** Prepares for reading these terms from models. */
  declare(terms: readonly Term[]): void {
    if (!this.declared.has(terms)) this.add([], terms);
    this.declared.add(terms);
  }

  private add(formulas: readonly Term[], mentioned: readonly Term[]): void {
    const script = this.system.values.signature
      .script(formulas, mentioned)
      .split('\n')
      .filter((command) => !this.commands.has(command));
    for (const command of script) this.commands.add(command);
    expectSilence(`${this.goal === null ? '' : '(pop)'}${script.join('')}`, this.solver);
    this.goal = null;
  }

  /** If the premises contradict the goal, says for each of them whether the solver used it. */
  check(goal: Term, premises: readonly Term[]): boolean[] | 'sat' | 'unknown' {
    const { signature } = this.system.values;
    const added = [...new Set(premises.filter((each) => !this.switches.has(each)))];
    for (const premise of added) this.switches.set(premise, signature.declareFunction(signature.fresh('on'), [], 'Bool'));
    if (added.length > 0 || goal !== this.goal)
      this.add(
        added.map((each) => `(=> ${this.switches.get(each)} ${each})`),
        [goal],
      );
    const names = premises.map((each) => this.switches.get(each) as string);
    if (this.goal === null) expectSilence(`(push)(assert ${goal})`, this.solver);
    this.goal = goal;
    const answer = answerTo(`(check-sat-assuming (${names.join(' ')}))`, this.solver, this.steps);
    if (answer !== 'unsat') return answer;
    const core = new Set(tokensOf(this.solver.run('(get-unsat-core)')));
    return names.map((name) => core.has(name));
  }

  /** The values of declared terms in the model of the last check. Null if the solver can't evaluate them. */
  valuesOf(terms: readonly Term[]): Map<Term, string> | null {
    const output = this.solver.run(terms.map((term) => `(eval ${term} :completion true)`).join(''));
    // Only a term with a quantifier takes several lines, which are indented.
    const values = output.split(/\n(?! )/);
    return output.includes('(error') || values.length !== terms.length
      ? null
      : new Map(terms.map((term, at) => [term, values[at] as string]));
  }
}

function answerTo(command: string, solver: Solver, steps: number): Answer {
  const answer = solver.run(`(set-option :rlimit ${steps})${command}(set-option :rlimit 0)`);
  if (answer === 'sat' || answer === 'unsat') return answer;
  if (answer === 'unknown' || /resource limit|canceled|out of memory/.test(answer)) return 'unknown';
  throw new Error(`Z3 answered ${answer.slice(0, 300)}`);
}

/** A command that Z3 rejects would be missing from the query, so no answer to that query can be used. */
function expectSilence(commands: string, solver: Solver): void {
  const output = solver.run(commands);
  if (output !== '') throw new Error(`Z3 rejected a query: ${output.slice(0, 300)}`);
}
