import type { LogLine } from './log.ts';

/**
 * Merges the nodes' lines, each node's in its own order. `replayOne` gets the next line of every node, earliest first, and returns
 * the line that it has replayed.
 */
export function mergeLines(log: readonly LogLine[], replayOne: (next: readonly LogLine[]) => LogLine): void {
  const positions = new Map<string, number[]>(log.map(({ node }) => [node, []]));
  for (let at = log.length - 1; at >= 0; at--) positions.get((log[at] as LogLine).node)?.push(at);
  for (const _ of log) {
    const heads = [...positions.values()].flatMap((stack) => stack.at(-1) ?? []).sort((a, b) => a - b);
    positions.get(replayOne(heads.map((at) => log[at] as LogLine)).node)?.pop();
  }
}

/** The steps after which a node crashes or restarts. */
export function lastStepsBeforeCrashes(log: readonly LogLine[]): ReadonlySet<LogLine> {
  const found = new Set<LogLine>();
  const last = new Map<string, LogLine>();
  for (const line of log) {
    const { node, event } = line;
    if (event === 'send' || event === 'reply') continue;
    const before = last.get(node);
    if (before && before.event !== 'crash' && (event === 'crash' || event === 'recover' || event === 'start')) found.add(before);
    last.set(node, line);
  }
  return found;
}

function nodesPerFile(log: readonly LogLine[]): number[] {
  const files = new Map<string, Set<string>>();
  for (const { file, node } of log) files.set(file, (files.get(file) ?? new Set<string>()).add(node));
  return [...files.values()].map(({ size }) => size);
}

const countNodes = (log: readonly LogLine[]): number => new Set(log.map(({ node }) => node)).size;

/** Whether all nodes write to the same file. */
export const isMerged = (log: readonly LogLine[]): boolean => nodesPerFile(log).includes(countNodes(log));

/** Sorts the files by name, unless their order matters because a node's log continues in another file. */
export function withSortedFiles(log: readonly LogLine[]): readonly LogLine[] {
  const isRotated = nodesPerFile(log).reduce((sum, count) => sum + count, 0) > countNodes(log);
  return isRotated ? log : [...log].sort((a, b) => Number(a.file > b.file) - Number(a.file < b.file));
}
