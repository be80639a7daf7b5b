import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Span } from '../../base/source.ts';
import type { Expression, ProtocolCode, Statement } from '../../language/model/code.ts';
import { sentMessageOf } from '../../language/model/lemmas.ts';
import type { Type } from '../../language/model/types.ts';
import { undeliveredMessageOf } from '../../language/model/undelivered.ts';
import { childrenOf, draws, walkWithCalls } from '../../language/model/walk.ts';
import { refuseFallible, refuseFallibleStatement } from './fallible.ts';
import { and, escaped, FALSE, implies, not, or, quantified, type Term, TRUE, tokensOf } from './formula.ts';
import { type Approximation, type Frame, frameOf, Untranslatable } from './frame.ts';
import { translateLiteral } from './literals.ts';
import { isElementIfAny, translateMethod } from './methods.ts';
import { mayOverflow, staysInRange } from './overflow.ts';
import type { Family, Quorums, Universe } from './quorums.ts';
import { translateShare } from './shares.ts';
import { freeLocalsOf, positiveLiteral } from './syntax.ts';
import {
  BOOL,
  candidatesOf,
  INT,
  Inexact,
  inexact,
  isIndex,
  type MapValue,
  NODE,
  optional,
  type Symbolic,
  scalar,
  setOf,
  termOf,
  type Values,
} from './values.ts';

type Of<Kind extends Expression['kind']> = Extract<Expression, { kind: Kind }>;

/** Every call is inlined, so the work has to be limited. These count evaluated expressions and declared symbols. */
const [maxWork, maxSymbols] = [2_000_000, 30_000];
const mirrored: Readonly<Record<string, string>> = { '<': '>', '>': '<', '<=': '>=', '>=': '<=', '==': '==', '!=': '!=' };

const bool = (term: Term): Symbolic => scalar('Bool', term);

/** Translates expressions. What it can't translate becomes an arbitrary value, which only adds behavior, so a proof still holds. */
export abstract class Expressions {
  readonly approximations: Approximation[] = [];
  private readonly constants = new Map<string, Symbolic>();
  private readonly fixedSymbols = new Map<string, string>();
  private work = 0;

  constructor(
    readonly code: ProtocolCode,
    readonly values: Values,
    readonly quorums: Quorums,
  ) {}

  protected abstract call(expression: Of<'call'>, frame: Frame): Symbolic;

  /** Visits an expression and the functions that it calls. */
  protected walk(call: Expression, visit: (statement: Statement) => void = () => {}, visitPart?: (part: Expression) => void): void {
    const bodyOf = (name: string): readonly Statement[] => this.code.functions.find((each) => each.name === name)?.body ?? [];
    walkWithCalls([{ kind: 'do', call, span: call.span }], bodyOf, visit, visitPart);
  }

  /** Whether the code assigns a state variable or sends a message, itself or in a function. */
  protected hasEffects(expression: Expression): boolean {
    let found = false;
    this.walk(expression, (each) => {
      found ||= 'message' in each || (each.kind === 'assign' && each.place.root.kind === 'state');
    });
    return found;
  }

  evaluate(expression: Expression, frame: Frame): Symbolic {
    const { type, span } = expression;
    if (++this.work > maxWork || this.values.signature.size > maxSymbols)
      throw new Untranslatable('the protocol is too large once its functions are inlined', span);
    try {
      const value = this.translate(expression, frame);
      if (type.kind === 'Optional') return optional(value);
      // The type checker has ruled out `none` here.
      return value.kind === 'optional' && type.kind !== 'Never' ? (value.value ?? this.values.blank(type)) : value;
    } catch (error) {
      if (!(error instanceof Inexact)) throw error;
      this.refuseEffects(expression);
      if (frame.checks && !this.values.nodes) this.walk(expression, refuseFallibleStatement, refuseFallible);
      return this.approximate(expression, frame);
    }
  }

  protected refuseEffects(expression: Expression): void {
    if (!this.hasEffects(expression)) return;
    throw new Untranslatable(
      'a function in this expression changes state or sends messages; call it on a line of its own',
      expression.span,
    );
  }

  condition(expression: Expression, frame: Frame): Term {
    return termOf(this.evaluate(expression, frame));
  }

  /** An arbitrary value in place of the result of some code. */
  havoc(type: Type, span: Span): Symbolic {
    const symbol = this.values.signature.fresh('any');
    this.approximations.push({ symbol, span, isFixed: false });
    return this.values.arbitrary(type, symbol);
  }

