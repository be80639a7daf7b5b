import type { DesignPoint, DesignRequest } from '../../analysis/design/request.ts';
import { alignColumns } from '../../base/columns.ts';
import { printable } from '../../base/printable.ts';
import { counted, enumerated, formatDuration, formatNumber, formatRate, formatRatio, listed, roundTo } from '../../base/units.ts';
import type { DesignedSystem } from '../../pipeline/design.ts';
import type { Style } from './style.ts';
import { wrapped } from './wrap.ts';

/** The metrics of a quorum system. A metric is omitted if its value is null. */
const designColumns: readonly { readonly title: string; readonly of: (point: DesignPoint) => string | null }[] = [
  { title: 'throughput', of: ({ throughput }) => (throughput === null ? null : formatRate(roundTo(throughput, 4))) },
  { title: 'busiest node', of: ({ load }) => (load === null ? null : formatRatio(load)) },
  { title: 'latency', of: ({ latency }) => (latency === null ? null : formatDuration(latency)) },
  { title: 'nodes asked', of: ({ network }) => formatNumber(roundTo(network, 4)) },
];

/** Renders a design: the `quorum` lines to paste, their metrics, the strategy for using them, and the alternatives. */
export function renderDesign(design: DesignedSystem, request: DesignRequest, style: Style, width: number): string {
  const { best, today, nodes, survives, tradeOff, replaces, breaks } = design;
  const [reads, writes] = replaces ?? ['Reads', 'Writes'];
  const tolerance = survives === 'no failure' ? ', with no fault tolerance required' : ` that survive ${survives}`;
  const lines = [
    style.bold(`${design.system}: quorums of ${counted(nodes.length, 'node')}${tolerance}`),
    ...design.assumed.map((each) => `Assumed: ${each}.`),
  ];
  if (best === null) {
    lines.push(...nothing(design, request).map((line) => `  ${style.yellow(line)}`));
    return text(lines);
  }
  lines.push('', `  quorum ${reads} = ${best.reads}`, `  quorum ${writes} = ${best.writes}`, '');
  const rows: (readonly [string, string])[] = [
    ...designColumns.flatMap(({ title, of }) => {
      const value = of(best);
      const now = today && of(today);
      return value === null ? [] : [[title, now && now !== value ? `${value} (currently ${now})` : value] as const];
    }),
    ...choices('read from', best, 'reads'),
    ...choices('write to', best, 'writes'),
    ['proof', proofOf(design)],
  ];
  for (const [name, value] of alignColumns(rows)) {
    wrapped(printable(value), Math.max(30, width - name.length - 4)).forEach((line, i) => {
      lines.push(`  ${i === 0 ? name : ' '.repeat(name.length)}  ${line}`);
    });
  }
  for (const message of breaks) lines.push('', `  ${style.yellow('But then:')} ${message}`);
  if (tradeOff.length > 1) lines.push('', `  ${style.bold('Trade-offs')}`, ...table(tradeOff, [reads, writes], width, style));
  return text(lines);
}

/** The strategy as one row if it is the same for all clients, and otherwise as one row per group of clients. */
function choices(title: string, { strategy }: DesignPoint, of: 'reads' | 'writes'): (readonly [string, string])[] {
  const { clients } = strategy;
  if (new Set(clients.map((client) => client[of].text)).size < 2) return [[title, strategy[of].text]];
  return clients.map((client, i) => [i === 0 ? title : '', `${listed(client.nodes, 4)}: ${client[of].text}`]);
}

function text(lines: readonly string[]): string {
  return `${lines.map((line) => printable(line).trimEnd()).join('\n')}\n`;
}

/** The constraints that no quorums met, and what to try next. */
function nothing({ isProved, survives }: DesignedSystem, { minThroughput, maxLatency, maxNodes, spare }: DesignRequest): string[] {
  const limits = [
    minThroughput !== null && `--min-throughput ${formatRate(minThroughput)}`,
    maxLatency !== null && `--max-latency ${formatDuration(maxLatency)}`,
    maxNodes !== null && `--max-nodes ${maxNodes}`,
    spare > 0 && `--spare ${spare}`,
  ].filter((limit) => limit !== false);
  const goals = enumerated([
    ...(survives === 'no failure' ? [] : [`survive ${survives}`]),
    ...(limits.length > 0 ? [`meet ${listed(limits)}`] : []),
  ]);
  if (!isProved) return [`Found no quorums that ${goals}, but the search was incomplete. Try --effort with a larger number.`];
  return [
    `No quorum system of these nodes can ${goals} (proved).`,
    limits.length > 0
      ? 'Run the command without these limits to see what the nodes can achieve.'
      : 'Add nodes or zones, or tolerate fewer faults with `--survive N` or `--survive-zones N`.',
  ];
}

/** States whether the design is proved optimal, or else how far from optimal it can be. */
export function proofOf({ goal, isProved, best, bound }: DesignedSystem): string {
  if (isProved) return 'no quorum system of these nodes does better';
  const value = goal === 'throughput' ? (best?.throughput ?? best?.load) : goal === 'latency' ? best?.latency : best?.network;
  if (bound === null || !value) return 'the best found, not proved to be the best';
  const gap = Math.abs(value > bound ? value / bound - 1 : bound / value - 1);
  return `the best found, not proved to be the best; nothing is more than ${formatRatio(Math.ceil(gap * 1000) / 1000)} better`;
}

/** A table with the metrics and quorums of each alternative. */
function table(points: readonly DesignPoint[], [reads, writes]: readonly [string, string], width: number, style: Style): string[] {
  const columns = designColumns.filter(({ of }) => points.some((point) => of(point) !== null));
  const rows = points.map((point) => columns.map(({ of }) => of(point) ?? '–'));
  const titles = columns.map(({ title }) => title);
  // The quorums follow as a last column.
  const [head = '', ...starts] = alignColumns([titles, ...rows].map((row) => [...row, ''])).map((row) => `  ${row.join('  ')}`);
  const room = Math.max(40, width - head.length);
  return [
    style.dim(`${head}quorums`),
    ...points.flatMap((point, i) => {
      const quorums = [`${reads} = ${point.reads}`, `${writes} = ${point.writes}`].flatMap((text) => wrapped(text, room));
      return quorums.map((text, at) => (at === 0 ? starts[i] : ' '.repeat(head.length)) + text);
    }),
  ];
}
