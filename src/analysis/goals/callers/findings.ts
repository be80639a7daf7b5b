import { formatTime, listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import { displayName } from '../../../language/model/product.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { acceptHead, narrowest, orAccept } from '../../harms/accept-lines.ts';
import { explainCallerOutage, findReachedTargets } from '../../harms/caller-outage.ts';
import { type Caller, type CallerOutage, listServers } from '../../needs/callers.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { groupAndNodeNames } from '../../wording/names.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { replayOutage } from './replay.ts';
import type { OutageLimit } from './scores.ts';

const codes = { rto: 'DS3906', downtime: 'DS3904' } as const;

/** DS3904 or DS3906 if it misses a goal, and otherwise DS3902. */
export function describeOutage(system: System, caller: Caller, model: FaultModel, outage: CallerOutage, limit: OutageLimit): Finding {
  const { goal } = limit;
  const told = explainCallerOutage(system, caller, model, outage);
  const missed =
    goal && ({ kind: 'too-slow', goal: goal.kind, name: goal.name, takes: outage.time, limit: limit.time, span: goal.span } as const);
  const name = caller.workload ?? system.deployments.find((each) => each.goal)!.called;
  return {
    code: goal ? codes[goal.kind] : 'DS3902',
    severity: 'error',
    span: caller.span,
    ...tell(missed ? { ...told, facts: [...told.facts, missed] } : told),
    caller: name,
    outcome: 'stops',
    outcomes: ['stops'],
    faultModel: model.name,
    ...orAccept(advise(system, caller, outage, limit), acceptHead('stops', name, narrowest(system, model))),
    ...(hasFaults(outage.faults) && { witness: faultSetWitness(system, outage.faults) }),
    ...(outage.time < Infinity && { numbers: { downtime: outage.time } }),
    replay: replayOutage(system, caller, model, outage, limit),
    sharedCause: `${system.name} ${caller.workload === null ? 'traffic' : 'callers'} ${goal?.name} ${outage.time} ${JSON.stringify(told.trigger.faults)}`,
  };
}

function advise(system: System, { line }: Caller, outage: CallerOutage, limit: OutageLimit): string {
  const { route, targets } = outage;
  if (route && route.reroute < Infinity) return `Lower \`reroute\` below ${formatTime(limit.time)}`;
  if (route) {
    const link = `\`link ${nodeNames(system, [route.from, route.to]).join(' -- ')}\``;
    const isLinked = graphOf(system.network, system.nodes.length).out[route.from]!.includes(route.to);
    return `Routes only avoid a relay that is down. ${isLinked ? `Give ${link} the lowest \`metric\`` : `Add ${link}`}`;
  }
  const [from] = nodeNames(system, [outage.from]);
  const { working, reached } = findReachedTargets(system, outage);
  const hasOthers = line !== undefined && targets.length < listServers(system, line).length;
  if (working.length === 0 && !hasOthers) return 'Let more nodes answer this call';
  if (working.length > reached.length || !hasOthers) return `Add a \`link\` that gives \`${from}\` a second path`;
  if (line.isNearest && targets.length < line.targets.length) return 'Add `retries`, which go to the next nearest nodes';
  return `Give this call more targets with \`to any(${groupAndNodeNames(system, listServers(system, line)).join(' + ')})\``;
}

/** DS2103. DS2101 reports the clients that have no link at all. */
export function describeUnserved(system: System, { span, callee, line }: Caller, outages: readonly CallerOutage[]): Finding[] {
  const graph = graphOf(system.network, system.nodes.length);
  const linked = outages.filter(({ from }) => graph.out[from]!.length + graph.in[from]!.length > 0);
  if (linked.length === 0) return [];
  const clients = nodeNames(
    system,
    linked.map(({ from }) => from),
  );
  const protocol = system.protocols[deploymentAt(system, callee!)?.protocol ?? -1];
  const answer = line ? `to \`${line.operation}\` of \`${displayName(protocol)}\`` : `from \`${system.services[callee!]!.name}\``;
  const hasPath = linked.every((outage) => findReachedTargets(system, outage).reached.length > 0);
  const reason = hasPath ? 'no node that it reaches has everything that it needs' : 'no two-way path leads to a node that offers it';
  return [
    {
      code: 'DS2103',
      severity: 'error',
      span,
      message: `${listed(clients, 5)} ${clients.length === 1 ? 'gets' : 'get'} no answer ${answer}: ${reason}.`,
      why: 'A call needs a path of links to the server, and one back for the answer.',
      help: `Add a \`link\` between ${hasPath ? 'the called nodes and what they need' : 'these clients and the nodes they call'}.`,
      witness: { kind: 'cut', nodes: [], sides: [clients, nodeNames(system, line?.targets ?? linked[0]!.targets)] },
      numbers: { clients: clients.length },
    },
  ];
}
