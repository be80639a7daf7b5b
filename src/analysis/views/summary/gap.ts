import type { Span } from '../../../base/source.ts';
import { type GapName, gapId, type OpenItem, qualify } from '../../../findings/gap-names.ts';
import type { BudgetKind } from '../../../language/model/budget.ts';
import type { Deployment } from '../../../language/model/system.ts';

/** A question that the requirements and the fault models leave open. */
export interface Gap extends OpenItem {
  /** A clearer text for the terminal. */
  readonly briefText?: string;
  readonly span: Span;
}

/** The subject for a kind of budget. `slow` also stands for the budgets `pause` and `skew`. */
export function subjectOf(kind: BudgetKind): string {
  return kind === 'timing' ? 'slow' : kind;
}

export function withQualifiers(item: Gap, qualifiers: readonly string[]): Gap {
  return { ...item, gap: qualify(item.gap, qualifiers) };
}

export function deploymentGap({ called, nameSpan }: Deployment, name: GapName, text: string, subjects: readonly string[] = []): Gap {
  return { gap: gapId(name, [called, ...subjects]), text, span: nameSpan };
}
