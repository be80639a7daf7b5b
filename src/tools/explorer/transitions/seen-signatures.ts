/*
 * What Byzantine nodes can do with signatures, in the manner of a Dolev-Yao attacker. They share their keys and everything that is sent to
 * one of them, so they can sign as any Byzantine node and repeat the honest signatures that they have seen. They can't forge any other.
 */
import type { Program } from '../../../compiler/program.ts';
import { Signed } from '../../../compiler/runtime/values.ts';
import { typeText } from '../../../language/model/text/type-text.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';
import { fieldOf, recordFields, type Signature, signaturesIn } from '../environment/signatures.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Interner } from '../states/interner.ts';

export interface Knowledge {
  readonly byzantine: readonly number[];
  /** The honest signatures that were sent to a Byzantine node, ordered by key. */
  readonly signatures: ReadonlyMap<string, Signature>;
}

/** The signatures in the fields of a message, with paths that begin at `m`. */
export function signaturesOf({ messages, system }: StepCache, message: number): readonly Signature[] {
  const values = messages.valuesOf(message);
  const program = messages.programOf(message);
  return messages.typeOf(message).fields.flatMap(({ name, type }, at) => signaturesIn(system, program, values[at], type, [`m.${name}`]));
}

/** Interns the `Knowledge` of the Byzantine nodes. Its id is a slot of the state vector. */
export class SeenSignatures {
  readonly all: Knowledge[] = [];
  private readonly ids = new Map<string, number>();
  /** By knowledge and then by message, the knowledge after that message was sent to a Byzantine node. */
  private readonly successors: Map<number, number>[] = [];

  constructor(
    private readonly cache: StepCache,
    private readonly interner: Interner,
  ) {}

  /** The knowledge after a startup. `starts` has the first outcome of each node. */
  initial(starts: readonly number[]): number {
    const { nodes, nodeStates, outcomes } = this.cache;
    const byzantine = nodes.filter((_, nodeIndex) => nodeStates.isByzantine(outcomes.nextOf(starts[nodeIndex] as number)));
    return starts.reduce((id, outcome) => this.after(id, outcome), this.intern(byzantine, []));
  }

  /** The knowledge after a step. A message counts from the moment at which it is sent, because it could arrive at once. */
  after(before: number, outcome: number): number {
    const { cache } = this;
    let id = before;
    for (const message of cache.outcomes.emitted[outcome] as Int32Array) {
      const { byzantine, signatures } = this.all[id] as Knowledge;
      if (!byzantine.includes(cache.messages.receiverNode(message))) continue;
      const known = this.successors[id] as Map<number, number>;
      id = known.get(message) ?? this.intern(byzantine, [...signatures.values(), ...signaturesOf(cache, message)]);
      known.set(message, id);
    }
    return id;
  }

  private intern(byzantine: readonly number[], seen: readonly Signature[]): number {
    const honest = seen.filter(({ signed }) => !byzantine.includes(signed.signer)).sort((a, b) => (a.key < b.key ? -1 : 1));
    const signatures = new Map(honest.map((signature) => [signature.key, signature]));
    const key = [byzantine, ...signatures.keys()].join('\n');
    let id = this.ids.get(key);
    if (id === undefined) {
      this.interner.admit();
      id = this.all.push({ byzantine, signatures }) - 1;
      this.successors.push(new Map());
      this.ids.set(key, id);
    }
    return id;
  }
}

/** The values that Byzantine nodes with some knowledge try for the fields of one deployment's messages. */
export class SignedValues {
  constructor(
    private readonly cache: StepCache,
    private readonly program: Program,
    private readonly knowledge: Knowledge,
    /** The values that they would try if they could forge every signature. */
    private readonly candidates: (type: Type) => readonly unknown[],
  ) {}

  of(type: Type): readonly unknown[] {
    const { program } = this;
    const { byzantine, signatures } = this.knowledge;
    if (type.kind === 'Optional') return [null, ...this.of(type.of)];
    const usual = this.candidates(type).filter((value) =>
      signaturesIn(this.cache.system, program, value, type).every(
        ({ key, signed }) => signatures.has(key) || byzantine.includes(signed.signer),
      ),
    );
    const values = [...usual];
    if (type.kind === 'Signed') {
      const seen = [...signatures.values()].flatMap((each) =>
        each.program === program && typeText(each.type) === typeText(type) ? [each.signed] : [],
      );
      const contents = this.of(type.of);
      const signable = [...seen.map(({ value }) => value), ...contents, ...contents.flatMap((value) => this.altered(value, type.of))];
      values.push(...seen, ...signable.flatMap((value) => byzantine.map((signer) => new Signed(value, signer))));
    } else if ((type.kind === 'List' || type.kind === 'Set') && type.of.kind === 'Signed') {
      const kind = type.kind === 'List' ? 'list' : 'set';
      // `fromValue` leaves items alone that already have their run-time form.
      for (const items of this.certificates(type.of, type.of.of)) values.push(program.fromValue({ kind, items } as unknown as Value, type));
    }
    return [...new Map(values.map((value) => [program.canonical(value, type), value])).values()];
  }

  /** The record with another value in one of its plain fields. Without these, a node could rarely sign two conflicting statements. */
  private altered(record: unknown, type: Type): readonly unknown[] {
    if (type.kind !== 'Record') return [];
    const declared = recordFields(this.cache.system, type.name);
    const fields = Object.fromEntries(declared.map(({ name }, at) => [name, fieldOf(record, at)]));
    return declared.flatMap(({ name, type: field }) => {
      const isText = field.kind === 'String' || field.kind === 'Data';
      if (!isText && field.kind !== 'Int' && field.kind !== 'Bool') return [];
      const other = isText ? this.candidates(field).at(-1) : field.kind === 'Bool' ? !fields[name] : (fields[name] as number) + 1;
      return [this.program.fromValue({ kind: 'record', record: type.name, fields: { ...fields, [name]: other } } as Value, type)];
    });
  }

  /**
   * Lists of signatures: for each value, any number of its signers with any of them first, and one Byzantine signature many times over.
   * One more group has a signature of each signer, whatever its value.
   */
  private certificates(type: Type, content: Type): readonly (readonly Signed[])[] {
    const all = this.of(type) as readonly Signed[];
    const groups = [
      ...Map.groupBy(all, ({ value }) => this.program.canonical(value, content)).values(),
      [...Map.groupBy(all, ({ signer }) => signer).values()].map(([first]) => first as Signed),
    ];
    const windows = groups.flatMap((group) =>
      group.flatMap((_, dropped) => group.map((_, first) => [...group, ...group].slice(first, first + group.length - dropped))),
    );
    const own = all.filter(({ signer }) => this.knowledge.byzantine.includes(signer));
    return [[], ...windows, ...own.map((signed) => this.cache.nodes.map(() => signed))];
  }
}
