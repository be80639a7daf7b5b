import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Expression } from '../../language/model/code.ts';
import type { Claim, LemmasCode } from '../../language/model/lemmas.ts';
import { shortName } from '../../language/model/text/value-text.ts';
import { triggerName } from '../../language/model/trigger-names.ts';
import type { Type } from '../../language/model/types.ts';
import { and, escaped, not, or, type Term, TRUE } from './formula.ts';
import { frameOf, Untranslatable, type World } from './frame.ts';
import type { Binding, Counterexample } from './result.ts';
import { Queries, type Solver } from './solver.ts';
import { messageType } from './statements.ts';
import { type Step, TransitionSystem } from './transition-system.ts';
import { NODE, type Symbolic, scalar, smallSize, termOf } from './values.ts';

/**
 * Looks for a counterexample to one step of a proof among a few nodes with small collections. Sizes are exact there and most
 * quantifiers are expanded, so the solver usually decides this even if it gave up on the proof. `step` is an index into the steps.
 */
export function findCounterexample(
  lemmas: LemmasCode,
  claim: Claim,
  step: number | null,
  sizes: Iterable<number>,
  solver: Solver,
  limit: number,
): Counterexample | null {
  try {
    for (const nodes of sizes) {
      const system = new TransitionSystem(lemmas, nodes);
      const found = new Search(system, new Queries(system, solver, limit), step === null ? null : (system.steps[step] as Step)).run(
        lemmas,
        claim,
      );
      if (found) return found;
    }
  } catch (error) {
    // Expanding the quantifiers can make a protocol too large.
    if (!(error instanceof Untranslatable)) throw error;
  }
  return null;
}

interface Named {
  readonly name: string;
  readonly type: Type;
  readonly value: Symbolic;
}

class Search {
  private readonly nodes: readonly Symbolic[];
  /** The state that is shown, and the one in which the claim is violated. */
  private readonly shown: World;
  private readonly after: World;
  private readonly opaque = new Map<string, string>();

  constructor(
    private readonly system: TransitionSystem,
    private readonly queries: Queries,
    private readonly step: Step | null,
  ) {
    this.nodes = system.values.nodes ?? [];
    this.after = step?.after ?? system.before;
    this.shown = step?.kind === 'initial' ? step.after : system.before;
  }

  run({ claims }: LemmasCode, claim: Claim): Counterexample | null {
    const { system, queries, step } = this;
    const { values, code, quorums, translator } = system;
    const assumed = step?.kind === 'initial' ? [] : claims.filter(({ name }) => step !== null || claim.from?.includes(name));
    const premises = assumed.map((each) => system.state(each, system.before));
    const goal = system.state(claim, this.after);
    const { witnesses, isViolated } = this.witnessesOf(claim.condition);
    const core = [step?.guard ?? TRUE, not(goal.formula)];
    const symbols = [...values.signature.symbolsOf([...(step?.handlers[0]?.trigger.kind === 'start' ? [] : core), goal.formula])];
    const reads = new Set([...goal.reads, ...(step ? [] : premises.flatMap((each) => [...each.reads]))]);
    const isUsed = (prefix: string): boolean => symbols.some((symbol) => symbol === prefix || symbol.startsWith(`${prefix}.`));
    const variables = code.state.filter(({ name }) => reads.has(name) || isUsed(`state.${escaped(name)}`));
    const messages = code.messages.map(({ name }) => name).filter((name) => reads.has(`sent(${name})`) || isUsed(`sent.${escaped(name)}`));
    const parameters = code.parameters
      .filter(({ name }) => isUsed(`parameter.${escaped(name)}`))
      .map(({ name, type }) => ({ name, type, value: values.unknown(type, `parameter.${escaped(name)}`, []) }));
    const stateOf = (world: World, node: Symbolic): Named[] =>
      variables.map(({ name, type }) => ({ name, type, value: world.state(name, node) }));
    const sentIn = (world: World): Named[] =>
      messages.map((name) => ({ name, type: { kind: 'Set', of: messageType(name) }, value: world.sent(name) }));
    const given = [
      ...sentIn(this.shown),
      ...this.nodes.flatMap((node) => stateOf(this.shown, node)),
      ...parameters,
      ...(step?.inputs ?? []),
    ];
    const roles = code.roles.map(({ name }) => ({ name, has: (node: Symbolic) => translator.hasRole(name, node) }));
    const traits = [
      ...roles,
      { name: 'Byzantine', has: quorums.isByzantine },
      { name: 'not a member', has: (node: Symbolic) => not(quorums.isMember(node)) },
    ];
    const wishes = [
      isViolated,
      ...this.nodes.flatMap((node) => traits.toReversed().map(({ has }) => not(has(node)))),
      ...given.flatMap(({ type, value }) => this.wishes(type, value)),
    ];
    const mentioned = [...wishes, termOf(system.self), termOf(system.sender)];
    for (const { type, value } of [...given, ...witnesses, ...sentIn(this.after), ...stateOf(this.after, system.self)]) {
      this.text(type, value, (term) => {
        mentioned.push(term);
        return TRUE;
      });
    }
    for (const name of system.counted)
      mentioned.push(...(this.shown.sent(name).candidates ?? []).map((key) => this.shown.copies(name, key)));
    this.opaque.clear();
    if (queries.check([...premises.map(({ formula }) => formula), ...core], 'models', mentioned) !== 'sat') return null;
    const hasWitnesses = queries.prefer(isViolated);
    this.preferAll([...new Set(wishes.slice(1))].filter((wish) => wish !== TRUE));
    if (queries.checkAgain() !== 'sat') return null;

    const read = (term: Term): string => queries.valueOf(term);
    const binding = ({ name, type, value }: Named): Binding => ({ name, value: this.text(type, value, read) });
    const sentTexts = (world: World): string[] => sentIn(world).flatMap(({ value }) => this.elements(value, read).map(({ text }) => text));
    const isShown = (node: Symbolic, name: string): boolean => {
      const { role } = system.variable(name);
      return read(and(quorums.isHonest(node), role === null ? TRUE : translator.hasRole(role, node))) === TRUE;
    };
    const isStep = step !== null && step.kind !== 'initial';
    const old = stateOf(system.before, system.self);
    const sent = sentTexts(this.shown);
    return {
      settings: parameters.map(binding).map(({ name, value }) => `${name} = ${value}`),
      nodes: this.nodes.map((node) => ({
        name: this.text(NODE, node, read),
        traits: traits.filter(({ has }) => read(has(node)) === TRUE).map(({ name }) => name),
        state: stateOf(this.shown, node)
          .filter(({ name }) => isShown(node, name))
          .map(binding),
      })),
      sent: sentIn(this.shown).flatMap(({ name, value }) =>
        this.elements(value, read).map(({ key, text }) =>
          system.counted.includes(name) ? `${text} (${read(this.shown.copies(name, key))} undelivered)` : text,
        ),
      ),
      action: isStep ? this.action(step, step.inputs.map(binding), read) : null,
      changes: (isStep ? stateOf(this.after, system.self) : [])
        .map((each, at) => ({ ...binding(each), before: binding(old[at] as Named).value }))
        .filter(({ value, before }) => value !== before),
      sends: sentTexts(this.after).filter((text) => !sent.includes(text)),
      violatedFor: hasWitnesses ? witnesses.map(binding) : [],
      approximated: [...new Set(translator.approximations.filter(({ symbol }) => isUsed(symbol)).map(({ span }) => span))],
    };
  }

