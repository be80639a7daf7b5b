import { formatDuration, formatRatio } from '../../../base/units.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { electionTime } from '../../facts/election-time.ts';
import { type Journey, slowest, tailOf } from '../../facts/slowest.ts';
import { findLeastRivalShare, findLeastTransfer } from '../../facts/transfers.ts';
import { pathWords } from '../../wording/path-words.ts';
import { type Answer, type AskedQuestion, BadArgument, quorumAt } from './answer.ts';

/** `message_time(quantile)`: that quantile of the one-way latency between the slowest pair of members. */
export const messageTime = (asked: AskedQuestion): Answer => journeyTime(asked, 'message');

/** `round_trip(quantile)`: that quantile of the round-trip time between the slowest pair of members. */
export const roundTrip = (asked: AskedQuestion): Answer => journeyTime(asked, 'round trip');

/** `election_time(timeouts, candidates, spare, quantile)`: how long a randomized election takes on this network. */
export function electionTimeAsked(asked: AskedQuestion): Answer {
  const quantile = asked.values[3];
  if (typeof quantile === 'number' && !(quantile > 0 && quantile < 1)) throw new BadArgument('a quantile must be between 0% and 100%', 3);
  return { value: electionTime(asked.values, (of) => Number(messageTime({ ...asked, values: [of] }).value)) };
}

/** `transfer_time(size, quorum)`: its lower bound. `evaluateRequirement` tries the upper one too. */
export function transferTimeAsked(asked: AskedQuestion): Answer {
  const transfer = findLeastTransfer(asked.facts, Number(asked.values[0]), quorumAt(asked, 1));
  return transfer ? { value: transfer.time, transfer } : { value: 0 };
}

export function rivalShareAsked({ facts, values }: AskedQuestion): Answer {
  return { value: findLeastRivalShare(facts, Number(values[0]), Number(values[1])) };
}

function journeyTime({ facts, values }: AskedQuestion, journey: Journey): Answer {
  const quantile = Number(values[0]);
  if (!(quantile > 0 && quantile < 1)) throw new BadArgument('a quantile must be between 0% and 100%', 0);
  const { system, deployment } = facts;
  const found = slowest(system, deployment, journey, tailOf(quantile), facts.work());
  if (found === null) return { value: 0, remarks: ['A single member sends no messages.'] };
  const [from, to] = nodeNames(system, [found.from, found.to]);
  if (found.delay === null) return { value: found.time, remarks: [`\`${from}\` and \`${to}\` can't reach each other.`] };
  const both = journey === 'message' ? `A message from \`${from}\` to \`${to}\`` : `A round trip from \`${from}\` to \`${to}\``;
  return {
    value: found.time,
    remarks: [
      `${both} takes at most ${formatDuration(found.time)} in ${formatRatio(quantile)} of cases: ${pathWords(facts.carried, found.from, found.to, facts.work())}. No other two members take longer.`,
      'This ignores queues, lost messages, slow members and message size. Delays of links and nodes are independent.',
    ],
  };
}
