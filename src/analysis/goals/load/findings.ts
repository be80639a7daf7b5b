import type { Finding } from '../../../base/finding.ts';
import type { LoadMeasure, Replay, ReplayFault } from '../../../base/replay.ts';
import { formatDuration, formatRate } from '../../../base/units.ts';
import type { Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { LoadGoal } from '../../../language/model/traffic.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { breachOf, type Engine, type LoadMiss, type LoadRisk, type LoadSample } from '../../engine/index.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import type { Station } from '../../services/traffic/hops.ts';
import { timeoutsInQueue } from '../../services/traffic/node-waits.ts';
import { bottleneckOf } from '../../services/traffic/visits.ts';
import { figureText, goalName, limitText, rateText, shareText, stationText } from '../../wording/load-words.ts';
import { nodesText } from '../../wording/service-words.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { breachPhrase, modelLabels } from '../staying-up/findings.ts';

/** A stall that fills the queues. Unlike a pause, it starts no failover that would take the load away. */
const stall = { factor: 20, timeouts: 5 };

/** A cache is down until the queues behind it are full, but at most for this many timeouts. */
const longestRestart = 200;

/** Below this utilization, the calls that are skipped while a cache is down can keep the queues short, so a stall fills them. */
const mildOverload = 1.2;

/** Above this utilization, queues are the likely cause of a delay. */
const busy = 0.7;

/** Words the findings about the load of one service under one fault model. */
export class LoadFindings {
  constructor(
    private readonly engine: Engine,
    private readonly service: Service,
    private readonly model: FaultModel | null,
  ) {}

  /** DS3907 */
  missed(goal: LoadGoal<number>, miss: LoadMiss): Finding {
    const { graph } = this.engine;
    const { name } = this.service;
    const { measure, limit, span } = goal;
    const { sample, value } = miss;
    const busiest = bottleneckOf(graph, sample.hops);
    const cause = busiest ? `${stationText(graph, busiest.station)} is ${shareText(busiest.utilization)} busy` : '';
    const detail = measure === 'utilization' ? cause : [`it is ${figureText(measure, miss)}`, cause].filter(Boolean).join(', and ');
    const figure =
      measure === 'failures'
        ? ({ metric: 'success', predicted: 1 - value, goal: 1 - limit } as const)
        : { metric: measure, predicted: value, goal: limit };
    return {
      ...this.about(sample),
      code: 'DS3907',
      severity: 'error',
      span,
      message: `${name} misses its ${goalName(measure)} goal of ${limitText(measure, limit)} ${this.whenText(sample)}: ${detail}.`,
      help: adviseOnMiss(measure, busiest?.utilization ?? 0),
      numbers: { [measure]: value, goal: limit },
      replay: this.replayOf(this.faultsOf(sample), { ...figure, ...(sample.phase && { phase: sample.phase }) }),
    };
  }

  /** DS3908 for an overload that keeps itself alive, and DS3909 for timeouts. */
  risk(risk: LoadRisk): Finding {
    const { graph, system } = this.engine;
    const { name, nameSpan } = this.service;
    const { sample, station, utilization } = risk;
    const nodes = stationText(graph, station);
    const when = hasFaults(sample.faults) || sample.sides ? ` ${this.whenText(sample)}` : '';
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
        message: `${name} can stay down after ${nodesText(graph, risk.caches)} is emptied: ${nodes} then has ${shareText(utilization)} of its capacity, so the cache may never refill.`,
        why: 'A cache only refills from answers that arrive in time.',
        help: `Give ${nodes} the capacity for all calls.`,
        replay: this.replayOf([...stalls, restart], staysDown),
      };
    }
    const { span, timeout } = risk.source;
    if (risk.kind === 'timeouts') {
      const isBusy = utilization > busy;
      const cause = isBusy ? `${nodes} is ${shareText(utilization)} busy` : 'its needs take too long although no node is busy';
      return {
        ...common,
        code: 'DS3909',
        severity: risk.late >= 0.5 ? 'error' : 'warning',
        span,
        message: `About ${shareText(risk.late)} of the attempts to call ${name} time out${when}: ${cause}, and the timeout is ${formatDuration(timeout ?? 0)}.`,
        help: isBusy ? 'Raise the `timeout`, or add nodes.' : 'Raise the `timeout`, make fewer calls, or shorten their `cpu` or `latency`.',
        numbers: { utilization, late: risk.late },
        replay: this.replayOf(faults, { metric: 'success', predicted: 1 - risk.failures, goal: null }),
      };
    }
    return {
      ...common,
      span,
      message: `${name} can stay down after a stall${when}: retries keep ${nodes} at about ${shareText(utilization)} until traffic falls below ${rateText(risk.recoversBelow)}.`,
      why: `Each request that times out comes back, so ${formatRate(risk.source.rate)} become ${formatRate(risk.source.rate * (risk.source.retries + 1))}.`,
      help: `Retry less often, or give ${nodes} the capacity for all attempts.`,
      numbers: { utilization, recovers_below: risk.recoversBelow },
      replay: this.replayOf([...faults, this.stallAt(station, timeout ?? 0, 0)], staysDown),
    };
  }

  private stallAt({ nodes }: Station, timeout: number, at: number): ReplayFault {
    return { kind: 'slow', nodes: nodeNames(this.engine.system, nodes), amount: stall.factor, at, lasts: stall.timeouts * timeout };
  }

  private about({ faults }: LoadSample): Pick<Finding, 'service' | 'faultModel' | 'labels' | 'witness'> {
    const { service, model, engine } = this;
    if (model === null || !hasFaults(faults)) return { service: service.name };
    return { service: service.name, faultModel: model.name, labels: modelLabels(model), witness: faultSetWitness(engine.system, faults) };
  }

  private whenText(sample: LoadSample): string {
    const phrase = breachPhrase(this.engine.system, breachOf(sample), this.model);
    return phrase === null ? 'even with no faults' : `if ${phrase}`;
  }

  private faultsOf(sample: LoadSample): ReplayFault[] {
    return new WitnessFaults(this.engine.system, this.model).of(sample, 'late', 'silence');
  }

  private replayOf(faults: readonly ReplayFault[], figure: Omit<LoadMeasure, 'kind' | 'subject'>): Replay {
    const subject = { kind: 'service', name: this.service.name } as const;
    return { faults, measure: { kind: 'load', subject, ...figure }, faultModel: this.model?.name ?? null };
  }
}

function adviseOnMiss(measure: LoadGoal<number>['measure'], utilization: number): string {
  if (measure === 'utilization' || utilization > busy) return 'Add nodes there, or send it fewer calls.';
  if (measure === 'failures') return 'Raise the timeouts and limits on its way, or move an item to `prefers`.';
  return 'Make fewer calls, or shorten their `cpu` or their links.';
}
