import type { HistoryOperation } from '../../execution/history/model.ts';

/**
 * With a coarse clock, a client's next call can start at the same timestamp at which its previous call ends. This
 * function breaks such ties in one possible way, keeping each client's calls in their recorded order. Returns null if
 * there are no such ties.
 */
export function inClientOrder(operations: readonly HistoryOperation[]): readonly HistoryOperation[] | null {
  const width = 2 * operations.length + 2;
  const clients = new Map<number, HistoryOperation[]>();
  for (const operation of operations) {
    const known = clients.get(operation.client);
    if (known) known.push(operation);
    else clients.set(operation.client, [operation]);
  }
  const placed = new Map<number, HistoryOperation>();
  let isTouching = false;
  for (const calls of clients.values()) {
    // A client that makes concurrent calls has no program order.
    if (calls.some(({ call }, at) => at > 0 && call < lastMoment(calls[at - 1] as HistoryOperation))) continue;
    let [moment, events] = [-1, 0];
    const next = (time: number): number => {
      [moment, events] = [time, time === moment ? events + 1 : 0];
      return time * width + events;
    };
    for (const [at, each] of calls.entries()) {
      isTouching ||= at > 0 && each.call === calls[at - 1]?.response;
      const call = next(each.call);
      const isLast = each.response !== calls[at + 1]?.call;
      const answered = each.response === null ? null : next(each.response);
      placed.set(each.id, { ...each, call, response: answered !== null && isLast ? (moment + 1) * width - 1 : answered });
    }
  }
  if (!isTouching) return null;
  return operations.map((each) => {
    const response = each.response === null ? null : (each.response + 1) * width - 1;
    return placed.get(each.id) ?? { ...each, call: each.call * width, response };
  });
}

function lastMoment({ call, response }: HistoryOperation): number {
  return response ?? call;
}
