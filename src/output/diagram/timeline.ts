import type { ServiceGraph } from '../../analysis/services/graph.ts';
import type { Wait } from '../../analysis/services/timeline/steps.ts';
import { criticalPath } from '../../analysis/services/timeline/steps.ts';
import { pauseLengthText } from '../../analysis/services/what-if-answers.ts';
import { hoursText, stepText } from '../../analysis/wording/recovery-words.ts';
import { sizes } from './layout.ts';
import { fittedLines, type Palette, type Shape, shape } from './shapes.ts';

const [width, labelWidth, barWidth, rowHeight, maxSteps] = [560, 230, 270, 20, 8];

/** The steps of a recovery as bars. Those that decide the downtime are bold. Null if there are none, or if it never ends. */
export function recoveryTimeline(graph: ServiceGraph, wait: Wait, rto: number | null, { text, muted, dot, bad }: Palette): Shape | null {
  if (wait.time === 0 || wait.time === Infinity) return null;
  const steps = wait.steps.toSorted((a, b) => a.end - b.end).slice(-maxSteps);
  const critical = criticalPath(wait);
  const xOf = (time: number): number => labelWidth + (barWidth * time) / Math.max(wait.time, rto ?? 0);
  const rows = steps.flatMap((step, at) => {
    const y = at * rowHeight;
    const bar = (from: number, fill: string): Shape =>
      shape('rect', { x: xOf(from), y: y + 4, width: Math.max(1, xOf(step.end) - xOf(from)), height: 12, fill });
    const label = fittedLines(stepText(graph, step), Math.floor(labelWidth / sizes.character) - 3, 1);
    return [
      shape('text', { y: y + 14, 'font-weight': critical.includes(step) ? 700 : 400 }, ...label),
      bar(step.start, dot),
      ...(rto !== null && step.end > rto ? [bar(Math.max(rto, step.start), bad)] : []),
      shape('text', { x: xOf(step.end) + 5, y: y + 14 }, pauseLengthText(step.end)),
    ];
  });
  const bottom = steps.length * rowHeight + 3;
  const goal =
    rto === null
      ? []
      : [
          shape('path', { d: `M${xOf(rto)} 0V${bottom}`, stroke: muted }),
          shape('text', { x: xOf(rto), y: bottom + 12, fill: muted, 'text-anchor': 'middle' }, `goal ${hoursText(rto)}`),
        ];
  const height = bottom + (rto === null ? 0 : 16);
  return shape('svg', { viewBox: `0 0 ${width} ${height}`, width, height, 'font-size': 11, fill: text }, ...rows, ...goal);
}
