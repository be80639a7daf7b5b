/*
 * Systems with parts and variants. Each design can be printed in several forms that must mean the same, one of which has no parts. That
 * form follows the manual, and shares no code with the front end.
 */
import { type Dice, drawnBy } from './dice.ts';

export interface Form {
  /** `array` has `part site[n]`, `named` one line for each copy, and `flat` the written-out lines. */
  readonly copies: 'array' | 'named' | 'flat';
  /** Whether the parts are imported from `parts.dsys`. */
  readonly isImported?: boolean;
  /** Whether the lines of `Site` are in an inner copy `inner`. */
  readonly isWrapped?: boolean;
  /** A further line of the system. */
  readonly extra?: string;
}

export interface PartsDesign {
  /** The array form, followed by a variant. */
  readonly text: string;
  /** The text of `parts.dsys`. */
  readonly parts: string;
  /** The constants that the variant `Other` replaces. */
  readonly changed: Readonly<Record<string, number>>;
  print(form: Form): string;
}

/** How the lines of a part name their own declarations and their parameters. */
type Names = (name: string) => string;

/** How the system names something in one copy, or in each. */
interface Paths {
  one(at: number, member: string): string;
  /** The union of a set of nodes in all copies. */
  all(member: string): string;
  /** The list of a service in all copies. */
  list(member: string): string;
  /** A line for each copy. */
  each(member: string, write: (path: string) => string): string[];
  count: string;
}

const zones = ['a', 'b', 'c'];

/** What `site[0].rack[1].host[0]` is called in the flat and named forms. */
export function flatten(name: string): string {
  return name
    .replaceAll('.inner', '')
    .replace(/\b(site|rack)\[(\d+)\]/g, '$1_$2')
    .replace(/\b((?:site|rack)_\d+)\./g, '$1__');
}

function drawSite(dice: Dice, hasRacks: boolean): (name: Names) => string[] {
  const [place, rate, quorum] = [dice.pick(['home', 'zones']), dice.pick([100, 250, 500]), dice.pick(['majority', 'any'])];
  const has = Object.fromEntries(['own', 'auth', 'survives', 'load', 'accept', 'depends'].map((word) => [word, dice.chance(50)]));
  return (n) => [
    `const ${n('spare')} = ${n('size')} - 1`,
    `node ${n('validator')} in ${n('home')} (stake: ${n('stake')}, mtbf: life, mttr: 1h)`,
    `node ${n('store')}[${n('size')}] in ${n(place)}`,
    `node ${n('api')}[${n('spare')}] in ${n('zones')} (capacity: 200/s)`,
    `external ${n('Vault')} (availability: 99.9%)`,
    `run Etcd as ${n('db')} on ${n('store')}`,
    `faults ${n('Local')} { crash 1 of ${n('store')} }`,
    `service ${n('Api')} { needs serving(${n('api')}), ${n('db')}${has.auth ? `, ${n('auth')}` : ''}${has.survives ? ` survives ${n('loss')}` : ''} }`,
    ...(has.load ? [`workload ${n('tenants')} { call ${n('Api')} with (rate: ${rate}/s) }`] : []),
    ...(has.accept ? [`accept stops of ${n('db')} because "It is small."`] : []),
    ...(has.depends ? [`dependencies of ${n('validator')} { needs ${quorum}(${n('store')}), atleast(1, ${n('peers')}) }`] : []),
    ...(has.own && !hasRacks ? [`quorum ${n('Most')} = majority(${n('store')} + ${n('peers')})`] : []),
  ];
}

function drawSystem(dice: Dice, hasRacks: boolean): (paths: Paths) => string[] {
  const has = Object.fromEntries(
    ['chain', 'front', 'accept', 'depends', 'goal', 'copy', 'rebuild', 'assume', 'call', 'local'].map((word) => [word, dice.chance(50)]),
  );
  const budget = dice.pick(['zone', 'site', 'validator', 'first', ...(hasRacks ? ['host'] : [])]);
  return ({ one, all, list, each, count }) => {
    const counted = (member: string): string => (count === 'site.size' ? `any ${all(member)}` : `1 of ${all(member)}`);
    const budgets: Record<string, string> = {
      zone: 'outage any zone',
      site: 'outage any site',
      validator: `crash ${counted('validator')}`,
      first: `crash 2 of ${all('store[0]')} + ${one(0, 'store')}`,
      host: `crash ${counted('rack.host')}`,
    };
    return [
      `faults Loss { ${budgets[budget]} }`,
      ...(has.chain ? [`run Etcd as chain on ${all('validator')}`] : []),
      ...(has.front
        ? [`service Front { needs atleast(${count} - 1, ${list('Api')})${has.local ? ` survives ${one(0, 'Local')}` : ''} }`]
        : []),
      ...(has.accept
        ? each('Api', (path) => `accept stops of ${path} under ${has.local ? one(1, 'Local') : 'Loss'} because "It is one of many."`)
        : []),
      ...(has.depends ? each('db', (path) => `dependencies of ${path} { needs atleast(1, core) }`) : []),
      ...(has.goal ? each('Api', (path) => `requires availability(${path}) >= 90%`) : []),
      ...(has.copy
        ? [
            `standby ${one(1, 'db')} of ${one(0, 'db')} (lag: 1s, failover: 1min)`,
            `backup Nightly of ${one(0, 'db')} in ${one(1, 'Vault')} (every: 1d, restore: 1h)`,
          ]
        : []),
      ...(has.rebuild ? each('api', (path) => `rebuild ${path} (takes: 10min)`) : []),
      ...(has.assume ? each('db', (path) => `assume ${path} (failover: 5s) because "We measured it."`) : []),
      ...(has.call ? [`workload visitors { call ${one(1, 'Api')} with (rate: 10/s) }`] : []),
    ];
  };
}

