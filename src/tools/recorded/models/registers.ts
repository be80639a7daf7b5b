/** The models of Knossos. They are sequential specifications, so every consistency criterion applies to them. */

import { numbered } from '../../../base/numbered.ts';
import type { HistoryOperation, SequentialModel } from '../../../execution/history/model.ts';
import { type Criterion, criteria } from '../../../language/model/builtins/criteria.ts';
import { judgeByCriterion } from '../by-criterion.ts';
import { type RecordedCall, RecordingError } from '../calls.ts';
import { fullText, isList, isPair } from '../datum.ts';
import { EdnReader } from '../edn.ts';
import { type Judgement, recordedTexts } from '../judgement.ts';
import {
  argumentOf,
  isAnswered,
  isRead,
  type JepsenModel,
  type ModelRequest,
  mayHaveEffect,
  misfit,
  operationIn,
  resultOf,
} from './model.ts';
import { stepsOf } from './steps.ts';

/** The operation, arguments and result of a call. Values are compared as text. */
type Translated = Pick<HistoryOperation, 'operation' | 'args' | 'result'>;

const allCriteria: JepsenModel['criteria'] = ['linearizable', ...Object.keys(criteria).filter((name) => name !== 'linearizable')];
const nil = fullText(null);
const byText: Pick<SequentialModel, 'stateKey' | 'resultKey'> = { stateKey: String, resultKey: (_, result) => String(result) };

export const register = registerModel('register', ['read', 'write']);
export const casRegister = registerModel('cas-register', ['read', 'write', 'cas']);

export const mutex: JepsenModel = {
  name: 'mutex',
  criteria: allCriteria,
  options: [],
  showsKey: ({ given }) => isPair(given) && given[1] === null,
  judge(calls, request) {
    const model: SequentialModel = {
      ...byText,
      initial: () => false,
      apply: (isHeld, operation) => ({ state: operation === 'acquire', result: isHeld !== (operation === 'acquire') }),
    };
    return judgeSequential(calls, model, request, (call) => {
      const operation = operationIn(call, ['acquire', 'release']);
      return mayHaveEffect(call) ? { operation, args: [], result: call.answer !== false } : null;
    });
  },
};

export const multiRegister: JepsenModel = {
  name: 'multi-register',
  criteria: allCriteria,
  options: ['initial'],
  spansKeys: true,
  showsKey: ({ given }) => isPair(given) && !isList(given[0]),
  judge(calls, request) {
    const from = (initial: string): Judgement => judgeMultiRegister(calls, initial, request);
    const judgement = from(initialOf(request));
    if (judgement.verdict !== 'broken' || request.initial !== undefined) return judgement;
    // A history doesn't record the initial values, and tests of this workload often begin with zeros.
    const reads = calls.filter(isAnswered).flatMap((call) => stepsOf(call, 'w').filter(({ kind }) => kind === 'r'));
    if (reads.some(({ value }) => value === null) || !reads.some(({ value }) => fullText(value) === '0')) return judgement;
    return { ...from('0'), assumed: ['every key starts at 0, because no read returns nil; set another value with --initial'] };
  },
};

function registerModel(name: string, operations: readonly ('read' | 'write' | 'cas')[]): JepsenModel {
  const translate = (call: RecordedCall): Translated | null => {
    const operation = operationIn(call, operations);
    if (!mayHaveEffect(call) && !(operation === 'cas' && call.outcome === 'declined')) return null;
    if (operation === 'read') return { operation, args: [], result: isAnswered(call) ? fullText(resultOf(call)) : null };
    const given = argumentOf(call);
    if (operation === 'write') return { operation, args: [fullText(given)], result: null };
    if (!isPair(given)) throw misfit(call, given, 'the expected and the new value, such as [1 2]');
    return { operation, args: given.map(fullText), result: isAnswered(call) && call.answer !== false };
  };
  return {
    name,
    criteria: allCriteria,
    options: ['initial'],
    values: 'single',
    showsKey: (call) => isPair(call.given) && (isRead(call) ? call.given[1] === null : call.operation === 'cas' && isPair(call.given[1])),
    judge: (calls, request) => judgeSequential(calls, oneRegister(initialOf(request)), request, translate),
  };
}

function oneRegister(initial: string): SequentialModel {
  return {
    ...byText,
    initial: () => initial,
    apply(state, operation, [first, second]) {
      if (operation === 'read') return { state, result: state };
      if (operation === 'write') return { state: first, result: null };
      return { state: state === first ? second : state, result: state === first };
    },
    kind: (operation) => (operation === 'read' || operation === 'write' ? operation : 'both'),
    register({ operation, args, result }) {
      if (operation !== 'read' && operation !== 'write') return null;
      return { kind: operation, key: '', value: String(operation === 'read' ? result : args[0]), initial };
    },
  };
}

/** The state lists the value of each key. A call has two arguments for each step: the key's index, and the value or null for a read. */
function judgeMultiRegister(calls: readonly RecordedCall[], initial: string, request: ModelRequest): Judgement {
  const keys = new Map<string, number>();
  const model: SequentialModel = {
    ...byText,
    initial: () => Array.from(keys, () => initial),
    apply(state, _, args) {
      const values = [...(state as readonly unknown[])];
      const result: unknown[] = [];
      for (let at = 0; at < args.length; at += 2) {
        if (args[at + 1] === null) result.push(values[args[at] as number]);
        else values[args[at] as number] = args[at + 1];
      }
      return { state: values, result };
    },
    kind: (operation) => (operation === 'read' || operation === 'write' ? operation : 'both'),
  };
  return judgeSequential(calls, model, request, (call) => {
    if (!mayHaveEffect(call)) return null;
    const steps = stepsOf(call, 'w');
    const result = steps.filter(({ kind }) => kind === 'r').map(({ value }) => fullText(value));
    const args = steps.flatMap(({ kind, key, value }) => [numbered(keys, key), kind === 'r' ? null : fullText(value)]);
    return { operation: result.length === steps.length ? 'read' : result.length === 0 ? 'write' : 'txn', args, result };
  });
}

function initialOf({ initial }: ModelRequest): string {
  if (initial === undefined || initial === 'null') return nil;
  try {
    const reader = new EdnReader(initial);
    const form = reader.next();
    if (form && reader.isAtEnd()) return fullText(form.datum);
  } catch (error) {
    if (!(error instanceof RecordingError)) throw error;
  }
  throw new RecordingError(`--initial must be one value, such as 0, not \`${initial}\``);
}

/** @param translate returns null for a call that did nothing. */
function judgeSequential(
  calls: readonly RecordedCall[],
  model: SequentialModel,
  { criterion, effort }: ModelRequest,
  translate: (call: RecordedCall) => Translated | null,
): Judgement {
  const clients = new Map<string, number>();
  const operations = calls.flatMap((call, id): HistoryOperation[] => {
    const translated = translate(call);
    return translated ? [{ id, client: numbered(clients, call.client), key: '', call: call.start, response: call.end, ...translated }] : [];
  });
  return judgeByCriterion({ operations, calls, model, textsOf: recordedTexts }, criterion as Criterion, effort);
}
