// The stage of a run or a prediction: one picture, one timeline, and the state of a node beside them.

import { type RefObject, render, type VNode } from 'preact';
import { useCallback, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Stake } from '../../../output/diagram/diagram.ts';
import type { PictureName } from '../../../output/diagram/pictures.ts';
import { onThemeChange } from '../shared/theme.ts';
import { StakeBar } from './components/stake.tsx';
import { Decisions } from './decisions/decisions.tsx';
import type { Target } from './fault-lines.ts';
import { isFigure } from './figure/ranks.ts';
import type { Film } from './film.ts';
import type { Point } from './geometry.ts';
import { listMenuItems, type StageHost } from './host.ts';
import { Icon, icons } from './icons.tsx';
import { LinkDraft } from './link-draft.tsx';
import { Load } from './load/load.tsx';
import { Menu } from './menu.tsx';
import { Network } from './network/network.tsx';
import type { PictureProps } from './picture.ts';
import { Places } from './places/places.tsx';
import { Robustness } from './robustness/robustness.tsx';
import { Roles } from './roles/roles.tsx';
import { Served } from './served/served.tsx';
import { Services } from './services/services.tsx';
import { Sides } from './sides/sides.tsx';
import { Spread } from './spread/spread.tsx';
import { StateView } from './state/state-view.tsx';
import { Status } from './status.tsx';
import { Swarm } from './swarm/swarm.tsx';
import { listMarks } from './timeline/marks.ts';
import { type Player, usePlayer } from './timeline/player.ts';
import { Timeline } from './timeline/timeline.tsx';
import { useSize, useZoom } from './viewport.ts';
import { Workers } from './workers/workers.tsx';

const zoomStep = 1.4;

const pictures: Readonly<Record<PictureName, (props: PictureProps) => VNode>> = {
  Places,
  Services,
  Network,
  Swarm,
  Sides,
  Workers,
  Decisions,
  Roles,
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
  const picture = usePicture(film.pictures, wanted);
  const hasCards = picture === 'Places' || picture === 'Services';
  const frame = useRef<HTMLDivElement>(null);
  const footer = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const footerSize = useSize(footer);
  const [view, zoomBy] = useZoom(frame, size, hasCards);
  const marks = useMemo(() => listMarks(film), [film]);
  const told = useRef(0);
  const player = usePlayer(film, marks, !hasCards && !isFigure(picture), timeMs, (time, isPlaying) => {
    handle.seek(time);
    if (isPlaying && performance.now() - told.current < 250) return;
    told.current = performance.now();
    host.moved?.(time, -1);
  });
  useRepaintOnTheme();

  const moment = film.momentAt(timeMs);
  const general = useUnmarkedFacts(film, frame, [film, picture, size, moment.faults]);
  const choose = useCallback(
    (target: Target, place: Point) => (host.flip && target.kind !== 'link' ? host.flip(target) : setMenu({ target, place })),
    [host],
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
          <Status {...{ film, moment, timeMs, hasCards, general }} />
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
          {size && !isFigure(picture) && <div class="stage-stakes">{drawStakes({ film, timeMs, moment, size, choose })}</div>}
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

/** One more service doesn't take the picture of places away while the user types. */
function usePicture(names: readonly PictureName[], wanted: PictureName | undefined): PictureName {
  const last = useRef(names[0] as PictureName);
  const kept = last.current === 'Places' && names[0] === 'Services' ? last.current : undefined;
  last.current = names.find((name) => name === (wanted ?? kept)) ?? (names[0] as PictureName);
  return last.current;
}

/** A picture that is still being laid out will mark them all. */
function useUnmarkedFacts({ account }: Film, frame: RefObject<HTMLElement | null>, inputs: readonly unknown[]): readonly number[] {
  const [unmarked, setUnmarked] = useState<readonly number[]>([]);
  useLayoutEffect(() => {
    const isMarked = (number: number): boolean =>
      Boolean(frame.current?.querySelector(`.fact-mark[data-facts="${number}"], [aria-busy=true]`));
    setUnmarked(account.facts.map(({ number }) => number).filter((number) => !isMarked(number)));
  }, inputs);
  return unmarked;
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

/** A run has the votes of the deployments that its faults touch. */
function drawStakes({ film, timeMs, moment, size, choose }: Omit<PictureProps, 'view' | 'seek' | 'selected' | 'player'>): VNode[] {
  const { playback, isPredicted, run } = film;
  if (!playback) return [];
  const width = Math.min(size.width - 12, 900);
  const staked = playback.diagram.boxes.filter(({ stake }) => stake);
  const touched = staked.filter(({ nodes }) => isPredicted || run.bands.some((band) => band.nodes.some((node) => nodes.includes(node))));
  return (touched.length > 0 ? touched : staked).map((box) => (
    <StakeBar key={box.id} {...{ box, width, moment, choose }} stake={box.stake as Stake} situation={playback.situationAt(timeMs)} />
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
