import type { QuestionName } from '../../../language/model/builtins/questions.ts';
import type { Answer, Answerer, AskedQuestion } from './answer.ts';
import { available } from './available.ts';
import { canDisturb } from './can-disturb.ts';
import { q2, q3, q4 } from './cover.ts';
import { flowAnswerers } from './flow.ts';
import { intersect } from './intersect.ts';
import { canForget, canLose, canRestart, keepsData, keepsDisks, keepsWrites } from './keeps-disks.ts';
import { failOnlyWith, keepsLast, latestUp } from './keeps-last.ts';
import { capacity, load } from './load.ts';
import { longestRepair } from './longest-repair.ts';
import { masking } from './masking.ts';
import { electionTimeAsked, messageTime, rivalShareAsked, roundTrip, transferTimeAsked } from './message-time.ts';
import { networkAnswerers } from './network.ts';
import { overlap } from './overlap.ts';
import { probabilityAnswerers } from './probability.ts';
import { quorumDelayAsked } from './quorum-delay.ts';
import { quorumLatency } from './quorum-latency.ts';
import { resilience } from './resilience.ts';
import { rounds } from './rounds.ts';
import { splitting } from './splitting.ts';
import { largestSkew, longestPause } from './timing-faults.ts';

/** The implementation of each question. A question is a built-in function of requirements that needs analysis to evaluate. */
const answerers: Readonly<Record<QuestionName, Answerer>> = {
  intersect,
  masking,
  q2,
  q3,
  q4,
  resilience,
  load,
  capacity,
  quorum_latency: quorumLatency,
  available,
  keeps_disks: keepsDisks,
  keeps_writes: keepsWrites,
  keeps_data: keepsData,
  can_lose: canLose,
  can_forget: canForget,
  can_restart: canRestart,
  can_disturb: canDisturb,
  keeps_last: keepsLast,
  latest_up: latestUp,
  fail_only_with: failOnlyWith,
  overlap,
  splitting,
  quorum_delay: quorumDelayAsked,
  longest_pause: longestPause,
  longest_repair: longestRepair,
  largest_skew: largestSkew,
  message_time: messageTime,
  round_trip: roundTrip,
  election_time: electionTimeAsked,
  transfer_time: transferTimeAsked,
  rival_share: rivalShareAsked,
  rounds,
  ...flowAnswerers,
  ...networkAnswerers,
  ...probabilityAnswerers,
};

/** The questions whose answers don't depend on the fault model. */
export const faultless: ReadonlySet<QuestionName> = new Set([
  'resilience',
  'load',
  'capacity',
  'splitting',
  'message_time',
  'round_trip',
  'election_time',
  'committee_failure',
  'hypergeometric_tail',
  'binomial_tail',
  'poisson_tail',
]);

export function answerQuestion(name: QuestionName, asked: AskedQuestion): Answer {
  return answerers[name](asked);
}
