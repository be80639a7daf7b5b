// The picture of members: columns as wide as their weight, under a bar with the mark of the quorum.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted } from '../../../../base/units.ts';
import type { Tone } from '../../../../findings/tone.ts';
import { bandWords } from '../../shared/fault-words.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import type { Condition, Faults } from '../faults.ts';
import { Figure, findRoom, fonts, Line, shorten } from '../figure/figure.tsx';
import { nameNode } from '../figure/members.tsx';
import type { Film } from '../film.ts';
import type { Size } from '../geometry.ts';
import { measure } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { drawFailedKey, drawSplitKey, drawSubjectKey } from '../subject-keys.tsx';
import { drawBars, drawQuorums } from './bars.tsx';
import { countElapsedSteps, listCallers } from './callers.ts';
import { callerHeight, chainHeight, drawCallers, drawChains, drawCut } from './footer.tsx';
import { type Column, layOutColumns, type Stack, sideGap } from './layout.ts';
import { countingKinds } from './rank.ts';
import { findRoster, type Roster } from './roster.ts';
import { findSpan, formatWeight, nameStack, placeMarks, type Scene } from './scene.ts';
import { agreesWithFacts, listMembers, listSides, ranks, type Side } from './sides.ts';
import { drawTiles } from './tiles.tsx';

const headHeight = 88;
const minTileHeight = 60;
/** More groups that the bar doesn't count would take the room of those that it does. */
const maxUncounted = 3;
/** More tiles may have room only for their indices. */
const maxNamedTiles = 6;

export function Members(props: PictureProps): VNode {
  const { film, moment, timeMs, size, view, selected, choose } = props;
  const { faults } = moment;
  const roster = findRoster(film);
  const elapsed = countElapsedSteps(film, timeMs);
  const callers = useMemo(() => listCallers(film, elapsed), [film, elapsed]);
  const agrees = useMemo(() => agreesWithFacts(film), [film]);
  const sides = useMemo(() => listSides(roster, faults), [roster, faults]);
  const hasChains = film.fork !== null && sides.length > 1;
  const below = (hasChains ? chainHeight : 0) + (callers.length > 0 ? callerHeight : 0);
  const least = { width: Math.max(400, 130 * sides.length), height: headHeight + minTileHeight + below };
  const room = findRoom({ size, view, least });
  const height = Math.min(room.height - headHeight - below, view.k * Math.max(230, 36 * roster.nodes.length));
  const columns = useMemo(() => {
    const measureTitle = (stack: Stack): number => measureStack(film, roster, stack);
    const members = listMembers(roster, sides, faults);
    const uncounted = members.flatMap(({ rank, group }) => (rank === ranks.uncounted && group) || []);
    const named = new Set([...roster.kept, ...(new Set(uncounted).size <= maxUncounted ? uncounted : [])]);
    return layOutColumns(members, { width: room.width, height, named, measureTitle, isLone: (stack) => isLone(film, stack) });
  }, [sides, room.width, height]);
  const needed = agrees && isCountDecisive(props, roster, sides) ? roster.needed : undefined;
  return useMemo(() => {
    const parts = { film, moment, timeMs, selected, choose, roster, sides, columns, callers, needed };
    const scene = { ...parts, marks: placeMarks(parts) };
    const draw = (): VNode => drawScene(scene, { width: room.width, height }, hasChains);
    return (
      <>
        <Figure {...{ size, view, least, draw }} label={`The members of ${film.topology.system}`} />
        <div class="stage-legend">
          {drawSubjectKey(film, scene.marks.get('key'))}
          {drawSplitKey(film)}
          {roster.nodes.length > maxNamedTiles && drawFailedKey(props)}
        </div>
      </>
    );
  }, [moment, columns, callers, size, view, selected, choose]);
}

/** The width for its title, and for the names of its tiles if the words name them all. */
function measureStack(film: Film, roster: Roster, stack: Stack): number {
  const isNamed = stack.members.every(({ node }) => film.account.named.has(node));
  const names = isNamed ? stack.members.map(({ node }) => nameNode(film, node)) : [];
  return Math.min(150, Math.max(...[nameStack(film, roster, stack), ...names].map((name) => measure(name, fonts.strong))) + 6);
}

/** Whether it is one uncounted node, whose name is that of its group. */
function isLone(film: Film, { group, members, rank }: Stack): boolean {
  return rank === ranks.uncounted && members.every(({ node }) => nameNode(film, node) === group);
}

function isCountDecisive(
  { film, moment: { faults }, timeMs }: PictureProps,
  { box, counted, needed = 0 }: Roster,
  sides: readonly Side[],
): boolean {
  // Nobody relays in a mesh, so after a cut each node reaches other voters.
  if (film.topology.complete && faults.bands.some(({ kind, reach }) => kind === 'partition' && reach?.kind === 'links')) return false;
  if (film.account.explanation?.facts.some(({ kind }) => kind === 'too-few')) return true;
  const tone = box && film.playback?.situationAt(timeMs).statusOf(box.id).tone;
  const isMet = sides.every(({ weight }) => weight >= needed);
  if (isOfOtherHarm(film, tone, isMet)) return false;
  // Otherwise, the harm of Byzantine nodes is that they do vote.
  if (tone !== 'ok' && tone !== 'stops' && [...counted.keys()].some((node) => faults.conditionOf(node) === 'byzantine')) return false;
  // The verdict knows better, for example if the members have changed.
  return tone !== 'ok' || sides.some(({ weight }) => weight >= needed);
}