  attempt(type: Type, span: Span, compute: () => Symbolic): Symbolic {
    try {
      return compute();
    } catch (error) {
      if (!(error instanceof Inexact)) throw error;
      return this.havoc(type, span);
    }
  }

  /** Code that always has the same value for the same local variables becomes an uninterpreted function of them. */
  private approximate(expression: Expression, frame: Frame): Symbolic {
    const { values } = this;
    const { type, span } = expression;
    const free = this.freeLocals(expression, frame)?.map((name) => ({ name, ...frame.locals.get(name) }));
    if (!free) return this.havoc(type, span);
    return this.attempt(type, span, () => {
      const parts = free.flatMap((each) =>
        each.type && each.value && values.isFlat(each.type) ? values.scalars(each.type, each.value) : inexact(),
      );
      const text = JSON.stringify([expression, free.map((each) => each.type)], (key, part) => {
        const at = part?.kind === 'local' ? free.findIndex(({ name }) => name === part.name) : -1;
        return key === 'span' ? undefined : at < 0 ? part : [at, part.type];
      });
      const symbol = getOrInsert(this.fixedSymbols, text, () => values.signature.fresh('fixed'));
      this.approximations.push({ symbol, span, isFixed: true });
      return values.unknown(type, symbol, parts);
    });
  }

  /** The local variables that an expression reads. Null if its value also depends on the node, the state or chance, or if it has effects. */
  private freeLocals(expression: Expression, frame: Frame): string[] | null {
    const areMembersFixed = !(frame.isProperty && this.quorums.cast.hasByzantine);
    let isFixed = !this.hasEffects(expression);
    const visit = (part: Expression): void => {
      if (part.kind === 'given') isFixed &&= part.name === 'n' || (part.name === 'members' && areMembersFixed);
      else if (part.kind === 'role') isFixed &&= areMembersFixed && !part.name.includes('.');
      else if (part.kind === 'intrinsic') isFixed &&= !draws(part) && part.name !== 'sign';
      else isFixed &&= part.kind !== 'state' && part.kind !== 'remote-state' && !('name' in part && part.name.includes('.'));
    };
    this.walk(expression, undefined, visit);
    return isFixed ? [...new Set(freeLocalsOf(expression))] : null;
  }

  private isConstant(expression: Expression, frame: Frame): boolean {
    return this.freeLocals(expression, frame)?.length === 0;
  }

  /** Evaluates code that has one value everywhere, outside of all quantifiers and only once. */
  private constant(expression: Expression, frame: Frame): Symbolic {
    const { values } = this;
    if (frame.checks) this.evaluate(expression, frame);
    const key = JSON.stringify(expression, (name, part) => (name === 'span' ? undefined : part));
    const compute = (): Symbolic => {
      const value = this.evaluate(expression, frameOf(frame.world, frame.self));
      return value.kind === 'set' && values.isFlat(value.of)
        ? this.attempt(expression.type, expression.span, () => values.define(expression.type, value))
        : value;
    };
    return getOrInsert(this.constants, key, () => values.signature.within([], compute));
  }

  /** Names a long condition, so that formulas share it. */
  protected share(term: Term, frame: Frame): Term {
    return term.length < 32 || frame.isProperty ? term : termOf(this.values.define(BOOL, bool(term)));
  }

  protected check(condition: Term, frame: Frame): void {
    frame.checks?.push(quantified('forall', this.values.signature.bound, implies(frame.path, condition)));
  }

  /** Evaluates code that runs only if a condition holds. */
  private guarded(guard: Term, expression: Expression, frame: Frame): Symbolic {
    const isNeeded = frame.checks !== null || this.hasEffects(expression);
    return this.evaluate(expression, isNeeded ? { ...frame, path: this.share(and(frame.path, guard), frame) } : frame);
  }

  read(variable: string, frame: Frame): Symbolic {
    return frame.assigned.get(variable) ?? frame.world.state(variable, frame.self);
  }

  hasRole(role: string, node: Symbolic): Term {
    const name = this.values.signature.declareFunction(`role.${escaped(role)}`, ['Node'], 'Bool');
    return and(this.quorums.isMember(node), `(${name} ${termOf(node)})`);
  }

