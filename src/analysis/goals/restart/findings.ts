import type { Finding, Label } from '../../../base/finding.ts';
import type { Replay } from '../../../base/replay.ts';
import type { Span } from '../../../base/source.ts';
import type { Service } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import type { Engine } from '../../engine/index.ts';
import { measureDowntime, replayNote } from '../../replay/replays.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import { type Component, componentAt, type Failures } from '../../services/graph.ts';
import { cycleText, failuresText, nameOf, shortened } from '../../wording/service-words.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { faultPhrase } from '../../wording/words.ts';
import { modelLabels } from '../staying-up/findings.ts';
import { sequenceText, sequenceWitness } from '../staying-up/sequence-findings.ts';
import type { ColdStart, Stranded } from './verdict.ts';

/** DS3905 as an error: a fault model allows faults after which the service stays down, at once or one after another. */
export function strandedFinding(engine: Engine, service: Service, stranded: Stranded): Finding {
  const { model, cause, failures } = stranded;
  const { system } = engine;
  const when = cause.kind === 'needs' ? faultPhrase(system, cause.breach.faults) : sequenceText(system, cause.sequence);
  const finding = restartFinding(engine, service, failures, when);
  const labels = [...(finding.labels ?? []), ...modelLabels(model)];
  const witness = cause.kind === 'needs' ? faultSetWitness(system, cause.breach.faults) : sequenceWitness(system, cause.sequence);
  const replay = strandedReplay(system, service, stranded);
  return { ...finding, severity: 'error', faultModel: model.name, labels, notes: [replayNote], witness, replay };
}

/** DS3905 as a warning: no fault model closes the cycle, but more failures do. */
export function coldStartFinding(engine: Engine, service: Service, { failures, isEverything }: ColdStart): Finding {
  const verb = Object.values(failures).flat().length === 1 ? 'fails' : 'fail';
  const when = isEverything ? 'everything has to restart' : `${failuresText(engine.graph, failures)} ${verb}`;
  const finding = restartFinding(engine, service, failures, when);
  return { ...finding, notes: ['No fault model allows these failures, but a power cut or a bad rollout can cause them.'] };
}

function restartFinding({ system, graph, outageOf }: Engine, service: Service, failures: Failures, when: string): Finding {
  const outage = outageOf(failures);
  const cycle = outage.cycleOf(service.index);
  const path = outage.waitsOf(service.index);
  const approach = path.slice(1, path.indexOf(cycle[0] as number) + 1).map((component) => nameOf(graph, component));
  const waits = approach.length === 0 ? '' : `it waits for ${shortened(approach).join(', which waits for ')}, but `;
  const areOnlyCalls =
    cycle.length > 1 &&
    cycle.map((each) => componentAt(graph, each)).every(({ kind, startsAfter }) => kind === 'service' && startsAfter.length === 0);
  return {
    code: 'DS3905',
    severity: 'warning',
    span: service.nameSpan,
    message: `${service.name} never comes back by itself if ${when}: ${waits}${cycleText(graph, cycle)}.`,
    service: service.name,
    why: 'Each part of the cycle waits for the next one, so repairing the nodes is not enough. A person has to break the cycle.',
    help: areOnlyCalls
      ? 'If these services only call each other, and start in any order, write them as one service. Otherwise, let one of them start without the next one.'
      : 'Let one part of the cycle start without the next one, for example from a cached copy, or give a `starts_after` item an alternative outside the cycle.',
    labels: cycle
      .filter((component) => component !== service.index)
      .flatMap((component) => placeOf(system, componentAt(graph, component)) ?? [])
      .map((span): Label => ({ span, message: 'part of the cycle' })),
    sharedCause: `${system.name} cycle ${cycle.toSorted((a, b) => a - b)}`,
    // The service that users see is the one outside the cycle.
    sharedRank: cycle.includes(service.index) ? 0 : 1,
  };
}

function placeOf({ services, deployments, groups }: System, { kind, index }: Component): Span | undefined {
  return (kind === 'deployment' ? deployments : kind === 'group' ? groups : services)[index]?.nameSpan;
}

/** The service stays down although every fault is repaired. */
function strandedReplay(system: System, { name }: Service, { model, cause }: Stranded): Replay {
  const witness = new WitnessFaults(system, model);
  const faults = cause.kind === 'needs' ? witness.of(cause.breach, 'soon', 'silence') : witness.ofSequence(cause.sequence, 'soon');
  return { faults, measure: measureDowntime({ kind: 'service', name }, Infinity), faultModel: model.name };
}
