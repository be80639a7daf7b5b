import type { Span } from '../../../base/source.ts';
import type { TextEdit } from '../../../findings/finding.ts';
import { bursty } from '../../model/builtins/attributes.ts';
import { placementPolicies } from '../../model/builtins/shards.ts';
import { type Choice, takesShare, type ValueWord, valueEntry } from '../../model/builtins/value-word.ts';
import type { Expression } from '../../model/code.ts';
import type { AttributeCode } from '../../model/system-code.ts';
import type { Type } from '../../model/types.ts';
import type { Argument, Attribute, Attributes, Expression as ExpressionNode, NameUse } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { convert } from '../types/convert.ts';
import {
  BANDWIDTH,
  BOOL,
  DURATION,
  distributionOf,
  INT,
  listOf,
  NODE,
  NODES,
  optionalOf,
  RATE,
  REAL,
  SCHEME,
  SIZE,
  STRING,
} from '../types/type.ts';
import { elaborateArguments, type FormalParameter } from './arguments.ts';
import { builtinDeclaration, type Declaration, type Elaboration, wordDeclaration } from './context.ts';
import { elaborateExpression, inferExpression } from './expressions.ts';
import { elaborateSchedule } from './schedule.ts';
import type { Scope } from './scope.ts';

/** The kinds of attribute value that are ordinary expressions of a single type. */
type Typed = Exclude<Extract<ValueWord['takes'], string>, 'Schedule' | 'Message' | 'Timer' | 'Event' | 'Real | List<Real>'>;
const types: Readonly<Record<Typed, Type>> = {
  Duration: DURATION,
  Real: REAL,
  Int: INT,
  Rate: RATE,
  Bandwidth: BANDWIDTH,
  Size: SIZE,
  'Int?': optionalOf(INT),
  'Size?': optionalOf(SIZE),
  'Distribution<Bandwidth>': distributionOf(BANDWIDTH),
  Bool: BOOL,
  Scheme: SCHEME,
  String: STRING,
  'List<String>': listOf(STRING),
  'Set<Node>': NODES,
  'List<List<Node>>': listOf(listOf(NODE)),
  'Distribution<Duration>': distributionOf(DURATION),
  'Real | bursty(share, length)': REAL,
};

const declarations = new WeakMap<ValueWord, Declaration>();

/** The declaration that the editor shows for a built-in attribute or argument. */
export function valueDeclaration(name: string, word: ValueWord): Declaration {
  let declaration = declarations.get(word);
  // Several names can share one entry, so the cached declaration may be for another name.
  if (declaration?.name !== name) {
    declaration = wordDeclaration(name, valueEntry(name, word), typeOf(word));
    declarations.set(word, declaration);
  }
  return declaration;
}

/** The type of an attribute's value, or undefined if it has no single type. */
export function typeOf({ takes }: ValueWord): Type | undefined {
  return typeof takes === 'string' && Object.hasOwn(types, takes) ? types[takes as Typed] : undefined;
}

/**
 * Checks attributes against the ones that their owner supports. `what` describes the owner in messages, as in "a node group".
 * @param add writes an attribute that is missing, for a quick fix.
 */
export function elaborateAttributes(
  node: Attributes | undefined,
  words: Readonly<Record<string, ValueWord>>,
  what: string,
  owner: Span,
  scope: Scope,
  context: Elaboration,
  add?: (attribute: string) => TextEdit,
): AttributeCode[] {
  return elaborateNamedValues(node?.items ?? [], words, what, owner, scope, context, add);
}

/** Like `elaborateAttributes`, but also accepts named arguments, which have the same syntax. */
export function elaborateNamedValues(
  items: readonly (Attribute | Argument)[],
  words: Readonly<Record<string, ValueWord>>,
  what: string,
  owner: Span,
  scope: Scope,
  context: Elaboration,
  add?: (attribute: string) => TextEdit,
): AttributeCode[] {
  const found = new Map<string, AttributeCode>();
  for (const item of items) {
    const name = item.name ?? '';
    const nameSpan = nameSpanOf(item);
    const word = Object.hasOwn(words, name) ? words[name] : undefined;
    if (!word) {
      unknownAttribute(name, nameSpan, Object.keys(words), what, context);
      inferExpression(item.value, null, scope, context);
      continue;
    }
    const earlier = found.get(name);
    if (earlier) {
      context.error('DS1213', nameSpan, `\`${name}\` is given twice`, { labels: [{ span: earlier.span, message: 'first given here' }] });
      continue;
    }
    context.use(nameSpan, valueDeclaration(name, word));
    const { takes } = word;
    if (
      takes === 'Real | bursty(share, length)' &&
      item.value.$type === 'NameUse' &&
      item.value.name === 'bursty' &&
      !scope.find('bursty')
    ) {
      for (const part of elaborateBursts(item.value, scope, context)) found.set(part.name, part);
      continue;
    }
    if (takes === 'Schedule') {
      for (const each of elaborateSchedule(item, scope, context)) found.set(each.name, each);
      continue;
    }
    // Message and timer names are resolved by `elaborateAction`.
    if (takes === 'Message' || takes === 'Timer') continue;
    const value = elaborateWordValue(item.value, takes, name, scope, context);
    if (takesShare(word)) context.shares.push(value);
    found.set(name, { name, value, span: spanOf(item) });
  }
  for (const name in words) {
    const { required, summary, example } = words[name] as ValueWord;
    if (!required || found.has(name)) continue;
    const isMisnamed = items.some(
      ({ name: written = '' }) => !Object.hasOwn(words, written) && attributeMeant(written, Object.keys(words)) === name,
    );
    if (isMisnamed) continue;
    const text = `${name}: ${example}`;
    context.error('DS1214', owner, `${what} needs a \`${name}\``, {
      why: summary,
      help: `Add \`${text}\` in parentheses.`,
      ...(add && { fixes: [{ title: `Add \`${text}\``, edits: [add(text)], preferred: true }] }),
    });
  }
  return [...found.values()];
}

