/** Progress is shown only for work that takes longer than this. */
const PATIENCE_MS = 1_000;
const INTERVAL_MS = 100;
const FIRST_LOG_MS = 10_000;

/** A status line on stderr that is overwritten in place. It is disabled unless stderr is an interactive terminal. */
export class ProgressLine {
  readonly isEnabled: boolean;
  private since: number | null = null;
  private shownAt = 0;
  private shown = false;
  /** Draws a text that came too early, because the next one may take long. */
  private timer: NodeJS.Timeout | undefined;

  constructor(private readonly stream: NodeJS.WriteStream) {
    this.isEnabled = stream.isTTY === true && process.env.TERM !== 'dumb' && !process.env.CI;
  }

  update(text: string): void {
    if (!this.isEnabled) return;
    const now = performance.now();
    this.since ??= now;
    clearTimeout(this.timer);
    const waitMs = Math.max(this.since + PATIENCE_MS, this.shownAt + INTERVAL_MS) - now;
    if (waitMs > 0) {
      this.timer = setTimeout(() => this.update(text), waitMs).unref();
      return;
    }
    const width = Math.max(10, (this.stream.columns || 80) - 1);
    this.stream.write(`\r\u001b[K${text.length > width ? `${text.slice(0, width - 1)}…` : text}`);
    this.shownAt = now;
    this.shown = true;
  }

  /** Returns an `update` that also writes whole lines if there is no terminal, each after twice the time of the last. */
  logging(): (text: string) => void {
    const begun = performance.now();
    let due = FIRST_LOG_MS;
    return (text) => {
      this.update(text);
      const elapsed = performance.now() - begun;
      if (this.isEnabled || elapsed < due) return;
      due = 2 * elapsed;
      this.stream.write(`${text}\n`);
    };
  }

  /** Erases the line, so that other output can be written. */
  clear(): void {
    clearTimeout(this.timer);
    if (!this.shown) return;
    this.stream.write('\r\u001b[K');
    this.shown = false;
  }
}
