/* What announcements alone deliver, if a member makes them to a random part of its neighbors (gossipsub 1.1, "Adaptive Gossip Dissemination"). */

export interface LazyGossip {
  /** A member tells this many neighbors in a round, or `share` of them if that is more. */
  readonly fanout: number;
  readonly share: number;
  readonly rounds: number;
}

export interface Teller {
  /** The chance that it never tells a given neighbor although it works. */
  readonly silence: number;
  /** The chance that a random fault hits it. */
  readonly failure: number;
  /** Whether the worst choice of faults can include it. */
  readonly isTarget: boolean;
}

/** By degree, the chance that a member never tells a given neighbor. It may choose among any number of them, so the worst number counts. */
export function listSilences({ fanout, share, rounds }: LazyGossip, maxDegree: number): number[] {
  const silences = [0];
  for (let degree = 1; degree <= maxDegree; degree++) {
    const told = Math.min(degree, Math.max(fanout, Math.floor(share * degree)));
    silences.push(Math.max(silences.at(-1)!, (1 - told / degree) ** rounds));
  }
  return silences;
}

/** The chance that none of them tells a member, if the `chosen` most reliable ones that random faults have left fail too. */
export function findMissChance(tellers: readonly Teller[], chosen: number): number {
  // By the number of choices that are used up.
  let chances = [1, ...Array<number>(chosen).fill(0)];
  for (const { silence, failure, isTarget } of tellers.toSorted((a, b) => a.silence - b.silence)) {
    const before = chances;
    const unheard = failure + (1 - failure) * silence;
    chances = before.map((chance, used) => {
      if (!isTarget) return chance * unheard;
      return chance * (used < chosen ? failure : unheard) + (before[used - 1] ?? 0) * (1 - failure);
    });
  }
  return chances.reduce((sum, chance) => sum + chance, 0);
}
