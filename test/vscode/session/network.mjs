// As a user: see what splits a map, and play that in a run.

import { writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: a map gets its answer and its run';

const map = 'source,target\nOslo,Bergen\nBergen,Aarhus\nAarhus,Oslo\nAarhus,Hamburg\nHamburg,Berlin\nBerlin,Prague\nPrague,Hamburg\n';
const text = `system North {
  node site from "north.csv"
  faults One { crash 1 of site }
  requires stays_connected
}
`;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function network(workbench) {
  const { page } = workbench;
  await writeFile(path.join(workbench.workspace, 'north.csv'), map);
  await writeFile(path.join(workbench.workspace, 'north.dsys'), text);
  await workbench.openFile('north.dsys');
  await page.locator('.codelens-decoration a', { hasText: 'System view' }).first().click();
  const panel = await workbench.webview();
  await panel
    .getByText(/splits if/)
    .first()
    .waitFor();
  await workbench.picture('network-system');
  await panel.getByRole('button', { name: 'Simulate' }).click();
  await panel.locator('.frame-words', { hasText: /splits after.*are cut off from the other 3 nodes/ }).waitFor();
  await workbench.picture('network-run');
}
