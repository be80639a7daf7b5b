import type { Basis } from '../../output/editor-api/basis.ts';
import { protocolVersion, type ToPanel } from '../../output/editor-api/panel-messages.ts';
import type { CurrentResults, Watch } from './current-results.ts';

/** Knows why the panel's content may not be what its files would give now. */
export class PanelStaleness {
  private watch: Watch | undefined;
  /** Why the system view can't follow the text. */
  private invalid: string | undefined;
  private runsUnderWay = 0;

  constructor(
    private readonly results: CurrentResults,
    private readonly onChange: () => void,
  ) {}

  get isCurrent(): boolean {
    return this.watch?.isCurrent ?? true;
  }

  get isRunning(): boolean {
    return this.runsUnderWay > 0;
  }

  /** Takes the basis of new content. */
  follow(basis: Basis | undefined): void {
    this.watch?.dispose();
    this.invalid = undefined;
    this.watch = basis && this.results.watch(basis, () => this.markInvalid(undefined));
  }

  markInvalid(why: string | undefined): void {
    this.invalid = why;
    this.onChange();
  }

  /** Marks the shown run as the previous one until the next has ended. */
  async whileRunning<Result>(next: Promise<Result>): Promise<Result> {
    this.runsUnderWay++;
    this.onChange();
    try {
      return await next;
    } finally {
      this.runsUnderWay--;
      this.onChange();
    }
  }

  /** @param isRun whether a run that goes on will replace the content. */
  describe(isRun: boolean): ToPanel {
    const ifIdle = this.isCurrent ? null : 'edited';
    return { version: protocolVersion, type: 'stale', staleness: isRun && this.isRunning ? 'running' : ifIdle, invalid: this.invalid };
  }
}
