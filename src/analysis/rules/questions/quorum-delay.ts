import { quorumDelay } from '../../facts/slow-members.ts';
import { type Answer, type AskedQuestion, NoDelayBound, quorumAt } from './answer.ts';

/** `quorum_delay(Q)`: the delay bound Δ, or a longer time if a quorum may have to wait for slow members. */
export function quorumDelayAsked(asked: AskedQuestion): Answer {
  const quorum = quorumAt(asked, 0);
  const { delay } = asked.facts;
  const value = quorum === undefined ? delay : quorumDelay(asked.facts, quorum);
  if (value === null || delay === null) throw new NoDelayBound('delay');
  if (value === delay) return { value };
  return {
    value,
    remarks: [`Without its slow members, \`${asked.texts[0]}\` can have no quorum left, so it has to wait for their answers.`],
  };
}
