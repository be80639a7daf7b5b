import { timed } from './dsys.ts';

/** Does some work in a round, and says how many things that were. */
type Work = (round: number) => number;

/** Millions a second. */
interface Speeds {
  readonly value: number;
  readonly reference: number;
}

/** The engine takes about so many rounds to compile what they run. */
const warmUp = 5;

/**
 * Runs some work and its reference in turns, and gives the round whose ratio is the median. Both then met the same machine, which
 * their best rounds needn't have.
 */
export function inTurns(rounds: number, work: Work, reference: Work): Speeds {
  const speedOf = (run: Work, round: number): number => {
    const { value, ms } = timed(() => run(round));
    return value / ms / 1000;
  };
  const all = Array.from({ length: warmUp + rounds }, (_, at) => ({ value: speedOf(work, at + 1), reference: speedOf(reference, at + 1) }));
  return all.slice(warmUp).sort((a, b) => a.value / a.reference - b.value / b.reference)[rounds >> 1] as Speeds;
}
