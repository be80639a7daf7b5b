import type { Expression } from '../../language/model/code.ts';
import { protocolArgument } from '../../language/model/product.ts';
import type { System } from '../../language/model/system.ts';
import type { Type } from '../../language/model/types.ts';
import { usedName } from '../../language/model/uses.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import type { Context, Local } from '../context.ts';
import { scopeOf } from '../effects.ts';
import { isOpen } from '../layout.ts';
import { isFresh, isMarkable, marked, overlaps, rootsOf } from '../ownership.ts';
import { boundValue, usedPayloadField, usedState } from '../used.ts';
import { arrayOf, emitIndex, emitLiteralCollection } from './collections.ts';
import { inOrder } from './evaluation-order.ts';
import { freeFunction } from './functions.ts';
import { emitGiven, emitNodeSet, emitRole } from './given.ts';
import { emitIntrinsic } from './intrinsics.ts';
import { keepIfFixed } from './kept-values.ts';
import { emitQuantifier } from './loops.ts';
import { emitMethod } from './methods.ts';
import { emitBinary } from './operators.ts';
import { declaredQuorum } from './quorums.ts';
import { valueText } from './values.ts';

/**
 * Translates a checked expression to JavaScript. `type` is the expected type, which is needed because an empty literal
 * has no type of its own. The result can always be used as an operand without further parentheses.
 */
export function emit(e: Expression, c: Context, type: Type = e.type): string {
  const { module } = c;
  switch (e.kind) {
    case 'literal':
      return valueText(e.value, isOpen(e.type) ? type : e.type, module);
    case 'local':
      return c.lookup(e.name).js;
    case 'state':
      if (c.mode !== 'node') throw new Error(`the state variable ${e.name} needs a node here`);
      if (e.name.includes('.')) return emitUsedState('this', e.name, c);
      return `this.s${module.declarations.stateVariable(e.name, c.scope).index}`;
    case 'remote-state':
      if (e.name.includes('.')) return emitUsedState(emitInstance(e.node, c), e.name, c);
      return c.mode === 'node'
        ? emitObserved(e, c)
        : `${emitInstance(e.node, c)}.s${module.declarations.stateVariable(e.name, c.scope).index}`;
    case 'parameter':
      return emitParameter(e.name, e.type, c);
    case 'constant':
      return emitConstant(e, c);
    case 'given':
      return keepIfFixed(e, emitGiven(e.name, e.type, c), c);
    case 'role':
      return emitRole(e.name, e.type, c);
    case 'group':
      return emitGroup(e.name, e.type, c);
    case 'all-nodes':
      return emitNodeSet(
        module.system.nodes.map((node) => node.index),
        e.type,
        c,
      );
    case 'quorum': {
      const used = usedName(e.name);
      if (used) return boundValue(used.use, c, (index) => module.constant(quorumOf(index, used.member, c)));
      return module.constant(declaredQuorum(e.name, module));
    }
    case 'unary':
      return e.operator === 'not' ? `!${emit(e.operand, c)}` : `(0-${emit(e.operand, c)})`;
    case 'binary':
      return inOrder(e, c, (held) => keepIfFixed(held, emitBinary(held, c), c));
    case 'conditional':
      return `(${emit(e.condition, c)}?${emit(e.then, c, type)}:${emit(e.otherwise, c, type)})`;
    case 'quantifier':
      return emitQuantifier(e, c);
    case 'call':
      return emitCall(e, c);
    case 'intrinsic':
      return inOrder(e, c, (held) => keepIfFixed(held, emitIntrinsic(held, c), c));
    case 'method':
      return inOrder(e, c, (held) => emitMethod(held, isOpen(e.type) ? type : e.type, c));
    case 'field':
      return emitField(e, c);
    case 'index':
      return inOrder(e, c, (held) => emitIndex(held, c));
    case 'record': {
      const fields = module.declarations.recordFields(e.record);
      const values = e.fields.map((field, i) => store(field, c, fields[i]?.type));
      return `new R${module.declarations.record(e.record)}(${values.join(',')})`;
    }
    case 'with':
      return emitWith(e, c);
    case 'enum':
      return String(enumIndex(e.enum, e.member, c));
    case 'list':
    case 'set':
    case 'map':
      return emitLiteralCollection(e, isOpen(e.type) ? type : e.type, c);
    case 'carries':
      return `carries(${emit(e.value, c)},${module.carried(e.of)})`;
    case 'convert':
      return emitConversion(e, type, c);
    case 'lambda':
    case 'zone':
    case 'own':
    case 'metric':
    case 'slices':
      throw new Error(`${e.kind} has no value at run time`);
  }
}

