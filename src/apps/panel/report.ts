// The page of an HTML report, which follows the browser's theme and shows everything when it is printed.

import type { SystemsView } from '../../output/editor-api/system-view.ts';
import { mountComparisons } from './compare/in-report.ts';
import { pictureOf } from './shared/picture.ts';
import { showStoredRun } from './stored-run.ts';
import { newChoices } from './system/host.ts';
import { mountSystems } from './system/mount.ts';

export function showReport(page: HTMLElement, view: SystemsView): void {
  const [dark, contrast] = [matchMedia('screen and (prefers-color-scheme: dark)'), matchMedia('screen and (prefers-contrast: more)')];
  // The style sheets know the themes by the classes that VS Code sets.
  const setTheme = (isDark: boolean, hasContrast: boolean): void => {
    const contrasting = isDark ? 'vscode-high-contrast' : 'vscode-high-contrast vscode-high-contrast-light';
    document.body.className = hasContrast ? contrasting : isDark ? 'vscode-dark' : 'vscode-light';
  };
  const followBrowser = (): void => setTheme(dark.matches, contrast.matches);
  for (const query of [dark, contrast]) query.addEventListener('change', followBrowser);
  followBrowser();
  if (view.run) {
    showStoredRun(page, view.run, { savePicture: download });
    return;
  }
  const choices = newChoices();
  const root = mountComparisons(page, view, choices);
  window.addEventListener('beforeprint', () => {
    setTheme(false, false);
    mountSystems(root, view, { choices, isComplete: true });
  });
  window.addEventListener('afterprint', () => {
    followBrowser();
    mountSystems(root, view, { choices });
  });
  mountSystems(root, view, { choices });
}

function download(parts: readonly Element[]): void {
  const href = `data:image/svg+xml,${encodeURIComponent(pictureOf(parts))}`;
  Object.assign(document.createElement('a'), { href, download: 'run.svg' }).click();
}
