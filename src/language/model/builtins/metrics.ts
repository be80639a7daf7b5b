import type { Unit } from '../../../base/units.ts';
import type { WordEntry } from './word.ts';

export type SubjectKind = 'service' | 'operation' | 'deployment' | 'workload';

/** A metric of `requires` and `expect` lines. The signature gives its argument and its type. */
export interface MetricEntry extends WordEntry {
  readonly unit: Unit;
  /** What it can be about, if it is about callers. A line that leaves that out means the first kind that the system has. */
  readonly subjects?: readonly SubjectKind[];
  /** Whom `on NODES` chooses, unless the metric is about the nodes themselves. */
  readonly on?: 'callers' | 'emitters';
  /** Set if `check` calculates it for a service: whether a goal gives an upper or a lower limit. */
  readonly limit?: 'upper' | 'lower';
}

type Metrics = Readonly<Record<string, MetricEntry>>;

const anySubject: readonly SubjectKind[] = ['service', 'operation', 'deployment', 'workload'];
const ofProtocols: readonly SubjectKind[] = ['operation', 'deployment'];

export const eventMetrics = {
  count: {
    signature: 'count(event: Event): Int',
    summary: 'How often the event happens in a run, on any node.',
    example: 'expect count(Committed) >= 10',
    unit: 'number',
    on: 'emitters',
  },
  reach: {
    signature: 'reach(event: Event): Real',
    summary: 'The share of members on which it ever happens.',
    example: 'expect reach(Committed) >= 99%',
    unit: 'ratio',
  },
} as const satisfies Metrics;

export const operationMetrics = {
  throughput: {
    signature: 'throughput(operation: Operation): Rate',
    summary: 'Answered calls per second, of an operation or a service.',
    example: 'expect throughput(Submit) >= 100/s',
    unit: 'rate',
    subjects: anySubject,
    on: 'callers',
  },
  success: {
    signature: 'success(operation: Operation): Real',
    summary:
      'The share of calls that are answered in time, and not with an error (`fails`). For an event with `due` and `done`, the lowest share of turns that any chosen member does.',
    example: 'expect success(Submit) >= 99.9%',
    unit: 'ratio',
    subjects: anySubject,
    on: 'callers',
    limit: 'lower',
  },
  messages_per: {
    signature: 'messages_per(operation: Operation): Real',
    summary: 'Protocol messages per answered call.',
    example: 'expect messages_per(Submit) <= 8',
    unit: 'number',
    subjects: ofProtocols,
  },
  rounds: {
    signature: 'rounds(operation: Operation): Real',
    summary: 'The median number of message delays from call to answer.',
    example: 'expect rounds(Submit) <= 4',
    unit: 'number',
    subjects: ofProtocols,
  },
  repeated_results: {
    signature: 'repeated_results(operation: Operation): Int',
    summary: 'How many calls repeat an earlier result. For a generator of ids, it must be 0.',
    example: 'expect repeated_results(Submit) <= 1000',
    unit: 'number',
    subjects: ofProtocols,
  },
} as const satisfies Metrics;

/** Metrics of an operation that a run may leave open. An expectation that depends on the open part is not checked. */
export const failoverMetrics = {
  downtime: {
    signature: 'downtime(operation: Operation): Duration',
    summary:
      'The longest time in which calls were waiting and none was answered, after the cold start. For a service or deployment, its longest outage. In `check`, a failover counts with its 99th percentile.',
    example: 'expect downtime(Submit) <= 5s',
    unit: 'duration',
    subjects: anySubject,
    on: 'callers',
    limit: 'upper',
  },
  lost_writes: {
    signature: 'lost_writes(operation: Operation): Int',
    summary: 'How many acknowledged writes are gone at the end. Calls must write `unique` values.',
    example: 'expect lost_writes(Submit) == 0',
    unit: 'number',
    subjects: ofProtocols,
  },
  anomalies: {
    signature: 'anomalies(operation: Operation): Int',
    summary: "The anomalies in all calls to the operation's program. Its external protocol must name one of Maelstrom's workloads.",
    example: 'expect anomalies(Txn) == 0',
    unit: 'number',
    subjects: ofProtocols,
  },
} as const satisfies Metrics;

export const serviceMetrics = {
  lost_data: {
    signature: 'lost_data(service: Service): Duration',
    summary:
      'The longest span of writes that a store of the service or deployment loses through a promotion, a restore or its destruction. Losses that an `accept` line covers are left out.',
    example: 'expect lost_data(Checkout) <= 1min',
    unit: 'duration',
    subjects: ['service', 'deployment'],
  },
  utilization: {
    signature: 'utilization(service: Service): Real',
    summary: 'The share of the run that its busiest node spends on requests. `check` takes the worst moment after any allowed fault.',
    example: 'expect utilization(Checkout) <= 80%',
    unit: 'ratio',
    subjects: ['service'],
    limit: 'upper',
  },
} as const satisfies Metrics;

