import { counted, enumerated, formatCount, formatNumber, formatRatio, formatShare, formatTime, roundTo } from '../../base/units.ts';
import type { FactOf } from '../explanation/explanation.ts';
import type { Comparator, FaultFigure, NamedValue, QuorumFact } from '../explanation/quorum-facts.ts';
import type { FactTable } from './grammar.ts';
import { agree, listNames, quote } from './grammar.ts';

const comparators: Readonly<Record<Comparator, string>> = {
  '==': 'be',
  '!=': 'not be',
  '<': 'be below',
  '<=': 'be at most',
  '>': 'be above',
  '>=': 'be at least',
};

interface FigureWords {
  say(value: number): string;
  format(value: number): string;
}

function countMembers(one: string, many: string = one): FigureWords {
  return { say: (count) => `${counted(count, 'member')} can ${agree(count, one, many)}`, format: formatCount };
}

const figures: Readonly<Record<FaultFigure, FigureWords>> = {
  crashed: countMembers('be down', 'be down at once'),
  omitting: countMembers('drop messages'),
  byzantine: countMembers('be Byzantine'),
  timing: countMembers('be slow'),
  wiped: countMembers('lose its disk', 'lose their disks'),
  lost: countMembers('lose its data permanently', 'lose their data permanently'),
  faulty: countMembers('fail', 'fail at once'),
  ever_faulty: countMembers('fail', 'fail over time'),
  message_duplication: { say: (share) => `a link can duplicate ${formatRatio(share)} of its messages`, format: formatRatio },
  message_loss: { say: (share) => `a link can lose ${formatRatio(share)} of its messages`, format: formatRatio },
  longest_partition: { say: (time) => `a partition can last ${formatTime(time)}`, format: formatTime },
  drift: { say: (share) => `clocks can drift by ${formatRatio(share)}`, format: formatRatio },
};

export const quorumFacts: FactTable<QuorumFact> = {
  authored: { sentence: ({ sentence }) => sentence },
  'quorum-lost': {
    sentence: ({ quorum, left, total }) =>
      `${formatCount(left)} of ${counted(total, 'node')} ${agree(left, 'is', 'are')} left, not enough for ${quorum ? `the quorum ${quote(quorum)}` : 'a quorum'}`,
  },
  'quorum-split': { sentence: () => 'no part of the network has the quorums that it needs' },
  'quorum-away': { sentence: () => 'it has no quorum until a partition heals or a pause ends' },
  'no-quorum': {
    sentence: ({ quorum }) => `${quorum ? quote(quorum) : 'it'} can never form a quorum, even with every node up`,
  },
  'not-running': {
    sentence: ({ names, protocol, setting }) =>
      `${setting ? `${quote(setting)} names only` : 'its quorum counts on'} ${listNames(names)}, which ${agree(names, "doesn't", "don't")} run ${quote(protocol)}`,
  },
  overlap: { sentence: describeOverlap },
  'list-overlap': {
    sentence: ({ names, shared, byzantine, needed }) =>
      `the lists of ${listNames(names)} share ${counted(shared, 'validator')}${byzantine > 0 ? ` (${byzantine} Byzantine)` : ''}, but need ${needed}`,
  },
  cover: {
    sentence({ sets, total, isByzantine }) {
      if (total === 0) return 'the requirement is about an empty set of nodes';
      const nodes = agree(total, 'the only node', `all ${counted(total, 'node')}`);
      return `${counted(sets, 'allowed set')} of ${isByzantine ? 'Byzantine' : 'failed'} nodes ${agree(sets, 'covers', 'together cover')} ${nodes}`;
    },
  },
  excess: {
    sentence({ figure, value, limit, isStrict }) {
      const { say, format } = figures[figure];
      if (limit <= 0) return `${say(value)}, and the deployment does not tolerate that`;
      return `${say(value)}, and the deployment tolerates ${isStrict ? 'less than' : 'at most'} ${format(limit)}`;
    },
  },
  comparison: { sentence: (fact) => `${nameValue(fact)} is ${fact.value}, but must ${comparators[fact.must]} ${fact.limit}` },
  setting: { sentence: ({ name, value }) => `${quote(name)} is ${value}`, label: ({ name }) => `the result depends on ${quote(name)}` },
  unmet: { sentence: ({ requirement }) => `a ${requirement} requirement isn't met` },
  delay: { sentence: ({ delay }) => `messages can take ${formatTime(delay)}` },
  'no-delay': {
    sentence: ({ hasTiming }) =>
      `it needs a limit on message delay, and ${hasTiming ? '`asynchronous` timing has none' : 'the system has no `timing`'}`,
  },
  forgotten: {
    sentence({ isUnsynced, isAlone }) {
      if (isUnsynced && isAlone) return 'that node can crash before its latest changes reach the disk';
      return 'too few nodes keep their data to form a quorum';
    },
  },
  'copies-behind': {
    sentence: ({ names, isPermanent }) =>
      `${listNames(names)} can fail ${isPermanent ? 'permanently with the only up-to-date copy' : 'while the other copies are still catching up'}`,
  },
  'copies-lost': { sentence: () => 'every member that stores its data can fail permanently' },
  outrun: {
    sentence: ({ share, limit, blocksPerDelay }) =>
      `the adversary has ${formatRatio(share)} of the power, and needs only ${formatRatio(limit)} at ${formatNumber(blocksPerDelay)} ${agree(blocksPerDelay, 'block', 'blocks')} per delay`,
  },
  forked: { sentence: ({ names }) => `${listNames(names)} can give conflicting answers` },
  deceived: { sentence: ({ names }) => `${listNames(names)} can act on wrong answers` },
  'implied-role': {
    sentence: ({ role, names }) => `the role ${quote(role)} isn't placed, so it runs on ${listNames(names)}`,
  },
  partitions: { sentence: describePartitions },
};

