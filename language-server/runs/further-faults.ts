import type { Replay } from '../../src/findings/replay.ts';
import { zoneNoun } from '../../src/language/model/domains.ts';
import type { System } from '../../src/language/model/system.ts';
import type { BandView, FurtherFaults } from '../../src/output/editor-api/view-model.ts';

/** With more nodes, only zones and domains are offered. */
const maxNodes = 100;

/** What a user can add to a replay. Undefined if its scenario is built around exactly its own faults, as those for load are. */
export function furtherFaultsOf(
  { zones, nodes }: System,
  { measure, faults }: Replay,
  [first]: readonly BandView[],
): FurtherFaults | undefined {
  if (!['downtime', 'lost_data', 'invariants'].includes(measure.kind) || first === undefined || faults.length === 0) return undefined;
  const failed = faults.flatMap((fault) => {
    if (fault.lasts !== null) return [];
    if (fault.kind === 'outage') return fault.zone;
    return fault.kind === 'crash' ? fault.nodes : [];
  });
  const isNew = ({ name }: { readonly name: string }): boolean => !failed.includes(name);
  const offers: FurtherFaults['offers'] = [
    ...zones
      .filter((zone) => !zone.fault && isNew(zone))
      .map((zone) => ({ label: `${zoneNoun(zone)} ${zone.name}`, fault: { kind: 'outage', zone: zone.name, loses: null } as const })),
    ...(nodes.length > maxNodes ? [] : nodes)
      .filter(isNew)
      .map(({ name }) => ({ label: name, fault: { kind: 'crash', nodes: [name], loses: null } as const })),
  ];
  return { start: Math.round(first.fromMs * 1e6) - Math.min(...faults.map(({ at }) => at)), offers };
}
