import { expand } from '../../../src/language/model/expand/expand.ts';
import type { LemmasCode } from '../../../src/language/model/lemmas.ts';
import type { System } from '../../../src/language/model/system.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { triggerName } from '../../../src/language/model/trigger-names.ts';
import type { Type } from '../../../src/language/model/types.ts';
import { escaped, integer, or, same } from '../../../src/tools/prover/formula.ts';
import { RandomWalk, type WalkMessage, type WalkStep } from '../../../src/tools/prover/random-walk.ts';
import { Queries } from '../../../src/tools/prover/solver.ts';
import { messageType } from '../../../src/tools/prover/statements.ts';
import { type Step, TransitionSystem } from '../../../src/tools/prover/transition-system.ts';
import { type ListValue, type MapValue, optional, type Symbolic, scalar, setOf, termOf } from '../../../src/tools/prover/values.ts';
import { checked } from './support.ts';
import { z3 } from './z3.ts';

// biome-ignore lint/suspicious/noExplicitAny: parsed canonical texts, whose shape the type beside them gives
type Plain = any;

class Comparison {
  readonly logic: TransitionSystem;
  readonly walk: RandomWalk;
  readonly nodes: Symbolic[];
  private readonly system: System;

  constructor(text: string) {
    const { lemmas, systems } = checked(text);
    this.system = expand(systems[0] as SystemCode).system as System;
    this.logic = new TransitionSystem(lemmas[0] as LemmasCode);
    this.walk = new RandomWalk(this.system, 0);
    this.nodes = this.walk.members.map((node) => scalar('Node', this.logic.values.signature.declareFunction(`real.${node}`, [], 'Node')));
  }

  /** What the deployment makes of the symbols that a proof leaves open. */
  deployment(): string[] {
    const { values, quorums, translator, code } = this.logic;
    const { roles, arguments: given } = this.system.deployments[0] as System['deployments'][number];
    const ballots = code.records.map(({ name }) => ({ kind: 'Record', name }) as const).filter((type) => values.isBallot(type));
    const parameters = code.parameters.filter(({ type }) => ['Int', 'Bool'].includes(type.kind));
    return [
      `(= n ${this.nodes.length})`,
      `(forall ((p Node)) ${or(...this.nodes.map((node) => same('p', termOf(node))))})`,
      ...this.nodes.flatMap((node, at) => [
        quorums.isHonest(node),
        same(values.rank(termOf(node)), String(at)),
        ...roles.map(({ name, nodes }) => same(translator.hasRole(name, node), String(nodes.includes(at)))),
      ]),
      ...ballots
        .map((type) => `(${values.ballot(type).make} r p)`)
        .map((made) => `(forall ((r Int)(p Node)) (! (= ${made} (+ (* 3 r) (rank p))) :pattern (${made})))`),
      ...parameters.map(({ name, type }) =>
        values.equal(
          values.unknown(type, `parameter.${escaped(name)}`, []),
          this.constant(type, given.find((each) => each.name === name)?.value),
        ),
      ),
    ];
  }

  constant(type: Type, plain: Plain): Symbolic {
    const { values, code } = this.logic;
    const fields =
      type.kind === 'Record' && (values.isBallot(type) || values.fieldsOf(type))
        ? code.records.find(({ name }) => name === type.name)?.fields
        : null;
    if (fields)
      return values.record(
        type,
        fields.map((field, at) => this.constant(field.type, plain[at])),
      );
    if (type.kind === 'Optional')
      return plain === null ? { kind: 'optional', isSome: 'false', value: null } : optional(this.constant(type.of, plain));
    if (type.kind === 'Node') return this.nodes[plain] as Symbolic;
    if (type.kind === 'Int' || type.kind === 'Bool') return scalar(type.kind, type.kind === 'Int' ? integer(plain) : String(plain));
    if (type.kind === 'Enum')
      return scalar(
        values.sortOf(type),
        `${values.sortOf(type)}.${escaped(code.enums.find(({ name }) => name === type.name)?.members[plain] ?? '')}`,
      );
    if (type.kind === 'Set' && values.isFlat(type.of)) return this.set(type.of, plain);
    if (type.kind === 'List') {
      const empty: ListValue = { kind: 'list', of: type.of, size: '0', at: () => values.blank(type.of) };
      return plain.reduce(
        (list: Symbolic, item: Plain) => values.concatenate(list, { ...empty, size: '1', at: () => this.constant(type.of, item) }),
        empty,
      );
    }
    if (type.kind !== 'Map' || !values.isFlat(type.key)) return values.literal(type, JSON.stringify(plain));
    const empty: MapValue = { kind: 'map', of: type.key, has: () => 'false', get: () => values.blank(type.value) };
    return plain.reduce(
      (map: MapValue, [key, value]: Plain) => values.put(map, this.constant(type.key, key), this.constant(type.value, value)),
      empty,
    );
  }

  set(of: Type, items: Plain[]): Symbolic {
    return setOf(of, (key) => or(...items.map((item) => this.logic.values.equal(key, this.constant(of, item)))));
  }

