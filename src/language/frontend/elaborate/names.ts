import { type Span, sameSpan, spanNear } from '../../../base/source.ts';
import type { Expression } from '../../model/code.ts';
import { shortName } from '../../model/text/value-text.ts';
import type { Type } from '../../model/types.ts';
import type { Index, Member, NameUse } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../syntax.ts';
import { convert } from '../types/convert.ts';
import type { FieldSymbol } from '../types/environment.ts';
import { ERROR, INT, isError, isNodeSet, listOf, NODE, sameType, typeToString } from '../types/type.ts';
import { elaborateArguments } from './arguments.ts';
import { type Elaboration, errorExpression } from './context.ts';
import { enumMember } from './declared-types.ts';
import { elaborateExpression, inferExpression } from './expressions.ts';
import { equivalentMethod, equivalentName, fieldAdvice, functionAdvice, methodAdvice, nameAdvice } from './foreign-words.ts';
import { positionOfName } from './map-nodes.ts';
import { elaborateMethod, methodsOf } from './methods.ts';
import { narrowed, pathOf } from './narrowing.ts';
import type { Scope } from './scope.ts';
import { noteEffect } from './symbols.ts';
import { elaborateUsedMember, remoteUsedState, usedFields, useOfNode } from './used.ts';

/** Elaborates a name, with or without arguments. */
export function elaborateName(node: NameUse, expected: Type | null, scope: Scope, context: Elaboration): Expression {
  const span = nameSpanOf(node);
  const symbol = scope.find(node.name, node.arguments !== undefined);
  const literal = scope.setting === 'system' && !symbol?.declaration.uri ? literalMeant(node, expected, scope) : null;
  if (literal) return context.invalid('DS1001', span, `write \`${literal}\` instead of \`${node.name}\``, didYouMean(literal, span));
  if (!symbol) return unknownName(node, span, scope, context);
  context.use(span, symbol.declaration);
  const expression = symbol.use({ node, span, expected, scope, context });
  context.hover(span, expression.type);
  // The span of a call includes its arguments.
  if (!node.arguments) return expression;
  const whole = spanOf(node);
  return sameSpan(expression.span, whole) ? expression : { ...expression, span: whole };
}

/** The literal for a bare word that is the value of a setting, as in `acks: all` or `synchronous_mode: on`. */
function literalMeant({ name, arguments: given, $container: parent }: NameUse, expected: Type | null, scope: Scope): string | null {
  const callee = parent.$type === 'Argument' ? parent.$container.$container?.$type : null;
  const isSetting = parent.$type === 'Attribute' || callee === 'Run' || callee === 'RunAlternative';
  if (given || !isSetting) return null;
  if (expected?.kind === 'Bool' && /^(on|yes|enabled)$/i.test(name)) return 'true';
  if (expected?.kind === 'Bool' && /^(off|no|disabled)$/i.test(name)) return 'false';
  if (expected?.kind !== 'String') return null;
  const isMisspelledConstant = scope.find(scope.suggest(name) ?? '')?.declaration.type?.kind === 'String';
  return isMisspelledConstant ? null : `"${name}"`;
}

/** The arguments of an unknown function are still checked, so that their names are resolved and their errors reported. */
function inferArguments(node: NameUse, mayBeMistyped: boolean, scope: Scope, context: Elaboration): Expression[] {
  const items = node.arguments?.items ?? [];
  const infer = (): Expression[] =>
    items.flatMap(({ value }) => (value && value.$type !== 'Lambda' ? inferExpression(value, null, scope, context) : []));
  // The function that was meant may take names that are no values, as `count(Elected)` does.
  return items.length > 0 && mayBeMistyped && scope.suggest(node.name) ? (context.tentatively(infer) ?? []) : infer();
}

