// The picture of parts: each copy is a named box in every zone that it occupies.

import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { CopyView } from '../../../../output/editor-api/view-model.ts';
import { bandWords } from '../../shared/fault-words.ts';
import type { Target } from '../fault-lines.ts';
import type { Condition } from '../faults.ts';
import { Figure, fonts, Line, shorten } from '../figure/figure.tsx';
import { drawMember } from '../figure/members.tsx';
import { translate } from '../geometry.ts';
import { classes, measure } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { drawFailedKey, drawSubjectKey } from '../subject-keys.tsx';
import { type Holder, listContents, nameWithin } from './contents.ts';
import { type Block, type Shelves, shelve } from './layout.ts';

interface Scene extends PictureProps {
  /** Draws all copies of an array from now on. */
  readonly open: (array: string) => void;
}

const padding = 8;
const gap = 8;
const titleHeight = 22;
const seat = 20;
const seatsInRow = 8;
/** A larger group is only counted. */
const maxSeats = 32;
/** How far each sheet of a stack shows behind the one before. */
const sheetOffset = 4;
const maxLabelWidth = 170;
/** Zones stand side by side if each gets at least this width. */
const minZoneWidth = 280;

export function Copies(props: PictureProps): VNode {
  const { film, size, view } = props;
  const [opened, setOpened] = useState<readonly string[]>([]);
  const scene: Scene = { ...props, open: (array) => setOpened([...opened, array]) };
  const contents = listContents(film.topology, (copy) => opened.includes(copy.array) || isTouched(props, copy));
  // The scroll bar takes a part of the frame.
  const width = view.k * (size.width - 20);
  const across = Math.max(1, Math.min(contents.length, Math.floor(width / minZoneWidth)));
  const zones = contents.map((zone) => blockOfZone(scene, zone, (width - (across - 1) * gap) / across));
  const all = shelve(zones, width, gap);
  const least = { width: all.width / view.k + 2, height: all.height / view.k + 2 };
  const draw = (room: { readonly width: number; readonly height: number }): VNode => (
    <g class="copies" transform={translate({ x: (room.width - all.width) / 2, y: (room.height - all.height) / 2 })}>
      {drawShelves(all)}
    </g>
  );
  return (
    <>
      <Figure {...{ size: { ...size, width: size.width - 18 }, view, least, draw }} label={`The parts of ${film.topology.system}`} />
      <div class="stage-legend">
        {drawSubjectKey(film)}
        {drawFailedKey(props)}
      </div>
    </>
  );
}

/** Whether a fault hits one of its nodes, or the words name it or something in it. */
function isTouched({ film: { account }, moment }: PictureProps, { name, nodes }: CopyView): boolean {
  if (nodes.some((node) => moment.faults.conditionOf(node) !== undefined || account.named.has(node))) return true;
  const names = [account.explanation?.subject.name ?? '', ...(account.explanation?.trigger.faults.flatMap((fault) => fault.names) ?? [])];
  return names.some((each) => each === name || each.startsWith(`${name}.`));
}

function drawShelves({ placed }: Shelves): VNode[] {
  return placed.map(({ block, ...place }) => <g transform={translate(place)}>{block.draw()}</g>);
}

function blockOfZone(scene: Scene, contents: Holder & { readonly zone: number }, most: number): Block {
  const { zone } = contents;
  const { zones } = scene.film.topology;
  const name = zones[zone]?.name;
  const inside = shelveContents(scene, contents, undefined, most - 2 * padding);
  if (name === undefined && zones.length === 0) return { ...inside, draw: () => <>{drawShelves(inside)}</> };
  const isDown = scene.moment.faults.bands.some(({ kind, domain }) => kind === 'outage' && domain === name);
  const title =
    name === undefined ? { text: 'in no zone', target: null } : { text: `zone ${name}`, target: { kind: 'zone', zone } as const };
  return frame(scene, { ...title, look: 'zone', condition: isDown && name !== undefined ? 'crash' : undefined }, inside);
}

function shelveContents(scene: Scene, { groups, copies, stacks }: Holder, outer: CopyView | undefined, most: number): Shelves {
  const blocks = [
    ...(groups.length > 0 ? [blockOfGroups(scene, groups)] : []),
    ...copies.map((each) => blockOfCopy(scene, each, outer, most)),
    ...stacks.map((stack) => blockOfStack(scene, stack, outer)),
  ];
  return shelve(blocks, most, gap);
}

