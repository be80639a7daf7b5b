import { formatShare, listed } from '../../../base/units.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { Deployment, FaultModel } from '../../../language/model/system.ts';
import { describeMargin } from '../../wording/network-words.ts';
import type { RequirementScore } from '../requirements/scores.ts';

/* The sentences about the `requires` lines of a system. */

/** Where a goal holds, and by how much: "under `One` and `Two`: at most 7 hops". */
export function listMetCases(scores: readonly RequirementScore[]): string[] {
  const cases = scores.flatMap(({ faults: model, outcome }): { model: FaultModel | null; margin: string }[] => {
    if (outcome.holds !== true) return [];
    const { figures = [], load } = outcome;
    const margins = figures.flatMap((harm) => describeMargin(harm) ?? []);
    if (load?.busiest) margins.push(`the busiest ${load.busiest.kind} is at ${formatShare(load.busiest.utilization)}`);
    return [{ model: figures.length > 0 || load ? model : null, margin: joined([...new Set(margins)]) }];
  });
  return [...Map.groupBy(cases, ({ margin }) => margin)].map(([margin, same]) => {
    const names = same.flatMap(({ model }) => model?.name ?? []);
    return `${names.length > 0 ? `under ${listed(names)}` : 'when nothing fails'}${margin && `: ${margin}`}`;
  });
}

export function nameNetwork({ called, goal }: Deployment): string {
  return goal?.nodesText ? `\`${goal.nodesText}\` in \`${called}\`` : `\`${called}\``;
}
