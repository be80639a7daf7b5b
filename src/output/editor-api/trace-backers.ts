// Who has voted for the decisions of a fork.

import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import { detailAt, nameAt } from '../../execution/simulator/trace/trace-steps.ts';
import type { BackedValue } from './scene.ts';

/** A vote is the kind of message in which the most nodes send a value's hash before anyone decides it. Of several, it is the first. */
export function findBackers(trace: Trace): BackedValue[] {
  const { disputed = [], shown } = trace.annex ?? {};
  return disputed.map((own) => {
    const decided = shown?.time[shown.value.indexOf(own.value)] ?? 0;
    const sends: number[] = [];
    for (let row = 0; row < trace.length && (trace.time[row] as number) <= decided; row++)
      if (trace.kind[row] === EventKind.send && detailAt(trace, row).includes(own.hash)) sends.push(row);
    const kinds = Map.groupBy(sends, (row) => nameAt(trace, row));
    const listNodes = (column: Trace['node'], rows: readonly number[]): number[] => [...new Set(rows.map((row) => column[row] as number))];
    const [votes = []] = [...kinds.values()].sort((a, b) => listNodes(trace.node, b).length - listNodes(trace.node, a).length);
    const receivers = listNodes(trace.peer, votes);
    // A node that collects all votes sends none to itself. It backs the value by passing it on.
    const passedOn = sends.filter((row) => receivers.length === 1 && trace.node[row] === receivers[0]);
    return { ...own, voters: listNodes(trace.node, [...votes, ...passedOn]) };
  });
}
