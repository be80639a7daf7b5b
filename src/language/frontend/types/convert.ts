import type { Fix } from '../../../findings/finding.ts';
import type { Conversion, Expression } from '../../model/code.ts';
import type { Type } from '../../model/types.ts';
import { someExpression } from '../../model/walk.ts';
import { type Elaboration, errorExpression } from '../elaborate/context.ts';
import { containsKind, INT, isAssignable, isCarriable, isError, isNodeSet, listOf, sameType, typeToString } from './type.ts';

/**
 * Converts an expression to the type `target`, making implicit conversions explicit. After reporting a mismatch, it
 * returns an expression of type Error.
 */
export function convert(expression: Expression, target: Type, context: Elaboration): Expression {
  const converted = tryConvert(expression, target);
  if (converted) return converted;
  reportMismatch(expression, target, context);
  return errorExpression(expression.span);
}

/** Like `convert`, but returns null instead of reporting a mismatch. */
export function tryConvert(expression: Expression, target: Type): Expression | null {
  const from = expression.type;
  if (sameType(from, target) || isError(from) || isError(target)) return expression;
  switch (target.kind) {
    case 'Optional': {
      if (from.kind === 'Never') return { kind: 'literal', value: null, type: target, span: expression.span };
      if (from.kind === 'Optional') return isAssignable(from, target) && from.of.kind === 'Never' ? { ...expression, type: target } : null;
      const inner = tryConvert(expression, target.of);
      return inner && conversion('to-optional', inner, target);
    }
    case 'Real':
      if (from.kind !== 'Int') return null;
      return expression.kind === 'literal' ? { ...expression, type: target } : conversion('int-to-real', expression, target);
    case 'Data':
      return isCarriable(from) ? conversion('to-data', expression, target) : null;
    case 'Call':
      return from.kind === 'Operation' ? { ...expression, type: target } : null;
    case 'Quorum':
      return from.kind === 'Node' || isNodeSet(from) ? conversion('node-to-quorum', expression, target) : null;
    case 'Distribution': {
      if (from.kind === 'Distribution') return isAssignable(from.of, target.of) ? { ...expression, type: target } : null;
      const inner = tryConvert(expression, target.of);
      return inner && conversion('to-distribution', inner, target);
    }
    case 'List':
    case 'Set':
      if (from.kind === 'Range' && from.of.kind === 'Int' && target.of.kind === 'Int') {
        const list = rangeToList(expression);
        return target.kind === 'List'
          ? list
          : { kind: 'method', receiver: list, method: 'to_set', arguments: [], type: target, span: expression.span };
      }
      // In a system, a single node converts to a set of nodes, as in `client + replica`.
      if (isNodeSet(target) && from.kind === 'Node' && isGroupNode(expression)) {
        return { kind: 'set', items: [expression], type: target, span: expression.span };
      }
      break;
    case 'Map':
      if (expression.kind === 'set' && expression.items.length === 0) {
        return { kind: 'map', entries: [], type: target, span: expression.span };
      }
      break;
  }
  return isAssignable(from, target) ? { ...expression, type: target } : null;
}

function conversion(kind: Conversion, value: Expression, type: Type): Expression {
  return { kind: 'convert', conversion: kind, value, type, span: value.span };
}

/** A Range of Int as the List of its numbers. */
export function rangeToList(range: Expression): Expression {
  return conversion('range-to-list', range, listOf(INT));
}

/** Whether the expression names a system's node through its group, as in `client`, `replica[0]` or `(east + west)[0]`. */
function isGroupNode(expression: Expression): boolean {
  const isGroup = ({ kind }: Expression): boolean => kind === 'group';
  return isGroup(expression) || (expression.kind === 'index' && someExpression(expression.object, isGroup));
}

