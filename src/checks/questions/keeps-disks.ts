import { type Forgetting, remembering } from '../../facts/lost-disks.ts';
import { lossPhrase } from '../words.ts';
import { type Answer, type Asked, quorumAt } from './answer.ts';

/** `keeps_disks(Q)`: whichever disks are lost, a quorum is left that has kept its own. */
export function keepsDisks(asked: Asked): Answer {
  return answer(asked, 'erased', {
    why: 'A node that loses its disk has forgotten what it promised and stored.',
    help: 'Keep more copies, on nodes that lose their disks independently.',
  });
}

/** `keeps_writes(Q)`: whoever loses what it wrote last, a quorum is left that has kept all. */
export function keepsWrites(asked: Asked): Answer {
  return answer(asked, 'unsynced', {
    why: 'A node that loses its last writes has forgotten what it has just promised and stored.',
    help: 'Keep more copies, on nodes that fail independently, or sync each write before it is answered, at the cost of slower writes.',
  });
}

function answer(asked: Asked, loss: Forgetting, words: { readonly why: string; readonly help: string }): Answer {
  const { facts } = asked;
  const quorum = quorumAt(asked, 0);
  const name = asked.texts[0] ?? '';
  if (quorum === undefined) return { value: false };
  const kept = remembering(loss, quorum, facts, facts.work());
  if (kept.verdict === 'no-quorum') return { value: false, cause: { kind: 'no-quorum', quorum: name } };
  if (kept.verdict === 'holds') return { value: true };
  const lost = lossPhrase(loss, facts.system, kept.faults, 'can lose');
  return {
    value: false,
    cause: {
      kind: 'told',
      told: {
        ...words,
        code: 'DS3004',
        detail:
          kept.faults.crashed.length === 1 && kept.faults.outages.length === 0
            ? lost
            : `${lost}, and no quorum of \`${name}\` keeps its own`,
        short: lossPhrase(loss, facts.system, kept.faults),
        forgotten: { loss, faults: kept.faults },
      },
    },
  };
}
