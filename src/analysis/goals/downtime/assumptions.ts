import { formatDuration, listed } from '../../../base/units.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import { listGoals } from '../../../language/model/service-goal.ts';
import type { System } from '../../../language/model/system.ts';
import { pausesOf } from '../../facts/pauses.ts';
import { listOwners } from '../../needs/goal-owners.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { awaitedBy, type ServiceGraph } from '../../services/graph.ts';
import { DowntimeGoals } from './verdict.ts';

/** Reports what the goals take for granted. `perfect` are the zones and domains that count as never failing. */
export function reportGoalAssumptions(system: System, graph: ServiceGraph, perfect: readonly number[], { card, assumed }: Sheet): void {
  if (perfect.length > 0) {
    const [fail, they] = perfect.length === 1 ? ['fails', 'it has'] : ['fail', 'they have'];
    const names = perfect.toSorted((a, b) => a - b).map((domain) => graph.domains[domain]?.name ?? '');
    assumed(`${listed(names)} never ${fail} as a whole, because ${they} no \`mtbf\` and \`mttr\``);
  }
  const limited = listOwners(system).filter((service) => listGoals(service, 'downtime').length > 0);
  if (listRunning(system).length > 0 && limited.length > 0) {
    assumed('each failover ends before the next failure or restart');
    const rotating = listRunning(system)
      .filter((each) => pausesOf(system, each).pauses.some(({ shares }) => shares))
      .map(({ called }) => called);
    if (rotating.length > 0) assumed(`the order in which the members of ${listed(rotating)} take turns is unrelated to which of them fail`);
  }
  if (system.services.every(({ external }) => external === null)) return;
  const awaited = new Set(limited.flatMap(({ index }) => awaitedBy(graph, index)));
  const goals = card.use(DowntimeGoals);
  const misses = limited.flatMap((owner) =>
    listGoals(owner, 'downtime').flatMap((goal) => goals.listExternalMisses(owner.index, goal, card.acceptances)),
  );
  const externals = system.services.flatMap(({ index, name, external }) => {
    if (external === null || !awaited.has(index) || misses.some((miss) => miss.name === name)) return [];
    return [`\`${name}\`${external.mttr === null ? '' : ` (${formatDuration(external.mttr)} each)`}`];
  });
  if (externals.length > 0) assumed(`outages of ${joined(externals)} don't count against downtime goals`);
}
