import type { Footage, Rank } from '../figure/footage.ts';
import { toWave, type Wave } from '../wave.ts';

export function rankSpread(film: Footage): Rank {
  const wave = findDrawnWave(film);
  if (!wave) return null;
  return wave.arrivals || missesDelivery(film, wave) || missesCount(film, wave) ? 'leads' : 'follows';
}

/** That of a run, or of the estimate that a prediction tells. */
export function findDrawnWave({ wave, account, topology }: Pick<Footage, 'wave' | 'account' | 'topology'>): Wave | null {
  const arrivals = account.explanation?.arrivals;
  return wave ?? (arrivals ? toWave(arrivals, topology.nodes.length) : null);
}

/** Whether a library protocol has missed only deadlines, and some node still lacked the item at the first. */
function missesDelivery({ run: { verdicts }, topology }: Footage, { missed, timesMs }: Wave): boolean {
  const broken = verdicts.filter(({ timeMs }) => timeMs !== null);
  const isOnlyLate = broken.every(({ kind }) => kind === 'eventually' || kind === 'leads_to');
  const isLacking = broken.some(({ timeMs }) => missed.length > 0 || (timesMs.at(-1) as number) > (timeMs as number));
  return !topology.runsOwnProtocol && isOnlyLate && isLacking;
}

/** Whether the words count the event of the only item, which some nodes never get. */
function missesCount({ account: { explanation }, shown }: Footage, { missed, isOneOfMany }: Wave): boolean {
  const isAboutIt = shown.table.lines.some(({ kind, name }) => kind === 'spread' && name === explanation?.subject.name);
  return isAboutIt && missed.length > 0 && !isOneOfMany;
}
