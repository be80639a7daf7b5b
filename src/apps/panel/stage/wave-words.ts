import { enumerated, formatCount } from '../../../base/units.ts';
import { describeBands, groupBands, nameNodes } from '../../../output/editor-api/band-words.ts';
import { momentText } from '../shared/moment-text.ts';
import type { Film } from './film.ts';
import type { Wave } from './wave.ts';

/** How fast and how far an item spreads, as a sentence. Its times count from the first node that has it. */
export function describeWave(wave: Wave, film: Film): string {
  const { timesMs, audience } = wave;
  const after = (count: number): string => momentText((timesMs[count - 1] as number) - (timesMs[0] as number), 1);
  const which = wave.isOneOfMany ? ` the news of ${momentText(timesMs[0] as number, 10)}` : '';
  const all = formatCount(audience);
  if (timesMs.length < audience)
    return `Only ${formatCount(timesMs.length)} of ${all} nodes ever heard${which}${describeBarrier(wave, film)}.`;
  return `Half of the ${all} nodes had heard after ${after(Math.ceil(audience / 2))}, and all after ${after(audience)}${describeDelay(wave, film)}.`;
}

/** A partition of which one side only heard after it had healed, as a clause, or ''. */
function describeDelay({ heardMs, timesMs }: Wave, { run, topology }: Film): string {
  const healed = run.bands.filter(({ toMs }) => toMs > (timesMs[0] as number) && toMs <= (timesMs.at(-1) as number));
  const [late] = healed.flatMap(({ reach, toMs }) =>
    reach?.kind === 'sides' ? reach.sides.filter((side) => side.every((node) => (heardMs[node] as number) >= toMs)) : [],
  );
  return late ? `, once ${nameNodes(late, topology)} could be reached` : '';
}

/** The partition that the wave stopped at, or else the faults of its time and who missed it, as a clause. */
function describeBarrier({ heardMs, timesMs, missed }: Wave, { run, topology }: Film): string {
  const lastMs = timesMs.at(-1) as number;
  const barrier = run.bands.find(({ reach, fromMs, toMs }) => {
    if (reach?.kind !== 'sides' || fromMs > lastMs || toMs < lastMs) return false;
    const sideOf = new Map(reach.sides.flatMap((side, at) => side.map((node) => [node, at] as const)));
    const reached = new Set(heardMs.flatMap((time, node) => (time < Infinity ? (sideOf.get(node) ?? -1) : [])));
    return reached.size === 1 && heardMs.some((time, node) => time === Infinity && !reached.has(sideOf.get(node) ?? -1));
  });
  if (barrier) return `: the news stops spreading while ${describeBands([barrier], topology)}`;
  const during = run.bands.filter(({ fromMs, toMs }) => fromMs <= lastMs && toMs >= (timesMs[0] as number));
  const down = new Set(during.flatMap(({ kind, nodes }) => (kind === 'crash' || kind === 'outage' ? nodes : [])));
  const working = missed.filter((node) => !down.has(node));
  if (working.length === 0) return `: ${nameNodes(missed, topology)} ${missed.length === 1 ? 'was' : 'were'} down`;
  const faults = groupBands(during).map((same) => describeBands(same, topology));
  return `: it misses ${nameNodes(working, topology)}${faults.length > 0 ? ` while ${enumerated(faults, 2)}` : ''}`;
}
