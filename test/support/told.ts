import type { Fact, FactOf } from '../../src/findings/explanation/explanation.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { headlineOf, listReasons, listRemarks } from '../../src/findings/words/findings.ts';

/** The facts and asides of one kind, also those of further harms. */
export function factsOf<Kind extends Fact['kind']>(finding: Finding | undefined, kind: Kind): FactOf<Kind>[] {
  const explanations = [finding, ...(finding?.further ?? [])].flatMap((each) => each?.explanation ?? []);
  return explanations.flatMap(({ facts, asides = [] }) => [...facts, ...asides]).filter((fact): fact is FactOf<Kind> => fact.kind === kind);
}

/** The headline with all reasons and remarks, for tables of cases. A `message` has only one fact. */
export function told(finding: Finding | undefined): string {
  if (!finding?.explanation) return finding?.message ?? '';
  return [`${headlineOf(finding)}.`, ...listReasons(finding), ...listRemarks(finding)].join(' ');
}
