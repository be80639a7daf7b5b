import { fileURLToPath } from 'node:url';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { type Planted, readKnownBugs } from './known-bugs.ts';

export type { Planted };

export function plantedBugs(): Planted[] {
  return readKnownBugs(fileURLToPath(new URL('../..', import.meta.url)));
}

/** The whole specification of a bug, such as `R14-no-sessions`. */
export function plantedText(name: string): string {
  return plantedBugs().find((bug) => bug.name === name)!.text;
}

/** The system with the protocol as planted or as its twin has it, which has scenarios or explorations; the checks must leave it runnable. */
export function systemWith(planted: Planted, protocol: string, what: 'scenarios' | 'explorations' = 'scenarios'): SystemCode {
  const uri = `file:///planted/${planted.name}.dsys`;
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  workspace.setText(uri, `${protocol}\n\n${planted.system}`);
  const { systems, findings } = checkFile(workspace, uri, { fixes: false });
  // The system that is explored may have a scenario of its own, from whose end the exploration starts.
  const [system, ...others] = systems.filter(
    ({ code }) => code[what].length > 0 && (what === 'explorations' || !code.explorations.some(({ from }) => from)),
  );
  if (others.length > 0 || !system?.runnable) {
    const errors = findings.filter(({ severity }) => severity === 'error').map(({ message }) => message);
    throw new Error(`${planted.name} is not one system that runs: ${errors.join('; ')}`);
  }
  return system.code;
}
