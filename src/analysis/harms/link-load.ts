import type { Explanation, Fact } from '../../findings/explanation/explanation.ts';
import type { Trigger } from '../../findings/explanation/trigger.ts';
import { noTrigger } from '../../findings/explanation/trigger.ts';
import type { Damage } from '../../theory/graphs/faults/fallible-graph.ts';
import { toPathFaults } from '../../theory/paths/failures.ts';
import { measureGauges, roundShare } from '../../theory/paths/gauges.ts';
import type { Facts } from '../facts/facts.ts';
import { findBusyLines } from '../facts/link-utilization.ts';
import { explainCarried, explainDetour, explainGauge, explainUnrouted, listGauges } from '../rules/gauge-facts.ts';
import type { LoadVerdict } from '../rules/load-clause.ts';
import { exceedsLimit, findFloor } from '../rules/load-clause.ts';
import { explainTrigger } from './trigger.ts';

/** Why links are too busy, or else why traffic has no route. */
export function explainLinkLoad(facts: Facts, verdict: LoadVerdict): Omit<Explanation, 'subject'> {
  const { system, deployment } = facts;
  const { busiest, lost } = verdict;
  if (!verdict.isOver || !busiest)
    return { outcome: { kind: 'unrouted' }, trigger: toTrigger(facts, lost!), facts: explainUnrouted(system, lost!) };
  const { sent, kind } = busiest;
  const faults = toPathFaults(system, busiest);
  const load = measureGauges(sent, faults);
  const shareOf = (gauge: number): number => roundShare(load[gauge]! / sent.capacity[gauge]!);
  const countLines = (isWanted: (share: number) => boolean): number => listGauges(sent, kind, (gauge) => isWanted(shareOf(gauge))).length;
  const overloaded = countLines((share) => share > Math.max(1, verdict.limit));
  const count = overloaded || countLines((share) => exceedsLimit(verdict, share));
  const limit = deployment.goal?.load === 'implied' ? null : verdict.limit;
  return {
    outcome: { kind: 'busy-links', line: kind, count, isOverloaded: overloaded > 0 },
    trigger: toTrigger(facts, busiest),
    facts: [...explainDetour(system, sent, load, busiest.gauge, faults), explainGauge(system, sent, load, busiest.gauge, limit)],
    asides: [...explainCarried(system, sent, busiest.gauge, faults), ...countOtherMisses(facts, verdict)],
  };
}

function toTrigger({ system, model }: Facts, damage: Damage): Trigger {
  return countFailures(damage) > 0 ? explainTrigger(system, model, damage) : noTrigger;
}

function countOtherMisses(facts: Facts, verdict: LoadVerdict): Fact[] {
  if (countFailures(verdict) !== 1) return [];
  const { model } = facts;
  const { singles } = findBusyLines(facts, { count: 1, floor: findFloor(verdict), onlySingles: true });
  const misses = singles.filter(({ utilization }) => exceedsLimit(verdict, utilization));
  if (misses.length < 2) return [];
  const count = misses.length - 1;
  if (misses.every(({ kind }) => kind === 'link')) return [{ kind: 'other-misses', count, noun: 'cut' }];
  const areCrashes = misses.every(({ kind }) => kind === 'node') && model?.budgets.every(({ kind }) => kind === 'crash');
  return [{ kind: 'other-misses', count, noun: areCrashes ? 'crash' : 'failure' }];
}

function countFailures({ faults: { outages, crashed, omitting, byzantine }, cut }: Damage): number {
  return outages.length + crashed.length + omitting.length + byzantine.length + cut.length;
}
