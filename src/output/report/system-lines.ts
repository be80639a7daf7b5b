import { adviseOnRisk } from '../../analysis/harms/accept-lines.ts';
import { alignColumns } from '../../base/columns.ts';
import { identifyGap } from '../../base/gap-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { isHint, isOpenPromise, markOf, markSigns } from '../../base/mark.ts';
import type { PromiseTable } from '../../base/promise-table.ts';
import type { ByKind, Statement } from '../../base/statement.ts';
import { adviseOnGap } from './gap-advice.ts';
import { describeLegend, listPromiseRows } from './promise-table.ts';
import { type StatementLine, withSameRisksOnce } from './statement-lines.ts';

/** In display order. Verdicts need no label. */
const labels: ByKind<string | null> = {
  breaks: null,
  holds: null,
  risk: 'risk',
  accepted: 'accepted',
  assumed: 'assumed',
  'not-checked': 'not checked',
};

const indent = '    ';

export interface SystemPlace {
  readonly system: string;
  /** Null if there is only one file. */
  readonly path: string | null;
  readonly isAlone: boolean;
  readonly table?: PromiseTable | undefined;
}

/** The verdict on one system, and below it what limits that. */
export function systemLines(statements: readonly Statement[], { system, path, isAlone, table }: SystemPlace): StatementLine[] {
  const file = path === null ? '' : `${path}: `;
  if (statements.length === 1 && statements[0]?.gap?.name === 'errors')
    return [{ kind: 'not-checked', text: `? ${file}\`${system}\` is not checked until its errors are fixed.` }];
  const isPartial = statements.some((each) => each.isPartial);
  const mark = markOf({ statements, runs: isPartial ? ['not-checked'] : [] });
  const verdicts = statements
    .filter(({ kind }) => labels[kind] === null)
    .map(({ kind, text, recovery, namesSystem }): StatementLine => {
      const scope = isAlone || namesSystem ? '' : `\`${system}\`: `;
      return { kind, mark, text: `${markSigns[mark]} ${file}${scope}${text}.`, ...(recovery && { recovery }) };
    });
  const unclaimed: StatementLine =
    mark === 'holds'
      ? { kind: 'assumed', text: `${file}No guarantee is established for \`${system}\`.` }
      : { kind: 'not-checked', mark, text: `? ${file}No guarantee is established for \`${system}\`.` };
  const numbered = table ? statements.filter(isOpenPromise) : [];
  return [
    ...(verdicts.length > 0 ? verdicts : [unclaimed]),
    ...(table ? drawTable(table, numbered) : []),
    ...listLimits(statements, numbered),
  ];
}

function drawTable(table: PromiseTable, numbered: readonly Statement[]): StatementLine[] {
  const reasons = numbered.map(({ gap }) => identifyGap(gap!));
  const rows = alignColumns(listPromiseRows(table, reasons)).map((cells) => cells.join('  '));
  return ['', ...rows, ...describeLegend(table), ''].map((row) => ({ kind: 'accepted', text: `${indent}${row}`.trimEnd() }));
}

function listLimits(statements: readonly Statement[], numbered: readonly Statement[]): StatementLine[] {
  const byLabel = groupBy(statements, ({ kind }) => labels[kind]);
  return Object.values(labels).flatMap((label) => {
    const own = label === null ? [] : (byLabel.get(label) ?? []);
    return (label === labels.risk ? withSameRisksOnce(own) : own).flatMap((statement): StatementLine[] => {
      const { kind, text } = statement;
      const advice = advise(statement);
      const lead = isHint(statement) ? `hint, ${label}` : label;
      const number = numbered.includes(statement) ? `?${numbered.indexOf(statement) + 1} ` : '';
      return [{ kind, text: `${indent}${number}${lead}: ${text}` }, ...(advice ? [{ kind, text: `${indent}  ${advice}` }] : [])];
    });
  });
}

function advise({ kind, gap, help, risk, trigger }: Statement): string | null {
  if (kind === 'not-checked') return help ?? adviseOnGap(gap);
  return kind === 'risk' && risk ? adviseOnRisk(risk, trigger) : null;
}
