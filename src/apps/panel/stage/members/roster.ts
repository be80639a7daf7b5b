// Who the members are, what they weigh, and how they are grouped. None of this changes while a film plays.

import { WeakMemo } from '../../../../base/memo.ts';
import { findFact } from '../../../../findings/explanation/explanation.ts';
import type { Box, Votes } from '../../../../output/diagram/diagram.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { Target } from '../fault-lines.ts';
import { type Footage, findQuorum, findSubjectBox, findVotes } from '../figure/footage.ts';

export interface Group {
  readonly name: string;
  readonly target: Target | null;
}

export interface Roster {
  /** All nodes but those that only call. */
  readonly nodes: readonly number[];
  /** The weights of those that the bar counts. */
  readonly counted: ReadonlyMap<number, number>;
  readonly total: number;
  /** Set if a threshold decides. */
  readonly needed: number | undefined;
  /** What the weights stand for, or null if members are counted. */
  readonly noun: string | null;
  /** The deployment whose members are counted. */
  readonly box: Box | undefined;
  readonly groups: ReadonlyMap<number, Group | undefined>;
  /** The names in the headline and the facts. */
  readonly named: ReadonlySet<string>;
  /** These, and the groups that keep their columns although the user has chosen another failure. */
  readonly kept: ReadonlySet<string>;
  /** The members that a step of a change keeps from working. */
  readonly absent: ReadonlySet<number>;
  /** Two that share too few members, or none. */
  readonly quorums: readonly ReadonlySet<number>[];
}

const rosters = new WeakMemo<Footage, Roster>();

export function findRoster(film: Footage): Roster {
  return rosters.get(film, () => buildRoster(film));
}

function buildRoster(film: Footage): Roster {
  const { topology, account } = film;
  const votes = findVotes(film);
  const box = findDeployment(film, votes);
  const quorums = listQuorums(film);
  const all = [...topology.nodes.keys()];
  const callers = listOnlyCallers(film);
  const serving = all.filter((node) => !callers.has(node));
  const nodes = serving.length > 0 ? serving : all;
  const voters = votes?.voters ?? box?.nodes ?? nodes;
  const weigh = (node: number, at: number): number => (votes ? votes.weights?.[at] : box && topology.nodes[node]?.weight) ?? 1;
  const counted = new Map(voters.map((node, at) => [node, weigh(node, at)]));
  const isWeighted = new Set(counted.values()).size > 1 || findFact(account.explanation?.facts ?? [], 'too-few')?.unit === 'weight';
  const absent = account.explanation?.facts.flatMap((fact) => (fact.kind === 'absent' ? fact.names : [])) ?? [];
  const named = new Set([
    ...(account.explanation?.trigger.faults.flatMap(({ names }) => names) ?? []),
    ...account.facts.flatMap(({ names }) => names),
    ...film.run.bands.flatMap(({ domain }) => domain ?? []),
  ]);
  // A click drops the words, but must not regroup the members.
  const kept = new Set([...named, ...(film.system?.overview.headline.explanation?.trigger.faults.flatMap(({ names }) => names) ?? [])]);
  return {
    nodes: [...new Set([...nodes, ...voters])],
    counted,
    total: [...counted.values()].reduce((sum, weight) => sum + weight, 0),
    needed: votes?.needed,
    noun: isWeighted ? (topology.weightName ?? 'weight') : null,
    box,
    groups: groupNodes(film, counted, kept, hasStrays(film, nodes, counted)),
    named,
    kept,
    absent: new Set(all.filter((node) => absent.includes(topology.nodes[node]?.name ?? ''))),
    quorums,
  };
}

/** A scenario can call from nodes that have no workload. */
function listOnlyCallers({ topology, run: { summary, playback } }: Footage): Set<number> {
  const drawn = new Set(playback?.diagram.boxes.flatMap(({ nodes }) => nodes));
  const measured = summary?.served?.rows.flatMap(({ callers }) => callers.filter((node) => playback && !drawn.has(node))) ?? [];
  return new Set([...topology.nodes.flatMap(({ isCaller }, node) => (isCaller ? node : [])), ...measured]);
}

function findDeployment(film: Footage, votes: Votes | undefined): Box | undefined {
  const boxes = film.run.playback?.diagram.boxes.filter(({ nodes }) => nodes.length > 0) ?? [];
  const voter = votes?.voters[0];
  if (voter !== undefined) return [findQuorum(film), ...boxes].find((box) => box?.nodes.includes(voter));
  return boxes.length === 1 ? boxes[0] : boxes.find((box) => box === findSubjectBox(film));
}

