import type { ProtocolCode } from '../../../language/model/code.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';

/** A Byzantine node tries every value of a record that has at most this many. */
const maxRecordValues = 16;

type Declared = Pick<ProtocolCode, 'enums' | 'records'>;

/** Every value of a record; null if there are too many. `outer`: the records that contain this one. */
export function recordValues(
  name: string,
  code: Declared,
  nodes: readonly number[],
  outer: readonly string[] = [],
): readonly Value[] | null {
  const record = code.records.find((each) => each.name === name);
  if (!record || outer.includes(name)) return null;
  let combinations: readonly Readonly<Record<string, Value>>[] = [{}];
  for (const field of record.fields) {
    const values = valuesOf(field.type, code, nodes, [...outer, name]);
    if (!values || combinations.length * values.length > maxRecordValues) return null;
    combinations = combinations.flatMap((fields) => values.map((value) => ({ ...fields, [field.name]: value })));
  }
  return combinations.map((fields) => ({ kind: 'record', record: name, fields }));
}

function valuesOf(type: Type, code: Declared, nodes: readonly number[], outer: readonly string[]): readonly Value[] | null {
  switch (type.kind) {
    case 'Bool':
      return [false, true];
    case 'Node':
      return nodes;
    case 'Enum':
      return (
        code.enums.find(({ name }) => name === type.name)?.members.map((member) => ({ kind: 'enum', enum: type.name, member })) ?? null
      );
    case 'Optional': {
      const values = valuesOf(type.of, code, nodes, outer);
      return values && [null, ...values];
    }
    case 'Record':
      return recordValues(type.name, code, nodes, outer);
    default:
      return null;
  }
}
