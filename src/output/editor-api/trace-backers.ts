// Who has voted for the decisions of a fork.

import { groupBy } from '../../base/group-by.ts';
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
    const kinds = groupBy(sends, (row) => nameAt(trace, row));
    const senders = Array.from(kinds.values(), (rows) => [...new Set(rows.map((row) => trace.node[row] as number))]);
    return { ...own, voters: senders.sort((a, b) => b.length - a.length)[0] ?? [] };
  });
}
