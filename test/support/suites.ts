/*
 * Divides the test files between `npm test` and `npm run test:slow`. A file is quick unless it is listed here or in
 * `slow-tests.json`, so each is loaded once. `tool-tests.json` says which files test a tool.
 */
import { readFileSync } from 'node:fs';

/** `sample` is the part of the slow suite that runs without `--all`. */
export type Suite = 'quick' | 'sample' | 'slow';

/** Undefined if Vitest was started directly, and runs all tests. */
export const chosenSuite = process.env.DSYS_SUITE as Suite | undefined;

/** Longest first. */
const long: readonly string[] = JSON.parse(readFileSync(new URL('../slow-tests.json', import.meta.url), 'utf8'));

/** These need the packed package, the network, git, ps, Redis, Chromium, Helm, Kustomize, Compose, Terraform, Go or pre-commit. */
const needingPrograms = [
  'test/package.test.ts',
  'test/tools/programs/examples.test.ts',
  'test/tools/programs/workloads.test.ts',
  'test/apps/api/installed.test.ts',
  'test/deploy.test.ts',
  'test/pre-commit.test.ts',
  'test/tools/audit/compose-oracle.test.ts',
  'test/tools/audit/deliveries.test.ts',
  'test/tools/audit/gate.test.ts',
  'test/tools/audit/hcl-oracle.test.ts',
  'test/tools/audit/programs.test.ts',
  'test/apps/cli/start.test.ts',
  'test/apps/cli/queue.test.ts',
  'test/apps/cli/queue-server.test.ts',
  'test/apps/cli/html-report.test.ts',
  'test/apps/cli/html-pictures.test.ts',
  'test/apps/panel/frame.test.ts',
  'test/apps/panel/live.test.ts',
  'test/apps/panel/study.test.ts',
  'test/apps/panel/stage/examples.test.ts',
  'test/apps/panel/stage/components.test.ts',
  'test/apps/panel/stage/network-pictures.test.ts',
  'test/apps/panel/stage/generated.test.ts',
  'test/apps/panel/stage/copies.test.ts',
  'test/apps/panel/stage/members.test.ts',
  'test/apps/panel/stage/spread.test.ts',
  'test/apps/panel/stage/stage.test.ts',
  'test/apps/panel/stage/figures.test.ts',
  'test/apps/panel/stage/moments.test.ts',
  'test/output/editor-api/run-story.test.ts',
  'test/apps/cli/mcp.test.ts',
  'test/pipeline/diff/revisions.test.ts',
  'test/compare-builds.test.ts',
  'test/servers/servers.test.ts',
  'test/servers/libp2p.test.ts',
];

export const slowFiles = [...needingPrograms, ...long];

interface ToolTests {
  /** The one slow file that runs without `--all`. */
  readonly realRun: string;
  /** Files, and folders with a closing slash. */
  readonly paths: readonly string[];
}

export const toolTests: Readonly<Record<string, ToolTests>> = JSON.parse(
  readFileSync(new URL('../tool-tests.json', import.meta.url), 'utf8'),
);

function needsAll(file: string): boolean {
  return Object.values(toolTests).some(({ realRun, paths }) => file !== realRun && paths.some((path) => file.startsWith(path)));
}

const filesOf = { sample: slowFiles.filter((file) => !needsAll(file)), slow: slowFiles };

const isolated = [
  // Its mock would stay in the helpers that later files import.
  'test/pipeline/diff/audit-wording.test.ts',
  // These limit their CPU time, which would include collecting the garbage of other files.
  'test/analysis/checks/timing/questions.test.ts',
  'test/language/frontend/parser.test.ts',
];

/** Vitest's projects, with the files of a suite. */
export function projectsOf(suite: Suite | undefined) {
  const listed = suite === 'sample' || suite === 'slow' ? filesOf[suite] : undefined;
  const include = listed ?? ['test/**/*.test.ts'];
  const exclude = suite === 'quick' ? slowFiles : [];
  const otherFiles = listed ? isolated.filter((file) => !listed.includes(file)) : exclude;
  return [
    { name: 'shared', include, exclude: [...exclude, ...isolated] },
    { name: 'isolated', include: isolated, exclude: otherFiles, isolate: true },
  ];
}
