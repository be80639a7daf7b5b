import { groupBy } from '../../../base/group-by.ts';
import { listed } from '../../../base/units.ts';
import type { Deployment, FaultModel } from '../../../language/model/system.ts';
import { describeMargin } from '../../wording/network-words.ts';
import { joined } from '../../wording/words.ts';
import type { RequirementScore } from '../requirements/scores.ts';

/* The sentences about the `requires` lines of a system. */

/** Where a goal holds, and by how much: "under `One` and `Two`: at most 7 hops". */
export function listMetCases(scores: readonly RequirementScore[]): string[] {
  const cases = scores.flatMap(({ faults: model, outcome }): { model: FaultModel | null; margin: string }[] => {
    if (outcome.holds !== true) return [];
    const { figures = [] } = outcome;
    return [
      { model: figures.length > 0 ? model : null, margin: joined([...new Set(figures.flatMap((harm) => describeMargin(harm) ?? []))]) },
    ];
  });
  return [...groupBy(cases, ({ margin }) => margin)].map(([margin, same]) => {
    const names = same.flatMap(({ model }) => model?.name ?? []);
    return `${names.length > 0 ? `under ${listed(names)}` : 'when nothing fails'}${margin && `: ${margin}`}`;
  });
}

export function nameNetwork({ called, goal }: Deployment): string {
  return goal?.nodesText ? `\`${goal.nodesText}\` in \`${called}\`` : `\`${called}\``;
}
