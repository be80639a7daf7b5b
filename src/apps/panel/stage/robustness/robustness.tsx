// What is left of a network as more and more nodes fail, with its goal, its fault models and its fix.

import type { VNode } from 'preact';
import { counted, formatRatio, formatShareDown } from '../../../../base/units.ts';
import { findFact } from '../../../../findings/explanation/explanation.ts';
import { hasHubs } from '../../../../theory/graphs/has-hubs.ts';
import { CaptionRoom } from '../captions.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import type { Film } from '../film.ts';
import { between, coordinates, distance, type Point, type Size, translate } from '../geometry.ts';
import { measure, wrap } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import { listOutcomes, type ModelOutcome } from './outcomes.ts';
import { drawSwarms } from './swarms.tsx';

/** The room of the curves, with some space for labels above 100%. */
interface Plot extends Size {
  /** The percentage of failed nodes at its right edge. */
  readonly most: number;
  readonly place: (lost: number, share: number) => Point;
}

interface Mark {
  readonly text: string;
  readonly look: string;
  readonly point: Point;
  readonly facts?: readonly number[];
}

interface Line extends Mark {
  readonly points: readonly Point[];
}

const margin = { left: 46, top: 20, right: 22, bottom: 42 };
const headroom = 30;
/** Among the last survivors, even a single node is a large share. */
const usualMost = 80;
const maxPoints = 6;

export function Robustness({ film, size, view }: PictureProps): VNode {
  const room = { width: size.width * view.k, height: size.height * view.k };
  const outcomes = listOutcomes(film);
  const swarmsWidth = Math.max(130, 0.3 * room.width);
  const plot = fitPlot(outcomes, room.width - swarmsWidth - margin.left - margin.right, room.height - margin.top - margin.bottom);
  const lines = listLines(film, outcomes, plot);
  const points = listPoints(film, outcomes, plot);
  const goal = findGoal(film, plot);
  const isRough = film.system?.overview.topology?.hasOneWayLinks || film.topology.nodes.some(({ isHost }) => isHost);
  return (
    <>
      <svg class="picture robustness" {...size} role="group" aria-label={`The robustness of ${film.topology.system}`}>
        <g transform={translate(view)}>
          <g transform={translate({ x: margin.left, y: margin.top })}>
            {drawAxes(film, plot, lines.length > 0)}
            {goal && <rect class="goal" y={headroom} width={plot.width} height={goal.point.y - headroom} />}
            {[...(goal ? [goal] : []), ...lines].map(({ look, points, facts = [] }) => (
              <path class={`curve ${look}`} d={`M${points.map(coordinates).join('L')}`} {...ofFacts(facts)} />
            ))}
            {points.map(({ look, point, facts = [] }) => (
              <g class={look} {...ofFacts(facts)}>
                <path class="drop" d={`M${coordinates(point)}V${plot.height}`} />
                <circle class="point" cx={point.x} cy={point.y} r="6" />
              </g>
            ))}
            {drawMarks(points, goal ? [goal, ...lines] : lines, plot)}
          </g>
          {drawSwarms(film, outcomes, { x: room.width - swarmsWidth, y: 0, width: swarmsWidth, height: room.height })}
        </g>
      </svg>
      {isRough && <div class="stage-legend">The curves assume that every node forwards, and that links go both ways.</div>}
    </>
  );
}

/** The fault models are in its first third, if that can be. */
function fitPlot(outcomes: readonly ModelOutcome[], width: number, height: number): Plot {
  const percent = Math.round(100 * Math.max(0, ...outcomes.map(({ lost }) => lost)));
  const wanted = percent === 0 ? usualMost : Math.max(20, percent + 1, Math.min(usualMost, 3 * percent));
  const most = Math.min(100, 10 * Math.ceil(wanted / 10));
  return { width, height, most, place: (lost, share) => ({ x: (100 * lost * width) / most, y: height - share * (height - headroom) }) };
}

/** That of the headline's fault model, or else the first. */
function findGoal({ system, account }: Film, { place, most }: Plot): Line | null {
  const goals = system?.robustness?.goals ?? [];
  const goal = goals.find(({ model }) => model === account.explanation?.trigger.model) ?? goals[0];
  if (!goal) return null;
  const isShared = system?.robustness?.cases.every((each) =>
    goals.some(({ model, share }) => model === each.model && share === goal.share),
  );
  const points = Array.from({ length: most + 1 }, (_, percent) => place(percent / 100, goal.share));
  const text = `goal ${formatRatio(goal.share)}${isShared ? '' : ` under ${goal.model}`}`;
  return { text, look: 'limit', points, point: points[Math.round(0.8 * most)]! };
}

