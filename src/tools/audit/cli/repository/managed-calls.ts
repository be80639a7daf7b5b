import { uniqueBy } from '../../../../base/unique-by.ts';
import type { Statement } from '../../../../findings/statement.ts';
import type { Audit } from '../../audit.ts';
import type { InputFile } from '../../input.ts';
import { SourceInventory } from '../../sources/inventory.ts';

/** The endpoints of RDS and ElastiCache. Most other hosts with a domain are no databases. */
const managedHost = /\.(rds|cache)\.amazonaws\.com\b/i;

/** Joins the addresses in workloads to the endpoints in plans and states. A workload's own verdict never counts such a call. */
export function managedCallStatements(audits: readonly Audit[], files: readonly InputFile[]): readonly Statement[] {
  if (!files.some(({ text }) => managedHost.test(text))) return [];
  const inventory = new SourceInventory(audits.flatMap(({ facts }) => facts()));
  const statements = inventory.all.flatMap(({ address, calls = [] }) =>
    calls.flatMap((call): Statement[] => {
      const { to, key, at } = call;
      if (!('host' in to)) return [];
      const say = (text: string): Statement[] => [{ kind: 'assumed', text, subject: null, span: at, lacksVerdict: true }];
      const [target] = inventory.targetsOf(call);
      if (target) return say(`\`${address}\` needs \`${target.address}\` (${key}), and only a model can judge the two together`);
      const host = to.isPrintable ? `\`${to.host}\`` : 'a managed database';
      return managedHost.test(to.host)
        ? say(`${host}, which \`${address}\` calls (${key}), stays up; pass Terraform's state to check it`)
        : [];
    }),
  );
  return uniqueBy(statements, ({ text }) => text);
}
