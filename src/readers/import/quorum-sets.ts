import type { Json } from './json.ts';
import type { ImportedQuorumSet } from './network.ts';

/** The limit on nested quorum sets. No real network comes close to it. */
export const maxDepth = 16;

/**
 * Reads a quorum set in the crawlers' format (`threshold`, `validators`, `innerQuorumSets`) or in stellar-core's (`t`,
 * and `v` for both validators and inner sets). Returns null for the placeholder of an unknown quorum set.
 */
export function quorumSet(json: Json, depth = 1): ImportedQuorumSet | null {
  if (depth > maxDepth) json.fail(`is nested deeper than ${maxDepth} levels`);
  const members = json.field('validators', 'v');
  const innerSets = json.field('innerQuorumSets', 'inner_quorum_sets', 'innerSets');
  const listed = members.isMissing ? [] : members.list();
  const sets = [...listed.filter(({ isObject }) => isObject), ...(innerSets.isMissing ? [] : innerSets.list())];
  const isUnknown = members.isMissing && innerSets.isMissing && json.entries().length > 1;
  if (isUnknown) json.fail('names no validators: expected `validators` and `innerQuorumSets`, or `v`');
  return combined(
    json.field('threshold', 't'),
    listed.filter(({ isObject }) => !isObject).map((validator) => validator.string()),
    sets.map((set) => quorumSet(set, depth + 1)),
  );
}

export function combined(
  threshold: Json,
  validators: readonly string[],
  sets: readonly (ImportedQuorumSet | null)[],
): ImportedQuorumSet | null {
  const inner = sets.map((set) => set ?? { threshold: 1, validators: [], inner: [] });
  const count = threshold.number();
  if (!Number.isInteger(count) || count < 0) threshold.fail(`must be a whole number, 0 or more, not ${count}`);
  // Crawlers write an empty set with a positive threshold for a quorum set that they haven't seen.
  if (validators.length === 0 && inner.length === 0 && count > 0) return null;
  return { threshold: Math.min(count, validators.length + inner.length + 1), validators, inner };
}
