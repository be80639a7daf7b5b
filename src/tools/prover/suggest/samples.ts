import { getOrInsert } from '../../../base/get-or-insert.ts';
import { compileDeployment } from '../../../compiler/compile.ts';
import { RuntimeFailure } from '../../../compiler/program.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { isFlat } from '../../../language/model/lemmas.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';
import type { RandomWalk, WalkMessage } from '../random-walk.ts';
import type { Static } from './statics.ts';
import { isPlain, type Vocabulary } from './vocabulary.ts';

/** A value. Nodes and enum members are numbers, and records, collections and the entries of maps are arrays. */
export type Plain = boolean | number | string | null | readonly Plain[];

/** A state of the whole system, from a run or from a model of the solver. */
export interface Sample {
  /** The honest members, and the others. */
  readonly members: readonly number[];
  readonly byzantine: readonly number[];
  /** By node, and then by the variable's position in the vocabulary. */
  readonly state: readonly (readonly Plain[])[];
  /** The records of `sent(…)`, by the message's position in the vocabulary. */
  readonly sent: readonly (readonly Plain[])[];
  /** Sets of nodes among the arguments must be in ascending order. */
  staticValue(fixed: Static, given: readonly Plain[]): Plain;
}

export const itemsOf = (value: Plain | undefined): readonly Plain[] => (Array.isArray(value) ? value : []);

export function isSame(a: Plain | undefined, b: Plain | undefined): boolean {
  return a === b || (Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((item, at) => isSame(item, b[at])));
}

const [walks, walkLength, stepsPerSample] = [40, 80, 8];

/** States of random runs of one deployment. */
export function* samplesOf(walk: RandomWalk, { variables, messages }: Vocabulary, statics: readonly Static[]): Generator<Sample> {
  const { program, members, code } = walk;
  const staticValue = staticValues(walk, statics);
  const plain = (value: unknown, type: Type): Plain => (isPlain(type, code) ? JSON.parse(program.canonical(value, type)) : null);
  const recordOf = ({ from, to, message, payload }: WalkMessage): Plain => {
    const values = program.fieldsOf(message, payload);
    const { fields } = code.messages[message] as ProtocolCode['messages'][number];
    return [from, to, ...fields.flatMap(({ type }, at) => (isFlat(type, code.records) ? [plain(values[at], type)] : []))];
  };
  const positions = variables.map(({ name }) => program.state.findIndex((each) => each.name === name));
  for (let seed = 1; seed <= walks; seed++) {
    const sent = messages.map(() => new Map<string, Plain>());
    let [seen, count] = [0, seed];
    for (const _ of walk.steps(seed, walkLength)) {
      if (count++ % stepsPerSample !== 0) continue;
      for (const each of walk.sent.slice(seen)) {
        const known = sent[messages.indexOf(program.messages[each.message]?.name ?? '')];
        const record = known ? recordOf(each) : null;
        known?.set(JSON.stringify(record), record);
      }
      seen = walk.sent.length;
      const state = walk.instances.map((instance) => variables.map(({ type }, at) => plain(instance.read(positions[at] as number), type)));
      yield { members, byzantine: [], state, sent: sent.map((known) => [...known.values()]), staticValue };
    }
  }
}

/** Evaluates static expressions with compiled code, because the constant evaluator knows neither loops nor `hash`. Each becomes an operation. */
function staticValues(walk: RandomWalk, statics: readonly Static[]): Sample['staticValue'] {
  const { system, code, members } = walk;
  const { span, nameSpan } = code;
  const operations = statics.map(({ parameters, body }, at) => ({
    name: `static ${at}`,
    fields: parameters,
    result: body.type,
    role: null,
    documentation: '',
    span,
    nameSpan,
  }));
  const handlers = operations.map(({ name, fields }, at): Handler => {
    const call: Expression = { kind: 'local', name: '$call', type: { kind: 'Operation', name }, span };
    const lets = fields.map(
      (field): Statement => ({ kind: 'let', ...field, value: { kind: 'field', object: call, ...field, span }, span }),
    );
    const body: Statement[] = [...lets, { kind: 'reply-call', call, value: (statics[at] as Static).body, span }];
    return { trigger: { kind: 'operation', operation: name, variable: call.name, sender: null }, role: null, body, span, headSpan: span };
  });
  const protocols = system.protocols.map((each) =>
    each === code ? { ...code, operations: [...operations, ...code.operations], handlers } : each,
  );
  const program = compileDeployment({ ...system, protocols }, walk.program.deployment);
  const compute = (fixed: Static, given: readonly Plain[]): Plain => {
    const operation = statics.indexOf(fixed);
    const values = fixed.parameters.map(({ type }, at) =>
      program.fromValue((type.kind === 'Set' ? { kind: 'set', items: given[at] } : given[at]) as Value, type),
    );
    const answers: unknown[] = [];
    try {
      const instance = program.instantiate(members[0] as number, {
        ...walk.host(),
        replyCall: (_node, _call, value) => answers.push(value),
      });
      instance.operation(operation, { id: 0, operation, fields: program.makeOperation(operation, values), client: 0 });
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
    }
    return (answers[0] ?? false) as Plain;
  };
  const known = new Map(statics.map((fixed) => [fixed, new Map<string, Plain>()]));
  return (fixed, given) => getOrInsert(known.get(fixed) as Map<string, Plain>, String(given), () => compute(fixed, given));
}
