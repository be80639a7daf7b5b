import { adviseOnRisk } from '../../analysis/harms/accept-lines.ts';
import { groupBy } from '../../base/group-by.ts';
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
  const isOpen = statements.some(({ kind, gap, lacksVerdict }) => lacksVerdict || (kind === 'not-checked' && gap?.name === 'no-faults'));
  const verdicts = statements
    .filter(({ kind }) => labels[kind] === null)
    .map((statement): StatementLine => {
      const { kind, text, recovery, namesSystem } = statement;
      const scope = isAlone || namesSystem ? '' : `\`${system}\`: `;
      return { kind, text: `${chooseMark(statement, isOpen)} ${file}${scope}${text}.`, ...(recovery && { recovery }) };
    });
  const unknown: StatementLine = { kind: 'not-checked', text: `? ${file}No guarantee is established for \`${system}\`.` };
  return [...(verdicts.length > 0 ? verdicts : [unknown]), ...listLimits(statements)];
}

function chooseMark({ kind, unmetGoals }: Statement, isOpen: boolean): string {
  if (kind === 'breaks') return '✗';
  return isOpen || unmetGoals ? '?' : '✓';
}

function listLimits(statements: readonly Statement[]): StatementLine[] {
  const byLabel = groupBy(statements, ({ kind }) => labels[kind]);
  return Object.values(labels).flatMap((label) => {
    const own = label === null ? [] : (byLabel.get(label) ?? []);
    return (label === labels.risk ? withSameRisksOnce(own) : own).flatMap((statement): StatementLine[] => {
      const { kind, text } = statement;
      const advice = advise(statement);
      return [{ kind, text: `${indent}${label}: ${text}` }, ...(advice ? [{ kind, text: `${indent}  ${advice}` }] : [])];
    });
  });
}

function advise({ kind, gap, risk, trigger }: Statement): string | null {
  if (kind === 'not-checked') return adviseOnGap(gap);
  return kind === 'risk' && risk ? adviseOnRisk(risk, trigger) : null;
}
