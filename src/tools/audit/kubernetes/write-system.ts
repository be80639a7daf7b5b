import { commentText, stringLiteral } from '../../../base/source-text.ts';
import { counted, enumerated } from '../../../base/units.ts';
import { isOutcome } from '../../../findings/outcomes.ts';
import { Identifiers } from '../../../readers/import/identifiers.ts';
import type { Application } from '../application/application.ts';
import type { Printing } from '../application/application-text.ts';
import { applicationText, importLines } from '../application/application-text.ts';
import { asDeployed, entryOf, stopsOf } from '../catalogue.ts';
import type { Cluster, Member } from '../cluster.ts';
import type { Judge } from '../judge.ts';
import type { PlaceKind } from '../places.ts';
import { capitals, nodeLine, nodesText, ruleProtocol, runLine, usedLines, zoneText } from '../system-text.ts';
import { evictionsOf, keepsPrimary } from './drains.ts';
import type { Manifests } from './manifests.ts';
import { Placement } from './placement.ts';
import type { Service } from './services.ts';

/** Generates a dsys file with one system for each application, and for each service whose quorum is known. Null if there is none. */
export function writeSystems(manifests: Manifests, from: string, judge: Judge, inferred?: Inferred): string | null {
  const { applications = [], clusters = [], cite = () => '', format = 'kubernetes' } = inferred ?? {};
  const covered = new Set(
    applications
      .flatMap(({ entries, edges }) => [...entries, ...edges.map(({ to }) => to)])
      .flatMap(({ clusters }) => clusters.map(({ name }) => name)),
  );
  const accepted = new Map(clusters.map((cluster) => [cluster.name, cluster.accepted]));
  const deployed = (cluster: Cluster): Cluster => asDeployed({ ...cluster, accepted: accepted.get(cluster.name) ?? cluster.accepted });
  const services = manifests.services
    .map((service) => ({ ...service, cluster: deployed(service.cluster) }))
    .filter(({ cluster }) => cluster.product !== null && !(cluster.isUnreplicated && covered.has(cluster.name)));
  if (services.length + applications.length === 0) return null;
  for (const { cluster } of services) covered.add(cluster.name);
  const omitted = [
    ...new Set(
      [
        ...manifests.services.map(({ cluster }) => cluster),
        ...[...new Set(applications.map(({ environment }) => environment))].flat().flatMap(({ clusters }) => clusters),
      ].map(({ name }) => name),
    ),
  ].filter((name) => !covered.has(name));
  const products = new Set(
    services.flatMap(({ cluster: { product } }) => (typeof product === 'string' ? [product, ...judge.rolesOf(product).uses] : [])),
  );
  const names = new Identifiers();
  const systems = services.map((service) => systemText(service, manifests, names, products, judge));
  const written = applications.map((application) => applicationText(application, judge, { cite, systems: names }));
  const contents = [
    ...(written.length > 0 ? [counted(written.length, 'application')] : []),
    ...(systems.length > 0 ? [counted(systems.length, 'replicated service')] : []),
  ];
  return [
    `// Made by \`dsys import ${format}\` from ${commentText(from)}: ${enumerated(contents)}.`,
    ...(systems.length > 0 ? ["// Manifests don't specify network delays: adapt `timing`, and set latencies with `channel`."] : []),
    ...(written.length > 0
      ? [
          '// The dependencies are inferred from settings, and one node of a workload is taken to be enough. Review both before you trust a pass.',
          "// An application only loses one node at a time here. The audit's findings about drains, machines, zones and volumes aren't carried over.",
        ]
      : []),
    ...(omitted.length > 0 ? [`// ${commentText(`Left out, because no entry point is known to need them: ${omitted.join(', ')}.`)}`] : []),
    ...services.flatMap(({ cluster: { name, doubts = [] } }) =>
      doubts.map((doubt) => `// ${commentText(`The model of ${name} may be wrong, because ${doubt.text}.`)}`),
    ),
    ...services.flatMap(({ cluster: { name, replicaSets = [] }, dropped }) => {
      const items = new Set([...dropped().map(({ text }) => text), ...replicaSets.slice(1).map((set) => set.name)]);
      return items.size > 0 ? `// ${commentText(`The model of ${name} leaves out ${enumerated([...items], items.size)}.`)}` : [];
    }),
    ...importLines([...products, ...written.flatMap((each) => each.products)]),
    '',
    [...written.map(({ text }) => text), ...systems].join('\n'),
  ].join('\n');
}

interface Inferred extends Pick<Printing, 'cite'> {
  readonly applications: readonly Application[];
  /** The audit's clusters, which also accept the stops that `dsys-prefers` allows. */
  readonly clusters?: readonly Cluster[];
  readonly format: string;
}

/** The comment appended to a fault model that the manifest doesn't guarantee. */
const mayShare = '  // if each has its own machine, which nothing guarantees';

