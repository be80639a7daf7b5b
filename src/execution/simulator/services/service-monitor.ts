import { Operators } from '../../../analysis/engine/index.ts';
import { componentOf } from '../../../analysis/needs/service-graph.ts';
import { componentAt, neededBy } from '../../../analysis/services/graph.ts';
import { copiesOf } from '../../../analysis/services/stores.ts';
import { nameOf } from '../../../analysis/wording/service-words.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { formatCount } from '../../../base/units.ts';
import type { Callers } from '../../../language/model/callers.ts';
import type { Metric, RequestMetric, ServiceMetric } from '../../../language/model/metric.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { Deployment } from '../../../language/model/system.ts';
import type { Calls, MadeCall } from '../clients/calls.ts';
import { findPatience } from '../clients/patience.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Task } from '../events/event-store.ts';
import { limitOf } from '../summary/limit.ts';
import type { Period, RequestOutage } from '../summary/summary.ts';
import { Recorder } from '../trace/recorder.ts';
import type { CongestedPhase } from '../traffic/congestion-watch.ts';
import { hasLinkFaults, RequestLinks } from '../traffic/request-links.ts';
import { RequestLog } from '../traffic/request-log.ts';
import { RequestMetrics } from '../traffic/request-metrics.ts';
import { RequestRoutes } from '../traffic/request-routes.ts';
import { mostRequests, needsRequests, Requests, requestRateOf } from '../traffic/requests.ts';
import { Slowdowns } from '../traffic/slowdowns.ts';
import type { Declared, Estimate } from '../verdicts/metrics.ts';
import { findCalculatedGoal } from '../verdicts/payment.ts';
import { addCallerOutage } from '../verdicts/served.ts';
import { CallRoutes, hasSurroundings } from './call-routes.ts';
import type { RunCourse } from './course.ts';
import { declaredPart } from './declared-times.ts';
import { RequestEvidence } from './evidence.ts';
import { KeyProbes } from './key-probes.ts';
import { lostDataOf, writesLostWith } from './lost-data.ts';
import { Playback } from './playback.ts';
import { type Answers, ProbeAnswers } from './probe-answers.ts';
import { probeInterval, probePlan } from './probes.ts';
import { ServiceTimeline } from './service-timeline.ts';
import { leftOutDeployments, measuredFor } from './simulated-deployments.ts';
import { Situations } from './situations.ts';

/** Follows what the faults of a run do to the whole system: to its services, its copies, and the dependencies of its deployments. */
export class ServiceMonitor {
  /** The zone of each outage that lasts, by its number. */
  readonly outages = new Map<number, number>();
  /** Null if the run has no calls, or if only the protocols decide what becomes of them. */
  readonly routes: CallRoutes | null;
  private readonly operators: Operators;
  private readonly situations: Situations;
  private readonly interval: number;
  /** By component. The probes are listed by key. A string says why there are none. */
  private readonly probed = new Map<number, readonly KeyProbes[] | string>();
  private readonly timelines = new Map<number, ServiceTimeline>();
  /** Set once a metric has needed the requests. A diagram alone isn't worth the time that they take. */
  sent: RequestMetrics | undefined;

  /** Throws OutOfWork if the service graph is too large. */
  constructor(
    private readonly calls: Calls,
    private readonly services: readonly number[],
    private readonly applied: readonly FaultAction[],
  ) {
    const { kernel } = calls;
    const { system, scenario, hosts } = kernel;
    this.interval = probeInterval(scenario);
    this.operators = new Operators(system, system.faultModels[scenario.faults ?? -1] ?? null);
    this.situations = new Situations(kernel, this.operators, applied);
    this.routes = calls.hasClients && hasSurroundings(system) ? new CallRoutes(kernel, this.operators, this.situations) : null;
    const { graph } = this.operators.scope;
    // A deployment that another one `uses` needs no probe, because the protocol of its user really calls it.
    for (const component of new Set(services.flatMap((service) => measuredFor(graph, service)))) {
      const { kind, index } = componentAt(graph, component);
      if (kind !== 'deployment' || leftOutDeployments(system, scenario).has(index)) continue;
      const plan = probePlan(system, system.deployments[index] as Deployment);
      const host = hosts[index] as DeploymentHost;
      this.probed.set(component, typeof plan === 'string' ? plan : plan.keys.map((key) => new KeyProbes(calls, host, plan, key)));
    }
  }

  /** Call it once the nodes have started. */
  begin(): void {
    const { kernel } = this.calls;
    this.faultsChanged();
    const keys = [...this.probed.values()].flatMap((each) => (typeof each === 'string' ? [] : each));
    const round: Task = {
      run: () => {
        for (const key of keys) key.send(this.situations.sides, this.applied.length > 0);
        kernel.at(kernel.now + this.interval, round);
      },
    };
    if (keys.length > 0) kernel.at(kernel.now, round);
  }

