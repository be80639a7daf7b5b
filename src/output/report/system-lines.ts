import { adviseOnRisk } from '../../analysis/harms/accept-lines.ts';
import { groupBy } from '../../base/group-by.ts';
import { isHint, markOf, markSigns } from '../../base/mark.ts';
import type { ByKind, Statement } from '../../base/statement.ts';
import { adviseOnGap } from './gap-advice.ts';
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
}

/** The verdict on one system, and below it what limits that. */
export function systemLines(statements: readonly Statement[], { system, path, isAlone }: SystemPlace): StatementLine[] {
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
  return [...(verdicts.length > 0 ? verdicts : [unclaimed]), ...listLimits(statements)];
}

function listLimits(statements: readonly Statement[]): StatementLine[] {
  const byLabel = groupBy(statements, ({ kind }) => labels[kind]);
  return Object.values(labels).flatMap((label) => {
    const own = label === null ? [] : (byLabel.get(label) ?? []);
    return (label === labels.risk ? withSameRisksOnce(own) : own).flatMap((statement): StatementLine[] => {
      const { kind, text } = statement;
      const advice = advise(statement);
      const lead = isHint(statement) ? `hint, ${label}` : label;
      return [{ kind, text: `${indent}${lead}: ${text}` }, ...(advice ? [{ kind, text: `${indent}  ${advice}` }] : [])];
    });
  });
}

function advise({ kind, gap, help, risk, trigger }: Statement): string | null {
  if (kind === 'not-checked') return help ?? adviseOnGap(gap);
  return kind === 'risk' && risk ? adviseOnRisk(risk, trigger) : null;
}
