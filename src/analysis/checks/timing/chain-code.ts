import { WeakMemo } from '../../../base/memo.ts';
import { findReachable } from '../../../base/reachable.ts';
import type { Expression, Handler, ProtocolCode } from '../../../language/model/code.ts';
import { walkStatements } from '../../../language/model/walk.ts';
import { mentioned } from '../../facts/mentions.ts';
import { byMessage, byTimer, covers, effectsOf, type HandlerEffects, type TimerSetting, together } from '../../facts/timer-code.ts';
import { holdsCall } from '../lint/holds-call.ts';
import { mayReturn } from '../lint/unreachable.ts';

/*
 * Finds the chains of nested waits between a call and its answer by reading handlers, without running them. It follows
 * messages breadth-first from each operation's handler. The checks for deadline propagation and retry amplification use
 * the result.
 */

/** A wait between a call and its answer: a handler sends a request and sets a timer that takes over if no reply comes. */
export interface Hop {
  readonly timer: string;
  readonly delay: Expression;
  /** All durations that the timer may be set to before it first fires. */
  readonly delays: readonly Expression[];
  /** The handler that sets the timer and sends `asks`. */
  readonly by: Handler;
  readonly asks: string;
  /** The role that handles `asks`; null for all members. */
  readonly asked: string | null;
  /** Whether its timeout sends `asks` again, and whether it then sets the timer again too. */
  readonly again: 'never' | 'once' | 'each turn';
  /** Whether its timeout answers a call that was kept. */
  readonly answers: boolean;
  /** Whether the handler always sets the timer, so that a retried call restarts it. */
  readonly always: boolean;
  /** Whether a repeated request overwrites the first one in the state that the timeout reads. */
  readonly merges: boolean;
  readonly timeout: Handler;
  /** The enclosing wait of another role, or null if only the client waits for this one. */
  readonly outer: Hop | null;
}

const known = new WeakMemo<ProtocolCode, ReadonlyMap<string, readonly Hop[]>>();

/** The waits on the path of each operation, outermost first, by operation name. Operations without waits are left out. */
export function hopsOf(protocol: ProtocolCode): ReadonlyMap<string, readonly Hop[]> {
  return known.get(protocol, () => new Reader(protocol).all());
}

class Reader {
  private readonly effects: readonly HandlerEffects[];
  private readonly onMessage: ReadonlyMap<string, HandlerEffects>;
  private readonly onTimeout: ReadonlyMap<string, HandlerEffects>;
  private readonly background: ReadonlySet<string>;
  /** The state variables that can store calls. */
  private readonly keepers: ReadonlySet<string>;

  constructor(protocol: ProtocolCode) {
    this.effects = effectsOf(protocol);
    this.onMessage = byMessage(this.effects);
    this.onTimeout = byTimer(this.effects);
    this.background = this.backgroundTimers();
    this.keepers = new Set(protocol.state.filter(({ type }) => holdsCall(type, protocol)).map(({ name }) => name));
  }

  all(): ReadonlyMap<string, readonly Hop[]> {
    const found = new Map<string, readonly Hop[]>();
    for (const effects of this.effects) {
      if (effects.handler.trigger.kind !== 'operation') continue;
      const hops = this.hopsFrom(effects);
      if (hops.length > 0) found.set(effects.handler.trigger.operation, hops);
    }
    return found;
  }

  /** The timers that run regardless of calls, such as those of elections, heartbeats and gossip rounds. */
  private backgroundTimers(): Set<string> {
    const starts = this.effects.filter(({ handler }) => handler.trigger.kind === 'start');
    const reached = findReachable(starts, (each) => [
      ...this.listReceivers(each),
      ...each.sets.flatMap(({ timer }) => this.onTimeout.get(timer) ?? []),
    ]);
    return new Set([...reached].flatMap(({ sets }) => sets.map(({ timer }) => timer)));
  }

  private hopsFrom(operation: HandlerEffects): Hop[] {
    const hops: Hop[] = [];
    const seen = new Set<HandlerEffects>([operation]);
    let layer: { readonly effects: HandlerEffects; readonly around: Hop | null }[] = [{ effects: operation, around: null }];
    while (layer.length > 0) {
      const next: typeof layer = [];
      for (const { effects, around } of layer) {
        const own = this.waitsIn(effects, operation, around);
        hops.push(...own);
        for (const { message } of effects.sends) {
          const receiver = this.onMessage.get(message);
          if (receiver === undefined || seen.has(receiver)) continue;
          seen.add(receiver);
          next.push({ effects: receiver, around: own.find(({ asks }) => asks === message) ?? own[0] ?? around });
        }
      }
      layer = next;
    }
    return hops;
  }

