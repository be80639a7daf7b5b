import type { Finding } from '../../base/finding.ts';
import { predicateOf } from '../../base/outcomes.ts';
import { listed } from '../../base/units.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { hasFaults, noFaults } from '../../theory/quorums/fault-sets.ts';
import { breachOf, type Engine, type Harm } from '../engine/index.ts';
import { CourseWords, describeWaiting } from '../goals/recovery/course-words.ts';
import { headlineOf, interpolated } from '../goals/requirements/headline.ts';
import { breachDetail, breachPhrase, modelLabels, narrowest } from '../goals/staying-up/findings.ts';
import { sequenceDetail, sequenceText } from '../goals/staying-up/sequence-findings.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { failuresIn } from '../needs/what-if.ts';
import { harmReplay } from '../replay/replays.ts';
import { breakingPhrase, fewestBreakingFaults, isCertainStop } from '../rules/breaking-faults.ts';
import type { PlannedFaults } from '../rules/fault-models.ts';
import { componentAt, isMet, leavesOf } from '../services/graph.ts';
import type { Timeline } from '../services/timeline/timeline.ts';
import { jamsOf } from '../services/traffic/congestion.ts';
import { countWaitingWorkers } from '../wording/load-words.ts';
import { nameOf } from '../wording/service-words.ts';
import { faultSetWitness } from '../wording/witnesses.ts';
import { faultPhrase } from '../wording/words.ts';
import { acceptHead, orAccept } from './accept-lines.ts';

/** A harm in words. */
export interface Description {
  /** "stops", "can lose writes" */
  readonly predicate: string;
  /** The faults besides the nodes that a plan takes away, and a phrase for them that can follow "if". */
  readonly faults: FaultSet;
  readonly cause: string | null;
  readonly detail: string;
}

export function describeHarm(
  engine: Engine,
  component: number,
  model: PlannedFaults | null,
  { cause, outcomes, origin }: Harm,
): Description {
  const { system } = engine;
  const plain = { predicate: predicateOf(outcomes), faults: noFaults, cause: null };
  const unplanned = (faults: FaultSet): FaultSet => ({
    ...faults,
    crashed: faults.crashed.filter((node) => !model?.plan?.absent.includes(node)),
  });
  switch (cause.kind) {
    case 'risk': {
      const { risk, facts } = cause;
      if (risk === null) return { ...plain, detail: 'every member that stores its data can fail permanently' };
      return { ...plain, detail: interpolated(risk.sentence, facts) ?? risk.text.sentence.replace(/[{}]/g, '`') };
    }
    case 'overloaded': {
      const faults = unplanned(cause.faults ?? noFaults);
      const detail = `${nameOf(engine.graph, origin)} gets ${Math.round(100 * cause.utilisation)}% of the work that it can do`;
      return { predicate: 'stops', faults, cause: hasFaults(faults) ? faultPhrase(system, faults) : null, detail };
    }
    case 'deception': {
      const { faults, deceived, violation } = cause;
      const { detail } = headlineOf(violation.requirement, violation.failure, violation.facts);
      const lie = `${listed(nodeNames(system, deceived))} can act on wrong answers, so ${detail}`;
      return {
        ...plain,
        faults,
        cause: faultPhrase(system, faults),
        detail: origin === component ? lie : `in ${nameOf(engine.graph, origin)}, ${lie}`,
      };
    }
    case 'leader': {
      const faults = unplanned(cause.faults);
      const { isNodeUp, isUp } = engine.outageOf(failuresIn(system, cause.faults));
      const { nodes, components } = leavesOf(cause.needs.filter((need) => !isMet(need, isNodeUp, isUp)));
      const missing = listed([...components.map((each) => componentAt(engine.graph, each).name), ...nodeNames(system, nodes)]);
      const detail = `\`${system.nodes[cause.leader]?.name}\` can lead ${nameOf(engine.graph, origin)} although it can't work without ${missing}, and nobody replaces it`;
      return { ...plain, faults, cause: hasFaults(faults) ? faultPhrase(system, faults) : null, detail };
    }
    case 'corruption': {
      const faults = { ...noFaults, outages: [cause.domain] };
      return { ...plain, faults, cause: 'it is corrupted', detail: 'replication copies the damage' };
    }
    case 'timeline':
    case 'rto':
    case 'rpo': {
      const faults = unplanned(cause.course.faults);
      const words = new CourseWords(engine.graph, component, cause.course, (harm) => describeHarm(engine, harm.origin, model, harm).detail);
      return {
        faults,
        cause: breachPhrase(system, breachOf({ ...cause.course, faults }), model),
        ...(cause.kind === 'rpo' ? words.data(cause.goal) : words.time()),
      };
    }
    case 'no-quorum':
      return { ...plain, detail: `\`${cause.quorum}\` can never form a quorum` };
    case 'sequence': {
      const { sequence } = cause;
      return {
        ...plain,
        predicate: 'stops',
        cause: sequenceText(system, sequence),
        detail: sequenceDetail(engine, component, sequence),
      };
    }
    case 'requirement': {
      const { requirement, failure, facts } = cause;
      const faults = unplanned(fewestBreakingFaults(requirement, failure, facts) ?? noFaults);
      const { detail } = headlineOf(requirement, failure, facts);
      // The detail of a network's goal names the faults.
      if (facts.deployment.goal && failure.network) return { predicate: 'misses its goal', faults, cause: null, detail };
      const described = { ...plain, faults, cause: breakingPhrase(failure, facts, faults), detail };
      if (origin !== component) return { ...described, detail: `it needs \`${facts.deployment.called}\`, and ${detail}` };
      return isCertainStop(requirement, failure) ? { ...described, predicate: 'stops' } : described;
    }
    case 'disruption':
    case 'needs': {
      if (cause.kind === 'disruption' && cause.quorums.length > 0)
        return { ...plain, detail: 'it has no quorum until a partition heals or a pause ends' };
      const { breach } = cause;
      const faults = unplanned(breach.faults);
      return {
        predicate: 'stops',
        faults,
        cause: breachPhrase(system, { ...breach, faults }, model),
        detail: breachDetail(engine, component, breach, model),
      };
    }
  }
}

