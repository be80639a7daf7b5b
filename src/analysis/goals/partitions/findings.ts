import { listed, pluralOf } from '../../../base/units.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Fault } from '../../../findings/explanation/trigger.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Replay, ReplayFault } from '../../../findings/replay.ts';
import { tell } from '../../../findings/words/findings.ts';
import { isDomain } from '../../../language/model/domains.ts';
import type { PartitionGoal, Service } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Engine, Harm } from '../../engine/index.ts';
import { explainHarm } from '../../harms/harm.ts';
import { measureDowntime, measureOverload } from '../../replay/replays.ts';
import { explainChain, foldNodeNames } from '../../services/chain-facts.ts';
import { nodesText } from '../../wording/service-words.ts';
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
    ...tell({
      subject: { kind: 'service', name: service.name },
      outcome: { kind: 'unserved', side: namePlace(engine, goal.side).names, from: namePlace(engine, goal.from ?? []).names },
      trigger: noTrigger,
      facts: listCauses(engine, service, unserved),
    }),
    service: service.name,
    help: 'Move a quorum of each need to that side, give the side an alternative of its own, or move the need to `prefers`.',
    notes: others.length > 0 ? [`The partition also leaves no route to ${nodesText(graph, others)}.`] : [],
    witness: { kind: 'cut', nodes: [], sides: [nodeNames(system, side), nodeNames(system, lost)] },
    replay: cutOffReplay(system, service, lost, stop),
  };
}

function listCauses(engine: Engine, { index }: Service, { lost, stop }: UnservedSide): readonly Fact[] {
  const outage = engine.outageOf({ nodes: lost });
  if (stop !== null && outage.isUp(index)) return explainHarm(engine, index, null, stop).facts;
  const facts = explainChain(engine.graph, outage.chainOf(index), 'unreachable');
  return facts.map((fact) => (fact.kind === 'too-few' ? { ...fact, part: 'own' } : fact));
}

/** "zone `b` when cut off from zone `a`" */
export function cutOffText(engine: Engine, { side, from }: Goal): string {
  return `${placeText(engine, side)} when cut off${from ? ` from ${placeText(engine, from)}` : ''}`;
}

/** "zones `a` and `b`" if the nodes are exactly those of some zones, and otherwise their names. */
export function placeText(engine: Engine, nodes: readonly number[]): string {
  const { names, noun } = namePlace(engine, nodes);
  return noun ? `${names.length === 1 ? noun : pluralOf(noun)} ${listed(names, Infinity)}` : listed(names);
}

function namePlace({ system, graph }: Engine, nodes: readonly number[]): Pick<Fault, 'names' | 'noun'> {
  const inside = system.zones.filter(
    (zone) => !isDomain(zone) && zone.nodes.length > 0 && zone.nodes.every((node) => nodes.includes(node)),
  );
  const zones = inside.filter(({ parent }) => !inside.some(({ index }) => index === parent));
  if (zones.flatMap((zone) => zone.nodes).length < nodes.length) return { names: foldNodeNames(graph, nodes) };
  return { names: zones.map(({ name }) => name), noun: 'zone' };
}

/** A run counts a service as up while any side of a partition serves, so the side that needn't serve is crashed. */
function cutOffReplay(system: System, { name }: Service, lost: readonly number[], stop: Harm | null): Replay {
  const faults: ReplayFault[] = [{ kind: 'crash', nodes: nodeNames(system, lost), loses: null, at: 0, lasts: 'unknown' }];
  const subject = { kind: 'service', name } as const;
  const measure = stop?.cause.kind === 'overloaded' ? measureOverload(system, subject, stop.cause) : measureDowntime(subject, null);
  return { faults: lost.length > 0 ? faults : [], measure, faultModel: null };
}
