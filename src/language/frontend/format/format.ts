import { withLineFeeds } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import { maxSyntaxErrors } from '../../../readers/limits.ts';
import { parseText } from '../parser.ts';
import { type Tokens, tokenize } from '../syntax/lexer.ts';
import { commentAt, readGap } from './comments.ts';
import { LineWriter } from './lines.ts';
import { rolesIn, type TokenRoles } from './roles.ts';

/*
 * The formatter. It makes one pass over the tokens and rewrites only the white space between them, keeping a stack of
 * open brackets for indentation. The syntax tree is only used to classify ambiguous tokens (see roles.ts).
 */

/** The formatted text, or the syntax errors that prevented formatting. */
export type FormatResult = { readonly text: string } | { readonly findings: readonly Finding[] };

const step = 2;

/**
 * Formats a text by changing only its white space. The author decides on line breaks and comments. The formatter
 * decides on indentation, spacing, blank lines and the placement of a block's braces.
 */
export function formatText(uri: string, given: string): FormatResult {
  const text = withLineFeeds(given);
  const { ast, findings } = parseText(uri, text);
  if (findings.length > 0) return { findings };
  const ending = /\r\n?|\n/.exec(given)?.[0] ?? '\n';
  const formatted = new Formatter(tokenize(uri, text, maxSyntaxErrors), rolesIn(ast)).format();
  return { text: ending === '\n' ? formatted : formatted.replaceAll('\n', ending) };
}

/** The layout state inside an open bracket. */
interface Frame {
  /** The indentation of the line with the opening bracket, which a line with the closing bracket also gets. */
  readonly outer: number;
  /** Indentation of items that begin a line. */
  readonly inner: number;
  /** Indentation of the line on which the current item began. */
  item: number;
  /** The unfinished nodes that started a line, innermost last. Continuation lines are indented relative to them. */
  heads: { readonly end: number; readonly indentation: number }[];
  /** Whether commas separate the items. */
  readonly isList: boolean;
  /** True for a multi-line block, whose contents don't share a line with its braces. */
  readonly isMultiline: boolean;
}

class Formatter {
  private readonly lines = new LineWriter();
  private readonly frames: Frame[] = [{ outer: 0, inner: 0, item: 0, heads: [], isList: false, isMultiline: false }];
  private readonly multilineBraces: ReadonlySet<number>;
  /** Indentation of the current line. */
  private indentation = 0;

  constructor(
    private readonly tokens: Tokens,
    private readonly roles: TokenRoles,
  ) {
    this.multilineBraces = this.findMultilineBraces();
  }

  format(): string {
    const { tokens, lines } = this;
    for (let at = 0; at < tokens.count; at++) {
      const startsLine = this.between(at);
      lines.add(this.word(at));
      this.follow(at, startsLine);
    }
    this.between(tokens.count);
    return lines.toString();
  }

  private readonly word = (at: number): string =>
    at >= 0 && at < this.tokens.count ? this.tokens.text.slice(this.tokens.start[at], this.tokens.end[at]) : '';

  private get frame(): Frame {
    return this.frames.at(-1) as Frame;
  }

  /** Writes the comments and white space before a token. Returns whether the token starts a line. */
  private between(at: number): boolean {
    const { tokens, lines } = this;
    const isEnd = at === tokens.count;
    const { comments, breaks } = readGap(tokens.text.slice(at === 0 ? 0 : tokens.end[at - 1], isEnd ? undefined : tokens.start[at]));
    const indentation = isEnd ? 0 : this.indentationOf(at);
    const isOpened = at === 0 || opens(this.word(at - 1));
    const isClosed = isEnd || closes(this.word(at));
    for (const [index, comment] of comments.entries()) {
      const next = comments[index + 1]?.breaks ?? breaks;
      if (comment.breaks > 0 || lines.isEmpty) {
        const margin = isClosed ? this.frame.inner : indentation;
        this.startLine(margin, comment.breaks > 1 && !(index === 0 && isOpened));
        lines.add(commentAt(comment, margin));
      } else if ((next > 0 || (isEnd && index === comments.length - 1)) && !comment.text.includes('\n'))
        lines.comment(comment.text.trimEnd(), comment.column);
      else {
        // The layout must depend on the space that is written, not on the space that was read, or a second pass would move it again.
        const column = isOpened && index === 0 ? 0 : 1;
        lines.add(' '.repeat(column) + commentAt({ ...comment, column }, column));
      }
    }
    if (isEnd) return true;
    const isBare = comments.length === 0;
    const startsLine = isBare ? at === 0 || (this.isForced(at) ?? breaks > 0) : breaks > 0;
    if (startsLine) this.startLine(indentation, breaks > 1 && !isClosed && !(isBare && isOpened));
    else lines.add(' '.repeat(isBare ? this.spaceBefore(at) : 1));
    return startsLine;
  }

