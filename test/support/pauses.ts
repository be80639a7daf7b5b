import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { System } from '../../src/language/model/system.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { library } from './library.ts';

const workspace = new Workspace({ readText: () => undefined, library });
const uri = 'file:///pauses.dsys';

export function checkText(text: string, fixes = true) {
  workspace.setText(uri, text);
  return checkFile(workspace, uri, { fixes });
}

/** The first system of a text, which must be free of syntax and type errors. */
export function systemIn(text: string): System {
  const { findings, systems } = checkText(text, false);
  const errors = findings.filter(({ code, severity }) => severity === 'error' && code < 'DS3');
  if (errors.length > 0 || !systems[0]?.system) throw new Error(errors.map(({ code, message }) => `${code} ${message}`).join('\n'));
  return systems[0].system;
}
