/* The thread that serves a call of the API. It validates the arguments, and answers with the JSON report. */

import { parentPort, workerData } from 'node:worker_threads';
import * as z from 'zod';
import { renderJson } from '../../output/report/json.ts';
import { SourceLocator } from '../../output/report/sources.ts';
import type { SimulationPool } from '../../pipeline/workers/pool.ts';
import type { ApiAnswer, ApiCall } from './call.ts';
import { checkFiles } from './check.ts';
import { Checker } from './checker.ts';
import { UsageError } from './exit-code.ts';
import { exploreFile } from './explorations.ts';
import { collectFiles, singleFile, withText } from './files.ts';
import { maxSeed } from './max-seed.ts';
import type { Monitor } from './monitor.ts';
import { Results } from './results.ts';
import { simulateFile } from './scenarios.ts';
import { simulationPool } from './simulate.ts';

const path = z.string().min(1);
const source = z.union([path, z.strictObject({ path, text: z.string() })], 'expected a path, or an object with `path` and `text`');
const sources = z.array(source).min(1, 'expected at least one file');
const name = z.string().optional();
const count = z.int().min(1).optional();
const set = z
  .record(z.string(), z.union([z.string(), z.number(), z.boolean()], 'expected a string, a number or a boolean'))
  .default({})
  .transform((values) => Object.entries(values).map(([constant, value]) => `${constant}=${value}`));
const checkOptions = z.strictObject({ set });
const simulateOptions = checkOptions.extend({
  system: name,
  scenario: name,
  seed: z.int().min(0).max(maxSeed).optional(),
  runs: z.int().min(1).max(maxSeed).optional(),
  search: z.int().min(0).max(maxSeed).optional(),
  jobs: count,
  program: z
    .union([path, z.record(z.string().regex(/^\w+$/), path)], 'expected a path, or paths by name')
    .default({})
    .transform((given) => (typeof given === 'string' ? [given] : Object.entries(given).map((entry) => entry.join('=')))),
});
const exploreOptions = checkOptions.extend({ system: name, exploration: name, memory: count, jobs: count });

/** The host aborts a call by ending this thread, so this monitor is never interrupted. */
const silent: Monitor = {
  progress: { update: () => undefined },
  signal: new AbortController().signal,
  // Only saved explorations complain, and the API has none.
  complain: () => undefined,
  isInterrupted: async () => false,
};

export async function answerCall(): Promise<void> {
  const call = workerData as ApiCall;
  const answer = (message: ApiAnswer): void => parentPort?.postMessage(message);
  try {
    const checker = checkerOf(call);
    answer({ json: await perform(call, checker) });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    answer({ usage: error.message });
  }
}

function checkerOf(call: ApiCall): Checker {
  const uris = valid(sources, call.sources, 'sources').flatMap((each) => {
    if (typeof each !== 'string') return withText(each.path, each.text);
    // Standard input belongs to the host, so `-` is a file like any other.
    const named = each === '-' ? './-' : each;
    return call.name === 'check' ? collectFiles([named]) : singleFile(named);
  });
  return new Checker([...new Set(uris)]);
}

async function perform(call: ApiCall, checker: Checker): Promise<string> {
  const jsonOf = (results: Results): string => renderJson(results.withRanFile(results.report()), new SourceLocator(checker.sources));
  switch (call.name) {
    case 'repair': {
      valid(z.strictObject({}), call.options, 'options');
      const [uri = ''] = checker.uris;
      return JSON.stringify(await checker.repair(uri, silent));
    }
    case 'check': {
      checker.override(valid(checkOptions, call.options, 'options').set);
      const results = new Results('check');
      await checkFiles(silent, checker, results);
      return jsonOf(results);
    }
    case 'simulate': {
      const options = valid(simulateOptions, call.options, 'options');
      return jsonOf(await withWorkers(options.jobs, (pool) => simulateFile(silent, pool, checker, options)));
    }
    case 'explore': {
      const options = valid(exploreOptions, call.options, 'options');
      return jsonOf(await withWorkers(options.jobs, (pool) => exploreFile(silent, pool, checker, options)));
    }
  }
}

function withWorkers(jobs: number | undefined, work: (pool: SimulationPool) => Promise<Results>): Promise<Results> {
  const pool = simulationPool(jobs);
  pool.startFirst();
  return work(pool).finally(() => pool.close());
}

function valid<Value>(schema: z.ZodType<Value>, given: unknown, what: string): Value {
  const parsed = schema.safeParse(given);
  if (parsed.success) return parsed.data;
  throw new UsageError(parsed.error.issues.map((issue) => `${[what, ...issue.path].join('.')}: ${issue.message}`).join('; '));
}
