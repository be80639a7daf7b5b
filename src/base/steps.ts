/** A long computation that pauses before each step, so that its caller can show progress, read input or give up. */
export type Steps<Step, Result> = Generator<Step, Result, void>;

/** Takes all remaining steps. */
export function finish<Step, Result>(steps: Steps<Step, Result>, onStep?: (step: Step) => void): Result {
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
    onStep?.(next.value);
  }
}

export function* mapSteps<From, To, Result>(steps: Steps<From, Result>, convert: (step: From) => To): Steps<To, Result> {
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
    yield convert(next.value);
  }
}
