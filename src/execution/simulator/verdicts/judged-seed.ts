import type { Span } from '../../../base/source.ts';
import type { Metric } from '../../../language/model/metric.ts';
import { asksForOneRun, type Scenario } from '../../../language/model/scenario.ts';
import { spanOfKey } from '../../../language/model/span-key.ts';
import type { SeedOutcome } from '../scenario-setup.ts';
import { metricsOf, spansRuns } from './expectations.ts';
import { isExpected } from './expected-violations.ts';
import { type RunSample, valueIn } from './metrics.ts';

/** The equivalence class of a seed's outcome: everything that the verdicts count, without the measured numbers. */
export interface SeedKind {
  /** A key that identifies the class. */
  readonly text: string;
  /** Whether such a seed alone makes the scenario fail. */
  readonly fails: boolean;
  /** Whether the run reached a limit, in which case later seeds are ignored. */
  readonly limit: boolean;
  readonly isError: boolean;
  /** Whether the run leaves an expectation undecided. */
  readonly isOpen: boolean;
  /** Whether stuck requests leave a `leads_to` open. */
  readonly isStuck: boolean;
}

/** The compact view of a seed that the verdicts use. Only the few seeds that a report mentions are fully decoded. */
export interface JudgedSeed {
  readonly seed: number;
  readonly digest: string;
  readonly kind: SeedKind;
  /** The end, steps and deliveries, then each expectation's value, then each metric over runs, then each figure. NaN means that nothing was measured. */
  readonly numbers: ArrayLike<number>;
  outcome(): SeedOutcome;
}

/** The index in `numbers` of the first value that depends on the scenario. */
export const numbersBefore = 3;

export function judgedSeed(scenario: Scenario, outcome: SeedOutcome): JudgedSeed {
  const { seed, digest } = outcome.result;
  const text = kindText(scenario, outcome, ({ uri, start }) => `${uri} ${start}`);
  return { seed, digest, kind: seedKind(text), numbers: numbersOf(outcome), outcome: () => outcome };
}

/** The key of an outcome's class. `placeOf` encodes spans. */
export function kindText(scenario: Scenario, outcome: SeedOutcome, placeOf: (span: Span) => string | number): string {
  const { result, open, unexercised, unmet, undecided } = outcome;
  const { error, violations, expectations } = result;
  return JSON.stringify({
    fails: failsAlone(scenario, outcome),
    error: error && {
      kind: error.kind,
      span: placeOf(error.span),
      deployment: error.deployment,
      fault: error.fault,
      missing: error.missing,
    },
    violations: violations.map(({ property, deployment, kind, span }) => ({ property, deployment, kind, span: placeOf(span) })),
    held: expectations.map(({ held }) => held),
    gaps: expectations.some(({ gap }) => gap) ? expectations.map(({ gap }) => gap) : undefined,
    undecided,
    open,
    stuck: outcome.stuck?.map(({ deployment, property }) => `${deployment} ${property}`),
    unexercised,
    early: outcome.early?.map(({ deployment, property }) => `${deployment} ${property}`).sort(),
    unmet: unmet.map((key) => placeOf(spanOfKey(key))),
    idle: outcome.idle?.map((key) => placeOf(spanOfKey(key))),
    relays: outcome.relays,
    isPartial: result.isPartial,
  });
}

export function seedKind(text: string): SeedKind {
  const {
    fails,
    error,
    stuck,
    undecided = [],
  } = JSON.parse(text) as {
    readonly fails: boolean;
    readonly stuck?: unknown;
    readonly undecided?: readonly boolean[];
    readonly error: { readonly kind: string } | null;
  };
  return {
    text,
    fails,
    limit: error?.kind === 'limit',
    isError: error !== null,
    isOpen: undecided.includes(true),
    isStuck: stuck !== undefined,
  };
}

export function numbersOf({ result, spread, figures }: SeedOutcome): number[] {
  const { end, steps, delivered, expectations } = result;
  return [end, steps, delivered, ...expectations.map(({ measured }) => measured ?? Number.NaN), ...spread, ...(figures?.values ?? [])];
}

/** Whether this seed alone makes the scenario fail. */
export function failsAlone(scenario: Scenario, { result, undecided }: SeedOutcome): boolean {
  if (result.error !== null) return true;
  if (result.violations.some(({ property, deployment }) => !isExpected(scenario, property, deployment))) return true;
  return scenario.expectations.some((expectation, at) => {
    const { expect } = expectation;
    if (asksForOneRun(expectation)) return false;
    if (expect.kind === 'metric' && (spansRuns(expect.condition) || undecided[at])) return false;
    return result.expectations[at]?.held === false || undecided[at] === true;
  });
}

/** Whether a limit ended the run. Later seeds are then ignored. */
export function reachedLimit({ result }: SeedOutcome): boolean {
  return result.error?.kind === 'limit';
}

/** The metrics that are aggregated over all runs, each with the index of its expectation. */
export function metricsOverRuns({ expectations }: Scenario): { readonly expectation: number; readonly metric: Metric }[] {
  return expectations.flatMap(({ expect }, expectation) =>
    expect.kind === 'metric' && spansRuns(expect.condition) ? metricsOf(expect.condition).map((metric) => ({ expectation, metric })) : [],
  );
}

/** One run's value of each such metric, or NaN if there was nothing to measure. */
export function spreadOf(scenario: Scenario, sample: RunSample): number[] {
  return metricsOverRuns(scenario).map(({ metric }) => valueIn(metric, sample) ?? Number.NaN);
}
