/*
 * Small systems as users write them: a protocol of the library, a service or both, with one caller. Most lines are sensible, and some
 * are not. Times are in s. It imports nothing from `src`.
 */
import type * as fc from 'fast-check';
import { type Dice, drawnBy } from './dice.ts';

export interface Store {
  readonly name: string;
  readonly from: string;
  readonly sizes: readonly number[];
  /** With `$` for its patience. */
  readonly settings: string;
  readonly call: string;
  /** The `timeout` that its callers need. */
  readonly timeout: number;
}

const submit = 'Submit(command: unique)';
const put = 'Put(key: uniform_key(10), value: unique)';
const majorities = [3, 3, 3, 4, 5];

export const stores: readonly Store[] = [
  { name: 'Raft', from: 'consensus/raft', sizes: majorities, settings: 'heartbeat: 500ms, election: $..2 * $', call: submit, timeout: 2 },
  {
    name: 'MultiPaxos',
    from: 'consensus/multi_paxos',
    sizes: majorities,
    settings: 'beat: 500ms, patience: $..2 * $',
    call: submit,
    timeout: 2,
  },
  { name: 'Zab', from: 'consensus/zab', sizes: majorities, settings: 'patience: 2 * $..3 * $', call: submit, timeout: 2 },
  { name: 'Pbft', from: 'consensus/pbft', sizes: [4], settings: 'patience: $', call: submit, timeout: 3 },
  { name: 'Register', from: 'replication/register', sizes: majorities, settings: '', call: 'Write(v: unique)', timeout: 2 },
  { name: 'Etcd', from: 'products', sizes: majorities, settings: 'heartbeat_interval: 400ms, election_timeout: $', call: put, timeout: 2 },
  { name: 'CometBFT', from: 'products', sizes: [4], settings: 'timeout_propose: $', call: submit, timeout: 10 },
];

export type Budget =
  | { readonly kind: 'crash'; readonly group: string; readonly count: number; readonly lasts: number | null }
  | { readonly kind: 'outage'; readonly lasts: number | null }
  | { readonly kind: 'partition'; readonly lasts: number }
  | { readonly kind: 'pause'; readonly group: string; readonly count: number; readonly lasts: number }
  | { readonly kind: 'slow'; readonly group: string; readonly count: number; readonly factor: number }
  | { readonly kind: 'loss'; readonly percent: number; readonly group: string | null };

/** The attributes of the links between servers, or of those of the caller. */
export interface Wire {
  readonly latency: number;
  readonly lossPercent: number;
  readonly bandwidth: string | null;
}

export interface Ordinary {
  /** It runs on `db`. */
  readonly store: (Store & { readonly size: number; readonly patience: number; readonly cpu: number | null }) | null;
  /** It runs on `web`, and needs the store. Without it, the caller calls the store. */
  readonly service: { readonly need: string; readonly size: number; readonly cpu: number } | null;
  /** Without any, all nodes are linked. */
  readonly relays: number;
  readonly inner: Wire;
  readonly outer: Wire;
  readonly budgets: readonly Budget[];
  readonly caller: { readonly rate: number; readonly timeout: number; readonly retries: number; readonly target: string };
  readonly downtime: number | null;
  readonly successPercent: number | null;
}

export const zones = ['a', 'b', 'c'];

export function listGroups({ store, service, relays }: Pick<Ordinary, 'store' | 'service' | 'relays'>): Map<string, number> {
  const sizes = { db: store?.size ?? 0, web: service?.size ?? 0, relay: relays };
  return new Map(Object.entries(sizes).filter(([, size]) => size > 0));
}

function drawBudget(dice: Dice, kind: Budget['kind'], groups: readonly string[]): Budget {
  const group = dice.pick(groups);
  const server = dice.pick(groups.filter((each) => each !== 'relay'));
  if (kind === 'crash')
    return { kind, group, count: group !== 'relay' && dice.chance(20) ? 2 : 1, lasts: dice.pick([null, null, 10, 40, 90]) };
  if (kind === 'outage') return { kind, lasts: dice.pick([null, 20, 90]) };
  if (kind === 'partition') return { kind, lasts: dice.pick([5, 20, 20, 55, 90]) };
  if (kind === 'pause') return { kind, group: server, count: dice.pick([1, 1, 2]), lasts: dice.pick([1, 10, 30, 90]) };
  if (kind === 'slow') return { kind, group: server, count: 1, factor: dice.pick([2, 5, 10, 200]) };
  return { kind, percent: dice.pick([1, 1, 5, 20, 70]), group: dice.pick([null, null, server, 'app']) };
}

/** Runs give the requests to a service no size, so their traces can't show what a narrow link does. */
function drawWire(dice: Dice, hasService: boolean): Wire {
  return {
    latency: dice.chance(95) ? dice.pick([0.001, 0.005, 0.03]) : dice.pick([0.3, 2]),
    lossPercent: dice.chance(80) ? 0 : dice.pick([0.1, 1, 5, 60]),
    bandwidth: dice.chance(85) ? null : dice.pick(['1Gbps', '10Mbps', hasService ? '1Mbps' : '1kbps']),
  };
}

