import type { Fact } from '../../../findings/explanation/explanation.ts';

/** Facts that hold on one side of a split network. The nodes that it lacks may be `working` on another side. */
export function placeOnSide(facts: readonly Fact[], part: 'largest' | 'own', working: readonly string[]): Fact[] {
  const isWorking = new Set(working);
  return facts.map((fact) => {
    if (!fact.nodes?.some((node) => isWorking.has(node))) return fact;
    if (fact.kind === 'too-few') return { ...fact, part };
    return fact.kind === 'down' && fact.state === 'down' ? { ...fact, state: 'unreachable' } : fact;
  });
}
