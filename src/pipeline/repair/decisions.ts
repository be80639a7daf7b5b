import { mentioned, withDependencies } from '../../analysis/facts/mentions.ts';
import { argumentFixes, type FixCandidate, groupsOf } from '../../analysis/fixes/candidates.ts';
import { copyOf, listCopyGrowth, spreadChange } from '../../analysis/fixes/copy-fixes.ts';
import { linkEachOther } from '../../analysis/fixes/new-links.ts';
import { Regions } from '../../analysis/fixes/regions.ts';
import { listHubGroups } from '../../analysis/fixes/relay-fixes.ts';
import { hasWrittenStakes, stakeMoves } from '../../analysis/fixes/stake-moves.ts';
import { thresholdFixes } from '../../analysis/fixes/threshold-fixes.ts';
import { literalOf, type Value } from '../../analysis/fixes/values.ts';
import { goalKinds } from '../../analysis/goals/index.ts';
import { componentOf, serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { Outage } from '../../analysis/services/what-if.ts';
import { findCopy } from '../../base/copy-names.ts';
import { once } from '../../base/once.ts';
import { contains } from '../../base/source.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { argumentKey } from '../../language/model/expand/context.ts';
import type { Deployment, NodeGroup, System } from '../../language/model/system.ts';
import type { ConstantCode, SystemCode } from '../../language/model/system-code.ts';
import type { Decision, Option } from './decision.ts';
import { groupDecision, reserveCapacity } from './group-decisions.ts';
import type { Version } from './trials.ts';

/* What a repair may change. Goals, fault models, needs, `accept` lines and facts, such as capacities, aren't among it. */

/** The values of a setting that are tried in each round, and in all. */
const values = { perRound: 2, near: 6, far: 10 };

/** The rounds that a setting waits: if its requirement recommends another one, and if it is a switch that nothing points to. */
const delays = { secondChoice: 3, unrelatedSwitch: 1 };

/** A count that is at least this large changes by at least this share, which leaves a margin. */
const largeCounts = { from: 16, leastChange: 0.25 };

/** A timer that is cut further is no ordinary setting, even if its product accepts it. */
const leastShareOfTime = 0.1;

/** Stakes shift every day, so those that can fail together stay this share below what a quorum can spare. */
const stakeMargin = 0.1;

/** Of equally good choices, the one that the setting's documentation prefers wins. */
const costOfUsualChoice = 0.9;

/** @param shared the constants that other systems or files need as they are. */
export function decisionsOf({ checked: { code }, system, errors, risks }: Version, shared: ReadonlySet<string>): Decision[] {
  const failing = [...errors, ...risks].flatMap((problem) => copyOf(code, problem)?.name ?? []);
  const regions = new Regions(code, system);
  const ofGoals = goalKinds.service.flatMap((kind) => kind.listDecisions?.(code, system) ?? []);
  const all = [
    ...system.groups.map((group) => groupDecision({ code, system, regions, shared }, group)),
    ...system.deployments.flatMap((deployment) => settingsOf(code, system, deployment)),
    ...ofGoals.map((listValues) => decision(listValues, ({ isOfService }) => (isOfService ? 0 : null))),
    ...system.groups.flatMap((group) => capacityDecision(code, group)),
    ...linkDecisions(code, system),
    ...copyDecisions(code, system),
  ];
  const fixed = [...fixedConstants(code), ...code.constants.filter(({ name }) => shared.has(name))];
  const isFree = ({ span }: TextEdit): boolean => span.uri === code.uri && !fixed.some(({ value }) => contains(value.span, span));
  return all.map((each) => ({
    ...each,
    options: once(() =>
      each
        .options()
        .map((option) => spreadChange(code, option, failing))
        .filter(({ edits }) => edits.length > 0 && edits.every(isFree)),
    ),
  }));
}

/** The constants that anything but sizes and settings depends on. */
function fixedConstants(code: SystemCode): ConstantCode[] {
  const { constants, groups } = code;
  const free = { shapes: null, runs: null, scenarios: null, explorations: null, protocols: null, adversaries: null, specifications: null };
  const names = mentioned(
    { ...code, ...free, groups: groups.map(({ attributes }) => attributes), constants: constants.map(({ value }) => value) },
    'constant',
  );
  return constants.filter(({ name }) => names.has(name));
}

/** The search tries the nearest values, and some of the others up to the farthest. */
function decision(valuesOf: () => readonly Value[], delayFor: Decision['delayFor']): Decision {
  const options = (): Option[] => {
    const all = valuesOf();
    const step = Math.ceil((all.length - values.near) / values.far);
    const tried = all.filter((_, at) => at < values.near || (all.length - 1 - at) % step === 0);
    const roundOf = (value: Value): number | null => (tried.includes(value) ? Math.floor(tried.indexOf(value) / values.perRound) : null);
    return all.map((value, at) => ({ ...value, distance: at, round: roundOf(value) }));
  };
  return { options, delayFor };
}

function settingsOf(code: SystemCode, system: System, deployment: Deployment): Decision[] {
  const { index, called } = deployment;
  const protocol = system.protocols[deployment.protocol];
  const copies = protocol?.sharding?.attributes.find(({ name }) => name === 'copies');
  const countsOfCopies = mentioned(protocol && withDependencies(protocol, copies?.value), 'parameter');
  const mayLowerQuorum = once(() => {
    const graph = serviceGraphOf(system);
    return deployment.members
      .slice(0, values.near)
      .some((node) => !new Outage(graph, { nodes: [node] }).isUp(componentOf(system, deployment)));
  });
  const ofArguments = deployment.arguments.flatMap((argument, at) => {
    const { name, value } = argument;
    const isChoice = typeof value === 'boolean' || typeof value === 'string';
    const delayFor: Decision['delayFor'] = ({ deployments, groups }) => {
      const parameters = deployments.get(index);
      if (parameters === undefined) return null;
      if (parameters.has(name)) return parameters.get(name) === 'first' ? 0 : delays.secondChoice;
      return isChoice && groupsOf(system, deployment.members).some((group) => groups.has(group.index)) ? delays.unrelatedSwitch : null;
    };
    const parameter = protocol?.parameters[at];
    const type = parameter?.type.kind;
    const offer = ({ title, edits, cost, overrides }: FixCandidate): Value[] => {
      const factor =
        Number(overrides?.arguments?.[argumentKey(index, name)] ?? Object.values(overrides?.constants ?? {})[0]) / Number(value);
      if (type === 'Int' && Number(value) >= largeCounts.from && Math.abs(factor - 1) < largeCounts.leastChange) return [];
      const choice = overrides?.arguments?.[argumentKey(index, name)];
      const isUsual = typeof choice === 'string' && parameter?.documentation.includes(`Repairs prefer "${choice}".`);
      const isProposal = type === 'Duration' ? factor < leastShareOfTime : type === 'Int' && factor < 1 && countsOfCopies.has(name);
      return [
        {
          title: overrides?.constants ? title : `${title} in \`${called}\``,
          edits,
          cost: isUsual ? costOfUsualChoice : Math.max(cost, Number(value === true)),
          isProposal,
        },
      ];
    };
    const directions = [argumentFixes(code, system, deployment, argument), ...thresholdFixes(code, system, deployment, new Set([name]))];
    return directions.map((candidates) => ({ ...decision(() => [...candidates].flatMap(offer), delayFor), mayLowerQuorum }));
  });
  if (!hasWrittenStakes(system, deployment)) return ofArguments;
  const moves = (): Value[] =>
    system.faultModels.flatMap((model) => [
      ...stakeMoves(code, system, deployment, model, stakeMargin),
      ...stakeMoves(code, system, deployment, model),
    ]);
  return [...ofArguments, decision(moves, ({ deployments }) => (deployments.has(index) ? 1 : null))];
}

/** Other links are quick fixes, which come before the search. These may only help once the group has grown. */
function linkDecisions(code: SystemCode, system: System): Decision[] {
  return listHubGroups(code, system).map((group) =>
    decision(
      () => [linkEachOther(code, system, group)],
      ({ groups }) => (groups.has(group.index) ? 0 : null),
    ),
  );
}

/** The most copies that a repair adds to an array. */
const maxAddedCopies = 6;

/** One decision for each array whose copies have single nodes. */
function copyDecisions(code: SystemCode, system: System): Decision[] {
  const growing = system.groups.filter(({ index }) => listCopyGrowth(code, system, index, 1).length > 0);
  return [...Map.groupBy(growing, ({ name }) => findCopy(code.copies, name)?.count).values()].map((own) =>
    decision(
      () =>
        listCopyGrowth(code, system, own[0]?.index ?? -1, maxAddedCopies).map(({ title, edits, added }) => ({
          title,
          edits,
          cost: 2 * added,
        })),
      ({ groups }) => (own.some(({ index }) => groups.has(index)) ? 0 : null),
    ),
  );
}

const largerMachines = [1.25, 1.5, 2, 3, 4, 6, 8];

/** More nodes don't relieve a leader, or the owner of a hot key. */
function capacityDecision(code: SystemCode, group: NodeGroup): Decision[] {
  const written = literalOf(code.groups[group.index]?.attributes ?? [], 'capacity');
  if (typeof written?.value !== 'number') return [];
  const { value, span } = written;
  const larger = largerMachines.map((factor): Value => {
    const text = `${Math.ceil(value * factor)}/s`;
    const title = `Give \`${group.name}\` machines that each serve ${text} instead of ${value}/s`;
    return { title, cost: factor, isProposal: true, edits: [{ span, text }] };
  });
  const delayFor: Decision['delayFor'] = ({ groups, hasTraffic }) => (hasTraffic && groups.has(group.index) ? delays.secondChoice : null);
  return [{ ...decision(() => larger, delayFor), reserve: reserveCapacity(code, group) }];
}
