import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import { commentText } from '../../../base/source-text.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { PRODUCTS_PATH } from '../../../language/frontend/library.ts';
import { Identifiers } from '../../../readers/import/identifiers.ts';
import { asDeployed } from '../catalogue.ts';
import type { Cluster } from '../cluster.ts';
import type { Judge } from '../judge.ts';
import { capitals, nodeLine, runLine, zoneText } from '../system-text.ts';
import type { Application } from './application.ts';
import type { Edge, Part } from './topology.ts';
import { acceptanceOf } from './topology.ts';

/* The `.dsys` text of an application. `dsys audit` asks the engine about this text, and `dsys import` prints it. */

export interface ApplicationText {
  readonly products: readonly string[];
  /** One system, whose first service is the whole application. */
  readonly text: string;
  /** The indices of each part's nodes in the system. */
  readonly nodes: ReadonlyMap<Part, readonly number[]>;
}

export interface Printing {
  /** The file and line, for a comment. */
  cite(span: Span): string;
  /** The names of the file's systems. */
  readonly systems: Identifiers;
}

/** Without `printing`, the text has no names from the input, so that applications of the same shape share their answer. */
export function applicationText(application: Application, judge: Judge, printing?: Printing): ApplicationText {
  const { name, unit, needed, edges } = application;
  const names = new Identifiers();
  const parts = [...new Set([...needed.keys(), ...edges.map(({ to }) => to)])];
  const written = new Map(
    parts.map((part) => [
      part,
      part.clusters.map((cluster) =>
        clusterText(
          asDeployed(cluster),
          names.unique(printing ? cluster.name : '', 'workload'),
          needed.has(part),
          names,
          judge,
          printing !== undefined,
        ),
      ),
    ]),
  );
  const all = [...written.values()].flat();
  const products = [...new Set(all.flatMap((each) => each.products))];
  const itemsOf = (part: Part): string =>
    written
      .get(part)
      ?.map(({ item }) => item)
      .join(', ') ?? '';
  let next = 0;
  const nodes = new Map(parts.map((part) => [part, part.clusters.flatMap(({ members }) => members.map(() => next++))]));
  const runs = all.flatMap((each) => each.runs);
  const system = capitals(printing?.systems.unique(`${name.slice(0, 20)} application`, 'application') ?? 'audited');
  // An `accept` line would cover a whole service, and hide its other single points of failure.
  const accepted = printing ? parts.filter((part) => needed.has(part) && acceptanceOf(part)) : [];
  const failing = parts.flatMap((part) => (accepted.includes(part) ? [] : (written.get(part) ?? [])));
  const crash =
    failing.length === 0
      ? '0 of nodes'
      : `1 of ${runs.length + accepted.length > 0 ? failing.map(({ group }) => group).join(' | ') : 'nodes'}`;
  const lines = [
    ...all.flatMap((each) => each.nodes),
    ...(runs.length > 0 ? ['timing partially_synchronous(delay: 100ms, gst: 0s)', '', ...runs] : []),
    '',
    ...accepted.map((part) => `// ${commentText(`Without ${part.name}, whose loss is accepted: ${acceptanceOf(part)}`)}`),
    `faults ${capitals(unit)}Loss { crash ${crash} }`,
    ...serviceLines(application, itemsOf, [...products, `${capitals(unit)}Loss`], printing),
  ];
  return { products, nodes, text: [`system ${system} {`, ...lines.map((line) => line && `  ${line}`), '}', ''].join('\n') };
}

export function importLines(products: Iterable<string>): readonly string[] {
  return [...new Set(products)].map((name) => `import ${name} from "${PRODUCTS_PATH}"`);
}

interface ClusterText {
  readonly group: string;
  readonly nodes: readonly string[];
  readonly runs: readonly string[];
  readonly products: readonly string[];
  /** How a `needs` line names it. */
  readonly item: string;
}

