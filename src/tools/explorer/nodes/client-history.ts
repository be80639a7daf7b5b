import type { Program } from '../../../compiler/program.ts';
import type { HistoryOperation } from '../../../execution/history/model.ts';
import { isRefusable } from '../../../language/model/answers.ts';
import type { SpecificationCode } from '../../../language/model/code.ts';
import type { ExploredCall } from '../environment/explored-calls.ts';
import type { Interner } from '../states/interner.ts';
import type { CallAnswer } from './outcomes.ts';
import type { Retries, RetryState } from './retries.ts';

/** The invocation of a call (`answer` is null), or its response. */
interface CallEvent {
  readonly call: number;
  readonly answer: { readonly value: unknown; readonly text: string } | null;
}

interface History {
  /** By call, the number of attempts. */
  readonly attempts: readonly number[];
  readonly answered: readonly boolean[];
  readonly events: readonly CallEvent[];
  /** By call, when its client may retry. It is null without a clock, or if the client won't retry. */
  readonly retryStates: readonly (RetryState | null)[];
}

/**
 * Interns the history of invocations and responses that clients have seen. Its id is a slot of the state vector. If no consistency
 * criterion is checked, the history only records which calls are left to make.
 *
 * A call arrives as it is made, and an answer as it is given. That is the strictest case: invoking earlier or responding later only removes
 * real-time constraints. But a call can get several different answers, and its client takes the first to arrive. So all distinct answers
 * are kept, and each choice among them is checked as a separate history.
 */
export class ClientHistories {
  private readonly states: History[] = [];
  private readonly ids = new Map<string, number>();
  private readonly afterCall: (readonly number[])[][] = [];
  /** By history id, the memoized results of `afterReplies`. */
  private readonly afterAnswers: Map<readonly CallAnswer[], number>[] = [];

  constructor(
    private readonly calls: readonly ExploredCall[],
    private readonly programs: readonly Program[],
    private readonly recordsResults: boolean,
    private readonly interner: Interner,
    /** Null without a clock, or if no client retries. */
    readonly retries: Retries | null,
    /** By call: whether all of its answers arrive in the order in which they are given. */
    private readonly answersInOrder: readonly boolean[],
  ) {
    this.intern({ attempts: calls.map(() => 0), answered: calls.map(() => false), events: [], retryStates: calls.map(() => null) });
  }

  /**
   * The possible histories after an attempt of a call arrives. There are none if the client wouldn't make it. `now` is the time of `moment`
   * in ns.
   */
  afterAttempt(historyId: number, call: number, moment: number, now: number): readonly number[] {
    const row = this.afterCall[historyId] as (readonly number[])[];
    const key = this.retries ? moment * this.calls.length + call : call;
    if (row[key] === undefined && this.isWaiting(historyId, call)) row[key] = [];
    row[key] ??=
      this.retries && this.retriesOf(call) > 0 ? this.sendInTime(this.retries, historyId, call, now) : this.send(historyId, call);
    return row[key] as readonly number[];
  }

  private sendInTime(retries: Retries, historyId: number, call: number, now: number): readonly number[] {
    const { attempts, answered, events, retryStates } = this.states[historyId] as History;
    const before = retryStates[call];
    const made = attempts[call] as number;
    if (made > 0 && !before) return [];
    const attemptsMade = before ? retries.next(call, before, made, now) : [{ made: 1, retryState: retries.begin(call, now) }];
    return attemptsMade.map((attempt) => {
      const next = attempt.made > this.retriesOf(call) ? null : attempt.retryState;
      return this.intern({ attempts: attempts.with(call, attempt.made), answered, events, retryStates: retryStates.with(call, next) });
    });
  }

  /**
   * A client retries only if it has no answer yet. So an earlier answer was either lost, or arrived just after the retry was sent, and the
   * retry was in flight until now.
   */
  private send(historyId: number, call: number): readonly number[] {
    const { attempts, answered, events, retryStates } = this.states[historyId] as History;
    const before = attempts[call] as number;
    if (before > this.retriesOf(call)) return [];
    const next = { attempts: attempts.with(call, before + 1), answered, events, retryStates };
    if (before === 0) return [this.intern({ ...next, events: withEvent(events, { call, answer: null }) })];
    if (!answered[call] || this.isFollowed(attempts, call)) return [this.intern(next)];
    const answersLost = events.filter((event) => event.call !== call || event.answer === null);
    return [...new Set([this.intern(next), this.intern({ ...next, events: answersLost, answered: answered.with(call, false) })])];
  }

  /** Whether a `then call` can't be made yet. */
  isWaiting(historyId: number, call: number): boolean {
    const { answered } = this.states[historyId] as History;
    return (this.calls[call] as ExploredCall).after.some((earlier) => !answered[earlier]);
  }

  /** Whether a `then call` was made after this call, which means that one of the answers so far has reached its client. */
  private isFollowed(attempts: readonly number[], call: number): boolean {
    return this.calls.some(({ after }, later) => attempts[later] !== 0 && after.includes(call));
  }

  /** A call without a `timeout` is never repeated. */
  private retriesOf(call: number): number {
    const { timeout, retries } = (this.calls[call] as ExploredCall).call;
    return timeout === null ? 0 : retries;
  }

  hasAttemptLeft(historyId: number, call: number): boolean {
    return ((this.states[historyId] as History).attempts[call] as number) <= this.retriesOf(call);
  }

  /** Whether a call was sent, and its client has an answer or no retries left. */
  isOver(historyId: number, call: number): boolean {
    const { attempts, answered } = this.states[historyId] as History;
    const sent = attempts[call] as number;
    return sent > this.retriesOf(call) || (sent > 0 && answered[call] === true);
  }

