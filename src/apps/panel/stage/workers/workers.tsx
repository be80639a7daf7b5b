// The picture of a full pool: its callers above, its needs below, and a cell for each worker.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted, formatCount, formatRoundedRate, formatTime, formatWholeShare, roundTo } from '../../../../base/units.ts';
import { isOut } from '../../../../output/diagram/story.ts';
import type { PoolCaller, PoolNeed } from '../../../../output/editor-api/scene.ts';
import { FactMarks, ofFacts } from '../fact-mark.tsx';
import { Arrow, Figure, findMiddle, fonts, Line, Slab } from '../figure/figure.tsx';
import { nameNode } from '../figure/members.tsx';
import { type Box, type Size, straight } from '../geometry.ts';
import { measure } from '../page.ts';
import { asButton, asOverlay, type PictureProps } from '../picture.ts';
import { countHeld, findPool, findSlowNeed, findTime, type Pool, sum } from './pool.ts';

interface PoolProps extends PictureProps {
  readonly pool: Pool;
  readonly bin: number;
  /** By caller and node. */
  readonly held: readonly (readonly number[])[];
  readonly body: Box;
}

interface Card {
  readonly name: string;
  readonly state: string;
  readonly note: string;
  readonly ink: string | false;
}

const cardHeight = 54;
const maxCards = 3;
/** More are one bar. */
const maxCells = 128;
const maxNodes = 8;

export function Workers(props: PictureProps): VNode {
  const { film, timeMs, moment, size, view, choose } = props;
  const pool = useMemo(() => findPool(film) as Pool, [film]);
  const bin = Math.min(pool.taken.length - 1, Math.floor((pool.taken.length * timeMs) / film.run.durationMs));
  const draw = ({ width, height }: Size): VNode[] => {
    const gap = Math.min(80, 0.25 * (height - 2 * cardHeight));
    const body = { x: 0, y: cardHeight + gap, width, height: height - 2 * cardHeight - 1.75 * gap };
    const own = { ...props, pool, bin, body, held: countHeld(pool, bin) };
    const place = (at: number, { length }: readonly unknown[], y: number): Box => {
      const step = (width + 16) / Math.max(2, length);
      return { x: (width + 16) / 2 + (at - length / 2) * step, y, width: step - 16, height: cardHeight };
    };
    return [
      ...chooseCallers(own).map((caller, at, all) => drawCaller(own, caller, place(at, all, 0))),
      drawPool(own),
      ...pool.needs.slice(0, maxCards).map((need, at, all) => drawNeed(own, need, place(at, all, height - cardHeight))),
    ];
  };
  return useMemo(
    () => <Figure {...{ size, view, draw }} least={{ width: 520, height: 290 }} label={`The workers of ${pool.name}`} />,
    [moment, bin, size, view, choose],
  );
}

/** Those that hold most, and the one that the headline is about. */
function chooseCallers({ pool: { callers }, film }: PoolProps): PoolCaller[] {
  const subject = callers.slice(maxCards).filter(({ name }) => name === film.account.explanation?.subject.name);
  return [...callers.slice(0, maxCards - subject.length), ...subject];
}

function chooseInk(pool: Pool, caller: PoolCaller): string {
  return findSlowNeed(pool, caller) ? 'warn' : 'hue-0';
}

