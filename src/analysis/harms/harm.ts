import { certainStop } from '../../findings/explanation/check-outcomes.ts';
import type { Explanation, Fact } from '../../findings/explanation/explanation.ts';
import { noTrigger, type Trigger } from '../../findings/explanation/trigger.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { hasFaults, noFaults } from '../../theory/quorums/fault-sets.ts';
import type { Harm, LostData } from '../engine/index.ts';
import { breachOf, type Engine, exceeds } from '../engine/index.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { failuresIn } from '../needs/what-if.ts';
import { fewestBreakingFaults } from '../rules/breaking-faults.ts';
import type { PlannedFaults } from '../rules/fault-models.ts';
import { componentAt, isMet } from '../services/graph.ts';
import { nameCondition } from '../services/timeline/step-facts.ts';
import { explainBreach, nameComponent } from './breach.ts';
import { interpolated } from './clauses.ts';
import { explainLoss, explainOutage } from './course.ts';
import { explainSequence } from './sequence.ts';
import type { Damage } from './trigger.ts';
import { explainTrigger, withEarlierPartition } from './trigger.ts';
import { explainViolation, listViolationFacts, nameQuorum } from './violation.ts';

/** The account of a harm that the engine has found. The nodes that a plan takes away aren't part of its trigger. */
export function explainHarm(engine: Engine, component: number, model: PlannedFaults | null, harm: Harm): Explanation {
  const { system, graph } = engine;
  const { cause, outcomes, origin } = harm;
  const faults = findHarmFaults(model, harm);
  const triggerOf = (damage: Omit<Damage, 'faults'>): Trigger => explainTrigger(system, model, { ...damage, faults });
  const subject = nameComponent(engine, component);
  const plain = { subject, outcome: { kind: 'harmed', outcomes }, trigger: triggerOf({}) } as const;
  const { name } = componentAt(graph, origin);
  const needs: Fact[] = origin === component ? [] : [{ kind: 'needs', chain: [subject.name], names: [name] }];
  const explainPart = (part: Harm): readonly Fact[] => explainHarm(engine, part.origin, model, part).facts;
  switch (cause.kind) {
    case 'risk':
      return { ...plain, facts: [...needs, explainRisk(cause)] };
    case 'overloaded':
      return {
        ...plain,
        outcome: certainStop,
        ...(cause.faults === null && { trigger: noTrigger }),
        facts: [...needs, explainOverload(engine, name, cause)],
      };
    case 'deception': {
      const { requirement, failure, facts } = cause.violation;
      const names = nodeNames(system, cause.deceived);
      const own: Fact[] = [{ kind: 'deceived', names, nodes: names }, ...listViolationFacts(requirement, failure, facts)];
      const [fork] = cause.forks;
      if (!fork) return { ...plain, facts: [...needs, ...own] };
      const trigger = hasFaults(faults) ? plain.trigger : explainHarm(engine, fork.origin, model, fork).trigger;
      const forked = cause.forks.map((each) => componentAt(graph, each.origin).name);
      return { ...plain, trigger, facts: [...needs, { kind: 'forked', names: forked }, ...own] };
    }
    case 'lies':
      return { ...plain, facts: [{ kind: 'deceived', names: cause.misled.map((each) => componentAt(graph, each).name) }] };
    case 'leader':
      return { ...plain, facts: [...needs, explainLeader(engine, name, cause)] };
    case 'corruption':
      return { ...plain, facts: [{ kind: 'replicated-damage' }] };
    case 'timeline':
    case 'rto':
      return { subject, trigger: triggerOf(breachOf(cause.course)), ...explainOutage(engine, component, cause.course, explainPart) };
    case 'rpo': {
      const loss = cause.course.losses.find((each) => exceeds(each, cause.goal)) as LostData;
      const trigger = withEarlierPartition(system, model, triggerOf(breachOf(cause.course)), loss.cutOff);
      return { subject, trigger, ...explainLoss(engine, component, cause.course, loss, explainPart) };
    }
    case 'no-quorum': {
      const deployment = deploymentAt(system, origin);
      return { ...plain, facts: [...needs, { kind: 'no-quorum', quorum: deployment ? nameQuorum(cause.quorum, { deployment }) : null }] };
    }
    case 'sequence':
      return explainSequence(engine, component, model, cause.sequence);
    case 'requirement': {
      const own = explainViolation(cause.requirement, cause.failure, cause.facts, faults);
      return origin === component ? own : { ...own, subject, outcome: plain.outcome, facts: [...needs, ...own.facts] };
    }
    case 'disruption':
    case 'needs':
      if (cause.kind === 'disruption' && cause.quorums.length > 0) return { ...plain, facts: [...needs, { kind: 'quorum-away' }] };
      return {
        ...explainBreach(engine, component, model, cause.breach),
        ...(cause.kind === 'disruption' && { outcome: { kind: 'outage', time: cause.disruption.length, isBound: true } }),
        trigger: triggerOf(cause.breach),
      };
  }
}

/** The faults behind a harm, besides the nodes that a plan takes away. */
export function findHarmFaults(model: PlannedFaults | null, { cause }: Harm): FaultSet {
  const faults = findFaults(cause) ?? noFaults;
  return { ...faults, crashed: faults.crashed.filter((node) => !model?.plan?.absent.includes(node)) };
}

function findFaults(cause: Harm['cause']): FaultSet | null | undefined {
  if (cause.kind === 'requirement') return fewestBreakingFaults(cause.requirement, cause.failure, cause.facts);
  if (cause.kind === 'corruption') return { ...noFaults, outages: [cause.domain] };
  if (cause.kind === 'disruption' && cause.quorums.length > 0) return null;
  if ('course' in cause) return cause.course.faults;
  if ('breach' in cause) return cause.breach.faults;
  return 'faults' in cause ? cause.faults : null;
}

type CauseOf<Kind extends Harm['cause']['kind']> = Extract<Harm['cause'], { readonly kind: Kind }>;

function explainOverload({ system }: Engine, name: string, { line, nodes, utilisation }: CauseOf<'overloaded'>): Fact {
  if (!line) return { kind: 'busy', names: [name], utilization: utilisation };
  const { kind, bandwidth } = line;
  const ends = nodeNames(system, nodes);
  const names = kind === 'link' ? [ends.join(' -- ')] : ends.slice(0, 1);
  return { kind: 'link-load', line: kind, names, offered: utilisation * bandwidth, capacity: bandwidth, limit: null };
}

function explainRisk({ risk, facts }: CauseOf<'risk'>): Fact {
  if (risk === null) return { kind: 'copies-lost' };
  return { kind: 'authored', sentence: interpolated(risk.sentence, facts) ?? risk.text.sentence.replace(/[{}]/g, '`') };
}

function explainLeader({ system, graph, outageOf }: Engine, name: string, { faults, needs, leader, beyond }: CauseOf<'leader'>): Fact {
  const { nodes = [], domains } = failuresIn(system, faults);
  const { isNodeUp, isUp } = outageOf({ nodes: [...nodes, ...beyond], domains });
  const awaited = needs.filter((need) => !isMet(need, isNodeUp, isUp)).flatMap((need) => nameCondition(graph, need));
  return { kind: 'stuck-leader', name, leader: system.nodes[leader]?.name ?? null, awaited };
}
