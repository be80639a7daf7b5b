import { type Block, type Body, type Expression, pathOf } from '../hcl/syntax.ts';
import { memberNames } from './blocks.ts';
import { type Module, type Modules, nestedName } from './modules.ts';

/*
 * A trace is an expression as plain data, in which each reference is replaced by what it refers to. A value that dsys can't compute is
 * unchanged if its trace is. Traces can hold passwords, so they are only compared.
 */

export interface TraceScope {
  readonly module: Module;
  /** The resource or call whose `for_each` applies. */
  readonly block?: Block;
  readonly caller?: TraceScope & { readonly block: Block };
}

type Keys = readonly (string | number)[];

/** For one trace. References can form cycles, or double at each step. */
const limits = { steps: 20_000, depth: 100 };
const everyKey = '*';

export class Tracer {
  private steps = 0;
  private depth = 0;

  /**
   * @param rootValues the values of a variable in the files that set it.
   * @param untraceable stands for what can't be traced. It must differ between the compared versions.
   */
  constructor(
    private readonly modules: Modules,
    private readonly rootValues: (name: string) => readonly Expression[],
    private readonly untraceable: string,
  ) {}

  /** The argument or the nested blocks at a path. */
  traceMember(body: Body, [name, ...rest]: Keys, scope: TraceScope): unknown {
    if (name === undefined) return Object.fromEntries(memberNames(body).map((key) => [key, this.traceMember(body, [key], scope)]));
    const attribute = body.attributes.get(`${name}`);
    if (attribute) return this.trace(attribute.value, rest, scope);
    const paths = (block: Block): readonly Keys[] => (block.type === 'dynamic' ? [['for_each'], ['content', ...rest]] : [rest]);
    const blocks = body.blocks.filter((block) => nestedName(block) === name);
    return blocks.length === 0 ? undefined : blocks.flatMap((block) => paths(block).map((path) => this.traceMember(block, path, scope)));
  }

  traceReference(path: Keys, scope: TraceScope): unknown {
    const [kind, name, ...rest] = path;
    const { module, block } = scope;
    if (kind === 'var') return this.traceVariable(`${name}`, rest, scope);
    if (kind === 'local') return this.trace(module.locals.get(`${name}`)?.value, rest, scope);
    if (kind === 'each' && name === 'value') return this.trace(block?.attributes.get('for_each')?.value, [everyKey, ...rest], scope);
    const keys = [`${kind} ${name}`, `${kind} ${name} ${rest[0]}`, `resource ${kind} ${name}`];
    const target = keys.map((key) => module.blocks.get(key)).find(Boolean);
    if (!target) return path.join('.');
    const inner = { ...scope, block: target };
    if (kind === 'data') return [path.join('.'), this.traceMember(target, [], inner)];
    const members = ['count', 'for_each', ...rest].map((key) => this.traceMember(target, [key], inner));
    const called = kind === 'module' ? this.modules.calledBy(target, module) : 'remote';
    if (typeof called === 'string') return [path.join('.'), ...members];
    const outputs = [...called.blocks.values()].filter(({ type }) => type === 'output');
    const isRepeated = target.attributes.has('count') || target.attributes.has('for_each');
    const named = outputs.filter(({ labels }) => labels[0] === rest[isRepeated ? 1 : 0]);
    const values = (named.length > 0 ? named : outputs).map((each) => this.traceMember(each, ['value'], { module: called, caller: inner }));
    return [path.join('.'), ...members, ...values];
  }

  private traceVariable(name: string, keys: Keys, scope: TraceScope): unknown {
    const { module, caller } = scope;
    const declared = module.blocks.get(`variable ${name}`)?.attributes;
    const argument = caller?.block.attributes.get(name);
    const type = declared?.get('type')?.value;
    return {
      given: caller
        ? this.trace(argument?.value, keys, caller)
        : Object.fromEntries(this.rootValues(name).map((value, at) => [at, this.trace(value, keys, scope)])),
      // A value can also come from the environment, by the variable's name.
      variable: caller ? undefined : [name, ...keys].join('.'),
      default: this.trace(declared?.get('default')?.value, keys, scope),
      // The type of an object can have defaults for its attributes.
      type: type?.kind === 'call' ? this.trace(type, [], scope) : undefined,
    };
  }

  /** @param keys lead to the part of the value that is used. */
  private trace(expression: Expression | undefined, keys: Keys, scope: TraceScope): unknown {
    if (!expression) return undefined;
    if (this.depth === 0) this.steps = 0;
    if (++this.steps > limits.steps || this.depth > limits.depth || expression.kind === 'unsupported') return this.untraceable;
    this.depth++;
    const path = pathOf(expression);
    const result = path ? this.traceReference([...path, ...keys], scope) : this.traceParts(expression, keys, scope);
    this.depth--;
    return result;
  }

  private traceParts(expression: Expression, keys: Keys, scope: TraceScope): unknown {
    if (expression.kind === 'literal') return expression.value;
    if (expression.kind === 'index') {
      const { of, key } = expression;
      const wanted = key.kind === 'literal' ? `${key.value}` : everyKey;
      return [expression.kind, this.trace(of, [wanted, ...keys], scope), this.trace(key, [], scope)];
    }
    if (expression.kind === 'object' && expression.entries.every(([key]) => key.kind === 'literal')) {
      const [wanted = everyKey, ...rest] = keys;
      const entries = expression.entries.map(([key, value]) => [`${this.trace(key, [], scope)}`, value] as const);
      const used = entries.filter(([key]) => wanted === everyKey || key === `${wanted}`);
      return Object.fromEntries(used.map(([key, value]) => [key, this.trace(value, rest, scope)]));
    }
    const parts: readonly unknown[] = Object.values(expression).flat(2);
    return [...keys, ...parts.map((part) => (typeof part === 'object' ? this.trace(part as Expression, [], scope) : part))];
  }
}