function drawCaller(props: PoolProps, caller: PoolCaller, box: Box): VNode {
  const { film, pool, bin, body } = props;
  const { name } = caller;
  const held = sum(props.held[pool.callers.indexOf(caller)] ?? []);
  const slow = findSlowNeed(pool, caller);
  const calls = film.run.scene.requests.find((each) => each.name === name);
  const failed = calls?.failed[bin] ?? 0;
  const share = failed / (failed + (calls?.answered[bin] ?? 0));
  const failing = share === 1 ? '✗ all calls fail' : `✗ ${formatWholeShare(share)} fail`;
  const isQueued = (caller.queued[bin] as number) >= 1;
  const working = isQueued ? 'waits' : '✓ answers';
  const rate = formatRoundedRate(caller.rate, 2);
  const note = slow || pool.slow === undefined ? rate : `${rate}, doesn't need ${pool.slow}`;
  const time = slow && findTime(slow, bin);
  const demand = time ? `needs ${rate} × ${formatTime(time, 2)} ≈ ${roundCount((caller.rate * time) / 1e9)}` : 'the rest queue up';
  const texts = [held > 0 ? `${slow ? 'holds' : 'gets'} ${counted(held, 'worker')}` : 'under 1 worker', isQueued ? demand : ''];
  const numbers = name === film.account.explanation?.subject.name ? film.account.numbersOf('shared-workers') : [];
  return (
    <g {...ofFacts(film.account.numbersOf('shared-workers', slow ? 'held-workers' : 'pile-up'))}>
      <FactMarks numbers={numbers} x={findFlowX(box) - 20} y={(cardHeight + body.y) / 2} />
      {drawCard(props, { name, note, state: failed > 0 ? failing : working, ink: failed > 0 && 'bad' }, box)}
      {drawFlow({ ...box, y: cardHeight, height: body.y - cardHeight }, held / pool.total, chooseInk(pool, caller), texts)}
    </g>
  );
}

function drawNeed(props: PoolProps, need: PoolNeed, box: Box): VNode {
  const { film, timeMs, pool, bin, body } = props;
  const { name } = need;
  const open = Math.round(need.open[bin] as number);
  const time = findTime(need, bin);
  const usual = need.times.find((each) => each !== null) ?? 0;
  const isSlow = name === pool.slow;
  const hasSlowed = time !== null && time > 2 * usual && isSlow;
  const id = film.playback?.diagram.boxes.find((each) => each.name === name)?.id;
  const status = id === undefined ? undefined : film.playback?.situationAt(timeMs).statusOf(id);
  const state = time === null ? '' : `${hasSlowed ? `${formatTime(usual, 2)} → ` : ''}${formatTime(time, 2)}`;
  const ink = status && isOut(status) ? 'bad' : hasSlowed && 'warn';
  const numbers = isSlow ? film.account.numbersOf('held-workers') : [];
  const y = body.y + body.height;
  const texts = open > 0 ? [counted(open, 'worker waits', 'workers wait')] : [];
  return (
    <g {...ofFacts(numbers)}>
      {drawFlow({ ...box, y, height: box.y - y }, open / pool.total, isSlow ? 'warn' : 'plain', texts)}
      <FactMarks numbers={numbers} x={findFlowX(box) - 20} y={(y + box.y) / 2} />
      {drawCard(props, { name, state, ink, note: status?.text.replaceAll('`', '') ?? '' }, box)}
    </g>
  );
}

function findFlowX({ x, width }: Box): number {
  return x + Math.max(30, Math.min(width / 2, width - 190));
}

function drawFlow(box: Box, share: number, ink: string, texts: readonly string[]): VNode {
  const x = findFlowX(box);
  const top = findMiddle(box).y - 8.5 * (texts.length - 1);
  return (
    <>
      <Arrow curve={straight({ x, y: box.y }, { x, y: box.y + box.height })} gaps={[1, 2]} width={1.5 + 5 * share} ink={ink} />
      {texts.map((text, at) => (
        <Line
          text={text}
          x={x + 14}
          y={top + 17 * at}
          room={box.x + box.width - x - 14}
          anchor="start"
          font={at === 0 ? 'strong' : 'plain'}
        />
      ))}
    </>
  );
}

/** If the name and the state don't fit one line, the state takes the place of the note. */
function drawCard({ film, choose }: PoolProps, { name, state, note, ink }: Card, place: Box): VNode {
  const box = film.playback?.diagram.boxes.find((each) => each.name === name);
  const x = place.x + 12;
  const room = place.width - 24;
  const fits = measure(name, fonts.heading) + measure(state, fonts.strong) + 8 <= room;
  return (
    <g class="pool-card">
      <g {...(box && asButton(`${name}: ${state}, ${note}`, { kind: 'box', box }, choose))}>
        <Slab {...place} ink={ink} />
      </g>
      <g {...(box && asOverlay)}>
        <Line text={name} x={x} y={place.y + 18} room={room} font={fits ? 'heading' : 'strong'} anchor="start" />
        <Line text={state} x={x + room} y={place.y + (fits ? 18 : 38)} room={room} font="strong" anchor="end" ink={ink} />
        {fits && <Line text={note} x={x} y={place.y + 38} room={room} anchor="start" />}
      </g>
    </g>
  );
}

