import { spanNear } from '../../base/source.ts';
import { counted } from '../../base/units.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { joined, uncapitalised } from '../../findings/words/grammar.ts';
import { isDomain } from '../../language/model/domains.ts';
import { spanKey } from '../../language/model/expand/expand.ts';
import type { FaultModel, NodeGroup, System } from '../../language/model/system.ts';
import type { ConstantCode, GroupCode, SystemCode } from '../../language/model/system-code.ts';
import { declaredChance } from '../../theory/probability/uptimes.ts';
import { both, type FixCandidate, isOverridden, joinEdits, sizeFixes } from './candidates.ts';
import { type NewZones, newZones } from './new-zones.ts';
import { type OutageBudget, withPlacement, zoneBudgetOf, zonesAreNodeSets } from './placement.ts';

/** Places a group round-robin in these zones, together with a change of its size if there is one. */
export function placing(
  code: SystemCode,
  system: System,
  group: NodeGroup,
  zones: readonly number[],
  resized?: FixCandidate,
): FixCandidate {
  const over = namesOf(system, zones);
  const briefly = new Set(zones).size > 2 ? `${new Set(zones).size} zones` : over;
  const constant = findPlacementConstant(code, system, group);
  const ownConstant = constant && listPlacedBy(code, constant).length === 1 ? constant : undefined;
  const placed: FixCandidate = {
    title: zones.length === 1 ? `Move \`${group.name}\` to ${over}` : `Spread ${wholeOf(group)} evenly over ${over}`,
    ...(zones.length > 1 && { action: `Spread \`${group.name}\` over ${briefly}` }),
    edits: placementEdits(code, system, group, zones, ownConstant),
    cost: 0.9,
    movesOneNode: movesOneNode(system, group, zones),
    key: `placement ${group.name} ${zones}`,
    overrides: { placements: { [group.name]: zones } },
  };
  if (resized === undefined) return placed;
  const title = `${resized.title}${zones.length === 1 ? ', in' : ' and spread them evenly over'} ${over}`;
  const size = resized.overrides?.groupSizes?.[group.name] ?? group.size;
  return both(resized, placed, title, `Give \`${group.name}\` ${counted(size, 'node')} in ${briefly}`);
}

/** The groups that a constant places. */
export function listPlacedBy({ groups }: SystemCode, constant: ConstantCode): GroupCode[] {
  return groups.filter(({ placement }) => placement?.constant === constant.name);
}

/** The constant that lists the zones of a group, if the system writes them out and `--set` leaves them alone. */
export function findPlacementConstant(code: SystemCode, system: System, { index }: NodeGroup): ConstantCode | undefined {
  const constant = code.constants.find(({ name }) => name === code.groups[index]?.placement?.constant);
  return constant?.value.kind === 'literal' && !isOverridden(system, constant) ? constant : undefined;
}

/** @param constant gets the zones instead of the group's own line. */
export function placementEdits(
  code: SystemCode,
  system: System,
  { index }: NodeGroup,
  zones: readonly number[],
  constant: ConstantCode | undefined,
): TextEdit[] {
  const placement = code.groups[index]?.placement;
  if (!placement) return [];
  const { span, preposition, spread } = placement;
  const isAcross = preposition?.word === 'across';
  const placeIn = (text: string): TextEdit =>
    isAcross ? { span: spanNear(span, { start: preposition.span.start }), text: `in ${text}` } : { span, text };
  const names = zones.map((zone) => system.zones[zone]?.name).join(', ');
  if (constant === undefined) return [placeIn(zones.length === 1 ? names : `[${names}]`)];
  const listed = { span: constant.value.span, text: `[${names}]` };
  return isAcross || spread ? joinEdits([listed], [placeIn(constant.name)]) : [listed];
}