function unknownName(node: NameUse, span: Span, scope: Scope, context: Elaboration): Expression {
  const { name } = node;
  const { environment } = scope;
  const message = environment?.messages.get(name);
  const event = environment?.events.get(name);
  const operation = environment?.operations.get(name);
  const declared = message ?? event ?? operation;
  const given = inferArguments(node, !declared, scope, context);
  if (declared) {
    context.use(span, declared.declaration);
    const help = message
      ? `Create a message where you send it: \`send ${name}(…) to p\`, \`broadcast ${name}(…)\` or \`reply ${name}(…)\`.`
      : event
        ? `Create an event where you emit it: \`emit ${name}(…)\`.`
        : 'Clients call operations: write a `workload` in a system.';
    context.error('DS1015', span, `${declared.declaration.kind} \`${name}\` isn't a value`, { help });
    return errorExpression(spanOf(node));
  }
  const timer = environment?.timers.get(name);
  if (timer) {
    context.use(span, timer.declaration);
    context.error('DS1015', span, `timer \`${name}\` isn't a value`, { help: `Write \`set ${name} after …\` or \`cancel ${name}\`.` });
    return errorExpression(spanOf(node));
  }
  const elsewhere = environment?.state.get(name);
  if (elsewhere?.role) {
    context.use(span, elsewhere.declaration);
    if (scope.setting === 'property') {
      context.error('DS1014', span, `every node of role \`${elsewhere.role}\` has its own \`${name}\`, so say which one you mean`, {
        help: `Write \`m.${name}\` for a node m: \`forall m in ${elsewhere.role}: … m.${name} …\`.`,
      });
      return errorExpression(spanOf(node));
    }
    context.error('DS1014', span, `\`${name}\` belongs to role \`${elsewhere.role}\``, {
      why: 'A node can read only the state of its own role and of the protocol around it.',
      help: 'Send it in a message, or declare it outside the roles.',
      labels: [{ span: elsewhere.declaration.nameSpan, message: 'declared here' }],
    });
    return errorExpression(spanOf(node));
  }
  if (context.reportUnusable?.(name, span)) return errorExpression(spanOf(node));
  if (name === 'in_flight' && node.arguments) {
    return context.invalid('DS1090', span, 'only an exploration can read the messages in flight', {
      help: 'Move this condition into an `explore` block, as an `invariant`, a `constraint` or an `expect reachable(…)`.',
    });
  }
  const field = environment && !node.arguments ? fieldAdvice(node, environment) : null;
  if (field) {
    context.unknown('DS1001', span, `\`${name}\` isn't declared here`, field);
    return errorExpression(spanOf(node));
  }
  const isKnown = (each: string): boolean => {
    const symbol = scope.find(each);
    return symbol !== null && (symbol.settings?.has(scope.setting) ?? true);
  };
  const near = equivalentName(name, isKnown) ?? scope.suggest(name) ?? (node.arguments ? null : nearest(name, ['true', 'false']));
  const { $container: around } = node;
  if (!near && around?.$type === 'Assignment' && around.target === node && around.operator !== undefined) {
    const text = `let ${name}`;
    context.unknown('DS1001', span, `\`${name}\` isn't declared here`, {
      help: `Declare it: \`${text} = …\` for this block alone, or \`var ${name} = …\` in the protocol.`,
      fixes: [{ title: `Write \`${text}\``, edits: [{ span, text }], preferred: true }],
    });
    return errorExpression(spanOf(node));
  }
  const declaration = `Check the spelling, or declare it${node.arguments ? ' as a `fun`' : ''}.`;
  const advice =
    nameAdvice(node, (environment?.types ?? context.types).enums.values()) ??
    functionAdvice(node, given) ??
    didYouMean(near, span, declaration);
  context.unknown('DS1001', span, `\`${name}\` isn't declared here`, { ...advice, ...(advice.fixes && { plain: { help: declaration } }) });
  return errorExpression(spanOf(node));
}

/** Elaborates `receiver.member` or `receiver.member(…)`: an enum member, a field, a method or another node's state. */
export function elaborateMember(node: Member, expected: Type | null, scope: Scope, context: Elaboration): Expression {
  const { receiver, member } = node;
  if (!receiver) return errorExpression(spanOf(node));
  if (receiver.$type === 'NameUse' && !receiver.arguments) {
    const symbol = scope.find(receiver.name);
    if (symbol?.member) {
      const span = nameSpanOf(receiver);
      context.use(span, symbol.declaration);
      return symbol.member(member, { node: receiver, span, expected, scope, context }, spanOfProperty(node, 'member'));
    }
    // A protocol's argument may use an enum that is only in scope in that protocol: `run Proxy(strategy:
    // Strategy.Random)`.
    const wanted = expected?.kind === 'Optional' ? expected.of : expected;
    const foreign = wanted?.kind === 'Enum' && shortName(wanted.name) === receiver.name ? context.types.enums.get(wanted.name) : null;
    if (!symbol && foreign) {
      const span = nameSpanOf(receiver);
      const memberSpan = spanOfProperty(node, 'member');
      context.use(span, foreign.declaration);
      return enumMember(foreign, member, memberSpan, spanNear(span, { end: memberSpan.end }), context);
    }
  }
  const used = elaborateUsedMember(node, scope, context);
  if (used) return used;
  const ofNode = receiver.$type === 'Member' && receiver.receiver ? useOfNode(receiver, scope) : null;
  if (ofNode && receiver.$type === 'Member' && receiver.receiver) {
    const inner = inferExpression(receiver.receiver, null, scope, context);
    if (inner.type.kind === 'Node') return remoteUsedState(ofNode, node, inner, scope, context);
    return memberOf(node, memberOf(receiver, inner, null, scope, context), expected, scope, context);
  }
  return memberOf(node, inferExpression(receiver, null, scope, context), expected, scope, context);
}

