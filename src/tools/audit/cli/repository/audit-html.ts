import type { ReportedSystem } from '../../../../apps/cli/html-report.ts';
import { htmlOf } from '../../../../apps/cli/html-report.ts';
import { counted } from '../../../../base/units.ts';
import type { Statement } from '../../../../findings/statement.ts';
import type { Library } from '../../../../language/frontend/library.ts';
import { Workspace } from '../../../../language/frontend/workspace.ts';
import type { SystemCode } from '../../../../language/model/system-code.ts';
import type { Report } from '../../../../output/report/report.ts';
import type { SourceLocator } from '../../../../output/report/sources.ts';
import { failureOf } from '../../../../output/report/statements.ts';
import { checkSystem, reportOf } from '../../../../pipeline/check.ts';
import { mappedOverview } from '../../../../pipeline/mapped-overview.ts';
import { Identifiers } from '../../../../readers/import/identifiers.ts';
import { applicationText, importLines } from '../../application/application-text.ts';
import type { CheckedApplication } from '../../application/check.ts';
import { singlePointsCode } from '../../application/check.ts';
import { applicationOverview } from '../../application/overview.ts';
import type { Judge } from '../../judge.ts';
import { auditOverview } from '../../overview.ts';
import type { EnvironmentAudit } from './environments.ts';

/* The HTML report of an audit: the diagram of each application, and the table of each environment. */

export function auditHtml(
  audits: readonly EnvironmentAudit[],
  report: Report,
  places: SourceLocator,
  library: Library,
  judge: Judge,
): string {
  const { files } = report;
  const span = { uri: files[0]?.uri ?? '', start: 0, end: 0 };
  const title = files.length === 1 ? places.sources.pathOf(span.uri) : counted(files.length, 'file');
  const statements = files.flatMap((file) => file.statements);
  const diagrams = audits.flatMap((audit) =>
    audit.applications.flatMap((application) => applicationView(application, audit, statements, library, judge)),
  );
  const filled = audits.filter(({ clusters, findings }) => clusters.length > 0 || findings.some(({ code }) => code !== singlePointsCode));
  const tables = (filled.length + diagrams.length > 0 ? filled : audits.slice(0, 1)).map((audit) => {
    const own = [...audit.statements.filter(({ kind }) => kind === 'holds'), ...statements.filter(({ kind }) => kind !== 'holds')];
    return { ...auditOverview(audit.name ?? title, span, { ...audit, statements: own }, judge), system: null };
  });
  return htmlOf([...diagrams, ...tables], places, 'audit', failureOf(report));
}

/** The view of the system that `dsys import` prints. */
function applicationView(
  application: CheckedApplication,
  audit: EnvironmentAudit,
  statements: readonly Statement[],
  library: Library,
  judge: Judge,
): readonly ReportedSystem[] {
  if (application.singlePoints === null) return [];

  const written = applicationText(application, judge, { cite: () => '', systems: new Identifiers() });
  const [uri, text] = ['file:///application.dsys', [...importLines(written.products), written.text].join('\n')];
  const workspace = new Workspace({ readText: () => undefined, library });
  workspace.setText(uri, text);
  const checked = checkSystem(workspace.check(uri).systems[0] as SystemCode, {});
  const { overview, map } = mappedOverview(reportOf(uri, text, [], [checked]), checked);
  const title = audit.name === null ? application.name : `${application.name} in ${audit.name}`;
  return [{ system: checked.system, ...applicationOverview(application, { ...audit, statements }, { ...overview, system: title }, map) }];
}
