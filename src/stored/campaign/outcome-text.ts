import type { ExpectationGap, RunError, RunMetrics, RunResult, Violation } from '../../execution/simulator/result.ts';
import type { SeedOutcome } from '../../execution/simulator/scenario-setup.ts';
import type { RunFigures } from '../../execution/simulator/verdicts/figures.ts';
import { kindText, numbersOf } from '../../execution/simulator/verdicts/judged-seed.ts';
import type { MeasuredOutage } from '../../findings/explanation/measured-outage.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import { spanKey } from '../../language/model/span-key.ts';
import type { RunningCode } from '../running-code.ts';

/**
 * The serialized outcome of a seed, as workers send it and campaign files store it. All verdicts are computed from this
 * form, so it doesn't matter where a seed ran. Spans are stored as their indices in the code, because edited comments
 * may move them.
 */
export interface EncodedOutcome {
  readonly seed: number;
  readonly digest: string;
  /** `SeedKind.text`, with numbers for places. */
  readonly kind: string;
  /** `JudgedSeed.numbers` */
  readonly numbers: ArrayLike<number>;
  /** The remaining details as JSON. They are only parsed for the few seeds that a report mentions. */
  readonly rest: string;
}

interface Kind {
  readonly error: (Pick<RunError, 'kind' | 'deployment' | 'fault' | 'missing'> & { readonly span: number }) | null;
  readonly violations: readonly (Pick<Violation, 'property' | 'deployment' | 'kind'> & { readonly span: number })[];
  readonly held: readonly boolean[];
  readonly gaps?: readonly (ExpectationGap | null)[];
  readonly undecided: readonly boolean[];
  readonly open: SeedOutcome['open'];
  readonly unexercised: SeedOutcome['unexercised'];
  readonly unmet: readonly number[];
  readonly idle?: readonly number[];
  readonly relays?: readonly number[];
  readonly isPartial?: true;
}

interface Rest {
  /** Message, node and time. */
  readonly error: readonly [string, string, number] | null;
  /** Time, detail and event of each. */
  readonly violations: readonly (readonly [number, string, number])[];
  /** Detail of each, and the moment to look at where there is one. */
  readonly expectations: readonly (readonly [string, number?])[];
  readonly outages?: readonly (MeasuredOutage | null)[];
  readonly metrics: RunMetrics;
  readonly handlerSteps?: RunResult['handlerSteps'];
  readonly invariantSteps?: RunResult['invariantSteps'];
  readonly early: SeedOutcome['early'];
  readonly stuck?: SeedOutcome['stuck'];
  readonly busiest?: SeedOutcome['busiest'];
  readonly strain?: SeedOutcome['strain'];
  readonly due?: SeedOutcome['due'];
  /** One for each figure, whose values are the last numbers. Missing up to 0.8. */
  readonly doubts?: RunFigures['doubts'] | undefined;
}

export function encodeOutcome(scenario: Scenario, outcome: SeedOutcome, code: RunningCode): EncodedOutcome {
  const { seed, digest, error, violations, expectations, metrics, handlerSteps, invariantSteps } = outcome.result;
  const rest: Rest = {
    error: error && [error.message, error.node, error.time],
    violations: violations.map(({ time, detail, event }) => [time, detail, event]),
    expectations: expectations.map(({ detail, at }) => (at === undefined ? [detail] : [detail, at])),
    ...(expectations.some(({ outage }) => outage) && { outages: expectations.map(({ outage }) => outage ?? null) }),
    metrics,
    handlerSteps,
    invariantSteps,
    early: outcome.early,
    stuck: outcome.stuck,
    busiest: outcome.busiest,
    strain: outcome.strain,
    due: outcome.due,
    doubts: outcome.figures?.doubts,
  };
  const kind = kindText(scenario, outcome, (span) => code.numberOf(span));
  return { seed, digest, kind, numbers: numbersOf(outcome), rest: JSON.stringify(rest) };
}

/** The inverse of `encodeOutcome`. `code` must have the same meaning as the code that ran, but may have different spans. */
export function decodeOutcome({ seed, digest, kind, numbers, rest }: EncodedOutcome, code: RunningCode): SeedOutcome {
  const { error, violations, held, gaps, undecided, open, unexercised, unmet, idle, relays, isPartial } = JSON.parse(kind) as Kind;
  const details = JSON.parse(rest) as Rest;
  const [end = 0, steps = 0, delivered = 0, ...others] = Array.from(numbers);
  const result: RunResult = {
    ...{ seed, digest, end, steps, handlerSteps: details.handlerSteps, invariantSteps: details.invariantSteps, delivered },
    error: error && errorOf(error, details.error ?? ['', '', 0], code),
    violations: violations.map(({ property, deployment, kind, span }, at) => {
      const [time = 0, detail = '', event = -1] = details.violations[at] ?? [];
      return { property, deployment, kind, span: code.placeOf(span), time, detail, event };
    }),
    expectations: held.map((held, index) => {
      const measured = others[index] as number;
      const [detail, at] = details.expectations[index] ?? [''];
      const gap = gaps?.[index] ?? releasedGap(detail);
      const outage = details.outages?.[index];
      return {
        held,
        measured: Number.isNaN(measured) ? null : measured,
        detail,
        ...(at === undefined ? {} : { at }),
        ...(gap && { gap }),
        ...(outage && { outage }),
      };
    }),
    metrics: details.metrics,
    trace: null,
    ...(isPartial && { isPartial }),
  };
  const { doubts } = details;
  const figuresFrom = others.length - (doubts?.length ?? 0);
  const spread = others.slice(held.length, figuresFrom);
  const figures = doubts && { values: others.slice(figuresFrom), doubts };
  const keyOf = (place: number): string => spanKey(code.placeOf(place));
  const { early, stuck, busiest, strain, due } = details;
  const places = { unmet: unmet.map(keyOf), idle: idle?.map(keyOf) };
  return { result, open, stuck, unexercised, early, ...places, relays, undecided, spread, figures, busiest, strain, due };
}

/** Campaigns of 0.3 stored a gap only in these words. They belong to that format, and don't follow today's wording. */
function releasedGap(stored: string): ExpectationGap | undefined {
  if (stored.startsWith('was never true, and its condition ended in an error')) return 'condition-error';
  return stored.endsWith('no call changed the state of the specification') ? 'no-update' : undefined;
}

function errorOf(
  { kind, span, deployment, fault, missing }: NonNullable<Kind['error']>,
  [message, node, time]: NonNullable<Rest['error']>,
  code: RunningCode,
): RunError {
  return { message, span: code.placeOf(span), node, time, kind, deployment, ...(fault && { fault }), ...(missing && { missing }) };
}