  private waitsIn(effects: HandlerEffects, operation: HandlerEffects, around: Hop | null): Hop[] {
    const { handler } = effects;
    // A node's next step after a reply follows its own earlier wait, and isn't nested in it.
    let outer = around;
    while (outer !== null && outer.by.role === handler.role) outer = outer.outer;
    return effects.sets.flatMap((set): Hop[] => {
      const timeout = this.onTimeout.get(set.timer);
      if (timeout === undefined || this.background.has(set.timer)) return [];
      const asked = effects.sends.find(
        ({ message, place }) => this.onMessage.has(message) && covers(set.place, place) && !this.isAnswerTo(outer, message),
      );
      if (asked === undefined || this.answeredAtOnce(effects, operation, set, asked.message)) return [];
      const again = timeout.sends.some(({ message }) => message === asked.message);
      const answers =
        timeout.answers.length > 0 || (effects !== operation && timeout.sends.some(({ message }) => this.ends(message, outer)));
      if (!answers && !(again && this.endsWithAnswer(effects, operation, set.timer, timeout))) return [];
      return [
        {
          timer: set.timer,
          delay: set.delay,
          delays: this.effects
            .filter((each) => each !== timeout)
            .flatMap(({ sets }) => sets.flatMap(({ timer, delay }) => (timer === set.timer ? [delay] : []))),
          by: handler,
          asks: asked.message,
          asked: this.onMessage.get(asked.message)?.handler.role ?? null,
          again: !again ? 'never' : timeout.sets.some(({ timer }) => timer === set.timer) ? 'each turn' : 'once',
          answers,
          always: set.always && !handler.body.some(mayReturn),
          merges: merges(handler, timeout),
          timeout: timeout.handler,
          outer,
        },
      ];
    });
  }

  /** Whether the caller has its answer before the wait begins. The timer is then for work after the answer. */
  private answeredAtOnce(effects: HandlerEffects, operation: HandlerEffects, set: TimerSetting, asks: string): boolean {
    const beside = (place: TimerSetting['place']): boolean =>
      together(place, set.place) &&
      place.every(({ statement, leaves }) => !leaves || set.place.some((other) => other.statement === statement));
    if (effects === operation) return effects.answers.some(({ place, kept }) => !kept && beside(place));
    return effects.sends.some(({ message, place }) => message !== asks && this.replies(message) && beside(place));
  }

  /** Whether a message is the reply that the enclosing wait expects, rather than a further request. */
  private isAnswerTo(outer: Hop | null, message: string): boolean {
    return outer !== null && this.onMessage.get(message)?.handler.role === outer.by.role && this.replies(message);
  }

  /** Whether a message makes its receiver answer a call. */
  private replies(message: string): boolean {
    return (this.onMessage.get(message)?.answers.length ?? 0) > 0;
  }

  /** Whether a message leads to the answer of a call, or ends the enclosing wait. */
  private ends(message: string, outer: Hop | null): boolean {
    return this.replies(message) || (outer !== null && this.onMessage.get(message)?.cancels.has(outer.timer) === true);
  }

  /**
   * Whether the timer serves the call rather than work that continues after the answer, such as read repair. It does if
   * the handler that answers cancels it, or if its timeout checks whether the call is still waiting.
   */
  private endsWithAnswer(effects: HandlerEffects, operation: HandlerEffects, timer: string, timeout: HandlerEffects): boolean {
    const reached = this.reachedFrom(effects);
    const answering = reached.map((each) => ({
      each,
      places:
        effects === operation
          ? each.answers.map(({ place }) => place)
          : each.sends.flatMap(({ message, place }) => (this.replies(message) ? [place] : [])),
    }));
    return answering.some(({ each, places }) => {
      if (places.length === 0) return false;
      if (each.cancelled.some((cancel) => cancel.timer === timer && places.some((place) => covers(cancel.place, place)))) return true;
      return [...each.changes].some(
        (name) => timeout.reads.has(name) && (effects === operation ? this.keepers.has(name) : effects.changes.has(name)),
      );
    });
  }

  private reachedFrom(effects: HandlerEffects): HandlerEffects[] {
    return [...findReachable(this.listReceivers(effects), (each) => this.listReceivers(each))];
  }

  private listReceivers({ sends }: HandlerEffects): HandlerEffects[] {
    return sends.flatMap(({ message }) => this.onMessage.get(message) ?? []);
  }
}

/** Whether a handler stores a repeated request idempotently: under the same key, and without appending to anything. */
function merges(handler: Handler, timeout: HandlerEffects): boolean {
  let places = 0;
  let same = true;
  walkStatements(handler.body, (statement) => {
    if (statement.kind !== 'assign' || statement.place.root.kind !== 'state' || !timeout.reads.has(statement.place.root.name)) return;
    places += 1;
    const { steps } = statement.place;
    const known = (of: unknown): boolean => mentioned(of, 'state').size === 0 && mentioned(of, 'intrinsic').size === 0;
    if (!steps.every((step) => step.kind === 'field' || known(step.index))) same = false;
    if (statement.operator !== 'set' && statement.place.type.kind !== 'Set') same = false;
  });
  return places > 0 && same;
}
