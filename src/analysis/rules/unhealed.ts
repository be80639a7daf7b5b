import type { Facts } from '../facts/facts.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { NoAnswer } from './questions/answer.ts';

/** Fails the clause if a partition never heals, because `longest_partition` then has no value. */
export function throwWhereUnhealed(facts: Facts): void {
  if (longestPartition(facts) === null) throw new NoAnswer(unhealed);
}

export function isUnhealed(error: unknown): boolean {
  return error instanceof NoAnswer && error.refutation === unhealed;
}

const unhealed = {
  code: 'DS3005',
  fact: { kind: 'unhealed' },
  short: 'a partition can last forever',
  why: 'Both sides can diverge without limit until the partition heals.',
  help: 'No setting outlasts a partition that never ends. Use a protocol that tolerates one, or accept the risk.',
} as const;
