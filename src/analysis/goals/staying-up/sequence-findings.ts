import type { Finding, Witness } from '../../../findings/finding.ts';
import { phraseFaults } from '../../../findings/words/faults.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { Service } from '../../../language/model/service.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Engine } from '../../engine/index.ts';
import { acceptHead, narrowest, orAccept } from '../../harms/accept-lines.ts';
import { explainSequence } from '../../harms/sequence.ts';
import { explainSequenceTrigger } from '../../harms/trigger.ts';
import { neededBy } from '../../services/graph.ts';
import { activeAfter, type Fault, nodesOfFaults, type Sequence } from '../../services/sequences.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { serviceStops } from './findings.ts';

/** The faults that are active at the end, and the steps that lead there. */
export function sequenceWitness(system: System, sequence: Sequence): Witness {
  const active = activeAfter(sequence);
  const of = (wanted: Fault['kind']): number[] => [...nodesOfFaults(active.filter(({ kind }) => kind === wanted))];
  const outages = active.flatMap(({ kind, domain }) => (kind === 'outage' ? domain : []));
  const witness = faultSetWitness(system, {
    ...noFaults,
    outages,
    crashed: of('crash'),
    omitting: of('omission'),
    byzantine: of('byzantine'),
  });
  return { ...witness, sequence: phraseFaults(explainSequenceTrigger(system, null, sequence)).replaceAll('`', '') };
}

/** DS3901 for a service that survives all faults that are allowed at once, but not one after another. */
export function sequenceFinding(engine: Engine, service: Service, model: FaultModel, sequence: Sequence): Finding {
  const { system, graph } = engine;
  const explanation = explainSequence(engine, service.index, model, sequence);
  const hasWaits = graph.components.some(({ startsAfter }) => startsAfter.length > 0);
  return {
    code: 'DS3901',
    severity: 'error',
    span: service.nameSpan,
    ...tell(explanation),
    ...serviceStops(service, model),
    ...orAccept(
      hasWaits ? 'Give the `starts_after` item an alternative that survives these faults' : 'Break the cycle',
      acceptHead('stops', service.name, narrowest(system, model)),
    ),
    witness: sequenceWitness(system, sequence),
    sharedCause: `${system.name} ${model.name} sequence ${JSON.stringify(explanation.trigger.faults)}`,
    sharedRank: neededBy(graph, service.index).length,
  };
}
