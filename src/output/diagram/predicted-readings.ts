import type { ServiceGraph } from '../../analysis/services/graph.ts';
import { openEnded } from '../../analysis/services/timeline/incident.ts';
import type { Timeline } from '../../analysis/services/timeline/timeline.ts';
import { calmOf } from '../../analysis/services/traffic/calm.ts';
import type { Hop } from '../../analysis/services/traffic/hops.ts';
import type { Jam } from '../../analysis/services/traffic/queues.ts';
import { visitsOf } from '../../analysis/services/traffic/visits.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { formatShare, formatSpacedHours } from '../../base/units.ts';
import type { Box, ReadingKind } from './diagram.ts';
import { type Gauge, lagGauge, loadGauge, noRequests, readingsOver, statedLoadGauge } from './readings.ts';
import type { Fault, Reading } from './story.ts';
import type { TimedAction } from './story-words.ts';

/** The lag, load and backlog of boxes along a predicted timeline. */
export class PredictedReadings {
  /** For each time, the utilization of the nodes that get requests. */
  private readonly utilizations = new Map<number, ReadonlyMap<number, number>>();

  /** @param timeline null if it doesn't apply to these faults. */
  constructor(
    private readonly graph: ServiceGraph,
    private readonly timeline: Timeline | null,
    private readonly actions: readonly TimedAction[],
    private readonly failedAt: (time: number) => ReadonlyMap<number, Fault['kind']>,
  ) {}

  of(box: Box, times: readonly number[]): Reading[] {
    return box.readings.flatMap((kind) => readingsOver(kind, times, (time) => this.gaugeOf(kind, box, time)));
  }

  private gaugeOf(kind: ReadingKind, { id, nodes, readings, isService }: Box, time: number): Gauge | null {
    const { graph, timeline } = this;
    if (kind === 'lag') return lagGauge(graph, id, this.actions, time);
    if (!readings.includes('backlog')) return statedLoadGauge(graph, nodes, this.failedAt(time));
    if (timeline === null && time >= 0) return { tone: 'unknown', text: `${kind} not checked`, bar: [0, 0] };
    const jams = timeline?.jams.filter(
      ({ from, to, station }) => from <= time && time < to && station.nodes.some((n) => nodes.includes(n)),
    );
    const utilizations = getOrInsert(this.utilizations, time, () => this.utilizationsAt(time));
    const most = Math.max(0, ...nodes.map((node) => utilizations.get(node) ?? 0), ...(jams ?? []).map(({ utilization }) => utilization));
    // The timeline doesn't follow the requests of a service that is down, although they keep arriving.
    if (most === 0 && isService) return { tone: 'unknown', text: '' };
    if (kind === 'backlog') return backlogGauge(jams?.[0], most);
    if (most === 0) return noRequests;
    if (!jams?.some(({ cause }) => cause.kind === 'retries')) return loadGauge(most);
    const plain = Math.max(0, ...nodes.map((node) => utilizations.get(node) ?? 0));
    return loadGauge(most, `load ${plain > 0 && plain < most ? `${formatShare(plain)}, or ` : ''}${formatShare(most)} with retries`);
  }

  private utilizationsAt(time: number): Map<number, number> {
    const { graph } = this;
    const moment = this.timeline?.moments.findLast(({ from }) => from <= time);
    const calm = (): (readonly Hop[] | null)[] =>
      (graph.traffic?.sources ?? []).map(({ component }) => calmOf(graph).warm.hops.of(component));
    const visits = (moment ? [...moment.hops.values()] : calm()).flatMap((hops) => [...visitsOf(graph, hops ?? []).values()]);
    visits.sort((a, b) => a.utilization - b.utilization);
    return new Map(visits.flatMap(({ station, utilization }) => station.nodes.map((node) => [node, utilization] as const)));
  }
}

function backlogGauge(jam: Jam | undefined, utilization: number): Gauge {
  if (jam?.cause.kind === 'backlog' && jam.to < openEnded)
    return { tone: 'pause', text: `backlog for ${formatSpacedHours(jam.to - jam.from)}`, bar: [0, 1] };
  if (jam || utilization > 1 + 1e-9) return { tone: 'stops', text: 'requests pile up', bar: [0, 1] };
  return { tone: 'ok', text: 'no backlog', bar: [0, 0] };
}
