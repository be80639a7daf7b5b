import type { Span } from '../../base/source.ts';
import type { AssignmentTarget, Expression, Statement } from '../../language/model/code.ts';
import type { Type } from '../../language/model/types.ts';
import { expressionsOf, walkStatements } from '../../language/model/walk.ts';
import { Expressions } from './expressions.ts';
import { refuseFallibleStatement } from './fallible.ts';
import { and, FALSE, not, or, quantified, type Term, TRUE } from './formula.ts';
import { type Frame, Untranslatable } from './frame.ts';
import { assignedBy, isKeyedBy, type Loop } from './loops.ts';
import { staysInRange } from './overflow.ts';
import { BOOL, candidatesOf, INT, inexact, isIndex, NODE, optional, type Symbolic, scalar, setOf, termOf } from './values.ts';

type Of<Kind extends Statement['kind']> = Extract<Statement, { kind: Kind }>;
type Root = AssignmentTarget['root'];

/** How often a recursive function is inlined into itself. */
const maxRecursion = 2;

const isSameType = (a: Type, b: Type): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The record type of the messages in `World.sent`. */
export const messageType = (message: string): Type & { kind: 'Record' } => ({ kind: 'Record', name: `sent ${message}` });

/** Executes statements symbolically. Both branches of an `if` run, and each assignment is guarded by the condition of its path. */
export class Translator extends Expressions {
  block(statements: readonly Statement[], frame: Frame): void {
    for (const statement of statements) if (frame.path !== FALSE) this.statement(statement, frame);
  }

  protected call(expression: Extract<Expression, { kind: 'call' }>, frame: Frame): Symbolic {
    const { type, span } = expression;
    const callee = this.code.functions.find(({ name }) => name === expression.function) ?? inexact();
    const depth = frame.calls.filter((name) => name === callee.name).length;
    if (depth > 0 && !this.hasEffects(expression)) inexact();
    const passed = expression.arguments.map((each) => this.evaluate(each, frame));
    if (depth >= maxRecursion) return this.deepCall(expression, frame);
    const locals = new Map(callee.parameters.map(({ name, type: of }, at) => [name, { type: of, value: passed[at] ?? inexact() }]));
    const inner: Frame = { ...frame, locals, returns: [], calls: [...frame.calls, callee.name] };
    this.block(callee.body, inner);
    const last = inner.returns.pop();
    if (!last) return this.values.blank(type);
    return this.attempt(type, span, () =>
      inner.returns.reduceRight((rest, { path, value }) => this.values.pick(path, value, rest), last.value),
    );
  }

  /** A recursive call that is no longer inlined can assign anything to its variables, and send any of its messages. */
  private deepCall(call: Expression, frame: Frame): Symbolic {
    const { span } = call;
    for (const root of assignedBy({ body: [{ kind: 'do', call, span }] }, this.code)) {
      this.store(root, this.havoc(this.typeOf(root, frame, span), span), frame, span);
    }
    this.walk(call, (each) => {
      if (!('message' in each)) return;
      const type = messageType(each.message);
      const records = this.values.asSet(this.havoc({ kind: 'Set', of: type }, span));
      const isOwn = (record: Symbolic): Term => this.values.equal(this.values.fields(type, record).get('from') ?? inexact(), frame.self);
      this.addSend(each.message, (record) => and(isOwn(record), records.has(record)), records.candidates, true, frame);
    });
    return this.havoc(call.type, span);
  }