function listLines({ system }: Film, [first]: readonly ModelOutcome[], { place, most }: Plot): Line[] {
  if (!system?.overview.topology) return [];
  const curves = system.overview.topology.percolation;
  const names = { random: 'at random', hubs: 'hubs first' };
  const toLine = (shares: readonly number[], text: string, look: string, labelled: number): Line => {
    const points = shares.slice(0, most + 1).map((share, percent) => place(percent / 100, share));
    return { text, look, points, point: points[Math.floor(labelled * (points.length - 1))]! };
  };
  const kind = (first?.mean ?? null) === null ? 'hubs' : 'random';
  const showsHubs = hasHubs(system.overview.topology.neighbors);
  const fixed = (showsHubs || kind === 'random') && system.overview.headline.fix?.percolation?.[kind];
  return [
    ...(showsHubs ? [toLine(curves.hubs, names.hubs, 'bad', 0.5)] : []),
    toLine(curves.random, names.random, 'hue-0', 0.9),
    ...(fixed ? [toLine(fixed, `${names[kind]}, with the fix`, 'good', 0.65)] : []),
  ];
}

/** Random faults show their mean, unless a bad draw misses the goal. */
function listPoints({ account }: Film, outcomes: readonly ModelOutcome[], { place }: Plot): Mark[] {
  const told = outcomes.find(({ isTold }) => isTold);
  const luck = told && findFact(account.explanation?.facts ?? [], 'random-share');
  const shown = outcomes.slice(0, maxPoints);
  const lucky =
    luck && shown.find(({ mean, lost, isMissed }) => !isMissed && lost === told.lost && Math.abs((mean ?? -1) - luck.share) < 0.005);
  const ofLuck = account.numbersOf('random-share');
  const points = shown.map((outcome): Mark => {
    const { model, lost, mean, isMissed, isExact, isTold } = outcome;
    const share = isMissed ? outcome.share : (mean ?? outcome.share);
    const facts = [...(isTold ? account.numbersOf('connected-share', 'draws') : []), ...(outcome === lucky ? ofLuck : [])];
    return {
      text: `${model} ${isExact ? '' : '≤ '}${formatShareDown(share)}`,
      look: isMissed ? 'bad' : 'hue-0',
      point: place(lost, share),
      facts,
    };
  });
  if (!luck || lucky) return points;
  return [...points, { text: formatShareDown(luck.share), look: 'hue-0', point: place(told.lost, luck.share), facts: ofLuck }];
}

function drawAxes({ topology }: Film, { place, most, width, height }: Plot, hasTicks: boolean): VNode {
  const step = (10 * width) / most < 48 ? 20 : 10;
  const ticks = Array.from({ length: hasTicks ? Math.floor(most / step) + 1 : 0 }, (_, at) => at * step);
  return (
    <g class="axes">
      <text x={2 - margin.left} y={-margin.top / 2}>
        survivors that stay connected
      </text>
      {[0, 0.25, 0.5, 0.75, 1].map((share) => (
        <g transform={translate(place(0, share))}>
          <path d={`M0 0H${width}`} />
          <text x="-8" text-anchor="end">{`${100 * share}%`}</text>
        </g>
      ))}
      {ticks.map((percent) => (
        <text x={place(percent / 100, 0).x} y={height + 15} text-anchor="middle">{`${percent}%`}</text>
      ))}
      <text x={width / 2} y={height + 33} text-anchor="middle">{`share of the ${counted(topology.nodes.length, 'node')} that fail`}</text>
    </g>
  );
}

/** Each label is beside its point, and off the lines. */
function drawMarks(points: readonly Mark[], lines: readonly Line[], plot: Plot): VNode[] {
  const onLines = lines.flatMap((line) => line.points.slice(1).flatMap((point, at) => listSteps(line.points[at]!, point)));
  const room = new CaptionRoom(
    [...onLines.map((point) => ({ ...point, radius: 0 })), ...points.map(({ point }) => ({ ...point, radius: 6 }))],
    plot,
  );
  return [...points, ...lines].flatMap((mark) => {
    const { text, look, point, facts = [] } = mark;
    const isPoint = points.includes(mark);
    const indent = facts.length * (markSize + 2);
    const rows = wrap(text, 0.6 * plot.width, '600 13px');
    const size = { width: indent + Math.max(...rows.map((row) => measure(row, '600 13px'))) + 2, height: 18 * rows.length };
    const request = { beside: { ...point, radius: isPoint ? 6 : 0 }, direction: 0, sizes: [size] };
    const box = room.place(request) ?? room.placeNear(point, size) ?? room.insist(request);
    if (!box) return [];
    return (
      <g class={`plot-label ${isPoint ? 'limit' : look}`} {...ofFacts(facts)}>
        <FactMarks numbers={facts} x={box.x + 9} y={box.y + 9} />
        {rows.map((row, at) => (
          <text x={box.x + indent} y={box.y + 9 + 18 * at}>
            {row}
          </text>
        ))}
      </g>
    );
  });
}

/** Points that are too close for a label to pass between them. */
function listSteps(from: Point, to: Point): Point[] {
  const length = Math.ceil(distance(from, to) / 8);
  return Array.from({ length }, (_, at) => between(from, to, at / length));
}
