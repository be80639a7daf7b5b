import { counted, listed } from '../../base/units.ts';
import { atomicWriteAssumption, usesSync } from '../../language/model/disk-writes.ts';
import type { Claim, LemmasCode } from '../../language/model/lemmas.ts';
import { findCounterexample } from './counterexample.ts';
import { not, type Term, TRUE } from './formula.ts';
import { Untranslatable } from './frame.ts';
import { type CoveredFaults, defaultSteps, type Failure, type ProofResult } from './result.ts';
import { maxNodes, Sizes } from './sizes.ts';
import { Queries, type Solver, type Strategy } from './solver.ts';
import { testByRuns } from './test-runs.ts';
import { canChange, type Stated, type Step, TransitionSystem } from './transition-system.ts';

export interface ProveOptions {
  readonly steps?: number;
  /** Stops after this many claims have failed, because later failures often have the same cause. */
  readonly maxFailures?: number;
  /** False skips the search for counterexamples, so that every failure is `undecided`. */
  readonly explains?: boolean;
  /** False skips the guards against a wrong translation, so that tests can judge the translation alone. */
  readonly isGuarded?: boolean;
  readonly onProgress?: (text: string) => void;
}

/** One thing to show: that a claim holds after a step, or, without a step, that it follows from other claims. */
export interface Obligation {
  readonly claim: Claim;
  readonly step: Step | null;
  readonly goal: Term;
}

/** The obligations of some claims, and the queries that discharge them. */
export class Induction {
  readonly obligations: readonly Obligation[];
  readonly queries: Queries;
  private readonly before: ReadonlyMap<Claim, Stated>;

  constructor(
    readonly system: TransitionSystem,
    claims: readonly Claim[],
    solver: Solver,
    steps: number,
  ) {
    this.before = new Map(claims.map((claim) => [claim, system.state(claim, system.before)]));
    this.obligations = [...this.before].flatMap(([claim, stated]): Obligation[] => {
      if (claim.from) return [{ claim, step: null, goal: stated.formula }];
      const relevant = system.steps.filter((step) => canChange(step, stated));
      return relevant.map((step) => ({ claim, step, goal: system.state(claim, step.after).formula }));
    });
    this.queries = new Queries(system, solver, steps);
    this.queries.addCounting();
  }

  formulaOf(claim: Claim): Term {
    return this.before.get(claim)?.formula ?? TRUE;
  }

  /** Whether the obligation follows if the claims in `assumed` hold before the step. */
  private holds({ step, goal }: Obligation, assumed: readonly Claim[], strategy: Strategy): boolean {
    const premises = step?.kind === 'initial' ? [] : assumed.map((claim) => this.formulaOf(claim));
    return goal === TRUE || this.queries.check([...premises, step?.guard ?? TRUE, not(goal)], strategy) === 'unsat';
  }

  /** Whether the solver can refute what the queries assume. The claims needn't be part of that, because they hold initially. */
  isContradictory(): boolean {
    const formulas = this.obligations.flatMap(({ claim, step, goal }) => [this.formulaOf(claim), step?.guard ?? TRUE, goal]);
    // The solver often finds no model of the axioms for quorums, and would use up any limit.
    const queries = this.queries.limitedTo(0.1);
    const answer = queries.checkBackground(formulas, 'models');
    return (answer === 'unknown' ? queries.checkBackground(formulas, 'matching') : answer) === 'unsat';
  }

  /** Premises that aren't needed distract the solver, so it gets few at first. */
  discharge(obligation: Obligation): boolean {
    const { claim, step } = obligation;
    const all = [...this.before.keys()];
    const named = all.filter(({ name }) => (claim.from ?? claim.using)?.includes(name));
    if (step?.kind === 'initial') return this.holds(obligation, [], 'models');
    const inductive = all.filter(({ from }) => !from);
    const isPlain = (each: Claim): boolean => !this.formulaOf(each).includes('met!');
    const first = claim.from ? named : claim.using ? [claim, ...named] : inductive.filter((each) => each === claim || isPlain(each));
    const attempts = claim.from || first.length === all.length ? [first] : [first, all];
    return attempts.some((assumed) => this.holds(obligation, assumed, 'matching') || this.holds(obligation, assumed, 'models'));
  }
}

