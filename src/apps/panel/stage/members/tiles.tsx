// The tiles of the members. Each says as much as fits: its name, its share and what it shows; or only its index.

import type { VNode } from 'preact';
import { counted } from '../../../../base/units.ts';
import { FactMarks, ofFacts } from '../fact-mark.tsx';
import { findMiddle, shorten } from '../figure/figure.tsx';
import { nameNode } from '../figure/members.tsx';
import { type Box, translate } from '../geometry.ts';
import { icons, lookOfCamp } from '../icons.tsx';
import { listLostAt } from '../keys/losses.ts';
import { conditionIcons, describeNode, maxTabStops, type NodeState } from '../network/nodes.tsx';
import { classes, measure } from '../page.ts';
import { asButton, asOverlay } from '../picture.ts';
import type { Tile } from './layout.ts';
import { formatWeight, type Scene } from './scene.ts';
import { describeMisses, drawMisses, findMisses, fitMisses, stripHeight } from './turns.tsx';

interface Row {
  readonly height: number;
  readonly draw: (y: number) => VNode;
}

const maxNames = 12;
const minTextRoom = 20;
/** More tiles have no room for labels, and needn't ask for them in each frame. */
const maxLabelled = 60;
const nameSizes: readonly number[] = [17, 14, 12];

/** They stay in the order of the nodes, so that a tile keeps the focus when it moves. */
export function drawTiles(scene: Scene): VNode[] {
  const { film, columns } = scene;
  const tiles = columns.flatMap((column) => column.tiles);
  const heaviest = tiles.toSorted((a, b) => b.weight - a.weight).filter(({ members }) => members.length === 1);
  const named = new Set([
    ...heaviest.filter(({ weight }) => heaviest.length <= maxTabStops || weight > (heaviest[maxNames] as Tile).weight),
    ...heaviest.filter((tile) => film.account.named.has(findNode(tile))),
  ]);
  const stops = new Set(heaviest.slice(0, maxTabStops));
  return tiles
    .sort((a, b) => findNode(a) - findNode(b))
    .map((tile) => (tile.members.length > 1 ? drawCrowd(scene, tile) : drawTile(scene, tile, named.has(tile), stops.has(tile))));
}

function findNode({ members }: Tile): number {
  return members[0]?.node ?? 0;
}

function drawBody({ x, y, width, height }: Box): VNode {
  const inset = Math.min(width, height) > 40 ? 1.75 : Math.min(1, width / 4, height / 4);
  const corner = Math.min(7, width / 6, height / 6);
  return <rect class="body" x={x + inset} y={y + inset} width={width - 2 * inset} height={height - 2 * inset} rx={corner} />;
}

function drawCrowd({ moment }: Scene, tile: Tile): VNode {
  const conditions = new Set(tile.members.map(({ node }) => moment.faults.conditionOf(node)));
  const text = counted(tile.members.length, 'node');
  const fits = measure(text) + 4 < tile.width && tile.height > 18;
  return (
    <g key={`crowd ${findNode(tile)}`} class={classes('tile', conditions.size === 1 && [...conditions][0])}>
      {drawBody(tile)}
      <title>{text}</title>
      {fits && <text {...findMiddle(tile)}>{text}</text>}
    </g>
  );
}

function drawTile(scene: Scene, tile: Tile, isNamed: boolean, isTabStop: boolean): VNode {
  const { film, roster, selected, choose } = scene;
  const node = findNode(tile);
  const state = readState(scene, node);
  const weight = roster.counted.get(node);
  const share = roster.noun && weight !== undefined ? formatWeight(roster, weight) : '';
  const misses = findMisses(film, node);
  const label = [describeNode(film.topology.nodes[node]?.name ?? '', state), share, ...misses.map(describeMisses)]
    .filter(Boolean)
    .join(', ');
  const numbers = scene.marks.get(`node ${node}`) ?? [];
  const look = classes(state.condition, state.leads && 'leader', state.camp >= 0 && lookOfCamp(state.camp).hue);
  const isTarget = scene.callers.some(({ targets }) => targets.includes(node));
  return (
    <g
      key={node}
      class={classes(
        'stage-node tile',
        look,
        isTarget && 'is-target',
        scene.moment.culprits.includes(node) && 'culprit',
        misses.length > 0 && 'misses-turns',
        roster.absent.has(node) && 'pause',
        weight === undefined && 'is-uncounted',
        node === selected && 'selected',
      )}
      {...ofFacts(numbers)}
    >
      <g {...asButton(label, { kind: 'node', node }, choose)} tabindex={isTabStop || node === selected ? 0 : -1}>
        {drawBody(tile)}
        <title>{label}</title>
      </g>
      {Math.min(tile.width, tile.height) > minTextRoom && (
        <g {...asOverlay} transform={translate(findMiddle(tile))}>
          {stackRows(listRows(scene, tile, state, isNamed, share), tile.height - 4 - 2 * stripHeight * misses.length)}
        </g>
      )}
      {drawMisses(scene, tile, misses)}
      <FactMarks numbers={numbers} x={tile.x + 16} y={tile.y + 16} />
    </g>
  );
}

