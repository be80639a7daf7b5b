import { Memo } from '../../../base/memo.ts';
import { ifDecided } from '../../../base/work.ts';
import { selectNetworkNodes } from '../../../language/model/management-nodes.ts';
import { keepNodes } from '../../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Sample } from '../../../theory/graphs/faults/figures.ts';
import { minPlottedNodes, type Profile, profileNetwork } from '../../../theory/graphs/profile.ts';
import { listMeanLatencies } from '../../../theory/paths/arcs.ts';
import { separateSides } from '../../../theory/paths/sides.ts';
import { classesFingerprint } from '../../facts/links.ts';
import { countUnmeasuredLinks, isSplit, listSidesAfter } from '../../facts/network-figures.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import { factsOfNetwork } from '../../rules/whole-network.ts';
import { describeDamage } from '../../wording/network-words.ts';
import { listBusiestLinks } from './busiest-links.ts';
import { concreteFailure } from './columns.ts';
import { listLimits } from './network-limits.ts';
import type { Robustness, RobustnessCase, TopologyOverview, TopologyUnderFaults } from './system-overview.ts';

const profiles = new Memo<Profile>(2_000);

/** Null for a full mesh. Without an effort, it is quick and leaves out the fault models. */
export function describeTopology(system: System, effort: number | null): TopologyOverview | null {
  const { network, nodes, faultModels } = system;
  if (network.complete || network.from.length === 0) return null;
  const isQuick = (effort ?? 1) <= 1;
  const kept = selectNetworkNodes(system);
  if (kept.length === 0) return null;
  const key = `${isQuick} ${nodes.length} ${classesFingerprint(network).text} ${listMeanLatencies(network)} ${system.managementNodes}`;
  const own = kept.length < nodes.length ? keepNodes(network, kept) : network;
  const { singlePoints, worstNode, core, ...profile } = profiles.get(key, () => profileNetwork(own, kept.length, isQuick));
  const nameAll = (positions: readonly number[]): string[] =>
    nodeNames(
      system,
      positions.map((position) => kept[position]!),
    );
  const hasLatencies = network.classes.some(({ span }) => span !== null);
  const members = core?.map((position) => kept[position]!) ?? kept.filter((node) => !profile.planes || network.hosts?.[node]);
  const busiestLinks = effort === null ? [] : listBusiestLinks(system, effort);
  return {
    ...profile,
    ...(core && { behindHosts: kept.length - core.length }),
    unmeasuredLinks: hasLatencies ? countUnmeasuredLinks(system) : profile.links,
    cutNodes: singlePoints && nameAll(singlePoints.points),
    bridges: singlePoints?.bridges.map(nameAll) ?? null,
    worstNode: worstNode && { name: nodes[kept[worstNode.node]!]!.name, cutsOff: worstNode.cutsOff },
    faultModels:
      effort === null ? [] : faultModels.flatMap((model) => ifDecided(() => describeUnder(system, model, members, effort)) ?? []),
    ...(busiestLinks.length > 0 && { busiestLinks }),
  };
}

function describeUnder(system: System, model: FaultModel, members: readonly number[], effort: number): TopologyUnderFaults {
  const harm = factsOfNetwork(system, model, { effort }, members).figures.get('connected_share');
  const { value, bound, sample } = harm;
  const damage = describeDamage(system, harm);
  return {
    name: model.name,
    share: { least: bound, most: value },
    damage,
    failure: damage === null ? null : concreteFailure(system, { declared: model, model }, [], harm),
    ...(sample && {
      draws: {
        count: sample.values.length,
        mean: averageDraws(sample),
        worst: sample.values.reduce((least, each) => Math.min(least, each), 1),
        isExact: sample.isExact,
      },
    }),
  };
}

/** Without an effort, it only has the goals. */
export function plotRobustness(system: System, effort: number | null): Robustness | undefined {
  const { network, nodes, faultModels } = system;
  if (network.complete || network.from.length === 0 || nodes.length < minPlottedNodes) return undefined;
  const goals = modelsOf(system).flatMap((each) => {
    const model = each?.name ?? null;
    const limits = listLimits(system, 'connected_share', model);
    return limits.length > 0 ? { model, share: Math.max(...limits) } : [];
  });
  return { goals, cases: effort === null ? [] : faultModels.flatMap((model) => ifDecided(() => plotCase(system, model, effort)) ?? []) };
}

function plotCase(system: System, model: FaultModel, effort: number): RobustnessCase {
  const facts = factsOfNetwork(system, model, { effort });
  const harm = facts.figures.get('connected_share');
  const { sample, value, bound } = harm;
  // The search only keeps faults that cut a survivor off, but the model takes its nodes away all the same.
  const isHarmless = !sample && !isSplit(harm);
  const damage = isHarmless ? { faults: facts.family.maximum(['crash'], facts.deployment.members, facts.work()).faults, cut: [] } : harm;
  const sizes = separateSides(listSidesAfter(facts, damage)).map(({ length }) => length);
  return { model: model.name, sizes, mean: sample ? averageDraws(sample) : null, isExact: sample?.isExact ?? value === bound };
}

function averageDraws({ values }: Sample): number {
  return values.reduce((sum, each) => sum + each, 0) / values.length;
}
