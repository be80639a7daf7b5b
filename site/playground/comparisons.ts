import { uniqueBy } from '../../src/base/unique-by.ts';
import type { ScenarioInfo } from '../../src/output/editor-api/messages.ts';

export type Runnable = ScenarioInfo & { readonly compares?: true };

/** Puts `Chain.Calm`, which compares all alternatives, before `Chain/A.Calm`. */
export function addComparisons(scenarios: readonly ScenarioInfo[]): Runnable[] {
  const all = scenarios.flatMap((each): Runnable[] => {
    const [system = ''] = each.system.split('/');
    const sharing = scenarios.filter((other) => other.scenario === each.scenario && other.system.startsWith(`${system}/`));
    return sharing.length > 1 && !each.explores ? [{ ...each, system, compares: true }, each] : [each];
  });
  return uniqueBy(all, ({ system, scenario }) => `${system}.${scenario}`);
}
