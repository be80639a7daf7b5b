/* The lines and attributes of a generated system that the reference doesn't interpret. */
import { internetPresets } from '../../src/language/model/regions/internet.ts';
import { type Design, namesOf, type Scenery } from './design.ts';
import type { Dice } from './dice.ts';

export const nodeExtras = [
  'read_capacity: 4000/s',
  'write_capacity: 2000/s',
  'drift: 1%',
  'compromise: 0.1%',
  'refuses: true, signatures: ed25519',
  'cost: 140, cores: 8',
  'cpu: 1ms',
  'uplink: lognormal(1Gbps, 0.5)',
  'downlink: 1Gbps',
];

export const zoneExtras = ['uplink: 1Gbps', 'downlink: 1Gbps', 'share: 10%'];

export const regions = ['aws.eu_west_1', 'aws.us_east_1', 'gcp.europe_west1'];

export const budgetExtras: Readonly<Record<string, readonly string[]>> = {
  omission: ['side: send'],
  timing: ['factor: 2', 'offset: 200ms'],
  byzantine: ['colludes: true'],
};

/** They follow from the length, so they take no draw of their own. */
export const listPartitionExtras = (length: number | null): string[] => ((length ?? 0) % 3 === 0 ? ['delays: true'] : []);

const latencies = [
  'uniform(1ms, 2ms)',
  'normal(2ms, sd: 0.1ms)',
  'lognormal(median: 1ms, sigma: 0.3)',
  'exponential(1ms)',
  'pareto(1ms, shape: 3)',
  'empirical([1ms, 2ms])',
];
const linkExtras = ['duplicate: 1%', 'reorder: 1%', 'bandwidth: 1Gbps', 'fifo: true', 'slow_start: true'];
const losses = ['loss: 1%', 'loss: bursty(1%, length: 2)'];
const timings = ['synchronous(delay: 1s)', 'partially_synchronous(delay: 500ms, gst: 1s)', 'asynchronous'];
const shapes = ['ring(nodes)', 'line(nodes)', 'mesh(nodes)', 'tree(nodes, fanout: 3)', 'grid(nodes, columns: 2)'];
const randomShapes = [
  'random(nodes, degree: 2)',
  'small_world(nodes, neighbors: 2, rewire: 50%)',
  'scale_free(nodes, attach: 1)',
  'by_degree(nodes, degrees: [2, 3])',
  'dialed(nodes, dials: 2)',
];
const callRates = ['rate: 600/s, arrival: constant', 'rate: 5/s', 'rate: 600/s, bundle: 10ms', 'think: 100ms'];
const callExtras = ['timeout: 1s, retries: 3', 'start: 1s', 'limit: 100'];

const harmless = (text: string): Scenery => ({ text, doubt: null });

function networkOf(dice: Dice, { groups }: Design): Scenery[] {
  const [first, second] = dice.several(namesOf(groups), 2);
  const attributes = [`latency: ${dice.pick(latencies)}`, ...dice.each(30, linkExtras)].join(', ');
  const relayed = (text: string) => [{ text, doubt: 'relays' }];
  const size = groups.reduce((sum, group) => sum + group.size, 0);
  const preset = [...internetPresets.keys()][size % (internetPresets.size + 1)];
  const cube = preset ? `zone world = ${preset}  node cube[2] across world` : 'node cube[2]';
  return dice.pick<Scenery[]>([
    [harmless(`timing ${dice.pick(timings)}`)],
    [harmless(`link nodes -- nodes with (${attributes})`)],
    [harmless(`channel nodes ${dice.pick(['--', '->'])} ${first} with (${attributes})`)],
    [{ text: `channel ${first} -- ${second} with (${dice.pick(losses)})`, doubt: 'lost messages' }],
    relayed(`link ${dice.pick(shapes)}`),
    relayed(`seed 7  link ${dice.pick(size > 3 ? randomShapes : shapes)}`),
    relayed(dice.pick([`link ${first} -> nodes  link nodes -> ${first}`, `node hub  link star(hub, nodes \\ hub)`])),
    relayed(`${cube}  link hypercube(cube)  link cube -- nodes`),
  ]);
}

function quorumOf(dice: Dice, { groups }: Design): Scenery {
  const [first, second] = dice.several(namesOf(groups), 2);
  const quorums = [
    `majority(${first}) * atleast(1, (${first} | ${second}) & nodes)`,
    `slices { nodes: atleast(1, ${first}) }`,
    'grid(pad[0..1], rows: 1, columns: 2)  node pad[2]',
  ];
  return harmless(`quorum Spare = ${dice.pick(quorums)}`);
}

export function workloadsOf(dice: Dice, { deployments }: Design): Scenery[] {
  return deployments
    .filter(({ protocol }) => protocol === 'Vote')
    .map(({ name, group }) => {
      const attributes = [dice.pick(callRates), ...dice.each(30, callExtras)].join(', ');
      const body = attributes.includes('bundle') ? ', payload(512B, cpu: 50us)' : '';
      const call = `call ${name}.Put(unique${body}) ${dice.pick(['', `to any(${group})`, `to nearest(${group})`])} with (${attributes})`;
      const lookup = dice.fork().chance(30) ? `  call ${name}.Has(7) with (think: 1s, timeout: 1s, fails: false)` : '';
      return { text: `node ${name}_user[2]  workload ${name}_calls on ${name}_user { ${call}${lookup} }`, doubt: 'overload' };
    });
}

export function sceneryOf(dice: Dice, design: Design): Scenery[] {
  return [
    ...(dice.chance(12) ? networkOf(dice, design) : []),
    ...(dice.chance(4) ? [quorumOf(dice, design)] : []),
    ...(dice.chance(15) ? workloadsOf(dice, design) : []),
    ...dice.each(2, [harmless('accept unchecked "node-failure" because "Others test it."')]),
  ];
}
