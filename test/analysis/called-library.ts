import { readdirSync } from 'node:fs';
import { expand } from '../../src/language/model/expand/expand.ts';
import type { System } from '../../src/language/model/system.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { uncheckedSystems } from '../support/library.ts';
import { simulate } from './checks/simulated.ts';

export const libraryTests = readdirSync('test/library-tests', { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.dsys'))
  .sort();

/** The first system of a file of `test/library-tests`, which is inside its requirements. */
export const firstSystemOf = (path: string): SystemCode => uncheckedSystems(`test/library-tests/${path}`)[0]!;

/** One run without faults. It throws the error that stops the run. */
export function runCalm(system: System, least: number) {
  const scenario = system.scenarios[0]!;
  return simulate(
    { ...system, scenarios: [{ ...scenario, actions: [], faults: null, workloads: 'all', duration: Math.max(least, scenario.duration) }] },
    1,
  );
}

export const expanded = (code: SystemCode): System => expand(code).system!;
