// What a run shows inside the boxes of its diagram: lag, measured load and backlogs, leaders, and the two sides of a fork.

import { componentAt, type ServiceGraph } from '../../analysis/services/graph.ts';
import { timeoutsInQueue } from '../../analysis/services/traffic/node-waits.ts';
import { enumerated, formatDuration, formatShare, roundTo } from '../../base/units.ts';
import type { Cause } from '../../execution/simulator/cause/cause.ts';
import type { RunResult } from '../../execution/simulator/result.ts';
import { type Box, sideKinds } from '../diagram/diagram.ts';
import { type Gauge, lagGauge, loadGauge, noRequests, readingsOver, statedLoadGauge } from '../diagram/readings.ts';
import { type Fault, frameAt, type Reading } from '../diagram/story.ts';

/** A measured figure gets a new reading only if its bar changes by this share, because each reading is a stop of the slider. */
const leastChange = 0.08;
/** A box whose leader changes more often has no such reading. */
const maxLeaderChanges = 500;

export class RunReadings {
  private readonly faultTimes: readonly number[];

  constructor(
    private readonly graph: ServiceGraph,
    private readonly shown: RunResult,
    private readonly cause: Cause | undefined,
    /** The deployments whose protocols didn't run. */
    private readonly leftOut: ReadonlySet<number>,
    private readonly faults: readonly Fault[],
  ) {
    this.faultTimes = ascending(faults.flatMap(({ from, to }) => (to === null ? from : [from, to])));
  }

  of(box: Box): Reading[] {
    const { graph } = this;
    const { actions = [] } = this.shown.course ?? {};
    const lag = readingsOver('lag', ascending(actions.map(({ end }) => end)), (time) => lagGauge(graph, box.id, actions, time));
    const { kind, index } = graph.components[box.component] ?? {};
    const ofProtocol =
      kind === 'deployment' && index !== undefined && !this.leftOut.has(index) ? [...this.leaders(index), ...this.sides(box, index)] : [];
    return [...lag, ...this.loads(box), ...ofProtocol].filter(({ time }) => time <= this.shown.end);
  }

  private failedAt(time: number): ReadonlyMap<number, Fault['kind']> {
    return frameAt({ tracks: {}, faults: this.faults }, time).nodes;
  }

  private names(nodes: readonly number[]): string {
    return enumerated(
      nodes.map((node) => this.graph.nodes[node]?.name ?? ''),
      2,
    );
  }

  /** Each measurement holds from the end of its window, so that no overload shows before its cause. */
  private loads({ nodes, readings }: Box): Reading[] {
    const { graph, shown } = this;
    if (!readings.includes('load')) return [];
    const { queues } = shown.course ?? {};
    if (queues === undefined) return readingsOver('load', this.faultTimes, (time) => statedLoadGauge(graph, nodes, this.failedAt(time)));
    const own = queues.filter(({ node }) => nodes.includes(node));
    const worst = (figure: 'loads' | 'waits'): number[] =>
      (own[0]?.[figure] ?? [0]).map((_, at) => Math.max(0, ...own.map((queue) => queue[figure][at] ?? 0)));
    const waits = worst('waits');
    const timeout = Math.min(...(graph.traffic?.sources ?? []).map((source) => source.timeout ?? Infinity));
    const patience = timeout < Infinity ? timeout : 1e9;
    const longest = Math.max(timeoutsInQueue * patience, ...waits);
    const backlogGauge = (wait: number): Gauge => {
      if (wait < patience / 4) return { tone: 'ok', text: 'no backlog', bar: [0, 0] };
      const text = `backlog ${formatDuration(roundTo(wait, 2))}`;
      return { tone: wait > patience ? 'stops' : 'pause', text, bar: [0, wait / longest] };
    };
    const timed = (kind: Reading['kind'], gauges: readonly Gauge[]): Reading[] =>
      withoutNoise(
        gauges.map((gauge, at) => ({ ...gauge, kind, time: at === 0 ? 0 : Math.round((shown.end * (at + 1)) / gauges.length) })),
      );
    const loads = worst('loads').map((load) => (load === 0 ? noRequests : loadGauge(Number(load.toFixed(2)))));
    return [...timed('load', loads), ...timed('backlog', waits.map(backlogGauge))];
  }

