import type { Finding, Witness } from '../../../base/finding.ts';
import { listed } from '../../../base/units.ts';
import { OutOfWork } from '../../../base/work.ts';
import { zonesPhrase } from '../../../language/model/domains.ts';
import type { Service } from '../../../language/model/service.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Engine } from '../../engine/index.ts';
import { acceptHead, orAccept } from '../../harms/accept-lines.ts';
import { replayNote } from '../../replay/replays.ts';
import { componentAt, leavesOf, neededBy } from '../../services/graph.ts';
import { RestartRules } from '../../services/restarts.ts';
import { activeAfter, type Fault, type FoundSequence, nodesOfFaults, type Sequence, stoppedAfter } from '../../services/sequences.ts';
import { Outage } from '../../services/what-if.ts';
import { chainText, nameOf, nodesText } from '../../wording/service-words.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { joined } from '../../wording/words.ts';
import { modelLabels, narrowest, serviceStops } from './findings.ts';

/** The verbs for a fault that is still active, for one that is repaired at once, and for a later repair. */
const verbs: Readonly<Record<Fault['kind'], readonly [string, string, string]>> = {
  crash: ['crashes', 'restarts', 'is repaired'],
  outage: ['fails', 'fails and is repaired', 'is repaired'],
  omission: ['drops messages', 'drops messages for a while', 'stops dropping messages'],
  byzantine: ['turns Byzantine', 'is Byzantine for a while', 'is repaired'],
};

/** "`dns[0]` crashes, then `e[0]` restarts, and then `e[1]` crashes" */
export function sequenceText(system: System, sequence: Sequence): string {
  const clauses: { readonly faults: Fault[]; readonly verb: string }[] = [];
  sequence.forEach(({ fault, isRepair }, at) => {
    if (isRepair && sequence[at - 1]?.fault === fault) return;
    const verb = verbs[fault.kind][isRepair ? 2 : sequence[at + 1]?.fault === fault ? 1 : 0];
    const last = clauses.at(-1);
    if (fault.kind === 'crash' && !isRepair && last?.verb === verb) last.faults.push(fault);
    else clauses.push({ faults: [fault], verb });
  });
  const texts = clauses.map(({ faults, verb }) => {
    const domain = faults[0]?.domain ?? -1;
    const subject = domain >= 0 ? zonesPhrase(system, [domain]) : listed(nodeNames(system, [...nodesOfFaults(faults)]), 5);
    return `${subject} ${faults.length === 1 ? verb : verb === 'crashes' ? 'crash' : 'restart one after another'}`;
  });
  return texts.length <= 1 ? (texts[0] ?? 'nothing fails') : `${texts.slice(0, -1).join(', then ')}, and then ${texts.at(-1)}`;
}

/** Why a service is down at the end of a sequence: the chain of needs, and the restart that had to wait. */
export function sequenceDetail({ graph }: Engine, service: number, sequence: Sequence): string {
  const rules = new RestartRules(graph);
  const before = stoppedAfter(rules, sequence.slice(0, -1));
  const failed = nodesOfFaults(activeAfter(sequence.slice(0, -1)));
  const nodes = rules.nodes.filter((node) => before[node] === 1);
  const unhindered = new Outage(graph, { nodes });
  const waiting = rules.components.filter((each) => !rules.isUp(before, each) && unhindered.isUp(each));
  const holds = rules.holdsIn(before);
  const blocked = neededBy(graph, service).flatMap((part) => {
    const { kind, startsAfter } = componentAt(graph, part);
    const own = nodes.filter((node) => !failed.has(node) && graph.nodes[node]?.component === part);
    const missing = leavesOf(startsAfter.filter((condition) => !holds(condition)));
    const awaitedNodes = missing.nodes.filter((node) => !holds({ kind: 'node', node }));
    const awaited = [
      ...missing.components.filter((each) => !rules.isUp(before, each)).map((each) => nameOf(graph, each)),
      ...(awaitedNodes.length > 0 ? [nodesText(graph, awaitedNodes)] : []),
    ];
    if (awaited.length === 0 || (kind === 'group' ? own.length === 0 : !waiting.includes(part))) return [];
    return [{ part, text: `${kind === 'group' ? nodesText(graph, own) : nameOf(graph, part)} can't start without ${joined(awaited)}` }];
  });
  const components = waiting.filter((part) => blocked.length === 0 || blocked.some((each) => each.part === part));
  const all = [...nodes, ...(sequence.at(-1)?.fault.nodes ?? [])];
  const outage = [components, waiting]
    .map((each) => new Outage(graph, { nodes: all, components: each }))
    .find(({ isUp }) => !isUp(service));
  const chain = outage?.chainOf(service) ?? [];
  const cause = blocked.find(({ part }) => part === chain.at(-1)?.component) ?? blocked[0];
  return `${chainText(graph, chain, "hasn't started again")}, because ${cause?.text ?? 'a cycle of needs keeps a part of it down'}`;
}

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
  return { ...witness, sequence: sequenceText(system, sequence).replaceAll('`', '') };
}

/** DS3901 for a service that survives all faults that are allowed at once, but not one after another. */
export function sequenceFinding(engine: Engine, service: Service, model: FaultModel, sequence: Sequence): Finding {
  const { system, graph } = engine;
  const when = sequenceText(system, sequence);
  const hasWaits = graph.components.some(({ startsAfter }) => startsAfter.length > 0);
  return {
    code: 'DS3901',
    severity: 'error',
    span: service.nameSpan,
    message: `${service.name} stops if ${when}: ${sequenceDetail(engine, service.index, sequence)}.`,
    ...serviceStops(service, model),
    why: 'A repair makes room in the fault budget for the next failure, even if the repaired component is still waiting to start.',
    ...orAccept(
      hasWaits ? 'Give the `starts_after` item an alternative that survives these faults' : 'Break the cycle',
      acceptHead('stops', service.name, narrowest(system, model)),
    ),
    notes: [replayNote],
    labels: modelLabels(model),
    witness: sequenceWitness(system, sequence),
    sharedCause: `${system.name} ${model.name} sequence ${when}`,
    sharedRank: neededBy(graph, service.index).length,
  };
}

/**
 * Why a search over sequences has no verdict, to follow a colon.
 * @param outcome what happens after the sequence, such as "it stops".
 */
export function openSequenceText(system: System, model: FaultModel, result: FoundSequence | OutOfWork, outcome: string): string {
  if (result instanceof OutOfWork) return `\`${model.name}\` allows too many sequences of failures and repairs`;
  const premise =
    result.premise === 'repairs'
      ? `\`${model.name}\` doesn't say whether its faults recover, and with \`recovers: true\``
      : 'only a deployment that has stopped waits for its `starts_after` items, but if each member does (write `dependencies of` its node group),';
  return `${premise} ${outcome} if ${sequenceText(system, result.sequence)}`;
}