function memberOf(node: Member, object: Expression, expected: Type | null, scope: Scope, context: Elaboration): Expression {
  const memberSpan = spanOfProperty(node, 'member');
  const { member } = node;
  // Completion needs the type of a receiver such as `replica[0]` or `last()`, which doesn't end in a name.
  const whole = node.receiver && spanOf(node.receiver);
  const bracket = whole && spanNear(whole, { start: whole.end - 1 });
  if (bracket && /[\])]/.test(context.textOf(bracket))) context.hover(bracket, object.type);
  const field = node.arguments ? null : fieldOf(object, member, scope, context);
  if (field) {
    const span = spanOf(node);
    if (!('name' in field)) return errorExpression(span);
    context.use(memberSpan, field.declaration);
    context.hover(memberSpan, field.type);
    return narrowed({ kind: 'field', object, name: member, type: field.type, span }, scope);
  }
  if (object.type.kind === 'Node' && !node.arguments) return remoteState(node, object, memberSpan, scope, context);
  const expression = elaborateMethod(node, object, memberSpan, expected, scope, context);
  if (expression) {
    context.hover(memberSpan, expression.type);
    return expression;
  }
  if (!reportNarrowed(node, object, memberSpan, scope, context)) reportUnknownMember(node, object.type, memberSpan, scope, context);
  return errorExpression(spanOf(node));
}

/** The fields that a value of the type has. */
export function fieldsOf(type: Type, scope: Scope, context: Elaboration): readonly FieldSymbol[] {
  const { environment } = scope;
  switch (type.kind) {
    case 'Record':
      return context.types.records.get(type.name)?.fields ?? environment?.types.records.get(type.name)?.fields ?? [];
    case 'Message':
      return environment?.messages.get(type.name)?.fields ?? [];
    case 'Operation':
      return environment?.operations.get(type.name)?.fields ?? [];
    case 'Event':
      return environment?.events.get(type.name)?.fields ?? (environment ? usedFields(type.name, environment) : []);
    case 'Call':
      return [...(environment?.operations.values() ?? [])].flatMap((operation) => operation.fields);
    default:
      return [];
  }
}

/** Looks up a field. Returns `{ wrong: true }` if an error has been reported, and null if there is no such field. */
function fieldOf(object: Expression, name: string, scope: Scope, context: Elaboration): FieldSymbol | { readonly wrong: true } | null {
  const { type } = object;
  if (type.kind === 'Error') return { wrong: true };
  const fields = fieldsOf(type, scope, context);
  const first = fields.find((field) => field.name === name);
  if (first && fields.some((field) => field.name === name && !sameType(field.type, first.type))) {
    context.error('DS1006', object.span, `\`${name}\` has a different type in each operation, so it can't be read from a Call`, {
      help: 'Read it in the handler of the operation, and keep it next to the call.',
    });
    return { wrong: true };
  }
  if (first) return first;
  if (type.kind === 'Optional' && fieldsOf(type.of, scope, context).some((field) => field.name === name)) {
    convert(object, type.of, context);
    return { wrong: true };
  }
  return null;
}

