import type { Span } from '../../base/source.ts';
import type { Versions } from '../../base/versions.ts';
import type { Finding, FindingCode } from '../../findings/finding.ts';
import type { NamedHarm } from '../../findings/statement.ts';

/** `neutral` is worth knowing, but is neither better nor worse. */
export type Effect = 'worse' | 'better' | 'neutral';

/** In the order in which changes are shown: what happens to the system comes first. */
export const changeKinds = ['survival', 'downtime', 'pause', 'finding', 'accepted', 'declaration', 'settings', 'coverage'] as const;

/** One difference between two versions. */
export interface Change {
  readonly effect: Effect;
  readonly kind: (typeof changeKinds)[number];
  /** A sentence without a full stop, with names in backticks. */
  readonly text: string;
  /** The system that it is about. Null for files, settings and audits. */
  readonly system: string | null;
  /** A place in the new version. Null if there is none, as for a deleted file. */
  readonly span: Span | null;
  readonly code?: FindingCode;
  /** The names of the deployments, clusters or workloads that it is about, as far as they are known. */
  readonly about?: readonly string[];
  /** The finding that is new or worse, and its old version if it has grown. */
  readonly finding?: Finding;
  readonly before?: Finding;
  /** The title of its first quick fix. */
  readonly fix?: string | undefined;
  /** The services and deployments that survive fewer faults, if that is the change. */
  readonly weakened?: readonly string[];
  /** Set if a risk is new or gone. */
  readonly risk?: NamedHarm | undefined;
}

/** A change that doesn't know its system yet. */
export type LocalChange = Omit<Change, 'system'>;

/** An object or file that has changed in a way that dsys can't judge. */
export interface Uncompared {
  readonly subject: string;
  /** Empty if that is true of the whole subject. */
  readonly fields: readonly string[];
  /** The URI of its file, if the change may concern availability. The comparison is then incomplete. */
  readonly openIn?: string;
}

/** The worse changes first, each once. */
export function inOrder(changes: readonly Change[]): Change[] {
  const effects: readonly Effect[] = ['worse', 'better', 'neutral'];
  const rank = ({ effect, kind }: Change): number => effects.indexOf(effect) * changeKinds.length + changeKinds.indexOf(kind);
  const distinct = new Map(
    changes.map((change) => [JSON.stringify([change.text, change.system, change.span, change.finding?.message]), change]),
  );
  return [...distinct.values()].sort((a, b) => rank(a) - rank(b));
}

export interface Paired<T> {
  readonly pairs: readonly Versions<T>[];
  readonly deleted: readonly T[];
  readonly added: readonly T[];
}

/** Pairs items one to one. Each key is tried on the items that the earlier keys have left over, and a null key matches nothing. */
export function paired<T>(items: Versions<readonly T[]>, keys: readonly ((item: T, side: keyof Versions<T>) => unknown)[]): Paired<T> {
  const pairs: Versions<T>[] = [];
  let { old: deleted, now: added } = items;
  for (const keyOf of keys) {
    if (deleted.length === 0 || added.length === 0) break;
    const waiting = new Map<unknown, T[]>();
    for (const item of deleted.toReversed()) {
      const key = keyOf(item, 'old');
      if (key !== null && !waiting.get(key)?.push(item)) waiting.set(key, [item]);
    }
    const taken = new Set<T>();
    added = added.filter((now) => {
      const old = waiting.get(keyOf(now, 'now'))?.pop();
      if (old === undefined) return true;
      taken.add(old);
      pairs.push({ old, now });
      return false;
    });
    deleted = deleted.filter((item) => !taken.has(item));
  }
  return { pairs, deleted, added };
}

/** Pairs as many items as possible among those that fit (Kuhn's algorithm), so that the result doesn't depend on their order. */
export function fitted<T>({ old, now }: Versions<readonly T[]>, fits: (old: T, now: T) => boolean): Paired<T> {
  const partners = new Map<number, number>();
  const place = (item: number, seen: Set<number>): boolean => {
    const options = [...now.keys()].filter((at) => fits(old[item] as T, now[at] as T));
    const free =
      options.find((at) => !partners.has(at)) ?? options.find((at) => !seen.has(at) && place(partners.get(at) as number, seen.add(at)));
    if (free !== undefined) partners.set(free, item);
    return free !== undefined;
  };
  const deleted = old.filter((_, item) => !place(item, new Set()));
  const pairs = [...partners].map(([at, item]) => ({ old: old[item] as T, now: now[at] as T }));
  return { pairs, deleted, added: now.filter((_, at) => !partners.has(at)) };
}
