import { type Verdict, verdictOn } from '../../../findings/verdict.ts';
import type { Calls, Goal } from '../../../language/model/service-goal.ts';
import type { Deployment, FaultModel } from '../../../language/model/system.ts';
import type { Engine, Omission, YearlyDowntime } from '../../engine/index.ts';
import { crashesOf } from '../../facts/worst-pause.ts';
import { listChosenCallers, mayLoseCallee } from '../../needs/caller-goals.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import { hasManyServices } from '../../scorecard/units/units.ts';
import { awaitedBy } from '../../services/graph.ts';
import type { Interval } from '../../services/unavailability.ts';

export type AvailabilityGap =
  | Omission
  /** Failures can stop these deployments for longer than their `pauses` lines say. */
  | { readonly kind: 'risked-stops'; readonly deployments: readonly string[] }
  /** These deployments run over connections, which can fail while enough nodes are up. */
  | { readonly kind: 'connections'; readonly deployments: readonly string[] }
  /** Crashes violate a requirement of this deployment, although enough of its members are left or come back. */
  | { readonly kind: 'untimed-stop'; readonly origin: number; readonly model: FaultModel }
  /** Some of these callers can lose their targets or routes while their callee is up. */
  | { readonly kind: 'callers'; readonly calls: Calls }
  /** The goal is met only if no outage is much longer than its `mttr`, because those would outlast a `grace(…)`. */
  | { readonly kind: 'overruns' }
  /** The goal lies between the bounds that the work limit allowed. */
  | { readonly kind: 'imprecise' };

export interface Availability {
  /** The harm is the share of time that the service is down. */
  readonly verdict: Verdict<Interval, AvailabilityGap>;
  /** It is only a lower bound unless `isComplete`. */
  readonly down: Interval;
  readonly isComplete: boolean;
}

/** Figures and goals are rounded differently, so a service that meets its goal exactly must not miss it by a rounding error. */
const roundingError = 1e-15;

/** The share of time that a goal lets a service be down. */
export function allowedDowntime(goal: number): number {
  return 1 - goal + (goal === 1 ? 0 : roundingError);
}

/** Compares the yearly downtime of a service with its goal. */
export function availabilityOf(engine: Engine, yearly: YearlyDowntime, service: number, { limit, calls }: Goal): Availability {
  const allowed = allowedDowntime(limit);
  const isLarge = hasManyServices(engine.system);
  const stops = modelsOf(engine.system).some((model) => engine.assess(service, model).stop !== null);
  const figure = yearly.of(service, ({ low, high }) => isLarge && (high <= allowed || (stops && low > allowed)));
  const most = figure.high > allowed ? null : yearly.upperBound(service, ({ high }) => isLarge && high <= allowed);
  const isBounded = most !== null && most <= allowed;
  const down = isBounded ? { low: figure.low, high: Math.max(figure.high, most) } : figure;
  const omitted: AvailabilityGap[] = [
    ...(isBounded ? [] : yearly.omissions(service)),
    ...riskedStops(engine, service),
    ...(calls && listChosenCallers(engine.system, calls).some((caller) => mayLoseCallee(engine.system, caller))
      ? [{ kind: 'callers', calls } as const]
      : []),
    ...(down.low > allowed ? [] : untimedStops(engine, yearly, service)),
  ];
  const isBetween = down.low <= allowed && down.high > allowed;
  const imprecise: AvailabilityGap[] = isBetween ? [{ kind: yearly.overruns(service) > 0 ? 'overruns' : 'imprecise' }] : [];
  return { verdict: verdictOn(down, down.low > allowed ? [down] : [], [...omitted, ...imprecise]), down, isComplete: omitted.length === 0 };
}

function riskedStops(engine: Engine, service: number): AvailabilityGap[] {
  const { system, graph } = engine;
  if (system.deployments.length === 0) return [];
  const behind = awaitedBy(graph, service).flatMap((component) => deploymentAt(system, component) ?? []);
  const deployments = behind.filter((deployment) => hasUncountedStop(engine, deployment)).map(({ called }) => called);
  const layered = behind.filter(({ over }) => over !== undefined).map(({ called }) => called);
  return [
    ...(deployments.length > 0 ? [{ kind: 'risked-stops', deployments } as const] : []),
    ...(layered.length > 0 ? [{ kind: 'connections', deployments: layered } as const] : []),
  ];
}

function hasUncountedStop(engine: Engine, deployment: Deployment): boolean {
  const { system } = engine;
  return modelsOf(system).some((model) => {
    const rules = engine.rulesOf(deployment, model);
    if (rules.listedStops.length === 0 || rules.areStopsAccepted(system.acceptances ?? [])) return false;
    // A year has crashes that no fault model names, so the trigger doesn't matter. Its figure leaves out all other kinds of fault.
    return engine.rulesOf(deployment, model && crashesOf(model)).listedStops.some(({ isAmongPauses }) => !isAmongPauses);
  });
}

/** The figure counts the time until enough nodes are up again, which doesn't end such a stop. */
function untimedStops(engine: Engine, yearly: YearlyDowntime, service: number): AvailabilityGap[] {
  const models = engine.system.faultModels.filter(({ budgets }) => budgets.some(({ kind }) => kind === 'crash' || kind === 'outage'));
  return models.flatMap((model): AvailabilityGap | [] => {
    const origin = yearly.findUntimedStop(service, model);
    return origin === null ? [] : { kind: 'untimed-stop', origin, model };
  });
}
