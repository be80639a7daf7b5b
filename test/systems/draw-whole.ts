/* Turns the nodes of a system into hosts on a network of routers, and lets routers, links and ducts fail. */
import { type Budget, type Cable, type Design, type Group, innermostZones, isRouter, namesOf, nodesOf } from './design.ts';
import type { Dice } from './dice.ts';
import { draw } from './draw.ts';
import { drawDuct } from './routes.ts';

type Pair = readonly [string, string];

const listNeighbors = (nodes: readonly string[]): Pair[] => nodes.slice(1).map((to, at) => [nodes[at]!, to]);

/** The links between routers, and the routers that take hosts. */
function drawShape(dice: Dice, routers: readonly string[]): { pairs: Pair[]; edge: readonly string[] } {
  const shape = routers.length > 2 ? dice.pick(['mesh', 'ring', 'ring', 'line', 'spines']) : 'line';
  if (shape === 'line') return { pairs: listNeighbors(routers), edge: routers };
  if (shape === 'ring') return { pairs: listNeighbors([...routers, routers[0]!]), edge: routers };
  if (shape === 'mesh') return { pairs: routers.flatMap((to, at) => routers.slice(0, at).map((from): Pair => [from, to])), edge: routers };
  const edge = routers.slice(routers.length > 3 ? 2 : 1);
  return { pairs: routers.slice(0, -edge.length).flatMap((spine) => edge.map((leaf): Pair => [leaf, spine])), edge };
}

export const cableOf = (from: string, to: string, ms = 1): Cable => ({ from, to, ms, name: null, count: 1 });

/** The nodes that link to the same routers are twins, unless one gets another link or latency. */
function attach(dice: Dice, nodes: readonly string[], edge: readonly string[]): Cable[] {
  const homes = dice.times(1, 3, () => dice.several(edge, dice.pick([1, 2, 2])));
  const cables = nodes.flatMap((node, at) => homes[at % homes.length]!.map((router) => cableOf(node, router)));
  const at = dice.between(0, cables.length - 1);
  const odd = cables[at]!;
  const [other] = dice.several(
    edge.filter((router) => !cables.some(({ from, to }) => from === odd.from && to === router)),
    1,
  );
  const near = [cables.with(at, { ...odd, ms: 9 }), cables.with(at, { ...odd, name: `drop_${/\w+/.exec(odd.from)}` })];
  if (other) near.push(cables.with(at, { ...odd, to: other }), [...cables, { ...odd, to: other }]);
  return dice.chance(50) ? dice.pick(near) : cables;
}

export interface Fabric {
  readonly mostRouters: number;
  /** How likely it is that each node of one group links to a `gate` of its own. */
  readonly percentWithGates: number;
  /** Those of routers and ducts. */
  ratesOf(): Group['rates'];
}

export function addFabric(dice: Dice, design: Design, { mostRouters, percentWithGates, ratesOf }: Fabric): Design {
  const hosts = design.groups.map((group) => ({ ...group, extras: [...group.extras, 'forwards: false'] }));
  const common = { capacity: 100, weight: null, extras: ['forwards: true'] };
  const core: Group = { ...common, name: 'core', size: dice.between(2, mostRouters), zones: innermostZones(design), rates: ratesOf() };
  const { pairs, edge } = drawShape(dice, nodesOf(core));
  const trunks = pairs.map(([from, to], at) => ({ from, to, ms: dice.between(1, 20), name: `trunk${at}`, count: dice.pick([1, 1, 1, 2]) }));
  const owner = dice.maybe(percentWithGates, dice.pick(hosts));
  const own: Group[] = owner ? [{ ...common, name: 'gate', size: owner.size, zones: owner.zones, rates: ratesOf() }] : [];
  const drops = hosts.flatMap((group) => {
    if (group !== owner) return attach(dice, nodesOf(group), edge);
    const gates = nodesOf(own[0]!);
    return [...nodesOf(group).map((node, at) => cableOf(node, gates[at]!)), ...attach(dice, gates, edge)];
  });
  const cables = [...trunks, ...drops];
  const ducted = dice.several(listCableNames(cables), dice.between(1, 2));
  const domains = [...design.domains, ...dice.each(50, [{ ...drawDuct(dice, ducted), rates: ratesOf() }])];
  return { ...design, groups: [...hosts, core, ...own], domains, cables };
}

const listCableNames = (cables: readonly Cable[]) => cables.flatMap(({ name }) => name ?? []);

export const plainBudget: Budget = {
  kind: 'crash',
  count: 1,
  isOfPlaces: false,
  targets: [],
  recovers: null,
  loses: null,
  length: null,
  extras: [],
};

export function drawRepair(dice: Dice): Pick<Budget, 'recovers' | 'length'> {
  return dice.chance(65) ? { recovers: true, length: dice.maybe(50, dice.between(1, 20)) } : { recovers: null, length: null };
}

export function drawRouteBudget(dice: Dice, { groups, domains, cables = [] }: Design, count: number): Budget {
  const routers = namesOf(groups.filter(isRouter));
  const crash = { ...plainBudget, count, ...drawRepair(dice) };
  const names = listCableNames(cables);
  return dice.pick<Budget>([
    { ...crash, targets: routers },
    { ...crash, targets: routers },
    { ...crash, targets: [...routers, dice.pick(namesOf(groups.filter((group) => !isRouter(group))))] },
    { ...plainBudget, kind: 'cut', count, targets: dice.several(names, dice.between(Math.min(count, names.length), names.length)) },
    { ...plainBudget, kind: 'cut', count: Math.min(2, count) },
    ...(namesOf(domains).includes('pipe') ? [{ ...crash, kind: 'outage', count: 1, isOfPlaces: true, targets: ['pipe'] } as const] : []),
  ]);
}

export function drawWhole(dice: Dice): Design {
  const drawn = draw(dice, ['routes']);
  const isRated = drawn.groups.every(({ rates }) => rates);
  const scenery = drawn.scenery.filter(({ text }) => !/\b(link|channel|node) /.test(text));
  // Each detour changes how long workers wait for each other, which can take seconds.
  const groups = drawn.groups.map((group) => ({ ...group, extras: group.extras.filter((extra) => !/^(workers|queue)/.test(extra)) }));
  const ratesOf = () => dice.maybe(isRated ? 100 : 60, { mtbf: 30 * 86_400, mttr: dice.seconds() });
  const design = addFabric(dice, { ...drawn, scenery, groups }, { mostRouters: 4, percentWithGates: 25, ratesOf });
  const models = design.models.map(({ name, budgets }) => {
    const ofRoutes = drawRouteBudget(dice, design, dice.pick([1, 1, 2]));
    return { name, budgets: dice.pick([budgets, [ofRoutes], [ofRoutes], [budgets[0]!, ofRoutes]]) };
  });
  return { ...design, models };
}
