import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { once } from '../../base/once.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../language/model/code.ts';
import { fingerprintOf } from '../../language/model/fingerprint.ts';
import { type Call, outlinesOf, type Step } from './handler-outlines.ts';

/*
 * Recognizes what timers are for by reading handlers, without running them. Each handler is first summarized by the
 * messages that it sends and the timers that it sets. The summaries then reveal two patterns: timers that bound the
 * wait for a reply, and timers that detect missing heartbeats.
 */

/**
 * The `if` and `match` branches that enclose a statement, followed through function calls. `leaves` marks a branch of
 * the handler itself that ends in `return`, so that the code after it doesn't run.
 */
export type BranchPath = readonly { readonly statement: Statement; readonly branch: number; readonly leaves: boolean }[];

/** A `set t after …` that a handler can reach. */
export interface TimerSetting {
  readonly timer: string;
  readonly delay: Expression;
  /** Whether the statement is outside all branches and loops, so that it runs unless the handler returns first. */
  readonly always: boolean;
  readonly place: BranchPath;
}

/** Everything that a handler may do on any path, including in the functions that it calls. */
export interface HandlerEffects {
  readonly handler: Handler;
  readonly sets: readonly TimerSetting[];
  readonly cancels: ReadonlySet<string>;
  readonly cancelled: readonly { readonly timer: string; readonly place: BranchPath }[];
  /** The replies to calls. `kept` means that the call is certainly a stored one, rather than the one being handled. */
  readonly answers: readonly { readonly place: BranchPath; readonly kept: boolean }[];
  /** The messages sent to other nodes, in source order. */
  readonly sends: readonly { readonly message: string; readonly place: BranchPath }[];
  readonly changes: ReadonlySet<string>;
  readonly reads: ReadonlySet<string>;
}

/** A timer that runs while its node waits for others to answer. */
export interface ReplyTimer {
  readonly timer: string;
  readonly delay: Expression;
  /** The handler that sets the timer and sends `asks`. */
  readonly by: Handler;
  readonly asks: string;
  /** The message that cancels or resets the timer: a reply, or a consequence of replies. */
  readonly endedBy: string;
  /** Whether the timer only asks again and late answers still count: a short timer then costs only messages. */
  readonly resends: boolean;
}

/** A timer that each heartbeat resets. */
export interface HeartbeatTimer {
  readonly timer: string;
  readonly delay: Expression;
  readonly message: string;
  readonly beat: string;
  readonly period: Expression;
  readonly sender: Handler;
  readonly receiver: Handler;
  /** Whether only the message sets the timer. */
  readonly isOwn: boolean;
}

const effectsKnown = new WeakMemo<ProtocolCode, readonly HandlerEffects[]>();

/** The effects of each handler, in source order. */
export function effectsOf(protocol: ProtocolCode): readonly HandlerEffects[] {
  return effectsKnown.get(protocol, () => protocol.handlers.map((handler) => gather(protocol, handler)));
}

/** The most statements that are analyzed per handler. A function counts once for every call site. */
const maxStatements = 5_000;

