import { listed } from '../../../base/units.ts';
import type { Deployment } from '../system.ts';
import type { ExpandContext } from './context.ts';

/** Reports the members that don't run the layer below theirs. */
export function rejectUnconnected(context: ExpandContext, deployments: readonly Deployment[]): void {
  for (const upper of deployments) {
    const lower = deployments[upper.over ?? -1];
    if (!lower) continue;
    const outside = new Set(upper.members).difference(new Set(lower.sharding?.nodes ?? lower.members));
    if (outside.size === 0) continue;
    const names = [...outside].map((node) => `\`${context.nodes[node]!.name}\``);
    context.broken = true;
    context.report('DS1299', 'error', upper.nameSpan, `\`${upper.called}\` has no connections on ${listed(names, 3)}.`, {
      why: `It runs over \`${lower.called}\`, which doesn't run there.`,
      help: `Run \`${lower.called}\` on all members of \`${upper.called}\`.`,
    });
  }
}
