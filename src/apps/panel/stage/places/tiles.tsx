// The nodes in the picture of places.

import type { VNode } from 'preact';
import type { Box } from '../../../../output/diagram/diagram.ts';
import type { Situation } from '../components/playback.ts';
import { translate } from '../geometry.ts';
import { icons, lookOfCamp } from '../icons.tsx';
import { describeNode, drawBadges, maxTabStops } from '../network/nodes.tsx';
import { classes } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import type { Cell, PlacesLayout, Row, Tile } from './layout.ts';

const minIconSize = 19;

export function drawTiles({ box, cells }: Row, { film, moment, selected, choose }: PictureProps, situation: Situation): VNode[] {
  const { faults, shown, camps } = moment;
  const { nodes } = film.topology;
  const isHit = film.account.explanation?.trigger.faults.some(({ kind, names }) => kind === 'corruption' && names.includes(box.name));
  const isCorrupted = isHit && situation.statusOf(box.id).tone === 'stops';
  const drawTile = (tile: Tile): VNode => {
    const { node, size } = tile;
    const name = nodes[node]?.name ?? '';
    const condition = faults.conditionOf(node);
    const camp = camps.get(node) ?? -1;
    const state = { condition, camp, isStranded: faults.stranded.has(node), leads: condition !== 'crash' && shown.leads(node), labels: [] };
    const label = describeNode(name, state);
    const look = classes('stage-node', condition, state.isStranded && 'stranded', camp >= 0 && lookOfCamp(camp).hue);
    return (
      <g key={name} class={classes(look, isCorrupted && 'corrupted', node === selected && 'selected')} transform={translate(tile)}>
        <g {...asButton(label, { kind: 'node', node }, choose)} tabindex={nodes.length <= maxTabStops || node === box.nodes[0] ? 0 : -1}>
          <title>{label}</title>
          {drawSquare('halo', size * 1.25)}
          {drawSquare('body', size)}
          {condition === 'byzantine' ? <path class="mask" d={icons.mask} transform={`scale(${size / 30})`} /> : drawIcon(box, size)}
          {drawBadges(state, size / 2)}
        </g>
        {tile.label && (
          <text class="tile-name" y={size / 2 + 11}>
            {tile.label}
          </text>
        )}
      </g>
    );
  };
  const drawCount = ({ x, y, width, height, nodes: own }: Cell): VNode[] =>
    [`${own.filter((node) => faults.conditionOf(node) !== 'crash').length} of`, `${own.length}`].map((line, at) => (
      <text class="tile-name" x={x + width / 2} y={y + height / 2 - 8 + 16 * at}>
        {line}
      </text>
    ));
  return cells.flatMap((cell) => (cell.tiles.length > 0 ? cell.tiles.map(drawTile) : drawCount(cell)));
}

/** A backup or an external service has a place, but no nodes. */
export function drawSite({ box, y, height }: Row, { columns }: PlacesLayout, { film }: PictureProps, situation: Situation): VNode | null {
  const place = film.playback?.diagram.domainNames[box.place];
  const column = columns.find(({ zone }) => zone >= 0 && film.topology.zones[zone]?.name === place);
  if (box.nodes.length > 0 || !column) return null;
  const middle = { x: column.x + column.width / 2, y: y + height / 2 };
  return (
    <g class={classes('stage-node', situation.statusOf(box.id).tone === 'stops' && 'crash')} transform={translate(middle)}>
      <circle class="body" r="18" />
      <path class="kind" d={icons.store} />
    </g>
  );
}

function drawSquare(look: string, size: number): VNode {
  return <rect class={look} x={-size / 2} y={-size / 2} width={size} height={size} rx={size / 4.5} />;
}

function drawIcon({ isService, component, needed = 1 }: Box, size: number): VNode | null {
  if (size < minIconSize) return null;
  const ofDeployment = needed > 1 ? icons.quorum : icons.store;
  return <path class="kind" d={isService || component < 0 ? icons.server : ofDeployment} transform={`scale(${size / 34})`} />;
}