function listQuorums({ system, account, topology }: Footage): Set<number>[] {
  const overlap = findFact(account.explanation?.facts ?? [], 'overlap');
  const quorums = (overlap && system?.overview.headline.quorums) || [];
  const indices = new Map(topology.nodes.map(({ name }, node) => [name, node]));
  return quorums.length === 2 ? quorums.map((names) => new Set(names.flatMap((name) => indices.get(name) ?? []))) : [];
}

/** Whether a split takes an uncounted node from the members of its zone to others, whose zone would seem to be its own. */
function hasStrays({ topology, run }: Footage, drawn: readonly number[], counted: Roster['counted']): boolean {
  const listZones = (nodes: Iterable<number>): Set<number | undefined> => new Set(Array.from(nodes, (node) => topology.nodes[node]?.zone));
  const uncounted = new Set(drawn).difference(counted);
  const ofMembers = listZones(counted.keys());
  const sides = run.bands.flatMap(({ reach }) => (reach?.kind === 'sides' ? reach.sides : []));
  return sides.some((side) => {
    const heads = listZones(side.filter((node) => counted.has(node)));
    const guests = listZones(side.filter((node) => uncounted.has(node)));
    return heads.size > 0 && !guests.intersection(ofMembers).isSubsetOf(heads);
  });
}

type Grouping = (node: number) => Group | undefined;

/** By the kind of domain that the words name; otherwise by zone, by any domain, by role or by node group. */
function groupNodes(
  { topology, account }: Footage,
  counted: ReadonlyMap<number, number>,
  named: ReadonlySet<string>,
  mixesZones: boolean,
): Roster['groups'] {
  const isStep = Boolean(account.explanation?.trigger.phase);
  const { nodes, zones, domains = [] } = topology;
  const voters = [...counted.keys()];
  const namedKinds = domains.filter(({ name }) => named.has(name)).map(({ kind }) => kind);
  const namedZone = zones.findIndex(({ name }) => named.has(name));
  const divides = (grouping: Grouping): boolean => new Set(voters.map((node) => grouping(node)?.name)).size > 1;
  const [chosen] = [
    ...namedKinds.map((kind) => groupByDomain(topology, kind)).filter((grouping) => voters.some(grouping)),
    ...(namedZone >= 0 ? [groupByZone(topology, listOuterZones(topology, namedZone).length)] : []),
    ...[...(mixesZones ? [] : [groupByZone(topology, Infinity)]), groupByDomain(topology, domains[0]?.kind)].filter(divides),
  ];
  const votingGroups = new Set(voters.map((node) => nodes[node]?.group));
  const findGroup = (node: number): Group | undefined => {
    const { role, group = '' } = nodes[node] ?? {};
    if (!counted.has(node) && role === undefined && votingGroups.has(group))
      return { name: isStep ? 'no member' : 'no vote', target: null };
    return chosen && counted.has(node) ? chosen(node) : { name: role ?? group, target: null };
  };
  return new Map(nodes.map((_, node) => [node, findGroup(node)]));
}

function groupByDomain({ domains = [] }: TopologyView, wanted: string | undefined): Grouping {
  const ofKind = domains.filter(({ kind, corrupts }) => kind === wanted && corrupts === undefined);
  const names = new Map(ofKind.toReversed().flatMap(({ name, nodes }) => nodes.map((node) => [node, name])));
  return (node) => {
    const name = names.get(node);
    return name === undefined ? undefined : { name, target: { kind: 'domain', name } };
  };
}

/** @param depth 1 for the outermost zones. */
function groupByZone(topology: TopologyView, depth: number): Grouping {
  return (node) => {
    const zone = listOuterZones(topology, topology.nodes[node]?.zone ?? -1)
      .slice(0, depth)
      .at(-1);
    return zone === undefined ? undefined : { name: topology.zones[zone]?.name ?? '', target: { kind: 'zone', zone } };
  };
}

/** From the outermost to itself. */
function listOuterZones(topology: TopologyView, zone: number): number[] {
  return zone < 0 ? [] : [...listOuterZones(topology, topology.zones[zone]?.parent ?? -1), zone];
}
