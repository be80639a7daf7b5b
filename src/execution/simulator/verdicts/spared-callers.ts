import { callersOf } from '../../../language/model/callers.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { CallRecord, RowFilter } from '../clients/call-record.ts';
import { isDuring } from '../clients/caller-outages.ts';
import type { Kernel } from '../kernel.ts';
import { faultPeriods, type InjectedFault } from '../summary/fault-periods.ts';

/**
 * The calls of which `check` promises nothing: those during a fault of the caller itself or of its own links. A goal that names no calls
 * also spares partitions.
 */
export function createSparing({ system, end }: Kernel, applied: readonly FaultAction[], record: CallRecord, metric: Metric): RowFilter {
  const namesCalls = 'operation' in metric || callersOf(metric) !== undefined;
  const cuts = applied.flatMap(({ action, at }) => (action.kind === 'cut' ? { at, ends: [...action.from, ...action.to] } : []));
  const spares = ({ fault, nodes, from }: InjectedFault, caller: number): boolean => {
    if (fault.kind === 'partition' || fault.kind === 'isolation') return !namesCalls;
    if (nodes.includes(caller)) return true;
    return cuts.some(({ at, ends }) => at === from && ends.includes(caller));
  };
  const periods = faultPeriods(system, applied, end);
  const byCaller = new Map(record.sources.map(({ caller }) => [caller, periods.filter((period) => spares(period, caller))]));
  return (row) => byCaller.get(record.sourceOf(row).caller)?.some((period) => isDuring(record, row, period)) ?? false;
}
