import type { Span } from '../../../base/source.ts';
import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import type { Fault, Trigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import { withAsides } from '../../../findings/finding.ts';
import type { Replay } from '../../../findings/replay.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import type { Engine } from '../../engine/index.ts';
import { listFaults } from '../../facts/named-faults.ts';
import { nameComponent } from '../../harms/breach.ts';
import { createTrigger, explainSequenceTrigger } from '../../harms/trigger.ts';
import { identifyOwner } from '../../needs/goal-owners.ts';
import { measureDowntime, subjectAt } from '../../replay/replays.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import type { ServiceGraph } from '../../services/graph.ts';
import { type Component, componentAt, directNeedsOf, type Failures } from '../../services/graph.ts';
import { nameFailures } from '../../services/timeline/step-facts.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { sequenceWitness } from '../staying-up/sequence-findings.ts';
import type { ColdStart, Stranded } from './verdict.ts';

/** DS3905 as an error: a fault model allows faults after which the service stays down, at once or one after another. */
export function strandedFinding(engine: Engine, service: GoalOwner, stranded: Stranded): Finding {
  const { model, cause, failures } = stranded;
  const { system } = engine;
  const trigger =
    cause.kind === 'needs'
      ? createTrigger(system, model, listFaults(system, cause.breach.faults))
      : explainSequenceTrigger(system, model, cause.sequence);
  const finding = restartFinding(engine, service, failures, trigger);
  const witness = cause.kind === 'needs' ? faultSetWitness(system, cause.breach.faults) : sequenceWitness(system, cause.sequence);
  const replay = strandedReplay(system, service, stranded);
  return { ...finding, severity: 'error', faultModel: model.name, witness, replay };
}

/** DS3905 as a warning: no fault model closes the cycle, but more failures do. */
export function coldStartFinding(engine: Engine, service: GoalOwner, { failures, isEverything }: ColdStart): Finding {
  const faults: Fault[] = isEverything ? [] : [{ kind: 'outage', ...nameFailures(engine.graph, failures) }];
  return withAsides(restartFinding(engine, service, failures, { faults, model: null }), [{ kind: 'unmodelled' }]);
}

function restartFinding(engine: Engine, service: GoalOwner, failures: Failures, trigger: Trigger): Finding {
  const { system, graph, outageOf } = engine;
  const outage = outageOf(failures);
  const cycle = outage.cycleOf(service.index);
  const path = outage.waitsOf(service.index);
  const nameAll = (components: readonly number[]): string[] => components.map((component) => componentAt(graph, component).name);
  const approach = nameAll(path.slice(0, path.indexOf(cycle[0] as number)));
  const needs: Fact[] = approach.length === 0 ? [] : [{ kind: 'needs', chain: approach, names: nameAll(cycle.slice(0, 1)) }];
  const edges = explainCycle(system, graph, cycle);
  // That is where the cycle can be broken.
  const start = edges.filter(({ kind }) => kind === 'waits').slice(0, 1);
  const explanation: Explanation = {
    subject: nameComponent(engine, service.index),
    outcome: { kind: 'stranded', afterFullRestart: trigger.faults.length === 0 },
    trigger,
    facts: [...needs, ...start, { kind: 'cycle', names: nameAll(cycle) }],
    asides: edges.filter((edge) => !start.includes(edge)),
  };
  const areOnlyCalls =
    cycle.length > 1 &&
    cycle.map((each) => componentAt(graph, each)).every(({ kind, startsAfter }) => kind === 'service' && startsAfter.length === 0);
  return {
    code: 'DS3905',
    severity: 'warning',
    span: service.nameSpan,
    ...tell(explanation),
    ...identifyOwner(system, service),
    help: areOnlyCalls
      ? 'If these services only call each other, and start in any order, write them as one service. Otherwise, let one of them start without the next one.'
      : 'Let one part of the cycle start without the next one, for example from a cached copy, or give a `starts_after` item an alternative outside the cycle.',
    sharedCause: `${system.name} cycle ${cycle.toSorted((a, b) => a - b)}`,
    // The service that users see is the one outside the cycle.
    sharedRank: cycle.includes(service.index) ? 0 : 1,
  };
}

/** The first parts of a cycle, each with what it waits for. */
function explainCycle(system: System, graph: ServiceGraph, cycle: readonly number[]): Fact[] {
  return cycle.slice(0, 8).map((from, at) => {
    const to = cycle[(at + 1) % cycle.length] as number;
    const waiter = componentAt(graph, from);
    const awaited = [componentAt(graph, to).name];
    const span = placeOf(system, waiter);
    if (directNeedsOf(graph)[from]?.includes(to)) return { kind: 'needs', chain: [waiter.name], names: awaited, span };
    return { kind: 'waits', names: [waiter.name], to: 'start', awaited, span };
  });
}

function placeOf({ services, deployments, groups }: System, { kind, index }: Component): Span | undefined {
  return (kind === 'deployment' ? deployments : kind === 'group' ? groups : services)[index]?.nameSpan;
}

/** The service stays down although every fault is repaired. */
function strandedReplay(system: System, { index }: GoalOwner, { model, cause }: Stranded): Replay {
  const witness = new WitnessFaults(system, model);
  const faults = cause.kind === 'needs' ? witness.of(cause.breach, 'soon', 'silence') : witness.ofSequence(cause.sequence, 'soon');
  return { faults, measure: measureDowntime(subjectAt(system, index), Infinity), faultModel: model.name };
}
