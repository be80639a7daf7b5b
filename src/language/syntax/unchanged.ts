import type { Finding } from '../../base/finding.ts';
import type { Span } from '../../base/source.ts';
import type { Declaration, File } from '../generated/ast.ts';
import { placeOf, spanOf } from '../syntax.ts';
import type { Tokens } from './lexer.ts';

/** Declarations of an earlier version of the text that stand in this one word for word, by where they begin in it. */
export type Unchanged = ReadonlyMap<number, Declaration>;

/** The declarations of an earlier version that had nothing wrong in them, and stand before or behind what has changed. */
export function unchangedDeclarations(before: File, findings: readonly Finding[], { text, documentation }: Tokens): Unchanged {
  const unchanged = new Map<number, Declaration>();
  const grown = text.length - spanOf(before).end;
  for (const declaration of before.declarations) {
    const { source, from, to, offset, end } = placeOf(declaration);
    const isSound = !findings.some(({ span }) => offset <= span.end && span.start <= end);
    // What ends without a brace may go on.
    if (!isSound || declaration.$type === 'Const') continue;
    const explained = from - (source.documentation.get(from)?.start ?? from);
    const written = source.text.slice(from - explained, to);
    // A comment that begins further up may have swallowed its documentation.
    const standsAt = (start: number): boolean =>
      start - (documentation.get(start)?.start ?? start) === explained && text.slice(start - explained, start + to - from) === written;
    const start = [offset, offset + grown].find(standsAt);
    if (start !== undefined) unchanged.set(start, declaration);
  }
  return unchanged;
}

/** Lets a declaration with all that is in it begin at another place; its span there. */
export function moveTo(declaration: Declaration, start: number): Span {
  const { source, from } = placeOf(declaration);
  source.movedBy = start - from;
  return spanOf(declaration);
}
