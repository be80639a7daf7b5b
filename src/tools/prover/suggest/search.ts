import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Claim } from '../../../language/model/lemmas.ts';
import type { Step } from '../transition-system.ts';
import { type Clause, type Clauses, isFalseIn } from './clauses.ts';
import type { Sample } from './samples.ts';
import type { SmallInstance } from './small-instance.ts';
import type { Parse } from './statics.ts';

/*
 * Finds lemmas from counterexamples to induction. Each counterexample is excluded by the shortest clauses that hold in all
 * known states. A clause has to be proved only once the proof of a goal uses it. If no clause excludes a counterexample, the
 * state after its step becomes a known state, which refutes the clause that failed and makes room for weaker ones.
 */

interface Candidate {
  readonly clauses: Clauses;
  readonly clause: Clause;
}

const maxLength = 4;
/** Limits on the counterexamples for one step of a candidate, and on the queries of a whole search. */
const [maxPerStep, maxQueries] = [12, 800];

export class LemmaSearch {
  /** The number of clauses that have been candidates. */
  guesses = 0;
  private queries = 0;
  private readonly candidates = new Map<Claim, Candidate>();
  /** For each claim and step, the claims that its induction uses in the current instance. */
  private supports = new Map<Claim, Map<Step, readonly Claim[]>>();
  /** The lemmas that earlier instances needed. */
  private kept: readonly Claim[] = [];

  constructor(
    private readonly goals: readonly Claim[],
    private readonly spaces: readonly Clauses[],
    private readonly parse: Parse,
    private readonly onProgress: (text: string) => void,
  ) {}

  /** The candidates that some induction has used, and that haven't failed. */
  get useful(): Claim[] {
    return [...this.supports.keys()].filter((claim) => this.candidates.has(claim));
  }

  /** Lemmas that make the goals inductive in this instance, or null. Only the largest instance drops lemmas of earlier ones. */
  run(instance: SmallInstance, isLargest: boolean): readonly Claim[] | null {
    this.supports = new Map();
    while (this.queries < maxQueries) {
      const needed = this.needed();
      const open = needed.flatMap((claim) =>
        instance.stepsOf(claim).flatMap((step) => (this.supportOf(claim, step) ? [] : { claim, step })),
      );
      const [next] = open;
      if (!next) {
        if (isLargest) this.kept = [];
        this.kept = this.pruned(instance).filter((claim) => this.candidates.has(claim));
        return this.kept;
      }
      this.onProgress(`${needed.length - this.goals.length} of ${this.guesses} candidates in use, ${open.length} steps to check`);
      if (this.support(next.claim, next.step, needed, instance)) continue;
      if (this.goals.includes(next.claim)) return null;
      this.candidates.delete(next.claim);
    }
    return null;
  }

  private supportOf(claim: Claim, step: Step): readonly Claim[] | undefined {
    const used = this.supports.get(claim)?.get(step);
    return used?.every((each) => this.candidates.has(each) || this.goals.includes(each)) ? used : undefined;
  }

  /** The goals, and the candidates that they rest on. */
  private needed(): Claim[] {
    const needed = new Set([...this.goals, ...this.kept.filter((claim) => this.candidates.has(claim))]);
    for (const claim of needed)
      for (const step of this.supports.get(claim)?.keys() ?? []) for (const used of this.supportOf(claim, step) ?? []) needed.add(used);
    return [...needed];
  }

  /** Looks for candidates with which a step preserves a claim. */
  private support(claim: Claim, step: Step, needed: readonly Claim[], instance: SmallInstance): boolean {
    const check = (more: readonly Claim[]): ReturnType<SmallInstance['check']> => {
      this.queries++;
      return instance.check(claim, step, [...needed, ...more]);
    };
    const isNew = (each: Claim): boolean => !needed.includes(each);
    let found = check([]);
    for (let round = 0; !found; round++) {
      if (this.queries >= maxQueries || (round > maxPerStep && this.candidates.has(claim))) return false;
      found = check([...this.candidates.keys()].filter(isNew));
      if (!found && !this.learn(step, instance)) return false;
    }
    // Each new candidate has to be proved in turn, so as many as possible are dropped.
    let used = found;
    const dropFrom = (spare: readonly Claim[]): void => {
      const others = used.filter((each) => isNew(each) && !spare.includes(each));
      if (!spare.some((each) => used.includes(each))) return;
      const fewer = others.length > 0 ? check(others) : null;
      used = fewer ?? used;
      if (fewer || spare.length === 1) return;
      dropFrom(spare.slice(0, spare.length >> 1));
      dropFrom(spare.slice(spare.length >> 1));
    };
    dropFrom(this.longestFirst(used.filter(isNew)));
    getOrInsert(this.supports, claim, () => new Map()).set(step, used);
    return true;
  }

  /** Learns from the solver's counterexample. Returns whether new candidates exclude it. */
  private learn(step: Step, instance: SmallInstance): boolean {
    const before = step.kind === 'initial' ? null : instance.sample();
    if (before && this.exclude(before)) return true;
    const after = instance.sample(step);
    if (after) this.admit(after);
    return false;
  }

  private exclude(sample: Sample): boolean {
    const rows = this.spaces.flatMap((clauses) => clauses.rowsOf(sample).map((row) => ({ clauses, row })));
    for (let length = 1; length <= maxLength; length++) {
      const found: Candidate[] = [];
      for (const { clauses, row } of rows) {
        // The other templates would repeat a clause of the first, which is about any member.
        if (found[0]?.clauses === this.spaces[0] && clauses !== this.spaces[0]) break;
        const isExcluded = found.some((each) => each.clauses === clauses && isFalseIn(each.clause, row));
        const clause = isExcluded ? null : clauses.excluding(row, length);
        if (clause) found.push({ clauses, clause });
      }
      if (found.length === 0) continue;
      const claims = this.parse(found.map(({ clauses, clause }) => clauses.textOf(clause)));
      for (const [at, candidate] of found.entries()) {
        const claim = claims[at];
        if (claim) this.candidates.set(claim, candidate);
        // No clause is proposed twice.
        candidate.clauses.reject(candidate.clause);
      }
      this.guesses += found.length;
      return true;
    }
    return false;
  }

  /** Drops all clauses that are false in a state. */
  private admit(sample: Sample): void {
    const rows = new Map(this.spaces.map((clauses) => [clauses, clauses.rowsOf(sample)]));
    for (const [clauses, own] of rows) clauses.admit(own);
    for (const [claim, { clauses, clause }] of this.candidates)
      if (rows.get(clauses)?.some((row) => isFalseIn(clause, row))) this.candidates.delete(claim);
  }

  private longestFirst(claims: readonly Claim[]): Claim[] {
    return claims.toSorted((a, b) => b.text.length - a.text.length);
  }

  /** Removes each lemma without which the others are still inductive. */
  private pruned(instance: SmallInstance): readonly Claim[] {
    for (const spare of this.longestFirst(this.needed().filter((claim) => this.candidates.has(claim) && !this.kept.includes(claim)))) {
      const others = this.needed().filter((claim) => claim !== spare);
      const replace = (claim: Claim, step: Step): boolean => {
        if (!this.supportOf(claim, step)?.includes(spare)) return true;
        const used = instance.check(claim, step, others);
        if (used) this.supports.get(claim)?.set(step, used);
        return used !== null;
      };
      others.every((claim) => instance.stepsOf(claim).every((step) => replace(claim, step)));
    }
    return this.needed();
  }
}
