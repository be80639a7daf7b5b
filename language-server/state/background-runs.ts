import { host } from '#host';
import { once } from '../../src/base/once.ts';
import type { CheckReport } from '../../src/pipeline/api.ts';
import { addRuns } from '../../src/pipeline/promises/judge.ts';
import { isLeftToRuns } from '../../src/pipeline/summary.ts';
import { WarmPools } from '../../src/pipeline/workers/warm-pools.ts';
import type { Session } from '../runs/session.ts';

/** Plays the generated runs of `dsys check` on one worker, so that typing keeps a core. */
export class BackgroundRuns {
  private readonly pools = once(() => new WarmPools(host.simulation, 1));
  private running = new AbortController();

  constructor(private readonly session: Session) {}

  isNeeded({ findings, systems }: CheckReport): boolean {
    return findings.every(({ severity }) => severity !== 'error') && systems.every(({ runs }) => !runs) && systems.some(isLeftToRuns);
  }

  /** Null if it is canceled. */
  async add(report: CheckReport): Promise<CheckReport | null> {
    const { session } = this;
    const { uri } = report;
    this.running = new AbortController();
    const { signal } = this.running;
    const judged = await addRuns(report, {
      command: 'check',
      severities: session.severitiesOf(uri),
      fileAs: (text) => session.fileAs(uri, text),
      play: (request) => this.pools().run(request, { signal }),
    });
    return signal.aborted ? null : judged;
  }

  cancel(): void {
    this.running.abort();
  }
}
