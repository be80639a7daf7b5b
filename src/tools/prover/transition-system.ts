import type { Span } from '../../base/source.ts';
import type { Expression, Handler, ProtocolCode, StateVariable } from '../../language/model/code.ts';
import { conjuncts } from '../../language/model/conjuncts.ts';
import { type Claim, isFlat, type LemmasCode, sentFieldName, withHistories } from '../../language/model/lemmas.ts';
import { triggerHead, triggerName } from '../../language/model/trigger-names.ts';
import type { Type } from '../../language/model/types.ts';
import { walkExpression, walkStatements } from '../../language/model/walk.ts';
import { and, escaped, FALSE, ite, or, type Term, TRUE } from './formula.ts';
import { type Frame, frameOf, type Send, Untranslatable, type World } from './frame.ts';
import { type Axiom, Quorums } from './quorums.ts';
import { messageType, Translator } from './statements.ts';
import { BOOL, candidatesOf, INT, Inexact, NODE, type Symbolic, scalar, setOf, termOf, Values } from './values.ts';

/** One kind of step of any honest member, which is the constant `self`. */
export interface Step {
  readonly kind: 'initial' | 'handler' | 'crash' | 'wipe';
  /** Such as "on Vote". */
  readonly name: string;
  readonly span: Span;
  /** The handlers that run, one after the other. */
  readonly handlers: readonly Handler[];
  /** The fields of the message or operation. */
  readonly inputs: readonly { readonly name: string; readonly type: Type; readonly value: Symbolic }[];
  readonly guard: Term;
  readonly after: World;
  /** The variables and the messages that it can change, as in `Stated.reads`. */
  readonly changes: ReadonlySet<string>;
}

/** A claim as a formula about one state. `reads` has the variables, and the messages in the form `sent(Vote)`. */
export interface Stated {
  readonly formula: Term;
  readonly reads: ReadonlySet<string>;
}

export function canChange({ kind, changes }: Step, { reads }: Stated): boolean {
  return kind === 'initial' || [...reads].some((name) => changes.has(name));
}

/** A safety requirement or an assumption, or a part of one between `and`s. */
export interface Premise {
  /** The text of the whole line. */
  readonly text: string;
  readonly condition: Expression;
  readonly isAssumed: boolean;
  /** Null if it can't be translated, in which case the proof does without it. */
  readonly axiom: Axiom | null;
}

/** Among a few nodes, all combinations of quorums that aren't thresholds are listed. This is the logarithm of their number. */
const maxQuorumBits = 16;

interface Receipt {
  readonly message: string;
  readonly record: Symbolic;
}

/** A protocol as formulas: its initial states and its steps, under the faults that its requirements don't exclude. */
export class TransitionSystem {
  readonly code: ProtocolCode;
  readonly values: Values;
  readonly quorums: Quorums;
  readonly translator: Translator;
  readonly self: Symbolic;
  readonly sender: Symbolic;
  readonly before: World;
  readonly premises: readonly Premise[];
  readonly steps: readonly Step[];
  readonly hasDuplicates: boolean;
  /** The messages whose copies are counted, so that each copy arrives at most once. All others can arrive any number of times. */
  readonly counted: readonly string[];

  /** `nodes` is the number of nodes in a search for a counterexample. */
  constructor(lemmas: LemmasCode, nodes: number | null = null, maxElements?: number) {
    const code = withMessageRecords(withHistories(lemmas.protocol, lemmas));
    const lines = [...code.requirements.filter(({ kind }) => kind === 'safety'), ...lemmas.assumptions];
    const parts = lines.flatMap((line) =>
      conjuncts(line.condition).map((part) => ({ part, text: line.text, isAssumed: !('kind' in line) })),
    );
    const excludes = (name: string): boolean => parts.some(({ part }) => saysZero(part, name));
    const hasByzantine = !excludes('byzantine');
    const values = new Values(code, nodes === null ? ballotsOf(code) : new Set(), nodes, maxElements);
    this.hasDuplicates = !excludes('message_duplication');
    this.counted = lemmas.undelivered;
    if (this.hasDuplicates && this.counted.length > 0)
      throw new Untranslatable(
        '`undelivered` needs messages to arrive at most once; add `requires safety message_duplication == 0` to the protocol',
        lemmas.nameSpan,
      );
    this.code = code;
    this.values = values;
    this.quorums = new Quorums(values, { hasByzantine, hasOutsiders: hasByzantine || meetsOutsiders(code, lemmas) });
    this.translator = new Translator(code, values, this.quorums);
    this.self = scalar('Node', values.signature.declareFunction('self', [], 'Node'));
    this.sender = scalar('Node', values.signature.declareFunction('sender', [], 'Node'));
    this.before = this.anyWorld();
    this.premises = parts.map(({ part, text, isAssumed }) => ({ text, condition: part, isAssumed, axiom: this.premise(part) }));
    // The implied handlers evaluate the periods of timers, and run first.
    const handlers = [...code.handlers.filter(({ implied }) => implied), ...code.handlers.filter(({ implied }) => !implied)];
    const isLifecycle = ({ trigger }: Handler): boolean => trigger.kind === 'start' || trigger.kind === 'recover';
    this.steps = [
      this.initialStep(),
      ...(['start', 'recover'] as const).flatMap((kind) => this.lifecycleStep(handlers.filter(({ trigger }) => trigger.kind === kind))),
      ...handlers.filter((each) => !isLifecycle(each)).map((each) => this.handlerStep(each)),
      this.crashStep('crash'),
      ...(excludes('wiped') ? [] : [this.crashStep('wipe')]),
    ];
  }

