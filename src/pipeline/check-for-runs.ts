/* A command that only plays scenarios shows the errors of the check, but neither its warnings nor what it leaves open. */

import { once } from '../base/once.ts';
import type { Finding } from '../findings/finding.ts';
import { expectedInComments } from '../language/frontend/expected-in-comments.ts';
import type { Workspace } from '../language/frontend/workspace.ts';
import { expand } from '../language/model/expand/expand.ts';
import type { CheckedSystem, CheckReport } from './api.ts';
import { type CheckOptions, checkFile, errorsIn, soundSystems, unchecked } from './check.ts';

export interface RunCheck {
  /** The systems before their analysis, which decides nothing about their runs. */
  readonly expanded: CheckReport;
  /** Has the same errors and DS2111 as `checkFile`, but only a part of its other findings and of the summary. */
  readonly analyze: () => CheckReport;
}

export function checkForRuns(workspace: Workspace, uri: string, options: CheckOptions): RunCheck {
  const file = workspace.check(uri);
  const { constants = {} } = options;
  const expansions = new Map(soundSystems(file).map((code) => [code, expand(code, { constants })]));
  const systems = file.systems.map((code): CheckedSystem => {
    const { system = null, findings = [] } = expansions.get(code) ?? {};
    return { ...unchecked(code), system, findings, runnable: system !== null && errorsIn(findings) === 0 };
  });
  const findings = [...file.findings, ...systems.flatMap((system) => system.findings)];
  const expanded: CheckReport = { uri, text: file.text, findings, ownFindings: file.findings, lowered: [], systems };
  const timing = mayFailOnTiming(expanded, options);
  const check = (fixes: boolean): CheckReport => checkFile(workspace, uri, { ...options, expansions, fixes, draws: false, timing });
  const analyze = once(() => {
    const report = check(false);
    return report.findings.some(isShownByRuns) ? check(true) : report;
  });
  return { expanded, analyze };
}

export function isShownByRuns({ severity, code }: Finding): boolean {
  return severity === 'error' || code === 'DS2111';
}

/** `dsys.json` can make an error of any warning, and the absence of an expected finding is one. */
function mayFailOnTiming({ uri, text, systems }: CheckReport, { severities = {} }: CheckOptions): boolean {
  const expected = [...expectedInComments(uri, text), ...systems.flatMap(({ code }) => code.expectedFindings)];
  return Object.values(severities).includes('error') || expected.some(({ code }) => code.startsWith('DS34'));
}
