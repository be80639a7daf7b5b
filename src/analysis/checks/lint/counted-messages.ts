import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { countersOf } from './counters.ts';
import { thresholdsOf } from './thresholds.ts';

/** DS4027: a decision that waits for a number of messages instead of a number of senders. */
export function countedMessages(protocol: ProtocolCode): Finding[] {
  const counters = countersOf(protocol);
  return thresholdsOf(protocol).flatMap(({ comparison, state, count, decides, decidesBelow }) => {
    const blind = count.kind === 'state' ? counters.get(state)?.blind : null;
    if (!blind || !decides || decidesBelow) return [];
    return [
      {
        code: 'DS4027',
        severity: 'information',
        span: comparison.span,
        message: `One node can count twice: \`${asWritten(comparison)}\` counts messages, not senders.`,
        why: 'Messages can be duplicated or sent again, and a Byzantine node can send as many as it likes. So a single node can reach the threshold.',
        help: `Collect the senders: \`var ${state}: Set<Node> = {}\` and \`on m: … from p { ${state} += p }\`. Then use a quorum system or \`${state}.size\`.`,
        labels: [
          { span: blind, message: 'counted here' },
          { span: decides, message: 'this is decided' },
        ],
      } satisfies Finding,
    ];
  });
}
