import type { Finding } from '../../../findings/finding.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { listedNodes, protocolName } from './names.ts';

/** DS2112: a call sent to nodes that do not offer the operation: they are outside the deployment or play another role. */
export function misdirectedCalls(system: System): Finding[] {
  const findings: Finding[] = [];
  for (const { calls } of [...system.workloads, ...system.scenarios, ...system.explorations]) {
    for (const call of calls) {
      const deployment = system.deployments[call.deployment];
      const operation = deployment && system.protocols[deployment.protocol]?.operations.find((offered) => offered.name === call.operation);
      if (!deployment || !operation) continue;
      const serving = new Set(deployment.roles.find((role) => role.name === operation.role)?.nodes ?? deployment.members);
      // DS2108 reports the case that no node offers the operation.
      if (serving.size === 0) continue;
      const wrong = call.targets.filter((target) => !serving.has(target));
      if (wrong.length === 0) continue;
      const name = protocolName(system, call.deployment);
      const offers = operation.role === null ? `run \`${name}\`` : `have the role \`${operation.role}\` of \`${name}\``;
      findings.push({
        code: 'DS2112',
        severity: 'error',
        span: call.span,
        message: `${listedNodes(system, wrong)} ${wrong.length === 1 ? "doesn't" : "don't"} offer \`${call.operation}\`. Only nodes that ${offers} do.`,
        why: 'These nodes never answer the call.',
        help: `Send it to ${listedNodes(system, [...serving], 3)}, or remove \`to\` to use any of them.`,
        witness: { kind: 'nodes', nodes: nodeNames(system, wrong) },
        numbers: { targets: call.targets.length, wrong: wrong.length },
      });
    }
  }
  return findings;
}
