// The messages that have arrived, and wait because their node is busy or paused.

import { getOrInsert } from '../../base/get-or-insert.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import type { Inbox } from './scene.ts';

const samples = 500;
/** A node at which fewer ever wait keeps up with its work. */
const minLength = 3;
const maxInboxes = 100;

/** The fullest first. */
export function measureInboxes(trace: Trace, durationMs: number): Inbox[] {
  const waits = trace.annex?.waits;
  if (!waits?.message.length) return [];
  const changes = new Map<number, number[]>();
  const waiting = new Map<number, number>();
  const change = (node: number, time: number, by: number): void => {
    const own = getOrInsert(changes, node, () => new Array<number>(samples + 1).fill(0));
    own[Math.min(samples, Math.ceil((time / 1e6 / durationMs) * samples))]! += by;
  };
  // The copies of a duplicated message count once.
  for (const [row, message] of waits.message.entries()) if (!waiting.has(message)) waiting.set(message, row);
  for (const row of waiting.values()) change(waits.node[row] as number, waits.time[row] as number, 1);
  const { kind, link, time } = trace;
  for (let row = 0; row < trace.length; row++) {
    const wait = kind[row] === EventKind.deliver || kind[row] === EventKind.lose ? waiting.get(link[row] as number) : undefined;
    if (wait === undefined || (time[row] as number) < (waits.time[wait] as number)) continue;
    waiting.delete(link[row] as number);
    change(waits.node[wait] as number, time[row] as number, -1);
  }
  const inboxes = Array.from(changes, ([node, lengths]) => {
    for (let at = 1; at <= samples; at++) lengths[at]! += lengths[at - 1] as number;
    return { node, lengths, longest: Math.max(...lengths) };
  });
  return inboxes
    .filter(({ longest }) => longest >= minLength)
    .sort((a, b) => b.longest - a.longest)
    .slice(0, maxInboxes);
}
