import type { ValueBranch, ValueTree } from '../../base/value-tree.ts';
import type { Type } from '../../language/model/types.ts';
import { isPlain, layoutOf } from '../layout.ts';
import type { List } from './list.ts';
import type { AnyMap, DirectMap, KeyedMap } from './maps.ts';
import type { TypeNames, TypeOperations } from './operations.ts';
import type { AnySet, Primitive } from './sets.ts';
import type { Signed } from './values.ts';

/** A run-time value as plain data. Sets of nodes and `Data` values have no parts, only their text. */
export function buildTree(value: unknown, type: Type, types: { of(type: Type): TypeOperations }, names: TypeNames): ValueTree {
  const build = (part: unknown, of: Type): ValueTree => buildTree(part, of, types, names);
  const layout = isPlain(type) ? 'plain' : layoutOf(type, names.smallNodes);
  if (type.kind === 'Optional') return value === null ? 'none' : build(value, type.of);
  if (type.kind === 'List')
    return branch(
      'list',
      '',
      [],
      (value as List).items.map((item) => build(item, type.of)),
    );
  if (type.kind === 'Set' && (layout === 'set' || layout === 'keyed-set'))
    return branch(
      'set',
      '',
      [],
      (value as AnySet).peek().map((item) => build(item, type.of)),
    );
  if (type.kind === 'Map') {
    const key = types.of(type.key);
    const keys = (value as AnyMap).peek();
    const get = (each: unknown): unknown =>
      isPlain(type.key) ? (value as DirectMap).get(each as Primitive) : (value as KeyedMap).get(key.key(each));
    return branch(
      'map',
      '',
      keys.map(key.format),
      keys.map((each) => build(get(each), type.value)),
    );
  }
  if (type.kind === 'Signed') {
    const { value: content, signer } = value as Signed;
    return branch('record', 'signed', ['value', 'signer'], [build(content, type.of), build(signer, { kind: 'Node' })]);
  }
  if (type.kind !== 'Record') return types.of(type).format(value);
  const { name, fields, values } = names.shape('Record', type.name);
  const items = values(value).map((field, at) => build(field, fields[at]?.type as Type));
  return branch(
    'record',
    name,
    fields.map((field) => field.name),
    items,
  );
}

function branch(kind: ValueBranch['kind'], name: string, keys: readonly string[], items: readonly ValueTree[]): ValueBranch {
  return { kind, name, keys, items };
}
