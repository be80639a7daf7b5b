/* Every kind of fact and outcome of a run, for the page of snapshots. The tables don't compile until they have each kind. */

import type { Fact, FactOf } from '../../../src/findings/explanation/explanation.ts';
import { hopParts } from '../../../src/findings/explanation/hops.ts';
import type { Limit, RunFact, RunOutcome } from '../../../src/findings/explanation/run-facts.ts';
import type { MemberTurns } from '../../../src/findings/explanation/turn-facts.ts';
import type { ViolationRemark } from '../../../src/findings/explanation/violation-facts.ts';
import { remarks } from '../../../src/findings/words/violations.ts';

const limit: Limit = { operator: '<=', value: 5e9, unit: 'duration' };
const period = { from: 3e9, to: 12.08e9 };
const measured = { time: 9.08e9, limit: limit.value };
const pair = ['a', 'b'] as const;
const values = ['"buy"', '"sell"'] as const;
const sending = { sender: 'c', message: 'Vote', names: pair };

/** Lists and counts that are never empty in a run get one item for a `count` of 0. */
export function runFactSamples(count: number): Fact[] {
  const some = Math.max(1, count);
  const names = Array.from({ length: some }, (_, at) => `web[${at}]`);
  const samples: { [Kind in RunFact['kind']]: Omit<FactOf<Kind>, 'kind'>[] } = {
    unanswered: [{ name: 'db', operation: 'Put' }],
    'missed-turns': [
      { event: 'Signed', deployment: 'chain', members: [missing('validator[7]', 3)], others: 29 },
      { event: 'Signed', deployment: 'chain', members: names.slice(0, 5).map((name) => missing(name, 28)), others: 1 },
    ],
    'slow-turns': [{ event: 'Led', usual: 120e6, members: names.slice(0, 5).map((name) => ({ name, time: 1.5e9 })) }],
    'wrong-clocks': [{ names, offset: -600e9 }],
    'stays-behind': [{ name: 'validator[12]', since: 80e9 }],
    'empty-cache': [{ name: 'cache' }],
    'queue-wait': [{ name: 'api', time: 2.4e8 }],
    'pile-up': [{ names }],
    'held-workers': [{ names, workers: some, awaited: ['Payments'] }],
    'shared-workers': [{ name: 'Browse', names: ['Checkout'], awaited: ['Payments'] }],
    retried: [{ requests: 200, retries: some }],
    'timing-out': [{ names }],
    'awaits-switch': [{ name: 'Shop', names }],
    'awaits-start': [{ name: 'Shop' }],
    'weak-takeover': [{ name: 'Shop' }],
    'wrong-side': [{ client: 'app', name: 'db' }],
    'faulty-target': [some, some + 3].map((failed) => ({ names, count: some, failed })),
    'split-layer': [
      { layer: 'peers', name: 'chain', largest: 20, total: 30, names, from: 15e9, to: 75e9, isUnfinished: false },
      { layer: 'peers', name: 'chain', largest: 1, total: 7, names, from: 0, to: 20e9, isUnfinished: true },
    ],
    'failover-setting': [{ name: 'ttl', value: 30e9 }],
    unreached: [
      { names: ['a[0]', 'a[1]'] },
      { names: ['a', 'b', 'c', 'd'], down: ['b', 'c'], byzantine: ['d'] },
      { names: ['a'], down: [], away: ['a'] },
    ],
    'last-reached': [
      ...[90e6, null].map((distance) => ({ name: 'far', origin: 'near', distance })),
      ...[[], [{ from: 'near', to: 'farthest', waiting: 0, uplinks: 1e9, flight: 560e6, handlers: 0 }]].map((hops) => ({
        name: 'far',
        origin: 'near',
        distance: null,
        last: { name: 'farthest', time: 1.56e9, hops },
      })),
    ],
    'held-up': (['cut off', 'down', 'paused'] as const).map((how) => ({
      name: 'far',
      origin: 'near',
      time: 2e9,
      how,
      held: how === 'cut off' ? 1.2e9 : 0,
    })),
    'way-time': hopParts.map((part) => ({ part, time: 1.26e9 })),
    'uplink-time': [{ time: 474e6 }],
    injected: [
      ...(['crash', 'due-crash', 'leave', 'drift'] as const).map((kind) => ({ fault: { kind, names }, at: 3e9 })),
      { fault: { kind: 'messages', names: ['lose'] }, at: 3e9 },
    ],
    'outage-period': [false, true].map((isUnfinished) => ({ ...period, isUnfinished })),
    'no-answers': [false, true].map((isUnfinished) => ({ ...period, isUnfinished })),
    'fails-at-end': [{}],
    'other-causes': [{ from: null }, { from: 7e9 }],
    'failure-period': [period, { from: 3e9, to: 3e9 }],
    'slow-calls': [{ count: some, total: 1000, limit: 20e6, from: 3e9 }],
    'failed-requests': [{ count: some, total: 1000 }],
    resumes: [{ event: null }, { event: { name: 'Elected', node: 'db[1]' } }],
    'lost-writes': [{ count }],
    'empty-answers': [{ name: 'Get', reply: 'none', count: some, total: 1000 }],
    'usual-latency': [{ median: 300e3 }],
    activity: [0, 200].map((calls) => ({ calls, answered: count, messages: count, duration: 60e9 })),
    expected: [
      { value: 5.001e9, limit, isMet: false },
      { value: 3e9, limit, isMet: true },
    ],
    'never-answered': [{ name: 'Ask', limit: { operator: '<=', value: 1e8, unit: 'duration' } }],
    'missed-deadline': [false, true].map((isExpected) => ({ property: 'Delivered', due: 9e9, isExpected })),
    'failing-seeds': [{ count: some, total: 200, seed: 3 }],
    'worst-run': [{ seed: 3, value: measured.time, limit }],
    'allowed-outage': [{ names, model: 'ZoneLoss' }],
    'beyond-models': [{}],
    state: [
      {
        names,
        values: [
          ['leads', 'true'],
          ['term', '6'],
        ],
      },
      ...[null, 3e9].map((since) => ({ names: ['a'], values: [['waits', 'true'] as const], since })),
    ],
    difference: [
      ...[values, null].map((values) => ({ names: pair, path: 'log[2]', values })),
      ...['command', ''].map((path) => ({ names: pair, path, values, decision: 21 })),
      ...[values, ['', '7'] as const].map((values) => ({ names: pair, path: 'kept', values, isPart: true })),
    ],
    equivocation: [values, null].flatMap((values) => [false, true].map((lies) => ({ ...sending, values, lies, isBelieved: true }))),
    'double-vote': [values, ['', ''] as const].map((contents) => ({ ...sending, contents })),
    'one-sided': [
      ...(['lost', 'late', 'never sent before a crash'] as const).map((fate) => ({ ...sending, fate, lies: false, content: null })),
      { ...sending, fate: 'never sent', lies: true, content: 'term: 2' },
    ],
    votes: [{ name: 'a', message: 'Vote', senders: names }],
    'faulty-members': [{ names, state: 'Byzantine' }],
    'lost-message': [{ message: 'Vote', sender: 'a', name: 'b' }],
    'lost-call': [{ operation: 'Put' }],
    separated: [null, 3e9].map((until) => ({ name: 'a', names, until })),
    'still-cut': [{ link: 'a – b' }],
    'breaking-step': (['message', 'timer', 'call', 'start', 'restart'] as const).map((kind) => ({
      name: 'a',
      stimulus: { kind, name: 'Ping', sender: 'b' },
    })),
    undone: [{ names, count: some, time: 18_018e9 }],
    'breaking-crash': [{ names }],
    breach: [{ property: 'Elected', how: 'unmet' }],
    remark: (Object.keys(remarks) as ViolationRemark[]).map((remark) => ({ remark })),
    'earlier-call': [
      { client: 'a', call: 'Pop()', value: '7' },
      { client: null, call: 'Clear()', value: null },
    ],
    'wrong-answer': (['alone', 'first', 'second'] as const).map((as) => ({ client: 'a', call: 'Lock()', value: 'true', as })),
    'rival-call': [{ client: 'a', call: 'Lock()', value: 'true' }],
    'conflicting-calls': [{ count }],
    'active-fault': [{ fault: { kind: 'isolation', names } }],
    'no-culprit': [{}],
    'divergent-reads': [{}],
    'call-target': [{ name: 'db[1]' }],
  };
  return addKinds(samples);
}

