import type { TypeOperations } from './operations.ts';

/** A 53-bit hash of a text, the same on every machine (two multiplicative lanes over its code units). */
export function hashText(text: string): number {
  let high = 0x6a09e667;
  let low = 0xbb67ae85;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    high = Math.imul(high ^ unit, 0x9e3779b1);
    low = Math.imul(low ^ unit, 0x5f356495);
  }
  high = Math.imul(high ^ (high >>> 16), 0x85ebca6b) ^ Math.imul(low ^ (low >>> 13), 0xc2b2ae35);
  low = Math.imul(low ^ (low >>> 16), 0x85ebca6b) ^ Math.imul(high ^ (high >>> 13), 0xc2b2ae35);
  return 0x100000000 * (0x1fffff & low) + (high >>> 0);
}

/** Shorter texts are cheaper to hash again than to remember. */
const minRememberedLength = 256;

/** The hash function of an immutable type. It remembers the latest value and large ones, such as blocks, which every receiver hashes. */
export function rememberingHash(operations: TypeOperations): (value: object) => number {
  const known = new WeakMap<object, number>();
  let latest: object | null = null;
  let latestHash = 0;
  return (value) => {
    if (value === latest) return latestHash;
    const remembered = known.get(value);
    if (remembered !== undefined) return remembered;
    const text = operations.canonical(value);
    const hash = hashText(text);
    if (text.length >= minRememberedLength) known.set(value, hash);
    latest = value;
    latestHash = hash;
    return hash;
  };
}

/** The hash function of nodes, which gives their places in a hash table's ring or tree. It remembers each. */
export function hashOfNodes(operations: TypeOperations): (node: number) => number {
  const known: (number | undefined)[] = [];
  return (node) => {
    while (known.length <= node) known.push(undefined);
    known[node] ??= hashText(operations.canonical(node));
    return known[node];
  };
}
