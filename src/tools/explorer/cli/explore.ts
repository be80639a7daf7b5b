import { Checker } from '../../../apps/api/checker.ts';
import { UsageError } from '../../../apps/api/exit-code.ts';
import { explorableSystems, explorationsOf, withTimingGaps } from '../../../apps/api/explorations.ts';
import { singleFile } from '../../../apps/api/files.ts';
import { reportScenarios } from '../../../apps/api/report-scenarios.ts';
import { exploreAll } from '../../../apps/api/simulate.ts';
import type { ExploreOptions } from '../../../apps/cli/options.ts';
import { Output } from '../../../apps/cli/output.ts';
import { withPool } from '../../../apps/cli/pool.ts';
import type { Terminal } from '../../../apps/cli/terminal.ts';
import { retrying } from '../../../apps/cli/waiting.ts';
import { counted, formatCount } from '../../../base/units.ts';
import type { ScenarioResult } from '../../../execution/simulator/result.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { SimulationPool } from '../../../pipeline/workers/pool.ts';
import type { SavedExploration } from './saved-exploration.ts';

/** `dsys explore FILE [NAME]` */
export function explore(terminal: Terminal, file: string, name: string | undefined, options: ExploreOptions): Promise<void> {
  const checker = new Checker([singleFile(file, options.stdinFilename)]);
  return withPool(terminal, checker, options, (openPool) => exploreChosen(terminal, checker, name, options, openPool));
}

async function exploreChosen(
  terminal: Terminal,
  checker: Checker,
  name: string | undefined,
  options: ExploreOptions,
  openPool: () => Promise<SimulationPool>,
): Promise<void> {
  const [uri = ''] = checker.uris;
  const constants = checker.override(options.set);
  const checked = checker.check(uri, 1);
  const path = checker.sources.pathOf(uri);
  const output = new Output(terminal, 'explore', checker.sources, options);
  const systems = explorableSystems(checked, options.system);
  if (systems === null) {
    output.file(checker.fileReport(checked, output));
    process.exitCode = await output.finish();
    return;
  }
  if (options.resume !== undefined && options.queue !== undefined) {
    throw new UsageError('an exploration can be saved only on one machine: use --resume without --queue');
  }
  const chosen = explorationsOf(systems, name, options.system, path);
  const hunts = chosen.filter(
    ({ system, exploration }) => options.hunt || system?.explorations.find((each) => each.name === exploration)?.hunt,
  );
  if (options.seed !== undefined && hunts.length === 0) throw new UsageError('only a hunt has a seed: add --hunt, or remove --seed');
  if (options.resume !== undefined && hunts[0]) {
    throw new UsageError(
      `\`${hunts[0].exploration}\` is a hunt, which can't be saved: remove --resume, and hunt again with another --seed`,
    );
  }
  const abstracted = chosen.find(({ system, exploration }) => system?.explorations.find((each) => each.name === exploration)?.abstraction);
  if (options.resume !== undefined && abstracted) {
    throw new UsageError(`\`${abstracted.exploration}\` uses \`abstraction\`, so it can't be saved: remove --resume`);
  }
  output.ran(uri, checked.systems);
  const pool = await openPool();
  for (const { code, system, exploration } of chosen) {
    if (terminal.signal.aborted) break;
    terminal.progress.update(`${code.name}.${exploration}: exploring`);
    const { resume, wait } = options;
    const wanted = system && { checker, code, system, exploration, settings: options.set, constants };
    const kept = resume === undefined || !wanted ? null : await retrying(terminal, wait, () => saved(resume, wanted, terminal.signal));
    const declared = system?.explorations.find((each) => each.name === exploration);
    const report = await exploreAll(terminal, pool, code, exploration, constants, {
      statesMb: options.memory,
      hunt: options.hunt,
      seed: options.seed ?? null,
      onStates: showHunt(terminal, code.name, declared, options.hunt),
      ...(kept ? { saved: kept.saved } : {}),
    });
    kept?.close(report.stopped === 'no' && report.results.length > 0, report.resumeRefusal);
    const results = withTimingGaps(checked, code, report.results);
    reportScenarios(
      output,
      path,
      code,
      { ...report, results: kept ? results.map(withResumeAdvice) : results },
      { runs: 0, found: null },
      options,
    );
    output.late(uri, report.findings);
    output.stop(report.stopped);
  }
  process.exitCode = await output.finish();
}

/** A hunt that finds nothing uses all its states, so it can say how far it is. */
function showHunt(
  { progress }: Terminal,
  system: string,
  declared?: Exploration,
  isAsked?: boolean,
): ((states: number) => void) | undefined {
  if (!declared || !(isAsked || declared.hunt)) return undefined;
  const update = progress.logging();
  return (states) => update(`${system}.${declared.name}: hunting, ${formatCount(states)} of ${counted(declared.states, 'state')}`);
}

function withResumeAdvice(result: ScenarioResult): ScenarioResult {
  const { explored } = result;
  const advice = "a saved search can't continue after you change `states` or the model, so remove its folder first";
  return explored?.ending === 'states' ? { ...result, explored: { ...explored, growth: [...explored.growth, advice] } } : result;
}

/** Imports the checkpoint code lazily, because only `--resume` needs it. */
async function saved(...wanted: Parameters<typeof SavedExploration.open>): Promise<SavedExploration> {
  const { SavedExploration } = await import('./saved-exploration.ts');
  return SavedExploration.open(...wanted);
}
