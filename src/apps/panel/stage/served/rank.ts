import type { Explanation, Fact, Outcome } from '../../../../base/explanation/explanation.ts';
import type { Served } from '../../../../output/editor-api/call-counts.ts';
import type { Footage, Rank } from '../figure/footage.ts';

const callOutcomes: readonly Outcome['kind'][] = ['calls-fail', 'calls-overdue', 'calls-answered', 'latency', 'stalls'];
/** Other pictures show members and the loads of links. */
const otherFacts: readonly Fact['kind'][] = ['too-few', 'overlap', 'quorum-split', 'wrong-side', 'link-load', 'line-load'];

export function rankServed({ run: { summary }, account: { explanation }, isPredicted }: Footage): Rank {
  if (isPredicted || !summary?.served) return null;
  if (!explanation || !isAboutCalls(explanation, summary.served)) return 'follows';
  // The author of a protocol that works wants to see its messages.
  if (summary.hasOwnProtocol && summary.result === 'holds') return 'follows';
  return explanation.facts.some(({ kind, links }) => otherFacts.includes(kind) || links?.length) ? 'follows' : 'leads';
}

/** The outage of a whole service follows from its needs, and not from its calls. */
function isAboutCalls({ subject, outcome }: Explanation, { rows }: Served): boolean {
  if (outcome.kind === 'down-for') return outcome.caller !== undefined && rows.some(({ name }) => name === subject.name);
  return outcome.kind === 'figure' ? rows.some(({ isMissed }) => isMissed) : callOutcomes.includes(outcome.kind);
}
