import { counted, formatDuration, formatNumber } from '../../../base/units.ts';
import { Work } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { maxTimerWork } from '../../fixes/timer-fixes.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { amplificationOf, type RetryLayer } from './amplification.ts';

/** Fewer requests than this can result from a single retry, and aren't reported. */
const fewest = 4;

/** DS3406: retries at several layers multiply. With r retries at each of d layers, one call becomes (r + 1)^d requests. */
export function retryAmplification(checked: SystemUnderCheck): Finding[] {
  const { system } = checked;
  const findings: Finding[] = [];
  for (const workload of system.workloads) {
    for (const call of workload.calls) {
      const work = new Work(maxTimerWork * checked.effort, checked.shouldStop);
      const found = amplificationOf(system, workload, call, work);
      const last = found?.layers.at(-1);
      if (!found?.multiplies || last === undefined || last.hop === null || last.requests < fewest) continue;
      const { layers, total } = found;
      findings.push({
        code: 'DS3406',
        severity: 'information',
        span: call.span,
        message:
          `Retries multiply: if nothing answers, one \`${call.operation}\` (\`${workload.name}\`) becomes ${joined(layers.map(requestsOf))} ` +
          `in the ${formatDuration(total)} that the client waits. ${layers.length} layers retry.`,
        why: 'With r retries at each of d layers, one call becomes up to (r + 1)^d requests. These arrive when the servers are already slow, and can keep them slow.',
        help: 'Retry at one layer only, and let the others report the failure. Or allow retries for only a small share of the calls (a retry budget), with exponential backoff.',
        source: 'Beyer et al., Site Reliability Engineering, 2016, ch. 22 (addressing cascading failures)',
        notes: [`${layers.map((layer) => pauseOf(layer)).join('; ')}. A request to several nodes counts as one.`],
        labels: layers.flatMap(({ hop }) =>
          hop === null ? [] : [{ span: hop.delay.span, message: 'this layer retries after this time' }],
        ),
        numbers: { requests: last.requests, layers: layers.length, attempts: call.retries + 1, total },
      });
    }
  }
  return findings;
}

function requestsOf({ hop, requests }: RetryLayer): string {
  return hop === null ? counted(requests, 'attempt') : `up to ${formatNumber(requests)} \`${hop.asks}\``;
}

function pauseOf({ hop, shortest }: RetryLayer): string {
  return hop === null
    ? `The client retries after ${formatDuration(shortest)}`
    : `\`on timeout ${hop.timer}\` sends \`${hop.asks}\` again after ${formatDuration(shortest)}`;
}
