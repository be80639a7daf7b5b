import type { Finding, Label, Witness } from '../../../base/finding.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { sameSpan } from '../../../base/source.ts';
import { hottestShare } from '../../../base/traffic.ts';
import { formatDuration, listed } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Service } from '../../../language/model/service.ts';
import { hasGoal } from '../../../language/model/service.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { goneNodes, hasFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Breach, Course, Engine, Violation } from '../../engine/index.ts';
import { mentioned, withDependencies } from '../../facts/mentions.ts';
import { moreZonesAdvice } from '../../fixes/fatal-failures.ts';
import { type Advice, acceptHead, adviseRepair, canGrow, orAccept } from '../../harms/accept-lines.ts';
import { hasOtherPartitions } from '../../needs/service-graph.ts';
import { failuresIn } from '../../needs/what-if.ts';
import { replayNote } from '../../replay/replays.ts';
import { failurePhrase } from '../../rules/breaking-faults.ts';
import type { Disruption } from '../../rules/disruptions.ts';
import { componentAt, deploymentsNeededBy, directNeedsOf, isMet, leavesOf, neededBy, type ServiceGraph } from '../../services/graph.ts';
import { copiesOf, primaryOf } from '../../services/stores.ts';
import { poolsBehind } from '../../services/traffic/pools.ts';
import type { Link } from '../../services/what-if.ts';
import { neededFirst } from '../../services/what-if.ts';
import { rateText } from '../../wording/load-words.ts';
import { chainText, nameOf, nodesText } from '../../wording/service-words.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { faultNote, faultPhrase, joined, nodesOfGroup } from '../../wording/words.ts';
import { headlineOf } from '../requirements/headline.ts';
import { staysUp } from './cases.ts';
import { otherSinglePoints } from './single-points.ts';

/** A finding about a service, with the findings of deployments that have the same root cause. */
export interface StopReport {
  readonly finding: Finding;
  readonly related: readonly Finding[];
  /** The nodes of which too few are left. Fixes move them or add to them. */
  readonly nodes: readonly number[];
  /** Set if the service misses a goal of a `survives` line. */
  readonly course?: Course;
  /** Whether the help points out a likely mistake, so that the titles of fixes must not replace it. */
  readonly keepsHelp?: boolean;
  /** The finding whose help it repeats. */
  readonly helpedBy?: Finding | undefined;
  /** The advice if no fix is found. */
  readonly unfixed?: Advice;
}

/** The fields that `accept stops of SERVICE` is matched against. */
export function serviceStops(
  { name }: Service,
  model: FaultModel | null,
): Pick<Finding, 'service' | 'outcome' | 'outcomes' | 'faultModel'> {
  return { service: name, outcome: 'stops', outcomes: ['stops'], ...(model && { faultModel: model.name }) };
}

/** The name to write after `under` in an `accept` line, so that it hides nothing under the other fault models. */
export function narrowest({ faultModels }: System, model: FaultModel | null): string | null {
  return model !== null && faultModels.length > 1 ? model.name : null;
}

export function modelLabels(model: FaultModel | null): Label[] {
  return model === null ? [] : [{ span: model.nameSpan, message: 'allows these faults' }];
}

export function chainOf({ system, outageOf }: Engine, component: number, { faults }: Breach): Link[] {
  const outage = outageOf(failuresIn(system, faults));
  return outage.isUp(component) ? [] : outage.chainOf(component);
}

/**
 * If a deployment can't spare a single one of some nodes, or its conditions cover all placements of its partitions, a count doesn't
 * explain why it stops. The sentence of its requirement does.
 */
function brokenRule(engine: Engine, chain: readonly Link[], model: FaultModel | null): Violation | null {
  const last = chain.at(-1);
  if (chain.length < 2 || last?.reason.kind !== 'nodes') return null;
  const isSharded = hasOtherPartitions(engine.system, last.component);
  if (!isSharded && last.reason.needed !== last.reason.total) return null;
  const { kind, members } = componentAt(engine.graph, last.component);
  const isOwn = members.length > 1 && last.reason.nodes.every((node) => members.includes(node));
  if (kind !== 'deployment' || !isOwn) return null;
  const [only, ...others] = ifDecided(() => engine.violationsOf(last.component, model)) ?? [];
  if (isSharded) return only ?? null;
  return only !== undefined && others.length === 0 && only.requirement.sentences.length > 0 ? only : null;
}

