import { getOrInsert } from '../../base/get-or-insert.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import { isFlat } from '../../language/model/lemmas.ts';
import type { FieldType, Type } from '../../language/model/types.ts';
import {
  and,
  apply,
  binders,
  escaped,
  FALSE,
  implies,
  ite,
  or,
  type Quantifier,
  quantified,
  Signature,
  same,
  type Term,
  TRUE,
  type Variable,
} from './formula.ts';

/*
 * Symbolic values. A record is flattened into its fields, an optional is a flag and a value, a set is a predicate, and a map
 * is a predicate and a function. Every other type is an uninterpreted sort, of which only equality is known.
 */

export interface Scalar {
  readonly kind: 'scalar';
  readonly sort: string;
  readonly term: Term;
}

interface Keys {
  readonly of: Type;
  readonly has: (key: Symbolic) => Term;
  /** In a search among a few nodes: values among which all keys are, so that quantifiers can be expanded. */
  readonly candidates?: readonly Symbolic[] | undefined;
}

export type SetValue = Keys & { readonly kind: 'set' };
export type MapValue = Keys & { readonly kind: 'map'; readonly get: (key: Symbolic) => Symbolic };
export interface ListValue {
  readonly kind: 'list';
  readonly of: Type;
  readonly size: Term;
  readonly at: (index: Term) => Symbolic;
  /** In a search among a few nodes: a bound on the size, so that quantifiers can be expanded. */
  readonly maxSize?: number | undefined;
}

export type Symbolic =
  | Scalar
  | SetValue
  | MapValue
  | ListValue
  /** A list or range of which only the elements are known, but neither their order nor how often they occur. */
  | (Keys & { readonly kind: 'elements' })
  | { readonly kind: 'record'; readonly fields: ReadonlyMap<string, Symbolic> }
  | { readonly kind: 'optional'; readonly isSome: Term; readonly value: Symbolic | null };

/** Thrown for code that has no exact translation. The caller then uses an arbitrary value instead. */
export class Inexact extends Error {}

export function inexact(): never {
  throw new Inexact();
}

export const NODE: Type = { kind: 'Node' };
export const BOOL: Type = { kind: 'Bool' };
export const INT: Type = { kind: 'Int' };

export const scalar = (sort: string, term: Term): Scalar => ({ kind: 'scalar', sort, term });
export const termOf = (value: Symbolic): Term => (value.kind === 'scalar' ? value.term : inexact());
export const setOf = (of: Type, has: Keys['has'], candidates?: Keys['candidates']): SetValue => ({ kind: 'set', of, has, candidates });
export const optional = (value: Symbolic): Symbolic & { kind: 'optional' } =>
  value.kind === 'optional' ? value : { kind: 'optional', isSome: TRUE, value };
export const candidatesOf = (...parts: readonly Pick<Keys, 'candidates'>[]): Keys['candidates'] =>
  parts.every(({ candidates }) => candidates) ? [...new Set(parts.flatMap(({ candidates }) => candidates ?? []))] : undefined;
export const isIndex = (index: Term, size: Term): Term => and(`(<= 0 ${index})`, `(< ${index} ${size})`);

/** An empty literal has no element type of its own. */
const elementType = (a: { readonly of: Type }, b: { readonly of: Type }): Type => (a.of.kind === 'Never' ? b.of : a.of);

/** Makes the term for one part of a value. `keys` are those of the collections around the part. */
type Leaf = (path: string, sort: string, keys: readonly Scalar[]) => Term;

/** By default, the most elements that a collection has before a step, in a search among a few nodes. */
export const smallSize = 3;

export class Values {
  readonly signature = new Signature();
  /** In a search among a few nodes, all of them. Null in a proof. */
  readonly nodes: readonly Scalar[] | null;
  private readonly literals = new Map<string, Term>();
  private readonly shapes = new Map<string, readonly FieldType[] | null>();

  /** `ballots` names the records of a number and a node that are encoded as one integer with the same order. */
  constructor(
    private readonly code: Pick<ProtocolCode, 'records' | 'enums'>,
    private readonly ballots: ReadonlySet<string>,
    nodeCount: number | null,
    private readonly maxElements: number = smallSize,
  ) {
    this.nodes = nodeCount === null ? null : Array.from({ length: nodeCount }, (_, at) => scalar('Node', `node.${at}`));
    if (this.nodes) this.declareEnum('Node', this.nodes.map(termOf));
    else this.signature.declare(['Node'], '(declare-sort Node 0)');
  }

