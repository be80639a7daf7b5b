// Finds the fork: the latest step on which both decisions depend, and which sent them conflicting messages of one type.

import { EventKind } from '../trace/trace.ts';
import { detailAt } from '../trace/trace-steps.ts';
import { wordsOf } from './differing-words.ts';
import { type CausalHistory, goBack, rowsOf } from './past.ts';

export interface ForkStep {
  /** First row of the step. */
  readonly step: number;
  /** Rows of the two messages, for the first and the second side. */
  readonly sent: readonly [number, number];
  /** For each row that sends a message, a bit mask of the sides that depend on it. Only rows after the fork are filled in. */
  readonly told: Uint8Array;
}

export interface Disagreement {
  readonly nodes: readonly [number, number];
  /** First rows of the steps in which they decided. */
  readonly decisions: readonly [number, number];
  /** The value that only this side holds, for each side. */
  readonly values: readonly [string, string];
}

/** Returns null if no node sent conflicting messages. */
export function findFork(
  history: CausalHistory,
  disagreement: Disagreement,
  lies: (node: number, row: number) => boolean,
): ForkStep | null {
  const { trace } = history;
  let found: ForkStep | null = null;
  goBack(history, disagreement.decisions, (step, of, told) => {
    if (of !== 3) return false;
    const sent = twoStories(history, step, told, disagreement, lies(trace.node[step] as number, step));
    if (!sent) return false;
    // A Byzantine node also differs in messages that decide nothing, so those with the disputed values come first.
    const isDecisive = sent.every((row, at) => says(detailAt(trace, row), disagreement.values[at] ?? ''));
    if (isDecisive || !found) found = { step, sent, told };
    return isDecisive;
  });
  return found;
}

function twoStories(
  history: CausalHistory,
  step: number,
  told: Uint8Array,
  { nodes, values }: Disagreement,
  isByzantine: boolean,
): readonly [number, number] | null {
  const { trace } = history;
  const sends = rowsOf(history, step).filter((row) => trace.kind[row] === EventKind.send && (told[row] as number) > 0);
  let best: readonly [number, number] | null = null;
  let bestScore = -1;
  for (const first of sends) {
    if (((told[first] as number) & 1) === 0) continue;
    for (const second of sends) {
      if (((told[second] as number) & 2) === 0 || trace.name[first] !== trace.name[second] || trace.peer[first] === trace.peer[second])
        continue;
      const [one, other] = [detailAt(trace, first), detailAt(trace, second)];
      if (one === other) continue;
      const speaksOfValues = says(one, values[0]) && says(other, values[1]) && !says(one, values[1]) && !says(other, values[0]);
      // An honest node may send each peer different content, so this counts as a fork only if it mentions the disputed
      // values.
      if (!isByzantine && !speaksOfValues) continue;
      const direct = Number(trace.peer[first] === nodes[0]) + Number(trace.peer[second] === nodes[1]);
      const score = 2 * direct + Number(speaksOfValues);
      if (score > bestScore) {
        best = [first, second];
        bestScore = score;
      }
    }
  }
  return best;
}

/** Whether a message's content contains the value as a whole word. */
export function says(content: string, value: string): boolean {
  // The substring test comes first because splitting into words is slow.
  return value !== '' && content.includes(value) && wordsOf(content).includes(value);
}
