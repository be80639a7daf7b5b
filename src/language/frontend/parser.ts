import { LineIndex, type Span } from '../../base/source.ts';
import type { Finding } from '../../findings/finding.ts';
import { maxFileLength, maxFindings, maxNesting, maxSyntaxErrors } from '../../readers/limits.ts';
import type { Expression, File, Reply, Return } from './generated/ast.ts';
import { lexicalFinding, slipFinding, strayFinding, syntaxFinding, unclosedFinding } from './messages.ts';
import { findBraceSlip } from './syntax/brace-slips.ts';
import { closeEarlier, matchBrackets } from './syntax/brackets.ts';
import { withoutFullWidth } from './syntax/full-width.ts';
import { withoutHyphens } from './syntax/hyphens.ts';
import { type Tokens, tokenize, withoutToken } from './syntax/lexer.ts';
import { parseTokens } from './syntax/parse.ts';
import type { ParseError } from './syntax/parse-errors.ts';
import { reuseConstants, unchangedParts } from './syntax/unchanged.ts';
import { spanOf } from './syntax.ts';

/*
 * The entry point of parsing: it tokenizes a text, matches brackets, runs the generated parser, and turns errors into
 * findings. The grammar is written in Langium, but the lexer and the recursive descent parser in syntax/ are our own.
 * They recover from errors and reuse the unchanged parts of the previous version.
 */

/** A syntax tree with its syntax errors. A text that is rejected as a whole has an empty tree. */
export interface ParsedFile {
  readonly uri: string;
  readonly text: string;
  readonly lines: LineIndex;
  readonly ast: File;
  /** Their fixes are untried. */
  readonly findings: readonly Finding[];
  /** The names of declarations that failed to parse. Their uses aren't reported as unknown. */
  readonly dropped: readonly string[];
  /** Whether a declaration lacks its name, which the rest of the file may use. */
  readonly lacksName?: boolean;
  /** Whether every brace is closed. */
  readonly balanced: boolean;
  /** The tokens, which are kept for incremental lexing once the text has been edited. */
  readonly tokens?: Tokens;
}

/**
 * Parses a text in linear time. Never throws.
 * @param before an earlier version. Its unchanged declarations, handlers and functions are reused, even if they have
 * moved, so its tree must not be used afterwards.
 */
export function parseText(uri: string, text: string, before?: ParsedFile): ParsedFile {
  const refused = refusal(uri, text);
  if (refused) return empty(uri, text, [refused]);
  const narrowed = withoutFullWidth(uri, text);
  if (narrowed) return asRepaired(parseWithHyphens(uri, narrowed.text), text, narrowed.finding);
  return parseWithHyphens(uri, text, before);
}

function parseWithHyphens(uri: string, text: string, before?: ParsedFile): ParsedFile {
  const parsed = parseAsWritten(uri, text, before);
  const repaired = parsed.findings.length > 0 && withoutHyphens(uri, parsed.tokens ?? tokenize(uri, text, maxSyntaxErrors));
  return repaired ? asRepaired(parseAsWritten(uri, repaired.text), text, repaired.finding) : parsed;
}

/** The tree of the text as it was meant, with the written text and the finding about their difference. */
function asRepaired(meant: ParsedFile, text: string, finding: Finding): ParsedFile {
  return { ...meant, text, findings: [finding, ...meant.findings].sort((a, b) => a.span.start - b.span.start) };
}

function parseAsWritten(uri: string, text: string, before?: ParsedFile): ParsedFile {
  const read = tokenize(uri, text, maxSyntaxErrors, before?.tokens);
  let tokens = read;
  const findings: Finding[] = tokens.errors.map((error) => lexicalFinding(uri, text, error));
  if (findings.length >= maxSyntaxErrors) return empty(uri, text, [...findings, givenUp(uri, findings)]);

  let brackets = matchBrackets(tokens, maxNesting);
  const listMistakes = (tried: Tokens): readonly ParseError[] => parseTokens(tried, uri, maxSyntaxErrors, true, new Map()).mistakes;
  const slip = brackets.isNested || brackets.problem?.kind === 'too-deep' ? undefined : findBraceSlip(tokens, listMistakes);
  if (slip) {
    findings.push(slipFinding(uri, tokens, slip));
    tokens = slip.tokens;
    brackets = matchBrackets(tokens, maxNesting);
  } else if (brackets.problem?.kind === 'stray') {
    const { at } = brackets.problem;
    findings.push(strayFinding({ uri, start: tokens.start[at] as number, end: tokens.end[at] as number }, '}'));
    // Removing the stray brace restores the nesting of everything after it.
    tokens = withoutToken(tokens, at);
    brackets = matchBrackets(tokens, maxNesting);
  }
  const { problem } = brackets;
  if (problem?.kind === 'too-deep') {
    const span = { uri, start: tokens.start[problem.at] as number, end: tokens.end[problem.at] as number };
    const message = `brackets are nested more than ${maxNesting} levels deep`;
    return empty(uri, text, [
      ...findings,
      { code: 'DS0004', severity: 'error', span, message, help: 'Name parts of it with `let` or a function.' },
    ]);
  }
  const balanced = problem === undefined;
  const unchanged = balanced && tokens === read && before?.balanced ? unchangedParts(before.ast, before.findings, tokens) : new Map();
  const { file, mistakes, dropped, bare } = parseTokens(tokens, uri, maxSyntaxErrors, balanced, unchanged);
  reuseConstants(file, unchanged, tokens);
  const unclosed = problem?.kind === 'unclosed' ? closeEarlier(tokens, problem, mistakes) : undefined;
  // After an unclosed brace the parser misreads the structure, so its later errors are dropped.
  const reliable = unclosed?.open ?? tokens.count;
  const syntax = mistakes.filter((mistake) => mistake.token <= reliable).map((mistake) => syntaxFinding(uri, tokens, brackets, mistake));
  for (const statement of bare) findings.push(...strayValue(statement));
  const follows = (earlier: Finding, later: Finding): boolean =>
    touches(earlier.span, later.span) ||
    (earlier.code === 'DS0006' &&
      earlier.span.start < later.span.start &&
      !text.slice(earlier.span.start, later.span.start).includes('\n'));
  findings.push(...syntax.filter((finding) => !findings.some((earlier) => follows(earlier, finding))));
  const cutOff = tokens.errors.some((error) => error.kind === 'unclosed-comment');
  if (unclosed && !cutOff) findings.push(unclosedFinding(uri, tokens, unclosed));
  if (mistakes.length >= maxSyntaxErrors) findings.push(givenUp(uri, findings));
  findings.sort((a, b) => a.span.start - b.span.start);
  const lacksName = mistakes.some(isNameless);
  return { uri, text, lines: new LineIndex(text), ast: file, findings, dropped, lacksName, balanced, tokens: before && read };
}

