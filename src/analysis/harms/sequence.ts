import { OutOfWork } from '../../base/work.ts';
import { certainStop } from '../../findings/explanation/check-outcomes.ts';
import type { Explanation, Fact } from '../../findings/explanation/explanation.ts';
import { phraseFaults } from '../../findings/words/faults.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { Engine } from '../engine/index.ts';
import { explainChain, explainNeeds, foldNodeNames } from '../services/chain-facts.ts';
import { componentAt, leavesOf, neededBy } from '../services/graph.ts';
import { RestartRules } from '../services/restarts.ts';
import type { FoundSequence, Sequence } from '../services/sequences.ts';
import { activeAfter, nodesOfFaults, stoppedAfter } from '../services/sequences.ts';
import { Outage } from '../services/what-if.ts';
import { nameComponent } from './breach.ts';
import { explainSequenceTrigger } from './trigger.ts';

/** Why a service is down at the end of a sequence of failures and repairs. */
export function explainSequence(engine: Engine, service: number, model: FaultModel | null, sequence: Sequence): Explanation {
  return {
    subject: nameComponent(engine, service),
    outcome: certainStop,
    trigger: explainSequenceTrigger(engine.system, model, sequence),
    facts: listSequenceFacts(engine, service, sequence),
  };
}

/** The chain of needs, and the restart that had to wait. */
function listSequenceFacts({ graph }: Engine, service: number, sequence: Sequence): Fact[] {
  const rules = new RestartRules(graph);
  const before = stoppedAfter(rules, sequence.slice(0, -1));
  const failed = nodesOfFaults(activeAfter(sequence.slice(0, -1)));
  const nodes = rules.nodes.filter((node) => before[node] === 1);
  const unhindered = new Outage(graph, { nodes });
  const waiting = rules.components.filter((each) => !rules.isUp(before, each) && unhindered.isUp(each));
  const holds = rules.holdsIn(before);
  const blocked = neededBy(graph, service).flatMap((part) => {
    const { kind, name, startsAfter } = componentAt(graph, part);
    const own = nodes.filter((node) => !failed.has(node) && graph.nodes[node]?.component === part);
    const missing = leavesOf(startsAfter.filter((condition) => !holds(condition)));
    const awaitedNodes = missing.nodes.filter((node) => !holds({ kind: 'node', node }));
    const awaited = [
      ...missing.components.filter((each) => !rules.isUp(before, each)).map((each) => componentAt(graph, each).name),
      ...foldNodeNames(graph, awaitedNodes),
    ];
    if (awaited.length === 0 || (kind === 'group' ? own.length === 0 : !waiting.includes(part))) return [];
    return [{ part, names: kind === 'group' ? foldNodeNames(graph, own) : [name], awaited }];
  });
  const components = waiting.filter((part) => blocked.length === 0 || blocked.some((each) => each.part === part));
  const all = [...nodes, ...(sequence.at(-1)?.fault.nodes ?? [])];
  const outage = [components, waiting]
    .map((each) => new Outage(graph, { nodes: all, components: each }))
    .find(({ isUp }) => !isUp(service));
  const chain = outage?.chainOf(service) ?? [];
  const cause = blocked.find(({ part }) => part === chain.at(-1)?.component) ?? blocked[0];
  const wait: Fact = cause ? { kind: 'waits', names: cause.names, to: 'start', awaited: cause.awaited } : { kind: 'cycle', names: [] };
  return [...(chain.at(-1)?.reason.kind === 'nodes' ? explainChain(graph, chain) : explainNeeds(graph, chain)), wait];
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
  return `${premise} ${outcome} if ${phraseFaults(explainSequenceTrigger(system, null, result.sequence))}`;
}