  private translate(expression: Expression, frame: Frame): Symbolic {
    const { values, quorums } = this;
    const { type } = expression;
    const evaluate = (part: Expression): Symbolic => this.evaluate(part, frame);
    // A name with a dot belongs to a used protocol.
    if ('name' in expression && expression.name.includes('.')) inexact();
    switch (expression.kind) {
      case 'literal':
        return translateLiteral(expression, values);
      case 'local':
        return frame.locals.get(expression.name)?.value ?? inexact();
      case 'state':
        return this.read(expression.name, frame);
      case 'remote-state': {
        const node = evaluate(expression.node);
        this.check(quorums.isHonest(node), frame);
        return frame.world.state(expression.name, node);
      }
      case 'parameter':
        return values.unknown(
          this.code.parameters.find(({ name }) => name === expression.name)?.type ?? inexact(),
          `parameter.${escaped(expression.name)}`,
          [],
        );
      case 'constant':
        // The replica set of a partition differs from the value that stands for it in the code.
        if (expression.name === this.code.sharding?.name) inexact();
        // A deployment doesn't start if one of its constants fails.
        return this.constant(this.code.constants.find(({ name }) => name === expression.name)?.value ?? inexact(), {
          ...frame,
          checks: null,
        });
      case 'enum': {
        const sort = values.sortOf({ kind: 'Enum', name: expression.enum });
        return sort.startsWith('enum.') ? scalar(sort, `${sort}.${escaped(expression.member)}`) : inexact();
      }
      case 'role':
        return setOf(NODE, (node) => and(this.hasRole(expression.name, node), frame.isProperty ? quorums.isHonest(node) : TRUE));
      case 'given':
        if (expression.name === 'self') return frame.self;
        if (expression.name === 'members') return setOf(NODE, frame.isProperty ? quorums.isHonest : quorums.isMember);
        if (expression.name === 'peers') return setOf(NODE, (node) => and(quorums.isMember(node), not(values.equal(node, frame.self))));
        return type.kind === 'Int' && ['n', 'byzantine', 'wiped'].includes(expression.name) ? scalar('Int', expression.name) : inexact();
      case 'unary': {
        const operand = termOf(evaluate(expression.operand));
        return expression.operator === 'not' ? bool(not(operand)) : type.kind === 'Int' ? scalar('Int', `(- ${operand})`) : inexact();
      }
      case 'binary':
        return this.binary(expression, frame);
      case 'conditional': {
        const condition = this.share(this.condition(expression.condition, frame), frame);
        return values.pick(
          condition,
          this.guarded(condition, expression.then, frame),
          this.guarded(not(condition), expression.otherwise, frame),
        );
      }
      case 'quantifier': {
        this.refuseEffects(expression.body);
        const domain = evaluate(expression.domain);
        const holds = (value: Symbolic, isElement: Term): Term => {
          const locals = new Map(frame.locals).set(expression.variable, { type: 'of' in domain ? domain.of : inexact(), value });
          return termOf(this.guarded(isElement, expression.body, { ...frame, locals }));
        };
        return bool(values.over(expression.quantifier, domain, holds));
      }
      case 'call':
        return this.call(expression, frame);
      case 'field': {
        const { object, name } = expression;
        // The variable of an operation is a call, so its arguments are locals of their own.
        const argument = object.kind === 'local' ? frame.locals.get(`${object.name}.${name}`) : undefined;
        return argument?.value ?? values.fields(object.type, evaluate(object)).get(name) ?? inexact();
      }
      case 'index': {
        const [object, index] = [evaluate(expression.object), evaluate(expression.index)];
        if (object.kind !== 'map' && (object.kind !== 'list' || expression.index.type.kind !== 'Int')) inexact();
        this.check(object.kind === 'map' ? object.has(index) : isIndex(termOf(index), object.size), frame);
        return object.kind === 'map' ? object.get(index) : object.at(termOf(index));
      }
      case 'record':
        return values.record({ kind: 'Record', name: expression.record }, expression.fields.map(evaluate));
      case 'with': {
        const fields = new Map(values.fields(expression.object.type, evaluate(expression.object)));
        for (const { name, value } of expression.updates) fields.set(name, evaluate(value));
        return values.record(expression.object.type, [...fields.values()]);
      }
      case 'set':
      case 'list': {
        const items = expression.items.map(evaluate);
        const of = 'of' in type ? type.of : inexact();
        if (expression.kind === 'set') return setOf(of, (key) => or(...items.map((item) => values.equal(key, item))), items);
        const at = (index: Term): Symbolic =>
          items.reduce((rest, item, i) => values.pick(`(= ${index} ${i})`, item, rest), items[0] ?? values.blank(of));
        return { kind: 'list', of, size: String(items.length), at };
      }
      case 'map': {
        if (type.kind !== 'Map') inexact();
        const empty: MapValue = { kind: 'map', of: type.key, has: () => FALSE, get: () => values.blank(type.value), candidates: [] };
        return expression.entries.reduce((map, { key, value }) => values.put(map, evaluate(key), evaluate(value)), empty);
      }
      case 'convert':
        return expression.conversion === 'to-optional' || expression.conversion === 'range-to-list'
          ? evaluate(expression.value)
          : inexact();
      case 'intrinsic':
        return this.intrinsic(expression, frame);
      case 'method':
        return this.method(expression, frame);
      default:
        return inexact();
    }
  }

