/* Firewalled tiers behind routers with clients, and who is served in them by brute force. It imports nothing from `src`. */
import type { Dice } from './dice.ts';

export interface Wire {
  readonly ends: readonly [string, string];
  /** Each is twice the one before, so that no two routes are equally long. */
  readonly metric: number;
  /** In seconds. */
  readonly reroute: number;
}

export interface Tiers {
  readonly sizes: Readonly<Record<'user' | 'router' | 'web' | 'db', number>>;
  readonly wires: readonly Wire[];
  /** With them, the callee is a protocol on `web`. Otherwise it is a service on any `web`, each of which needs a `db`. */
  readonly targets: readonly string[] | null;
  readonly crashes: number;
  readonly cuts: number;
  readonly omissions: number;
}

const listNodes = ({ sizes }: Pick<Tiers, 'sizes'>, group: keyof Tiers['sizes']) =>
  Array.from({ length: sizes[group] }, (_, at) => `${group}[${at}]`);

function listPairs(tiers: Pick<Tiers, 'sizes'>): [string, string][] {
  const join = (a: keyof Tiers['sizes'], b: keyof Tiers['sizes']) =>
    listNodes(tiers, a).flatMap((from) =>
      listNodes(tiers, b).flatMap((to): [string, string][] => (a !== b || from < to ? [[from, to]] : [])),
    );
  return [...join('user', 'router'), ...join('router', 'router'), ...join('router', 'web'), ...join('web', 'db')];
}

export function drawTiers(dice: Dice): Tiers {
  const isProtocol = dice.chance(50);
  const sizes = { user: 2, router: dice.between(2, 3), web: dice.between(2, 3), db: isProtocol ? 0 : dice.between(2, 3) };
  const pairs = dice.each(dice.pick([65, 80, 95]), listPairs({ sizes }));
  const isSlow = dice.chance(40);
  const wires = dice.several(pairs, pairs.length).map((ends, at) => {
    const isOnWay = ends.some((end) => end.startsWith('router'));
    return { ends, metric: 2 ** at, reroute: isSlow && isOnWay ? dice.pick([0, 0, 30, 90, 200]) : 0 };
  });
  const targets = isProtocol ? dice.several(listNodes({ sizes }, 'web'), dice.between(1, 3)) : null;
  return { sizes, wires, targets, crashes: dice.pick([0, 1, 1, 2]), cuts: dice.pick([0, 0, 1]), omissions: dice.pick([0, 0, 0, 1]) };
}

/** Null if all that are allowed exist. */
export function addWire(tiers: Tiers, dice: Dice): Tiers | null {
  const missing = listPairs(tiers).filter((pair) => !tiers.wires.some(({ ends }) => `${ends}` === `${pair}`));
  if (missing.length === 0) return null;
  return { ...tiers, wires: [...tiers.wires, { ends: dice.pick(missing), metric: 2 ** tiers.wires.length, reroute: 0 }] };
}

export function printTiers({ sizes, wires, targets, crashes, cuts, omissions }: Tiers): string {
  const groups = Object.entries(sizes).flatMap(([name, size]) =>
    size > 0 ? `node ${name}[${size}] (forwards: ${name === 'router'})` : [],
  );
  const links = wires.map(
    ({ ends, metric, reroute }) => `link ${ends.join(' -- ')} with (latency: 1ms, metric: ${metric}, reroute: ${reroute}s)`,
  );
  const budgets = [
    `crash ${crashes} of ${targets ? 'user + router' : 'nodes'}`,
    ...(cuts > 0 ? [`cut ${cuts} of user + router + web`] : []),
    ...(omissions > 0 ? [`omission ${omissions} of router`] : []),
  ];
  const callee = targets
    ? ['run Echo on web', `workload w on user { call Ask() to any(${targets.join(' + ')}) with (rate: 1/s, timeout: 1s, retries: 5) }`]
    : [
        'dependencies of web { needs atleast(1, db) }',
        'service Site { needs atleast(1, web) }',
        'workload w on user { call Site with (rate: 1/s, timeout: 1s, retries: 5) }',
      ];
  const lines = [...groups, ...links, `faults F { ${budgets.join('  ')} }`, ...callee];
  return `protocol Echo { operation Ask()  on op: Ask { reply } }\nsystem S {\n  ${lines.join('\n  ')}\n}\n`;
}

