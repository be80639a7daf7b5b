// Below the columns: what each side has decided, and the callers.

import type { VNode } from 'preact';
import { shortenHashes } from '../../../../base/value-tree.ts';
import { momentText } from '../../shared/moment-text.ts';
import { findLoss } from '../decisions/branches.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import { Arrow, fonts, Line, shorten } from '../figure/figure.tsx';
import { listShared } from '../figure/members.tsx';
import { straight, translate } from '../geometry.ts';
import { icons, lookOfCamp } from '../icons.tsx';
import { describeNode } from '../network/nodes.tsx';
import { classes, measure } from '../page.ts';
import { asButton, asOverlay } from '../picture.ts';
import { summarize } from '../state/value-words.ts';
import type { Caller } from './callers.ts';
import type { Column } from './layout.ts';
import { findSpan, type Scene } from './scene.ts';
import type { Side } from './sides.ts';

export const chainHeight = 76;
export const callerHeight = 66;
const pillHeight = 32;
const pillGap = 8;

/** The last shared decision, and those that the other side lacks. */
export function drawChains(scene: Scene): VNode[] {
  const { sides, columns, marks, moment } = scene;
  return sides.map((side, at) => {
    const { x, width } = findSpan(columns.filter((column) => column.side === at));
    const member = findFurthest(scene, side);
    const loss = member !== undefined && moment.camps.has(member) ? findLoss(scene.film, [member]) : undefined;
    const numbers = [...(at === 0 ? (marks.get('chains') ?? []) : []), ...(loss ? [loss.number] : [])];
    const indent = 2 + numbers.length * (markSize + 4);
    const labels = member === undefined ? [] : [...nameDecision(scene, member), ...listShared({ moment }, [member])];
    if (loss) labels.unshift(`loses at ${momentText(loss.timeMs)}`);
    const texts = labels.map((_, dropped) => labels.slice(0, labels.length - dropped).join(', '));
    const text = texts.find((each) => measure(each) <= width - indent) ?? labels[0] ?? '';
    return (
      <g class={classes('chain', loss && 'loses')} transform={`translate(${x})`} {...ofFacts([...(marks.get('chains') ?? []), ...numbers])}>
        {member !== undefined && drawDecisions(scene, member, width, loss !== undefined)}
        <FactMarks numbers={numbers} x={11} y={60} />
        <Line text={text} x={indent} y={60} room={width - indent} anchor="start" ink={loss && 'bad'} />
      </g>
    );
  });
}

/** What the words call the first decision that differs. */
function nameDecision({ moment: { fork, camps } }: Scene, member: number): string[] {
  const camp = camps.get(member) ?? -1;
  const value = fork?.camps[camp]?.value;
  return fork && value !== undefined ? [`${lookOfCamp(camp).letter}${fork.position + 1} is ${shortenHashes(summarize(value, 24))}`] : [];
}

function findFurthest({ film, moment, roster }: Scene, { nodes, parts }: Side): number | undefined {
  const count = (node: number): number => moment.shown.countDecisions(film.fork?.line ?? -1, node);
  const members = [...nodes].filter((node) => roster.counted.has(node) && parts === 1);
  return members.sort((a, b) => count(b) - count(a))[0];
}

function drawDecisions({ film, moment }: Scene, member: number, room: number, loses: boolean): VNode[] {
  const count = moment.shown.countDecisions(film.fork?.line ?? -1, member);
  const camp = moment.camps.get(member);
  const forked = moment.fork && camp !== undefined ? moment.fork.position : count;
  const width = Math.max(38, measure(`A${count}`, fonts.strong) + 12);
  const first = Math.max(0, forked - 1);
  const positions = Array.from({ length: Math.min(count - first, Math.floor((room + 7) / (width + 9))) }, (_, at) => first + at);
  const { hue, letter } = lookOfCamp(camp ?? 0);
  return positions.map((position, at) => (
    <g
      class={classes('decision', position < forked ? 'plain' : hue, loses && position >= forked && 'is-undone')}
      transform={translate({ x: 2 + at * (width + 9), y: 14 })}
    >
      {at > 0 && <path class="thread" d="M-9 14H0" />}
      <rect width={width} height="28" rx="5" />
      <Line text={`${position < forked ? '' : letter}${position + 1}`} x={width / 2} y={14} font="strong" />
    </g>
  ));
}

interface Pill {
  readonly caller: Caller;
  /** Those that it points at. It is empty if it is cut off from all. */
  readonly columns: readonly Column[];
  readonly name: string;
  readonly fate: string;
  readonly width: number;
  /** Of its middle. */
  x: number;
}

