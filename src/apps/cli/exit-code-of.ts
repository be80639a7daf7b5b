import type { Mark } from '../../findings/mark.ts';
import { type CommandFailure, markOfFailure } from '../../output/report/statements.ts';
import { ExitCode } from '../api/exit-code.ts';

export const markExitCodes: Readonly<Record<Mark, number>> = {
  holds: ExitCode.good,
  breaks: ExitCode.specification,
  'not-checked': ExitCode.stopped,
};

export function exitCodeOf(failure: CommandFailure | null): number {
  return failure?.kind === 'unread' ? ExitCode.usage : markExitCodes[markOfFailure(failure)];
}