  private declareEnum(sort: string, members: readonly string[]): string {
    return this.signature.declare(
      [sort, ...members],
      `(declare-datatypes ((${sort} 0)) ((${members.map((each) => `(${each})`).join(' ')})))`,
    );
  }

  isBallot(type: Type): type is Type & { kind: 'Record' } {
    return type.kind === 'Record' && this.ballots.has(type.name);
  }

  /** The fields of a record that is flattened. Null for a ballot, a recursive record and a record of another protocol. */
  fieldsOf(type: Type): readonly FieldType[] | null {
    if (type.kind !== 'Record' || this.ballots.has(type.name)) return null;
    const declared = (name: string): readonly FieldType[] | null => this.code.records.find((each) => each.name === name)?.fields ?? null;
    const seen = new Set<string>();
    const recurs = (part: Type): boolean => {
      if (part.kind === 'Map') return recurs(part.key) || recurs(part.value);
      if (part.kind !== 'Record') return 'of' in part && recurs(part.of);
      if (seen.has(part.name)) return part.name === type.name;
      seen.add(part.name);
      return declared(part.name)?.some((field) => recurs(field.type)) ?? false;
    };
    return getOrInsert(this.shapes, type.name, () => (recurs(type) ? null : declared(type.name)));
  }

  isFlat(type: Type): boolean {
    return isFlat(type, this.code.records);
  }

  sortOf(type: Type): string {
    if (type.kind === 'Bool' || type.kind === 'Int' || type.kind === 'Node') return type.kind;
    if (this.isBallot(type)) return 'Int';
    const members = type.kind === 'Enum' ? this.code.enums.find(({ name }) => name === type.name)?.members : undefined;
    if (type.kind === 'Enum' && members?.length) {
      const sort = `enum.${escaped(type.name)}`;
      return this.declareEnum(
        sort,
        members.map((member) => `${sort}.${escaped(member)}`),
      );
    }
    const sort = `sort.${type.kind === 'Operation' ? 'Call' : type.kind}`;
    return this.signature.declare([sort], `(declare-sort ${sort} 0)`);
  }

  /** A constant of an uninterpreted sort, which differs from the constants for all other texts. */
  literal(type: Type, text: string): Scalar {
    const sort = this.sortOf(type);
    const make = (): Term => {
      const name = this.signature.fresh('literal');
      const number = this.signature.declareFunction(`${sort}.number`, [sort], 'Int');
      return this.signature.declareFunction(name, [], sort, [`(= (${number} ${name}) ${this.literals.size})`]);
    };
    return scalar(sort, getOrInsert(this.literals, `${sort} ${text}`, make));
  }

  /** The literals of a sort with their texts. */
  literalsOf(sort: string): (readonly [text: string, term: Term])[] {
    return [...this.literals].flatMap(([key, term]) => (key.startsWith(`${sort} `) ? [[key.slice(sort.length + 1), term] as const] : []));
  }

  /** Builds a value from its parts. With `isSmall`, its collections have at most `maxElements` elements. */
  build(type: Type, leaf: Leaf, isSmall = false, path = '', keys: readonly Scalar[] = []): Symbolic {
    const part = (of: Type, name: string, at = keys): Symbolic => this.build(of, leaf, isSmall, `${path}.${name}`, at);
    const fields = this.fieldsOf(type);
    if (fields) return { kind: 'record', fields: new Map(fields.map(({ name, type: of }) => [name, part(of, escaped(name))])) };
    if (type.kind === 'Optional') return { kind: 'optional', isSome: termOf(part(BOOL, 'some')), value: part(type.of, 'value') };
    if (type.kind === 'List') {
      const size = termOf(part(INT, 'size'));
      const most = isSmall ? `(ite (< ${size} ${this.maxElements}) ${size} ${this.maxElements})` : size;
      return {
        kind: 'list',
        of: type.of,
        size: `(ite (< ${size} 0) 0 ${most})`,
        maxSize: isSmall ? this.maxElements : undefined,
        at: (index) => part(type.of, 'at', [...keys, scalar('Int', index)]),
      };
    }
    const of = this.keyOf(type);
    if (!of) return scalar(this.sortOf(type), leaf(path, this.sortOf(type), keys));
    const candidates =
      isSmall && of.kind !== 'Node' ? Array.from({ length: this.maxElements }, (_, at) => part(of, `key${at}`)) : undefined;
    const isCandidate = (key: Symbolic): Term => (candidates ? or(...candidates.map((each) => this.equal(key, each))) : TRUE);
    const has = (key: Symbolic): Term => and(isCandidate(key), termOf(part(BOOL, 'has', [...keys, ...this.scalars(of, key)])));
    if (type.kind !== 'Map') return setOf(of, has, candidates);
    return { kind: 'map', of, has, candidates, get: (key) => part(type.value, 'get', [...keys, ...this.scalars(of, key)]) };
  }