  private statement(statement: Statement, frame: Frame): void {
    const { values } = this;
    switch (statement.kind) {
      case 'let': {
        const { name, type, span } = statement;
        const value = this.evaluate(statement.value, frame);
        // A set would otherwise be approximated again each time that it is asked about an element.
        const isNamed =
          !frame.isProperty && (value.kind === 'scalar' ? value.term.length > 32 : value.kind === 'set' && values.isFlat(value.of));
        frame.locals.set(name, { type, value: isNamed ? this.attempt(type, span, () => values.define(type, value)) : value });
        break;
      }
      case 'if':
        this.branch(this.condition(statement.condition, frame), statement.then, () => this.block(statement.otherwise, frame), frame);
        break;
      case 'match':
        this.match(statement, this.evaluate(statement.subject, frame), 0, frame);
        break;
      case 'return':
        if (statement.value) frame.returns.push({ path: frame.path, value: this.evaluate(statement.value, frame) });
        frame.path = FALSE;
        break;
      case 'assign':
        this.assign(statement, frame);
        break;
      case 'send':
      case 'broadcast':
      case 'reply-message':
        this.send(statement, frame);
        break;
      case 'for':
        this.loop(statement, frame);
        break;
      default:
        if (statement.kind === 'assert' && frame.checks) this.check(this.condition(statement.condition, frame), frame);
        // Timers can fire at any moment anyway. Events and answers to clients change no state.
        for (const each of expressionsOf(statement)) if (frame.checks || this.hasEffects(each)) this.evaluate(each, frame);
        if (statement.kind === 'call-used' && statement.variable !== null) {
          frame.locals.set(statement.variable, { type: { kind: 'Call' }, value: values.arbitrary({ kind: 'Call' }) });
        }
    }
  }

  private branch(test: Term, body: readonly Statement[], otherwise: () => void, frame: Frame): void {
    const { path } = frame;
    const condition = this.share(test, frame);
    const [yes, no] = [this.share(and(path, condition), frame), this.share(and(path, not(condition)), frame)];
    frame.path = yes;
    this.block(body, frame);
    const afterYes = frame.path;
    frame.path = no;
    otherwise();
    frame.path = afterYes === yes && frame.path === no ? path : this.share(or(afterYes, frame.path), frame);
  }

  private match(statement: Of<'match'>, subject: Symbolic, at: number, frame: Frame): void {
    const arm = statement.arms[at];
    if (!arm) return;
    for (const pattern of arm.patterns) this.refuseEffects(pattern);
    const fits = (): Symbolic => scalar('Bool', or(...arm.patterns.map((each) => this.values.equal(subject, this.evaluate(each, frame)))));
    const test = arm.patterns.length === 0 ? TRUE : termOf(this.attempt(BOOL, statement.span, fits));
    this.branch(test, arm.body, () => this.match(statement, subject, at + 1, frame), frame);
  }

  private typeOf({ kind, name }: Root, frame: Frame, span: Span): Type {
    const variable = kind === 'state' ? this.code.state.find((each) => each.name === name) : frame.locals.get(name);
    if (!variable) throw new Untranslatable(`\`${name}\` can't be assigned in a proof`, span);
    return variable.type;
  }

  private current({ kind, name }: Root, frame: Frame): Symbolic {
    return kind === 'state' ? this.read(name, frame) : (frame.locals.get(name)?.value ?? inexact());
  }

  /** Gives a variable a value on every path. */
  private overwrite(root: Root, value: Symbolic, frame: Frame, span: Span): void {
    if (root.kind === 'state') frame.assigned.set(root.name, value);
    else frame.locals.set(root.name, { type: this.typeOf(root, frame, span), value });
  }

  /** Gives a variable a value on the current path. */
  private store(root: Root, value: Symbolic, frame: Frame, span: Span): void {
    const { values } = this;
    const type = this.typeOf(root, frame, span);
    const old = this.current(root, frame);
    this.overwrite(
      root,
      this.attempt(type, span, () => values.define(type, values.pick(frame.path, value, old))),
      frame,
      span,
    );
  }

