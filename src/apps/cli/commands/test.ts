import type { SystemCode } from '../../../language/model/system-code.ts';
import { failureOf } from '../../../output/report/statements.ts';
import type { CheckReport } from '../../../pipeline/api.ts';
import type { SimulationPool } from '../../../pipeline/workers/pool.ts';
import { playIn } from '../../api/check.ts';
import { Checker } from '../../api/checker.ts';
import { collectFiles } from '../../api/files.ts';
import { readPrograms, requireUse, withoutProgram } from '../../api/programs.ts';
import { reportScenarios } from '../../api/report-scenarios.ts';
import { exploreAll, type Searched, searchOrders, simulate, type TimedReport } from '../../api/simulate.ts';
import type { TestOptions } from '../options.ts';
import { Output } from '../output.ts';
import { withPool } from '../pool.ts';
import type { Terminal } from '../terminal.ts';

interface Job {
  readonly uri: string;
  readonly code: SystemCode;
  readonly scenario: string;
  readonly explores: boolean;
}

/** `dsys test PATH…` checks the files, runs all scenarios and explorations concurrently, and reports them in order. */
export function test(terminal: Terminal, paths: readonly string[], options: TestOptions): Promise<void> {
  const checker = new Checker(collectFiles(paths, options.stdinFilename));
  return withPool(terminal, checker, options, (openPool) => testAll(terminal, checker, options, openPool));
}

async function testAll(terminal: Terminal, checker: Checker, options: TestOptions, openPool: () => Promise<SimulationPool>): Promise<void> {
  const constants = checker.override(options.set);
  const programs = await readPrograms(options.program);
  if (programs.length > 0)
    requireUse(
      programs,
      checker.uris.flatMap((uri) => checker.systemsOf(uri)),
    );
  const checks: CheckReport[] = [];
  const output = new Output(terminal, 'test', checker.sources, options, async (report, places) => {
    const { htmlOf, testedSystems } = await import('../html-report.ts');
    const { recordRuns } = await import('../played-runs.ts');
    const played = await recordRuns(terminal, await openPool(), report.scenarios, checks, { constants, programs });
    // The views take long, and SIGTERM mustn't wait for them.
    await terminal.isInterrupted();
    const systems = testedSystems(report, checks).map((system) => ({ ...system, played }));
    return htmlOf(systems, places, 'test', failureOf(report));
  });
  const jobs: Job[] = [];
  for (const uri of checker.uris) {
    const title = `checking ${checker.sources.pathOf(uri)}`;
    terminal.progress.update(title);
    const begun = process.uptime();
    const calculated = options.strict ? await checker.vary(checker.check(uri), output.hidesHints) : checker.check(uri);
    const report = await checker.addRuns(calculated, 'test', playIn(openPool, terminal, title));
    if (output.has('html')) checks.push(report);
    output.file(checker.fileReport(report, output, begun, (code) => withoutProgram(programs, code)));
    const runnable = report.systems.filter(({ runnable, code }) => runnable && withoutProgram(programs, code).length === 0);
    for (const { code, findings } of runnable) {
      jobs.push(...code.scenarios.map(({ name }) => ({ uri, code, scenario: name, explores: false })));
      // The check has already reported that this system can't be explored.
      if (findings.some((finding) => finding.code === 'DS1090')) continue;
      jobs.push(...code.explorations.map(({ name }) => ({ uri, code, scenario: name, explores: true })));
    }
    if (await terminal.isInterrupted()) {
      output.stop('cancelled');
      jobs.length = 0;
      break;
    }
  }
  const results = new Array<{ readonly report: TimedReport; readonly searched: Searched } | undefined>(jobs.length);
  let printed = 0;
  const printReady = (): void => {
    for (; printed < jobs.length && results[printed] !== undefined; printed++) {
      const { uri, code } = jobs[printed] as Job;
      const { report, searched } = results[printed] as NonNullable<(typeof results)[number]>;
      reportScenarios(output, checker.sources.pathOf(uri), code, report, searched, options);
      output.late(uri, report.findings);
      output.stop(report.stopped);
    }
  };
  // All scenarios share one pool, so a long scenario gets the workers that short ones have released.
  const pool = await openPool();
  await Promise.all(
    jobs.map(async ({ code, scenario, explores }, index) => {
      const asked = { ...options, constants, programs, trace: false, runsListed: output.runsListed };
      if (explores) {
        results[index] = { report: await exploreAll(terminal, pool, code, scenario, constants), searched: { runs: 0, found: null } };
        printReady();
        return;
      }
      const report = await simulate(terminal, pool, code, scenario, asked);
      results[index] = { report, searched: await searchOrders(terminal, pool, code, scenario, asked, report) };
      printReady();
    }),
  );
  if (terminal.signal.aborted) output.stop('cancelled');
  process.exitCode = await output.finish();
}
