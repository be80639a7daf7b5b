import { problems } from '../../../language/model/problems.ts';
import { unresponsive } from '../../../theory/quorums/fault-sets.ts';
import { coverOf } from '../../checks/impossible/covers.ts';
import { lastingFacts } from '../../checks/impossible/lasting-faults.ts';
import { nonterminationOf } from '../../checks/impossible/nontermination.ts';
import { boundsOf } from '../../checks/impossible/too-few-members.ts';
import { faultPhrase } from '../../wording/words.ts';
import type { CardRow, CardSection, CardSubject } from './section.ts';

/** The section on impossibility results for the problems that the protocol solves: lower bounds on members, and termination. */
export function limits(subject: CardSubject): CardSection | null {
  const { system, deployment } = subject;
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || protocol.solves.length === 0) return null;
  const sources = new Set<string>();
  const rows = [...protocol.solves.flatMap(({ problem }) => boundRows(subject, problem, sources)), ...endRow(subject, sources)];
  if (rows.length === 0) return null;
  return {
    id: 'limits',
    title: 'Limits of any protocol',
    rows,
    assumptions: [
      'Members that recover count as slow, not as failed. No trusted hardware stops a member from sending conflicting messages.',
    ],
    sources: [...sources],
  };
}

function boundRows(subject: CardSubject, problem: keyof typeof problems, sources: Set<string>): CardRow[] {
  const { system, deployment, model } = subject;
  const protocol = system.protocols[deployment.protocol];
  if (model === null || protocol === undefined) return [];
  const facts = lastingFacts(subject, system, deployment, model);
  if (facts.family.budgetsThatReach(unresponsive, deployment.members).length === 0) return [];
  return boundsOf(problem, deployment, protocol, facts).flatMap((bound): CardRow[] => {
    if (deployment.members.length < (bound.lying === 0 ? 2 : 3)) return [];
    sources.add(bound.source);
    // If this exceeds the work limit, the whole section is omitted, because reporting the bound as met would be a
    // guess.
    const sets = coverOf(facts, deployment.members, bound);
    return [
      {
        label: problems[problem].title,
        value: `${bound.formula}: ${sets === null ? 'met' : `not met, ${sets.length} allowed fault sets take out all members`}`,
        notes: (sets ?? []).map((set, i) => `Set ${i + 1}: ${faultPhrase(system, set)}.`),
        data: { problem, bound: bound.formula, members: deployment.members.length, kept: sets === null },
      },
    ];
  });
}

function endRow(subject: CardSubject, sources: Set<string>): CardRow[] {
  const { system, deployment } = subject;
  const protocol = system.protocols[deployment.protocol];
  const hard = protocol?.solves.some(({ problem }) => problems[problem].impossibleWithoutTiming !== null) ?? false;
  if (!hard) return [];
  const without = nonterminationOf(subject, system, deployment);
  if (without !== null) sources.add(without.source);
  const words = {
    synchronous: 'can be guaranteed, because message delay is bounded',
    partially_synchronous: 'can be guaranteed only after GST, when message delay is bounded',
    asynchronous: 'not ruled out: no member fails permanently, or the protocol uses randomness',
  } as const;
  const value =
    without === null
      ? words[system.timing.model]
      : "can't be guaranteed in every run: message delay is unbounded, and a member can fail permanently";
  return [{ label: 'termination', value, data: { timing: system.timing.model, excluded: without !== null } }];
}
