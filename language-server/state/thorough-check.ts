import { type CheckedSystem, type CheckReport, thorough } from '../../src/pipeline/api.ts';
import { reportOf } from '../../src/pipeline/check.ts';
import type { AnalysisClient } from '../../src/pipeline/workers/analysis-client.ts';
import type { Session } from '../runs/session.ts';

export const isUnfinished = ({ leftOpen, lacksFixes = false }: CheckedSystem): boolean => leftOpen || lacksFixes;

/** Repeats the undecided checks of the current text in a worker, with the limits of `dsys check`. Null if it is canceled or edited. */
export async function completeCheck(
  session: Session,
  analyst: AnalysisClient,
  report: CheckReport,
  isFixRequested: boolean,
): Promise<CheckReport | null> {
  const { uri, text, ownFindings } = report;
  const file = session.file(uri);
  const files = session.workspace.snapshot(uri);
  const systems: CheckedSystem[] = [];
  for (const system of report.systems) {
    const answer = isUnfinished(system)
      ? await analyst.ask({ kind: 'check', code: system.code, files, effort: thorough, isFixRequested })
      : null;
    if (answer?.kind === 'stopped' && answer.why === 'cancelled') return null;
    systems.push(answer?.kind === 'done' && answer.check !== null ? { ...system, ...answer.check, lacksFixes: false } : system);
  }
  return session.file(uri) === file ? reportOf(uri, text, ownFindings, systems, session.severitiesOf(uri)) : null;
}
