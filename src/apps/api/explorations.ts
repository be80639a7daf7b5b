import type { ScenarioResult } from '../../execution/simulator/result.ts';
import { openItem } from '../../findings/gap-names.ts';
import { isSelected } from '../../language/model/alternative.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckedSystem, CheckReport } from '../../pipeline/api.ts';
import { isInSystem } from '../../pipeline/copies/owners.ts';
import type { SimulationPool } from '../../pipeline/workers/pool.ts';
import { type Checker, suggestion } from './checker.ts';
import { UsageError } from './exit-code.ts';
import type { Monitor } from './monitor.ts';
import { reportScenarios } from './report-scenarios.ts';
import { Results } from './results.ts';
import { exploreAll } from './simulate.ts';

interface Choice {
  readonly set: readonly string[];
  readonly system?: string;
  readonly exploration?: string;
  readonly memory?: number;
}

/** The API's `explore`. `dsys explore` takes the same steps, and can also save and resume a search. */
export async function exploreFile(monitor: Monitor, pool: SimulationPool, checker: Checker, choice: Choice): Promise<Results> {
  const [uri = ''] = checker.uris;
  const path = checker.sources.pathOf(uri);
  const constants = checker.override(choice.set);
  const checked = checker.check(uri, 1);
  const systems = explorableSystems(checked, choice.system);
  const results = new Results('explore');
  if (systems === null) {
    results.file(checker.fileReport(checked, results));
    return results;
  }
  results.ran(uri, checked.systems);
  for (const { code, exploration } of explorationsOf(systems, choice.exploration, choice.system, path)) {
    const report = await exploreAll(monitor, pool, code, exploration, constants, { statesMb: choice.memory, seed: null });
    const qualified = { ...report, results: withTimingGaps(checked, code, report.results) };
    reportScenarios(results, path, code, qualified, { runs: 0, found: null }, choice);
    results.late(uri, report.findings);
    results.stop(report.stopped);
  }
  return results;
}

/** The named system, or all systems. Null if errors prevent them from running. */
export function explorableSystems(checked: CheckReport, name: string | undefined): CheckedSystem[] | null {
  const systems = checked.systems.filter(({ code }) => isSelected(code, name));
  if (systems.some(({ runnable }) => !runnable)) return null;
  if (systems.length === 0 && checked.findings.some(({ severity }) => severity === 'error')) return null;
  return systems;
}

export function withTimingGaps(checked: CheckReport, code: SystemCode, results: readonly ScenarioResult[]): readonly ScenarioResult[] {
  const isLate = checked.findings.some((finding) => finding.code === 'DS2104' && !finding.expected && isInSystem(code, finding));
  return isLate ? results.map(withLateMessages) : results;
}

/** An exploration takes the delay limit at its word, so it proves nothing about links that exceed it. */
function withLateMessages(result: ScenarioResult): ScenarioResult {
  const { explored } = result;
  const text = 'messages that take longer than the `delay`, although a link can be that slow (DS2104 in `dsys check`)';
  const gap = openItem('slow-links', [], text);
  return explored ? { ...result, explored: { ...explored, isProof: false, notChecked: [...explored.notChecked, gap] } } : result;
}

export function explorationsOf(systems: readonly CheckedSystem[], name: string | undefined, system: string | undefined, path: string) {
  if (systems.length === 0 && system !== undefined) throw new UsageError(`${path} has no system \`${system}\``);
  const all = systems.flatMap(({ code, system }) =>
    code.explorations.map((exploration) => ({ code, system, exploration: exploration.name })),
  );
  if (all.length === 0) throw new UsageError(`${path} has no \`explore\``);
  const chosen = all.filter(({ exploration }) => name === undefined || exploration === name);
  if (chosen.length > 0) return chosen;
  const names = all.map(({ exploration }) => exploration);
  throw new UsageError(`${path} has no exploration \`${name}\`${suggestion(name ?? '', names)}`);
}
