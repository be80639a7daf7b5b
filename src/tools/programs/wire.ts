/* Maelstrom's wire format (doc/protocol.md of jepsen-io/maelstrom), and its correspondence to the operations of an external protocol. */
import { parse as parseExactly, stringify as stringifyExactly } from 'lossless-json';
import type { Program } from '../../compiler/program.ts';
import { ProgramFailure } from '../../execution/simulator/foreign-program.ts';
import type { Type } from '../../language/model/types.ts';
import type { Value } from '../../language/model/values.ts';

export type Body = Readonly<Record<string, unknown>>;
type Operation = Program['operations'][number];

/** A message of a program. It travels as the text that the program wrote, so that no number is rounded. */
export interface Line {
  readonly text: string;
  readonly dest: string;
  readonly body: Body;
}

export enum ErrorCode {
  notSupported = 10,
  malformedRequest = 12,
  keyDoesNotExist = 20,
  preconditionFailed = 22,
}

/** After these errors, the operation never takes effect. */
const definiteErrors: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);
const reservedKeys: readonly string[] = ['type', 'msg_id', 'in_reply_to'];

export function isBody(value: unknown): value is Body {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function lineOf(text: string): Line {
  let message: unknown;
  try {
    message = JSON.parse(text);
  } catch {
    throw new ProgramFailure('protocol', `the program printed a line that isn't JSON: ${excerpt(text)}`);
  }
  if (!isBody(message) || typeof message.dest !== 'string' || !isBody(message.body))
    throw new ProgramFailure('protocol', `the program sent a message without \`dest\` or \`body\`: ${excerpt(text)}`);
  if (typeof message.src !== 'string') throw new ProgramFailure('protocol', `the program sent a message without \`src\`: ${excerpt(text)}`);
  return { text, dest: message.dest, body: message.body };
}

/** The message with all digits of its numbers, since programs use 64-bit integers as ids. */
export function exactMessage({ text }: Line): { readonly src: unknown; readonly body: Body } {
  return parseExactly(text, null, { onDuplicateKey: ({ newValue }) => newValue }) as { src: unknown; body: Body };
}

export function typeOf({ body }: Line): string {
  return typeof body.type === 'string' && body.type !== '' ? excerpt(body.type) : 'message';
}

export function excerpt(text: string, most = 120): string {
  return text.length > most ? `${text.slice(0, most)}…` : text;
}

/** `CommitOffsets` is `commit_offsets`. */
export function requestType({ name }: Operation): string {
  return name.replace(/(?<=[a-z0-9])(?=[A-Z])/g, '_').toLowerCase();
}

/** A trailing underscore is dropped, so that a parameter can stand for a keyword such as `to`. */
function keysOf({ fields }: Operation): string[] {
  return fields.map(({ name }) => name.replace(/_$/, ''));
}

export function requestBody(type: string, operation: Operation, values: readonly unknown[]): Body {
  return { type, ...Object.fromEntries(keysOf(operation).map((key, at) => [key, values[at]])) };
}

/** What a reply says about its call. After an `unknown` error, the call may still take effect. */
export type Answer = { readonly kind: 'result'; readonly value: Value } | { readonly kind: 'refused' | 'unknown' };

/** @param field the field that must hold the result, if the operation names one. */
export function answerOf(type: string, operation: Operation, line: Line, field?: string): Answer {
  const { body } = line;
  if (body.type === 'error') return errorAnswer(operation.result, body.code);
  const wrong = (what: string): ProgramFailure =>
    new ProgramFailure('protocol', `the program answered \`${type}\` ${what}: ${excerpt(JSON.stringify(body))}`);
  if (body.type !== `${type}_ok`) throw wrong(`with neither \`${type}_ok\` nor \`error\``);
  const { result } = operation;
  if (result.kind === 'Unit') return { kind: 'result', value: null };
  if (field !== undefined && !Object.hasOwn(body, field)) throw wrong(`without the field \`${field}\``);
  const key = field ?? resultKey(operation, body);
  if (result.kind === 'Bool') return { kind: 'result', value: key === undefined || body[key] !== false };
  // JavaScript leaves out a field whose value is undefined.
  const given = key === undefined ? null : body[key];
  const needsText = (result.kind === 'Optional' ? result.of : result).kind === 'String' && given !== null && typeof given !== 'string';
  const value = needsText ? stringifyExactly(exactMessage(line).body[key as string]) : typedValue(given, result);
  if (value === undefined) throw wrong(`without a result of type ${result.kind}`);
  return { kind: 'result', value };
}

function errorAnswer(result: Type, code: unknown): Answer {
  const isResult = code === ErrorCode.keyDoesNotExist || (code === ErrorCode.preconditionFailed && result.kind === 'Bool');
  if (isResult && result.kind !== 'Unit') return { kind: 'result', value: emptyValue(result) };
  return { kind: definiteErrors.has(code) ? 'refused' : 'unknown' };
}

/** The result is in `value`, or in the only other field. Programs often build a reply from its request, so those fields come last. */
function resultKey(operation: Operation, body: Body): string | undefined {
  if ('value' in body) return 'value';
  const keys = Object.keys(body).filter((key) => !reservedKeys.includes(key));
  const asked = keysOf(operation);
  const added = keys.filter((key) => !asked.includes(key));
  const candidates = added.length > 0 ? added : keys;
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** Undefined if the JSON value doesn't have the type. Go writes `null` for an empty list, and JavaScript for a missing key. */
function typedValue(json: unknown, type: Type): Value | undefined {
  if (json === null) return type.kind === 'String' ? undefined : emptyValue(type);
  switch (type.kind) {
    case 'Optional':
      return typedValue(json, type.of);
    case 'List':
    case 'Set': {
      const items = Array.isArray(json) ? json.map((item) => typedValue(item, type.of)) : [undefined];
      if (!items.every((item) => item !== undefined)) return undefined;
      return type.kind === 'List' ? { kind: 'list', items } : { kind: 'set', items: [...new Set(items)] };
    }
    case 'Int':
      return Number.isSafeInteger(json) ? (json as number) : undefined;
    default:
      return typeof json === typeof emptyValue(type) ? (json as Value) : undefined;
  }
}

function emptyValue({ kind }: Type): Value {
  if (kind === 'List' || kind === 'Set') return { kind: kind === 'List' ? 'list' : 'set', items: [] };
  if (kind === 'Optional') return null;
  if (kind === 'Bool') return false;
  return kind === 'String' ? '' : 0;
}

/** Maelstrom's default topology: a square grid. */
export function gridOf(ids: readonly string[]): Record<string, string[]> {
  const side = Math.ceil(Math.sqrt(ids.length));
  const neighbors = (at: number): number[] => [
    at - side,
    ...(at % side > 0 ? [at - 1] : []),
    ...((at + 1) % side > 0 ? [at + 1] : []),
    at + side,
  ];
  return Object.fromEntries(ids.map((id, at) => [id, neighbors(at).flatMap((other) => ids[other] ?? [])]));
}
