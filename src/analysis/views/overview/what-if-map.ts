import { getOrInsert } from '../../../base/get-or-insert.ts';
import { type OutcomeName, outcomeNames } from '../../../findings/outcomes.ts';
import { isDomain } from '../../../language/model/domains.ts';
import { networkOf } from '../../../language/model/network/carriers.ts';
import { displayName } from '../../../language/model/product.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { marked } from '../../../theory/node-marks.ts';
import { buildDuctedGraph } from '../../../theory/paths/ducted-graph.ts';
import { type FaultSet, noFaults } from '../../../theory/quorums/fault-sets.ts';
import { alikeNodes, conditionsOf, type Engine, isRisk, type Recovery } from '../../engine/index.ts';
import { pauseSignatures, unknownPauses } from '../../facts/pause-times.ts';
import { isOnlyAcceptedLoss } from '../../goals/recovery/rows.ts';
import { findDemand } from '../../goals/staying-up/cases.ts';
import { unmodelledText } from '../../harms/gap-words.ts';
import { listCallers, reachesAllMembers } from '../../needs/callers.ts';
import { addCallers, isShaped, nodesOf } from '../../needs/needed-nodes.ts';
import { deploymentAt, serviceGraphOf } from '../../needs/service-graph.ts';
import { pausesAfter } from '../../needs/what-if.ts';
import { modelOf, modelsOf } from '../../rules/fault-models.ts';
import { isUnplaced } from '../../rules/gaps/unplaced-nodes.ts';
import { componentAt, leavesOf, type ServiceGraph } from '../../services/graph.ts';
import { listDependentNodes } from '../../services/stranded.ts';
import { uncheckedGoal } from '../../services/unchecked-goal.ts';
import { Outage } from '../../services/what-if.ts';
import type { AssessedOutage, GoalFigure } from '../../services/what-if-map.ts';
import { type MapCalls, type MapRow, maxColumns, type Pauses, uncheckedRule, type WhatIfMap } from '../../services/what-if-map.ts';
import type { ServiceSummary } from '../summary/service-summary.ts';
import type { CheckResults, Problem } from './cells.ts';
import { Cells } from './cells.ts';
import type { FaultCase } from './columns.ts';
import type { OverviewRow } from './system-overview.ts';

/** The data behind the what-if map of the system view. Throws OutOfWork. */
export function whatIfMapOf(input: CheckResults, overviewRows: readonly OverviewRow[]): WhatIfMap {
  const { system } = input;
  const outline = outlineMap(system, overviewRows);
  const { graph, hasByzantine } = outline;
  const cells = new Cells(input);
  const outages = plannedOutages(system);
  const crashes = plannedCrashes(system);
  const verdicts = new Map(input.services.map((verdict) => [verdict.service, verdict]));
  const rows = outline.rows.map((row): MapRow => {
    const { component } = row;
    const verdict = verdicts.get(component);
    const assess = (cases: readonly FaultCase[]): AssessedOutage => assessedOutage(cells, component, cases, verdict);
    const assessed = Object.fromEntries([...outages].map(([zone, cases]) => [zone, assess(cases)]));
    const assessedNodes = Object.fromEntries(
      crashes.flatMap(({ nodes, cases }) => {
        const answer = assess(cases);
        return nodes.map((node) => [node, answer]);
      }),
    );
    const unmet = verdict && (verdict.downtime?.holds === false || hasOpenGoal(verdict)) ? [uncheckedGoal(graph, component)] : [];
    const rules = [...conditionsOf(cells.engine, component, 'crash'), ...unmet];
    const byzantineRules = hasByzantine ? [...conditionsOf(cells.engine, component, 'byzantine'), ...unmet] : [];
    const deployment = deploymentAt(system, component);
    const judged: MapRow = { ...row, ...findOwnHosts(system, deployment), assessed, assessedNodes, rules, byzantineRules, doubt: null };
    if (deployment) return { ...judged, ...deploymentRow(cells, deployment, component) };
    return hasByzantine && row.nodes.length > 0
      ? { ...judged, byzantineRules: [...byzantineRules, uncheckedRule('unsafe', row.nodes)] }
      : judged;
  });
  return { ...outline, ...(isShaped(system) && describeNetwork(system, graph)), ...describeCallers(system), rows };
}