/** Proves that the claims of a block hold in every reachable state, for any number of nodes. The block must have no errors. */
export function prove(lemmas: LemmasCode, solver: Solver, options: ProveOptions = {}): ProofResult {
  const { name, nameSpan: span, protocol, claims } = lemmas;
  const { steps = defaultSteps, maxFailures = 3, explains = true, isGuarded = true } = options;
  const namesOf = (kind: Claim['kind']): string[] => claims.filter((claim) => claim.kind === kind).map((claim) => claim.name);
  const subject = { name, protocol: protocol.name, span, invariants: namesOf('invariant'), lemmas: namesOf('lemma') };
  try {
    if (claims.length === 0) throw new Untranslatable('there is nothing to prove; add a `proof` line that names an invariant', span);
    const system = new TransitionSystem(lemmas);
    const induction = new Induction(system, claims, solver, steps);
    const { queries, obligations } = induction;
    const sizes = new Sizes(system, solver, steps);
    if (!sizes.allow())
      throw new Untranslatable('the requirements and assumptions contradict each other at every size, so any proof would be vacuous', span);
    const failures: Failure[] = [];
    for (const [at, obligation] of obligations.entries()) {
      const { claim, step } = obligation;
      if (failures.length >= maxFailures || failures.some((each) => each.claim === claim.name)) continue;
      options.onProgress?.(`${name}: ${claim.name} (${at + 1} of ${obligations.length})`);
      if (induction.discharge(obligation)) continue;
      const counterexample = explains
        ? findCounterexample(lemmas, claim, step && system.steps.indexOf(step), sizes.worthSearching(), solver, steps)
        : null;
      failures.push({
        claim: claim.name,
        claimSpan: claim.nameSpan,
        step: step?.name ?? null,
        span: step?.span ?? claim.nameSpan,
        counterexample,
      });
    }
    const tested = isGuarded && failures.length === 0 ? testByRuns(lemmas, system) : 'passed';
    if (typeof tested === 'object') failures.push(tested);
    if (isGuarded && failures.length === 0 && induction.isContradictory())
      throw new Untranslatable(
        'the premises and the formulas for this protocol contradict each other, so any proof would be vacuous',
        span,
      );
    const faults: CoveredFaults = {
      byzantine: !queries.implies('(<= byzantine 0)'),
      lostDisks: !queries.implies('(<= wiped 0)'),
      unsyncedWrites: !usesSync(protocol),
      ...(!system.hasDuplicates && { excludesDuplicates: true }),
    };
    const used = (isAssumed: boolean): string[] => [
      ...new Set(
        system.premises
          .filter((each) => each.axiom && queries.used.has(each.axiom) && each.isAssumed === isAssumed)
          .map(({ text }) => text),
      ),
    ];
    const notCovered = gapsOf(lemmas, faults);
    if (tested === 'untested') notCovered.push("a cross-check with real runs, because dsys couldn't set up a small deployment on its own");
    let sizeWarning: string | undefined;
    if (failures.length === 0) {
      const isAtMost = (size: number): boolean => !sizes.allow(`(> n ${size})`);
      if (!hasSmallDeployment(lemmas, sizes, solver, steps)) {
        sizeWarning = `dsys found no deployment with up to ${maxNodes} nodes that meets the requirements`;
        notCovered.push(`whether the proof is vacuous: ${sizeWarning}`);
      } else if (isAtMost(100)) {
        let most = 1;
        while (!isAtMost(most)) most++;
        sizeWarning = `the premises allow at most ${counted(most, 'member')}`;
        notCovered.push(`larger deployments: ${sizeWarning}`);
      }
    }
    const verdict =
      failures.length === 0 ? 'proved' : failures.some(({ counterexample, run }) => counterexample ?? run) ? 'failed' : 'undecided';
    return {
      ...subject,
      verdict,
      requirements: used(false),
      assumptions: used(true),
      ...(sizeWarning && { sizeWarning }),
      faults,
      notCovered,
      failures,
      refusal: null,
      queries: queries.count,
    };
  } catch (error) {
    if (!(error instanceof Untranslatable)) throw error;
    const faults = { byzantine: false, lostDisks: false, unsyncedWrites: false };
    const refusal = { message: error.message, span: error.span };
    return { ...subject, verdict: 'refused', requirements: [], assumptions: [], faults, notCovered: [], failures: [], refusal, queries: 0 };
  }
}

/** The proof's logic can't count, so it may overlook that no deployment meets the premises. */
function hasSmallDeployment(lemmas: LemmasCode, sizes: Sizes, solver: Solver, steps: number): boolean {
  try {
    for (let nodes = 1; nodes <= maxNodes; nodes++) {
      if (!sizes.allow(`(<= n ${nodes})`)) continue;
      if (new Queries(new TransitionSystem(lemmas, nodes), solver, steps).check(['(>= n 1)']) === 'sat') return true;
    }
  } catch (error) {
    if (!(error instanceof Untranslatable)) throw error;
  }
  return false;
}

function gapsOf({ protocol, claims }: LemmasCode, faults: CoveredFaults): string[] {
  const others = protocol.invariants.map(({ name }) => name).filter((name) => !claims.some((claim) => claim.name === name));
  return [
    ...(others.length > 0 ? [`the invariant${others.length > 1 ? 's' : ''} ${listed(others)}`] : []),
    faults.byzantine ? 'Byzantine members that become honest again' : 'Byzantine members',
    'Byzantine nodes that alter the messages that they relay',
    ...(faults.excludesDuplicates ? ['duplicated messages'] : []),
    ...(faults.lostDisks ? [] : ['lost disks']),
    ...(faults.unsyncedWrites ? [] : ['crashes that lose the writes since the last `sync`']),
    ...atomicWriteAssumption(protocol).map((text) => `a crash in a handler: dsys assumes that ${text}`),
    'liveness, answers to clients, and errors in handlers, such as an integer overflow',
  ];
}
