import { type Span, spanBefore, spanNear } from '../../base/source.ts';
import type { Finding, Label } from '../../findings/finding.ts';
import { faultActions, isFaultAction } from '../model/builtins/fault-actions.ts';
import { isFaultVerb } from '../model/builtins/faults.ts';
import { matchFormerOrder, oldWords } from './old-words.ts';
import { didYouMean, nearest } from './suggestions.ts';
import type { BraceSlip } from './syntax/brace-slips.ts';
import type { Brackets, UnclosedBrace } from './syntax/brackets.ts';
import { type Correction, foreignSyntaxAt } from './syntax/corrections.ts';
import { foreignOperators } from './syntax/foreign-syntax.ts';
import type { LexicalError, Tokens } from './syntax/lexer.ts';
import { isItem, misplaced } from './syntax/misplaced.ts';
import type { ParseError } from './syntax/parse-errors.ts';
import { END, keywords, reservedWords } from './syntax/tokens.ts';
import { asOneQuantity, equivalentUnit, inDays } from './syntax/units.ts';
import { addBracket, change, closeBeforeKeyword, correctPreviousWord, openInWord } from './syntax-fixes.ts';

/*
 * Turns lexer and parser errors into findings. Specific explanations are tried first, such as a stray bracket, syntax
 * from another language or a misplaced keyword. The fallback says which token was found and what the grammar expected.
 */

const UNIT_HELP = 'Durations use ns, us, ms, s, min, h or d, sizes B, KB, KiB and so on, bandwidths Mbps or Gbps, and rates 50/s.';

/** How messages refer to grammar rules. A rule that starts with a keyword is referred to by that keyword. */
const RULE_NAMES: Readonly<Record<string, string>> = {
  Expression: 'an expression',
  Lambda: 'an expression',
  Implication: 'an expression',
  Disjunction: 'an expression',
  Interval: 'an expression',
  Postfix: 'an expression',
  Primary: 'an expression',
  Argument: 'an argument',
  Arguments: '`(`',
  Attribute: 'an option (`name: value`)',
  Attributes: '`(`',
  AnyWord: 'a name',
  BraceEntry: 'an element',
  Block: '`{`',
  Statement: 'a statement',
  MatchArm: 'an arm such as `3 => …`',
  Type: 'a type',
  Field: 'a field such as `term: Int`',
  Parameter: 'a parameter such as `size: Int`',
  Placement: 'a zone or a list of zones',
  ZoneUse: 'a zone',
  RegionUse: 'a region such as `aws.eu_west_1`',
  RegionPart: 'the name of a region',
  Budget: 'a fault budget such as `crash 1 of group`',
  ServiceLine: 'a line such as `needs` or `survives`',
  FaultModelUse: 'a fault model',
  WorkloadCall: '`call`',
  ScenarioMember: '`expect`, `measure`, `vary`, `call` or a fault action',
  ScenarioCall: '`call`',
  SystemMember: 'a line such as `node` or `run`',
  ProtocolMember: 'a part of a protocol such as `var` or `on`',
  AdversaryMember: '`var`, `on` or `fun`',
  SpecificationMember: '`var`, `operation` or `fun`',
  Declaration: 'a declaration such as `system` or `protocol`',
  Import: '`import`',
  Zone: '`zone`',
  Slice: 'a node and its slices',
  Binding: 'a name',
};

const TERMINAL_NAMES: Readonly<Record<string, string>> = {
  ID: 'a name',
  STRING: 'a string in double quotes',
  NUMBER: 'a number',
  QUANTITY: 'a quantity',
  'end of file': 'the end of the file',
  operator: 'an operator',
};

/** Continuations that are valid almost everywhere, so listing them as expected wouldn't help. */
const NOISE = new Set(['.', '[', '<', 'operator', 'Arguments', '?', 'because', 'leads_to', 'as', 'is', 'or']);

function wordsFor(name: string): string {
  return TERMINAL_NAMES[name] ?? RULE_NAMES[name] ?? (/^[A-Z]/.test(name) ? 'a name' : `\`${name}\``);
}

function oneOf(words: readonly string[]): string {
  const shown = words.length > 5 ? [...words.slice(0, 4), 'something else'] : words;
  return shown.length < 2 ? (shown[0] ?? 'something else') : `${shown.slice(0, -1).join(', ')} or ${shown[shown.length - 1]}`;
}

