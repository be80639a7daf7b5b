import type { Tokens } from './lexer.ts';
import type { ParseError } from './parse-errors.ts';
import { kindNames, kindOf } from './tokens.ts';

export interface UnclosedBrace {
  readonly kind: 'unclosed';
  readonly open: number;
  /** The token before which it should have been closed. */
  readonly at: number;
  /** The braces around it that must be closed there too, innermost first. */
  readonly outer?: readonly number[];
}

/** Brackets are matched before parsing, because indentation locates a missing brace better than the parser's error position. */
export type BracketProblem =
  | UnclosedBrace
  /** A closing brace that, judging by its indentation, has no opening brace. */
  | { readonly kind: 'stray'; readonly at: number }
  | { readonly kind: 'too-deep'; readonly at: number };

const OPEN_BRACE = kindOf('{');
const CLOSE_BRACE = kindOf('}');
const CLOSER = new Map([
  [kindOf('('), kindOf(')')],
  [kindOf('['), kindOf(']')],
  [OPEN_BRACE, CLOSE_BRACE],
]);
const CLOSERS = new Set(CLOSER.values());
/** For each token kind: the matching closing kind if it opens a bracket, -1 if it closes one, and 0 otherwise. */
const roles = kindNames.map((_, kind) => CLOSER.get(kind) ?? (CLOSERS.has(kind) ? -1 : 0));

export interface Brackets {
  /** Whether all of them match. */
  readonly isNested: boolean;
  readonly problem: BracketProblem | undefined;
  /** The token index of the innermost bracket that is open at a token, or -1 if there is none. */
  openAt(token: number): number;
}

export function matchBrackets(tokens: Tokens, maxNesting: number): Brackets {
  const matches = isNested(tokens, maxNesting);
  return { isNested: matches, problem: matches ? undefined : problemIn(tokens, maxNesting), openAt: (token) => openAt(tokens, token) };
}

/** A block also ends before the first line that can't be in it, which the parser finds even without indentation. */
export function closeEarlier(tokens: Tokens, unclosed: UnclosedBrace, mistakes: readonly ParseError[]): UnclosedBrace {
  const at = mistakes.find(({ kind, expected }) => kind === 'left-out' && expected.includes('}'))?.token ?? Infinity;
  const open = at < unclosed.at ? openAt(tokens, at) : -1;
  return tokens.kind[open] === OPEN_BRACE ? { kind: 'unclosed', open, at } : unclosed;
}

/** The fast path for most texts: whether all brackets match and stay within the nesting limit. */
function isNested({ kind, count }: Tokens, maxNesting: number): boolean {
  const due: number[] = [];
  for (let at = 0; at < count; at++) {
    const role = roles[kind[at] as number] as number;
    if (role > 0 && due.push(role) > maxNesting) return false;
    if (role < 0 && due.pop() !== kind[at]) return false;
  }
  return due.length === 0;
}

function problemIn(tokens: Tokens, maxNesting: number): BracketProblem | undefined {
  const open: number[] = [];
  let suspect: { open: number; at: number } | undefined;
  let problem: BracketProblem | undefined;
  let stray: number | undefined;
  let tooMany = false;

  for (let at = 0; at < tokens.count && !problem; at++) {
    const kind = tokens.kind[at] as number;
    if (CLOSER.has(kind)) {
      open.push(at);
      if (open.length > maxNesting) problem = { kind: 'too-deep', at };
    } else if (!CLOSERS.has(kind)) {
      const inner = open[open.length - 1];
      if (!suspect && inner !== undefined && tokens.firstOfLine[at] && isLeft(tokens, inner, at)) suspect = { open: inner, at };
    } else {
      // A brace closes parentheses that were left open in it: the parser reports those.
      let match = open.length - 1;
      while (match >= 0 && CLOSER.get(tokens.kind[open[match] as number] as number) !== kind) match--;
      if (match < 0 && kind === CLOSE_BRACE) tooMany = true;
      if (match < 0 || (kind !== CLOSE_BRACE && match < open.length - 1)) continue;
      if (kind === CLOSE_BRACE && closesEarly(tokens, open[match] as number, at)) stray ??= at;
      if (suspect && suspect.open === open[match] && indentation(tokens, at) >= indentation(tokens, suspect.open)) suspect = undefined;
      if (kind === CLOSE_BRACE && tokens.firstOfLine[at] && !suspect) {
        const inner = open[match] as number;
        const outer = match > 0 ? (open[match - 1] as number) : -1;
        const column = columnOf(tokens, at);
        const belongsFurtherOut = outer >= 0 && tokens.kind[outer] === OPEN_BRACE && column <= indentation(tokens, outer);
        if (belongsFurtherOut && column < indentation(tokens, inner)) suspect = { open: inner, at };
      }
      open.length = match;
    }
  }
  const [innermost, ...outer] = open.filter((token) => tokens.kind[token] === OPEN_BRACE).reverse();
  if (!problem && innermost !== undefined) {
    problem = suspect ? { kind: 'unclosed', ...suspect } : { kind: 'unclosed', open: innermost, at: tokens.count, outer };
  }
  if (!problem && tooMany && stray !== undefined) problem = { kind: 'stray', at: stray };
  return problem;
}

/** Whether a `}` that begins a line, or else the line after it, is still indented like the inside of its block. */
function closesEarly(tokens: Tokens, open: number, at: number): boolean {
  const first = tokens.firstOfLine[at] ? at : at + 1;
  if (first >= tokens.count || !tokens.firstOfLine[first] || lineStart(tokens, open) === lineStart(tokens, at)) return false;
  return columnOf(tokens, first) > indentation(tokens, open);
}

/** Whether a line is outdented to the level of its enclosing block or further, in a text that indents its blocks. */
function isLeft(tokens: Tokens, open: number, at: number): boolean {
  if (tokens.kind[open] !== OPEN_BRACE) return false;
  const outer = indentation(tokens, open);
  const isEmpty = at === open + 1 && outer > 0;
  return columnOf(tokens, at) <= outer && (isEmpty || columnOf(tokens, open + 1) > outer);
}

function openAt(tokens: Tokens, token: number): number {
  const open: number[] = [];
  for (let at = 0; at < token; at++) {
    const kind = tokens.kind[at] as number;
    if (CLOSER.has(kind)) open.push(at);
    else if (CLOSERS.has(kind)) open.pop();
  }
  return open[open.length - 1] ?? -1;
}

const lineStart = (tokens: Tokens, token: number): number =>
  tokens.text.lastIndexOf('\n', Math.max(0, (tokens.start[token] as number) - 1)) + 1;

const columnOf = (tokens: Tokens, token: number): number => (tokens.start[token] as number) - lineStart(tokens, token);

/** The indentation of the line that contains a token. */
function indentation(tokens: Tokens, token: number): number {
  const start = lineStart(tokens, token);
  let at = start;
  while (tokens.text.charCodeAt(at) === 32 || tokens.text.charCodeAt(at) === 9) at++;
  return at - start;
}