  /** Adds as many of the formulas as possible, preferring the earlier ones. Most can be added, so it tries many at once. */
  private preferAll(wishes: readonly Term[]): void {
    if (wishes.length === 0 || this.queries.prefer(and(...wishes)) || wishes.length === 1) return;
    this.preferAll(wishes.slice(0, wishes.length >> 1));
    this.preferAll(wishes.slice(wishes.length >> 1));
  }

  /** Gives names to the values for which the leading `forall`s of a condition are false. */
  private witnessesOf(condition: Expression): { readonly witnesses: Named[]; readonly isViolated: Term } {
    const { translator, values, self } = this.system;
    const frame = frameOf(this.after, self, { isProperty: true });
    const witnesses: Named[] = [];
    const guards: Term[] = [];
    let body = condition;
    for (; body.kind === 'quantifier' && body.quantifier === 'forall'; body = body.body) {
      const domain = translator.evaluate(body.domain, frame);
      if (!('has' in domain) || !values.isFlat(domain.of)) break;
      const witness = { name: body.variable, type: domain.of, value: values.arbitrary(domain.of) };
      frame.locals.set(witness.name, witness);
      witnesses.push(witness);
      guards.push(domain.has(witness.value));
    }
    return { witnesses, isViolated: and(...guards, not(translator.condition(body, frame))) };
  }

  /** Formulas that make a value easier to read: few elements, and small numbers. */
  private wishes(type: Type, value: Symbolic): Term[] {
    const { values } = this.system;
    if (value.kind === 'scalar')
      return value.sort === 'Int' ? [`(<= 0 ${value.term})`, `(<= ${value.term} 9)`, `(<= ${value.term} 2)`] : [];
    if (value.kind === 'optional')
      return type.kind === 'Optional' && value.value ? [not(value.isSome), ...this.wishes(type.of, value.value)] : [];
    if (value.kind === 'record')
      return (values.fieldsOf(type) ?? []).flatMap((each) => this.wishes(each.type, value.fields.get(each.name) as Symbolic));
    if (value.kind === 'list') return [`(= ${value.size} 0)`, `(<= ${value.size} 1)`, ...this.wishes(value.of, value.at('0'))];
    const keys = this.keysOf(value) ?? [];
    const inner = (key: Symbolic): Term[] => (value.kind === 'map' && type.kind === 'Map' ? this.wishes(type.value, value.get(key)) : []);
    // Candidates may be equal, so that leaving out one of them isn't enough.
    const isRepeated = (key: Symbolic): Term => or(not(value.has(key)), values.equal(key, keys[0] as Symbolic));
    return [
      ...keys.map((key) => not(value.has(key))),
      ...keys.map(isRepeated),
      ...keys.flatMap((key) => [...this.wishes(value.of, key), ...inner(key)]),
    ];
  }