export function lexicalFinding(uri: string, text: string, { kind, start, end }: LexicalError): Finding {
  const span: Span = { uri, start, end };
  const found = text.slice(start, end);
  const finding = (message: string, more: Partial<Finding>): Finding => ({ code: 'DS0001', severity: 'error', span, message, ...more });
  switch (kind) {
    case 'unterminated-string':
      return finding('this string has no closing `"`', {
        help: 'A string must end on the line where it starts. Write `\\n` for a line break.',
        fixes: [{ title: 'Close the string with `"`', edits: [{ span: { uri, start: end, end }, text: '"' }] }],
      });
    case 'other-quotes': {
      const edits = [{ span, text: `"${found.slice(1, -1)}"` }];
      return finding('strings need double quotes', { fixes: [{ title: 'Use double quotes', edits, preferred: true }] });
    }
    case 'unclosed-comment':
      return finding('this comment is never closed', {
        why: 'Everything after it counts as part of the comment.',
        help: 'Close it with `*/`.',
      });
    case 'unit': {
      const meant = asOneQuantity(found);
      const plain = { message: `\`${found}\` isn't a quantity`, help: UNIT_HELP };
      if (meant) return finding(`write \`${meant}\` instead of \`${found}\``, { code: 'DS0007', fixes: [change(span, meant)], plain });
      const unit = found.replace(/^[0-9_.]+/, '');
      const days = inDays(found.slice(0, -unit.length), unit);
      const advice = days
        ? didYouMean(days, span, UNIT_HELP)
        : didYouMean(equivalentUnit(unit), spanNear(span, { start: end - unit.length }), UNIT_HELP);
      return { ...finding(`\`${unit}\` isn't a unit`, advice), code: 'DS0007' };
    }
    case 'operator': {
      // The `%` in `5 %` may be a percentage rather than a foreign operator.
      const correction = foreignSyntaxAt(text, start, []);
      const plain = { span, message: `\`${found}\` isn't an operator of the language` };
      const explanation = corrected(uri, correction ?? equivalentOperator(text, start, end), plain);
      return finding(explanation.message, explanation);
    }
    case 'character': {
      const correction = foreignSyntaxAt(text, start, []);
      const message = `${describe(shorten(found))} isn't part of the language`;
      const explanation = correction ? corrected(uri, correction, { span, message }) : { message, help: 'Remove it.' };
      return finding(explanation.message, explanation);
    }
  }
}

/** Replaces an operator from another language with its dsys equivalent, adding spaces if that is a word. */
function equivalentOperator(text: string, start: number, end: number): Correction {
  const found = text.slice(start, end);
  const ours = foreignOperators.get(found) as string;
  const isWord = WORD.test(ours);
  const before = isWord && /[\w)\]]/.test(text[start - 1] ?? ' ') ? ' ' : '';
  const after = isWord && !/\s/.test(text[end] ?? ' ') ? ' ' : '';
  return { start, end, message: `write \`${ours}\` instead of \`${found}\``, text: `${before}${ours}${after}` };
}

function describe(characters: string): string {
  if (/^[\x20-\x7e\u2026]+$/.test(characters)) return `\`${characters}\``;
  const codes = [...characters]
    .slice(0, 3)
    .map((character) => `U+${(character.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0')}`);
  return `the character ${codes.join(' ')}`;
}

/** The position of a syntax error, with the context that its message needs. */
interface Stop {
  readonly token: number;
  readonly found: string;
  /** The text of the previous token. Empty at the start of the file. */
  readonly before: string;
  readonly startsLine: boolean;
  readonly atEnd: boolean;
  /** True if something is missing before a line break, so that the finding belongs at the end of the previous line. */
  readonly lineEnds: boolean;
  /** The grammar rules of the list items that could start here. */
  readonly items: readonly string[];
  readonly span: Span;
}

function stopOf(uri: string, tokens: Tokens, { token: at, expected, kind }: ParseError): Stop {
  const token = Math.min(at, tokens.count);
  const atEnd = tokens.kind[token] === END;
  const startsLine = tokens.firstOfLine[token] === 1;
  const items = expected.filter(isItem);
  const lineEnds = !atEnd && startsLine && token > 0 && (kind === 'left-out' || items.length === 0);
  const shown = (atEnd || lineEnds) && token > 0 ? token - 1 : token;
  return {
    token,
    found: image(tokens, token),
    before: token > 0 ? image(tokens, token - 1) : '',
    startsLine,
    atEnd,
    lineEnds,
    items,
    span: { uri, start: tokens.start[shown] as number, end: tokens.end[shown] as number },
  };
}