function blockOfCopy(scene: Scene, contents: Holder['copies'][number], outer: CopyView | undefined, most: number): Block {
  const { name, nodes, canFail } = contents.copy;
  const conditions = new Set(nodes.map((node) => scene.moment.faults.conditionOf(node)));
  const condition = conditions.size === 1 ? [...conditions][0] : undefined;
  const title = { text: nameWithin(outer, name), label: name, target: canFail ? ({ kind: 'domain', name } as const) : null };
  return frame(scene, { ...title, look: 'copy', condition }, shelveContents(scene, contents, contents.copy, most - 2 * padding));
}

interface Title {
  readonly text: string;
  /** The whole name, if `text` is shorter. */
  readonly label?: string;
  readonly target: Target | null;
  readonly look: 'zone' | 'copy';
  readonly condition: Condition | undefined;
}

function frame({ choose }: Scene, { text, label = text, target, look, condition }: Title, inside: Shelves): Block {
  const shown = shorten(text, maxLabelWidth, fonts.strong);
  const width = Math.max(inside.width, measure(shown, fonts.strong)) + 2 * padding;
  const height = titleHeight + inside.height + padding + 2;
  const button = target && asButton(`${label}: ${condition ? bandWords[condition] : 'up'}`, target, choose);
  const draw = (): VNode => (
    <>
      <rect class={classes('frame', `is-${look}`, condition && `is-hit ${condition}`)} width={width} height={height} rx="7" />
      <g class="title" {...button}>
        <rect width={width} height={titleHeight} fill-opacity="0" />
        <Line text={shown} x={padding} y={titleHeight / 2 + 1} font="strong" anchor="start" ink={condition} />
      </g>
      <g transform={translate({ x: padding, y: titleHeight + 2 })}>{drawShelves(inside)}</g>
    </>
  );
  return { width, height, draw };
}

/** A row for each node group: its name, and then its nodes. */
function blockOfGroups(scene: Scene, groups: Holder['groups']): Block {
  const labels = groups.map(({ name }) => shorten(name, maxLabelWidth));
  const indent = Math.max(...labels.map((label) => measure(label))) + 6;
  const rows = groups.map(({ nodes }, at): Block => {
    const { width, height, draw } = blockOfNodes(scene, nodes);
    const drawRow = (): VNode => (
      <>
        <Line text={labels[at]!} x={0} y={seat / 2} anchor="start" />
        <g transform={translate({ x: indent, y: 0 })}>{draw()}</g>
      </>
    );
    return { width: indent + width, height, draw: drawRow };
  });
  const all = shelve(rows, 0, 1);
  return { ...all, draw: () => <>{drawShelves(all)}</> };
}

function blockOfNodes(scene: Scene, nodes: readonly number[]): Block {
  if (nodes.length > maxSeats) {
    const working = nodes.filter((node) => scene.moment.faults.conditionOf(node) === undefined);
    const ink = working.length < nodes.length && 'crash';
    const draw = (): VNode => <Line text={`${working.length} of ${nodes.length} up`} x={0} y={seat / 2} anchor="start" ink={ink} />;
    return { width: measure(`${nodes.length} of ${nodes.length} up`), height: seat, draw };
  }
  const seats = nodes.map((node, at) => ({
    node,
    radius: 7,
    room: 0,
    x: ((at % seatsInRow) + 0.5) * seat,
    y: (Math.floor(at / seatsInRow) + 0.5) * seat,
  }));
  const size = { width: Math.min(nodes.length, seatsInRow) * seat, height: Math.ceil(nodes.length / seatsInRow) * seat };
  return { ...size, draw: () => <>{seats.map((each) => drawMember(scene, each))}</> };
}

function blockOfStack({ open }: Scene, { array, copies }: Holder['stacks'][number], outer: CopyView | undefined): Block {
  const text = `${copies.length} × ${shorten(nameWithin(outer, array), maxLabelWidth, fonts.strong)}`;
  const sheet = { width: measure(text, fonts.strong) + 3 * padding, height: 2 * titleHeight };
  const label = `${copies.length} copies of ${array}: show each`;
  const onKeyDown = (event: KeyboardEvent): unknown => event.key === 'Enter' && open(array);
  const button = { role: 'button', tabindex: 0, 'aria-label': label, onClick: () => open(array), onKeyDown } as const;
  const draw = (): VNode => (
    <g class="stack" {...button}>
      <title>{label}</title>
      {[2, 1, 0].map((behind) => (
        <rect key={behind} class="frame is-copy" {...sheet} x={behind * sheetOffset} y={behind * sheetOffset} rx="7" />
      ))}
      <Line text={text} x={sheet.width / 2} y={sheet.height / 2} font="strong" />
    </g>
  );
  return { width: sheet.width + 2 * sheetOffset, height: sheet.height + 2 * sheetOffset, draw };
}