/** "if zone `a` fails: `db` needs `etcd`, and 1 of its 3 members is left" */
export function breachText(engine: Engine, service: number, breach: Breach, model: FaultModel | null, chain?: readonly Link[]): string {
  const phrase = breachPhrase(engine.system, breach, model);
  return `${phrase === null ? 'even with no faults' : `if ${phrase}`}: ${breachDetail(engine, service, breach, model, chain)}`;
}

/** "zone `a` fails", or null if nothing has to fail. */
export function breachPhrase(system: System, breach: Breach, model: FaultModel | null): string | null {
  const { faults, how } = breach;
  const mayPause = (node: number): boolean => {
    const budgets = model?.budgets.filter((budget) => 'nodes' in budget && budget.nodes?.includes(node)) ?? [];
    return budgets.some(({ kind }) => kind === 'timing') && !budgets.some(({ kind }) => kind === 'omission');
  };
  const paused = faults.omitting.filter(mayPause);
  const others = { ...faults, omitting: faults.omitting.filter((node) => !mayPause(node)) };
  const causes = [
    ...(hasFaults(others) ? [faultPhrase(system, others)] : []),
    ...(paused.length > 0 ? [`${listed(nodeNames(system, paused))} ${paused.length === 1 ? 'pauses' : 'pause'}`] : []),
    ...(how === 'partition' ? ['the network splits'] : []),
    ...(breach.cut ?? []).map((link) => `the link between ${joined(nodeNames(system, link).map((name) => `\`${name}\``))} is cut`),
  ];
  return causes.length === 0 ? null : joined(causes);
}

/** "`db` needs `etcd`, and 1 of its 3 members is left" */
export function breachDetail(
  engine: Engine,
  component: number,
  breach: Breach,
  model: FaultModel | null,
  chain: readonly Link[] = chainOf(engine, component, breach),
): string {
  const { graph } = engine;
  const rule = brokenRule(engine, chain, model);
  if (rule !== null) {
    const { detail } = headlineOf(rule.requirement, rule.failure, rule.facts);
    return chainText(graph, chain.with(-1, { component: rule.component, reason: { kind: 'failed' } }), `stops because ${detail}`);
  }
  if (chain.length > 0) return chainText(graph, chain);
  const [first = [], ...rest] = breach.sides;
  const apart = `${nodesText(graph, first)} can't reach ${nodesText(graph, rest.flat())}`;
  return `${first.length > 0 && rest.flat().length > 0 ? `${apart}, and ` : ''}no side has everything that it needs`;
}

/** Of the services that one cause stops, those with goals matter most, and then those at the top. */
const goalRank = 100;

const heights = new WeakMemo<ServiceGraph, readonly number[]>();

/** The length of the longest chain of needs from a component. */
function heightOf(graph: ServiceGraph, component: number): number {
  const all = heights.get(graph, () => {
    const found = graph.components.map(() => 0);
    const direct = directNeedsOf(graph);
    for (const each of neededFirst(graph)) found[each] = 1 + Math.max(0, ...(direct[each] ?? []).map((need) => found[need] ?? 0));
    return found;
  });
  return all[component] ?? 0;
}

