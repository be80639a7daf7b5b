import { nearest } from '../../base/nearest.ts';
import type { Span } from '../../base/source.ts';
import type { Fix } from '../../findings/finding.ts';
import type { Tokens } from './syntax/lexer.ts';
import { ID, keywords } from './syntax/tokens.ts';

export function change(span: Span, text: string, title: string = `Change to \`${text.trim()}\``): Fix {
  return { title, edits: [{ span, text }], preferred: true };
}

/** Inserts a bracket after the token before `at`. */
export function addBracket(uri: string, tokens: Tokens, at: number, bracket: string, title: string = `Add \`${bracket}\``): Fix {
  const end = tokens.end[at - 1] ?? 0;
  return change({ uri, start: end, end }, bracket === '{' ? ' {' : bracket, title);
}

/** An open bracket may swallow the keyword that should follow its end, as in `server[5 in [eu, us]`. */
export function closeBeforeKeyword(uri: string, tokens: Tokens, open: number, stop: number, closer: string): Fix[] {
  let depth = 0;
  for (let at = open + 1; at < stop; at++) {
    const word = tokens.text.slice(tokens.start[at], tokens.end[at]);
    const isArgument = tokens.text[tokens.end[at] as number] === ':';
    if (depth === 0 && keywords.has(word) && !isArgument)
      return [addBracket(uri, tokens, at, closer, `Add \`${closer}\` before \`${word}\``)];
    depth += Number(/^[([{]$/.test(word)) - Number(/^[)\]}]$/.test(word));
  }
  return [];
}

/** A closing bracket may have lost its opening one in the word before it, as in `site0]` and `Flood)`. */
export function openInWord(uri: string, tokens: Tokens, at: number): Fix[] {
  const opener = { ')': '(', ']': '[' }[tokens.text[tokens.start[at] as number] as string];
  const end = tokens.end[at - 1] as number;
  if (!opener || tokens.kind[at - 1] !== ID || end !== tokens.start[at]) return [];
  const start = end - (/\d+[a-z]*$/.exec(tokens.text.slice(tokens.start[at - 1], end))?.[0].length ?? 0);
  return [{ ...change({ uri, start, end: start }, opener, `Add \`${opener}\``), preferred: false }];
}

/** A mistyped keyword may pass for a name, so that the parser only stops at the next token, as in `att 5s`. */
export function correctPreviousWord(uri: string, tokens: Tokens, at: number): Fix[] {
  if (tokens.kind[at - 1] !== ID) return [];
  const span = { uri, start: tokens.start[at - 1] as number, end: tokens.end[at - 1] as number };
  const word = tokens.text.slice(span.start, span.end);
  const meant = word.length > 2 ? nearest(word, keywords.keys()) : null;
  return meant ? [{ ...change(span, meant, `Change \`${word}\` to \`${meant}\``), preferred: false }] : [];
}
