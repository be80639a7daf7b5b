import { getOrInsert } from '../../../base/get-or-insert.ts';
import { commentText, stringLiteral } from '../../../base/source-text.ts';
import { counted } from '../../../base/units.ts';
import { Identifiers } from '../../../readers/import/identifiers.ts';
import { importLines } from '../application/application-text.ts';
import type { Cluster, Member } from '../cluster.ts';
import type { Instances, SourceFacts } from '../facts.ts';
import type { Judge } from '../judge.ts';
import { capitals, nodeLine, runLine, usedLines, zoneText } from '../system-text.ts';

/* The `.dsys` text of the databases and brokers in Terraform's plans, states and source. */

interface Store {
  readonly facts: SourceFacts;
  readonly instances: Instances;
  readonly group: string;
  /** What `needs`, `standby` and `backup` lines call it: its deployment, or its nodes if the library has no product for it. */
  readonly name: string;
}

interface Region {
  readonly name: string;
  readonly text: string;
  /** The identifier of each zone by its real name. */
  readonly zones: ReadonlyMap<string, string>;
}

/** No input has these times, and goals would pass on invented ones. So the lines that need them are comments. */
const askForTimes = '// TODO: measure these times and uncomment the lines. Until then, no goal counts on these copies.';
const leastZones = 3;

/** Null if dsys knows the instances of no resource. */
export function writeResources(all: readonly SourceFacts[], clusters: readonly Cluster[], from: string, judge: Judge): string | null {
  const names = new Identifiers();
  const known = all.flatMap((facts) => (facts.instances?.count ? { facts, instances: facts.instances } : []));
  if (known.length === 0) return null;
  const byRegion = Map.groupBy(known, ({ instances }) => instances.placement.region);
  const regions = new Map([...byRegion].map(([region, own]) => [region, regionOf(region, own, names)]));
  const stores = known.map(({ facts, instances }): Store => {
    const title = facts.address.replace(/\b(module|aws_\w+)\./g, '');
    const name = names.unique(title, 'store');
    return { facts, instances, name, group: facts.products?.length ? names.unique(`${title.slice(0, 24)} nodes`, 'nodes') : name };
  });
  const homeOf = ({ instances }: Store): Region => regions.get(instances.placement.region) as Region;
  const byName = new Map(stores.flatMap((store) => (store.facts.names ?? []).map((name) => [name, store])));
  const originalOf = (store: Store): Store | undefined => {
    const original = byName.get(store.facts.replicates?.of ?? '');
    return original === store ? undefined : original;
  };
  const products = stores.flatMap(({ facts }) => facts.products ?? []).flatMap(({ name }) => [name, ...judge.rolesOf(name).uses]);
  const rules = new Map(clusters.map((cluster) => [cluster.name, cluster]));
  const services = new Set([...products, 'Infrastructure', 'ZoneLoss']);
  const originals = stores.filter((store) => !originalOf(store));
  const copies = [
    ...stores.flatMap((store) => {
      const original = originalOf(store);
      if (!original) return [];
      // Without its `standby` line, a replica would have to survive every fault by itself.
      return [nodesOf(store, homeOf(store)), ...runsOf(store, judge), `standby ${store.name} of ${original.name} (lag: ?, failover: ?)`];
    }),
    ...originals.flatMap((store) => (store.facts.backups?.areOn ? backupOf(store, homeOf(store), names) : [])),
  ];
  const sections = [
    [...regions.values()].map(({ text }) => text),
    originals.map((store) => nodesOf(store, homeOf(store))),
    originals.flatMap((store) => runsOf(store, judge)),
    originals.flatMap((store) => acceptancesOf(store, rules.get(store.facts.address))),
    copies.length > 0 ? [askForTimes, ...copies.map((line) => `// ${commentText(line)}`)] : [],
    ['faults ZoneLoss { outage any zone }'],
    originals.map((store) => serviceOf(store, rules.get(store.facts.address), services, judge)),
  ];
  const body = sections.filter(({ length }) => length > 0).flatMap((lines, at) => [...(at > 0 ? [''] : []), ...lines]);
  const omitted = all.filter(
    ({ instances, replicates, backups, hidesResources }) => !instances && (replicates ?? backups ?? hidesResources),
  );
  return [
    `// Made by \`dsys import terraform\` from ${commentText(from)}: ${counted(stores.length, 'database or broker', 'databases and brokers')}.`,
    '// Where AWS chooses the zones, three are assumed. Replace the services with those that your users see, and give them goals.',
    ...omitted.map(({ address, doubts }) => `// ${commentText(`Left out: ${address || 'some resources'}, because ${doubts[0]}.`)}`),
    ...importLines(products),
    '',
    'system Infrastructure {',
    ...body.map((line) => line && `  ${line}`),
    '}',
    '',
  ].join('\n');
}

function regionOf(region: string | undefined, own: readonly Pick<Store, 'instances'>[], names: Identifiers): Region {
  const name = names.unique(region ?? 'unknown region', 'region');
  const zones = new Map<string, string>();
  const add = (zone: string): string => getOrInsert(zones, zone, () => names.unique(zone, 'zone'));
  for (const { zone } of own.flatMap(({ instances }) => instances.placement.members ?? [])) if (zone !== undefined) add(zone);
  for (const letter of 'abcdef') if (zones.size < leastZones) add(`${region ?? 'zone-'}${letter}`);
  const inner = [...zones].map(([zone, identifier]) => `zone ${zoneText(identifier, zone)}`);
  return { name, zones, text: `zone ${zoneText(name, region ?? name)} { ${inner.join('  ')} }` };
}

function membersOf({ instances, facts: { at } }: Store): readonly Member[] {
  return Array.from({ length: instances.count }, () => ({ name: '', at }));
}

/** Instances in unknown zones are spread, and an audit of the model lists that as not checked. */
function nodesOf(store: Store, { zones }: Region): string {
  const { count, placement } = store.instances;
  const used = [...zones.values()].slice(0, placement.doubt ? count : Math.ceil(count / placement.mostInZone(zones.size)));
  const places = placement.members?.flatMap(({ zone = '' }) => zones.get(zone) ?? []) ?? used;
  return nodeLine({ members: membersOf(store) }, store.group, places, [store.facts.address]);
}

function runsOf(store: Store, judge: Judge): readonly string[] {
  return (store.facts.products ?? []).flatMap(({ name, settings }) => {
    const [deployed, roles] = [{ members: membersOf(store), settings }, judge.rolesOf(name)];
    return [runLine(name, deployed, roles, store.group, store.group, store.name), ...usedLines(deployed, roles, store.group, store.group)];
  });
}

function acceptancesOf({ name, group }: Store, cluster: Cluster | undefined): readonly string[] {
  const reason = name !== group && cluster?.accepted?.get('lost_writes');
  return reason ? [`accept lost_writes of ${name} because ${stringLiteral(reason)}`] : [];
}

function backupOf({ name, facts }: Store, region: Region, names: Identifiers): string {
  const attributes = `every: ?, restore: ?, source: ${stringLiteral(facts.address)}`;
  return `backup ${names.unique(`${name.slice(0, 24)} backup`, 'backup')} of ${name} in ${region.name} (${attributes})`;
}

function serviceOf({ name, group, instances: { count } }: Store, cluster: Cluster | undefined, taken: Set<string>, judge: Judge): string {
  let service = capitals(name);
  while (taken.has(service)) service += 'Service';
  taken.add(service);
  const least = count - Math.max(0, cluster ? judge.tolerance(cluster) : 0);
  return `service ${service} { needs ${name === group ? `atleast(${least}, ${group})` : name}  survives ZoneLoss }`;
}