  private keysOf(value: Symbolic): readonly Symbolic[] | undefined {
    return 'has' in value ? (value.of.kind === 'Node' ? this.nodes : value.candidates) : undefined;
  }

  private elements(value: Symbolic, read: (term: Term) => string): { readonly key: Symbolic; readonly text: string }[] {
    if (!('has' in value)) return [];
    const present = (this.keysOf(value) ?? []).filter((key) => read(value.has(key)) === TRUE);
    return [...new Map(present.map((key) => [this.text(value.of, key, read), key]))].map(([text, key]) => ({ key, text }));
  }

  /** Writes a value in the syntax of dsys. `read` evaluates a term. */
  private text(type: Type, value: Symbolic, read: (term: Term) => string): string {
    const { values } = this.system;
    if (value.kind === 'scalar') return this.scalarText(type, value.sort, value.term, read);
    if (value.kind === 'optional')
      return value.value && read(value.isSome) === TRUE ? this.text('of' in type ? type.of : type, value.value, read) : 'none';
    if (value.kind === 'list') {
      const size = Number(read(value.size));
      const items = Array.from({ length: Math.min(Number.isNaN(size) ? 1 : size, 2 * smallSize) }, (_, at) =>
        this.text(value.of, value.at(String(at)), read),
      );
      return `[${items.join(', ')}${size > items.length ? ', …' : ''}]`;
    }
    if (value.kind === 'record') {
      const name = 'name' in type ? type.name : '';
      const fields = (values.fieldsOf(type) ?? []).map((each) => ({
        name: each.name,
        value: this.text(each.type, value.fields.get(each.name) as Symbolic, read),
      }));
      if (!name.startsWith('sent ')) return call(shortName(name), fields);
      return `${call(name.slice('sent '.length), fields.slice(2))} from ${fields[0]?.value} to ${fields[1]?.value}`;
    }
    if (!this.keysOf(value)) return read(values.over('exists', value, () => TRUE)) === 'false' ? '{}' : '{…}';
    const entry = (key: Symbolic): string =>
      value.kind === 'map' && type.kind === 'Map' ? `: ${this.text(type.value, value.get(key), read)}` : '';
    return `{${this.elements(value, read)
      .map(({ key, text }) => text + entry(key))
      .join(', ')}}`;
  }

  private scalarText(type: Type, sort: string, term: Term, read: (term: Term) => string): string {
    const { values, code } = this.system;
    const raw = read(term);
    if (sort === 'Node') return `n${Number(raw.slice('node.'.length)) + 1}`;
    if (sort === 'Int' || sort === 'Bool') return /^(\w+|\(- \d+\))$/.test(raw) ? raw.replace(/[() ]/g, '') : '?';
    const members = type.kind === 'Enum' ? code.enums.find(({ name }) => name === type.name)?.members : undefined;
    if (members) return members.find((each) => raw.replaceAll('|', '') === `${sort}.${escaped(each)}`) ?? '?';
    const literal = type.kind === 'String' ? values.literalsOf(sort).find(([, each]) => read(each) === raw) : undefined;
    const number = (): number => [...this.opaque.keys()].filter((key) => key.startsWith(`${sort} `)).length + 1;
    return literal?.[0] ?? getOrInsert(this.opaque, `${sort} ${raw}`, () => `${type.kind.toLowerCase()}${number()}`);
  }

  private action({ kind, handlers }: Step, inputs: readonly Binding[], read: (term: Term) => string): string {
    const [self, sender] = [this.system.self, this.system.sender].map((node) => this.text(NODE, scalar('Node', termOf(node)), read));
    const trigger = handlers[0]?.trigger;
    if (!trigger) return `${self} crashes${kind === 'wipe' ? ' and loses its disk' : ''}`;
    const name = triggerName(trigger);
    if (trigger.kind === 'message') return `${self} receives ${call(name, inputs)} from ${sender}`;
    if (trigger.kind === 'operation') return `${trigger.sender === null ? 'a client' : sender} calls ${call(name, inputs)} on ${self}`;
    if (trigger.kind === 'timeout') return `the timer ${name} fires on ${self}`;
    return trigger.kind === 'start' || trigger.kind === 'recover' ? `${self} ${trigger.kind}s` : `${self} handles ${name}`;
  }
}

function call(name: string, fields: readonly Binding[]): string {
  return `${name}(${fields.map((each) => `${each.name}: ${each.value}`).join(', ')})`;
}
