import { counted, formatRatio, listed } from '../../base/units.ts';
import type { Expression } from '../../language/model/code.ts';
import { zonesOfBudget, zonesPhrase } from '../../language/model/domains.ts';
import { textKey } from '../../language/model/expand/expand.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { goneNodes, unresponsive } from '../../theory/quorums/fault-sets.ts';
import { Facts } from '../facts/facts.ts';
import { mentioned } from '../facts/mentions.ts';
import { mostFailing } from '../facts/quorum-facts.ts';
import type { FixCandidate } from './candidates.ts';
import { literalIn } from './weights.ts';

/** Each round relieves one set of validators that can fail together. */
const maxRounds = 24;

/** Whether the members vote with unequal stakes. More members would then need stake that nobody has. */
export function isStaked({ nodes, protocols }: System, { members, protocol }: Deployment): boolean {
  const areUnequal = new Set(members.map((node) => nodes[node]?.weight)).size > 1;
  return areUnequal && mentioned(protocols[protocol]?.requirements, 'given').has('byzantine_weight');
}

/** Whether stake decides the votes and is written down, even if all members have the same. */
export function hasWrittenStakes(system: System, deployment: Deployment): boolean {
  const isWritten = deployment.members.some((node) => system.nodes[node]?.weight !== 1);
  return isWritten && mentioned(system.protocols[deployment.protocol]?.requirements, 'given').has('byzantine_weight');
}

/** Moves stake away from the validators that can fail together, until the others have a quorum. The total stays the same. */
export function* stakeMoves(
  code: SystemCode,
  system: System,
  deployment: Deployment,
  model: FaultModel | null,
  margin: number = 0,
): Generator<FixCandidate> {
  const { members, quorums } = deployment;
  const thresholds = quorums.flatMap((quorum) => (quorum.system?.kind === 'weighted' ? quorum.system.threshold : []));
  if (model === null || thresholds.length === 0) return;
  const literals = stakeLiterals(code, system, members);
  const weights = members.map((node) => system.nodes[node]?.weight ?? 1);
  // Stake moves in whole units of the last digit that is written.
  const scale = [1, 1e2, 1e3, 1e4, 1e6].find((by) => weights.every((weight) => Math.abs(weight * by - Math.round(weight * by)) < 1e-6));
  if (scale === undefined) return;
  const before = system.nodes.map(({ weight }) => Math.round(weight * scale));
  const total = sumOf(members, before);
  const most = total - scale * Math.max(...thresholds);
  const spare = Math.floor((1 - margin) * most);
  const voters = new Set(members);
  const zones = system.zones.map(({ nodes }) => nodes.filter((node) => voters.has(node)));
  const survived = zones.filter((nodes) => nodes.length > 1 && sumOf(nodes, before) <= most);
  // Safety can demand strictly less than what a quorum can spare.
  for (const limit of [spare, spare - 1]) {
    for (const models of [system.faultModels, [model]]) {
      const rebalance = (kept: readonly number[][]): number[] | null =>
        rebalanced(new Facts(system, deployment, null), models, kept, before, [...literals.keys()], limit);
      const after = rebalance(survived) ?? (survived.length > 0 ? rebalance([]) : null);
      if (after === null) continue;
      const changed = [...literals].filter(([node]) => after[node] !== before[node]);
      const donors = changed.flatMap(([node]) => ((after[node] as number) < (before[node] as number) ? node : []));
      const takers = changed.flatMap(([node]) => (donors.includes(node) ? [] : node));
      // Rounded up, so that moving the stated share by hand is enough too.
      const share = formatRatio(Math.ceil((10_000 * (sumOf(donors, before) - sumOf(donors, after))) / total) / 10_000);
      const values = changed.map(([node, { span }]) => ({ span, value: (after[node] as number) / scale }));
      const target = takers.length > 3 ? `${takers.length} other members` : listed(nodeNames(system, takers));
      yield {
        title: `Move ${share} of the stake from ${ownerOf(system, model, donors)} to ${target}`,
        action: `Move ${share} of the stake away from ${nameOwners(system, model, donors)}`,
        edits: values.map(({ span, value }) => ({ span, text: total === scale ? `${Number((100 * value).toFixed(4))}%` : String(value) })),
        cost: 0.5,
        key: `stakes ${after}`,
        overrides: { literals: Object.fromEntries(values.map(({ span, value }) => [textKey(span), value])) },
      };
    }
  }
}