function drawPool(props: PoolProps): VNode {
  const { film, pool, bin, body } = props;
  const { name, nodes, workers, callers } = pool;
  const queued = Math.round(sum(callers.map((caller) => caller.queued[bin] as number)));
  const queue = queued > 1 ? `about ${roundCount(queued)} requests wait` : '';
  const queueX = body.width - 14 - measure(queue, fonts.strong);
  const nameWidth = Math.min(measure(name, fonts.heading), body.width / 3);
  const y = body.y + 20;
  const hidden = callers.length > maxCards ? `, ${callers.length} callers` : '';
  const size = `${nodes.length > 1 ? `${nodes.length} × ` : ''}${counted(workers, 'worker')}${hidden}`;
  const cells = { x: 14, y: body.y + 38, width: body.width - 28, height: body.height - 64 };
  return (
    <g class="pool" {...ofFacts(film.account.numbersOf('pile-up', 'shared-workers', 'held-workers'))}>
      <Slab {...body} />
      <Line text={name} x={14} y={y} room={nameWidth} font="heading" anchor="start" />
      <Line text={size} x={nameWidth + 22} y={y + 1} room={queueX - nameWidth - 50} anchor="start" />
      {queue && <FactMarks numbers={film.account.numbersOf('pile-up')} x={queueX - 15} y={y} />}
      <Line text={queue} x={queueX} y={y} font="strong" anchor="start" ink="bad" />
      {pool.total <= maxCells && nodes.length <= maxNodes ? nodes.map((_, at) => drawCells(props, at, cells)) : drawBar(props, cells)}
    </g>
  );
}

function drawCells({ film, moment, pool, held, choose }: PoolProps, at: number, all: Box): VNode {
  const { nodes, workers, callers } = pool;
  const node = nodes[at] as number;
  const name = nameNode(film, node);
  const step = (all.width + 14) / nodes.length;
  const box = { ...all, x: all.x + at * step, width: step - 14 };
  const rows = Math.min(workers, 2 ** Math.max(0, Math.round(Math.log2((1.6 * workers * box.height) / box.width) / 2)));
  const columns = Math.ceil(workers / rows);
  const width = (box.width + 3) / columns;
  const height = (box.height + 3) / rows;
  const inks = callers.flatMap((caller, index) => new Array<string>(held[index]?.[at] ?? 0).fill(chooseInk(pool, caller)));
  const condition = moment.faults.conditionOf(node);
  const empty = condition === 'crash' ? 'is-gone' : 'is-free';
  return (
    <g key={node} {...asButton(`${name}: ${inks.length} of ${counted(workers, 'worker')} taken`, { kind: 'node', node }, choose)}>
      {Array.from({ length: workers }, (_, cell) => (
        <rect
          class={`worker ${inks[cell] ?? empty}`}
          x={box.x + (cell % columns) * width}
          y={box.y + Math.floor(cell / columns) * height}
          width={width - 3}
          height={height - 3}
          rx="3"
        />
      ))}
      <Line text={name} x={findMiddle(box).x} y={box.y + box.height + 13} room={step - 4} ink={condition} />
    </g>
  );
}

function drawBar({ pool, held }: PoolProps, box: Box): VNode {
  const counts = held.map(sum);
  const scale = box.width / pool.total;
  return (
    <>
      <rect class="worker is-free" {...box} />
      {pool.callers.map((caller, at) => (
        <rect
          class={`worker ${chooseInk(pool, caller)}`}
          {...box}
          x={box.x + scale * sum(counts.slice(0, at))}
          width={scale * (counts[at] as number)}
        />
      ))}
      <Line
        text={`${formatCount(sum(counts))} of ${formatCount(pool.total)} are taken`}
        x={findMiddle(box).x}
        y={box.y + box.height + 13}
      />
    </>
  );
}

function roundCount(count: number): string {
  return formatCount(Math.round(roundTo(count, 2)));
}
