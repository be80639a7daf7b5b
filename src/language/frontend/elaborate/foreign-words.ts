import type { AstNode } from 'langium';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression } from '../../model/code.ts';
import { shortName } from '../../model/text/value-text.ts';
import type { Type } from '../../model/types.ts';
import type { Expression as ExpressionNode, Handler, Member, NameUse } from '../generated/ast.ts';
import { nearest } from '../suggestions.ts';
import { equivalentRate, equivalentUnit } from '../syntax/units.ts';
import { spanOf, textOf } from '../syntax.ts';
import type { EnumSymbol, Environment } from '../types/environment.ts';
import { methodsOf } from './methods.ts';

/** A suggestion for a name or method from another language. Operators and keywords are handled in `syntax/foreign-syntax.ts`. */

type Advice = Pick<Finding, 'help' | 'isHelpInFixes' | 'fixes'>;

const names: ReadonlyMap<string, string> = new Map([
  ['none', 'none'],
  ['null', 'none'],
  ['nil', 'none'],
  ['undefined', 'none'],
  ['true', 'true'],
  ['false', 'false'],
  ['this', 'self'],
  ['me', 'self'],
  ['others', 'peers'],
  ['all', 'members'],
  ['nodes', 'members'],
  ['everyone', 'members'],
  ['time', 'now'],
  ['clock', 'now'],
  ['rand', 'random'],
  ['random_key', 'uniform_key'],
  ['_', 'else'],
]);

/** The dsys equivalent of a name from another language or a paper, if that equivalent is available in the current scope. */
export function equivalentName(name: string, isKnown: (name: string) => boolean): string | undefined {
  const ours = names.get(name.toLowerCase());
  if (ours === undefined || isKnown(ours) || /^(none|true|false|else|uniform_key)$/.test(ours)) return ours;
  // In a system, the set of all nodes is called `nodes`.
  return ours === 'members' && isKnown('nodes') ? 'nodes' : undefined;
}

/** Suggests `op.key` for a bare field name such as `key` in `on op: Put { … }`. */
export function fieldAdvice(node: NameUse, { messages, operations }: Environment): Advice | null {
  let around: AstNode | undefined = node.$container;
  while (around && around.$type !== 'Handler') around = around.$container;
  const handler = around as Handler | undefined;
  if (!handler?.variable || handler.subject === undefined || handler.qualifier !== undefined) return null;
  const handled = messages.get(handler.subject) ?? operations.get(handler.subject);
  return handled?.fields.some(({ name }) => name === node.name) ? rewrite(node, `${handler.variable.name}.${node.name}`) : null;
}

/** Advice for an unknown name that is really a unit, an enum member or a keyword of another language. */
export function nameAdvice(node: NameUse, enums: Iterable<EnumSymbol>): Advice | null {
  const { name, $container: around } = node;
  if (around?.$type === 'Binary' && around.operator === '/' && around.right === node && around.left?.$type === 'NumberLiteral') {
    const rate = equivalentRate(around.left.text, name);
    if (rate !== null) return rewrite(around, rate);
  }
  if (around?.$type === 'Binary' && around.operator === '*' && around.right === node && around.left?.$type === 'NumberLiteral') {
    const unit = equivalentUnit(name);
    if (unit !== undefined) return rewrite(around, `${around.left.text}${unit}`);
  }
  for (const { name: owner, members } of enums) {
    const member = members.find((each) => each.toLowerCase() === name.toLowerCase());
    if (member !== undefined && !node.arguments) return rewrite(node, `${shortName(owner)}.${member}`);
  }
  if (name === 'pass') return { help: 'An empty block does nothing: `{ }`.' };
  if (name === 'break')
    return { help: 'A loop always runs to its end. To stop early, move it into a `fun` and `return`, or search with `find` or `any`.' };
  if (name === 'continue') return { help: 'Wrap the rest of the loop body in an `if`.' };
  if (name === 'f') return { help: joinParts };
  return name === 'new' ? { help: "`new` isn't needed: write `Job(1)`, `{}` or `[]`." } : null;
}

/** The advice for users who write `f"id {x}"` or `format("id {}", x)`. */
const joinParts = 'To put values into text, join the parts: `"id " + text(x)`.';

const functions: ReadonlyMap<string, string> = new Map([
  ...['format', 'sprintf'].map((name) => [name, joinParts] as const),
  ...['print', 'println', 'printf', 'console'].map((name) => [name, 'To see values of a run, emit an `event`.'] as const),
  ...['sleep', 'wait', 'setTimeout'].map((name) => [name, 'To wait, set a timer: `set t after 5s`.'] as const),
  ...['chance', 'probability', 'flip'].map((name) => [name, 'Draw a number: `random(0.0..1.0) < 0.3`.'] as const),
  ...['error', 'panic', 'raise'].map(
    (name) => [name, 'To reject a call, reply with an error value. To stop a run, `assert` something.'] as const,
  ),
  ...['uuid', 'guid'].map(
    (name) => [name, 'Use a counter instead: `next += 1`. Paired with the node, its value is unique in the system.'] as const,
  ),
  ['range', 'Write a range, which includes both ends: `0..9`.'],
  ['delete', 'Write `m -= key`.'],
]);

/** Other languages' constructors for empty collections, with the equivalent literal. */
const constructors: ReadonlyMap<string, string> = new Map([
  ...['map', 'dict', 'hashmap', 'set', 'hashset'].map((name) => [name, '{}'] as const),
  ...['list', 'array', 'vec', 'queue'].map((name) => [name, '[]'] as const),
]);