function readState({ film, moment, timeMs, roster }: Scene, node: number): NodeState {
  const condition = moment.faults.conditionOf(node);
  const isSilent = condition === 'crash' || condition === 'byzantine';
  const [first, second] = roster.quorums.map((quorum) => quorum.has(node));
  return {
    condition,
    leads: !isSilent && moment.shown.leads(node),
    camp: first === second ? (moment.camps.get(node) ?? -1) : Number(second),
    isStranded: moment.faults.stranded.has(node),
    labels: isSilent || roster.nodes.length > maxLabelled ? [] : film.listLabels(node, timeMs),
  };
}

function listRows(scene: Scene, tile: Tile, state: NodeState, isNamed: boolean, share: string): Row[] {
  const { width, height } = tile;
  const name = nameNode(scene.film, findNode(tile));
  const fits = (size: number): boolean => measure(name, `600 ${size}px`) + 7 * (size - 11) <= width && height > 0.36 * size * size - 26;
  const size = isNamed ? (nameSizes.find(fits) ?? (width > 90 ? 12 : undefined)) : undefined;
  if (size === undefined) {
    const index = /\[\d+\]$/.exec(name)?.[0] ?? name;
    const group = name.slice(0, -index.length);
    const isHeaded = scene.roster.groups.get(findNode(tile))?.name === group;
    const rows = (isNamed && !isHeaded && group && measure(group) + 6 < width && height > 38 ? [group, index] : [index]).map((text) =>
      writeRow(text, 'dim'),
    );
    const sign = height > 43 + 17 * rows.length && width > 36 ? drawSign(state) : [];
    return measure(index) + 3 < width ? [...sign, ...rows] : [];
  }
  const title = writeRow(shorten(name, width - 6, `600 ${size}px`), 'name', size);
  const misses = findMisses(scene.film, findNode(tile)).map((each, at) => (at === 0 ? fitMisses(each, width - 8) : describeMisses(each)));
  const details = [share, ...misses, ...listDetails(scene, findNode(tile), state)].filter((text) => text && measure(text) + 8 < width);
  const sign = height > 48 ? drawSign(state) : [];
  return [...sign, title, ...details.map((text) => writeRow(text, text === share ? 'dim' : ''))];
}

function listDetails({ film, roster, sides, needed, timeMs }: Scene, node: number, { leads, condition, labels }: NodeState): string[] {
  const lost = film.keys ? listLostAt(film.keys, timeMs).filter(({ holders }) => holders.includes(node)).length : 0;
  const { role, group } = film.topology.nodes[node] ?? {};
  const own = sides.find(({ nodes }) => nodes.has(node));
  const isInMinority = sides.length > 1 && (own?.weight ?? 0) < (needed ?? 0);
  const isShared = roster.quorums.length > 0 && roster.quorums.every((quorum) => quorum.has(node));
  const told = film.account.facts.flatMap(({ fact, nodes }) =>
    film.isPredicted && fact.kind === 'state' && nodes.includes(node) ? fact.values : [],
  );
  return [
    ...told.map((pair) => pair.join(' = ')),
    role !== undefined && role !== roster.groups.get(node)?.name && role !== group ? role : '',
    lost > 0 ? `${counted(lost, 'key')} lost` : '',
    leads ? `${isInMinority ? 'still ' : ''}leads` : '',
    isShared ? `${condition === 'byzantine' ? 'can vote ' : ''}in both` : '',
    ...(roster.noun ? [] : labels.map(({ name, text }) => `${name} ${text}`)),
  ];
}

function writeRow(text: string, look: string, size: number = 12): Row {
  return {
    height: size + 5,
    draw: (y) => (
      <text class={look} y={y} font-size={size}>
        {text}
      </text>
    ),
  };
}

function drawSign({ condition, leads }: NodeState): Row[] {
  if (!condition && !leads) return [];
  const look = condition && condition !== 'byzantine' ? 'stroke' : 'mask';
  const path = condition ? { ...conditionIcons, byzantine: icons.mask }[condition] : icons.crown;
  return [{ height: 26, draw: (y) => <path class={look} d={path} transform={`translate(0 ${y}) scale(1.4)`} /> }];
}

/** Centers the first rows that fit. */
function stackRows(rows: readonly Row[], room: number): VNode[] {
  const measureRows = (count: number): number => rows.slice(0, count).reduce((sum, { height }) => sum + height, 0);
  const kept = rows.filter((_, at) => measureRows(at + 1) <= room);
  return kept.map(({ height, draw }, at) => draw(measureRows(at) + (height - measureRows(kept.length)) / 2));
}
