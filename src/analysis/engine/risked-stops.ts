import type { Acceptance } from '../../language/model/system-code.ts';
import type { Facts } from '../facts/facts.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { acceptanceOf } from '../rules/accept.ts';
import { requirementEnvironment } from '../rules/evaluate.ts';
import { valueIfAny } from '../wording/expression-text.ts';
import type { Harm } from './assessment.ts';
import type { DeploymentRules } from './rules.ts';

/** The stop of a `risks stops` line. */
export interface RiskedStop {
  readonly harm: Harm;
  /** The longest time that it lasts, in ns. Infinity if it may not end by itself. */
  readonly time: number;
}

/** The stops that the faults of these rules trigger, the longest first. */
export function listRiskedStops({ risks, facts }: DeploymentRules): RiskedStop[] {
  return toStops(risks, facts);
}

/** The stops among some risks, the longest first. */
export function toStops(risks: readonly Harm[], facts: Facts): RiskedStop[] {
  const stops = risks.filter(({ outcomes }) => outcomes.includes('stops')).map((harm) => ({ harm, time: measureStop(harm, facts) }));
  return stops.sort((a, b) => Number(b.time > a.time) - Number(b.time < a.time));
}

/** A time without a value, as in a partition that never heals, is unbounded. */
function measureStop({ cause }: Harm, facts: Facts): number {
  const duration = cause.kind === 'risk' ? cause.risk?.duration : null;
  const time = duration && valueIfAny(duration, requirementEnvironment(facts));
  return typeof time === 'number' ? time : Infinity;
}

/** Whether a stop is a failover that the `pauses` lines already put into timelines and yearly figures. */
export function isAmongPauses({ time }: RiskedStop, { system, deployment }: Facts): boolean {
  return time <= pauseBound(system, deployment);
}

export function areStopsAccepted(acceptances: readonly Acceptance[], { deployment, model }: Facts): boolean {
  return acceptanceOf(acceptances, deployment.called, ['stops'], [model?.name ?? null]).isAccepted;
}
