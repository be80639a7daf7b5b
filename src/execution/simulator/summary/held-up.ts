// The faults that keep a value from the last member to get it. The protocol isn't to blame for that time.

import type { Arrivals } from '../../../findings/explanation/arrivals.ts';
import { type Fact, type FactOf, findFact } from '../../../findings/explanation/explanation.ts';
import type { Hop } from '../../../findings/explanation/hops.ts';
import type { Blame, ObservedRun } from './account.ts';
import type { InjectedFault } from './fault-periods.ts';
import type { Period } from './summary.ts';

type Hindrance = FactOf<'held-up'>['how'];

/** Faults explain a spread if they take at least this share of its time. */
const tellingShare = 0.25;

/** Null if no fault holds it up for long. */
export function blameHoldUp({ system, faults }: ObservedRun, causes: readonly Fact[], { nodes, times }: Arrivals): Blame | null {
  const reached = findFact(causes, 'last-reached');
  if (!reached?.last) return null;
  const { last, origin } = reached;
  const indices = new Map(system.nodes.map(({ name }, node) => [name, node]));
  const [first, end] = [nodes[0] as number, indices.get(last.name) as number];
  const whole = { from: times[0] as number, to: (times[0] as number) + last.time };
  const during = faults.filter((fault) => measureOverlap([fault], whole) > 0);
  const [[how, holding] = [null, []]] = [...Map.groupBy(during, (fault) => findHindrance(fault, first, end))]
    .filter(([kind]) => kind !== null)
    .sort(([, a], [, b]) => measureOverlap(b, whole) - measureOverlap(a, whole));
  const time = measureOverlap(holding, whole);
  if (how === null || time < tellingShare * last.time) return null;
  let from = whole.from;
  const hops = last.hops.map((hop): Hop => {
    const between = holding.filter((fault) => findHindrance(fault, indices.get(hop.from) as number, indices.get(hop.to) as number));
    const held = measureOverlap(between, { from, to: from + hop.waiting });
    from += hop.waiting + hop.uplinks + hop.flight + hop.handlers;
    return held > 0 ? { ...hop, held, waiting: hop.waiting - held } : hop;
  });
  return {
    faults: holding,
    needsNames: true,
    causes: [
      { ...reached, last: { ...last, hops } },
      { kind: 'held-up', name: last.name, origin, time, how, held: hops.reduce((sum, hop) => sum + (hop.held ?? 0), 0) },
    ],
  };
}

function findHindrance({ fault: { kind }, nodes, sides }: InjectedFault, sender: number, receiver: number): Hindrance | null {
  if (sides) return sides.some((side) => side.includes(sender) !== side.includes(receiver)) ? 'cut off' : null;
  if (!nodes.includes(receiver)) return null;
  if (kind === 'pause') return 'paused';
  return kind === 'crash' || kind === 'outage' ? 'down' : null;
}

/** The time in which at least one of the faults is active. They are in the order of their start. */
function measureOverlap(faults: readonly Period[], { from, to }: Period): number {
  let [covered, until] = [0, from];
  for (const fault of faults) {
    const end = Math.min(to, fault.to);
    covered += Math.max(0, end - Math.max(until, fault.from));
    until = Math.max(until, end);
  }
  return covered;
}
