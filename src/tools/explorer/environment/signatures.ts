import { hasPart } from '../../../compiler/layout.ts';
import type { Program } from '../../../compiler/program.ts';
import type { Data } from '../../../compiler/runtime/data.ts';
import type { List } from '../../../compiler/runtime/list.ts';
import type { AnyMap } from '../../../compiler/runtime/maps.ts';
import type { AnySet } from '../../../compiler/runtime/sets.ts';
import type { Signed } from '../../../compiler/runtime/values.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { typeText } from '../../../language/model/text/type-text.ts';
import { shortName } from '../../../language/model/text/value-text.ts';
import type { FieldType, Type } from '../../../language/model/types.ts';
import { walkStatements } from '../../../language/model/walk.ts';
import { budgetsOf, protocolsOf } from './explored-code.ts';

/** A signed value inside another value. */
export interface Signature {
  readonly signed: Signed;
  /** Its type, which is a `Signed<T>`. */
  readonly type: Type;
  readonly program: Program;
  /** Equal only for equal signatures of the same deployment. */
  readonly key: string;
  /** The source text that selects it, such as `m.votes[1]`. After each optional value, a new expression continues from `$`. */
  readonly path: readonly string[];
}

/** Whether Byzantine nodes make up messages that can contain signatures. */
export function forgesSignedMessages(system: System, exploration: Exploration): boolean {
  const hasByzantine = budgetsOf(system, exploration).some((budget) => budget.kind === 'byzantine' && budget.count > 0);
  if (!hasByzantine || exploration.adversary !== 'any') return false;
  const protocols = protocolsOf(system);
  let signs = false;
  for (const { body } of protocols.flatMap(({ handlers, functions }) => [...handlers, ...functions])) {
    walkStatements(
      body,
      () => {},
      (expression) => {
        signs ||= expression.kind === 'intrinsic' && expression.name === 'sign';
      },
    );
  }
  const kinds: readonly Type['kind'][] = signs ? ['Signed', 'Data'] : ['Signed'];
  return protocols.some(({ messages }) => messages.some(({ fields }) => fields.some(({ type }) => contains(system, type, kinds))));
}

function contains(system: System, type: Type, kinds: readonly Type['kind'][], outer: readonly string[] = []): boolean {
  return hasPart(type, (part) => {
    if (part.kind !== 'Record' || outer.includes(part.name)) return kinds.includes(part.kind);
    return recordFields(system, part.name).some((field) => contains(system, field.type, kinds, [...outer, part.name]));
  });
}

export function recordFields({ protocols }: System, name: string): readonly FieldType[] {
  return protocols.flatMap(({ records }) => records).find((record) => record.name === name)?.fields ?? [];
}

/** The value of a record's field, by its position. */
export const fieldOf = (record: unknown, at: number): unknown => (record as Readonly<Record<string, unknown>>)[`f${at}`];

/** A type as it is written inside its protocol. */
export function typeSource(type: Type): string {
  return typeText(type).replaceAll(/(?:Record|Enum) ([^\s,<>?]+)/g, (_, name: string) => shortName(name));
}

export function signatureKey(program: Program, type: Type, canonical: string): string {
  return `${program.deployment} ${typeText(type)} ${canonical}`;
}

/** All signatures in a run-time value, including those inside other signatures. `path` selects the value. */
export function signaturesIn(
  system: System,
  program: Program,
  value: unknown,
  type: Type,
  path: readonly string[] = [''],
): readonly Signature[] {
  if (value === null || !hasPart(type, ({ kind }) => kind === 'Signed' || kind === 'Record' || kind === 'Data')) return [];
  const last = path.at(-1);
  const inPart = (part: unknown, of: Type, text: string): readonly Signature[] =>
    signaturesIn(system, program, part, of, path.with(-1, text));
  const inItems = (items: readonly unknown[], of: Type, list: string): readonly Signature[] =>
    items.flatMap((item, at) => inPart(item, of, `${last}${list}[${at}]`));
  switch (type.kind) {
    case 'Signed': {
      const signed = value as Signed;
      const key = signatureKey(program, type, program.canonical(signed, type));
      return [{ signed, type, program, key, path }, ...inPart(signed.value, type.of, `${last}.value`)];
    }
    case 'Optional':
      return signaturesIn(system, program, value, type.of, [...path, '$']);
    case 'List':
      return inItems((value as List).items, type.of, '');
    case 'Set':
      return inItems((value as AnySet).items(), type.of, '.to_list');
    case 'Map':
      return [
        ...inItems((value as AnyMap).keys(), type.key, '.keys.to_list'),
        ...inItems((value as AnyMap).values(), type.value, '.values'),
      ];
    case 'Record':
      return recordFields(system, type.name).flatMap((field, at) => inPart(fieldOf(value, at), field.type, `${last}.${field.name}`));
    case 'Data': {
      const { carried, value: inner } = value as Data;
      return inPart(inner, carried.type, `(${last} as ${typeSource(carried.type)})`);
    }
    default:
      return [];
  }
}
