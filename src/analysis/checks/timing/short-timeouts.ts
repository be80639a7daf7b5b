import { counted, formatDuration, roundTo } from '../../../base/units.ts';
import { orOutOfWork, Work } from '../../../base/work.ts';
import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding, Label } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Workload, WorkloadCall } from '../../../language/model/workload.ts';
import { DelaySum } from '../../../theory/probability/delay-sum.ts';
import { type InTime, mostlyLate } from '../../facts/answered-in-time.ts';
import { knownBounds } from '../../facts/cost/index.ts';
import { legParts, type PairGroup, pairGroups } from '../../facts/pairs.ts';
import { callAt, longerTimeouts } from '../../fixes/call-fixes.ts';
import { maxTimerWork } from '../../fixes/timer-fixes.ts';
import { acceptHead, orAccept } from '../../harms/accept-lines.ts';
import { nameDeployment } from '../../harms/violation.ts';
import { acceptanceOf } from '../../rules/accept.ts';
import type { FixSearch } from '../../scorecard/check-findings.ts';
import { deploymentName } from '../../wording/words.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { leastMessage } from './chain-times.ts';
import type { Stall } from './long-durations.ts';
import { findStall } from './long-durations.ts';

/**
 * DS3403: most attempts of a call time out, because the round trip alone takes longer. Messages between servers count
 * with their minimum delay, so the reported fractions are bounds. If the bounds are inconclusive, the servers' code is
 * run and the fractions are estimates. It is an error if most calls fail in spite of their retries.
 */
export function shortTimeouts(checked: SystemUnderCheck): Finding[] {
  const { system, withFixes } = checked;
  const findings: Finding[] = [];
  for (const workload of system.workloads) {
    for (const call of workload.calls) {
      const found = judgeCall(checked, system, workload, call);
      if (found === null) continue;
      const described = failsMostCalls(checked, workload, call)
        ? toHarm(checked, workload, call, found)
        : { ...found.finding, help: `${found.remedy}.` };
      const search: FixSearch = (trials) =>
        trials.find([{ candidates: longerTimeouts(checked, call), monotone: true }], (tried) => {
          const same = callAt(tried, workload, call);
          return same !== null && judgeCall(checked, tried, same.workload, same.call) === null;
        });
      findings.push(withFixes(search, (fixes) => ({ ...described, fixes })));
    }
  }
  return findings;
}

interface Diagnosis {
  /** A warning without help. */
  readonly finding: Finding;
  /** Without a full stop. */
  readonly remedy: string;
}

function judgeCall(checked: SystemUnderCheck, system: System, workload: Workload, call: WorkloadCall): Diagnosis | null {
  const late = lateBy(checked, system, workload, call);
  if (late) return describe(system, call, late);
  const expected = mostlyLate(system, workload, call, checked.shouldStop);
  if (expected) return describeExpected(system, call, expected);
  const stall = findStall(checked, system, call);
  return stall && describeStall(system, call, stall);
}

/** For a call of which most attempts time out. A late answer still counts while the client retries. */
function failsMostCalls(checked: SystemUnderCheck, workload: Workload, call: WorkloadCall): boolean {
  const { system, shouldStop } = checked;
  if (call.retries === 0) return true;
  const attempts = call.retries + 1;
  const patience = attempts * (call.timeout ?? 0);
  // No attempt has more time than the first.
  const failMostly = (found: Pick<Late, 'answered'> | null): boolean => found !== null && (1 - found.answered) ** attempts > 0.5;
  if (failMostly(lateBy(checked, system, workload, { ...call, timeout: patience }))) return true;
  if (failMostly(mostlyLate(system, workload, call, shouldStop, patience))) return true;
  return findStall(checked, system, call) !== null;
}

/** A line that accepts the stops of the called deployment covers its calls too. */
function toHarm({ code, system }: SystemUnderCheck, workload: Workload, call: WorkloadCall, { finding, remedy }: Diagnosis): Finding {
  const { called } = system.deployments[call.deployment]!;
  const isCalleeAccepted = acceptanceOf(code.acceptances, called, ['stops'], [null]).isAccepted;
  return {
    ...finding,
    severity: 'error',
    ...(isCalleeAccepted ? { deployment: called } : { caller: workload.name }),
    outcome: 'stops',
    outcomes: ['stops'],
    ...orAccept(remedy, acceptHead('stops', workload.name)),
  };
}

/** The search gives up beyond this many distinct classes of client-target pairs. */
const maxGroups = 50;

interface Late {
  /** The largest share of attempts that can be answered in time. */
  readonly answered: number;
  /** The pair of client and target to show, with the median of its round trip, ns. */
  readonly from: number;
  readonly to: number;
  readonly median: number;
  /** The minimum that the protocol needs before it answers, in message delays and (`inside`) in nanoseconds. */
  readonly delays: number;
  readonly inside: number;
}

function lateBy(checked: SystemUnderCheck, system: System, workload: Workload, call: WorkloadCall): Late | null {
  const deployment = system.deployments[call.deployment];
  if (call.timeout === null || deployment === undefined) return null;
  // The shortest path to an answer uses each message type at most once. Most timeouts allow for all of them, which
  // saves analyzing the handlers.
  const messages = system.protocols[deployment.protocol]?.messages ?? [];
  if (orOutOfWork(() => lateAfter(messages.length, checked, system, workload, call)) === null) return null;
  const rounds = knownBounds(system, deployment, call.operation, freshWork(checked))?.rounds.least ?? 0;
  // Each delay counts with a service time, which a free message doesn't take.
  return lateAfter(Math.max(0, rounds - 2 - messages.filter(({ isFree, cpu }) => isFree || cpu).length), checked, system, workload, call);
}

