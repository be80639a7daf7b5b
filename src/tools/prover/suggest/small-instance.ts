import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Claim, LemmasCode } from '../../../language/model/lemmas.ts';
import type { Type } from '../../../language/model/types.ts';
import { and, escaped, not, or, type Term, TRUE } from '../formula.ts';
import { frameOf, type World } from '../frame.ts';
import { Session, type Solver } from '../solver.ts';
import { messageType } from '../statements.ts';
import { canChange, type Stated, type Step, TransitionSystem } from '../transition-system.ts';
import { NODE, type Symbolic, setOf } from '../values.ts';
import type { Plain, Sample } from './samples.ts';
import type { Static } from './statics.ts';
import type { Vocabulary } from './vocabulary.ts';

/** Decodes a value from a model, which gives the text of each term's value. */
type Decoder<Result = Plain> = (model: (term: Term) => string) => Result;

interface StateReader {
  readonly terms: readonly Term[];
  readonly decode: Decoder<Sample>;
}

export interface InstanceSize {
  readonly nodes: number;
  /** The most elements of a collection before a step, such as the sent messages of one type. */
  readonly elements: number;
}

/** Checks induction among a few nodes. There, the solver answers quickly, and with a concrete state if the induction fails. */
export class SmallInstance {
  private readonly system: TransitionSystem;
  private readonly session: Session;
  private readonly nodes: readonly Symbolic[];
  private readonly stated = new Map<Claim, Stated>();
  private readonly goals = new Map<Claim, Map<Step, Term>>();
  private readonly readers = new Map<World, StateReader>();

  constructor(
    lemmas: LemmasCode,
    private readonly size: InstanceSize,
    private readonly vocabulary: Vocabulary,
    private readonly statics: readonly Static[],
    solver: Solver,
    steps: number,
  ) {
    this.system = new TransitionSystem(lemmas, size.nodes, size.elements);
    this.nodes = this.system.values.nodes ?? [];
    this.session = new Session(this.system, solver, steps);
    this.session.declare(this.readerOf(this.system.before).terms);
  }

  stepsOf(claim: Claim): Step[] {
    return this.system.steps.filter((step) => canChange(step, this.state(claim)));
  }

  private state(claim: Claim): Stated {
    return getOrInsert(this.stated, claim, () => this.system.state(claim, this.system.before));
  }

  /**
   * Null if there is a counterexample to the claim after the step, and otherwise the `assumed` claims that rule one out. The solver
   * finds counterexamples much faster than it rules them out, so giving up counts as success. The real proof comes later.
   */
  check(claim: Claim, step: Step, assumed: readonly Claim[]): readonly Claim[] | null {
    const goals = getOrInsert(this.goals, claim, () => new Map<Step, Term>());
    const goal = getOrInsert(goals, step, () => and(step.guard, not(this.system.state(claim, step.after).formula)));
    const premises = step.kind === 'initial' ? [] : assumed;
    this.session.declare(this.readerOf(step.after).terms);
    const answer = this.session.check(
      goal,
      premises.map((each) => this.state(each).formula),
    );
    return answer === 'sat' ? null : premises.filter((_, at) => answer === 'unknown' || answer[at]);
  }

  /** A state in the model of the last check: the one before the step, unless a step is given. Null if the solver gives up. */
  sample(after?: Step): Sample | null {
    const { terms, decode } = this.readerOf(after?.after ?? this.system.before);
    const model = this.session.valuesOf(terms);
    return model && decode((term) => model.get(term) ?? '');
  }

  private readerOf(world: World): StateReader {
    return getOrInsert(this.readers, world, () => {
      const decode = this.sampleDecoder(world);
      const terms = new Set<Term>();
      // If every condition is true, a decoder asks for all of its terms.
      decode((term) => terms.add(term) && TRUE);
      return { terms: [...terms], decode };
    });
  }

