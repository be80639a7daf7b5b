import { counted, formatApart, formatCount, formatNumber, formatRate, formatShare, listed } from '../../base/units.ts';
import type { FactOf } from '../explanation/explanation.ts';
import type { DownState, ServiceFact } from '../explanation/service-facts.ts';
import { agree, type FactTable, listNames, quote } from './grammar.ts';

const states: Readonly<Record<DownState, readonly [one: string, many: string]>> = {
  down: ['is down', 'are down'],
  unreachable: ['is out of reach', 'are out of reach'],
  silent: ["doesn't answer", "don't answer"],
  faulty: ['can refuse to answer', 'can refuse to answer'],
  corrupted: ['is corrupted', 'are corrupted'],
  destroyed: ['has lost its data', 'have lost their data'],
  starting: ['is starting again', 'are starting again'],
  blocked: ["can't start again", "can't start again"],
};

export const serviceFacts: FactTable<ServiceFact> = {
  needs: {
    sentence({ chain: [first = '', ...between], names }) {
      if (between.length === 0) return `${quote(first)} needs ${listNames(names)}`;
      if (between.length === 1) return `${quote(first)} needs ${listNames(between)}, which needs ${listNames(names)}`;
      return `${quote(first)} needs ${listNames(names)} through ${listNames(between)}`;
    },
  },
  alternatives: {
    sentence: ({ name, example, left, total, needed }) =>
      `${quote(name)} needs ${needed} of ${total} alternatives, such as ${quote(example)}, and ${left || 'none'} ${left > 1 ? 'are' : 'is'} left`,
  },
  down: { sentence: ({ names, state }) => `${listNames(names)} ${agree(names, ...states[state])}` },
  unsatisfiable: { sentence: ({ name }) => `${quote(name)} can't be satisfied, even with every node up` },
  'too-few': { sentence: (fact) => (fact.unit === 'weight' ? describeWeightLeft(fact) : describeNodesLeft(fact)) },
  overload: {
    sentence({ names, offered, capacity, isOfBusiest }) {
      const gets = isOfBusiest ? `the busiest node of ${listNames(names)} gets` : `${listNames(names)} ${agree(names, 'gets', 'get')}`;
      const serves = offered > capacity ? 'but can serve only' : 'which uses up the capacity of';
      return `${gets} ${formatRate(offered)}, ${serves} ${formatRate(capacity)}`;
    },
  },
  'shifted-load': { sentence: ({ names, to, rate }) => `without ${listed(names, 1)}, ${formatRate(rate)} more reach ${listNames(to)}` },
  cycle: {
    sentence({ names }) {
      if (names.length === 0) return 'a cycle of needs keeps a part of it down';
      if (names.length === 1) return `${listNames(names)} needs its own nodes to start`;
      return `${listNames(names)} wait for each other${names.length > 2 ? ' in a cycle, so none of them' : ', so neither'} can start`;
    },
  },
};

const parts = { largest: 'the largest part', own: 'that side' } as const;

function describeNodesLeft({ names, left, total, needed, part, areFaulty, quorum, shard }: FactOf<'too-few'>): string {
  const need = quorum ? `${quote(quorum)} needs ${formatCount(needed)}` : `${formatCount(needed)} ${agree(needed, 'is', 'are')} needed`;
  const has = `${listNames(names)} ${agree(names, 'has', 'have')}`;
  if (needed > total) return `${has} only ${counted(total, 'node')}, and ${need}`;
  const share = `${formatCount(left)} of ${counted(total, 'node')}`;
  if (part) return `${parts[part]} has ${share}, and ${need}`;
  if (shard) return `${has} ${share} left, but needs ${formatCount(needed)}, or some ${shard} can lose too many copies`;
  if (areFaulty) return `${has} ${share} that work correctly, and ${need}`;
  if (names.length > 3) return `${share} ${agree(left, 'is', 'are')} left, and ${need}`;
  if (names.length === total) return `of ${listNames(names)}, ${formatCount(left)} ${agree(left, 'is', 'are')} left, and ${need}`;
  return `${has} ${share} left, and ${need}`;
}

function describeWeightLeft({ names, left, total, needed, part, areFaulty, weightName = 'weight' }: FactOf<'too-few'>): string {
  // A list would start with members that may be the failed ones.
  const holders = agree(names, `${listNames(names)} keeps`, 'the remaining members have');
  const keeps = `${areFaulty ? 'without the Byzantine nodes, ' : ''}${holders}`;
  const has = part ? `${parts[part]} has` : keeps;
  // The next whole unit of a small total can be far above the share that the protocol asks for.
  if (needed > total || (Number.isInteger(total) && (total < 100 || needed - left <= 1)))
    return `${has} a ${weightName} of ${formatNumber(left)} of ${formatNumber(total)}, and ${formatNumber(needed)} is needed`;
  const [share, least] = formatApart(left / total, needed / total, formatShare);
  return `${has} ${share} of the ${weightName}, and ${share === least ? 'more than ' : ''}${least} is needed`;
}
