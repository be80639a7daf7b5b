import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { chosenSuite, projectsOf, slowFiles } from './test/support/suites.ts';
import { isSample } from './test/support/tries.ts';

/** Starts the longest files first, so that no core is idle for long at the end. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification): number => {
      const at = slowFiles.findIndex((file) => moduleId.endsWith(file));
      return at < 0 ? slowFiles.length : at;
    };
    return (await super.sort(files)).sort((a, b) => place(a) - place(b));
  }
}

const shared = {
  setupFiles: ['test/support/native.mjs', 'test/support/cpu-log.mjs', 'test/support/seed.ts', 'test/support/thread-heaps.ts'],
  server: { deps: { external: [/(?<!\/test)\/(src|language-server)\/.*\.ts$/, /\/native\.mjs$/] } },
  ...(isSample && { runner: 'test/support/sample-runner.ts', includeTaskLocation: true }),
  pool: 'forks',
  // Most objects die young. With every case, a process comes close to the default limit of 4 GB.
  execArgv: ['--max-semi-space-size=64', '--max-old-space-size=8192'],
  // The files of a project share their processes, and thus the product's caches.
  isolate: false,
  // These only catch tests that hang, even on a busy machine.
  testTimeout: 1_200_000,
  hookTimeout: 1_200_000,
};

export default defineConfig({
  test: {
    globalSetup: ['test/support/compile.ts'],
    maxWorkers: availableParallelism(),
    sequence: { sequencer: LongestFirst },
    projects: projectsOf(chosenSuite).map((project) => ({ test: { ...shared, ...project } })),
  },
});
