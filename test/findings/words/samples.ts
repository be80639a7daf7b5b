/* Every kind of fact and outcome of a check, for the page of snapshots. The tables don't compile until they have each kind. */
import type { CheckOutcome } from '../../../src/findings/explanation/check-outcomes.ts';
import type { Fact, FactOf } from '../../../src/findings/explanation/explanation.ts';
import type { RunFact } from '../../../src/findings/explanation/run-facts.ts';

type Samples = { [Kind in Exclude<Fact['kind'], RunFact['kind']>]: Omit<FactOf<Kind>, 'kind'>[] };

const both = [false, true];
const minute = 60e9;

export const nameNodes = (count: number) => Array.from({ length: count }, (_, at) => `db[${at}]`);

/** Lists and counts that are never empty get one item for a `count` of 0. */
export function factSamples(count: number): Fact[] {
  const some = Math.max(1, count);
  const names = nameNodes(some);
  const name = 'db';
  const few = { names: [name], left: count, total: 2 * count + 2, needed: count + 2, unit: 'nodes' } as const;
  const servers = both.map((isOfBusiest) => ({ names: isOfBusiest ? [name] : names, isOfBusiest }));
  const shards = { name, unit: 'partition', count: some, isAssigned: false };
  const samples: Samples = {
    needs: [['Shop'], ['Shop', 'Cart'], ['Shop', 'Cart', 'Stock']].map((chain) => ({ chain, names })),
    alternatives: [{ name: 'Shop', example: 'Cache', left: count, total: count + 2, needed: count + 1 }],
    down: (['down', 'unreachable', 'silent', 'faulty', 'corrupted', 'destroyed', 'starting', 'blocked'] as const).map((state) => ({
      names,
      state,
    })),
    unsatisfiable: [{ name }],
    'too-few': [
      few,
      { ...few, quorum: 'Write' },
      { ...few, areFaulty: true },
      { ...few, part: 'largest' },
      { ...few, part: 'own' },
      { ...few, shard: 'partition' },
      { ...few, unit: 'weight' },
      { ...few, unit: 'weight', names: ['big', 'small'] },
      { ...few, total: count },
      { ...few, names: nameNodes(few.total) },
    ],
    overload: servers.flatMap((each) => [240, 200].map((offered) => ({ ...each, offered, capacity: 200 }))),
    cycle: [{ names: nameNodes(count) }],
    authored: [{ sentence: 'a block needs more than two thirds of the voting power' }],
    'quorum-lost': ['Grid', null].map((quorum) => ({ quorum, left: count, total: count + 2 })),
    'quorum-split': [{}],
    'quorum-away': [{}],
    'no-quorum': [{ quorum: 'Write' }, { quorum: null }],
    'not-running': [
      { names, protocol: 'Log' },
      { names, protocol: 'Log', setting: 'boot' },
    ],
    overlap: [
      { sizes: [count + 2, count + 2], shared: count },
      { sizes: [count + 3, count + 2], shared: count, inTurn: true },
      { sizes: [4, 4], shared: 2, stake: 0.38 },
      { sizes: [count, count, count], shared: 0 },
    ],
    'list-overlap': [{ names: nameNodes(2), shared: count, byzantine: Math.min(1, count), needed: count + 1 }],
    cover: both.map((isByzantine) => ({ sets: Math.min(some, 3), total: count, isByzantine })),
    excess: [
      { figure: 'byzantine', value: count + 1, limit: count, isStrict: false },
      { figure: 'wiped', value: some, limit: 0, isStrict: false },
      { figure: 'message_loss', value: 0.05, limit: 0.01, isStrict: true },
    ],
    comparison: (['value', 'size'] as const).flatMap((of) =>
      ['voter', null].map((name) => ({ of, name, value: '2', must: '>=', limit: '3' }) as const),
    ),
    setting: [{ name: 'ttl', value: '3' }],
    unmet: [{ requirement: 'safety' }],
    delay: [{ delay: 1e8 }],
    'no-delay': both.map((hasTiming) => ({ hasTiming })),
    forgotten: both.map((isAlone) => ({ isUnsynced: true, isAlone })),
    'copies-behind': both.map((isPermanent) => ({ names, isPermanent })),
    'copies-lost': [{}],
    outrun: [{ share: 0.4, limit: 0.2929, blocksPerDelay: 2 }],
    forked: [{ names }],
    deceived: [{ names }],
    'implied-role': [{ role: 'controller', names }],
    partitions: both.flatMap((isAtOnce) => [0.5, 1].map((share) => ({ ...shards, share, isAtOnce }))),
    split: [
      { sizes: [some, some], names },
      { sizes: [some, some], names, unreached: ['relay'] },
      { sizes: [some + 2, some, 1], names },
    ],
    'no-side': [{ name }],
    'lost-relay': [{ from: 'web', to: name, relay: 'router' }],
    'no-path': [{ from: ['hub'], to: nameNodes(count) }],
    disconnected: [{}],
    'one-way': [{}],
    unhealed: [{}],
    nat: [{}],
    'no-carrier': (['routers', 'members', 'none'] as const).map((carriers) => ({ names: ['relay'], carriers })),
    'doubtful-relay': [
      { name: 'web', doubt: { kind: 'job', name: 'Shop' } },
      { name: 'edge', doubt: { kind: 'members-only' } },
    ],
    'connected-share': [0.95, null].map((limit) => ({ share: 0.6322, limit })),
    'shifted-load': [{ names: ['cache[0]'], to: ['db'], rate: 45 }],
    targets: [{ from: 'wallet', names: ['validator[2]'] }],
    'idle-targets': [{ name: 'Site', names: ['web[0]'] }],
    'dead-route': (['hold', 'omission', { reroute: 40e9 }] as const).map((cause) => ({ from: 'a', to: 'c', ends: ['a', 'b'], cause })),
    'lossy-link': [
      { ends: ['a', 'b'], share: 0.3 },
      { ends: ['a'], share: 1 },
    ],
    'random-share': [{ share: 0.9939 }],
    'too-far': [
      { names: nameNodes(2), distance: count + 1, limit: count, unit: 'hops' },
      { names: nameNodes(2), distance: 50.01e6, limit: 50e6, unit: 'duration' },
    ],
    draws: [0.001, null].map((risk) => ({ misses: some, total: 300, risk })),
    'other-cuts': [{ count: some, noun: 'link' }],
    'spread-time': [{ event: 'Heard', share: 0.95, takes: 1.52e9, limit: 1e9 }],
    'spread-margin': [true, false].map((isOpen) => ({ low: 794e6, high: 3.69e9, isOpen })),
    'spread-uplink': [{ name: 'peer', uplink: 1e7, needed: 4e7 }],
    'spread-upload': [{ bytes: 8e6 }],
    'spread-repeats': [{ event: 'Mined', share: 0.041 }],
    step: [
      ...(['failover', 'restart', 'switch', 'backlog', 'reconnect', 'reroute', 'standby', 'rebuild'] as const).map((step) => ({
        step,
        names,
        takes: 20 * minute,
      })),
      { step: 'backup', names: [name], source: 'nightly', takes: 240 * minute },
      { step: 'repair', names: ['east'], noun: 'zone' },
    ],
    'cut-off-copy': [
      { names: ['dr'], lasts: 600e9 },
      { names: ['nightly', 'dr'], lasts: Infinity },
    ],
    lag: [
      { name: 'nightly', isBackup: true, lag: 1440 * minute },
      { name: 'spare', isBackup: false, lag: 30e9 },
      { name: null, isBackup: false, lag: 1e9 },
    ],
    'useless-copy': [
      ...(['corrupted', 'down', 'late', 'unused', 'no-capacity'] as const).map(
        (obstacle) => ({ copy: 'standby', name: 'spare', obstacle }) as const,
      ),
      ...(['lost', 'unreachable', 'no-zone'] as const).map((obstacle) => ({ copy: 'backup', name: 'nightly', obstacle }) as const),
    ],
    'weak-standby': (['rate', 'node-rate', 'nodes'] as const).map((unit) => ({ name: 'spare', has: count, needed: count + 2, unit })),
    'lost-need': [{ name: 'Shop', need: name }],
    'no-backup': [{ name }],
    'replicated-damage': [{}],
    waits: (['start', 'fail-over', 'restore', 'rebuild'] as const).map((to) => ({ names: ['api'], to, awaited: names })),
    'stuck-leader': ['api[0]', null].map((leader) => ({ name: 'api', leader, awaited: names })),
    'late-restart': [{}],
    freeze: [{}],
    'step-faults': [{ faults: [{ kind: 'crash', names }] }],
    'best-order': [{ exposed: some, steps: 200 }],
    'order-unknown': [{}],
    'old-problem': [{}],
    'plan-step': [{ number: 2, step: 'add fresh' }],
    absent: (['catch-up', 'restart', 'down'] as const).map((reason) => ({ names, reason })),
    'too-slow': [
      { goal: 'rto', takes: 20 * minute, limit: 5 * minute },
      { goal: 'downtime', takes: Infinity, limit: 30e9 },
      { goal: 'rto', name: 'Web', takes: 40e9, limit: 5e9 },
    ],
    'too-lossy': [{ store: name, loses: 30e9, limit: 0 }],
    conflict: [[], ['nightly']].map((copies) => ({ copies, names: ['Shop', 'Search'].slice(0, some) })),
    availability: ['Payments', null].map((name) => ({ name, value: 0.999899, limit: 0.9999 })),
    'yearly-downtime': both.map((isLeast) => ({ time: 95 * minute, limit: 52.56 * minute, goal: 0.9999, isLeast })),
    'yearly-cause': (['outage', 'overlap', 'failover'] as const).map((cause) => ({ cause, names: nameNodes(count), time: 40 * minute })),
    busy: servers.flatMap((each) => [
      { ...each, utilization: 0.9 },
      { ...each, utilization: 1.2, usual: 0.8 },
      { ...each, utilization: 0.9, limit: 0.7 },
    ]),
    backlog: [{ names, utilization: 0.9 }],
    workers: [some + 10, null].map((needed) => ({ names, awaited: names.slice(0, count), workers: some, needed })),
    retries: [{ rate: 240, tries: 3 }],
    storm: [100, null].map((recoversBelow) => ({ names, utilization: 2.4, recoversBelow })),
    'cold-cache': [{ names, utilization: 1.5 }],
    'cache-misses': [{}],
    bursts: [{ timeout: 1e8 }],
    'round-trip': [0, 6e7].map((inside) => ({ from: 'app', to: 'db[0]', time: 8e7, inside })),
    'answer-time': [0, 19e7].map((queueing) => ({ time: 2e8, queueing })),
    'long-timer': [{ name: 'patience', time: 5e9 }],
    timeouts: [
      { name: 'Shop', share: null, timeout: 1e9 },
      { name: 'Shop', share: 0.4, timeout: null },
    ],
    'slow-detour': [{ time: 1.2e9 }],
    'slow-needs': [{}],
    'load-goal': [
      { figure: 'p99', value: 58e6, limit: 50e6, isEstimate: true },
      { figure: 'failures', value: 0.02, limit: 0.001, isEstimate: false },
    ],
    visits: [{ operation: 'Put', rate: 300, capacity: 100 }],
    'service-share': [{ utilization: 0.4 }],
    work: [1e7, Infinity].map((cpu) => ({ operation: 'Put', rate: 80, messages: 4.2, cpu })),
    ceiling: ['indexer', null].map((reader) => ({ reader, offered: 20, capacity: 7, isEstimate: false })),
    detour: [
      { failed: ['north', 'south'], rate: 70e9, via: ['hub'] },
      { failed: ['a', 'b', 'c', 'd'], rate: 364.4e6, via: ['hub', 'edge'] },
      { failed: ['north'], rate: 35e9, via: [] },
    ],
    'link-load': [
      { line: 'link', names: ['north', 'south'], offered: 70e9, capacity: 40e9, limit: 0.8 },
      { line: 'downlink', names: ['a', 'b', 'c', 'd'], offered: 886.9e6, capacity: 622.1e6, limit: 0.8 },
      { line: 'uplink', names: ['hub'], offered: 2e9, capacity: 1e9, limit: null },
    ],
    'no-route': [1e9, 3e9].map((total) => ({ from: 'office', to: 'hub', rate: 1e9, total })),
    'slow-transfer': [2, null].map((copies) => ({ sender: 'db[0]', bytes: 20e6, time: 32e9, copies, uplink: 10e6 })),
    'full-uplink': [{ name: 'db[0]', capacity: 10e6, backlog: 90e9 }],
    'load-met': [{ name: 'Cable', utilization: 0.7 }],
    'other-misses': [
      { count: 5, noun: 'crash' },
      { count: 1, noun: 'cut' },
    ],
    'line-load': [{ offered: 1.6e9, capacity: 1e9 }],
    placement: [some, some + 1].map((total) => ({ name, count: some, total, zones: ['east'] })),
    'single-points': [{ names }],
    'also-lacks': [{ name: 'Shop', names }],
    affected: [{ names }],
    'layers-above': [{ name, names }],
    callers: [
      { names: ['buyers'], clients: ['wallet'] },
      { names: ['buyers', 'staff'], clients: [] },
    ],
    carried: [{ from: 'paris', to: 'rome', rate: 5e9 }],
    'other-models': both.map((isMet) => ({ names: ['Churn'], isMet })),
    'other-steps': [{ numbers: names.map((_, at) => at + 2) }],
    'more-causes': [{ count: some }],
    'partly-accepted': [{ accepted: ['split_brain'], open: ['lost_writes'] }],
    'planned-outage': [{}],
    unmodelled: [{}],
  };
  return Object.entries(samples).flatMap(([kind, all]) => all.map((fields) => ({ kind, ...fields }) as Fact));
}

