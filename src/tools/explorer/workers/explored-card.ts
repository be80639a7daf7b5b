import type { CardRow } from '../../../analysis/views/datasheet/section.ts';
import { formatCount } from '../../../base/units.ts';
import type { ScenarioResult } from '../../../execution/simulator/result.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { DeploymentCard } from '../../../pipeline/api.ts';
import { caveatsOf, outcomeOf } from '../../../pipeline/exploration-outcome.ts';
import { PreparedSystem } from '../../../pipeline/prepared-system.ts';
import { type ExploreRequest, runExplorations } from './explore.ts';

/** The state limit for explorations that run automatically, which is about a second of work. */
export const smallStates = 50_000;

/** A card with the results of a system's small explorations, or null if it has none that can run. */
export function exploredCard(code: SystemCode, constants: ExploreRequest['constants'] = {}): DeploymentCard | null {
  if (code.explorations.length === 0) return null;
  const prepared = new PreparedSystem({ code }, constants);
  // Run them separately, so that an unsupported exploration doesn't block the others.
  const rows = code.explorations.flatMap(({ name }) =>
    runExplorations({ code, constants, scenarios: [name], maxStates: smallStates }, undefined, prepared).results.flatMap(rowOf),
  );
  if (rows.length === 0) return null;
  return {
    system: code.name,
    deployment: null,
    protocol: '',
    name: 'every run',
    members: prepared.system?.nodes.length ?? 0,
    faultModel: null,
    sections: [{ id: 'explored', title: 'Explored', rows, assumptions: [], sources: [] }],
  };
}

function rowOf(result: ScenarioResult): CardRow[] {
  const outcome = outcomeOf(result);
  if (!outcome) return [];
  const isTooLarge = !result.explored?.hunt && (result.explored?.states ?? 0) > smallStates;
  const brief = `more than ${formatCount(smallStates)} states`;
  const data = isTooLarge
    ? { ...outcome, claims: [`More than ${formatCount(smallStates)} states: run the exploration to get a result`], brief }
    : outcome;
  return [{ label: outcome.name, value: data.claims.join('; '), notes: caveatsOf(data).map((text) => `${text}.`), data }];
}
