import type { TextEdit } from '../../../base/finding.ts';
import { spanAfter } from '../../../base/source.ts';
import { listsTargets } from '../../../language/model/budget.ts';
import { isDomain } from '../../../language/model/domains.ts';
import { spanKey } from '../../../language/model/expand/expand.ts';
import type { FaultModel, NodeGroup, System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { declaredChance } from '../../../theory/probability/uptimes.ts';
import { joined } from '../../wording/words.ts';
import { type FixCandidate, maxAdded, sizeEdits } from './candidates.ts';
import { withPlacement, withZone, zoneBudgetOf, zonesAreNodeSets } from './placement.ts';
import { channelEdits } from './zone-channels.ts';

/**
 * Candidates that spread a group round-robin over the zones that can fail, first as it is and then with more nodes, so
 * that each outage takes out as few nodes as possible. There are none if a zone is used as a set of nodes, since other
 * declarations then depend on the placement.
 */
export function* placementFixes(code: SystemCode, system: System, group: NodeGroup, model: FaultModel | null): Generator<FixCandidate> {
  if (group.placementSpan === null || zonesAreNodeSets(code)) return;
  const deal = roundRobinPlacement(
    system,
    zonesThatFail(system, model).toSorted((a, b) => a - b),
    group,
  );
  for (let added = 0; added <= maxAdded; added++) {
    const zones = deal(group.size + added);
    if (!canSpread(group, zones, added)) return;
    const over = namesOf(system, zones);
    yield {
      title:
        added === 0
          ? `Spread ${wholeOf(group)} evenly over ${over}`
          : `Raise \`${group.name}\` from ${group.size} to ${group.size + added} nodes and spread them evenly over ${over}`,
      edits: spreadEdits(system, group, zones, added),
      cost: 0.9 + added,
      movesOneNode: added === 0 && movesOneNode(system, group, zones),
      key: `placement ${group.name} ${group.size + added} ${zones}`,
      overrides: { placements: { [group.name]: zones }, ...(added === 0 ? {} : { groupSizes: { [group.name]: group.size + added } }) },
    };
  }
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
  if (group.placementSpan === null || zonesAreNodeSets(code)) return;
  const budget = zoneBudgetOf(system, model);
  if (budget === undefined) return;
  const last = system.zones[budget.zones[budget.zones.length - 1] as number];
  if (last === undefined) return;
  let grown = system;
  const names: string[] = [];
  for (let newZones = 1; newZones <= maxNewZones; newZones++) {
    const name = freshName(grown, names.at(-1) ?? last.name, budget.zones.length + names.length);
    names.push(name);
    grown = withZone(grown, name, last.parent, budget.targetsSpan);
    const larger = { system: grown, names: [...names] };
    const outages = [...budget.zones, ...names.map((_, i) => system.zones.length + i)];
    const deal = roundRobinPlacement(
      grown,
      outages.toSorted((a, b) => a - b),
      group,
    );
    for (let added = 0; added <= maxAddedWithZones; added++) {
      const zones = deal(group.size + added);
      if (!canSpread(group, zones, added)) break;
      // Skip placements that have too few nodes to use every new zone.
      if (!names.every((_, i) => zones.includes(system.zones.length + i))) continue;
      const news = `${larger.names.length === 1 ? 'zone' : 'zones'} ${joined(larger.names.map((each) => `\`${each}\``))}`;
      const raised = added > 0 ? `, raise \`${group.name}\` to ${group.size + added} nodes` : '';
      const them = added > 0 ? 'them' : wholeOf(group);
      const declared = spanAfter(last.span);
      const listed = outages.map((zone) => larger.system.zones[zone]?.name).join(', ');
      yield {
        title: `Add ${news}${raised} and spread ${them} evenly over ${namesOf(larger.system, zones)}`,
        edits: [
          { span: declared, text: larger.names.map((each) => `\n  zone ${each}`).join('') },
          ...channelEdits(code, system, budget.zones, larger.names),
          ...spreadEdits(larger.system, group, zones, added),
          ...(listsTargets(budget) ? [{ span: budget.targetsSpan, text: `[${listed}]` }] : []),
        ],
        cost: 1.9 * newZones + added,
        movesOneNode: added === 0 && movesOneNode(system, group, zones),
        key: `zones ${names} ${spanKey(budget.targetsSpan)} ${group.name} ${group.size + added}`,
        overrides: added === 0 ? null : { groupSizes: { [group.name]: group.size + added } },
        change: (expanded) => {
          let changed = expanded;
          for (const each of larger.names) changed = withZone(changed, each, last.parent, budget.targetsSpan);
          return withPlacement(changed, group.name, zones);
        },
      };
    }
  }
}

/** Whether there are zones to spread over and, if nodes are added, whether the size of the group can be edited. */
function canSpread({ sizeSpan, sizeIsLiteral, attributes }: NodeGroup, zones: readonly number[], added: number): boolean {
  // Unequal weights are listed node by node, so such a group isn't enlarged here.
  return zones.length > 0 && (added === 0 || (sizeSpan !== null && sizeIsLiteral && !haveWeights(attributes.weights)));
}

/** The edits that change the placement and the size of a group. */
function spreadEdits(system: System, group: NodeGroup, zones: readonly number[], added: number): TextEdit[] {
  const { placementSpan, size } = group;
  const listed = zones.map((zone) => system.zones[zone]?.name).join(', ');
  return [...sizeEdits(group, size + added), ...(placementSpan === null ? [] : [{ span: placementSpan, text: `[${listed}]` }])];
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

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];

/** An unused name for a new zone: the next number or letter after `like`, or else an ordinal such as `third`. */
export function freshName(system: System, like: string, count: number): string {
  const taken = new Set([...system.zones.map((zone) => zone.name), ...system.groups.map((group) => group.name)]);
  const numbered = /^(.*?)(\d+)$/.exec(like);
  const letter = /^[a-y]$/i.test(like) ? String.fromCharCode(like.charCodeAt(0) + 1) : undefined;
  const wanted = letter ?? (numbered === null ? ordinals[count] : undefined);
  if (wanted !== undefined && !taken.has(wanted)) return wanted;
  const stem = numbered?.[1] ?? like;
  for (let number = Number(numbered?.[2] ?? 1) + 1; ; number++) if (!taken.has(`${stem}${number}`)) return `${stem}${number}`;
}
