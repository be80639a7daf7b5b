// What the words and the pictures say about lost keys.

import { counted, formatCount, formatInstant } from '../../../../base/units.ts';
import { agree } from '../../../../findings/words/grammar.ts';
import { nameNodes } from '../../../../output/editor-api/band-words.ts';
import type { Film } from '../film.ts';
import type { SpanLane } from '../served/head.tsx';
import { listLossSpells, listLostAt } from './losses.ts';

/** About the time at which most are lost. Null if none ever is. */
export function describeLostKeys({ keys, run, topology }: Film): string | null {
  const [worst] = keys ? listLossSpells(keys, run.durationMs).sort((a, b) => b.count - a.count) : [];
  if (!keys || !worst) return null;
  const lost = listLostAt(keys, worst.fromMs);
  const holders = [...new Set(lost.flatMap((loss) => loss.holders))];
  const backMs = Math.max(...lost.map(({ toMs }) => toMs));
  const amount = `${formatCount(lost.length)} of ${counted(keys.total, 'key')} ${agree(lost.length, 'is', 'are')}`;
  const state = backMs < Infinity ? `out of reach until ${formatInstant(backMs * 1e6)}` : 'lost';
  const them = agree(lost.length, 'it', 'them');
  return `From ${formatInstant(worst.fromMs * 1e6)}, ${amount} ${state}, because only ${nameNodes(holders, topology)} kept ${them}.`;
}

export function listKeyLanes({ keys, run }: Film): SpanLane[] {
  if (!keys?.losses.length) return [];
  const spans = listLossSpells(keys, run.durationMs).map(({ fromMs, toMs, count }) => ({
    from: 1e6 * fromMs,
    to: 1e6 * toMs,
    texts: [`${formatCount(count)} of ${formatCount(keys.total)}`, formatCount(count)],
  }));
  return [{ name: 'lost keys', kind: 'outage', spans }];
}
