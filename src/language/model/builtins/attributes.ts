import { bounds } from '../bounds.ts';
import { accessAttributes, populationAttributes } from './access.ts';
import { computeAttributes, operationAttributes, workerAttributes } from './load-attributes.ts';
import { replayOptions } from './replay-options.ts';
import type { AttributeWords } from './value-word.ts';
import type { WordEntry } from './word.ts';

export { explorationAttributes } from './exploration-attributes.ts';
export { channelAttributes, linkAttributes } from './link-attributes.ts';

/*
 * The attributes that each kind of declaration accepts. The code that expands a declaration must read all of its
 * attributes (see `Attributes.values`), or it does not compile.
 */

export const domainAttributes = {
  availability: {
    takes: 'Real',
    allowed: bounds.probability,
    summary: 'The fraction of time that the whole zone is up.',
    example: '99.9%',
    worse: 'lower',
    everyday: 0.99,
    gap: { name: 'likely-outage', budget: 'outage', coveredBy: ['availability'] },
  },
  mtbf: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'The mean time between outages of the whole zone. With `mttr`, it gives the availability.',
    example: '365d',
    worse: 'lower',
    everyday: 'uptime',
  },
  mttr: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: 'The mean length of an outage of the whole zone.',
    example: '1h',
    worse: 'higher',
    everyday: 'uptime',
  },
} as const satisfies AttributeWords;

export const zoneAttributes = {
  ...domainAttributes,
  ...populationAttributes,
  source: {
    takes: 'String',
    summary: 'The name of the zone or region in the infrastructure, for `dsys audit`.',
    otherwise: 'its own name, with `-` for `_`',
    example: '"eu-west-1a"',
  },
} as const satisfies AttributeWords;

export const nodeAttributes = {
  availability: {
    takes: 'Real',
    allowed: bounds.probability,
    summary: 'The fraction of time that a node is up.',
    example: '99.9%',
    worse: 'lower',
    everyday: 0.9,
  },
  mtbf: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'The mean time between failures of a node. With `mttr`, it gives the availability.',
    example: '1000h',
    worse: 'lower',
    everyday: 'uptime',
  },
  mttr: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: 'The mean time to repair a node.',
    example: '2h',
    worse: 'higher',
    everyday: 'uptime',
  },
  cpu: {
    takes: 'Distribution<Duration>',
    allowed: bounds.nonNegative,
    summary: 'How long a node takes to handle a message. Other messages wait in a queue.',
    otherwise: 'no time',
    example: '100us',
    worse: 'higher',
    everyday: 1e9,
    gap: { name: 'uncovered-attribute', phrase: '… of CPU time per message', coveredBy: ['slow_cpu'] },
  },
  capacity: {
    takes: 'Rate',
    allowed: bounds.positive,
    summary:
      'How many requests or calls of operations a node can serve per second. With `cpu`, it serves `capacity` × `cpu` requests at a time.',
    example: '200/s',
    worse: 'lower',
    everyday: 1,
  },
  ...workerAttributes,
  read_capacity: {
    takes: 'Rate',
    allowed: bounds.positive,
    summary: 'How many reads a node can serve per second, for `capacity` and `dsys design`. Runs use `cpu`.',
    otherwise: 'derived from `cpu`',
    example: '4000/s',
    worse: 'lower',
    everyday: 10,
    gap: { name: 'declared-capacity' },
  },
  write_capacity: {
    takes: 'Rate',
    allowed: bounds.positive,
    summary: 'How many writes a node can serve per second, for `capacity` and `dsys design`. Runs use `cpu`.',
    otherwise: 'derived from `cpu`',
    example: '2000/s',
    worse: 'lower',
    everyday: 10,
    gap: { name: 'declared-capacity' },
  },
  ...accessAttributes,
  weight: {
    takes: 'Real | List<Real>',
    summary: 'The weight of each node in weighted quorums: one number for all, or a list with one for each node.',
    otherwise: '1',
    example: '2',
    everyday: 'equal',
  },
  stake: { takes: 'Real | List<Real>', summary: 'Another name for `weight`.', example: '100', everyday: 'equal' },
  drift: {
    takes: 'Real',
    allowed: bounds.ratio,
    summary: 'How fast or slow a clock can run: with `1%`, it counts 0.99 to 1.01 seconds in a second.',
    otherwise: '0%',
    example: '1%',
    worse: 'higher',
    everyday: 0.01,
    gap: { name: 'uncovered-attribute', phrase: '… clock drift', coveredBy: ['drift'], needsTimers: true },
  },
  compromise: {
    takes: 'Real',
    allowed: bounds.probability,
    summary: 'The probability that a node is compromised and becomes Byzantine.',
    example: '0.1%',
    worse: 'higher',
    everyday: 0.01,
    gap: { name: 'likely-compromise', budget: 'byzantine', coveredBy: ['safety_probability'] },
  },
  refuses: {
    takes: 'Bool',
    summary: 'Whether calls to a crashed node fail immediately (connection refused). During an outage of its zone, calls always time out.',
    otherwise: 'false, so clients wait for their timeout',
    example: 'true',
  },
  forwards: {
    takes: 'Bool',
    summary: 'Whether the nodes pass on the messages of others: true for routers and relay servers, false for hosts.',
    otherwise: 'they do, and a pass that needs it says so',
    example: 'false',
  },
  virtual: {
    takes: 'Bool',
    summary: 'Whether the nodes fail or lie only through their `dependencies`, as a ledger does.',
    otherwise: 'false',
    example: 'true',
  },
  nat: {
    takes: 'Bool',
    summary: 'Whether the nodes are hosts that only dial out, so that no two of them have a link.',
    otherwise: 'false',
    example: 'true',
  },
  cost: {
    takes: 'Real',
    allowed: bounds.nonNegative,
    summary: 'The price of one node, in any unit, such as dollars a month. `dsys analyze --compare` adds it up.',
    example: '140',
    isFigure: true,
  },
  source: {
    takes: 'String',
    summary: 'The workload or resource that runs these nodes. `dsys audit` takes their number, placement and settings from it.',
    example: '"Deployment/web"',
  },
  ...computeAttributes,
} as const satisfies AttributeWords;

