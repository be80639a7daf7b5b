import type { Finding, Report, Statement } from '../../src/output/report/json-report.ts';

/** The findings and marks of one file in a report of `dsys check`, a line each, without their wording and places. */
export function listVerdicts({ findings, statements }: Report, path: string): string[] {
  const isOwn = (item: Finding | Statement): boolean => item.path === path;
  const marks = statements.filter(({ kind }) => kind !== 'assumed');
  return [...findings.filter(isOwn).map(describeFinding), ...marks.filter(isOwn).map(describeMark)].sort();
}

function describeFinding({ severity, code, faultModel }: Finding): string {
  return faultModel ? `${severity} ${code} under ${faultModel}` : `${severity} ${code}`;
}

function describeMark({ subject, kind }: Statement): string {
  return subject ? `${subject}: ${kind}` : kind;
}