  private intrinsic(expression: Of<'intrinsic'>, frame: Frame): Symbolic {
    const { values } = this;
    const { name, arguments: given } = expression;
    if ((name === 'min' || name === 'max') && given.length > 1) {
      const all = given.map((each) => this.evaluate(each, frame));
      return all.reduce((a, b) => values.pick(name === 'min' ? values.less(a, b) : values.less(b, a), a, b));
    }
    const isChoice = (name === 'choose' && given.length === 1) || (name === 'random' && expression.type.kind === 'Int');
    return isChoice ? this.someElement(expression, this.evaluate(given[0] as Expression, frame), frame) : inexact();
  }

  /** An arbitrary element of a collection. */
  private someElement(expression: Expression, collection: Symbolic, frame: Frame): Symbolic {
    const { values } = this;
    const { signature } = values;
    if (!('of' in collection) || !values.isFlat(collection.of)) inexact();
    if (frame.checks)
      this.check(
        values.over('exists', collection, () => TRUE),
        frame,
      );
    const isConstant = this.isConstant(expression, frame);
    const element = draws(expression)
      ? values.arbitrary(collection.of)
      : isConstant
        ? this.approximate(expression, frame)
        : this.havoc(collection.of, expression.span);
    // All uses of a constant share its symbol, so the fact must not depend on the path to this use, as an inlined function does.
    const whole = isConstant ? this.constant(childrenOf(expression)[0] as Expression, frame) : collection;
    const fact = quantified('forall', signature.bound, isElementIfAny(whole, element, values));
    for (const { term } of values.scalars(collection.of, element)) signature.addFact(tokensOf(term)[0] ?? '', fact);
    return element;
  }

  private binary(expression: Of<'binary'>, frame: Frame): Symbolic {
    const { values } = this;
    const { operator, left, right, type } = expression;
    if (operator === 'and' || operator === 'or' || operator === 'implies') {
      const first = this.condition(left, frame);
      return bool({ and, or, implies }[operator](first, termOf(this.guarded(operator === 'or' ? not(first) : first, right, frame))));
    }
    const counted =
      operator in mirrored
        ? (this.counting(left, operator, right, frame) ?? this.counting(right, mirrored[operator] ?? '', left, frame))
        : null;
    if (counted) return bool(counted);
    const [a, b] = [this.evaluate(left, frame), this.evaluate(right, frame)];
    if (operator === '==' || operator === '!=') return bool(operator === '==' ? values.equal(a, b) : not(values.equal(a, b)));
    if (operator === '<' || operator === '>') return bool(operator === '<' ? values.less(a, b) : values.less(b, a));
    if (operator === '<=' || operator === '>=') return bool(not(operator === '<=' ? values.less(b, a) : values.less(a, b)));
    if (operator === 'in') return bool(values.asSet(b).has(a));
    if (operator === '..') {
      if (left.type.kind !== 'Int' || right.type.kind !== 'Int') inexact();
      return { kind: 'elements', of: INT, has: (each) => and(not(values.less(each, a)), not(values.less(b, each))) };
    }
    if (type.kind === 'List' && operator === '+') return values.concatenate(a, b);
    if (type.kind === 'Set' && a.kind === 'set' && b.kind === 'set') {
      if (operator === '|' || operator === '+') return setOf(type.of, (key) => or(a.has(key), b.has(key)), candidatesOf(a, b));
      if (operator === '&') return setOf(type.of, (key) => and(a.has(key), b.has(key)), a.candidates ?? b.candidates);
      if (operator === '\\' || operator === '-') return setOf(type.of, (key) => and(a.has(key), not(b.has(key))), a.candidates);
    }
    if (type.kind !== 'Int' || left.type.kind !== 'Int' || right.type.kind !== 'Int') inexact();
    const isLinear = operator === '+' || operator === '-' || (operator === '*' && (left.kind === 'literal' || right.kind === 'literal'));
    const divides = operator === '/' || operator === 'mod';
    const result = `(${operator === '/' ? 'div' : operator} ${termOf(a)} ${termOf(b)})`;
    if (frame.checks && mayOverflow(expression)) this.check(staysInRange(result, [termOf(a), termOf(b)], [left, right]), frame);
    if (isLinear || (divides && positiveLiteral(right))) return scalar('Int', result);
    if (!divides && operator !== '*') inexact();
    if (divides) this.check(`(distinct ${termOf(b)} 0)`, frame);
    this.refuseEffects(expression);
    return this.approximate(expression, frame);
  }