export function syntaxFinding(uri: string, tokens: Tokens, brackets: Brackets, error: ParseError): Finding {
  const stop = stopOf(uri, tokens, error);
  if (error.kind === 'too-deep') {
    return {
      code: 'DS0004',
      severity: 'error',
      span: stop.span,
      message: 'expressions or statements are nested too deeply',
      help: 'Name parts of it with `let`, or move them into a function.',
    };
  }
  const old = oldKeyword(stop, tokens);
  if (old) return { code: 'DS0002', severity: 'error', ...old };
  const correction =
    foreignSyntaxAt(tokens.text, stop.span.start, error.expected) ??
    (stop.lineEnds ? foreignSyntaxAt(tokens.text, tokens.start[stop.token] as number, error.expected) : null);
  const plain = {
    span: stop.span,
    ...(reservedName(stop, error, tokens) ??
      withoutBraces(stop, error) ??
      withoutParentheses(stop, error) ??
      neverClosed(stop, error, tokens, brackets) ??
      expectation(stop, error.expected)),
    ...openLabel(uri, tokens, brackets, error),
  };
  const ofWord = wrongWord(stop, plain) ?? mistypedKeyword(stop, error, plain);
  const withoutFix = ofWord && !ofWord.fixes ? { span: stop.span, ...ofWord } : plain;
  const explanation =
    strayCloser(stop, tokens, brackets) ??
    (correction && corrected(uri, withWrittenCloser(correction, stop, tokens, brackets), withoutFix)) ??
    ofWord ??
    plain;
  const finding: Finding = {
    code: 'DS0002',
    severity: 'error',
    span: stop.span,
    ...explanation,
    ...('fixes' in explanation || correction ? {} : fixFor(stop, error, tokens, brackets)),
    ...(correction ? {} : openLabel(uri, tokens, brackets, error)),
  };
  const guesses = explanation === plain ? correctPreviousWord(uri, tokens, stop.token) : [];
  return guesses.length > 0 ? { ...finding, fixes: [...(finding.fixes ?? []), ...guesses] } : finding;
}

/** If a correction puts brackets around something, the closing one may be there already. */
function withWrittenCloser(correction: Correction, { token }: Stop, tokens: Tokens, brackets: Brackets): Correction {
  const closer = correction.text?.at(-1);
  if ((closer !== ')' && closer !== ']') || tokens.text[correction.end] !== closer) return correction;
  const open = brackets.openAt(token);
  return open >= 0 && CLOSERS[image(tokens, open)] === closer ? correction : { ...correction, end: correction.end + 1 };
}

type Explanation = Pick<Finding, 'message'> & Partial<Finding>;

function strayCloser({ found, token, span }: Stop, tokens: Tokens, brackets: Brackets): Explanation | null {
  const open = brackets.openAt(token);
  if (!CLOSING.has(found) || (open >= 0 && (found === '}' || image(tokens, open) !== '{'))) return null;
  const finding = strayFinding(span, found);
  return { ...finding, fixes: [...(finding.fixes ?? []), ...openInWord(span.uri, tokens, token)] };
}

/** A closing bracket without an opening one. */
export function strayFinding(span: Span, bracket: string): Finding {
  const fixes = [change(span, '', `Remove the \`${bracket}\``)];
  return { code: 'DS0002', severity: 'error', span, message: `this \`${bracket}\` closes nothing`, fixes };
}

/** Explains a line that begins with a keyword of an earlier release. */
function oldKeyword({ token, items, span: { uri } }: Stop, tokens: Tokens): (Explanation & { readonly span: Span }) | null {
  const [word, start] = [image(tokens, token), tokens.start[token] as number];
  const verb = items.includes('Budget') && oldWords.get(word);
  if (verb && isFaultVerb(verb)) {
    const span = { uri, start, end: start + word.length };
    return { span, message: `write \`${verb}\` instead of \`${word}\``, fixes: [change(span, verb)] };
  }
  const line = items.includes('ProtocolMember') && matchFormerOrder(tokens.text, start)?.line;
  if (!line) return null;
  const span = { uri, start, end: start + line.length };
  return {
    span,
    message: `a protocol has no \`${word}\` line: positional arguments follow the declared order`,
    help: 'Run `dsys fmt --upgrade` on your files. It removes this line, and names the arguments that rely on it.',
    fixes: [change(span, line.replace(/[^\r\n]/g, ''), 'Remove the line')],
  };
}

