// What each fault model leaves of a network, with the facts that tell it.

import { findFact } from '../../../../findings/explanation/explanation.ts';
import type { RobustnessCase } from '../../../../output/editor-api/system-view.ts';
import type { Film } from '../film.ts';

export interface ModelOutcome extends RobustnessCase {
  readonly survivors: number;
  /** The shares of all nodes that fail, and of the survivors that stay connected. */
  readonly lost: number;
  readonly share: number;
  readonly isMissed: boolean;
  /** Whether the headline is about it. */
  readonly isTold: boolean;
}

/** That of the headline comes first, and then the worst. */
export function listOutcomes({ system, topology, account: { explanation } }: Film): ModelOutcome[] {
  const { cases = [], goals = [] } = system?.robustness ?? {};
  const model = explanation?.trigger.model;
  const split = explanation?.subject.kind === 'network' ? findFact(explanation.facts, 'split') : undefined;
  const outcomes = cases.map((own): ModelOutcome => {
    const goal = goals.find((each) => each.model === own.model);
    // The check may have searched longer, or have stopped at the first split.
    const isTold = split !== undefined && own.model === model && goal !== undefined;
    const sizes = isTold ? split.sizes : own.sizes;
    const survivors = sizes.reduce((sum, size) => sum + size, 0);
    const share = survivors === 0 ? 1 : sizes[0]! / survivors;
    const isExact = own.isExact && (own.mean !== null || sizes[0] === own.sizes[0]);
    return {
      ...own,
      sizes,
      survivors,
      share,
      isTold,
      isExact,
      lost: 1 - survivors / topology.nodes.length,
      isMissed: share < (goal?.share ?? 0),
    };
  });
  return outcomes.sort((a, b) => Number(b.isTold) - Number(a.isTold) || a.share - b.share);
}
