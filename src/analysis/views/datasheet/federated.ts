import { counted, listed } from '../../../base/units.ts';
import { ifDecided, OutOfWork, orOutOfWork, type Work } from '../../../base/work.ts';
import { nodeNames, zoneNames } from '../../../language/model/text/node-names.ts';
import { isQuorum } from '../../../language/model/value-operations.ts';
import { compiledFederation, type Federated } from '../../../theory/federated/answers.ts';
import { smallestBlocking } from '../../../theory/federated/blocking-sets.ts';
import type { Federation } from '../../../theory/federated/federation.ts';
import { worstIntact } from '../../../theory/federated/intact.ts';
import { cores, listMinimalQuorums } from '../../../theory/federated/minimal-quorums.ts';
import { hasQuorum } from '../../../theory/federated/split.ts';
import { type Smallest, smallestSplitting, smallestSplittingNodes } from '../../../theory/federated/splitting-sets.ts';
import { symmetricTier, topTier } from '../../../theory/federated/top-tier.ts';
import { leastOverlap, uniqueNodeLists } from '../../../theory/federated/unique-node-lists.ts';
import { type FailureUnits, groupedUnits, singleUnits } from '../../../theory/federated/units.ts';
import { orbitsOf } from '../../../theory/strategy/orbits.ts';
import { quorumExample } from '../../wording/words.ts';
import type { CardRow, CardSection, CardSubject } from './section.ts';
import { attemptRow, undecidedRow } from './section.ts';

/** The maximum number of minimal quorums to enumerate, and thereby count exactly. */
const maxQuorums = 2000;

/** The section on federated quorum systems: quorum intersection, splitting and blocking sets, and the top tier. Null if there are none. */
export function federated(subject: CardSubject): CardSection | null {
  const systems = federatedSystems(subject);
  if (systems.length === 0) return null;
  return {
    id: 'federated',
    title: 'Federated quorums',
    rows: systems.flatMap(({ name, quorum }) => rowsOf(subject, systems.length > 1 ? `\`${name}\`: ` : '', quorum)),
    assumptions: [
      'Slices are used as written: a node counts itself only if it is listed. A node without slices counts as crashed.',
      'Byzantine nodes are deleted from all slices, so they satisfy every node that lists them. Failed nodes satisfy none.',
      'A zone or node group fails, or is Byzantine, with all its nodes. Trust between nodes stays the same.',
    ],
    sources: ['Mazières 2015', 'Lachowski 2019', 'Florian, Henningsen, Ndolo & Scheuermann 2022', 'Chase & MacBrough 2018'],
  };
}

/** The arguments and declared quorums that consist of slices. A system that appears under several names is listed once. */
function federatedSystems({ deployment }: CardSubject): { readonly name: string; readonly quorum: Federated }[] {
  const all = [
    ...deployment.arguments.map(({ name, value }) => ({ name, quorum: value })),
    ...deployment.quorums.map(({ name, system }) => ({ name, quorum: system })),
  ];
  const seen = new Set<unknown>();
  return all.flatMap(({ name, quorum }) => {
    if (quorum === null || !isQuorum(quorum) || quorum.kind !== 'slices' || seen.has(quorum)) return [];
    seen.add(quorum);
    return { name, quorum };
  });
}

function rowsOf(subject: CardSubject, prefix: string, quorum: Federated): CardRow[] {
  const { facts, system } = subject;
  const federation = orOutOfWork(() => compiledFederation(quorum, system.nodes.length));
  if (federation instanceof OutOfWork) return [undecidedRow(`${prefix}slices`, federation)];
  const rows: CardRow[] = [];
  const row = (label: string, make: () => CardRow | null): void => {
    for (const made of attemptRow(label, make)) rows.push({ ...made, label: `${prefix}${made.label}` });
  };
  const splittingRow = ({ by, units, nameOf }: Grouping): void => {
    const label = `smallest splitting set${by}`;
    const find = () => (by === '' ? smallestSplittingNodes(federation, facts.work()) : smallestSplitting(federation, units, facts.work(4)));
    row(label, () => setRow(label, splittingUnits(find()), nameOf));
  };
  if (ifDecided(() => hasQuorum(federation, facts.work())) === false) {
    rows.push({ label: `${prefix}quorums`, value: 'no quorum can ever form', data: { quorums: 0 } });
    // Byzantine nodes can form quorums even if honest nodes can't.
    if (ifDecided(() => facts.intersect(quorum, quorum).verdict) !== 'no-quorum') {
      row('quorum intersection', () => intersectionRow(subject, quorum));
      groupings(subject).forEach(splittingRow);
    }
    return rows;
  }
  row('quorum intersection', () => intersectionRow(subject, quorum));
  row('minimal quorums', () => minimalQuorumsRow(subject, federation));
  row('top tier', () => topTierRow(subject, federation));
  for (const grouping of groupings(subject)) {
    splittingRow(grouping);
    const label = `smallest blocking set${grouping.by}`;
    row(label, () => setRow(label, smallestBlocking(federation, grouping.units, facts.work(4)), grouping.nameOf));
  }
  row('intact nodes', () => intactRow(subject, federation));
  row('unique node lists', () => overlapRow(subject, federation));
  return rows;
}

