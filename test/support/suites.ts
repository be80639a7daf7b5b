/* Divides the test files between `npm test` and `npm run test:slow`. A file that isn't listed here belongs to `npm test`. */

/** Longest first. */
const long = [
  'test/library/wrong-holds.test.ts',
  'test/upgrade/upgrade.test.ts',
  'test/simulator/determinism/determinism.test.ts',
  'test/prover/library.test.ts',
  'test/prover/generated.test.ts',
  'test/prover/benchmarks.test.ts',
  'test/examples.test.ts',
  'test/cli/realistic-systems.test.ts',
  'test/assess/witnesses.test.ts',
  'test/changes/simulation.test.ts',
  'test/library/pauses.test.ts',
  'test/cli/process.test.ts',
  'test/pipeline/incremental.property.test.ts',
  'test/explorer/simulation.test.ts',
  'test/explorer/parallel.test.ts',
  'test/prover/translator.test.ts',
  'test/cli/run-reports.test.ts',
  'test/recorded/simulated-logs.test.ts',
  'test/explorer/features.test.ts',
  'test/library/replication.test.ts',
  'test/prover/prove.test.ts',
  'test/langium/services.test.ts',
  'test/cli/stored-files.test.ts',
  'test/library/borders.test.ts',
  'test/library/consensus.test.ts',
  'test/simulator/shrink/shrink.test.ts',
  'test/workers/pool.test.ts',
  'test/services/partitions.test.ts',
  'test/library/ledger.test.ts',
  'test/language/mutations.test.ts',
  'test/language-server/system-view.test.ts',
  'test/planted/planted.test.ts',
  'test/library/service.test.ts',
  'test/library/shared-roles.test.ts',
  'test/library/catalogue.test.ts',
  'test/library/transaction.test.ts',
  'test/mutations/library-mutations.test.ts',
  'test/explorer/faults.test.ts',
  'test/language/format.test.ts',
  'test/language-server/edits.test.ts',
  'test/library/broadcast.test.ts',
  'test/explorer/reductions.test.ts',
  'test/library/membership.test.ts',
  'test/ci.test.ts',
  'test/language-server/suggestions.test.ts',
  'test/simulator/broadcasts.test.ts',
  'test/library/product-limits.test.ts',
  'test/library/architectures.test.ts',
  'test/library/reported.test.ts',
  'test/cli/campaign-kills.test.ts',
  'test/library/deployments.test.ts',
  'test/simulator/random-scenarios.test.ts',
  'test/history/exhaustive.test.ts',
  'test/cli/resume.test.ts',
  'test/explorer/abstraction.test.ts',
  'test/library/sharding.test.ts',
  'test/library/dht.test.ts',
  'test/library/streaming.test.ts',
  'test/library/storage.test.ts',
  'test/library/consistency.test.ts',
];

/** These need the packed package, the network, git, ps, Redis, Chromium, Helm, Kustomize, Compose or Go. */
const needingPrograms = [
  'test/programs/examples.test.ts',
  'test/package.test.ts',
  'test/api/installed.test.ts',
  'test/deploy.test.ts',
  'test/audit/programs.test.ts',
  'test/cli/start.test.ts',
  'test/cli/queue.test.ts',
  'test/cli/queue-server.test.ts',
  'test/cli/html-report.test.ts',
  'test/cli/mcp.test.ts',
  'test/diff/revisions.test.ts',
  'test/servers/servers.test.ts',
];

export const slowFiles = [...long, ...needingPrograms];

/** These must start with empty caches. `vi.resetModules` doesn't empty them, because Node itself loads the product's modules. */
const isolated = ['test/pipeline/caches.test.ts'];

/** Vitest's projects. */
export const suites = [
  { name: 'quick', include: ['test/**/*.test.ts'], exclude: [...slowFiles, ...isolated] },
  { name: 'isolated', include: isolated, exclude: [], isolate: true },
  { name: 'slow', include: slowFiles, exclude: [] },
];
