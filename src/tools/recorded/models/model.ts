import { isReadName, missingResult, type RecordedCall, RecordingError } from '../calls.ts';
import { type Datum, datumText, isSameName } from '../datum.ts';
import { type Judgement, shownCall } from '../judgement.ts';

export interface ModelOptions {
  /** The initial value of each register, as EDN or JSON. */
  readonly initial?: string;
  /** The sum of all balances of a bank. */
  readonly total?: number;
  readonly negativeBalances?: boolean;
}

export interface ModelRequest extends ModelOptions {
  /** One of the model's `criteria`. */
  readonly criterion: string;
  readonly effort: number;
}

/** A built-in checker for one of Jepsen's workloads. It reads values of any type, so it needs no specification. */
export interface JepsenModel {
  readonly name: string;
  /** The criteria that it can check, the default first. `valid` stands for the workload's own rules. */
  readonly criteria: readonly [string, ...string[]];
  readonly options: readonly (keyof ModelOptions)[];
  /** Whether a call whose value is a pair shows that the test has independent keys. */
  readonly showsKey: (call: RecordedCall) => boolean;
  /** Whether one call can touch several keys, so that a `key` entry beside its arguments can't split the history. */
  readonly spansKeys?: true;
  /** If calls store one value each: whether a read returns a `single` one, a list of the `collected` ones, or the sum of `numbers`. */
  readonly values?: 'single' | 'collected' | 'numbers';
  /** Checks the calls of one key. Throws RecordingError if they don't fit the model. */
  readonly judge: (calls: readonly RecordedCall[], request: ModelRequest) => Judgement;
}

export function operationIn<Name extends string>({ operation, line }: RecordedCall, names: readonly Name[]): Name {
  const found =
    names.find((name) => name === operation) ??
    names.find((name) => (name === 'read' ? isReadName(operation) : isSameName(operation, name)));
  if (found) return found;
  throw new RecordingError(`the model has no operation \`${operation}\`, only ${names.map((name) => `\`${name}\``).join(', ')}`, line);
}

/** The calls of each operation, in order of invocation. */
export function byOperation<Name extends string>(calls: readonly RecordedCall[], names: readonly Name[]): Record<Name, RecordedCall[]> {
  const groups = Object.fromEntries(names.map((name) => [name, [] as RecordedCall[]])) as Record<Name, RecordedCall[]>;
  for (const call of [...calls].sort((a, b) => a.start - b.start)) groups[operationIn(call, names)].push(call);
  return groups;
}

export function isRead({ operation }: RecordedCall): boolean {
  return isReadName(operation);
}

export function isAnswered({ outcome }: RecordedCall): boolean {
  return outcome === 'answered';
}

export function mayHaveEffect({ outcome }: RecordedCall): boolean {
  return outcome === 'answered' || outcome === 'open';
}

/** When a call was acknowledged, or infinity if it never was. */
export function acknowledgedAt(call: RecordedCall): number {
  return isAnswered(call) ? (call.end as number) : Number.POSITIVE_INFINITY;
}

export function argumentOf(call: RecordedCall): Datum {
  if (call.given === undefined) throw new RecordingError(`\`${call.operation}\` has no value`, call.line);
  return call.given;
}

export function resultOf(call: RecordedCall): Datum {
  if (call.answer !== undefined) return call.answer;
  throw new RecordingError(`\`${call.operation}\` ${missingResult}`, call.answerLine ?? call.line);
}

export function misfit(call: RecordedCall, datum: Datum, expected: string): RecordingError {
  const line = datum === call.given ? call.line : (call.answerLine ?? call.line);
  return new RecordingError(`\`${call.operation}\` has \`${datumText(datum)}\` where the model expects ${expected}`, line);
}

export function valid(calls: readonly RecordedCall[], notChecked: readonly string[] = []): Judgement {
  const counts = { calls: calls.filter(mayHaveEffect).length, answered: calls.filter(isAnswered).length };
  return { verdict: 'holds', ...counts, shown: [], why: null, ...(notChecked.length > 0 && { notChecked }) };
}

export function invalid(calls: readonly RecordedCall[], anomaly: string, why: string, shown: readonly RecordedCall[]): Judgement {
  return { ...valid(calls), verdict: 'broken', shown: shown.map((call) => shownCall(call)), why, anomaly };
}

export function undecided(calls: readonly RecordedCall[], why: string): Judgement {
  return { ...valid(calls), verdict: 'undecided', why };
}
