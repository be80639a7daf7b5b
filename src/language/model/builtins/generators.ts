import type { WordEntry } from './word.ts';

/** Generators produce a fresh argument value for each call of a workload or scenario. Each example is such an argument. */
export const generators = {
  unique: {
    signature: 'unique: Int | String',
    summary: 'A value that no other call of the run has.',
    example: 'unique',
  },
  payload: {
    signature: 'payload(size: Size, cpu?: Duration): String',
    summary: 'Like `unique`, but it counts as this size in every message, and costs receivers `cpu`.',
    example: 'payload(128KB)',
  },
  uniform_key: {
    signature: 'uniform_key(keys: Int): Int | String',
    summary: 'One of `keys` different keys, each equally likely.',
    example: 'uniform_key(1000)',
  },
  zipf: {
    signature: 'zipf(keys: Int, s: Real): Int | String',
    summary: 'One of `keys` different keys, from a Zipf distribution with a few hot keys. A larger `s` increases the skew.',
    example: 'zipf(1000, 1.1)',
  },
  random: {
    signature: 'random(range: Range<T>): T',
    summary: 'A value from a range, each equally likely.',
    example: 'random(1..100)',
  },
} as const satisfies Readonly<Record<string, WordEntry>>;

export type GeneratorName = keyof typeof generators;

/** A target of calls. */
export const nearestTarget: WordEntry = {
  signature: 'nearest(nodes: Set<Node>): Node',
  summary:
    'The client itself if it is one of the nodes, or else a random one of those with the least mean latency before any fault. Each retry goes to the next larger distance.',
  example: 'call Submit(unique) to nearest(replica) with (rate: 5/s)',
};
