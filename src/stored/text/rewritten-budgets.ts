import { contains, type Span } from '../../base/source.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { listSplitBudgets, rewriteAsOutage, splitSlowBudget } from '../../language/frontend/budget-edits.ts';
import type { File } from '../../language/frontend/generated/ast.ts';
import { spanOf } from '../../language/frontend/syntax.ts';
import type { BudgetCode, SystemCode } from '../../language/model/system-code.ts';
import { findAll } from './respellings.ts';

/** A budget that has become one or more others. */
export interface RewrittenBudget {
  /** What replaces it, in the upgraded text. */
  readonly span: Span;
  /** How many of its attributes are gone. */
  readonly dropped: number;
  /**
   * How the new budgets differ. `separate`: each has nodes of its own, where one node had all the faults. `no-slowdown`: the
   * unwritten `factor` of 10 is gone. `outage`: a scenario spends the budget with `outage` instead of `crash`.
   */
  readonly change: 'separate' | 'no-slowdown' | 'outage' | null;
}

/** Gives each fault a budget of its own. */
export function rewriteBudgets(file: File): { readonly edits: TextEdit[]; readonly rewritten: RewrittenBudget[] } {
  let shift = 0;
  const edits: TextEdit[] = [];
  const rewritten = findAll(file, 'Budget').flatMap((budget): RewrittenBudget[] => {
    const own = [...splitSlowBudget(budget), ...rewriteAsOutage(budget)];
    if (own.length === 0) return [];
    edits.push(...own);
    const { uri, start, end } = spanOf(budget);
    const shiftBefore = shift;
    for (const { span, text } of own) shift += text.length - (span.end - span.start);
    const span = { uri, start: start + shiftBefore, end: end + shift };
    const parts = listSplitBudgets(budget);
    if (parts.length === 0) return [{ span, dropped: 0, change: budget.unit?.startsWith('zone') ? 'outage' : null }];
    const written = budget.attributes?.items ?? [];
    const dropped = written.length - parts.flatMap(({ attributes }) => attributes).length;
    if (!written.some(({ name }) => name === 'factor')) return [{ span, dropped, change: 'no-slowdown' }];
    return [{ span, dropped, change: parts.length > 1 ? 'separate' : null }];
  });
  return { edits, rewritten };
}

/** Adds the budgets with as many spans as they had before the upgrade, because stored runs name spans by their number. */
export function withStoredBudgets(code: SystemCode, rewritten: readonly RewrittenBudget[]): SystemCode {
  const storedFaultModels = code.faultModels.map((model) => ({
    ...model,
    budgets: model.budgets.flatMap((budget): BudgetCode[] => {
      const line = rewritten.find(({ span }) => contains(span, budget.span));
      if (!line || !('count' in budget)) return [budget];
      const parts = model.budgets.filter(({ span }) => contains(line.span, span));
      if (budget !== parts[0]) return [];
      const kept = parts.flatMap((part) => ('attributes' in part ? part.attributes : []));
      const value = { kind: 'literal', value: 1, type: budget.count.type, span: budget.span } as const;
      const dropped = Array.from({ length: line.dropped }, () => ({ name: '', value, span: budget.span }));
      return [{ ...budget, attributes: [...kept, ...dropped] }];
    }),
  }));
  return { ...code, storedFaultModels };
}
