// Every node at its time of arrival, under the curve of the share and above the way to the last. One axis serves them and the player.

import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { counted, formatCount, formatTime } from '../../../../base/units.ts';
import { describeBands, groupBands } from '../../../../output/editor-api/band-words.ts';
import { momentText } from '../../shared/moment-text.ts';
import type { Film } from '../film.ts';
import { type Point, translate } from '../geometry.ts';
import { icons } from '../icons.tsx';
import { classes, measure } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { countUpTo } from '../sorted.ts';
import type { Player } from '../timeline/player.ts';
import { type Arrangement, arrangeSpread, type Incident } from './arrange.ts';
import { drawAboveDots, drawBelowDots, drawLabel } from './backdrop.tsx';
import { axisDrop, findMemberAt, fonts } from './layout.ts';
import { type Member, type Plot, readPlot } from './plot.ts';
import { dotLooks, listStreaks, traceDots } from './shapes.ts';
import { overlaps } from './sheet.ts';

const maxSize = { width: 1_300, height: 720 } as const;
/** More would be a smear. */
const maxIncidents = 200;

export function Spread(props: PictureProps): VNode {
  const plot = useMemo(() => readPlot(props.film), [props.film]);
  return plot ? <Plotted {...props} plot={plot} /> : <div />;
}

function Plotted({ film, plot, timeMs, size, view, selected, player, choose }: PictureProps & { readonly plot: Plot }): VNode {
  const room = { width: view.k * Math.min(maxSize.width, size.width - 2), height: view.k * Math.min(maxSize.height, size.height - 2) };
  const arrangement = useMemo(() => arrangeSpread(plot, listIncidents(film, plot), room, measure), [plot, room.width, room.height]);
  const { layout } = arrangement;
  const canPlay = !film.isPredicted;
  useLayoutEffect(() => {
    const toMs = Math.min(layout.endMs, film.run.durationMs);
    if (canPlay) player.confine({ fromMs: plot.startMs, toMs, stopsMs: plot.timesMs });
    return () => player.confine(null);
  }, [plot]);
  const nowMs = canPlay && !player.isResting ? timeMs : Infinity;
  const streaks = useMemo(() => listStreaks(plot, layout), [arrangement]);
  const heard = countUpTo(plot.timesMs, nowMs);
  const dots = useMemo(() => traceDots(streaks, layout, nowMs), [streaks, nowMs]);
  const below = useMemo(() => drawBelowDots(arrangement), [arrangement]);
  const above = useMemo(() => drawAboveDots(arrangement, choose), [arrangement, choose]);
  const thickness = layout.dot - (layout.dot > 6 ? 1.8 : 0.5);
  const isHollow = (look: string): boolean => layout.dot > 6 && (plot.estimate !== undefined || look === 'faulty' || look === 'pending');
  const chosen = layout.points.get(selected);
  const corner = { x: view.x + 1 + Math.max(0, view.k * (size.width - 2) - layout.width) / 2, y: view.y + 1 };
  return (
    <div class="figure">
      <svg
        class={classes('picture spread', plot.estimate && 'is-estimate')}
        width={view.k > 1 ? size.width : Math.max(size.width, layout.width + 2)}
        height={view.k > 1 ? size.height : Math.max(size.height, Math.floor(layout.height) + 2)}
        role="group"
        aria-label={`When the ${counted(plot.members.length, 'node')} of ${film.topology.system} hear`}
      >
        <g transform={translate(corner)}>
          {below}
          {dotLooks.map((look) => (
            <g key={look} class={`dots ${look}`} data-facts={look === 'bad' || look === 'faulty' ? plot.facts.never.join(' ') : undefined}>
              {dots.get(look)?.map(([strip, path]) => (
                <g key={strip}>
                  <path d={path} stroke-width={thickness} />
                  {isHollow(look) && <path class="core" d={path} stroke-width={thickness - 2.6} />}
                </g>
              ))}
            </g>
          ))}
          <Picker arrangement={arrangement} choose={choose} />
          {above}
          {chosen && <circle class="ring is-chosen" cx={chosen.x} cy={chosen.y} r={layout.dot / 2 + 3} />}
          {drawAxis(arrangement, nowMs, heard, canPlay ? player : null)}
        </g>
      </svg>
    </div>
  );
}

/** The faults and violations of the run. Those outside of the wave say when they are. */
function listIncidents({ run, isPredicted }: Film, { startMs, zeroMs, members }: Plot): Incident[] {
  // The explanation may be of another seed than the faults.
  if (isPredicted || run.summary?.seed !== undefined) return [];
  const lastMs = members.findLast(({ timeMs }) => timeMs < Infinity)?.timeMs ?? startMs;
  const faults = groupBands(run.bands).slice(0, maxIncidents);
  const all: Incident[] = [
    ...faults.flatMap((same) => same.slice(0, 1).map((band) => ({ ...band, text: describeBands(same, run.topology).replaceAll('`', '') }))),
    ...run.verdicts.flatMap(({ timeMs, broken }) => (timeMs === null ? [] : { text: `${broken} broken`, fromMs: timeMs, toMs: timeMs })),
  ];
  const isDuring = ({ fromMs, toMs }: Incident): boolean => toMs >= startMs && fromMs <= lastMs;
  const tellWhen = (incident: Incident): Incident => {
    const when = incident.toMs < startMs ? 'earlier' : `at ${momentText(incident.fromMs - zeroMs, 10)}`;
    return { ...incident, text: `${when}: ${incident.text}` };
  };
  return [...all.filter(isDuring), ...all.filter((each) => !isDuring(each)).map(tellWhen)];
}

