/* The disasters of a whole design with any constructs, as each side of its network sees them. */
import { type Design, isRouter, type Model, nodesOf } from '../design.ts';
import { type Disaster, disastersOf, type Fault, keyOf } from './disasters.ts';
import { type Failure, listFaultSets, lostWith, type Reading, Situation } from './situations.ts';

export interface RoutedDisaster {
  readonly name: string;
  readonly faults: readonly Fault[];
  readonly cuts: readonly Failure[];
}

/** Null with a partition, or if there are too many. */
export function listRoutedDisasters(design: Design, { name, budgets }: Model): RoutedDisaster[] | null {
  const { disasters, isSample } = disastersOf(design, { name, budgets });
  const cutSets = listFaultSets(design, { name, budgets: budgets.filter(({ kind }) => kind === 'cut') }, 150 / disasters.length);
  if (isSample || cutSets === null || budgets.some(({ kind }) => kind === 'partition')) return null;
  return disasters.flatMap((disaster) =>
    cutSets.map((cuts) => ({ name: [keyOf(disaster), ...cuts.map((cut) => cut.name)].join(', '), faults: disaster.faults, cuts })),
  );
}

/**
 * The disaster as some nodes see it: the hosts that one can't reach are unreachable until a repair brings them back. In the hopeful
 * reading, all nodes relay.
 */
export function listSides(design: Design, { faults, cuts }: RoutedDisaster, reading: Reading, homes: readonly string[]): Disaster[] {
  const hosts = design.groups.filter((group) => !isRouter(group)).flatMap(nodesOf);
  const stops = faults.filter(({ effect }) => effect !== 'corrupted');
  const failures = [...cuts, ...stops.map(({ target, end }) => ({ name: target, lost: lostWith(design, target), end }))];
  const phases = [...new Set([...failures.map(({ end }) => end), Infinity])].map((until) => {
    const lasting = failures.filter(({ end }) => end >= until);
    return { until, lost: lasting.flatMap(({ lost }) => lost), situation: new Situation(design, lasting, reading) };
  });
  const seenFrom = (home: string): Disaster => {
    const beyond = hosts.flatMap((target): Fault | [] => {
      const apart = phases.filter(
        ({ lost, situation }) => !lost.includes(target) && !situation.listReached(home, reading === 'hopeful').has(target),
      );
      return apart.length > 0 ? { target, effect: 'unreachable', end: Math.max(...apart.map(({ until }) => until)), origin: 'route' } : [];
    });
    return { faults: [...faults, ...beyond], partition: null };
  };
  const sides = homes.map(seenFrom);
  return [...new Map(sides.map((side) => [JSON.stringify(side), side])).values()].sort((a, b) => a.faults.length - b.faults.length);
}
