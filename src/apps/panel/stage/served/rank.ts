import type { Explanation, Fact, Outcome } from '../../../../findings/explanation/explanation.ts';
import { countSteps, type Served } from '../../../../output/editor-api/call-counts.ts';
import type { Footage, Rank } from '../figure/footage.ts';

const callOutcomes: readonly Outcome['kind'][] = ['calls-fail', 'calls-overdue', 'calls-answered', 'latency', 'stalls'];
/** Fewer calls say nothing, unless some fail or are late. */
export const minCalls = 20;
const otherFacts: readonly Fact['kind'][] = ['too-few', 'overlap', 'quorum-split', 'wrong-side', 'link-load', 'line-load'];

export function rankServed({ run: { summary }, account: { explanation }, isPredicted }: Footage): Rank {
  if (isPredicted || !summary?.served) return null;
  if (!explanation || !isAboutCalls(explanation, summary.served)) return 'follows';
  const { good, total } = countSteps(summary.served.rows.flatMap(({ steps }) => steps));
  if (good === total && total < minCalls) return 'follows';
  return explanation.facts.some(needsOtherPicture) ? 'follows' : 'leads';
}

/** Other pictures show members, links, and the services in the middle of a chain of needs. */
function needsOtherPicture(fact: Fact): boolean {
  return otherFacts.includes(fact.kind) || Boolean(fact.links?.length) || (fact.kind === 'needs' && fact.chain.length > 1);
}

/** The outage of a whole service follows from its needs, and not from its calls. */
function isAboutCalls({ subject, outcome }: Explanation, { rows }: Served): boolean {
  if (outcome.kind === 'down-for') return outcome.caller !== undefined && rows.some(({ name }) => name === subject.name);
  return outcome.kind === 'figure' ? rows.some(({ isMissed }) => isMissed) : callOutcomes.includes(outcome.kind);
}
