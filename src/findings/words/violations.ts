import { counted, enumerated, formatInstant, formatTime } from '../../base/units.ts';
import type { FactOf } from '../explanation/explanation.ts';
import type { Breach, Pair, Stimulus, ViolationFact, ViolationOutcome, ViolationRemark } from '../explanation/violation-facts.ts';
import { agree, type FactTable, listNames, type OutcomeTable, quote, shortenValue } from './grammar.ts';

/** A piece of a sentence. */
export interface SentencePart {
  readonly text: string;
  /** Set on a value, which has no backticks: the index of the node that holds it. */
  readonly side?: number;
}

export const remarks: Readonly<Record<ViolationRemark, string>> = {
  expected: 'the scenario expects this',
  untraced: 'the step that breaks it is unknown, because that moment has no trace',
  'end-of-handler': 'the values are those at the end of the handler',
  'from-start': 'it is broken from the start',
  'before-always': 'its condition is already false when the `always` begins to apply',
  'earlier-step': 'no handler runs at that moment, so the cause lies in an earlier step',
  'restart-between': 'it restarts between the two messages',
  'kept-apart': 'a partition keeps them apart',
  loop: 'the run ends in a loop that can repeat forever',
  halt: 'the run can stop here, because no further step has to happen',
  'lasting-cut': 'the other members may still serve, so end the fault with `for:` to test the recovery instead',
  'suspect-nodes': 'the faulty nodes may be the cause',
  'suspect-partition': 'the messages that were lost in the partition may be the cause',
  'no-suspect': 'the trace shows no cause',
};

export const violationOutcomes: OutcomeTable<ViolationOutcome> = {
  violated: phraseBreach,
  'missed-guarantee': (subject, { guarantee }) => `${subject} fails to ensure that ${guarantee}`,
};

export const violationFacts: FactTable<ViolationFact> = {
  state: {
    sentence({ names, values, since }) {
      const held = enumerated(listAssignments(values).map(quote));
      if (since === undefined) return `${listNames(names)} ${names.length === 2 ? 'both ' : ''}${agree(names, 'has', 'have')} ${held}`;
      return `${listNames(names)} ${since === null ? `still has ${held}` : `has had ${held} since ${formatTime(since)}`}`;
    },
  },
  difference: { sentence: (fact) => joinParts(splitDifference(fact)) },
  equivocation: { sentence: (fact) => joinParts(splitEquivocation(fact)) },
  'double-vote': {
    sentence({ sender, message, names, contents }) {
      if (contents[0] === contents[1]) return `${quote(sender)} sends ${quote(message)} to both`;
      const [first, second] = contents.map((content) => quoteMessage(message, content));
      if (first === second) return `${quote(sender)} sends them different ${quote(message)} messages`;
      return `${quote(sender)} sends ${first} to ${quote(names[0])} and ${second} to ${quote(names[1])}`;
    },
  },
  'one-sided': {
    sentence({ sender, message, content, names, fate, lies }) {
      const [told, unaware] = names.map(quote);
      const sends = `${quote(sender)}${lies ? ', which is Byzantine,' : ''} sends ${quoteMessage(message, content)} to`;
      if (fate === 'never sent') return `${sends} ${told}, but not to ${unaware}`;
      if (fate === 'never sent before a crash') return `${sends} ${told}, but crashes before it tells ${unaware}`;
      return `${sends} both, but the one to ${unaware} ${fate === 'lost' ? 'is lost' : 'comes too late'}`;
    },
  },
  undone: {
    sentence: ({ names, count, time }) =>
      `at ${formatInstant(time)}, the side of ${listNames(names)} loses, and gives up ${counted(count, 'decision')}`,
  },
  votes: { sentence: ({ name, message, senders }) => `${quote(name)} receives ${quote(message)} from ${listNames(senders)}` },
  'faulty-members': { sentence: ({ names, state }) => `${listNames(names)} ${agree(names, 'is', 'are')} ${state}` },
  'lost-message': { sentence: ({ message, sender, name }) => `${quote(message)} from ${quote(sender)} to ${quote(name)} is lost` },
  'lost-call': { sentence: ({ operation }) => `the call of ${quote(operation)} is lost` },
  separated: {
    sentence({ name, names, until }) {
      if (until === null) return `${quote(name)} is still cut off from ${listNames(names)}`;
      return `${quote(name)} is cut off from ${listNames(names)} until ${formatTime(until)}`;
    },
  },
  'still-cut': { sentence: ({ link }) => `the link ${quote(link)} is still cut` },
  'breaking-step': { sentence: ({ name, stimulus }) => `the property breaks on ${quote(name)}, after ${phraseStimulus(stimulus, quote)}` },
  'breaking-crash': { sentence: ({ names }) => `the property breaks when ${listNames(names)} ${agree(names, 'crashes', 'crash')}` },
  breach: { sentence: (fact) => phraseBreach(quote(fact.property), fact) },
  remark: { sentence: ({ remark }) => remarks[remark] },
};