  /** Compares the size of a set, or a multiple of it, with a constant. Null if the comparison has another form. */
  private counting(counted: Expression, operator: string, bound: Expression, frame: Frame): Term | null {
    const { values, quorums } = this;
    const product = counted.kind === 'binary' && counted.operator === '*' ? [counted.left, counted.right] : [];
    const factor = product.map(positiveLiteral).find((each) => each !== null) ?? 1;
    const sized = product.some(positiveLiteral) ? product.find((each) => !positiveLiteral(each)) : counted;
    if (sized?.kind !== 'method' || (sized.method !== 'size' && sized.method !== 'count') || bound.type.kind !== 'Int') return null;
    if (frame.checks && mayOverflow(counted)) return null;
    const { type } = sized.receiver;
    const message = undeliveredMessageOf(sized.receiver);
    if ((type.kind !== 'Set' && type.kind !== 'Map' && !message) || this.isConstant(sized, frame) || !this.isConstant(bound, frame))
      return null;
    const set = values.asSet(this.evaluate(sized.method === 'count' ? { ...sized, method: 'filter', type } : sized.receiver, frame));
    const reaches = (more: number): Term => {
      const few = bound.kind === 'literal' ? Math.ceil(((bound.value as number) + more) / factor) : null;
      const isRepeated = (a: Symbolic): Term => (message ? `(> ${frame.world.copies(message, a)} 1)` : FALSE);
      const another = (a: Symbolic): Term =>
        or(
          isRepeated(a),
          values.over('exists', set, (b) => not(values.equal(a, b))),
        );
      if (few !== null && few <= 2) return few <= 0 ? TRUE : values.over('exists', set, few === 1 ? () => TRUE : another);
      if (set.of.kind !== 'Node') inexact();
      const value = termOf(this.constant(bound, frame));
      const total = more + factor === 1 ? value : `(+ ${value} ${more + factor - 1})`;
      return this.met(quorums.threshold(few === null ? (factor === 1 ? total : `(div ${total} ${factor})`) : String(few)), set, frame);
    };
    if (operator === '>=' || operator === '>') return reaches(operator === '>' ? 1 : 0);
    if (operator === '<' || operator === '<=') return not(reaches(operator === '<' ? 0 : 1));
    const isEqual = and(reaches(0), not(reaches(1)));
    return operator === '==' ? isEqual : not(isEqual);
  }

  private met(family: Family, nodes: Symbolic, frame: Frame): Term {
    const set = this.values.asSet(nodes);
    return frame.isProperty ? this.quorums.namedTest(family, set) : this.quorums.met(family, set);
  }

  private universe(expression: Expression, frame: Frame): Universe {
    const { values, quorums } = this;
    if (expression.type.kind !== 'Set' || expression.type.of.kind !== 'Node' || !this.isConstant(expression, frame)) inexact();
    if (expression.kind === 'given') return quorums.members;
    const nodes = values.asSet(this.constant(expression, frame));
    const key = JSON.stringify(['size', expression], (name, part) => (name === 'span' ? undefined : part));
    const size = getOrInsert(this.fixedSymbols, key, () => values.signature.fresh('size'));
    const count = values.nodes?.map((node) => `(ite ${nodes.has(node)} 1 0)`).join(' ');
    values.signature.declareFunction(size, [], 'Int', [count ? `(= ${size} (+ 0 ${count}))` : `(>= ${size} 0)`]);
    return quorums.universe({ nodes, size });
  }

