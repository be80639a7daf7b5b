/* The services that Maelstrom offers to programs (doc/services.md of jepsen-io/maelstrom). */
import { stringify } from 'lossless-json';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { type Body, ErrorCode, isBody } from './wire.ts';

export type Service = (client: string, request: Body) => Body;

/** A uniform draw from 0 to `count` - 1. */
type Pick = (count: number) => number;

/** How many writes a client of `seq-kv` can be behind. */
const sequentialWindow = 32;
const lastWriteWinsReplicas = 5;

export const services: ReadonlyMap<string, (pick: Pick) => Service> = new Map([
  ['lin-kv', (pick: Pick) => orderedStore(1, pick)],
  ['seq-kv', (pick: Pick) => orderedStore(sequentialWindow, pick)],
  ['lww-kv', lastWriteWinsStore],
  ['lin-tso', timestampOracle],
]);

interface Version {
  readonly time: number;
  readonly value: unknown;
}

/** A reply, and the key's new value if the request changes it. */
interface Effect {
  readonly reply: Body;
  readonly written?: { readonly value: unknown };
}

function effectOf(request: Body, current: Version | undefined): Effect {
  const { type, from = null, to = null, value = null } = request;
  const write = (next: unknown): Effect => ({
    reply: { type: `${type}_ok` },
    ...(!(current && isSame(current.value, next)) && { written: { value: next } }),
  });
  if (type !== 'read' && type !== 'write' && type !== 'cas') return { reply: error(ErrorCode.notSupported, 'unknown type of request') };
  if (!('key' in request)) return { reply: error(ErrorCode.malformedRequest, 'the request has no key') };
  if (type === 'write') return write(value);
  if (current === undefined) {
    return type === 'cas' && request.create_if_not_exists ? write(to) : { reply: error(ErrorCode.keyDoesNotExist, 'key does not exist') };
  }
  if (type === 'read') return { reply: { type: 'read_ok', value: current.value } };
  if (isSame(current.value, from)) return write(to);
  return { reply: error(ErrorCode.preconditionFailed, `current value ${stringify(current.value)} is not ${stringify(from)}`) };
}

/**
 * A store whose writes have one order. A request that changes nothing may see any of the last `window` states that isn't older than what
 * its client has seen. With a window of 1, the store is linearizable.
 */
function orderedStore(window: number, pick: Pick): Service {
  const histories = new Map<string, Version[]>();
  const seen = new Map<string, number>();
  let latest = 0;
  return (client, request) => {
    const history = getOrInsert(histories, canonical(request.key), () => []);
    const oldest = Math.max(seen.get(client) ?? 0, latest - window + 1);
    const past = oldest + pick(latest - oldest + 1);
    const stale = effectOf(
      request,
      history.findLast(({ time }) => time <= past),
    );
    const { reply, written } = stale.written ? effectOf(request, history.at(-1)) : stale;
    if (written && history.push({ time: ++latest, ...written }) > window) history.shift();
    seen.set(client, stale.written ? latest : past);
    return reply;
  };
}

/** Each request goes to a random replica, which first learns the key's value from another one. */
function lastWriteWinsStore(pick: Pick): Service {
  const copies = new Map<string, (Version | undefined)[]>();
  let time = 0;
  return (_, request) => {
    const versions = getOrInsert(copies, canonical(request.key), () => []);
    const [own, other] = [pick(lastWriteWinsReplicas), pick(lastWriteWinsReplicas)];
    if ((versions[other]?.time ?? 0) > (versions[own]?.time ?? 0)) versions[own] = versions[other];
    // Even a write of the replica's own value must get a new timestamp.
    const { reply, written } = effectOf(request, request.type === 'write' ? undefined : versions[own]);
    if (written) versions[own] = { time: ++time, ...written };
    return reply;
  };
}

function timestampOracle(): Service {
  let ts = 0;
  return (_, { type }) => (type === 'ts' ? { type: 'ts_ok', ts: ts++ } : error(ErrorCode.notSupported, 'unknown type of request'));
}

function error(code: ErrorCode, text: string): Body {
  return { type: 'error', code, text };
}

function isSame(a: unknown, b: unknown): boolean {
  return canonical(a) === canonical(b);
}

/** JSON with sorted keys. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical)}]`;
  if (!isBody(value) || value.isLosslessNumber === true) return stringify(value) ?? '';
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonical(value[key])}`)}}`;
}
