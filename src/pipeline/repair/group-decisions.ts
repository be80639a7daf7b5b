import { type FixCandidate, resizing } from '../../analysis/fixes/candidates.ts';
import { editConstant } from '../../analysis/fixes/copy-fixes.ts';
import {
  findPlacementConstant,
  haveWeights,
  listPlacedBy,
  placementEdits,
  placing,
  roundRobinPlacement,
} from '../../analysis/fixes/placement-fixes.ts';
import { isStandby, type Regions } from '../../analysis/fixes/regions.ts';
import type { Value } from '../../analysis/fixes/values.ts';
import { spanAfter } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { isDomain, zonesOfBudget } from '../../language/model/domains.ts';
import type { NodeGroup, System, Zone } from '../../language/model/system.ts';
import type { GroupCode, SystemCode } from '../../language/model/system-code.ts';
import { declaredChance } from '../../theory/probability/uptimes.ts';
import type { Decision, Option } from './decision.ts';

/* The size and the placement of a group are one decision, because more nodes often help only in other zones. */

/** Up to this many added nodes, every size gets a round of its own. Further rounds each add a quarter. */
const smallSteps = 6;

/** A group grows by at most this many nodes, or this many times its size. More members soon stop helping a protocol. */
const mostAdded = { nodes: 40, times: 3 };
const mostAddedMembers = { nodes: 9, times: 1 };

/** A large group grows in steps of this share. */
const finestStep = 0.02;

/** A group that fits in one zone is tried in at most this many. */
const mostSingleZones = 6;

const wholeMoveRound = 2;

/** Moving nodes is more work than changing a setting or a backup. */
const costOfMove = 2;

/** The share of its capacity that a group which has grown may need in the worst case. */
export const mostUtilization = 0.9;

interface Context {
  readonly code: SystemCode;
  readonly system: System;
  readonly regions: Regions;
  /** The constants that have to stay as they are. */
  readonly shared: ReadonlySet<string>;
}

export function groupDecision(context: Context, group: NodeGroup): Decision {
  return {
    options: () => optionsOf(context, group),
    delayFor: ({ groups }) => (groups.has(group.index) ? 0 : null),
    reserve: reserveCapacity(context.code, group),
  };
}

/** If the capacity follows from `cpu` and `workers`, more calls stand for less of it. */
export function reserveCapacity({ groups, serviceCalls = [], workloads }: SystemCode, { index }: NodeGroup): TextEdit[] {
  const capacity = groups[index]?.attributes.find(({ name }) => name === 'capacity');
  if (capacity) return [{ span: spanAfter(capacity.span), text: ` * ${mostUtilization}` }];
  const calls = groups[index]?.attributes.some(({ name }) => name === 'cpu')
    ? [...serviceCalls, ...workloads.flatMap((each) => each.calls)]
    : [];
  const rates = calls.flatMap(({ attributes }) => attributes.filter(({ name }) => name === 'rate'));
  return rates.map(({ span }) => ({ span: spanAfter(span), text: ` / ${mostUtilization}` }));
}

