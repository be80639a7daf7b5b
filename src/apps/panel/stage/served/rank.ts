import type { Footage, Rank } from '../figure/footage.ts';

export function rankServed(_film: Footage): Rank {
  return null;
}
