import type { CancellationToken } from 'vscode-languageserver';
import type { CheckStep } from '../../src/pipeline/check.ts';

/** Input is read after the first step that brings the work since the last pause to this many ms. */
const sliceMs = 30;

/** A pause lasts this share of the work before it, so that the editor can answer a request for a progress indicator. */
const pauseShare = 0.02;

interface Waiter {
  readonly uri: string;
  readonly onPause: ((step: CheckStep) => void) | undefined;
}

/** Completes reports without keeping the server from its input. All who wait for one share the steps and the pauses. */
export class StepwiseChecks {
  private readonly waiters = new Set<Waiter>();
  private pause: Promise<void> | null = null;
  private workedMs = 0;

  /** @param advance takes a step in the check of a file's latest text. It returns the next one, or null at the end. */
  constructor(private readonly advance: (uri: string) => CheckStep | null) {}

  async complete(uri: string, token?: CancellationToken, onPause?: Waiter['onPause']): Promise<void> {
    const waiter: Waiter = { uri, onPause };
    this.waiters.add(waiter);
    try {
      while (!token?.isCancellationRequested) {
        if (this.pause) await this.pause;
        else if (!this.takeStep(uri)) return;
      }
    } finally {
      this.waiters.delete(waiter);
    }
  }

  /** Returns whether there are more. */
  private takeStep(uri: string): boolean {
    const begun = performance.now();
    const next = this.advance(uri);
    this.workedMs = next ? this.workedMs + performance.now() - begun : 0;
    if (next && this.workedMs >= sliceMs) this.beginPause(uri, next);
    return next !== null;
  }

  private beginPause(uri: string, next: CheckStep): void {
    for (const waiter of this.waiters) if (waiter.uri === uri) waiter.onPause?.(next);
    this.pause = new Promise((resolve) => setTimeout(resolve, pauseShare * this.workedMs)).then(() => {
      this.pause = null;
    });
    this.workedMs = 0;
  }
}
