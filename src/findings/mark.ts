import type { Finding } from './finding.ts';
import { fateOf } from './gap-fates.ts';
import type { Result, Statement } from './statement.ts';

/** What is known about some promises: all hold (✓), one is broken (✗), or none is broken and one is open (?). */
export type Mark = Result['kind'];

export const markSigns: Readonly<Record<Mark, string>> = { holds: '✓', breaks: '✗', 'not-checked': '?' };

interface Evidence {
  readonly findings?: readonly Pick<Finding, 'severity'>[];
  /** The marks of scenarios and explorations. Null stands for one that promises nothing. */
  readonly runs?: readonly (Mark | null)[];
  readonly statements: readonly Statement[];
}

/** The worst mark of the promises of a system, a scenario or a report. */
export function markOf({ findings = [], runs = [], statements }: Evidence): Mark {
  if (findings.some(({ severity }) => severity === 'error')) return 'breaks';
  if (runs.includes('breaks') || statements.some(({ kind }) => kind === 'breaks')) return 'breaks';
  if (runs.includes('not-checked') || statements.some(isOpenPromise)) return 'not-checked';
  return 'holds';
}

export function isOpenPromise({ kind, gap, lacksVerdict }: Statement): boolean {
  return lacksVerdict === true || (kind === 'not-checked' && fateOf(gap) !== 'hint');
}

/** Whether it names something that was not checked, and that the file doesn't promise. */
export function isHint(statement: Statement): boolean {
  return statement.kind === 'not-checked' && !isOpenPromise(statement);
}

/** Null for a hint or a premise. */
export function markOfStatement(statement: Statement): Mark | null {
  const { kind, isPartial } = statement;
  if (kind === 'holds') return isPartial ? 'not-checked' : 'holds';
  if (kind === 'breaks') return 'breaks';
  return kind === 'not-checked' && isOpenPromise(statement) ? 'not-checked' : null;
}

/** Takes the ✓ from a claim whose system has an open promise. */
export function asPartial(statement: Statement): Statement {
  return statement.kind === 'holds' ? { ...statement, isPartial: true } : statement;
}
