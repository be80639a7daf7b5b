import { counted, enumerated, listed } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import { copiesOf, stopsOf, votersOf, withRacks } from './catalogue.ts';
import type { Cluster, Member } from './cluster.ts';
import { anyOf, exactly, indicesOf, type Judge, type Verdict } from './judge.ts';
import { consequence, electable, isCertain, neededText, numbersOf, stoppedText } from './words.ts';

/* Checks a cluster where its members run now: what the loss of each machine and zone does, given the members that are already down. */

export type PlaceKind = 'machine' | 'zone';

export interface PlacesChecked {
  readonly findings: readonly Finding[];
  /** Whether it survives the loss of any one. Null if the place of some member is unknown. */
  readonly machine: boolean | null;
  readonly zone: boolean | null;
  /** Whether so many members are down that it has stopped. */
  readonly isStopped: boolean;
}

interface FatalPlace {
  readonly place: string;
  readonly lost: readonly Member[];
  readonly verdict: Verdict;
}

export function checkPlaces(cluster: Cluster, judge: Judge): PlacesChecked {
  const degraded = degradedFinding(cluster, judge);
  if (degraded) return { findings: [degraded], machine: false, zone: false, isStopped: judge.lose(cluster, [], 'now').stops };
  if (cluster.members.length < 2) return { findings: [], machine: false, zone: false, isStopped: false };
  const [machines, zones] = [fatalPlaces(cluster, 'machine', judge), fatalPlaces(cluster, 'zone', judge)];
  const survives = (kind: PlaceKind, fatal: readonly FatalPlace[]): boolean | null =>
    fatal.length > 0 ? false : cluster.members.every((member) => member.isDown || member[kind] !== undefined) ? true : null;
  // A fatal machine makes its zone fatal too, so only the machine is reported.
  const findings =
    machines.length > 0
      ? machines.map((fatal) => placeFinding(cluster, 'machine', fatal, isCertain(cluster, fatal.verdict), judge))
      : zoneFindings(cluster, zones, judge);
  return { findings, machine: survives('machine', machines), zone: survives('zone', zones) && machines.length === 0, isStopped: false };
}

export function fatalPlaces(cluster: Cluster, kind: PlaceKind, judge: Judge): readonly FatalPlace[] {
  const { members } = cluster;
  const up = indicesOf(cluster).filter((index) => !members[index]?.isDown);
  return [...Map.groupBy(up, (index) => members[index]?.[kind])].flatMap(([place, indices]) => {
    if (place === undefined || (cluster.product === null && indices.length < up.length)) return [];
    const verdict = judge.lose(cluster, exactly(indices), 'now');
    return verdict.stops ? [{ place, lost: indices.map((index) => members[index] as Member), verdict }] : [];
  });
}

/** A product with fewer copies than members may put all copies into one zone, unless it knows the zones. */
function zoneFindings(cluster: Cluster, zones: readonly FatalPlace[], judge: Judge): readonly Finding[] {
  const [first] = zones;
  if (!first) return [];
  const isOpen = !isCertain(cluster, first.verdict) && copiesOf(cluster, first.verdict.affected[0]) < votersOf(cluster);
  if (!isOpen) return zones.map((fatal) => placeFinding(cluster, 'zone', fatal, isCertain(cluster, fatal.verdict), judge));
  const aware = withRacks(
    cluster,
    cluster.members.map(({ zone }) => zone),
  );
  const evenThen = fatalPlaces(aware, 'zone', judge);
  if (evenThen.length > 0) return evenThen.map((fatal) => placeFinding(aware, 'zone', fatal, true, judge));
  const numbers = numbersOf(cluster, first.verdict, judge);
  return [
    {
      code: 'DS6001',
      severity: 'warning',
      span: cluster.at,
      trigger: 'zone',
      message: `Losing one zone can stop ${stopsOf(cluster)}: nothing says that it keeps its ${numbers.copies} copies in different zones, and ${neededText(cluster, first.verdict, judge)}.`,
      ...consequence(cluster, first.verdict),
      help: cluster.help?.racks ?? "Configure each member's zone, so that the copies are spread across zones.",
      numbers: { members: cluster.members.length, ...numbers },
    },
  ];
}

