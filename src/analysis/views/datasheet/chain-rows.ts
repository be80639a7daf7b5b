import { counted, formatDuration, formatNumber } from '../../../base/units.ts';
import { amplificationOf } from '../../checks/timing/amplification.ts';
import type { Hop } from '../../checks/timing/chain-code.ts';
import { type HopTimes, hopTimes, leastRoundTrip, soonest } from '../../checks/timing/chain-times.ts';
import type { CardRow, CardSubject } from './section.ts';

/** The chain of timeouts along each call, starting with the client's, and the retry amplification of one call. */
export function chainRows({ system, deployment, facts }: CardSubject): CardRow[] {
  return system.workloads.flatMap((workload) =>
    workload.calls.flatMap((call): CardRow[] => {
      if (call.deployment !== deployment.index || call.timeout === null) return [];
      const chain = hopTimes(system, deployment, call.operation, facts.work(4)) ?? [];
      if (chain.length === 0) return [];
      const trip = leastRoundTrip(system, workload.clients, call.targets, facts.work(4));
      const attempts = call.retries + 1;
      const client = `call ${attempts === 1 ? '' : `${formatNumber(attempts)} × `}${formatDuration(call.timeout)}`;
      const heard = chain.map((times) => soonest(system, deployment, times.shortest) + times.way + trip);
      const amplified = amplificationOf(system, workload, call, facts.work(4));
      const requests = amplified?.multiplies ? (amplified.layers.at(-1)?.requests ?? 1) : null;
      return [
        {
          label: `timeouts of \`${call.operation}\` of \`${workload.name}\``,
          value: [client, ...chain.map(waitWords)].join(' → '),
          notes: [
            ...chain.map(
              ({ hop }, i) => `If \`${hop.timer}\` expires, the client waits at least ${formatDuration(heard[i] ?? 0)} for its answer.`,
            ),
            ...(requests === null
              ? []
              : [`If nothing answers, retries turn one call into up to ${counted(requests, 'request')} at the last hop.`]),
          ],
          data: {
            operation: call.operation,
            timeout: call.timeout,
            attempts,
            timers: chain.map(({ hop }) => hop.timer).join(' '),
            least_heard: heard.reduce((a, b) => Math.min(a, b)),
            requests,
          },
        },
      ];
    }),
  );
}

function waitWords({ hop, shortest, longest }: HopTimes): string {
  const range = shortest === longest ? formatDuration(shortest) : `${formatDuration(shortest)} to ${formatDuration(longest)}`;
  return `${place(hop)} waits ${range} for \`${hop.asks}\``;
}

function place({ by, timer }: Hop): string {
  return by.role === null ? `\`${timer}\`` : `\`${by.role}\``;
}