export function runOutcomeSamples(count: number = 2): RunOutcome[] {
  const some = Math.max(1, count);
  const samples: { [Kind in RunOutcome['kind']]: Omit<Extract<RunOutcome, { kind: Kind }>, 'kind'>[] } = {
    violated: (['breaks', 'assert', 'deadline', 'unmet'] as const).map((how) => ({ how, at: 3e9 })),
    'missed-guarantee': [{ guarantee: 'a leader is elected' }],
    'stale-read': [null, 'a'].map((client) => ({ value: '0', client, missed: '7', isWrite: client === null })),
    'wrong-result': [{ call: 'pop', value: '7' }],
    'no-order': [{ count: some }],
    anomaly: [{ sentence: 'two transactions overwrite each other' }],
    crossing: [[], ['5', '7']].map((good) => ({ constant: 'size', good, bad: ['1', '3'], limit })),
    carries: [null, [], ['uplinks', 'cores']].map((limitedBy) => ({ constant: 'load', rate: 150_000, limitedBy })),
    swept: (['breaks', 'not-checked', 'holds', 'partly-checked'] as const).map((result) => ({ constant: 'size', values: ['3'], result })),
    recovers: [{}],
    'down-for': [measured, { ...measured, isLeast: true }],
    'may-stop': [{}],
    'stays-up': [{ isCertain: true }, { isCertain: false }],
    stalls: [false, true].map((isOfWrites) => ({ ...measured, isOfWrites })),
    'calls-fail': [
      { of: 'operation', count: some, total: 200 },
      { of: 'service', count: some, total: some },
    ],
    'calls-overdue': [{ of: 'all', count: some, total: 1000 }],
    'calls-answered': [{ of: 'operation', total: some, slowest: 41e6 }],
    latency: ['p99', 'max'].map((statistic) => ({ ...measured, statistic })),
    'loses-writes': [{ count: some }],
    'loses-data': [
      { ...measured, store: null },
      { time: Infinity, limit: null, store: 'files' },
    ],
    reaches: [{ count, total: 200, by: 2.9e9 }],
    spreads: [measured.time, Infinity].map((time) => ({ time, limit: null, share: '95%', statistic: 'max' })),
    'turns-done': [
      { name: 'validator[7]', due: 98, done: 3, excused: 0 },
      { name: 'validator[0]', due: 98, done: 98, excused: 0 },
      { name: 'validator[0]', due: 98, done: 98, excused: 25 },
    ],
    'turns-halt': [{ last: 21e9 }, { last: null }],
    repeats: [{ share: 0.125 }],
    happens: [{ count }],
    'messages-per-call': [{ count }],
    connected: [{ share: count / 200 }],
    'busiest-link': [{ share: count / 100, limit: 0.8 }],
    diameter: [
      { value: count, limit: { ...limit, unit: 'number', value: 1 } },
      { value: measured.time, limit },
    ],
    figure: [{ value: measured.time, limit }],
    unbroken: [{ isOnlyAfterFaults: false }, { isOnlyAfterFaults: true }],
  };
  return addKinds(samples);
}

function addKinds<Sample>(samples: Record<string, object[]>): Sample[] {
  return Object.entries(samples).flatMap(([kind, all]) => all.map((fields) => ({ kind, ...fields }) as Sample));
}

function missing(name: string, done: number): MemberTurns {
  return { name, due: 98, done, missed: [{ from: 21e9, to: 119e9, count: 98 - done }] };
}