/** "stops if `san` crashes: it needs …", to follow the name of the component. */
export function harmText({ predicate, cause, detail }: Description, model: FaultModel | null): string {
  const under = model === null ? '' : ` under \`${model.name}\``;
  return `${predicate}${cause === null ? under : ` if ${cause}`}${detail && `: ${detail}`}`;
}

function adviseOnCongestion(timeline: Timeline, service: number): string | null {
  if (describeWaiting(timeline, service)) return adviseOnWaiting(timeline, service);
  const isLate = timeline.moments.at(-1)?.late.some(({ component }) => component === service);
  return isLate ? 'Add capacity, raise the `timeout`' : null;
}

function adviseOnWaiting({ scope, moments, jams }: Timeline, service: number): string {
  const [jam] = jamsOf(scope.graph, moments, jams, service);
  if (jam === undefined) return 'Raise the timeouts and limits, move the slow item to `prefers` with a `timeout`';
  if (countWaitingWorkers(jam.station) > 0) return 'Give the slow need a `timeout` or a `concurrency`, add `workers`';
  const { pool, nodes, slowdowns } = jam.station;
  const canAvoid = slowdowns && nodes.length > 1 && pool.routing === 'any' && pool.choices !== 0;
  return canAvoid ? 'Send each call to the least busy node (`choices: 0`)' : 'Add capacity';
}

const remedies: Partial<Record<Harm['cause']['kind'], string>> = {
  corruption: 'Add a `backup`, and a service that `survives` this with an `rpo`',
  overloaded: 'Add nodes',
  timeline: 'Give that dependency an alternative, or shorten its outage',
  deception:
    'Wait for more matching answers than there can be Byzantine nodes (`atleast`), check each answer (`verifies` instead of `needs`)',
  leader: 'Let this dependency survive the failure, stop a member while it lacks this dependency (`needs` instead of `leader needs`)',
};

/** DS3901 for a harm that has no more detailed finding. One that ends by itself is the warning DS3902. */
export function harmFinding(engine: Engine, component: number, under: FaultModel | null, harm: Harm): Finding {
  const isWithoutFaults =
    harm.cause.kind === 'timeline' &&
    engine.assess(component, null).stop?.cause.kind === 'timeline' &&
    !hasFaults(harm.cause.course.faults);
  const model = isWithoutFaults ? null : under;
  const { system, graph } = engine;
  const { name } = componentAt(graph, component);
  const deployment = deploymentAt(system, component);
  const described = describeHarm(engine, component, model, harm);
  const [outcome] = harm.outcomes;
  const timeline = harm.cause.kind === 'timeline' && harm.cause.course.details?.().timeline;
  const remedy = (timeline && adviseOnCongestion(timeline, component)) || remedies[harm.cause.kind];
  return {
    ...(harm.cause.kind === 'disruption' ? { code: 'DS3902', severity: 'warning' } : { code: 'DS3901', severity: 'error' }),
    span: (deployment ?? system.services[component] ?? system).nameSpan,
    message: `${deployment ? `\`${name}\`` : name} ${harmText(described, model)}.`,
    ...(deployment ? { deployment: name } : { service: name }),
    outcome,
    outcomes: harm.outcomes,
    ...(model && { faultModel: model.name }),
    ...orAccept(remedy ?? 'Give that dependency an alternative', acceptHead(outcome, name, narrowest(system, model))),
    labels: modelLabels(model),
    ...(hasFaults(described.faults) && { witness: faultSetWitness(system, described.faults) }),
    replay: harmReplay(engine, component, model, harm),
    sharedCause: `${system.name} ${model?.name} ${harm.cause.kind} ${component}`,
  };
}