  /** The working members that take themselves for the leader. */
  private leaders(deployment: number): Reading[] {
    const table = this.shown.trace?.annex?.shown;
    const knownUntil = table?.fullAt ?? Infinity;
    const line = table?.lines.findIndex((each) => each.kind === 'leader' && each.deployment === deployment);
    const turns = (table?.line ?? []).flatMap((each, row) =>
      each === line ? { time: table?.time[row] as number, node: table?.node[row] as number, leads: table?.index[row] === 1 } : [],
    );
    const claimants = [...new Set(turns.map(({ node }) => node))].sort((a, b) => a - b);
    // If nobody ever leads, the variable may have another meaning.
    if (turns.length === 0 || turns.length > maxLeaderChanges) return [];
    const times = ascending([...this.faultTimes, ...turns.map(({ time }) => time), knownUntil]).filter(Number.isFinite);
    return readingsOver('leader', times, (time): Gauge => {
      if (time >= knownUntil) return { tone: 'unknown', text: 'leader unknown' };
      const failed = this.failedAt(time);
      const leads = (node: number): boolean => turns.findLast((turn) => turn.node === node && turn.time <= time)?.leads ?? false;
      const nodes = claimants.filter((node) => leads(node) && failed.get(node) !== 'down' && failed.get(node) !== 'byzantine');
      if (nodes.length === 0) return { tone: 'pause', text: 'no leader', nodes };
      if (nodes.length === 1) return { tone: 'ok', text: `${this.names(nodes)} leads`, nodes };
      return { tone: 'risk', text: `${this.names(nodes)} lead`, nodes };
    });
  }

  /** The members on each side of a fork. A value that the trace doesn't show is called after its variable. */
  private sides({ component, nodes: drawn, stake }: Box, deployment: number): Reading[] {
    const forks = this.shown.forks?.filter((fork) => fork.deployment === deployment) ?? [];
    const cause = this.cause?.property === forks[0]?.property ? this.cause : undefined;
    const { members } = componentAt(this.graph, component);
    const weightOf = (nodes: readonly number[]): number =>
      nodes.reduce((sum, node) => sum + (stake ? (stake.weights[drawn.indexOf(node)] ?? 0) : 1), 0);
    return sideKinds.flatMap((kind, side) => {
      const own = cause?.sides.find(({ node }) => forks[0]?.sides[side]?.includes(node));
      const value = own?.value || `${side === 0 ? 'one' : 'another'} ${cause?.variables[0] ?? 'side'}`;
      const gaugeAt = (time: number): Gauge | null => {
        const nodes = forks.findLast((fork) => fork.time <= time)?.sides[side];
        if (nodes === undefined) return null;
        const share = weightOf(nodes) / weightOf(members);
        const text = `${value}: ${this.names(nodes)}${stake ? ` (${formatShare(share)})` : ''}`;
        return { tone: 'unsafe', text, nodes, bar: [0, share] };
      };
      return readingsOver(kind, ascending(forks.map(({ time }) => time)), gaugeAt);
    });
  }
}

/** With the start of the run, and without repetitions. */
function ascending(times: readonly number[]): number[] {
  return [...new Set([0, ...times])].sort((a, b) => a - b);
}

function withoutNoise(readings: readonly Reading[]): Reading[] {
  const kept: Reading[] = [];
  for (const reading of readings) {
    const last = kept.at(-1);
    const moves = reading.bar?.some((part, at) => Math.abs(part - (last?.bar?.[at] ?? 0)) >= leastChange);
    if (last?.tone !== reading.tone || moves) kept.push(reading);
  }
  return kept;
}
