import { NumberList } from '../../../base/number-list.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { ListedRun, ScenarioResult } from '../result.ts';
import type { SeedOutcome } from '../scenario-setup.ts';
import { chooseWorse, countFailedCalls } from '../summary/failed-calls.ts';
import { growsWorse } from './expectations.ts';
import { FigureTally } from './figure-tally.ts';
import { listFigures } from './figures.ts';
import { type JudgedSeed, metricsOverRuns, numbersBefore } from './judged-seed.ts';
import { chooseHigherStrain } from './strain.ts';

/** An outcome with the number of equivalent seeds that it represents. That is 0 for an outcome that is only kept as the worst case. */
export interface TalliedOutcome extends SeedOutcome {
  readonly seeds: number;
}

/** All that the verdicts need to know of any number of seeds. */
export interface Tallied {
  /** Sorted by seed. For each class of equivalent seeds, this has the first, and the worst for each expectation. */
  readonly outcomes: readonly TalliedOutcome[];
  /** For each expectation, the values of each of its metrics over runs; empty where it has none. */
  readonly spreads: readonly (readonly Float64Array[])[];
  readonly figures: readonly FigureTally[];
  readonly seeds: ScenarioResult['seeds'];
  readonly runs: ScenarioResult['runs'];
  readonly failedCalls: ScenarioResult['failedCalls'];
  readonly strain: ScenarioResult['strain'];
}

interface SeedClass {
  readonly first: SeedOutcome;
  seeds: number;
  /** The worst outcome for each expectation. Among equally bad ones, the first is kept. */
  readonly worst: { badness: number; outcome: SeedOutcome }[];
}

/** The number of failing runs to list if the list is limited. */
const failingListed = 100;
/** Beyond this many seeds, only the calls of the representatives are counted, because decoding an outcome is slow. */
const maxDecoded: number = 1_000;

/**
 * Folds the outcomes of all seeds, in order, into counts per equivalence class and a few representatives. Memory
 * therefore barely depends on the number of seeds.
 */
export function tally(scenario: Scenario, judged: Iterable<JudgedSeed>, last: number, runsListed: number): Tallied {
  const overRuns = metricsOverRuns(scenario);
  const signs = scenario.expectations.map(({ expect }) => (expect.kind === 'metric' && growsWorse(expect.condition) ? 1 : -1));
  const spreadsFrom = numbersBefore + signs.length;
  const spreads = overRuns.map(() => new NumberList());
  const figuresFrom = spreadsFrom + spreads.length;
  const figures = listFigures(scenario).map((figure, at) => new FigureTally(figure, at));
  const kinds = new Map<string, SeedClass>();
  const runs: ListedRun[] = [];
  const seeds = { count: 0, first: 0, last: 0, failing: 0 };
  let failedCalls: Tallied['failedCalls'];
  let strain: Tallied['strain'];
  for (const each of judged) {
    const { seed, kind, numbers } = each;
    if (seed > last) break;
    if (seeds.count === 0) seeds.first = seed;
    seeds.count += 1;
    seeds.last = seed;
    if (kind.fails) seeds.failing += 1;
    if (seeds.count <= maxDecoded) {
      const outcome = each.outcome();
      failedCalls = chooseWorse(failedCalls, countFailedCalls(outcome.result));
      strain = chooseHigherStrain(strain, outcome.strain);
    }
    if (runs.length < runsListed || (kind.fails && seeds.failing <= failingListed)) runs.push(listRun(each, figuresFrom));
    for (let at = figuresFrom; at < numbers.length; at += 1) figures[at - figuresFrom]?.add(numbers[at] as number, each);
    let seedClass = kinds.get(kind.text);
    if (!seedClass) {
      const outcome = each.outcome();
      seedClass = { first: outcome, seeds: 0, worst: signs.map(() => ({ badness: Number.NEGATIVE_INFINITY, outcome })) };
      kinds.set(kind.text, seedClass);
    }
    seedClass.seeds += 1;
    for (let at = 0; at < signs.length; at += 1) {
      const measured = numbers[numbersBefore + at] as number;
      const badness = Number.isNaN(measured) ? Number.POSITIVE_INFINITY : (signs[at] as number) * measured;
      const worst = seedClass.worst[at] as SeedClass['worst'][number];
      if (badness <= worst.badness) continue;
      worst.badness = badness;
      if (worst.outcome.result.seed !== seed) worst.outcome = each.outcome();
    }
    if (!kind.isError) {
      for (let at = 0; at < spreads.length; at += 1) {
        const value = numbers[spreadsFrom + at] as number;
        if (!Number.isNaN(value)) spreads[at]?.add(value);
      }
    }
    if (kind.limit) break;
  }
  const outcomes = [...kinds.values()].flatMap(representativesOf).sort((a, b) => a.result.seed - b.result.seed);
  return {
    outcomes,
    failedCalls: outcomes.map(({ result }) => countFailedCalls(result)).reduce(chooseWorse, failedCalls),
    strain: outcomes.map((each) => each.strain).reduce(chooseHigherStrain, strain),
    spreads: scenario.expectations.map((_, at) => spreads.flatMap(({ values }, of) => (overRuns[of]?.expectation === at ? [values] : []))),
    figures,
    seeds,
    runs,
  };
}

function listRun({ seed, digest, kind, numbers }: JudgedSeed, figuresFrom: number): ListedRun {
  const figures = Array.from(numbers).slice(figuresFrom);
  const [end, delivered] = [numbers[0] as number, numbers[2] as number];
  return { seed, digest, delivered, end, fails: kind.fails, ...(kind.isOpen && { isOpen: true }), ...(figures.length > 0 && { figures }) };
}

function representativesOf({ first, seeds, worst }: SeedClass): TalliedOutcome[] {
  const others = new Map(worst.map(({ outcome }) => [outcome.result.seed, outcome]));
  others.delete(first.result.seed);
  return [{ ...first, seeds }, ...[...others.values()].map((outcome) => ({ ...outcome, seeds: 0 }))];
}

/** The number of seeds that these outcomes represent. */
export function seedsOf(outcomes: readonly TalliedOutcome[]): number {
  return outcomes.reduce((sum, { seeds }) => sum + seeds, 0);
}
