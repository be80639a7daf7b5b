import { describeFact } from '../../findings/words/facts.ts';
import type { Change } from '../../pipeline/diff/change.ts';

/** A change with the sentences that are shown below it. */
export type Entry<Shown extends Change> = Shown & { readonly details: readonly string[] };

/** One entry for each harm: that something survives less is a detail of its error. */
export function listEntries<Shown extends Change>(changes: readonly Shown[]): Entry<Shown>[] {
  const errors = changes.filter(({ finding }) => finding?.severity === 'error' && finding.outcomes);
  const findError = ({ system, weakened = [] }: Change): Change | undefined =>
    errors.find((error) => error.system === system && weakened.includes(error.finding?.service ?? error.finding?.deployment ?? ''));
  const byError = Map.groupBy(changes, findError);
  return (byError.get(undefined) ?? []).map((change) => ({
    ...change,
    details: [...(byError.get(change) ?? []).map(({ text }) => `${text}.`), ...listDetails(change)],
  }));
}

export function listDetails({ finding, before, fix }: Change): string[] {
  const facts = finding?.explanation?.facts ?? [];
  return [
    ...(facts.length > 0 ? [`Why: ${facts.map(describeFact).join(' ')}`] : []),
    ...(before ? [`Before: ${before.message}`] : []),
    ...(fix ? [`Fix: ${fix}.`] : []),
  ];
}