/** What `node NAME from "FILE"` accepts besides `nodeAttributes`. */
export const mapAttributes = {
  columns: {
    takes: 'List<String>',
    summary: 'The two columns with the ends of a link, by heading or by number from 1. A third has its latency in ms.',
    otherwise: '`source` and `target`, or the first two words of an edge list',
    example: '["StartDevice", "EndDevice"]',
  },
  zones: { takes: 'String', summary: 'An attribute of the nodes in the map. Each of its values becomes a zone.', example: '"Country"' },
  one_way: {
    takes: 'Bool',
    summary: 'Whether each link leads only from its source to its target.',
    otherwise: 'as the file declares',
    example: 'true',
  },
  hosts: {
    takes: 'List<String>',
    summary: "The names of the nodes that don't forward, with `*` for any text. The other nodes of the map do.",
    example: '["srv*"]',
  },
  ducts: {
    takes: 'String',
    summary: 'A column or attribute of the links in the map. Each of its values becomes a `domain duct`, whose links fail together.',
    example: '"duct"',
  },
} as const satisfies AttributeWords;

export const groupAttributes = (hasMap: boolean): AttributeWords => (hasMap ? { ...mapAttributes, ...nodeAttributes } : nodeAttributes);

/** The bursty alternative to a plain percentage in a link's `loss` attribute. */
export const bursty: WordEntry = {
  signature: 'bursty(share: Real, length: Real)',
  summary:
    'Packet loss in bursts. `share` is the overall loss rate, and `length` is the mean number of messages lost in a row (Gilbert 1960, Elliott 1963).',
  example: 'loss: bursty(5%, length: 10)',
};

const delay = {
  takes: 'Duration',
  allowed: bounds.positive,
  required: true,
  example: '200ms',
} as const;

export const timingModels = {
  synchronous: { delay: { ...delay, summary: 'The upper bound on message delay.' } },
  partially_synchronous: {
    delay: { ...delay, summary: 'The upper bound on message delay after GST.' },
    gst: {
      takes: 'Duration',
      allowed: bounds.nonNegative,
      default: 0,
      summary: 'The global stabilization time (GST): from then on, `delay` holds.',
      example: '2s',
    },
  },
  asynchronous: {},
} as const satisfies Readonly<Record<string, AttributeWords>>;

export function isTimingModel(name: string): name is keyof typeof timingModels {
  return Object.hasOwn(timingModels, name);
}

/** An attribute of the `omission` budget and action. */
export const side = {
  takes: {
    send: 'The node loses messages that it sends.',
    receive: 'The node loses messages sent to it.',
    both: 'The node loses messages in both directions.',
  },
  default: 'both',
  summary: 'Which messages the node loses.',
  example: 'send',
} as const;

