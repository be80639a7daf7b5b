import { outcomesOf } from '../../../findings/outcomes.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { overloadsUnder } from '../../facts/overload.ts';
import { pauseBound } from '../../facts/worst-pause.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { unplacedNodes } from '../../rules/gaps/unplaced-nodes.ts';
import { componentAt, leaderNeedsOf, leavesOf } from '../../services/graph.ts';
import { nodesOfGroup, primaryOf, reliedOnBy } from '../../services/stores.ts';
import { doubtAftermath } from '../aftermath.ts';
import type { Gap } from '../assessment.ts';
import type { Surroundings } from './surroundings.ts';

/** The time that a goal allows, and how much of it the slowest timeline leaves, in ns. */
interface Room {
  readonly total: number;
  readonly left: number;
}

/** What no timeline knows about the parts of a service. An assessment ends at the first stop, but a recovery relies on all that is left. */
export function gapsOfParts(searches: Surroundings, service: number, model: FaultModel, room: Room): Gap[] {
  const { system, graph } = searches.survivals;
  const unplaced = unplacedNodes(system, model);
  const parts = [...reliedOnBy(graph, [service])].filter((part) => componentAt(graph, part).kind !== 'service');
  return parts.flatMap((origin): Gap[] => {
    const own = componentAt(graph, origin);
    const ofStandby = primaryOf(graph, origin) === origin ? [] : [...own.members, ...nodesOfGroup(graph, origin)];
    const isUnplaced = [...ofStandby, ...leavesOf(leaderNeedsOf(own)).nodes].some((node) => unplaced.has(node));
    const placement: Gap[] = isUnplaced ? [{ kind: 'unplaced' }] : [];
    const deployment = deploymentAt(system, origin);
    if (deployment === undefined) return placement;
    const rules = searches.rulesOf(deployment, model);
    const stops = rules.areStopsAccepted(system.acceptances ?? []) ? [] : rules.riskedStops;
    const stop = stops.find((each) => each.time > (each.isAmongPauses ? room.total : room.left));
    const risked: Gap[] = stop ? [{ kind: 'risked-stop', origin, risk: stop.harm, time: stop.time }] : [];
    const pause = (): number => Math.min(pauseBound(system, deployment), room.total - room.left);
    const aftermath = room.total > 0 ? doubtAftermath(searches, rules, pause, room.total) : null;
    const loads = overloadsUnder(searches, model).flatMap((overload): Gap | [] =>
      overload.deployment === deployment.index ? { kind: 'load', origin, overload } : [],
    );
    const deceived = searches.deceivedAt(origin, model);
    const lies: Gap[] = outcomesOf(deceived.harms).includes('stops') ? [{ kind: 'stopped-alternative', origin }] : [];
    return [...placement, ...loads, ...rules.gaps, ...risked, ...(aftermath ? [aftermath] : []), ...lies, ...deceived.gaps];
  });
}