function elaborateWordValue(
  node: ExpressionNode,
  takes: Exclude<ValueWord['takes'], 'Schedule' | 'Message' | 'Timer'>,
  name: string,
  scope: Scope,
  context: Elaboration,
): Expression {
  if (typeof takes === 'object') return elaborateChoice(node, name, takes, scope, context);
  if (takes === 'Event') return elaborateEventName(textOf(node), spanOf(node), scope, context);
  if (takes !== 'Real | List<Real>') return elaborateExpression(node, types[takes], scope, context);
  if (node.$type === 'ListLiteral') return elaborateExpression(node, listOf(REAL), scope, context);
  const value = inferExpression(node, REAL, scope, context);
  return value.type.kind === 'List'
    ? convert(value, value.type.of.kind === 'Int' ? value.type : listOf(REAL), context)
    : convert(value, REAL, context);
}

/** The name of an event of the enclosing protocol, as a String. */
export function elaborateEventName(name: string, span: Span, { environment }: Scope, context: Elaboration): Expression {
  const event = environment?.events.get(name);
  if (event === undefined) {
    const advice = didYouMean(nearest(name, environment?.events.keys() ?? []), span, 'Name an event of this protocol.');
    return context.invalid('DS1001', span, `there is no event \`${name}\``, advice);
  }
  context.use(span, event.declaration);
  return { kind: 'literal', value: name, type: STRING, span };
}

const BURSTS: readonly FormalParameter[] = [
  { name: 'share', type: REAL, required: true },
  { name: 'length', type: REAL, required: true },
];

/** Expands `bursty(share, length: messages)` into two attributes: `loss` and the `length` of a burst. */
function elaborateBursts(node: NameUse, scope: Scope, context: Elaboration): AttributeCode[] {
  context.use(nameSpanOf(node), wordDeclaration('bursty', bursty));
  const values = elaborateArguments(BURSTS, node.arguments, '`bursty`', spanOf(node), scope, context);
  const [loss, length] = values ?? [];
  if (loss) context.shares.push(loss);
  return loss && length
    ? [
        { name: 'loss', value: loss, span: spanOf(node) },
        { name: 'length', value: length, span: spanOf(node) },
      ]
    : [];
}

/** Elaborates a value that must be one of a fixed set of words, as in `side: send`. A placement policy can also depend on a condition. */
function elaborateChoice(node: ExpressionNode, name: string, words: Choice, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  if (node.$type === 'Conditional' && words === placementPolicies && node.then && node.otherwise) {
    const condition = elaborateExpression(node.condition, BOOL, scope, context);
    const then = elaborateChoice(node.then, name, words, scope, context);
    const otherwise = elaborateChoice(node.otherwise, name, words, scope, context);
    return { kind: 'conditional', condition, then, otherwise, type: STRING, span };
  }
  const word = wordOf(node);
  if (word !== undefined && Object.hasOwn(words, word)) {
    context.use(span, builtinDeclaration(word, `${name}: ${word}`, words[word] ?? ''));
    return { kind: 'literal', value: word, type: STRING, span };
  }
  const known = Object.keys(words);
  const near = word === undefined ? null : nearest(word, known);
  return context.invalid(
    'DS1215',
    span,
    `\`${name}\` must be one of ${known.map((each) => `\`${each}\``).join(', ')}`,
    didYouMean(near, span, 'Write one of these.'),
  );
}

function wordOf(node: ExpressionNode): string | undefined {
  if (node.$type === 'NoneLiteral') return 'none';
  if (node.$type === 'StringLiteral' || node.$type === 'BooleanLiteral') return node.value;
  return node.$type === 'NameUse' && !node.arguments ? node.name : undefined;
}

/** The terms of operations teams, with the attributes that can stand for them. */
const synonyms: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    sla: ['availability'],
    slo: ['availability'],
    uptime: ['availability'],
    downtime: ['rto'],
    rto: ['mttr', 'failover', 'restore', 'after'],
    rpo: ['lag', 'every'],
  }),
);

export function attributeMeant(name: string, names: readonly string[]): string | null {
  return synonyms.get(name.toLowerCase())?.find((each) => names.includes(each)) ?? nearest(name, names);
}

export function unknownAttribute(name: string, span: Span, names: readonly string[], what: string, context: Elaboration): void {
  const near = attributeMeant(name, names);
  const known = names.length > 0 ? `It has ${names.map((each) => `\`${each}\``).join(', ')}.` : 'It has none.';
  context.error('DS1212', span, `${what} has no \`${name}\``, didYouMean(near, span, known));
}
