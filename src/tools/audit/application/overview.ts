import type { WhatIfMap } from '../../../analysis/services/what-if-map.ts';
import { plainHeadline } from '../../../analysis/views/overview/headlines.ts';
import type { Headline, OverviewCell, SystemOverview } from '../../../analysis/views/overview/system-overview.ts';
import type { Statement, StatementKind } from '../../../findings/statement.ts';
import type { ShownAudit } from '../audit.ts';
import type { Application } from './application.ts';
import { singlePointsCode } from './check.ts';

/** The view of an application's system with the audit's verdict. Where that system survives, the application is only "not checked". */
export function applicationOverview(
  { name, entries }: Application,
  audit: ShownAudit,
  overview: SystemOverview,
  map: WhatIfMap | null,
): { overview: SystemOverview; map: WhatIfMap | null } {
  const span = entries[0].at;
  const finding = audit.findings.find((each) => each.code === singlePointsCode && each.span === span);
  const doubt = 'its dependencies are inferred, so some may be missing';
  const headline: Headline = finding
    ? {
        ...overview.headline,
        span,
        verdict: finding.severity === 'error' ? 'breaks' : 'at-risk',
        text: finding.message.slice(0, -1),
        cause: null,
        fix: null,
        help: finding.help ?? null,
        code: finding.code,
      }
    : { ...plainHeadline, span, verdict: 'not-checked', text: `No open single point of failure was found in \`${name}\``, cause: doubt };
  const rows = overview.rows.map((row) => ({
    ...row,
    span,
    cells: row.cells.map(
      (cell): OverviewCell =>
        cell.status === 'stops' || cell.status === 'unsafe' ? cell : { ...cell, status: 'not-checked', text: 'not checked', pause: null },
    ),
  }));
  const premises = (wanted: StatementKind): readonly Statement[] =>
    audit.statements.filter(({ kind }) => kind === wanted).map(({ topic: _, ...rest }) => rest);
  return {
    overview: {
      ...overview,

      span,
      headline,
      others: [],
      rows,
      accepted: premises('accepted'),
      assumed: premises('assumed'),
      notChecked: premises('not-checked'),
    },
    map: map && { ...map, rows: map.rows.map((row) => ({ ...row, doubt })) },
  };
}
