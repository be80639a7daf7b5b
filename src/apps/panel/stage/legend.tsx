// Names the signs that a picture shows at this moment.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '../../../base/units.ts';
import { lossType } from '../../../output/editor-api/scene.ts';
import { bandWords } from '../shared/fault-words.ts';
import type { Condition } from './faults.ts';
import { type Flight, maxDrawn } from './flights.ts';
import { icons, Key, lookOfCamp, lookOfKind } from './icons.tsx';
import { conditionIcons } from './network/nodes.tsx';
import type { PictureProps } from './picture.ts';

const maxKinds = 6;
/** Further camps repeat these signs. */
const maxCamps = 3;

interface LegendProps extends PictureProps {
  /** The messages that the picture could draw. */
  readonly flying: readonly Flight[];
  /** What most links are like. */
  readonly usualLabel?: string;
  /** For the signs that only this picture has. */
  readonly keys?: readonly (VNode | false)[];
}

export function Legend({ film, moment, timeMs, flying, usualLabel, keys }: LegendProps): VNode {
  const nodeKeys = useMemo(() => listNodeKeys({ film, moment }), [moment]);
  const drawn = new Set(flying.slice(0, maxDrawn).map(({ type }) => type));
  const kinds = film.flights.types.flatMap((type, kind) =>
    drawn.has(type) ? { name: film.run.messageTypes[type] ?? '', ...lookOfKind(kind) } : [],
  );
  const share = film.flights.keptShareAt(timeMs) * Math.min(1, maxDrawn / flying.length);
  return (
    <div class="stage-legend">
      {nodeKeys}
      {keys}
      {kinds.slice(0, maxKinds).map(({ name, shape, hue }) => (
        <Key key={name} path={shape} look={`fill ${hue}`} text={name} />
      ))}
      {drawn.has(lossType) && <Key path={icons.cross} look="bad small" text="lost" />}
      {usualLabel && <Key path={icons.line} look="plain" text={usualLabel} />}
      {share < 1 && flying.length > 0 && (
        <span>{share > 0.6 ? 'most messages' : `1 in ${formatCount(Math.round(1 / share))} messages`}</span>
      )}
    </div>
  );
}

function listNodeKeys({ film, moment: { faults, shown, camps } }: Pick<PictureProps, 'film' | 'moment'>): VNode[] {
  const nodes = [...film.topology.nodes.keys()];
  const conditions = new Set(nodes.flatMap((node) => faults.conditionOf(node) ?? []));
  const hasLeader = nodes.some((node) => shown.leads(node) && faults.conditionOf(node) !== 'crash');
  return [
    ...(hasLeader ? [<Key path={icons.crown} look="fill crown" text="leader" />] : []),
    ...[...conditions].map(keyOfCondition),
    ...[...new Set(camps.values())].slice(0, maxCamps).map(keyOfCamp),
  ];
}

function keyOfCamp(camp: number): VNode {
  const { shape, hue, letter } = lookOfCamp(camp);
  return <Key path={shape} look={`fill ${hue}`} text={`side ${letter} of the conflict`} />;
}

function keyOfCondition(condition: Condition): VNode {
  if (condition === 'byzantine') return <Key path={icons.mask} look="fill byzantine small" text={bandWords[condition]} />;
  return <Key path={conditionIcons[condition]} look={condition === 'crash' ? 'bad' : 'warn'} text={bandWords[condition]} />;
}
