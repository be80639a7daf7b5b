// A liveness property that wasn't met in time.

import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { ViolationRemark } from '../../../findings/explanation/violation-facts.ts';
import { EventKind } from '../trace/trace.ts';
import { detailAt, nameAt } from '../trace/trace-steps.ts';
import { hasDropped, listCuts, separates } from './cuts.ts';
import { type Evidence, explainFaulty, explainState, type NodeValues, nameOf, type Reasons, remark } from './evidence.ts';
import type { CausalHistory } from './past.ts';

export function explainWait(evidence: Evidence): Reasons {
  const { history, holdings, ending, forked } = evidence;
  // The node whose state changed least recently is the one that is waiting.
  const byAge = holdings.toSorted((a, b) => a.decision - b.decision);
  const since = history.trace.time[byAge[0]?.decision ?? -1] ?? null;
  const waiting = explainState(evidence, byAge.slice(0, 1)).map((state) => ({ ...state, since: ending ? null : since }));
  const crashed = listDown(history);
  const own = crashed.filter((node) => evidence.members.includes(node));
  // Other nodes may be relays or dependencies, so they are named if no member is down.
  const down = explainFaulty(evidence, own.length > 0 ? own : crashed, 'down');
  const faulty = [...down, ...explainFaulty(evidence, evidence.byzantine, 'Byzantine')];
  const lasting = ending ? null : findLastingCut(evidence);
  const cut = ending ? null : (lasting ?? findHealedCut(evidence, byAge));
  const { congestion } = evidence.violation;
  const guess = (): ViolationRemark => {
    if (lasting) return 'lasting-cut';
    if (!forked && faulty.length > 0) return 'suspect-nodes';
    return cut ? 'suspect-partition' : 'no-suspect';
  };
  return {
    states: [...waiting, ...explainState(evidence, byAge.slice(1)), ...(down.length > 0 ? [] : findLoss(evidence))],
    causes: [...faulty, ...(cut ? [cut] : []), ...(congestion ? [congestion] : [])],
    asides: ending ?? (congestion ? [] : [remark(guess())]),
  };
}

/** A type of message that never reached the node that waits. */
function findLoss(evidence: Evidence): Fact[] {
  const { trace, last } = evidence.history;
  const reached = new Set<number>();
  const lost = new Map<number, number>();
  for (let row = 0; row <= last; row += 1) {
    if (!evidence.holdings.some(({ node }) => node === trace.node[row])) continue;
    if (trace.kind[row] === EventKind.deliver) reached.add(trace.name[row] as number);
    if (trace.kind[row] === EventKind.lose) lost.set(trace.name[row] as number, row);
  }
  const [, row] = [...lost].find(([name]) => !reached.has(name)) ?? [];
  if (row === undefined) return [];
  return [
    {
      kind: 'lost-message',
      message: nameAt(trace, row),
      sender: nameOf(evidence, trace.peer[row]),
      name: nameOf(evidence, trace.node[row]),
    },
  ];
}

/** A disconnection or partition that involves the property's nodes and hasn't ended. */
function findLastingCut(evidence: Evidence): Fact | null {
  const { history, holdings } = evidence;
  const { trace } = history;
  if (trace.truncated) return null;
  for (const cut of listCuts(history).filter(({ end }) => end === null)) {
    for (const { node } of holdings) {
      const names = trace.nodes.filter((_, other) => separates(cut, node, other));
      if (names.length === 0) continue;
      if (cut.reach.kind === 'sides') return { kind: 'separated', name: nameOf(evidence, node), names, until: null };
      return { kind: 'still-cut', link: detailAt(trace, cut.start).replace(/\{([^,}]*)\}/g, '$1') };
    }
  }
  return null;
}

/** The last partition that kept the two nodes apart, lost messages and has ended. */
function findHealedCut(evidence: Evidence, [one, other]: readonly NodeValues[]): Fact | null {
  const { history } = evidence;
  if (!one || !other) return null;
  const cut = listCuts(history).findLast((each) => separates(each, one.node, other.node) && hasDropped(history, each));
  if (!cut?.end || cut.reach.kind !== 'sides') return null;
  const until = history.trace.time[cut.end] as number;
  return { kind: 'separated', name: nameOf(evidence, one.node), names: [nameOf(evidence, other.node)], until };
}

/** Nodes that had crashed and not recovered by the end of the history. */
function listDown({ trace, last }: CausalHistory): number[] {
  const down = new Set<number>();
  for (let row = 0; row <= last; row += 1) {
    if (trace.kind[row] === EventKind.crash) down.add(trace.node[row] as number);
    if (trace.kind[row] === EventKind.recover) down.delete(trace.node[row] as number);
  }
  return [...down];
}
