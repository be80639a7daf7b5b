/* Draws firewalled tiers: `web` needs `api`, which needs `db`. They are hosts, with random links to each other and to some routers. */
import { type Dice, drawnBy } from './dice.ts';
import { subsets } from './reference/disasters.ts';
import { listOwned, listWorking, type Pair, type TierNeed, type Tiers } from './reference/tiers.ts';

export type Lost = readonly (string | Pair)[];

export interface DrawnTiers extends Tiers {
  readonly text: string;
  /** All that its fault model allows. */
  readonly losses: readonly Lost[];
  isUp(lost: Lost): boolean;
}

function drawTiers(dice: Dice): DrawnTiers {
  const listNodes = (name: string, least: number) => dice.times(least, 3, (at) => `${name}[${at}]`);
  const nodes = { web: listNodes('web', 2), api: listNodes('api', 2), db: listNodes('db', 2), router: listNodes('router', 1) };
  type Name = keyof typeof nodes;
  const [links, lines]: [Pair[], string[]] = [[], []];
  const join = (left: Name, right: Name, percent: number) => {
    const isOwn = left !== right && dice.chance(25);
    const pairs = nodes[left].flatMap((a) => (isOwn ? listOwned(nodes[left], a, nodes[right]) : nodes[right]).map((b): Pair => [a, b]));
    const chosen = isOwn ? pairs : dice.each(percent, left === right ? pairs.filter(([a, b]) => a < b) : pairs);
    links.push(...chosen);
    lines.push(...(isOwn ? [`link ${left} -- own(${right})`] : chosen.map(([a, b]) => `link ${a} -- ${b}`)));
  };
  join('web', 'api', 75);
  join('api', 'db', 75);
  join('router', 'router', 50);
  for (const tier of ['web', 'api', 'db'] as const) join(tier, 'router', 35);
  const all = Object.values(nodes).flat();
  if (all.some((node) => !links.flat().includes(node))) return drawTiers(dice);
  const drawNeed = (group: string, most: number): TierNeed =>
    dice.chance(25) ? { group, count: 1, isOwn: true } : { group, count: dice.between(1, most), isOwn: false };
  const needs = { web: [drawNeed('api', 1)], api: [drawNeed('db', dice.pick([1, 2]))] };
  const [crashes, cuts] = dice.pick([
    [1, 0],
    [1, 0],
    [2, 0],
    [0, 1],
    [1, 1],
  ]);
  const text = `system Tiers {
  ${Object.entries(nodes)
    .map(([name, { length }]) => `node ${name}[${length}] (forwards: ${name === 'router'})`)
    .join('\n  ')}
  ${lines.join('\n  ')}
  ${Object.entries(needs)
    .map(
      ([name, [need]]) => `dependencies of ${name} { needs atleast(${need!.count}, ${need!.isOwn ? `own(${need!.group})` : need!.group}) }`,
    )
    .join('\n  ')}
  faults Some { ${crashes ? `crash ${crashes} of nodes` : ''} ${cuts ? 'cut 1 of nodes' : ''} }
  service Site { needs atleast(1, web) }
}`;
  const tiers = { nodes, links, needs };
  const losses = subsets(all, crashes).flatMap((crashed) => subsets(links, cuts).map((cut) => [...crashed, ...cut]));
  return { ...tiers, text, losses, isUp: (lost) => listWorking(tiers, 'web', lost).length > 0 };
}

export const tiers = drawnBy(drawTiers);
