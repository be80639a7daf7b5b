import { contains, spanAfter } from '../../base/source.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { listsTargets } from '../../language/model/budget.ts';
import { formatDelay, mean } from '../../language/model/distributions.ts';
import type { Overrides, ZoneChannel } from '../../language/model/expand/context.ts';
import type { System, Zone } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { Distribution } from '../../language/model/values.ts';
import { arcsOf } from '../../theory/paths/arcs.ts';
import type { Expand } from './candidates.ts';
import { type OutageBudget, withOutageOf } from './placement.ts';

export interface NewZones {
  readonly names: readonly string[];
  readonly declaration: string;
  readonly edits: readonly TextEdit[];
  /** Adds the zones to a system, without nodes or attributes. */
  readonly addTo: (system: System) => System;
  /** Gives a system the links and deployments that it has once `placed` has moved nodes into the zones. Null if that fails to expand. */
  readonly withLinks: (moved: System, placed: Overrides, expand: Expand) => System | null;
}

/**
 * Declares more zones after the last of `peers`, with channels like its own, and lets them fail in these budgets.
 * @param attributes as they are written after the names.
 */
export function newZones(
  code: SystemCode,
  system: System,
  peers: readonly number[],
  budgets: readonly OutageBudget[],
  count: number,
  attributes = '',
): NewZones {
  const { name: like, parent, span } = system.zones[peers.at(-1) ?? -1] as Zone;
  const taken = [...system.zones, ...system.groups].map(({ name }) => name);
  const names: string[] = [];
  while (names.length < count) names.push(freshName(new Set([...taken, ...names]), names.at(-1) ?? like, peers.length + names.length));
  const declaration = `zone ${names.join(', ')}${attributes}`;
  const behind = code.channels.at(-1);
  const channels = behind ? channelsOf(system, peers, names) : [];
  // The zones of a map are declared in the middle of its `node` line.
  const line = code.groups.find((group) => contains(group.span, span))?.span ?? span;
  const edits = [
    { span: spanAfter(line), text: `\n  ${declaration}` },
    ...(behind && channels.length > 0 ? [{ span: spanAfter(behind.span), text: channels.map(channelText).join('') }] : []),
    ...budgets.filter(listsTargets).map((budget) => listing(system, budget, names)),
  ];
  const withZone = (before: System, name: string): System => {
    const zone = { index: before.zones.length, name, parent, nodes: [], availability: null, mtbf: null, mttr: null, span };
    const grown: System = { ...before, zones: [...before.zones, zone] };
    return budgets.reduce((changed, { targetsSpan }) => withOutageOf(changed, zone.index, targetsSpan), grown);
  };
  const withLinks = (moved: System, placed: Overrides, expand: Expand): System | null => {
    const zones = names.map((name) => ({ name, parent: system.zones[parent]?.name ?? null, attributes: [], span, nameSpan: span }));
    // `addTo` numbers the new zones after the domains, whereas an expansion numbers them before.
    const renumbered = (zone: number): number => (zone < system.zones.length ? zone : zone - system.zones.length + code.zones.length);
    const placements = Object.entries(placed.placements ?? {}).map(([group, places]) => [group, places.map(renumbered)]);
    const linked = expand({ ...placed, zones, channels, placements: Object.fromEntries(placements) });
    // Quorums and replicas can follow the zones too, and bounds on delays follow the links.
    return linked && { ...moved, network: linked.network, timing: linked.timing, deployments: linked.deployments };
  };
  return { names, declaration, edits, addTo: (before) => names.reduce(withZone, before), withLinks };
}

/** The edit that appends zones to those that a budget lists. */
export function listing(system: System, { targetsSpan, zones }: OutageBudget, added: readonly string[]): TextEdit {
  return { span: targetsSpan, text: `[${[...zones.map((zone) => system.zones[zone]?.name), ...added].join(', ')}]` };
}

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];

/** An unused name for a new zone: the next number or letter after `like`, or else an ordinal such as `third`. */
function freshName(taken: ReadonlySet<string>, like: string, count: number): string {
  const numbered = /^(.*?)(\d+)$/.exec(like);
  const letter = /^[a-y]$/i.test(like) ? String.fromCharCode(like.charCodeAt(0) + 1) : undefined;
  const wanted = letter ?? (numbered === null ? ordinals[count] : undefined);
  if (wanted !== undefined && !taken.has(wanted)) return wanted;
  const stem = numbered?.[1] ?? like;
  for (let number = Number(numbered?.[2] ?? 1) + 1; ; number++) if (!taken.has(`${stem}${number}`)) return `${stem}${number}`;
}

/**
 * Channels for new zones, with the same latencies to the other zones as the last existing zone has.
 * @param zones the indices of the zones that share an outage budget with the new ones.
 */
function channelsOf(system: System, zones: readonly number[], added: readonly string[]): ZoneChannel[] {
  const last = zones.at(-1);
  if (last === undefined) return [];
  const others = zones.flatMap((zone) => {
    const latency = zone === last ? null : latencyBetween(system, zone, last);
    return latency === null ? [] : [{ zone, latency }];
  });
  const [farthest] = [...others].sort((a, b) => mean(b.latency) - mean(a.latency));
  if (farthest === undefined) return [];
  return added.flatMap((name, index) => [
    ...others.map(({ zone, latency }) => channel(system.zones[zone]?.name ?? '', name, latency)),
    ...[system.zones[last]?.name ?? '', ...added.slice(0, index)].map((other) => channel(other, name, farthest.latency)),
  ]);
}

function channel(from: string, to: string, latency: Distribution): ZoneChannel {
  return { from, to, latency: latency.kind === 'empirical' ? { kind: 'constant', value: mean(latency) } : latency };
}

function channelText({ from, to, latency }: ZoneChannel): string {
  return `\n  channel ${from} -- ${to} with (latency: ${formatDelay(latency)})`;
}

/** The latency of the link between the first nodes of two zones, or null if there is no such link. */
function latencyBetween(system: System, one: number, other: number): Distribution | null {
  const [from] = system.zones[one]?.nodes ?? [];
  const [to] = system.zones[other]?.nodes ?? [];
  if (from === undefined || to === undefined) return null;
  return system.network.classes[arcsOf(system.network, system.nodes.length).classOf(from, to)]?.latency ?? null;
}
