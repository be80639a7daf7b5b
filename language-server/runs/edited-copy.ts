import type { RunParams, RunResult } from '../../src/output/editor-api/messages.ts';
import type { Session } from './session.ts';

export type Run = (params: RunParams) => Promise<RunResult>;

/** Runs a file as if it had another text, whose lines must keep their numbers. */
export async function runEditedCopy(session: Session, params: RunParams, text: string, run: Run): Promise<RunResult> {
  const { workspace } = session;
  const { uri } = params;
  // A URI in the same folder keeps relative imports working.
  const copy = `${uri}~${++session.copies}`;
  workspace.setText(copy, text);
  try {
    const result = await run({ ...params, uri: copy, shrinks: false });
    return JSON.parse(JSON.stringify(result).replaceAll(JSON.stringify(copy), () => JSON.stringify(uri)));
  } finally {
    workspace.delete(copy);
  }
}