function intersectionRow({ facts, system, model }: CardSubject, quorum: Federated): CardRow {
  const label = 'quorum intersection';
  const answer = facts.intersect(quorum, quorum);
  if (answer.verdict !== 'fails') {
    const despite = model === null ? 'with no faults' : 'with any allowed Byzantine nodes';
    return { label, value: `holds ${despite}`, data: { holds: true } };
  }
  const { first, second, faulty } = answer.split;
  const why =
    faulty.length === 0
      ? 'even with no Byzantine nodes'
      : `if ${listed(nodeNames(system, faulty))} ${faulty.length === 1 ? 'is' : 'are'} Byzantine`;
  return {
    label,
    value: `fails ${why}`,
    notes: [quorumExample(system, first, second)],
    data: { holds: false, quorums: [nodeNames(system, first), nodeNames(system, second)], liars: nodeNames(system, faulty) },
  };
}

function minimalQuorumsRow({ facts, system }: CardSubject, federation: Federation): CardRow {
  const { count, complete, smallest, example } = manyAlike(federation, facts.work()) ?? listedQuorums(federation, facts.work(4));
  const size = smallest === null ? '' : `; ${complete ? 'the smallest' : 'one'} has ${counted(smallest, 'node')}`;
  return {
    label: 'minimal quorums',
    value: `${complete ? '' : 'more than '}${count}${size}`,
    notes: example === undefined ? [] : [`For example ${listed(nodeNames(system, example), 12)}.`],
    data: { count, complete, smallest },
  };
}

interface MinimalQuorums {
  readonly count: number;
  readonly complete: boolean;
  readonly smallest: number | null;
  readonly example: readonly number[] | undefined;
}

function listedQuorums(federation: Federation, work: Work): MinimalQuorums {
  const { sets, complete } = listMinimalQuorums(federation, work, maxQuorums);
  const smallest = sets.length === 0 ? null : Math.min(...sets.map((set) => set.length));
  return { count: sets.length, complete, smallest, example: sets[0] };
}

/** Counts the minimal quorums of a symmetric top tier if there are too many to enumerate. Otherwise returns null. */
function manyAlike(federation: Federation, work: Work): MinimalQuorums | null {
  const tier = symmetricTier(federation, work);
  if (tier === null) return null;
  const orbits = orbitsOf([tier.needs], federation.nodeCount, () => '', 0, work).quorums[0] ?? [];
  const count = orbits.reduce((sum, { ways }) => sum + ways, 0);
  const [first] = [...orbits].sort((a, b) => a.example.length - b.example.length);
  if (count <= maxQuorums || first === undefined) return null;
  return { count, complete: true, smallest: first.example.length, example: first.example };
}

function topTierRow({ facts, system }: CardSubject, federation: Federation): CardRow {
  const work = facts.work(4);
  const symmetric = symmetricTier(federation, work);
  const tier = topTier(federation, work);
  const kind =
    symmetric === null
      ? ''
      : `, symmetric: each needs ${symmetric.threshold} of ${counted(symmetric.parts, symmetric.parts === tier.nodes.length ? 'node' : 'part')}`;
  const parts = cores(federation, work).length;
  return {
    label: 'top tier',
    value: `${tier.exact ? '' : 'at least '}${counted(tier.nodes.length, 'node')}${kind}`,
    notes: [
      `${listed(nodeNames(system, tier.nodes), 24)}.`,
      ...(parts > 1 ? [`They form ${parts} groups that don't trust each other, so their quorums don't overlap.`] : []),
    ],
    data: { nodes: nodeNames(system, tier.nodes), exact: tier.exact, symmetric: symmetric !== null, groups: parts },
  };
}

interface Grouping {
  /** "", " by zone", " by node group". */
  readonly by: string;
  readonly units: FailureUnits;
  readonly nameOf: (unit: number) => string;
}

