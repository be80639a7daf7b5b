/* The value of a metric in sampled waves, and the range in which every run should measure it. */
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import { callBytes } from '../../../language/model/network/message-size.ts';
import { transferTime, type Wave } from '../../../theory/wave.ts';
import type { SampledStart, Samples } from './samples.ts';
import type { Obstacle } from './starts.ts';

export type Question =
  | { readonly kind: 'time_to_reach'; readonly share: number; readonly statistic: Statistic }
  | { readonly kind: 'repeats' }
  | { readonly kind: 'upload'; readonly nodes: readonly number[] };

export interface Margin {
  readonly low: number;
  readonly high: number;
  /** Why there is no upper bound. */
  readonly obstacle?: Obstacle;
}

const lowFactor = 0.7;
const highFactor = 2;
/** An allowance for the messages that `spreads` doesn't describe, for each link and each second or spread. */
const controlBytes = 200;
/** Above this size, a published study found a mesh several times slower than it is in runs. */
export const maxMeshBytes: number = 256 * 1024;

const quantiles: Readonly<Record<Statistic, number>> = { mean: 1, p50: 0.5, p90: 0.9, p99: 0.99, p999: 0.999, max: 1 };

/** @param waves by start. */
export function valueIn(samples: Samples, question: Question, waves: readonly (readonly Wave[])[]): number {
  const { every } = samples.spread;
  const values = waves.map((some) => some.map((wave) => measureWave(samples, question, wave)));
  if (question.kind === 'repeats') return meanOf(values.flat());
  if (question.kind === 'upload') return expectedCount(samples) * sumOf(samples.starts.map(({ bytes }, at) => bytes * meanOf(values[at]!)));
  const times = every === null ? values.map(meanOf) : values.flat();
  return question.statistic === 'mean' ? meanOf(times) : quantileOf(times, quantiles[question.statistic]);
}

export function marginOf(samples: Samples, question: Question): Margin {
  const obstacle = congestionIn(samples);
  // Other spreads only hold a value up, so that it is repeated more often than on an idle network.
  if (obstacle && obstacle !== 'unreached' && question.kind === 'repeats')
    return { ...repeatsMargin(samples, question), high: Infinity, obstacle };
  if (obstacle) return { low: 0, high: Infinity, obstacle };
  if (question.kind === 'upload') return uploadMargin(samples, question);
  const margin = question.kind === 'repeats' ? repeatsMargin(samples, question) : timeMargin(samples, question);
  const isLarge = samples.spread.fanout < Infinity && samples.starts.some(({ bytes }) => bytes > maxMeshBytes + callBytes(1));
  return isLarge ? { ...margin, high: Infinity, obstacle: 'large' } : margin;
}

/** A time, a share of repeats, or the copies per node. */
export function measureWave({ system, spread }: Samples, question: Question, { times, copies }: Wave): number {
  const { members } = spread.deployment;
  if (question.kind === 'upload') return meanOf(question.nodes.map((node) => copies[node]!));
  if (question.kind === 'time_to_reach')
    return quantileOf(
      members.map((node) => times[node]!),
      question.share,
    );
  const weights = members.map((node) => system.nodes[node]!.weight);
  const lag = sumOf(members.map((node, at) => weights[at]! * times[node]!)) / sumOf(weights);
  return lag / (lag + spread.every!);
}

/** A wave describes a network that carries nothing else. */
function congestionIn(samples: Samples): Obstacle | null {
  const { starts, spread } = samples;
  const spans = starts.map((start) => spansOf(samples, start));
  if (spans.some(({ last }) => last === Infinity)) return 'unreached';
  if (spread.every === null) {
    const overlaps = spans.some(({ last, busy }, at) => starts[at]!.latest + last + busy >= (starts[at + 1]?.earliest ?? Infinity));
    return overlaps ? 'together' : null;
  }
  if (spans[0]!.busy > spread.every / 2) return 'busy';
  return spans[0]!.last > spread.every ? 'together' : null;
}

