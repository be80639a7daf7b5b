import type { FieldType } from '../../../language/model/types.ts';
import { messageType } from '../statements.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { NODE } from '../values.ts';
import { type Atom, Atoms, type Bound, elementOf, elementsIn, entryAt, equation, type Operand } from './atoms.ts';
import type { Plain, Sample } from './samples.ts';
import type { Static } from './statics.ts';
import type { Vocabulary } from './vocabulary.ts';

/** The `forall` variables of some lemmas, and the atoms from which their clauses are made. */
export interface Template {
  readonly binders: readonly Binder[];
  /** A condition that all of these lemmas begin with. */
  readonly premise?: Atom;
  readonly atoms: readonly Atom[];
}

export interface Binder {
  readonly variable: Operand;
  readonly domain: string;
  readonly values: (sample: Sample, bound: Bound) => readonly Plain[];
  /** What it makes available: the variable or its fields, and for the key of a map, the value. */
  readonly operands: readonly Operand[];
}

const maxMatches = 6;

/** Derives templates from the types of a vocabulary: one for the members, and one for each message and each collection. */
export class Templates {
  private readonly atoms: Atoms;
  private readonly constants: readonly Operand[];

  constructor(
    private readonly system: TransitionSystem,
    private readonly vocabulary: Vocabulary,
    private readonly statics: readonly Static[],
  ) {
    this.atoms = new Atoms(system.code, statics);
    this.constants = statics
      .filter(({ kind }) => kind === 'constant')
      .map((each) => ({ text: each.form, name: each.form, type: each.body.type, of: (sample) => sample.staticValue(each, []) }));
  }

  all(): Template[] {
    const member = this.member('a', 0);
    const other = this.member('b', 1);
    const messages = this.vocabulary.messages.map((name) => this.message(name, 'm', 0));
    const relatesNodes = this.statics.some(({ parameters }) => parameters.length > 1);
    return [
      this.template([member], this.backing([member], this.stateOf(member.variable))),
      ...messages.map((message) => this.template([message])),
      ...this.stateOf(member.variable).flatMap((collection) => this.inside([member], collection)),
      ...this.vocabulary.messages.map((name) => this.sameSender(name)),
      ...(relatesNodes
        ? [member, ...messages].map((first) => this.template([first, other]))
        : messages.map((each) => this.announced(each, other))),
    ];
  }

  /** A bound variable whose name hides nothing of the protocol. */
  private variable(text: string, { name, type }: FieldType, at: number): Operand {
    const { state, parameters, constants, quorums, roles } = this.system.code;
    const isTaken = [...state, ...parameters, ...constants, ...quorums, ...roles].some((each) => each.name === text);
    return isTaken ? this.variable(`${text}_`, { name, type }, at) : { text, name, type, of: (_, bound) => bound[at] ?? null };
  }

  private member(text: string, at: number): Binder {
    const variable = this.variable(text, { name: text, type: NODE }, at);
    return { variable, domain: 'members', values: ({ members }) => members, operands: [variable] };
  }

  private message(name: string, text: string, at: number): Binder {
    const variable = this.variable(text, { name, type: messageType(name) }, at);
    const position = this.vocabulary.messages.indexOf(name);
    return { variable, domain: `sent(${name})`, values: ({ sent }) => sent[position] ?? [], operands: this.atoms.fieldsOf(variable) };
  }

  /** The templates for the elements of a collection, and for the collections in those. */
  private inside(outer: readonly Binder[], collection: Operand): Template[] {
    const { text, type, name } = collection;
    const element = elementOf(collection);
    const letter = (element?.type.kind === 'Node' ? 'pq' : 'xy')[outer.length - 1];
    if (!element || !letter) return [];
    const variable = this.variable(letter, element, outer.length);
    const entry =
      type.kind === 'Map' ? [{ text: `${text}[${variable.text}]`, type: type.value, name, of: entryAt(collection, variable) }] : [];
    const domain = type.kind === 'Map' ? `${text}.keys` : text;
    const operands = [variable, ...entry];
    const binders: Binder[] = [...outer, { variable, domain, values: (sample, bound) => elementsIn(collection, sample, bound), operands }];
    const more =
      element.type.kind === 'Node' ? this.receipts(binders, variable) : this.backing(binders, operands.flatMap(this.atoms.partsOf));
    return [this.template(binders, more), ...entry.flatMap(this.atoms.partsOf).flatMap((inner) => this.inside(binders, inner))];
  }

  private stateOf(node: Operand, keys: readonly Operand[] = []): Operand[] {
    const variables = this.vocabulary.variables.map(({ name, type }, at): Operand => {
      return {
        text: `${node.text}.${name}`,
        type,
        name,
        of: (sample, bound) => sample.state[node.of(sample, bound) as number]?.[at] ?? null,
      };
    });
    return variables.flatMap(this.atoms.partsOf).flatMap((each) => [each, ...this.atoms.lookups(each, keys)]);
  }

