import { formatBandwidth, listed } from '../../base/units.ts';
import { type Explanation, findFact } from '../../findings/explanation/explanation.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Suggestion } from '../../findings/suggestion.ts';
import { tell } from '../../findings/words/findings.ts';
import { phraseSuggestion } from '../../findings/words/suggestions.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { hasFaults } from '../../theory/quorums/fault-sets.ts';
import type { Engine, Harm } from '../engine/index.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { rateLongStop } from '../needs/stated-outages.ts';
import { harmReplay } from '../replay/replays.ts';
import { componentAt } from '../services/graph.ts';
import type { Timeline } from '../services/timeline/timeline.ts';
import { jamsOf } from '../services/traffic/congestion.ts';
import { countWaitingWorkers, nameHop } from '../services/traffic/jam-facts.ts';
import { faultSetWitness } from '../wording/witnesses.ts';
import { acceptHead, narrowest, orAccept } from './accept-lines.ts';
import { explainWaiting } from './congestion.ts';
import { explainHarm, findHarmFaults } from './harm.ts';

function adviseOnCongestion(timeline: Timeline, service: number): Suggestion | string | null {
  if (explainWaiting(timeline, service)) return adviseOnWaiting(timeline, service);
  const isLate = timeline.moments.at(-1)?.late.some(({ component }) => component === service);
  return isLate ? 'Add capacity, raise the `timeout`' : null;
}

function adviseOnWaiting({ scope, moments, jams }: Timeline, service: number): Suggestion | string {
  const [jam] = jamsOf(scope.graph, moments, jams, service);
  if (jam === undefined) return 'Raise the timeouts and limits, move the slow item to `prefers` with a `timeout`';
  const { pool, nodes, slowdowns, loads } = jam.station;
  const workers = countWaitingWorkers(jam.station) / nodes.length;
  const awaited = loads?.find((load) => load.awaited)?.awaited;
  if (workers > 0) return { kind: 'limit-calls', callees: awaited ? nameHop(scope.graph, awaited) : [], workers };
  const canAvoid = slowdowns && nodes.length > 1 && pool.routing === 'any' && pool.choices !== 0;
  return canAvoid ? { kind: 'least-busy', groups: [...new Set(nodes.map((node) => scope.graph.nodes[node]!.group))] } : 'Add capacity';
}

function adviseOnBandwidth({ facts }: Explanation): string | null {
  const full = findFact(facts, 'link-load');
  if (!full) return null;
  const attribute = full.line === 'link' ? 'bandwidth' : full.line;
  return `Raise the \`${attribute}\` of ${listed(full.names)} above ${formatBandwidth(full.offered)}, send less`;
}

const againstLies =
  'Wait for more matching answers than there can be Byzantine nodes (`atleast`), check each answer (`verifies` instead of `needs`)';

const remedies: Partial<Record<Harm['cause']['kind'], string>> = {
  corruption: 'Add a `backup`, and a service that `survives` this with an `rpo`',
  overloaded: 'Add nodes',
  timeline: 'Give that dependency an alternative, or shorten its outage',
  deception: againstLies,
  lies: againstLies,
  leader: 'Let this dependency survive the failure, stop a member while it lacks this dependency (`needs` instead of `leader needs`)',
};

/** DS3901 for a harm that has no more detailed finding. One that ends by itself is DS3902. */
export function harmFinding(engine: Engine, component: number, under: FaultModel | null, harm: Harm): Finding {
  const isWithoutFaults =
    harm.cause.kind === 'timeline' &&
    engine.assess(component, null).stop?.cause.kind === 'timeline' &&
    !hasFaults(harm.cause.course.faults);
  const model = isWithoutFaults ? null : under;
  const { system, graph } = engine;
  const { name } = componentAt(graph, component);
  const deployment = deploymentAt(system, component);
  const faults = findHarmFaults(model, harm);
  const [outcome] = harm.outcomes;
  const timeline = harm.cause.kind === 'timeline' && harm.cause.course.details?.().timeline;
  const explanation = explainHarm(engine, component, model, harm);
  const remedy =
    (timeline && adviseOnCongestion(timeline, component)) ||
    (findFact(explanation.facts, 'storm') && 'Retry less often, add capacity') ||
    (findFact(explanation.facts, 'forked') && 'Make these dependencies safe') ||
    adviseOnBandwidth(explanation) ||
    remedies[harm.cause.kind] ||
    'Give that dependency an alternative';
  return {
    code: harm.cause.kind === 'disruption' ? 'DS3902' : 'DS3901',
    severity: harm.cause.kind === 'disruption' ? rateLongStop(system, component, harm.cause.disruption.model) : 'error',
    span: (deployment ?? system.services[component] ?? system).nameSpan,
    ...tell(explanation),
    ...(deployment ? { deployment: name } : { service: name }),
    outcome,
    outcomes: harm.outcomes,
    ...(model && { faultModel: model.name }),
    ...(typeof remedy !== 'string' && { suggestion: remedy }),
    ...orAccept(typeof remedy === 'string' ? remedy : phraseSuggestion(remedy), acceptHead(outcome, name, narrowest(system, model))),
    ...(hasFaults(faults) && { witness: faultSetWitness(system, faults) }),
    replay: harmReplay(engine, component, model, harm),
    sharedCause: `${system.name} ${model?.name} ${harm.cause.kind} ${component}`,
  };
}
