import type { Fact } from '../../findings/explanation/explanation.ts';
import type { DownState } from '../../findings/explanation/service-facts.ts';
import { isDomain } from '../../language/model/domains.ts';
import { nodesOfQuorum } from '../../language/model/quorum-values.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames, zoneNames } from '../../language/model/text/node-names.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { nameWeights } from '../../language/model/weight-name.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import type { Breach } from '../engine/index.ts';
import { groupAndNodeNames } from '../wording/names.ts';
import { explainSplit } from './network.ts';

type QuorumLoss = Breach & { readonly left: readonly number[] };

/**
 * What faults leave of a quorum system.
 * @param name null unless the user has named it.
 */
export function explainQuorumLoss(system: System, quorum: QuorumSystem, name: string | null, loss: QuorumLoss): Fact[] {
  const all = nodesOfQuorum(quorum);
  const names = groupAndNodeNames(system, all);
  const nodes = nodeNames(system, all);
  const threshold = readThreshold(quorum);
  const isSplit = loss.how !== 'too-few';
  const split = isSplit ? explainSplit(system, loss.sides, loss.how === 'apart') : [];
  if (all.length === 1 && !isSplit) return [{ kind: 'down', names, state: stateAfter(loss.faults), nodes }];
  if (threshold !== null) {
    const { weights, needed, unit } = threshold;
    const areFaulty = loss.faults.byzantine.length > 0;
    const weigh = (some: readonly number[]): number => some.reduce((sum, node) => sum + (weights.get(node) ?? 0), 0);
    const left = isSplit ? loss.sides.reduce((most, side) => Math.max(most, weigh(side)), 0) : weigh(loss.left);
    if (left < needed)
      return [
        ...split,
        {
          kind: 'too-few',
          names,
          left,
          total: weigh(all),
          needed,
          unit,
          ...(unit === 'weight' && { weights: all.map((node) => weights.get(node) ?? 0), weightName: nameWeights(system) }),
          nodes,
          areFaulty,
          quorum: name,
          ...(isSplit && { part: 'largest' }),
        },
      ];
  }
  if (isSplit) return [...split, { kind: 'quorum-split' }];
  const up = new Set(loss.left);
  return [{ kind: 'quorum-lost', quorum: name, left: all.filter((node) => up.has(node)).length, total: all.length, nodes }];
}

/** A node that lies or drops messages isn't down. */
export function stateAfter({ byzantine, omitting }: FaultSet): DownState {
  if (byzantine.length > 0) return 'faulty';
  return omitting.length > 0 ? 'silent' : 'down';
}

interface Threshold {
  readonly weights: ReadonlyMap<number, number>;
  readonly needed: number;
  readonly unit: 'nodes' | 'weight';
}

/** Null for a nested quorum system. Equal weights count as nodes. */
function readThreshold(quorum: QuorumSystem): Threshold | null {
  const count = (nodes: readonly number[], needed: number): Threshold => ({
    weights: new Map(nodes.map((node) => [node, 1])),
    needed,
    unit: 'nodes',
  });
  if (quorum.kind === 'atleast') {
    const nodes = new Set(quorum.of.flatMap((part) => (part.kind === 'node' ? part.node : [])));
    return nodes.size === quorum.of.length ? count([...nodes], quorum.count) : null;
  }
  if (quorum.kind !== 'weighted') return null;
  const { nodes, weights, threshold } = quorum;
  if (new Set(weights).size === 1) return count(nodes, Math.ceil(threshold / (weights[0] as number)));
  return { weights: new Map(nodes.map((node, at) => [node, weights[at] as number])), needed: threshold, unit: 'weight' };
}

/** Points at the lines that put some of these nodes into the failed zones. */
export function explainPlacement(system: System, nodes: readonly number[], { outages }: FaultSet): Fact[] {
  const groups = [...new Set(nodes.map((node) => system.groups[system.nodes[node]?.group ?? -1]))];
  const placed = groups.flatMap((group): Fact[] => {
    if (!group?.placementSpan) return [];
    const hitIn = (zone: number): number[] => (system.zones[zone]?.nodes ?? []).filter((node) => system.nodes[node]?.group === group.index);
    const zones = outages.filter((zone) => !isDomain(system.zones[zone]) && hitIn(zone).length > 0);
    const hit = nodeNames(system, [...new Set(zones.flatMap(hitIn))]);
    const { name, size: total, placementSpan: span } = group;
    return hit.length === 0
      ? []
      : [{ kind: 'placement', name, count: hit.length, total, zones: zoneNames(system, zones), nodes: hit, span }];
  });
  return placed.slice(0, 3);
}