  plain(value: unknown, type: Type): Plain {
    const text = this.walk.program.canonical(value, type);
    return type.kind === 'Duration' || type.kind === 'Real' ? Number(text) : JSON.parse(text);
  }

  stateOf(node: number): Plain[] {
    return this.logic.code.state.map(({ type }, at) => this.plain(this.walk.instances[node]?.read(at), type));
  }

  /** The record of a message in `sent`, with the message's name before it. */
  record(name: string, from: number, to: number, fields: readonly unknown[]): Plain[] {
    const declared = this.logic.code.messages.find((each) => each.name === name)?.fields ?? [];
    return [name, from, to, ...declared.flatMap(({ type }, at) => (this.logic.values.isFlat(type) ? [this.plain(fields[at], type)] : []))];
  }

  /** A node can have a handler in each of two roles, which a proof takes as two steps. */
  stepsFor({ kind, name, node }: WalkStep): Step[] {
    const { roles } = this.system.deployments[0] as System['deployments'][number];
    const plays = (role: string | null) => role === null || roles.some((each) => each.name === role && each.nodes.includes(node));
    return this.logic.steps.filter((step) =>
      kind === 'crash'
        ? step.kind === kind
        : step.handlers.some(({ trigger, role }) => trigger.kind === kind && triggerName(trigger) === (name ?? kind) && plays(role)),
    );
  }

  /** Says that the step leads from one state to the other, and sends exactly these messages. */
  formulas(taken: WalkStep, step: Step, before: Plain[], after: Plain[], sent: readonly WalkMessage[]): string[] {
    const { values, code, self, sender } = this.logic;
    const { program } = this.walk;
    const received = taken.kind === 'message' ? [this.record(taken.name ?? '', taken.sender ?? 0, taken.node, taken.fields ?? [])] : [];
    const sends = sent.map(({ message, from, to, payload }) =>
      this.record(program.messages[message]?.name ?? '', from, to, program.fieldsOf(message, payload)),
    );
    const worlds = [
      { world: this.logic.before, state: before, messages: received },
      { world: step.after, state: after, messages: [...received, ...sends] },
    ];
    return [
      step.guard,
      values.equal(self, this.nodes[taken.node] as Symbolic),
      values.equal(sender, this.nodes[taken.sender ?? 0] as Symbolic),
      ...step.inputs.map(({ type, value }, at) => values.equal(value, this.constant(type, this.plain(taken.fields?.[at], type)))),
      ...worlds.flatMap(({ world, state, messages }) => [
        ...code.state.map(({ name, type }, at) => values.equal(world.state(name, self), this.constant(type, state[at]))),
        ...code.messages.map(({ name }) =>
          values.equal(
            world.sent(name),
            this.set(
              messageType(name),
              messages.filter(([each]) => each === name).map((each) => each.slice(1)),
            ),
          ),
        ),
      ]),
    ];
  }
}

/** Compares up to `most` steps, each of which changes other variables or sends other messages than the ones before. */
export async function compare(text: string, most: number, repeats = 1, controls = 2) {
  const comparison = new Comparison(text);
  const { walk, logic } = comparison;
  const queries = new Queries(logic, await z3(), 60_000);
  queries.addCounting();
  const deployment = comparison.deployment();
  const seen: string[] = [];
  const result = { contradicted: [] as string[], compared: 0, confirmed: 0, noticed: 0 };
  for (let seed = 1; seed <= 12 && seen.length < most; seed++) {
    const states: Plain[][] = [];
    let known = 0;
    for (const taken of walk.steps(seed, 50)) {
      if (!taken) states.push(...walk.members.map((node) => comparison.stateOf(node)));
      if (!taken) continue;
      const [before, after, sent] = [states[taken.node] as Plain[], comparison.stateOf(taken.node), walk.sent.slice(known)];
      states[taken.node] = after;
      known = walk.sent.length;
      const [step, second] = comparison.stepsFor(taken);
      const changed = logic.code.state.filter((_, at) => JSON.stringify(before[at]) !== JSON.stringify(after[at])).map(({ name }) => name);
      const kind = `${step?.name} changes ${changed} and sends ${[...new Set(sent.map(({ message }) => message))]}`;
      if (!step && changed.length + sent.length > 0) result.contradicted.push(`no step stands for ${taken.kind}, which changes ${changed}`);
      if (
        !step ||
        second ||
        changed.length + sent.length === 0 ||
        seen.filter((each) => each === kind).length >= repeats ||
        seen.length >= most
      )
        continue;
      seen.push(kind);
      const answer = queries.check([...deployment, ...comparison.formulas(taken, step, before, after, sent)]);
      if (answer === 'unsat') result.contradicted.push(`${kind}: ${JSON.stringify([taken.fields, before, after])}`);
      result.compared++;
      result.confirmed += Number(answer === 'sat');
      if (result.noticed < controls)
        result.noticed += Number(queries.check([...deployment, ...comparison.formulas(taken, step, before, before, [])]) === 'unsat');
    }
  }
  return result;
}
