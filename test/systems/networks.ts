/* Gives a generated system links, a map, and goals for its network. */
import type * as fc from 'fast-check';
import { type Design, namesOf, nodesOf } from './design.ts';
import { type Dice, drawnBy } from './dice.ts';
import { draw } from './draw.ts';
import { textOf } from './print.ts';
import { allNodes } from './reference/disasters.ts';
import type { Goal, Link } from './reference/network.ts';
import { drawWiring, relays, type Wiring, wirePlainly } from './wiring.ts';

export interface Networked extends Wiring {
  readonly goals: readonly Goal[];
  /** The nodes of which the fault model `Hubs` crashes half. */
  readonly hubs: readonly string[];
  readonly text: string;
  readonly withoutGoals: string;
}

/** The reference follows only links and nodes that it knows. */
function drawDesign(dice: Dice): Design {
  const design = draw(dice, ['routes', 'virtual']);
  return {
    ...design,
    scenery: design.scenery.filter(({ text }) => !/\b(link|channel|node) /.test(text)),
    zones: design.zones.map((zone) => ({ ...zone, region: null })),
  };
}

function drawGoal(dice: Dice, design: Design, nodes: readonly string[]): Goal {
  const [figure, limit] = dice.pick<[Exclude<Goal['figure'], 'link_utilization'>, number]>([
    ['stays_connected', 0],
    ['connected_share', dice.pick([60, 80, 100])],
    ['worst_diameter', dice.between(2, 5)],
    ['worst_latency', dice.between(4, 16)],
  ]);
  const group = dice.maybe(30, dice.pick(design.groups));
  const on = group && group.size > 1 ? group : null;
  const under = dice.maybe(30, dice.pick(namesOf(design.models)));
  const comparison = {
    stays_connected: '',
    connected_share: ` >= ${limit}%`,
    worst_diameter: ` <= ${limit}`,
    worst_latency: ` <= ${limit}ms`,
  };
  const text = `requires ${figure}${comparison[figure]}${on ? ` on ${on.name}` : ''}${under ? ` under ${under}` : ''}`;
  return { figure, limit, members: on ? nodesOf(on) : nodes, under, text };
}

/** No drawn load is just at a limit, where the few bytes of protocols would decide. */
function drawLoadGoal(dice: Dice, members: readonly string[]): Goal {
  const limit = dice.pick([49.3, 89.3]);
  return { figure: 'link_utilization', limit, members, under: null, text: `requires link_utilization <= ${limit}%` };
}

function drawNetwork(dice: Dice): Networked {
  const design = drawDesign(dice);
  const nodes = [...allNodes(design), ...relays];
  const pairs = nodes.flatMap((to, at) => nodes.slice(0, at).map((from, before) => ({ from, to, isNext: before === at - 1 })));
  const density = dice.pick([15, 35, 60]);
  const written = pairs
    .slice(0, -1)
    .filter(({ isNext }) => dice.chance(isNext ? 90 : density))
    .map(({ from, to }): Link => ({ from, to, ms: dice.between(1, 5), isOneWay: dice.chance(2) }));
  const mapped: Link = { from: relays[0], to: relays[1], ms: 2, isOneWay: dice.chance(15) };
  const largest = design.groups.toSorted((a, b) => b.size - a.size)[0]!;
  const drawn = [...new Map(dice.times(1, 3, () => drawGoal(dice, design, nodes)).map((goal) => [goal.text, goal])).values()];
  const luck = `${dice.pick(['crash', 'omission', 'byzantine', 'cut'])} 1 of nodes`;
  const own = dice.fork();
  const plain = wirePlainly(design, nodes, written, mapped);
  // With the queues of services, the further faults would take most of the time.
  const wiring = own.chance(design.traffic.length > 0 ? 5 : 55) ? drawWiring(own, plain) : plain;
  // Naming all fault models means the same as naming none.
  const all = [...namesOf(wiring.design.models), 'Hubs', 'Aimed', 'Luck'].join(', ');
  const goals = drawn.map((goal) => (goal.under || design.spelling % 3 > 0 ? goal : { ...goal, text: `${goal.text} under ${all}` }));
  if (wiring.flows.length > 0) goals.push(drawLoadGoal(own, nodes));
  const degreeOf = (node: string) => new Set(wiring.links.flatMap(({ from, to }) => (from === node || to === node ? [from, to] : []))).size;
  const hubs = nodesOf(largest).toSorted((a, b) => degreeOf(b) - degreeOf(a));
  const lines = [
    ...wiring.lines,
    // With no chance, it adds no link that the reference would have to know.
    'link erdos_renyi(nodes, probability: 0%)',
    `faults Hubs { crash 50% of hubs(${largest.name}, 2) }`,
    `faults Aimed { ${luck} }`,
    `faults Luck { ${luck} with (chosen: random, risk: 5%) }`,
  ];
  const withLines = (added: readonly string[]) =>
    (wiring.carried?.source ?? '') + textOf(wiring.design).replace(/\}$/, `${added.map((line) => `  ${line}\n`).join('')}}`);
  const text = withLines([...lines, ...goals.map((goal) => goal.text)]);
  // Of equally fast routes, a message takes the one through the node that is declared first.
  const findDeclaration = (node: string) => text.search(new RegExp(`node ${/^\w+/.exec(node)}\\b`));
  nodes.sort((a, b) => findDeclaration(a) - findDeclaration(b));
  return { ...wiring, goals, hubs: hubs.slice(0, 2), text, withoutGoals: withLines(lines) };
}

export const networks: fc.Arbitrary<Networked> = drawnBy(drawNetwork);
