import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { Repair, SystemRepair } from '../../../src/findings/repair.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { thorough } from '../../../src/pipeline/api.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { repairOf } from '../../../src/pipeline/repair/repair.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

export const workspace = new Workspace({
  readText: () => undefined,
  library: nodeLibrary(new URL('../../../package.json', import.meta.url).pathname),
});
export const uri = 'file:///repair.dsys';

export const reported = (name: string) => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');

export function reportOn(text: string, fixes = false) {
  workspace.setText(uri, text);
  return checkFile(workspace, uri, { effort: thorough, fixes });
}

export const errorsOf = (text: string) =>
  reportOn(text).findings.flatMap(({ severity, expected, message }) => (severity === 'error' && !expected ? message : []));

export function repairFile(text: string, run = runScenarios): Repair {
  const steps = repairOf({ workspace, uri, text });
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    if (step.value) step.value.receive(run(step.value.request));
  }
}

/** The repair of the only system. Whatever is called repaired must pass, and nothing else may be changed. */
export function repaired(text: string): SystemRepair & { text: string } {
  const { systems, text: after } = repairFile(text);
  expect(systems).toHaveLength(1);
  if (systems[0]!.outcome === 'repaired') expect(errorsOf(after)).toEqual([]);
  else if (systems[0]!.outcome === 'partial') expect(errorsOf(after).length).toBeLessThan(errorsOf(text).length);
  else expect(after).toBe(text);
  return { ...systems[0]!, text: after };
}