function optionsOf(context: Context, group: NodeGroup): Option[] {
  const { code, system, regions } = context;
  const written = code.groups[group.index] as GroupCode;
  const { spreads, others } = written.placement ? placesOf(system, group, regions.listLocalZones(group)) : { spreads: [], others: [] };
  const isMember = system.deployments.some(({ members }) => members.includes(group.first));
  const isCopy = isStandby(system, group);
  // A node without a `cost` counts like the most expensive one.
  const cost = group.attributes.cost ?? Math.max(0, ...system.groups.map(({ attributes }) => attributes.cost ?? 0));
  return sizesOf(system, group).flatMap(({ added, round }) => {
    const size = group.size + added;
    const grown = added === 0 ? undefined : resize(context, written, group, size);
    if (grown === null) return [];
    // Only the user knows whether somebody has the weight for more.
    const resized = grown && haveWeights(group.attributes.weights) ? { ...grown, isProposal: true } : grown;
    const isAsWritten = (zones: readonly number[]): boolean => sameCounts(dealt(zones, size), dealt(group.placement, size));
    const placements = uniqueBy(
      [...spreads, ...(added === 0 || isCopy ? others : [])].map((zones) => roundRobinPlacement(system, zones, group)(size)),
      (zones) => `${dealt(zones, size).sort()}`,
    );
    const moves = placements.filter((zones) => !isAsWritten(zones) || (added === 0 && haveWeights(group.attributes.weights)));
    // Some products pair each node of the first half with the one in the same place of the second.
    const halves = isMember ? placements.filter((zones) => zones.length > 1 && size === 2 * zones.length) : [];
    const staggered = halves.map((zones) => [...zones, ...zones.slice(1), ...zones.slice(0, 1)]);
    const moved = [...moves, ...staggered].map((zones) => {
      // Moving all nodes only helps if another group is their alternative.
      const isLate = !isCopy && !zones.some((zone) => group.placement.includes(zone)) && zones.length === 1;
      const placed = place(context, group, zones, resized);
      const isProposal = resized?.isProposal || (!isCopy && !regions.isLocalMove(group, zones));
      return {
        ...placed,
        title: staggered.includes(zones) ? `${placed.title}, with the second half shifted by one zone` : placed.title,
        cost: costOfMove + added,
        isProposal,
        zones,
        round: isLate ? wholeMoveRound : round,
      };
    });
    // A partner for a single node belongs in another zone, even if the goals allow both to fail with theirs.
    const sharesFate =
      group.size === 1 && group.placement.length === 1 && declaredChance(system.zones[group.placement[0] as number] as Zone) !== null;
    const inPlace = resized ? [{ ...resized, round, cost: resized.cost + (sharesFate ? 2 * costOfMove : 0) }] : [];
    return [...inPlace, ...moved].map(
      (option): Option => ({ ...option, distance: Math.abs(added), added: { nodes: added, cost: added * cost } }),
    );
  });
}

/** The first of several groups that a constant places changes it for all of them. The others can leave it. */
function place({ code, system }: Context, group: NodeGroup, zones: readonly number[], resized: FixCandidate | undefined): FixCandidate {
  const placed = placing(code, system, group, zones, resized);
  const constant = findPlacementConstant(code, system, group);
  if (constant === undefined || listPlacedBy(code, constant)[0]?.name !== group.name) return placed;
  const edits = [...(resized?.edits ?? []), ...placementEdits(code, system, group, zones, constant)];
  return { ...placed, title: `${placed.title} (the constant \`${constant.name}\`)`, edits };
}

/** Members with unequal weights only get a few more, and only if their weights are listed. */
function sizesOf(
  { deployments }: System,
  { first, size, attributes, lastWeight }: NodeGroup,
): { readonly added: number; readonly round: number | null }[] {
  if (haveWeights(attributes.weights)) return Array.from({ length: lastWeight ? smallSteps : 1 }, (_, added) => ({ added, round: added }));
  const sizes: { added: number; round: number | null }[] = [];
  const most = deployments.some(({ members }) => members.includes(first)) && !attributes.capacity ? mostAddedMembers : mostAdded;
  const step = Math.ceil(size * finestStep);
  for (let [added, round, next] = [0, 0, 0]; added <= Math.max(most.nodes, most.times * size); added += step) {
    const isTried = added >= next;
    if (isTried) next = added < smallSteps * step ? added + step : Math.ceil(added * 1.25);
    sizes.push({ added, round: isTried ? round++ : null });
  }
  // Some products have a fixed number of members.
  return size > 1 ? sizes.toSpliced(2, 0, { added: -1, round: 2 }) : sizes;
}

