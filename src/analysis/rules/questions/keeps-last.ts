import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Budget, System } from '../../../language/model/system.ts';
import { type FaultSet, unresponsive } from '../../../theory/quorums/fault-sets.ts';
import { Facts } from '../../facts/facts.ts';
import { longestPartition } from '../../facts/longest-partition.ts';
import { listFaults } from '../../facts/named-faults.ts';
import { behindAtOnce } from '../../facts/over-time.ts';
import { type Answer, type AskedQuestion, explained, nodesAt } from './answer.ts';

/** `keeps_last(copies)`: the last up-to-date copy can't be lost permanently after all others have fallen behind. */
export function keepsLast(asked: AskedQuestion): Answer {
  const copies = amongCopies(asked);
  const gone = copies.lostDisks('lost');
  const ever = copies.under(behindAtOnce(copies.model)).quantity('faulty');
  if (gone.value === 0 || ever === undefined || (longestPartition(copies) === 0 && countSequentialFaults(copies) < 2))
    return { value: true };
  // However large the budgets are, the others can't fall behind if only one of the copies ever fails.
  const { members } = copies.deployment;
  const isCalm = longestPartition(copies) === 0 && copies.family.budgetsThatReach(['timing'], members).length === 0;
  if (isCalm && ever.value === 1 && members.length > 1) return { value: true };
  const [zone] = gone.faults.outages;
  const last: FaultSet = { ...gone.faults, crashed: gone.faults.crashed.slice(0, 1), outages: zone === undefined ? [] : [zone] };
  return behind(explainLag(asked.facts.system, last, true), [ever.faults, gone.faults], {
    why: 'Only the last up-to-date replica can continue.',
    help: 'Keep more than one copy up to date at all times, at the cost of refusing writes while too few are.',
  });
}

/** `latest_up(copies, least)`: the up-to-date copies, of which there are at least `least`, can't all be down at once. */
export function latestUp(asked: AskedQuestion): Answer {
  const copies = amongCopies(asked);
  const least = Number(asked.values[1]);
  const down = copies.quantity('faulty');
  const ever = copies.under(behindAtOnce(copies.model)).quantity('faulty');
  if (down === undefined || ever === undefined || down.value < least) return { value: true };
  const isSlow = copies.family.budgetsThatReach(['timing'], copies.deployment.members).length > 0;
  // A copy that never fails has everything. If all copies can be down at once, `available` reports it.
  const isOneCurrent = ever.value < copies.deployment.members.length || ever.value === down.value;
  if (isOneCurrent && longestPartition(copies) === 0 && !isSlow) return { value: true };
  return behind(explainLag(asked.facts.system, down.faults, false), [ever.faults, down.faults], {
    why: 'Only an up-to-date replica can continue.',
    help: 'Use more copies that fail independently, or wait for more of them. For planned restarts, use a `rolling` budget.',
  });
}

/** `fail_only_with(nodes, site)`: the nodes can't all be down at once, except in an outage of the whole site. */
export function failOnlyWith(asked: AskedQuestion): Answer {
  const copies = amongCopies(asked);
  const { system, model, deployment } = copies;
  const sparesSome = (zone: number): boolean => nodesAt(asked, 1).some((node) => !system.zones[zone]?.nodes.includes(node));
  const partial = (budget: Budget): Budget => (budget.kind === 'outage' ? { ...budget, zones: budget.zones.filter(sparesSome) } : budget);
  const down = copies.under(model && { ...model, budgets: model.budgets.map(partial) }).quantity('faulty');
  return { value: down !== undefined && down.value < deployment.members.length };
}

function amongCopies(asked: AskedQuestion): Facts {
  const { system, deployment, family, options } = asked.facts;
  return new Facts(system, { ...deployment, members: nodesAt(asked, 0) }, family.model, options);
}

/** The number of faults that can occur in sequence. A zone outage counts once, since its nodes fail together. */
function countSequentialFaults({ family, deployment }: Facts): number {
  const model = behindAtOnce(family.model);
  const reaching = new Set(family.budgetsThatReach(unresponsive, deployment.members));
  return (model?.budgets ?? []).reduce((sum, budget, index) => sum + (reaching.has(index) && 'count' in budget ? budget.count : 0), 0);
}

function explainLag(system: System, faults: FaultSet, isPermanent: boolean): Fact {
  return { kind: 'copies-behind', names: listFaults(system, faults).flatMap(({ names }) => names), isPermanent };
}

function behind(fact: Fact, sets: readonly FaultSet[], words: { readonly why: string; readonly help: string }): Answer {
  return explained({ ...words, code: 'DS3002', fact, faults: { sets, kinds: unresponsive } });
}
