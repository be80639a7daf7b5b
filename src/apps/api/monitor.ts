/** Shows the progress of an operation, and can interrupt it. */
export interface Monitor {
  readonly progress: {
    /** Whether anybody sees the updates. */
    readonly isEnabled?: boolean;
    update(text: string): void;
    /** Returns an `update` for work that takes minutes, which shows in logs too. */
    logging?(): (text: string) => void;
  };
  readonly signal: AbortSignal;
  /** Reports a problem that doesn't end the operation. */
  complain(text: string): void;
  /** Yields to the event loop, and returns whether the signal was aborted. Until `signal` is read again, SIGTERM kills the process. */
  isInterrupted(): Promise<boolean>;
  /** Runs long synchronous work, and throws Cancelled if it is interrupted meanwhile. */
  interruptibly?<T>(work: () => T): T;
}
