import { isBlank } from '../../base/csv.ts';

/** What a link has instead of a duct, if no outage is meant to cut it. */
export const noDuct = 'none';

/** A link can pass through several ducts. Routers list the numbers of their shared risk link groups with spaces. */
export function splitDucts(cell: string): string[] {
  const names = cell.split(/^[\d\s]*$/.test(cell) ? /\s/ : /[,;|+\n]/).map((name) => name.trim());
  return names.filter((name) => !isBlank(name)).sort();
}

/** Values that differ only in case or punctuation have the same key. */
export function keyOfName(value: string): string {
  const words = value.toLowerCase().match(/[\p{L}\p{M}\d]+/gu) ?? [value];
  return words.join('_');
}

const maxWords = 20;

/** The first value that may list several ducts: with `/`, `&` or `and`, or with words that also make up another value. */
export function findJoinedDucts(values: readonly string[]): string | undefined {
  const keys = new Set(values.map(keyOfName));
  const keysByWords = new Map<string, string>();
  return values.find((value) => {
    if (/[/\\&]|\sand\s/i.test(value)) return true;
    const words = value.split(/[^\p{L}\p{M}\d_.-]+/u, maxWords).filter((word) => /[\p{L}\d]/u.test(word));
    if (words.length < 2) return false;
    const parts = words.map(keyOfName);
    const [key, sorted] = [parts.join('_'), `${parts.toSorted()}`];
    const isReordered = (keysByWords.get(sorted) ?? key) !== key;
    keysByWords.set(sorted, key);
    return isReordered || listRuns(parts).some((run) => run !== key && keys.has(run));
  });
}

/** The keys of all sequences of neighboring words. */
function listRuns(words: readonly string[]): string[] {
  return words.flatMap((_, start) => words.slice(start).map((__, more) => words.slice(start, start + more + 1).join('_')));
}
