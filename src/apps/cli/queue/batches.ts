import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import * as z from 'zod';
import type { CoverageData } from '../../../execution/simulator/verdicts/coverage.ts';
import type { BatchResult } from '../../../pipeline/workers/batch-task.ts';
import { SeedBlock } from '../../../stored/campaign/seed-block.ts';
import { installed, toolVersion } from '../../api/installation.ts';

/*
 * The messages that controllers and workers exchange through the queue. They are untrusted input: sizes are limited,
 * every field is validated, and specifications are sent as source text, which is parsed and checked like any other
 * file.
 */

/** The prefix of all keys on the server. */
export const prefix = 'dsys';
/** How long the server keeps unused data. */
export const keepSeconds = 3_600;
/** The maximum size of a specification from the server, and of a decompressed block. */
const maxTextLength = 64 * 1024 * 1024;
const maxUnpackedBytes = 512 * 1024 * 1024;
/** The maximum number of seeds in a batch. */
const maxSeeds = 10_000;

/** Identifies the build by its version and a hash of the worker's code, so that seeds from different builds are never mixed. */
export function buildName(): string {
  // This also covers the files that the worker loads, because their names contain a hash of their content.
  const text = readFileSync(installed('dist/worker/worker.cjs'));
  return `${toolVersion()}-${createHash('sha256').update(text).digest('hex').slice(0, 8)}`;
}

const name = z.string().max(1_000);
const number = z.number().nonnegative();

const specification = z.strictObject({
  /** The path of the file that is run. */
  file: name,
  sources: z.array(z.strictObject({ path: name, text: z.string() })).max(10_000),
  system: name,
  settings: z.array(z.string().max(100_000)).max(1_000),
});
export type QueuedSpecification = z.infer<typeof specification>;

const batch = z.strictObject({
  /** The id of the controller that wants the result. */
  controller: name,
  /** The `hashOf` the specification's text. */
  specification: name,
  scenario: name,
  variant: name.nullable(),
  endsWhenLost: z.boolean().optional(),
  /** `--schedule`, as `scheduleText` writes it. */
  schedule: name.nullable(),
  /** Only the ids: a worker never runs a program from the queue, but only those that it was started with. */
  programs: z.array(name).max(1_000).optional(),
  coverage: z.boolean(),
  safetyOnly: z.boolean(),
  /** The seeds as arithmetic progressions: the first seed, the step and the count. */
  seeds: z.array(z.tuple([number, number, number])).max(maxSeeds),
});
export type Batch = z.infer<typeof batch>;

const share = z.strictObject({
  controller: name,
  specification: name,
  exploration: name,
  /** The unique id of the search. `seat` is the worker's position among its `seats`. */
  search: z.uuid(),
  seats: z.int().min(2).max(64),
  seat: z.int().min(1).max(63),
});
/** A request to take part in a distributed exploration. */
export type QueuedShare = z.infer<typeof share>;

/** Validates a share, and throws if it is malformed. */
export const readShare = (data: unknown): QueuedShare => share.parse(data);

const counts = z.array(number);
const coverage = z.strictObject({
  runs: number,
  changes: number,
  deployments: z.array(
    z.strictObject({
      points: counts,
      sent: counts,
      delivered: counts,
      lost: counts,
      timers: counts,
      calls: counts,
      answers: counts,
      events: counts,
    }),
  ),
  faults: z.record(z.string(), number),
  registers: counts.length(4_096),
});

const result = z.union([
  z.strictObject({
    blocks: z.array(z.string()),
    coverage: coverage.nullable(),
    death: z.strictObject({ seed: number.nullable(), memoryMb: number.nullable(), exitCode: number.nullable() }).nullable(),
    milliseconds: number,
  }),
  /** The worker couldn't set up the part. */
  z.literal('refused'),
  /** The worker dropped the batch because its controller seemed to be gone. */
  z.literal('abandoned'),
]);

export function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

/** Parses and validates a specification, and throws if it is malformed. */
export function readSpecification(text: string): QueuedSpecification {
  if (text.length > maxTextLength) throw new Error('the specification is too long');
  return specification.parse(JSON.parse(text));
}

/** Validates a batch and expands its seeds. Throws if it is malformed. */
export function readBatch(data: unknown): Batch & { readonly all: readonly number[] } {
  const found = batch.parse(data);
  if (found.seeds.reduce((sum, [, , count]) => sum + count, 0) > maxSeeds) throw new Error('the batch has too many seeds');
  return { ...found, all: found.seeds.flatMap(([first, step, count]) => Array.from({ length: count }, (_, at) => first + at * step)) };
}

/** Compresses ascending seeds to arithmetic progressions. */
export function seriesOf(seeds: readonly number[]): [number, number, number][] {
  const series: [number, number, number][] = [];
  for (const seed of seeds) {
    const last = series.at(-1);
    if (last && (last[2] === 1 || seed === last[0] + last[1] * last[2])) {
      if (last[2] === 1) last[1] = seed - last[0];
      last[2] += 1;
    } else series.push([seed, 1, 1]);
  }
  return series;
}

export type WrittenResult = z.infer<typeof result>;

export function writeResult(found: BatchResult): Exclude<WrittenResult, string> {
  const blocks = found.blocks.map((block) => deflateRawSync(block, { level: 1 }).toString('base64'));
  return { ...found, blocks, coverage: found.coverage as z.infer<typeof coverage> | null };
}

/** Validates a result. Throws if it is malformed or contains seeds that were not requested. */
export function readResult(value: unknown, asked: readonly number[]): BatchResult | 'refused' | 'abandoned' {
  const found = result.parse(value);
  if (typeof found === 'string') return found;
  const known = new Set(asked);
  const blocks = found.blocks.map(
    (text) => new Uint8Array(inflateRawSync(Buffer.from(text, 'base64'), { maxOutputLength: maxUnpackedBytes })),
  );
  const isAsked = blocks.every((block) => new SeedBlock(block).seeds.every((seed) => known.delete(seed)));
  if (!isAsked || (found.death && !known.has(found.death.seed ?? -1))) throw new Error('the result is about other seeds');
  return { ...found, blocks, coverage: found.coverage as CoverageData | null };
}