function systemText(
  service: Service,
  { budgets, scheduler }: Manifests,
  names: Identifiers,
  products: ReadonlySet<string>,
  judge: Judge,
): string {
  const { cluster } = service;
  const { name, members, product } = cluster;
  const node = names.unique(name, 'member');
  const system = `${capitals(node)}${products.has(capitals(node)) ? 'Service' : ''}`;
  const named = (places: readonly (string | undefined)[], kind: PlaceKind): ReadonlyMap<string, string> =>
    new Map(places.includes(undefined) ? [] : [...new Set(places as string[])].map((place) => [place, names.unique(place, kind)]));
  const isPlaced = members.every(({ machine }) => machine !== undefined);
  const hasRacks = members.some(({ rack }) => rack !== undefined);
  const zoneOf = (index: number): string | undefined => members[index]?.rack ?? members[index]?.zone;
  const zones = named([...members.keys()].map(zoneOf), 'zone');
  // A machine with one member needs no zone of its own. A product that knows its racks would take machines for racks.
  const isShared = new Set(members.map(({ machine }) => machine)).size < members.length && !hasRacks;
  const machines = named(isShared ? members.map(({ machine }) => machine) : [], 'machine');
  const called = (place: string, name: string): string =>
    place === name || zoneText(name, place) !== name ? '' : `  // ${commentText(place)}`;
  const zoneLines = [...zones].flatMap(([zone, name]) => {
    const inside = [...machines].filter(([machine]) => members.some((member) => member.machine === machine && member.zone === zone));
    if (inside.length === 0) return [`  zone ${zoneText(name, zone)}${called(zone, name)}`];
    return [
      `  zone ${zoneText(name, zone)} {${called(zone, name)}`,
      ...inside.map(([machine, inner]) => `    zone ${zoneText(inner, machine)}${called(machine, inner)}`),
      '  }',
    ];
  });
  const places = members.flatMap(({ machine }, index) => machines.get(machine ?? '') ?? zones.get(zoneOf(index) ?? '') ?? []);
  const outage = (of: ReadonlyMap<string, string>): string => `outage 1 of [${[...of.values()].join(', ')}]`;
  const isApart = isPlaced ? machines.size > 0 || !hasRacks : new Placement(service, scheduler, judge).sharedMachine().length === 0;
  // The audit takes a ready pod to have rejoined, so one eviction never adds to the next, as it could with `recovers`.
  const drains = (keepsPrimary(service, budgets) ? [] : evictionsOf(service, budgets).loss).map(
    ({ count, among }) => `crash ${count} of ${nodesText(node, among, members.length)}`,
  );
  const isOwn = typeof product !== 'string';
  const protocol = isOwn ? `${system}Members` : product;
  const roles = judge.rolesOf(product);
  const calls = drains.length > 0 ? (entryOf(cluster)?.calls ?? []) : [];
  const client = calls.length > 0 ? names.unique(`${node}_client`, 'client') : '';
  const outside = cluster.externalRoles?.length ? names.unique(`${node}_outside`, 'outside') : '';
  return [
    ...(isOwn && product
      ? [...ruleProtocol(protocol, product, members, `fewer stop ${stopsOf(cluster).replaceAll('`', '')}`, cluster.isUnreplicated), '']
      : []),
    `system ${system} {`,
    ...(zones.size > 0 ? zoneLines : [...machines].map(([machine, name]) => `  zone ${zoneText(name, machine)}${called(machine, name)}`)),
    `  ${nodeLine(cluster, node, places, cluster.addresses)}`,
    ...(outside ? [`  node ${outside}  // stands for ${cluster.externalRoles?.join(' and ')}, and is assumed to stay up`] : []),
    ...(client ? [`  node ${client}`] : []),
    '  timing partially_synchronous(delay: 100ms, gst: 0s)',
    '',
    ...(members.length > 1
      ? [`  faults MachineLoss { ${machines.size > 0 ? outage(machines) : `crash 1 of ${node}`} }${isApart ? '' : mayShare}`]
      : []),
    ...(zones.size > 0 && areZonesKnown(members)
      ? [`  faults ZoneLoss { ${outage(zones)} }`]
      : ["  // The loss of a zone isn't checked, because the input doesn't say in which zone each pod runs."]),
    ...(drains.length > 0 ? [`  faults Drain { ${drains.join('  ')} }`] : []),
    '',
    ...[runLine(protocol, isOwn ? { members } : cluster, roles, node, outside), ...usedLines(cluster, roles, node, outside)].map(
      (line) => `  ${line}`,
    ),
    // With a spare member, a stop comes from a mistake that the audit doesn't let anyone accept.
    ...[...(cluster.accepted ?? [])]
      .filter(([outcome]) => isOutcome(outcome) && (outcome !== 'stops' || judge.tolerance(cluster) < 1))
      .map(([outcome, reason]) => `  accept ${outcome} of ${protocol} because ${stringLiteral(reason)}`),
    ...(client
      ? [
          '',
          `  workload requests on ${client} {`,
          ...calls.map((call) => `    call ${call} to any(${node}) with (rate: 1/s, timeout: 5s)`),
          '  }',
        ]
      : []),
    ...(isOwn || drains.length === 0
      ? []
      : [
          '',
          '  scenario Restart under Drain (duration: 60s, seeds: 10) {',
          `    at 20s crash(${node}[${evictionsOf(service, budgets).loss[0]?.among[0]}], for: 20s)`,
          '  }',
        ]),
    '}',
    '',
  ].join('\n');
}

/** A rack is only a name that a product is told. It stands for a zone if each zone holds exactly one rack. */
function areZonesKnown(members: readonly Member[]): boolean {
  if (members.some(({ zone }) => zone === undefined)) return false;
  const count = (keyOf: (member: Member) => string | undefined): number => new Set(members.map(keyOf)).size;
  const pairs = count(({ rack, zone }) => JSON.stringify([rack, zone]));
  return pairs === count(({ zone }) => zone) && pairs === count(({ rack, zone }) => rack ?? zone);
}