function clusterText(
  cluster: Cluster,
  group: string,
  isNeeded: boolean,
  names: Identifiers,
  judge: Judge,
  hasSource: boolean,
): ClusterText {
  const { product, members, externalRoles = [], isUnreplicated } = cluster;
  const addresses = hasSource ? cluster.addresses : [];
  if (
    typeof product !== 'string' ||
    !isNeeded ||
    members.length === 1 ||
    judge.tolerance(cluster) < 0 ||
    judge.gapsOf(cluster).length > 0
  ) {
    const least = members.length === 1 ? 1 : members.length - Math.max(0, judge.tolerance(cluster));
    const note = isUnreplicated ? '  // a database without replication: more nodes would not be copies' : '';
    const item = members.length === 1 ? group : `atleast(${least === members.length ? `${group}.size` : least}, ${group})`;
    return {
      group,
      nodes: [`${nodeLine({ members: members.map(({ name, at }) => ({ name, at })) }, group, [], addresses)}${note}`],
      runs: [],
      products: [],
      item,
    };
  }
  const roles = judge.rolesOf(product);
  const zones = new Map<string | undefined, string>();
  const places = members.some(({ rack }) => rack !== undefined)
    ? members.map(({ rack }) => getOrInsert(zones, rack, () => names.unique(`${group} ${rack}`, 'rack')))
    : [];
  const [item, outside] = [names.unique(`${group} cluster`, 'cluster'), names.unique(`${group} outside`, 'outside')];
  return {
    group,
    item,
    nodes: [
      ...[...zones].map(([rack, zone]) => `zone ${hasSource && rack ? zoneText(zone, rack) : zone}`),
      nodeLine(cluster, group, places, addresses),
    ],
    runs: [
      ...(externalRoles.length > 0 ? [`node ${outside}  // stands for ${externalRoles.join(' and ')}, and is assumed to stay up`] : []),
      runLine(product, cluster, roles, group, outside, item),
      ...roles.uses.map(
        (used) => `run ${used} as ${names.unique(`${group} ${used}`, 'used')} on ${externalRoles.length > 0 ? outside : group}`,
      ),
    ],
    products: [product, ...roles.uses],
  };
}

/** A service for the entry points, and for each other caller. Parts that call each other share one, because calls imply no start order. */
function serviceLines(
  { name, entries, needed, edges }: Application,
  itemsOf: (part: Part) => string,
  taken: readonly string[],
  printing?: Printing,
): readonly string[] {
  const parts = [...needed.keys()];
  const indices = new Map(parts.map((part, index) => [part, index]));
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  // The entry points come first. A ring through them puts them into one service.
  const targetsOf = (index: number): number[] => [
    ...(index < entries.length ? [(index + 1) % entries.length] : []),
    ...(outgoing.get(parts[index] as Part) ?? []).flatMap(({ to }) => indices.get(to) ?? []),
  ];
  const groups = [...strongComponents(parts.keys(), targetsOf)]
    .map((group) => group.toSorted((a, b) => a - b))
    .sort(([a = 0], [b = 0]) => a - b)
    .map((group) => group.map((index) => parts[index] as Part))
    .filter((group, index) => index === 0 || group.some((part) => outgoing.has(part)));
  const used = new Set(taken);
  const services = new Map<Part, string>();
  for (const [index, group] of groups.entries()) {
    const title = index === 0 ? name : (group[0] as Part).name;
    let service = printing ? capitals(new Identifiers().unique(title, 'service')) : `Service${index}`;
    while (used.has(service)) service += 'Service';
    used.add(service);
    for (const part of group) services.set(part, service);
  }
  const reason = (edge: Edge | null | undefined): string =>
    edge && printing ? `  // ${commentText(`${edge.key}, ${printing.cite(edge.at)}`)}` : '';
  const targetOf = ({ to }: Edge): string => services.get(to) ?? itemsOf(to);
  return groups.flatMap((group) => {
    const calls = group
      .flatMap((part) => outgoing.get(part) ?? [])
      .filter(({ to }) => !group.includes(to))
      .sort((a, b) => Number(a.isOptional) - Number(b.isOptional));
    const shared = group.filter((part) => part.exposure === 'shared' && entries.includes(part));
    return [
      '',
      `service ${services.get(group[0] as Part)} {`,
      ...(shared.length > 0 ? [`  needs atleast(1, [${shared.map(itemsOf).join(', ')}])`] : []),
      ...group
        .filter((part) => !shared.includes(part))
        .map((part) => `  needs ${itemsOf(part)}${group.length > 1 ? reason(needed.get(part)) : ''}`),
      ...uniqueBy(calls, targetOf).map((edge) => `  ${edge.isOptional ? 'prefers' : 'needs'} ${targetOf(edge)}${reason(edge)}`),
      '}',
    ];
  });
}