  faultsChanged(): void {
    this.situations.record();
  }

  /** Whether the work that probes cause adds to a metric. */
  inflates(metric: Metric): boolean {
    const { graph } = this.operators.scope;
    const probed = [...this.probed].flatMap(([component, keys]) => (typeof keys === 'string' ? [] : componentAt(graph, component).index));
    if ('event' in metric) return probed.includes(metric.deployment);
    return probed.length > 0 && ['messages', 'bytes', 'messages_per'].includes(metric.kind);
  }

  /** The indices of the simulated deployments that a service needs. */
  deploymentsOf(service: number): number[] {
    const { system, scenario } = this.calls.kernel;
    const { graph } = this.operators.scope;
    const needed = neededBy(graph, service).map((component) => componentAt(graph, component));
    return needed.flatMap(({ kind, index }) => (kind === 'deployment' && !leftOutDeployments(system, scenario).has(index) ? [index] : []));
  }

  /** The longest outage of a service, for all of its callers or for one, after the run. */
  downtimeOf(metric: ServiceMetric): Estimate {
    const { kernel } = this.calls;
    const ofAll = this.allowForProbes(metric, this.measureOutages(metric.service));
    const sources = this.operators.scope.graph.traffic?.sources ?? [];
    // Only requests show what a lost route, a bad link or a slow need does to callers.
    const isHindered = hasLinkFaults(kernel) || this.applied.some(({ action }) => action.kind === 'slow');
    if (sources.some(({ component, clients }) => component === metric.service && (isHindered || clients.length > 0))) this.requests();
    const record = this.sent?.requests.log.records.get(metric.service);
    return record ? addCallerOutage({ kernel, applied: this.applied, record }, metric, ofAll) : ofAll;
  }

  /** Probes see each end of an outage up to one interval late, which is no reason to refute a goal that `check` has calculated. */
  private allowForProbes(metric: ServiceMetric, found: Estimate): Estimate {
    const { system, scenario } = this.calls.kernel;
    const goal = this.probed.size > 0 ? findCalculatedGoal(scenario, metric) : undefined;
    const excess = (found.value ?? 0) - ((goal && limitOf(system, goal)?.limit.value) ?? Infinity);
    return excess > 0 && excess <= 2 * this.interval ? { value: null, doubt: 'the probes are too far apart to tell' } : found;
  }

  private measureOutages(service: number): Estimate {
    const { graph } = this.operators.scope;
    const { workloads, warm_up: warmUp = 0 } = this.calls.kernel.scenario;
    const needsLoad = workloads === 'all' && needsRequests(graph, { kind: 'downtime', service });
    const requests = needsLoad ? this.requests() : null;
    const ofNeeds = this.timeline().downtimeOf(service, this.applied[0]?.at ?? Infinity, warmUp);
    if (requests === null || typeof requests === 'string') return { ...ofNeeds, doubt: ofNeeds.doubt ?? requests };
    return requests.withQueues(service, ofNeeds, warmUp);
  }

  /** The outage with the most failed requests of a service, provided that most of them fail during outages. */
  explainFailures(service: number, callers?: Callers): RequestOutage | undefined {
    const record = this.sent?.requests.log.recordOf(service).select(callers);
    const starts = record?.list((row) => record.isMeasured(row) && record.isFailed(row)).map((row) => record.startOf(row)) ?? [];
    if (!record || starts.length === 0) return undefined;
    const found = this.timeline().explainAt(service, starts);
    const patience = found && findPatience(record, found.periods);
    return found && patience ? { ...found.worst, patience } : undefined;
  }

  ofRequests(metric: RequestMetric): Estimate {
    const requests = this.requests();
    if (typeof requests === 'string') return { value: null, doubt: requests };
    const downtime = once((): Estimate => this.measureOutages(metric.service));
    return requests.of(metric, {
      kernel: this.calls.kernel,
      applied: this.applied,
      listOtherOutages: () => downtime().outages ?? [],
      isOverloaded: () => downtime().outage?.facts.some(({ kind }) => kind === 'overload') === true,
    });
  }

