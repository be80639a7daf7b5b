import { LineIndex, type Span } from '../../base/source.ts';
import { maxFileLength, maxSyntaxErrors } from '../../readers/limits.ts';
import { readGap } from './format/comments.ts';
import { tokenize } from './syntax/lexer.ts';

/** A comment `// expect finding DS4012 because REASON`. It applies to its own line if that has code, or else to the next code line. */
export interface ExpectedFinding {
  readonly code: string;
  readonly because?: string;
  readonly span: Span;
  /** The line that the comment applies to. */
  readonly of: Span;
}

const written = /^\/\/\s*expect finding (DS\d+)(?:\s+because\s+(.*\S))?/;

export function expectedInComments(uri: string, text: string): ExpectedFinding[] {
  if (!/\/\/\s*expect finding DS/.test(text) || text.length > maxFileLength) return [];
  const tokens = tokenize(uri, text, maxSyntaxErrors);
  const lines = new LineIndex(text);
  const found: ExpectedFinding[] = [];
  for (let at = 0; at <= tokens.count; at++) {
    const from = at === 0 ? 0 : (tokens.end[at - 1] as number);
    const to = at === tokens.count ? text.length : (tokens.start[at] as number);
    if (to - from < 'expect finding DS'.length) continue;
    for (const comment of readGap(text.slice(from, to)).comments) {
      const [whole, code, because] = written.exec(comment.text) ?? [];
      if (whole === undefined || code === undefined) continue;
      const start = from + comment.at;
      const isBehindCode = at > 0 && lines.position(from).line === lines.position(start).line;
      const { line } = lines.position(isBehindCode ? start : to);
      const lineStart = lines.offset({ line, column: 0 });
      const of = { uri, start: lineStart, end: lineStart + lines.line(line).length + 1 };
      found.push({ code, because, span: { uri, start, end: start + whole.length }, of });
    }
  }
  return found;
}
