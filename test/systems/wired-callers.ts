/* Products and a service behind routers, each with a client. It keeps its own account of the links, and imports nothing from `src`. */
import type * as fc from 'fast-check';
import { type Dice, drawnBy } from './dice.ts';

export interface WiredCaller {
  readonly node: string;
  /** The longest outage that a ✓ allows, in s. */
  readonly limit: number;
}

export interface WiredFault {
  readonly action: string;
  /** The callers whose only link it cuts. */
  readonly spared: readonly string[];
}

export interface Wired {
  readonly text: string;
  readonly callers: readonly WiredCaller[];
  /** All that the fault model `One` allows. */
  readonly faults: readonly WiredFault[];
}

const products = [
  { name: 'Etcd', size: 3, run: 'Etcd as db on member', call: 'Put(key: "a", value: unique)', failover: 10 },
  { name: 'Consul', size: 3, run: 'Consul as db on member', call: 'Put(key: "a", value: unique)', failover: 30 },
  { name: 'CometBFT', size: 4, run: 'CometBFT as db on member', call: 'Submit(command: unique)', failover: 20 },
  { name: 'MongoDB', size: 3, run: 'MongoDB(w: "majority") as db on member', call: 'Write(v: unique)', failover: 30 },
];

/** Without a goal, a caller may be out for a minute besides the failover. */
const briefOutage = 60;

const listNodes = (group: string, size: number) => Array.from({ length: size }, (_, at) => `${group}[${at}]`);

function drawWired(dice: Dice): Wired {
  const product = dice.pick(products);
  const routers = listNodes('router', 3);
  const members = listNodes('member', product.size);
  const signers = dice.chance(35) ? listNodes('signer', product.size * dice.between(1, 2)) : [];
  const webs = listNodes('web', 2);
  const clients = ['app', 'user'];
  const reroute = dice.pick([0, 0, 5, 40, 200]);
  const links = [
    ...routers.map((router, at) => [router, routers[(at + 1) % 3]!] as const),
    ...[...members, ...signers, ...webs, ...clients].flatMap((host) =>
      dice.several(routers, dice.chance(80) ? 2 : 1).map((router) => [host, router] as const),
    ),
  ];
  const writeLink = ([a, b]: readonly [string, string]) =>
    `link ${a} -- ${b} with (latency: ${dice.between(1, 3)}ms${reroute && dice.chance(25) ? `, reroute: ${reroute}s` : ''})`;
  const crashes = (nodes: string[]) => nodes.map((node) => ({ action: `crash(${node})`, spared: [] }));
  const isOnlyLink = (node: string) => clients.includes(node) && links.filter(([host]) => host === node).length === 1;
  const [budget, faults] = dice.pick<[string, WiredFault[]]>([
    ['crash 1 of router', crashes(routers)],
    ['crash 1 of router + member + web', crashes([...routers, ...members, ...webs])],
    [`crash 1 of member${signers.length > 0 ? ' + signer' : ''}`, crashes([...members, ...signers])],
    ['omission 1 of router', routers.map((router) => ({ action: `omission(${router})`, spared: [] }))],
    [
      'cut 1 of links(app + user + router, router)',
      links
        .filter(([a]) => clients.includes(a) || routers.includes(a))
        .map(([a, b]) => ({ action: `cut(${a}, ${b})`, spared: isOnlyLink(a) ? [a] : [] })),
    ],
  ]);
  const targets = dice.pick(['any(member)', 'any(member)', 'any(member[0..1])', 'member[1]', 'nearest(member)']);
  const [ofApp, ofUser] = clients.map(() => dice.maybe(40, product.failover + dice.pick([0, 10, 50])));
  const lines = [
    'node router[3] (forwards: true)',
    `node member[${members.length}] (forwards: false)`,
    'node web[2] (forwards: false, cpu: 1ms)  node app (forwards: false)  node user (forwards: false)',
    ...(signers.length > 0
      ? [`node signer[${signers.length}] (forwards: false)`, 'dependencies of member { needs any(own(signer)) }']
      : []),
    ...links.map(writeLink),
    `run ${product.run}`,
    'service Site { needs serving(web), db }',
    `workload apps on app { call db.${product.call} to ${targets} with (rate: 1/s, arrival: constant, timeout: 3s, retries: ${dice.between(0, 2)}) }`,
    'workload users on user { call Site with (rate: 1/s, arrival: constant, timeout: 3s) }',
    `faults One { ${budget} }`,
    ...(ofApp ? [`requires downtime(apps) <= ${ofApp}s`] : []),
    ...(ofUser ? [`requires downtime(Site) <= ${ofUser}s`] : []),
  ];
  const usual = briefOutage + product.failover;
  return {
    text: `import ${product.name} from "dsys/products"\nsystem Wired {\n${lines.map((line) => `  ${line}\n`).join('')}}`,
    callers: [
      { node: 'app', limit: ofApp ?? usual },
      { node: 'user', limit: ofUser ?? usual },
    ],
    faults,
  };
}

export const wiredSystems: fc.Arbitrary<Wired> = drawnBy(drawWired);
