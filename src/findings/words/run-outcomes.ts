import { counted, enumerated, formatApart, formatCount, formatNumber, formatRatio, formatShare, formatTime } from '../../base/units.ts';
import type { CountedCalls, RunOutcome } from '../explanation/run-facts.ts';
import { agree, type OutcomeTable, quote } from './grammar.ts';
import { historyOutcomes } from './histories.ts';
import { formatLoad, nameBottleneck } from './load-search.ts';
import { limitText, phraseMeasured, phraseTime } from './run-figures.ts';
import { turnOutcomes } from './turns.ts';
import { violationOutcomes } from './violations.ts';

const statistics: Readonly<Record<string, string>> = { max: 'highest', p50: 'median' };

const sweepResults = {
  breaks: 'the scenario fails with',
  'not-checked': 'there is no result for',
  holds: 'every expectation holds with',
  ran: 'the scenario ran with',
  'partly-checked': 'nothing that was checked fails with',
} as const;
const maxTried = 8;

export const runOutcomes: OutcomeTable<RunOutcome> = {
  ...violationOutcomes,
  ...historyOutcomes,
  ...turnOutcomes,
  crossing(subject, { constant, good, bad, limit }) {
    if (good.length === 0) return `${subject} fails with ${listTried(constant, bad)}`;
    const others = bad.length > 1 && bad.length <= maxTried ? `${bad.slice(0, -1).join(', ')} or ${bad.at(-1)}` : enumerated(bad, maxTried);
    return `${subject} ${limit ? `is ${limitText(limit)}` : 'holds'} with ${listTried(constant, good)}, but not with ${others}`;
  },
  carries: (subject, { constant, rate, limitedBy }) =>
    `${subject} holds up to ${quote(constant)} = ${formatLoad(rate)}${limitedBy?.length ? `, limited by ${nameBottleneck(limitedBy)}` : ''}`,
  swept: (_, { constant, values, result }) => `${sweepResults[result]} ${listTried(constant, values)}`,
  recovers: (subject) => `${subject} recovers`,
  'down-for': (subject, outcome) =>
    `${outcome.caller ? `for ${quote(outcome.caller)}, ` : ''}${subject} is down for ${phraseTime(outcome)}`,
  'may-stop': (subject) => `${subject} can stop`,
  'stays-up': (subject, { isCertain }) => `${subject} ${isCertain ? 'stays up' : 'has no measured outage'}`,
  stalls: (subject, outcome) => `${subject} ${outcome.isOfWrites ? 'takes no writes' : 'gets no answer'} for ${phraseTime(outcome)}`,
  'calls-fail': (subject, calls) => `${countCalls(subject, calls, calls.count)} ${agree(calls.count, 'fails', 'fail')}`,
  'calls-overdue': (subject, calls) =>
    `${formatCount(calls.total)} ${nameCalls(subject, calls)} ${agree(calls.total, 'succeeds', 'succeed')} and ${formatCount(calls.count)} ${agree(calls.count, 'stays', 'stay')} open`,
  'calls-answered': (subject, calls) =>
    `${countCalls(subject, calls, calls.total)} ${agree(calls.total, 'succeeds in', 'succeed within')} ${formatTime(calls.slowest)}`,
  latency: (subject, outcome) =>
    `the ${statistics[outcome.statistic] ?? outcome.statistic} latency of ${subject} is ${phraseTime(outcome)}`,
  'loses-writes': (subject, { count }) => `${subject} loses ${counted(count, 'acknowledged write')}`,
  'loses-data'(subject, outcome) {
    if (outcome.time < Infinity) return `${subject} loses the last ${phraseTime(outcome)} of its writes`;
    return `${subject} loses all data of ${outcome.store === null ? 'a store' : quote(outcome.store)}`;
  },
  reaches(subject, { count, total, by, from }) {
    if (count < total) return `${subject} reaches ${formatCount(count)} of ${counted(total, 'member')}`;
    const when = from === undefined ? `by ${formatTime(by)}` : `within ${formatTime(by - from)}`;
    return `${subject} reaches ${agree(total, 'the only member', `all ${counted(total, 'member')}`)} ${when}`;
  },
  spreads(subject, outcome) {
    const { time, share, statistic } = outcome;
    if (time === Infinity) return `${subject} doesn't always reach ${share} of the members`;
    const takes = statistic === 'max' ? 'up to' : `a ${statistics[statistic] ?? statistic} of`;
    return `${subject} takes ${takes} ${phraseTime(outcome)} to reach ${share} of the members`;
  },
  repeats: (subject, { share }) => `${formatRatio(share)} of the ${subject} events repeat an earlier value`,
  happens: (subject, { count }) => `the count of ${subject} ends at ${formatCount(count)}`,
  'messages-per-call': (subject, { count }) =>
    `each ${subject} call takes ${formatNumber(count)} ${agree(count, 'message', 'messages')} on average`,
  connected: (subject, { share }) => `${share === 1 ? '' : `${formatRatio(share)} of `}${subject} stays connected`,
  'busiest-link': (_, { share, limit }) => `the busiest link is at ${formatApart(share, limit, formatShare)[0]}`,
  diameter: (_, { value, limit }) =>
    `the farthest nodes are ${limit.unit === 'duration' ? phraseMeasured(value, limit) : counted(value, 'hop')} apart`,
  figure: (subject, { value, limit }) => `${subject} is ${phraseMeasured(value, limit)}`,
  unbroken: (_, { isOnlyAfterFaults }) => `no property breaks${isOnlyAfterFaults ? ' after the last fault' : ''}`,
};

function nameCalls(subject: string, { of, total }: CountedCalls): string {
  const calls = agree(total, 'call', 'calls');
  return { operation: `${subject} ${calls}`, service: `${agree(total, 'request', 'requests')} to ${subject}`, all: calls }[of];
}

function countCalls(subject: string, calls: CountedCalls, count: number): string {
  const { total } = calls;
  const noun = nameCalls(subject, calls);
  if (count < total) return `${formatCount(count)} of ${formatCount(total)} ${noun}`;
  return `${agree(total, 'the only', `all ${formatCount(total)}`)} ${noun}`;
}

function listTried(constant: string, values: readonly string[]): string {
  return `${quote(constant)} = ${enumerated(values, maxTried)}`;
}
