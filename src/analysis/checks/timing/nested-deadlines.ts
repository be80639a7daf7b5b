import { counted, formatDuration } from '../../../base/units.ts';
import { Work } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { triggerHead } from '../../../language/model/trigger-names.ts';
import type { Workload, WorkloadCall } from '../../../language/model/workload.ts';
import { replyTimersOf } from '../../facts/timer-code.ts';
import { callAt, longerTimeouts } from '../../fixes/call-fixes.ts';
import { isRejectedByRequirement, maxTimerWork, timerDirections } from '../../fixes/timer-fixes.ts';
import type { FixSearch } from '../../scorecard/check-findings.ts';
import { deploymentName } from '../../wording/words.ts';
import { parametersIn } from '../lint/small-deployments.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import type { Hop } from './chain-code.ts';
import { hopsOf } from './chain-code.ts';
import { type HopTimes, hopTimes, latest, leastRoundTrip, movedByRetries, soonest } from './chain-times.ts';
import { earlyBy } from './early-timers.ts';

const source = 'Beyer et al., Site Reliability Engineering, 2016, ch. 22 (deadline propagation)';

/**
 * DS3405: deadlines don't nest. On the path to an answer, a node waits with a timer and then retries or answers anyway,
 * but by then its caller (the client, or the timer of another role) has given up. Timers and messages count with their
 * shortest time, so a failover that could be in time is never reported.
 */
export function nestedDeadlines(checked: SystemUnderCheck): Finding[] {
  return [...lateForClients(checked), ...lateForRoles(checked)];
}

interface Late {
  readonly times: HopTimes;
  /** The earliest time at which the caller can notice the failover, ns after the call. */
  readonly heard: number;
  /** The part of `heard` that messages take, in nanoseconds. */
  readonly way: number;
  /** How long the caller waits, ns: all attempts, or one if each attempt resets the timer. */
  readonly limit: number;
}

function lateForClients(checked: SystemUnderCheck): Finding[] {
  const { system, withFixes } = checked;
  const findings: Finding[] = [];
  for (const workload of system.workloads) {
    for (const call of workload.calls) {
      const deployment = system.deployments[call.deployment];
      const protocol = deployment && system.protocols[deployment.protocol];
      const late = lateForClient(checked, system, workload, call);
      if (late === null || deployment === undefined || protocol === undefined) continue;
      const parameters = parametersOf(system, deployment, late.times.hop);
      if (isRejectedByRequirement(checked, system, deployment, parameters)) continue;
      const directions = [
        { candidates: longerTimeouts(checked, call), monotone: true },
        ...timerDirections(checked, deployment, parameters),
      ];
      const search: FixSearch = (trials) =>
        trials.find(directions, (tried) => {
          const same = callAt(tried, workload, call);
          return (
            same !== null &&
            lateForClient(checked, tried, same.workload, same.call) === null &&
            isSound(checked, tried, deployment, parameters)
          );
        });
      findings.push(withFixes(search, (fixes) => ({ ...describeClient(system, deployment, workload, call, late), fixes })));
    }
  }
  return findings;
}

/** The outermost wait whose failover comes too late for a call. Null if there is none, or if too little is known. */
function lateForClient(checked: SystemUnderCheck, system: System, { clients }: Workload, call: WorkloadCall): Late | null {
  const deployment = system.deployments[call.deployment];
  if (call.timeout === null || deployment === undefined) return null;
  const work = new Work(maxTimerWork * checked.effort, checked.shouldStop);
  const chain = hopTimes(system, deployment, call.operation, work);
  if (chain === null || chain.length === 0) return null;
  const trip = leastRoundTrip(system, clients, call.targets, work);
  for (const times of chain) {
    const way = times.way + trip;
    const heard = soonest(system, deployment, times.shortest) + way;
    const limit = movedByRetries(system, deployment, clients, call, times, work) ? call.timeout : call.timeout * (call.retries + 1);
    if (heard > limit) return { times, heard, way, limit };
  }
  return null;
}

function lateForRoles(checked: SystemUnderCheck): Finding[] {
  const { system, withFixes } = checked;
  const findings: Finding[] = [];
  for (const deployment of system.deployments) {
    const reported = new Set<string>();
    for (const { name } of system.protocols[deployment.protocol]?.operations ?? []) {
      for (const [times, outer] of lateWithin(checked, system, deployment, name)) {
        const key = `${times.hop.timer} ${outer.hop.timer}`;
        if (reported.has(key)) continue;
        reported.add(key);
        const parameters = new Set([...parametersOf(system, deployment, times.hop), ...parametersOf(system, deployment, outer.hop)]);
        if (isRejectedByRequirement(checked, system, deployment, parameters)) continue;
        const search: FixSearch = (trials) =>
          trials.find(timerDirections(checked, deployment, parameters), (tried) => {
            const same = tried.deployments[deployment.index];
            return same !== undefined && lateWithin(checked, tried, same, name).length === 0 && isSound(checked, tried, same, parameters);
          });
        findings.push(withFixes(search, (fixes) => ({ ...describeRole(system, deployment, times, outer), fixes })));
      }
    }
  }
  return findings;
}

