import type { Finding } from '../../../findings/finding.ts';
import { callersText, isAmong } from '../../../language/model/callers.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { listedNodes } from './names.ts';

/**
 * DS2115: a fault takes down all clients along with some servers. No calls are made while it lasts, so the call metrics
 * miss that period, and the scenario can pass although the system has stopped.
 */
export function silencedClients(system: System): Finding[] {
  return system.scenarios.flatMap((scenario) => {
    const measured = measuredOf(scenario);
    if (measured.length === 0) return [];
    return scenario.actions.flatMap(({ action, choices, span }): Finding[] => {
      if (choices !== undefined) return [];
      const down = action.kind === 'outage' ? (system.zones[action.zone]?.nodes ?? []) : action.kind === 'crash' ? action.nodes : [];
      const silent = measured.find((metric) => {
        const { deployment } = metric;
        const clients = clientsOf(system, scenario, metric);
        const servers = (system.deployments[deployment]?.members ?? []).filter((node) => !clients.includes(node));
        return clients.length > 0 && clients.every((client) => down.includes(client)) && servers.some((node) => down.includes(node));
      });
      if (silent === undefined) return [];
      const clients = clientsOf(system, scenario, silent);
      const among = silent.callers ? ` of \`${callersText(silent.callers)}\`` : '';
      return [
        {
          code: 'DS2115',
          severity: 'information',
          span,
          message: `Nobody${among} calls \`${silent.operation}\` during this fault: ${clients.length === 1 ? 'its only client' : 'all its clients'}, ${listedNodes(system, clients)}, ${clients.length === 1 ? 'is' : 'are'} down too.`,
          why: `\`${silent.kind}\` doesn't measure this period, so the scenario can pass although the system has stopped.`,
          help: "Add a client that the fault doesn't affect.",
          witness: { kind: 'nodes', nodes: nodeNames(system, clients) },
        },
      ];
    });
  });
}

const aboutAnswers: ReadonlySet<string> = new Set(['success', 'latency', 'throughput', 'downtime']);

type OfCalls = Extract<Metric, { readonly operation: string }>;

function measuredOf({ expectations }: Scenario): readonly OfCalls[] {
  const found: OfCalls[] = [];
  for (const { expect } of expectations) {
    if (expect.kind !== 'metric') continue;
    walkExpression(expect.condition, (expression) => {
      if (expression.kind === 'metric' && 'operation' in expression.metric && aboutAnswers.has(expression.metric.kind))
        found.push(expression.metric);
    });
  }
  return found;
}

/** The clients that a metric counts, in workloads and in the scenario's own calls. Empty if no workload calls it. */
function clientsOf({ workloads }: System, scenario: Scenario, { operation, deployment, callers }: OfCalls): readonly number[] {
  const isMeant = (call: { readonly operation: string; readonly deployment: number }): boolean =>
    call.operation === operation && call.deployment === deployment;
  const lasting = scenario.workloads === 'none' ? [] : workloads.filter(({ calls }) => calls.some(isMeant));
  const all = lasting.length === 0 ? [] : [...lasting, ...scenario.calls.filter(isMeant)];
  const chosen = all.flatMap((line) =>
    line.clients.filter((caller) => isAmong({ caller, workload: 'name' in line ? line.name : undefined }, callers)),
  );
  return [...new Set(chosen)].sort((a, b) => a - b);
}
