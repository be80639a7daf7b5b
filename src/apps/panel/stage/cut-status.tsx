// What a cut does: how many messages it has lost so far, and the votes on each side of it.

import type { VNode } from 'preact';
import { counted, formatCount } from '../../../base/units.ts';
import { nameNodes } from '../../../output/editor-api/band-words.ts';
import type { Votes } from '../../../output/editor-api/scene.ts';
import type { Faults } from './faults.ts';
import { Icon, icons } from './icons.tsx';
import { classes } from './page.ts';
import type { PictureProps } from './picture.ts';
import { countUpTo } from './sorted.ts';

/** More votes are only counted, not drawn. */
const maxPips = 9;

export function CutStatus({ film, moment: { faults }, timeMs }: Pick<PictureProps, 'film' | 'moment' | 'timeMs'>): VNode | null {
  const { lost, quorum, knownMs } = film.run.scene;
  if (timeMs > knownMs) return <span>The trace was cut short, so nothing is known about this time.</span>;
  if (faults.cutSinceMs === null) return null;
  const count = lost.weight * (countUpTo(lost.timesMs, timeMs) - countUpTo(lost.timesMs, faults.cutSinceMs - 1e-7));
  const [first, ...others] = quorum ? orderSides(film.run.bands, listTwoSides(faults, quorum)) : [];
  const votesOf = (side: readonly number[]): VNode => {
    const voters = side.filter((node) => quorum?.voters.includes(node) && faults.conditionOf(node) !== 'crash');
    return drawVotes(
      voters.length,
      quorum as Votes,
      nameNodes(side, film.topology).replaceAll('`', ''),
      faults.stranded.has(side[0] as number),
    );
  };
  return (
    <>
      {first && votesOf(first)}
      {count > 0 && (
        <span class="lost-count" title="Messages lost since the cut">
          <Icon path={icons.cross} look="bad small" />
          {`${lost.weight > 1 ? 'about ' : ''}${first ? formatCount(count) : counted(count, 'message')} lost`}
        </span>
      )}
      {others.map(votesOf)}
    </>
  );
}

/** Those of a partition, or of cut links. Nodes that are cut off may be apart from each other, so they never count as enough. */
function listTwoSides({ sides, stranded }: Faults, { voters, needed }: Votes): Faults['sides'] {
  if (sides.length > 0) return sides.length === 2 ? sides : [];
  const cutOff = voters.filter((node) => stranded.has(node));
  return cutOff.length > 0 && cutOff.length < needed ? [cutOff, voters.filter((node) => !stranded.has(node))] : [];
}

/** A ring has the first side of the run's first partition on the left. */
function orderSides([band]: PictureProps['film']['run']['bands'], sides: readonly (readonly number[])[]): (readonly number[])[] {
  const left = band?.reach?.kind === 'sides' ? (band.reach.sides[0]?.[0] ?? 0) : 0;
  return sides.toSorted((a, b) => Number(b.includes(left)) - Number(a.includes(left)));
}

function drawVotes(count: number, { needed }: Votes, side: string, isCutOff: boolean): VNode {
  const pips = needed <= maxPips ? Array.from({ length: needed }, (_, at) => <i class={at < count ? 'has' : 'lacks'} />) : [];
  return (
    <span class={classes('votes', isCutOff && 'stranded')} title={side}>
      {pips}
      {count < needed ? `${count} of ${needed} votes` : `${count} votes, enough`}
    </span>
  );
}
