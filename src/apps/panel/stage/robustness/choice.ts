import type { PictureName } from '../../../../output/diagram/pictures.ts';
import type { SystemView } from '../../../../output/editor-api/system-view.ts';
import type { Account } from '../account.ts';

/** Up to here, the links themselves can be drawn. */
const maxDrawnNodes = 500;

/** The curves lead for a goal on a large network, unless the headline or the user's click is about something else. */
export function addRobustnessPicture(
  others: readonly PictureName[],
  account: Account,
  system: SystemView | undefined,
): readonly PictureName[] {
  if (!system?.robustness || system.overview.topology?.planes) return others;
  const isLarge = (system.topology?.nodes.length ?? 0) > maxDrawnNodes;
  const fits = !system.overview.headline.explanation || account.explanation?.outcome.kind === 'split';
  return isLarge && fits && system.robustness.goals.length > 0 ? ['Robustness', ...others] : [...others, 'Robustness'];
}
