import { counted, formatApart, formatCount, formatTime } from '../../base/units.ts';
import type { FactOf } from '../explanation/explanation.ts';
import type { HopPart } from '../explanation/hops.ts';
import type { RunFact } from '../explanation/run-facts.ts';
import { phraseFault } from './faults.ts';
import { agree, type FactTable, joined, listNames, quote } from './grammar.ts';
import { historyFacts } from './histories.ts';
import { limitText, phraseMeasured } from './run-figures.ts';
import { turnFacts } from './turns.ts';
import { violationFacts } from './violations.ts';

/** To follow a time. */
export const hopPartWords: Readonly<Record<HopPart, string>> = {
  held: 'held up by the fault',
  waiting: 'waiting to be sent',
  uplinks: 'in uplinks and downlinks',
  flight: 'in flight',
  handlers: 'in inboxes and handlers',
};

export const runFacts: FactTable<RunFact> = {
  ...violationFacts,
  ...historyFacts,
  ...turnFacts,
  unanswered: { sentence: ({ name, operation }) => `${quote(name)} answers no ${quote(operation)} calls` },
  'split-layer': {
    sentence: phraseSplitLayer,
    label: ({ layer, largest, names }) =>
      `${quote(layer)} then ${largest > 1 ? `cuts off ${listNames(names)}` : 'connects no two members'}`,
  },
  'queue-wait': { sentence: ({ name, time }) => `${quote(name)} is so busy that requests wait up to ${formatTime(time)} in its queue` },
  'empty-cache': { sentence: ({ name }) => `${quote(name)} stays empty, because the calls that would refill it time out` },
  'pile-up': { sentence: ({ names }) => `requests pile up at ${listNames(names)}` },
  'shared-workers': {
    sentence: ({ name, names, awaited }) =>
      `${listNames([name])} doesn't need ${listNames(awaited)}, but shares workers with ${listNames(names)}`,
  },
  'held-workers': {
    sentence: ({ names, workers, awaited }) =>
      `the ${counted(workers, 'worker')} of ${listNames(names)} mostly ${agree(workers, 'waits', 'wait')} for ${listNames(awaited)}`,
  },
  retried: {
    sentence: ({ requests, retries }) =>
      `a retry storm adds ${counted(retries, 'retry', 'retries')} to the run's ${counted(requests, 'request')}`,
  },
  'timing-out': { sentence: ({ names }) => `most calls of ${listNames(names)} time out` },
  'awaits-switch': { sentence: ({ name, names }) => `${quote(name)} has yet to switch away from ${listNames(names)}` },
  'awaits-start': { sentence: ({ name }) => `${quote(name)} waits for something that it needs to start` },
  'weak-takeover': { sentence: ({ name }) => `what has taken over can't carry the load of ${quote(name)}` },
  'wrong-side': { sentence: ({ client, name }) => `${quote(client)} is on a side of the split on which ${quote(name)} can't work` },
  'faulty-target': {
    sentence: (fact) => `${countFailed(fact)} to ${listNames(fact.names)} during the fault`,
    label: (fact) => `${countFailed(fact)} to ${listNames(fact.names)}${fact.count < fact.failed ? ' meanwhile' : ''}`,
  },
  'failover-setting': { sentence: ({ name, value }) => `its failover time depends on ${quote(name)}, which is ${formatTime(value, 6)}` },
  unreached: { sentence: phraseUnreached },
  'last-reached': {
    sentence({ name, origin, distance, last }) {
      const hops = last?.hops.length ? ` and ${counted(last.hops.length, 'hop')}` : '';
      if (last) return `the last to get it is ${quote(last.name)}, after ${formatTime(last.time)}${hops}`;
      return `the last of them is ${quote(name)}${distance === null ? '' : `, whose fastest path from ${quote(origin)} takes ${formatTime(distance)}`}`;
    },
  },
  'held-up': {
    sentence({ name, origin, time, how, held }) {
      const state = `${quote(name)} is ${how}${how === 'cut off' ? ` from ${quote(origin)}` : ''} for ${formatTime(time)} of that time`;
      return held > 0 && formatTime(held) !== formatTime(time) ? `${state}, which holds its copy up for ${formatTime(held)}` : state;
    },
  },
  'way-time': { sentence: ({ part, time }) => `its copy spends ${formatTime(time)} ${hopPartWords[part]}` },
  'uplink-time': {
    sentence: ({ time, name }) =>
      `each value keeps ${name ? `the \`uplink\` of ${quote(name)}` : "a sender's `uplink`"} busy for ${formatTime(time)} on average`,
  },
  injected: { sentence: ({ fault, at = 0 }) => `at ${formatTime(at)}, ${phraseFault(fault, { most: 3, beyond: 'count' })}` },
  'outage-period': {
    sentence({ from, to, isUnfinished }) {
      const [start, end] = formatApart(from, to, formatTime);
      return `the outage lasts from ${start} to ${isUnfinished ? 'the end of the run' : end}`;
    },
  },
  'no-answers': {
    sentence: ({ from, to, isUnfinished, isOfChosen }) =>
      `from ${formatTime(from)}, ${isOfChosen ? 'none of these calls' : 'no call'} is answered for ${isUnfinished ? 'at least ' : ''}${formatTime(to - from)}`,
  },
  'fails-at-end': { sentence: () => 'calls wait again when the run ends' },
  'other-causes': {
    sentence: ({ from }) => (from === null ? 'a part of it has another cause' : `from ${formatTime(from)}, it has another cause`),
  },
  'failure-period': {
    sentence({ from, to }) {
      const [first, last] = [formatTime(from), formatTime(to)];
      return first === last ? `that happens at ${first}` : `the failures are between ${first} and ${last}`;
    },
  },
  'slow-calls': {
    sentence: ({ count, total, limit, from }) =>
      `from ${formatTime(from)}, ${formatCount(count)} of ${counted(total, 'answered call')} ${agree(count, 'takes', 'take')} longer than ${formatTime(limit, 6)}`,
  },
  'failed-requests': {
    sentence: ({ count, total }) => `${formatCount(count)} of its ${counted(total, 'request')} ${agree(count, 'fails', 'fail')}`,
  },
  resumes: {
    sentence: ({ event }) => `it answers again after ${event ? `${quote(event.name)} at ${quote(event.node)}` : 'the fault ends'}`,
  },
  'lost-writes': { sentence: ({ count }) => `it loses ${count === 0 ? 'no acknowledged write' : counted(count, 'acknowledged write')}` },
  'empty-answers': {
    sentence: ({ name, reply, count, total }) =>
      `${formatCount(count)} of ${counted(total, 'answer')} to ${quote(name)} ${agree(count, 'is', 'are')} ${quote(reply)}; \`fails: ${reply}\` counts that as a failure`,
  },
  'usual-latency': { sentence: ({ median }) => `half of the answers take at most ${formatTime(median)}` },
  activity: {
    sentence({ calls, answered, messages, duration }) {
      if (calls === 0) return `${counted(messages, 'message')} ${agree(messages, 'is', 'are')} delivered in ${formatTime(duration)}`;
      return `${formatCount(answered)} of ${counted(calls, 'call')} ${agree(answered, 'is', 'are')} answered in ${formatTime(duration)}`;
    },
  },
  expected: {
    sentence({ value, limit, isMet }) {
      if (isMet) return `that meets your goal of ${limitText(limit)}`;
      return `the scenario expects ${limitText(limit)}, but the result is ${phraseMeasured(value, limit)}`;
    },
    label: ({ value, limit }) => `the result is ${phraseMeasured(value, limit)}`,
  },
  'never-answered': {
    sentence: ({ limit }) => `the scenario expects ${limitText(limit)}, but a failed call is infinitely late`,
    label: () => 'the result is never',
  },
  'missed-deadline': {
    sentence: ({ property, due, isExpected }) =>
      `${quote(property)} misses its deadline at ${formatTime(due)}${isExpected ? ', as expected' : ''}`,
  },
  'failing-seeds': {
    sentence({ count, total, seed }) {
      if (count === 1) return `of ${counted(total, 'seed')}, only seed ${seed} fails`;
      return `${formatCount(count)} of ${counted(total, 'seed')} fail, and seed ${seed} is the worst`;
    },
  },
  'worst-run': { sentence: ({ seed, value, limit }) => `the worst result is ${phraseMeasured(value, limit)}, in seed ${seed}` },
  'allowed-outage': {
    sentence: ({ names, model }) =>
      `${listNames(names)} ${agree(names, 'goes down too, but has', 'go down too, but have')} no \`survives\` line for ${quote(model)}`,
  },
  'beyond-models': { sentence: () => 'these faults exceed every fault model' },
};

