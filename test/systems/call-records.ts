/*
 * A third judge. It chooses faults within the budgets of an ordinary system, and reads only the calls in the traces of their runs.
 * It takes the simulator and the layout of a trace from `src`, but no verdict, metric or choice of faults. Times are in s.
 */
import { requestOutcomes } from '../../src/execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../src/execution/simulator/trace/trace.ts';
import { fileWith } from '../support/replays.ts';
import { type Budget, listGroups, type Ordinary, writeLength, writeOrdinary, zones } from './ordinary.ts';
import { runRecorded } from './recorded-requests.ts';

/** `unclear`: a figure is no further from its limit than chance, or the time between two calls, explains. */
export interface Health {
  readonly kind: 'healthy' | 'unclear' | 'broken';
  readonly why: string;
}

interface Faults {
  readonly actions: readonly string[];
  readonly hit: readonly string[];
}

interface Call {
  readonly start: number;
  readonly answer: number | null;
  /** Of its first attempt. A service chooses its own. */
  readonly target: string | null;
}

const minute = 60;
const moreSeeds = [200, 300, 400, 500, 600];

export function judgeByCalls(system: Ordinary): Health {
  const { budgets } = system;
  const found: Health[] = [];
  // One fault can hide another, as when a partition deposes a slow leader.
  for (const spent of [[], budgets, ...(budgets.length > 1 ? budgets.map((each) => [each]) : [])]) {
    found.push(...judgeFaults({ ...system, budgets: spent }));
    if (found.some(isBroken)) return found.find(isBroken)!;
  }
  if (found.length > 0) return found[0]!;
  // The manual also promises service while nodes are down, even if they are soon back. These runs exceed the budgets, so they refute nothing.
  const lasting = budgets.map((each) => (each.kind === 'crash' || each.kind === 'outage' ? { ...each, lasts: null } : each));
  const stop =
    JSON.stringify(lasting) === JSON.stringify(budgets) ? undefined : judgeFaults({ ...system, budgets: lasting }).find(isBroken);
  return stop ? { ...stop, kind: 'unclear' } : { kind: 'healthy', why: '' };
}

const isBroken = ({ kind }: Health): boolean => kind === 'broken';

function judgeFaults(system: Ordinary): Health[] {
  const all = listFaults(system);
  const found = judgeSeed(system, all, 100);
  // Who leads, and how long an election takes, depend on the seed.
  const isNearLimit = system.store !== null && 3 * system.store.patience >= findLimit(system);
  for (const seed of isNearLimit ? moreSeeds : []) {
    if (found.some(isBroken)) return found;
    found.push(...judgeSeed(system, all, seed));
  }
  return found;
}

/** All turns have the same seed, and so the same leader. One of them hits it. */
function judgeSeed(system: Ordinary, all: readonly Faults[], seed: number): Health[] {
  const longest = Math.max(0, ...system.budgets.map((budget) => ('lasts' in budget && budget.lasts) || 0));
  const faultTime = findFaultTime(system);
  const end = faultTime + Math.max(longest, findLimit(system)) + findSlack(system) + 20;
  const scenarios = all.map(({ actions }, at) => {
    const lines = actions.map((action) => `at ${faultTime}s ${action}`).join('  ');
    const options = `duration: ${end}s, seeds: 1, seed: ${seed}, probe_interval: 500ms`;
    return `scenario F${at} under Some (${options}) { ${lines}  expect success(users) >= 0% }`;
  });
  const withoutGoals = { ...system, downtime: null, successPercent: null };
  const results = runRecorded(fileWith(writeOrdinary(withoutGoals, scenarios)).systems[0]!, 2_000_000, 100_000_000);
  if (results.length !== all.length) throw new Error(`These don't run:\n${scenarios.join('\n')}`);
  return all.flatMap(({ actions, hit }, at): Health | Health[] => {
    const { trace, error } = results[at]!.shown!;
    if (error?.kind === 'limit' || trace!.truncated) return { kind: 'unclear', why: `an incomplete trace after ${actions.join(', ')}` };
    const calls = listCalls(trace!);
    const found = [...judgeSilence(system, calls, end), ...judgeShare(system, calls, hit, end)];
    return found.map(({ kind, why }) => ({ kind, why: `${why} after ${actions.join(', ')}` }));
  });
}

/** One run for each turn, so that each node is hit once. */
function listFaults(system: Ordinary): Faults[] {
  const { budgets } = system;
  const groups = listGroups(system);
  // The second budget begins behind the nodes of the first.
  const [first] = budgets;
  const offset = first && 'count' in first ? first.count : 1;
  const turns = Math.max(1, ...budgets.map((budget) => countTurns(budget, groups)));
  return Array.from({ length: turns }, (_, turn): Faults => {
    const spent = budgets.map((budget, at) => spend(budget, groups, turn + at * offset));
    return { actions: spent.flatMap(({ actions }) => actions), hit: spent.flatMap(({ hit }) => hit) };
  });
}

