import type { Finding } from '../../../findings/finding.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { isNone, walkStatements } from '../../../language/model/walk.ts';
import { listedNodes, protocolName } from './names.ts';

type Send = Statement & { readonly kind: 'send' };

/** DS2116: a message is sent to the caller of an operation, but the caller doesn't run the protocol and can't handle it. */
export function unheardCallers(system: System): Finding[] {
  const findings: Finding[] = [];
  const reported = new Set<Send>();
  const calls = [...system.workloads, ...system.scenarios, ...system.explorations].flatMap((caller) =>
    caller.calls.map((call) => ({ ...call, clients: 'clients' in call ? call.clients : 'clients' in caller ? caller.clients : [] })),
  );
  for (const { operation, deployment, clients, span } of calls) {
    const run = system.deployments[deployment];
    const protocol = run && system.protocols[run.protocol];
    const outside = clients.filter((client) => !run?.members.includes(client));
    if (!protocol || outside.length === 0) continue;
    for (const send of sentToCallers(protocol, operation)) {
      if (reported.has(send)) continue;
      reported.add(send);
      const name = protocolName(system, deployment);
      const who = listedNodes(system, outside);
      findings.push({
        code: 'DS2116',
        severity: 'warning',
        span,
        message: `${who} never ${outside.length === 1 ? 'gets' : 'get'} \`${send.message}\`: only nodes that run \`${name}\` get its messages.`,
        why: `\`${operation}\` sends it to its caller.`,
        help: `Answer with \`reply\`, or let ${who} run \`${name}\` too, in a role of their own.`,
        labels: [{ span: send.span, message: 'lost' }],
        witness: { kind: 'nodes', nodes: nodeNames(system, outside) },
      });
    }
  }
  return findings;
}

/** The sends to an operation's caller, either directly or through a state variable that only ever holds callers. */
function sentToCallers(protocol: ProtocolCode, operation: string): readonly Send[] {
  const handlers = protocol.handlers.filter(({ trigger }) => trigger.kind === 'operation' && trigger.operation === operation);
  if (!handlers.some((handler) => callerOf(handler) !== null)) return [];
  const kept = new Set<string>();
  const others = new Set<string>();
  for (const handler of [...protocol.handlers, ...protocol.functions]) {
    walkStatements(handler.body, (statement) => {
      if (statement.kind !== 'assign' || statement.place.root.kind !== 'state' || isNone(statement.value)) return;
      const isCaller = 'trigger' in handler && handlers.includes(handler) && isLocal(statement.value, callerOf(handler));
      (isCaller && statement.place.steps.length === 0 ? kept : others).add(statement.place.root.name);
    });
  }
  const found: Send[] = [];
  for (const handler of [...protocol.handlers, ...protocol.functions]) {
    const caller = 'trigger' in handler && handlers.includes(handler) ? callerOf(handler) : null;
    walkStatements(handler.body, (statement) => {
      if (statement.kind !== 'send') return;
      const { target } = statement;
      if (isLocal(target, caller) || (target.kind === 'state' && kept.has(target.name) && !others.has(target.name))) found.push(statement);
    });
  }
  return found;
}

const callerOf = ({ trigger }: Handler): string | null => (trigger.kind === 'operation' ? trigger.sender : null);

function isLocal(expression: Expression, name: string | null): boolean {
  if (expression.kind === 'convert') return isLocal(expression.value, name);
  return expression.kind === 'local' && expression.name === name;
}
