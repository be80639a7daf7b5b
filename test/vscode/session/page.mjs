// As a user: read about a finding by a click on its code.

export const name = 'session: the code of a finding opens its page, formatted';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function page(workbench) {
  const { page } = workbench;
  await workbench.openFile('too-small.dsys');
  await page.locator('.squiggly-error').first().waitFor();
  await workbench.showProblems('too-small.dsys');
  await page.locator('.markers-panel a', { hasText: 'DS3004' }).first().click();
  const preview = page.locator('iframe.webview.ready').contentFrame().locator('iframe#active-frame').contentFrame();
  await preview.getByRole('heading', { name: 'DS3004: faults that leave no quorum' }).waitFor();
  await workbench.picture('finding-page');
}