/** Elaborates `m.term`. Properties can read the state of any node, and adversaries the state of Byzantine nodes. */
function remoteState(node: Member, object: Expression, memberSpan: Span, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  const { revealed } = scope;
  if (scope.setting === 'expectation') {
    context.error('DS1006', memberSpan, 'an `expect` measures a whole run, and reads no state of nodes', {
      help: `Write an \`invariant\` in the protocol, or \`expect reachable(${textOf(node)})\`.`,
    });
    return errorExpression(span);
  }
  const state = revealed?.get(node.member) ?? scope.environment?.state.get(node.member);
  if (!state) {
    const suggestion = nearest(node.member, [...(revealed?.keys() ?? []), ...(scope.environment?.state.keys() ?? [])]);
    context.unknown(
      'DS1006',
      memberSpan,
      `nodes have no state variable \`${node.member}\``,
      didYouMean(suggestion, memberSpan, 'You can read only state variables of a node.'),
    );
    return errorExpression(span);
  }
  context.use(memberSpan, state.declaration);
  context.hover(memberSpan, state.type);
  if (scope.setting === 'property') {
    return narrowed({ kind: 'remote-state', node: object, name: state.name, type: state.type, span }, scope);
  }
  const own = object.kind === 'given' && object.name === 'self';
  if (revealed && !own && (scope.setting === 'handler' || scope.setting === 'function')) {
    noteEffect(scope, `reads the state variable \`${state.name}\``, span);
    return narrowed({ kind: 'remote-state', node: object, name: state.name, type: state.type, span }, scope);
  }
  return context.invalid('DS1028', span, own ? `write \`${state.name}\` without \`self\`` : "a node can't read another node's state", {
    ...(own ? {} : { why: 'Nodes share no memory. They learn about each other through messages.' }),
    help: own ? 'A node reads its own state by name.' : 'Send the value in a message. Only properties can read the state of all nodes.',
    fixes: own ? [{ title: `Write \`${state.name}\``, edits: [{ span, text: state.name }], preferred: true }] : [],
  });
}

/** A method of optional values, used where an earlier check has already ruled out `none`. False for any other mistake. */
function reportNarrowed(node: Member, object: Expression, span: Span, scope: Scope, context: Elaboration): boolean {
  const path = pathOf(object);
  const optional: Type = { kind: 'Optional', of: object.type };
  if (path === null || !scope.body?.facts.has(path) || !Object.hasOwn(methodsOf(optional), node.member)) return false;
  const text = textOf(node.receiver);
  const isDefault = node.member === 'or';
  context.error('DS1006', span, `\`${text}\` is known to have a value here, so it needs no \`${node.member}\``, {
    why: `Its type is ${typeToString(optional)}, but an earlier check or assignment has ruled out \`none\`.`,
    help: isDefault ? `Write \`${text}\`.` : 'Remove this check.',
    fixes: isDefault ? [{ title: `Write \`${text}\``, edits: [{ span: spanOf(node), text }], preferred: true }] : [],
  });
  return true;
}

function reportUnknownMember(node: Member, type: Type, span: Span, scope: Scope, context: Elaboration): void {
  if (isError(type)) return;
  const { member } = node;
  const fields = fieldsOf(type, scope, context).map((field) => field.name);
  const what =
    type.kind === 'Message'
      ? `message \`${type.name}\``
      : type.kind === 'Record'
        ? `record \`${typeToString(type)}\``
        : type.kind === 'Event'
          ? `\`${type.name}\``
          : typeToString(type);
  const inner =
    type.kind === 'Optional' ? [...fieldsOf(type.of, scope, context).map((field) => field.name), ...Object.keys(methodsOf(type.of))] : [];
  const stateOfNode = type.kind === 'Optional' && type.of.kind === 'Node' && scope.environment?.state.has(member);
  if (inner.includes(member) || stateOfNode) {
    context.error('DS1004', span, `this can be \`none\`, which has no \`${member}\``, {
      help: 'Check it first, `if x != none { … }`, or replace `none` with `.or(…)`.',
    });
    return;
  }
  if (type.kind === 'Node' && scope.find(member)?.writes) {
    context.error('DS1006', span, `\`${member}\` is a function of the protocol, not a state variable`, {
      help: `Keep its result in a \`var\`, or call \`${member}(…)\` with the node's state as arguments.`,
    });
    return;
  }
  if (isNodeSet(type) && scope.environment?.state.has(member)) {
    const set = textOf(node.receiver);
    context.error('DS1006', span, `\`${set}\` is a set of nodes, and each has its own \`${member}\``, {
      help:
        scope.setting === 'property'
          ? `Say which you mean: \`forall x in ${set}: … x.${member} …\`.`
          : "A node can't read another node's state. Send the value in a message.",
    });
    return;
  }
  const known = knownMembers(type, fields);
  context.unknown(
    'DS1006',
    span,
    `${what} has no \`${member}\``,
    methodAdvice(node, type) ?? didYouMean(equivalentMethod(member, type, fields), span, known),
  );
}