  /** The history after a step's answers. */
  afterReplies(historyId: number, answers: readonly CallAnswer[]): number {
    const after = this.afterAnswers[historyId] as Map<readonly CallAnswer[], number>;
    const known = after.get(answers);
    if (known !== undefined) return known;
    let id = historyId;
    for (const { call, value } of answers) {
      const { attempts, answered, events, retryStates } = this.states[id] as History;
      if (answered[call] && (!this.recordsResults || this.answersInOrder[call] || this.isFollowed(attempts, call))) continue;
      const { program, operation } = this.infoOf(call);
      const text = program.canonical(value, operation.result);
      if (events.some((event) => event.call === call && event.answer?.text === text)) continue;
      id = this.intern({
        attempts,
        answered: answered.with(call, true),
        events: withEvent(events, { call, answer: { value, text } }),
        retryStates,
      });
    }
    after.set(answers, id);
    return id;
  }

  /** The history after node `by` answers clients that may retry, at time `now` (ns). `isLost` says that the answers may be lost. */
  answersSent(historyId: number, answers: readonly CallAnswer[], by: number, now: number, isLost: boolean): number {
    const { retries } = this;
    const { retryStates, ...others } = this.states[historyId] as History;
    if (!retries || !answers.some(({ call }) => retryStates[call])) return historyId;
    const after = retryStates.map((each, call) =>
      each && answers.some((answer) => answer.call === call) ? retries.answered(call, each, by, now, isLost) : each,
    );
    return this.intern({ ...others, retryStates: after });
  }

  /** The history after the answers that may still be in flight at time `now` (ns) are lost: those of node `by`, or all of them for -1. */
  answersLost(historyId: number, by: number, now: number): number {
    const { retries } = this;
    if (!retries) return historyId;
    const { retryStates, ...others } = this.states[historyId] as History;
    return this.intern({
      ...others,
      retryStates: retryStates.map((each) => (each && (by < 0 || each.by === by) ? retries.answerLost(each, now) : each)),
    });
  }

  /** The histories of one deployment that clients may have seen: one for each choice of the answers that arrive first. */
  histories(historyId: number, deployment: number, code: SpecificationCode): readonly (readonly HistoryOperation[])[] {
    const { attempts, events } = this.states[historyId] as History;
    let choices = [events];
    for (const call of this.calls.keys()) {
      const answers = events.filter((event) => event.call === call && event.answer !== null);
      if (answers.length < 2) continue;
      choices = choices.flatMap((all) => answers.map((first) => all.filter((event) => event === first || !answers.includes(event))));
    }
    return choices.map((heard) => this.historyOf(attempts, heard, deployment, code));
  }

  /** The calls that a specification describes. A call that was refused had no effect. */
  private historyOf(
    attempts: History['attempts'],
    events: History['events'],
    deployment: number,
    { operations }: SpecificationCode,
  ): readonly HistoryOperation[] {
    const history: HistoryOperation[] = [];
    for (const [order, { call, answer }] of events.entries()) {
      const explored = this.calls[call] as ExploredCall;
      if (answer !== null || explored.call.deployment !== deployment) continue;
      const { program, operation } = this.infoOf(call);
      const specified = operations.find(({ name }) => name === operation.name);
      if (!specified) continue;
      const answeredAt = events.findIndex((event) => event.call === call && event.answer !== null);
      const result = events[answeredAt]?.answer?.value;
      const isRefused = answeredAt >= 0 && result === null && isRefusable(operation.result, specified.result);
      if (isRefused && attempts[call] === 1) continue;
      history.push({
        id: call,
        client: explored.handle.client,
        operation: operation.name,
        key: '',
        args: program.fieldsOfOperation(explored.handle.operation, explored.handle.fields),
        call: order,
        response: answeredAt < 0 || isRefused ? null : answeredAt,
        result,
      });
    }
    return history;
  }

  get size(): number {
    return this.states.length;
  }

  private infoOf(call: number): { readonly program: Program; readonly operation: Program['operations'][number] } {
    const { handle } = this.calls[call] as ExploredCall;
    const program = this.programs[handle.deployment ?? 0] as Program;
    return { program, operation: program.operations[handle.operation] as Program['operations'][number] };
  }

  private intern(history: History): number {
    const { attempts, answered } = history;
    // Whether a call was answered matters only if its client may retry, or if a `then call` waits for it.
    const matters = (call: number): boolean =>
      (!this.retries && this.retriesOf(call) > 0) || this.calls.some(({ after }) => after.includes(call));
    const open = this.calls.map((_, at) => (answered[at] && matters(at) ? 1 : 0));
    const results = this.recordsResults
      ? history.events.map(({ call, answer }) => `;${call}${answer ? `=${answer.text}` : ''}`).join('')
      : '';
    const times = this.retries ? history.retryStates.map((each) => (each ? Object.values(each).join() : '')).join(' ') : '';
    const key = `${attempts} ${open}${results} ${times}`;
    const known = this.ids.get(key);
    if (known !== undefined) return known;
    this.interner.admit();
    const id = this.states.length;
    this.ids.set(key, id);
    this.states.push(history);
    this.afterCall.push([]);
    this.afterAnswers.push(new Map());
    return id;
  }
}

/**
 * The order among consecutive invocations, or among consecutive responses, affects no criterion. Sorting them merges equivalent histories.
 */
function withEvent(events: readonly CallEvent[], event: CallEvent): readonly CallEvent[] {
  let at = events.length;
  for (; at > 0; at--) {
    const before = events[at - 1] as CallEvent;
    if ((before.answer === null) !== (event.answer === null) || before.call < event.call) break;
  }
  return events.toSpliced(at, 0, event);
}
