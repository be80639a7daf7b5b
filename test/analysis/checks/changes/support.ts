import { checkChange } from '../../../../src/analysis/checks/changes/index.ts';
import type { ChangeVerdict } from '../../../../src/analysis/checks/changes/verdict.ts';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import { ChangeTrials, type Plan } from '../../../../src/pipeline/simulate-change.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';

const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
const uri = 'file:///change.dsys';

export function checked(text: string, effort = 20) {
  workspace.setText(uri, text);
  const report = checkFile(workspace, uri, { effort });
  const summary = (kind: string) => summaryOf(report, { scenarios: 'skipped' }).flatMap((each) => (each.kind === kind ? each.text : []));
  const findings = report.findings.filter(({ code }) => /^DS(395|1|0|209)/.test(code));
  return {
    report,
    findings,
    summary,
    verdict: report.systems[0]?.changes?.[0] as ChangeVerdict,
    steps: report.systems[0]?.changes?.[0]?.steps.map(({ text }) => text),
  };
}

export function planned(text: string) {
  const { code, system } = checked(text, 1).report.systems[0]!;
  return checkChange({ code, system: system!, effort: 20, leaveOpen: () => {} }, code.changes![0]!).plan!;
}

/** Makes the runs of a step in this thread. */
export function simulateStep(plan: Plan, step: number, seeds: number) {
  const trials = new ChangeTrials(plan);
  const results = trials.listRuns(step, seeds).map((run) => trials.run(run));
  return trials.conclude(step, results);
}
