import type { Explanation, Fact } from '../explanation/explanation.ts';
import { phraseFact } from './facts.ts';
import { capitalised } from './grammar.ts';
import { writeHeadline } from './headline.ts';
import { joinParts, type SentencePart, splitDifference, splitEquivocation } from './violations.ts';

const openings: readonly (Fact['kind'] | undefined)[] = ['state', 'difference', 'equivocation'];

/** The facts of a violation, for a view that names the property elsewhere. Without the values of a node, they need the headline. */
export function splitCause(explanation: Explanation): SentencePart[] {
  const sentences = explanation.facts.map(splitFact);
  if (!openings.includes(explanation.facts[0]?.kind)) sentences.unshift([{ text: writeHeadline(explanation) }]);
  return sentences.flatMap(([first, ...rest], at) => [
    { text: `${at > 0 ? ' ' : ''}${capitalised(first?.text ?? '')}` },
    ...rest,
    { text: '.' },
  ]);
}

export function writeCause(explanation: Explanation): string {
  return joinParts(splitCause(explanation));
}

export function splitFact(fact: Fact): SentencePart[] {
  if (fact.kind === 'difference') return splitDifference(fact);
  return fact.kind === 'equivocation' ? splitEquivocation(fact) : [{ text: phraseFact(fact) }];
}