/** No run is long enough to measure these. */
export const yearlyMetrics = {
  availability: {
    signature: 'availability(service: Service): Real',
    summary:
      'The share of a year for which a service, deployment or operation is up (its SLO), from `mtbf` and `mttr`. Failovers count as downtime.',
    example: 'requires availability >= 99.99%',
    unit: 'ratio',
    subjects: anySubject,
    on: 'callers',
    limit: 'lower',
  },
} as const satisfies Metrics;

export const runMetrics = {
  messages: {
    signature: 'messages(message?: Message): Int',
    summary: 'Messages sent in a run, or only those of one type.',
    example: 'expect messages in 1..10000',
    unit: 'number',
  },
  bytes: {
    signature: 'bytes(message?: Message): Size',
    summary: 'Bytes sent in a run, or in one type of message.',
    example: 'expect bytes <= 10MB',
    unit: 'size',
  },
} as const satisfies Metrics;

/** What the faults of a run leave of the network at its worst moment. Without an argument, they are about all nodes. */
export const networkMetrics = {
  stays_connected: {
    signature: 'stays_connected(nodes?: Set<Node>): Bool',
    summary: 'Whether the working nodes have paths to each other during the whole run.',
    example: 'expect stays_connected',
    unit: 'number',
  },
  connected_share: {
    signature: 'connected_share(nodes?: Set<Node>): Real',
    summary: 'The smallest share of the working nodes that is in the largest connected part.',
    example: 'expect connected_share >= 50%',
    unit: 'ratio',
  },
  worst_diameter: {
    signature: 'worst_diameter(nodes?: Set<Node>): Int',
    summary: 'The most hops between two working nodes. It is infinite if the network splits.',
    example: 'expect worst_diameter <= 4',
    unit: 'number',
  },
  worst_latency: {
    signature: 'worst_latency(nodes?: Set<Node>): Duration',
    summary:
      'The longest of the fastest paths between working nodes, by the mean latency of the links. It is infinite if the network splits.',
    example: 'expect worst_latency <= 100ms',
    unit: 'duration',
  },
  link_utilization: {
    signature: 'link_utilization(nodes?: Set<Node>): Real',
    summary:
      'The highest share of its bandwidth that `traffic` and the mean load of workloads and protocols ask of a link. Without `nodes`, it is infinite if `traffic` has no route.',
    example: 'expect link_utilization <= 80%',
    unit: 'ratio',
  },
} as const satisfies Metrics;

/** Metrics that yield one duration per call. */
export const callDurations = {
  latency: {
    signature: 'latency(operation: Operation): Durations',
    summary: 'The time from each call to its answer. A failed call is infinitely late, unless another line limits `success`.',
    example: 'expect p99(latency(Submit)) <= 500ms',
    unit: 'duration',
    subjects: anySubject,
    on: 'callers',
    limit: 'upper',
  },
} as const satisfies Metrics;

/** Metrics that yield one duration per run. */
export const runDurations = {
  time_to: {
    signature: 'time_to(event: Event): Durations',
    summary: 'When it first happens in each run.',
    example: 'expect max(time_to(Committed)) <= 5s',
    unit: 'duration',
  },
} as const satisfies Metrics;

