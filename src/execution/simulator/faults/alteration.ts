import type { Random } from '../../../base/random.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { hasPart } from '../../../compiler/layout.ts';
import type { CallHandle, Payload, Program } from '../../../compiler/program.ts';
import { Signed } from '../../../compiler/runtime/values.ts';
import { withUsedTypes } from '../../../compiler/used.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { FieldType, Type } from '../../../language/model/types.ts';
import type { DataValue, RecordValue, Value } from '../../../language/model/values.ts';
import type { DeploymentHost } from '../deployment-host.ts';

/*
 * Alters one value in a message, for Byzantine nodes. The result has the right type. A signed value is altered only if the
 * author has the signer's key, so no signature is ever forged.
 */

/** The node that alters a value. */
export interface Author {
  /** The nodes in whose name it can sign. */
  readonly keys: readonly number[];
  /** Null for a deterministic alteration, so that an equivocating node tells a consistent story. */
  readonly random: Random | null;
}

/** The context of an alteration. A `Node` value is replaced by another member. */
interface AlterContext extends Author {
  readonly protocol: ProtocolCode;
  readonly members: readonly number[];
}

/**
 * Returns the message with one field changed, or null if no field can be: signatures can't be forged, and calls aren't
 * values. `first` selects the field. If that field has nothing to alter, such as an empty list, the next one is tried.
 */
export function alterMessage(
  system: System,
  host: DeploymentHost,
  message: number,
  payload: Payload,
  first: number,
  author: Author,
): Payload | null {
  const { program } = host;
  const altered = alterField(system, host, program.messages[message]?.fields ?? [], program.fieldsOf(message, payload), first, author);
  return altered && program.makeMessage(message, altered);
}

/** A call of the same operation that conflicts with this one, because it differs only in the last argument that can be altered. */
export function rivalCall(system: System, host: DeploymentHost, { id, operation, fields, client }: CallHandle): CallHandle | null {
  const { program } = host;
  const types = (program.operations[operation]?.fields ?? []).toReversed();
  const altered = alterField(system, host, types, program.fieldsOfOperation(operation, fields).toReversed(), 0, { keys: [], random: null });
  return altered && { id, operation, fields: program.makeOperation(operation, altered.toReversed()), client, deployment: host.index };
}

function alterField(
  system: System,
  host: DeploymentHost,
  fields: readonly FieldType[],
  values: readonly unknown[],
  first: number,
  author: Author,
): readonly unknown[] | null {
  for (let turn = 0; turn < fields.length; turn += 1) {
    const at = (first + turn) % fields.length;
    const altered = alterValue(system, host, values[at], (fields[at] as FieldType).type, author);
    if (altered !== undefined) return values.with(at, altered);
  }
  return null;
}

/** The same message, in which the node has put its own signature on each signed field. */
export function endorsed({ program }: DeploymentHost, message: number, payload: Payload, node: number): Payload {
  const values = program.fieldsOf(message, payload);
  if (!values.some((value) => value instanceof Signed)) return payload;
  const signed = values.map((value) => (value instanceof Signed ? new Signed(value.value, node) : value));
  return program.makeMessage(message, signed);
}

/** A run-time value of the type that differs in one place; undefined where there is none. */
export function alterValue(system: System, host: DeploymentHost, value: unknown, type: Type, author: Author): unknown {
  const own = system.protocols[host.deployment.protocol];
  const protocol = own && withUsedTypes(system, own);
  if (!protocol || !alterable(type, protocol)) return undefined;
  const { program } = host;
  const known = { protocol, program, sealed: false };
  const plain = toValue(JSON.parse(program.canonical(value, type)), type, known);
  if (known.sealed) return undefined;
  const altered = alter(plain, type, { ...author, protocol, members: host.members });
  return altered === undefined ? undefined : program.fromValue(altered, type);
}

