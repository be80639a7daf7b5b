import type { Finding } from '../../../findings/finding.ts';
import type { SpecificationCode } from '../../../language/model/code.ts';
import { walkStatements } from '../../../language/model/walk.ts';

/** DS4037: an `assert` in a specification. The history checker also tries orders that never happened, so it ignores them. */
export function ignoredAsserts({ operations, functions }: SpecificationCode): Finding[] {
  const findings: Finding[] = [];
  for (const { body } of [...operations, ...functions]) {
    walkStatements(body, ({ kind, span }) => {
      if (kind !== 'assert') return;
      findings.push({
        code: 'DS4037',
        severity: 'warning',
        span,
        message: 'an `assert` in a specification is never checked',
        why: 'dsys tries the calls in many orders, including some that never happened, so a failed `assert` would prove nothing.',
        help: 'Let the operation reply with a value that shows the problem, or write an `invariant` in the protocol.',
      });
    });
  }
  return findings;
}