/** Groups failures by node, and also by zone and by node group if those give different units. */
function groupings({ system }: CardSubject): Grouping[] {
  const { nodes, groups } = system;
  const single = singleUnits(nodes.length);
  const groupingsOf = (by: string, labels: readonly (number | null)[], named: (label: number) => string): Grouping[] => {
    const units = groupedUnits(labels);
    if (units.members.length === nodes.length || units.members.length < 2) return [];
    const nameOf = (unit: number): string => {
      const [first] = units.members[unit] as readonly number[];
      const label = labels[first as number];
      return label === null || label === undefined ? (nodeNames(system, [first as number])[0] as string) : named(label);
    };
    return [{ by, units, nameOf }];
  };
  const zoneNamed = (zone: number): string => zoneNames(system, [zone])[0] as string;
  const byZone = groupingsOf(
    ' by zone',
    nodes.map(({ zone }) => (zone < 0 ? null : zone)),
    zoneNamed,
  );
  const byGroup = groupingsOf(
    ' by node group',
    nodes.map(({ group }) => group),
    (group) => groups[group]?.name ?? String(group),
  );
  const isSame = byZone[0] !== undefined && JSON.stringify(byZone[0].units.members) === JSON.stringify(byGroup[0]?.units.members);
  return [{ by: '', units: single, nameOf: (unit) => nodeNames(system, [unit])[0] as string }, ...byZone, ...(isSame ? [] : byGroup)];
}

function splittingUnits(smallest: ReturnType<typeof smallestSplitting>): Smallest<readonly number[]> {
  if (smallest.kind === 'exact') return { ...smallest, found: smallest.found?.units ?? null };
  return { ...smallest, known: smallest.known?.units ?? null };
}

function setRow(label: string, smallest: Smallest<readonly number[]>, nameOf: (unit: number) => string): CardRow {
  const named = (units: readonly number[]): string[] => units.map(nameOf);
  if (smallest.kind === 'bounded') {
    const known = smallest.known === null ? '' : `, at most ${smallest.known.length}`;
    return {
      label,
      value: smallest.none < 0 ? `undecided${known}` : `more than ${smallest.none}${known}`,
      notes: smallest.known === null ? [] : [`For example ${listed(named(smallest.known), 12)}.`],
      data: { exact: false, moreThan: smallest.none, known: smallest.known === null ? null : named(smallest.known) },
    };
  }
  if (smallest.found === null) return { label, value: 'none exists', data: { exact: true, size: null } };
  return {
    label,
    value: smallest.size === 0 ? '0: it happens without any faults' : String(smallest.size),
    notes: smallest.size === 0 ? [] : [`For example ${listed(named(smallest.found), 12)}.`],
    data: { exact: true, size: smallest.size, units: named(smallest.found) },
  };
}

/** The nodes that stay intact under the worst admissible set of Byzantine nodes. */
function intactRow({ facts, system, model }: CardSubject, federation: Federation): CardRow | null {
  if (model === null) return null;
  const work = facts.work(4);
  const cases = Array.from(facts.family.cases(['byzantine'], work), (each) =>
    worstIntact(federation, each.newSelection(['byzantine']), work),
  );
  const { nodes, befouled, illBehaved } = cases.reduce((worst, each) => (each.nodes.length < worst.nodes.length ? each : worst));
  const exact = cases.every((each) => each.exact);
  if (illBehaved.length === 0) return null;
  const names = { despite: nodeNames(system, illBehaved), intact: nodeNames(system, nodes), befouled: nodeNames(system, befouled) };
  return {
    label: 'intact nodes',
    value: `at worst ${nodes.length} of ${federation.nodes.length}${exact ? '' : ' (not all sets tried)'}, if ${listed(names.despite)} ${names.despite.length === 1 ? 'is' : 'are'} Byzantine`,
    notes: befouled.length === 0 ? [] : [`No longer intact, although they work correctly: ${listed(names.befouled, 12)}.`],
    data: { ...names, exact },
  };
}

function overlapRow({ facts, system }: CardSubject, federation: Federation): CardRow | null {
  const found = uniqueNodeLists(federation);
  if ('other' in found) return null;
  const pair = leastOverlap(found.lists, (nodes) => facts.family.maximum(['byzantine'], nodes, facts.work()).value);
  const label = 'unique node lists';
  const value = counted(found.lists.length, 'list');
  if (pair === null)
    return {
      label,
      value: `${value} that overlap enough: XRP's consensus can't fork`,
      data: { lists: found.lists.length, enough: true },
    };
  const { first, second, shared, needed } = pair;
  const users = nodeNames(system, [first.node, second.node]);
  return {
    label,
    value: `${value}; the lists of ${listed(users)} share ${counted(shared.length, 'validator')}, and XRP's consensus needs ${needed}`,
    data: { lists: found.lists.length, enough: false, nodes: users, shared: shared.length, needed },
  };
}
