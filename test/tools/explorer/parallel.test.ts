import { mkdtempSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import type { SavedProgress } from '../../../src/pipeline/saved-progress.ts';
import { ControlWord, dismiss, groupMemory } from '../../../src/pipeline/workers/exploration/group-memory.ts';
import type { ExploreOptions } from '../../../src/tools/explorer/explore.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText, OftenSaved, outcomeOf, savedIn } from './kit.ts';
import type { Share } from './parallel-worker.ts';
import { randomRules } from './plain-rules.ts';
import { randomProtocol, randomTalk } from './random-protocol.ts';
import { randomBookkeeping, randomCrowd, randomRelay } from './reducible-systems.ts';

/* Workers that divide a search come to the same result as one alone: verdicts, runs, and every count. */

const folder = mkdtempSync(join(tmpdir(), 'dsys-divided-'));
const file = join(folder, 'worker.mjs');
beforeAll(async () => {
  const entry = new URL('parallel-worker.ts', import.meta.url).pathname;
  const banner = { js: `import { createRequire } from 'node:module'; const require = createRequire(${JSON.stringify(import.meta.url)});` };
  await build({ entryPoints: [entry], outfile: file, bundle: true, platform: 'node', format: 'esm', logLevel: 'error', banner });
});
afterAll(async () => {
  await Promise.all(threads.map((thread) => thread.terminate()));
  rmSync(folder, { recursive: true });
});

/** They stay: starting one takes longer than most searches. */
const threads: Worker[] = [];

function divided(
  text: string,
  options: ExploreOptions,
  workers: number,
  isRelayed: boolean,
  saved: SavedProgress | null = null,
): Promise<unknown> {
  const memory = groupMemory(workers);
  Atomics.store(memory.control, ControlWord.asked, workers - 1);
  return new Promise((resolve, reject) => {
    for (let worker = 0; worker < workers; worker++) {
      const thread = threads[worker] ?? new Worker(file);
      threads[worker] = thread;
      thread.removeAllListeners();
      thread.on('error', (error) => {
        // The others wait for it.
        for (const each of threads.splice(0)) void each.terminate();
        reject(error);
      });
      thread.on('message', (outcome) => {
        dismiss(memory);
        resolve(outcome);
      });
      thread.postMessage({ text, options, memory, worker, isRelayed, saved } satisfies Share);
    }
  });
}

describe('the same with one worker and with several', () => {
  test.each(numbersOf(120, 14))('random protocol %i', async (seed) => {
    const random = new Random(seed, 'divided');
    const oneIn = (count: number): boolean => random.nextInt(count) === 0;
    const talks = !oneIn(3);
    const protocol = talks ? randomTalk(random, !oneIn(3)) : randomProtocol(random, false);
    const faults = `crash ${random.nextInt(2)} of r with (recovers: ${oneIn(2)})  duplicate ${oneIn(3) ? 1 : 0}%  byzantine ${oneIn(5) ? 1 : 0} of r  ${oneIn(2) ? 'partition with (for: 3ms)' : ''}  ${oneIn(4) ? 'omission 1 of [r[0]]' : ''}  ${oneIn(3) ? 'pause 1 of r with (for: 4ms)' : ''}`;
    const text = `${protocol}
system S {
  node r[${2 + random.nextInt(2)}]
  node c
  timing partially_synchronous(delay: 3ms, gst: 0s)
  faults F { ${faults} }
  run ${talks ? 'Talk' : 'Small'} on r
  explore Q under F (${oneIn(4) ? 'duration: 9ms, step: 3ms' : `timeouts: ${1 + random.nextInt(2)}`}, states: ${500 + random.nextInt(6_000)}) {
    call Do(x: 0) from c to any(r)
    call Do(x: 1) from c to r[0]${oneIn(2) && !faults.includes('pause') ? ' with (timeout: 3ms, retries: 1)' : ''}
    ${oneIn(4) ? '' : 'expect violated(One)  expect violated(Two)'}
  }
}`;
    const options = { maxUnreducedStates: oneIn(2) ? 100 : Number.POSITIVE_INFINITY, minParallelStates: 1 + random.nextInt(100) };
    await expectSameEverywhere(text, options, seed, random);
  });

  const generators = [randomRelay, randomRelay, randomCrowd, randomBookkeeping];
  test.each(numbersOf(40, 4))('random system for the reductions %i', async (seed) => {
    const random = new Random(seed, 'divided and reduced');
    const text = generators[seed % generators.length]!(random);
    await expectSameEverywhere(text, { maxUnreducedStates: 20, minParallelStates: 1 + random.nextInt(30) }, seed, random);
  });

  test.each(numbersOf(30, 3))('random constraints, instant messages and timer budgets %i', async (seed) => {
    const random = new Random(seed, 'divided with rules');
    const options = { maxUnreducedStates: seed % 2 === 0 ? 20 : Number.POSITIVE_INFINITY, minParallelStates: 1 + random.nextInt(10) };
    await expectSameEverywhere(randomRules(random, false).text, options, seed, random);
  });

  async function expectSameEverywhere(text: string, options: ExploreOptions, seed: number, random: Random): Promise<void> {
    const alone = outcomeOf(exploredText(text, options).explored);
    expect(await divided(text, options, 2 + (seed % 2), seed % 3 === 0)).toEqual(alone);
    // Killed anywhere, it goes on, with one worker or with several.
    const kept = mkdtempSync(join(folder, 'saved-'));
    const resume = (saved: SavedProgress) =>
      outcomeOf(exploredText(text, { ...options, checkpoints: new OftenSaved(saved, true) }).explored);
    expect(resume(await savedIn(kept))).toEqual(alone);
    const { search, start, bytes } = await savedIn(kept);
    if (search < 0) return;
    truncateSync(join(kept, `${search}.search`), start + random.nextInt(bytes - start + 1));
    const cut = await savedIn(kept);
    expect(await divided(text, options, 2, seed % 3 === 1, cut)).toEqual(alone);
    if (cut.search >= 0) truncateSync(join(kept, `${cut.search}.search`), cut.bytes);
    expect(resume(await savedIn(kept))).toEqual(alone);
  }

  test.each([false, true])('strides of many batches, relayed: %s', async (isRelayed) => {
    const text = `${readFileSync(new URL('../../../library/consensus/paxos.dsys', import.meta.url), 'utf8')}
system S {
  node replica[3]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults F { crash 1 of replica }
  run Paxos on replica
  explore Q under F (states: 90000) {
    call Propose(value: "a") from client to replica[0]
    call Propose(value: "b") from client to replica[1]
  }
}`;
    const options = { maxUnreducedStates: Number.POSITIVE_INFINITY, minParallelStates: 20_000 };
    const alone = outcomeOf(exploredText(text, options).explored);
    expect(alone.states).toBeGreaterThan(90_000);
    expect(await divided(text, options, 3, isRelayed)).toEqual(alone);
  });
});