  private startLine(indentation: number, isAfterBlank: boolean): void {
    this.lines.start(indentation, isAfterBlank);
    this.indentation = indentation;
  }

  /** True if a token must start a line, false if it must not, and undefined if the author decides. */
  private isForced(at: number): boolean | undefined {
    if (this.isBlockBrace(at) || this.isElseOfBlock(at)) return false;
    const isAtEdge = (this.word(at - 1) === '{' && this.isBlockBrace(at - 1)) || this.word(at) === '}';
    return isAtEdge && this.frame.isMultiline ? true : undefined;
  }

  private isBlockBrace(at: number): boolean {
    return this.word(at) === '{' && !this.roles.literals.has(this.tokens.start[at] as number);
  }

  /** Whether the token is an `else` after the closing brace of a multi-line block. */
  private isElseOfBlock(at: number): boolean {
    return this.word(at) === 'else' && this.multilineBraces.has(at - 1);
  }

  private indentationOf(at: number): number {
    const { frame } = this;
    if (closes(this.word(at))) return frame.outer;
    if (this.startsItem(at)) return frame.inner;
    const belongsToItem = this.isBlockBrace(at) || (this.word(at) === 'else' && this.word(at - 1) === '}' && !this.isLiteral(at - 1));
    if (belongsToItem) return frame.item;
    const start = this.tokens.start[at] as number;
    if (this.roles.sentences.has(start)) return frame.item + 2 * step;
    return (frame.heads.findLast(({ end }) => end > start)?.indentation ?? frame.item) + step;
  }

  private startsItem(at: number): boolean {
    const before = this.word(at - 1);
    return this.roles.items.has(this.tokens.start[at] as number) || opens(before) || (this.frame.isList && before === ',');
  }

  private isLiteral(at: number): boolean {
    return this.roles.literals.has(this.tokens.start[at] as number);
  }

  /** Updates the stack of open brackets after a token. */
  private follow(at: number, startsLine: boolean): void {
    const word = this.word(at);
    if (closes(word)) {
      this.frames.pop();
      return;
    }
    const { indentation, frame } = this;
    if (this.startsItem(at)) Object.assign(frame, { item: indentation, heads: [] });
    if (startsLine) frame.heads.push({ end: this.roles.ends.get(this.tokens.start[at] as number) ?? 0, indentation });
    if (!opens(word)) return;
    const isList = !this.isBlockBrace(at);
    const outer = isList ? indentation : frame.item;
    this.frames.push({ outer, inner: outer + step, item: outer, heads: [], isList, isMultiline: this.multilineBraces.has(at) });
  }

  /** Finds the opening and closing braces of multi-line blocks. */
  private findMultilineBraces(): Set<number> {
    const found = new Set<number>();
    const open: { at: number; isMultiline: boolean }[] = [];
    for (let at = 0; at < this.tokens.count; at++) {
      const word = this.word(at);
      if (this.tokens.firstOfLine[at] && !this.isBlockBrace(at)) for (const each of open) each.isMultiline = true;
      if (opens(word)) open.push({ at, isMultiline: false });
      else if (closes(word)) {
        const block = open.pop();
        if (block?.isMultiline && this.isBlockBrace(block.at)) found.add(block.at).add(at);
      }
    }
    return found;
  }

  /** Spaces between a token and the one before it on the line. */
  private spaceBefore(at: number): number {
    const { roles } = this;
    const start = this.tokens.start[at] as number;
    const before = this.tokens.start[at - 1] as number;
    const [last, next] = [this.word(at - 1), this.word(at)];
    if (tightAfter.has(last) || tightBefore.has(next)) return 0;
    if (last === '{' && roles.literals.has(before)) return 0;
    if (next === '}' && roles.literals.has(start)) return 0;
    if (last === '-' && !roles.operators.has(before)) return next === '-' ? 1 : 0;
    if (last === '<' && !roles.operators.has(before)) return 0;
    if ((next === '<' || next === '>') && !roles.operators.has(start)) return 0;
    if ((next === '(' || next === '[') && !roles.apart.has(start)) return 0;
    if (roles.padded.has(start)) return 'liveness'.length - 'safety'.length + 1;
    return roles.actions.has(start) || (roles.items.has(start) && last !== ',' && last !== '{') ? 2 : 1;
  }
}

const tightAfter = new Set(['(', '[', '.', '..']);
const tightBefore = new Set([')', ']', ',', '.', '..', ':', '?']);

const opens = (word: string): boolean => word === '(' || word === '[' || word === '{';
const closes = (word: string): boolean => word === ')' || word === ']' || word === '}';
