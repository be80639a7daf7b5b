import { spanBefore } from '../../base/source.ts';
import { formatDuration } from '../../base/units.ts';
import { ifDecided, Work } from '../../base/work.ts';
import { uncapitalised } from '../../findings/words/grammar.ts';
import { roundedUp } from '../../language/model/expand/derived-timing.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { Deployment, System, Timing } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { lateShare } from '../../theory/delays/route-delays.ts';
import { slowest } from '../facts/slowest.ts';
import { argumentFixes, both, type FixCandidate } from './candidates.ts';

/** Customary delay bounds in nanoseconds. The longest comes first, so the fix assumes as little as the timeouts allow. */
const usual = [200e6, 100e6, 50e6, 20e6, 10e6, 5e6, 1e6];

/**
 * Candidates that declare a bound on message delay which the links of all deployments meet. In case the protocol's
 * timeouts are too short for that, the last candidates combine the smallest such bound with a changed argument.
 */
export function* timingFixes(
  code: SystemCode,
  system: System,
  deployment: Deployment,
  parameters: ReadonlySet<string>,
): Generator<FixCandidate> {
  // Replacing `timing asynchronous` would contradict the author's statement about the network.
  if (system.timing.span !== null) return;
  const least = roundedUp(Math.max(...listRunning(system).map((each) => timeOfMessages(system, each))));
  for (const delay of usual) if (delay >= least) yield timingFix(system, deployment, delay);
  if (least === 0) return;
  const limit = timingFix(system, deployment, least);
  yield limit;
  for (const argument of deployment.arguments) {
    if (!parameters.has(argument.name)) continue;
    for (const longer of argumentFixes(code, system, deployment, argument)) {
      const action = `${limit.action}, and change \`${argument.name}\``;
      yield { ...both(limit, longer, `${longer.title}, and ${uncapitalised(limit.title)}`, action), cost: longer.cost, isTradeOff: true };
    }
  }
}

function timingFix(system: System, deployment: Deployment, delay: number): FixCandidate {
  const text = `timing partially_synchronous(delay: ${formatDuration(delay)}, gst: 1s)`;
  const timing: Timing = { ...system.timing, model: 'partially_synchronous', delay, gst: 1e9 };
  return {
    title: `Assume that after 1s messages take at most ${formatDuration(delay)}: \`${text}\``,
    action: `Assume delays up to ${formatDuration(delay)}`,
    edits: [{ span: spanBefore(deployment.span), text: `${text}\n  ` }],
    cost: 1,
    isTradeOff: true,
    key: `timing ${delay}`,
    overrides: null,
    change: (expanded) => ({ ...expanded, timing }),
  };
}

/** The tail latency between members in nanoseconds, or 0 if they can't reach each other or the work limit is exceeded. */
function timeOfMessages(system: System, deployment: Deployment): number {
  const found = ifDecided(() => slowest(system, deployment, 'message', lateShare, new Work(500_000)));
  return found?.delay ? found.time : 0;
}
