import { type Finding, movedFinding } from '../base/finding.ts';
import type { Span } from '../base/source.ts';
import { type Anchored, anchored } from '../model/anchored.ts';

/** Versions of one thing that are kept: enough for typing back and forth. Each holds all that it was computed from. */
const mostVersions = 3;

/** What a check said of one version of some code. */
interface Said<Code, T> {
  readonly code: Code;
  readonly circumstances: string;
  readonly result: T;
  /** Made when it is first needed. */
  index: Index | null;
}

/**
 * Remembers what checks say of code by what the code says. Where only places have changed, the findings are moved to where
 * the code stands now. Code is taken apart only when other code comes under its name: most never changes.
 */
export class AnchoredMemo<Code extends object, T extends { readonly findings: readonly Finding[] }> {
  /** The latest version first, the latest name last. */
  private readonly byName = new Map<string, readonly Said<Code, T>[]>();

  /** @param mostNames those asked for longest ago go first. */
  constructor(private readonly mostNames: number) {}

  /** @param circumstances what the result depends on besides the code. */
  get(name: string, code: Code, circumstances: string, compute: () => T): T {
    const { byName } = this;
    const versions = byName.get(name) ?? [];
    const said = versions.find(
      (each) => each.circumstances === circumstances && (each.code === code || anchored(each.code).content === anchored(code).content),
    ) ?? { code, circumstances, result: compute(), index: null };
    byName.delete(name);
    byName.set(name, [said, ...versions.filter((each) => each !== said)].slice(0, mostVersions));
    if (byName.size > this.mostNames) byName.delete(byName.keys().next().value as string);
    if (said.code === code || said.result.findings.length === 0) return said.result;
    said.index ??= indexOf(anchored(said.code), said.result.findings);
    const findings = moved(said.result.findings, said.index, anchored(code));
    // A place that was put together from others in a way of its own cannot be followed.
    return findings === null ? compute() : { ...said.result, findings };
  }
}

function moved(findings: readonly Finding[], index: Index, to: Anchored): Finding[] | null {
  let lost = false;
  const move = (span: Span): Span => {
    const whole = found(index, to, wholeKey(span), (place) => wholeKey(place));
    if (whole) return whole;
    // Insertions stand before or behind something, and some places go from the start of one thing to the end of another.
    const start = offsetNow(index, to, span.uri, span.start);
    const end = offsetNow(index, to, span.uri, span.end);
    if (start === null || end === null) {
      lost = true;
      return span;
    }
    return { uri: start.uri, start: start.offset, end: end.offset };
  };
  const result = findings.map((finding) => movedFinding(finding, move));
  return lost ? null : result;
}

/** First and last index among the code's places of each one. */
type Index = ReadonlyMap<string, readonly [first: number, last: number]>;

/** The place now of what had this key; undefined when nothing had it, null when what had it went to several places. */
function found(index: Index, to: Anchored, key: string, now: (place: Span) => string | number): Span | null | undefined {
  const at = index.get(key);
  if (at === undefined) return undefined;
  const [first, last] = [to.spanAt(at[0]), to.spanAt(at[1])];
  return first === last || (first.uri === last.uri && now(first) === now(last)) ? first : null;
}

/** Where a position is now that was the start or the end of something; null when it was neither, or may be two. */
function offsetNow(index: Index, to: Anchored, uri: string, offset: number): { readonly uri: string; readonly offset: number } | null {
  const start = found(index, to, `<${offset} ${uri}`, (place) => place.start);
  const end = found(index, to, `>${offset} ${uri}`, (place) => place.end);
  if (start === null || end === null) return null;
  if (start && end && start.start !== end.end) return null;
  if (start) return { uri: start.uri, offset: start.start };
  return end ? { uri: end.uri, offset: end.end } : null;
}

/** Of the thousands of places in code, only those that begin or end where a finding does. */
function indexOf(code: Anchored, findings: readonly Finding[]): Index {
  const wanted = new Set<number>();
  const want = (span: Span): Span => {
    wanted.add(span.start).add(span.end);
    return span;
  };
  for (const finding of findings) movedFinding(finding, want);
  const index = new Map<string, readonly [number, number]>();
  const add = (key: string, at: number): void => {
    index.set(key, [index.get(key)?.[0] ?? at, at]);
  };
  for (let at = 0; at < code.count; at++) {
    const span = code.spanAt(at);
    if (!wanted.has(span.start) && !wanted.has(span.end)) continue;
    add(wholeKey(span), at);
    add(`<${span.start} ${span.uri}`, at);
    add(`>${span.end} ${span.uri}`, at);
  }
  return index;
}

function wholeKey({ uri, start, end }: Span): string {
  return `${start} ${end} ${uri}`;
}
