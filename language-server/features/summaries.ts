import { counted } from '../../src/base/units.ts';
import type { Statement } from '../../src/findings/statement.ts';
import { addWaysOut } from '../../src/output/report/gap-advice.ts';
import { summaryBlocks } from '../../src/output/report/report-markdown.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { buildFirstScreen } from '../../src/pipeline/promises/first-screen.ts';
import { systemSummary } from '../../src/pipeline/summary.ts';
import { touches } from '../host/convert.ts';
import type { Session } from '../runs/session.ts';

/** Each scenario shows in its own code lens whether it has run, so the summary leaves that out. */
export function summaryOf(session: Session, uri: string, checked: CheckedSystem): readonly Statement[] {
  return systemSummary(session.report(uri), checked, { scenarios: 'apart' });
}

/** "1 risk", "2 not checked", and so on. */
export function listCounts(statements: readonly Statement[]): string[] {
  const count = (wanted: Statement['kind']): number => statements.filter(({ kind }) => kind === wanted).length;
  return [
    count('risk') > 0 ? counted(count('risk'), 'risk') : [],
    count('accepted') > 0 ? `${count('accepted')} accepted` : [],
    count('not-checked') > 0 ? `${count('not-checked')} not checked` : [],
  ].flat();
}

/** The summary of the system whose name is at an offset, as Markdown; empty elsewhere. */
export function summaryAt(session: Session, uri: string, offset: number): readonly string[] {
  const systems = session.report(uri).systems.filter(({ code: { nameSpan } }) => touches(nameSpan, offset));
  return systems.flatMap((checked) => {
    const summary = summaryOf(session, uri, checked);
    const screen = buildFirstScreen(session.report(uri), checked, summary);
    return screen ? summaryBlocks([[uri, screen]], addWaysOut(summary), null, false) : summaryBlocks([], summary, null, false);
  });
}
