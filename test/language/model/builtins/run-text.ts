import { pathToFileURL } from 'node:url';
import type { ScenarioResult } from '../../../../src/execution/simulator/result.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { type CheckReport, defaultLimits } from '../../../../src/pipeline/api.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import { runScenarios } from '../../../support/run-scenarios.ts';

const uri = pathToFileURL('/words.dsys').href;

/** A text checked. It may ask too much of its system, but must have no other errors. */
export function checkedText(text: string): CheckReport {
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(uri, text);
  const report = checkFile(workspace, uri);
  const errors = report.findings.filter(({ severity, code }) => severity === 'error' && !code.startsWith('DS3'));
  if (errors.length > 0) throw new Error(`${errors.map(({ message }) => message).join('\n')}\n${text}`);
  return report;
}

/** The runs of its scenarios. */
export function runText(text: string): readonly ScenarioResult[] {
  const code = checkedText(text).systems[0]?.code;
  if (!code) throw new Error('no system');
  const request = { code, scenarios: [], seed: null, runs: null, trace: true, constants: {}, limits: defaultLimits };
  return runScenarios(request).results;
}
