import { OutOfWork } from '../../base/work.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { boundCatchUp, listImpatientCalls, type Stall } from '../facts/backlog.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { type LoadSubject, lastingLoad, loadsAfter, skipsOutages } from '../facts/overload.ts';
import { findRepeatPeriod } from '../facts/repeats.ts';
import { boundResend } from '../facts/resends.ts';
import { slownessOf } from '../facts/slow-members.ts';
import { boundSingleFailover } from '../facts/worst-pause.ts';
import { worstTiming } from '../facts/worst-timing.ts';
import { componentOf } from '../needs/service-graph.ts';
import { acceptanceOf } from '../rules/accept.ts';
import type { Aftermath } from './assessment.ts';
import type { DeploymentRules } from './rules.ts';

/**
 * What may follow a stop of a deployment that ends within `limit`, and make it miss that. No line of a protocol states which messages it
 * repeats and which calls it keeps, so this is only a doubt. Times are in ns.
 * @param pause its longest failover under these faults.
 */
export function doubtAftermath(subject: LoadSubject, rules: DeploymentRules, pause: () => number, limit: number): Aftermath | null {
  const { system, deployment, model } = rules.facts;
  if (model === null || rules.areStopsAccepted(system.acceptances ?? [])) return null;
  const common = { kind: 'aftermath', origin: componentOf(system, deployment) } as const;
  const { length, resumed } = boundDisruption(rules);
  if (length > limit) return null;
  if (resumed > limit) return { ...common, cause: 'resend', stop: length, time: resumed };
  const timeout = findLeastTimeout(system, deployment, model);
  if (timeout === Infinity) return null;
  const stop = Math.max(resumed, pause(), ...rules.riskedStops.map(({ time }) => time).filter(Number.isFinite));
  // The others go on without a member that is paused or cut off, but its calls pile up all the same.
  const paused = worstTiming('pause', rules.facts, deployment.members);
  const stall: Required<Stall> = {
    length: Math.max(stop, paused, longestPartition({ model }) ?? 0),
    pause: paused,
    slowness: slownessOf(rules.facts),
    repeatPeriod: findRepeatPeriod(system, deployment),
  };
  if (stall.length <= Math.min(timeout, stall.repeatPeriod) || stop > limit) return null;
  const reduced = skipsOutages(subject) ? [] : loadsAfter(subject, model).loads.map(({ load }) => load);
  const catchUp = Math.max(...[lastingLoad(subject), ...reduced].map((load) => boundCatchUp(load, deployment, stall, timeout)));
  const time = stop + catchUp;
  return time > limit ? { ...common, cause: 'backlog', stop: stall.length, time } : null;
}

/** How long a partition or a pause leaves no quorum, and when the protocol has resumed: a partition also loses messages. */
function boundDisruption({ facts: { system, deployment }, temporaryStop }: DeploymentRules): { length: number; resumed: number } {
  if (temporaryStop === null || temporaryStop instanceof OutOfWork) return { length: 0, resumed: 0 };
  const { disruption } = temporaryStop;
  const length = disruption.length ?? Infinity;
  const resend = disruption.causes.some(({ kind }) => kind === 'partition') ? boundResend(system, deployment) : 0;
  return { length, resumed: length + resend + boundSingleFailover(system, deployment) };
}

function findLeastTimeout(system: System, deployment: Deployment, model: FaultModel): number {
  const calls = listImpatientCalls(system, deployment);
  const promised = calls.filter(({ workload }) => !acceptanceOf(system.acceptances ?? [], workload, ['stops'], [model.name]).isAccepted);
  return Math.min(...promised.map(({ timeout }) => timeout));
}