function phraseBreach(property: string, { how, at }: Breach): string {
  const when = at === undefined ? '' : ` at ${formatInstant(at)}`;
  if (how === 'assert') return `an \`assert\` in ${property} fails${when}`;
  return `${property} ${{ breaks: 'breaks', deadline: 'misses its deadline', unmet: 'is still unmet when the run ends' }[how]}${when}`;
}

export function splitDifference({ names, path, values, isPart, decision }: FactOf<'difference'>): SentencePart[] {
  const [first, second] = names.map(quote);
  if (values === null) return [{ text: `${first} and ${second} disagree on ${quote(path)}` }];
  const [left, right] = markSides(values);
  if (isPart) {
    const lead = `in ${quote(path)},`;
    if (values[0] === '') return [{ text: `${lead} ${second} has ` }, right, { text: `, but ${first} doesn't` }];
    if (values[1] === '') return [{ text: `${lead} ${first} has ` }, left, { text: `, but ${second} doesn't` }];
    return [{ text: `${lead} ${first} has ` }, left, { text: `, but ${second} has ` }, right];
  }
  const place = decision === undefined ? quote(path) : `${path && `${quote(path)} of `}decision ${decision}`;
  return [{ text: `${place} is ` }, left, { text: ` on ${first}, but ` }, right, { text: ` on ${second}` }];
}

export function splitEquivocation({ sender, message, names, values, lies, isBelieved }: FactOf<'equivocation'>): SentencePart[] {
  const [first, second] = names.map(quote);
  const sends = `${quote(sender)} ${lies ? 'lies by sending' : 'sends'}`;
  const end = lies && isBelieved ? '; both believe it' : '';
  if (values === null) return [{ text: `${sends} ${first} and ${second} different ${quote(message)} messages` }];
  const [left, right] = markSides(values);
  return [{ text: `${sends} ` }, left, { text: ` to ${first} but ` }, right, { text: ` to ${second}${end}` }];
}

export function joinParts(parts: readonly SentencePart[]): string {
  return parts.map(({ text, side }) => (side === undefined ? text : quote(text))).join('');
}

/** A row among the events of a trace, which have no backticks. */
export function phraseWrite(values: readonly Pair[], stimulus: Stimulus): string {
  return `sets ${enumerated(listAssignments(values))} after ${phraseStimulus(stimulus, String)}`;
}

function phraseStimulus(stimulus: Stimulus, mark: (name: string) => string): string {
  if (stimulus.kind === 'message') return `${mark(stimulus.name)} from ${mark(stimulus.sender)}`;
  if (stimulus.kind === 'timer') return `its timer ${mark(stimulus.name)}`;
  if (stimulus.kind === 'call') return `its call of ${mark(stimulus.name)}`;
  return stimulus.kind === 'start' ? 'its start' : 'a restart';
}

function markSides([left, right]: Pair): [SentencePart, SentencePart] {
  return [
    { text: shortenValue(left), side: 0 },
    { text: shortenValue(right), side: 1 },
  ];
}

function listAssignments(values: readonly Pair[]): string[] {
  return values.map(([variable, value]) => `${variable} = ${shortenValue(value)}`);
}

function quoteMessage(message: string, content: string | null): string {
  return quote(content ? `${message}(${shortenValue(content)})` : message);
}