/** DS3901 for faults that leave too few nodes, or separate them. */
export function breachReport(
  engine: Engine,
  service: Service,
  model: FaultModel | null,
  breach: Breach,
  all: readonly Finding[],
): StopReport {
  const { system, graph } = engine;
  const { faults, how, sides } = breach;
  const chain = chainOf(engine, service.index, breach);
  const rootOf = (links: readonly Link[]): readonly number[] => {
    const reason = links.at(-1)?.reason;
    return reason?.kind === 'nodes' ? reason.nodes : [];
  };
  const nodes = rootOf(chain);
  const under = hasFaults(faults) || how === 'partition' || breach.cut ? model : null;
  const stopped = chain.length === 0 ? [] : deploymentsNeededBy(graph, service.index);
  const spans = stopped
    .filter((component) => nodes.length > 0 && `${rootOf(chainOf(engine, component, breach))}` === `${nodes}`)
    .flatMap((component) => system.deployments[componentAt(graph, component).index]?.nameSpan ?? []);
  const related = all.filter(
    (other) => isOnlyStop(other, under) && other.witness?.kind === 'fault-set' && spans.some((span) => sameSpan(span, other.span)),
  );
  const accept = acceptHead('stops', service.name, narrowest(system, under));
  const rule = brokenRule(engine, chain, model);
  const cause = rule && related.find(({ span }) => sameSpan(span, rule.facts.deployment.nameSpan));
  // A single node is counted among its group, so that the note shows how much of the group is lost.
  const group = nodes.length === 1 ? system.groups[system.nodes[nodes[0] ?? -1]?.group ?? -1] : undefined;
  const note = faults.outages.length === 0 && !faults.domains ? null : faultNote(system, faults, group ? nodesOfGroup(group) : nodes);
  const mistake = allNodesHelp(chain, engine) ?? storeHelp(chain, graph, under);
  const remedy =
    mistake ?? overloadHelp(chain, graph) ?? settingsHelp(rule) ?? independenceHelp(chain, graph) ?? remedyFor(system, model, how);
  const adviceWith = (text: string): Advice => orAccept(`${text}${narrowerGoals(engine, service, under)}`, accept);
  const singlePoints = otherSinglePoints(engine, service.index, under, faults);
  const keyNotes = [...otherLosses(engine, service, chain, breach), ...singlePoints];
  const finding: Finding = {
    code: 'DS3901',
    severity: 'error',
    span: service.nameSpan,
    message: `${service.name} ${faults.omitting.length + faults.byzantine.length > 0 ? 'can stop' : 'stops'} ${breachText(engine, service.index, breach, model, chain)}.`,
    ...serviceStops(service, under),
    why: cause?.why ?? 'A service is down as soon as one of its needs is, and it must survive every fault model.',
    ...adviceWith(remedy ?? 'Add redundancy in other failure domains'),
    keyNotes,
    singlePointsNote: singlePoints[0],
    notes: [...(note === null || nodes.length === 0 ? [] : [note]), ...keyNotes, ...(under ? [replayNote] : [])],
    labels: modelLabels(under),
    witness: breachWitness(system, under, breach),
    sharedCause: `${system.name} ${under?.name} ${how} ${chain.length === 0 ? sides[0] : nodes.length === 0 ? service.name : nodes}`,
    sharedRank: heightOf(graph, service.index) + 1 + (hasGoal(service) ? goalRank : 0),
  };
  return {
    finding,
    related,
    nodes,
    keepsHelp: mistake !== null,
    ...(remedy === null && canGrow(system, nodes) && { unfixed: adviceWith(adviseRepair(system, nodes)) }),
  };
}

function remedyFor(system: System, model: FaultModel | null, how: Breach['how']): string | null {
  if (how === 'too-few') return moreZonesAdvice(system, model?.budgets ?? []);
  return how === 'apart' ? 'Add a second route between them' : 'Give each side everything that it needs';
}

/** More nodes don't help one that gets all calls, or all calls of one key. */
function overloadHelp(chain: readonly Link[], graph: ServiceGraph): string | null {
  const last = chain.at(-1);
  if (last?.reason.kind !== 'nodes' || last.reason.load?.usual === undefined) return null;
  const { nodes, load } = last.reason;
  const { keys, parts } = poolsBehind(graph, last.component).find(({ pool }) => `${pool.nodes}` === `${nodes}`)?.pool ?? {};
  const ofOneKey = keys ? (load.rate * hottestShare(keys, Infinity)) / hottestShare(keys, nodes.length) : 0;
  if (ofOneKey >= load.capacity) return `The hottest key alone gets ${rateText(ofOneKey)}, so split it, or put a cache in front`;
  if (parts) return `The calls come in ${parts} parts with one node each, so add parts and nodes, or raise the \`capacity\``;
  return load.isOfBusiest && !keys ? 'One node serves all calls, so raise its `capacity`, or put a cache in front' : 'Add capacity';
}

/** Offers to require only the fault models that the service survives. */
function narrowerGoals(engine: Engine, { index, survives }: Service, model: FaultModel | null): string {
  const others = survives || model === null ? [] : engine.system.faultModels.filter((each) => staysUp(engine.assess(index, each)) === true);
  return others.length === 0 ? '' : `, require only \`survives ${others.map(({ name }) => name).join(', ')}\``;
}