  private sampleDecoder(world: World): Decoder<Sample> {
    const { quorums, before } = this.system;
    const { variables, messages } = this.vocabulary;
    const nodesWith = (test: (node: Symbolic) => Term) => this.decoder({ kind: 'Set', of: NODE }, setOf(NODE, test)) as Decoder<number[]>;
    const [members, byzantine] = [nodesWith(quorums.isHonest), nodesWith((node) => and(quorums.isMember(node), quorums.isByzantine(node)))];
    const state = this.nodes.map((node) => variables.map(({ name, type }) => this.decoder(type, world.state(name, node))));
    const sent = messages.map((name) => {
      // The messages that a loop sends can't be listed.
      const candidates = world.sent(name).candidates ?? before.sent(name).candidates;
      return this.decoder({ kind: 'Set', of: messageType(name) }, { ...world.sent(name), candidates }) as Decoder<Plain[]>;
    });
    const table = this.statics.flatMap((fixed) => this.tabulate(fixed));
    return (model) => {
      const values = new Map(table.map(([key, decode]) => [key, decode(model)]));
      return {
        members: members(model),
        byzantine: byzantine(model),
        state: state.map((own) => own.map((decode) => decode(model))),
        sent: sent.map((decode) => decode(model)),
        staticValue: ({ form }, given) => values.get(`${form} ${given}`) ?? null,
      };
    };
  }

  /** The value of a static expression for all arguments. */
  private tabulate({ kind, form, parameters, body }: Static): (readonly [string, Decoder])[] {
    const { translator, values, before, self } = this.system;
    const numbers = [...this.nodes.keys()];
    const nodeAt = (at = 0): Symbolic => this.nodes[at] as Symbolic;
    const subsets = Array.from({ length: 2 ** numbers.length }, (_, mask) => numbers.filter((at) => (mask >> at) & 1));
    const tuples = parameters.reduce<number[][]>((all) => all.flatMap((start) => numbers.map((at) => [...start, at])), [[]]);
    return (kind === 'quorum' ? subsets : tuples).map((given) => {
      const set = setOf(NODE, (node) => or(...given.map((at) => values.equal(node, nodeAt(at)))));
      const locals = new Map(parameters.map(({ name, type }, at) => [name, { type, value: kind === 'quorum' ? set : nodeAt(given[at]) }]));
      return [`${form} ${given}`, this.decoder(body.type, translator.evaluate(body, frameOf(before, self, { isProperty: true, locals })))];
    });
  }

  private decoder(type: Type, value: Symbolic): Decoder {
    if (value.kind === 'scalar') return (model) => this.scalar(type, model(value.term));
    if (value.kind === 'optional') {
      const inner = value.value && this.decoder('of' in type ? type.of : type, value.value);
      return (model) => (inner && model(value.isSome) === TRUE ? inner(model) : null);
    }
    const parts = this.partsOf(type, value);
    return (model) => parts.filter(([isPresent]) => model(isPresent) === TRUE).map(([, decode]) => decode(model));
  }

  /** The fields, elements or entries of a value, each with the condition that it is present. */
  private partsOf(type: Type, value: Exclude<Symbolic, { kind: 'scalar' | 'optional' }>): (readonly [Term, Decoder])[] {
    if (value.kind === 'record')
      return (this.system.values.fieldsOf(type) ?? []).map((field) => [
        TRUE,
        this.decoder(field.type, value.fields.get(field.name) as Symbolic),
      ]);
    if (value.kind === 'list')
      return Array.from({ length: this.size.elements + 1 }, (_, at) => [
        `(< ${at} ${value.size})`,
        this.decoder(value.of, value.at(String(at))),
      ]);
    return ((value.of.kind === 'Node' ? this.nodes : value.candidates) ?? []).map((key) => {
      const decode = this.decoder(value.of, key);
      const entry = value.kind === 'map' && type.kind === 'Map' ? this.decoder(type.value, value.get(key)) : null;
      return [value.has(key), entry ? (model) => [decode(model), entry(model)] : decode];
    });
  }

  private scalar(type: Type, text: string): Plain {
    if (type.kind === 'Bool') return text === TRUE;
    if (type.kind === 'Int' || type.kind === 'Node') return Number(text.replace(/node\.|[() ]/g, ''));
    const members = type.kind === 'Enum' ? this.system.code.enums.find(({ name }) => name === type.name)?.members : undefined;
    return members?.findIndex((member) => text.replaceAll('|', '').endsWith(`.${escaped(member)}`)) ?? text;
  }
}
