// The picture of a few components in their zones.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { drawArrow, listArrowKeys, lookOfArrow, type Route } from '../components/arrows.tsx';
import { CardView } from '../components/card.tsx';
import type { Playback } from '../components/playback.ts';
import { Sheet } from '../components/sheet.tsx';
import { translate } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import { listNodeKeys } from '../legend.tsx';
import { classes, measure } from '../page.ts';
import { asButton, asOverlay, type PictureProps } from '../picture.ts';
import { type Column, listEnclosing, titleHeight } from './columns.ts';
import { layOutPlaces, type PlacesLayout } from './layout.ts';
import { drawTalks } from './talks.tsx';
import { drawSite, drawTiles } from './tiles.tsx';

/** Messages between zones take a millisecond of a run of minutes, so the picture shows who has talked in this time. */
const talkMs = 5_000;
const scrollbarSize = 12;

export function Places(props: PictureProps): VNode {
  const { film, timeMs, moment, size, view, selected, choose } = props;
  const playback = film.playback as Playback;
  const { diagram } = playback;
  const situation = playback.situationAt(timeMs);
  const layout = useMemo(() => layOutPlaces(playback, film.topology, { ...size, width: size.width - scrollbarSize }), [film, size]);
  const columns = layout.columns.filter(({ title }) => title !== '');
  const titles = useMemo(() => columns.map((column) => drawTitle(column, props)), [layout, moment.faults, choose]);
  const facts = useMemo(() => film.account.assignTo(diagram.boxes), [film]);
  const ground = useMemo(
    () => [
      columns.map((column) => drawFrame(column, layout, props)),
      layout.rows.map(({ x, y, height }) => <rect class="row-band" x={x} y={y} width={layout.width - x} height={height} rx="12" />),
      diagram.arrows.map((arrow, at) => drawArrow(arrow, layout.routes[at] as Route, lookOfArrow(arrow, situation))),
      layout.rows.map((card) => (
        <CardView
          parts={props.moment.faults.parts}
          key={card.box.id}
          {...{ card, situation, choose }}
          facts={facts.get(card.box)}
          isCause={situation.causes.some(({ box }) => box === card.box)}
        />
      )),
      layout.rows.map((row) => drawSite(row, layout, props, situation)),
    ],
    [layout, situation, moment.faults, choose],
  );
  const tiles = useMemo(() => layout.rows.map((row) => drawTiles(row, props, situation)), [layout, situation, moment, selected, choose]);
  const sinceMs = Math.max(timeMs - talkMs, ...moment.faults.bands.map(({ fromMs }) => fromMs));
  const isDown = (node: number): boolean => moment.faults.conditionOf(node) === 'crash';
  const talks = film.flights.listTalks(sinceMs, timeMs).map(({ ends, isLost }) => ({ ends, isLost: isLost || ends.some(isDown) }));
  const focus = layout.rows.find(({ box }) => box === playback.listCauses()[0]?.box);
  return (
    <>
      <Sheet
        label={`The places of ${film.topology.system}`}
        content={layout}
        focus={focus}
        view={view}
        head={{ height: layout.rows[0]?.y ?? 0, titles }}
      >
        <g>{ground}</g>
        <g>{drawTalks(talks, layout)}</g>
        <g>{tiles}</g>
      </Sheet>
      <div class="stage-legend">
        {listArrowKeys(diagram)}
        {listNodeKeys(props)}
        {props.moment.faults.stranded.size > 0 && <Key path={icons.dot} look="bad dotted" text="cut off" />}
        {talks.some(({ isLost }) => !isLost) && <Key path={icons.line} look="hue-0" text="messages" />}
        {talks.some(({ isLost }) => isLost) && <Key path={icons.line} look="bad dashed" text="lost" />}
      </div>
    </>
  );
}

function drawFrame({ zone, isInner, x, width }: Column, { height }: PlacesLayout, props: PictureProps): VNode {
  const y = isInner ? titleHeight + 1 : 1;
  return (
    <g class={classes('place', findZoneState(zone, props))}>
      <rect class="frame" x={x} y={y} width={width} height={height - y - (isInner ? 5 : 1)} rx="12" />
    </g>
  );
}

function drawTitle({ zone, title, isInner, x, width }: Column, props: PictureProps): VNode {
  const state = findZoneState(zone, props);
  const { name, kind = 'zone' } = props.film.topology.zones[zone] ?? {};
  const texts = [...(state === 'cut' ? [`${title}: cut off`] : []), ...(isInner ? [] : [`${kind} ${title}`])];
  const text = texts.find((each) => measure(each, '600 12px') + 40 <= width) ?? title;
  const pill = measure(text, '600 12px') + (state === 'up' ? 16 : 30);
  const label = `${name}, a ${kind}: ${state === 'cut' ? 'cut off' : state}`;
  return (
    <g class={classes('place', 'title', state)} transform={translate({ x: x + (width - pill) / 2, y: 6 + (isInner ? titleHeight : 0) })}>
      <rect width={pill} height="21" rx="10.5" {...asButton(label, { kind: 'zone', zone }, props.choose)} />
      <g {...asOverlay}>
        {state !== 'up' && <path class="stroke" d={icons.cross} transform="translate(12 10.5) scale(.8)" />}
        <text x={pill - 8} y="10.5">
          {text}
        </text>
      </g>
    </g>
  );
}

function findZoneState(zone: number, { film: { topology }, moment: { faults } }: PictureProps): 'up' | 'down' | 'cut' {
  const names = listEnclosing(topology, zone).map((each) => topology.zones[each]?.name);
  if (faults.bands.some(({ kind, domain }) => kind === 'outage' && names.includes(domain))) return 'down';
  if (faults.stranded.size === 0) return 'up';
  const own = topology.nodes.flatMap((node, at) => (listEnclosing(topology, node.zone).includes(zone) ? at : []));
  return own.length > 0 && own.every((node) => faults.stranded.has(node)) ? 'cut' : 'up';
}