function freshWork({ effort, shouldStop }: SystemUnderCheck): Work {
  return new Work(maxTimerWork * effort, shouldStop);
}

/** @param delays the number of message delays between servers before they answer. */
function lateAfter(delays: number, checked: SystemUnderCheck, system: System, workload: Workload, call: WorkloadCall): Late | null {
  const { timeout, targets } = call;
  const deployment = system.deployments[call.deployment];
  if (timeout === null || deployment === undefined) return null;
  const work = freshWork(checked);
  const groups = pairGroups(system, workload.clients, targets, work);
  const inTargets = new Set(targets);
  const own = workload.clients.filter((client) => inTargets.has(client)).length;
  const inside = delays === 0 ? 0 : delays * leastMessage(system, deployment.members, deployment.members, work);
  let pairs = own;
  let answered = inside <= timeout ? own : 0;
  const trips: { readonly group: PairGroup; readonly sum: DelaySum }[] = [];
  for (const group of groups) {
    const { count, there, back } = group;
    pairs += count;
    // DS2103 reports clients that can't reach their targets.
    if (there === null || back === null) return null;
    const sum = roundTrip(system, there, back);
    answered += count * (timeout - inside < 0 ? 0 : 1 - sum.exceeds(timeout - inside, work));
    // Cached results cost no work, so charge a fixed amount per group. The outcome then doesn't depend on the cache.
    work.spend((maxTimerWork * checked.effort) / maxGroups);
    trips.push({ group, sum });
  }
  if (pairs === 0 || answered >= pairs / 2) return null;
  let shown: Late | null = null;
  for (const { group, sum } of trips) {
    const median = sum.quantile(0.5, freshWork(checked)).value;
    const { from, to } = group;
    if (shown === null || median > shown.median) shown = { answered: answered / pairs, from, to, median, delays, inside };
  }
  return shown;
}

function roundTrip(system: System, there: NonNullable<PairGroup['there']>, back: NonNullable<PairGroup['back']>): DelaySum {
  const most = system.timing.delay ?? Number.POSITIVE_INFINITY;
  return new DelaySum([...legParts(system, there, most), ...legParts(system, back, most)]);
}

function describe(system: System, call: WorkloadCall, late: Late): Diagnosis {
  const timeout = call.timeout ?? 0;
  const [from, to] = nodeNames(system, [late.from, late.to]);
  const deployment = system.deployments[call.deployment];
  const cause = { kind: 'round-trip', from: from!, to: to!, time: late.median, inside: late.inside } as const;
  const shared = describeAttempts(system, call, cause);
  const finding: Finding = {
    ...shared,
    notes: [
      ...(late.delays > 0 && deployment !== undefined
        ? [
            `Before it answers, ${deploymentName(system, deployment)} exchanges messages: at least ${counted(late.delays, 'more delay')}, ${formatDuration(late.inside)} in total.`,
          ]
        : []),
      ...shared.notes,
    ],
    witness: { kind: 'nodes', nodes: [from ?? '', to ?? ''] },
    numbers: { timeout, round_trip_median: late.median, answered: late.answered, attempts: call.retries + 1 },
  };
  const remedy = `Set the timeout to more than ${formatDuration(late.median + late.inside)}, or to several times that if timeouts must be rare`;
  return { finding, remedy };
}

function describeExpected(system: System, call: WorkloadCall, { answered, latency, queueing }: InTime): Diagnosis {
  const timeout = call.timeout ?? 0;
  const time = formatDuration(roundTo(latency, 3));
  const isQueued = queueing > latency / 100;
  const cause = { kind: 'answer-time', time: roundTo(latency, 3), queueing: isQueued ? roundTo(queueing, 3) : 0 } as const;
  const finding: Finding = {
    ...describeAttempts(system, call, cause),
    numbers: { timeout, latency, answered, attempts: call.retries + 1 },
  };
  const remedy = `Set the timeout to several times ${time}, or ${isQueued ? 'add capacity' : 'place members and clients closer together'}`;
  return { finding, remedy };
}

function describeStall(system: System, call: WorkloadCall, { name, time, span, getsErrors }: Stall): Diagnosis {
  const timeout = call.timeout ?? 0;
  const labels = span ? [{ span, message: 'longer than the clients wait' }] : [];
  const finding: Finding = {
    ...describeAttempts(system, getsErrors ? { ...call, timeout: null } : call, { kind: 'long-timer', name, time }, labels),
    numbers: { timeout, duration: time, attempts: call.retries + 1 },
  };
  const remedy = `If the calls wait for \`${name}\`, shorten it${getsErrors ? '' : `, or set the timeout to several times ${formatDuration(time)}`}`;
  return { finding, remedy };
}

/** The parts of the finding that don't depend on why the attempts time out. */
function describeAttempts(
  system: System,
  call: WorkloadCall,
  cause: Fact,
  labels: readonly Label[] = [],
): Finding & { readonly notes: readonly string[] } {
  const { operation, timeout, span } = call;
  const attempts = call.retries + 1;
  const explanation: Explanation = {
    subject: nameDeployment(system, system.deployments[call.deployment]!),
    outcome: { kind: 'timeouts' },
    trigger: noTrigger,
    facts: [{ kind: 'timeouts', name: operation, share: null, timeout }, cause],
  };
  const patience = attempts > 1 && timeout !== null ? `${counted(attempts, 'attempt')} take ${formatDuration(attempts * timeout)}` : null;
  return {
    code: 'DS3403',
    severity: 'warning',
    span,
    ...tell(explanation, labels),
    source: attempts === 1 ? 'Dean & Barroso 2013' : 'Beyer et al., Site Reliability Engineering, 2016, ch. 22',
    notes: patience ? [`${patience}. Until then, an answer to any of them counts, and each adds to the load.`] : [],
  };
}
