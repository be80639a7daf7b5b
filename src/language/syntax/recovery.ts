import type { Tokens } from './lexer.ts';
import { END, ID, isName, kindOf, NUMBER, QUANTITY } from './tokens.ts';

/** How reading goes on after a mistake. */

const OPEN = new Set(['(', '[', '{'].map(kindOf));
const CLOSE = new Set([')', ']', '}'].map(kindOf));
const OPEN_BRACE = kindOf('{');
const CLOSE_BRACE = kindOf('}');
const BEFORE_DELAY = new Set(['every', 'for'].map(kindOf));

export const isCloser = (kind: number): boolean => CLOSE.has(kind);

/**
 * A line that begins with a keyword and a name, as `timer retry` does. No expression does, though the keyword alone could
 * be a name: here something before is unfinished.
 */
export function atDeclaration(tokens: Tokens, at: number): boolean {
  const kind = tokens.kind[at] as number;
  if (kind === ID || isName[kind] !== 1 || tokens.firstOfLine[at] !== 1) return false;
  return isName[tokens.kind[at + 1] ?? END] === 1 && tokens.firstOfLine[at + 1] !== 1;
}

/** `int x = 1`: two names on one line begin nothing, as no expression goes on with a name. */
export function startsWithTwoNames(tokens: Tokens, at: number): boolean {
  return isName[tokens.kind[at] as number] === 1 && isName[tokens.kind[at + 1] ?? END] === 1 && tokens.firstOfLine[at + 1] !== 1;
}

/** `set t 5s`, `set t every 5s`: no statement begins like this, so it is a delay, and `after` is missing. */
export function isDelay(tokens: Tokens, at: number): boolean {
  const first = BEFORE_DELAY.has(tokens.kind[at] as number) ? at + 1 : at;
  return tokens.firstOfLine[first] === 0 && (tokens.kind[first] === QUANTITY || tokens.kind[first] === NUMBER);
}

/** Whether a closing bracket that is missing here was merely forgotten: what comes next does not belong inside. */
export function mayBeLeftOut(tokens: Tokens, at: number): boolean {
  const kind = tokens.kind[at] as number;
  return kind === END || kind === CLOSE_BRACE || tokens.firstOfLine[at] === 1;
}

/**
 * Where the next item of a list can begin after one that is broken: a line on the same bracket level that begins like
 * one, such a line as far left as the broken item, or the list's end. `from` is the broken item's first token, `stopped`
 * the one at which reading stopped.
 */
export function nextItem(tokens: Tokens, from: number, stopped: number, begins: readonly number[], ends: number): number {
  const open: number[] = [];
  const column = columnOf(tokens, from);
  const startsLine = tokens.firstOfLine[from] === 1;
  for (let at = from; at < tokens.count; at++) {
    const kind = tokens.kind[at] as number;
    const mayStop = at > from && at >= stopped;
    // A brace that was opened before ends the parentheses that the broken item left open.
    if (kind === CLOSE_BRACE && !open.includes(OPEN_BRACE)) open.length = 0;
    if (mayStop && tokens.firstOfLine[at] === 1 && begins[kind] && (startsLine ? columnOf(tokens, at) <= column : open.length === 0))
      return at;
    if (mayStop && open.length === 0 && kind === ends) return at;
    if (OPEN.has(kind)) open.push(kind);
    else if (kind === CLOSE_BRACE) open.length = Math.max(0, open.lastIndexOf(OPEN_BRACE));
    else if (CLOSE.has(kind)) open.pop();
  }
  return tokens.count;
}

function columnOf(tokens: Tokens, token: number): number {
  const offset = tokens.start[token] as number;
  return offset - (tokens.text.lastIndexOf('\n', offset - 1) + 1);
}