  variable(name: string): StateVariable {
    return this.code.state.find((each) => each.name === name) as StateVariable;
  }

  private anyWorld(): World {
    const { values } = this;
    return {
      state: (name, node) => values.unknown(this.variable(name).type, `state.${escaped(name)}`, values.scalars(NODE, node)),
      sent: (message) => {
        const of = messageType(message);
        const all = values.asSet(values.unknown({ kind: 'Set', of }, `sent.${escaped(message)}`, []));
        return { ...all, has: (record) => and(this.quorums.isHonest(values.fields(of, record).get('from') as Symbolic), all.has(record)) };
      },
      copies: (message, record) =>
        ite(this.before.sent(message).has(record), this.anyCount(`sent.${escaped(message)}.copies`, message, record), '0'),
    };
  }

  /** An arbitrary natural number for each record of a message. */
  private anyCount(name: string, message: string, record: Symbolic): Term {
    const count = termOf(this.values.unknown(INT, name, this.values.scalars(messageType(message), record)));
    return ite(`(< ${count} 0)`, '0', count);
  }

  private premise(condition: Expression): Axiom | null {
    if (saysZero(condition, 'message_duplication')) return { condition: TRUE, formula: TRUE, sorts: [] };
    const { translator } = this;
    const frame = frameOf(this.before, this.self);
    if (condition.kind === 'intrinsic' && condition.name === 'intersect') {
      try {
        const families = condition.arguments.map((each) => translator.family(each, frame));
        if (
          families.some(({ least }) => least === undefined) &&
          Math.max(2, families.length) * (this.values.nodes?.length ?? 0) > maxQuorumBits
        )
          throw new Untranslatable('there are too many quorums to list', condition.span);
        return this.quorums.intersection(families.length === 1 ? [...families, ...families] : families);
      } catch (error) {
        if (error instanceof Inexact) return null;
        throw error;
      }
    }
    const known = translator.approximations.length;
    const formula = translator.condition(condition, frame);
    return translator.approximations.length > known ? null : { condition: TRUE, formula, sorts: [] };
  }

  /** Translates a claim. An invariant also claims that its evaluation has no error, because runs count that as a violation. */
  state(claim: Claim, world: World): Stated {
    const { approximations } = this.translator;
    const reads = new Set<string>();
    const watched: World = {
      state: (name, node) => reads.add(name) && world.state(name, node),
      sent: (message) => reads.add(`sent(${message})`) && world.sent(message),
      copies: (message, record) => reads.add(`sent(${message})`) && world.copies(message, record),
    };
    const known = approximations.length;
    const frame = frameOf(watched, this.self, { isProperty: true, checks: claim.kind === 'invariant' ? [] : null });
    const formula = this.translator.condition(claim.condition, frame);
    const lost = approximations.slice(known).find(({ isFixed }) => !isFixed);
    if (lost && !this.values.nodes)
      throw new Untranslatable(
        `this part of ${claim.kind} \`${claim.name}\` can't be translated to logic. Use comparisons, \`forall\`, \`exists\` and declared quorums in place of sizes, sums, positions and quorum expressions`,
        lost.span,
      );
    return { formula: and(formula, ...(frame.checks ?? [])), reads };
  }

  private initialValue({ type, initial }: StateVariable, node: Symbolic): Symbolic {
    const { translator, values } = this;
    return translator.attempt(type, initial.span, () => values.define(type, translator.evaluate(initial, frameOf(this.before, node))));
  }

