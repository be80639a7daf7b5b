import { isFullSuite, tenth } from './tries.ts';

/**
 * Chooses the seed of property-based tests, and prints how to repeat the run at its end. The seed is fixed by default, so that
 * a change is judged by itself. SEED=n tries other cases, and SEED=random new ones each time.
 */
export default function chooseSeed(): () => void {
  const wanted = process.env.SEED ?? '20261127';
  process.env.SEED = wanted === 'random' ? String(Date.now() % 2 ** 31) : wanted;
  const cases = isFullSuite ? 'DSYS_TEST_ALL=1' : `TENTH=${tenth}`;
  return () => process.stdout.write(`To repeat these cases, set SEED=${process.env.SEED} ${cases}\n`);
}
