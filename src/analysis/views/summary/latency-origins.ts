import { listed } from '../../../base/units.ts';
import type { System } from '../../../language/model/system.ts';

/** Where the latencies come from that regions and `latencies` files have set, with one assumption for each source. */
export function latencyOrigins({ network }: System): string[] {
  const origins = network.classes.flatMap(({ origin }) => origin ?? []);
  return [...Map.groupBy(origins, ({ text }) => text)].map(([text, own]) => {
    const pairs = new Set(own.map(({ from, to }) => [from, to].sort().join(' – ')));
    return `${pairs.size === 1 ? 'the latency of' : 'the latencies of'} ${listed([...pairs], 3)} ${pairs.size === 1 ? 'is' : 'are'} ${text}`;
  });
}