/** The chain names one need that is lost. Repairing it isn't enough if the same faults take other nodes from the same service. */
function otherLosses({ system, graph, outageOf }: Engine, service: Service, chain: readonly Link[], { faults }: Breach): string[] {
  // A `survives` line lists its own causes.
  if (service.survives && hasFaults(faults)) return [];
  const last = chain.at(-1);
  if (last?.reason.kind !== 'nodes' || last.reason.load || componentAt(graph, last.component).kind !== 'service') return [];
  const named = new Set(last.reason.nodes);
  const { isNodeUp } = outageOf(failuresIn(system, faults));
  const lost = componentAt(graph, last.component).needs.filter((need) => !isMet(need, isNodeUp, () => true));
  const others = leavesOf(lost).nodes.filter((node) => !named.has(node));
  return others.length === 0 ? [] : [`${nameOf(graph, last.component)} also needs ${nodesText(graph, others)}, of which too few are left.`];
}

/** More nodes don't help against a failed provider or damaged data, and a copy only counts with an `rto`. */
function storeHelp(chain: readonly Link[], graph: ServiceGraph, model: FaultModel | null): string | null {
  const last = chain.at(-1);
  if (last === undefined || model === null) return null;
  const groups = last.reason.kind === 'nodes' ? last.reason.nodes.map((node) => graph.nodes[node]?.component ?? -1) : [];
  const goals = `\`survives ${model.name} with (rto: …, rpo: …)\``;
  if (graph.copies && [...chain.map(({ component }) => component), ...groups].some((store) => copiesOf(graph, store).length > 0))
    return `To count on standbys, backups and rebuilds, write ${goals}`;
  if (last.reason.kind !== 'failed') return null;
  const primary = primaryOf(graph, last.component);
  if (primary !== last.component) return `Nothing rebuilds a standby, so let the service also use ${nameOf(graph, primary)}`;
  return componentAt(graph, last.component).kind === 'external'
    ? `Give ${nameOf(graph, last.component)} an alternative`
    : `Add a \`backup\` and write ${goals}`;
}

/** A group that is named without `atleast` means all of its nodes, which is seldom meant. */
function allNodesHelp(chain: readonly Link[], { graph }: Engine): string | null {
  const { component = -1, reason } = chain.at(-1) ?? {};
  if (reason?.kind !== 'nodes' || reason.needed !== reason.total || reason.total < 2 || reason.load) return null;
  if (componentAt(graph, component).kind === 'deployment') return null;
  const fewer = `fewer nodes are enough, write \`atleast(1, ${graph.nodes[reason.nodes[0] ?? -1]?.group})\``;
  const needed = neededBy(graph, component);
  const meant = graph.components.find(
    ({ kind, members }, at) => kind === 'deployment' && !needed.includes(at) && reason.nodes.every((node) => members.includes(node)),
  );
  return `If ${meant ? `you mean the deployment on these nodes, write \`needs ${meant.name}\`` : fewer}. Otherwise add an alternative`;
}

/** Names the settings behind a requirement, for the case that no change of them is safe enough to be a quick fix. */
function settingsHelp(rule: Violation | null): string | null {
  const protocol = rule?.facts.system.protocols[rule.facts.deployment.protocol];
  if (!rule || !protocol) return null;
  const read = mentioned(withDependencies(protocol, rule.requirement.condition), 'parameter');
  const names = protocol.parameters.flatMap(({ name, isDerived }) => (read.has(name) && !isDerived ? [name] : []));
  const { called, arguments: settings } = rule.facts.deployment;
  const shown = names.length === 1 ? names : names.filter((name) => settings.some((each) => each.name === name && each.span !== null));
  return shown.length === 0 ? null : `Review the ${shown.length === 1 ? 'setting' : 'settings'} ${listed(shown)} of \`${called}\``;
}

/** An alternative is useless if it needs something that fails together with the other alternatives. */
function independenceHelp(chain: readonly Link[], graph: ServiceGraph): string | null {
  const choice = chain.findIndex(({ reason }) => reason.kind === 'needs' && reason.among !== null);
  const [alternative, need] = choice < 0 ? [] : chain.slice(choice + 1);
  if (!alternative || !need || componentAt(graph, alternative.component).kind !== 'service') return null;
  return `Make ${nameOf(graph, alternative.component)} independent of ${nameOf(graph, need.component)}`;
}

function isOnlyStop({ outcomes, faultModel }: Finding, model: FaultModel | null): boolean {
  return outcomes?.join() === 'stops' && faultModel === model?.name;
}