  /** Requests change no fault and no protocol, so they are sent after the run. A string says why there are none. */
  private readonly requests = once((): RequestMetrics | string => {
    const { operators, situations } = this;
    const { scenario, seed, recorder, now: end } = this.calls.kernel;
    const { graph } = operators.scope;
    if (!graph.traffic || scenario.workloads !== 'all') return 'no workload calls a service in this run';
    const isFew = requestRateOf(graph) * (end / 1e9) <= mostRequests;
    const log = new RequestLog(graph, recorder instanceof Recorder, { from: this.calls.kernel.measureFrom, to: end });
    const routes = this.calls.kernel.links.complete ? null : new RequestRoutes(this.calls.kernel, situations.all);
    const rates = this.calls.kernel.arrivals.measureRates();
    const playback = new Playback(operators, new RequestEvidence(this.answers()));
    const poll = (now: number): void => this.calls.kernel.poll({ now, log });
    const slowdowns = new Slowdowns(this.applied);
    const links = RequestLinks.of(this.calls.kernel);
    const requests = isFew ? new Requests(playback, situations.all, slowdowns, seed, end, log, routes, links, rates, poll) : null;
    if (requests?.isComplete) this.sent = new RequestMetrics(graph, requests, end);
    return this.sent ?? `a run sends at most ${formatCount(mostRequests)} requests, with ten calls each, so shorten it`;
  });

  /** Only for a run with a trace. */
  course(): RunCourse {
    const { course, playback } = this.timeline();
    const slowExternals = new Slowdowns(this.applied).listExternal(this.calls.kernel.now);
    return {
      phases: course,
      actions: playback.steps,
      ...(slowExternals.length > 0 && { slowExternals }),
      ...(this.sent && { queues: this.sent.queues() }),
    };
  }

  lostDataOf(service: number): Estimate {
    const { graph } = this.operators.scope;
    // A takeover goes on while its store works off a backlog.
    if (needsRequests(graph, { kind: 'lost_data', service })) this.requests();
    return lostDataOf(graph, service, this.situations.all, this.timeline().playback);
  }

  /** The acknowledged calls that a deployment has lost as a whole. Null if only its protocol decides what it loses. */
  writesLostWith(deployment: DeploymentHost, calls: readonly MadeCall[]): MadeCall[] | null {
    const { system, scope } = this.operators;
    const store = componentOf(system, deployment);
    const isStore = copiesOf(scope.graph, store).length > 0 || componentAt(scope.graph, store).sites;
    return this.routes && isStore ? writesLostWith(store, calls, this.situations.all, this.routes.finished()) : null;
  }

  /** Whether faults began at more than one time. */
  get hasSeveralDisasters(): boolean {
    return this.situations.all.filter(({ disaster }) => disaster).length > 1;
  }

  /** The part of a deployment's outage in which its calls waited for declared times. Its own failovers are measured. */
  declaredPartOf(deployment: DeploymentHost, outage: Period): Declared | null {
    const { system, scope } = this.operators;
    const own = [deployment.index, ...deployment.deployment.uses.flatMap(({ bound }) => [...bound])].map((index) =>
      componentOf(system, { index }),
    );
    const steps = this.routes
      ?.finished()
      .steps.filter(
        (step) =>
          !('component' in step && own.includes(step.component)) ||
          (step.kind === 'restart' && this.routes?.finished().heldBack.has(step.component)),
      );
    return steps ? declaredPart(scope.graph, componentOf(system, deployment), steps, outage) : null;
  }

  /** With the jams that the requests have shown, once they have been sent. */
  private timeline(): ServiceTimeline {
    const phases = this.sent?.requests.watch.phases ?? [];
    return getOrInsert(this.timelines, phases.length, () => this.play(phases));
  }

  private play(congestion: readonly CongestedPhase[]): ServiceTimeline {
    const { now: end, recorder } = this.calls.kernel;
    return new ServiceTimeline(this.operators, this.services, this.situations.all, this.answers(), end, Boolean(recorder), congestion);
  }

  /** The outages of each measured service, if the run ended now. It changes nothing, so the run can go on. */
  listOutagesSoFar(): (service: number) => readonly Period[] {
    const { operators, services, situations, applied } = this;
    const timeline = new ServiceTimeline(operators, services, situations.all, this.collectAnswers(), this.calls.kernel.now, false);
    return (service) => timeline.downtimeOf(service, applied[0]?.at ?? Infinity, 0).outages ?? [];
  }

  /** Only after the run. */
  private readonly answers = once((): ProbeAnswers => this.collectAnswers());

  private collectAnswers(): ProbeAnswers {
    const { interval, operators } = this;
    const { system, now: end } = this.calls.kernel;
    const answers = [...this.probed].map(([component, each]): [number, Answers | string] => {
      if (typeof each === 'string') return [component, each];
      if (each.some((key) => key.answeredTooRarely))
        return [component, `${nameOf(operators.scope.graph, component)} answered its probes too rarely, so lengthen the run`];
      return [component, each.map((key) => key.answersUntil(end))];
    });
    return new ProbeAnswers(system, operators.scope.graph, new Map(answers), interval);
  }
}