/** Like `emit`, but marks the value as shared because it is about to be stored in a variable, field, element or message. */
export function store(e: Expression, c: Context, type: Type = e.type): string {
  if (!isMarkable(type, c.module) && !isMarkable(e.type, c.module)) return emit(e, c, type);
  if (e.kind === 'conditional') return `(${emit(e.condition, c)}?${store(e.then, c, type)}:${store(e.otherwise, c, type)})`;
  if (isFresh(e)) return emit(e, c, type);
  return marked(emit(e, c, type), e.type.kind === 'Never' ? type : widest(e.type, type), c);
}

/** Of two types that differ only in being optional, returns the optional type. */
function widest(a: Type, b: Type): Type {
  return a.kind === 'Optional' ? a : b;
}

/** Like `emit`, for an operand that stays in use while `later` is evaluated. It is marked as shared if `later` may write its owner. */
export function emitOperand(e: Expression, later: readonly Expression[], c: Context, type: Type = e.type): string {
  if (!isMarkable(e.type, c.module) || isFresh(e)) return emit(e, c, type);
  const state = new Set(later.flatMap((part) => [...c.module.effects.writesOfExpression(part, c.scope)]));
  return state.size > 0 && overlaps(rootsOf(e, c), { state, locals: new Set() }) ? store(e, c, type) : emit(e, c, type);
}

/** An adversary's read of another member's state. To read an adversary variable, both must run the same adversary. */
function emitObserved({ node, name, span }: Extract<Expression, { kind: 'remote-state' }>, c: Context): string {
  const { index, adversary } = c.module.declarations.stateVariable(name, c.scope);
  const same = adversary >= 0 ? 'this.constructor' : 'null';
  return `observedMember(this.h,${emit(node, c)},${same},${c.module.derived(nodeNames)},${c.module.constant(name)},${c.module.span(span)}).s${index}`;
}

/** The instance whose state a property reads. */
function emitInstance(node: Expression, c: Context): string {
  if (node.kind === 'local') {
    const { instance } = c.lookup(node.name);
    if (instance !== null) return instance;
  }
  return `instanceOf(I,${emit(node, c)},${c.module.derived(nodeNames)},${c.module.span(node.span)})`;
}

function nodeNames({ nodes }: System): readonly string[] {
  return nodes.map(({ name }) => name);
}

/** Reads a state variable of a used protocol's instance on the same node. */
function emitUsedState(instance: string, name: string, c: Context): string {
  const place = usedState(name, c.module);
  if (place === null) throw new Error(`unknown state variable ${name}`);
  const held = c.temp();
  return `(${held}=${instance},${held}.h.used(${held}.node,${place.use}).s${place.variable})`;
}

function quorumOf(deployment: number, name: string, c: Context): QuorumSystem | null {
  return c.module.system.deployments[deployment]?.quorums.find((quorum) => quorum.name === name)?.system ?? null;
}

function emitParameter(name: string, type: Type, c: Context): string {
  const used = usedName(name);
  if (used) {
    return boundValue(used.use, c, (index) => {
      const given = protocolArgument(c.module.system.deployments[index], used.member);
      return valueText(given ?? null, type, c.module);
    });
  }
  const declared = c.module.protocol.parameters.find((each) => each.name === name);
  const argument = c.module.deployment.arguments.find((each) => each.name === name);
  if (argument === undefined) throw new Error(`no argument for the parameter ${name}`);
  return valueText(argument.value, declared?.type ?? type, c.module);
}

function emitConstant({ name, type, hides }: Extract<Expression, { kind: 'constant' }>, c: Context): string {
  const own = c.module.protocol.constants.findIndex((each) => each.name === name);
  if (own >= 0 && hides === undefined) return `c${own}_`;
  const constant = c.module.system.constants.findLast((each) => each.name === name);
  if (constant === undefined) throw new Error(`unknown constant ${name}`);
  return valueText(constant.value, type, c.module);
}

function emitGroup(name: string, type: Type, c: Context): string {
  const group = c.module.system.groups.find((each) => each.name === name);
  if (group === undefined) throw new Error(`unknown group ${name}`);
  if (type.kind === 'Node') return String(group.first);
  return emitNodeSet(
    Array.from({ length: group.size }, (_, i) => group.first + i),
    type,
    c,
  );
}

/** Translates a call of a `fun`. Arguments are only borrowed, unless the function writes them or the variables that own them. */
function emitCall(e: Extract<Expression, { kind: 'call' }>, c: Context): string {
  const { declarations, effects } = c.module;
  const entry = declarations.function(e.function, c.scope);
  const changed = effects.writesOf(entry.code.body, scopeOf(entry)).locals;
  const values = e.arguments.map((argument, i) => {
    const parameter = entry.code.parameters[i];
    const type = parameter?.type ?? argument.type;
    if (!isMarkable(type, c.module) || isFresh(argument)) return emit(argument, c, type);
    const state = new Set(effects.writesOfFunction(entry.index));
    for (const later of e.arguments.slice(i + 1)) for (const variable of effects.writesOfExpression(later, c.scope)) state.add(variable);
    const lent = !changed.has(parameter?.name ?? '') && !overlaps(rootsOf(argument, c), { state, locals: new Set() });
    return lent ? emit(argument, c, type) : store(argument, c, type);
  });
  if (c.mode === 'node') return `this.f${entry.index}_(${values.join(',')})`;
  return `${freeFunction(entry, c.mode, c.module)}(${values.join(',')})`;
}

