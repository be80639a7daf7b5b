import { compareValues } from '../../analysis/scorecard/compare.ts';
import { inBoth, type Versions } from '../../base/versions.ts';
import type { Finding } from '../../findings/finding.ts';
import { phraseFacts } from '../../findings/words/facts.ts';
import { figuresOf, type Growth, type KnownFinding } from './findings.ts';

/** The numbers of findings that measure the harm, so that more is worse. */
const harmNumbers: readonly string[] = [
  ...['downtime', 'longest_stop', 'affected_share', 'exposed_share', 'utilisation', 'amplified'],
  ...['utilization', 'late', 'failures', 'mean', 'p50', 'p90', 'p99', 'p999', 'max'],
];

/**
 * Whether the finding names only one example of the failures that cause it. Its words depend on the order of the declarations, and
 * survival.ts compares all of these failures instead.
 */
function isAboutFailures({ code, caller, witness }: Finding): boolean {
  return caller !== undefined || code === 'DS3901' || code === 'DS3905' || (code === 'DS3004' && witness?.kind === 'fault-set');
}

/**
 * Whether a finding of a specification has grown.
 * @param keepsNames whether no declaration was renamed or reordered, so that the same problem has the same message.
 */
export function specificationGrowth(pair: Versions<KnownFinding>, keepsNames = false): ReturnType<Growth> {
  const { old, now } = pair;
  const numbers = inBoth(pair, ({ finding }) => finding.numbers ?? {});
  const harms = harmNumbers.filter((name) => name in numbers.old || name in numbers.now);
  // A number is left out if it has no limit.
  const grows = (name: string): boolean =>
    compareValues(
      inBoth(numbers, (each) => each[name] ?? Infinity),
      0,
    ) === 'worse';
  // The yearly downtime is compared for every service, whether or not it misses a goal.
  if (now.finding.code === 'DS3903') return 'no';
  // fault-models.ts compares what a budget reaches.
  if (now.finding.code === 'DS2107') return 'no';
  if (harms.some(grows)) return 'worse';
  if (harms.length > 0 || (isAboutFailures(old.finding) && isAboutFailures(now.finding))) return 'no';
  if (now.finding.severity === 'information' && !now.finding.expected) return 'no';
  if (accountOf(old.finding) === accountOf(now.finding)) return 'no';
  const isSame = old.finding.requirementIndex === now.finding.requirementIndex && figuresOf(old.finding) === figuresOf(now.finding);
  const extent = inBoth(pair, ({ finding }) => extentOf(finding));
  if (!isSame || extent.now > extent.old) return 'unknown';
  // Without figures, only a new name or a smaller extent shows that the difference is harmless.
  return keepsNames && extent.now === extent.old && !now.finding.figures?.length ? 'unknown' : 'no';
}

/** All that a finding says. The message of a harm has only one of its facts. */
function accountOf({ message, explanation, figures }: Finding): string {
  return explanation ? `${message} ${phraseFacts(explanation.facts)} ${figures}` : message;
}

/** How many nodes and declarations a finding points to. */
function extentOf({ witness, labels = [] }: Finding): number {
  return labels.length + (witness?.kind === 'nodes' ? witness.nodes.length : 0);
}
