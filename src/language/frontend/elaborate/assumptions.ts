import { assumeAttributes } from '../../model/builtins/services.ts';
import type { AssumeCode } from '../../model/system-code.ts';
import type * as ast from '../generated/ast.ts';
import { spanOf, spanOfProperty } from '../syntax.ts';
import { requireReason } from './acceptance.ts';
import { elaborateAttributes } from './attributes.ts';
import type { NeedReader } from './needs.ts';
import type { SystemContext } from './system-context.ts';

/** Elaborates `assume DEPLOYMENT (…) because "…"`. A deployment has at most one such line. */
export function elaborateAssumptions(nodes: readonly ast.Assume[], reader: NeedReader, system: SystemContext): AssumeCode[] {
  const { scope, context } = system;
  const found = new Map<number, AssumeCode>();
  for (const node of nodes) {
    const span = spanOf(node);
    const attributes = elaborateAttributes(node.attributes, assumeAttributes, '`assume`', span, scope, context);
    const deployment = deploymentOf(node, reader, system);
    requireReason(node, system);
    if (deployment === null) continue;
    const earlier = found.get(deployment);
    if (earlier) {
      context.error('DS1274', span, `\`${node.deployment}\` already has an \`assume\` line`, {
        help: 'Put all of its figures into one line.',
        labels: [{ span: earlier.span, message: 'the first one' }],
      });
      continue;
    }
    if (node.attributes?.items.length === 0)
      context.error('DS1274', span, 'this `assume` line gives no figure', { help: 'Add `failover: 40s`, `lag: 1s`, or both.' });
    found.set(deployment, { deployment, attributes, because: node.reason, span });
  }
  return [...found.values()];
}

function deploymentOf(node: ast.Assume, reader: NeedReader, system: SystemContext): number | null {
  const { deployment: name } = node;
  const span = spanOfProperty(node, 'deployment');
  const need = reader.deployment(name, span);
  if (need !== null) return need.deployment;
  if (reader.service(name) === null && !system.groups.has(name)) {
    reader.reportUnknown(name, span, 'deployment');
    return null;
  }
  const help = system.externals.has(name)
    ? `State its failover where you declare it: \`external ${name} in PLACE (failover: …)\`.`
    : 'Name a `run` line. For plain nodes, write `needs failover(NODES, after: …)`, or declare a `standby`.';
  system.context.error('DS1274', span, `\`assume\` gives the figures of a deployment, and \`${name}\` is none`, { help });
  return null;
}