/** A map that has all parts in their places, and says of each that it is not checked. Throws OutOfWork. */
export function outlineMap(system: System, overviewRows: readonly OverviewRow[]): WhatIfMap {
  const graph = serviceGraphOf(system);
  const hasByzantine = system.faultModels.some(({ budgets }) => budgets.some(({ kind }) => kind === 'byzantine'));
  const rows = overviewRows.map(({ component, name, depth, isOptional, isAlternative }): MapRow => {
    const deployment = deploymentAt(system, component);
    return {
      component,
      name,
      depth,
      isOptional,
      ...(isAlternative && { isAlternative }),
      ...(deployment ? placeDeployment(system, deployment, component) : placeComponent(graph, component)),
      rules: [],
      byzantineRules: [],
      violated: [],
      accepted: [],
      doubt: 'the check is still running',
      pauses: { ofNode: {}, ofDomain: {}, longest: 0 },
    };
  });
  const weights = system.nodes.map(({ weight }) => weight);
  const columns = columnsOf(system);
  return {
    graph,
    network: null,
    rows,
    columns,
    elsewhere: columns.length > 0 ? 'in no zone' : 'nodes',
    weights: new Set(weights).size > 1 ? weights : [],
    hasByzantine,
    compromised: Object.fromEntries(
      system.faultModels.map(({ name, budgets }) => [
        name,
        budgets.flatMap((budget) => (budget.kind === 'byzantine' ? (budget.whole?.zones ?? []) : [])),
      ]),
    ),
    alreadyDown: [],
    unplaced: { zone: [...system.nodes.keys()].filter((node) => isUnplaced(system, node)) },
  };
}

function placeComponent(graph: ServiceGraph, component: number): Pick<MapRow, 'note' | 'nodes'> {
  const { kind, needs, prefers } = componentAt(graph, component);
  if (kind === 'group') return { note: '', nodes: [...graph.nodes.keys()].filter((node) => graph.nodes[node]?.component === component) };
  const nodes = leavesOf([...needs, ...prefers]).nodes.sort((a, b) => a - b);
  if (kind === 'external') return { note: 'external', nodes };
  const groups = [...new Set(nodes.map((node) => graph.nodes[node]?.group))];
  return { note: groups.length > 0 ? `on ${groups.join(', ')}` : '', nodes };
}

function placeDeployment(system: System, deployment: Deployment, component: number): Pick<MapRow, 'note' | 'nodes'> {
  const graph = serviceGraphOf(system);
  const { needs } = componentAt(graph, component);
  // Nodes of a deployment that it needs are drawn in that deployment's row.
  const below = new Set(leavesOf(needs).components.flatMap((other) => componentAt(graph, other).members));
  const all = nodesOf(deployment, needs);
  const nodes = all.filter((node) => !below.has(node));
  const name = displayName(system.protocols[deployment.protocol]);
  return {
    note: name === deployment.called ? '' : name,
    nodes: nodes.length > 0 ? nodes : all,
  };
}

function findOwnHosts(system: System, deployment: Deployment | undefined): Pick<MapRow, 'hosts'> {
  const { hosts } = deployment ? networkOf(system, deployment) : system.network;
  const shared = addCallers(system, serviceGraphOf(system)).network.hosts;
  return isShaped(system) && hosts?.some((isHost, node) => isHost && !shared?.[node]) ? { hosts: marked(hosts) } : {};
}

function describeNetwork(system: System, graph: ServiceGraph): Pick<WhatIfMap, 'network' | 'hosts' | 'allHosts'> {
  const { hosts, ...network } = buildDuctedGraph(addCallers(system, graph));
  const allHosts = listDependentNodes(graph).length > 0 && system.network.hosts;
  return { network, ...(hosts && { hosts: marked(hosts) }), ...(allHosts && { allHosts: marked(allHosts) }) };
}

function describeCallers(system: System): Pick<WhatIfMap, 'callers'> {
  const lines = listCallers(system).flatMap((caller): MapCalls[] => {
    const { workload, callee } = caller;
    if (workload === null || callee === null || reachesAllMembers(system, caller)) return [];
    const alike = [...Map.groupBy(caller.calls, ({ targets }) => `${targets}`).values()];
    return alike.map((calls) => ({ workload, callee, clients: calls.map(({ from }) => from), targets: calls[0]!.targets }));
  });
  if (lines.length === 0) return {};
  const { hosts, ...network } = buildDuctedGraph(system);
  return { callers: { lines, network, hosts: hosts ? marked(hosts) : [] } };
}

