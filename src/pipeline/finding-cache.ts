import { Memo, WeakMemo } from '../base/memo.ts';
import { isLibraryUri, isSpan, type Span, sameSpan } from '../base/source.ts';
import { type Finding, movedFinding } from '../findings/finding.ts';
import { fingerprintOf } from '../language/model/fingerprint.ts';

/** `Memo` limits the total length of its keys, and this is the length of a fingerprint. */
const keyLength = 25;

interface Entry<Code, Result> {
  readonly code: Code;
  readonly options: string;
  readonly result: Result;
}

/**
 * Keeps the latest result of checking each system or protocol, and reuses it while the code is equal, spans included.
 *
 * If an edit only moved a declaration, the spans of the cached code and of its findings have moved
 * with it (see base/source.ts), so the cached code still equals the new code. An edit inside the declaration makes them differ,
 * and if only their spans do, as after an edit of a comment, `getMoved` moves the findings.
 */
export class FindingCache<Code extends { readonly uri: string; readonly name: string }, Result> {
  /** One slot for each file and name. */
  private slots: Memo<{ latest?: Entry<Code, Result> }>;

  constructor(maxEntries: number) {
    this.slots = new Memo(maxEntries * keyLength);
  }

  /** Empties the cache, and sets its size. */
  resize(maxEntries: number): void {
    this.slots = new Memo(maxEntries * keyLength);
  }

  /** The result for code that differs only in its spans, if each span of its findings has a counterpart in the new code. */
  getMoved<Found extends { readonly findings: readonly Finding[] }>(
    code: Code,
    options: string,
    read: (result: Result) => Found | null,
  ): Found | null {
    const { latest } = this.slotOf(code);
    const moves = latest?.options === options ? findMoves(latest, code) : null;
    if (!latest || !moves?.hasAny) return null;
    const found = read(latest.result);
    const findings = found?.findings.map((finding) => movedFinding(finding, moves.apply));
    return found && findings && moves.isComplete ? { ...found, findings } : null;
  }

  /** @param options everything besides the code that the result depends on. */
  peek(code: Code, options: string): Result | undefined {
    const { latest } = this.slotOf(code);
    return latest?.options === options && findMoves(latest, code)?.hasAny === false ? latest.result : undefined;
  }

  set(code: Code, options: string, result: Result): Result {
    this.slotOf(code).latest = { code, options, result };
    return result;
  }

  private slotOf({ uri, name }: Code): { latest?: Entry<Code, Result> } {
    return this.slots.get(fingerprintOf([uri, name]), () => ({}));
  }
}

const comparisons = new WeakMemo<object, WeakMemo<object, Moves | null>>();

/** Null if more than spans differ. The editor asks several times for each edit. */
function findMoves(entry: { readonly code: object }, code: object): Moves | null {
  return comparisons
    .get(entry, () => new WeakMemo())
    .get(code, () => {
      const moves = new Moves();
      return isEqual(entry.code, code, moves) ? moves : null;
    });
}

/** Where the spans of some code have gone. */
class Moves {
  /** False once it has been asked for a span that it doesn't know. */
  isComplete = true;
  private readonly spans = new Map<Span, Span>();

  /** It is never stored, because a later edit can move the new code away from the old. */
  get hasAny(): boolean {
    return this.spans.entries().some(([old, now]) => !sameSpan(old, now));
  }

  add(old: Span, now: Span): boolean {
    this.spans.set(old, now);
    return old.uri === now.uri && (old.start === old.end) === (now.start === now.end);
  }

  readonly apply = (span: Span): Span => {
    const moved = this.spans.get(span);
    this.isComplete &&= moved !== undefined || isLibraryUri(span.uri);
    return moved ?? span;
  };
}

/** Deep equality of plain data, apart from the `moves`. It is fast for code, because unchanged protocols are the same objects. */
function isEqual(a: unknown, b: unknown, moves: Moves): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (isSpan(a) && isSpan(b)) return moves.add(a, b);
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => key in b && isEqual(Reflect.get(a, key), Reflect.get(b, key), moves));
}
