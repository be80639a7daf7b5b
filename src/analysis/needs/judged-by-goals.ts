import { WeakMemo } from '../../base/memo.ts';
import { ifDecided } from '../../base/work.ts';
import type { Finding } from '../../findings/finding.ts';
import { isLoss, type OutcomeName } from '../../findings/outcomes.ts';
import type { Service } from '../../language/model/service.ts';
import { findDowntimeLimit } from '../../language/model/service-goal.ts';
import type { System } from '../../language/model/system.ts';
import { componentAt } from '../services/graph.ts';
import { findIndispensable, reliedOnBy } from '../services/stores.ts';
import { serviceGraphOf } from './service-graph.ts';

/* What the `survives` lines of a system ask for, and which other problems they take the place of. */

const known = new WeakMemo<System, ReadonlySet<string>>();

/** The names of the services with a `survives` line, and of everything on which only such services rely. */
export function judgedByGoals(system: System): ReadonlySet<string> {
  return known.get(system, () => {
    if (system.inWhole) return new Set(system.inWhole.judgedByGoals);
    const owners = system.services.flatMap(({ index, survives }) => (survives ? index : []));
    const graph = owners.length === 0 ? null : ifDecided(() => serviceGraphOf(system));
    if (graph === null) return new Set<string>();
    const reached = reliedOnBy(graph, owners);
    const indispensable = findIndispensable(graph, owners);
    // No goal notices the stop of a service that is only preferred, so that service has to stay up by itself.
    const hasOwnGoal = (component: number): boolean =>
      !owners.includes(component) &&
      componentAt(graph, component).kind === 'service' &&
      (!indispensable.has(component) || findDowntimeLimit(system.services[component] as Service, undefined) !== null);
    const others = reliedOnBy(
      graph,
      [...graph.components.keys()].filter((component) => !reached.has(component) || hasOwnGoal(component)),
    );
    const nameAt = (component: number): string => componentAt(graph, component).name;
    const shared = new Set([...others].map(nameAt));
    return new Set([...owners.map(nameAt), ...[...reached].map(nameAt).filter((name) => !shared.has(name))]);
  });
}

/** Whether `survives` lines decide if these outcomes of a service or deployment matter. They never excuse wrong answers. */
export function isExcused(
  system: System,
  subject: string | undefined,
  outcomes: readonly OutcomeName[],
  model: string | null | undefined,
): boolean {
  if (subject === undefined || !judgedByGoals(system).has(subject) || !system.faultModels.some(({ name }) => name === model)) return false;
  return outcomes.length > 0 && outcomes.every((outcome) => outcome === 'stops' || isLoss(outcome));
}

/** The findings of services are about their goals already, and so is DS3014. */
export function isExcusedFinding(system: System, { deployment, outcomes, faultModel, code }: Finding): boolean {
  return code !== 'DS3950' && code !== 'DS3014' && isExcused(system, deployment, outcomes ?? [], faultModel);
}
