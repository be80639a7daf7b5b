import type { CancellationToken } from 'vscode-languageserver';
import type { Repair } from '../../src/base/repair.ts';
import { repairOf } from '../../src/pipeline/repair/repair.ts';
import type { Session } from '../runs/session.ts';

/** The searches share their scratch files, so a new one ends the one before. */
let running: ReturnType<typeof repairOf> | null = null;

/** Other requests are served between the versions that it tries. Null if it is cancelled, or if the file changes meanwhile. */
export async function repair({ workspace, severitiesOf }: Session, uri: string, token: CancellationToken): Promise<Repair | null> {
  const text = workspace.text(uri);
  if (text === undefined) return null;
  running?.return({ text, systems: [] });
  const steps = repairOf(workspace, uri, text, severitiesOf(uri));
  running = steps;
  while (running === steps && !token.isCancellationRequested && workspace.text(uri) === text) {
    const step = steps.next();
    if (step.done) return step.value;
    await new Promise((resolve) => setTimeout(resolve));
  }
  steps.return({ text, systems: [] });
  return null;
}
