import { phraseFaults } from '../../../findings/words/faults.ts';
import { canLoseQuorum, type DataLoss, remembering } from '../../facts/lost-disks.ts';
import { listLosses } from '../../facts/named-faults.ts';
import { behindAtOnce } from '../../facts/over-time.ts';
import { type Answer, type AskedQuestion, explained, nodesAt, quorumAt } from './answer.ts';

/** `keeps_disks(Q)`: after any allowed disk losses, some quorum still has all its disks. */
export function keepsDisks(asked: AskedQuestion): Answer {
  return answer(asked, 'erased', {
    why: 'A node that loses its disk has forgotten what it promised and stored.',
    help: 'Keep more copies, on nodes that lose their disks independently.',
  });
}

/** `keeps_writes(Q)`: after any allowed losses of unsynced writes, some quorum still has all its writes. */
export function keepsWrites(asked: AskedQuestion): Answer {
  return answer(asked, 'unsynced', {
    why: 'A node that loses its last writes has forgotten what it has just promised and stored.',
    help: 'Keep more copies, on nodes that fail independently, or sync each write before it is answered, at the cost of slower writes.',
  });
}

/** `keeps_data(Q)`: after any allowed permanent failures and disk losses, some quorum still has its data. */
export function keepsData(asked: AskedQuestion): Answer {
  return answer(asked, 'lost', {
    why: 'Data that is only on nodes that never come back, or come back without their disks, is gone.',
    help: 'Wait for more copies before a write is acknowledged, on nodes that fail independently.',
  });
}

/** `can_lose(Q)`: all nodes of some quorum can fail permanently or lose their disks. */
export function canLose(asked: AskedQuestion): Answer {
  const quorum = quorumAt(asked, 0);
  return { value: quorum !== undefined && canLoseQuorum('lost', quorum, asked.facts) };
}

/** `can_forget(Q)`: all nodes of some quorum can lose their unsynced writes, however soon one fault follows another. */
export function canForget(asked: AskedQuestion): Answer {
  const { facts } = asked;
  const quorum = quorumAt(asked, 0);
  return { value: quorum !== undefined && canLoseQuorum('unsynced', quorum, facts.under(behindAtOnce(facts.model))) };
}

/** `can_restart(nodes)`: at least one of the nodes can crash and recover. */
export function canRestart(asked: AskedQuestion): Answer {
  const { family } = asked.facts;
  const reaching = family.budgetsThatReach(['crash'], nodesAt(asked, 0)).map((index) => family.model?.budgets[index]);
  return { value: reaching.some((budget) => budget !== undefined && 'recovers' in budget && budget.recovers) };
}

function answer(asked: AskedQuestion, loss: DataLoss, words: { readonly why: string; readonly help: string }): Answer {
  const { facts } = asked;
  const quorum = quorumAt(asked, 0);
  const name = asked.texts[0] ?? '';
  if (quorum === undefined) return { value: false };
  const kept = remembering(loss, quorum, facts, facts.work());
  if (kept.verdict === 'no-quorum') return { value: false, cause: { kind: 'no-quorum', quorum: name } };
  if (kept.verdict === 'holds') return { value: true };
  const isAlone = kept.faults.crashed.length === 1 && kept.faults.outages.length === 0;
  return explained({
    ...words,
    code: 'DS3004',
    fact: { kind: 'forgotten', isUnsynced: loss === 'unsynced', isAlone },
    short: phraseFaults({ faults: listLosses(facts.system, loss, kept.faults) }),
    forgotten: { loss, faults: kept.faults },
  });
}