/** @param without a function call to skip. */
function gather(protocol: ProtocolCode, handler: Handler, without: Call | null = null): HandlerEffects {
  const outlines = outlinesOf(protocol);
  const sets: TimerSetting[] = [];
  const cancelled: HandlerEffects['cancelled'][number][] = [];
  const answers: HandlerEffects['answers'][number][] = [];
  const sends: HandlerEffects['sends'][number][] = [];
  const active = new Set<string>();
  let left = maxStatements;
  const enter = (name: string, always: boolean, place: BranchPath): void => {
    if (active.has(name)) return;
    active.add(name);
    walk(outlines.ofFunction(name), always, place);
    active.delete(name);
  };
  const walk = (steps: readonly Step[], always: boolean, place: BranchPath): void => {
    for (const { statement, calls, blocks } of steps) {
      left -= 1;
      if (left < 0) return;
      if (statement.kind === 'set-timer') sets.push({ timer: statement.timer, delay: statement.delay, always, place });
      else if (statement.kind === 'cancel-timer') cancelled.push({ timer: statement.timer, place });
      else if (statement.kind === 'reply-call') answers.push({ place, kept: active.size === 0 && isKept(handler, statement.call) });
      else if (statement.kind === 'send' || statement.kind === 'broadcast' || statement.kind === 'reply-message') {
        if (!(statement.kind === 'send' && isSelf(statement.target))) sends.push({ message: statement.message, place });
      }
      for (const call of calls) {
        const isSkipped = call.function === without?.function && fingerprintOf(call) === fingerprintOf(without);
        if (!isSkipped) enter(call.function, always && statement.kind === 'do', place);
      }
      const branches = statement.kind === 'if' || statement.kind === 'match';
      for (const { branch, steps: inner, returns } of blocks) {
        walk(inner, false, branches ? [...place, { statement, branch, leaves: active.size === 0 && returns }] : place);
      }
    }
  };
  walk(outlines.ofHandler(handler), true, []);
  const cancels = new Set(cancelled.map(({ timer }) => timer));
  const variables = once(() => outlines.variablesOf(handler));
  return {
    handler,
    sets,
    cancels,
    cancelled,
    answers,
    sends,
    get changes() {
      return variables().changes;
    },
    get reads() {
      return variables().reads;
    },
  };
}

/** Whether a reply goes to a stored call rather than the one being handled. */
function isKept({ trigger }: Handler, call: Expression): boolean {
  return trigger.kind !== 'operation' || (call.kind === 'local' && call.name !== trigger.variable);
}

/** Whether one execution can reach both places, because they aren't in different branches of the same statement. */
export function together(a: BranchPath, b: BranchPath): boolean {
  return a.every(({ statement, branch }) => b.every((other) => other.statement !== statement || other.branch === branch));
}

/** Whether every execution that reaches `inner` also reaches `outer`, judging only by the enclosing branches. */
export function covers(outer: BranchPath, inner: BranchPath): boolean {
  return outer.every(({ statement, branch }) => inner.some((other) => other.statement === statement && other.branch === branch));
}

function isSelf(target: Expression): boolean {
  return target.kind === 'given' && target.name === 'self';
}

const waitsKnown = new WeakMemo<ProtocolCode, readonly ReplyTimer[]>();

/**
 * Finds the timers that bound a wait for a reply. A handler sets the timer and sends a message, which causes further
 * messages until one arrives whose handler cancels the timer (or resets it, if its own timeout doesn't). Such a wait
 * takes at least a round trip. Periodic timers, which their timeout sets again and nothing cancels, don't count.
 */
export function replyTimersOf(protocol: ProtocolCode): readonly ReplyTimer[] {
  return waitsKnown.get(protocol, findWaits);
}

function findWaits(protocol: ProtocolCode): ReplyTimer[] {
  const effects = effectsOf(protocol);
  const onMessage = byMessage(effects);
  const onTimeout = byTimer(effects);
  // A pause before the next round isn't a wait for the message that begins this round at once.
  const rounds = new Map<HandlerEffects, ReadonlyMap<string, HandlerEffects>>();
  const withoutNext = (timeout: HandlerEffects): ReadonlyMap<string, HandlerEffects> => {
    const next = timeout.sends.length > 0 ? onlyCall(timeout.handler) : null;
    const known =
      rounds.get(timeout) ?? (next ? byMessage([...onMessage.values()].map(({ handler }) => gather(protocol, handler, next))) : onMessage);
    rounds.set(timeout, known);
    return known;
  };
  const waits: ReplyTimer[] = [];
  const endings = new Map<string, string | null>();
  for (const { handler, sets, sends } of effects) {
    for (const { timer, delay, place } of sets) {
      const timeout = onTimeout.get(timer);
      if (timeout === undefined) continue;
      const beats = timeout.sets.some((set) => set.timer === timer);
      const ends = ({ cancels, sets: again }: HandlerEffects): boolean =>
        cancels.has(timer) || (!beats && again.some((set) => set.timer === timer));
      for (const asked of sends) {
        // A message that is sent in a different branch isn't the request that the timer waits for.
        if (!together(asked.place, place)) continue;
        const endedBy = getOrInsert(endings, `${timer} ${asked.message}`, () => answerTo(asked.message, withoutNext(timeout), ends));
        if (endedBy === null) continue;
        waits.push({
          timer,
          delay,
          by: handler,
          asks: asked.message,
          endedBy,
          resends: sendsAgain(timeout, asked.message, onMessage.get(endedBy)),
        });
        break;
      }
    }
  }
  return waits;
}

