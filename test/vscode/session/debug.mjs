// As a user: step through a run in the debugger, and see the panel follow.

export const name = 'session: debug a run, and the panel follows';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function debug(workbench) {
  const { page } = workbench;
  await workbench.openFile('faults.dsys');
  await page.locator('.editor-actions a[aria-label^="Debug Simulation"]').first().click();
  const toolbar = page.locator('.debug-toolbar');
  // A run is made first.
  await toolbar.waitFor({ timeout: 90_000 });
  // No breakpoint is set: it stands where the property breaks.
  const line = page.locator('.debug-top-stack-frame-line, .debug-focused-stack-frame-line').first();
  await line.waitFor();
  const panel = await workbench.webview();
  const cursor = panel.locator('.stage .now');
  await cursor.filter({ hasText: '2.8s' }).waitFor();
  await workbench.picture('debug-at-violation');
  await toolbar.locator('[aria-label^="Step Back"]').click();
  // The step before was at the same time, on another node.
  await page.locator('.debug-call-stack', { hasText: 'on Alive at 2.701s' }).waitFor();
  await toolbar.locator('[aria-label^="Reverse"]').click();
  await cursor.filter({ hasNotText: '2.8s' }).waitFor();
  await workbench.picture('debug-stepped-back');
  await toolbar.locator('[aria-label^="Stop"]').click();
  await toolbar.waitFor({ state: 'hidden' });
}
