import { bounds } from '../bounds.ts';
import { callAttributes } from './attributes.ts';
import type { AttributeWords } from './value-word.ts';
import type { WordEntry } from './word.ts';

const time = { takes: 'Duration', allowed: bounds.nonNegative } as const;

export const externalAttributes = {
  availability: {
    takes: 'Real',
    allowed: bounds.probability,
    summary: 'The fraction of time that the external service is up, as its provider publishes it.',
    example: '99.95%',
    worse: 'lower',
    everyday: 0.9,
  },
  mtbf: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'The mean time between outages of the external service. With `mttr`, it gives the availability.',
    example: '365d',
    worse: 'lower',
    everyday: 'uptime',
  },
  mttr: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: 'The mean length of an outage of the external service.',
    example: '1h',
    worse: 'higher',
    everyday: 'uptime',
  },
  failover: {
    ...time,
    summary: 'How long the external service pauses if a zone inside its place fails.',
    otherwise: 'no pause',
    example: '60s',
    worse: 'higher',
    everyday: 3600e9,
  },
  latency: {
    takes: 'Distribution<Duration>',
    allowed: bounds.nonNegative,
    summary: 'How long the external service takes to answer a call.',
    otherwise: 'unknown',
    example: 'lognormal(200ms, 0.5)',
    worse: 'higher',
    everyday: 60e9,
  },
  source: {
    takes: 'String',
    summary: 'The workload or resource behind the external service. `dsys audit` checks that it exists.',
    example: '"aws_sqs_queue.jobs"',
  },
} as const satisfies AttributeWords;

export const survivesAttributes = {
  rto: {
    ...time,
    summary: 'How long the service may be down (recovery time objective).',
    otherwise: 'only automatic failovers, however long they take',
    example: '30min',
  },
  rpo: {
    ...time,
    summary: 'How far back acknowledged writes may be lost (recovery point objective).',
    otherwise: 'no loss',
    example: '1min',
  },
} as const satisfies AttributeWords;

export const standbyAttributes = {
  lag: { ...time, required: true, summary: 'How far the standby can be behind. These writes are lost if it takes over.', example: '5s' },
  failover: { ...time, required: true, summary: 'The time to notice the failure, decide, and promote the standby.', example: '15min' },
  catch_up: {
    takes: 'Real',
    allowed: { allowed: 'more than 1, or it never catches up', holds: (speed: number) => speed > 1 },
    summary: 'How many times faster than real time it fetches what it lacks. Its `lag` then costs downtime, not data.',
    otherwise: 'nobody else has those writes',
    example: '20',
  },
} as const satisfies AttributeWords;

export const backupAttributes = {
  every: { ...time, required: true, summary: 'The time between two backups. A restore loses the writes of that long.', example: '24h' },
  restore: { ...time, required: true, summary: 'The time to notice the failure, start new nodes and load the backup.', example: '2h' },
  source: {
    takes: 'String',
    summary: 'The database whose automated backups these are. `dsys audit` checks that they are turned on.',
    example: '"aws_db_instance.orders"',
  },
} as const satisfies AttributeWords;

export const rebuildAttributes = {
  takes: { ...time, required: true, summary: 'The time to notice the failure and start new nodes.', example: '20min' },
} as const satisfies AttributeWords;

export const assumeAttributes = {
  failover: {
    ...time,
    summary: 'How long the deployment pauses when a member fails (99th percentile).',
    otherwise: 'what its protocol states',
    example: '40s',
  },
  lag: {
    ...time,
    summary: 'How far its replicas can be behind. A failover that loses writes loses at most these.',
    otherwise: 'unknown',
    example: '1s',
  },
} as const satisfies AttributeWords;

export const graceArguments = {
  for: { ...time, required: true, summary: 'How long the service keeps working without the item.', example: '1h' },
} as const satisfies AttributeWords;

export const failoverArguments = {
  after: { ...time, required: true, summary: 'How long a switch takes, with health checks and DNS caches.', example: '30s' },
} as const satisfies AttributeWords;

