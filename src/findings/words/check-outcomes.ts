import { counted, enumerated, formatRatio, formatShare, formatTime } from '../../base/units.ts';
import type { CheckOutcome, GoalName } from '../explanation/check-outcomes.ts';
import type { Outcome } from '../explanation/explanation.ts';
import { predicateOf } from '../outcomes.ts';
import type { OutcomeTable } from './grammar.ts';
import { agree, listNames, quote } from './grammar.ts';

const goalNames: Readonly<Record<GoalName, string>> = {
  rto: '`rto`',
  rpo: '`rpo`',
  downtime: 'downtime goal',
  availability: 'availability goal',
  network: 'goal',
  expectation: 'expectation',
  utilization: 'utilization goal',
  failures: 'success goal',
  mean: 'latency goal',
  p50: 'latency goal',
  p90: 'latency goal',
  p99: 'latency goal',
  p999: 'latency goal',
  max: 'latency goal',
};

export const checkOutcomes: OutcomeTable<CheckOutcome> = {
  harmed: (subject, { outcomes, isCertain }) => `${subject} ${isCertain ? 'stops' : predicateOf(outcomes)}`,
  outage(subject, { time, isBound }) {
    if (time === null) return `${subject} is down until a repair`;
    if (time === Infinity) return `${subject} is down for good`;
    return `${subject} ${isBound ? 'stops for up to' : 'is down for'} ${formatTime(time)}`;
  },
  loss(subject, { store, amount }) {
    if (amount === null) return `${subject} can lose some writes of ${quote(store)}`;
    return `${subject} loses ${amount === Infinity ? 'all' : `the last ${formatTime(amount)}`} of ${quote(store)}`;
  },
  'missed-goal': (subject, { goals }) => `${subject} misses its ${enumerated(goals.map((goal) => goalNames[goal]))}`,
  'needs-relays': (subject, { names, stops }) =>
    `${subject} ${stops ? 'can stop' : 'misses a goal'} unless ${listNames(names)} ${agree(names, 'forwards', 'forward')} its messages`,
  'estimated-spread': (subject, { scenario, share, time, limit }) =>
    `${subject} needs about ${formatTime(time, 2)} to reach ${formatRatio(share)} in ${quote(scenario)}, and the goal is ${formatTime(limit, 6)}`,
  'misses-members': (subject) => `${subject} can miss some members`,
  split: (subject) => `${subject} splits`,
  overloaded: (subject) => `${subject} is overloaded`,
  saturated: (subject, { line, to }) => `${subject} overloads its ${line === 'link' ? `link to ${quote(to)}` : line}`,
  'busy-links'(subject, { line, count, isOverloaded }) {
    const state = isOverloaded ? 'overloaded' : 'too busy';
    const predicate = `${agree(count, 'is', 'are')} ${state}`;
    return subject ? `${counted(count, line)} ${predicate}` : `has ${counted(count, line)} that ${predicate}`;
  },
  unrouted: (subject) => `${subject} loses traffic`,
  'retry-storm': (subject) => `${subject} can stay overloaded after a short stall`,
  'cold-start': (subject, { caches }) => `${subject} can stay down after ${listNames(caches)} ${agree(caches, 'is', 'are')} emptied`,
  timeouts: (subject) => `${subject} answers too late`,
  'lost-requests': (subject, { share }) => `${subject} fails ${share >= 1 ? 'all' : `about ${formatShare(share)}`} of its requests`,
  'unrouted-calls': (subject) => `${subject} makes calls that have no route`,
  'no-safe-order': (subject) => `${subject} has no safe order`,
  stranded: (subject, { afterFullRestart }) => `${subject} never comes back by itself${afterFullRestart ? ' after a full restart' : ''}`,
  unserved: (subject, { side, from }) =>
    `${subject} doesn't serve ${listNames(side)} when cut off${from.length > 0 && side.length + from.length <= 3 ? ` from ${listNames(from)}` : ''}`,
};

/** Ends the headline of a harm that needs no fault model. A loss may still take a crash, and a yearly figure counts all failures. */
export function phraseAlways(outcome: Outcome): string {
  const always = ', even without faults';
  if (outcome.kind === 'harmed') return outcome.outcomes.join() === 'stops' ? always : ' as configured';
  if (outcome.kind === 'missed-goal') return outcome.goals.some((goal) => goal === 'availability' || goal === 'expectation') ? '' : always;
  return [
    'outage',
    'split',
    'misses-members',
    'overloaded',
    'busy-links',
    'unrouted',
    'timeouts',
    'lost-requests',
    'unrouted-calls',
  ].includes(outcome.kind)
    ? always
    : '';
}
