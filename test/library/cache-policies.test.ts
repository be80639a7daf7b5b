import * as fc from 'fast-check';
import { test } from 'vitest';
import { fileWith, resultsOf } from '../support/replays.ts';
import { casesOf } from '../support/tries.ts';

function hits(policy: string, keys: readonly number[]): number | null | undefined {
  const calls = keys.map((key, at) => `at ${at}s call Get(key: ${key}) from edge to edge`);
  const { systems } = fileWith(`import Cache from "dsys/service/cache"
    system Hits {
      node edge  node origin
      run Cache(capacity: 3, ttl: 1h, policy: Policy.${policy}) on cache: edge, store: origin
      scenario Reads (duration: 1min, seeds: 1) { ${calls.join('\n')} expect count(Hit) >= 0 }
    }`);
  return resultsOf(systems[0]!)[0]!.verdicts[0]!.measured![0]!.value;
}

test.each(['Lru', 'Lfu', 'Fifo'])("the hits of %s don't depend on how the keys are numbered", async (policy) => {
  const agrees = (keys: number[]): boolean =>
    hits(policy, keys) ===
    hits(
      policy,
      keys.map((key) => 5 - key),
    );
  await fc.assert(fc.property(fc.array(fc.nat(5), { minLength: 20, maxLength: 40 }), agrees), casesOf(100, 10));
});