/** How values spread among the members, and at what cost. */
export const spreadMetrics = {
  time_to_reach: {
    signature: 'time_to_reach(event: Event, share: Real): Durations',
    summary:
      'For each value of the event, the time from its first emission until this share of the correct members has emitted it. It is infinite if they never do.',
    example: 'expect max(time_to_reach(Committed, 50%)) <= 4s',
    unit: 'duration',
  },
  repeats: {
    signature: 'repeats(event: Event): Real',
    summary: 'The share of emissions that repeat an earlier value of the event, as stale blocks repeat a height.',
    example: 'expect repeats(Committed) <= 90%',
    unit: 'ratio',
  },
  duplicates: {
    signature: 'duplicates(message: Message): Real',
    summary: 'How many further copies of a content a member gets on average. The first field identifies the content.',
    example: 'expect duplicates(Copy) <= 6',
    unit: 'number',
  },
  hops: {
    signature: 'hops(message: Message): Real',
    summary: 'The mean hops until a member first gets a content. The first field identifies the content.',
    example: 'expect hops(Copy) <= 6',
    unit: 'number',
  },
  upload: {
    signature: 'upload(nodes: Set<Node>): Size',
    summary: 'The mean bytes that each node sends to others.',
    example: 'expect upload(nodes) <= 10MB',
    unit: 'size',
  },
  time_between: {
    signature: 'time_between(first: Event, second: Event): Durations',
    summary:
      "For each value of the first field, the time from the earliest `first` to each correct member's `second`. It is infinite for a member that never follows.",
    example: 'expect mean(time_between(Committed, Committed)) <= 4s',
    unit: 'duration',
    on: 'emitters',
  },
  time_to_each: {
    signature: 'time_to_each(event: Event): Durations',
    summary: 'When each correct member first emits it, or infinite.',
    example: 'expect p90(time_to_each(Committed)) <= 5s',
    unit: 'duration',
  },
  time_to_all: {
    signature: 'time_to_all(event: Event): Duration',
    summary: 'The time until every correct member whose role emits the event has done so, or infinite.',
    example: 'expect time_to_all(Committed) <= 5s',
    unit: 'duration',
  },
  uplink_use: {
    signature: 'uplink_use(nodes: Set<Node>): Real',
    summary: 'The share of time that their busiest `uplink` sends.',
    example: 'expect uplink_use(nodes) <= 80%',
    unit: 'ratio',
  },
  cpu_use: {
    signature: 'cpu_use(nodes: Set<Node>): Real',
    summary: 'The share of time that the busiest node works on messages and calls.',
    example: 'expect cpu_use(nodes) <= 80%',
    unit: 'ratio',
  },
} as const satisfies Metrics;

/** What runs measure. */
export const metrics = {
  ...eventMetrics,
  ...operationMetrics,
  ...failoverMetrics,
  ...serviceMetrics,
  ...callDurations,
  ...runDurations,
  ...runMetrics,
  ...networkMetrics,
  ...spreadMetrics,
} as const;

/** All metrics, by their names. */
export const metricTable: Map<string, MetricEntry> = new Map(Object.entries({ ...metrics, ...yearlyMetrics }));

interface StatisticEntry extends WordEntry {
  /** The quantile, from 0 to 1; null for the mean. */
  readonly share: number | null;
}

/** Statistics that reduce a sample of durations to a single duration. */
export const statistics = {
  mean: {
    signature: 'mean(durations: Durations): Duration',
    summary: 'The average.',
    example: 'expect mean(latency(Submit)) <= 50ms',
    share: null,
  },
  p50: {
    signature: 'p50(durations: Durations): Duration',
    summary: 'The median.',
    example: 'expect p50(latency(Submit)) <= 50ms',
    share: 0.5,
  },
  p90: {
    signature: 'p90(durations: Durations): Duration',
    summary: '90% of the durations are at most this long.',
    example: 'expect p90(latency(Submit)) <= 100ms',
    share: 0.9,
  },
  p99: {
    signature: 'p99(durations: Durations): Duration',
    summary: '99% of the durations are at most this long.',
    example: 'expect p99(time_to(Committed)) <= 2s',
    share: 0.99,
  },
  p999: {
    signature: 'p999(durations: Durations): Duration',
    summary: '99.9% of the durations are at most this long.',
    example: 'expect p999(latency(Submit)) <= 500ms',
    share: 0.999,
  },
  max: {
    signature: 'max(durations: Durations): Duration',
    summary: 'The longest.',
    example: 'expect max(latency(Submit)) <= 1s',
    share: 1,
  },
} as const satisfies Readonly<Record<string, StatisticEntry>>;

/** Like a consistency criterion, `violated` is a complete expectation rather than a metric. */
export const violated: WordEntry = {
  signature: 'violated(property: Property): Bool',
  summary:
    'At least one run violates the property, which is an `invariant`, `eventually` or `always`. For an `assert`, give the name of its function.',
  example: 'expect violated(Agreement)',
};

/** Like `violated`, but it asks for a run that reaches a state. */
export const reachable: WordEntry = {
  signature: 'reachable(condition: Bool): Bool',
  summary:
    'At least one run reaches a state in which the condition holds. The condition reads the state of the nodes, as in `when`, or is the name of a property.',
  example: 'expect reachable(exists m in members: m.leads)',
};

export type EventMetric = keyof typeof eventMetrics;
export type OperationMetric = keyof typeof operationMetrics;
export type FailoverMetric = keyof typeof failoverMetrics;
export type RunMetric = keyof typeof runMetrics;
export type CallDuration = keyof typeof callDurations;
export type RunDuration = keyof typeof runDurations;
export type MetricName = keyof typeof metrics;
export type Statistic = keyof typeof statistics;
