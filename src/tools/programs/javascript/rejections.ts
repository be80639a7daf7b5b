/* An unhandled rejection ends a real process, so it must end a run too. Node only reports it from the event loop, which a run never reaches. */

const reasons: unknown[] = [];

/** Takes over Node's reports of unhandled rejections for the time of an action. */
export function watchingRejections(action: () => void): void {
  const others = process.listeners('unhandledRejection');
  const keep = (reason: unknown): void => void reasons.push(reason);
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', keep);
  // With `--pending-deprecation`, `takeRejections` would cause a warning.
  const { noDeprecation = false } = process as { noDeprecation?: boolean };
  Reflect.set(process, 'noDeprecation', true);
  try {
    action();
  } finally {
    // A failed step may have left some.
    takeRejections();
    Reflect.set(process, 'noDeprecation', noDeprecation);
    process.off('unhandledRejection', keep);
    for (const listener of others) process.on('unhandledRejection', listener);
  }
}

/** The reasons of the promises that were rejected without a handler since the last call. */
export function takeRejections(): unknown[] {
  // This is deprecated, but nothing else reports them synchronously.
  (process as unknown as { _tickCallback(): void })._tickCallback();
  return reasons.splice(0);
}
