import type { Footage, Rank } from '../figure/footage.ts';

export function rankSpread(_film: Footage): Rank {
  return null;
}
