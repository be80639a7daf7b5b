import { type BlockKind, beginnings } from './keywords.ts';

export interface CompletionContext {
  readonly block: BlockKind;
  /** Whether the cursor is at the start of a declaration or statement. */
  readonly atBeginning: boolean;
  /** Whether the cursor is the first thing on its line or directly follows a brace. */
  readonly isNewLine: boolean;
  /** The offset of the dot if a member is being completed, and otherwise -1. */
  readonly dot: number;
  /** The word that is being typed, up to the cursor. */
  readonly prefix: string;
  /** Inside `import … from "`: the path typed so far. */
  readonly importPath: string | null;
  /** The last word before the one being typed: `on`, `set`, `broadcast`, … */
  readonly previousWord: string;
  /** The word that began the member or statement around the cursor: `at`, `call`, `link`, `crash`; empty for none. */
  readonly statement: string;
  /** Whether the last `node` line before the cursor names a map. */
  readonly hasMap: boolean;
  /** Whether the `traffic` line at the cursor names a file. */
  readonly hasTrafficFile: boolean;
  /** Whether the last `call` before the cursor has no arguments, as that of a service. */
  readonly callsService: boolean;
  /** The innermost parentheses around the cursor; null outside of any. */
  readonly parentheses: Parentheses | null;
}

/** Parentheses that are open at the cursor. */
export interface Parentheses {
  /** The word directly before them: what is called, or `with`. */
  readonly callee: string;
  /** Whether no other parentheses or brackets are around them within their braces. */
  readonly isOutermost: boolean;
  /** The named arguments before and after the cursor. */
  readonly names: ReadonlySet<string>;
  /** Name of the argument at the cursor; null when none is written. */
  readonly argument: string | null;
  /** The number of arguments before the one at the cursor. */
  readonly index: number;
  /** Whether the argument at the cursor has nothing yet but the word that is being typed. */
  readonly isEmpty: boolean;
  /** Set if the first argument has a number. */
  readonly startsWithNumber?: true;
}

const token =
  /\/\*[\s\S]*?(?:\*\/|$)|\/\/[^\n]*|"(?:\\.|[^"\\\n])*"?|[_a-zA-Z\u00a1-\uffff][_a-zA-Z0-9\u00a1-\uffff]*|[0-9][^\s(){}[\],]*|=>|--|->|[-=!<>+]=|[^\s]/g;
const word = /^[_a-zA-Z\u00a1-\uffff]/;