  private keyOf(type: Type): Type | null {
    const key = type.kind === 'Map' ? type.key : type.kind === 'Set' ? type.of : null;
    return key && this.isFlat(key) ? key : null;
  }

  /** The value that the uninterpreted functions whose names begin with `name` have for some arguments. */
  unknown(type: Type, name: string, at: readonly Variable[]): Symbolic {
    const leaf: Leaf = (path, sort, keys) => {
      const all = [...at, ...keys];
      this.signature.declareFunction(
        name + path,
        all.map((each) => each.sort),
        sort,
      );
      return apply(
        name + path,
        all.map(({ term }) => term),
      );
    };
    return this.build(type, leaf, this.nodes !== null);
  }

  /** An arbitrary value, which may differ for each value of the bound variables. */
  arbitrary(type: Type, name = this.signature.fresh('any')): Symbolic {
    return this.unknown(type, name, [...this.signature.bound]);
  }

  /** Stands for a value that correct code never reads, such as that of a missing key. */
  blank(type: Type): Symbolic {
    return this.build(type, (_, sort) =>
      sort === 'Bool' ? FALSE : sort === 'Int' ? '0' : this.signature.declareFunction(`blank.${sort}`, [], sort),
    );
  }

  /** Calls `visit` for each part of a value, with the keys on the way to it bound. */
  leaves(type: Type, value: Symbolic, visit: (path: string, leaf: Scalar) => void, path = ''): void {
    const part = (of: Type, each: Symbolic | undefined, name: string): void => this.leaves(of, each ?? inexact(), visit, `${path}.${name}`);
    const fields = this.fieldsOf(type);
    const key = this.keyOf(type);
    if (fields && value.kind === 'record') for (const field of fields) part(field.type, value.fields.get(field.name), escaped(field.name));
    else if (type.kind === 'Optional') {
      const { isSome, value: inner } = optional(value);
      part(BOOL, scalar('Bool', isSome), 'some');
      part(type.of, inner ?? this.blank(type.of), 'value');
    } else if (type.kind === 'List' && value.kind === 'list') {
      part(INT, scalar('Int', value.size), 'size');
      this.binding(INT, (index) => part(type.of, value.at(termOf(index)), 'at'));
    } else if (key && value.kind === (type.kind === 'Map' ? 'map' : 'set')) {
      this.binding(key, (each) => {
        part(BOOL, scalar('Bool', value.has(each)), 'has');
        if (type.kind === 'Map' && value.kind === 'map') part(type.value, value.get(each), 'get');
      });
    } else if (!fields && !key && type.kind !== 'List' && value.kind === 'scalar' && value.sort === this.sortOf(type)) visit(path, value);
    else inexact();
  }

  /** The parts of a value of a flat type. */
  scalars(type: Type, value: Symbolic): Scalar[] {
    const found: Scalar[] = [];
    this.leaves(type, value, (_, leaf) => found.push(leaf));
    return found;
  }

  /** Names the parts of a value, so that formulas share them. Returns the value for any values of the bound variables. */
  defineFunction(type: Type, value: Symbolic): (bound: readonly Variable[]) => Symbolic {
    const { signature } = this;
    const name = signature.fresh('def');
    this.leaves(type, value, (path, { sort, term }) =>
      signature.declare([name + path], `(define-fun ${name}${path} ${binders(signature.bound)} ${sort} ${term})`),
    );
    return (bound) =>
      this.build(type, (path, _, keys) =>
        apply(
          name + path,
          [...bound, ...keys].map(({ term }) => term),
        ),
      );
  }

  define(type: Type, value: Symbolic): Symbolic {
    const defined = this.defineFunction(type, value)([...this.signature.bound]);
    if (defined.kind === 'list' && value.kind === 'list') return { ...defined, maxSize: value.maxSize };
    return 'has' in defined && 'has' in value ? { ...defined, candidates: value.candidates } : defined;
  }

  /** Calls `body` with new bound variables for the parts of a value. */
  binding<Result>(type: Type, body: (value: Symbolic, variables: readonly Variable[]) => Result): Result {
    if (!this.isFlat(type)) inexact();
    const variables: Variable[] = [];
    const value = this.build(type, (_, sort) => {
      const term = this.signature.fresh('x');
      variables.push({ term, sort });
      return term;
    });
    return this.signature.within([...this.signature.bound, ...variables], () => body(value, variables));
  }

