import type { Finding } from '../../../base/finding.ts';
import type { Replay, ReplayFault } from '../../../base/replay.ts';
import { isDomain } from '../../../language/model/domains.ts';
import type { PartitionGoal, Service } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Engine, Harm } from '../../engine/index.ts';
import { describeHarm } from '../../harms/harm-words.ts';
import { measureDowntime, measureOverload, replayNote } from '../../replay/replays.ts';
import { chainText, nameOf, nodesText } from '../../wording/service-words.ts';
import { joined } from '../../wording/words.ts';
import { nodesBeyond, type UnservedSide } from './verdict.ts';

type Goal = PartitionGoal<readonly number[]>;

export function unservedFinding(engine: Engine, service: Service, goal: Goal, unserved: UnservedSide): Finding {
  const { system, graph } = engine;
  const { side, lost, stop } = unserved;
  const beyond = nodesBeyond(system, goal);
  const others = lost.filter((node) => !beyond.has(node));
  return {
    code: 'DS3911',
    severity: 'error',
    span: goal.span,
    message: `${service.name} doesn't serve ${cutOffText(engine, goal)}: ${causeText(engine, service, unserved)}.`,
    service: service.name,
    why: 'During a partition, a side can use only its own nodes, so it needs a quorum of every deployment.',
    help: 'Move a quorum of each need to that side, give the side an alternative of its own, or move the need to `prefers`.',
    notes: [...(others.length > 0 ? [`The partition also leaves no route to ${nodesText(graph, others)}.`] : []), replayNote],
    witness: { kind: 'cut', nodes: [], sides: [nodeNames(system, side), nodeNames(system, lost)] },
    replay: cutOffReplay(system, service, lost, stop),
  };
}

function causeText(engine: Engine, { index }: Service, { lost, stop }: UnservedSide): string {
  const { graph, outageOf } = engine;
  const outage = outageOf({ nodes: lost });
  if (stop === null || !outage.isUp(index))
    return `on that side, ${chainText(graph, outage.chainOf(index), 'is unreachable', 'is unreachable')}`;
  if (stop.cause.kind === 'requirement') return `a liveness requirement of ${nameOf(graph, stop.origin)} doesn't hold on that side`;
  if (stop.cause.kind === 'needs') return "the nodes on that side can't all reach each other";
  return `on that side, ${describeHarm(engine, index, null, stop).detail}`;
}

/** "zone `b` when cut off from zone `a`" */
export function cutOffText(engine: Engine, { side, from }: Goal): string {
  return `${placeText(engine, side)} when cut off${from ? ` from ${placeText(engine, from)}` : ''}`;
}

/** "zones `a` and `b`" if the nodes are exactly those of some zones, and otherwise their names. */
export function placeText({ system, graph }: Engine, nodes: readonly number[]): string {
  const inside = system.zones.filter(
    (zone) => !isDomain(zone) && zone.nodes.length > 0 && zone.nodes.every((node) => nodes.includes(node)),
  );
  const zones = inside.filter(({ parent }) => !inside.some(({ index }) => index === parent));
  if (zones.flatMap((zone) => zone.nodes).length < nodes.length) return nodesText(graph, nodes);
  return `${zones.length === 1 ? 'zone' : 'zones'} ${joined(zones.map(({ name }) => `\`${name}\``))}`;
}

/** A run counts a service as up while any side of a partition serves, so the side that needn't serve is crashed. */
function cutOffReplay(system: System, { name }: Service, lost: readonly number[], stop: Harm | null): Replay {
  const faults: ReplayFault[] = [{ kind: 'crash', nodes: nodeNames(system, lost), loses: null, at: 0, lasts: 'unknown' }];
  const subject = { kind: 'service', name } as const;
  const measure = stop?.cause.kind === 'overloaded' ? measureOverload(system, subject, stop.cause) : measureDowntime(subject, null);
  return { faults: lost.length > 0 ? faults : [], measure, faultModel: null };
}
