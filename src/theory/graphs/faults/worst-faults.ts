import { ifDecided, type Work } from '../../../base/work.ts';
import type { NetworkFigure } from '../../../language/model/network-goal.ts';
import { type FaultFamily, noFaults, unresponsive } from '../../quorums/fault-sets.ts';
import { outageSubsets } from '../separation.ts';
import { Attack, type Target, type Worst } from './attack.ts';
import { probeDistance, searchDistance } from './distances.ts';
import { probeShare, probeSplit, searchShare, searchSplit } from './splits.ts';

/** Allowed faults do `harm`, and none do more than `bound`. The two are equal if the work was enough. */
export interface Bracket extends Readonly<Worst> {
  readonly bound: number;
}

type Step = (attack: Attack, work: Work) => void;

/** The worst that allowed faults do to a figure. Nodes that are down, omit messages or are Byzantine relay nothing. */
export function findWorstFaults(figure: NetworkFigure, target: Target, family: FaultFamily, work: Work): Bracket {
  const worst: Worst = { harm: figure === 'connected_share' ? -1 : 0, faults: noFaults, pair: null };
  const run = (probe: Step, search: Step, known: number): Bracket => {
    const bound = ifDecided(() => runAttacks(target, family, worst, { probe, search, known }, work.again())) ?? known;
    return { ...worst, bound: Math.max(bound, worst.harm) };
  };
  if (figure === 'connected_share') return run(probeShare, searchShare, 0);
  if (target.ignoresSplits) return run(probeDistance, searchDistance, Infinity);
  const split = run(probeSplit, searchSplit, Infinity);
  if (figure === 'stays_connected' || split.harm === Infinity) return split;
  const isBounded = split.bound === 0 && figure === 'worst_diameter';
  const bracket = run(probeDistance, searchDistance, isBounded ? target.mostHops : Infinity);
  // The search for distances passes over members that it can't reach.
  return split.bound === 0 ? bracket : { ...bracket, bound: Infinity };
}

interface Plan {
  /** Takes linear time. */
  readonly probe: Step;
  readonly search: Step;
  /** A bound that needs no search. */
  readonly known: number;
}

/** Probes each choice of zones and domains before a long search can use up the work. Returns a bound. Throws OutOfWork. */
function runAttacks(target: Target, family: FaultFamily, worst: Worst, { probe, search, known }: Plan, work: Work): number {
  const starts: (() => Attack)[] = [];
  for (const each of family.cases(unresponsive, work)) {
    for (const outages of outageSubsets(each, unresponsive, work)) {
      const start = (): Attack => new Attack(target, each, outages, worst);
      const attack = start();
      probe(attack, work);
      if (worst.harm >= known) return known;
      if (!attack.isSettled) starts.push(start);
    }
  }
  let bound = -Infinity;
  let left = work.limit;
  for (const [at, start] of starts.entries()) {
    const attack = start();
    attack.limit(known);
    const part = work.again(left / work.limit / (starts.length - at));
    if (!attack.isSettled) ifDecided(() => search(attack, part));
    left -= Math.min(part.spent, part.limit);
    bound = Math.max(bound, attack.bound);
  }
  return bound;
}