  private template(binders: readonly Binder[], more: readonly Atom[] = []): Template {
    const { atoms } = this;
    const isNode = ({ type }: Operand): boolean => type.kind === 'Node';
    const bound = binders.flatMap(({ operands }) => operands.flatMap(atoms.partsOf));
    const roots = [...bound, ...this.constants];
    const keys = bound.filter((each) => !isNode(each));
    const operands = [...roots, ...roots.filter(isNode).flatMap((node) => this.stateOf(node, keys))];
    const tests = operands.flatMap((x) => atoms.about(x));
    const comparisons = operands.flatMap((x, at) => operands.slice(0, at).flatMap((y) => atoms.between(x, y)));
    return { binders, atoms: [...atoms.predicates(bound.filter(isNode)), ...tests, ...comparisons, ...more] };
  }

  /** The flags of all members once a message has been sent, as in "after any `Leave`, everybody has arrived". */
  private announced(message: Binder, member: Binder): Template {
    const flags = [...message.operands, ...this.stateOf(member.variable)].filter(({ type }) => type.kind === 'Bool');
    return { binders: [message, member], atoms: flags.flatMap((flag) => this.atoms.about(flag)) };
  }

  /** Two messages of one sender, as in "a member votes only once in a term". */
  private sameSender(message: string): Template {
    const binders = [this.message(message, 'm', 0), this.message(message, 'k', 1)] as const;
    const [premise, ...atoms] = binders[0].operands.flatMap((x, at) => {
      const y = binders[1].operands[at] as Operand;
      return x.type.kind === 'Bool' ? [...this.atoms.about(x), ...this.atoms.about(y)] : equation(x, y);
    });
    return { binders, premise: premise as Atom, atoms };
  }

  /** Atoms that say that the state of a quorum agrees with one of the operands. */
  private backing(binders: readonly Binder[], operands: readonly Operand[]): Atom[] {
    const { variable: voter } = this.member('v', binders.length);
    const { hasByzantine } = this.system.quorums.cast;
    const values = [...(binders.length === 1 ? (binders[0]?.operands ?? []) : []), ...operands].filter((each) => !elementOf(each));
    const isDurable = ({ name }: Operand): boolean =>
      this.system.code.state.some((each) => each.name === name && (each.durable || each.isGhost));
    const conditions = this.stateOf(voter, values)
      .filter(isDurable)
      .flatMap((x) => (x.type.kind === 'Bool' ? this.atoms.about(x) : values.flatMap((y) => this.atoms.between(x, y))));
    return conditions.flatMap(({ text, holds }) => {
      const honest = `members.filter(${voter.text} => ${text})`;
      const of: Operand['of'] = (sample, bound) =>
        [...sample.members.filter((node) => holds(sample, [...bound, node])), ...sample.byzantine].sort((a, b) => a - b);
      return this.atoms.quorumTests({ text: hasByzantine ? `${honest} | byzantine` : honest, of });
    });
  }

  /** Atoms that say that a node has sent the member a message that matches the member's state. */
  private receipts(binders: readonly Binder[], sender: Operand): Atom[] {
    const receiver = binders[0]?.variable as Operand;
    const known = [...binders.slice(1).flatMap(({ operands }) => operands), ...this.stateOf(receiver)];
    const matchesOf = (field: Operand): Atom[] => {
      const [isSet] = field.type.kind === 'Bool' ? this.atoms.about(field) : [];
      if (isSet) return [isSet, { text: `not ${field.text}`, negation: null, holds: (sample, bound) => !isSet.holds(sample, bound) }];
      return known.filter((each) => this.atoms.isComparable(field, each)).map((each) => equation(field, each));
    };
    return this.vocabulary.messages.flatMap((name) => {
      const { variable, domain, values, operands } = this.message(name, 'm', binders.length);
      const [from, to, ...fields] = operands as [Operand, Operand, ...Operand[]];
      let choices = [[equation(from, sender), equation(to, receiver)]];
      for (const matches of fields.map(matchesOf).filter(({ length }) => length > 0))
        choices = choices.flatMap((start) => matches.map((last) => [...start, last])).slice(0, maxMatches);
      return choices.map(
        (tests): Atom => ({
          text: `(exists ${variable.text} in ${domain}: ${tests.map(({ text }) => text).join(' and ')})`,
          negation: null,
          holds: (sample, bound) => values(sample, bound).some((record) => tests.every(({ holds }) => holds(sample, [...bound, record]))),
        }),
      );
    });
  }
}