  /** The family of a quorum system that never changes. */
  family(expression: Expression, frame: Frame): Family {
    const isNamed = (expression.kind === 'quorum' || expression.kind === 'parameter') && !expression.name.includes('.');
    const written = expression.kind === 'quorum' ? this.code.quorums.find(({ name }) => name === expression.name)?.value : expression;
    if (!written || written.kind === 'slices') inexact();
    if (written.kind === 'parameter' && written !== expression) return this.family(written, frame);
    const outside = isNamed ? frameOf(frame.world, frame.self) : frame;
    const [first, second] = written.kind === 'intrinsic' && ['majority', 'atleast'].includes(written.name) ? written.arguments : [];
    const nodes = second ?? first;
    if (first && nodes?.type.kind === 'Set' && nodes.type.of.kind === 'Node' && this.isConstant(written, outside)) {
      const universe = this.universe(nodes, outside);
      if (!second) return this.quorums.threshold(`(+ (div ${universe.size} 2) 1)`, universe);
      const least = first.type.kind === 'Real' ? translateShare(first, universe.size, this.code) : termOf(this.constant(first, outside));
      if (least !== null) return this.quorums.threshold(least, universe);
    }
    return isNamed ? this.quorums.named(expression.name) : inexact();
  }

  private undelivered(message: string, { world }: Frame): Symbolic {
    const sent = world.sent(message);
    const receiver = (record: Symbolic): Symbolic => this.values.fields(sent.of, record).get('to') ?? inexact();
    return {
      ...sent,
      kind: 'elements',
      has: (record) => and(this.quorums.isHonest(receiver(record)), `(> ${world.copies(message, record)} 0)`),
    };
  }

  private method(expression: Of<'method'>, frame: Frame): Symbolic {
    const { values } = this;
    const { method, receiver: object, arguments: given } = expression;
    const message = sentMessageOf(expression);
    if (message !== undefined) return { ...frame.world.sent(message), kind: 'elements' };
    const counted = undeliveredMessageOf(expression);
    if (counted !== undefined) return this.undelivered(counted, frame);
    const argument = (at: number, guard = TRUE): Symbolic => this.guarded(guard, given[at] ?? inexact(), frame);
    if (object.type.kind === 'Quorum')
      return method === 'met' && given.length === 1 ? bool(this.met(this.family(object, frame), argument(0), frame)) : inexact();
    if (object.type.kind === 'Set' && object.type.of.kind === 'Node' && this.isConstant(object, frame)) {
      if (method === 'size') return scalar('Int', this.universe(object, frame).size);
      if (method === 'first' && object.kind === 'given') return this.quorums.first();
    }
    const receiver = this.evaluate(object, frame);
    const [code] = given;
    if (code?.kind === 'lambda') this.refuseEffects(code.body);
    // A lambda is translated as a function of the element, which it isn't if it makes random choices.
    if (code?.kind === 'lambda') this.walk(code, undefined, (part) => draws(part) && inexact());
    // Sets apply their lambdas only when they are asked about an element, by which time variables may have changed.
    const frozen = { ...frame, assigned: new Map(frame.assigned), locals: new Map(frame.locals), checks: null };
    const lambda = (element: Symbolic, checked: Partial<Frame> = {}): Symbolic => {
      if (code?.kind !== 'lambda' || code.type.kind !== 'Function') inexact();
      const { parameters: types } = code.type;
      const passed = receiver.kind === 'map' && code.parameters.length === 2 ? [element, receiver.get(element)] : [element];
      const locals = new Map(frozen.locals);
      for (const [at, name] of code.parameters.entries())
        locals.set(name, { type: types[at] ?? inexact(), value: passed[at] ?? inexact() });
      return this.evaluate(code.body, { ...frozen, locals, ...checked });
    };
    if (frame.checks && code?.kind === 'lambda') {
      values.over(
        'forall',
        receiver,
        (element, isElement) => lambda(element, { checks: frame.checks, path: and(frame.path, isElement) }) && TRUE,
      );
    }
    const check = (condition: Term): void => this.check(condition, frame);
    const someElement = (): Symbolic => this.someElement(expression, receiver, frame);
    return translateMethod({ expression, receiver, argument, lambda: (element) => lambda(element), check, someElement }, values);
  }
}
