// Computes metrics over time from a trace, in bins of equal length.

import { getOrInsert } from '../../base/get-or-insert.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import type { System } from '../../language/model/system.ts';
import type { PlotView } from './view-model.ts';

type Declared = Pick<System, 'deployments' | 'protocols'>;

/** The number of bins. A plot is only a few hundred pixels wide, so finer bins wouldn't be visible. */
const bins = 120;

/** Plots message and call rates, the latency of each operation, and cumulative event counts. Empty plots are omitted. */
export function plotsOf(system: Declared, trace: Trace, durationMs: number): readonly PlotView[] {
  if (trace.length === 0 || durationMs <= 0) return [];
  const binMs = durationMs / bins;
  const timeMs = Array.from({ length: bins }, (_, bin) => (bin + 0.5) * binMs);
  const counts = new Map<string, number[]>();
  const count = (key: string, bin: number): void => {
    const ofKey = getOrInsert(counts, key, () => new Array<number>(bins).fill(0));
    ofKey[bin] = (ofKey[bin] ?? 0) + 1;
  };
  const calls = new Map<number, number>();
  const qualified = qualifier(system);
  const latencies = new Map<string, number[][]>();

  for (let row = 0; row < trace.length; row += 1) {
    const kind = trace.kind[row];
    const atMs = (trace.time[row] as number) / 1e6;
    const bin = Math.min(bins - 1, Math.floor(atMs / binMs));
    const name = trace.names[trace.name[row] as number] ?? '';
    const link = trace.link[row] as number;
    if (kind === EventKind.send) count('sent', bin);
    else if (kind === EventKind.lose) count('lost', bin);
    else if (kind === EventKind.emit) count(`event ${qualified('events', name, trace.node[row] as number)}`, bin);
    else if (kind === EventKind.call) calls.set(link, atMs);
    else if (kind === EventKind.giveUp) count('unanswered', bin);
    else if (kind === EventKind.reply) {
      const calledMs = calls.get(link);
      if (calledMs === undefined) continue;
      count('answered', bin);
      const ofOperation = getOrInsert(latencies, qualified('operations', name, trace.peer[row] as number), () =>
        Array.from({ length: bins }, () => []),
      );
      ofOperation[bin]?.push(atMs - calledMs);
    }
  }

  const perSecond = (key: string): number[] => (counts.get(key) ?? []).map((inBin) => (inBin * 1000) / binMs);
  const rates = (title: string, keys: readonly string[]): PlotView => ({
    title,
    unit: '1/s',
    timeMs,
    lines: keys.filter((key) => counts.has(key)).map((key) => ({ name: key, values: perSecond(key) })),
  });
  const plots: PlotView[] = [
    rates('Messages per second', ['sent', 'lost']),
    rates('Calls per second', ['answered', 'unanswered']),
    ...[...latencies].map(([operation, values]) => ({
      title: `Latency of ${operation || 'calls'}`,
      unit: 'ms',
      timeMs,
      lines: [
        { name: 'median', values: values.map((bin) => quantile(bin, 0.5)) },
        { name: 'highest', values: values.map((bin) => quantile(bin, 1)) },
      ],
    })),
    {
      title: 'Total events',
      unit: '',
      timeMs,
      lines: [...counts]
        .filter(([key]) => key.startsWith('event '))
        .map(([key, values]) => ({ name: key.slice('event '.length), values: runningSum(values) })),
    },
  ];
  return plots.filter((plot) => plot.lines.length > 0);
}

/** Adds the deployment to the name of a node's operation or event, if several deployments declare that name: `db.Write`. */
function qualifier({ deployments, protocols }: Declared): (kind: 'operations' | 'events', name: string, node: number) => string {
  const known = new Map<string, string>();
  return (kind, name, node) =>
    getOrInsert(known, `${kind} ${name} ${node}`, () => {
      const declaring = deployments.filter(({ protocol }) => protocols[protocol]?.[kind].some((each) => each.name === name));
      const own = declaring.filter(({ members }) => members.includes(node)).map(({ called }) => `${called}.${name}`);
      return declaring.length > 1 && own.length > 0 ? own.join(' and ') : name;
    });
}

/** The value below which the given share of the values lies (nearest rank); null for none. */
function quantile(values: readonly number[], share: number): number | null {
  const ascending = values.toSorted((a, b) => a - b);
  return ascending[Math.max(0, Math.ceil(share * ascending.length) - 1)] ?? null;
}

function runningSum(values: readonly number[]): number[] {
  let sum = 0;
  return values.map((value) => {
    sum += value;
    return sum;
  });
}
