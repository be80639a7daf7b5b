import { serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { ifDecided } from '../../base/work.ts';
import { measuresRounds } from '../../execution/simulator/clients/causal-paths.ts';
import { sendsSignatures } from '../../execution/simulator/faults/alteration.ts';
import { listQueuedNodes } from '../../execution/simulator/network/queued-nodes.ts';
import { canRelay, hasOneWayLink, hasRelays } from '../../execution/simulator/network/relays.ts';
import { hasSurroundings } from '../../execution/simulator/services/call-routes.ts';
import { mayBecomeQuiet } from '../../execution/simulator/services/key-probes.ts';
import { isUndisturbed } from '../../execution/simulator/services/simulated-deployments.ts';
import { needsRequests } from '../../execution/simulator/traffic/requests.ts';
import { metricsOf } from '../../execution/simulator/verdicts/expectations.ts';
import { findPayment } from '../../execution/simulator/verdicts/payment.ts';
import type { BuiltInBehavior } from '../../language/model/builtins/behaviors.ts';
import { expand } from '../../language/model/expand/expand.ts';
import { isNetworkMetric, type Metric } from '../../language/model/metric.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import { allNeeds, type Service } from '../../language/model/service.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { listScenarioGoals } from '../../pipeline/scenario-goals.ts';
import type { CampaignRecord } from '../../stored/campaign/campaign-record.ts';
import { servesAllCalls } from '../../stored/campaign/served-calls.ts';

const alteringBehaviors: readonly BuiltInBehavior[] = ['equivocate', 'corrupt', 'random'];

/** A clause that says what the runs of a scenario got wrong in 0.4. Null if they are the same today. */
export function correctionOfRuns(code: SystemCode, scenarioName: string): string | null {
  const { system, scenario } = expandScenario(code, scenarioName);
  if (!system || !scenario) return null;
  if (system.protocols.some(({ isExternal }) => isExternal)) return "its clients didn't behave as Maelstrom's do";
  if (attacksHarder(system, scenario)) return 'its Byzantine nodes neither signed their lies nor ran as twins';
  if (followsMore(system, scenario)) return "its runs didn't follow all dependencies, switches and copies";
  return skipsProbes(system, scenario) ? 'its runs sent more probes to deployments that no fault reaches' : null;
}

/** A clause that says what 0.6 measured wrongly in the runs of a scenario. Null if it doesn't ask for `rounds`. */
export function findCorrectionOfRounds(code: SystemCode, scenarioName: string): string | null {
  const { scenario } = expandScenario(code, scenarioName);
  return scenario && measuresRounds(scenario) ? 'its `rounds` could include messages from before a call' : null;
}

/** A clause that says what 0.7 read wrongly in the maps and traffic files of a scenario. Null if its runs are the same today. */
export function findCorrectionOfReading(code: SystemCode, scenarioName: string): string | null {
  const tables = (code.demands ?? []).flatMap((line) => ('table' in line ? line.table : []));
  if (tables.some(({ times, hasUnitColumn }) => times || hasUnitColumn)) return 'its runs ignored the times and units of traffic';
  if (code.groups.some(({ map }) => map?.hasLaterBandwidths)) return 'its runs ignored some bandwidths of maps';
  if (!code.groups.some(({ map }) => map?.unlinked)) return null;
  const { system, scenario } = expandScenario(code, scenarioName);
  const metrics = scenario?.expectations.flatMap(({ expect }) => (expect.kind === 'metric' ? metricsOf(expect.condition) : []));
  return system?.managementNodes && metrics?.some(isNetworkMetric) ? "its runs counted the nodes of a lab's management network" : null;
}

/** A clause that says how 0.6 routed the messages of a scenario wrongly. Null if they take the same routes today. */
export function findCorrectionOfRoutes(code: SystemCode, scenarioName: string): string | null {
  const { system, scenario } = expandScenario(code, scenarioName);
  if (!system || !scenario || system.network.complete) return null;
  const { network, deployments, faultModels } = system;
  if (code.groups.some(({ map }) => map && (map.metrics || map.bandwidths || network.copy))) {
    return 'its runs ignored the parallel links, metrics and bandwidths of maps';
  }
  const actions = scenario.actions.map(({ action }) => action);
  const { budgets = [], cuts } = (actions.some(({ kind }) => kind === 'chaos') && faultModels[scenario.faults ?? -1]) || {};
  const cutsLinks =
    cuts !== undefined ||
    budgets.some(({ kind }) => kind === 'partition') ||
    actions.some((action) => action.kind === 'cut' || (action.kind === 'churn' && action.to));
  if (deployments.some(({ carriers }) => carriers?.hasRouters === false) && (cutsLinks || hasOneWayLink(system))) {
    return 'its runs routed messages that only cross one link';
  }
  const mayRelay = cutsLinks || hasRelays(system);
  const omitting = [...actions, ...budgets].flatMap((each) => (each.kind === 'omission' ? each.nodes : []));
  const usesRouters =
    system.workloads.length + scenario.calls.length > 0 || deployments.some(({ carriers }) => carriers?.hasRouters !== false);
  if (mayRelay && usesRouters && omitting.some((node) => canRelay(system, node)))
    return 'its relays forwarded messages despite an omission fault';
  const splits = actions.some(({ kind }) => kind === 'partition' || kind === 'isolate');
  return (mayRelay || splits) && sendsRequests(code, scenarioName) ? 'its requests to services took no routes' : null;
}

/** A clause that says how 0.6 served the messages of a scenario wrongly. Null if its nodes serve them the same way today. */
export function findCorrectionOfLoad(code: SystemCode, scenarioName: string): string | null {
  const { system, scenario } = expandScenario(code, scenarioName);
  if (!system || !scenario || listQueuedNodes(system, scenario).length === 0) return null;
  return "its protocols didn't share the `capacity`, `workers` and `queue` of nodes as services do";
}

/**
 * A clause that says which goals or failed calls 0.7 left out of the runs of a scenario. Null if it counted them as runs do today.
 * @param stored the seeds that it ran. If they served every call, nothing was left out of their figures.
 */
export function findCorrectionOfCalls(code: SystemCode, scenarioName: string, stored?: CampaignRecord): string | null {
  const { system, scenario } = expandScenario(code, scenarioName);
  if (!system || !scenario) return null;
  if (listScenarioGoals(code, system, scenario).length > 0) return 'its runs were not held to the goals of the system';
  const workloads = scenario.workloads === 'all' ? system.workloads : [];
  const calls = [...workloads.flatMap((workload) => workload.calls), ...scenario.calls];
  if (calls.some(({ isNearest, retries }) => isNearest && retries > 0)) return 'its `nearest` calls were retried at the same distance';
  const metrics = scenario.expectations.flatMap(({ expect }) => (expect.kind === 'metric' ? metricsOf(expect.condition) : []));
  const ofModels = findCorrectionOfModels(code, system, scenario, metrics);
  if (ofModels) return ofModels;
  const hasCallers = (metric: Metric): boolean =>
    'service' in metric ? scenario.workloads === 'all' && system.traffic !== undefined : calls.length > 0;
  const changed = metrics.find(
    (metric) =>
      (metric.kind === 'latency' || metric.kind === 'downtime') &&
      hasCallers(metric) &&
      findPayment({ system, scenario }, metric) !== 'all',
  );
  return changed && !(stored && servesAllCalls(stored)) ? `its \`${changed.kind}\` left out failed calls` : null;
}

/** What requests and the figures of a network didn't follow up to 0.7. */
function findCorrectionOfModels(code: SystemCode, system: System, scenario: Scenario, metrics: readonly Metric[]): string | null {
  const injects = (...kinds: readonly string[]): boolean => scenario.actions.some(({ action }) => kinds.includes(action.kind));
  const [isRunning, hasRequests] = [listRunning(system).length > 0, sendsRequests(code, scenario.name)];
  if (isRunning && hasRequests) return "its requests didn't follow the probes of their deployments";
  const splits = system.network.complete && injects('partition', 'isolate', 'cut', 'chaos');
  if (splits && hasRequests && system.workloads.some(({ clients }) => clients.length > 0)) return 'its requests crossed partitions';
  if (hasRequests && !system.network.complete && injects('omission', 'chaos')) return 'its requests avoided omitting relays';
  const mayCongest = injects('slow', 'chaos') || system.groups.some(({ attributes }) => attributes.queue);
  if (hasRequests && mayCongest && metrics.some(({ kind }) => kind === 'downtime')) return 'its `downtime` dated jams and timeouts roughly';
  if (
    metrics.some(isNetworkMetric) &&
    (system.network.classes.some(({ reroute }) => reroute) || injects('delay', 'hold', 'slow', 'omission', 'chaos'))
  )
    return "its network figures didn't follow the routes";
  const mayRelay = system.network.complete && isRunning && (measuresService(scenario) || hasSurroundings(system));
  return mayRelay && injects('cut', 'churn', 'chaos') ? 'it let other nodes connect the members of a deployment' : null;
}

/** A clause that says how `chaos` drew other faults up to 0.7. Null if it draws the same ones today. */
export function findCorrectionOfChaos(code: SystemCode, scenarioName: string): string | null {
  const { system, scenario } = expandScenario(code, scenarioName);
  if (!scenario?.actions.some(({ action }) => action.kind === 'chaos')) return null;
  const budgets = system?.faultModels[scenario.faults ?? -1]?.budgets ?? [];
  const differs = budgets.some((each) => each.kind === 'timing' && each.factor === 1 && (each.pause ?? each.skew) !== undefined);
  return differs ? 'its `chaos` drew slowdowns without any effect in place of some pauses or clock jumps' : null;
}

/** Whether the runs of a scenario may send requests to services. */
export function sendsRequests(code: SystemCode, scenarioName: string): boolean {
  const { system, scenario } = expandScenario(code, scenarioName);
  if (!system || scenario?.workloads !== 'all' || !measuresService(scenario)) return false;
  const graph = ifDecided(() => serviceGraphOf(system));
  const metrics = scenario.expectations.flatMap(({ expect }) => (expect.kind === 'metric' ? metricsOf(expect.condition) : []));
  return graph !== null && metrics.some((metric) => 'service' in metric && needsRequests(graph, metric));
}

function expandScenario(code: SystemCode, scenarioName: string): { readonly system?: System | null; readonly scenario?: Scenario } {
  if (!code.scenarios.some(({ name }) => name === scenarioName)) return {};
  const { system } = expand(code, { isForRuns: true });
  return { system, scenario: system?.scenarios.find(({ name }) => name === scenarioName) };
}

function measuresService({ expectations }: Scenario): boolean {
  return expectations.some(({ expect }) => expect.kind === 'metric' && metricsOf(expect.condition).some((metric) => 'service' in metric));
}

function skipsProbes(system: System, scenario: Scenario): boolean {
  if (!measuresService(scenario) || !mayBecomeQuiet(scenario.duration)) return false;
  return system.deployments.some(({ index }) => isUndisturbed(system, scenario, index));
}

function attacksHarder(system: System, scenario: Scenario): boolean {
  const used = behaviorsIn(system, scenario);
  const signs = system.deployments.some((deployment) => sendsSignatures(system, deployment));
  return used.includes('collude') || (signs && used.some((name) => alteringBehaviors.includes(name)));
}

function followsMore(system: System, scenario: Scenario): boolean {
  const { actions, calls, workloads } = scenario;
  if (actions.length === 0) return false;
  const hasClients = calls.length > 0 || (workloads === 'all' && system.workloads.length > 0);
  if (hasSurroundings(system)) return measuresService(scenario) || hasClients;
  const waits = ({ needs, startsAfter }: Service): boolean => startsAfter.length > 0 || allNeeds(needs).some((need) => 'failover' in need);
  return measuresService(scenario) && system.services.some(waits);
}

function behaviorsIn({ faultModels }: System, { actions, faults }: Scenario): BuiltInBehavior[] {
  const budgets = faultModels[faults ?? -1]?.budgets ?? [];
  const drawn = budgets.flatMap((budget): readonly BuiltInBehavior[] => {
    if (budget.kind !== 'byzantine') return [];
    return budget.colludes ? ['collude'] : alteringBehaviors;
  });
  return actions.flatMap(({ action }) => {
    if (action.kind === 'chaos') return drawn;
    return action.kind === 'byzantine' && action.behavior.kind === 'built-in' ? [action.behavior.name] : [];
  });
}