/** Moves a change of placement into zones that it also adds. */
export function inNewZones(
  added: NewZones,
  budget: OutageBudget,
  group: NodeGroup,
  placed: FixCandidate,
  title: string,
  action: string,
): FixCandidate {
  const { placements = {}, ...others } = placed.overrides ?? {};
  return {
    ...placed,
    title: `Add ${added.names.length === 1 ? 'zone' : 'zones'} ${joined(added.names.map((name) => `\`${name}\``))}${title}`,
    action: `Add ${counted(added.names.length, 'zone')}, and ${action}`,
    edits: joinEdits(added.edits, placed.edits),
    cost: 1.9 * added.names.length + (others.groupSizes?.[group.name] ?? group.size) - group.size,
    key: `${placed.key} ${added.names} ${spanKey(budget.targetsSpan)}`,
    overrides: others.groupSizes ? others : null,
    change: (expanded, expand) => {
      const moved = withPlacement(added.addTo(expanded), group.name, placements[group.name] ?? []);
      return added.withLinks(moved, placed.overrides ?? {}, expand);
    },
  };
}

/**
 * Candidates that spread a group round-robin over the zones that can fail, first as it is and then with more nodes, so
 * that each outage takes out as few nodes as possible. There are none if a zone is used as a set of nodes, since other
 * declarations then depend on the placement.
 */
export function* placementFixes(code: SystemCode, system: System, group: NodeGroup, model: FaultModel | null): Generator<FixCandidate> {
  for (const { zones, resized } of spreadsOf(code, system, group, zonesThatFail(system, model)))
    yield placing(code, system, group, zones, resized);
}

interface Spread {
  readonly size: number;
  readonly zones: readonly number[];
  readonly resized: FixCandidate | undefined;
}

/** The even placements of a group over some zones, at its size and at each larger one. */
function* spreadsOf(code: SystemCode, system: System, group: NodeGroup, over: readonly number[]): Generator<Spread> {
  if (group.placementSpan === null || over.length === 0 || zonesAreNodeSets(code)) return;
  const inOrder = over.toSorted((a, b) => a - b);
  const deal = roundRobinPlacement(system, inOrder, group);
  // Unequal weights are listed node by node, so such a group isn't enlarged here.
  const larger = haveWeights(group.attributes.weights) ? [] : sizeFixes(group);
  for (const [added, resized] of [undefined, ...larger].entries())
    yield { size: group.size + added, zones: deal(group.size + added), resized };
}

/** The zones in the fault model's outage budgets or, if there are none, the zones that declare an availability. */
export function zonesThatFail(system: System, model: FaultModel | null): readonly number[] {
  const budgeted = model?.budgets.flatMap((budget) => (budget.kind === 'outage' ? budget.zones : [])) ?? [];
  const failing = budgeted.length > 0 ? budgeted : system.zones.flatMap((zone) => (declaredChance(zone) === null ? [] : [zone.index]));
  return failing.filter((zone) => !isDomain(system.zones[zone]));
}

/** Limits on the zones and the nodes that one fix adds together. */
const maxNewZones = 2;
const maxAddedWithZones = 6;

/**
 * Candidates that add zones to the outage budget and spread the group over all zones. With two zones, one holds at
 * least half of the nodes, so only a third zone lets a majority survive every outage.
 */
export function* zoneFixes(code: SystemCode, system: System, group: NodeGroup, model: FaultModel | null): Generator<FixCandidate> {
  const budget = zoneBudgetOf(system, model);
  if (!budget?.zones.length) return;
  for (let count = 1; count <= maxNewZones; count++) {
    const added = newZones(code, system, budget.zones, [budget], count);
    const grown = added.addTo(system);
    const fresh = added.names.map((_, at) => system.zones.length + at);
    for (const { size, zones, resized } of spreadsOf(code, grown, group, [...budget.zones, ...fresh])) {
      if (size > group.size + maxAddedWithZones) break;
      if (!fresh.every((zone) => zones.includes(zone))) continue;
      const spread = resized ? `, raise \`${group.name}\` to ${size} nodes and spread them` : ` and spread ${wholeOf(group)}`;
      const placed = placing(code, grown, group, zones, resized);
      const action = uncapitalised(placed.action ?? placed.title);
      yield inNewZones(added, budget, group, placed, `${spread} evenly over ${namesOf(grown, zones)}`, action);
    }
  }
}

function namesOf(system: System, zones: readonly number[]): string {
  return joined([...new Set(zones.map((zone) => `\`${system.zones[zone]?.name}\``))]);
}

/** Names the thing that is spread: the group, or its weight if the weights are unequal. */
function wholeOf({ name, attributes }: NodeGroup): string {
  return haveWeights(attributes.weights) ? `the weight of \`${name}\`` : `\`${name}\``;
}

export function haveWeights(weights: readonly number[]): boolean {
  return weights.some((weight) => weight !== weights[0]);
}

/** Assigns nodes to bins greedily: the heaviest node first, each to the bin with the least weight so far. */
function balanced(weights: readonly number[], places: number): number[] {
  const loads = Array.from({ length: places }, () => 0);
  const placed = new Array<number>(weights.length).fill(0);
  const heaviestFirst = [...weights.keys()].sort((a, b) => (weights[b] as number) - (weights[a] as number));
  for (const node of heaviestFirst) {
    const place = loads.indexOf(Math.min(...loads));
    placed[node] = place;
    loads[place] = (loads[place] as number) + (weights[node] as number);
  }
  return placed;
}

/**
 * Returns a function that places a given number of nodes. It goes round-robin over the outermost zones that can fail,
 * and within each of them over its leaf zones. Nodes with unequal weights are balanced by weight. The result is
 * shortened to its repeating part.
 */
export function roundRobinPlacement(
  system: System,
  outages: readonly number[],
  { attributes: { weights } }: NodeGroup,
): (size: number) => number[] {
  const isWithin = (zone: number, outer: number): boolean => {
    for (let at = zone; at >= 0; at = system.zones[at]?.parent ?? -1) if (at === outer) return true;
    return false;
  };
  const listed = [...new Set(outages)];
  const outermost = listed.filter((zone) => !listed.some((other) => other !== zone && isWithin(zone, other)));
  const innermost = system.zones.filter((zone) => !system.zones.some((other) => other.parent === zone.index)).map((zone) => zone.index);
  const inside = outermost.map((zone) => innermost.filter((leaf) => isWithin(leaf, zone)));
  return (size) => {
    if (inside.length === 0) return [];
    const turns = new Array<number>(size).fill(0).map((_, i) => i % inside.length);
    const places = haveWeights(weights) && size === weights.length ? balanced(weights, inside.length) : turns;
    const taken = inside.map(() => 0);
    const dealt = places.map((place) => {
      const leaves = inside[place] as number[];
      taken[place] = (taken[place] as number) + 1;
      return leaves[((taken[place] as number) - 1) % leaves.length] as number;
    });
    return shortestPeriod(dealt);
  };
}

/** The shortest prefix of a placement that gives the same placement when it is repeated. */
export function shortestPeriod(zones: readonly number[]): number[] {
  let period = 1;
  while (period < zones.length && !zones.every((zone, i) => zone === zones[i % period])) period++;
  return zones.slice(0, period);
}

function movesOneNode(system: System, { first, size }: NodeGroup, zones: readonly number[]): boolean {
  return system.nodes.slice(first, first + size).filter(({ zone }, position) => zone !== zones[position % zones.length]).length === 1;
}
