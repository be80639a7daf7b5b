import { enumerated, formatCount } from '../../../base/units.ts';
import { describeBands, groupBands } from '../../../output/editor-api/band-words.ts';
import { momentText } from '../shared/moment-text.ts';
import type { Film } from './film.ts';
import type { Wave } from './wave.ts';

/** How fast and how far an item spreads, as a sentence. Its times count from the first node that has it. */
export function describeWave(wave: Wave, film: Film): string {
  const { timesMs, audience } = wave;
  const after = (count: number): string => momentText((timesMs[count - 1] as number) - (timesMs[0] as number), 1);
  const all = formatCount(audience);
  if (timesMs.length < audience) return `Only ${formatCount(timesMs.length)} of ${all} nodes ever heard${describeBarrier(wave, film)}.`;
  return `Half of the ${all} nodes had heard after ${after(Math.ceil(audience / 2))}, and all after ${after(audience)}.`;
}

/** The partition that the wave stopped at, or else the faults of its time, as a clause. It is '' if there are none. */
function describeBarrier({ heardMs, timesMs }: Wave, { run, topology }: Film): string {
  const lastMs = timesMs.at(-1) as number;
  const barrier = run.bands.find(({ reach, fromMs, toMs }) => {
    if (reach?.kind !== 'sides' || fromMs > lastMs || toMs < lastMs) return false;
    const sideOf = new Map(reach.sides.flatMap((side, at) => side.map((node) => [node, at] as const)));
    const reached = new Set(heardMs.flatMap((time, node) => (time < Infinity ? (sideOf.get(node) ?? -1) : [])));
    return reached.size === 1 && heardMs.some((time, node) => time === Infinity && !reached.has(sideOf.get(node) ?? -1));
  });
  if (barrier) return `: the news stops spreading while ${describeBands([barrier], topology)}`;
  const during = groupBands(run.bands.filter(({ fromMs, toMs }) => fromMs <= lastMs && toMs >= (timesMs[0] as number)));
  return during.length === 0
    ? ''
    : `: the news spreads while ${enumerated(
        during.map((same) => describeBands(same, topology)),
        2,
      )}`;
}