function phraseSplitLayer({ layer, name, largest, total, names, from, to, isUnfinished }: FactOf<'split-layer'>): string {
  const begin = from === 0 ? 'the start' : formatTime(from);
  const period = isUnfinished ? `from ${begin} on` : `from ${begin} to ${formatTime(to)}`;
  if (largest <= 1) return `${period}, ${quote(layer)} connects no two members of ${quote(name)}`;
  return `${period}, ${quote(layer)} connects ${formatCount(largest)} of ${formatCount(total)} members, but not ${listNames(names)}`;
}

function phraseUnreached({ names, down, byzantine = [], away = [] }: FactOf<'unreached'>): string {
  if (!down || names.length === 0) return `it never reaches ${listNames(names)}`;
  const faulty = new Set([...down, ...byzantine, ...away]);
  const running = names.filter((name) => !faulty.has(name));
  const states = [
    { some: running, verb: agree(running, 'is', 'are'), state: 'running' },
    { some: away, verb: agree(away, 'was', 'were'), state: 'down at the time' },
    { some: down, verb: agree(down, 'is', 'are'), state: 'down' },
    { some: byzantine, verb: agree(byzantine, 'is', 'are'), state: 'Byzantine' },
  ].filter(({ some }) => some.length > 0);
  const [only] = states;
  if (only && states.length === 1) return `it never reaches ${listNames(names)}, which ${only.verb} ${only.state}`;
  const parts = states.map(({ some, verb, state }) => `${some.length === 1 ? listNames(some) : formatCount(some.length)} ${verb} ${state}`);
  return `it never reaches ${counted(names.length, 'member')}: ${joined(parts)}`;
}

function countFailed({ count, failed }: FactOf<'faulty-target'>): string {
  if (failed === 1) return 'the failed call goes';
  return `${count === failed ? 'all' : `${formatCount(count)} of the`} ${counted(failed, 'failed call')} ${agree(count, 'goes', 'go')}`;
}