/** Explains a word that can't start an item of the list being parsed. */
function wrongWord({ found, before, startsLine, items, span }: Stop, plain: Explanation): Explanation | null {
  if (!WORD.test(found) || !(startsLine || /^[{}]?$/.test(before))) return null;
  const better = items.reduceRight<ReturnType<typeof misplaced>>((first, item) => first ?? misplaced(found, item), null);
  if (!better) return null;
  if ('budget' in better)
    return { message: `a \`faults\` block has no \`${found}\``, help: `Write a budget such as \`${better.budget}\`.` };
  if ('place' in better) return { message: `\`${found}\` goes ${better.place}` };
  return { message: `write \`${better.meant}\` instead of \`${found}\``, fixes: [change(span, better.meant)], plain };
}

/** Explains a word that is nearly one of the expected keywords. */
function mistypedKeyword({ found, lineEnds, span }: Stop, { expected }: ParseError, plain: Explanation): Explanation | null {
  if (lineEnds || !WORD.test(found) || (keywords.has(found) && found.length <= 2)) return null;
  const meant = nearest(
    found,
    expected.filter((name) => keywords.has(name)),
  );
  return meant ? { message: `write \`${meant}\` instead of \`${found}\``, fixes: [change(span, meant)], plain } : null;
}

/** After a closing bracket, saying that another is expected wouldn't tell which. */
function neverClosed({ before, token }: Stop, { kind, expected }: ParseError, tokens: Tokens, brackets: Brackets): Explanation | null {
  const open = kind === 'left-out' && before !== '}' && CLOSING.has(before) && expected.includes(before) ? brackets.openAt(token) : -1;
  return open > 0 ? { message: `the \`${image(tokens, open)}\` after \`${shorten(image(tokens, open - 1))}\` is never closed` } : null;
}

export function slipFinding(uri: string, tokens: Tokens, slip: BraceSlip): Finding {
  if (slip.kind === 'doubled') {
    const span = { uri, start: tokens.start[slip.at] as number, end: tokens.end[slip.at] as number };
    return { code: 'DS0002', severity: 'error', span, message: 'this `{` is one too many', fixes: [change(span, '', 'Remove the `{`')] };
  }
  const { token, expected } = slip.mistake;
  const stop = stopOf(uri, tokens, slip.mistake);
  const { message } = expectation(
    stop,
    expected.filter((name) => name === '{' || name === 'Block'),
  );
  return { code: 'DS0002', severity: 'error', span: stop.span, message, fixes: [addBracket(uri, tokens, token, '{')] };
}

/** The rules that start with a newly declared name. */
const NAMING = new Set(['ID', 'Field', 'Parameter', 'EnumMember', 'HandlerVariable', 'BoundVariable']);

function reservedName({ before, found, startsLine, span, token }: Stop, { expected }: ParseError, tokens: Tokens): Explanation | null {
  if (startsLine || !reservedWords.has(found)) return null;
  const isField = before === ',' && image(tokens, token + 1) === ':';
  if (!isField && !expected.some((name) => NAMING.has(name))) return null;
  return { span, message: `\`${found}\` is a reserved word, so it can't be used as a name`, help: 'Choose another one.' };
}

/** Explains a statement in place of a block, as in `if done return`. */
function withoutBraces({ found, span }: Stop, { expected, within }: ParseError): Explanation | null {
  if (!expected.includes('Block') || !/^(If|For)$/.test(within[within.length - 1] ?? '') || !WORD.test(found)) return null;
  return { span, message: 'a block needs braces', help: `Write \`{ … }\` ${found === 'then' ? 'instead of `then`' : 'around it'}.` };
}

/** Explains a fault action without parentheses, as in `loss 10%`. */
function withoutParentheses({ before, startsLine, span }: Stop, { expected }: ParseError): Explanation | null {
  if (!isFaultAction(before) || startsLine || !expected.includes('Arguments')) return null;
  return { span, message: `the arguments of \`${before}\` go in parentheses`, help: `Write it as in \`${faultActions[before].example}\`.` };
}

function expectation({ found, before, startsLine, atEnd, lineEnds, items }: Stop, expected: readonly string[]): Explanation {
  const useful = expected.filter((name) => !NOISE.has(name) && (name !== 'Import' || !items.includes('Declaration')));
  // At the start of a line, only new items are listed. The end of the list is always possible, so it isn't mentioned.
  const onNewLine = startsLine && items.length > 0;
  const names = useful.filter((name) => (onNewLine ? isItem(name) : items.length === 0 || (name !== '}' && name !== 'end of file')));
  const wanted = [...new Set((names.length > 0 ? names : expected).map(wordsFor))];
  if (before === ',' && wanted.length === 1 && expected.includes(')')) wanted.unshift('an argument');
  const after = before !== '' && before.length <= 24 && !onNewLine ? ` after \`${before}\`` : '';
  if (wanted.length > 3 && !atEnd && !lineEnds) {
    return { message: `\`${shorten(found)}\` can't come${after || ' here'}`, help: `Expected ${oneOf(wanted)}.` };
  }
  const ends = lineEnds ? 'the line ends here' : atEnd ? 'the file ends here' : `found \`${shorten(found)}\``;
  return { message: `expected ${oneOf(wanted)}${after}, but ${ends}` };
}