const methods: ReadonlyMap<string, string> = new Map([
  ['length', 'size'],
  ['len', 'size'],
  ['includes', 'contains'],
  ['has', 'contains'],
  ['exists', 'any'],
  ['some', 'any'],
  ['every', 'all'],
  ['forall', 'all'],
  ['reduce', 'fold'],
  ['sort', 'sorted'],
  ['sortBy', 'sorted_by'],
  ['flatMap', 'flat_map'],
  ['containsKey', 'contains'],
  ['isEmpty', 'is_empty'],
  ['toSet', 'to_set'],
  ['toList', 'to_list'],
  ['head', 'first'],
  ['skip', 'drop'],
]);

/** The most similar field or method, or else the dsys equivalent of a method from another language. */
export function equivalentMethod(name: string, type: Type, fields: readonly string[]): string | null {
  return nearest(name, [...fields, ...Object.keys(methodsOf(type))]) ?? methods.get(name) ?? null;
}

/** Advice for a call of an unknown function, such as `xs.size` for `len(xs)`. */
export function functionAdvice(node: NameUse, given: readonly Expression[]): Advice | null {
  const known = functions.get(node.name);
  if (known) return { help: known };
  const [first, ...rest] = node.arguments?.items.map(textOf) ?? [];
  const empty = constructors.get(node.name.toLowerCase());
  if (empty !== undefined && node.arguments && first === undefined) return rewrite(node, empty);
  if (/^(str|string|tostring)$/i.test(node.name) && first !== undefined) return rewrite(node, `text(${first})`);
  if (node.name === 'append' && rest.length === 1) return rewrite(node, `${first} + ${rest[0]}`);
  const method = methods.get(node.name) ?? node.name;
  if (first === undefined || !given[0] || !Object.hasOwn(methodsOf(given[0].type), method)) return null;
  return rewrite(node, `${first}.${method}${rest.length > 0 ? `(${rest.join(', ')})` : ''}`);
}

/** Advice for a method from another language, such as `seen += p` for `seen.add(p)`. */
export function methodAdvice(node: Member, type: Type): Advice | null {
  const [first, second] = node.arguments?.items.map(textOf) ?? [];
  const receiver = textOf(node.receiver);
  if (/^to_?string$/i.test(node.member)) return rewrite(node, `text(${receiver})`);
  if (type.kind === 'Optional' && /^(unwrap|get|value)$/.test(node.member)) {
    return { help: `Check it first, \`if ${receiver} != none { … }\`, or replace \`none\` with \`.or(…)\`.` };
  }
  if (type.kind !== 'List' && type.kind !== 'Set' && type.kind !== 'Map') return null;
  const ours = ofCollections(node.member, type.kind, receiver, first, second);
  if (ours !== null) return ours.startsWith('`') ? { help: ours } : rewrite(node, ours);
  if (first === undefined) return null;
  const adds = /^(add|append|push|push_back|insert|enqueue)$/.test(node.member);
  const removes = /^(remove|delete|discard|erase)$/.test(node.member);
  if (type.kind === 'Map' && second !== undefined && /^(set|put|insert)$/.test(node.member)) {
    return rewrite(node, `${receiver}[${first}] = ${second}`);
  }
  if (adds && (type.kind === 'List' || type.kind === 'Set')) return rewrite(node, `${receiver} += ${first}`);
  if (removes && (type.kind === 'Map' || type.kind === 'Set')) return rewrite(node, `${receiver} -= ${first}`);
  return null;
}

/** The replacement for another language's collection method. A result that starts with a backtick is an explanation, not code. */
function ofCollections(name: string, kind: 'List' | 'Set' | 'Map', receiver: string, first?: string, second?: string): string | null {
  switch (name) {
    case 'clear':
      return `${receiver} = ${kind === 'List' ? '[]' : '{}'}`;
    case 'pop':
    case 'pop_back':
      if (kind !== 'List') return null;
      if (first === undefined)
        return `\`${receiver}.last\` is the last element, and \`${receiver} = ${receiver}.take(${receiver}.size - 1)\` removes it.`;
      return ofCollections('shift', kind, receiver);
    case 'shift':
    case 'popleft':
    case 'pop_front':
    case 'dequeue':
    case 'poll':
      return kind === 'List' ? `\`${receiver}.first\` is the first element, and \`${receiver} = ${receiver}.drop(1)\` removes it.` : null;
    case 'remove':
    case 'removeIf':
    case 'remove_if':
      if (kind !== 'List' || first === undefined) return null;
      return `\`${receiver} = ${receiver}.filter(x => …)\` keeps the elements that you want.`;
    case 'tail':
    case 'rest':
      return kind === 'List' ? `${receiver}.drop(1)` : null;
    case 'take':
    case 'drop':
    case 'reversed':
      return kind === 'Set' ? `${receiver}.to_list.${name}${first === undefined ? '' : `(${first})`}` : null;
    case 'distinct':
    case 'unique':
      return kind === 'List' ? `${receiver}.to_set` : null;
    case 'union':
      return first === undefined ? null : `${receiver} + ${first}`;
    case 'intersection':
      return first === undefined ? null : `${receiver} & ${first}`;
    case 'difference':
      return first === undefined ? null : `${receiver} \\ ${first}`;
    case 'getOrDefault':
    case 'get_or':
      return second === undefined ? null : `${receiver}.get(${first}, default: ${second})`;
    case 'entries':
    case 'items':
      return kind === 'Map' ? `\`for k, v in ${receiver} { … }\` goes through all entries.` : null;
    default:
      return null;
  }
}

function rewrite(node: ExpressionNode, text: string): Advice {
  return {
    help: `Write \`${text}\`.`,
    isHelpInFixes: true,
    fixes: [{ title: `Write \`${text}\``, edits: [{ span: spanOf(node), text }], preferred: true }],
  };
}
