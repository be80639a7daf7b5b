import type { Span } from '../../base/source.ts';

/** Identifies a line or an expression of a system. It differs between the copies of a part. */
export function spanKey(span: Span): string {
  return span.copy === undefined ? textKey(span) : `${textKey(span)}@${span.copy}`;
}

/** Identifies a range of text, which an edit changes for all copies. It is the key of `Overrides.literals`. */
export function textKey(span: Span): string {
  return `${span.uri}#${span.start}-${span.end}`;
}

/** The inverse of `spanKey`. */
export function spanOfKey(key: string): Span {
  const [, uri = '', start, end, copy] = /^(.*)#(\d+)-(\d+)(?:@(.*))?$/s.exec(key) ?? [];
  return { uri, start: Number(start), end: Number(end), ...(copy !== undefined && { copy }) };
}
