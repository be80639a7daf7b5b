import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { displayName } from '../../../language/model/product.ts';
import type { System } from '../../../language/model/system.ts';
import { walkStatements } from '../../../language/model/walk.ts';
import { mentioned } from '../../facts/mentions.ts';
import { groupAndNodeNames } from '../../wording/names.ts';
import { listedNodes } from './names.ts';

/** DS2018: nodes of a role on which a used protocol is called, but which don't offer the operation. Quorums still count on them. */
export function unservedRoles(system: System): Finding[] {
  return system.deployments.flatMap(({ protocol, uses, roles, called }) =>
    uses.flatMap((use) => {
      const [code, used] = [system.protocols[protocol], system.protocols[use.protocol]];
      const runs = system.deployments.filter((each) => use.providers.includes(each.index));
      // If no node runs it at all, that is already an error.
      if (code === undefined || used === undefined || runs.length === 0) return [];
      const calls = callsToRoles(code, use.name);
      return roles.flatMap(({ name, nodes, span, implied }): Finding[] => {
        for (const { operation } of calls.filter(({ role }) => role === name)) {
          const offeredBy = used.operations.find((each) => each.name === operation)?.role ?? null;
          const serving = new Set(runs.flatMap((run) => run.roles.find((role) => role.name === offeredBy)?.nodes ?? run.members));
          const missing = nodes.filter((node) => !serving.has(node));
          if (missing.length === 0) continue;
          const offer = offeredBy === null ? `run \`${displayName(used)}\`` : `have the role \`${offeredBy}\` of \`${displayName(used)}\``;
          const lack = `${listedNodes(system, missing)} ${missing.length === 1 ? "doesn't" : "don't"} ${offer}`;
          const message = `\`${called}\` calls \`${operation}\` on its role \`${name}\`, but ${lack}.`;
          const why = 'Calls to these nodes fail, although the requirements count them as working members.';
          const help = implied ? adviseOnPlacing(system, code, nodes, implied, [...serving]) : `Give \`${name}\` only nodes that ${offer}.`;
          return [{ code: 'DS2018', severity: 'warning', span, message, why, help }];
        }
        return [];
      });
    }),
  );
}

/** For a role of a product that the `run` line leaves to its default. */
function adviseOnPlacing(
  system: System,
  { product }: ProtocolCode,
  nodes: readonly number[],
  role: string,
  serving: readonly number[],
): string {
  const write = (some: readonly number[]): string => groupAndNodeNames(system, some).join(' + ');
  const { otherwise } = product?.roles.find(({ name }) => name === role) ?? {};
  const main = otherwise?.kind === 'parameter' ? `${otherwise.name}: ${write(nodes)}` : '…';
  return `The role \`${role}\` isn't placed, so it runs on \`${write(nodes)}\`. Write \`on ${main}, ${role}: ${write(serving)}\`.`;
}

/** Each `call use.Operation(…) to …` whose target names a single role. */
function callsToRoles({ handlers, functions }: ProtocolCode, use: string): { readonly role: string; readonly operation: string }[] {
  const found: { role: string; operation: string }[] = [];
  for (const { body } of [...handlers, ...functions]) {
    walkStatements(body, (statement) => {
      if (statement.kind !== 'call-used' || statement.use !== use) return;
      const [role, ...others] = mentioned(statement.target, 'role');
      if (role !== undefined && others.length === 0) found.push({ role, operation: statement.operation });
    });
  }
  return found;
}
