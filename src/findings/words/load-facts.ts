import {
  counted,
  formatApart,
  formatBandwidth,
  formatCount,
  formatNines,
  formatNumber,
  formatRate,
  formatShare,
  formatTime,
} from '../../base/units.ts';
import type { FactOf } from '../explanation/explanation.ts';
import type { LoadFact, Servers } from '../explanation/load-facts.ts';
import type { FactTable } from './grammar.ts';
import { agree, listNames, quote } from './grammar.ts';

const precisions = { least: 'at least ', estimate: 'about ' } as const;

export const loadFacts: FactTable<LoadFact> = {
  busy: {
    sentence(fact) {
      const { utilization, usual, limit } = fact;
      if (limit !== undefined) {
        const [busy, most] = formatApart(utilization, limit, formatShare);
        return `${phraseServers(fact)} ${agreeWith(fact, 'is', 'are')} ${busy} busy, but the goal is ${most}`;
      }
      const before = usual === undefined ? '' : `, instead of ${formatShare(usual)}`;
      if (utilization < 1) return `${phraseServers(fact)} ${agreeWith(fact, 'is', 'are')} ${formatShare(utilization)} busy${before}`;
      return `${phraseServers(fact)} ${agreeWith(fact, 'gets', 'get')} ${fact.precision && utilization < Infinity ? precisions[fact.precision] : ''}${formatShare(utilization)} of the work that ${agreeWith(fact, 'it', 'they')} can do${before}`;
    },
  },
  backlog: { sentence: (fact) => `${phraseServers(fact)} must work off a backlog while ${formatShare(fact.utilization)} busy` },
  workers: {
    sentence(fact) {
      const { workers, needed, awaited } = fact;
      const need = awaited.length > 0 && awaited.length + fact.names.length <= 3 ? listNames(awaited) : null;
      if (needed === null) return `every worker of ${phraseServers(fact)} waits in vain for ${need ?? 'an answer'}`;
      return `waiting for ${need ?? 'answers'} takes ${counted(Math.ceil(needed), 'worker')}, but ${phraseServers(fact)} ${agreeWith(fact, 'has', 'have')} ${formatCount(workers)}`;
    },
  },
  retries: {
    sentence: ({ rate, tries }) =>
      `once calls time out, ${counted(tries, 'try', 'tries')} × ${formatRate(rate)} = ${formatRate(tries * rate)} arrive`,
  },
  storm: {
    sentence(fact) {
      const until = fact.recoversBelow === null ? '' : ` until traffic falls below ${formatRate(fact.recoversBelow)}`;
      return `retries keep ${phraseServers(fact)} at about ${formatShare(fact.utilization)} load${until}`;
    },
  },
  'cold-cache': {
    sentence: (fact) => `the empty cache keeps ${phraseServers(fact)} at ${formatShare(fact.utilization)} load, so it may never refill`,
  },
  'cache-misses': { sentence: () => 'this is the load while every call misses the cache' },
  bursts: {
    sentence: ({ timeout }) => `even without faults, random bursts make calls wait longer than their timeout of ${formatTime(timeout)}`,
  },
  timeouts: {
    sentence({ name, share, timeout }) {
      const calls = `${share === null ? 'most' : `about ${formatShare(share)} of the`} calls to ${quote(name)}`;
      return timeout === null ? `${calls} time out or are rejected` : `${calls} take longer than their timeout of ${formatTime(timeout)}`;
    },
  },
  'round-trip': {
    sentence({ from, to, time, inside }) {
      const between = inside > 0 ? `, and the servers need ${formatTime(inside)} more` : '';
      return `the median round trip from ${quote(from)} to ${quote(to)} is ${formatTime(time)}${between}`;
    },
  },
  'answer-time': {
    sentence({ time, queueing }) {
      const cause = queueing > 0 ? `of which it spends ${formatTime(queueing)} in queues` : 'even if nobody else calls';
      return `a call takes about ${formatTime(time)}, ${cause}`;
    },
  },
  'long-timer': { sentence: ({ name, time }) => `its ${quote(name)} is ${formatTime(time)}` },
  'slow-detour': { sentence: ({ time }) => `its calls take a detour, so a request needs ${formatTime(time)} on average` },
  'slow-needs': { sentence: () => 'its needs take too long although no node is busy' },
  'load-goal': { sentence: describeLoadGoal },
  visits: {
    sentence: ({ operation, rate, capacity }) =>
      `${quote(operation)} reaches it at ${formatRate(rate)}, and its \`capacity\` is ${formatRate(capacity)}`,
  },
  'service-share': { sentence: ({ utilization }) => `the requests of services take another ${formatShare(utilization)} of its time` },
  work: {
    sentence({ operation, rate, messages, cpu, workers }) {
      if (cpu === Infinity) return 'the mean of its `cpu` is infinite, so any rate is too high';
      const product = `${formatRate(rate)} × ${formatNumber(messages)} ${agree(messages, 'message', 'messages')} × ${formatTime(cpu)}`;
      const shared = workers ? ` / ${formatNumber(workers)} workers` : '';
      return `${quote(operation)} alone takes ${product}${shared} = ${formatShare((rate * messages * cpu) / 1e9 / (workers ?? 1))} of its time`;
    },
  },
  ceiling: {
    sentence: ({ reader, offered, capacity, isEstimate }) =>
      `it gets ${formatRate(offered)}, but ${reader === null ? 'can complete' : `${quote(reader)} can read`} ${isEstimate ? 'about' : 'at most'} ${formatRate(capacity)}`,
  },
  'line-load': {
    sentence: ({ offered, capacity }) => `the traffic takes about ${formatBandwidth(offered)}, but only ${formatBandwidth(capacity)} fit`,
  },
};

export function phraseServers({ names, isOfBusiest }: Servers): string {
  return isOfBusiest ? `the busiest node of ${listNames(names)}` : listNames(names);
}

function agreeWith({ names, isOfBusiest }: Servers, one: string, many: string): string {
  return isOfBusiest ? one : agree(names, one, many);
}

function describeLoadGoal({ figure, value, limit, isEstimate, isBound }: FactOf<'load-goal'>): string {
  const bound = figure === 'failures' ? 'at most ' : 'at least ';
  const about = value === Infinity ? '' : (isBound && bound) || (isEstimate && 'about ') || '';
  if (figure === 'failures') {
    const [share, least] = formatApart(1 - value, 1 - limit, formatNines);
    return `${about}${share} of its requests succeed, but the goal is ${least}`;
  }
  const [found, most] = formatApart(value, limit, figure === 'utilization' ? formatShare : formatTime);
  return `its ${figure === 'utilization' ? figure : `${figure} latency`} is ${about}${found}, but the goal is ${most}`;
}