/** DS3901 for a deployment that stops although enough of its members are up. */
export function violationReport(engine: Engine, service: Service, violation: Violation, all: readonly Finding[]): StopReport {
  const { system, graph } = engine;
  const { component, requirement, failure, facts } = violation;
  const calm = engine.outageOf({});
  const links = (calm.isUp(service.index) ? engine.outageOf({ components: [component] }) : calm).chainOf(service.index);
  const chain: Link[] = [...links.slice(0, -1), { component, reason: { kind: 'failed' } }];
  const { detail } = headlineOf(requirement, failure, facts);

  const index = system.protocols[facts.deployment.protocol]?.requirements.indexOf(requirement);
  const own = all.filter(({ span, requirementKind }) => requirementKind === requirement.kind && sameSpan(span, facts.deployment.nameSpan));

  const candidates = own.filter(({ faultModel = facts.model?.name }) => faultModel === facts.model?.name);
  const cause = candidates.find(({ requirementIndex }) => requirementIndex === index) ?? candidates[0];
  const model = cause !== undefined && cause.faultModel === undefined ? null : facts.model;
  const finding: Finding = {
    code: 'DS3901',
    severity: 'error',
    span: service.nameSpan,
    message: `${service.name} can stop: ${chainText(graph, chain, failurePhrase(requirement, failure, facts))}: ${detail}.`,
    ...serviceStops(service, model),
    why: cause?.why ?? 'A service is down as soon as one of its needs is.',
    help: cause?.help ?? `Fix \`${facts.deployment.called}\`.`,
    acceptedHelp: cause?.acceptedHelp,
    notes: cause?.notes ?? [],
    labels: cause?.labels ?? modelLabels(model),
    ...(cause?.witness && { witness: cause.witness }),
    sharedCause: cause?.sharedCause ?? `${system.name} ${model?.name} requirement of ${component}`,
    // A mistake in the settings, or one that also loses data, is better explained at the deployment.
    sharedRank: model !== null && cause !== undefined && isOnlyStop(cause, model) && cause.sharedCause === undefined ? chain.length : -1,
  };
  return { finding, related: cause === undefined ? [] : [cause], nodes: [], helpedBy: cause };
}

/** The `sharedCause` of the findings about how long these faults stop services. */
export function disruptionCause({ name }: System, model: FaultModel | null, { how, faults }: Breach): string {
  return `${name} ${model?.name} disruption ${how === 'partition' ? how : JSON.stringify(faults)}`;
}

/** DS3902: it survives the fault model in the end, but stops until a partition heals or a pause ends. */
export function disruptionFinding(engine: Engine, service: Service, { model, length }: Disruption, breach: Breach): Finding {
  const { system } = engine;
  return {
    code: 'DS3902',
    severity: 'warning',
    span: service.nameSpan,
    message: `${service.name} stops for up to ${formatDuration(length ?? Infinity)} ${breachText(engine, service.index, breach, model)}.`,
    ...serviceStops(service, model),
    why: 'A service works only where all of its needs can reach each other.',
    ...orAccept(
      breach.how === 'partition' ? 'Give each side everything that it needs' : 'Add nodes',
      acceptHead('stops', service.name, model.name),
    ),
    labels: modelLabels(model),
    witness: {
      kind: 'cut',
      nodes: nodeNames(system, goneNodes(system, breach.faults)),
      sides: breach.sides.map((side) => nodeNames(system, side)),
    },
    notes: [replayNote],
    numbers: length === null ? {} : { longest_stop: length },
    sharedCause: disruptionCause(system, model, breach),
  };
}

/** The searches treat nodes that are paused or cut off as nodes that lose all messages, which the witness must not call them. */
export function breachWitness(system: System, model: FaultModel | null, { faults, how, sides }: Breach): Witness {
  if (how !== 'too-few')
    return { kind: 'cut', nodes: nodeNames(system, goneNodes(system, faults)), sides: sides.map((side) => nodeNames(system, side)) };
  const mayOmit = (node: number): boolean =>
    model?.budgets.some((budget) => budget.kind === 'omission' && budget.nodes.includes(node)) === true;
  const silent = nodeNames(
    system,
    faults.omitting.filter((node) => !mayOmit(node)),
  );
  return { ...faultSetWitness(system, faults), ...(silent.length > 0 && { silent }) };
}