const outcomes: { [Kind in CheckOutcome['kind']]: Omit<Extract<CheckOutcome, { kind: Kind }>, 'kind'>[] } = {
  harmed: [{ outcomes: ['stops'], isCertain: true }, { outcomes: ['split_brain', 'lost_writes'] }],
  outage: [{ time: 90e9 }, { time: 90e9, isBound: true }, { time: null }, { time: Infinity }],
  loss: [30e9, Infinity, null].map((amount) => ({ store: 'db', amount })),
  'missed-goal': [{ goals: ['rto', 'rpo'] }, { goals: ['p99'] }],
  'estimated-spread': [{ scenario: 'Blob', share: 0.95, time: 1.52e9, limit: 1e9 }],
  'misses-members': [{}],
  split: [{}],
  'needs-relays': [true, false].map((stops) => ({ names: ['edge'], stops })),
  overloaded: [{}],
  'busy-links': [
    { line: 'link', count: 2, isOverloaded: true },
    { line: 'uplink', count: 1, isOverloaded: false },
  ],
  unrouted: [{}],
  saturated: [{ line: 'link', to: 'hub' }],
  'no-safe-order': [{}],
  'retry-storm': [{}],
  'cold-start': [{ caches: ['cache'] }],
  timeouts: [{}],
  'unrouted-calls': [{}],
  'lost-requests': [{ share: 0.51 }, { share: 1 }],
  stranded: [{}],
  unserved: [{ side: ['east'], from: ['west'] }],
};

export const outcomeSamples = Object.entries(outcomes).flatMap(([kind, all]) => all.map((fields) => ({ kind, ...fields }) as CheckOutcome));