  /** Quantifies over all values of a type. If only the `candidates` matter, the result is a conjunction or disjunction. */
  quantify(quantifier: Quantifier, type: Type, body: (value: Symbolic) => Term, candidates?: Keys['candidates']): Term {
    const all = (type.kind === 'Node' ? this.nodes : null) ?? (this.nodes && candidates);
    if (all) return (quantifier === 'forall' ? and : or)(...all.map(body));
    return this.binding(type, (value, variables) => quantified(quantifier, variables, body(value)));
  }

  /** Quantifies over the elements of a collection or the keys of a map. `body` also gets the condition that it is one. */
  over(quantifier: Quantifier, collection: Symbolic, body: (element: Symbolic, isElement: Term) => Term): Term {
    const guarded = (element: Symbolic, guard: Term): Term =>
      guard === FALSE ? String(quantifier === 'forall') : (quantifier === 'forall' ? implies : and)(guard, body(element, guard));
    if (collection.kind === 'list') {
      const { at, size, maxSize } = collection;
      const indices = maxSize ? Array.from({ length: maxSize }, (_, index) => scalar('Int', String(index))) : undefined;
      return this.quantify(quantifier, INT, (index) => guarded(at(termOf(index)), isIndex(termOf(index), size)), indices);
    }
    if (!('has' in collection)) inexact();
    return this.quantify(quantifier, collection.of, (element) => guarded(element, collection.has(element)), collection.candidates);
  }

  /** The elements of a collection, the keys of a map, or a single node. */
  asSet(value: Symbolic): SetValue {
    if ('has' in value) return setOf(value.of, value.has, value.candidates);
    if (value.kind === 'list') return setOf(value.of, (key) => this.over('exists', value, (element) => this.equal(element, key)));
    return value.kind === 'scalar' && value.sort === 'Node' ? setOf(NODE, (key) => this.equal(key, value)) : inexact();
  }

  put(map: MapValue, key: Symbolic, value: Symbolic): MapValue {
    return {
      ...map,
      has: (each) => or(this.equal(each, key), map.has(each)),
      get: (each) => this.pick(this.equal(each, key), value, map.get(each)),
      candidates: candidatesOf(map, { candidates: [key] }),
    };
  }

  concatenate(a: Symbolic, b: Symbolic): ListValue {
    if (a.kind !== 'list' || b.kind !== 'list') inexact();
    if (a.size === '0' || b.size === '0') return a.size === '0' ? b : a;
    const at = (index: Term): Symbolic => this.pick(`(< ${index} ${a.size})`, a.at(index), b.at(`(- ${index} ${a.size})`));
    return { kind: 'list', of: a.of, size: `(+ ${a.size} ${b.size})`, at, maxSize: a.maxSize && b.maxSize && a.maxSize + b.maxSize };
  }

  /** `if condition then a else b` */
  pick(condition: Term, a: Symbolic, b: Symbolic): Symbolic {
    if (condition === TRUE || a === b) return a;
    if (condition === FALSE) return b;
    if (a.kind === 'optional' || b.kind === 'optional') {
      const [x, y] = [optional(a), optional(b)];
      const value = x.value && y.value ? this.pick(condition, x.value, y.value) : (x.value ?? y.value);
      return { kind: 'optional', isSome: ite(condition, x.isSome, y.isSome), value };
    }
    if (a.kind === 'scalar' && b.kind === 'scalar' && a.sort === b.sort) return scalar(a.sort, ite(condition, a.term, b.term));
    if (a.kind === 'record' && b.kind === 'record') {
      return {
        kind: 'record',
        fields: new Map([...a.fields].map(([name, x]) => [name, this.pick(condition, x, b.fields.get(name) ?? inexact())])),
      };
    }
    if (a.kind === 'list' && b.kind === 'list') {
      const at = (index: Term): Symbolic => this.pick(condition, a.at(index), b.at(index));
      return {
        kind: 'list',
        of: elementType(a, b),
        size: ite(condition, a.size, b.size),
        at,
        maxSize: a.maxSize && b.maxSize && Math.max(a.maxSize, b.maxSize),
      };
    }
    if (a.kind !== b.kind || !('has' in a) || !('has' in b)) inexact();
    const keys = { of: elementType(a, b), has: (key: Symbolic) => ite(condition, a.has(key), b.has(key)), candidates: candidatesOf(a, b) };
    return a.kind === 'map' && b.kind === 'map'
      ? { ...a, ...keys, get: (key) => this.pick(condition, a.get(key), b.get(key)) }
      : { ...a, ...keys };
  }