/** The function call that makes up a handler's entire body, if any. */
function onlyCall({ body }: Handler): Call | null {
  const [first, second] = body;
  return first?.kind === 'do' && first.call.kind === 'call' && second === undefined ? first.call : null;
}

export function byMessage(effects: readonly HandlerEffects[]): ReadonlyMap<string, HandlerEffects> {
  return new Map(effects.flatMap((each) => (each.handler.trigger.kind === 'message' ? [[each.handler.trigger.message, each]] : [])));
}

export function byTimer(effects: readonly HandlerEffects[]): ReadonlyMap<string, HandlerEffects> {
  return new Map(effects.flatMap((each) => (each.handler.trigger.kind === 'timeout' ? [[each.handler.trigger.timer, each]] : [])));
}

/** Whether the timeout retransmits without changing the state that the reply is checked against, so that a late reply still counts. */
function sendsAgain(timeout: HandlerEffects, asks: string, answered: HandlerEffects | undefined): boolean {
  if (!timeout.sends.some(({ message }) => message === asks)) return false;
  return ![...timeout.changes].some((name) => answered?.reads.has(name));
}

/** The nearest message that is caused by `asked` and ends the wait, found by breadth-first search. Null if there is none. */
function answerTo(
  asked: string,
  onMessage: ReadonlyMap<string, HandlerEffects>,
  ends: (effects: HandlerEffects) => boolean,
): string | null {
  const seen = new Set<string>();
  let layer = [asked];
  while (layer.length > 0) {
    const next: string[] = [];
    for (const message of layer) {
      for (const { message: answer } of onMessage.get(message)?.sends ?? []) {
        if (seen.has(answer)) continue;
        seen.add(answer);
        const effects = onMessage.get(answer);
        if (effects !== undefined && ends(effects)) return answer;
        next.push(answer);
      }
    }
    layer = next;
  }
  return null;
}

const watchesKnown = new WeakMemo<ProtocolCode, readonly HeartbeatTimer[]>();

/** Timers that wait for heartbeats: messages that another timer sends each time it fires, and that reset this one. */
export function heartbeatTimersOf(protocol: ProtocolCode): readonly HeartbeatTimer[] {
  return watchesKnown.get(protocol, findWatches);
}

function findWatches(protocol: ProtocolCode): HeartbeatTimer[] {
  const effects = effectsOf(protocol);
  const onMessage = byMessage(effects);
  const watches: HeartbeatTimer[] = [];
  for (const beating of effects) {
    const { trigger } = beating.handler;
    if (trigger.kind !== 'timeout') continue;
    const period = beating.sets.find((set) => set.timer === trigger.timer)?.delay;
    if (period === undefined) continue;
    for (const { message } of beating.sends) {
      const received = onMessage.get(message);
      if (received === undefined) continue;
      for (const { timer, delay, always } of received.sets) {
        if (!always || timer === trigger.timer) continue;
        // If the handler also sends a request whose reply cancels the timer, the timer waits for that reply rather than
        // a heartbeat.
        const asked = received.sends.some(({ message: sent }) => answerTo(sent, onMessage, ({ cancels }) => cancels.has(timer)) !== null);
        // A retransmission timer doesn't wait for heartbeats either.
        const resent = effects.some(
          ({ handler, sends }) =>
            handler.trigger.kind === 'timeout' &&
            handler.trigger.timer === timer &&
            sends.some(({ message: again }) => received.sends.some((sent) => sent.message === again)),
        );
        if (asked || resent) continue;
        const isOwn = !effects.some((other) => other !== received && other.sets.some((set) => set.timer === timer));
        watches.push({ timer, delay, message, beat: trigger.timer, period, sender: beating.handler, receiver: received.handler, isOwn });
      }
    }
  }
  return watches;
}
