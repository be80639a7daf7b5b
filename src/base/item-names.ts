import { uniqueBy } from './unique-by.ts';

/* Reads and writes the names by which users accept items: "name", or "name: subject, subject". */

interface Subjects {
  readonly subjects: readonly string[];
  readonly qualifiers?: readonly string[];
}

export interface NamedItem {
  readonly gap: Subjects & { readonly name: string; readonly inCopy?: Subjects & { readonly copy: string } };
  /** Reports merge items with equal texts, so those count as one. */
  readonly text: string;
}

/** The name without its subjects. */
export function nameIn(written: string): string {
  return (written.split(':', 1)[0] as string).trim();
}

/** The items that a written name fits best. It accepts an item only if there is exactly one. */
export function matchedBy<Item extends NamedItem>(written: string, items: readonly Item[]): Item[] {
  const named = listNamed(nameIn(written), items);
  const wanted = keyOf([written.replace(/^[^:]*:?/, '')]);
  const readings: readonly ((item: Item) => readonly string[])[] = [
    allSubjectsOf,
    (item) => [...allSubjectsOf(item), placeOf(item, named)],
    (item) => item.gap.subjects,
    () => [],
  ];
  for (const read of readings) {
    const matched = named.filter((item) => keyOf(read(item)) === wanted);
    if (matched.length > 0) return matched;
  }
  return [];
}

/** The items that a written name accepts: the only one that it fits, or for a path such as `cell.Api` the only one in each copy. */
export function listAccepted(written: string, items: readonly NamedItem[]): NamedItem[] {
  const matched = matchedBy(written, items);
  const lists = matched.length > 0 ? [matched] : [...listByCopy(items).values()].map((own) => matchedBy(written, own));
  return lists.filter(({ length }) => length === 1).flat();
}

/** The name that fits this item in all copies of its part. */
export function writePath(item: NamedItem, items: readonly NamedItem[]): string {
  return writeName(toPath(item), listByCopy(items).get(item.gap.inCopy?.copy) ?? []);
}

function listByCopy(items: readonly NamedItem[]): Map<string | undefined, NamedItem[]> {
  return Map.groupBy(items.filter(({ gap }) => gap.inCopy).map(toPath), ({ gap }) => gap.inCopy?.copy);
}

function toPath({ gap, text }: NamedItem): NamedItem {
  return { gap: { ...gap, ...gap.inCopy }, text };
}

/** With more subjects, the name alone is easier to read. */
const maxSubjects = 10;

/** The name that fits only this one of the items. */
export function writeName(item: NamedItem, items: readonly NamedItem[]): string {
  const { name } = item.gap;
  const named = listNamed(name, items);
  const subjects = allSubjectsOf(item);
  if (named.length === 1 && subjects.length > maxSubjects) return name;
  const words = listTwins(item, named).length > 1 ? [...subjects, placeOf(item, named)] : subjects;
  return joinName(name, words);
}

export function joinName(name: string, subjects: readonly string[]): string {
  return subjects.length === 0 ? name : `${name}: ${subjects.join(', ').replace(/\s+/g, ' ')}`;
}

function listNamed<Item extends NamedItem>(name: string, items: readonly Item[]): Item[] {
  const named = items.filter(({ gap }) => gap.name === name);
  return uniqueBy(named, ({ text }) => text);
}

function allSubjectsOf({ gap }: NamedItem): string[] {
  return [...gap.subjects, ...(gap.qualifiers ?? [])];
}

function listTwins(item: NamedItem, named: readonly NamedItem[]): NamedItem[] {
  const key = keyOf(allSubjectsOf(item));
  return named.filter((other) => keyOf(allSubjectsOf(other)) === key);
}

/** Tells apart items with equal subjects. It includes their number, so that a line stops matching if one comes or goes. */
function placeOf(item: NamedItem, named: readonly NamedItem[]): string {
  const twins = listTwins(item, named);
  return `${twins.findIndex(({ text }) => text === item.text) + 1} of ${twins.length}`;
}

/** Order, repetition and spaces don't matter. A subject such as `cut(a, b)` has commas of its own, so both sides are split alike. */
function keyOf(subjects: readonly string[]): string {
  const parts = subjects.join().replace(/\s/g, '').split(',');
  return [...new Set(parts)].sort().join();
}
