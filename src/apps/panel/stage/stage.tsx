// The stage of a run: one picture, one timeline, and the state of a node beside them.

import { render, type VNode } from 'preact';
import { useCallback, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { TopologyView } from '../../../output/editor-api/view-model.ts';
import { onThemeChange } from '../shared/theme.ts';
import { CutStatus } from './cut-status.tsx';
import { offerFaults, type Target } from './fault-lines.ts';
import type { Film } from './film.ts';
import { ForkCards } from './fork-cards.tsx';
import type { Point } from './geometry.ts';
import { Icon, icons } from './icons.tsx';
import { Menu, type MenuItem } from './menu.tsx';
import { Network } from './network/network.tsx';
import type { NodeState } from './state/node-history.ts';
import { StateView } from './state/state-view.tsx';
import { Swarm } from './swarm/swarm.tsx';
import { listMarks } from './timeline/marks.ts';
import { type Player, usePlayer } from './timeline/player.ts';
import { Timeline } from './timeline/timeline.tsx';
import { useSize, useZoom } from './viewport.ts';

const maxMeshNodes = 24;
const maxNetworkNodes = 500;
const zoomStep = 1.4;

/** What the page around the stage can do. A report can't run or debug. */
export interface StageHost {
  readonly stateAt?: (node: number, timeMs: number) => NodeState;
  /** Runs the scenario again with one more line. */
  readonly addLine?: ((line: string, timeMs: number) => void) | undefined;
  readonly debug?: ((node: number, timeMs: number) => void) | undefined;
  /** The user has moved the time or chosen a node. While it plays, this is called only now and then. */
  readonly moved?: (timeMs: number, node: number) => void;
}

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
  const [timeMs, setTimeMs] = useState(openingMs);
  const [selected, setSelected] = useState(-1);
  const [menu, setMenu] = useState<{ readonly target: Target; readonly place: Point } | null>(null);
  const [isSwarm, setSwarm] = useState(!fitsNetwork(topology));
  const frame = useRef<HTMLDivElement>(null);
  const footer = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const footerSize = useSize(footer);
  const [view, zoomBy] = useZoom(frame, size);
  const marks = useMemo(() => listMarks(film), [film]);
  const told = useRef(0);
  const player = usePlayer(film, marks, timeMs, (time, isPlaying) => {
    setTimeMs(time);
    if (isPlaying && performance.now() - told.current < 250) return;
    told.current = performance.now();
    host.moved?.(time, -1);
  });
  handle.seek = setTimeMs;
  useRepaintOnTheme();

  const moment = film.momentAt(timeMs);
  const choose = useCallback((target: Target, place: Point) => setMenu({ target, place }), []);
  useLayoutEffect(() => {
    if (menu && player.isPlaying) player.toggle();
  }, [menu]);
  const select = (node: number): void => {
    setSelected(node);
    host.moved?.(timeMs, node);
  };
  const items = menu ? listItems(menu.target, film, timeMs, host, select) : [];
  const Picture = isSwarm ? Swarm : Network;
  const closeState = (): void => setSelected(-1);
  return (
    <div
      class="stage"
      role="group"
      aria-label="The run"
      onClick={() => setMenu(null)}
      onKeyDown={(event) => handleKey(event, film, player, zoomBy, closeState)}
    >
      <div class="stage-middle">
        <div class="stage-view">
          <p class="stage-status">
            <CutStatus film={film} moment={moment} timeMs={timeMs} />
          </p>
          <div class="stage-frame" ref={frame}>
            {size && (
              <Picture
                {...{ film, timeMs, moment, size, view, choose }}
                selected={menu?.target.kind === 'node' ? menu.target.node : selected}
              />
            )}
          </div>
          <div class="stage-tools">
            {canSwitch(topology) && (
              <button type="button" class="link" onClick={() => setSwarm(!isSwarm)}>
                {isSwarm ? 'Show links' : 'Show discs'}
              </button>
            )}
            {drawZoomButtons(zoomBy)}
          </div>
          {film.hasFork && <div class="stage-fork">{moment.fork && <ForkCards fork={moment.fork} topology={topology} />}</div>}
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
        {footerSize && <Timeline film={film} marks={marks} timeMs={timeMs} width={footerSize.width} player={player} />}
      </div>
      {menu && items.length > 0 && <Menu items={items} place={menu.place} close={() => setMenu(null)} />}
    </div>
  );
}

function fitsNetwork({ nodes, complete, omitsLinks }: TopologyView): boolean {
  return nodes.length <= (complete ? maxMeshNodes : maxNetworkNodes) && !omitsLinks;
}

function canSwitch(topology: TopologyView): boolean {
  return topology.nodes.length > maxMeshNodes && fitsNetwork(topology);
}

/** A canvas doesn't follow the style sheet by itself. */
function useRepaintOnTheme(): void {
  const [, setThemes] = useState(0);
  useLayoutEffect(() => onThemeChange(() => setThemes((count) => count + 1)), []);
}

function listItems(
  target: Target,
  film: Film,
  timeMs: number,
  { addLine, stateAt }: StageHost,
  select: (node: number) => void,
): MenuItem[] {
  const looks =
    target.kind === 'node' && stateAt
      ? [{ title: `Show the state of ${film.topology.nodes[target.node]?.name}`, act: () => select(target.node) }]
      : [];
  if (!addLine || timeMs + 1 >= film.run.durationMs) return looks;
  const offers = offerFaults(target, timeMs, film.topology, film.momentAt(timeMs).faults);
  return [...looks, ...offers.map((offer) => ({ ...offer, act: () => addLine(offer.line, Math.floor(timeMs) + 1) }))];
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
