// The line above the picture says what the picture can't: the faults behind cards, and what nodes achieve together.

import type { VNode } from 'preact';
import { tones } from '../../../base/tone.ts';
import { counted } from '../../../base/units.ts';
import { describeBands, groupBands } from '../../../output/editor-api/band-words.ts';
import type { BandView } from '../../../output/editor-api/view-model.ts';
import { toneLooks } from './components/card.tsx';
import { icons, Key } from './icons.tsx';
import type { PictureProps } from './picture.ts';
import { countUpTo } from './sorted.ts';

interface StatusProps extends Pick<PictureProps, 'film' | 'moment' | 'timeMs'> {
  readonly hasCards: boolean;
  /** The numbers of the facts that have no place in the picture. They are about its subject as a whole. */
  readonly general: readonly number[];
}

/** The line has no room for more. */
const maxKeys = 3;

export function Status(props: StatusProps): VNode {
  const numbers = props.general.map((number) => <b class="frame-number">{number}</b>);
  return (
    <p class="stage-status">
      {numbers}
      {numbers.length > 0 && nameSubject(props)}
      {listFaults(props)}
      {!props.hasCards && [listComponents(props), countLost(props)]}
    </p>
  );
}

function nameSubject(props: StatusProps): string {
  const { account, topology } = props.film;
  return !props.hasCards && listComponents(props).length > 0 ? '' : account.explanation?.subject.name || topology.system;
}

function countLost({ film, moment: { faults }, timeMs }: StatusProps): VNode | null {
  const { lost, knownMs } = film.run.scene;
  if (timeMs > knownMs) return <span>The trace was cut short, so nothing is known about this time.</span>;
  if (faults.cutSinceMs === null) return null;
  const count = lost.weight * (countUpTo(lost.timesMs, timeMs) - countUpTo(lost.timesMs, faults.cutSinceMs - 1e-7));
  const text = `${lost.weight > 1 ? 'about ' : ''}${counted(count, 'message')} lost since the cut`;
  return count > 0 ? <Key path={icons.cross} look="bad small" text={text} /> : null;
}

/** Nodes and links show their own faults, but not the operator, duct or outer zone behind them. */
function listFaults({ film, moment, hasCards }: StatusProps): VNode[] {
  const isOfDomain = (same: readonly BandView[]): boolean =>
    same[0]?.domain !== undefined ||
    Boolean(film.topology.domains?.some(({ nodes }) => `${nodes}` === `${same.flatMap((band) => band.nodes)}`));
  const groups = groupBands(moment.faults.bands)
    .filter((same) => hasCards || isOfDomain(same))
    .slice(-maxKeys);
  return groups.map((same) => <Key path={icons.bolt} look="fill bad" text={describeBands(same, film.topology).replaceAll('`', '')} />);
}

/** The worst first. A run leaves out what it hasn't measured. */
function listComponents({ film: { playback, isPredicted }, timeMs, general }: StatusProps): VNode[] {
  if (!playback) return [];
  const { statusOf } = playback.situationAt(timeMs);
  return playback.diagram.boxes
    .filter(({ component }) => component >= 0)
    .map(({ id, name }) => ({ name, ...statusOf(id) }))
    .filter(({ tone }) => (isPredicted && general.length === 0) || (tone !== 'unknown' && tone !== 'ok'))
    .sort((a, b) => tones.indexOf(a.tone) - tones.indexOf(b.tone))
    .slice(0, maxKeys)
    .map(({ name, tone, text }) => (
      <Key path={toneLooks[tone].icon} look={toneLooks[tone].look} text={`${name}: ${text.replaceAll('`', '')}`} />
    ));
}