/** An attribute of the `crash` and `outage` budgets and actions. */
export const loses = {
  takes: {
    unsynced: 'The node loses what it wrote to `durable` variables since the last `sync`.',
    all: 'The node loses everything, `durable` variables too.',
  },
  summary: 'The data that the node loses in addition to its `var` variables.',
  otherwise: 'nothing',
  example: 'unsynced',
} as const;

const retryAttributes = {
  timeout: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'How long a client waits for an answer before it retries or gives up.',
    otherwise: 'forever',
    example: '1s',
  },
  retries: { takes: 'Int', allowed: bounds.count, default: 0, summary: 'How many times a call that timed out is retried.', example: '3' },
} as const satisfies AttributeWords;

const fails = {
  takes: operationAttributes.fails.takes,
  summary: 'The reply that this caller takes for an error. A call that gets it counts as failed.',
  otherwise: 'only the `fails` of the operation counts',
  example: 'false',
} as const;

/** The attributes of a call in a scenario. */
export const scenarioCallAttributes = { ...retryAttributes, fails } as const satisfies AttributeWords;

/** The attributes of a call in a workload. */
export const callAttributes = {
  rate: {
    takes: 'Rate',
    allowed: bounds.positive,
    summary: 'How many calls each client makes per second, without waiting for answers (an open loop).',
    otherwise: 'a client waits for an answer before its next call',
    example: '50/s',
    worse: 'higher',
  },
  arrival: {
    takes: {
      poisson: 'The time between two calls of a client is drawn from an exponential distribution.',
      constant: 'The time between two calls of a client is always the same.',
    },
    default: 'poisson',
    summary: 'How the calls of a `rate` are spaced.',
    example: 'constant',
  },
  think: {
    takes: 'Distribution<Duration>',
    allowed: bounds.nonNegative,
    summary: 'How long a client pauses between an answer and its next call (a closed loop). Use it instead of `rate`.',
    otherwise: 'no pause',
    example: 'exponential(100ms)',
  },
  ...retryAttributes,
  start: { takes: 'Duration', allowed: bounds.nonNegative, default: 0, summary: 'The earliest time of the first call.', example: '1s' },
  limit: {
    takes: 'Int',
    allowed: bounds.positiveCount,
    summary: 'The maximum number of calls per client.',
    otherwise: 'no limit',
    example: '100',
  },
  bundle: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'With `rate` and a `payload(…)`: one call stands for all calls of a client in this time, so that high rates run quickly.',
    otherwise: 'each call is simulated',
    example: '100ms',
    everyday: 'any',
  },
  fails,
} as const satisfies AttributeWords;

export const scenarioAttributes = {
  duration: {
    takes: 'Duration',
    allowed: bounds.positive,
    required: true,
    summary: 'How long each run lasts, in simulated time.',
    example: '30s',
  },
  seeds: { takes: 'Int', allowed: bounds.seeds, default: 20, summary: 'The number of runs, each with its own seed.', example: '100' },
  seed: { takes: 'Int', allowed: bounds.count, summary: 'The seed of the first run.', otherwise: '1', example: '7' },
  replicas: {
    takes: 'Set<Node>',
    summary: 'The nodes of the partition to simulate, if a deployment has many.',
    otherwise: 'the first replica set that the placement policy allows',
    example: 'replica[1..3]',
  },
  workloads: {
    takes: { all: 'The workloads make their calls.', none: 'Only the calls of the scenario itself are made.' },
    default: 'all',
    summary: 'Whether the workloads of the system make their calls.',
    example: 'none',
  },
  delays: {
    takes: {
      drawn: 'Every latency and service time is drawn from its distribution.',
      mean: 'Every latency and service time is the mean of its distribution, or the median if it has no mean.',
    },
    default: 'drawn',
    summary: 'Whether latencies and service times vary.',
    example: 'mean',
  },
  schedule: {
    takes: 'Schedule',
    default: { kind: 'latency' },
    summary: 'How message deliveries are ordered: by latency, or by a strategy that searches for an order that exposes a bug.',
    example: 'pct(3)',
  },
  ...replayOptions,
  measure_from: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary:
      '`latency`, `throughput`, `success`, `time_between`, `uplink_use` and `cpu_use` leave out the time before it, and with `over` so does `time_to_reach`. Calls count by the time of their answer.',
    otherwise: '0s',
    example: '1s',
  },
} as const satisfies AttributeWords;
