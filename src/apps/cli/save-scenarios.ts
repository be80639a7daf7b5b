import { fileURLToPath } from 'node:url';
import type { Finding } from '../../findings/finding.ts';
import type { Checker } from '../api/checker.ts';
import { UsageError } from '../api/exit-code.ts';
import { rewrite } from './rewrite.ts';

/** Writes a file with added scenarios. A variant runs the scenarios of its base too, and may lack the copies that they name. */
export function saveScenarios(checker: Checker, uri: string, before: string, after: string): void {
  const listErrors = (text: string): Finding[] => checker.fileAs(uri, text).proposed.filter(({ severity }) => severity === 'error');
  const known = new Set(listErrors(before).map(({ message }) => message));
  const error = listErrors(after).find(({ message }) => !known.has(message));
  if (error) {
    throw new UsageError(
      `nothing was saved, because a variant would inherit a scenario that doesn't fit it: ${error.message}; declare a variant for these scenarios, such as \`system Tests = BASE\`, and name it with --system`,
    );
  }
  rewrite(fileURLToPath(uri), before, after);
}
