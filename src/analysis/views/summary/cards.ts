import { WeakMemo } from '../../../base/memo.ts';
import type { ResilienceCard } from '../../checks/resilience.ts';

const byDeployment = new WeakMemo<readonly ResilienceCard[], ReadonlyMap<number, readonly ResilienceCard[]>>();

/** The cards of one deployment, by its index. */
export function cardsOf(cards: readonly ResilienceCard[], deployment: number): readonly ResilienceCard[] {
  return byDeployment.get(cards, () => Map.groupBy(cards, (card) => card.deployment)).get(deployment) ?? [];
}