interface Faults {
  readonly down: readonly string[];
  readonly silent: readonly string[];
  readonly cut: readonly Wire[];
}

function listSubsets<Item>(items: readonly Item[], most: number): Item[][] {
  if (most === 0) return [[]];
  return [[], ...items.flatMap((item, at) => listSubsets(items.slice(at + 1), most - 1).map((rest) => [item, ...rest]))];
}

/** One direction of a wire. */
type Hop = readonly [wire: Wire, to: string];

/** The shortest of all paths through routers, over the hops that `isUsed`. */
function findRoute(
  wires: readonly Wire[],
  isUsed: (hop: Hop) => boolean,
  from: string,
  to: string,
  seen: readonly string[] = [],
): Hop[] | null {
  if (from === to) return [];
  if (seen.length > 0 && !from.startsWith('router')) return null;
  const hops = wires.flatMap((wire): Hop[] => (wire.ends.includes(from) ? [[wire, wire.ends.find((end) => end !== from)!]] : []));
  const routes = hops.flatMap((hop) => {
    const rest = isUsed(hop) && !seen.includes(hop[1]) ? findRoute(wires, isUsed, hop[1], to, [...seen, from]) : null;
    return rest ? [[hop, ...rest]] : [];
  });
  const measure = (route: readonly Hop[]) => route.reduce((sum, [{ metric }]) => sum + metric, 0);
  return routes.sort((a, b) => measure(a) - measure(b))[0] ?? null;
}

function listWorking(tiers: Tiers, { down }: Faults): readonly string[] {
  const hasData = (web: string) => tiers.wires.some(({ ends: [a, b] }) => a === web && b.startsWith('db') && !down.includes(b));
  return tiers.targets ?? listNodes(tiers, 'web').filter((web) => !down.includes(web) && hasData(web));
}

/** The seconds until a user gets an answer again. Null if it is spared, because only its own links keep it from a target. */
function measureOutage(tiers: Tiers, user: string, faults: Faults): number | null {
  const { down, silent, cut } = faults;
  const isIntact = ([wire, to]: Hop) => !cut.includes(wire) && !down.includes(to);
  const working = listWorking(tiers, faults);
  const hasTarget = working.some((target) => findRoute(tiers.wires, isIntact, user, target));
  if (!hasTarget) return cut.some(({ ends }) => ends.includes(user)) ? null : Infinity;
  const isServedAt = (time: number) => {
    const arrives = (from: string, to: string) =>
      findRoute(tiers.wires, (hop) => isIntact(hop) || hop[0].reroute > time, from, to)?.every(
        (hop) => isIntact(hop) && !silent.includes(hop[1]),
      );
    return working.some((target) => arrives(user, target) && arrives(target, user));
  };
  return [0, 30, 90, 200].find(isServedAt) ?? Infinity;
}

/** `never` is a user that has no answer even without faults. A number is the longest outage in seconds. */
export function judgeTiers(tiers: Tiers): 'stops' | 'never' | number {
  const users = listNodes(tiers, 'user');
  const routers = listNodes(tiers, 'router');
  const fallible = [...routers, ...(tiers.targets ? [] : [...listNodes(tiers, 'web'), ...listNodes(tiers, 'db')])];
  const cuttable = tiers.wires.filter(({ ends }) => !ends[1].startsWith('db'));
  const all = listSubsets(fallible, tiers.crashes).flatMap((down) =>
    listSubsets(routers, tiers.omissions).flatMap((silent) => listSubsets(cuttable, tiers.cuts).map((cut) => ({ down, silent, cut }))),
  );
  if (all.some((faults) => listWorking(tiers, faults).length === 0)) return 'stops';
  if (users.some((user) => measureOutage(tiers, user, all[0]!) === Infinity)) return 'never';
  return Math.max(...all.flatMap((faults) => users.map((user) => measureOutage(tiers, user, faults) ?? 0)));
}