/** Null if an expression or a map decides the size. */
function resize({ code, shared }: Context, written: GroupCode, group: NodeGroup, size: number): (FixCandidate & Value) | null {
  // A single node of a part grows by further copies.
  if (written.map || (written.size === null && written.span.copy !== undefined)) return null;
  if (written.size === null) {
    const span = spanAfter(written.nameSpan);
    return { ...resizing(group, span, size), edits: [{ span, text: `[${size}]` }] };
  }
  if (size < group.size && group.lastWeight) return null;
  const name = written.size.kind === 'constant' ? written.size.name : null;
  const constant = code.constants.find((each) => each.name === name);
  const inPlace = resizing(group, written.size.span, size);
  if (constant === undefined) return written.size.kind === 'literal' ? inPlace : null;
  const { kind, span } = constant.value;
  if (kind !== 'literal') return null;
  if (constant.slot) return { ...inPlace, edits: [...editConstant(constant, `${size}`), ...inPlace.edits.slice(1)] };
  if (span.uri !== code.uri)
    return { ...inPlace, title: `${inPlace.title} (\`${name}\` in \`${fileNameOf(span.uri)}\`)`, isProposal: true };
  if (shared.has(constant.name)) return { ...inPlace, title: `${inPlace.title} (\`${name}\` stays, because other systems rely on it)` };
  return { ...resizing(group, span, size), title: `${inPlace.title} (the constant \`${name}\`)` };
}

function dealt(placement: readonly number[], size: number): number[] {
  return Array.from({ length: size }, (_, at) => placement[at % placement.length] ?? -1);
}

function sameCounts(a: readonly number[], b: readonly number[]): boolean {
  return `${a.toSorted()}` === `${b.toSorted()}`;
}

/**
 * The lists of zones to spread a group over (its own, those around them, and all), and the other zones to move it to. Only a standby
 * moves into zones that no fault model lets fail, because any other group would merely escape the faults.
 */
function placesOf(system: System, group: NodeGroup, local: readonly number[]): Record<'spreads' | 'others', (readonly number[])[]> {
  const zones = system.zones.filter((zone) => !isDomain(zone));
  const path = (zone: number): number[] => (zone < 0 ? [] : [...path(system.zones[zone]?.parent ?? -1), zone]);
  const used = [...new Set(dealt(group.placement, group.size))];
  const own = new Set(used.flatMap(path));
  const inside = (parent: number): number[] => {
    const children = zones.filter((zone) => zone.parent === parent).map(({ index }) => index);
    return [...children.filter((zone) => own.has(zone)), ...children.filter((zone) => !own.has(zone))];
  };
  const regions = inside(-1);
  const failing = new Set(system.faultModels.flatMap(({ budgets }) => budgets.flatMap(zonesOfBudget)));
  const canFail = (zone: number): boolean => [...path(zone), ...inside(zone)].some((each) => failing.has(each));
  const isSpread = (list: readonly number[]): boolean => list.length > 1;
  const elsewhere = regions.filter((zone) => !own.has(zone) && (canFail(zone) || isStandby(system, group))).slice(0, mostSingleZones);
  const around = [regions.filter((zone) => own.has(zone))].filter((list) => list.some((zone) => inside(zone).length > 0));
  const neighbors = used.length === 1 ? inside(path(used[0] as number).at(-2) ?? -2).filter(canFail) : [];
  const near = local.filter((zone) => !local.includes(system.zones[zone]?.parent ?? -1));
  const withOneMore = regions.filter((zone) => !own.has(zone) && !local.includes(zone)).slice(0, 1);
  // The other zones of its region may fail more often than its own.
  const abroad = [near, used].map((list) => [...list, ...withOneMore]);
  return {
    spreads: [used, ...around, ...[regions.filter(canFail), regions].filter(isSpread), near, ...abroad],
    others: [...elsewhere, ...neighbors].map((zone) => [zone]),
  };
}

function fileNameOf(uri: string): string {
  return decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1));
}
