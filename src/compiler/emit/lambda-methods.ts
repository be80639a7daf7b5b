import type { Span } from '../../base/source.ts';
import type { Expression } from '../../language/model/code.ts';
import type { Type } from '../../language/model/types.ts';
import type { Context } from '../context.ts';
import { hasDirectKeys, isPlain } from '../layout.ts';
import { isMarkable, marked } from '../ownership.ts';
import { addTo, arrayOf } from './collections.ts';
import { emit, emitOperand, store } from './expression.ts';
import { elementType, emitLoop, type LoopOptions } from './loops.ts';
import { arithmetic, comparison, derivedKey } from './operators.ts';
import { mapText, setText } from './values.ts';

type Lambda = Extract<Expression, { kind: 'lambda' }>;

/** A method call to translate. */
export interface MethodCall {
  readonly receiver: Expression;
  readonly method: string;
  readonly arguments: readonly Expression[];
  readonly type: Type;
  readonly span: Span;
  readonly c: Context;
}

/**
 * Translates a method that takes a lambda into a loop with the lambda's body inlined. The loop is lifted into a
 * separate function (`Context.lift`), so no closure is allocated.
 */
function over(write: (loop: LambdaLoop, call: MethodCall) => string): (call: MethodCall) => string {
  return (call) =>
    call.c.lift((inner) => {
      const lambda = lambdaOf(call);
      const writes = { state: inner.module.effects.writesOfExpression(lambda.body, inner.scope), locals: new Set<string>() };
      return write(new LambdaLoop(call.receiver, lambda, { span: call.span, writes }, inner), { ...call, c: inner });
    });
}

function lambdaOf(call: MethodCall): Lambda {
  return call.arguments.find((argument): argument is Lambda => argument.kind === 'lambda') as Lambda;
}

/** The methods that iterate over a collection or map with a lambda. */
export const loops = {
  any: over((loop) => `${loop.emit((value) => `if(${value()})return true;`)}return false;`),
  all: over((loop) => `${loop.emit((value) => `if(!${value()})return false;`)}return true;`),
  count: over((loop) => `let r=0;${loop.emit((value) => `if(${value()})r++;`)}return r;`),
  sum: over((loop, { type, span, c }) => {
    const add = (value: string) => arithmetic('+', type, 'r', value, type, loop.lambda.body.type, span, c);
    return `let r=0;${loop.emit((value) => `r=${add(value())};`)}return r;`;
  }),
  map: over((loop, { type, c }) => collect(type, c, (add) => loop.emit((value) => add(value(elementType(type)))))),
  flat_map: over((loop, { type, span, c }) => {
    const of = elementType(type);
    const each = () => `paid(${arrayOf(loop.lambda.body, c)},${c.host},${c.module.span(span)})`;
    return collect(type, c, (add) => loop.emit(() => `for(const y of ${each()})${add(sharedElement('y', of, c))}`));
  }),
  find: over((loop) => `${loop.emit((value, element) => `if(${value()})return ${element};`)}return null;`),
  filter: over((loop, { receiver, type, c }) =>
    receiver.type.kind === 'Map'
      ? filterMap(loop, receiver.type, c)
      : collect(type, c, (add) => loop.emit((value, element) => `if(${value()})${add(sharedElement(element, elementType(type), c))}`)),
  ),
  min_by: over((loop, call) => best(loop, call, '<')),
  max_by: over((loop, call) => best(loop, call, '>')),
  sorted_by: over((loop, { type, span, c }) => {
    const key = loop.lambda.body.type;
    const compare = isPlain(key) ? 'null' : `(a,b)=>${comparison('a', 'b', key, c)}`;
    const of = elementType(type);
    const items = loop.emit((value, element) => `k.push(${value()});v.push(${sharedElement(element, of, c)});`);
    return `const k=[],v=[];${items}return new List(sortedBy(v,k,${compare},${c.host},${c.module.span(span)}));`;
  }),
  associate: over((loop, { type, c }) => associate(loop, type, c)),
  map_values: over((loop, { type, c }) => mapValues(loop, type, c)),
  fold: over((loop, { arguments: [initial], type, c }) => {
    const start = store(initial as Expression, c, type);
    // The accumulator needs a unique name, because nested methods receive it as a parameter and have their own `r`.
    const total = c.module.fresh('l');
    return `let ${total}=${start};${loop.emit((result) => `${total}=${result(type)};`, total)}return ${total};`;
  }),
  /** Combines the entries of two maps. The lambda computes the value for keys that are in both. */
  merge: (call: MethodCall): string =>
    call.c.lift((inner) => mergeMaps(call.receiver, call.arguments[0] as Expression, lambdaOf(call), call.span, inner)),
} as const;

type Body = (value: (type?: Type) => string, element: string) => string;

/** The loop over the receiver with the lambda's parameters bound; `value` emits the lambda's body. */
class LambdaLoop {
  constructor(
    readonly receiver: Expression,
    readonly lambda: Lambda,
    private readonly options: LoopOptions,
    private readonly c: Context,
  ) {}

  /** `accumulator` is the JavaScript name of the first of two parameters (`fold`). */
  emit(body: Body, accumulator: string | null = null): string {
    const { c, lambda } = this;
    const names = lambda.parameters;
    return c.block(() => {
      if (accumulator !== null) {
        c.declare(names[0] as string, { js: accumulator });
        return this.over(names[1] as string, body);
      }
      if (this.receiver.type.kind === 'Map') return this.overMap(body);
      return this.over(names[0] as string, body);
    });
  }

