import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';

test("the flags of the tests' process don't enlarge the heap of a thread", async () => {
  const code = "require('node:worker_threads').parentPort.postMessage(require('node:v8').getHeapStatistics().heap_size_limit)";
  const resourceLimits = { maxOldGenerationSizeMb: 64, maxYoungGenerationSizeMb: 48 };
  const [bytes] = await once(new Worker(code, { eval: true, resourceLimits }), 'message');
  expect(bytes / 2 ** 20).toBeLessThanOrEqual(64 + 48);
});
