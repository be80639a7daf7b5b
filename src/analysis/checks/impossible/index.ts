import type { Finding } from '../../../findings/finding.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { nonterminatingRuns } from './nontermination.ts';
import { splitAvailability } from './split-availability.ts';

/** DS37xx, except `tooFewMembers`: guarantees that provably no protocol can give under the system's timing and faults. */
export function impossibilityFindings(checked: SystemUnderCheck): Finding[] {
  return [...nonterminatingRuns(checked), ...splitAvailability(checked)];
}
