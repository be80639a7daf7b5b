import { pluralOf } from '../../base/units.ts';
import { ifDecided } from '../../base/work.ts';
import { isDomain, sharedNoun, zonesOfBudget, zonesPhrase } from '../../language/model/domains.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { nodesOfQuorum } from '../../language/model/quorum-values.ts';
import type { System } from '../../language/model/system.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { serviceGraphOf } from '../needs/service-graph.ts';
import { targetsOf } from '../rules/gaps/fault-coverage.ts';
import { primaryOf } from '../services/stores.ts';
import { Outage } from '../services/what-if.ts';
import { isStaked } from './stake-moves.ts';

/*
 * A fault model has one verdict, however many of its failures are fatal. So the failures of single zones and nodes are compared one by
 * one, before and after a fix.
 */

/** With more nodes, a single one rarely matters, and trying each would take longer than a keystroke may. */
const maxNodes = 30;

/** Whether a service or deployment survives the loss of the nodes `before`, and stops after the change with that of the nodes `after`. */
function becomesFatal(original: System, before: readonly number[], tried: System, after: readonly number[]): boolean {
  const found = ifDecided(() => {
    const graph = serviceGraphOf(tried);
    const now = new Outage(graph, { nodes: after });
    // A standby has to be somewhere, and only counts through the services that use it.
    const stopped = [...Array(original.services.length + original.deployments.length).keys()].filter(
      (each) => !now.isUp(each) && primaryOf(graph, each) === each,
    );
    const then = stopped.length > 0 && new Outage(serviceGraphOf(original), { nodes: before });
    return then && stopped.some((each) => then.isUp(each));
  });
  return found === true;
}

/** A zone that was empty has only been survived because nothing ran there. */
function newlyFatalZones(original: System, tried: System, zones: Iterable<number>): number[] {
  return [...zones].filter((zone) => {
    const before = original.zones[zone]?.nodes ?? [];
    return before.length > 0 && becomesFatal(original, before, tried, tried.zones[zone]?.nodes ?? []);
  });
}

/** Whether every zone and node that a fault model lets fail, and whose loss was survived, can still be lost. */
export function keepsSurvivedFailures(original: System, tried: System): boolean {
  const budgets = original.faultModels.flatMap((model) => model.budgets);
  if (newlyFatalZones(original, tried, new Set(budgets.flatMap(zonesOfBudget))).length > 0) return false;
  const failing = budgets.flatMap((budget) =>
    budget.kind === 'crash' || budget.kind === 'byzantine' ? (targetsOf(original, budget) ?? []) : [],
  );
  return [...new Set(original.nodes.length > maxNodes ? [] : failing)].every((node) => {
    const same = tried.nodes.findIndex(({ name }) => name === original.nodes[node]?.name);
    return same < 0 || !becomesFatal(original, [node], tried, [same]);
  });
}

/** The price of a change that makes the loss of a zone fatal, which matters even if no fault model has it. */
export function lostZones(original: System, tried: System): string | null {
  const zones = newlyFatalZones(original, tried, original.zones.keys());
  return zones.length === 0 ? null : `no longer surviving the loss of ${zonesPhrase(original, zones.slice(0, 1))}`;
}

/** Advice for members in so few zones that the compromised ones always hold a third of them. Null if there are enough zones. */
export function moreZonesAdvice(system: System, budgets: System['faultModels'][number]['budgets']): string | null {
  for (const budget of budgets) {
    const { count = 0, zones = [] } = (budget.kind === 'byzantine' && budget.whole) || {};
    const isInside = listRunning(system).every(({ members }) =>
      members.every((node) => zones.some((zone) => system.zones[zone]?.nodes.includes(node))),
    );
    if (count === 0 || zones.length > 3 * count || !isInside) continue;
    const [votes, share] = system.deployments.some((each) => isStaked(system, each)) ? ['stake', 'it'] : ['nodes', 'them'];
    const kind = pluralOf(sharedNoun(system, zones));
    return `Spread the ${votes} evenly over at least ${3 * count + 1} independent ${kind} instead of ${zones.length}, so that less than a third of ${share} can be compromised`;
  }
  return null;
}

/** The fewest domains among which the votes of a threshold quorum can be shared so that it outlasts `failing` of them. */
export function countDomainsNeeded(quorum: QuorumSystem, failing: number): number | null {
  if (quorum.kind === 'weighted') {
    const total = quorum.weights.reduce((sum, weight) => sum + weight, 0);
    return total > quorum.threshold ? Math.ceil((failing * total) / (total - quorum.threshold)) : null;
  }
  if (quorum.kind !== 'atleast' || quorum.of.some(({ kind }) => kind !== 'node')) return null;
  const { count, of } = quorum;
  const mostLost = (domains: number): number => failing * Math.floor(of.length / domains) + Math.min(failing, of.length % domains);
  return Array.from(of, (_, at) => at + 1).find((domains) => of.length - mostLost(domains) >= count) ?? null;
}

/** Advice for voters in so few domains that an outage takes the quorum however they are shared out. Null if there are enough. */
export function moreDomainsAdvice(system: System, budgets: System['faultModels'][number]['budgets'], quorum: QuorumSystem): string | null {
  const voters = nodesOfQuorum(quorum);
  for (const budget of budgets) {
    if (budget.kind !== 'outage' || !budget.zones.every((zone) => isDomain(system.zones[zone]))) continue;
    const covered = new Set(budget.zones.flatMap((zone) => system.zones[zone]?.nodes ?? []));
    const needed = countDomainsNeeded(quorum, budget.count);
    if (needed === null || needed <= budget.zones.length || !voters.every((node) => covered.has(node))) continue;
    const votes = quorum.kind === 'weighted' ? 'stake' : `${voters.length} members`;
    const kind = pluralOf(sharedNoun(system, budget.zones));
    return `Spread the ${votes} evenly over at least ${needed} independent ${kind} instead of ${budget.zones.length}, so that the rest is still a quorum`;
  }
  return null;
}
