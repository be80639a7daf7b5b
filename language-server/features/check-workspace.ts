import type { CheckWorkspaceResult } from '../../src/output/editor-api/messages.ts';
import { statementLines } from '../../src/output/report/statement-lines.ts';
import { showFindings } from '../../src/pipeline/copies/shown-findings.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import type { Session } from '../runs/session.ts';

/** Checks every known file and summarizes the findings. */
export function checkWorkspace(session: Session): CheckWorkspaceResult {
  const uris = [...session.files()].sort();
  const files = uris.map((uri) => {
    const findings = showFindings(session.report(uri));
    const count = (...severities: string[]) => findings.filter(({ severity }) => severities.includes(severity)).length;
    return { uri, errors: count('error'), warnings: count('warning'), infos: count('information', 'hint') };
  });
  const statements = uris.flatMap((uri) => {
    const isImported = (): boolean => uris.some((other) => other !== uri && session.workspace.withImports(other).includes(uri));
    return summaryOf(session.report(uri), { scenarios: 'skipped', isImported });
  });
  return {
    files,
    summary: statementLines(statements, uris.length > 1 ? (uri) => decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1)) : null),
  };
}