/** Pairs of a wait and its enclosing wait, where the enclosing one gives up first. */
function lateWithin(checked: SystemUnderCheck, system: System, deployment: Deployment, operation: string): [HopTimes, HopTimes][] {
  const protocol = system.protocols[deployment.protocol];
  const hops = (protocol && hopsOf(protocol).get(operation)) ?? [];
  if (hops.every(({ outer }) => outer === null)) return [];
  const work = new Work(maxTimerWork * checked.effort, checked.shouldStop);
  const chain = hopTimes(system, deployment, operation, work) ?? [];
  return chain.flatMap((times): [HopTimes, HopTimes][] => {
    const outer = chain.find(({ hop }) => hop === times.hop.outer);
    // An outer wait that retries still accepts a late reply.
    if (outer === undefined || !outer.hop.answers || outer.hop.again !== 'never') return [];
    return soonest(system, deployment, times.shortest) + times.way > latest(system, deployment, outer.longest) ? [[times, outer]] : [];
  });
}

function parametersOf(system: System, deployment: Deployment, hop: Hop): ReadonlySet<string> {
  const protocol = system.protocols[deployment.protocol];
  return protocol === undefined ? new Set() : new Set(hop.delays.flatMap((delay) => [...parametersIn(delay, protocol)]));
}

/** Whether a fix keeps the requirements, and no timer is shorter than the answers that it waits for. */
function isSound(checked: SystemUnderCheck, tried: System, { index }: Deployment, parameters: ReadonlySet<string>): boolean {
  const deployment = tried.deployments[index];
  const protocol = deployment && tried.protocols[deployment.protocol];
  if (deployment === undefined || protocol === undefined || isRejectedByRequirement(checked, tried, deployment, parameters)) return false;
  return replyTimersOf(protocol).every((wait) => earlyBy(checked, tried, deployment, wait) === null);
}

function describeClient(system: System, deployment: Deployment, workload: Workload, call: WorkloadCall, late: Late): Finding {
  const { times, heard, way, limit } = late;
  const { hop } = times;
  const timeout = call.timeout ?? 0;
  const attempts = call.retries + 1;
  const resets = limit < timeout * attempts;
  const givesUp =
    attempts === 1 || resets ? `after ${formatDuration(timeout)}` : `after ${counted(attempts, 'attempt')} of ${formatDuration(timeout)}`;
  return {
    code: 'DS3405',
    severity: 'warning',
    span: call.span,
    message:
      `Failover comes too late for \`${call.operation}\` (\`${workload.name}\`): the client gives up ${givesUp}, ` +
      `but \`${hop.timer}\` of ${ownerOf(system, deployment, hop)} fires only after ${formatDuration(times.shortest)}${messageTime(way)}.`,
    why:
      `\`on ${triggerHead(hop.by.trigger)}\` sends \`${hop.asks}\` and waits. If no answer comes, \`on timeout ${hop.timer}\` ${timeoutAction(hop)}. The client can notice after ${formatDuration(heard)} at the earliest, but waits only ${formatDuration(limit)}. ` +
      `So the work is wasted${resets ? ', and every retry resets the timer before it fires' : ''}.`,
    help: `Give the call a timeout of more than ${formatDuration(heard)}, plus time for the answer, or shorten \`${hop.timer}\`. All attempts of a node must fit into the time that its own caller waits.`,
    source,
    notes: ['Messages count with their shortest delay, and the timer with its shortest duration.'],
    labels: [{ span: hop.delay.span, message: `waits ${formatDuration(times.shortest)}` }],
    numbers: { timeout, attempts, timer: times.shortest, heard },
  };
}

function describeRole(system: System, deployment: Deployment, times: HopTimes, outer: HopTimes): Finding {
  const { hop } = times;
  const heard = soonest(system, deployment, times.shortest) + times.way;
  return {
    code: 'DS3405',
    severity: 'warning',
    span: deployment.nameSpan,
    message:
      `Failover of ${ownerOf(system, deployment, hop)} comes too late for ${ownerOf(system, deployment, outer.hop)}: ` +
      `\`${outer.hop.timer}\` gives up after ${formatDuration(outer.longest)}, but \`${hop.timer}\` fires only after ${formatDuration(times.shortest)}${messageTime(times.way)}.`,
    why: `\`on ${triggerHead(outer.hop.by.trigger)}\` sends \`${outer.hop.asks}\` and waits. To answer it, \`on ${triggerHead(hop.by.trigger)}\` sends \`${hop.asks}\` and waits too, and \`on timeout ${hop.timer}\` ${timeoutAction(hop)}. By then, the call has been answered without it.`,
    help: `Set \`${outer.hop.timer}\` to more than ${formatDuration(heard)}, or shorten \`${hop.timer}\`. A wait must be longer than the waits inside it.`,
    source,
    notes: ['Messages count with their shortest delay, the inner timer with its shortest duration, and the outer one with its longest.'],
    labels: [
      { span: outer.hop.delay.span, message: `the outer wait: ${formatDuration(outer.longest)}` },
      { span: hop.delay.span, message: `the inner wait: ${formatDuration(times.shortest)}` },
    ],
    numbers: { outer: outer.longest, timer: times.shortest, heard },
  };
}

function timeoutAction({ asks, again, answers }: Hop): string {
  if (again === 'never') return 'answers anyway';
  return answers ? `sends \`${asks}\` again or answers anyway` : `sends \`${asks}\` again`;
}

function messageTime(way: number): string {
  return way > 0 ? `, plus ${formatDuration(way)} for messages` : '';
}

/** "`proxy`" for a role, else the deployment. */
function ownerOf(system: System, deployment: Deployment, { by }: Hop): string {
  return by.role === null ? deploymentName(system, deployment) : `\`${by.role}\``;
}
