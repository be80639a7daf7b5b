import { judgedByGoals } from '../../../analysis/needs/judged-by-goals.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { metricsOf } from '../verdicts/expectations.ts';

/** A deployment that `survives` lines judge may stop, so a scenario that measures a service doesn't ask for its liveness too. */
export function waivesLiveness(system: System, { expectations }: Scenario, { called }: Deployment): boolean {
  if (!judgedByGoals(system).has(called)) return false;
  // A goal only adds a demand.
  const lines = expectations.filter(({ isGoal }) => !isGoal);
  return lines.some(({ expect }) => expect.kind === 'metric' && metricsOf(expect.condition).some((metric) => 'service' in metric));
}
