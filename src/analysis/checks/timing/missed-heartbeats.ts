import { formatDuration } from '../../../base/units.ts';
import { Work } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import { asCarried } from '../../../language/model/network/carriers.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { type Slowest, slowestBetween } from '../../facts/slowest.ts';
import { type HeartbeatTimer, heartbeatTimersOf } from '../../facts/timer-code.ts';
import { durationRange } from '../../facts/timer-durations.ts';
import { isRejectedByRequirement, maxTimerWork, roleNodes, searchTimerFixes } from '../../fixes/timer-fixes.ts';
import { deploymentName } from '../../wording/words.ts';
import { parametersIn } from '../lint/small-deployments.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/**
 * DS3402: a timer that each heartbeat of another node resets, and that can still fire between two of them. If two heartbeats have
 * delays D and D', the second is D' - D late. That is more than the 99.9% quantile minus the median for at least one heartbeat
 * in 2,000, because D is at most its median half of the time. Timers that are longer aren't reported.
 */
export function missedHeartbeats(checked: SystemUnderCheck): Finding[] {
  const { system, withFixes } = checked;
  const findings: Finding[] = [];
  for (const deployment of system.deployments) {
    const protocol = system.protocols[deployment.protocol];
    if (protocol === undefined) continue;
    const reported = new Set<string>();
    for (const watch of heartbeatTimersOf(protocol)) {
      const missed = missedBy(checked, system, deployment, watch);
      if (missed === null || reported.has(watch.timer)) continue;
      reported.add(watch.timer);
      const own = parametersIn(watch.delay, protocol);
      const parameters = new Set([...own, ...parametersIn(watch.period, protocol)]);
      if (isRejectedByRequirement(checked, system, deployment, parameters)) continue;
      const search = searchTimerFixes(checked, deployment, parameters, (tried, same) => missedBy(checked, tried, same, watch) === null);
      findings.push(withFixes(search, (fixes) => ({ ...describe(system, deployment, watch, missed), fixes })));
    }
  }
  return findings;
}

interface Missed {
  /** The timer's shortest duration and the shortest heartbeat period, in nanoseconds. */
  readonly timer: number;
  readonly period: number;
  /** The 99.9th percentile of a heartbeat's delay minus its median, in nanoseconds. */
  readonly jitter: number;
  readonly slowest: Slowest;
}

function missedBy(checked: SystemUnderCheck, system: System, deployment: Deployment, watch: HeartbeatTimer): Missed | null {
  const timer = durationRange(system, deployment, watch.delay);
  const period = durationRange(system, deployment, watch.period);
  // A duration that depends on state may change between heartbeats, so nothing can be concluded.
  if (timer === null || period === null || timer.state.length > 0 || period.state.length > 0) return null;
  // A timer that only this message sets, and that always fires before the next one, is a delayed action rather than a
  // failure detector.
  if (watch.isOwn && timer.longest <= period.shortest) return null;
  const froms = roleNodes(deployment, watch.sender.role);
  const tos = roleNodes(deployment, watch.receiver.role);
  const work = new Work(maxTimerWork * checked.effort, checked.shouldStop);
  const spare = timer.shortest - period.shortest;
  const between = { froms, tos, most: system.timing.delay ?? Number.POSITIVE_INFINITY, beyond: spare };
  const found = slowestBetween(asCarried(system, deployment), between, 'message', 0.001, work);
  if (found === null || found.delay === null) return null;
  const half = found.delay.quantile(0.5, work);
  const jitter = Math.max(0, found.time - found.error - half.value - half.error);
  if (timer.shortest > period.shortest + jitter || (jitter > 0 && timer.shortest === period.shortest + jitter)) return null;
  return { timer: timer.shortest, period: period.shortest, jitter, slowest: found };
}

function describe(system: System, deployment: Deployment, watch: HeartbeatTimer, { timer, period, jitter, slowest }: Missed): Finding {
  const [from, to] = nodeNames(system, [slowest.from, slowest.to]);
  const name = deploymentName(system, deployment);
  const anyway = timer <= period;
  return {
    code: 'DS3402',
    severity: 'warning',
    span: deployment.nameSpan,
    message: anyway
      ? `${name} can suspect healthy nodes: \`${watch.timer}\` can fire after ${formatDuration(timer)}, but \`${watch.message}\`, which resets it, is sent only every ${formatDuration(period)}.`
      : `${name} can suspect healthy nodes: \`${watch.timer}\` can fire after ${formatDuration(timer)}. \`${watch.message}\` resets it every ${formatDuration(period)}, but from \`${from}\` to \`${to}\` at least one in 2,000 arrives ${formatDuration(period + jitter)} or more after the last.`,
    why: 'A node that waits for heartbeats must wait longer than their period plus the jitter of the network.',
    help: `Set \`${watch.timer}\` to more than ${formatDuration(period + jitter)}: several periods, so that a lost heartbeat does no harm. Or send heartbeats more often.`,
    source: 'Chen, Toueg & Aguilera 2002',
    notes: ["Queueing and loss aren't counted. The delays of two heartbeats are assumed to be independent."],
    labels: [
      { span: watch.delay.span, message: 'its duration' },
      { span: watch.period.span, message: `the period, set by \`${watch.beat}\`` },
    ],
    witness: { kind: 'nodes', nodes: [from ?? '', to ?? ''] },
    numbers: { timer, period, jitter },
  };
}
