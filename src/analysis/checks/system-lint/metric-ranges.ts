import { counted, formatDuration, formatQuantity, formatRate } from '../../../base/units.ts';
import {
  type CallDuration,
  type EventMetric,
  type FailoverMetric,
  type MetricName,
  metrics,
  type OperationMetric,
  type RunDuration,
  type RunMetric,
} from '../../../language/model/builtins/metrics.ts';
import { type Callers, isAmong } from '../../../language/model/callers.ts';
import type { NetworkMetric } from '../../../language/model/metric.ts';
import { isSpreadMetric, isTurnMetric, type Metric } from '../../../language/model/metric.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import type { WorkloadCall } from '../../../language/model/workload.ts';
import { between, type NumberRange } from '../../facts/ranges/range.ts';
import { usesOf } from '../lint/uses.ts';

/** The values that a metric can take in any run of a scenario, with the reason in words. */
export interface MetricRange {
  readonly range: NumberRange;
  /** The range in words, to follow "is": "between 0% and 100%", "always 0, because nothing emits `Won`". */
  readonly words: string;
  /** Advice for the case that comparing with a different limit wouldn't help. */
  readonly help?: string;
}

const endless = Number.POSITIVE_INFINITY;
const anyAmount = between(0, endless);
const anyShare = between(0, 1);
/** Marks the range of a metric that has a value only if calls are answered. */
const ifAnswered = (range: NumberRange): NumberRange => ({ ...range, unmeasured: true });

const ofRun: Readonly<Record<RunMetric | NetworkMetric['kind'], NumberRange>> = {
  messages: anyAmount,
  bytes: anyAmount,
  stays_connected: anyShare,
  connected_share: anyShare,
  worst_diameter: anyAmount,
  worst_latency: anyAmount,
  link_utilization: anyAmount,
};

/** `silent`: the value if the event never happens. */
const ofEvent: Readonly<Record<EventMetric | RunDuration, { readonly range: NumberRange; readonly silent: number }>> = {
  count: { range: anyAmount, silent: 0 },
  reach: { range: anyShare, silent: 0 },
  time_to: { range: anyAmount, silent: endless },
};

const ofOperation: Readonly<
  Record<OperationMetric | FailoverMetric | CallDuration, (calls: Calls, scenario: Scenario, system: System) => NumberRange | MetricRange>
> = {
  success(calls, { duration }, system) {
    const first = Math.min(...calls.map(({ call, start }) => start + (call.timeout ?? 0) * (call.retries + 1)));
    const isRefused = calls.some(({ call }) =>
      call.targets.some((node) => system.groups[system.nodes[node]?.group ?? -1]?.attributes.refuses),
    );
    if (first <= duration || first === endless || isRefused || calls.some(({ call }) => call.fails)) return ifAnswered(anyShare);
    return {
      range: ifAnswered(between(1, 1)),
      words: `always 100%, because the run ends before the first unanswered call fails, at ${formatDuration(first)}`,
      help: `Let the run last much longer than ${formatDuration(first)}, or give the calls a shorter \`timeout\` or fewer \`retries\`.`,
    };
  },
  messages_per: () => ifAnswered(anyAmount),
  // An unfinished outage can be longer than the run.
  downtime: () => ifAnswered(anyAmount),
  lost_writes: () => ifAnswered(anyAmount),
  anomalies: () => ifAnswered(anyAmount),
  rounds: () => ifAnswered(anyAmount),
  repeated_results: () => ifAnswered(anyAmount),
  // A failed call is infinitely late.
  latency: () => ifAnswered(anyAmount),
  throughput(calls, { duration, measure_from = 0 }) {
    const most = calls.reduce((sum, { call, clients }) => sum + (call.limit ?? endless) * clients, 0);
    if (most === 0) return { range: between(0, 0), words: 'always 0/s, because nothing calls it' };
    if (most === endless) return anyAmount;
    const high = most / ((duration - measure_from) / 1e9);
    return { range: between(0, high), words: `at most ${formatRate(high)} (${counted(most, 'call')} in total)` };
  },
};

export function rangeOf(metric: Metric, system: System, scenario: Scenario): MetricRange {
  if ('service' in metric) {
    if (metric.kind === 'success' || metric.kind === 'utilization') return inWords(ifAnswered(anyShare), metric.kind);
    if (!system.services[metric.service]?.external || metric.kind === 'latency' || metric.kind === 'throughput')
      return inWords(anyAmount, metric.kind);
    return { range: between(0, 0), words: "always 0s, because faults don't affect an external service" };
  }
  if (isSpreadMetric(metric) || isTurnMetric(metric))
    return inWords(ifAnswered(metrics[metric.kind].unit === 'ratio' ? anyShare : anyAmount), metric.kind);
  if (!('deployment' in metric)) return inWords(ofRun[metric.kind], metric.kind);
  if ('event' in metric) {
    const { range, silent } = ofEvent[metric.kind];
    if (!neverEmitted(metric, system)) return inWords(range, metric.kind);
    const value = silent === endless ? 'infinite' : `always ${formatQuantity(silent, metrics[metric.kind].unit)}`;
    return { range: between(silent, silent), words: `${value}, because nothing emits \`${metric.event}\`` };
  }
  const calls = callsOf(system, scenario, metric.callers).filter(
    ({ call, clients }) => clients > 0 && call.operation === metric.operation && call.deployment === metric.deployment,
  );
  const range = ofOperation[metric.kind](calls, scenario, system);
  // Use the empty range, in which no comparison can be true.
  if (calls.length === 0 && inWords(range, metric.kind).range.unmeasured) {
    return { range: between(endless, Number.NEGATIVE_INFINITY, true), words: 'never measured, because nothing calls it' };
  }
  return inWords(range, metric.kind);
}

function inWords(range: NumberRange | MetricRange, metric: MetricName): MetricRange {
  if ('words' in range) return range;
  const [low, high] = [range.low, range.high].map((value) => formatQuantity(value, metrics[metric].unit));
  return { range, words: range.high === endless ? `at least ${low}` : `between ${low} and ${high}` };
}

type Calls = readonly {
  readonly call: Pick<WorkloadCall, 'operation' | 'deployment' | 'targets' | 'timeout' | 'retries' | 'limit' | 'fails'>;
  readonly clients: number;
  /** The time of the first call, in nanoseconds. */
  readonly start: number;
}[];

/** The calls in a run: those of the workloads, if the scenario enables them, and the scenario's own. */
function callsOf(system: System, scenario: Scenario, callers: Callers | undefined): Calls {
  const count = (clients: readonly number[], workload?: string): number =>
    clients.filter((caller) => isAmong({ caller, workload }, callers)).length;
  const workloads = scenario.workloads === 'all' ? system.workloads : [];
  return [
    ...workloads.flatMap(({ name, calls, clients }) => calls.map((call) => ({ call, clients: count(clients, name), start: call.start }))),
    ...scenario.calls.map((call) => ({ call: { ...call, limit: 1 }, clients: count(call.clients), start: call.at })),
  ];
}

function neverEmitted(metric: Extract<Metric, { event: string }>, system: System): boolean {
  const protocol = system.protocols[system.deployments[metric.deployment]?.protocol ?? -1];
  // Events that Byzantine nodes emit aren't counted, so only the protocol's code matters.
  return protocol !== undefined && !usesOf(protocol).emitted.has(metric.event);
}
