import type { StoredBlock } from './campaign-record.ts';
import { SeedBlock } from './seed-block.ts';

/** The browser's version of `openBlock`. A browser has no campaign files, so every block is in memory. */
export function openBlock({ content }: StoredBlock): SeedBlock {
  if (content instanceof Uint8Array) return new SeedBlock(content);
  throw new Error('a browser has no campaign files');
}
