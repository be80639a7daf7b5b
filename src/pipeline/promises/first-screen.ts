import { Engine } from '../../analysis/engine/index.ts';
import { coalitionsOf } from '../../analysis/views/overview/coalitions.ts';
import { listSinglePoints } from '../../analysis/views/overview/single-points.ts';
import type { FirstScreen } from '../../analysis/views/overview/system-overview.ts';
import { ifDecided } from '../../base/work.ts';
import type { Statement } from '../../findings/statement.ts';
import type { CheckedSystem, CheckReport } from '../api.ts';
import { hasTable } from './attribution.ts';
import { addFigures } from './row-figures.ts';
import { buildPromiseTable } from './table.ts';

/**
 * The table of a system, and who can halt or fork it. Null for a small system.
 * @param summary has the statements of the system, and perhaps others.
 */
export function buildFirstScreen(report: CheckReport, checked: CheckedSystem, summary: readonly Statement[]): FirstScreen | null {
  const { system, code } = checked;
  if (!system || !hasTable(checked)) return null;
  const statements = summary.filter(({ subject }) => subject === code.name);
  const table = addFigures(checked, system, buildPromiseTable(report, checked, system, statements));
  const mustRun = (name: string): boolean =>
    !code.acceptances.some(({ outcome, deployment, faultModel }) => outcome === 'stops' && deployment === name && faultModel === null);
  const needed = system.deployments.filter(({ called }) => mustRun(called));
  const engine = Engine.of(system);
  const sparesNodes = statements.some(({ kind, gap }) => kind === 'not-checked' && gap.name === 'node-failure');
  return {
    table,
    coalitions: coalitionsOf(system, engine.options.effort ?? 1, needed),
    singlePoints: (sparesNodes && ifDecided(() => listSinglePoints(engine, mustRun))) || [],
  };
}
