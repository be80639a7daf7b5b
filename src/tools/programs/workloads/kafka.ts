/* Maelstrom's `kafka` workload. Each client has a consumer at each node, which starts at offset 0 and goes on where its last poll ended. */

import { getOrInsert } from '../../../base/get-or-insert.ts';
import { counted } from '../../../base/units.ts';
import { checkLogs, type LogAnomaly, type LogEntry, type LogStep } from '../../../execution/history/logs.ts';
import type { Call } from '../../../execution/simulator/clients/calls.ts';
import type { Anomalies } from '../../../execution/simulator/foreign-program.ts';
import type { CallTexts } from '../../../execution/simulator/summary/summary.ts';
import { describeReturn } from '../../../execution/simulator/summary/summary.ts';
import { type Body, excerpt, isBody } from '../wire.ts';
import { type Exchange, type Workload, wrongReply } from './workload.ts';

type Offsets = Readonly<Record<string, number>>;
/** Go writes `null` for an empty list or map. */
type Messages = Readonly<Record<string, readonly LogEntry[] | null>> | null;

/** After this long without a send, every acknowledged message must be readable. */
const quietSeconds = 10;
const maxShownText = 60;

export class KafkaWorkload implements Workload {
  /** For each consumer, the highest offset that it has polled from each log. */
  private readonly consumers = new Map<string, Map<string, number>>();

  request({ type, key, msg, keys }: Body, call: Call, node: number): Body {
    if (type === 'send') return { type, key: `${key}`, msg };
    const polled = this.polledBy(call, node);
    if (type === 'commit_offsets') return { type, offsets: Object.fromEntries(polled) };
    const names = Array.from({ length: Number(keys) }, (_, at) => `${at}`);
    if (type !== 'poll') return { type, keys: names };
    return { type, offsets: Object.fromEntries(names.map((name) => [name, (polled.get(name) ?? -1) + 1])) };
  }

  accept(exchange: Exchange, reply: Body): void {
    const { type } = exchange.request;
    if (type === 'send' && !Number.isSafeInteger(reply.offset)) throw wrongReply(exchange, reply, 'without an integer `offset`');
    if (type === 'list_committed_offsets' && !isMapOf(reply.offsets, Number.isSafeInteger))
      throw wrongReply(exchange, reply, 'without `offsets` that map keys to integers');
    if (type !== 'poll') return;
    if (!isMapOf(reply.msgs, isEntryList)) throw wrongReply(exchange, reply, 'without `msgs` that map keys to lists of [offset, message]');
    const polled = this.polledBy(exchange.call, exchange.node);
    for (const [key, entries] of Object.entries((reply.msgs as Messages) ?? {})) {
      for (const [offset] of entries ?? []) polled.set(key, Math.max(offset, polled.get(key) ?? offset));
    }
  }

  judge(exchanges: readonly Exchange[]): Anomalies {
    const { anomalies, unread } = checkLogs(exchanges.flatMap(stepsOf), quietSeconds * 1e9);
    const [first] = anomalies;
    if (!first) {
      const doubt = `no poll returned ${counted(unread, 'acknowledged message')}; keep polling for over ${quietSeconds}s after the last send`;
      return { count: 0, doubt: unread > 0 ? doubt : null };
    }
    const calls = [...new Set(first.calls)].sort((a, b) => a - b).map((at) => shown(exchanges[at] as Exchange, first.key));
    return {
      count: anomalies.length,
      doubt: null,
      first: { criterion: 'the rules of a log', sentence: sentenceOf(first), reasons: [], calls },
    };
  }

  private polledBy({ client }: Call, node: number): Map<string, number> {
    return getOrInsert(this.consumers, `${client} ${node}`, () => new Map());
  }
}

function isMapOf(json: unknown, isValue: (value: unknown) => boolean): boolean {
  return json === null || (isBody(json) && Object.values(json).every(isValue));
}

function isEntryList(json: unknown): boolean {
  const isEntry = (entry: unknown): boolean => Array.isArray(entry) && entry.length === 2 && entry.every(Number.isSafeInteger);
  return json === null || (Array.isArray(json) && json.every(isEntry));
}

function stepsOf({ client, request, reply, start, end, isRefused }: Exchange, call: number): LogStep[] {
  const common = { call, client, start: start.time, end: reply && (end?.time ?? null) };
  const offsetsAs = (kind: 'commit' | 'list', offsets: unknown): LogStep[] =>
    Object.entries((offsets ?? {}) as Offsets).map(([key, offset]) => ({ ...common, kind, key, offset }));
  if (request.type === 'send') {
    const offset = (reply?.offset ?? null) as number | null;
    return [{ ...common, kind: 'send', key: request.key as string, message: request.msg as number, offset, isRefused }];
  }
  if (request.type === 'commit_offsets') return isRefused ? [] : offsetsAs('commit', request.offsets);
  if (reply === null) return [];
  if (request.type !== 'poll') return offsetsAs('list', reply.offsets);
  const [asked, messages] = [request.offsets as Offsets, (reply.msgs as Messages) ?? {}];
  const keys = new Set([...Object.keys(asked), ...Object.keys(messages)]);
  return [...keys].map((key) => ({ ...common, kind: 'poll', key, from: asked[key] ?? 0, entries: messages[key] ?? [] }));
}

function sentenceOf({ type, key, entry: [offset, message], other: [otherOffset, otherMessage] = [0, 0] }: LogAnomaly): string {
  const log = `log "${key}"`;
  switch (type) {
    case 'unsent':
      return `a poll returned the message ${message} from ${log}, but no send to that log can have stored it`;
    case 'shared-offset':
      return `offset ${offset} of ${log} holds two messages, ${otherMessage} and ${message}`;
    case 'duplicate':
      return `the message ${message} is in ${log} more often than it was sent, at offsets ${otherOffset} and ${offset}`;
    case 'nonmonotonic-send':
      return `a client's send to ${log} got offset ${offset}, after its previous one had got ${otherOffset}`;
    case 'nonmonotonic-poll':
      return `a poll of ${log} went back to offset ${offset}`;
    case 'skip':
      return `a poll of ${log} returned offset ${offset}, and skipped the message ${otherMessage} at offset ${otherOffset}`;
    case 'lost':
      return `the message ${message} was acknowledged at offset ${offset} of ${log}, but no poll returned it, even ${quietSeconds}s after the last send`;
    case 'uncommitted':
      return `the committed offset of ${log} is past the message ${message} at offset ${offset}, which no client has committed`;
  }
}

/** A call and its result, as far as they concern one log. */
function shown({ call: { id }, request, reply, isRefused }: Exchange, key: string): CallTexts & { id: number } {
  const partOf = (json: unknown): string => excerpt(JSON.stringify((json as Body | null | undefined)?.[key] ?? []), maxShownText);
  if (request.type === 'poll') return { id, ...describeReturn(`poll("${key}", from: ${partOf(request.offsets)})`, partOf(reply?.msgs)) };
  if (request.type !== 'send') return { id, ...describeReturn(`${request.type}("${key}")`, partOf(reply?.offsets)) };
  const call = `send("${key}", ${request.msg})`;
  return reply ? { id, ...describeReturn(call, `${reply.offset}`) } : { id, call, result: isRefused ? 'refused' : 'no answer' };
}