export function drawCallers(scene: Scene, width: number): VNode[] {
  const room = (width - 2 - pillGap * (scene.callers.length - 1)) / scene.callers.length;
  const pills = scene.callers.map((caller) => fitPill(scene, caller, room, width)).sort((a, b) => a.x - b.x);
  let edge = 1;
  for (const pill of pills) {
    pill.x = Math.max(pill.x, edge + pill.width / 2);
    edge = pill.x + pill.width / 2 + pillGap;
  }
  edge = width - 1;
  for (const pill of pills.toReversed()) {
    pill.x = Math.min(pill.x, edge - pill.width / 2);
    edge = pill.x - pill.width / 2 - pillGap;
  }
  return pills.map((pill) => drawPill(scene, pill));
}

function fitPill(scene: Scene, told: Caller, room: number, whole: number): Pill {
  const isGone = told.nodes.length > 0 && told.nodes.every((node) => scene.moment.faults.conditionOf(node) === 'crash');
  const caller: Caller = isGone ? { ...told, fates: ['is down'], look: 'bad' } : told;
  const columns = listCalled(scene, caller);
  const marks = (scene.marks.get(`caller ${caller.name}`)?.length ?? 0) * markSize;
  const inner = room - marks - 28;
  const leastName = Math.min(90, measure(caller.name, fonts.strong));
  const findFate = (taken: number): string | undefined => caller.fates.find((text) => taken + measure(text) <= inner);
  const fate = findFate(measure(caller.name, fonts.strong)) ?? findFate(leastName) ?? '';
  const name = shorten(caller.name, inner - measure(fate), fonts.strong);
  const span = columns.length > 0 ? findSpan(columns) : { x: 0, width: whole };
  return { caller, columns, name, fate, width: marks + 28 + measure(name, fonts.strong) + measure(fate), x: span.x + span.width / 2 };
}

/** Those of its targets, or else of its zone, or else of its side. */
function listCalled({ film, columns, sides, roster, moment }: Scene, { nodes, zone, targets }: Caller): Column[] {
  const { faults } = moment;
  // The witness of a partition may only divide the members.
  const isPlaced = (node: number): boolean =>
    !film.isPredicted || faults.bands.every(({ reach }) => reach?.kind !== 'sides' || reach.sides.some((side) => side.includes(node)));
  const isSplit = faults.parts.length > 1 && nodes.some((node) => faults.conditionOf(node) !== 'crash' && isPlaced(node));
  const near = columns.filter(({ side }) => !isSplit || nodes.some((node) => sides[side]?.nodes.has(node)));
  const called = near.filter(({ members }) => members.some(({ node }) => targets.includes(node)));
  if (targets.length > 0) return called;
  const isInZone = ({ group, members }: Column): boolean => {
    const target = roster.groups.get(members[0]?.node ?? -1)?.target;
    return group !== null && target?.kind === 'zone' && target.zone === zone;
  };
  return near.some(isInZone) ? near.filter(isInZone) : near;
}

function drawPill({ moment, marks, choose, columns: all }: Scene, { caller, columns, name, fate, width, x }: Pill): VNode {
  const [node = -1] = caller.nodes;
  const condition = caller.nodes.length === 1 ? moment.faults.conditionOf(node) : undefined;
  const state = { condition, leads: false, camp: -1, isStranded: columns.length === 0, labels: [] };
  const label = [describeNode(caller.name, state), caller.fates[0]].filter(Boolean).join(', ');
  const numbers = marks.get(`caller ${caller.name}`) ?? [];
  const span = findSpan(columns.length > 0 ? columns : all);
  const top = callerHeight - pillHeight - 2;
  const y = top + pillHeight / 2;
  const left = x - width / 2;
  const textX = left + 11 + numbers.length * markSize;
  const tip = { x: Math.max(span.x + 8, Math.min(x, span.x + span.width - 8)), y: columns.length > 1 ? 11 : 4 };
  return (
    <g key={caller.name} class={classes('stage-node caller', caller.look, condition)} {...ofFacts(numbers)}>
      {columns.length > 1 && <path class="thread plain" d={`M${span.x + 2} 3v6H${span.x + span.width - 2}v-6`} />}
      <Arrow curve={straight({ x, y: top }, tip)} ink={caller.look} width={2} />
      {columns.length === 0 && drawCut(x, top / 2 + 4, 8)}
      <g {...(caller.nodes.length === 1 && asButton(label, { kind: 'node', node }, choose))}>
        <rect class="body" x={left} y={top} width={width} height={pillHeight} rx={pillHeight / 2} />
        <title>{label}</title>
      </g>
      <g {...asOverlay}>
        <FactMarks numbers={numbers} x={left + 16} y={y} />
        <Line text={name} x={textX + (fate ? 0 : 3)} y={y} font="strong" anchor="start" />
        <Line text={fate} x={left + width - 11} y={y} anchor="end" ink={caller.look} />
      </g>
    </g>
  );
}

export function drawCut(x: number, y: number, radius: number): VNode {
  return (
    <g class="cut-sign" transform={translate({ x, y })}>
      <circle r={radius} />
      <path d={icons.cross} transform={`scale(${radius / 11})`} />
    </g>
  );
}