function isNameless({ expected, within }: ParseError): boolean {
  const [only, other] = expected;
  return (only === 'ID' || only === 'OtherZone') && other === undefined && !within.some((rule) => rule === 'Expression' || rule === 'Run');
}

/** Rejects a text that is too large or binary. */
function refusal(uri: string, text: string): Finding | undefined {
  const span: Span = { uri, start: 0, end: Math.min(1, text.length) };
  if (text.length > maxFileLength) {
    const message = `this file is larger than ${maxFileLength / 1024} KiB, which is the limit`;
    return { code: 'DS0003', severity: 'error', span, message, help: 'Split the file, and `import` the parts.' };
  }
  const binary = text.indexOf('\0');
  if (binary >= 0) {
    const at = { uri, start: binary, end: binary + 1 };
    return {
      code: 'DS0005',
      severity: 'error',
      span: at,
      message: "this isn't a text file: it contains a NUL character",
      help: 'Save it as UTF-8.',
    };
  }
  return undefined;
}

/** Reports a value on the line after a `return` or `reply`, where it was parsed as a separate statement. */
function strayValue(statement: Return | Reply): Finding[] {
  if (statement.$container.$type !== 'Block') return [];
  const statements = statement.$container.statements;
  const next = statements[(statement.$containerIndex ?? 0) + 1];
  if (next?.$type !== 'Assignment' || next.operator || isCall(next.target)) return [];
  const word = statement.$type === 'Return' ? 'return' : 'reply';
  const value = spanOf(next);
  const gap = { uri: value.uri, start: spanOf(statement).end, end: value.start };
  return [
    {
      code: 'DS0006',
      severity: 'error',
      span: value,
      message: `the value of this \`${word}\` must start on the same line`,
      why: `Statements have no separators, so a line break ends a \`${word}\` without a value.`,
      fixes: [{ title: `Move the value next to \`${word}\``, edits: [{ span: gap, text: ' ' }], preferred: true }],
    },
  ];
}

const isCall = (node: Expression): boolean => (node.$type === 'NameUse' || node.$type === 'Member') && node.arguments !== undefined;

function givenUp(uri: string, findings: readonly Finding[]): Finding {
  const last = findings[findings.length - 1]?.span ?? { uri, start: 0, end: 0 };
  return {
    code: 'DS0009',
    severity: 'error',
    span: last,
    message: `this file has more than ${maxSyntaxErrors} syntax errors, so the rest isn't checked`,
    help: 'Fix the errors above first.',
  };
}

/** A lexical error often causes a syntax error right next to it, which shouldn't be reported too. */
const touches = (a: Span, b: Span): boolean => a.start <= b.end && b.start <= a.end;

function empty(uri: string, text: string, findings: readonly Finding[]): ParsedFile {
  const { file } = parseTokens(tokenize(uri, '', 1), uri, 1, true, new Map());
  return { uri, text, lines: new LineIndex(text.length > maxFileLength ? '' : text), ast: file, findings, dropped: [], balanced: false };
}

/** Truncates a file's findings to the limit, and adds one that says how many were left out. */
export function capFindings(findings: readonly Finding[]): readonly Finding[] {
  if (findings.length <= maxFindings) return findings;
  const kept = findings.slice(0, maxFindings);
  const last = kept[kept.length - 1] as Finding;
  const more = findings.length - maxFindings;
  return [...kept, { code: 'DS0009', severity: 'information', span: last.span, message: `this file has ${more} more findings` }];
}