/** With more zones, or more classes of nodes, the rules answer for each of them. */
const maxAssessed = 32;

/** For each zone, its outage as each fault model describes it. */
function plannedOutages({ faultModels }: System): Map<number, FaultCase[]> {
  const outages = new Map<number, FaultCase[]>();
  for (const declared of faultModels) {
    for (const budget of declared.budgets) {
      if (budget.kind !== 'outage' || budget.count === 0) continue;
      for (const zone of budget.zones)
        getOrInsert(outages, zone, () => []).push({
          declared,
          model: modelOf(declared, [{ ...budget, count: 1, zones: [zone] }], declared.name),
        });
    }
  }
  return outages.size > maxAssessed ? new Map() : outages;
}

/** For each class of interchangeable nodes, the crash of one of them as each fault model describes it. */
function plannedCrashes(system: System): { readonly nodes: readonly number[]; readonly cases: readonly FaultCase[] }[] {
  const crashes = alikeNodes(system).flatMap((nodes) => {
    const [first = -1] = nodes;
    const cases = system.faultModels.flatMap((declared) =>
      declared.budgets.flatMap((budget): FaultCase | [] => {
        if (budget.kind !== 'crash' || budget.count === 0 || !budget.nodes.includes(first)) return [];
        return { declared, model: modelOf(declared, [{ ...budget, count: 1, nodes: [first] }], declared.name) };
      }),
    );
    return cases.length === 0 ? [] : { nodes, cases };
  });
  return crashes.length > maxAssessed ? [] : crashes;
}

function assessedOutage(cells: Cells, component: number, cases: readonly FaultCase[], checked: ServiceSummary | undefined): AssessedOutage {
  const problems = cells.problemsOf(component, cases);
  const isStop = ({ outcome, harm }: Problem): boolean => outcome === 'stops' && !isRisk(harm);
  const own = problems.filter((problem) => problem.harm.origin === component && !isStop(problem));
  const unsafe = own.filter(({ harm, isAccepted }) => !isRisk(harm) && !isAccepted);
  const goals = checked ? cases.flatMap((each) => goalAfter(cells.engine, checked, each)) : [];
  const [goal] = ['breaks', 'open', 'accepted', 'holds'].flatMap((worst) => goals.filter(({ verdict }) => verdict === worst));
  return {
    ...(goal && { goal }),
    stops: problems.some(isStop),
    isOpen: cells.isOpen(component, cases),
    unsafe: namesOf(unsafe),
    risks: namesOf(own),
  };
}

/** @param under the only fault model whose `survives` line counts. */
function hasOpenGoal({ downtime, recovery, faultModels }: ServiceSummary, under?: string): boolean {
  const isGoal = (model: string | null): boolean => recovery?.some(({ faultModel, goal }) => goal && faultModel === model) ?? false;
  const models = faultModels.filter(({ name }) => under === undefined || name === under);
  return downtime?.holds === 'undecided' || models.some(({ name, survives }) => survives === 'undecided' && isGoal(name));
}

/** A downtime goal that holds is left out, because it doesn't excuse a stop as a `survives` line does. */
function goalAfter(engine: Engine, checked: ServiceSummary, { model }: FaultCase): NonNullable<AssessedOutage['goal']>[] {
  const { service, downtime } = checked;
  const { stated: survives, limit: rto, isExempt } = findDemand(engine.system, service, model.name);
  const unmet = downtime?.holds === true ? null : downtime;
  if (isExempt || (!survives && !unmet)) return [];
  const recovery = engine.assess(service, model).recovery as Recovery;
  const { slowest, missesTime, missesData, gaps } = recovery;
  const copies = slowest.steps.flatMap((step) => (step.kind === 'copy' ? step.copy.name : []));
  const figures = figuresOf(recovery, rto);
  if (missesTime || missesData || (unmet?.holds === false && slowest.time > unmet.goal))
    return [{ verdict: 'breaks', rto, copies, figures }];
  const nodes = model.budgets.flatMap((budget) => ('nodes' in budget ? (budget.nodes ?? []) : []));
  const outage = new Outage(engine.graph, {
    nodes,
    domains: model.budgets.flatMap((budget) => (budget.kind === 'outage' ? budget.zones : [])),
  });
  if (gaps.length > 0 || (hasOpenGoal(checked, model.name) && !outage.holds(uncheckedGoal(engine.graph, service).holdsIf)))
    return [{ verdict: 'open', rto, copies }];
  if (isOnlyAcceptedLoss(recovery)) return [{ verdict: 'accepted', rto, copies }];
  return survives ? [{ verdict: 'holds', rto, copies, figures }] : [];
}