function reportMismatch(expression: Expression, target: Type, context: Elaboration): void {
  const { type: from, span } = expression;
  // A single value converts to a distribution, so the message names the simpler type.
  const wanted = typeToString(target.kind === 'Distribution' && from.kind !== 'Distribution' ? target.of : target);
  if (from.kind === 'Unit') {
    context.error('DS1003', span, `expected ${wanted}, but this returns nothing`, {
      help: 'Call it on its own line, or give the function a result type and a `return`.',
    });
    return;
  }
  if (from.kind === 'Never') {
    context.error('DS1003', span, `expected ${wanted}, but this is \`none\``, {
      why: `Only an optional type, such as ${wanted}?, allows \`none\`.`,
      help: `Where it is declared, write the type \`${wanted}?\`.`,
    });
    return;
  }
  if (from.kind === 'Optional' && tryConvert({ ...expression, type: from.of }, target)) {
    const text = context.textOf(span);
    const standIn = defaultText(from.of);
    const fixes: Fix[] = standIn
      ? [
          {
            title: `Replace \`none\` with a value: \`.or(${standIn})\``,
            edits: [{ span, text: `${operand(text)}.or(${standIn})` }],
          },
        ]
      : [];
    context.error('DS1004', span, `expected ${wanted}, but this can be \`none\``, {
      help: `Check it first, \`if ${shortName(text)} != none { … }\`, or replace \`none\` with \`.or(${standIn ?? '…'})\`.`,
      fixes,
    });
    return;
  }
  context.error('DS1003', span, `expected ${wanted}, but this is ${typeToString(from)}`, mismatchAdvice(expression, target, context));
}

/** A variable's name for an example; `x` for longer expressions. */
const shortName = (text: string): string => (/^[\w.]{1,30}$/.test(text) ? text : 'x');

/** Parenthesizes an expression's text unless it can already be the operand of a postfix operator. */
function operand(text: string): string {
  return /^[\p{L}_][\p{L}\p{N}_.]*(\(.*\)|\[.*\])?$/u.test(text) ? text : `(${text})`;
}

/** The help text and quick fixes for common type mismatches. */
export function mismatchAdvice(expression: Expression, target: Type, context: Elaboration): { help?: string; fixes?: Fix[] } {
  const { help, fixes } = advice(expression, target, context);
  return {
    ...(help ? { help } : {}),
    ...(fixes ? { fixes: fixes.map((fix) => ({ ...fix, preferred: fixes.length === 1 })) } : {}),
  };
}

