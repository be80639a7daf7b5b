// The results of the server, as the Testing view tells them.

import { counted } from '../../base/units.ts';
import { markSigns } from '../../findings/mark.ts';
import type { Based } from '../../output/editor-api/basis.ts';
import type { FileTestResult, RunResult } from '../../output/editor-api/messages.ts';

export interface Outcome extends Based, Pick<FileTestResult, 'problems'> {
  /** Null if nothing is promised. */
  readonly mark: FileTestResult['mark'] | null;
  /** For the output of the test. */
  readonly lines: readonly string[];
  /** It follows the test's name. */
  readonly note?: string | undefined;
}

const results = { holds: 'passed', breaks: 'failed', 'not-checked': 'open' } as const;
const openNote = `${markSigns['not-checked']} open`;

export function describeRun(run: RunResult): Outcome {
  const { basis, mark = null, explored, seeds, schedule, summary, sweep, notChecked = [] } = run;
  const order = schedule ? `, with the schedule ${schedule}` : '';
  const result = explored ? explored.claims.join('; ') : `${mark ? results[mark] : 'ran'} (${counted(seeds, 'seed')}${order})`;
  const gaps = notChecked.map((text) => `not checked: ${text}`);
  const lines = [
    result,
    (sweep ?? summary)?.sentence ?? [],
    (!sweep && summary?.needsReason && summary.reason) || [],
    gaps,
    (explored?.assumed ?? []).map((text) => `assumed: ${text}`),
  ].flat();
  const failures = mark === 'breaks' ? listFailures(run) : [];
  const problems = failures.length > 0 ? failures : [{ text: [result, ...gaps].join('\n'), place: null }];
  return { basis, mark, lines, problems, note: noteRun(mark, gaps.length) };
}

export function describeFile({ basis, mark, problems, claims }: FileTestResult): Outcome {
  const lines = [results[mark], ...claims, ...problems.map(({ text }) => text)];
  return { basis, mark, lines, problems, note: mark === 'not-checked' ? openNote : undefined };
}

function noteRun(mark: Outcome['mark'], gaps: number): string | undefined {
  if (mark === null) return 'ran, and promises nothing';
  if (mark === 'not-checked') return openNote;
  return gaps > 0 ? `${gaps} not checked` : undefined;
}

/** A message for each verdict that failed, at its line. */
function listFailures({ verdicts, problem, problemPlace }: RunResult): Outcome['problems'] {
  const failed = verdicts
    .filter(({ passed }) => !passed)
    .map(({ text, detail, place }) => ({ text: detail ? `${text}: ${detail}` : text, place }));
  return problem ? [{ text: problem, place: problemPlace }, ...failed] : failed;
}
