import { bounds } from '../bounds.ts';
import type { AttributeWords } from './value-word.ts';

/** The attributes of a protocol's `scales with`. */
export const scalingAttributes = {
  serial: {
    takes: 'Real',
    allowed: bounds.probability,
    summary: 'The share of the work that only one member can do at a time.',
    otherwise: '0%',
    example: '5%',
  },
  crosstalk: {
    takes: 'Real',
    allowed: bounds.probability,
    summary: 'The extra work that each pair of members needs to stay consistent, as a share of the work.',
    otherwise: '0%',
    example: '0.1%',
  },
  capacity: {
    takes: 'Rate',
    allowed: bounds.nonNegative,
    summary: 'The most calls that a deployment can complete, however fast its nodes and links are: the block size over the block interval.',
    otherwise: 'no limit',
    example: '10/s',
  },
  batch: {
    takes: 'Int',
    allowed: bounds.positiveCount,
    summary: 'Calls are handled in batches of at most this size, one after the other, and each batch takes a round trip between members.',
    otherwise: 'no limit',
    example: '100',
  },
  readers: {
    takes: 'Set<Node>',
    summary: 'With `batch`: each of these nodes fetches every batch from the called nodes, after the calls have been answered.',
    otherwise: 'calls wait for their batch',
    example: 'members',
  },
  pool: {
    takes: 'Set<Node>',
    summary: 'The nodes that share the work of the calls, because any of them can do it.',
    otherwise: 'shares are measured by routing calls',
    example: 'members',
  },
  weights: {
    takes: 'Real | List<Real>',
    summary: 'The relative share of each node of the `pool`, in order.',
    otherwise: 'equal shares',
    example: '[5.0, 1.0]',
  },
  choices: {
    takes: 'Int',
    allowed: bounds.count,
    summary: 'A call goes to the least busy of this many random nodes of the `pool`. With 0, it goes to the least busy of all.',
    otherwise: '1',
    example: '2',
  },
  cache_size: {
    takes: 'Int',
    allowed: bounds.count,
    summary:
      'Each called node caches this many keys, and evicts the least recently used. The key is the first argument of a call, and calls that never hit invalidate it.',
    otherwise: 'the hit rate is unknown, as with 0',
    example: '1000',
  },
  cache_ttl: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: 'With `cache_size`: how long a key stays cached after it was fetched.',
    otherwise: 'no limit',
    example: '10s',
  },
  block_calls: {
    takes: 'Int?',
    allowed: bounds.nonNegative,
    summary: 'The most calls in a block.',
    otherwise: 'no limit',
    example: '1000',
  },
  block_bytes: {
    takes: 'Size?',
    allowed: bounds.nonNegative,
    summary: 'The most bytes of calls in a block, as in `fill`.',
    otherwise: 'no limit',
    example: '1MB',
  },
  block_time: { takes: 'Duration', allowed: bounds.any, summary: 'The least time between two blocks.', otherwise: '0s', example: '1s' },
  block_trips: {
    takes: 'Real',
    allowed: bounds.nonNegative,
    summary: 'How many round trips between members a block takes.',
    otherwise: '0',
    example: '1.5',
  },
  per_target: { takes: 'Bool', summary: 'Whether each called node makes its own blocks.', otherwise: 'false', example: 'true' },
} as const satisfies AttributeWords;

/** The attributes of a `message`. */
export const messageAttributes = {
  cpu: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary:
      'The time that the message takes on one of the `cores` of its receiver, instead of all other times. It can depend on fields, parameters and constants. With 0s, it only waits for its turn, like a health check.',
    otherwise: "the receiver's `cpu`, and the time for its signatures and payloads",
    example: '0s',
  },
  payload: {
    takes: 'Size',
    allowed: bounds.size,
    summary: 'The bytes that the message carries besides its fields. It can depend on fields, parameters and constants.',
    otherwise: '0B',
    example: '128KB',
  },
  verified: {
    takes: 'Bool',
    summary:
      'Whether the receiver checks what it takes from the unsigned parts of the message, so that a relay gains nothing by altering them. With `false`, it relies on the word of the sender.',
    otherwise: '`false` if the protocol requires `byzantine == 0`, and otherwise not checked',
    example: 'true',
  },
} as const satisfies AttributeWords;

/** The attributes of an `operation`. */
export const operationAttributes = {
  fails: {
    takes: { false: 'The reply `false` is an error.', none: 'The reply `none` is an error.' },
    summary: 'The reply that reports an error. A call that gets it counts as failed.',
    otherwise: 'every reply is a success',
    example: 'false',
  },
} as const satisfies AttributeWords;

/** How a node holds requests and messages. */
export const workerAttributes = {
  workers: {
    takes: 'Int',
    allowed: bounds.groupSize,
    summary:
      'How many requests or messages a node handles at a time. A request of a service keeps its worker until the later needs have answered.',
    otherwise: 'waiting takes no worker',
    example: '4',
    worse: 'lower',
    everyday: 'any',
  },
  queue: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'How long a request or call may wait at the node before it is rejected.',
    otherwise: "unlimited with `workers` or under a protocol, and otherwise twice the caller's timeout",
    example: '300ms',
    everyday: 'any',
  },
} as const satisfies AttributeWords;

/** What signatures and payloads cost a node. */
export const computeAttributes = {
  signatures: {
    takes: 'Scheme',
    summary:
      'The scheme that the nodes sign with, which gives each signature a size and CPU times: `ed25519`, `secp256k1`, `bls` or `scheme(…)`.',
    otherwise: '8 bytes and no time',
    example: 'ed25519',
    everyday: 'any',
  },
  cores: {
    takes: 'Int',
    allowed: bounds.groupSize,
    summary: "Divides the time for signatures, and the `cpu` of payloads and messages. It doesn't divide the node's own `cpu`.",
    otherwise: '1',
    example: '8',
    worse: 'lower',
    everyday: 'any',
  },
} as const satisfies AttributeWords;