function advice(expression: Expression, target: Type, context: Elaboration): { help?: string; fixes?: Fix[] } {
  const { type: from, span } = expression;
  const text = context.textOf(span);
  const rewrite = (replacement: string): Fix[] => [{ title: `Write \`${replacement}\``, edits: [{ span, text: replacement }] }];
  const wanted = target.kind === 'Optional' || target.kind === 'Distribution' ? target.of : target;
  if ((from.kind === 'Int' || from.kind === 'Real') && wanted.kind === 'Duration') {
    const help = 'Write a duration with its unit: `10ms`, `2s`, `1min`.';
    return expression.kind === 'literal' ? { help, fixes: [...rewrite(`${text}ms`), ...rewrite(`${text}s`)] } : { help };
  }
  if ((from.kind === 'Int' || from.kind === 'Real') && wanted.kind === 'Rate') {
    return {
      help: 'Write a rate with its unit: `50/s`, `10/min`.',
      ...(expression.kind === 'literal' ? { fixes: rewrite(`${text}/s`) } : {}),
    };
  }
  if ((from.kind === 'Int' || from.kind === 'Real') && wanted.kind === 'Size')
    return { help: 'Write a size with its unit: `64KiB`, `1MB`.' };
  if ((from.kind === 'Int' || from.kind === 'Real') && wanted.kind === 'Bandwidth') {
    return { help: 'Write a bandwidth with its unit: `100Mbps`, `1Gbps`.' };
  }
  if (from.kind === 'Real' && wanted.kind === 'Int') return { help: 'Round it with `floor(x)`, `ceil(x)` or `round(x)`.' };
  if (from.kind === 'Range' && target.kind === 'Distribution' && sameType(from.of, wanted)) {
    const [low, high] = text.split('..');
    return { help: 'For a uniform distribution over a range, write `uniform(…)`.', fixes: rewrite(`uniform(${low}, ${high})`) };
  }
  if (from.kind === 'Range' && sameType(from.of, wanted)) {
    return { help: 'Draw one value from the range with `random(…)`.', fixes: rewrite(`random(${text})`) };
  }
  if (from.kind === 'List' && wanted.kind === 'Set' && (sameType(from.of, wanted.of) || from.of.kind === 'Never')) {
    if (expression.kind === 'list') return { help: 'Write a set in braces.', fixes: rewrite(`{${text.slice(1, -1)}}`) };
    return { help: 'Turn the list into a set with `.to_set()`.', fixes: rewrite(`${text}.to_set()`) };
  }
  if (from.kind === 'Set' && wanted.kind === 'List' && (sameType(from.of, wanted.of) || from.of.kind === 'Never')) {
    if (expression.kind === 'set') return { help: 'Write a list in brackets.', fixes: rewrite(`[${text.slice(1, -1)}]`) };
    return { help: 'Turn the set into a list with `.to_list()`.', fixes: rewrite(`${text}.to_list()`) };
  }
  if (from.kind === 'Node' && isNodeSet(wanted))
    return { help: 'To make a set of one node, put it in braces.', fixes: rewrite(`{${text}}`) };
  if (from.kind === 'Signed' && sameType(from.of, wanted)) {
    return { help: 'The value inside the signature is `.value`.', fixes: rewrite(`${text}.value`) };
  }
  if (wanted.kind === 'Data') {
    return containsKind(from, 'Never')
      ? { help: 'Say what the collection holds: `let empty: List<Int> = []`.' }
      : { help: 'A Data holds any value except calls, quorum systems and distributions.' };
  }
  if (from.kind === 'Data') return { help: `Get the value out of the Data with \`${operand(text)} as ${typeToString(wanted)}\`.` };
  if (expression.kind === 'set' && wanted.kind === 'Map') return { help: 'Write a map as `{key: value, …}`.' };
  if (expression.kind === 'set' && expression.items.length === 1 && tryConvert(expression.items[0] as Expression, target)) {
    return { help: 'Braces make a set. Remove them.', fixes: rewrite(text.slice(1, -1).trim()) };
  }
  if (from.kind === 'Quorum' && wanted.kind === 'Bool')
    return { help: 'To check whether a set of nodes contains a quorum, write `.met(votes)`.' };
  if (wanted.kind === 'Bool' && expression.kind !== 'literal') {
    const condition = conditionOn(operand(text), from);
    return condition === null ? {} : { help: `Write a condition: \`${condition}\`.`, fixes: rewrite(condition) };
  }
  if (wanted.kind === 'Enum' && expression.kind === 'literal' && typeof expression.value === 'string') {
    return { help: `Write a member of the enum, such as \`${typeToString(wanted)}.${expression.value}\`, without quotes.` };
  }
  if (wanted.kind === 'Quorum' && (from.kind === 'Int' || from.kind === 'Real')) {
    return { help: 'Name the nodes: `majority(members)`, or `atleast(2, members)` for another number.' };
  }
  return {};
}

/** Suggests an explicit condition for a value that is used as a Bool, such as `x != none`. */
function conditionOn(text: string, { kind }: Type): string | null {
  if (kind === 'Optional') return `${text} != none`;
  if (kind === 'Int' || kind === 'Real') return `${text} != 0`;
  return kind === 'List' || kind === 'Set' || kind === 'Map' || kind === 'String' ? `not ${text}.is_empty` : null;
}

/** A value to suggest in place of `none`. */
function defaultText(type: Type): string | null {
  switch (type.kind) {
    case 'Int':
    case 'Real':
      return '0';
    case 'Bool':
      return 'false';
    case 'String':
      return '""';
    case 'Duration':
      return '0ms';
    case 'List':
      return '[]';
    case 'Set':
    case 'Map':
      return '{}';
    default:
      return null;
  }
}