  private initialStep(): Step {
    const { values, code } = this;
    const initial = new Map(
      code.state.map((each) => [
        each.name,
        values.binding(NODE, (node) => values.defineFunction(each.type, this.initialValue(each, node))),
      ]),
    );
    const after: World = {
      state: (name, node) => initial.get(name)?.(values.scalars(NODE, node)) as Symbolic,
      sent: (message) => setOf(messageType(message), () => FALSE, []),
      copies: () => '0',
    };
    return {
      kind: 'initial',
      name: 'the initial state',
      span: code.nameSpan,
      handlers: [],
      inputs: [],
      guard: TRUE,
      after,
      changes: new Set(),
    };
  }

  private step(shape: Omit<Step, 'after' | 'changes'>, { assigned, sends }: Frame, consumed?: Receipt): Step {
    const { values, before, self } = this;
    const after: World = {
      state: (name, node) => {
        const value = assigned.get(name);
        return value ? values.pick(values.equal(node, self), value, before.state(name, node)) : before.state(name, node);
      },
      sent: (message) => {
        const parts = [before.sent(message), ...sends.filter((each) => each.message === message).map(({ records }) => records)];
        return setOf(messageType(message), (record) => or(...parts.map(({ has }) => has(record))), candidatesOf(...parts));
      },
      copies: (message, record) => {
        const added = ({ records, mayRepeat }: Send, at: number): Term =>
          ite(records.has(record), mayRepeat ? `(+ 1 ${this.anyCount(`repeats.${escaped(message)}.${at}`, message, record)})` : '1', '0');
        const removed = consumed?.message === message ? ite(values.equal(record, consumed.record), '1', '0') : '0';
        const parts = [before.copies(message, record), ...sends.filter((each) => each.message === message).map(added)];
        return `(- (+ 0 ${parts.join(' ')}) ${removed})`;
      },
    };
    const changes = new Set([...assigned.keys(), ...sends.map(({ message }) => `sent(${message})`)]);
    if (consumed) changes.add(`sent(${consumed.message})`);
    return { ...shape, guard: and(this.quorums.isHonest(self), shape.guard), after, changes };
  }

  /** `on start` runs on a new node, and `on recover` directly after a crash. A node with several roles runs all their handlers. */
  private lifecycleStep(handlers: readonly Handler[]): Step[] {
    const { translator, values, self, code } = this;
    const first = handlers.find(({ implied }) => !implied) ?? handlers[0];
    if (!first) return [];
    const frame = frameOf(this.before, self);
    for (const { role, body } of handlers) {
      frame.path = role === null ? TRUE : translator.hasRole(role, self);
      translator.block(body, frame);
    }
    // The events of a used protocol may be handled first.
    const fresh = code.state.filter(
      ({ durable, isGhost }) => code.uses.length === 0 && !isGhost && (first.trigger.kind === 'start' || !durable),
    );
    const isInitial = (each: StateVariable): Symbolic =>
      scalar('Bool', values.equal(this.before.state(each.name, self), this.initialValue(each, self)));
    const guard = and(...fresh.map((each) => termOf(translator.attempt(BOOL, each.span, () => isInitial(each)))));
    return [this.step({ kind: 'handler', name: `on ${first.trigger.kind}`, span: first.headSpan, handlers, inputs: [], guard }, frame)];
  }

  /** A timer can fire at any moment, a client can call with any arguments, and a message that was ever sent can arrive. */
  private handlerStep(handler: Handler): Step {
    const { translator, values, quorums, self, sender, code } = this;
    const { trigger, role, headSpan: span } = handler;
    const frame = frameOf(this.before, self, { sender });
    const declared = trigger.kind === 'message' ? code.messages : trigger.kind === 'operation' ? code.operations : [];
    const inputs = (declared.find(({ name }) => name === triggerName(trigger))?.fields ?? []).map(({ name, type }) => {
      return {
        name,
        type,
        value: trigger.kind === 'message' && !values.isFlat(type) ? translator.havoc(type, span) : values.arbitrary(type),
      };
    });
    let guard = role === null ? TRUE : translator.hasRole(role, self);
    let consumed: Receipt | undefined;
    if ('sender' in trigger && trigger.sender !== null) frame.locals.set(trigger.sender, { type: NODE, value: sender });
    if (trigger.kind === 'message') {
      const fields = new Map(inputs.map(({ name, value }) => [name, value]));
      frame.locals.set(trigger.variable, { type: { kind: 'Message', name: trigger.message }, value: { kind: 'record', fields } });
      const flat = inputs.filter(({ type }) => values.isFlat(type)).map(({ value }) => value);
      const { message } = trigger;
      const record = values.record(messageType(message), [sender, self, ...flat]);
      if (this.counted.includes(message)) consumed = { message, record };
      const wasSent = consumed ? `(> ${this.before.copies(message, record)} 0)` : this.before.sent(message).has(record);
      guard = and(guard, quorums.isMember(sender), or(quorums.isByzantine(sender), wasSent));
    } else if (trigger.kind === 'operation') {
      frame.locals.set(trigger.variable, { type: { kind: 'Call' }, value: values.arbitrary({ kind: 'Call' }) });
      for (const input of inputs) frame.locals.set(`${trigger.variable}.${input.name}`, input);
    }
    translator.block(handler.body, frame);
    const name = `on ${triggerHead(trigger)}${role === null ? '' : ` of ${role}`}`;
    return this.step({ kind: 'handler', name, span, handlers: [handler], inputs, guard }, frame, consumed);
  }

