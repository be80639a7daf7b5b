// One strip for each operation over time, with the faults as bands, the expectations as lines and the protocols' events underneath.
// Only reports have it, because their scenarios run without the trace that a diagram needs.

import { counted, formatDuration, formatMoment, roundTo } from '../../../base/units.ts';
import type { Strip, Timeline } from '../../../execution/simulator/summary/summary.ts';
import { h, svg, tableBesideChart } from '../shared/dom.ts';
import { bandLabels, type Drawn, fitted, label, responsiveFigure, stacked, textWidth } from './figure.ts';

const stripHeight = 52;
const barHeight = 24;
const eventHeight = 17;
const eventsName = 'events';

const rounded = (time: number): string => formatDuration(roundTo(time, 2));
const nameOf = ({ name, shows }: Strip): string => (shows === 'latency' ? `${name} latency` : name);

export function timelineFigure(timeline: Timeline): HTMLElement {
  const { strips, omitted } = timeline;
  const figure = responsiveFigure('Calls, faults and events over time. The table below has the same facts.', (width) => {
    const left = Math.min(width / 3, Math.max(textWidth(eventsName), ...strips.map((strip) => textWidth(nameOf(strip)))) + 10);
    return draw(timeline, left, width);
  });
  const has = (shows: Strip['shows']): boolean => strips.some((strip) => strip.shows === shows);
  const key = [
    has('calls') ? 'Bars count answered calls; red marks below the line are failed calls.' : '',
    has('latency') ? 'Latency bars show the slowest call.' : '',
    omitted > 0 ? `${counted(omitted, 'more strip')} not shown.` : '',
  ];
  const table = tableBesideChart('As a table', ['When', 'What happened'], () => factsOf(timeline));
  return h(
    'div',
    {},
    figure,
    h('div', { class: 'run-key' }, table.element, h('span', { class: 'run-muted' }, key.filter(Boolean).join(' '))),
  );
}

function draw({ duration, strips, faults, events }: Timeline, left: number, width: number): Drawn {
  const x = (time: number): number => left + (Math.min(time, duration) / duration) * (width - left);
  const top = bandLabels(
    faults.map(({ from, label: text }) => ({ x: x(from), label: text })),
    width,
  );
  const parts = [...top.parts];
  let y = top.height;
  for (const strip of strips) {
    y += stripHeight;
    const base = y - 7;
    parts.push(label(0, base - 6, fitted(nameOf(strip), left - 10)), svg('path', { class: 'run-axis', d: `M${left} ${base}H${width}` }));
    parts.push(
      ...(strip.shows === 'latency'
        ? latencyBars(strip, left, width, base)
        : strip.shows === 'calls'
          ? callBars(strip, left, width, base)
          : []),
    );
    if (strip.shows === 'service') parts.push(...upBars(strip, duration, x, base));
    parts.push(...outageMarks(strip, x, width, base));
  }
  if (events.length > 0) {
    const boxes = events.map(({ time, text }) => {
      const fits = x(time) + 8 + textWidth(text) <= width;
      return fits
        ? { left: x(time) - 4, right: x(time) + 8 + textWidth(text), fits }
        : { left: x(time) - 8 - textWidth(text), right: x(time) + 4, fits };
    });
    const rows = stacked(boxes, 4);
    parts.push(label(0, y + 16, eventsName));
    for (const [at, { time, text }] of events.entries()) {
      const row = rows[at] ?? -1;
      if (row < 0) continue;
      const cy = y + 12 + row * eventHeight;
      const fits = boxes[at]?.fits;
      parts.push(
        svg('circle', { class: 'run-event', cx: x(time), cy, r: 3.5 }),
        label(x(time) + (fits ? 8 : -8), cy + 4, text, '', fits ? 'start' : 'end'),
      );
    }
    y += 8 + (Math.max(...rows) + 1) * eventHeight;
    const hidden = rows.filter((row) => row < 0).length;
    if (hidden > 0) parts.push(label(0, y - 4, `+${hidden}`, 'run-muted'));
  }
  const bands = faults.map(({ from, to }) =>
    svg('rect', { class: 'run-band', x: x(from), y: 1, width: Math.max(2, x(to) - x(from)), height: y }),
  );
  parts.push(svg('path', { class: 'run-axis', d: `M${left} ${y + 1}H${width}` }));
  const step = tickStep((duration * 90) / (width - left));
  for (let time = 0; time <= duration; time += step) {
    parts.push(label(x(time), y + 16, formatMoment(time, step), 'run-muted', x(time) > width - 24 ? 'end' : 'middle'));
  }
  return { width, height: y + 21, parts: [...bands, ...parts] };
}

/** The smallest of 1, 2 and 5 times a power of ten that is at least this long. */
function tickStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  return ([1, 2, 5].find((factor) => factor * power >= least) ?? 10) * power;
}

function bar(className: string, bin: number, bins: number, left: number, width: number, y: number, height: number): SVGElement {
  const each = (width - left) / bins;
  return svg('rect', { class: className, x: left + bin * each, y, width: Math.max(1, each - 1), height });
}

