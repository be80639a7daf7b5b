// The picture of a fork: the last shared decisions, a branch for each camp, and the nodes behind each.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { momentText } from '../../shared/moment-text.ts';
import { FactMarks, ofFacts } from '../fact-mark.tsx';
import { bandsAt } from '../faults.ts';
import { Arrow, bend, Figure, findMiddle, fonts, Line, Slab } from '../figure/figure.tsx';
import { drawMember, measureNames, nameNode, seatInGrid } from '../figure/members.tsx';
import type { Film } from '../film.ts';
import { type Box, type Point, type Size, translate } from '../geometry.ts';
import { classes, measure } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import { type Branch, type Decision, findLoss, listBranches } from './branches.ts';

interface ForkProps extends PictureProps {
  readonly branches: readonly Branch[];
  /** Those behind both branches, or else those that are to blame. */
  readonly middle: readonly number[];
  readonly middleBox: Box;
  readonly height: number;
  /** The width of a decision. */
  readonly block: number;
  readonly rootX: number;
  readonly firstX: number;
}

const blockGap = 12;
const titleHeight = 28;

export function Decisions(props: PictureProps): VNode {
  const { film, moment, size, view, selected, choose } = props;
  const branches = useMemo(() => listBranches(film), [film]);
  const draw = ({ width, height }: Size): VNode[] => {
    const { shared, own } = branches[0] as Branch;
    const middle = listMiddle(film, branches);
    const block = Math.max(48, measure(own[0].name, fonts.heading) + 16);
    const rootX = 14 + shared.length * (block + blockGap);
    const between = middle.length > 0 ? 0.32 * height : 12;
    const middleBox = { x: 0.6 * width, y: (height - between) / 2, width: 0.4 * width, height: between };
    const all = {
      ...props,
      branches,
      middle,
      middleBox,
      height,
      block,
      rootX,
      firstX: rootX + 0.08 * width + block / 2 + (shared.length ? 0 : 50),
    };
    return [drawTrunk(all), ...branches.map((branch, at) => drawBranch(all, branch, at)), drawMiddle(all)];
  };
  return useMemo(
    () => <Figure {...{ size, view, draw }} least={{ width: 470, height: 280 }} label={`The fork of ${film.topology.system}`} />,
    [moment, size, view, selected, choose],
  );
}

function listMiddle({ run, violationMs, account }: Film, [one, other]: readonly Branch[]): number[] {
  if (!one || !other) return [];
  const liars = bandsAt(run, violationMs ?? 0).flatMap(({ kind, nodes }) => (kind === 'byzantine' ? nodes : []));
  const losers = account.facts.flatMap(({ fact, nodes }) => (fact.kind === 'undone' ? nodes : []));
  const placed = [...one.nodes, ...other.nodes, ...losers];
  const blamed = [...new Set([...account.named, ...liars])].filter((node) => !placed.includes(node));
  const nodes = one.voters.length > 0 ? one.voters.filter((node) => other.voters.includes(node)) : blamed;
  return nodes.sort((a, b) => Number(account.named.has(b)) - Number(account.named.has(a)) || a - b);
}

function drawTrunk(props: ForkProps): VNode {
  const { branches, height, block, rootX } = props;
  const { shared } = branches[0] as Branch;
  const y = height / 2;
  return (
    <g>
      <path class="thread chain plain" d={`M${shared[0]?.position === 0 ? 20 : 2} ${y}H${rootX}`} />
      {shared.map((decision, at) => drawDecision(props, decision, { x: 14 + block / 2 + at * (block + blockGap), y }, 'plain'))}
      {shared.length > 0 && <Line text="both agree" x={rootX / 2 + 1} y={y + 34} />}
    </g>
  );
}

function drawDecision({ block, timeMs }: ForkProps, decision: Decision, point: Point, look: string): VNode {
  return (
    <g class={classes('decision', look, decision.timeMs > timeMs + 1e-6 && 'is-ahead')} transform={translate(point)}>
      <title>{decision.text}</title>
      <rect x={-block / 2} y="-18" width={block} height="36" rx="7" />
      <Line text={decision.name} x={0} y={0} font="heading" />
    </g>
  );
}

/** The room for the nodes of the upper or lower branch. */
function findSeating({ middleBox: { x, y, width, height } }: ForkProps, at: number): Box {
  return { x: x + 10, y: at === 0 ? titleHeight : y + height + 4, width: width - 20, height: y - titleHeight - 4 };
}

