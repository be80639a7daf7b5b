import type { FactOf } from '../../../findings/explanation/explanation.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { withDomains } from '../../../theory/quorums/domain-faults.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Split } from '../../../theory/quorums/intersection.ts';
import { type Answer, type AskedQuestion, explained, quorumAt, type Refutation } from './answer.ts';

/**
 * `intersect(Q)` and `intersect(Q1, Q2)`: any two quorums share a member that isn't Byzantine. `intersect(Q1, Q2, Q3)`
 * says the same of three quorums, one from each system. It holds vacuously if no quorum can form, which is a separate
 * finding.
 */
export function intersect(asked: AskedQuestion): Answer {
  const first = quorumAt(asked, 0);
  if (first === undefined) return { value: true };
  const second = quorumAt(asked, 1) ?? first;
  const third = quorumAt(asked, 2);
  const answer = third === undefined ? asked.facts.intersect(first, second) : asked.facts.meet([first, second, third]);
  if (answer.verdict !== 'fails') return { value: true };
  if (third !== undefined) return explained(explainThree(asked, answer.split));
  return { value: false, cause: { kind: 'intersect', quorums: asked.texts, split: answer.split } };
}

function explainThree({ facts, texts }: AskedQuestion, split: Split): Refutation {
  const { first, second, third = [], shared, faulty } = split;
  const names = (nodes: readonly number[]): string[] => nodeNames(facts.system, nodes);
  const faults = withDomains(facts.system, facts.model, { ...noFaults, byzantine: faulty });
  return {
    code: 'DS3101',
    fact: explainOverlap(facts.system, split),
    short: shared.length === 0 ? 'three quorums can have no member in common' : 'three quorums can overlap only in Byzantine members',
    source: 'Lamport 2006, Fast Paxos',
    help: 'Use larger quorums. With majorities as classic quorums, a fast quorum needs three quarters of the members.',
    witness: { kind: 'quorums', quorums: [first, second, third].map(names), shared: names(shared), byzantine: names(faulty) },
    quorums: texts,
    ...(faulty.length === 0 ? {} : { faults: { sets: [faults], kinds: ['byzantine'] } }),
  };
}

export function explainOverlap(system: System, { first, second, third, shared }: Split): FactOf<'overlap'> {
  const sizes = [first, second, ...(third ? [third] : [])].map(({ length }) => length);
  return { kind: 'overlap', sizes, shared: shared.length, nodes: nodeNames(system, shared) };
}
