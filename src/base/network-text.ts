import { counted, enumerated, formatCount } from './units.ts';

/** @param sizes descending. */
export function describeParts(sizes: readonly number[]): string {
  const detail = sizes.length > 4 ? `the largest with ${counted(sizes[0]!, 'node')}` : `with ${enumerated(sizes.map(formatCount))} nodes`;
  return `${counted(sizes.length, 'separate part')}, ${detail}`;
}