function draw(dice: Dice): Ordinary {
  const shape = dice.pick(['store', 'store', 'store', 'service', 'service', 'both']);
  const chosen = dice.pick(stores);
  const patience = dice.chance(88) ? dice.pick([2, 3, 5]) : dice.pick([20, 50]);
  const store =
    shape === 'service' ? null : { ...chosen, size: dice.pick(chosen.sizes), patience, cpu: dice.maybe(25, dice.pick([0.001, 0.01])) };
  const need = dice.pick([
    'serving(web)',
    'serving(web)',
    'atleast(1, web)',
    'atleast(2, web)',
    `failover(web, after: ${dice.pick([5, 20, 90])}s)`,
  ]);
  const service = shape === 'store' ? null : { need, size: dice.between(2, 4), cpu: dice.pick([0.005, 0.02, 0.02, 0.1, 0.3, 5]) };
  const relays = dice.pick([0, 0, 0, 0, 1, 2, 2]);
  const groups = [...listGroups({ store, service, relays }).keys()];
  const kinds = dice.several(['crash', 'crash', 'crash', 'outage', 'partition', 'pause', 'slow', 'loss'] as const, dice.pick([1, 1, 2]));
  const timeout = dice.chance(93) ? (store?.timeout ?? 2) : 0.01;
  return {
    store,
    service,
    relays,
    inner: drawWire(dice, service !== null),
    outer: drawWire(dice, service !== null),
    budgets: [...new Set(kinds)].map((kind) => drawBudget(dice, kind, groups)),
    caller: { rate: dice.pick([1, 2]), timeout, retries: dice.pick([0, 2, 4]), target: dice.chance(92) ? 'any(db)' : 'db[0]' },
    downtime: dice.maybe(30, dice.pick([15, 30, 120])),
    successPercent: dice.maybe(20, dice.pick([80, 95])),
  };
}

const seconds = (time: number): string => (Number.isInteger(time) ? `${time}s` : `${Math.round(time * 1e3)}ms`);

export const writeLength = (lasts: number | null, write: (length: string) => string): string =>
  lasts === null ? '' : write(`for: ${lasts}s`);

function writeBudget(budget: Budget): string {
  const length = 'lasts' in budget ? writeLength(budget.lasts, (text) => ` with (${text})`) : '';
  if (budget.kind === 'outage') return `outage 1 of [${zones.join(', ')}]${length}`;
  if (budget.kind === 'partition') return `partition${length}`;
  if (budget.kind === 'loss') return `loss ${budget.percent}%${budget.group ? ` on ${budget.group}` : ''}`;
  return `${budget.kind} ${budget.count} of ${budget.group}${budget.kind === 'slow' ? ` with (factor: ${budget.factor})` : length}`;
}

function writeWire({ latency, lossPercent, bandwidth }: Wire): string {
  return `with (latency: ${seconds(latency)}${lossPercent > 0 ? `, loss: ${lossPercent}%` : ''}${bandwidth ? `, bandwidth: ${bandwidth}` : ''})`;
}

function writeNetwork(system: Ordinary): string[] {
  const { relays, inner, outer } = system;
  const servers = [...listGroups({ ...system, relays: 0 }).keys()].join(' + ');
  if (relays === 0) return [`channel ${servers} -- ${servers} ${writeWire(inner)}`, `channel app -- ${servers} ${writeWire(outer)}`];
  return [
    `node relay[${relays}] in home (forwards: true)`,
    `link ${servers} -- relay ${writeWire(inner)}`,
    `link app -- relay ${writeWire(outer)}`,
  ];
}

function writeStore({ store, relays, inner, outer }: Ordinary): string[] {
  if (!store) return [];
  const { name, from, size, settings, patience, cpu } = store;
  const delay = Math.max(0.1, Math.max(inner.latency, outer.latency) + (relays > 0 ? inner.latency : 0) + 0.02);
  return [
    `node db[${size}] in [${zones.join(', ')}] (forwards: false${cpu ? `, cpu: ${seconds(cpu)}` : ''})`,
    ...(from === 'products' ? [] : [`timing partially_synchronous(delay: ${seconds(delay)}, gst: 0s)`]),
    `run ${name}${settings && `(${settings.replaceAll('$', seconds(patience))})`} as store on db`,
  ];
}

export function writeOrdinary(system: Ordinary, more: readonly string[] = []): string {
  const { store, service, budgets, caller, downtime, successPercent } = system;
  const callee = service ? 'Site' : 'store';
  const call = service ? 'Site' : `${store!.call} to ${caller.target}`;
  const lines = [
    `zone ${zones.join(', ')}, home`,
    'node app in home (forwards: false)',
    ...writeStore(system),
    ...(service ? [`node web[${service.size}] in [${zones.join(', ')}] (forwards: false, cpu: ${seconds(service.cpu)})`] : []),
    ...(service ? [`service Site { needs ${service.need}${store ? ', store' : ''} }`] : []),
    ...writeNetwork(system),
    `faults Some { ${budgets.map(writeBudget).join('  ') || 'loss 0%'} }`,
    `workload users on app { call ${call} with (rate: ${caller.rate}/s, arrival: constant, timeout: ${seconds(caller.timeout)}, retries: ${caller.retries}) }`,
    ...(downtime === null ? [] : [`requires downtime(${callee}) <= ${downtime}s`]),
    ...(successPercent === null ? [] : [`requires success(${callee}) >= ${successPercent}%`]),
    ...more,
  ];
  return `${store ? `import ${store.name} from "dsys/${store.from}"\n` : ''}system S {\n  ${lines.join('\n  ')}\n}`;
}

export const ordinarySystems: fc.Arbitrary<Ordinary & { readonly text: string }> = drawnBy((dice) => {
  const system = draw(dice);
  return { ...system, text: writeOrdinary(system) };
});
