import { uniqueBy } from '../../../base/unique-by.ts';
import type { Explanation, Fact, FactOf, Outcome } from '../../../findings/explanation/explanation.ts';
import { noTrigger, type Trigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { LoadMeasure, Replay, ReplayFault } from '../../../findings/replay.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { Service } from '../../../language/model/service.ts';
import type { LoadGoal, LoadMetric } from '../../../language/model/service-goal.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { breachOf, type Engine, type LoadMiss, type LoadRisk, type LoadSample } from '../../engine/index.ts';
import { type Advice, acceptHead, narrowest } from '../../harms/accept-lines.ts';
import { explainTrigger, triggerWithin } from '../../harms/trigger.ts';
import { figureOf } from '../../needs/load-figures.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import { explainGauge } from '../../rules/gauge-facts.ts';
import { foldNodeNames } from '../../services/chain-facts.ts';
import type { Source } from '../../services/graph.ts';
import type { Station } from '../../services/traffic/hops.ts';
import { explainWorkers, nameServers } from '../../services/traffic/jam-facts.ts';
import { timeoutsInQueue } from '../../services/traffic/node-waits.ts';
import { bottleneckOf } from '../../services/traffic/visits.ts';
import { stationText } from '../../wording/load-words.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';

/** A stall that fills the queues. Unlike a pause, it starts no failover that would take the load away. */
const stall = { factor: 20, timeouts: 5 };

/** A cache is down until the queues behind it are full, but at most for this many timeouts. */
const longestRestart = 200;

/** Below this utilization, the calls that are skipped while a cache is down can keep the queues short, so a stall fills them. */
const mildOverload = 1.2;

/** Above this utilization, queues are the likely cause of a delay. */
const busy = 0.7;

/** The findings about the load of one service under one fault model. */
export class LoadFindings {
  constructor(
    private readonly engine: Engine,
    private readonly service: Service,
    private readonly model: FaultModel | null,
  ) {}

  /** DS3907 */
  missed(goal: LoadGoal, miss: LoadMiss): Finding {
    const { graph } = this.engine;
    const { measure, limit, span } = goal;
    const { sample, value, isBound } = miss;
    const busiest = bottleneckOf(graph, sample.hops);
    const waiting = busiest && busiest.utilization >= 1 ? explainWorkers(graph, busiest.station, busiest.utilization) : null;
    const cause: Fact[] =
      busiest && (measure !== 'failures' || busiest.utilization > busy)
        ? [waiting ?? { kind: 'busy', ...nameServers(graph, busiest.station), utilization: busiest.utilization }]
        : [];
    const compared: Fact = { kind: 'load-goal', figure: measure, value, limit, isEstimate: miss.isEstimate, ...(isBound && { isBound }) };
    const figure =
      measure === 'failures'
        ? ({ metric: 'success', predicted: 1 - value, goal: 1 - limit } as const)
        : { metric: measure, predicted: value, goal: limit };
    return {
      ...this.about(sample, miss),
      code: 'DS3907',
      severity: 'error',
      span,
      ...tell(
        this.explain(
          sample,
          { kind: 'missed-goal', goals: [measure] },
          measure === 'utilization' && busiest
            ? [{ kind: 'busy', ...nameServers(graph, busiest.station), utilization: value, limit }]
            : [...(this.explainLink(miss) ?? this.explainDetour(sample) ?? cause), compared],
          miss,
        ),
      ),
      help: adviseOnMiss(measure, miss, busiest?.utilization ?? 0, waiting),
      numbers: { [measure]: value, goal: limit },
      replay: this.replayOf(this.faultsOf(sample), {
        ...figure,
        ...(isBound && { predicted: null }),
        ...(sample.phase && { phase: sample.phase }),
      }),
    };
  }

  /** DS3909 for requests that links lose. */
  lost({ span }: Source, miss: LoadMiss): Finding {
    const { sample, value } = miss;
    const about = this.about(sample, miss);
    return {
      ...about,
      code: 'DS3909',
      ...this.rate(value, about, adviseOnMiss('failures', miss, 0, null)),
      span,
      ...tell(this.explain(sample, { kind: 'lost-requests', share: value }, this.explainLink(miss) ?? [], miss)),
      numbers: { failures: value },
      replay: this.replayOf(this.faultsOf(sample), { metric: 'success', predicted: 1 - value, goal: null }),
    };
  }

  /** DS3908 for an overload that keeps itself alive, and DS3909 for timeouts. */
  risk(risk: LoadRisk): Finding {
    const { graph, system } = this.engine;
    const { name, nameSpan } = this.service;
    const { sample, station, utilization } = risk;
    const nodes = stationText(graph, station);
    const load = { ...nameServers(graph, station), utilization };
    const faults = this.faultsOf(sample);
    const common = { ...this.about(sample), code: 'DS3908', severity: 'warning', numbers: { utilization } } as const;
    const staysDown = { metric: 'downtime', predicted: null, goal: null } as const;
    if (risk.kind === 'cold') {
      const timeout = Math.max(...(system.traffic ?? []).map((source) => source.timeout ?? 0));
      const lasts = Math.ceil(Math.min(longestRestart, timeoutsInQueue / (utilization - 1))) * timeout;
      const restart: ReplayFault = { kind: 'crash', nodes: nodeNames(system, risk.caches), loses: null, at: 0, lasts };
      const stalls = utilization < mildOverload ? [this.stallAt(station, timeout, lasts - stall.timeouts * timeout)] : [];
      return {
        ...common,
        span: nameSpan,
        ...tell(this.explain(sample, { kind: 'cold-start', caches: foldNodeNames(graph, risk.caches) }, [{ kind: 'cold-cache', ...load }])),
        help: `Give ${nodes} the capacity for all calls.`,
        replay: this.replayOf([...stalls, restart], staysDown),
      };
    }
    const { span, timeout } = risk.source;
    if (risk.kind === 'timeouts') {
      const isBusy = utilization > busy;
      const cause: Fact = isBusy ? { kind: 'busy', ...load } : { kind: 'slow-needs' };
      const help = isBusy
        ? 'Raise the `timeout`, or add nodes.'
        : 'Raise the `timeout`, make fewer calls, or shorten their `cpu` or `latency`.';
      return {
        ...common,
        code: 'DS3909',
        ...this.rate(risk.late, common, sample.isDetour ? 'Add a faster backup link, or raise the `timeout`.' : help),
        span,
        ...tell(
          this.explain(sample, { kind: 'timeouts' }, [
            ...(this.explainDetour(sample) ?? [cause]),
            { kind: 'timeouts', name, share: risk.late, timeout },
          ]),
        ),
        numbers: { utilization, late: risk.late },
        replay: this.replayOf(faults, { metric: 'success', predicted: 1 - risk.failures, goal: null }),
      };
    }
    return {
      ...common,
      span,
      ...tell(
        this.explain(sample, { kind: 'retry-storm' }, [
          { kind: 'retries', rate: risk.source.rate, tries: risk.source.retries + 1 },
          { kind: 'storm', ...load, recoversBelow: risk.recoversBelow },
        ]),
      ),
      help: `Retry less often, or give ${nodes} the capacity for all attempts.`,
      numbers: { utilization, recovers_below: risk.recoversBelow },
      replay: this.replayOf([...faults, this.stallAt(station, timeout ?? 0, 0)], staysDown),
    };
  }

  private explainLink({ fullLink, lossyLink }: LoadMiss): Fact[] | null {
    if (lossyLink) return [{ kind: 'lossy-link', ends: nodeNames(this.engine.system, lossyLink.ends), share: lossyLink.share }];
    return fullLink ? [explainGauge(this.engine.system, fullLink.sent, fullLink.load, fullLink.gauge, null)] : null;
  }

  private explainDetour({ isDetour, hops }: LoadSample): Fact[] | null {
    return isDetour ? [{ kind: 'slow-detour', time: figureOf(this.engine.graph, this.service.index, hops, 'mean').value }] : null;
  }

  private stallAt({ nodes }: Station, timeout: number, at: number): ReplayFault {
    return { kind: 'slow', nodes: nodeNames(this.engine.system, nodes), amount: stall.factor, at, lasts: stall.timeouts * timeout };
  }

  /** A service that fails at least half of its requests counts as stopped. */
  private rate(
    share: number,
    { faultModel }: Pick<Finding, 'faultModel'>,
    help: string,
  ): Pick<Finding, 'severity' | 'outcome' | 'outcomes'> & Advice {
    if (share < 0.5) return { severity: 'warning', help };
    const line = acceptHead('stops', this.service.name, faultModel === undefined ? null : narrowest(this.engine.system, this.model));
    return {
      severity: 'error',
      outcome: 'stops',
      outcomes: ['stops'],
      help: `${help} To accept the risk, write \`${line} because "…"\`.`,
      acceptedHelp: help,
    };
  }

  private about({ faults, sides, cut }: LoadSample, miss?: LoadMiss): Pick<Finding, 'service' | 'faultModel' | 'witness'> {
    const { service, model, engine } = this;
    const needsModel = sides || cut || miss?.lossyLink?.hasBudget;
    if (model === null || !hasFaults(faults)) return { service: service.name, ...(model && needsModel && { faultModel: model.name }) };
    return { service: service.name, faultModel: model.name, witness: faultSetWitness(engine.system, faults) };
  }

  private explain(sample: LoadSample, outcome: Outcome, facts: readonly Fact[], miss?: LoadMiss): Explanation {
    const { model } = this;
    const others = explainTrigger(this.engine.system, model, { ...breachOf(sample), cut: sample.cut });
    const trigger = model && miss?.lossyLink?.hasBudget ? addLosses(model, others) : others;
    return {
      subject: { kind: 'service', name: this.service.name },
      outcome,
      trigger: trigger.faults.length > 0 ? trigger : noTrigger,
      facts,
    };
  }

  private faultsOf(sample: LoadSample): ReplayFault[] {
    return new WitnessFaults(this.engine.system, this.model).of(sample, 'late', 'silence');
  }

  private replayOf(faults: readonly ReplayFault[], figure: Omit<LoadMeasure, 'kind' | 'subject'>): Replay {
    const subject = { kind: 'service', name: this.service.name } as const;
    return { faults, measure: { kind: 'load', subject, ...figure }, faultModel: this.model?.name ?? null };
  }
}

function addLosses(model: FaultModel, trigger: Trigger): Trigger {
  const budgets = model.budgets.filter(({ kind }) => kind === 'loss');
  const { faults, lines = [] } = triggerWithin(model, budgets, [{ kind: 'messages', names: ['lose'] }]);
  return { ...trigger, faults: [...trigger.faults, ...faults], lines: uniqueBy([...(trigger.lines ?? []), ...lines], ({ span }) => span) };
}

function adviseOnMiss(measure: LoadMetric, miss: LoadMiss, utilization: number, waiting: FactOf<'workers'> | null): string {
  const { sample, fullLink, lossyLink, value } = miss;
  if (fullLink) return 'Give that link more `bandwidth`, or send less `traffic` across it.';
  if (lossyLink?.share === 1) return 'Give the requests a route without that link.';
  if (lossyLink && (measure === 'failures' || value === Infinity)) return 'Give the calls a `timeout` and more `retries`.';
  if (lossyLink) return 'Shorten the `timeout` of the calls, so that they retry sooner.';
  if (sample.isDetour) return 'Add a faster backup link, or make fewer calls.';
  if (waiting?.needed) return 'Add `workers` or nodes there, or send it fewer calls.';
  if (waiting) return `Limit the wait where the service names it: \`serving(${waiting.awaited[0] ?? 'NAME'}, timeout: …)\`.`;
  if (measure === 'utilization' || utilization > busy) return 'Add nodes there, or send it fewer calls.';
  if (measure === 'failures') return 'Raise the timeouts and limits on its way, or move an item to `prefers`.';
  return 'Make fewer calls, or shorten their `cpu` or their links.';
}
