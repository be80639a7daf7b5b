import { listOwners } from '../../analysis/needs/goal-owners.ts';
import { deploymentAt } from '../../analysis/needs/service-graph.ts';
import { findLongestPause } from '../../analysis/views/summary/pauses.ts';
import { ifDecided } from '../../base/work.ts';
import type { PromiseRow, PromiseTable, RowFigures } from '../../findings/promise-table.ts';
import type { System } from '../../language/model/system.ts';
import { yearNs } from '../../theory/probability/durability.ts';
import type { CheckedSystem } from '../api.ts';

/** Adds the figures that the sentences about a small system have. */
export function addFigures(checked: CheckedSystem, system: System, table: PromiseTable): PromiseTable {
  return { ...table, rows: table.rows.map((row) => ({ ...row, ...findFigures(checked, system, row) })) };
}

function findFigures({ services }: CheckedSystem, system: System, row: PromiseRow): RowFigures {
  const { availability, externals, recovery } = services.find(({ name }) => name === row.subject) ?? {};
  if (row.kind === 'availability') return availability?.holds === true ? { yearlyDowntime: availability.down.high * yearNs } : {};
  if (row.kind !== 'runs') return {};
  // A service with a `survives` line has a table of its own times.
  const pause = recovery ? null : findPause(system, row);
  return { ...(pause && { pause }), ...(externals && { externals }) };
}

function findPause(system: System, { subject, cells }: PromiseRow): RowFigures['pause'] | null {
  const owner = listOwners(system).find(({ name }) => name === subject);
  const survived = system.faultModels.filter((_, at) => cells[at]?.mark === 'holds');
  if (!owner || deploymentAt(system, owner.index)?.goal || survived.length === 0) return null;
  const pause = ifDecided(() => findLongestPause(system, owner.index, survived));
  return pause?.isKnown && pause.least === 0 ? null : pause;
}
