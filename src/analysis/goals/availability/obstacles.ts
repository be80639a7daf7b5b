import { ifDecided } from '../../../base/work.ts';
import type { ForbiddingFigure } from '../../../findings/repair.ts';
import type { Service } from '../../../language/model/service.ts';
import { listGoals } from '../../../language/model/service-goal.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import type { Engine } from '../../engine/index.ts';
import { YearlyDowntime } from '../../engine/index.ts';
import { withUsedDeployments } from '../../facts/pauses.ts';
import { listFailoverSettings } from '../../fixes/goals.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { copiesOf } from '../../services/stores.ts';
import { scopeOf } from '../../services/timeline/scope.ts';

/** What keeps a service down for longer than its goal allows, whatever its own nodes do. */
export function findAvailabilityObstacles(engine: Engine, service: Service): ForbiddingFigure[] {
  const goal = listGoals(service, 'availability')[0]?.limit;
  if (goal === undefined || !engine.outageOf({}).isUp(service.index)) return [];
  const ofThirdParties = listWeakThirdParties(engine, service, goal);
  return ofThirdParties.length > 0 ? ofThirdParties : (ifDecided(() => listFixedFailovers(engine, service, goal)) ?? []);
}

/** The deployments whose failovers no setting shortens, if those alone miss the goal. */
function listFixedFailovers(engine: Engine, service: Service, goal: number): ForbiddingFigure[] {
  const { system } = engine;
  const times = new Map<string, number>();
  for (const cause of new YearlyDowntime(engine).causes(service.index)) {
    const deployments = cause.kind === 'failover' ? cause.deployments.flatMap((each) => deploymentAt(system, each) ?? []) : [];
    const [first] = deployments;
    if (first === undefined || withUsedDeployments(system, deployments).some((each) => listFailoverSettings(system, each).length > 0))
      continue;
    times.set(first.called, (times.get(first.called) ?? 0) + cause.time);
  }
  const factor = ((1 - goal) * yearNs) / [...times.values()].reduce((sum, time) => sum + time, 0);
  const common = { figure: 'yearly-failovers', service: service.name, faultModel: null } as const;
  return factor < 1 ? [...times].map(([owner, value]) => ({ ...common, owner, value, allowed: value * factor })) : [];
}

function listWeakThirdParties({ system, graph, outageOf }: Engine, service: Service, allowed: number): ForbiddingFigure[] {
  const hasGrace = scopeOf(graph, [], [service.index]).graces.length > 0;
  return system.services.flatMap(({ index, name, external }): ForbiddingFigure[] => {
    const value = external?.availability ?? 1;
    if (value > allowed || hasGrace || copiesOf(graph, index).length > 0 || outageOf({ components: [index] }).isUp(service.index))
      return [];
    return [{ figure: 'availability', owner: name, value, allowed, service: service.name, faultModel: null }];
  });
}