  private crashStep(kind: 'crash' | 'wipe'): Step {
    const frame = frameOf(this.before, this.self);
    for (const each of this.code.state) {
      if (!each.isGhost && (kind === 'wipe' || !each.durable)) frame.assigned.set(each.name, this.initialValue(each, this.self));
    }
    const name = kind === 'crash' ? 'a crash' : 'a lost disk';
    return this.step(
      { kind, name, span: this.code.nameSpan, handlers: [], inputs: [], guard: kind === 'wipe' ? '(> wiped 0)' : TRUE },
      frame,
    );
  }
}

function saysZero(condition: Expression, name: string): boolean {
  if (condition.kind !== 'binary' || condition.operator !== '==') return false;
  return (
    condition.left.kind === 'given' && condition.left.name === name && condition.right.kind === 'literal' && condition.right.value === 0
  );
}

function withMessageRecords(code: ProtocolCode): ProtocolCode {
  const records = code.messages.map(({ name, fields, span }) => {
    const kept = fields.filter(({ type }) => isFlat(type, code.records)).map((each) => ({ ...each, name: sentFieldName(each.name) }));
    return { name: messageType(name).name, fields: [{ name: 'from', type: NODE }, { name: 'to', type: NODE }, ...kept], span };
  });
  return { ...code, records: [...code.records, ...records] };
}

export function walkCode(code: ProtocolCode, visit: (expression: Expression) => void): void {
  for (const { body } of [...code.handlers, ...code.functions]) walkStatements(body, () => {}, visit);
  for (const value of [...code.state.map(({ initial }) => initial), ...code.constants.map((each) => each.value)])
    walkExpression(value, visit);
}

/** The records of a number and a node that the code orders. The solver needs them as single numbers. */
function ballotsOf(code: ProtocolCode): Set<string> {
  const ordered = new Set<string>();
  walkCode(code, (part) => {
    if (part.kind === 'binary' && /^[<>]/.test(part.operator) && part.left.type.kind === 'Record') ordered.add(part.left.type.name);
  });
  const isBallot = ({ name, fields }: ProtocolCode['records'][number]): boolean =>
    ordered.has(name) && fields.map(({ type }) => type.kind).join() === 'Int,Node';
  return new Set(code.records.filter(isBallot).map(({ name }) => name));
}

/** Whether a node that isn't a member can get into the state: as a client, an argument, a neighbor or through a used protocol. */
function meetsOutsiders(code: ProtocolCode, { claims }: LemmasCode): boolean {
  const hasNode = (type: Type, open: readonly string[] = []): boolean => {
    if (type.kind === 'Map') return hasNode(type.key, open) || hasNode(type.value, open);
    if (type.kind !== 'Record') return type.kind === 'Node' || type.kind === 'Signed' || ('of' in type && hasNode(type.of, open));
    const fields = code.records.find(({ name }) => name === type.name)?.fields;
    return !open.includes(type.name) && (fields?.some((field) => hasNode(field.type, [...open, type.name])) ?? true);
  };
  let found = code.uses.length > 0 || code.handlers.some(({ trigger }) => trigger.kind === 'operation' && trigger.sender !== null);
  const visit = (part: Expression): void => {
    found ||= (part.kind === 'given' && part.name === 'neighbors') || (part.kind === 'method' && part.method === 'trusted');
    found ||= part.kind === 'convert' && part.conversion === 'from-data' && hasNode(part.type);
  };
  walkCode(code, visit);
  for (const { condition } of claims) walkExpression(condition, visit);
  return found || [...code.parameters, ...code.operations.flatMap(({ fields }) => fields)].some(({ type }) => hasNode(type));
}