function sumOf(nodes: readonly number[], stakes: readonly number[]): number {
  return nodes.reduce((sum, node) => sum + (stakes[node] as number), 0);
}

/** The members whose stake is a number of its own in the text. */
function stakeLiterals(code: SystemCode, { nodes, groups }: System, members: readonly number[]): Map<number, Expression> {
  return new Map(
    members.flatMap((node) => {
      const { index = -1, first = 0, size } = groups[nodes[node]?.group ?? -1] ?? {};
      const value = code.groups[index]?.attributes.find(({ name }) => name === 'stake' || name === 'weight')?.value;
      const literal = value?.kind === 'list' ? literalIn(value.items[node - first]) : size === 1 && literalIn(value);
      return literal ? [[node, literal] as const] : [];
    }),
  );
}

/**
 * Stakes with which no allowed faults take more than `limit`, or null if none are found. Throws OutOfWork.
 * @param zones the members of zones that must not grow beyond the limit either, although no fault model may let them fail.
 */
function rebalanced(
  facts: Facts,
  models: readonly FaultModel[],
  zones: readonly number[][],
  before: readonly number[],
  movable: readonly number[],
  limit: number,
): number[] | null {
  const stakes = [...before];
  const full = new Set<number>();
  const { members } = facts;
  const work = facts.work();
  for (let round = 0; round < maxRounds; round++) {
    const system = { ...facts.system, nodes: facts.system.nodes.map((node) => ({ ...node, weight: stakes[node.index] as number })) };
    const worst = models
      .map((model) => mostFailing({ system, members, model }, unresponsive, true, work))
      .find(({ value }) => value > limit);
    const excessIn = (zone: readonly number[]): number => sumOf(zone, stakes) - Math.max(limit, sumOf(zone, before));
    const heavy = worst ? goneNodes(system, worst.faults) : zones.find((zone) => excessIn(zone) > 0);
    if (heavy === undefined) return round === 0 ? null : stakes;
    const failed = new Set(heavy);
    for (const node of failed) full.add(node);
    const donors = movable.filter((node) => failed.has(node));
    const takers = movable.filter((node) => !full.has(node));
    const excess = worst ? worst.value - limit : excessIn(heavy);
    if (takers.length === 0 || sumOf(donors, stakes) - donors.length < excess) return null;
    // Stake that an earlier round has brought here leaves first, so that none moves needlessly.
    const gains = stakes.map((stake, node) => Math.max(0, stake - (before[node] as number)));
    const returned = Math.min(excess, sumOf(donors, gains));
    for (const [node, part] of fromLargest(donors, gains, returned)) (stakes[node] as number) -= part;
    for (const [node, part] of fromLargest(donors, stakes, excess - returned)) (stakes[node] as number) -= part;
    const room = stakes.map((stake) => limit - stake);
    for (const [node, part] of fromLargest(takers, room, excess)) (stakes[node] as number) += part;
  }
  return null;
}

/** Splits a whole amount among the nodes with the largest values, so that what is left of those values is level. */
function fromLargest(nodes: readonly number[], values: readonly number[], amount: number): [node: number, part: number][] {
  const sorted = nodes.toSorted((a, b) => (values[b] as number) - (values[a] as number));
  let [count, left] = [0, -amount];
  for (const node of sorted) {
    if (count > 0 && left >= count * (values[node] as number)) break;
    left += values[node] as number;
    count++;
  }
  const level = Math.floor(left / count);
  return sorted.slice(0, count).map((node, at) => [node, (values[node] as number) - level - Number(at < left - level * count)]);
}

/** Names the zones or domains of the fault model that hold these nodes, or else the nodes. */
function ownerOf(system: System, model: FaultModel, nodes: readonly number[]): string {
  const owners = listOwners(system, model, nodes);
  return owners.includes(-1) ? listed(nodeNames(system, nodes)) : zonesPhrase(system, owners);
}

function nameOwners(system: System, model: FaultModel, nodes: readonly number[]): string {
  const owners = listOwners(system, model, nodes);
  const names = owners.includes(-1) ? nodeNames(system, nodes) : owners.map((zone) => system.zones[zone]!.name);
  return names.length > 1 ? counted(nodes.length, 'member') : listed(names);
}

function listOwners(system: System, model: FaultModel, nodes: readonly number[]): number[] {
  const zones = model.budgets.flatMap(zonesOfBudget);
  return [...new Set(nodes.map((node) => zones.find((zone) => system.zones[zone]?.nodes.includes(node)) ?? -1))];
}
