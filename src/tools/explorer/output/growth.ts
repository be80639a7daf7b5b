import { counted, formatCount } from '../../../base/units.ts';
import type { Instance, Program } from '../../../compiler/program.ts';
import type { ExplorationResult } from '../explore.ts';

/** This many node states are enough to show which variables keep taking new values. */
const maxSampledStates = 20_000;
/** A variable with more values than this, or more messages in flight, is reported as a cause. */
const manyValues = 8;
/** A variable with more values than this is probably an unbounded counter. */
const unboundedValues = 1_000;

/** Explains why the state space grew, and how to bound it. */
export function growthOf(explored: ExplorationResult): readonly string[] {
  const { abstractionFailure, cache, maxInFlight, limits, calls, ending } = explored;
  const values = cache.programs.map(({ state }) => state.map(() => new Set<string>()));
  const instances: (Instance | undefined)[][] = cache.programs.map(() => []);
  for (let state = 0; state < Math.min(cache.nodeStates.count, maxSampledStates); state++) {
    const node = cache.nodeStates.nodeOf(state);
    cache.nodeStates.loadInto(state, instances);
    for (const [deployment, program] of cache.programs.entries()) {
      const instance = instances[deployment]?.[node];
      if (!instance) continue;
      for (const [at, { type }] of program.state.entries()) values[deployment]?.[at]?.add(program.canonical(instance.read(at), type));
    }
  }
  const largest = cache.programs
    .flatMap((program: Program, deployment) => program.state.map(({ name }, at) => ({ name, count: values[deployment]?.[at]?.size ?? 0 })))
    .sort((a, b) => b.count - a.count)
    .filter(({ count }) => count > manyValues)
    .slice(0, 2);
  const grown = largest.map(({ name, count }) => `\`${name}\` took ${formatCount(count)} different values`);
  if (maxInFlight > manyValues) grown.push(`up to ${counted(maxInFlight, 'message')} were in flight at the same time`);
  const fewer = [
    ...(limits.timeouts !== null && limits.timeouts > 0 ? ['fewer `timeouts`'] : []),
    ...(limits.crashes > 0 ? ['fewer `crashes`'] : []),
    ...(limits.pauses > 1 ? ['fewer `pauses`'] : []),
    ...(limits.slow > 0 ? ['no slow nodes'] : []),
    ...(calls.length > 1 ? ['fewer calls'] : []),
    'fewer nodes',
  ];
  const more = ending === 'memory' ? 'raise `--memory`' : 'raise `states`';
  return [
    ...(abstractionFailure ? [abstractionFailure] : []),
    ...grown,
    ...(explored.mayAbstract && maxInFlight > manyValues ? ['to try a proof with far fewer states, add `abstraction: true`'] : []),
    ...(largest.some(({ count }) => count > unboundedValues) ? ['if a variable grows without end, bound it with a `constraint`'] : []),
    `to finish the search, use ${fewer.join(' or ')}, or ${more}`,
    'to look for bugs in longer runs without a proof, hunt with `--hunt` or `hunt: true`',
  ];
}
