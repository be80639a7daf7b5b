import { serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { settlingTime } from '../../analysis/needs/settling-time.ts';
import { findComponent, longRun, mayPauseLonger } from '../../analysis/replay/variants.ts';
import { nodesHitBy } from '../../analysis/replay/witness-faults.ts';
import { componentAt } from '../../analysis/services/graph.ts';
import { servingNodesOf } from '../../analysis/services/stores.ts';
import { scopeOf } from '../../analysis/services/timeline/scope.ts';
import { Outage } from '../../analysis/services/what-if.ts';
import { setText } from '../../base/set-text.ts';
import { durationLiteral } from '../../base/units.ts';
import { mostRequests, needsRequests, requestRateOf } from '../../execution/simulator/traffic/requests.ts';
import type { Attack, BacklogMeasure, DurationMeasure, LoadMeasure, NetworkMeasure, Replay, ReplayFault } from '../../findings/replay.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { draftDrill } from './drill-scenario.ts';
import { type Draft, linesOf, type WrittenScenario, wordsOf, writeSubject } from './scenario-text.ts';
import { draftTrial } from './trial-scenario.ts';
import { canAffordWorkloads, fitsProbes, isReachedByWorkloads } from './workloads.ts';
import { lastWrites, leaveBehind, writesOfAll } from './write-calls.ts';

/* Writes the scenario that replays the witness of a finding. It starts only the deployments on which the finding depends. */

const second = 1e9;

/** `lost_data` plays on after the end of a run, so a run only waits this long for the recovery that loses the data. */
const longestShownRecovery = 1200 * second;

/** So many requests measure a percentile within a few percent. */
const enoughRequests = 200_000;

/** If no fault starts a failover, a shorter run shows a utilization or a latency that is so many times its goal. */
const clearMiss = { utilization: 1.1, latency: 2, requests: 20_000, duration: 300 * second };

const sliced: readonly string[] = ['workloads: none', 'deployments: affected'];

/** Scenarios for a replay, the best first. Empty if none can measure it. Throws OutOfWork. */
export function replayScenarios(system: System, replay: Replay, name: string): WrittenScenario[] {
  const writer = new ReplayWriter(system, replay, name);
  // A fault model adds its goals and its message loss, but some replays need faults beyond it.
  const models = replay.faultModel === null || replay.trial?.drill?.faults.length ? [replay.faultModel] : [replay.faultModel, null];
  const partition = replay.replicas ? [`replicas: {${replay.replicas.join(', ')}}`] : [];
  const handover = writer.handOver();
  return writer.drafts().flatMap(({ limitNote, checksInvariants, imports, hasUncountedCopies, ...draft }) => {
    const omitsWorkloads = draft.options.includes('workloads: none') && writer.isReachedByWorkloads();
    const options = [...draft.options, ...handover.options, ...partition];
    const actions = [...handover.actions, ...(draft.actions ?? [])];
    const linesUnder = (under: string | null): string[] =>
      linesOf({ ...draft, seeds: replay.seeds ?? draft.seeds, options, actions, under });
    return models.map((under) => ({
      name,
      limitNote,
      checksInvariants,
      omitsWorkloads,
      hasUncountedCopies,
      imports,
      plan: { start: draft.start, duration: draft.duration, faults: draft.faults },
      lines: linesUnder(under),
    }));
  });
}

/** `CheckoutLosesDataUnderRegionLoss` */
export function nameOfReplay({ measure, faultModel }: Replay, isWorstCase: boolean): string {
  if (measure.kind === 'spread') return measure.scenario;
  const isOfOutage = measure.kind === 'downtime' && isWorstCase;
  if (isOfOutage || !measure.subject) return `WorstOf${wordsOf(faultModel ?? '')}`;
  if (isWorstCase) return `WorstOf${wordsOf(faultModel ?? '')}For${wordsOf(measure.subject.name)}`;
  const verb = {
    downtime: 'IsDown',
    lost_data: 'LosesData',
    lost_writes: 'LosesWrites',
    invariants: 'IsUnsafe',
    load: 'IsOverloaded',
    backlog: 'FallsBehind',
    network: 'IsCut',
    none: 'IsUnsafe',
  }[measure.kind];
  return `${wordsOf(measure.subject.name)}${verb}${faultModel === null ? '' : `Under${wordsOf(faultModel)}`}`;
}

function held(fault: ReplayFault): ReplayFault {
  return typeof fault.lasts === 'number' ? { ...fault, lasts: 'unknown' } : fault;
}

type Written = Omit<Draft, 'under'> & Omit<WrittenScenario, 'lines' | 'predicted' | 'omitsWorkloads'>;

class ReplayWriter {
  /** Products take a while for their cold start. A plain protocol doesn't, and sends far more messages. */
  private readonly warmUp: number;
  private readonly lastFault: number;
  /** How long the rivals of the leader stay away, and then have to catch up. */
  private readonly absence: number;
  private readonly start: number;

  constructor(
    private readonly system: System,
    private readonly replay: Replay,
    private readonly name: string,
  ) {
    this.warmUp = (system.services.length > 0 || system.protocols.some(({ product }) => product) ? 30 : 5) * second;
    this.lastFault = Math.max(0, ...replay.faults.map(({ at }) => at));
    const led = replay.leader && findComponent(system, { kind: 'deployment', name: replay.leader.deployment });
    this.absence = led === undefined ? 0 : (1 + Math.ceil(this.failoverOf(led) / this.warmUp)) * this.warmUp;
    this.start = this.warmUp + 2 * this.absence;
  }

  handOver(): { options: string[]; actions: string[] } {
    const { replay, warmUp, absence, start } = this;
    if (!replay.leader) return { options: [], actions: [] };
    const rivals = setText(replay.leader.absent);
    return {
      options: replay.measure.kind === 'downtime' ? [`warm_up: ${durationLiteral(start - second)}`] : [],
      actions: [`at ${durationLiteral(warmUp)} leave(${rivals})`, `at ${durationLiteral(warmUp + absence)} join(${rivals})`],
    };
  }

  drafts(): Written[] {
    const { measure, trial } = this.replay;
    if (trial) {
      const draft = trial.drill ? draftDrill(this.system, this.replay, trial, trial.drill) : draftTrial(this.system, this.replay, trial);
      return draft ? [{ name: this.name, ...draft }] : [];
    }
    if (measure.kind === 'network') return this.network(measure);
    if (measure.kind === 'downtime' && measure.calls) return [this.callerDowntime(measure, measure.calls)];
    const component = measure.kind === 'none' ? -1 : findComponent(this.system, measure.subject);
    if (measure.kind === 'none' || component < 0) return [];
    if ('attack' in measure && measure.attack) return this.attack(measure.attack);
    if (measure.kind === 'downtime') return [this.downtime(measure, component)];
    if (measure.kind === 'load') return [this.load(measure, component)];
    if (measure.kind === 'backlog') return this.backlog(measure);
    if (measure.kind === 'lost_data') return [this.lostData(measure)];
    const deployment = this.system.deployments[componentAt(serviceGraphOf(this.system), component).index] as Deployment;
    const writes = measure.kind === 'lost_writes' ? this.lostWrites(deployment, component) : null;
    return [...(writes ? [writes] : []), this.invariants(deployment, component)];
  }

  private downtime(measure: DurationMeasure, component: number): Written {
    const { subject, predicted, goal, needsLoad } = measure;
    const { wait: extension = 0 } = this.replay;
    const limit = goal ?? Math.max(this.limitWithoutGoal(measure, component), mayPauseLonger(this.system, this.replay) ? extension : 0);
    const graces = this.scopeOf(component).graces.reduce((sum, { grace = 0 }) => sum + grace, 0);
    // An overload can begin with the repair, when the requests that have waited arrive.
    const repairs = needsLoad ? this.replay.faults.map(({ lasts }) => (typeof lasts === 'number' ? lasts : 0)) : [];
    const graph = serviceGraphOf(this.system);
    const outage = typeof predicted === 'number' ? predicted : 0;
    // A backlog on nodes without headroom can take years. The run then only shows that the limit is missed.
    const isEndless = needsLoad && requestRateOf(graph) * (outage / second) > mostRequests;
    const wait = graces + extension + Math.max(limit + Math.max(0, ...repairs), isEndless ? 0 : outage);
    const source = `dsys's choice. To set your own, add \`requires downtime <= …\` to ${subject.kind === 'deployment' ? 'a service' : `\`${subject.name}\``}`;
    // How long a failover takes depends on who leads, whereas a stop shows in every seed.
    const isChancy = (typeof predicted === 'number' || this.replay.leader) && wait <= longRun && this.system.deployments.length > 0;
    const timed = this.lasting(wait);
    const isLoaded = needsRequests(graph, { kind: 'downtime', service: component });
    const requests = isLoaded || needsLoad ? requestRateOf(graph) * (timed.duration / second) : 0;
    // Load only adds to an outage, so a harm that shows without it is certain. Its absence isn't.
    const hasLoad =
      needsLoad || (isLoaded ? requests <= mostRequests : fitsProbes(this.system, component) && this.keepsWorkloads(timed.duration));
    return {
      ...timed,
      seeds: isChancy && !(hasLoad && 5 * requests > mostRequests) ? 5 : 1,
      options: hasLoad ? ['deployments: affected'] : sliced,
      hasUncountedCopies: !measure.hasTakeovers && this.listTakeovers(component).length > 0,
      expectations: [`downtime(${writeSubject(this.system, subject)}) <= ${durationLiteral(limit)}`],
      limitNote: goal === null ? `The downtime limit of ${durationLiteral(limit)} is ${source}.` : undefined,
    };
  }

  /** The run goes on until several calls have failed after the limit. A workload with a `limit` may be over after a warm-up. */
  private callerDowntime({ subject, goal }: DurationMeasure, { metric, node, limit }: NonNullable<DurationMeasure['calls']>): Written {
    const { workloads, traffic = [] } = this.system;
    const calls = workloads.find(({ name }) => name === subject.name)?.calls ?? [];
    const lines = [...calls, ...traffic.filter(({ workload }) => workload === subject.name)];
    const pace = Math.max(...lines.map(({ rate, timeout, retries }) => (rate ? second / rate : 0) + (timeout ?? 0) * (retries + 1)));
    const start = calls.some((call) => call.limit !== null) ? 0 : this.start + Math.max(...lines.map((line) => line.start));
    return {
      ...this.lasting(0),
      start,
      duration: start + Math.ceil((1.25 * limit + 3 * pace) / second + 5) * second,
      seeds: 1,
      options: [],
      expectations: [`downtime(${metric}) <= ${durationLiteral(limit)} on ${node}`],
      limitNote: goal === null ? `The downtime limit of ${durationLiteral(limit)} is dsys's choice.` : undefined,
    };
  }

  isReachedByWorkloads(): boolean {
    const { subject } = this.replay.measure;
    const component = subject ? findComponent(this.system, subject) : -1;
    return component >= 0 && isReachedByWorkloads(this.system, component);
  }

  private keepsWorkloads(duration: number): boolean {
    return canAffordWorkloads(this.system, duration) && this.isReachedByWorkloads();
  }

  private chooseOptions(duration: number): readonly string[] {
    return this.keepsWorkloads(duration) ? ['deployments: affected'] : sliced;
  }

  /** How long each copy takes to replace a store behind the component. */
  private listTakeovers(component: number): number[] {
    const { graph, stores } = this.scopeOf(component);
    return (graph.copies ?? []).filter(({ original }) => stores.has(original)).map(({ time }) => time);
  }

  /** A figure is measured over the whole run, so its faults last as long. An outage has to outlast the faults by far. */
  private load({ subject, metric, predicted, goal }: LoadMeasure, component: number): Written {
    const { name, replay, system } = this;
    const common = { name, faults: replay.faults, seeds: 1, options: ['deployments: affected'] };
    const timeout = Math.max(second, ...(system.traffic ?? []).map((source) => source.timeout ?? 0));
    if (metric === 'downtime') {
      // The trigger comes last.
      const lasts = replay.faults.at(-1)?.lasts;
      const limit = 35 * timeout + (typeof lasts === 'number' ? lasts : 0);
      const expectations = [`downtime(${subject.name}) <= ${durationLiteral(limit)}`];
      return {
        ...common,
        start: 5 * timeout,
        duration: 2 * limit - 20 * timeout,
        expectations,
        hasUncountedCopies: this.isTriggerReplaced(),
      };
    }
    const timeFor = (requests: number): number => Math.ceil(requests / requestRateOf(serviceGraphOf(system))) * second;
    const takeover = metric === 'success' || metric === 'utilization' ? 0 : this.findTakeoverEnd(timeout, component);
    const wait = Math.min(Math.ceil((replay.wait ?? Infinity) / 1e6) * 1e6, 86_400 * second);
    const settled = takeover < Math.min(wait, timeFor(mostRequests)) ? takeover : 0;
    const factor = metric === 'utilization' ? clearMiss.utilization : clearMiss.latency;
    const isClear = (predicted ?? 0) > factor * (goal ?? Infinity) && replay.faults.every(({ kind }) => kind === 'slow');
    const longest = isClear ? Math.max(clearMiss.duration, timeFor(clearMiss.requests)) : Infinity;
    const duration = settled + Math.max(5 * second, Math.min(longest, timeFor(enoughRequests)));
    const percent = (share: number): string => `${Number((100 * share).toFixed(4))}%`;
    const comparisons = { success: `>= ${percent(goal ?? (1 + (predicted ?? 0)) / 2)}`, utilization: `<= ${percent(goal ?? 1)}` };
    const expectation =
      metric === 'success' || metric === 'utilization'
        ? `${metric}(${subject.name}) ${comparisons[metric]}`
        : `${metric}(latency(${subject.name})) <= ${durationLiteral(goal ?? 0)}`;
    return {
      ...common,
      faults: replay.faults.map(held),
      start: 0,
      duration: Math.min(duration, wait),
      options: [...common.options, ...(settled > 0 ? [`measure_from: ${durationLiteral(settled)}`] : [])],
      expectations: [expectation],
    };
  }

  /** Whether a cache that is emptied is also a store, which operators may replace meanwhile. */
  private isTriggerReplaced(): boolean {
    const { system, replay } = this;
    const graph = serviceGraphOf(system);
    const trigger = replay.faults.at(-1);
    const stored = nodeNames(
      system,
      (graph.copies ?? []).flatMap(({ original }) => servingNodesOf(graph, original)),
    );
    return trigger?.kind === 'crash' && trigger.nodes.some((name) => stored.includes(name));
  }

  /** The requests that wait for a takeover fail or come late, which says nothing about the latency after it. */
  private findTakeoverEnd(timeout: number, component: number): number {
    const { system, replay } = this;
    const takeovers = this.listTakeovers(component);
    if (takeovers.length === 0) return 0;
    const hit = nodesHitBy(
      system,
      replay.faults.filter(({ kind }) => kind === 'crash' || kind === 'outage'),
    );
    const nodes = system.nodes.flatMap(({ index, name }) => (hit.includes(name) ? index : []));
    if (new Outage(serviceGraphOf(system), { nodes, domains: [] }).isUp(component)) return 0;
    return Math.max(...takeovers) + 4 * timeout;
  }

  /** The run lasts until the wait in the queue is several times the clients' patience. */
  private backlog({ subject, operation, utilization, patience, leastSuccess }: BacklogMeasure): Written[] {
    const wait = Math.min(longRun, (4 * (patience + second)) / Math.max(0.01, utilization - 1));
    const timed = { ...this.lasting(0), start: second, duration: (5 + Math.ceil(wait / second)) * second, seeds: 1, options: [] };
    return [operation, `${subject.name}.${operation}`].map((name) => ({
      ...timed,
      expectations: [`success(${name}) >= ${Math.floor(100 * leastSuccess)}%`],
    }));
  }

  /** A harm has to exceed the limit even if a repair or a copy ends it, and a failover must not. */
  private limitWithoutGoal({ predicted, isHarm, hasTakeovers, range }: DurationMeasure, component: number): number {
    const { switches, components, graph } = this.scopeOf(component);
    const declared = [
      ...switches.map(({ failover }) => failover?.after ?? 0),
      ...components.map((each) => componentAt(graph, each).failover ?? 0),
    ];
    const failovers = this.failoverOf(component) + declared.reduce((sum, time) => sum + time, 0);
    const tolerated = Math.max(this.warmUp * 2, Math.ceil(failovers / second) * second);
    if (!isHarm) return Math.max(tolerated, typeof predicted === 'number' ? Math.ceil(predicted / second) * 2 * second : 0);
    const takeovers = hasTakeovers ? [] : this.listTakeovers(component);
    const shortest = Math.min(range?.least || Infinity, typeof predicted === 'number' ? predicted : Infinity, ...takeovers);
    return Math.min(tolerated, Math.floor(Math.min(shortest, this.findFirstRepair()) / 2e6) * 1e6);
  }

  /** When the `for` of a budget ends the first fault, which can end even a stop without a predicted length. */
  private findFirstRepair(): number {
    const budgets = this.system.faultModels.find(({ name }) => name === this.replay.faultModel)?.budgets ?? [];
    const limits = budgets.flatMap((budget) => ('lasts' in budget && budget.lasts) || []);
    return Math.min(...limits.filter((limit) => this.replay.faults.some(({ lasts }) => lasts === limit)));
  }

  private lostData({ subject, goal, takes = 0 }: DurationMeasure): Written {
    const expectations = [`lost_data(${writeSubject(this.system, subject)}) <= ${durationLiteral(goal ?? 0)}`];
    const timed = this.lasting(takes > longestShownRecovery ? 0 : takes);
    return { ...timed, seeds: 1, options: this.chooseOptions(timed.duration), expectations };
  }

  private lostWrites(deployment: Deployment, component: number): Written | null {
    const { leader, faults } = this.replay;
    const early = leader ? leaveBehind(this.system, deployment, leader, this.warmUp) : [];
    const writes = lastWrites(this.system, deployment, faults, this.start, leader?.behind ? leader.absent.length : 0);
    if (writes === null) return null;
    const ends = this.replay.faults.map(({ lasts }) => (typeof lasts === 'number' && lasts <= longRun ? lasts : 0));
    const wait = Math.max(this.replay.wait ?? 0, ...ends) + Math.max(this.warmUp, this.failoverOf(component));
    const seeds = this.replay.wait === undefined ? 5 : 1;
    const timed = this.lasting(wait);
    return {
      ...timed,
      seeds,
      options: this.chooseOptions(timed.duration),
      actions: [...early, ...writes.actions],
      expectations: [writes.expectation],
    };
  }

  private network({ expectations }: NetworkMeasure): Written[] {
    return expectations.length === 0
      ? []
      : [{ ...this.lasting(0), start: second, duration: 3 * second, seeds: 1, options: [], expectations }];
  }

  private attack({ expectation, seeds, start, duration, actions }: Attack): Written[] {
    const expectations = expectation === null ? [] : [expectation];
    if (typeof seeds === 'string') return [];
    return [{ ...this.lasting(0), start, duration, seeds, options: this.chooseOptions(seeds * duration), actions, expectations }];
  }

  /** The invariants are checked in every run. An attack begins with the run, because it needs no failover. */
  private invariants(deployment: Deployment, component: number): Written {
    const { system, replay, warmUp } = this;
    const isAttack = !replay.leader && replay.faults.length > 0 && replay.faults.every(({ kind }) => kind === 'byzantine');
    const timed = isAttack
      ? { ...this.lasting(0), start: 0, duration: Math.max(10 * second, warmUp / 2) }
      : this.lasting(this.failoverOf(component));
    const isCalled = system.workloads.some(({ calls }) => calls.some((call) => call.deployment === deployment.index));
    const start = timed.start + Math.max(0, ...replay.faults.map(({ kind, at }) => (kind === 'byzantine' ? at : 0)));
    const times = [second, 2 * second, (timed.duration - start) / 2].map((time) => start + time);
    const actions = isCalled ? [] : writesOfAll(system, deployment, times);
    return {
      ...timed,
      checksInvariants: true,
      seeds: 20,
      options: isCalled ? ['deployments: affected'] : this.chooseOptions(timed.duration),
      actions,
      expectations: [],
    };
  }

  /** A run that goes on for `wait` ns after the last fault has begun, and a little longer. */
  private lasting(wait: number): { name: string; start: number; duration: number; faults: readonly ReplayFault[] } {
    const { name, start, warmUp, lastFault, replay } = this;
    return { name, start, duration: start + (1 + Math.ceil((lastFault + wait) / warmUp)) * warmUp, faults: replay.faults };
  }

  private failoverOf(component: number): number {
    return Math.min(2 * settlingTime(this.system, serviceGraphOf(this.system), component), longRun);
  }

  private scopeOf(component: number): ReturnType<typeof scopeOf> {
    return scopeOf(serviceGraphOf(this.system), [], [component]);
  }
}
