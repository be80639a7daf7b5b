import { setFlagsFromString } from 'node:v8';

/** How often a function runs before V8 optimizes it fully. Most commands finish before that pays off. */
const invocationCounts = { own: 3_000, command: 30_000 } as const;

/** The V8 of Node 26. Another one may have another default, or warn that it doesn't know the flag. */
const isKnownVersion: boolean = process.versions.v8.startsWith('14.6.');

let current: 'own' | 'command' = 'own';

/**
 * Sets how eagerly V8 optimizes functions, for all threads. With non-default flags, V8 rejects cached code, even for
 * Node's built-in modules, so load as much as possible first.
 */
export function optimize(way: 'own' | 'command'): void {
  // Flags belong to the process. Unless dsys has changed them, they are those of a host program and must stay as they are.
  if (way === current) return;
  current = way;
  if (isKnownVersion) setFlagsFromString(`--invocation-count-for-turbofan=${invocationCounts[way]}`);
}
