/* How the callers of each zone fared. A figure for all callers hides a zone that is slow or cut off. Times are in ns. */

import type { ZoneCalls } from '../../../findings/explanation/run-facts.ts';
import type { System } from '../../../language/model/system.ts';
import { type CallRecord, type CallSource, sumEnded } from '../clients/call-record.ts';
import { statistic } from '../verdicts/statistic.ts';
import type { RunSummary } from './summary.ts';

const minCalls: number = 20;
const maxRows: number = 6;
/** Zones differ if one median is this many times another, or if their shares of failures are this far apart. */
const telling = { factor: 1.5, share: 0.05 };

/** The zones with enough calls, in the order of the file. A caller belongs to its innermost zone. */
export function measureZones({ nodes, zones }: System, name: string, record: CallRecord): ZoneCalls[] {
  const findZone = ({ caller }: CallSource): number | undefined => zones[nodes[caller]?.zone ?? -1]?.index;
  if (new Set(record.sources.map(findZone)).size < 2) return [];
  const parts = [...record.splitBy(findZone)].sort(([a], [b]) => a - b);
  return parts.flatMap(([zone, part]): ZoneCalls | [] => {
    const counts = part.count();
    const calls = sumEnded(counts);
    if (calls < minCalls) return [];
    const { latencies, weights } = part.sortServed();
    return { name, zone: zones[zone]?.name ?? '', calls, failed: calls - counts.good, median: statistic(latencies, 'p50', weights) };
  });
}

export function summarizeZones(allZones: readonly ZoneCalls[] = []): Pick<RunSummary, 'zones' | 'allZones'> {
  const zones = chooseUnevenZones(allZones);
  return { ...(zones.length > 0 && { zones }), ...(allZones.length > 0 && { allZones }) };
}

/** The zones of each operation or service whose zones differ, the worst first. Failures rank them only if those differ. */
function chooseUnevenZones(all: readonly ZoneCalls[]): ZoneCalls[] {
  const ranked = [...Map.groupBy(all, ({ name }) => name).values()].flatMap((rows) => {
    const shares = rows.map(({ calls, failed }) => failed / calls);
    const medians = rows.flatMap(({ median }) => median ?? []);
    const [fastest, slowest] = [Math.min(...medians), Math.max(...medians)];
    const failsUnevenly = Math.max(...shares) - Math.min(...shares) >= telling.share - 1e-9;
    if (!failsUnevenly && !(slowest > fastest && slowest >= telling.factor * fastest)) return [];
    return rows.map((row) => ({ row, share: failsUnevenly ? row.failed / row.calls : 0, median: row.median ?? Number.MAX_VALUE }));
  });
  ranked.sort((a, b) => b.share - a.share || b.median - a.median);
  return ranked.slice(0, maxRows).map(({ row }) => row);
}