/** When the last member has the value, and for how long it occupies the busiest connection on average. */
function spansOf({ spread }: Samples, { slow, bytes, medium, launches }: SampledStart): { last: number; busy: number } {
  let [last, busy] = [0, 0];
  for (const node of spread.deployment.members) {
    let sent = 0;
    for (const { times, copies } of slow) {
      last = Math.max(last, times[node]!);
      sent += copies[node]! / slow.length;
    }
    const received = spread.asks ? 1 : launches[0]!.peers[node]!.length;
    busy = Math.max(busy, transferTime(sent * bytes, medium.uplink[node]!), transferTime(received * bytes, medium.downlink[node]!));
  }
  return { last, busy };
}

function timeMargin(samples: Samples, question: Question & { readonly kind: 'time_to_reach' }): Margin {
  const { starts, spread, scenario } = samples;
  const low = Math.min(...starts.map((start) => lowest(samples, question, start)));
  const high = Math.max(...starts.map((start) => highest(samples, question, start)));
  if (spread.every === null) {
    return starts.at(-1)!.latest + high < scenario.duration ? { low, high } : { low, high: Infinity, obstacle: 'end' };
  }
  // Values that start at random times sometimes meet each other or the end of the run. The statistic must be able to ignore those.
  const disturbed = likelyShare(samples, high / spread.every).high;
  return disturbed < 1 - quantiles[question.statistic] ? { low, high } : { low, high: Infinity, obstacle: 'together' };
}

function repeatsMargin(samples: Samples, question: Question): Margin {
  const { fast, slow } = samples.starts[0]!;
  return {
    low: likelyShare(samples, lowFactor * valueIn(samples, question, [fast])).low,
    high: likelyShare(samples, highFactor * valueIn(samples, question, [slow])).high,
  };
}

function uploadMargin(samples: Samples, question: Question & { readonly kind: 'upload' }): Margin {
  const { starts, spread, scenario, overlay } = samples;
  const degree = meanOf(question.nodes.map((node) => overlay.neighbors[node]!.length));
  const count = spread.every === null ? { low: 1, high: 1 } : likelyCount(expectedCount(samples));
  // A protocol with a `fanout` may save some copies, and send others to any neighbor that asks.
  const isAdaptive = spread.fanout < Infinity;
  const most = (start: SampledStart): number => (isAdaptive ? highFactor * degree : 1 + highest(samples, question, start));
  const first = starts[0]!;
  const isDone = first.latest + spansOf(samples, first).last < scenario.duration;
  const control = degree * controlBytes * (count.high * starts.length + scenario.duration / 1e9);
  const copies = lowest(samples, question, first);
  // Chance decides whom a node asks, so a few nodes may be asked far less often than in any sample.
  const { length } = question.nodes;
  const least = spread.asks && 2 * length < spread.deployment.members.length ? likelyCount(copies * length).low / length : copies;
  return {
    low: isAdaptive || !isDone ? 0 : count.low * first.bytes * least,
    high: count.high * sumOf(starts.map((start) => start.bytes * most(start))) + control,
  };
}

function lowest(samples: Samples, question: Question, { fast, eager }: SampledStart): number {
  const measure = (wave: Wave): number => measureWave(samples, question, wave);
  return Math.min(lowFactor * Math.min(...fast.map(measure)), ...eager.map(measure));
}

function highest(samples: Samples, question: Question, { slow }: SampledStart): number {
  return highFactor * Math.max(...slow.map((wave) => measureWave(samples, question, wave)));
}

/** How often each start happens in a run. */
function expectedCount({ spread, scenario }: Samples): number {
  return spread.every === null ? 1 : scenario.duration / spread.every;
}

/** The square root of a Poisson count has a standard deviation of about 1/2. This allows four of them. */
function likelyCount(mean: number): Margin {
  const [below, above] = [Math.max(0, Math.sqrt(mean) - 2), Math.sqrt(mean) + 2];
  return { low: below * below, high: above * above };
}

/** The share of one run's values to which something with this probability happens. A short run may have no value at all. */
function likelyShare(samples: Samples, probability: number): Margin {
  const count = expectedCount(samples);
  const { low, high } = likelyCount(count * probability);
  return { low: low / count, high: likelyCount(count).low < 1 ? Infinity : high / count };
}

function quantileOf(values: readonly number[], share: number): number {
  return new Float64Array(values).sort()[Math.max(0, Math.ceil(share * values.length - 1e-9) - 1)]!;
}

function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}

function meanOf(values: readonly number[]): number {
  return sumOf(values) / values.length;
}