/** Whether a message or a record of the deployment has a signed value in it. */
export function sendsSignatures(system: System, deployment: Deployment): boolean {
  const own = system.protocols[deployment.protocol];
  if (!own) return false;
  const fields = [...own.messages, ...withUsedTypes(system, own).records].flatMap((declared) => declared.fields);
  return fields.some(({ type }) => hasPart(type, ({ kind }) => kind === 'Signed'));
}

/** Types whose values can be taken apart and put together again. */
function alterable(type: Type, protocol: ProtocolCode, seen: readonly string[] = []): boolean {
  switch (type.kind) {
    case 'Bool':
    case 'Int':
    case 'Real':
    case 'String':
    case 'Duration':
    case 'Data':
    case 'Node':
    case 'Enum':
      return true;
    case 'Optional':
    case 'List':
    case 'Set':
    case 'Signed':
      return alterable(type.of, protocol, seen);
    case 'Map':
      return alterable(type.key, protocol, seen) && alterable(type.value, protocol, seen);
    case 'Record':
      if (seen.includes(type.name)) return true;
      return recordFields(type.name, protocol).every((field) => alterable(field.type, protocol, [...seen, type.name]));
    default:
      return false;
  }
}

function alter(value: Value, type: Type, context: AlterContext): Value | undefined {
  const { random, members } = context;
  switch (type.kind) {
    case 'Bool':
      return !value;
    case 'Int':
      return (value as number) + (random?.chance(0.5) ? -1 : 1);
    case 'Real':
      return (value as number) * 2 + 1;
    case 'Duration':
      return (value as number) + 1_000_000;
    case 'String':
      return `${value as string}'`;
    case 'Node': {
      if (members.length < 2) return undefined;
      const at = members.indexOf(value as number);
      return members[(at + 1 + (random ? random.nextInt(members.length - 1) : 0)) % members.length];
    }
    case 'Enum': {
      const names = enumMembers(type.name, context.protocol);
      const { member } = value as { readonly member: string };
      if (names.length < 2) return undefined;
      return { kind: 'enum', enum: type.name, member: names[(names.indexOf(member) + 1) % names.length] as string };
    }
    case 'Data': {
      const carried = value as DataValue;
      if (!alterable(carried.type, context.protocol)) return undefined;
      const changed = alter(carried.value, carried.type, context);
      return changed === undefined ? undefined : { ...carried, value: changed };
    }
    case 'Optional':
      if (value !== null) return alter(value, type.of, context);
      return type.of.kind === 'Node' ? members[0] : undefined;
    case 'List': {
      const { items } = value as { readonly items: readonly Value[] };
      const changed = alterOne(items, () => type.of, context);
      return changed && { kind: 'list', items: changed };
    }
    case 'Set': {
      const { items } = value as { readonly items: readonly Value[] };
      if (type.of.kind === 'Node') return toggleNode(items as readonly number[], context);
      const changed = alterOne(items, () => type.of, context);
      return changed && { kind: 'set', items: uniqueBy(changed, (item) => JSON.stringify(item)) };
    }
    case 'Map': {
      const { entries } = value as { readonly entries: readonly (readonly [Value, Value])[] };
      const values = entries.map((entry) => entry[1]);
      const changed = alterOne(values, () => type.value, context);
      return changed && { kind: 'map', entries: entries.map(([key], at) => [key, changed[at] as Value] as const) };
    }
    case 'Record': {
      const fields = recordFields(type.name, context.protocol);
      const record = value as { readonly fields: Readonly<Record<string, Value>> };
      const values = fields.map((field) => record.fields[field.name] as Value);
      const changed = alterOne(values, (at) => (fields[at] as FieldType).type, context);
      return changed && { kind: 'record', record: type.name, fields: named(fields, changed) };
    }
    case 'Signed': {
      const { fields } = value as RecordValue;
      const signer = fields.signer as number;
      if (!context.keys.includes(signer)) return undefined;
      const changed = alter(fields.value as Value, type.of, context);
      return changed === undefined ? undefined : signedValue(changed, signer);
    }
    default:
      return undefined;
  }
}

