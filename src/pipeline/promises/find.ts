import { isSelected } from '../../language/model/alternative.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckedSystem } from '../api.ts';
import type { WrittenScenario } from '../replay/scenario-text.ts';
import { type GeneratedRun, planRuns } from './plan.ts';

export interface FoundRun {
  readonly code: SystemCode;
  readonly scenario: WrittenScenario;
}

export function listGeneratedRuns({ code, system }: CheckedSystem): GeneratedRun[] {
  return system ? [null, ...system.faultModels].flatMap((model) => planRuns(code, system, model)) : [];
}

/** The generated scenario with this name, in the first system that has one. */
export function findGeneratedRun(systems: readonly CheckedSystem[], wanted: string | undefined, name: string): FoundRun | undefined {
  const selected = systems.filter(({ code }) => isSelected(code, wanted));
  const all = selected.flatMap((checked) => listGeneratedRuns(checked).map(({ scenario }) => ({ code: checked.code, scenario })));
  return all.find(({ scenario }) => scenario.name === name);
}
