import { getOrInsert } from '../../../base/get-or-insert.ts';
import { EventKind } from '../../../execution/simulator/trace/trace.ts';
import { stepsOf } from '../../../execution/simulator/trace/trace-steps.ts';
import type { TraceFile } from '../../../stored/trace/trace-reader.ts';

/** Intervals into which a run is divided. */
const intervals = 100;

/** Counts of one node in one interval, or of a whole run. */
class Counters {
  sent = 0;
  delivered = 0;
  lost = 0;
  calls = 0;
  givenUp = 0;
  /** The latencies of answered calls, in nanoseconds. */
  readonly latencies: number[] = [];

  cells(): readonly (number | string)[] {
    const sorted = this.latencies.toSorted((a, b) => a - b);
    const mean = sorted.length === 0 ? '' : Math.round(sorted.reduce((sum, value) => sum + value, 0) / sorted.length);
    const rank = (share: number): number | string => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? '';
    return [this.sent, this.delivered, this.lost, this.calls, sorted.length, this.givenUp, mean, rank(0.5), rank(0.99), rank(1)];
  }
}

const measured = [
  'sent',
  'delivered',
  'lost',
  'calls',
  'answered',
  'given_up',
  'latency_mean_ns',
  'latency_p50_ns',
  'latency_p99_ns',
  'latency_max_ns',
];

/** Renders message counts (including requests and replies), call counts and latencies for each node and each hundredth of the run. */
export function* renderSeriesCsv(file: TraceFile): Generator<string> {
  const { header, trace } = file;
  const width = Math.max(1, Math.ceil(header.end / intervals));
  const tallies = new Map<number, Counters>();
  tally(file, (node, time) => {
    const key = Math.min(Math.floor(time / width), intervals - 1) * trace.nodes.length + node;
    return getOrInsert(tallies, key, () => new Counters());
  });
  yield csv(['time_ns', 'node', ...measured]);
  const none = new Counters();
  for (let at = 0; at * width < header.end && at < intervals; at += 1) {
    for (const [node, name] of trace.nodes.entries()) {
      yield csv([at * width, name, ...(tallies.get(at * trace.nodes.length + node) ?? none).cells()]);
    }
  }
}

/** Renders the same metrics for the whole run, as a single row. */
export function* renderSummaryCsv(file: TraceFile): Generator<string> {
  const { header } = file;
  const all = new Counters();
  tally(file, () => all);
  yield csv(['system', 'scenario', 'variant', 'seed', 'digest', 'end_ns', ...measured]);
  yield csv([header.system, header.scenario, header.variant ?? '', header.seed, header.digest, header.end, ...all.cells()]);
}

/** Adds each trace row to the counters for its node and time. A lost message counts at its intended receiver. */
function tally({ trace }: TraceFile, of: (node: number, time: number) => Counters): void {
  const { causeOf } = stepsOf(trace);
  for (let row = 0; row < trace.length; row += 1) {
    const node = trace.node[row] as number;
    if (node < 0) continue;
    const time = trace.time[row] as number;
    const to = of(node, time);
    const kind = trace.kind[row];
    if (kind === EventKind.send) to.sent += 1;
    else if (kind === EventKind.deliver) to.delivered += 1;
    else if (kind === EventKind.lose) to.lost += 1;
    else if (kind === EventKind.call) to.calls += 1;
    else if (kind === EventKind.giveUp) to.givenUp += 1;
    else if (kind === EventKind.reply && (causeOf[row] as number) >= 0)
      to.latencies.push(time - (trace.time[causeOf[row] as number] as number));
  }
}

/** A record of RFC 4180. */
function csv(cells: readonly (number | string)[]): string {
  return `${cells.map((cell) => (/[",\r\n]/.test(String(cell)) ? `"${String(cell).replaceAll('"', '""')}"` : cell)).join(',')}\r\n`;
}
