import type { Explanation, Fact } from '../../findings/explanation/explanation.ts';
import { listLinksIn } from '../../language/model/cut-links.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { Paths } from '../../theory/paths/paths.ts';
import { goneNodes } from '../../theory/quorums/fault-sets.ts';
import type { Caller, CallerOutage } from '../needs/callers.ts';
import { serviceGraphOf } from '../needs/service-graph.ts';
import { componentAt } from '../services/graph.ts';
import { explainTrigger } from './trigger.ts';

export function explainCallerOutage(system: System, caller: Caller, model: FaultModel, outage: CallerOutage): Explanation {
  const { time, route } = outage;
  return {
    subject: { kind: 'caller', name: nameCaller(system, caller, outage) },
    outcome: time < Infinity ? { kind: 'outage', time, isBound: true } : { kind: 'harmed', outcomes: ['stops'] },
    trigger: explainTrigger(system, model, outage),
    facts: route ? [explainRoute(system, route)] : explainTargets(system, caller, outage),
  };
}

/** A `traffic` line has no name, so the pair that is out stands for it. */
export function nameCaller(system: System, { workload }: Caller, { from, targets }: CallerOutage): string {
  return workload ?? nodeNames(system, [from, ...targets]).join(' -> ');
}

/** The targets that are up during an outage, and those of them with a route there and back. */
export function findReachedTargets(
  system: System,
  { from, targets, faults, cut = [] }: CallerOutage,
): { working: number[]; reached: number[] } {
  const down = goneNodes(system, faults);
  const working = targets.filter((target) => !down.includes(target));
  const paths = new Paths(system.network, system.nodes.length, { down, cut: [...cut, ...listLinksIn(system, faults.outages)] });
  return { working, reached: working.filter((target) => paths.reaches(from, target) && paths.reaches(target, from)) };
}

function explainRoute(system: System, route: NonNullable<CallerOutage['route']>): Fact {
  const [from = '', to = '', near = '', far = ''] = nodeNames(system, [route.from, route.to, ...route.ends]);
  const cause = route.reroute < Infinity ? { reroute: route.reroute } : 'omission';
  return { kind: 'dead-route', from, to, ends: [near, far], cause, nodes: [from, to], links: [[near, far]] };
}

function explainTargets(system: System, { callee }: Caller, outage: CallerOutage): Fact[] {
  const { working, reached } = findReachedTargets(system, outage);
  const [from = ''] = nodeNames(system, [outage.from]);
  const apart = nodeNames(
    system,
    working.filter((target) => !reached.includes(target)),
  );
  const { name, members } = componentAt(serviceGraphOf(system), callee!);
  const callsAll = members.length > 1 && members.every((member) => outage.targets.includes(member));
  const faulty = [...outage.faults.crashed, ...outage.faults.byzantine, ...outage.faults.omitting];
  const areFaulty = faulty.length > 1 && faulty.length === outage.targets.length && faulty.every((node) => outage.targets.includes(node));
  const facts: Fact[] = [];
  if (apart.length < outage.targets.length && !(callsAll && apart.length > 0))
    facts.push({ kind: 'targets', from, names: nodeNames(system, outage.targets), nodes: [from], ...(areFaulty && { areFaulty }) });
  if (apart.length > 0) facts.push({ kind: 'no-path', from: [from], to: apart, nodes: [from, ...apart] });
  if (reached.length > 0) facts.push({ kind: 'idle-targets', name, names: nodeNames(system, reached), nodes: nodeNames(system, reached) });
  return facts;
}
