import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { holdsCall } from '../lint/holds-call.ts';
import { statementsReached } from '../lint/reached.ts';

/**
 * DS3806: a call has no timeout, and goes to nodes that keep it in volatile state and may crash before they answer. Its
 * client then waits forever and, in a closed loop, makes no more calls.
 */
export function callsLeftOpen(system: System): Finding[] {
  return system.workloads.flatMap(({ calls, clients }) =>
    calls.flatMap((call) => {
      const protocol = system.protocols[system.deployments[call.deployment]?.protocol ?? -1];
      const kept = protocol && keeperOf(protocol, call.operation);
      // A client that calls itself crashes with its call.
      const isLocal = call.isNearest && clients.every((client) => call.targets.includes(client));
      if (call.timeout !== null || !kept || isLocal) return [];
      for (const model of system.faultModels) {
        const affected = call.targets.filter((node) => canCrash(node, model, system));
        if (affected.length === 0) continue;
        return [
          {
            code: 'DS3806',
            severity: 'information',
            span: call.span,
            message: `\`${call.operation}\` can hang: it has no timeout, and under \`${model.name}\` a crash of ${affected.length > 1 ? 'any of ' : ''}${listed(nodeNames(system, affected), 3)} loses the call kept in \`${kept.name}\`.`,
            headline: `\`${call.operation}\` can hang under \`${model.name}\`, because it has no timeout`,
            why: `Nobody answers a lost call. Its client waits until the run ends${call.rate === null ? ', and makes no more calls' : ''}.`,
            help: 'Give the call a `timeout`, and `retries` if it is safe to repeat.',
            labels: [{ span: kept.nameSpan, message: 'kept here, and lost in a crash' }],
          } as const,
        ];
      }
      return [];
    }),
  );
}

/** The `var` in which the operation's handler stores its call, if any. */
function keeperOf(protocol: ProtocolCode, operation: string): ProtocolCode['state'][number] | undefined {
  const handler = protocol.handlers.find(({ trigger }) => trigger.kind === 'operation' && trigger.operation === operation);
  if (!handler) return undefined;
  for (const statement of statementsReached(protocol, handler.body)) {
    if (statement.kind !== 'assign' || statement.place.root.kind !== 'state') continue;
    const { name } = statement.place.root;
    const variable = protocol.state.find((candidate) => candidate.name === name);
    if (variable && !variable.durable && holdsCall(variable.type, protocol)) return variable;
  }
  return undefined;
}

/** Whether a fault model lets a node crash, alone or with its zone. */
export function canCrash(node: number, model: FaultModel, system: System): boolean {
  return model.budgets.some((budget) => {
    if (budget.kind === 'crash') return budget.count > 0 && budget.nodes.includes(node);
    return budget.kind === 'outage' && budget.count > 0 && budget.zones.some((zone) => system.zones[zone]?.nodes.includes(node));
  });
}
