/* Both judges on one text, in the calling thread. */
import { fateOf } from '../../src/findings/gap-fates.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { RunRequest } from '../../src/pipeline/api.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { addRuns } from '../../src/pipeline/promises/judge.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { library } from './library.ts';
import { readMap } from './map-files.ts';
import { runScenarios } from './run-scenarios.ts';

const workspace = new Workspace({ readText: readMap, library });

export async function judge(text: string, command: 'check' | 'test' = 'check', uri = 'file:///promised.dsys') {
  workspace.setText(uri, text);
  const fileAs = (other: string) => {
    workspace.setText(`${uri}~`, other);
    return workspace.check(`${uri}~`);
  };
  const requests: RunRequest[] = [];
  const play = async (request: RunRequest) => {
    requests.push(request);
    return runScenarios(request);
  };
  const report = await addRuns(checkFile(workspace, uri, { fixes: false, effort: 20 }), { command, fileAs, play });
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  const statements = summaryOf(report, { scenarios: 'apart' });
  const open = statements.flatMap(({ kind, gap }) => (kind === 'not-checked' && fateOf(gap) !== 'hint' ? gap : []));
  const withoutErrors = open.length > 0 ? 'open' : 'holds';
  const mark = errors.length > 0 ? 'breaks' : withoutErrors;
  return { report, errors, open, mark, requests };
}