  private assign(statement: Of<'assign'>, frame: Frame): void {
    const { values } = this;
    const { place, span } = statement;
    const type = this.typeOf(place.root, frame, span);
    const value = this.evaluate(statement.value, frame);
    const keys = place.steps.map((step) => {
      if (step.kind === 'index') this.refuseEffects(step.index);
      return step.kind === 'index' ? this.evaluate(step.index, frame) : null;
    });
    const into = (whole: Symbolic, at: number): Symbolic => {
      const [step, key] = [place.steps[at], keys[at]];
      if (!step && statement.operator === 'set') return value;
      if (whole.kind === 'optional') return optional(into(whole.value ?? inexact(), at));
      if (!step) {
        const updated = this.updated(whole, statement, value);
        if (frame.checks && place.type.kind === 'Int') this.check(staysInRange(termOf(updated), [termOf(whole), termOf(value)]), frame);
        return updated;
      }
      if (step.kind === 'field') {
        const record: Type = { kind: 'Record', name: step.record };
        const fields = new Map(values.fields(record, whole));
        return values.record(record, [...fields.set(step.name, into(fields.get(step.name) ?? inexact(), at + 1)).values()]);
      }
      const isNewEntry = at === keys.length - 1 && statement.operator === 'set';
      if (key && whole.kind === 'map' && !isNewEntry) this.check(whole.has(key), frame);
      if (key && whole.kind === 'map') return values.put(whole, key, into(whole.get(key), at + 1));
      if (!key || whole.kind !== 'list') inexact();
      this.check(isIndex(termOf(key), whole.size), frame);
      const item = into(whole.at(termOf(key)), at + 1);
      return { ...whole, at: (index) => values.pick(`(= ${index} ${termOf(key)})`, item, whole.at(index)) };
    };
    if (frame.checks && !values.nodes && place.type.kind === 'Duration') refuseFallibleStatement(statement);
    const old = this.current(place.root, frame);
    this.store(
      place.root,
      this.attempt(type, span, () => values.define(type, into(old, 0))),
      frame,
      span,
    );
  }

  /** The result of `+=` or `-=`. */
  private updated(old: Symbolic, { place, operator, value: { type } }: Of<'assign'>, value: Symbolic): Symbolic {
    const { values } = this;
    const isAdded = operator === 'add';
    if (place.type.kind === 'Int') return scalar('Int', `(${isAdded ? '+' : '-'} ${termOf(old)} ${termOf(value)})`);
    const element = place.type.kind === 'Map' ? place.type.key : 'of' in place.type ? place.type.of : inexact();
    const isElement = isSameType(type, element);
    if (!isElement && !isSameType(type, place.type)) inexact();
    if (old.kind === 'list' && isAdded)
      return values.concatenate(old, isElement ? { ...old, size: '1', maxSize: 1, at: () => value } : value);
    if (old.kind !== 'set' && (old.kind !== 'map' || isAdded || !isElement)) inexact();
    const given = isElement ? setOf(element, (key) => values.equal(key, value), [value]) : values.asSet(value);
    if (isAdded) return { ...old, has: (key) => or(old.has(key), given.has(key)), candidates: candidatesOf(old, given) };
    return { ...old, has: (key) => and(old.has(key), not(given.has(key))) };
  }

  private send(statement: Extract<Statement, { message: string }>, frame: Frame): void {
    const { values } = this;
    const { message, span } = statement;
    const declared = this.code.messages.find(({ name }) => name === message)?.fields ?? [];
    const fields = statement.fields.flatMap((each, at) => {
      const { type } = declared[at] ?? each;
      const value = values.isFlat(type) || this.hasEffects(each) ? this.evaluate(each, frame) : null;
      return value && values.isFlat(type) ? [this.attempt(type, span, () => values.define(type, value))] : [];
    });
    const nodes: Type = { kind: 'Set', of: NODE };
    const written: Expression = statement.kind === 'send' ? statement.target : { kind: 'given', name: 'peers', type: nodes, span };
    const target = statement.kind === 'reply-message' ? (frame.sender ?? this.havoc(NODE, span)) : this.evaluate(written, frame);
    const targets = values.asSet(this.attempt(nodes, span, () => values.define(nodes, values.asSet(target))));
    const type = messageType(message);
    const sentTo = (to: Symbolic): Symbolic => values.record(type, [frame.self, to, ...fields]);
    const has = (record: Symbolic): Term => {
      const to = values.fields(type, record).get('to') ?? inexact();
      return and(targets.has(to), values.equal(record, sentTo(to)));
    };
    this.addSend(message, has, values.nodes?.map(sentTo), written.type.kind === 'List', frame);
  }

