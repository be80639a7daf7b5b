import type { ProtocolCode } from '../../language/model/code.ts';
import { parseQuantity } from '../../language/model/quantities.ts';
import { typeText } from '../../language/model/text/type-text.ts';
import { shortName } from '../../language/model/text/value-text.ts';
import type { FieldType, Type } from '../../language/model/types.ts';
import type { Value } from '../../language/model/values.ts';
import { type Datum, datumText, Entries, isList, isPair, isSameName, NumberText, nameOf, Word } from './datum.ts';
import { jsonValue } from './json.ts';

/** Why a recorded value isn't one of the expected type. */
export class MismatchError extends Error {}

/** Assigns indices to node names in order of first appearance. */
export class NodeInterner {
  readonly names: string[] = [];
  private readonly indices = new Map<string, number>();

  readonly indexOf = (name: string): number => {
    const known = this.indices.get(name);
    if (known !== undefined) return known;
    this.indices.set(name, this.names.length);
    return this.names.push(name) - 1;
  };
}

/** Converts recorded values to typed values. */
export class ValueConverter {
  constructor(
    private readonly code: Pick<ProtocolCode, 'enums' | 'records'>,
    private readonly indexOfNode: (name: string) => number,
  ) {}

  /** Throws MismatchError. */
  value(datum: Datum | undefined, type: Type): Value {
    if (type.kind === 'Optional') return datum === undefined || isNone(datum) ? null : this.value(datum, type.of);
    if (datum === undefined) throw new MismatchError(`has no value where ${typeText(type)} is expected`);
    // Go writes an empty slice or map as `null`.
    if (datum === null && (type.kind === 'List' || type.kind === 'Set' || type.kind === 'Map')) return this.value([], type);
    switch (type.kind) {
      case 'Bool':
        if (typeof datum === 'boolean') return datum;
        break;
      case 'Int':
        if (datum instanceof NumberText) return wholeNumber(datum);
        break;
      case 'Real':
        if (datum instanceof NumberText) return Number(datum.text);
        break;
      case 'Duration':
      case 'Rate':
      case 'Size':
      case 'Bandwidth':
        return quantity(datum, type.kind);
      case 'String': {
        const text = textOf(datum);
        if (text !== undefined) return text;
        break;
      }
      case 'Node': {
        const name = textOf(datum);
        if (name !== undefined) return this.indexOfNode(name);
        break;
      }
      case 'Data':
        return this.data(datum);
      case 'List':
      case 'Set':
        if (type.kind === 'Set' && datum instanceof Entries && datum.pairs.every(([, mark]) => isMembership(mark))) {
          const members = datum.pairs.filter(([, mark]) => mark !== false).map(([key]) => keyDatum(key, type.of));
          return this.value(members, type);
        }
        if (!isList(datum)) break;
        return type.kind === 'List' ? this.list(datum, type.of) : distinct(this.list(datum, type.of).items, type.of);
      case 'Map':
        if (datum instanceof Entries) return this.map(datum.pairs, type.key, type.value);
        // A list of pairs can have keys of any type. An empty map can also look like an empty set.
        if (isList(datum) && datum.every(isPair)) return this.map(datum, type.key, type.value);
        break;
      case 'Enum': {
        const members = this.code.enums.find(({ name }) => name === type.name)?.members;
        const member = members?.find((name) => name === nameOf(datum)) ?? members?.find((name) => isSameName(nameOf(datum), name));
        if (member !== undefined) return { kind: 'enum', enum: type.name, member };
        break;
      }
      case 'Record': {
        const declared = this.code.records.find(({ name }) => name === type.name);
        if (declared && datum instanceof Entries) return this.record(type.name, declared.fields, datum.nested());
        break;
      }
      case 'Signed': {
        const fields: readonly FieldType[] = [
          { name: 'value', type: type.of },
          { name: 'signer', type: { kind: 'Node' } },
        ];
        if (datum instanceof Entries) return this.record('Signed', fields, datum);
        break;
      }
      default:
        throw new MismatchError(`needs a value of type ${typeText(type)}, which recordings can't hold`);
    }
    throw new MismatchError(`has \`${datumText(datum)}\` where ${typeText(type)} is expected`);
  }

  /** A plain value has the type that it is written with. A record or an enum member names its type: `{"Put": {"key": "a"}}`. */
  private data(datum: Datum): Value {
    const [tagged, ...others] = datum instanceof Entries ? datum.pairs : [];
    if (tagged && others.length === 0) {
      const isTag = ({ name }: { readonly name: string }): boolean => shortName(name) === nameOf(tagged[0]);
      const record = this.code.records.find(isTag);
      const name = (record ?? this.code.enums.find(isTag))?.name;
      if (name !== undefined) {
        const type: Type = { kind: record ? 'Record' : 'Enum', name };
        return { kind: 'data', type, value: this.value(tagged[1], type) };
      }
    }
    const type = plainType(datum);
    if (!type) throw new MismatchError(`has \`${datumText(datum)}\` where only a number, a string, or true or false is possible`);
    return { kind: 'data', type, value: this.value(datum, type) };
  }

