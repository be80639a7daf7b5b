import type { Deployment, System } from '../../../language/model/system.ts';
import { deploymentsBehind } from '../../../language/model/used-deployments.ts';
import { pauseLength, pausesOf } from '../../facts/pauses.ts';
import { effectsOf } from '../../facts/timer-code.ts';
import { durationRange, maxReaction } from '../../facts/timer-durations.ts';

/** The longest timer or stated pause of a deployment and of those that it uses, and at least a few round trips. */
export function reactionTime(system: System, deployment: Deployment): number {
  const times = deploymentsBehind(system, deployment).flatMap((each) => {
    const protocol = system.protocols[each.protocol];
    const delays = new Set(protocol ? effectsOf(protocol).flatMap(({ sets }) => sets.map(({ delay }) => delay)) : []);
    return [
      ...[...delays].map((delay) => durationRange(system, each, delay)?.longest ?? 0),
      ...pausesOf(system, each).pauses.map((pause) => pauseLength(pause, 'silent').p99),
    ];
  });
  return Math.max(10 * (system.timing.delay ?? 1e6), ...times.filter((time) => time <= maxReaction));
}
