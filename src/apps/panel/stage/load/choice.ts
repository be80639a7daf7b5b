import type { PictureName } from '../../../../output/diagram/pictures.ts';
import type { SystemView } from '../../../../output/editor-api/system-view.ts';
import type { PlayedRun } from '../../../../output/editor-api/view-model.ts';

/** The loads lead if the headline is about them, or if nothing is wrong and the system is only a network. */
export function addLoadPicture(others: readonly PictureName[], run: PlayedRun, system: SystemView | undefined): readonly PictureName[] {
  if (!(system ?? run).loads) return others;
  const facts = (system?.overview.headline ?? run.summary)?.explanation?.facts ?? [];
  const isAboutLoad = facts.some(({ kind }) => kind === 'link-load' || kind === 'line-load');
  const isCalm = system ? facts.length === 0 : run.verdicts.every(({ passed }) => passed);
  const isBare = system ? system.map === null : run.scene.sent.timesMs.length + run.scene.requests.length === 0;
  return isAboutLoad || (isCalm && isBare) ? ['Load', ...others] : [...others, 'Load'];
}