/** Offers a quick fix if exactly one keyword or punctuation mark is missing. */
function fixFor(
  { found, span, atEnd, lineEnds, token }: Stop,
  { expected, kind }: ParseError,
  tokens: Tokens,
  brackets: Brackets,
): Pick<Finding, 'help' | 'fixes'> {
  const closer = expected.find((name) => CLOSING.has(name));
  if (kind === 'left-out' && closer) {
    const open = closer === '}' ? -1 : brackets.openAt(token);
    const earlier = open < 0 ? [] : closeBeforeKeyword(span.uri, tokens, open, token, closer);
    return { fixes: [addBracket(span.uri, tokens, token, closer), ...earlier.map((fix) => ({ ...fix, preferred: false }))] };
  }
  // Few `run` lines have a layer, but all of them need `on`.
  const [word, another] = expected.filter((name) => !NOISE.has(name) && name !== 'over');
  if (word === undefined || another !== undefined || atEnd || lineEnds || CLOSING.has(found)) return {};
  if (/^([A-Z]|[{}()[\]])/.test(word)) return {};
  const replaces = /^([=:]|->|in|of|to|on|at|is|from|with)$/.test(found);
  return { fixes: [replaces ? change(span, word) : change(spanBefore(span), `${word} `, `Add \`${word}\``)] };
}

/** Builds the message and quick fix for a correction. `plain` is what remains if the fix fails. */
function corrected(uri: string, { start, end, message, help, text }: Correction, plain: Explanation): Explanation {
  const span: Span = { uri, start, end };
  const fixes = text === null ? {} : { fixes: [change(span, text, text.trim() === '' ? 'Remove it' : undefined)], plain };
  return { span, message, ...(help === undefined ? {} : { help }), ...fixes };
}

const WORD = /^[\p{L}_]/u;
const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };
const CLOSING: ReadonlySet<string> = new Set(Object.values(CLOSERS));

/** Labels the opening bracket if its closing bracket was expected. */
function openLabel(uri: string, tokens: Tokens, brackets: Brackets, error: ParseError): { labels?: Label[] } {
  const open = brackets.openAt(error.token);
  if (open < 0) return {};
  const bracket = image(tokens, open);
  // An open brace is normal inside a block, so it is only labeled at the end of the file.
  if (!error.expected.includes(CLOSERS[bracket] as string) || (bracket === '{' && tokens.kind[error.token] !== END)) return {};
  const span = { uri, start: tokens.start[open] as number, end: tokens.end[open] as number };
  return { labels: [{ span, message: `this \`${bracket}\` is still open` }] };
}

export function unclosedFinding(uri: string, tokens: Tokens, { open, at, outer = [] }: UnclosedBrace): Finding {
  const last = Math.max(0, at - 1);
  const end = tokens.end[last] as number;
  const start = tokens.start[open] as number;
  const text = [open, ...outer].map((brace) => writeClosingBrace(tokens.text, tokens.start[brace] as number, end)).join('');
  const title = outer.length === 0 ? 'Add a `}`' : `Close all ${outer.length + 1} blocks`;
  return {
    code: 'DS0002',
    severity: 'error',
    span: { uri, start: tokens.start[last] as number, end },
    message: at >= tokens.count ? 'the file ends before a `{` is closed' : 'a `}` is missing after this',
    fixes: [{ title, edits: [{ span: { uri, start: end, end }, text }], preferred: true }],
    labels: [{ span: { uri, start, end: start + 1 }, message: 'this `{` is never closed' }],
  };
}

/** The `}` of a block that has several lines gets a line of its own. */
function writeClosingBrace(text: string, start: number, end: number): string {
  if (!text.slice(start, end).includes('\n')) return ' }';
  const lineStart = text.lastIndexOf('\n', start - 1) + 1;
  return `\n${/^[ \t]*/.exec(text.slice(lineStart, start))?.[0]}}`;
}

function image(tokens: Tokens, token: number): string {
  if (tokens.kind[token] === END) return 'the end of the file';
  return tokens.text.slice(tokens.start[token], tokens.end[token]);
}

const shorten = (text: string): string => (text.length > 32 ? `${text.slice(0, 31)}…` : text);
