/*
 * The owner of all module-level caches. The editor checks a file at every keystroke, and most results are the same as before.
 *
 * There are two kinds of cache: `WeakMemo` is keyed by the identity of an immutable object, and `Memo` by a text that contains all
 * inputs. `BoundedMemo` and `ChargedMemo` adapt a `Memo` to searches with a work limit.
 *
 * A cache must never change a result. test/pipeline/caches.test.ts compares results with those of `withoutCaches`, and
 * test/tidy.test.ts rejects module-level state that bypasses this file.
 */
import { getOrInsert } from './get-or-insert.ts';
import { OutOfWork, orOutOfWork, type Work } from './work.ts';

let isEnabled = true;

/** Runs a synchronous action during which no cache is read or written. */
export function withoutCaches<T>(action: () => T): T {
  const before = isEnabled;
  isEnabled = false;
  try {
    return action();
  } finally {
    isEnabled = before;
  }
}

/** A cache keyed by object identity. An entry lives as long as its key. */
export class WeakMemo<Key extends object, T extends NonNullable<unknown> | null> {
  private readonly answers = new WeakMap<Key, T>();

  /** @param isValid for answers that depend on more than the key: whether the cached one fits this call. */
  get(key: Key, compute: (key: Key) => T, isValid?: (answer: T) => boolean): T {
    if (!isEnabled) return compute(key);
    const known = this.answers.get(key);
    if (known !== undefined && (isValid === undefined || isValid(known))) return known;
    const answer = compute(key);
    this.answers.set(key, answer);
    return answer;
  }

  /** The cached answer, if there is one. */
  peek(key: Key): T | undefined {
    return isEnabled ? this.answers.get(key) : undefined;
  }
}

/** A cache keyed by content, which evicts the least recently used entries. */
export class Memo<T> {
  private readonly answers = new Map<string, { readonly answer: T; readonly since: number }>();
  private length = 0;
  /** The total length of all keys that were ever appended to `answers`. */
  private added = 0;

  /** @param most the limit on the total length of all keys, so that large systems get fewer entries. */
  constructor(private readonly most = 4_000_000) {}

  get(key: string, compute: () => T): T {
    if (!isEnabled) return compute();
    const { answers, most } = this;
    const known = answers.get(key);
    // Moving an entry to the end costs more than the lookup, so only entries in the older half are moved.
    if (known !== undefined && this.added - known.since < most / 2) return known.answer;
    const answer = known === undefined ? compute() : known.answer;
    if (!answers.delete(key)) this.length += key.length;
    this.added += key.length;
    answers.set(key, { answer, since: this.added });
    if (this.length <= most) return answer;
    for (const oldest of answers.keys()) {
      if (this.length <= most || oldest === key) break;
      answers.delete(oldest);
      this.length -= oldest.length;
    }
    return answer;
  }
}

/** For a search with a work limit of its own. The limit is part of the key, and running out of work is cached too. */
export class BoundedMemo<T extends object> {
  private readonly memo: Memo<Map<number, T | OutOfWork>>;

  /** @param most see `Memo`. */
  constructor(most?: number) {
    this.memo = new Memo(most);
  }

  /** Throws OutOfWork. */
  get(key: string, work: Work, compute: (work: Work) => T): T {
    const byLimit = this.memo.get(key, () => new Map());
    const answer = getOrInsert(byLimit, work.limit, () => orOutOfWork(() => compute(work)));
    if (answer instanceof OutOfWork) throw answer;
    return answer;
  }
}

/**
 * For one of many searches that share a work limit. A cache hit is charged the steps of the first computation, so whether the work
 * suffices doesn't depend on earlier calls.
 */
export class ChargedMemo<T> {
  private readonly memo: Memo<{ readonly answer: T; readonly steps: number }>;

  /** @param most see `Memo`. */
  constructor(most?: number) {
    this.memo = new Memo(most);
  }

  /** Throws OutOfWork. */
  get(key: string, work: Work, compute: () => T): T {
    const before = work.spent;
    const { answer, steps } = this.memo.get(key, () => ({ answer: compute(), steps: work.spent - before }));
    if (work.spent === before && steps > 0) work.spend(steps);
    return answer;
  }
}

const names = new Memo<string>();
let lastName = 0;

/** Interns a long text as a short unique id, to keep the cache keys that contain it small. Ids are never reused. */
export function shortName(text: string): string {
  return names.get(text, () => `#${++lastName}`);
}