function describeOverlap({ sizes, shared, inTurn, stake }: FactOf<'overlap'>): string {
  const quorums = `${sizes.length === 3 ? 'three' : 'two'} quorums`;
  if (stake !== undefined) return `with ${formatShare(stake)} of the weight, Byzantine nodes can complete two conflicting quorums`;
  if (sizes.includes(0)) return `an empty set counts as a quorum, so ${quorums} can have no member in common`;
  const sized =
    new Set(sizes).size === 1
      ? `${quorums} of ${counted(sizes[0] ?? 0, 'node')}`
      : `quorums of ${enumerated(sizes.toSorted((a, b) => a - b).map(formatCount))} nodes`;
  if (shared === 0) return `${sized} can have no member in common`;
  return `${sized} can overlap in just ${counted(shared, 'node')}, which can ${agree(shared, '', 'all ')}be Byzantine${inTurn ? ' in turn' : ''}`;
}

function nameValue({ of, name }: NamedValue): string {
  if (of === 'size') return `the number of ${name === null ? 'members' : `${quote(name)} nodes`}`;
  return name === null ? 'a value in the requirement' : quote(name);
}

function describePartitions({ name, unit, count, share, isAssigned, isAtOnce }: FactOf<'partitions'>): string {
  if (count === 1 && share === 1) return `this affects the only ${unit} of ${quote(name)}, whichever nodes hold it`;
  if (count === 1) return `this happens in ${formatRatio(share)} of the ways in which the ${unit} of ${quote(name)} can be placed`;
  const all = `${count === null ? '' : `${formatCount(count)} `}${unit}s of ${quote(name)}`;
  if (share === 1) return isAtOnce ? `this affects all ${all}` : `this can affect any of the ${all}`;
  const some = isAssigned && count !== null ? formatCount(Math.round(share * count)) : `about ${formatRatio(roundTo(share, 2))}`;
  return `this ${isAtOnce ? 'affects' : 'can affect'} ${some} of the ${all}`;
}
