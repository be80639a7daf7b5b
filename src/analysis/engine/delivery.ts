/** Bounds on the chance that none of some messages is lost. */
export interface Delivery {
  readonly best: number;
  /** A lower bound for the first attempt of a request. */
  readonly first: number;
  /** A lower bound for a retry, which repeats the keys and cache misses of its request, and may meet the same burst. */
  readonly retry: number;
}

export const certainDelivery: Delivery = { best: 1, first: 1, retry: 1 };

export function deliverAll(a: Delivery, b: Delivery): Delivery {
  return { best: a.best * b.best, first: a.first * b.first, retry: a.retry * b.retry };
}

export function repeatDelivery({ best, first, retry }: Delivery, times: number): Delivery {
  return { best: best ** times, first: first ** times, retry: retry ** times };
}

type Choices = readonly (readonly [share: number, delivery: Delivery])[];

/** Each attempt draws again. */
export function drawDelivery(choices: Choices): Delivery {
  // Averaging the losses keeps a certain delivery exact.
  const average = (bound: keyof Delivery): number =>
    Math.max(0, 1 - choices.reduce((sum, [share, each]) => sum + share * (1 - each[bound]), 0));
  return { best: average('best'), first: average('first'), retry: average('retry') };
}

/** All attempts of a request make the same choice. */
export function keepDelivery(choices: Choices): Delivery {
  const possible = choices.flatMap(([share, each]) => (share > 0 ? each : []));
  return { ...drawDelivery(choices), retry: boundDelivery(possible).retry };
}

/** Nothing says which one it is. */
export function boundDelivery(choices: readonly Delivery[]): Delivery {
  return choices.reduce(
    (a, b) => ({ best: Math.max(a.best, b.best), first: Math.min(a.first, b.first), retry: Math.min(a.retry, b.retry) }),
    choices[0] ?? certainDelivery,
  );
}
