import type { Span } from '../../base/source.ts';
import type { Violation } from '../../execution/simulator/result.ts';
import type { SeedOutcome } from '../../execution/simulator/scenario-setup.ts';
import { listAskedMetrics } from '../../execution/simulator/verdicts/asked-metrics.ts';
import { spreadOf } from '../../execution/simulator/verdicts/judged-seed.ts';
import {
  type Estimate,
  type EventSample,
  estimateKey,
  type OperationSample,
  type RunSample,
  sampleKey,
} from '../../execution/simulator/verdicts/metrics.ts';
import { statistic } from '../../execution/simulator/verdicts/statistic.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { RunningCode } from '../running-code.ts';
import type { EncodedOutcome } from './outcome-text.ts';

/** A seed from a campaign file of version 1 or 2. Its outcome is kept as it was written, and decoded only on demand. */
export interface OldSeed {
  readonly seed: number;
  readonly fails: boolean;
  readonly limit: boolean;
  /** The complete outcome as JSON. */
  readonly outcome: string;
}

/** The prefix that marks the kind of an old outcome. The format version follows it. */
const mark = '{"version":';

export function encodeOld(version: 1 | 2, { seed, fails, limit, outcome }: OldSeed): EncodedOutcome {
  const digest = /"digest":"([0-9a-f]{16})"/.exec(outcome)?.[1] ?? '0'.repeat(16);
  const kind = `${mark}${version},"fails":${fails},"error":${limit ? '{"kind":"limit"}' : 'null'}}`;
  return { seed, digest, kind, numbers: [], rest: outcome };
}

export function isOld(kind: string): boolean {
  return kind.startsWith(mark);
}

/** Decodes old outcomes, using the code that produced them. */
export class OldOutcomes {
  private readonly files: readonly string[];

  constructor(
    private readonly code: SystemCode,
    private readonly running: RunningCode,
  ) {
    this.files = filesOf(code);
  }

  decode({ kind, rest }: EncodedOutcome, scenario: Scenario): SeedOutcome {
    const isFirst = kind.startsWith(`${mark}1`);
    const { sample, ...outcome } = JSON.parse(rest, (_, value: unknown) => this.revive(isFirst ? this.upgrade(value) : value)) as Omit<
      SeedOutcome,
      'spread'
    > & { readonly sample: EncodedSample | null };
    return { ...outcome, spread: sample ? spreadOf(scenario, decodeSample(sample, scenario)) : [] };
  }

  /** `{"$": …}` encodes a number that JSON can't represent, an array of numbers, or a source location by its index in the code. */
  private revive(value: unknown): unknown {
    if (typeof value !== 'object' || value === null || !('$' in value)) return value;
    const { $ } = value as { readonly $: string | readonly number[] | { readonly place: number } };
    if (typeof $ === 'string') return Number($);
    return 'place' in $ ? this.running.placeOf($.place) : Float64Array.from($);
  }

  /**
   * Version 1 stores source locations as a file index and offsets, which later edits may have invalidated. A violation
   * is therefore located by its property's name. Other locations are found only if they haven't moved.
   */
  private upgrade(value: unknown): unknown {
    if (isOldSpan(value)) return this.placeOf({ ...value, uri: this.files[value.uri] ?? '' });
    if (!isViolation(value)) return value;
    const span = propertySpan(this.code.protocols, value);
    return span ? { ...value, span: this.placeOf(span) } : value;
  }

  private placeOf(span: Span): Span {
    return this.running.placeOf(this.running.numberOf(span));
  }
}

type EncodedSample = Omit<RunSample, 'events' | 'operations'> & {
  readonly events: readonly (readonly [string, EventSample])[];
  readonly operations: readonly (readonly [string, OperationSample])[];
};

function decodeSample(sample: EncodedSample, scenario: Scenario): RunSample {
  const operations = new Map(sample.operations);
  return { ...sample, events: new Map(sample.events), operations, estimates: estimateLatencies(operations, scenario) };
}

/** These versions have only the latencies of good calls. */
function estimateLatencies(operations: ReadonlyMap<string, OperationSample>, scenario: Scenario): Map<string, Estimate> {
  const estimates = new Map<string, Estimate>();
  for (const metric of listAskedMetrics(scenario)) {
    if (metric.kind !== 'latency' || !('operation' in metric)) continue;
    const calls = operations.get(sampleKey(metric.deployment, metric.operation));
    if (calls) estimates.set(estimateKey(metric), { value: statistic(calls.latencies, metric.statistic, calls.weights), doubt: null });
  }
  return estimates;
}

/** The source files of a system, in the order in which version 1 numbers them. */
function filesOf(code: SystemCode): readonly string[] {
  const uris = new Set<string>();
  JSON.stringify(code, (key, value: unknown) => {
    if (key === 'uri' && typeof value === 'string') uris.add(value);
    return value;
  });
  return [...uris];
}

function propertySpan(protocols: readonly ProtocolCode[], { kind, property }: Violation): Span | undefined {
  const properties = ({ invariants, eventualities, responses, persistences }: ProtocolCode) =>
    ({ invariant: invariants, eventually: eventualities, leads_to: responses, always: persistences, assert: [] })[kind];
  return protocols.flatMap(properties).find(({ name }) => name === property)?.span;
}

function isOldSpan(value: unknown): value is { readonly uri: number; readonly start: number; readonly end: number } {
  return typeof value === 'object' && value !== null && 'start' in value && 'uri' in value && typeof value.uri === 'number';
}

function isViolation(value: unknown): value is Violation {
  return typeof value === 'object' && value !== null && 'property' in value && 'kind' in value && 'span' in value;
}
