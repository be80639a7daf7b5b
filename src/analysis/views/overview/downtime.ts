import { ifDecided } from '../../../base/work.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import type { YearlyDowntime } from '../../engine/index.ts';
import { allowanceText, yearlyText } from '../../goals/availability/findings.ts';
import { type YearlyCause, yearlyCauses, yearlyOmissions } from '../../goals/availability/words.ts';
import type { ServiceSummary } from '../summary/service-summary.ts';
import type { OverviewRow, YearlyOverview } from './system-overview.ts';

/** Null if nothing that the row needs says how often it fails, or if it is never up. */
export function yearlyOverview(
  yearly: YearlyDowntime,
  { id, name, component }: OverviewRow,
  availability: ServiceSummary['availability'],
): YearlyOverview | null {
  const down = ifDecided(() => yearly.of(component));
  const omissions = yearlyOmissions(yearly, component);
  if (down === null || down.low === 1 || (down.high === 0 && availability === null)) return null;
  return {
    row: id,
    name,
    text: yearlyText(down, omissions.length === 0),
    low: down.low * yearNs,
    high: down.high * yearNs,
    goal: availability && { text: allowanceText(availability.goal), time: (1 - availability.goal) * yearNs, holds: availability.holds },
    causes: merged(ifDecided(() => yearlyCauses(yearly, component)) ?? []),
    omissions,
  };
}

/** Zones share an entry, except where the outage of one is enough to stop the row. */
function merged(causes: readonly YearlyCause[]): YearlyOverview['causes'] {
  return [...Map.groupBy(causes, ({ generalText }) => generalText)]
    .map(([text, same]) => {
      const first = same[0] as YearlyCause;
      return { kind: first.kind, text: same.length === 1 ? first.text : text, time: same.reduce((sum, { time }) => sum + time, 0) };
    })
    .sort((a, b) => b.time - a.time);
}
