import { printable } from './printable.ts';

/* Generated .dsys text contains names from other tools and file systems. They must not be able to change what the text means. */

/** A string literal of the language. Control characters for which it has no escape are replaced by their visible names. */
export function stringLiteral(text: string): string {
  return `"${printable(text).replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\t', '\\t')}"`;
}

/** Text for a `//` comment. It stays on its line, and is quoted if it would read as an `expect finding` directive. */
export function commentText(text: string): string {
  const line = printable(text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, ' ').trim());
  return line.startsWith('expect finding') ? `"${line}"` : line;
}
