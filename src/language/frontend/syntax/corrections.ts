import { type ForeignPattern, foreignPatterns } from './foreign-syntax.ts';

/** A suggested replacement for a range of text. */
export interface Correction {
  readonly start: number;
  readonly end: number;
  readonly message: string;
  readonly help?: string;
  /** The replacement text, or null if there is no automatic fix. */
  readonly text: string | null;
}

/** The number of characters that are searched on each side of an error. */
const maxSearchDistance = 160;

/** Finds the foreign syntax that explains an error at the offset `at`, where the grammar expects one of `expected`. */
export function foreignSyntaxAt(text: string, at: number, expected: readonly string[]): Correction | null {
  const lineStart = Math.max(text.lastIndexOf('\n', at - 1) + 1, at - maxSearchDistance);
  const lineEnd = text.indexOf('\n', at);
  const line = text.slice(lineStart, Math.min(lineEnd < 0 ? text.length : lineEnd, at + maxSearchDistance));
  for (const pattern of foreignPatterns()) {
    if (pattern.where?.every((name) => !expected.includes(name))) continue;
    for (const match of line.matchAll(pattern.seen)) {
      const start = lineStart + match.index;
      if (at < start || at >= start + match[0].length + (match.groups?.next?.length ?? 0)) continue;
      const correction = correct(pattern, match, text, start);
      if (correction) return correction;
    }
  }
  return null;
}

/** Null if the pattern rejects its match. */
function correct({ write, says, help }: ForeignPattern, match: RegExpExecArray, text: string, start: number): Correction | null {
  const filled = (template: string): string => template.replace(/\$(\d|&)/g, (_, group) => match[group === '&' ? 0 : Number(group)] ?? '');
  const replacement = typeof write === 'string' ? filled(write) : write?.(match, text, start);
  if (replacement === null) return null;
  const message = says === undefined ? `write \`${(replacement ?? '').trim()}\` instead of \`${match[0].trim()}\`` : filled(says);
  const advice = typeof help === 'string' ? filled(help) : help?.(match);
  return { start, end: start + match[0].length, message, text: replacement ?? null, ...(advice === undefined ? {} : { help: advice }) };
}
