/* Gives a generated network hosts, parallel links, a duct, metrics, traffic and carriers, all of which its reference follows. */
import { type Design, type Group, namesOf, nodesOf, type Service } from './design.ts';
import type { Dice } from './dice.ts';
import { Layout } from './reference/layout.ts';
import { type Flow, type Link, type Lost, lostWith, type Network } from './reference/network.ts';
import { addLinkFaults, drawDuct, drawRole, ductOutage } from './routes.ts';

export const relays = ['relay["x"]', 'relay["y"]'] as const;

export interface Wiring extends Network {
  readonly lines: readonly string[];
  /** The protocol `Carried`, which needs a majority. Its `hosts` don't carry its messages. */
  readonly carried?: { readonly source: string; readonly members: readonly string[]; readonly hosts: readonly string[] };
  /** What a scenario can do to links. */
  readonly actions: readonly { readonly text: string; readonly lost: Lost }[];
}

interface LinkLine extends Link {
  readonly count?: number;
  readonly reroute?: number;
}

function formatAttributes({ ms, metric, mbps, count, reroute }: LinkLine): string {
  const given = [
    metric && `metric: ${metric}`,
    mbps && `bandwidth: ${mbps}Mbps`,
    count && `count: ${count}`,
    reroute && `reroute: ${reroute}ms`,
  ];
  return `with (${[`latency: ${ms}ms`, ...given.filter(Boolean)].join(', ')})`;
}

const formatLink = (link: LinkLine): string =>
  `link ${link.name ? `${link.name} = ` : ''}${link.from} ${link.isOneWay ? '->' : '--'} ${link.to} ${formatAttributes(link)}`;

const formatMap = ({ isOneWay }: Link, hasHost: boolean): string =>
  `node relay from "relays.csv" (one_way: ${isOneWay}${hasHost ? ', hosts: ["y*"]' : ''})`;

export function wirePlainly(design: Design, nodes: readonly string[], written: readonly Link[], mapped: Link): Wiring {
  const lines = [formatMap(mapped, false), ...written.map(formatLink)];
  return { design, nodes, links: [...written, mapped], hosts: [], ducts: {}, flows: [], actions: [], lines };
}

function drawTraffic(dice: Dice, { groups }: Design): { line: string; flows: Flow[] } {
  const [a, b] = dice.several(groups, 2) as [Group, Group];
  const rate = dice.between(2, 12);
  const spread = (senders: Group, receivers: Group): Flow[] =>
    nodesOf(senders).flatMap((from) => nodesOf(receivers).map((to) => ({ from, to, mbps: rate / receivers.size })));
  return dice.pick<{ line: string; flows: Flow[] }>([
    { line: `traffic ${a.name} -> ${b.name} with (rate: ${rate}Mbps)`, flows: spread(a, b) },
    { line: `traffic ${a.name} -- ${b.name} with (rate: ${rate}Mbps)`, flows: [...spread(a, b), ...spread(b, a)] },
    { line: `traffic "peak.csv" with (scale: 50%, unit: ${rate}Mbps)`, flows: [{ from: relays[0], to: relays[1], mbps: 2 * rate }] },
  ]);
}

function drawCarried(dice: Dice, { design, nodes, hosts }: Network): NonNullable<Wiring['carried']> {
  // A deployment would take over the data of its nodes.
  const layout = new Layout(design);
  const isStore = ({ name }: Group): boolean =>
    layout.isDeclaredStore(name) || layout.routes.has(name) || namesOf(design.standbys).includes(name);
  const members = dice.several([...design.groups.filter((group) => !isStore(group)).flatMap(nodesOf), ...relays], dice.between(3, 5));
  const by = dice.pick(['routers', 'routers + members', 'members', '{}']);
  const carries = (node: string): boolean =>
    (by.includes('routers') && !hosts.includes(node)) || (by.includes('members') && members.includes(node));
  const source = `protocol Carried { quorum Most = majority(members)  requires liveness available(Most)  carried by ${by} }\n`;
  return { source, members, hosts: nodes.filter((node) => !carries(node)) };
}

/** Most drawn services stop for other reasons than the network. */
function serviceAcross(groups: readonly Group[]): Service {
  const lines = groups.map(({ name }) => ({ edge: 'needs', need: { kind: 'atleast', count: 1, name } }) as const);
  return { name: 'Across', lines, survives: [], availability: null, downtime: null, loadGoals: [], serves: null };
}

function listActions(network: Network, written: readonly LinkLine[]): Wiring['actions'] {
  const { links } = network;
  const copies = written.flatMap(({ from, to, count }) => {
    const parallel = links.filter((link) => link.from === from && link.to === to);
    return parallel.length === count ? { text: `cut(${from}, ${to}, copy: 1)`, lost: parallel.slice(1) } : [];
  });
  return [
    { text: 'outage(pipe)', lost: lostWith(network, 'pipe') },
    { text: 'cut(north + south)', lost: links.filter(({ name }) => name) },
    ...copies.slice(0, 1),
  ];
}

export function drawWiring(dice: Dice, plain: Wiring): Wiring {
  const { nodes } = plain;
  const groups = plain.design.groups.map((group) => drawRole(dice, group));
  const having = (role: string): string[] => groups.filter(({ extras }) => extras.includes(role)).flatMap(nodesOf);
  const hosts = [...having('forwards: false'), ...having('nat: true'), ...dice.each(30, [relays[1]])];
  const canDial = ({ from, to }: Link): boolean => ![from, to].every((end) => having('nat: true').includes(end));
  const hasMetrics = dice.chance(40);
  const equip = (link: Link): Link => ({ ...link, mbps: dice.pick([10, 40]), ...(hasMetrics && { metric: dice.between(1, 3) }) });
  const drawn = plain.links.slice(0, -1);
  const [north, south] = dice.several(drawn.filter(canDial), 2);
  if (!north || !south) return plain;
  const mapped = equip(plain.links.at(-1)!);
  const written = [...drawn.filter((link) => link !== north), { ...north, name: 'north' }, { ...south, name: 'south', ms: 3 }].map(
    (link): LinkLine => ({ ...equip(link), ...dice.maybe(15, { count: 2 }), ...dice.maybe(10, { reroute: 50 }) }),
  );
  const links = [...written.filter(canDial).flatMap((link) => Array.from({ length: link.count ?? 1 }, () => ({ ...link }))), mapped];
  const end = dice.maybe(60, south.from);
  const ducts = { pipe: links.filter(({ name, from, to }) => name === 'north' || from === end || to === end) };
  const members = ['north', ...(end ? [`links(${end}, nodes)`] : []), ...dice.each(15, [dice.pick(groups).name])];
  const design: Design = {
    ...plain.design,
    groups,
    domains: [...plain.design.domains, drawDuct(dice, members)],
    models: [...addLinkFaults(dice, plain.design, ['north', 'south']), { name: 'Digger', budgets: [ductOutage] }],
    services: [...plain.design.services, serviceAcross(dice.several(groups, 2))],
  };
  const traffic = dice.times(0, 2, () => drawTraffic(dice, design));
  const network: Network = { design, nodes, links, hosts, ducts, flows: traffic.flatMap(({ flows }) => flows) };
  const carried = drawCarried(dice, network);
  const lines = [
    formatMap(mapped, hosts.includes(relays[1])),
    `channel relay -- relay ${formatAttributes(mapped)}`,
    ...written.map(formatLink),
    ...traffic.map(({ line }) => line),
    `run Carried as carried on ${carried.members.join(' + ')}`,
  ];
  return { ...network, lines, carried, actions: listActions(network, written) };
}
