import { uniqueBy } from '../../../base/group-by.ts';
import { once } from '../../../base/once.ts';
import type { LoadGoal } from '../../../language/model/traffic.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import type { ServiceGraph, Source } from '../../services/graph.ts';
import { lastingIncident } from '../../services/timeline/incident.ts';
import { wholeScopeOf } from '../../services/timeline/scope.ts';
import { State, View } from '../../services/timeline/state.ts';
import { type Hop, Hops } from '../../services/traffic/hops.ts';
import { busiestWith, isStorm, recoveryRateOf, settledAttempts } from '../../services/traffic/retries.ts';
import { bottleneckOf, visitsOf } from '../../services/traffic/visits.ts';
import type { Assessment, LoadGap, LoadMiss, LoadRisk, LoadSample, Recovery, ServiceLoad } from '../assessment.ts';
import { highest } from '../recovery/goals.ts';
import { holds, type Verdict, verdictOf } from '../verdict.ts';
import { figureOf, isClose } from './figures.ts';

/** Where requests go while nothing fails, with warm and with empty caches. */
export interface Calm {
  readonly graph: ServiceGraph;
  readonly warm: Hops;
  readonly cold: Hops;
}

export function calmOf(graph: ServiceGraph): Calm {
  const state = new State(wholeScopeOf(graph), lastingIncident({}), () => false);
  const view = new View(state, 'serving');
  return { graph, warm: new Hops(state, view, new Set()), cold: new Hops(state, view, { has: () => true }) };
}

/** Percentiles are computed for this many moments, those with the longest means. */
const mostPercentiles = 6;

/** Fewer timeouts are left to goals for latency. */
const notableTimeouts = 0.05;

export class LoadQueries implements ServiceLoad {
  private readonly graph: ServiceGraph;

  /** @param recovery null if nothing fails. */
  constructor(
    private readonly calm: Calm,
    private readonly service: number,
    private readonly recovery: () => Recovery | null,
  ) {
    this.graph = calm.graph;
  }

  readonly samples = once((): readonly LoadSample[] => {
    const all = this.recovery()?.samples() ?? [this.sampleOf(this.calm.warm)].filter((each) => each !== null);
    const keyOf = ({ hops, serves, isLasting }: LoadSample): string => {
      const visits = [...visitsOf(this.graph, hops).values()];
      const kinds = (nodes: readonly number[]): string => `${nodes.map((node) => this.graph.traffic?.kinds[node]).sort()}`;
      return `${serves} ${isLasting} ${visits.map(({ station: { pool, nodes }, utilization }) => `${pool.nodes[0]} ${kinds(nodes)} ${utilization}`)}`;
    };
    return uniqueBy(all, keyOf);
  });

  busiest(): LoadSample | null {
    return highest(this.samples(), ({ hops }) => [bottleneckOf(this.graph, hops)?.utilization ?? 0]) ?? null;
  }

  cold(): LoadSample | null {
    const sample = this.sampleOf(this.calm.cold);
    return sample && this.cachesOf(sample.hops).length > 0 ? sample : null;
  }

  worst(measure: LoadGoal<number>['measure']): LoadMiss | null {
    const figuresOf = (samples: readonly LoadSample[], of: typeof measure): LoadMiss[] =>
      samples
        .map((sample) => ({ sample, ...figureOf(this.graph, this.service, sample.hops, of) }))
        .sort((a, b) => Math.sign(b.value - a.value));
    const serving = this.samples().filter(({ serves }) => serves);
    const rough = figuresOf(serving, measure === 'utilization' ? measure : 'mean');
    const slowest = rough.slice(0, mostPercentiles).map(({ sample }) => sample);
    const [worst] = measure === 'utilization' || measure === 'mean' ? rough : figuresOf(slowest, measure);
    return worst ? { ...worst, untimed: rough.flatMap(({ untimed }) => untimed) } : null;
  }

  verdictOn({ measure, limit }: LoadGoal<number>): Verdict<LoadMiss, LoadGap> {
    const worst = this.worst(measure);
    if (worst === null) return holds;
    const isOpen = worst.isEstimate && isClose(worst.value, limit);
    if (worst.value > limit && !isOpen) return verdictOf([worst], []);
    const limited = this.recovery()?.limit;
    const doubted = [...visitsOf(this.graph, worst.sample.hops).values()].flatMap(({ station: { pool } }) => (pool.doubt ? pool : []));
    return verdictOf<LoadMiss, LoadGap>(
      [],
      [
        ...worst.untimed.map((part) => ({ kind: 'untimed', part }) as const),
        ...(isOpen ? [{ kind: 'close', ...worst } as const] : []),
        ...(measure === 'utilization' && worst.value === 0 ? [{ kind: 'no-capacity' } as const] : []),
        ...doubted.map(({ doubt = 'paths', nodes }) => ({ kind: 'other', gap: { kind: 'traffic', doubt, nodes } }) as const),
        ...(limited ? [{ kind: 'other', gap: limited } as const] : []),
      ],
    );
  }

  risks(): LoadRisk[] {
    const { graph, service } = this;
    const sources = graph.traffic?.sources.filter(({ component, timeout }) => component === service && timeout !== null) ?? [];
    const serving = sources.length > 0 ? this.samples().filter(({ serves, isLasting }) => serves && isLasting) : [];
    const sample = highest(serving, ({ hops }) => [bottleneckOf(graph, hops)?.utilization ?? 0]);
    return sample ? sources.flatMap((source) => this.riskOf(source, sample) ?? []) : [];
  }

  /** Callers that wait get their answers in the end, and so refill the cache. */
  coldRisk(): LoadRisk | null {
    const { graph, service } = this;
    const sample = graph.traffic?.sources.some(({ component, timeout }) => component === service && timeout !== null) ? this.cold() : null;
    const visit = sample && bottleneckOf(graph, sample.hops);
    if (!sample || !visit || visit.utilization < 1 || !this.sampleOf(this.calm.warm)?.serves) return null;
    return { kind: 'cold', sample, station: visit.station, utilization: visit.utilization, caches: this.cachesOf(sample.hops) };
  }

  private riskOf(source: Source, sample: LoadSample): LoadRisk | null {
    const { graph } = this;
    const { hops } = sample;
    const calm = settledAttempts(graph, hops, source, 'calm');
    const stalled = source.retries > 0 && !isStorm(calm) ? settledAttempts(graph, hops, source, 'stall') : null;
    const attempts = stalled && isStorm(stalled) ? stalled : calm;
    const { visit, utilization } = busiestWith(graph, hops, attempts.rate - source.rate);
    if (visit === null || attempts.late < notableTimeouts) return null;
    const common = { sample, source, station: visit.station, utilization };
    if (attempts === calm) return { ...common, kind: 'timeouts', late: calm.late };
    return { ...common, kind: 'retries', recoversBelow: recoveryRateOf(graph, hops, source) };
  }

  private cachesOf(hops: readonly Hop[]): number[] {
    const pools = [...visitsOf(this.graph, hops).values()].map(({ station }) => station.pool);
    return [...new Set(pools.flatMap(({ routing, nodes }) => (routing === 'cache' ? nodes : [])))];
  }

  private sampleOf(routes: Hops): LoadSample | null {
    const hops = routes.of(this.service);
    return hops && { faults: noFaults, hops, isLasting: true, serves: (bottleneckOf(this.graph, hops)?.utilization ?? 0) <= 1 };
  }
}

export function loadVerdict({ load }: Assessment, goal: LoadGoal<number>): Verdict<LoadMiss, LoadGap> {
  return load ? load.verdictOn(goal) : verdictOf([], [{ kind: 'no-capacity' }]);
}