/** A loss that a protocol causes has no size, and so no figure. */
function figuresOf({ goal, slowest, losses, missesTime, missesData }: Recovery, rto: number | null): GoalFigure[] {
  const amounts = losses.flatMap(({ amount, isAccepted }) => (typeof amount === 'number' && !isAccepted ? amount : []));
  const figure = (kind: GoalFigure['kind'], value: number, limit: number | null, isMissed: boolean): GoalFigure[] =>
    limit === null || value > limit !== isMissed ? [] : [{ kind, value: value === Infinity ? 'unbounded' : value, limit, isMissed }];
  const gone = losses.find(({ amount, isAccepted }) => amount === Infinity && !isAccepted);
  return [
    ...figure('downtime', slowest.time, rto, missesTime || (goal === null && slowest.time > (rto ?? Infinity))),
    ...figure('lost_data', Math.max(0, ...amounts), goal?.rpo ?? null, missesData).map((each) =>
      gone ? { ...each, store: gone.store } : each,
    ),
  ];
}

function namesOf(problems: readonly Problem[]): OutcomeName[] {
  return outcomeNames.filter((name) => problems.some(({ outcome }) => outcome === name));
}

function deploymentRow(
  cells: Cells,
  deployment: Deployment,
  component: number,
): Pick<MapRow, 'violated' | 'accepted' | 'doubt' | 'pauses'> {
  const { system, graph } = cells.engine;
  const { unmodelled } = componentAt(graph, component);
  const protocol = system.protocols[deployment.protocol];
  const cases = modelsOf(system).map((declared) => ({ declared, model: declared ?? modelOf(system, []) }));
  // Apart from a quorum that can't form, the rules say when it stops.
  const known = cells
    .problemsOf(component, cases)
    .filter(({ outcome, harm }) => !isRisk(harm) && (outcome !== 'stops' || harm.cause.kind === 'no-quorum'));
  const violated = namesOf(known.filter(({ isAccepted }) => !isAccepted));
  return {
    violated,
    accepted: namesOf(known).filter((outcome) => !violated.includes(outcome)),
    doubt: unmodelled && !protocol?.requirements.length ? unmodelledText(componentAt(graph, component)) : null,
    pauses: unknownPauses(system, [deployment]).length > 0 ? null : pausesOf(system, deployment),
  };
}

function pausesOf(system: System, deployment: Deployment): Pauses {
  const timeOf = (faults: Partial<FaultSet>): number => pausesAfter(system, { ...noFaults, ...faults })(deployment.index);
  const signatures = pauseSignatures(system, [deployment]);
  const known = new Map<string, number>();
  const nodes = [...signatures.keys()];
  const ofNode = [...signatures].map(
    ([node, signature]) => [node, getOrInsert(known, signature, () => timeOf({ crashed: [node] }))] as const,
  );
  const zones = system.zones.filter((zone) => zone.nodes.some((node) => signatures.has(node)));
  const ofDomain = zones.map((zone) => [zone.index, timeOf({ omitting: zone.nodes })] as const);
  const times = [...known.values(), ...ofDomain.map(([, time]) => time), timeOf({ omitting: nodes }), timeOf({ crashed: nodes })];
  return { ofNode: Object.fromEntries(ofNode), ofDomain: Object.fromEntries(ofDomain), longest: Math.max(...times) };
}

/** The innermost zones if they fit, or else the outermost ones. */
function columnsOf({ zones }: System): number[] {
  const used = zones.filter((zone) => !isDomain(zone) && zone.nodes.length > 0);
  const innermost = used.filter(({ index }) => !used.some(({ parent }) => parent === index));
  const fitting = [innermost, used.filter(({ parent }) => parent < 0)].find(({ length }) => length <= maxColumns) ?? [];
  return fitting.map(({ index }) => index);
}