  equal(a: Symbolic, b: Symbolic): Term {
    if (a.kind === 'optional' || b.kind === 'optional') {
      const [x, y] = [optional(a), optional(b)];
      const values = x.value && y.value ? this.equal(x.value, y.value) : TRUE;
      if (x.isSome === TRUE || y.isSome === TRUE) return and(x.isSome, y.isSome, values);
      return and(same(x.isSome, y.isSome), implies(x.isSome, values));
    }
    if (a.kind === 'scalar' && b.kind === 'scalar' && a.sort === b.sort) return same(a.term, b.term);
    if (a.kind === 'record' && b.kind === 'record')
      return and(...[...a.fields].map(([name, x]) => this.equal(x, b.fields.get(name) ?? inexact())));
    if (a.kind === 'list' && b.kind === 'list') {
      const agree = (index: Symbolic): Term =>
        implies(isIndex(termOf(index), a.size), this.equal(a.at(termOf(index)), b.at(termOf(index))));
      return and(same(a.size, b.size), a.size === '0' || b.size === '0' ? TRUE : this.quantify('forall', INT, agree));
    }
    if (a.kind !== b.kind || a.kind === 'elements' || !('has' in a) || !('has' in b)) inexact();
    const values = (key: Symbolic): Term =>
      a.kind === 'map' && b.kind === 'map' ? implies(a.has(key), this.equal(a.get(key), b.get(key))) : TRUE;
    return this.quantify('forall', elementType(a, b), (key) => and(same(a.has(key), b.has(key)), values(key)), candidatesOf(a, b));
  }

  less(a: Symbolic, b: Symbolic): Term {
    if (a.kind === 'record' && b.kind === 'record') {
      return [...a.fields].reduceRight((rest, [name, x]) => {
        const y = b.fields.get(name) ?? inexact();
        return or(this.less(x, y), and(this.equal(x, y), rest));
      }, FALSE);
    }
    if (a.kind !== 'scalar' || b.kind !== 'scalar' || a.sort !== b.sort) inexact();
    if (a.sort === 'Int') return `(< ${a.term} ${b.term})`;
    return a.sort === 'Node' ? `(< ${this.rank(a.term)} ${this.rank(b.term)})` : inexact();
  }

  /** The index of a node in its system. */
  rank(node: Term): Term {
    if (this.nodes) return this.nodes.reduce((rest, each, at) => ite(same(node, each.term), String(at), rest), '0');
    this.signature.declareFunction('ranked', ['Int'], 'Node');
    this.signature.declareFunction('rank', ['Node'], 'Int', ['(forall ((p Node)) (! (= (ranked (rank p)) p) :pattern ((rank p))))']);
    return `(rank ${node})`;
  }

  /** The functions that make a ballot and read its fields. With k nodes, `k * round + rank` is a model of their axioms. */
  ballot({ name }: Type & { kind: 'Record' }): { readonly make: string; readonly fields: ReadonlyMap<string, Variable> } {
    const make = `ballot.${escaped(name)}`;
    const [round, node] = [`${make}.round`, `${make}.node`];
    const text = `(declare-fun ${make} (Int Node) Int)(declare-fun ${round} (Int) Int)(declare-fun ${node} (Int) Node)`;
    this.signature.declare([make, round, node], text, [
      `(forall ((r Int)(p Node)) (! (and (= (${round} (${make} r p)) r) (= (${node} (${make} r p)) p)) :pattern ((${make} r p))))`,
      `(forall ((a Int)(b Int)) (! (=> (<= a b) (<= (${round} a) (${round} b))) :pattern ((${round} a) (${round} b))))`,
    ]);
    const declared = this.code.records.find((each) => each.name === name)?.fields ?? [];
    return { make, fields: new Map(declared.map((field, at) => [field.name, at === 0 ? scalar('Int', round) : scalar('Node', node)])) };
  }

  record(type: Type, values: readonly Symbolic[]): Symbolic {
    if (this.isBallot(type)) return scalar('Int', apply(this.ballot(type).make, values.map(termOf)));
    const fields = this.fieldsOf(type) ?? inexact();
    return { kind: 'record', fields: new Map(fields.map(({ name }, at) => [name, values[at] ?? inexact()])) };
  }

  /** All fields of a record, in their declared order. */
  fields(type: Type, value: Symbolic): ReadonlyMap<string, Symbolic> {
    if (!this.isBallot(type)) return value.kind === 'record' ? value.fields : inexact();
    return new Map([...this.ballot(type).fields].map(([name, { sort, term }]) => [name, scalar(sort, `(${term} ${termOf(value)})`)]));
  }
}
