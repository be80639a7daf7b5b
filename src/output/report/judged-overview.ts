import type { CheckedSystem, CheckReport } from '../../pipeline/api.ts';
import { withFindings } from '../../pipeline/mapped-overview.ts';
import type { SystemOverview } from '../../pipeline/overview.ts';
import { buildFirstScreen } from '../../pipeline/promises/first-screen.ts';
import { systemSummary } from '../../pipeline/summary.ts';
import { addWaysOut } from './gap-advice.ts';
import { withPromises } from './overview-parts.ts';

/** Gives an overview the mark and the table that `dsys check` has. A worker that has built it knows nothing of generated runs. */
export function judgeOverview(overview: SystemOverview, report: CheckReport, checked: CheckedSystem): SystemOverview {
  const statements = addWaysOut(systemSummary(report, checked, { scenarios: 'apart' }));
  const left = new Set(statements.flatMap(({ kind, text }) => (kind === 'not-checked' ? text : [])));
  const notChecked = checked.runs ? overview.notChecked.filter(({ text }) => left.has(text)) : overview.notChecked;
  const witnesses = overview.headline.verdict === 'breaks' ? [] : (checked.runs?.findings ?? []);
  return withPromises(withFindings({ ...overview, notChecked }, witnesses), statements, buildFirstScreen(report, checked, statements));
}
