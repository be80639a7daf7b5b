import type { Span } from '../../../../base/source.ts';
import type { Evaluator, Scope } from '../hcl/evaluate.ts';
import { type Attribute, type Block, type Expression, pathOf } from '../hcl/syntax.ts';
import { converted } from '../hcl/types.ts';
import { asText, LazyObject, Unknown, unsupported, type Value } from '../hcl/values.ts';
import { keyText, memberOf, type Repetition, repeatedValue, repetitionsOf } from './blocks.ts';
import type { Module, Modules } from './modules.ts';
import type { RootValues } from './variables.ts';

/* Evaluates the names of one instance of a module, each on demand and at most once. */

/** For one root module: the levels of modules below it, and its instances of modules and resources. */
export const moduleLimits = { depth: 16, instances: 20_000 } as const;

/** What all instances below one root module share. */
export interface Evaluation {
  readonly modules: Modules;
  readonly evaluator: Evaluator;
  readonly rootValues: RootValues;
  /** The root module's variables whose defaults were used. */
  readonly defaulted: Set<string>;
  instances: number;
}

export type UnreadModule = 'remote' | 'outside' | 'missing' | 'cycle' | 'too-deep';

interface Call {
  readonly parent: ModuleInstance;
  readonly block: Block;
  readonly scope: Scope;
}

export interface ResourceInstance extends Repetition {
  readonly address: string;
  /** Its configured arguments and nested blocks. */
  member(name: string): Value | undefined;
}

const circular = new Unknown('a cycle of references');
const tooMany = new Unknown(`more than ${moduleLimits.instances} instances of modules and resources, which is dsys's limit`);

export class ModuleInstance {
  private readonly results = new Map<string, unknown>();

  /** @param prefix of its addresses, such as `module.db.` */
  constructor(
    private readonly evaluation: Evaluation,
    readonly module: Module,
    readonly prefix: string = '',
    private readonly call?: Call,
    private readonly key?: Repetition['key'],
  ) {}

  /** The `module` block of the root module that leads here. */
  get entrance(): Block | undefined {
    return this.call && (this.call.parent.entrance ?? this.call.block);
  }

  instancesOf(block: Block): readonly ResourceInstance[] | Unknown {
    const name = block.labels.join('.');
    return this.once(`instances ${name}`, () => {
      const repetitions = this.repetitionsOf(block);
      if (repetitions instanceof Unknown) return repetitions;
      return repetitions.map(({ key, scope }): ResourceInstance => {
        const address = `${this.prefix}${name}${keyText(key)}`;
        const evaluate = (member: string): Value | undefined => memberOf(block, member, scope, this.evaluation.evaluator);
        return { address, key, scope, member: (member) => this.once(`member ${address} ${member}`, () => evaluate(member)) };
      });
    });
  }

  childrenOf(block: Block): readonly ModuleInstance[] | Unknown | UnreadModule {
    return this.once(`children ${block.labels[0]}`, () => {
      const repetitions = this.repetitionsOf(block);
      if (!(repetitions instanceof Unknown) && repetitions.length === 0) return [];
      const module = this.evaluation.modules.calledBy(block, this.module);
      if (typeof module === 'string') return module;
      const callers = this.callers();
      if (callers.includes(module)) return 'cycle';
      if (callers.length > moduleLimits.depth) return 'too-deep';
      if (repetitions instanceof Unknown) return repetitions;
      return repetitions.map(({ key, scope }) => {
        const prefix = `${this.prefix}module.${block.labels[0]}${keyText(key)}.`;
        return new ModuleInstance(this.evaluation, module, prefix, { parent: this, block, scope }, key);
      });
    });
  }

  /** @param provider such as `aws` or `aws.west`. A module without `providers` inherits those without an alias. */
  regionOf(provider: string): string | undefined {
    const own = this.module.blocks.get(`provider ${provider}`);
    if (own?.attributes.has('region')) return asText(memberOf(own, 'region', this.scope, this.evaluation.evaluator));
    if (!this.call || (own && [...own.attributes.keys()].some((key) => key !== 'alias'))) return undefined;
    const passed = this.call.block.attributes.get('providers')?.value;
    if (passed?.kind !== 'object') return provider.includes('.') ? undefined : this.call.parent.regionOf(provider);
    const [, outer] = passed.entries.find(([key]) => dottedName(key) === provider) ?? [];
    return outer && this.call.parent.regionOf(dottedName(outer));
  }

  /** The line to edit: for an argument that only passes on a variable or a local value, the one that sets it. */
  originOf(attribute: Attribute, hops: number = 0): Span {
    const [kind, name, more] = pathOf(attribute.value)?.map(String) ?? [];
    if (name === undefined || more !== undefined || hops > 2 * moduleLimits.depth) return attribute.at;
    const local = kind === 'local' ? this.module.locals.get(name) : undefined;
    if (local) return this.originOf(local, hops + 1);
    if (kind !== 'var') return attribute.at;
    if (this.call) {
      const argument = this.call.block.attributes.get(name);
      return argument ? this.call.parent.originOf(argument, hops + 1) : (this.entrance as Block).at;
    }
    const given = this.evaluation.rootValues(name) ?? this.module.blocks.get(`variable ${name}`)?.attributes.get('default');
    return given === undefined || given instanceof Unknown ? attribute.at : given.at;
  }