function callBars({ answered, failed }: Strip, left: number, width: number, base: number): SVGElement[] {
  // The burst of answers after an outage would flatten all other bars, so the scale ignores the highest few.
  const counts = answered.filter((count) => count > 0).sort((a, b) => a - b);
  const most = counts[Math.floor(counts.length * 0.95)] ?? 1;
  return answered.flatMap((count, bin) => {
    const height = Math.max(2, Math.min(1, count / most) * barHeight);
    const lost = failed[bin] ?? 0;
    return [
      ...(count > 0 ? [bar('run-bar', bin, answered.length, left, width, base - height, height)] : []),
      ...(lost > 0 ? [bar('run-failed', bin, answered.length, left, width, base + 1, 2 + (4 * lost) / (lost + count))] : []),
    ];
  });
}

function latencyBars({ slowest, latencyLimit: limit, fails }: Strip, left: number, width: number, base: number): SVGElement[] {
  const peak = Math.max(0, ...slowest.map((time) => time ?? 0));
  // Taller bars are clipped, so that the limit stays visible. The label gives the peak.
  const most = (limit ? Math.min(Math.max(peak, limit), 2 * limit) : peak) || 1;
  const heightOf = (time: number): number => Math.max(1, Math.min(1, time / most) * (barHeight + 4));
  const parts = slowest.flatMap((time, bin) =>
    time === null
      ? []
      : [
          bar(
            limit !== null && time > limit ? 'run-failed' : 'run-bar',
            bin,
            slowest.length,
            left,
            width,
            base - heightOf(time),
            heightOf(time),
          ),
        ],
  );
  const peakX = left + ((slowest.indexOf(peak) + 0.5) / slowest.length) * (width - left);
  const y = base - barHeight - 8;
  if (peak > 0)
    parts.push(label(Math.max(left + 20, Math.min(width - 20, peakX)), y, rounded(peak), fails ? 'run-breaks run-strong' : '', 'middle'));
  if (limit === null) return parts;
  const isLeft = peakX > (left + width) / 2;
  return [
    ...parts,
    svg('path', { class: 'run-limit', d: `M${left} ${base - heightOf(limit)}H${width}` }),
    label(isLeft ? left : width, y, `limit ${formatDuration(limit)}`, 'run-muted', isLeft ? 'start' : 'end'),
  ];
}

function upBars({ outages }: Strip, duration: number, x: (time: number) => number, base: number): SVGElement[] {
  const edges = [0, ...outages.toSorted((a, b) => a.from - b.from).flatMap(({ from, to }) => [from, to]), duration];
  return edges.flatMap((from, at) =>
    at % 2 === 0
      ? [svg('rect', { class: 'run-bar', x: x(from), y: base - 14, width: x(edges[at + 1] ?? from) - x(from), height: 14 })]
      : [],
  );
}

function outageMarks(
  { shows, outages, outageLimit: limit, fails }: Strip,
  x: (time: number) => number,
  width: number,
  base: number,
): SVGElement[] {
  const [longest] = outages;
  if (!longest) return [];
  const y = base - barHeight - 6;
  const text = `${outageWords(shows)} for ${rounded(longest.to - longest.from)}`;
  const limitText = limit === null ? '' : ` (limit ${formatDuration(limit)})`;
  const start = Math.max(0, Math.min(x(longest.from), width - textWidth(text + limitText)));
  const parts: SVGElement[] = [
    ...outages.map(({ from, to }) =>
      svg('rect', { class: 'run-failed', x: x(from), y: base - 3, width: Math.max(2, x(to) - x(from)), height: 3 }),
    ),
    svg(
      'text',
      { x: start, y },
      svg('tspan', { class: fails ? 'run-breaks run-strong' : 'run-strong' }, text),
      svg('tspan', { class: 'run-muted' }, limitText),
    ),
  ];
  if (limit !== null && x(longest.from + limit) < width)
    parts.push(svg('path', { class: 'run-limit', d: `M${x(longest.from + limit)} ${y + 3}V${base + 6}` }));
  return parts;
}

/** The content of the picture as rows of text, in order of time. */
function factsOf({ duration, strips, faults, events }: Timeline): (readonly string[])[] {
  const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
  const totalOf = ({ name, shows, answered, failed, slowest }: Strip): string =>
    shows === 'calls'
      ? `${name}: ${counted(sum(answered), 'call')} answered, ${sum(failed)} failed`
      : `${name}: the slowest call took ${rounded(Math.max(0, ...slowest.map((time) => time ?? 0)))}`;
  const facts = [
    ...strips.filter(({ shows }) => shows !== 'service').map((strip) => ({ from: 0, to: duration, text: totalOf(strip) })),
    ...faults.map(({ from, to, label: text }) => ({ from, to, text })),
    ...strips.flatMap(({ name, shows, outages }) =>
      outages.map(({ from, to }) => ({ from, to, text: `${name}: ${outageWords(shows)} for ${rounded(to - from)}` })),
    ),
    ...events.map(({ time, text }) => ({ from: time, to: time, text })),
  ];
  return facts
    .sort((a, b) => a.from - b.from)
    .map(({ from, to, text }) => [from === to ? formatDuration(from) : `${formatDuration(from)} to ${formatDuration(to)}`, text]);
}

function outageWords(shows: Strip['shows']): string {
  return shows === 'service' ? 'down' : 'no answers';
}
