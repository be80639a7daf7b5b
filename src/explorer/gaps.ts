import type { Exploration } from '../model/exploration.ts';
import type { System } from '../model/system.ts';
import { budgetsOf } from './explored-code.ts';

/** The runs that the fault model allows and no search tries, as in `ExplorationReport.notChecked`. */
export function gapsOf(system: System, exploration: Exploration): readonly string[] {
  const reforms = budgetsOf(system, exploration).some((budget) => budget.kind === 'byzantine' && budget.count > 0 && budget.recovers);
  return reforms ? ['runs in which a Byzantine node becomes honest again (`recovers`)'] : [];
}