  private over(name: string, body: Body): string {
    const value = (type?: Type) => store(this.lambda.body, this.c, type ?? this.lambda.body.type);
    return emitLoop(this.receiver, name, this.c, this.options, (element) => body(value, element));
  }

  /** Iterates over a map. A lambda with one parameter receives the value; one with two receives the key and the value. */
  private overMap(body: Body): string {
    const { c, lambda } = this;
    const type = this.receiver.type as Extract<Type, { kind: 'Map' }>;
    const map = c.module.fresh('d');
    const item = c.module.fresh('l');
    const text = emit(this.receiver, c);
    const key = lambda.parameters.length > 1 ? (lambda.parameters[0] as string) : null;
    const held: Expression = { kind: 'local', name: map, type, span: this.receiver.span };
    c.declare(map, { js: map });
    const get = (element: string) => (hasDirectKeys(type) ? `${map}.get(${element})` : `${map}.get(${derivedKey(element, type.key, c)})`);
    const loop = emitLoop(held, key, c, this.options, (element) => {
      c.declare(lambda.parameters[lambda.parameters.length - 1] as string, { js: item });
      const value = (wanted?: Type) => store(lambda.body, c, wanted ?? lambda.body.type);
      return `const ${item}=${get(element)};${body(value, element)}`;
    });
    return `const ${map}=${text};${loop}`;
  }

  /** The name of the current entry's value. Only valid inside `emit` on a map. */
  valueName(): string {
    return this.c.lookup(this.lambda.parameters[this.lambda.parameters.length - 1] as string).js;
  }
}

function sharedElement(element: string, type: Type, c: Context): string {
  return isMarkable(type, c.module) ? marked(element, type, c) : element;
}

/** Builds a list or set from the elements that `fill` adds. */
function collect(type: Type, c: Context, fill: (add: (value: string) => string) => string): string {
  if (type.kind === 'Set') {
    const body = fill((value) => addTo('r', value, type.of, c));
    return `let r=${setText([], type.of, c.module)};${body}return r;`;
  }
  return `const r=[];${fill((value) => `r.push(${value});`)}return new List(r);`;
}

function putText(type: Extract<Type, { kind: 'Map' }>, key: string, value: string, c: Context): string {
  return hasDirectKeys(type) ? `r.put(${key},${value});` : `r.put(${derivedKey(key, type.key, c)},${key},${value});`;
}

function filterMap(loop: LambdaLoop, type: Extract<Type, { kind: 'Map' }>, c: Context): string {
  const body = loop.emit((value, key) => `if(${value()}){${putText(type, key, sharedElement(loop.valueName(), type.value, c), c)}}`);
  return `const r=${mapText([], type, c.module)};${body}return r;`;
}

function mapValues(loop: LambdaLoop, type: Type, c: Context): string {
  if (type.kind !== 'Map') throw new Error('map_values gives a Map');
  const body = loop.emit((value, key) => putText(type, key, value(type.value), c));
  return `const r=${mapText([], type, c.module)};${body}return r;`;
}

function mergeMaps(receiver: Expression, other: Expression, lambda: Lambda, span: Span, c: Context): string {
  const type = receiver.type;
  if (type.kind !== 'Map') throw new Error('merge needs a Map');
  const [mine, theirs] = [c.module.fresh('d'), c.module.fresh('d')];
  const [key, a, b] = [c.module.fresh('l'), c.module.fresh('l'), c.module.fresh('l')];
  const get = (map: string) => `${map}.get(${hasDirectKeys(type) ? key : derivedKey(key, type.key, c)})`;
  const over = (map: string, body: string) => `for(const ${key} of paid(${map}.keys(),${c.host},${c.module.span(span)})){${body}}`;
  const put = (value: string) => putText(type, key, value, c);
  const alone = (value: string) => put(sharedElement(value, type.value, c));
  const head = `const ${mine}=${emitOperand(receiver, [other, lambda.body], c)},${theirs}=${emitOperand(other, [lambda.body], c, type)},r=${mapText([], type, c.module)};`;
  return c.block(() => {
    lambda.parameters.forEach((name, i) => {
      c.declare(name, { js: i === 0 ? a : b });
    });
    const both = put(store(lambda.body, c, type.value));
    const first = over(mine, `const ${a}=${get(mine)},${b}=${get(theirs)};if(${b}===undefined){${alone(a)}}else{${both}}`);
    return `${head}${first}${over(theirs, `if(${get(mine)}===undefined){${alone(get(theirs))}}`)}return r;`;
  });
}

function associate(loop: LambdaLoop, type: Type, c: Context): string {
  if (type.kind !== 'Map') throw new Error('associate gives a Map');
  const body = loop.emit((value, element) => putText(type, sharedElement(element, type.key, c), value(type.value), c));
  return `const r=${mapText([], type, c.module)};${body}return r;`;
}

/** Finds the first element (or map key) for which the lambda returns the least or greatest value. */
function best(loop: LambdaLoop, { method, span, c }: MethodCall, better: '<' | '>'): string {
  const order = comparison('k', 'least', loop.lambda.body.type, c);
  const body = loop.emit((value, element) => `{const k=${value()};if(!any||${order}${better}0){any=true;least=k;r=${element};}}`);
  return `let any=false,least=null,r=null;${body}if(!any)emptyFailure('${method}',${c.module.span(span)});return r;`;
}