function drawBranch(props: ForkProps, { hue, own, field, nodes }: Branch, at: number): VNode {
  const { film, middle, middleBox, height, block, rootX, firstX } = props;
  const seating = findSeating(props, at);
  const { y } = findMiddle(seating);
  const outward = at === 0 ? -1 : 1;
  const drawn = own.slice(0, Math.max(1, Math.floor((middleBox.x - firstX + block / 2) / (block + blockGap))));
  const lastX = firstX + (drawn.length - 1) * (block + blockGap);
  const members = nodes.filter((node) => !middle.includes(node));
  const slab = { x: middleBox.x, y: at * (height - middleBox.y), width: middleBox.width, height: middleBox.y };
  const numbers = film.account.numbersOf('difference');
  const hash = own[0].text.length < 8 && own[0].text !== field ? `${own[0].text} ` : '';
  const others = nodes.length > 1 ? ` +${nodes.length - 1}` : '';
  const room = 2 * Math.min(firstX, middleBox.x - firstX) - 8;
  const loss = findLoss(film, nodes);
  const title = loss ? `loses at ${momentText(loss.timeMs)}` : `decided ${own[0].name}`;
  return (
    <g class="branch" {...ofFacts(numbers)}>
      <Slab {...slab} ink={hue} />
      <g {...ofFacts(loss ? [loss.number] : [])}>
        <Line text={title} x={findMiddle(slab).x + (loss ? 10 : 0)} y={at * height - 16 * outward} font="strong" ink={hue} />
        <FactMarks
          numbers={loss ? [loss.number] : []}
          x={findMiddle(slab).x - measure(title, fonts.strong) / 2 - 3}
          y={at * height - 16 * outward}
        />
      </g>
      <path class={`thread chain ${hue}`} d={`${bend({ x: rootX, y: height / 2 }, { x: firstX - block / 2, y })}H${lastX}`} />
      <path class={`thread is-dotted ${hue}`} d={`M${lastX} ${y}H${slab.x}`} />
      {drawn.map((decision, index) =>
        drawDecision(
          props,
          decision,
          { x: firstX + index * (block + blockGap), y },
          classes(hue, index === 0 && 'is-first', loss && 'is-undone'),
        ),
      )}
      <Line text={field} x={firstX} y={y + 32 * outward} room={room} font="strong" />
      <Line text={`${hash}on ${nameNode(film, nodes[0] as number)}${others}`} x={firstX} y={y + 49 * outward} room={room} />
      <FactMarks numbers={numbers} x={firstX - block / 2 - 14} y={y + 12 * outward} />
      {seatInGrid(members, seating, measureNames(film, members)).map((seat) => drawMember(props, seat))}
    </g>
  );
}

function drawMiddle(props: ForkProps): VNode {
  const { film, branches, middle, middleBox } = props;
  const { x, y, width, height } = middleBox;
  const hasVoted = middle.length > 0 && Boolean(branches[0]?.voters.length);
  const seating = { x: x + 10, y: y + 4, width: width - 20, height: height - (hasVoted ? 26 : 8) };
  const numbers = film.account.facts.filter(({ fact }) => fact.kind !== 'difference' && fact.kind !== 'undone').map(({ number }) => number);
  return (
    <g class="between" {...ofFacts(numbers)}>
      {drawBlame(props, numbers)}
      {seatInGrid(middle, seating, measureNames(film, middle)).map((seat) => drawMember(props, seat))}
      {hasVoted && <Line text={middle.length > 1 ? 'back both' : 'backs both'} x={x + width / 2} y={y + height - 13} ink="byzantine" />}
    </g>
  );
}

/** The message that the words blame, on its way to the branches. */
function drawBlame(props: ForkProps, numbers: readonly number[]): VNode {
  const { film, branches, middle, middleBox, height, firstX } = props;
  const y = height / 2;
  const [sent] = film.account.facts.flatMap(({ fact }) => ('sender' in fact && 'names' in fact ? fact : []));
  if (!sent) return <FactMarks numbers={numbers} x={middleBox.x - 20 * numbers.length} y={y} />;
  const has = (nodes: readonly number[], name: string): boolean => nodes.some((node) => film.topology.nodes[node]?.name === name);
  const drawArrow = ({ nodes }: Branch, at: number): VNode | null => {
    if (sent.kind === 'one-sided' && !has(nodes, sent.names[0])) return null;
    const outward = at === 0 ? -1 : 1;
    const to = { x: firstX + 8, y: findMiddle(findSeating(props, at)).y - 21 * outward };
    const from = { x: middleBox.x + 14, y: y + 18 * outward };
    return <Arrow curve={{ from, to, control: { x: to.x + 10, y: from.y } }} ink="byzantine" />;
  };
  const x = firstX - 22 + 20 * numbers.length;
  return (
    <>
      {has(middle, sent.sender) && branches.map(drawArrow)}
      <FactMarks numbers={numbers} x={firstX - 16} y={y} />
      <Line text={sent.message} x={x} y={y - 8} room={middleBox.x - x - 4} anchor="start" font="strong" ink="byzantine" />
      <Line text={`from ${sent.sender}`} x={x} y={y + 8} room={middleBox.x - x - 4} anchor="start" ink="byzantine" />
    </>
  );
}