  /** Adds the messages that are sent on the current path, in any iteration of the loops around it. */
  private addSend(
    message: string,
    has: (record: Symbolic) => Term,
    candidates: readonly Symbolic[] | undefined,
    mayRepeat: boolean,
    frame: Frame,
  ): void {
    const { values } = this;
    const loops = [...values.signature.bound];
    const of = messageType(message);
    const sent = values.asSet(
      values.define(
        { kind: 'Set', of },
        setOf(of, (record) => and(frame.path, has(record))),
      ),
    );
    const records = setOf(of, (record) => quantified('exists', loops, sent.has(record)), loops.length === 0 ? candidates : undefined);
    frame.sends.push({ message, records, mayRepeat: mayRepeat || loops.length > 0 });
  }

  /**
   * Runs the body once, for any iteration. A collection that each iteration touches only at its own key stays exact. All other
   * variables that the loop assigns have arbitrary values in it and after it.
   */
  private loop(loop: Loop, frame: Frame): void {
    const { values } = this;
    const { span } = loop;
    const domain = this.evaluate(loop.domain, frame);
    const keys = (domain.kind === 'set' || domain.kind === 'map') && values.isFlat(domain.of) ? domain : null;
    const collection = loop.domain.type;
    const element = collection.kind === 'Map' ? collection.key : 'of' in collection ? collection.of : collection;
    const variables = assignedBy(loop, this.code).map((root) => {
      const type = this.typeOf(root, frame, span);
      const old = this.current(root, frame);
      const isKeyed =
        keys !== null && (old.kind === 'set' || old.kind === 'map') && isSameType(old.of, keys.of) && isKeyedBy(loop, root, this.code);
      return { root, type, old, isKeyed };
    });
    const exits: Of<'return'>[] = [];
    walkStatements(loop.body, (each) => each.kind === 'return' && exits.push(each));
    const maybe = (): Term => termOf(this.havoc(BOOL, span));
    const { path } = frame;
    const outer = [...values.signature.bound];
    const returned = frame.returns.length;
    const results = values.binding(keys?.of ?? INT, (iteration) => {
      const value = keys ? iteration : domain.kind === 'list' ? domain.at(termOf(iteration)) : this.havoc(element, span);
      const isElement =
        domain.kind === 'list' ? isIndex(termOf(iteration), domain.size) : 'has' in domain ? this.isIn(value, domain, span) : TRUE;
      const isRun = exits.length > 0 || (!keys && domain.kind !== 'list') ? maybe() : TRUE;
      frame.locals.set(loop.variable, { type: element, value });
      frame.path = this.share(and(path, isElement, isRun), frame);
      for (const { root, type, isKeyed } of variables) if (!isKeyed) this.overwrite(root, this.havoc(type, span), frame, span);
      this.block(loop.body, frame);
      return variables.map(({ root, type, isKeyed }) => (isKeyed ? values.defineFunction(type, this.current(root, frame)) : null));
    });
    frame.path = path;
    for (const [at, { root, type, old }] of variables.entries()) {
      const result = results[at];
      this.overwrite(root, old, frame, span);
      if (!result || !keys || !('has' in old)) this.store(root, this.havoc(type, span), frame, span);
      else {
        const after = (key: Symbolic): Symbolic => result([...outer, ...values.scalars(keys.of, key)]);
        const get = (key: Symbolic): Symbolic => (after(key) as typeof old & { kind: 'map' }).get(key);
        const has = (key: Symbolic): Term => values.asSet(after(key)).has(key);
        this.store(root, { ...old, has, candidates: candidatesOf(old, keys), ...(old.kind === 'map' && { get }) }, frame, span);
      }
    }
    if (exits.length === 0) return;
    const isFinished = maybe();
    const result = exits[0]?.value?.type;
    const resultType = this.code.functions.find(({ name }) => name === frame.calls.at(-1))?.result;
    frame.returns.length = returned;
    if (result && resultType) frame.returns.push({ path: and(path, not(isFinished)), value: this.havoc(resultType, span) });
    frame.path = this.share(and(path, isFinished), frame);
  }

  private isIn(value: Symbolic, collection: Symbolic, span: Span): Term {
    return termOf(this.attempt(BOOL, span, () => scalar('Bool', this.values.asSet(collection).has(value))));
  }
}
