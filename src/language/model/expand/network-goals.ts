import type { ProtocolCode } from '../code.ts';
import { selectNetworkNodes } from '../management-nodes.ts';
import type { NetworkGoalCode } from '../network-goal.ts';
import type { System } from '../system.ts';
import type { ExpandContext } from './context.ts';

/** Adds a deployment for each `requires` line of the system, after the real ones. Runs have no use for them. */
export function addNetworkGoals(context: ExpandContext, system: System): System {
  const { networkGoals } = context.code;
  if (!networkGoals || context.overrides.isForRuns) return system;
  const protocols = [...system.protocols];
  const deployments = [...system.deployments];
  for (const code of networkGoals) {
    const { called, requirement, nodes, clauses: _, ...goal } = code;
    const named = nodes ? context.nodeSet(nodes) : [...system.nodes.keys()];
    const members = named && selectNetworkNodes(system, named);
    if (!members || (goal.load === 'implied' && !system.demands?.rate.length)) continue;
    if (members.length < 2) {
      const help = "A lab's nodes without links are only on its management network, and don't count.";
      const message = 'This goal checks nothing, because a network needs two nodes.';
      context.report('DS2001', 'error', (nodes ?? requirement).span, message, system.managementNodes ? { help } : {});
      continue;
    }
    const place = { span: requirement.span, nameSpan: requirement.condition.span };
    const indices = { index: deployments.length, protocol: protocols.length };
    deployments.push({ ...indices, ...place, called, members, goal, roles: [], arguments: [], uses: [], quorums: [] });
    protocols.push(buildProtocol(code));
  }
  return { ...system, protocols, deployments };
}

function buildProtocol({ text, requirement }: NetworkGoalCode): ProtocolCode {
  const { span, condition } = requirement;
  return {
    name: text,
    uri: span.uri,
    span,
    nameSpan: condition.span,
    documentation: '',
    requirements: [requirement],
    pauses: { own: [], tolerated: [], outages: [] },
    scaling: null,
    uses: [],
    parameters: [],
    constants: [],
    quorums: [],
    risks: [],
    solves: [],
    enums: [],
    records: [],
    messages: [],
    events: [],
    operations: [],
    roles: [],
    state: [],
    timers: [],
    handlers: [],
    functions: [],
    invariants: [],
    eventualities: [],
    responses: [],
    persistences: [],
    stores: [],
  };
}
