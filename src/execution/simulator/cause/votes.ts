// Finds the votes behind a decision: the identical messages that a node received from several senders, as in a quorum.

import { EventKind } from '../trace/trace.ts';
import { detailAt } from '../trace/trace-steps.ts';
import { type CausalHistory, knownBefore, rowsOf } from './past.ts';

export interface Votes {
  /** The node that counted the votes. It differs from the deciding node if the result was forwarded. */
  readonly node: number;
  /** Name of the message; null where the decision rests on no message. */
  readonly message: string | null;
  /** Rows of the messages, one for each sender. */
  readonly sent: readonly number[];
  /** The rows of the messages that forwarded the result to the deciding node. */
  readonly passedOn: readonly number[];
}

/** Whether two nodes counted messages of one type. */
export function isSameVote(one: Votes, other: Votes): boolean {
  return one.message !== null && one.message === other.message && one.node !== other.node;
}

/** The number of recent messages to show for a decision that no message triggered. */
const maxRecentMessages = 6;
/** A forwarded decision is followed back through at most this many nodes. */
const maxHops = 4;

export function votesFor(history: CausalHistory, decision: number): Votes {
  const { trace, causeOf, stepOf } = history;
  const passedOn: number[] = [];
  for (let step = decision; ;) {
    const node = trace.node[step] as number;
    const cause = trace.kind[step] === EventKind.deliver ? (causeOf[step] as number) : -1;
    if (cause < 0) return { node, message: null, sent: [], passedOn: step === decision ? lately(history, step) : passedOn };
    const sent = matchingMessages(history, step, cause);
    const before = stepOf[cause] as number;
    if (sent.length > 1 || before < 0 || passedOn.length === maxHops || isAnswer(history, cause))
      return { node, message: trace.names[trace.name[cause] as number] ?? '', sent, passedOn };
    passedOn.push(cause);
    step = before;
  }
}

/** Whether a message is a reply that goes only to the requester. Such a message is a vote, not a forwarded result. */
function isAnswer(history: CausalHistory, send: number): boolean {
  const { trace, stepOf } = history;
  const step = stepOf[send] as number;
  if (step < 0 || trace.kind[step] !== EventKind.deliver || trace.peer[step] !== trace.peer[send]) return false;
  const isCopy = (row: number): boolean =>
    trace.kind[row] === EventKind.send && trace.name[row] === trace.name[send] && trace.detail[row] === trace.detail[send];
  return rowsOf(history, step).filter(isCopy).length === 1;
}

/** The rows of the messages that last changed the node's state before the step. */
function lately(history: CausalHistory, step: number): readonly number[] {
  const { trace, stepOf, causeOf } = history;
  const told = knownBefore(history, step).flatMap((row) => {
    const before = stepOf[row] as number;
    const cause = before >= 0 && trace.kind[before] === EventKind.deliver ? (causeOf[before] as number) : -1;
    return cause < 0 ? [] : [cause];
  });
  return [...new Set(told)].sort((a, b) => a - b).slice(-maxRecentMessages);
}

/** The last message from each sender that had reached the step's node and has the same content as the message in row `cause`. */
function matchingMessages({ trace, causeOf }: CausalHistory, step: number, cause: number): readonly number[] {
  const said = detailAt(trace, cause);
  const content = contentOf(trace, cause);
  const bySender = new Map<number, number>();
  for (let row = 0; row <= step; row += 1) {
    if (trace.kind[row] !== EventKind.deliver || trace.node[row] !== trace.node[step] || trace.name[row] !== trace.name[cause]) continue;
    const send = causeOf[row] as number;
    if (send >= 0 && (detailAt(trace, send) === said || contentOf(trace, send) === content)) bySender.set(trace.node[send] as number, send);
  }
  return [...bySender.values()].sort((a, b) => a - b);
}

/** A message's content with the sender's name masked, because signed messages contain it. */
function contentOf(trace: CausalHistory['trace'], send: number): string {
  const name = trace.nodes[trace.node[send] as number];
  const detail = detailAt(trace, send);
  return name === undefined ? detail : detail.replaceAll(name, '·');
}