  private list(items: readonly Datum[], of: Type): { readonly kind: 'list'; readonly items: readonly Value[] } {
    return { kind: 'list', items: items.map((item) => this.value(item, of)) };
  }

  private map(pairs: Entries['pairs'], keyType: Type, valueType: Type): Value {
    const seen = new Set<string>();
    const entries = pairs.map(([written, value]) => {
      const key = this.value(keyDatum(written, keyType), keyType);
      const id = JSON.stringify(key);
      if (seen.has(id)) throw new MismatchError(`has the key \`${datumText(written)}\` twice`);
      seen.add(id);
      return [key, this.value(value, valueType)] as const;
    });
    return { kind: 'map', entries };
  }

  private record(name: string, fields: readonly FieldType[], datum: Entries): Value {
    const other = datum.pairs.find(([key]) => !fields.some((field) => isSameName(nameOf(key), field.name)));
    if (other) throw new MismatchError(`has a field \`${datumText(other[0])}\`, which ${typeText({ kind: 'Record', name })} doesn't have`);
    return {
      kind: 'record',
      record: name,
      fields: Object.fromEntries(fields.map((field) => [field.name, this.value(datum.get(field.name), field.type)])),
    };
  }
}

/** The keys of a JSON object are always texts. Where the type of the key isn't textual, the text holds the key as JSON: `"1"`, `"true"`. */
function keyDatum(key: Datum, type: Type): Datum {
  const { kind } = type.kind === 'Optional' ? type.of : type;
  if (typeof key !== 'string' || kind === 'String' || kind === 'Data') return key;
  if (type.kind === 'Optional' && key === 'null') return null;
  return kind === 'Node' || kind === 'Enum' ? key : (jsonValue(key) ?? key);
}

/** Go has no sets, and uses a `map[T]bool` or a `map[T]struct{}` instead. */
function isMembership(mark: Datum): boolean {
  return typeof mark === 'boolean' || (mark instanceof Entries && mark.pairs.length === 0);
}

function isNone(datum: Datum): boolean {
  return datum === null || (datum instanceof Word && datum.text === 'none');
}

/** A string, word or number as text. Numeric ids often exceed 2^53, and stay exact as strings. */
function textOf(datum: Datum): string | undefined {
  return datum instanceof NumberText ? datum.text : nameOf(datum);
}

function plainType(datum: Datum): Type | null {
  if (typeof datum === 'boolean') return { kind: 'Bool' };
  if (datum instanceof NumberText) return { kind: Number.isSafeInteger(Number(datum.text)) ? 'Int' : 'String' };
  return nameOf(datum) === undefined ? null : { kind: 'String' };
}

function wholeNumber({ text }: NumberText): number {
  const value = Number(text);
  if (Number.isSafeInteger(value)) return value;
  if (Number.isInteger(value)) throw new MismatchError(`has ${text}, which is too large for Int; declare it as String`);
  throw new MismatchError(`has ${text} where Int is expected`);
}

const quantities = { Duration: '1.5s', Rate: '50/s', Size: '64KiB', Bandwidth: '10Mbps' };

/** A text as in the language, or a number in the units of `Value`: nanoseconds, per second, bytes, bits per second. */
function quantity(datum: Datum, kind: keyof typeof quantities): number {
  if (datum instanceof NumberText) return Number(datum.text);
  const [, sign, size = ''] = /^([-+]?)(.*)$/s.exec(nameOf(datum) ?? '') ?? [];
  const read = parseQuantity(size);
  const value = read?.type.kind === kind ? read.value : kind === 'Duration' ? foreignDuration(size) : null;
  if (value !== null) return sign === '-' && value !== 0 ? -value : value;
  throw new MismatchError(`has \`${datumText(datum)}\` where ${kind} is expected, such as "${quantities[kind]}"`);
}

const nanosecondsIn: Readonly<Record<string, number>> = { h: 3.6e12, m: 6e10, s: 1e9, ms: 1e6, us: 1e3, µs: 1e3, ns: 1 };

/** A duration as Go prints it, such as `1m30s`, or as Java does, such as `PT1M30S`. */
function foreignDuration(text: string): number | null {
  const parts = text.startsWith('PT') ? text.slice(2).toLowerCase() : text;
  let nanoseconds = 0;
  const rest = parts.replace(/(\d{1,20}(?:\.\d{1,20})?)(ms|us|\u00b5s|ns|h|m|s)/gy, (_, amount: string, unit: string) => {
    nanoseconds += Math.round(Number(amount) * (nanosecondsIn[unit] as number));
    return '';
  });
  return parts !== '' && rest === '' ? nanoseconds : null;
}

function distinct(items: readonly Value[], of: Type): Value {
  const unique = [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
  return { kind: 'set', items: of.kind === 'Node' ? unique.sort((a, b) => Number(a) - Number(b)) : unique };
}
