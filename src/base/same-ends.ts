/** How many characters two texts have in common at their start, and how many of the others at their end. */
export function sameEnds(one: string, other: string): { readonly head: number; readonly tail: number } {
  const shorter = Math.min(one.length, other.length);
  const head = longest(shorter, (from, to) => one.slice(from, to) === other.slice(from, to));
  const backwards = (text: string, from: number, to: number): string => text.slice(text.length - to, text.length - from);
  const tail = longest(shorter - head, (from, to) => backwards(one, from, to) === backwards(other, from, to));
  return { head, tail };
}

/** By halving: comparing whole stretches is much faster than comparing characters. */
function longest(most: number, isSame: (from: number, to: number) => boolean): number {
  let low = 0;
  let high = most;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (isSame(low, middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}
