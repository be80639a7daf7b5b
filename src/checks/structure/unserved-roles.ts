import type { Finding } from '../../base/finding.ts';
import { mentioned } from '../../facts/mentions.ts';
import type { ProtocolCode } from '../../model/code.ts';
import type { System } from '../../model/system.ts';
import { walkStatements } from '../../model/walk.ts';
import { listedNodes } from './names.ts';

/** DS2018: nodes of a role on which a used protocol is called, but which don't run it. Quorums would still count on them. */
export function unservedRoles(system: System): Finding[] {
  return system.deployments.flatMap(({ protocol, uses, roles, called }) =>
    uses.flatMap((use) => {
      const code = system.protocols[protocol];
      const serving = new Set(system.deployments.filter((each) => each.protocol === use.protocol).flatMap(({ members }) => members));
      // If no node runs it at all, that is already an error.
      if (code === undefined || serving.size === 0) return [];
      const targets = rolesCalled(code, use.name);
      const name = system.protocols[use.protocol]?.name;
      return roles.flatMap((role): Finding[] => {
        const missing = targets.has(role.name) ? role.nodes.filter((node) => !serving.has(node)) : [];
        if (missing.length === 0) return [];
        const message = `\`${called}\` calls \`${name}\` on its role \`${role.name}\`, but ${listedNodes(system, missing)} ${missing.length === 1 ? "doesn't" : "don't"} run it.`;
        const why = 'Calls to these nodes fail, although the requirements count them as working members.';
        return [
          { code: 'DS2018', severity: 'warning', span: role.span, message, why, help: `Give the role the nodes that run \`${name}\`.` },
        ];
      });
    }),
  );
}

/** The roles that `call use.Operation(…) to …` names as its only targets. */
function rolesCalled({ handlers, functions }: ProtocolCode, use: string): ReadonlySet<string> {
  const found = new Set<string>();
  for (const { body } of [...handlers, ...functions]) {
    walkStatements(body, (statement) => {
      if (statement.kind !== 'call-used' || statement.use !== use) return;
      const [role, ...others] = mentioned(statement.target, 'role');
      if (role !== undefined && others.length === 0) found.add(role);
    });
  }
  return found;
}
