// The parts of a spread that don't move: those below its dots, and those above them.

import type { VNode } from 'preact';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import type { Point } from '../geometry.ts';
import { classes } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { countUpTo } from '../sorted.ts';
import type { Arrangement } from './arrange.ts';
import { findGoalShare, findVerdictLook } from './labels.ts';
import { neverGap } from './layout.ts';
import { traceCrosses, traceCurve } from './shapes.ts';
import type { Label } from './sheet.ts';

export function drawBelowDots({ plot, layout, incidents }: Arrangement): VNode {
  const { left, right, width, top, bottom, xOf, yOf, bands, faultsY } = layout;
  const { estimate, previous, members } = plot;
  const share = findGoalShare(plot);
  const curve = traceCurve(plot, layout);
  const lowX = Math.max(left, xOf((estimate?.low ?? 0) / 1e6));
  const highX = Math.min(width, xOf((estimate?.high ?? 0) / 1e6));
  return (
    <g>
      <path
        class="during"
        d={incidents
          .filter(({ from, to }) => from > left || to < right)
          .map(({ from, to }) => `M${from} 20H${to}V${bottom}H${from}Z`)
          .join('')}
      />
      {incidents.map(({ from, to, label, text }) => (
        <rect class="incident" x={from - 1} y={label ? label.y - 3 : faultsY - 3} width={to - from + 2} height="3">
          <title>{text}</title>
        </rect>
      ))}
      <path class="area" d={`${curve}V${yOf(0)}Z`} />
      {previous && <path class="curve is-previous" d={traceCurve(previous, layout)} />}
      {estimate && share !== null && (
        <rect
          class="margin"
          x={lowX}
          y={yOf(share) - 5}
          width={Math.max(0, highX - lowX)}
          height="10"
          rx="5"
          {...ofFacts(plot.facts.margin)}
        />
      )}
      {share !== null && <path class="level" d={`M${left} ${yOf(share)}H${width}`} />}
      <path class="curve" d={curve} />
      <path class="rule" d={bands.map((band) => `M0 ${band.bottom}H${width}`).join('')} />
      {members.at(-1)?.timeMs === Infinity && <path class="rule" d={`M${right + neverGap / 2} ${top}V${bottom}`} />}
    </g>
  );
}

export function drawAboveDots(arrangement: Arrangement, choose: PictureProps['choose']): VNode {
  const { plot, layout, labels, goal, incidents } = arrangement;
  const { xOf, yOf, bottom, endMs } = layout;
  const { goalMs, lateMs, reachedMs, share, timesMs, audience } = plot;
  return (
    <g>
      <path class="crosses" d={traceCrosses(plot, layout)} />
      {goalMs !== null && goalMs <= endMs && <path class="goal" d={`M${xOf(goalMs)} 20V${bottom + 8}`} />}
      {lateMs <= endMs && <circle class="knob" cx={xOf(lateMs)} cy={yOf(countUpTo(timesMs, lateMs) / audience)} r="4" />}
      {share !== null && reachedMs < Infinity && (
        <circle class={`knob inked ${findVerdictLook(plot)}`} cx={xOf(reachedMs)} cy={yOf(share)} r="5" {...ofFacts(plot.facts.reached)} />
      )}
      {goal && <rect class="goal-pill" x={goal.x - 8} y={goal.y - 1} width={goal.width + 16} height="18" rx="9" />}
      {drawWay(arrangement)}
      {incidents.map(({ label }) => label && drawLabel(label))}
      {labels.map((label) => drawChoice(label, arrangement, choose))}
    </g>
  );
}

/** The longest part is yellow. */
function drawWay({ plot: { way, facts }, layout: { xOf, wayY }, swatches }: Arrangement): VNode | null {
  if (!way) return null;
  return (
    <g {...ofFacts(facts.way)}>
      {way.sums.map(({ part }, rank) => {
        const stretches = way.stretches.filter((stretch) => stretch.part === part);
        const bars = stretches.map(({ fromMs, toMs }) => `M${xOf(fromMs)} ${wayY - 5}H${xOf(toMs)}v10H${xOf(fromMs)}Z`);
        const keys = swatches.filter((swatch) => swatch.part === part).map(({ x, y }) => `M${x} ${y - 5}h10v10h-10Z`);
        return <path class={`part rank-${rank}`} d={[...bars, ...keys].join('')} />;
      })}
      {way.stops.map(({ name, timeMs }) => (
        <circle class="knob" cx={xOf(timeMs)} cy={wayY} r={way.stops.length > 24 ? 2.5 : 5.5}>
          <title>{name}</title>
        </circle>
      ))}
    </g>
  );
}

/** The name of a node or a zone is a button. A node that has heard gets a ring, and a thread to a name that is far above it. */
function drawChoice(label: Label, { plot, layout: { points, dot, right } }: Arrangement, choose: PictureProps['choose']): VNode {
  const { node, zone, text, facts = [] } = label;
  if (zone !== undefined) return <g {...asButton(text, { kind: 'zone', zone }, choose)}>{drawLabel(label)}</g>;
  if (node === undefined) return drawLabel(label);
  const { x, y } = points.get(node) as Point;
  const hasHeard = x < right + neverGap;
  const foot = label.y + label.height;
  return (
    <g {...ofFacts(hasHeard ? facts : plot.facts.never)}>
      {drawLabel({ ...label, shown: '' })}
      <g {...asButton(text, { kind: 'node', node }, choose)}>
        {hasHeard && <circle class="ring" cx={x} cy={y} r={dot / 2 + 1.5} />}
        {hasHeard && foot < y - dot / 2 - 4 && <path class="thread" d={`M${x} ${y - dot / 2 - 2}V${foot}`} />}
        {drawLabel({ ...label, facts: [] })}
      </g>
    </g>
  );
}

export function drawLabel({ x, y, height, textX, text, shown, font = 'plain', look, facts = [] }: Label): VNode {
  const middle = y + height / 2;
  return (
    <>
      <FactMarks numbers={facts} x={x + markSize / 2} y={middle} />
      {shown && (
        <text class={classes(`is-${font}`, look, look && look !== 'clear' && look !== 'on-pill' && 'inked')} x={textX} y={middle}>
          {shown}
          {shown !== text && <title>{text}</title>}
        </text>
      )}
    </>
  );
}
