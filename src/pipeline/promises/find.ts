import { isSelected } from '../../language/model/alternative.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckedSystem } from '../api.ts';
import type { WrittenScenario } from '../replay/scenario-text.ts';
import { planRuns } from './plan.ts';

export interface FoundRun {
  readonly code: SystemCode;
  readonly scenario: WrittenScenario;
}

/** The generated scenario with this name, in the first system that has one. */
export function findGeneratedRun(systems: readonly CheckedSystem[], wanted: string | undefined, name: string): FoundRun | undefined {
  const all = systems.flatMap(({ code, system }) => {
    const runs = system && isSelected(code, wanted) ? [null, ...system.faultModels].flatMap((model) => planRuns(code, system, model)) : [];
    return runs.map(({ scenario }) => ({ code, scenario }));
  });
  return all.find(({ scenario }) => scenario.name === name);
}
