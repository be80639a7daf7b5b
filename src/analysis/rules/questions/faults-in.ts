import { nodesOfQuorum, toQuorum } from '../../../language/model/quorum-values.ts';
import { type FaultKinds, unresponsive } from '../../../theory/quorums/fault-sets.ts';
import { NodeSubset } from '../../facts/node-subset.ts';
import { mostFailing } from '../../facts/quorum-facts.ts';
import type { Answer, AskedQuestion } from './answer.ts';

/** `byzantine_in(Q)`: the most nodes of `Q` that can be Byzantine at once. */
export function byzantineIn(asked: AskedQuestion): Answer {
  return countFaultsIn(asked, ['byzantine']);
}

/** `faulty_in(Q)` */
export function faultyIn(asked: AskedQuestion): Answer {
  return countFaultsIn(asked, unresponsive);
}

function countFaultsIn({ facts, values: [quorum = null] }: AskedQuestion, kinds: FaultKinds): Answer {
  const members = NodeSubset.of(nodesOfQuorum(toQuorum(quorum)));
  const { value, faults } = mostFailing({ system: facts.system, members, model: facts.model }, kinds, false, facts.work());
  return value > 0 ? { value, counted: faults } : { value };
}
