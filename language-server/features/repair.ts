import type { CancellationToken } from 'vscode-languageserver';
import type { RepairResult } from '../../src/output/editor-api/messages.ts';
import type { Session } from '../runs/session.ts';

/** Searches for repairs, and serves other requests between the versions that it tries. */
export class Repairs {
  /** The searches share their scratch files, so a new one ends the one before. */
  private running: Generator<void, unknown> | null = null;

  constructor(private readonly session: Session) {}

  /** Null if it is cancelled, or if the file changes meanwhile. */
  async of(uri: string, token: CancellationToken): Promise<RepairResult | null> {
    const { repairOf } = await import('../../src/pipeline/repair/repair.ts');
    const { repairLines, sizeText } = await import('../../src/output/report/repair-words.ts');
    const { workspace, severitiesOf } = this.session;
    const text = workspace.text(uri);
    if (text === undefined) return null;
    this.running?.return(null);
    const steps = repairOf(workspace, uri, text, severitiesOf(uri));
    this.running = steps;
    while (this.running === steps && !token.isCancellationRequested && workspace.text(uri) === text) {
      const { done, value: repair } = steps.next();
      if (done) {
        const sizes = repair.systems.filter(({ outcome }) => outcome === 'repaired').map(sizeText);
        return { ...repair, lines: repair.systems.flatMap((system) => repairLines(system, false)), sizes };
      }
      await new Promise((resolve) => setTimeout(resolve));
    }
    steps.return({ text, systems: [] });
    return null;
  }
}