/** Alters one of the values. Without a random generator it takes the last one that can be altered, which is usually the newest entry. */
function alterOne(values: readonly Value[], typeOf: (at: number) => Type, context: AlterContext): readonly Value[] | undefined {
  const first = context.random ? context.random.nextInt(Math.max(1, values.length)) : values.length - 1;
  for (let turn = 0; turn < values.length; turn += 1) {
    const at = (first + values.length - turn) % values.length;
    const altered = alter(values[at] as Value, typeOf(at), context);
    if (altered !== undefined) return values.with(at, altered);
  }
  return undefined;
}

function toggleNode(items: readonly number[], { members, random }: AlterContext): Value {
  const node = members[random ? random.nextInt(members.length) : 0] as number;
  const changed = items.includes(node) ? items.filter((item) => item !== node) : [...items, node].sort((a, b) => a - b);
  return { kind: 'set', items: changed };
}

/**
 * The context for decoding a value. `sealed` becomes true if a `Data` value can't be rebuilt, because it contains a
 * call or has a type from another program.
 */
interface DecodeContext {
  readonly protocol: ProtocolCode;
  readonly program: Program;
  sealed: boolean;
}

/** Converts the parsed output of `Program.canonical` to a value of the model. */
function toValue(json: unknown, type: Type, known: DecodeContext): Value {
  if (json === null) return null;
  switch (type.kind) {
    case 'Enum':
      return { kind: 'enum', enum: type.name, member: enumMembers(type.name, known.protocol)[json as number] ?? '' };
    case 'Optional':
      return toValue(json, type.of, known);
    case 'List':
      return { kind: 'list', items: (json as unknown[]).map((item) => toValue(item, type.of, known)) };
    case 'Set':
      return { kind: 'set', items: (json as unknown[]).map((item) => toValue(item, type.of, known)) };
    case 'Map':
      return {
        kind: 'map',
        entries: (json as [unknown, unknown][]).map(
          ([key, value]) => [toValue(key, type.key, known), toValue(value, type.value, known)] as const,
        ),
      };
    case 'Record': {
      const fields = recordFields(type.name, known.protocol);
      const values = (json as unknown[]).map((item, at) => toValue(item, (fields[at] as FieldType).type, known));
      return { kind: 'record', record: type.name, fields: named(fields, values) };
    }
    case 'Signed': {
      const [value, signer] = json as [unknown, number];
      return signedValue(toValue(value, type.of, known), signer);
    }
    case 'Data': {
      const [text, value] = json as [string, unknown];
      const carried = known.program.carriedType(text);
      if (carried === undefined || !alterable(carried, known.protocol)) {
        known.sealed = true;
        return null;
      }
      return { kind: 'data', type: carried, value: toValue(value, carried, known) };
    }
    default:
      return json as number | string | boolean;
  }
}

function signedValue(value: Value, signer: number): Value {
  return { kind: 'record', record: 'Signed', fields: { value, signer } };
}

function named(fields: readonly FieldType[], values: readonly Value[]): Readonly<Record<string, Value>> {
  return Object.fromEntries(fields.map((field, at) => [field.name, values[at] as Value]));
}

/** Declarations are found by their own name or as `Protocol.Name`. */
export function recordFields(name: string, protocol: ProtocolCode): readonly FieldType[] {
  return protocol.records.find((record) => sameName(record.name, name, protocol))?.fields ?? [];
}

function enumMembers(name: string, protocol: ProtocolCode): readonly string[] {
  return protocol.enums.find((candidate) => sameName(candidate.name, name, protocol))?.members ?? [];
}

function sameName(declared: string, used: string, protocol: ProtocolCode): boolean {
  return declared === used || `${protocol.name}.${declared}` === used || declared === `${protocol.name}.${used}`;
}
