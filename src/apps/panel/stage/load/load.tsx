// The picture of what links carry: without faults, with those of the moment, or with the worst for each.

import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { formatBandwidth } from '../../../../base/units.ts';
import type { LoadMap } from '../../../../theory/paths/load-map.ts';
import type { Film } from '../film.ts';
import { translate } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import { Land } from '../network/land.tsx';
import { listNewLinks } from '../network/parts.tsx';
import { chooseShape } from '../network/shape.ts';
import type { PictureProps } from '../picture.ts';
import { drawLabels } from './labels.tsx';
import { arrangeInTiers, LoadLayout } from './layout.ts';
import { drawDetour, drawDots, drawLines, drawProposed, type LoadScene } from './lines.tsx';
import { Meter, type Reading } from './readings.ts';

type Mode = 'No fault' | 'This fault' | 'Worst for each link';

/** A wider picture lists the busiest links, and a narrower map zooms to the nodes that the words name. */
const minWide = 800;
const minZoomed = 12;
const listWidth = 210;
const maxListed = 10;
const rowHeight = 40;
const switchHeight = 30;

export function Load({ film, moment: { faults }, size, view, choose }: PictureProps): VNode {
  const { topology } = film.run;
  const map = (film.system ?? film.run).loads as LoadMap;
  const meter = useMemo(() => new Meter(map, topology), [map]);
  const shape = useMemo(() => arrangeInTiers(topology) ?? chooseShape(topology, undefined), [map]);
  // A click takes the account away, but must not move the map.
  const named = useMemo(() => [...film.account.named], [map, film.system?.overview.headline.text]);
  const [isWhole, setWhole] = useState(false);
  const opening: Mode = film.isPredicted && film.account.explanation?.trigger.faults.length === 0 ? 'No fault' : 'This fault';
  const [wanted, setWanted] = useState<Mode>(opening);
  useLayoutEffect(() => setWanted(opening), [faults]);
  const modes = (['No fault', faults.bands.length > 0 && 'This fault', map.worst && 'Worst for each link'] as const).flatMap(
    (each) => each || [],
  );
  const mode = modes.includes(wanted) ? wanted : 'No fault';
  const isWide = size.width >= minWide;
  const canFocus = !isWide && shape.isMap === true && named.length > 1 && topology.nodes.length >= minZoomed;
  const frame = { width: size.width - (isWide ? listWidth : 0), height: size.height - switchHeight };
  const room = { width: frame.width + size.width * (view.k - 1), height: frame.height + size.height * (view.k - 1) };
  const layout = useMemo(() => new LoadLayout(meter, shape, room, canFocus && !isWhole ? named : []), [named, size, view.k, isWhole]);
  const reading = useMemo(() => {
    if (mode === 'No fault') return meter.usual;
    return mode === 'This fault' ? meter.read(faults) : meter.readWorst();
  }, [meter, faults, mode]);
  const account = mode !== 'Worst for each link' && isDescribed(reading, film) ? film.account : null;
  const scene: LoadScene = { meter, reading, layout, account, choose, proposed: film.isPredicted ? listNewLinks(film) : [] };
  const layers = useMemo(
    () => [drawProposed, drawLines, drawDetour, drawDots, drawLabels].map((draw) => <g>{draw(scene)}</g>),
    [layout, reading, account, choose],
  );
  return (
    <>
      <svg class="picture" {...frame} role="group" aria-label={`The load of the links of ${topology.system}`}>
        <g transform={translate(view)}>
          {shape.isMap && <Land topology={topology} points={layout.points} {...room} />}
          {layers}
        </g>
      </svg>
      {isWide && reading.busiest.length > 0 && drawBusiest(scene, Math.min(maxListed, Math.floor(size.height / rowHeight) - 2))}
      <div class="load-switch">
        {modes.length > 1 && modes.map((each) => drawToggle(each, each === mode, () => setWanted(each)))}
        {canFocus && drawToggle('Whole map', isWhole, () => setWhole(!isWhole))}
      </div>
      {drawLegend(scene)}
    </>
  );
}

/** Whether its highest load is that of the facts. */
function isDescribed({ shares, busiest: [gauge = -1] }: Reading, { account }: Film): boolean {
  const isHighest = (share: number): boolean => Math.abs(share / (shares[gauge] ?? 0) - 1) < 1e-3;
  return account.facts.every(
    ({ fact }) => (fact.kind !== 'link-load' && fact.kind !== 'line-load') || isHighest(fact.offered / fact.capacity),
  );
}

function drawToggle(title: string, isPressed: boolean, onClick: () => void): VNode {
  return (
    <button key={title} type="button" aria-pressed={isPressed} onClick={onClick}>
      {title}
    </button>
  );
}

function drawBusiest({ meter, reading }: LoadScene, count: number): VNode {
  const { usual, map } = meter;
  const most = Math.max(1, ...[reading, usual].map(({ shares, busiest }) => shares[busiest[0] ?? -1] ?? 0));
  const scale = (share: number): string => `${(100 * share) / most}%`;
  const rows = reading.busiest.slice(0, count).map((gauge) => (
    <li class={meter.judge(reading.shares[gauge]!)}>
      <span>{meter.nameGauge(gauge)}</span>
      <b>{meter.format(reading.shares[gauge]!)}</b>
      <svg height="12" width="100%" aria-hidden="true">
        <rect y="1" height="10" rx="2" width={scale(reading.shares[gauge]!)} />
        {reading !== usual && <rect class="usual" y="4.5" height="3" width={scale(usual.shares[gauge]!)} />}
        <rect class="usual" x={scale(map.goal ?? 1)} height="12" width="1" />
      </svg>
    </li>
  ));
  return (
    <div class="load-list">
      <p>The busiest links.{reading !== usual && ' The thin bar is without faults.'}</p>
      <ol>{rows}</ol>
    </div>
  );
}

function drawLegend({ meter, reading, layout, proposed }: LoadScene): VNode {
  const goal = Math.min(1, meter.map.goal ?? 1);
  const extremes = layout.bandwidths.filter((_, at, { length }) => at === 0 || at === length - 1);
  const traceBar = (width: number): string => `M-8 ${-width / 2}h16v${width}h-16Z`;
  return (
    <div class="stage-legend">
      {reading.doubt && <Key path={icons.question} look="warn" text={reading.doubt} />}
      <Key path={traceBar(4)} look="fill hue-0" text={`each half is one direction: up to ${meter.format(goal)}`} />
      {goal < 1 && <Key path={traceBar(4)} look="fill warn" text="above the goal" />}
      <Key path={traceBar(4)} look="fill bad" text="overloaded" />
      {proposed.length > 0 && <Key path={icons.line} look="good" text="the fix" />}
      {extremes.map((each) => (
        <Key path={traceBar(layout.widthOf(each))} look="fill plain" text={formatBandwidth(each)} />
      ))}
      {meter.topology.nodes.some(({ isHost }) => isHost) && <Key path={icons.dot} text="doesn't forward" />}
    </div>
  );
}