  private readonly scope: Scope = (name) => {
    if (name === 'var') return new LazyObject((variable) => this.once(`var ${variable}`, () => this.variable(variable)));
    if (name === 'local') return new LazyObject((local) => this.once(`local ${local}`, () => this.local(local)));
    if (name === 'module') return new LazyObject((child) => this.once(`module ${child}`, () => this.child(child)));
    if (name === 'data') return new LazyObject((type) => new Unknown(`the data source \`${type}\`, which needs the provider`));
    if (name === 'terraform') return new Unknown('the workspace');
    if (['path', 'self', 'ephemeral', 'count', 'each'].includes(name)) return unsupported;
    return new LazyObject((label) => this.once(`resource ${name} ${label}`, () => this.resource(name, label)));
  };

  private once<Result>(key: string, compute: () => Result): Result | Unknown {
    if (!this.results.has(key)) {
      this.results.set(key, circular);
      this.results.set(key, compute());
    }
    return this.results.get(key) as Result | Unknown;
  }

  private callers(): readonly Module[] {
    return [this.module, ...(this.call?.parent.callers() ?? [])];
  }

  private repetitionsOf(block: Block): readonly Repetition[] | Unknown {
    const { evaluation } = this;
    if (evaluation.instances > moduleLimits.instances) return tooMany;
    const repetitions = repetitionsOf(block, this.scope, evaluation.evaluator);
    evaluation.instances += repetitions instanceof Unknown ? 1 : repetitions.length;
    return repetitions;
  }

  private valueOf(expression: Expression, scope: Scope = this.scope): Value {
    return this.evaluation.evaluator.valueOf(expression, scope);
  }

  private variable(name: string): Value {
    const { attributes } = this.module.blocks.get(`variable ${name}`) ?? {};
    if (!attributes) return undeclared('variable');
    const constant = (expression: Expression): Value => this.valueOf(expression, () => unsupported);
    const sensitive = attributes.get('sensitive');
    if (sensitive && constant(sensitive.value) !== false) return new Unknown(`\`var.${name}\`, which is sensitive`);
    const given = this.call ? this.call.block.attributes.get(name) : this.evaluation.rootValues(name);
    if (given instanceof Unknown) return given;
    const type = attributes.get('type')?.value;
    const [nullable, otherwise] = [attributes.get('nullable'), attributes.get('default')];
    const value = given && (this.call ? this.valueOf(given.value, this.call.scope) : constant(given.value));
    if (value !== undefined && (value !== null || !nullable || constant(nullable.value) !== false)) return converted(value, type, constant);
    if (!otherwise) return new Unknown(`\`var.${name}\`, which has no value`, this.call ? {} : { next: 'set it in a `.tfvars` file' });
    if (!this.call) this.evaluation.defaulted.add(name);
    return converted(constant(otherwise.value), type, constant);
  }

  private local(name: string): Value {
    const local = this.module.locals.get(name);
    return local ? this.valueOf(local.value) : undeclared('local value');
  }

  private output(name: string): Value {
    const value = this.module.blocks.get(`output ${name}`)?.attributes.get('value');
    return value ? this.valueOf(value.value) : undeclared('output');
  }

  private child(name: string): Value {
    const block = this.module.blocks.get(`module ${name}`);
    if (!block) return undeclared('module');
    const children = this.childrenOf(block);
    if (children instanceof Unknown) return children;
    if (typeof children === 'string') return new Unknown(`\`${this.prefix}module.${name}\`, which wasn't read`);
    return repeatedValue(
      block,
      children.map((each) => [each.key, new LazyObject((output) => each.once(`output ${output}`, () => each.output(output)))]),
    );
  }

  /** The provider computes what isn't configured, and adds to nested blocks. */
  private resource(type: string, name: string): Value {
    const block = this.module.blocks.get(`resource ${type} ${name}`);
    if (!block) return undeclared('resource');
    const instances = this.instancesOf(block);
    if (instances instanceof Unknown) return instances;
    const objectOf = ({ address, member }: ResourceInstance): LazyObject =>
      new LazyObject((attribute) => {
        const value = block.attributes.has(attribute) && !ignoresChanges(block, attribute) ? member(attribute) : undefined;
        if (value !== undefined && typeof value !== 'object') return value;
        return new Unknown(`\`${address}\`, whose attributes are only known after apply`, { resource: address });
      });
    return repeatedValue(
      block,
      instances.map((each) => [each.key, objectOf(each)]),
    );
  }
}

/** Whether Terraform leaves the argument at a path such as `settings.tier` as it is after it has created the resource. */
export function ignoresChanges({ blocks }: Block, path: string): boolean {
  const lists = blocks.flatMap(({ type, attributes }) => (type === 'lifecycle' ? (attributes.get('ignore_changes')?.value ?? []) : []));
  const covers = (item: Expression): boolean => `${path}.`.startsWith(`${dottedName(item).replace(/\.\d+/g, '')}.`);
  return lists.some((list) => list.kind !== 'tuple' || list.items.some(covers));
}

export function dottedName(expression: Expression): string {
  return expression.kind === 'literal' ? `${expression.value}` : (pathOf(expression)?.join('.') ?? '');
}

/** The name isn't printed, because it may be a password that lacks its quotes. */
function undeclared(kind: string): Unknown {
  return new Unknown(`a ${kind === 'output' ? "module's output" : kind} that the files which were read don't declare`);
}
