import { WeakMemo } from '../../../base/memo.ts';
import { sameSpan } from '../../../base/source.ts';
import { hottestShare } from '../../../base/traffic.ts';
import { formatRoundedRate, listed } from '../../../base/units.ts';
import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import { addAsides, findFact } from '../../../findings/explanation/explanation.ts';
import type { Finding, Witness } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { Service } from '../../../language/model/service.ts';
import { hasGoal } from '../../../language/model/service.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Breach, Course, Engine, Violation } from '../../engine/index.ts';
import { mentioned, withDependencies } from '../../facts/mentions.ts';
import { moreZonesAdvice } from '../../fixes/fatal-failures.ts';
import { type Advice, acceptHead, adviseRepair, canGrow, narrowest, orAccept } from '../../harms/accept-lines.ts';
import { explainBreach, findBrokenRule, nameComponent, traceBreach } from '../../harms/breach.ts';
import { adviseOnPair } from '../../harms/pairs.ts';
import { adviseSharing } from '../../harms/shared-load.ts';
import { explainViolation } from '../../harms/violation.ts';
import { rateLongStop } from '../../needs/stated-outages.ts';
import { failuresIn } from '../../needs/what-if.ts';
import type { Disruption } from '../../rules/disruptions.ts';
import { explainNeeds, foldNodeNames } from '../../services/chain-facts.ts';
import { componentAt, deploymentsNeededBy, directNeedsOf, isMet, leavesOf, neededBy, type ServiceGraph } from '../../services/graph.ts';
import { copiesOf, primaryOf } from '../../services/stores.ts';
import { poolsBehind } from '../../services/traffic/pools.ts';
import type { Link } from '../../services/what-if.ts';
import { neededFirst } from '../../services/what-if.ts';
import { nameOf } from '../../wording/service-words.ts';
import { cutWitness, faultSetWitness } from '../../wording/witnesses.ts';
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
  const chain = traceBreach(engine, service.index, breach);
  const rootOf = (links: readonly Link[]): readonly number[] => {
    const reason = links.at(-1)?.reason;
    return reason?.kind === 'nodes' ? reason.nodes : [];
  };
  const nodes = rootOf(chain);
  const under = hasFaults(faults) || how === 'partition' || breach.cut ? model : null;
  const stopped = chain.length === 0 ? [] : deploymentsNeededBy(graph, service.index);
  const spans = stopped
    // A deployment's own finding is about its members, not about what they depend on.
    .filter((component) => componentAt(graph, component).members.some((member) => nodes.includes(member)))
    .filter((component) => `${rootOf(traceBreach(engine, component, breach))}` === `${nodes}`)
    .flatMap((component) => system.deployments[componentAt(graph, component).index]?.nameSpan ?? []);
  const related = all.filter(
    (other) => isOnlyStop(other, under) && other.witness?.kind === 'fault-set' && spans.some((span) => sameSpan(span, other.span)),
  );
  const accept = acceptHead('stops', service.name, narrowest(system, under));
  const rule = findBrokenRule(engine, chain, model);
  const cause = rule && related.find(({ span }) => sameSpan(span, rule.facts.deployment.nameSpan));
  const mistake = allNodesHelp(chain, engine) ?? sharedLoadHelp(chain, graph) ?? storeHelp(chain, graph, under);
  const explanation = explainBreach(engine, service.index, model, breach);
  const remedy =
    mistake ??
    overloadHelp(chain, graph) ??
    settingsHelp(rule) ??
    independenceHelp(chain, graph) ??
    remedyFor(system, model, how, explanation);
  const adviceWith = (text: string): Advice => orAccept(`${text}${narrowerGoals(engine, service, under)}`, accept);
  const asides = [...otherLosses(engine, service, chain, breach), ...otherSinglePoints(engine, service.index, under, faults)];
  const finding: Finding = {
    code: 'DS3901',
    severity: 'error',
    span: service.nameSpan,
    ...tell(addAsides(explanation, asides)),
    ...serviceStops(service, under),
    why: cause?.why,
    ...adviceWith(remedy ?? adviseOnPair(engine, chain) ?? 'Add redundancy in other failure domains'),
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

function remedyFor(system: System, model: FaultModel | null, how: Breach['how'], { facts }: Explanation): string | null {
  if (how === 'too-few') return moreZonesAdvice(system, model?.budgets ?? []);
  const lost = findFact(facts, 'lost-relay');
  if (lost) return `Add a \`link\` that gives \`${lost.from}\` a route without \`${lost.relay}\``;
  return how === 'apart' ? 'Add a `link` between the parts that are cut off' : 'Give each side everything that it needs';
}

/** More nodes don't help one that gets all calls, or all calls of one key. */
function overloadHelp(chain: readonly Link[], graph: ServiceGraph): string | null {
  const last = chain.at(-1);
  if (last?.reason.kind !== 'nodes' || last.reason.load?.usual === undefined) return null;
  const { nodes, load } = last.reason;
  const { keys, parts } = poolsBehind(graph, last.component).find(({ pool }) => `${pool.nodes}` === `${nodes}`)?.pool ?? {};
  const ofOneKey = keys ? (load.rate * hottestShare(keys, Infinity)) / hottestShare(keys, nodes.length) : 0;
  if (ofOneKey >= load.capacity)
    return `The hottest key alone gets ${formatRoundedRate(ofOneKey, 4)}, so split it, or put a cache in front`;
  if (parts) return `The calls come in ${parts} parts with one node each, so add parts and nodes, or raise the \`capacity\``;
  return load.isOfBusiest && !keys ? 'One node serves all calls, so raise its `capacity`, or put a cache in front' : 'Add capacity';
}

/** Alternatives don't share calls: one of them gets all. */
function sharedLoadHelp(chain: readonly Link[], graph: ServiceGraph): string | null {
  const last = chain.at(-1);
  if (last?.reason.kind !== 'nodes' || !last.reason.load?.capacity) return null;
  return adviseSharing(graph, last.component, last.reason.nodes);
}

/** Offers to require only the fault models that the service survives. */
function narrowerGoals(engine: Engine, { index, survives }: Service, model: FaultModel | null): string {
  const others = survives || model === null ? [] : engine.system.faultModels.filter((each) => staysUp(engine.assess(index, each)) === true);
  return others.length === 0 ? '' : `, require only \`survives ${others.map(({ name }) => name).join(', ')}\``;
}

/** The chain names one need that is lost. Repairing it isn't enough if the same faults take other nodes from the same service. */
function otherLosses({ system, graph, outageOf }: Engine, service: Service, chain: readonly Link[], { faults }: Breach): Fact[] {
  // A `survives` line lists its own causes.
  if (service.survives && hasFaults(faults)) return [];
  const last = chain.at(-1);
  if (last?.reason.kind !== 'nodes' || last.reason.load || componentAt(graph, last.component).kind !== 'service') return [];
  const named = new Set(last.reason.nodes);
  const { isNodeUp } = outageOf(failuresIn(system, faults));
  const lost = componentAt(graph, last.component).needs.filter((need) => !isMet(need, isNodeUp, () => true));
  const others = leavesOf(lost).nodes.filter((node) => !named.has(node));
  return others.length === 0
    ? []
    : [{ kind: 'also-lacks', name: componentAt(graph, last.component).name, names: foldNodeNames(graph, others) }];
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

  const index = system.protocols[facts.deployment.protocol]?.requirements.indexOf(requirement);
  const own = all.filter(({ span, requirementKind }) => requirementKind === requirement.kind && sameSpan(span, facts.deployment.nameSpan));

  const candidates = own.filter(({ faultModel = facts.model?.name }) => faultModel === facts.model?.name);
  const cause = candidates.find(({ requirementIndex }) => requirementIndex === index) ?? candidates[0];
  const model = cause !== undefined && cause.faultModel === undefined ? null : facts.model;
  const ofPart = cause?.explanation ?? explainViolation(requirement, failure, facts);
  const explanation: Explanation = {
    ...ofPart,
    subject: nameComponent(engine, service.index),
    outcome: { kind: 'harmed', outcomes: ['stops'] },
    facts: [...explainNeeds(graph, chain), ...ofPart.facts],
  };
  const finding: Finding = {
    code: 'DS3901',
    severity: 'error',
    span: service.nameSpan,
    ...tell(explanation),
    ...serviceStops(service, model),
    why: cause?.why,
    help: cause?.help ?? `Fix \`${facts.deployment.called}\`.`,
    acceptedHelp: cause?.acceptedHelp,
    notes: cause?.notes ?? [],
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
    severity: rateLongStop(system, service.index, model),
    span: service.nameSpan,
    ...tell({ ...explainBreach(engine, service.index, model, breach), outcome: { kind: 'outage', time: length, isBound: true } }),
    ...serviceStops(service, model),
    ...orAccept(
      breach.how === 'partition' ? 'Give each side everything that it needs' : 'Add nodes',
      acceptHead('stops', service.name, model.name),
    ),
    witness: cutWitness(system, breach.faults, breach.sides),
    numbers: length === null ? {} : { longest_stop: length },
    sharedCause: disruptionCause(system, model, breach),
  };
}

/** The searches treat nodes that are paused or cut off as nodes that lose all messages, which the witness must not call them. */
export function breachWitness(system: System, model: FaultModel | null, { faults, how, sides }: Breach): Witness {
  if (how !== 'too-few') return cutWitness(system, faults, sides);
  const mayOmit = (node: number): boolean =>
    model?.budgets.some((budget) => budget.kind === 'omission' && budget.nodes.includes(node)) === true;
  const silent = nodeNames(
    system,
    faults.omitting.filter((node) => !mayOmit(node)),
  );
  return { ...faultSetWitness(system, faults), ...(silent.length > 0 && { silent }) };
}
