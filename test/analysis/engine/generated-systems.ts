/* Small production systems, and a brute force for them that shares no code with dsys. */
import * as fc from 'fast-check';

export const regions: Record<string, string[]> = { eu: ['a', 'b', 'c'], us: ['d'] };
const zones = Object.values(regions).flat();
const placed = (minLength: number, maxLength: number) => fc.array(fc.constantFrom(...zones), { minLength, maxLength });
const modelNames = ['Zone', 'Region', 'Patch'] as const;
type ModelName = (typeof modelNames)[number];

export const placements = fc.record({ etcd: placed(3, 5), log: placed(3, 5), web: placed(1, 3), san: placed(1, 2) });

export const designs = fc.record({
  nodes: placements,
  models: fc.subarray([...modelNames], { minLength: 1 }),
  /** How the nodes of `Etcd` depend on the storage. */
  storage: fc.constantFrom(null, 'needs', 'starts_after'),
  /** What `Shop` needs. Without it, there are no services. */
  shop: fc.constantFrom(null, 'both', 'either'),
  accepts: fc.uniqueArray(fc.tuple(fc.constantFrom('Etcd', 'Log', 'Api', 'Shop'), fc.constantFrom(null, ...modelNames)), {
    maxLength: 5,
    selector: String,
  }),
});

export type Design = typeof designs extends fc.Arbitrary<infer T> ? T : never;

export const subjectsOf = ({ shop }: Design) => ['Etcd', 'Log', ...(shop ? ['Api', 'Shop'] : [])];

export const isAccepted = ({ accepts }: Design, subject: string, model: string) =>
  accepts.some(([name, under]) => name === subject && (under ?? model) === model);

const budgets = {
  Zone: `outage 1 of [${zones}] with (recovers: true)`,
  Region: 'outage 1 of [eu, us] with (recovers: true)',
  Patch: 'crash 1 of etcd[0..1] with (recovers: true)  crash 1 of san with (recovers: true)',
};

export function textOf(of: Design, more = ''): string {
  const accepts = of.accepts.filter(([name, under]) => subjectsOf(of).includes(name) && (under === null || of.models.includes(under)));
  return `import Etcd from "dsys/products"
protocol Log {
  quorum Majority = majority(members)
  requires liveness available(Majority)
  risks lost_writes "a write has two copies" if crashed >= 2
  pauses never
}
system S {
  zone eu { zone a, b, c }
  zone us { zone d }
  ${Object.entries(of.nodes)
    .map(([name, places]) => `node ${name}[${places.length}] in [${places}]`)
    .join('\n')}
  ${of.models.map((name) => `faults ${name} { ${budgets[name]} }`).join('\n')}
  run Etcd on etcd
  run Log on log
  ${of.storage ? `dependencies of etcd { ${of.storage} atleast(1, san) }` : ''}
  ${of.shop ? `service Api { needs atleast(1, web), Etcd }  service Shop { needs Api ${of.shop === 'both' ? ', Etcd,' : 'or'} Log }` : ''}
  ${accepts.map(([name, under]) => `accept stops of ${name} ${under ? `under ${under}` : ''} because "it is rare"`).join('\n')}
  ${more}
}`;
}

/** At most one fault of each pool is active at a time. A fault is a place or a node. */
export function poolsOf({ nodes }: Design, model: ModelName): string[][] {
  return { Zone: [zones], Region: [Object.keys(regions)], Patch: [['etcd0', 'etcd1'], nodes.san.map((_, at) => `san${at}`)] }[model];
}

/** Everything that any sequence of failures and repairs can cause, such as "Api stops". */
export function bruteForce(of: Design, pools: string[][]): Set<string> {
  const harms = new Set<string>();
  const states = new Map([['', { active: pools.map(() => ''), waiting: [] as number[] }]]);
  for (const { active, waiting } of states.values()) {
    const failed = (group: keyof Design['nodes']) =>
      of.nodes[group].flatMap((zone, at) =>
        active.some((fault) => [zone, `${group}${at}`].includes(fault) || regions[fault]?.includes(zone)) ? at : [],
      );
    const hasStorage = failed('san').length < of.nodes.san.length;
    const down = [...new Set([...failed('etcd'), ...(hasStorage ? [] : waiting)])].sort();
    const Etcd = 2 * down.length < of.nodes.etcd.length && (hasStorage || of.storage !== 'needs');
    const Log = 2 * failed('log').length < of.nodes.log.length;
    const Api = Etcd && failed('web').length < of.nodes.web.length;
    const up: Record<string, boolean> = { Etcd, Log, Api, Shop: of.shop === 'both' ? Api && Log : Api || Log };
    for (const name of subjectsOf(of)) if (!up[name]) harms.add(`${name} stops`);
    if (failed('log').length >= 2) for (const name of of.shop ? ['Log', 'Shop'] : ['Log']) harms.add(`${name} lost_writes`);
    for (const [at, pool] of pools.entries()) {
      for (const fault of active[at] ? [''] : pool) {
        const next = { active: active.with(at, fault), waiting: of.storage === 'starts_after' ? down : [] };
        states.set(JSON.stringify(next), next);
      }
    }
  }
  return harms;
}