const headBlocks: Record<string, BlockKind> = {
  system: 'system',
  part: 'system',
  protocol: 'protocol',
  product: 'product',
  role: 'role',
  adversary: 'adversary',
  lemmas: 'lemmas',
  lemma: 'expression',
  history: 'expression',
  specification: 'specification',
  faults: 'faults',
  workload: 'workload',
  scenario: 'scenario',
  explore: 'exploration',
  zone: 'names',
  enum: 'names',
  constraint: 'expression',
  invariant: 'expression',
  eventually: 'expression',
  always: 'expression',
};
const bodyHeads = new Set(['on', 'fun', 'if', 'else', 'for', 'match', 'operation']);
/** A member or statement continues after these tokens, even across a line break. */
const joiners =
  /^(?:[=+\-*/|&\\^<>.,:([]|==|!=|<=|>=|\+=|-=|=>|--|->|\.\.|and|or|not|implies|leads_to|in|mod|then|else|if|to|from|with|after|of|under|within|at|when|vary|measure|expect|accept|needs|prefers|starts_after|verifies|survives|across|requires|solves|safety|liveness|because|let|return|send|broadcast|reply|set|cancel|emit|match|for|assert|on|run|runs|call|import|as|is|forall|exists|var|durable|fun)$/;

/** Braces, brackets or parentheses that are open. */
type Frame =
  | { readonly kind: 'braces'; readonly block: BlockKind; statement: string }
  | { readonly kind: 'brackets' }
  | (Omit<Writable<Parentheses>, 'names'> & { readonly kind: 'parentheses'; readonly names: Set<string> });
type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

const firstWords = new Map(
  Object.entries(beginnings).map(([block, words]) => [block, new Set(words.map(({ label }) => label.split(' ')[0]))] as const),
);

/** Analyzes the text before the cursor. It scans tokens instead of parsing, so that it works on incomplete code. */
export function completionContext(text: string, offset: number): CompletionContext {
  const before = text.slice(0, offset);
  const prefix = /[_a-zA-Z\u00a1-\uffff][_a-zA-Z0-9\u00a1-\uffff]*$/.exec(before)?.[0] ?? '';
  const head = before.slice(0, before.length - prefix.length);
  const importPath = /\bfrom\s+"([^"\n]*)$/.exec(before)?.[1] ?? null;
  const frames: Frame[] = [{ kind: 'braces', block: 'file', statement: '' }];
  let headWords: string[] = [];
  let last = '';
  let lastEnd = 0;
  for (const match of head.matchAll(token)) {
    const piece = match[0];
    if (piece.startsWith('//') || piece.startsWith('/*')) continue;
    const { block } = innermostBraces(frames);
    const top = frames.at(-1) as Frame;
    if (piece === '{') {
      frames.push({ kind: 'braces', block: serviceBlockOf(headWords, last, block) ?? blockOf(headWords, last, block), statement: '' });
      headWords = [];
    } else if (piece === '}') {
      while (frames.length > 1 && frames.pop()?.kind !== 'braces');
      headWords = [];
    } else if (piece === '[') frames.push({ kind: 'brackets' });
    else if (piece === '(') {
      const isOutermost = top.kind === 'braces';
      const callee = word.test(last) ? last : '';
      frames.push({ kind: 'parentheses', callee, isOutermost, names: new Set(), argument: null, index: 0, isEmpty: true });
    } else if (piece === ']' || piece === ')') {
      if (top.kind === (piece === ']' ? 'brackets' : 'parentheses')) frames.pop();
    } else if (top.kind === 'parentheses') readArgument(top, piece, last);
    else if (top.kind === 'braces' && !precedesName(last, top.statement) && beginsStatement(block, piece)) top.statement = piece;
    if (word.test(piece)) {
      if (startsHead(piece, block)) headWords = [];
      headWords.push(last === '.' && headWords.includes('dependencies') ? `.${piece}` : piece);
    }
    last = piece;
    lastEnd = match.index + piece.length;
  }
  const newLine = head.slice(lastEnd).includes('\n');
  const top = frames.at(-1) as Frame;
  const { block, statement } = innermostBraces(frames);
  const mayBegin = last === '' || last === '{' || last === '}' || (!joiners.test(last) && (newLine || last === ')' || last === ']'));
  return {
    block,
    atBeginning: mayBegin && top.kind === 'braces',
    isNewLine: newLine || last === '' || last === '{' || last === '}',
    dot: last === '.' ? lastEnd - 1 : -1,
    prefix,
    importPath,
    previousWord: word.test(last) ? last : '',
    statement,
    hasMap: statement === 'node' && headWords[headWords.lastIndexOf('node') + 2] === 'from',
    hasTrafficFile: statement === 'traffic' && /\btraffic\s*"[^"]*"\s*with\s*\([^()]*$/.test(head.slice(-500)),
    callsService: statement === 'call' && /\bcall\s+[^\s(]+\s+with\s*\([^()]*$/.test(head.slice(-200)),
    parentheses: top.kind === 'parentheses' ? { ...top, names: new Set([...top.names, ...namesAfter(text.slice(offset))]) } : null,
  };
}

function beginsStatement(block: BlockKind, word: string): boolean {
  return firstWords.get(block)?.has(word) === true;
}

/** Whether the next word is a name even if it is a keyword too, as in `node backup`. */
function precedesName(last: string, statement: string): boolean {
  return (
    /^(?:\.|of|in|across|as)$/.test(last) || (last === statement && /^(?:node|zone|external|standby|backup|rebuild|assume)$/.test(last))
  );
}

function innermostBraces(frames: readonly Frame[]): Extract<Frame, { kind: 'braces' }> {
  return frames.findLast((frame) => frame.kind === 'braces') as Extract<Frame, { kind: 'braces' }>;
}

function readArgument(frame: Extract<Frame, { kind: 'parentheses' }>, piece: string, last: string): void {
  if (frame.index === 0 && /^\d/.test(piece)) frame.startsWithNumber = true;
  if (piece === ',') {
    frame.index += 1;
    frame.argument = null;
    frame.isEmpty = true;
  } else if (piece === ':' && word.test(last)) {
    frame.names.add(last);
    frame.argument = last;
    frame.isEmpty = true;
  } else frame.isEmpty = false;
}

/** The arguments that are given by name between the cursor and the end of its parentheses. */
function namesAfter(text: string): Set<string> {
  const names = new Set<string>();
  let depth = 0;
  let last = '';
  // The parentheses may not be closed yet, so stop at the end of the line.
  for (const [piece] of (text.split('\n', 1)[0] ?? '').matchAll(token)) {
    if ('([{'.includes(piece)) depth += 1;
    else if (')]}'.includes(piece)) depth -= 1;
    else if (piece === ':' && depth === 0 && word.test(last)) names.add(last);
    if (depth < 0) break;
    last = piece;
  }
  return names;
}

/** The words and punctuation of a text, without its comments. */
export function piecesOf(text: string): { readonly text: string; readonly index: number }[] {
  return [...text.matchAll(token)].flatMap(({ 0: piece, index }) => (/^\/[/*]/.test(piece) ? [] : [{ text: piece, index }]));
}

/** The word at an offset, outside of comments and strings, or null if there is none. */
export function wordAt(text: string, offset: number): { readonly word: string; readonly start: number } | null {
  for (const { 0: piece, index } of text.matchAll(token)) {
    if (index > offset) break;
    if (offset <= index + piece.length && word.test(piece)) return { word: piece, start: index };
  }
  return null;
}

/** The blocks that can contain handlers and functions. In a system, `on` and `for` are parts of other members. */
const bodied = new Set<BlockKind>(['protocol', 'role', 'adversary', 'specification']);

function startsHead(piece: string, block: BlockKind): boolean {
  if (block === 'statements') return bodyHeads.has(piece);
  if (piece === 'product' || piece === 'lemmas' || piece === 'part') return block === 'file';
  if (piece === 'constraint') return block === 'exploration';
  if (piece === 'lemma' || piece === 'history') return block === 'lemmas';
  return Object.hasOwn(headBlocks, piece) || (bodyHeads.has(piece) && bodied.has(block));
}

/** Nodes and scenarios can be called `service` too, so only the words directly before the brace count. */
function serviceBlockOf(headWords: readonly string[], last: string, outer: BlockKind): BlockKind | null {
  if (outer !== 'system' || last !== headWords.at(-1)?.replace(/^\./, '')) return null;
  if (/(?:^| )dependencies of \S+(?: \.\S+)*$/.test(headWords.slice(-7).join(' '))) return 'dependencies';
  if (/(?:^| )change \S+(?: of \S+(?: \S+)?)?(?: under \S+)?$/.test(headWords.slice(-7).join(' '))) return 'change';
  return headWords.at(-2) === 'service' && !Object.hasOwn(headBlocks, last) ? 'service' : null;
}

function blockOf(headWords: readonly string[], last: string, outer: BlockKind): BlockKind {
  const first = headWords[0] ?? '';
  // A brace after an operator or in an argument list opens a set or a map.
  if (/^(?:[=(,|&\\+[]|\+=|-=|==|!=|in|to|return|then)$/.test(last) && last !== '') return 'expression';
  if (outer === 'statements' || bodyHeads.has(first) || last === '=>') return outer === 'expression' ? 'expression' : 'statements';
  return Object.hasOwn(headBlocks, first) ? (headBlocks[first] as BlockKind) : outer;
}
