// The stage of a run or a prediction: one picture, one timeline, and the state of a node beside them.

import { render, type VNode } from 'preact';
import { useCallback, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { PictureName } from '../../../output/diagram/pictures.ts';
import { onThemeChange } from '../shared/theme.ts';
import { Copies } from './copies/copies.tsx';
import { Decisions } from './decisions/decisions.tsx';
import type { Target } from './fault-lines.ts';
import type { Film } from './film.ts';
import type { Point } from './geometry.ts';
import { listMenuItems, type StageHost } from './host.ts';
import { Icon, icons } from './icons.tsx';
import { LinkDraft } from './link-draft.tsx';
import { Load } from './load/load.tsx';
import { Members } from './members/members.tsx';
import { Menu } from './menu.tsx';
import { Network } from './network/network.tsx';
import type { PictureProps } from './picture.ts';
import { Robustness } from './robustness/robustness.tsx';
import { Served } from './served/served.tsx';
import { Services } from './services/services.tsx';
import { Spread } from './spread/spread.tsx';
import { StateView } from './state/state-view.tsx';
import { listMarks } from './timeline/marks.ts';
import { type Player, usePlayer } from './timeline/player.ts';
import { Timeline } from './timeline/timeline.tsx';
import { useSize, useZoom } from './viewport.ts';
import { Workers } from './workers/workers.tsx';

const zoomStep = 1.4;

const pictures: Readonly<Record<PictureName, (props: PictureProps) => VNode>> = {
  Members,
  Parts: Copies,
  Services,
  Network,
  Workers,
  Decisions,
  Load,
  Robustness,
  Spread,
  Served,
};

/** These draw the time and the player themselves. */
const withOwnAxis: readonly PictureName[] = ['Spread', 'Served'];

export interface MountedStage {
  /** Follows another view to a time. */
  seek(timeMs: number): void;
}

interface StageProps {
  readonly film: Film;
  readonly openingMs: number;
  readonly host: StageHost;
  readonly handle: MountedStage;
}

/** If the element has a stage already, that keeps its picture, zoom and layout. */
export function mountStage(element: HTMLElement, film: Film, openingMs: number, host: StageHost): MountedStage {
  const handle: MountedStage = { seek: () => undefined };
  render(<Stage film={film} openingMs={openingMs} host={host} handle={handle} />, element);
  return handle;
}

export function unmountStage(element: HTMLElement): void {
  render(null, element);
}

function Stage({ film, openingMs, host, handle }: StageProps): VNode {
  const { topology } = film;
  const [cursor, setCursor] = useState({ film, timeMs: openingMs });
  const timeMs = cursor.film === film ? cursor.timeMs : openingMs;
  handle.seek = (time) => setCursor({ film, timeMs: time });
  const [selected, setSelected] = useState(-1);
  const [menu, setMenu] = useState<{ readonly target: Target; readonly place: Point } | null>(null);
  const [wanted, setWanted] = useState(host.picture);
  const picture = film.pictures.find((name) => name === wanted) ?? (film.pictures[0] as PictureName);
  const frame = useRef<HTMLDivElement>(null);
  const footer = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const footerSize = useSize(footer);
  const [view, zoomBy] = useZoom(frame, size, picture === 'Services');
  const marks = useMemo(() => listMarks(film), [film]);
  const told = useRef(0);
  const player = usePlayer(film, marks, picture === 'Network', timeMs, (time, isPlaying) => {
    handle.seek(time);
    if (isPlaying && performance.now() - told.current < 250) return;
    told.current = performance.now();
    host.moved?.(time, -1);
  });
  useRepaintOnTheme();

  const moment = film.momentAt(timeMs);
  const choose = useCallback(
    (target: Target, place: Point) => {
      if (!host.flip || target.kind === 'link') return setMenu({ target, place });
      // A click drops the facts that have chosen the picture.
      setWanted(picture);
      host.flip(target);
    },
    [host, picture],
  );
  useLayoutEffect(() => {
    if (menu && player.isPlaying) player.toggle();
  }, [menu]);
  const select = (node: number): void => {
    setSelected(node);
    host.moved?.(timeMs, node);
  };
  const switchTo = (name: PictureName): void => {
    setWanted(name);
    zoomBy(0);
    host.switched?.(name);
  };
  useLayoutEffect(() => render(drawSwitch(film.pictures, picture, switchTo), host.switcher), [film, picture, host]);
  const items = menu ? listMenuItems(menu.target, film, timeMs, host, select) : [];
  const Picture = pictures[picture];
  const closeState = (): void => setSelected(-1);
  return (
    <div
      class="stage"
      role="group"
      aria-label="The stage"
      onClick={() => setMenu(null)}
      onKeyDown={(event) => handleKey(event, film, player, zoomBy, closeState)}
    >
      <div class="stage-middle">
        <div class="stage-view">
          {timeMs > film.run.scene.knownMs && <p class="stage-notice">The trace was cut short, so nothing is known about this time.</p>}
          <div class="stage-frame" ref={frame}>
            {size && (
              <Picture
                {...{ film, timeMs, moment, size, view, choose, player }}
                seek={player.seek}
                selected={menu?.target.kind === 'node' ? menu.target.node : selected}
              />
            )}
            {host.links && <LinkDraft frame={frame} editor={host.links} />}
          </div>
          <div class="stage-tools">{drawZoomButtons(zoomBy)}</div>
        </div>
        {selected >= 0 && host.stateAt && (
          <StateView
            nodes={topology.nodes}
            node={selected}
            state={host.stateAt(selected, timeMs)}
            select={select}
            debug={host.debug && (() => host.debug?.(selected, timeMs))}
          />
        )}
      </div>
      <div ref={footer}>
        {footerSize && film.hasTime && !withOwnAxis.includes(picture) && (
          <Timeline film={film} marks={marks} timeMs={timeMs} width={footerSize.width} player={player} />
        )}
      </div>
      {menu && items.length > 0 && <Menu items={items} place={menu.place} close={() => setMenu(null)} />}
    </div>
  );
}

/** A canvas doesn't follow the style sheet by itself. */
function useRepaintOnTheme(): void {
  const [, setThemes] = useState(0);
  useLayoutEffect(() => onThemeChange(() => setThemes((count) => count + 1)), []);
}

function drawSwitch(names: readonly PictureName[], current: PictureName, switchTo: (name: PictureName) => void): VNode[] {
  if (names.length < 2) return [];
  return names.map((name) => (
    <button key={name} type="button" class="tab" aria-pressed={name === current} onClick={() => switchTo(name)}>
      {name}
    </button>
  ));
}

function drawZoomButtons(zoomBy: (factor: number) => void): VNode[] {
  const buttons = [
    { label: 'Zoom out', path: icons.minus, factor: 1 / zoomStep },
    { label: 'Zoom in', path: icons.plus, factor: zoomStep },
    { label: 'Fit', path: icons.fit, factor: 0 },
  ];
  return buttons.map(({ label, path, factor }) => (
    <button key={label} type="button" class="icon-button" aria-label={label} title={label} onClick={() => zoomBy(factor)}>
      <Icon path={path} />
    </button>
  ));
}

function handleKey(event: KeyboardEvent, film: Film, player: Player, zoomBy: (factor: number) => void, closeState: () => void): void {
  const isNative = (event.target as Element).closest(event.key === ' ' ? 'select, button' : 'select') !== null;
  if (isNative || event.ctrlKey || event.metaKey || event.altKey) return;
  const actions: Readonly<Record<string, () => void>> = {
    ' ': player.toggle,
    ArrowRight: () => player.step(1, event.shiftKey),
    ArrowLeft: () => player.step(-1, event.shiftKey),
    Home: () => player.seek(0),
    End: () => player.seek(film.run.durationMs),
    '+': () => zoomBy(zoomStep),
    '-': () => zoomBy(1 / zoomStep),
    '0': () => zoomBy(0),
    Escape: closeState,
  };
  const action = actions[event.key];
  if (!action) return;
  event.preventDefault();
  action();
}
