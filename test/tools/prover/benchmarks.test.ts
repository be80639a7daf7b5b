/** `--suggest` completes standard benchmarks and proofs of the library whose lemmas have been removed. docs/guides/proving.md has Raft. */
import { expect, test } from 'vitest';
import { libraryUri } from '../../../src/language/frontend/library.ts';
import { suggestLemmas } from '../../../src/tools/prover/pipeline/suggest-lemmas.ts';
import { defaultSteps } from '../../../src/tools/prover/result.ts';
import { benchmark, lemmasFor, library, proved, uri } from './support.ts';
import { z3 } from './z3.ts';

const libraryFiles = library.list().map((path) => ({ uri: libraryUri(path), text: library.read(path) ?? '' }));
const benchmarks = ['toy-consensus', 'ring-election', 'lock-server'];

test.for(benchmarks)('%s is proved with its own lemmas', { timeout: 600_000 }, async (name) => {
  expect((await proved(benchmark(name))).verdict).toBe('proved');
});

test.for([...benchmarks, 'MajorityVote', 'Flooding', 'Plumtree', 'EventBus', 'Retry'])(
  'finds lemmas for %s',
  { timeout: 600_000 },
  async (name) => {
    const whole = benchmarks.includes(name) ? benchmark(name) : lemmasFor(name);
    const text = whole.replace(/^lemmas \w+ for (\w+).*(proof \w+).*/ms, 'lemmas L for $1 { $2 }');
    const { isComplete, lines } = suggestLemmas({ uri, files: [{ uri, text }, ...libraryFiles] }, 'L', await z3(), defaultSteps, () => {});
    expect(isComplete).toBe(true);
    expect(lines.length).toBeLessThanOrEqual(8);
  },
);
