import type { Fact } from '../explanation/explanation.ts';
import { capitalised, type FactTable, type FactWords, toSentence } from './grammar.ts';
import { linkLoadFacts } from './link-load-facts.ts';
import { loadFacts } from './load-facts.ts';
import { networkFacts } from './network-facts.ts';
import { quorumFacts } from './quorum-facts.ts';
import { recoveryFacts } from './recovery-facts.ts';
import { runFacts } from './run-facts.ts';
import { scopeFacts } from './scope-facts.ts';
import { serviceFacts } from './service-facts.ts';

const words: FactTable<Fact> = {
  ...serviceFacts,
  ...quorumFacts,
  ...networkFacts,
  ...recoveryFacts,
  ...loadFacts,
  ...linkLoadFacts,
  ...scopeFacts,
  ...runFacts,
};

/** To follow a colon: in lower case, and without a full stop. */
export function phraseFact(fact: Fact): string {
  return (words[fact.kind] as FactWords<Fact>).sentence(fact);
}

export function describeFact(fact: Fact): string {
  return toSentence(phraseFact(fact));
}

/** Several facts, to follow a colon. */
export function phraseFacts(facts: readonly Fact[]): string {
  return facts.map(phraseFact).join('; ');
}

/** What stands below the line of a fact. */
export function labelFact(fact: Fact): string {
  return (words[fact.kind] as FactWords<Fact>).label?.(fact) ?? phraseFact(fact);
}

/** Several sentences, to follow a label such as "Why:". The last has no full stop. */
export function phraseReasons(facts: readonly Fact[]): string {
  return facts.map((fact, at) => (at === 0 ? phraseFact(fact) : capitalised(phraseFact(fact)))).join('. ');
}