/** If the words count nothing, a quorum explains neither lost writes, nor a harm that goes on although all sides have one. */
function isOfOtherHarm({ account: { explanation }, isPredicted }: Film, tone: Tone | undefined, isMet: boolean): boolean {
  const { outcome, trigger, facts = [] } = explanation ?? {};
  if (trigger?.run?.isHarmless || facts.some(({ kind }) => countingKinds.includes(kind))) return false;
  const isOfData = outcome?.kind === 'loses-writes' || (outcome?.kind === 'harmed' && !outcome.outcomes.includes('stops'));
  const isHarmed = tone === 'stops' || (isPredicted && (tone === 'unsafe' || outcome !== undefined));
  return isOfData || (isMet && isHarmed);
}

function drawScene(scene: Scene, { width, height }: Size, hasChains: boolean): VNode {
  const { roster, sides, columns, callers } = scene;
  const bottom = headHeight + height;
  const cuts = sides.slice(1).map((_, at) => findSpan(columns.filter(({ side }) => side === at + 1)).x - sideGap / 2);
  return (
    <g class="members">
      {roster.quorums.length > 0 && sides.length === 1 ? drawQuorums(scene) : drawBars(scene)}
      {columns.map((column) => drawHead(scene, column))}
      <g transform={`translate(0 ${headHeight})`}>{drawTiles(scene)}</g>
      {cuts.map((x) => [<path class="thread is-dotted bad" d={`M${x} 4V${bottom}`} />, drawCut(x, headHeight + height / 2, 10)])}
      {hasChains && <g transform={`translate(0 ${bottom})`}>{drawChains(scene)}</g>}
      {callers.length > 0 && <g transform={`translate(0 ${bottom + (hasChains ? chainHeight : 0)})`}>{drawCallers(scene, width)}</g>}
    </g>
  );
}

function drawHead({ film, moment, roster, columns, marks, choose }: Scene, column: Column): VNode {
  const { x, width, group, members, weight, rank, side } = column;
  const condition = findCondition(moment.faults, column);
  const numbers = marks.get(`column ${columns.indexOf(column)}`) ?? [];
  const whole = nameStack(film, roster, column);
  const indent = 2 + (numbers.length > 0 ? numbers.length * markSize + 4 : 0);
  const isInTile = isLone(film, column) && measure(whole, fonts.strong) < width;
  const name = isInTile ? '' : shorten(whole, width - indent, fonts.strong);
  const isPart = columns.some((other) => other !== column && other.side === side && other.rank !== ranks.uncounted);
  const share = roster.noun && rank !== ranks.uncounted && isPart ? formatWeight(roster, weight) : '';
  const state = describeState(roster, column, condition);
  const nameEnd = indent + measure(name, fonts.strong) + 6;
  const more = [[share, state].filter(Boolean).join(', '), share, state].find((text) => text && nameEnd + measure(text) <= width) ?? '';
  const target = group === null ? null : roster.groups.get(members[0]?.node ?? -1)?.target;
  const button =
    target &&
    asButton(
      [whole === `zone ${group}` ? whole : `${group}, a ${target.kind}`, (isHitWhole(roster, column) && state) || 'up'].join(': '),
      target,
      choose,
    );
  const y = headHeight - 14;
  return (
    <g class="column-head" {...ofFacts(numbers)}>
      <FactMarks numbers={numbers} x={x + 11} y={y} />
      <g {...button}>
        <Line text={name} x={x + indent} y={y} font="strong" anchor="start" ink={isHitWhole(roster, column) && condition} />
      </g>
      <Line text={more} x={x + nameEnd} y={y} anchor="start" ink={condition} />
    </g>
  );
}

function describeState(roster: Roster, stack: Stack, condition: Condition | undefined): string {
  const { members } = stack;
  if (!condition) return members.every(({ node }) => roster.absent.has(node)) ? "doesn't count" : '';
  return isHitWhole(roster, stack) ? bandWords[condition] : `${counted(members.length, 'node')} ${bandWords[condition]}`;
}

/** A zone isn't down just because its only member is. */
function isHitWhole({ groups, named }: Roster, { group, members }: Stack): boolean {
  const { kind } = groups.get(members[0]?.node ?? -1)?.target ?? {};
  return group === null || kind !== 'zone' || named.has(group);
}

/** The one that all of its members have. */
function findCondition(faults: Faults, { members }: Stack): Condition | undefined {
  const first = faults.conditionOf(members[0]?.node ?? -1);
  return members.every(({ node }) => faults.conditionOf(node) === first) ? first : undefined;
}
