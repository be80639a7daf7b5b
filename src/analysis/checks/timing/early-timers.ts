import { WeakMemo } from '../../../base/memo.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { formatDuration, formatRatio, roundTo } from '../../../base/units.ts';
import { Work } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Handler, ProtocolCode } from '../../../language/model/code.ts';
import { fingerprintOf } from '../../../language/model/fingerprint.ts';
import { asCarried } from '../../../language/model/network/carriers.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { triggerHead } from '../../../language/model/trigger-names.ts';
import { originalOf } from '../../facts/alike.ts';
import { codeSummaryOf } from '../../facts/cost/code-summary.ts';
import { type Slowest, slowestBetween } from '../../facts/slowest.ts';
import { type ReplyTimer, replyTimersOf } from '../../facts/timer-code.ts';
import { durationRange } from '../../facts/timer-durations.ts';
import { isRejectedByRequirement, maxTimerWork, roleNodes, searchTimerFixes } from '../../fixes/timer-fixes.ts';
import { pathWords } from '../../wording/path-words.ts';
import { deploymentName } from '../../wording/words.ts';
import { parametersIn } from '../lint/small-deployments.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** The fraction of replies that may be late. A timer that only retransmits is reported only if most replies are late. */
const lateShare = 0.001;
const resentShare = 0.5;

/**
 * DS3401: a timer fires before the reply that it waits for, at least once in a thousand times. The check uses the
 * timer's shortest duration and the most distant pair of nodes, and caps link delays at the timing model's Δ. Durations
 * that a requirement already rejects aren't reported again.
 */
export function earlyTimers(checked: SystemUnderCheck): Finding[] {
  const { system, withFixes } = checked;
  const findings: Finding[] = [];
  const inTime = new Set<Deployment | undefined>();
  for (const deployment of system.deployments) {
    const protocol = system.protocols[deployment.protocol];
    if (protocol === undefined || inTime.has(originalOf(system, deployment)?.deployment)) continue;
    const reported = new Set<string>();
    for (const wait of distinctWaits.get(protocol, waitsToCheck)) {
      if (reported.has(wait.timer)) continue;
      const early = earlyBy(checked, system, deployment, wait);
      if (early === null) continue;
      reported.add(wait.timer);
      const parameters = parametersIn(wait.delay, protocol);
      if (isRejectedByRequirement(checked, system, deployment, parameters)) continue;
      const search = searchTimerFixes(checked, deployment, parameters, (tried, same) => earlyBy(checked, tried, same, wait) === null);
      findings.push(withFixes(search, (fixes) => ({ ...describe(checked, deployment, wait, early), fixes })));
    }
    if (reported.size === 0) inTime.add(deployment);
  }
  return findings;
}

const distinctWaits = new WeakMemo<ProtocolCode, readonly ReplyTimer[]>();

/** Many handlers set a timer through the same function. Waits that agree in everything that `earlyBy` reads are checked once. */
function waitsToCheck(protocol: ProtocolCode): ReplyTimer[] {
  return uniqueBy(replyTimersOf(protocol), (wait) =>
    [wait.timer, fingerprintOf(wait.delay), wait.by.role, askedRole(protocol, wait), wait.resends].join(' '),
  );
}

function askedRole({ handlers }: ProtocolCode, { asks }: ReplyTimer): Handler['role'] {
  return handlers.find(({ trigger }) => trigger.kind === 'message' && trigger.message === asks)?.role ?? null;
}

export interface EarlyTimeout {
  /** The timer's shortest duration, in nanoseconds. */
  readonly shortest: number;
  readonly state: readonly string[];
  readonly slowest: Slowest;
  /** The probability that a round trip takes longer than the timer. */
  readonly chance: number;
}

/** How much shorter a timer is than the answers that it waits for; null if it isn't. Throws OutOfWork. */
export function earlyBy(checked: SystemUnderCheck, system: System, deployment: Deployment, wait: ReplyTimer): EarlyTimeout | null {
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || speaksToNeighbors(protocol, system)) return null;
  const duration = durationRange(system, deployment, wait.delay);
  if (duration === null) return null;
  const work = new Work(maxTimerWork * checked.effort, checked.shouldStop);
  const froms = roleNodes(deployment, wait.by.role);
  const tos = roleNodes(deployment, askedRole(protocol, wait));
  const between = { froms, tos, most: system.timing.delay ?? Number.POSITIVE_INFINITY, beyond: duration.shortest };
  const found = slowestBetween(asCarried(system, deployment), between, 'round trip', wait.resends ? resentShare : lateShare, work);
  if (found === null || found.delay === null || duration.shortest >= found.time - found.error) return null;
  return { shortest: duration.shortest, state: duration.state, slowest: found, chance: found.delay.exceeds(duration.shortest, work) };
}

/** A protocol that only talks to its neighbors doesn't ask the node that is farthest away. */
function speaksToNeighbors(protocol: ProtocolCode, system: System): boolean {
  return !system.network.complete && codeSummaryOf(protocol).asksForNeighbors;
}

function describe(
  checked: SystemUnderCheck,
  deployment: Deployment,
  wait: ReplyTimer,
  { shortest, state, slowest, chance }: EarlyTimeout,
): Finding {
  const { system } = checked;
  const [from, to] = nodeNames(system, [slowest.from, slowest.to]);
  const quantile = wait.resends ? 'median' : 'p99.9';
  const round = formatDuration(slowest.time);
  const work = new Work(maxTimerWork * checked.effort, checked.shouldStop);
  return {
    code: 'DS3401',
    severity: 'warning',
    span: deployment.nameSpan,
    message:
      `${deploymentName(system, deployment)} ${wait.resends ? 'sends again' : 'gives up'} too early: \`${wait.timer}\` can fire after ${formatDuration(shortest)}, ` +
      `but ${formatRatio(roundTo(chance, 3))} of round trips from \`${from}\` to \`${to}\` take longer (${quantile}: ${round}).`,
    why:
      `\`on ${triggerHead(wait.by.trigger)}\` sends \`${wait.asks}\` and sets the timer, and \`on ${wait.endedBy}\` stops it. That takes at least a round trip. ` +
      (wait.resends
        ? 'A shorter timer sends everything again while the answer is on its way.'
        : 'A shorter timer gives up on healthy nodes, and the recovery that it triggers adds further delay.'),
    help: `Set the timer to more than ${round}. Several times as long leaves room for queues, losses and pauses.`,
    source: wait.resends ? 'Jacobson 1988; RFC 6298' : 'Chandra & Toueg 1996; Ongaro & Ousterhout 2014, §5.6',
    notes: [
      `The path is ${pathWords(asCarried(system, deployment), slowest.from, slowest.to, work)}, and back.`,
      ...(state.length > 0 ? [`The duration depends on ${state.map((name) => `\`${name}\``).join(', ')}; this is the first one.`] : []),
      "Queueing and loss aren't counted. Delays are assumed to be independent.",
    ],
    labels: [{ span: wait.delay.span, message: 'its duration' }],
    witness: { kind: 'nodes', nodes: [from ?? '', to ?? ''] },
    numbers: { timer: shortest, round_trip: slowest.time, chance },
  };
}
