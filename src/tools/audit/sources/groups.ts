import { counted } from '../../../base/units.ts';
import { expand } from '../../../language/model/expand/expand.ts';
import type { NodeGroup, System } from '../../../language/model/system.ts';
import type { GroupCode, SystemCode } from '../../../language/model/system-code.ts';
import type { Instances, SourceFacts } from '../facts.ts';
import { filled, innermostZones, type Room, roomFor } from './placement.ts';
import { groupsOf } from './reliance.ts';
import { settingsFor } from './settings.ts';
import { type Difference, type Substitution, withGroupSize } from './substitution.ts';

type Running = SourceFacts & { readonly instances: Instances };

/** Gives a node group the number, the placement and the settings of its sources, all of which have been found. */
export function groupSubstitution(code: SystemCode, system: System, group: NodeGroup, found: Substitution): Substitution {
  const running = found.facts.filter((facts): facts is Running => facts.instances !== undefined);
  const doubts = found.facts.flatMap((facts) => facts.doubts);
  if (running.length < found.facts.length) return { ...found, doubts };
  const written = code.groups.find(({ name }) => name === group.name) as GroupCode;
  const modeled = modeledZones(system, group, written);
  const answers = modeled.length === 0 ? [] : running.map(({ instances }) => roomFor(system, instances, modeled));
  const unplaced = answers.filter((answer) => typeof answer === 'string');
  const rooms = unplaced.length > 0 ? [] : answers.filter((answer) => typeof answer !== 'string');
  const wanted = sum(running.map(({ instances }) => instances.count));
  const count = rooms.length > 0 ? sum(rooms.map((room) => room.count)) : wanted;
  const misfit = misfitOf(code, system, group, written, count);
  const settings = system.deployments
    .filter(({ members }) => groupsOf(system, members).includes(found.part))
    .map((deployment) => settingsFor(code, system, deployment, running));
  const placed = (order: readonly number[]): readonly number[] => rooms.flatMap((room) => filled(room, order));
  const [{ address, instances }] = running as [Running];
  const size = { address, modelAt: group.sizeSpan ?? group.nameSpan };
  const countedBy = running.length === 1 ? instances.countedBy : 'other';
  const signs = running.some((each) => each.instances.signs);
  const counts: Difference[] =
    wanted === group.size
      ? []
      : [{ kind: 'count', deployed: wanted, modeled: group.size, countedBy, signs, at: instances.countAt, ...size }];
  const waiting: Difference[] =
    count < wanted ? [{ kind: 'unscheduled', deployed: count, wanted, at: instances.placement.at, ...size }] : [];
  const places = placementDifferences(system, group, modeled, rooms, running[0] as Running);
  return {
    ...found,
    differences: [
      ...settings.flatMap((each) => each.differences),
      ...waiting,
      ...(wanted < group.size ? [...counts, ...places] : [...places, ...counts]),
    ],
    doubts: [...doubts, ...unplaced, ...(misfit ? [misfit] : []), ...settings.flatMap((each) => each.doubts)],
    freeZones: rooms.flatMap(({ isFixed, zones }) => (isFixed ? [] : zones)),
    assumedZones: rooms.flatMap(({ isAssumed, zones }) => (isAssumed ? zones : [])),
    unreadSettings: settings.flatMap((each) => each.unreadSettings),
    placed,
    apply(given, order) {
      const configured = settings.reduce((each, { apply }) => apply(each), given);
      if (misfit) return configured;
      const sized = withGroupSize(configured, group.name, count);
      if (rooms.length === 0 || !written.placement) return sized;
      const placement = { spread: false, zones: namesOf(system, placed(order)), span: written.placement.span };
      return { ...sized, groups: sized.groups.map((each) => (each.name === group.name ? { ...each, placement } : each)) };
    },
  };
}

function modeledZones(system: System, group: NodeGroup, { placement }: GroupCode): readonly number[] {
  const named = system.zones.filter(({ name }) => placement?.zones.includes(name)).map(({ index }) => index);
  return [...new Set([...named, ...group.placement].flatMap((zone) => innermostZones(system, zone)))];
}

/** Why the model can't take another number of nodes. */
function misfitOf(code: SystemCode, system: System, group: NodeGroup, written: GroupCode, count: number): string | undefined {
  if (count === group.size) return undefined;
  const has = `it has ${counted(count, 'instance')}`;
  if (written.map) return `${has}, but the model takes its nodes from \`${written.map.path}\``;
  if (!written.size) return `${has}, but the model declares a single node; write \`${group.name}[${count}]\``;
  const resized = expand(withGroupSize(code, group.name, count)).system;
  const usesAll = (each: System): string => {
    const { first = 0, size = 0 } = each.groups[group.index] ?? {};
    const members = new Set(each.deployments.flatMap((deployment) => deployment.members));
    return `${Array.from({ length: size }, (_, at) => members.has(first + at)).every(Boolean)}`;
  };
  if (resized && usesAll(resized) === usesAll(system)) return undefined;
  return `${has}, but the model's lines only fit ${counted(group.size, 'node')}`;
}

/** The model's placement is only one of those that the rules allow, so it differs if it is impossible, or better than the worst. */
function placementDifferences(
  system: System,
  group: NodeGroup,
  modeled: readonly number[],
  rooms: readonly Room[],
  { address, instances }: Running,
): readonly Difference[] {
  if (rooms.length === 0) return [];
  const places = { address, at: instances.placement.at, modelAt: group.placementSpan ?? group.nameSpan };
  const allowed = [...new Set(rooms.flatMap(({ zones }) => zones))];
  const inner = allowed.flatMap((zone) => innermostZones(system, zone));
  const used = system.nodes.slice(group.first, group.first + group.size).map(({ zone }) => zone);
  if (used.some((zone) => !innermostZones(system, zone).some((each) => inner.includes(each))))
    return [{ kind: 'zones', deployed: namesOf(system, allowed), modeled: namesOf(system, [...new Set(used)]), ...places }];
  const count = sum(rooms.map((room) => room.count));
  const fullest = (zones: readonly number[]): number =>
    Math.max(...[...Map.groupBy(zones, (zone) => zone).values()].map(({ length }) => length));
  const deployed = Math.max(
    ...allowed.map((first) =>
      fullest(rooms.flatMap((room) => filled(room, [...allowed.filter((zone) => zone !== first), first].reverse()))),
    ),
  );
  const expected = count === group.size ? fullest(used) : Math.ceil(count / modeled.length);
  if (deployed <= expected) return [];
  const { flaw, canWait } = instances.placement;
  return [{ kind: 'crowded', deployed, modeled: expected, flaw, canWait, ...places, at: flaw?.at ?? places.at }];
}

function namesOf({ zones }: System, indices: readonly number[]): string[] {
  return indices.map((index) => zones[index]?.name ?? '');
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