function knownMembers(type: Type, fields: readonly string[]): string | undefined {
  const quoted = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');
  if (type.kind === 'Operation') {
    const own = fields.length > 0 ? `Its fields are ${quoted(fields)}.` : 'It has no fields.';
    return `${own} To get the caller, write \`on op: ${type.name} from client\`.`;
  }
  if (fields.length > 0) return `Its fields are ${quoted(fields)}.`;
  if (type.kind === 'Duration') return 'For a number, divide it: `d / 1s`.';
  const methods = Object.keys(methodsOf(type));
  return methods.length > 0 ? `It has ${quoted(methods)}.` : undefined;
}

/** `list[i]`, `map[k]`, `members[i]`, and in systems `replica[i]` and `replica[0..2]`. */
export function elaborateIndex(node: Index, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  if (!node.receiver || !node.index) return errorExpression(span);
  const object = inferExpression(node.receiver, null, scope, context);
  const { type } = object;
  switch (type.kind) {
    case 'Error':
      inferExpression(node.index, null, scope, context);
      return errorExpression(span);
    case 'List': {
      const index = inferExpression(node.index, INT, scope, context);
      // A range as the index gives a slice that includes both ends.
      if (index.type.kind === 'Range' && index.type.of.kind === 'Int') return { kind: 'index', object, index, type, span };
      return { kind: 'index', object, index: convert(index, INT, context), type: type.of, span };
    }
    case 'Map':
      return { kind: 'index', object, index: elaborateExpression(node.index, type.key, scope, context), type: type.value, span };
    case 'Set':
      if (object.kind === 'group' || object.kind === 'all-nodes') {
        const index = inferExpression(node.index, null, scope, context);
        if (index.type.kind === 'Range') return { kind: 'index', object, index, type, span };
        const position = object.kind === 'group' ? positionOfName(object.name, index, scope, context) : index;
        return { kind: 'index', object, index: convert(position, INT, context), type: NODE, span };
      }
      if (isNodeSet(type)) {
        const list: Expression = {
          kind: 'method',
          receiver: object,
          method: 'to_list',
          arguments: [],
          type: listOf(NODE),
          span: object.span,
        };
        return { kind: 'index', object: list, index: elaborateExpression(node.index, INT, scope, context), type: NODE, span };
      }
      return context.invalid('DS1005', span, "a set can't be indexed", {
        help: 'Sort it into a list, `s.sorted()[0]`, or check `x in s`.',
      });
    case 'Node':
      if (object.kind === 'group') {
        return context.invalid('DS1005', span, `\`${object.name}\` is a single node, so it can't be indexed`, {
          help: `Remove the index, or give the group a size: \`node ${object.name}[1]\`.`,
        });
      }
      break;
    case 'Optional':
      if (['List', 'Map'].includes(type.of.kind)) {
        convert(object, type.of, context);
        return errorExpression(span);
      }
      break;
  }
  return context.invalid('DS1005', span, `only lists, maps and node groups can be indexed, not ${typeToString(type)}`);
}

/** Elaborates `r.with(field: value)`, which copies a record with some fields changed. */
export function elaborateWith(node: Member, object: Expression, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  const fields = fieldsOf(object.type, scope, context);
  const items = node.arguments?.items ?? [];
  for (const item of items) {
    if (item.name !== undefined || !item.value) continue;
    context.error('DS1008', spanOf(item), '`with` takes its values by name', { help: 'Write `r.with(field: value)`.' });
    return errorExpression(span);
  }
  if (items.length === 0) {
    return context.invalid('DS1007', span, '`with` changes nothing', { help: 'Write `r.with(field: value)`.' });
  }
  const parameters = fields.map((field) => ({ name: field.name, type: field.type, required: false, declaration: field.declaration }));
  const values = elaborateArguments(parameters, node.arguments, `record \`${typeToString(object.type)}\``, span, scope, context);
  if (!values) return { ...errorExpression(span), type: ERROR };
  const updates = values.flatMap((value, at) => (value ? [{ name: fields[at]!.name, value }] : []));
  return { kind: 'with', object, updates, type: object.type, span };
}
