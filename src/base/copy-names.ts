import { WeakMemo } from './memo.ts';

/** The names of one copy of a part. Everything that it declares has a name that begins with its own, as in `site[0].key`. */
export interface CopyName {
  /** `acme`, `site[0]` or `pod[1].rack[0]`. Its domain has this name too, if it has nodes. */
  readonly name: string;
  /** The path that names it together with its siblings: `site`, `pod[1].rack`. */
  readonly siblings: string;
  /** The path that also includes the copies in other outer copies: `site`, `pod.rack`. */
  readonly family: string;
}

interface Lookup {
  readonly byName: ReadonlyMap<string, CopyName>;
  readonly bySiblings: ReadonlyMap<string, readonly CopyName[]>;
}

const lookups = new WeakMemo<readonly CopyName[], Lookup>();

function lookupOf(copies: readonly CopyName[]): Lookup {
  return lookups.get(copies, () => ({
    byName: new Map(copies.map((copy) => [copy.name, copy])),
    bySiblings: Map.groupBy(copies, ({ siblings }) => siblings),
  }));
}

/** The innermost copy that has this name, or that declares it. */
export function findCopy<Copy extends CopyName>(copies: readonly Copy[] | undefined, name: string): Copy | undefined {
  if (!copies) return undefined;
  const { byName } = lookupOf(copies);
  for (let end = name.length; end > 0; end = name.lastIndexOf('.', end - 1)) {
    const copy = byName.get(name.slice(0, end));
    if (copy) return copy as Copy;
  }
  return undefined;
}

/** The path that means this name in all copies: `site.key` for `site[0].key`. */
export function familyOf(copies: readonly CopyName[] | undefined, name: string): string {
  const copy = findCopy(copies, name);
  return copy ? `${copy.family}${name.slice(copy.name.length)}` : name;
}

/** Replaces the names that several siblings all have by their path, as in `site.validator`, and keeps the order. */
export function foldNames(copies: readonly CopyName[] | undefined, names: readonly string[]): readonly string[] {
  if (!copies) return names;
  const { bySiblings } = lookupOf(copies);
  const given = new Set(names);
  const isComplete = new Map<string, boolean>();
  const fold = (name: string): string => {
    const copy = findCopy(copies, name);
    if (!copy) return name;
    const rest = name.slice(copy.name.length);
    const path = `${copy.siblings}${rest}`;
    const all = bySiblings.get(copy.siblings) ?? [];
    if (!isComplete.has(path)) isComplete.set(path, all.length > 1 && all.every((each) => given.has(`${each.name}${rest}`)));
    return isComplete.get(path) ? path : name;
  };
  const folded = [...new Set(names.map(fold))];
  return folded.length < given.size ? foldNames(copies, folded) : names;
}
