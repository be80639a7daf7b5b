import type { Result } from '../../findings/statement.ts';
import type { Style } from './style.ts';

/** The word in front of a scenario, an exploration or one of their verdicts. */
export const resultWords: Readonly<Record<Result['kind'], string>> = { holds: 'pass', breaks: 'FAIL', 'not-checked': 'open' };

export function resultMark(kind: Result['kind'], style: Style): string {
  return { holds: style.green, breaks: style.red, 'not-checked': style.yellow }[kind](resultWords[kind]);
}
