import type { ProtocolCode } from '../../../language/model/code.ts';
import { isFlat } from '../../../language/model/lemmas.ts';
import { shortName } from '../../../language/model/text/value-text.ts';
import type { Type } from '../../../language/model/types.ts';
import { dimensionsOf, keysName } from './dimensions.ts';
import { isSame, itemsOf, type Plain, type Sample } from './samples.ts';
import { type Static, textOf } from './statics.ts';
import { isNodeSet, isPlain } from './vocabulary.ts';

/** The values of a template's variables. */
export type Bound = readonly Plain[];

export interface Operand {
  readonly text: string;
  readonly type: Type;
  /** The variable or field that decides which integers it is compared with. */
  readonly name: string;
  /** Set on `map.get(key)`, for which `key in map` says whether it has a value. */
  readonly isLookup?: true;
  readonly of: (sample: Sample, bound: Bound) => Plain;
}

export interface Atom {
  readonly text: string;
  /** Null if lemmas use the atom only as a conclusion. */
  readonly negation: string | null;
  readonly holds: (sample: Sample, bound: Bound) => boolean;
}

const bare = (type: Type): Type => (type.kind === 'Optional' ? type.of : type);

/** The type and the name of a collection's elements or a map's keys. */
export function elementOf({ type, name }: Operand): Pick<Operand, 'type' | 'name'> | null {
  if (type.kind === 'Map') return { type: type.key, name: keysName(name) };
  return type.kind === 'Set' || type.kind === 'List' ? { type: type.of, name } : null;
}

export function elementsIn({ type, of }: Operand, sample: Sample, bound: Bound): readonly Plain[] {
  const items = itemsOf(of(sample, bound));
  return type.kind === 'Map' ? items.map((entry) => itemsOf(entry)[0] ?? null) : items;
}

/** The value of a map at a key, or null. */
export function entryAt(map: Operand, key: Operand): Operand['of'] {
  return (sample, bound) => {
    const wanted = key.of(sample, bound);
    return itemsOf(itemsOf(map.of(sample, bound)).find((entry) => isSame(itemsOf(entry)[0], wanted)))[1] ?? null;
  };
}

/** Builds the conditions that the types of some operands allow. */
export class Atoms {
  private readonly dimension: (name: string) => string;

  constructor(
    private readonly code: ProtocolCode,
    private readonly statics: readonly Static[],
  ) {
    this.dimension = dimensionsOf(code);
  }

  isComparable(a: Pick<Operand, 'type' | 'name'>, b: Pick<Operand, 'type' | 'name'>): boolean {
    const [type, other] = [bare(a.type), bare(b.type)];
    if (type.kind !== other.kind || !isFlat(type, this.code.records)) return false;
    return type.kind === 'Int' ? this.dimension(a.name) === this.dimension(b.name) : JSON.stringify(type) === JSON.stringify(other);
  }

  fieldsOf({ text, type, of }: Operand): Operand[] {
    const fields = type.kind === 'Record' ? this.code.records.find(({ name }) => name === type.name)?.fields : undefined;
    return (fields ?? [])
      .map(
        (field, at): Operand => ({
          ...field,
          text: `${text}.${field.name}`,
          of: (sample, bound) => itemsOf(of(sample, bound))[at] ?? null,
        }),
      )
      .filter((field) => isPlain(field.type, this.code));
  }

  /** An operand with its fields at any depth. */
  readonly partsOf = (operand: Operand): Operand[] => [operand, ...this.fieldsOf(operand).flatMap(this.partsOf)];

  /** `map.get(key)` for each key that fits. */
  lookups(map: Operand, keys: readonly Operand[]): Operand[] {
    const { type, name } = map;
    if (type.kind !== 'Map' || !isFlat(type.value, this.code.records) || type.value.kind === 'Optional') return [];
    return keys
      .filter((key) => this.canContain(map, key))
      .map((key) => ({
        text: `${map.text}.get(${key.text})`,
        type: { kind: 'Optional', of: type.value },
        name,
        isLookup: true,
        of: entryAt(map, key),
      }));
  }

  private canContain(collection: Operand, item: Operand): boolean {
    const element = elementOf(collection);
    return element !== null && item.type.kind !== 'Optional' && this.isComparable(element, item);
  }

  about(x: Operand): Atom[] {
    const { text, type, of } = x;
    const is = (written: string, value: Plain): Atom => equation(x, { text: written, of: () => value });
    if (type.kind === 'Bool') return [{ text, negation: `not ${text}`, holds: (sample, bound) => of(sample, bound) === true }];
    if (type.kind === 'Optional' && !x.isLookup)
      return [{ text: `${text} != none`, negation: `${text} == none`, holds: (sample, bound) => of(sample, bound) !== null }];
    if (isNodeSet(type)) return this.quorumTests(x);
    if (type.kind !== 'Enum') return [];
    return (this.code.enums.find(({ name }) => name === type.name)?.members ?? []).map((member, at) =>
      is(`${shortName(type.name)}.${member}`, at),
    );
  }

  between(x: Operand, y: Operand): Atom[] {
    if (this.canContain(x, y)) return [membership(y, x)];
    if (this.canContain(y, x)) return [membership(x, y)];
    if (!this.isComparable(x, y) || x.type.kind === 'Bool') return [];
    return x.type.kind === 'Int' && y.type.kind === 'Int' ? [equation(x, y), atMost(x, y), atMost(y, x)] : [equation(x, y)];
  }

  quorumTests(nodes: Pick<Operand, 'text' | 'of'>): Atom[] {
    return this.statics.filter(({ kind }) => kind === 'quorum').map((test) => ({ ...application(test, [nodes]), negation: null }));
  }

  /** The roles and predicates, applied to distinct operands. */
  predicates(nodes: readonly Operand[]): Atom[] {
    const tuples = (length: number): Operand[][] =>
      length === 0
        ? [[]]
        : tuples(length - 1).flatMap((start) => nodes.filter((each) => !start.includes(each)).map((last) => [...start, last]));
    return this.statics
      .filter(({ kind }) => kind === 'predicate')
      .flatMap((each) => tuples(each.parameters.length).map((given) => application(each, given)));
  }
}

export function equation(x: Pick<Operand, 'text' | 'of'>, y: Pick<Operand, 'text' | 'of'>): Atom {
  return {
    text: `${x.text} == ${y.text}`,
    negation: `${x.text} != ${y.text}`,
    holds: (sample, bound) => isSame(x.of(sample, bound), y.of(sample, bound)),
  };
}

function atMost(x: Operand, y: Operand): Atom {
  return {
    text: `${x.text} <= ${y.text}`,
    negation: `${y.text} < ${x.text}`,
    holds: (sample, bound) => Number(x.of(sample, bound)) <= Number(y.of(sample, bound)),
  };
}

function membership(item: Operand, collection: Operand): Atom {
  const text = `${item.text} in ${collection.text}`;
  const holds: Atom['holds'] = (sample, bound) => {
    const wanted = item.of(sample, bound);
    return elementsIn(collection, sample, bound).some((each) => isSame(each, wanted));
  };
  return { text, negation: `not ${text}`, holds };
}

function application(fixed: Static, given: readonly Pick<Operand, 'text' | 'of'>[]): Atom {
  const text = textOf(
    fixed,
    given.map((each) => each.text),
  );
  return {
    text,
    negation: `not ${text}`,
    holds: (sample, bound) =>
      sample.staticValue(
        fixed,
        given.map(({ of }) => of(sample, bound)),
      ) === true,
  };
}