function countTurns(budget: Budget, groups: ReadonlyMap<string, number>): number {
  if (budget.kind === 'loss') return 2;
  if (budget.kind === 'outage') return zones.length;
  return budget.kind === 'partition' ? Math.max(...groups.values()) + Number(cutsStoreOff(groups)) : groups.get(budget.group)!;
}

/** Whether a partition gets one more turn, which parts the store from its service or its relays. */
function cutsStoreOff(groups: ReadonlyMap<string, number>): boolean {
  return groups.has('db') && groups.size > 1;
}

function spend(budget: Budget, groups: ReadonlyMap<string, number>, turn: number): Faults {
  const choose = (group: string, count: number): string[] => {
    const size = groups.get(group)!;
    return Array.from({ length: Math.min(count, size) }, (_, at) => `${group}[${(turn + at) % size}]`);
  };
  const servers = [...groups].filter(([group]) => group !== 'relay');
  const length = 'lasts' in budget ? writeLength(budget.lasts, (text) => `, ${text}`) : '';
  // Its budget alone makes a run lose messages.
  if (budget.kind === 'loss') return { actions: [], hit: [] };
  if (budget.kind === 'outage') {
    const inZone = servers.flatMap(([group, size]) =>
      [0, 3].map((first) => first + (turn % 3)).flatMap((at) => (at < size ? `${group}[${at}]` : [])),
    );
    return { actions: [`outage(${zones[turn % 3]}${length})`], hit: inZone };
  }
  if (budget.kind === 'partition' && cutsStoreOff(groups) && (turn + 1) % countTurns(budget, groups) === 0)
    return { actions: [`partition(db${length})`], hit: choose('db', groups.get('db')!) };
  if (budget.kind === 'partition') {
    const hit = servers.flatMap(([group, size]) => choose(group, Math.floor(size / 2)));
    return { actions: [`partition(${hit.join(' + ')}${length})`], hit };
  }
  const hit = choose(budget.group, budget.count);
  return { actions: [`${budget.kind}(${hit.join(' + ')}${budget.kind === 'slow' ? `, factor: ${budget.factor}` : length})`], hit };
}

function listCalls({ kind, time, link, peer, nodes, annex }: Trace): Call[] {
  const listRows = (wanted: number): number[] => [...kind.keys()].filter((at) => kind[at] === wanted);
  const answers = new Map(listRows(EventKind.reply).map((at) => [link[at]!, time[at]! / 1e9]));
  const table = annex?.requests;
  if (!table)
    return listRows(EventKind.call).map((at) => ({
      start: time[at]! / 1e9,
      answer: answers.get(link[at]!) ?? null,
      target: nodes[peer[at]!]!,
    }));
  return [...table.source.keys()].map((row) => ({
    start: table.start[row]! / 1e9,
    answer: requestOutcomes[table.outcome[row]!] === 'answered' ? table.end[row]! / 1e9 : null,
    target: null,
  }));
}

/** No promise covers the cold start, which lasts until the first election. */
const findFaultTime = ({ store }: Ordinary): number => Math.max(40, 2 * (store?.patience ?? 0) + 10);

const findLimit = ({ downtime }: Ordinary): number => downtime ?? minute;

/** A caller learns that it is served again only from a call that draws a working target. */
const findSlack = ({ caller }: Ordinary): number => 5 / caller.rate;

function measureSilence(system: Ordinary, calls: readonly Call[], end: number): number {
  const faultTime = findFaultTime(system);
  const answers = calls.flatMap(({ answer }) => (answer !== null && answer > faultTime && answer < end ? answer : []));
  const times = [faultTime, ...answers.sort((a, b) => a - b), end];
  return Math.max(...times.slice(1).map((time, at) => time - times[at]!));
}

function judgeSilence(system: Ordinary, calls: readonly Call[], end: number): Health[] {
  const silence = measureSilence(system, calls, end);
  return compare(silence - findLimit(system), findSlack(system), `no answer for ${silence.toFixed(1)}s`);
}

function judgeShare(system: Ordinary, calls: readonly Call[], hit: readonly string[], end: number): Health[] {
  const { caller, successPercent } = system;
  const silence = measureSilence(system, calls, end);
  const ended = calls.filter(({ start }) => start >= findFaultTime(system) && start + caller.timeout * (caller.retries + 1) < end);
  const counted = successPercent === null ? ended.filter(({ target }) => target === null || !hit.includes(target)) : ended;
  // Only the goal of an operation counts the calls during an outage that is allowed.
  const excused =
    successPercent === null || system.service ? Math.min(silence, findLimit(system)) * caller.rate * (counted.length / ended.length) : 0;
  const count = Math.max(0, counted.length - excused);
  const share = (successPercent ?? 50) / 100;
  const missing = share * count - counted.filter(({ answer }) => answer !== null).length;
  const noise = Math.sqrt(count * share * (1 - share));
  // A share that only just meets its limit may miss it with the next seed.
  return compare(missing + noise, 4 * noise, `${missing.toFixed(0)} answers too few to ${count.toFixed(0)} calls`);
}

function compare(excess: number, slack: number, why: string): Health[] {
  if (excess <= 0) return [];
  return [{ kind: excess > slack ? 'broken' : 'unclear', why }];
}
