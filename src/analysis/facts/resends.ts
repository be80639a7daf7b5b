import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { byTimer, effectsOf } from './timer-code.ts';
import { durationRange, maxReaction } from './timer-durations.ts';

const known = new WeakMemo<System, Map<Deployment, number>>();

/** How long a lost message can wait until it is repeated, in ns: the longest timer that sends anything, before any backoff. */
export function boundResend(system: System, deployment: Deployment): number {
  const byDeployment = known.get(system, () => new Map());
  return getOrInsert(byDeployment, deployment, () => {
    const protocol = system.protocols[deployment.protocol];
    const effects = protocol ? effectsOf(protocol) : [];
    const handlers = byTimer(effects);
    const settings = effects.flatMap(({ sets }) => sets).filter(({ timer }) => handlers.get(timer)?.sends.length);
    const times = [...new Set(settings.map(({ delay }) => delay))].map((delay) => durationRange(system, deployment, delay)?.longest ?? 0);
    return Math.max(0, ...times.filter((time) => time <= maxReaction));
  });
}