function emitField(e: Extract<Expression, { kind: 'field' }>, c: Context): string {
  const { declarations, protocol } = c.module;
  const type = e.object.type;
  const local: Local | null = e.object.kind === 'local' ? c.lookup(e.object.name) : null;
  if (local?.payload) {
    if ('used' in local.payload) return usedPayloadField(local.js, local.payload.used, e.name, c.module);
    const position = fieldPosition(local.payload.fields, e.name);
    if (position >= 0) return local.payload.kind === 'operation' ? `${local.js}.fields.f${position}` : `${local.js}.f${position}`;
  }
  switch (type.kind) {
    case 'Record':
      return `${emit(e.object, c)}.f${fieldPosition(declarations.recordFields(type.name), e.name)}`;
    case 'Operation':
    case 'Call': {
      const positions = protocol.operations.map(({ fields }) => fieldPosition(fields, e.name));
      return `callField(${ownCall(e.object, c)},${c.module.constant(positions)},${JSON.stringify(e.name)},${c.module.span(e.span)})`;
    }
    case 'Message':
      return `${emit(e.object, c)}.f${fieldPosition(protocol.messages[declarations.message(type.name)]?.fields ?? [], e.name)}`;
    case 'Event':
      if (type.name.includes('.')) return usedPayloadField(emit(e.object, c), type.name, e.name, c.module);
      return `${emit(e.object, c)}.f${fieldPosition(protocol.events[declarations.event(type.name)]?.fields ?? [], e.name)}`;
    default:
      throw new Error(`a ${type.kind} has no field ${e.name}`);
  }
}

/** Adds a run-time check that a `Call` belongs to this deployment, since the node may also hold calls that it made to used protocols. */
export function ownCall(call: Expression, c: Context): string {
  const { deployment, protocol } = c.module;
  if (protocol.uses.length === 0 || call.type.kind !== 'Call') return emit(call, c);
  return `ownCall(${emit(call, c)},${deployment.index},${c.module.constant(protocol.name)},${c.module.span(call.span)})`;
}

export function fieldPosition(fields: readonly { readonly name: string }[], name: string): number {
  return fields.findIndex((field) => field.name === name);
}

/** Translates `with`, which copies a record. The unchanged fields become shared between the original and the copy. */
function emitWith(e: Extract<Expression, { kind: 'with' }>, c: Context): string {
  if (e.type.kind !== 'Record') throw new Error('`with` needs a record');
  const { declarations, effects } = c.module;
  const name = e.type.name;
  const object = c.temp();
  const text = emitOperand(
    e.object,
    e.updates.map((update) => update.value),
    c,
  );
  const values = declarations.recordFields(name).map((field, i) => {
    const update = e.updates.find((each) => each.name === field.name);
    if (update !== undefined) return store(update.value, c, field.type);
    const kept = `${object}.f${i}`;
    return effects.isWrittenInPlace(name) && isMarkable(field.type, c.module) ? marked(kept, field.type, c) : kept;
  });
  return `(${object}=${text},new R${declarations.record(name)}(${values.join(',')}))`;
}

export function enumIndex(name: string, member: string, c: Pick<Context, 'module'>): number {
  const { declarations, protocol } = c.module;
  const index = protocol.enums[declarations.enum(name)]?.members.indexOf(member) ?? -1;
  if (index < 0) throw new Error(`${name} has no member ${member}`);
  return index;
}

function emitConversion(e: Extract<Expression, { kind: 'convert' }>, type: Type, c: Context): string {
  switch (e.conversion) {
    case 'int-to-real':
      return emit(e.value, c);
    case 'to-optional': {
      const optional = e.type.kind === 'Optional' && !isOpen(e.type) ? e.type : type;
      return emit(e.value, c, optional.kind === 'Optional' ? optional.of : e.value.type);
    }
    case 'to-distribution':
      return `constantDistribution(${emit(e.value, c)})`;
    case 'to-data':
      return `new Data(${c.module.carried(e.value.type)},${store(e.value, c)})`;
    case 'from-data':
      return `carriedValue(${emit(e.value, c)},${c.module.carried(e.type)},${c.module.span(e.span)})`;
    case 'range-to-list':
      return `new List(${arrayOf(e.value, c)})`;
    case 'node-to-quorum':
      return `quorumOf(${emit(e.value, c)},${JSON.stringify(c.module.layout(e.value.type))})`;
  }
}
