// Above the columns: what each side has and needs, or two quorums.

import type { VNode } from 'preact';
import { formatApart, formatCount, formatShare } from '../../../../base/units.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import { silent } from '../faults.ts';
import { fonts, Line } from '../figure/figure.tsx';
import { classes, measure } from '../page.ts';
import { asButton } from '../picture.ts';
import type { Column } from './layout.ts';
import type { Roster } from './roster.ts';
import { findSpan, formatWeight, isTally, type Scene } from './scene.ts';
import { ranks, type Side } from './sides.ts';
import { sumWeights } from './treemap.ts';

const barY = 36;
const barHeight = 14;
const titleSizes: readonly number[] = [18, 15, 13];

export function drawBars(scene: Scene): VNode[] {
  return scene.sides.map((side, at) => drawBar(scene, side, at));
}

function drawBar(scene: Scene, side: Side, at: number): VNode {
  const { roster, needed, choose } = scene;
  const all = scene.columns.filter((column) => column.side === at);
  const columns = all.filter(({ rank }) => rank !== ranks.uncounted);
  const { x, width } = findSpan(all);
  const numbers = scene.marks.get(`side ${at}`) ?? [];
  const isAside = scene.film.account.facts.length > 0 && !isTally(scene);
  const indent = numbers.length * markSize + (numbers.length > 0 ? 7 : 2);
  const { has, needs, size } = fitTitle(listTitles(scene, side), width - indent, isAside ? titleSizes.slice(-1) : titleSizes);
  const isMet = needed !== undefined && side.weight >= needed;
  const look = needed === undefined ? scene.sides.length > 1 && `camp-${findCamp(scene, side, at)}` : isMet && !isHarmed(scene) && 'good';
  const button = roster.box && at === 0 ? asButton(`${roster.box.name}: ${has}${needs}`, { kind: 'box', box: roster.box }, choose) : {};
  return (
    <g key={at} class="quorum-bar" {...ofFacts(numbers)}>
      <FactMarks numbers={numbers} x={x + 10} y={14} />
      <text class="heading" x={x + indent} y="14" font-size={size} {...button}>
        {has}
        <tspan class={isMet ? look || '' : 'bad'}>{needs}</tspan>
      </text>
      {columns.map((column) => (
        <rect
          class={classes('cell', column.rank === ranks.counts ? look : lookOfAbsent(scene, column))}
          {...toCell(column.x, column.width)}
        />
      ))}
      {at === 0 && needed !== undefined && drawMark(scene, columns, side, x + indent + measure(has + needs, `600 ${size}px`))}
    </g>
  );
}

function lookOfAbsent({ moment, needed }: Scene, { members }: Column): string {
  return needed === undefined && members.every(({ node }) => moment.faults.conditionOf(node) === 'byzantine') ? 'byzantine' : 'is-absent';
}

function toCell(x: number, width: number): Record<string, number> {
  return { x: x + 1.5, y: barY, width: Math.max(2, width - 3), height: barHeight, rx: 3 };
}

/** Enough votes aren't green while something else is wrong. */
function isHarmed({ film, timeMs, roster, sides }: Scene): boolean {
  const tone = roster.box && film.playback?.situationAt(timeMs).statusOf(roster.box.id).tone;
  return tone === 'unsafe' || tone === 'risk' || (tone === 'stops' && sides.length === 1);
}

function findCamp({ moment }: Scene, { nodes }: Side, at: number): number {
  return ([...moment.camps].find(([node]) => nodes.has(node))?.[1] ?? at) % 3;
}

interface Title {
  readonly has: string;
  readonly needs: string;
}

/** The fullest first. */
function listTitles(scene: Scene, side: Side): Title[] {
  const { roster, sides, needed } = scene;
  const { noun, total } = roster;
  if (side.parts > 1) return [{ has: `${formatCount(side.parts)} more parts`, needs: '' }];
  const { weight, predicate } = describeSide(scene, side);
  const [part, least] = formatTally(roster, weight, needed ?? -1);
  const amount = noun ? part : `${part} of ${formatCount(total)}`;
  const whole = [amount, noun ? `of the ${noun}` : !predicate && needed === undefined && 'nodes', predicate].filter(Boolean).join(' ');
  const owner = sides.length === 1 && roster.nodes.length > roster.counted.size ? nameCounted(scene) : undefined;
  const plain = [...(owner ? [`${owner}: ${whole}`] : []), whole, amount];
  const withNeeds = needed === undefined ? [] : plain.map((has) => ({ has: `${has}, `, needs: `needs ${least}` }));
  return [...withNeeds, ...[...plain, part].map((has) => ({ has, needs: '' }))];
}

