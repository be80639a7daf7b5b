import type { Finding } from '../../../findings/finding.ts';
import type { System } from '../../../language/model/system.ts';
import { protocolName } from './names.ts';

/** DS2108: a protocol, a role or a workload on no nodes. */
export function emptyDeployments(system: System): Finding[] {
  const findings: Finding[] = [];
  const why = 'Nothing happens on an empty set of nodes, and its requirements mean nothing.';
  const help = 'Name a group that has nodes. Maybe `&` or `\\` left none.';
  for (const deployment of system.deployments) {
    const name = protocolName(system, deployment.index);
    if (deployment.members.length === 0) {
      findings.push({ code: 'DS2108', severity: 'error', span: deployment.nameSpan, message: `\`${name}\` runs on no nodes.`, why, help });
      continue;
    }
    for (const role of deployment.roles) {
      if (role.nodes.length > 0 || role.isLeftOut) continue;
      const message = `The role \`${role.name}\` of \`${name}\` has no nodes.`;
      const roleHelp = `${help} To do without this role, write \`${role.name}: {}\`.`;
      findings.push({ code: 'DS2108', severity: 'error', span: role.span, message, why, help: roleHelp });
    }
  }
  for (const workload of system.workloads) {
    if (workload.clients.length === 0) {
      const message = `The workload \`${workload.name}\` has no clients.`;
      findings.push({ code: 'DS2108', severity: 'error', span: workload.span, message, why, help });
    }
    for (const call of workload.calls) {
      if (call.targets.length > 0) continue;
      const message = `\`${call.operation}\` is sent to no nodes.`;
      findings.push({ code: 'DS2108', severity: 'error', span: call.span, message, why, help });
    }
  }
  return findings;
}
