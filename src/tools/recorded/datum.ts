import { getOrInsert } from '../../base/get-or-insert.ts';

/** An untyped value from a recording. */
export type Datum = null | boolean | string | NumberText | Word | readonly Datum[] | Entries;

/** A number kept as text, because ids and timestamps can exceed the precision of JavaScript's numbers. */
export class NumberText {
  constructor(readonly text: string) {}
}

/** A keyword or symbol of EDN, without its colon. */
export class Word {
  constructor(readonly text: string) {}
}

/** An object or a map, in the order written. */
export class Entries {
  constructor(readonly pairs: readonly (readonly [key: Datum, value: Datum])[]) {}

  /** Looks up a key, falling back to other spellings as in `isSameName`. Returns undefined if it is missing. */
  get(name: string): Datum | undefined {
    for (const [key, value] of this.pairs) if (nameOf(key) === name) return value;
    const wanted = folded(name);
    return this.pairs.find(([key]) => folded(nameOf(key) ?? '') === wanted)?.[1];
  }

  /** Turns `{"a.b": 1}` into `{"a": {"b": 1}}` at the first dot of each key, and adds to an `a` that is there already. */
  nested(isGroup: (name: string) => boolean = () => true): Entries {
    if (!this.pairs.some(([key]) => nameOf(key)?.includes('.'))) return this;
    const groups = new Map<string, { readonly name: string; readonly members: (readonly [Datum, Datum])[] }>();
    const plain = this.pairs.filter(([key, value]) => {
      const [, name, member] = /^([^.]+)\.(.+)$/s.exec(nameOf(key) ?? '') ?? [];
      if (name === undefined || member === undefined || !isGroup(name)) return true;
      getOrInsert(groups, folded(name), () => ({ name, members: [] })).members.push([member, value]);
      return false;
    });
    const merged = plain.map(([key, value]): readonly [Datum, Datum] => {
      const name = folded(nameOf(key) ?? '');
      const group = groups.get(name);
      if (!group || !(value === null || value instanceof Entries)) return [key, value];
      groups.delete(name);
      return [key, new Entries([...(value?.pairs ?? []), ...group.members])];
    });
    return new Entries([...merged, ...[...groups.values()].map(({ name, members }) => [name, new Entries(members)] as const)]);
  }
}

/** Compares names across naming conventions: `compare-and-set`, `compare_and_set` and `CompareAndSet` are equal. */
export function isSameName(name: string | undefined, other: string): boolean {
  return name !== undefined && folded(name) === folded(other);
}

function folded(text: string): string {
  return /^[a-z]*$/.test(text) ? text : text.replace(/[-_\s?!]/g, '').toLowerCase();
}

/** The text of a string or a word; undefined for anything else. */
export function nameOf(datum: Datum | undefined): string | undefined {
  return datum instanceof Word ? datum.text : typeof datum === 'string' ? datum : undefined;
}

export function isList(datum: Datum | undefined): datum is readonly Datum[] {
  return Array.isArray(datum);
}

export function isPair(datum: Datum | undefined): datum is readonly [Datum, Datum] {
  return isList(datum) && datum.length === 2;
}

/** The value on one short line, for messages. */
export function datumText(datum: Datum): string {
  const text = fullText(datum);
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

/** The complete text of a value, suitable as a key. */
export function fullText(datum: Datum): string {
  if (datum instanceof NumberText || datum instanceof Word) return datum.text;
  if (datum instanceof Entries) return `{${datum.pairs.map(([key, value]) => `${fullText(key)}: ${fullText(value)}`).join(', ')}}`;
  if (Array.isArray(datum)) return `[${datum.map(fullText).join(', ')}]`;
  return JSON.stringify(datum);
}
