import { type Evaluator, type Scope, withNames } from '../hcl/evaluate.ts';
import { type Attribute, type Block, type Body, pathOf } from '../hcl/syntax.ts';
import { asNumber, entriesOf, isList, type LazyObject, Unknown, unknownFrom, type Value } from '../hcl/values.ts';
import { nestedName } from './modules.ts';

/* Repeats blocks by `count`, `for_each` and `dynamic`, and evaluates their contents. */

/** The most instances of one block. */
export const maxCount = 1000;

export interface Repetition {
  /** Undefined without `count` and `for_each`. */
  readonly key: string | number | undefined;
  readonly scope: Scope;
}

const tooMany = new Unknown(`a \`count\` or \`for_each\` above dsys's limit of ${maxCount}`);

export function repetitionsOf({ attributes }: Block, scope: Scope, evaluator: Evaluator): readonly Repetition[] | Unknown {
  const [count, forEach] = [attributes.get('count'), attributes.get('for_each')];
  if (count) {
    const value = evaluator.valueOf(count.value, scope);
    const length = asNumber(value) ?? -1;
    if (!Number.isInteger(length) || length < 0) return unknownFrom(value);
    if (length > maxCount) return tooMany;
    return Array.from({ length }, (_, key) => ({ key, scope: withNames(scope, { count: new Map([['index', key]]) }) }));
  }
  if (!forEach) return [{ key: undefined, scope }];
  const value = evaluator.valueOf(forEach.value, scope);
  return isList(value) ? unknownFrom(value) : iterations(value, 'each', scope);
}

/** What a reference to a repeated block gives. */
export function repeatedValue({ attributes }: Block, instances: readonly (readonly [Repetition['key'], LazyObject])[]): Value {
  if (attributes.has('count')) return instances.map(([, value]) => value);
  return attributes.has('for_each') ? new Map(instances.map(([key, value]) => [`${key}`, value])) : (instances[0]?.[1] ?? null);
}

export function keyText(key: Repetition['key']): string {
  return key === undefined ? '' : `[${JSON.stringify(key)}]`;
}

/** An argument, or the list of the nested blocks of that name. Undefined if the body has neither. */
export function memberOf(body: Body, name: string, scope: Scope, evaluator: Evaluator): Value | undefined {
  const attribute = body.attributes.get(name);
  if (attribute) return evaluator.valueOf(attribute.value, scope);
  const blocks = body.blocks.filter((block) => nestedName(block) === name);
  const values: Value[] = [];
  for (const block of blocks) {
    const repetitions = block.type === 'dynamic' ? dynamicRepetitions(block, scope, evaluator) : [{ scope }];
    if (repetitions instanceof Unknown) return repetitions;
    const content = contentOf(block);
    const names = memberNames(content);
    for (const each of repetitions) values.push(new Map(names.map((key) => [key, memberOf(content, key, each.scope, evaluator) ?? null])));
  }
  return blocks.length === 0 ? undefined : values;
}

export function memberNames({ attributes, blocks }: Body): readonly string[] {
  return [...new Set([...attributes.keys(), ...blocks.map(nestedName)])];
}

/** The argument at a path of nested blocks, or the innermost block on the way there. */
export function memberAt(body: Body, [name = '', ...rest]: readonly string[]): Block | Attribute | undefined {
  const block = body.blocks.find((each) => nestedName(each) === name);
  return body.attributes.get(name) ?? (block && (memberAt(contentOf(block), rest) ?? block));
}

function contentOf(block: Block): Body {
  return block.type === 'dynamic' ? (block.blocks.find(({ type }) => type === 'content') ?? { attributes: new Map(), blocks: [] }) : block;
}

function dynamicRepetitions(block: Block, scope: Scope, evaluator: Evaluator): readonly Repetition[] | Unknown {
  const value = memberOf(block, 'for_each', scope, evaluator) ?? null;
  const repetitions = iterations(value, `${pathOf(block.attributes.get('iterator')?.value)?.[0] ?? nestedName(block)}`, scope);
  return repetitions instanceof Unknown || evaluator.spend(10 * repetitions.length) ? repetitions : tooMany;
}

function iterations(collection: Value, iterator: string, scope: Scope): readonly Repetition[] | Unknown {
  const entries = entriesOf(collection);
  if (!entries) return unknownFrom(collection);
  if (entries.length > maxCount) return tooMany;
  return entries.map(([key, value]) => ({ key, scope: withNames(scope, { [iterator]: new Map(Object.entries({ key, value })) }) }));
}
