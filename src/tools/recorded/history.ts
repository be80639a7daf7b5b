import type { SpecificationModel } from '../../compiler/specification.ts';
import { compileSpecification } from '../../compiler/specification.ts';
import type { HistoryOperation, SequentialModel } from '../../execution/history/model.ts';
import type { CallTexts } from '../../execution/simulator/summary/summary.ts';
import { describeReturn } from '../../execution/simulator/summary/summary.ts';
import type { SpecificationCode } from '../../language/model/code.ts';
import type { Value } from '../../language/model/values.ts';
import { matched, type Operation } from './arguments.ts';
import { missingResult, type RecordedCall, RecordingError } from './calls.ts';
import { datumText, isSameName } from './datum.ts';
import { outcomeWords } from './judgement.ts';
import { MismatchError, NodeInterner, ValueConverter } from './value-converter.ts';

export interface RecordedHistory {
  /** An operation's id is its index in `calls`. */
  readonly operations: readonly HistoryOperation[];
  readonly calls: readonly RecordedCall[];
  readonly model: SequentialModel;
  /** A call and its result, for messages. */
  readonly textsOf: (call: RecordedCall) => CallTexts;
}

interface TypedCall {
  readonly operation: Operation;
  readonly args: readonly Value[];
  readonly result: Value;
  readonly isAnswered: boolean;
}

/** Converts recorded calls to a typed history for a specification. Throws RecordingError if they don't fit it. */
export function historyOf(calls: readonly RecordedCall[], code: SpecificationCode): RecordedHistory {
  const nodes = new NodeInterner();
  const typed = new ValueConverter(code, nodes.indexOf);
  const read = calls.map((call) => typedCall(call, operationOf(call, code), typed));
  const model = compileSpecification(code, nodes.names.length);
  const clients = new Map<string, number>();
  const operations: HistoryOperation[] = [];
  for (const [id, call] of calls.entries()) {
    const client = clients.get(call.client) ?? clients.size;
    clients.set(call.client, client);
    const known = read[id];
    if (!known || (call.outcome === 'declined' && !declines(known.operation, model))) continue;
    const { operation, args, result, isAnswered } = known;
    operations.push({
      id,
      client,
      operation: operation.name,
      key: '',
      args: args.map((value, at) => model.held(value, operation.fields[at]?.type ?? { kind: 'Never' })),
      call: call.start,
      response: isAnswered ? call.end : null,
      result: isAnswered ? model.held(result, operation.result) : null,
    });
  }
  return { operations, calls, model, textsOf: (call) => callTexts(call, code) };
}

/** Null for a call that did nothing. */
function typedCall(call: RecordedCall, operation: Operation, typed: ValueConverter): TypedCall | null {
  if (call.outcome === 'failed') return null;
  try {
    const { given, answer } = matched(call, operation);
    const args = operation.fields.map(({ name, type }, at) => named(name, () => typed.value(given[at], type)));
    if (call.outcome === 'declined') return { operation, args, result: false, isAnswered: true };
    const isAnswered = call.outcome === 'answered';
    const hasResult = isAnswered && operation.result.kind !== 'Unit';
    if (hasResult && answer === undefined) throw new MismatchError(missingResult);
    return { operation, args, result: hasResult ? named('result', () => typed.value(answer, operation.result)) : null, isAnswered };
  } catch (error) {
    if (error instanceof MismatchError) throw new RecordingError(`\`${call.operation}\` ${error.message}`, call.answerLine ?? call.line);
    throw error;
  }
}

/** Whether a declined call counts as returning `false`, as for a compare-and-set. */
function declines({ name, result }: Operation, model: SpecificationModel): boolean {
  return result.kind === 'Bool' && model.kind(name) !== 'read';
}

function named<T>(name: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof MismatchError) throw new MismatchError(`${error.message} (${name})`);
    throw error;
  }
}

export function operationOf({ operation, line }: RecordedCall, { name, operations }: SpecificationCode): Operation {
  const found = operations.find((each) => each.name === operation) ?? operations.find((each) => isSameName(operation, each.name));
  if (found) return found;
  const known = operations.map((each) => `\`${each.name}\``).join(', ');
  throw new RecordingError(`the specification ${name} has no operation \`${operation}\`, only ${known}`, line);
}

/** `Write(v: 3)` and `returned true`, as recorded. */
function callTexts(call: RecordedCall, code: SpecificationCode): CallTexts {
  const operation = operationOf(call, code);
  const { given, answer } = matched(call, operation);
  const args = operation.fields.map(({ name }, at) => `${name}: ${datumText(given[at] ?? null)}`).join(', ');
  const text = `${operation.name}(${args})`;
  if (call.outcome !== 'answered' || operation.result.kind === 'Unit') return { call: text, result: outcomeWords[call.outcome] };
  return describeReturn(text, datumText(answer ?? null));
}
