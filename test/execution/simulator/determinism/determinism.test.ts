/*
 * A run is a function of the system, the scenario and the seed. digests.json tells the digests of the scenarios of the examples
 * and of everything.dsys; they must come out the same in this process, with and without a trace, and from the command line,
 * which runs them in workers of a process of its own, under every Node there is: DSYS_NODES may name more executables than
 * this one, separated by colons (VS Code's own does as well). `npm run test:update` rewrites the digests; whoever changes one
 * says why.
 */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../../src/compiler/compile.ts';
import { runOnce } from '../../../../src/execution/simulator/run-once.ts';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import { Package } from '../../../apps/cli/dsys.ts';
import { uncheckedSystems } from '../../../support/library.ts';
import { isSoak, someOf, tries } from '../../../support/tries.ts';

/** Digests of seeds 1 and 2 by scenario. */
type Digests = Readonly<Record<string, readonly string[]>>;

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const goldenPath = fileURLToPath(new URL('digests.json', import.meta.url));
const golden = JSON.parse(readFileSync(goldenPath, 'utf8')) as Record<string, Digests>;
const files = [
  ...readdirSync(join(root, 'examples'))
    .filter((name) => name.endsWith('.dsys') && /^\s*scenario /m.test(readFileSync(join(root, 'examples', name), 'utf8')))
    .map((name) => `examples/${name}`),
  'test/execution/simulator/determinism/everything.dsys',
];
const executables = [process.execPath, ...(process.env.DSYS_NODES?.split(':') ?? [])];
const seeds = [1, 2];
/** What CI runs from the command line: some examples, and everything.dsys. */
const some = [...someOf(files.slice(0, -1), 4).filter((_, at) => at % 4 === 0), ...files.slice(-1)];

/** Checks and compiles a file once, for any number of runs. */
function prepare(file: string) {
  const systems = uncheckedSystems(file).flatMap((code) => expand(code, { isForRuns: true }).system ?? []);
  return systems.flatMap((system) => {
    const programs = system.scenarios.length > 0 ? system.deployments.map(({ index }) => compileDeployment(system, index)) : [];
    return system.scenarios.map((scenario) => ({ system, programs, scenario }));
  });
}

function digestsOf(prepared: ReturnType<typeof prepare>, trace: boolean, of = seeds): Digests {
  const digests: Record<string, string[]> = {};
  for (const { system, programs, scenario } of prepared)
    digests[`${system.name}.${scenario.name}`] = of.map((seed) => runOnce(system, programs, scenario, seed, { trace }).digest);
  return digests;
}

interface Report {
  readonly summary: { readonly error: number };
  readonly scenarios: readonly {
    readonly path: string;
    readonly system: string;
    readonly scenario: string;
    readonly variant: unknown;
    readonly passed: boolean;
    readonly runs: readonly { readonly seed: number; readonly digest: string }[];
  }[];
}

let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

/** All scenarios of some files as `dsys test` runs them, in one process with its workers. */
async function fromTheCommandLine(executable: string, paths: readonly string[], ...options: string[]): Promise<Report> {
  const run = promisify(execFile)(executable, [dsys.bundle, 'test', ...paths, '--format', 'json', ...options], {
    cwd: root,
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    maxBuffer: 256 * 2 ** 20,
  });
  const { stdout } = await run.catch((error: { readonly code?: unknown; readonly stdout: string }) => {
    // everything.dsys has open promises.
    if (error.code !== 1 && error.code !== 3) throw error;
    return error;
  });
  return JSON.parse(stdout) as Report;
}

/** All seeds of all scenarios; CI runs the first seed in `some` files, and the others where it doesn't show yet what is expected. */
async function everyScenario(executable: string): Promise<readonly Report[]> {
  if (isSoak) return [await fromTheCommandLine(executable, files)];
  const first = await fromTheCommandLine(executable, some, '--runs', '1', '--search', '0', '--no-shrink');
  const open = new Set(first.scenarios.filter(({ passed }) => !passed).map(({ path }) => path));
  if (open.size === 0) return [first];
  const rest = await fromTheCommandLine(executable, [...open], '--search', '0');
  return [{ ...first, scenarios: first.scenarios.filter(({ path }) => !open.has(path)), summary: rest.summary }, rest];
}

if (process.env.UPDATE) {
  const written = Object.fromEntries(files.map((file) => [file, digestsOf(prepare(file), false)]));
  writeFileSync(goldenPath, `${JSON.stringify(written, null, 2)}\n`);
}

describe.skipIf(process.env.UPDATE)('the same digests come', () => {
  it.each(files)('in this process, with and without a trace: %s', (file) => {
    const first = seeds.slice(0, tries(2, 1));
    const expected = Object.fromEntries(
      Object.entries(golden[file] ?? {}).map(([name, digests]) => [name, digests.slice(0, first.length)]),
    );
    const prepared = prepare(file);
    // examples.test.ts compares the other runs without a trace.
    const left = prepared.filter(({ scenario }) => isSoak || scenario.vary.length > 0 || !file.startsWith('examples/'));
    expect(expected).toMatchObject(digestsOf(left, false, first));
    expect(digestsOf(prepared, true, first)).toEqual(expected);
  });

  it.each(executables)('in workers of another process, where every scenario shows what it expects: %s', async (executable) => {
    const reports = await everyScenario(executable);
    const scenarios = reports.flatMap((report) => report.scenarios);
    expect(scenarios.filter(({ passed }) => !passed).map(({ path, scenario }) => `${path} ${scenario}`)).toEqual([]);
    expect(reports.map(({ summary }) => summary.error)).toEqual(reports.map(() => 0));
    let compared = 0;
    // The variants of a `vary` line are other systems.
    for (const { path, system, scenario, runs } of scenarios.filter(({ variant }) => !variant)) {
      const expected = golden[path]?.[`${system}.${scenario}`];
      for (const { seed, digest } of runs.filter((each) => seeds.includes(each.seed))) {
        expect(`${path} ${scenario} ${seed}: ${digest}`).toBe(`${path} ${scenario} ${seed}: ${expected?.[seed - 1]}`);
        compared += 1;
      }
    }
    expect(compared).toBeGreaterThan(some.length);
  });
});