export const servingArguments = {
  calls: { takes: 'Real', allowed: bounds.calls, default: 1, summary: 'How many calls one request makes, on average.', example: '2' },
  behind: {
    takes: 'Set<Node>',
    summary: 'The nodes or the deployment of a cache in front of the item. Only its misses reach the item.',
    example: 'cache',
  },
  hits: {
    takes: 'Real',
    allowed: bounds.probability,
    summary: 'The share of calls that the cache answers while all of its nodes are up.',
    example: '90%',
  },
  timeout: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'When a call fails. The item still does its work.',
    otherwise: 'the caller waits',
    example: '200ms',
  },
  concurrency: {
    takes: 'Int',
    allowed: bounds.groupSize,
    summary: 'How many of these calls each calling node can have in progress. Further ones fail at once.',
    otherwise: 'no limit',
    example: '2',
  },
  cpu: {
    takes: 'Distribution<Duration>',
    allowed: bounds.positive,
    summary: 'How long a node works on one of these calls.',
    otherwise: "the node's `cpu`",
    example: '5min',
  },
  choices: {
    takes: 'Int',
    allowed: bounds.fewSteps,
    default: 1,
    summary: 'A call goes to the least busy of this many random nodes. With 0, it compares all of them.',
    example: '2',
  },
} as const satisfies AttributeWords;

/** The argument of `serving` that takes a generator instead of a value. */
export const servingKey: WordEntry = {
  signature: 'key: zipf(KEYS, S) | uniform_key(KEYS)',
  summary: 'Each node is a shard, and each call goes to the shard of its key. All shards are needed.',
  example: 'needs serving(shard, key: zipf(100000, 0.9))',
};

/** The attributes of a call of a service in a workload. */
export const serviceCallAttributes = {
  rate: {
    takes: 'Rate',
    allowed: bounds.positive,
    required: true,
    summary: 'Requests per second: for each client, or in total if the workload has no `on`.',
    example: '1000/s',
    worse: 'higher',
  },
  arrival: callAttributes.arrival,
  timeout: { ...callAttributes.timeout, otherwise: 'requests wait, as in a stream' },
  retries: { ...callAttributes.retries, allowed: bounds.fewSteps },
  start: callAttributes.start,
} as const satisfies AttributeWords;

/** The functions that only a need can call. */
export const needWords = {
  failover: {
    signature: 'failover(FIRST, SECOND, …, after: DURATION)',
    summary: 'Uses the first item that is up, and pauses for each switch. Of a single node group, one node is active.',
    example: 'needs failover(Europe, America, after: 2min)',
  },
  serving: {
    signature: 'serving(ITEM, calls: NUMBER, …) | serving(RATE, NODES)',
    summary:
      'Up while the working nodes have the `capacity` for the requests that reach them, or for a stated rate. All loads on the same nodes add up.',
    example: 'needs serving(db, calls: 2, behind: cache, hits: 90%)',
  },
  grace: {
    signature: 'grace(ITEM, for: DURATION)',
    summary: 'Rides out short outages of an item, for example with cached keys. The service goes down only once the time has passed.',
    example: 'needs grace(Identity, for: 1h)',
  },
} as const satisfies Readonly<Record<string, WordEntry>>;

export const ownWord: WordEntry = {
  signature: 'own(nodes: Set<Node>): Set<Node>',
  summary:
    'Deals nodes out in turn, in the `dependencies of` a node group or on the right of a `link`. Node `i` owns the nodes `j` that equal `i` modulo the smaller of the two sizes.',
  example: 'dependencies of validator { needs majority(own(signer)) }',
};

export const corruptAction: WordEntry = {
  signature: 'corrupt(STORE)',
  summary: 'Damages the data of a deployment, node group or external service, and of its standbys. Services are down until a restore.',
  example: 'at 30s corrupt(orders)',
};

export const partitionGoal: WordEntry = {
  signature: 'requires serves NODES when cut off from NODES',
  summary: 'The service must stay up on this side of a partition. Without `from`, the side is cut off from all other nodes.',
  example: 'requires serves [a, b] when cut off',
};