export function drawParts(dice: Dice): PartsDesign {
  const count = dice.between(2, 4);
  const racks = dice.chance(40) ? dice.between(1, 2) : 0;
  const homes = dice.several(zones, dice.between(1, 3));
  const stakes = Array.from({ length: count }, () => dice.between(1, 3));
  const size = dice.pick([2, 3, null]);
  const rates = dice.chance(30) ? ' with (mtbf: 365d, mttr: 1h)' : '';
  const [site, system] = [drawSite(dice, racks > 0), drawSystem(dice, racks > 0)];
  const changed = { ...(dice.chance(70) && { sites: dice.between(2, 4) }), replicas: dice.between(2, 4) };
  const isListed = changed.sites === undefined;
  const listed = dice.pick(['stakes', `[${stakes.join(', ')}]`]);
  const copies = Array.from({ length: count }, (_, at) => at);
  const parameters = 'home: Zone, zones: List<Zone>, stake: Int, auth: Service, loss: Faults, peers: Set<Node>, size: Int = 3';
  const block = (head: string, lines: readonly string[]): string => `${head} {\n${lines.map((line) => `  ${line}\n`).join('')}}\n`;
  const printParts = (isWrapped: boolean): string =>
    [
      'import Etcd from "dsys/products"\nconst life = 90d\n',
      block('part Rack(home: Zone, hosts: Int = 2)', ['node host[hosts] in home']),
      block(`part ${isWrapped ? 'Inner' : 'Site'}(${parameters})`, [
        ...site(String),
        ...(racks > 0 ? [`part rack[${racks}] = Rack(home)`] : []),
      ]),
      isWrapped ? block(`part Site(${parameters})`, ['part inner = Inner(home, zones, stake, auth, loss, peers, size)']) : '',
    ].join('');
  const stakeOf = (at: number): number => (isListed ? stakes[at]! : 1);
  const writeArguments = (home: string, stake: string): string =>
    `Site(${home}, zones: [a, b, c], stake: ${stake}, auth: Auth, loss: Loss, peers: core${size ? ', size: replicas' : ''})${rates}`;
  const writeFlat = (at: number): string[] => {
    const [own, home] = [`site_${at}`, homes[at % homes.length]!];
    const given: Record<string, string> = { home, zones: '[a, b, c]', auth: 'Auth', loss: 'Loss', peers: 'core' };
    const inner = Array.from({ length: racks }, (_, rack) => `${own}__rack_${rack}`);
    return [
      `const ${own}__stake = ${stakeOf(at)}`,
      `const ${own}__size = ${size ? 'replicas' : 3}`,
      ...site((name) => given[name] ?? `${own}__${name}`),
      ...inner.flatMap((rack) => [`node ${rack}__host[2] in ${home}`, `domain rack ${rack} = ${rack}__host`]),
      `domain site ${own} = ${[...['validator', 'store', 'api'].map((group) => `${own}__${group}`), ...inner].join(' + ')}${rates}`,
    ];
  };
  const print = ({ copies: form, isImported = false, isWrapped = false, extra }: Form): string => {
    const inside = isWrapped ? 'inner.' : '';
    const one = (at: number, member: string): string =>
      ({ array: `site[${at}].${inside}${member}`, named: `site_${at}.${member}`, flat: `site_${at}__${member}` })[form];
    const expand = (member: string): string[] =>
      copies.flatMap((at) =>
        member === 'rack.host' ? Array.from({ length: racks }, (_, rack) => one(at, `rack_${rack}__host`)) : one(at, member),
      );
    const paths: Paths =
      form === 'flat'
        ? {
            one,
            all: (member) => expand(member).join(' + '),
            list: (member) => `[${expand(member).join(', ')}]`,
            each: (member, write) => expand(member).map(write),
            count: `${count}`,
          }
        : {
            one,
            all: (member) => `site.${inside}${member}`,
            list: (member) => `site.${inside}${member}`,
            each: (member, write) => [write(`site.${inside}${member}`)],
            count: 'site.size',
          };
    const lines = {
      array: () => [
        `part site[sites] = ${writeArguments('home: homes', isListed ? listed : '1')}`,
        `const stakes = [${stakes.join(', ')}]`,
        `const homes = [${homes.join(', ')}]`,
      ],
      named: () => copies.map((at) => `part site site_${at} = ${writeArguments(homes[at % homes.length]!, `${stakeOf(at)}`)}`),
      flat: () => copies.flatMap(writeFlat),
    }[form]();
    const own = [
      'zone a, b, c',
      `const sites = ${count}`,
      `const replicas = ${size ?? 3}`,
      'node core[2] in [a, b]',
      'external Auth (availability: 99.99%)',
    ];
    const head = form === 'flat' ? 'import Etcd from "dsys/products"\nconst life = 90d\n' : printParts(isWrapped);
    const body = [...own, ...lines, ...system(paths), ...(extra ? [extra] : [])];
    const imports = `import Site from "./parts.dsys"\n${body.some((line) => line.includes('Etcd')) ? 'import Etcd from "dsys/products"\n' : ''}`;
    return `${isImported ? imports : head}${block('system S', body)}`;
  };
  const values = Object.entries(changed).map(([name, value]) => `${name}: ${value}`);
  const text = `${print({ copies: 'array' })}system Other = S with (${values.join(', ')})${dice.chance(50) ? ' { }' : ''}\n`;
  return { text, parts: printParts(false), changed, print };
}

export const partsDesigns = drawnBy(drawParts);