/** One button for all dots. It follows the pointer, and the keys move it in the order of arrival. */
function Picker({ arrangement: { plot, layout }, choose }: Pick<PictureProps, 'choose'> & { readonly arrangement: Arrangement }): VNode {
  const { members, zeroMs } = plot;
  const [wanted, setWanted] = useState(0);
  const place = Math.min(wanted, members.length - 1);
  const { node, name, timeMs, fault } = members[place] as Member;
  const { x, y } = layout.points.get(node) as Point;
  const when = timeMs === Infinity ? 'never hears' : `hears at ${formatTime((timeMs - zeroMs) * 1e6)}`;
  const label = `${name} ${when}${fault ? `, and ${fault}` : ''}`;
  const button = asButton(label, { kind: 'node', node }, choose);
  const findPointed = (event: MouseEvent): Member | undefined => {
    const { left, top } = (event.currentTarget as Element).getBoundingClientRect();
    return findMemberAt(layout, { x: event.clientX - left, y: event.clientY - top + layout.top });
  };
  const follow = (event: MouseEvent): void => {
    const member = findPointed(event);
    if (member) setWanted(members.indexOf(member));
  };
  const open = (event: MouseEvent): void => {
    const member = findPointed(event);
    if (!member) return;
    event.stopPropagation();
    choose({ kind: 'node', node: member.node }, { x: event.clientX, y: event.clientY });
  };
  const move = (event: KeyboardEvent): void => {
    const page = Math.ceil(members.length / 20);
    const step = { ArrowUp: 1, ArrowDown: -1, PageUp: page, PageDown: -page }[event.key];
    if (event.key === 'Enter') (button.onClick as (event: Event) => void)(event);
    if (!step) return;
    event.preventDefault();
    setWanted((place + step + members.length) % members.length);
  };
  const field = { y: layout.top, width: layout.width, height: layout.bottom - layout.top };
  return (
    <g class="picker">
      <rect role="button" tabindex={-1} aria-label="The node at the pointer" {...field} onPointerMove={follow} onClick={open} />
      <g {...button} role="button" tabindex={0} onKeyDown={move} aria-description="The up and down arrows choose another node.">
        <title>{label}</title>
        <circle cx={x} cy={y} r={layout.dot / 2 + 1} />
      </g>
    </g>
  );
}

/** @param nowMs is Infinity while the picture rests. */
function drawAxis({ plot, layout, ticks, goal }: Arrangement, nowMs: number, heard: number, player: Player | null): VNode {
  const { left, right, bottom, endMs, xOf, timeAt } = layout;
  if (!player) return <g>{ticks.map(drawLabel)}</g>;
  const y = bottom + axisDrop;
  const shownMs = Math.max(plot.startMs, Math.min(endMs, nowMs));
  const clock = momentText(shownMs - plot.zeroMs, (endMs - plot.startMs) / 200);
  const box = { x: 30, y: y - 8, width: measure(clock, fonts.bold), height: 16 };
  const hasClock = nowMs < Infinity && !(goal && overlaps(box, goal, 10));
  const drag = (event: PointerEvent): void => {
    if (event.buttons !== 1) return;
    const slider = event.currentTarget as Element;
    slider.setPointerCapture(event.pointerId);
    player.seek(timeAt(left + event.clientX - slider.getBoundingClientRect().left));
  };
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') player.toggle();
  };
  return (
    <g>
      {ticks.filter((tick) => !(hasClock && overlaps(box, tick, 4))).map(drawLabel)}
      {nowMs < endMs && <path class="now" d={`M${xOf(shownMs)} 20V${bottom + 6}`} />}
      {hasClock && (
        <text class="is-bold" x={box.x} y={y}>
          {clock}
        </text>
      )}
      <g
        class="play"
        role="button"
        tabindex={0}
        aria-label={player.isPlaying ? 'Pause' : 'Play'}
        transform={translate({ x: 12, y })}
        onClick={player.toggle}
        onKeyDown={press}
      >
        <title>Play or pause (Space)</title>
        <circle r="11" />
        <path d={player.isPlaying ? icons.stop : icons.play} transform="scale(.8)" />
      </g>
      <rect
        class="seeker"
        role="slider"
        tabindex={0}
        aria-label="Time"
        aria-valuemin={plot.startMs}
        aria-valuemax={endMs}
        aria-valuenow={shownMs}
        aria-valuetext={`${clock}: ${formatCount(heard)} of ${counted(plot.audience, 'node')}`}
        {...{ x: left, y: bottom + 1, width: right - left, height: 27 }}
        onPointerDown={drag}
        onPointerMove={drag}
        onMouseDown={(event) => event.stopPropagation()}
      />
    </g>
  );
}