function placeFinding(cluster: Cluster, kind: PlaceKind, { place, lost, verdict }: FatalPlace, isSure: boolean, judge: Judge): Finding {
  const { members, help } = cluster;
  const up = members.filter(({ isDown }) => !isDown);
  const where = lost.map(({ name, machine }) => `\`${name}\`${kind === 'zone' && machine && machine !== name ? ` on \`${machine}\`` : ''}`);
  const share = lost.length < up.length ? `${lost.length} of the ${up.length}` : up.length === 2 ? 'both' : `all ${up.length}`;
  const held = up.length === 1 ? 'the only member that is up' : `${share} members${up.length < members.length ? ' that are up' : ''}`;
  const hasNoPrimary = electable(cluster)?.every((member) => member.isDown || lost.includes(member));
  const needed = hasNoPrimary
    ? 'no remaining member has a priority above 0, so none can become primary'
    : neededText(cluster, verdict, judge);
  // No placement helps a cluster that can't spare any member.
  const advice =
    cluster.product !== null && lost.length === 1 && copiesOf(cluster) < 3 && judge.tolerance(cluster) < 1
      ? (help?.size ?? `Keep 3 copies, on different ${kind}s.`)
      : help?.[kind];
  const unplaced = up.filter((member) => member[kind] === undefined).map(({ name, machine = name }) => machine);
  return {
    code: 'DS6001',
    severity: isSure && cluster.product !== null ? 'error' : 'warning',
    span: (lost[0] as Member).at,
    trigger: kind,
    place,
    message: `Losing ${kind} \`${place}\` ${isSure ? 'stops' : 'can stop'} ${stoppedText(cluster, verdict)}: it hosts ${held} (${where.length > 5 ? enumerated(where) : where.join(', ')}), ${needed === verdict.reason ? 'so' : 'and'} ${needed}.`,
    ...consequence(cluster, verdict),
    help: hasNoPrimary
      ? `Give a priority above 0 to a voting member ${kind === 'zone' ? 'in' : 'on'} another ${kind}.`
      : (advice ?? `Spread the members over more ${kind}s.`),
    notes: unplaced.length > 0 ? [`The ${kind} of ${listed(unplaced)} isn't known.`] : [],
    labels: [{ span: cluster.at, message: 'the service' }],
    numbers: { members: members.length, lost: lost.length, needs: numbersOf(cluster, verdict, judge).needs },
  };
}

/** Reports that so many members are down, or so many copies stale, that the cluster can't tolerate another failure. */
function degradedFinding(cluster: Cluster, judge: Judge): Finding | null {
  const { name, members, replicaSets = [], help } = cluster;
  const down = members.filter(({ isDown }) => isDown);
  const stale = replicaSets.filter((set) => set.stale?.length);
  if (down.length + stale.length === 0 || judge.tolerance(cluster) < 0) return null;
  const now = judge.lose(cluster, [], 'now');
  const verdict = now.stops || cluster.product === null ? now : judge.lose(cluster, anyOf(1, cluster), 'now');
  if (!verdict.stops) return null;
  const set = verdict.affected.find((each) => each.leaderless) ?? verdict.affected.find((each) => each.stale?.length);
  const current = (set?.members ?? []).flatMap((index) => (set?.stale?.includes(index) ? [] : (members[index]?.name ?? [])));
  const leaderless = set?.leaderless && `${set.leaderless} of ${set.name} has no leader`;
  const state =
    down.length > 0
      ? `${leaderless ? `${leaderless}, ` : ''}${members.length - down.length} of its ${counted(members.length, 'member')} ${members.length - down.length === 1 ? 'is' : 'are'} up (not ${listed(down.map((member) => member.name))})`
      : set?.members
        ? (leaderless ?? `a partition of ${set.name} is in sync only on ${listed(current)}`)
        : 'some copies are out of sync';
  const { needs } = numbersOf(cluster, verdict, judge);
  const needed =
    down.length === 0 && set?.members
      ? `it needs ${needs} in-sync ${needs === 1 ? 'copy' : 'copies'}`
      : neededText(cluster, verdict, judge);
  const affected = [...new Set(verdict.affected.filter((set) => set.members).map((set) => set.name))];
  return {
    code: 'DS6001',
    severity: isCertain(cluster, verdict) && cluster.product !== null ? 'error' : 'warning',
    span: down[0]?.at ?? set?.at ?? verdict.affected[0]?.at ?? cluster.at,
    ...(!now.stops && { trigger: 'next failure' }),
    message: `${now.stops ? `Too few members of \`${name}\` are up` : `\`${name}\` can't lose any other machine now`}: ${state}${cluster.product === null ? '' : `, and ${needed}`}.`,
    ...consequence(cluster, verdict),
    help: help?.down ?? 'Bring the missing members back before you restart or remove another one.',
    notes: affected.length > 0 ? [`This affects ${enumerated(affected)}.`] : [],
    labels: [{ span: cluster.at, message: 'the service' }],
    numbers: { members: members.length, down: down.length, needs },
  };
}