/** Their role, or else their deployment or service. */
function nameCounted({ film, roster }: Scene): string | undefined {
  const [role, other] = new Set(Array.from(roster.counted.keys(), (node) => film.topology.nodes[node]?.role));
  return other === undefined && role !== undefined ? role : roster.box?.name;
}

function formatTally({ noun, total }: Roster, weight: number, needed: number): [has: string, needs: string] {
  if (!noun) return [formatCount(weight), formatCount(needed)];
  const [has, needs] = formatApart(weight / total, needed / total, formatShare);
  return [has, has === needs && weight < needed ? 'more' : needs];
}

/** Without a threshold, the Byzantine members say more than the others. */
function describeSide({ moment, roster, sides, needed }: Scene, side: Side): { readonly weight: number; readonly predicate: string } {
  if (sides.length > 1) return { weight: side.weight, predicate: '' };
  const conditions = Array.from(roster.counted, ([node, weight]) => ({ condition: moment.faults.conditionOf(node), weight }));
  const lying = sumWeights(conditions.filter(({ condition }) => condition === 'byzantine'));
  const agree = (weight: number, one: string, several: string): string => (roster.noun || weight === 1 ? one : several);
  if (needed === undefined && lying > 0) return { weight: lying, predicate: `${agree(lying, 'is', 'are')} Byzantine` };
  const { weight } = side;
  if (lying > 0) return { weight, predicate: agree(weight, 'is correct', 'are correct') };
  const areSomeSilent = roster.absent.size > 0 || conditions.some(({ condition }) => silent.includes(condition));
  return { weight, predicate: areSomeSilent ? agree(weight, 'works', 'work') : agree(weight, 'is up', 'are up') };
}

function fitTitle(titles: readonly Title[], room: number, sizes: readonly number[]): Title & { readonly size: number } {
  const versions = titles.flatMap((title) => sizes.map((size) => ({ ...title, size })));
  return versions.find(({ has, needs, size }) => measure(has + needs, `600 ${size}px`) <= room) ?? { has: '', needs: '', size: 13 };
}

/** It also shows what is missing. A side that is lighter than a quorum has no place for it. */
function drawMark(scene: Scene, own: readonly Column[], { weight }: Side, titleEnd: number): VNode | null {
  const { needed = 0, sides, columns } = scene;
  const x = locateWeight(own, needed);
  if (x === null) return null;
  const lack = weight < needed ? locateWeight(own, weight + 1e-9 * needed) : null;
  const right = findSpan(columns).width;
  const labelX = Math.min(x, right - measure('quorum') / 2);
  return (
    <>
      {lack !== null && <rect class="lack" {...toCell(lack, x - lack)} />}
      <path class="least" d={`M${x} ${barY - 7}v${barHeight + 14}`} />
      {sides.length === 1 && labelX - 26 > titleEnd && <Line text="quorum" x={labelX} y={barY - 17} />}
    </>
  );
}

function locateWeight(columns: readonly Column[], weight: number): number | null {
  let before = 0;
  for (const { x, width, weight: own } of columns) {
    if (weight <= before + own + 1e-12 * weight) return x + (width * (weight - before)) / own;
    before += own;
  }
  return null;
}

export function drawQuorums({ roster, columns, marks }: Scene): VNode[] {
  const numbers = marks.get('side 0') ?? [];
  return roster.quorums.map((quorum, at) => {
    const { x, width } = findSpan(columns.filter(({ members }) => quorum.has(members[0]?.node ?? -1)));
    const weight = [...quorum].reduce((sum, node) => sum + (roster.counted.get(node) ?? 0), 0);
    const amount = `${formatWeight(roster, weight)} of ${roster.noun ? `the ${roster.noun}` : formatCount(roster.total)}`;
    const own = at === 0 ? numbers : [];
    const indent = 10 + own.length * markSize;
    const fits = (text: string): boolean => measure(text, fonts.strong) <= width - indent - 6;
    const y = 17 + 27 * at;
    return (
      <g class={`quorum-bar camp-${at}`} {...ofFacts(own)}>
        <rect class="quorum" x={x + 1.5} y={y - 11.5} width={width - 3} height="23" rx="4" />
        <FactMarks numbers={own} x={x + 15} y={y} />
        <Line
          text={[`${at === 0 ? 'a' : 'another'} quorum: ${amount}`, `quorum: ${amount}`].find(fits) ?? amount}
          x={at === 0 ? x + indent : x + width - indent}
          y={y}
          room={width - indent - 6}
          font="strong"
          anchor={at === 0 ? 'start' : 'end'}
        />
      </g>
    );
  });
}
