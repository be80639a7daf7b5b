import type { Acceptance } from '../../model/system-code.ts';
import type { Accept } from '../generated/ast.ts';
import { spanOf, spanOfProperty } from '../syntax.ts';
import { elaborateOutcome } from './requirement.ts';
import { faultsOf } from './scenario.ts';
import { calledAs, type SystemContext } from './system-context.ts';

/** `accept OUTCOME of DEPLOYMENT under FAULTS because "…"`. Null if a part of it is wrong, which is reported. */
export function elaborateAcceptance(node: Accept, system: SystemContext): Acceptance | null {
  const { context } = system;
  const outcome = elaborateOutcome(node.outcome, context);
  const deployment = deploymentOf(node, system);
  const faultModel = faultsOf(node, system);
  if (node.reason.trim() === '') {
    context.error('DS1267', spanOfProperty(node, 'reason'), 'this `accept` gives no reason', {
      why: 'Every report shows the reason, so that a reviewer can judge whether it still applies.',
      help: 'Say why this outcome is acceptable.',
    });
  }
  // An unknown fault model must not widen the line to all fault models.
  if (outcome === null || deployment === null || (node.faults !== undefined && faultModel === null)) return null;
  return { outcome, deployment, faultModel, because: node.reason, span: spanOf(node) };
}

function deploymentOf(node: Accept, system: SystemContext): string | null {
  const span = spanOfProperty(node, 'deployment');
  const runs = system.runsCalled({ name: node.deployment, span });
  const [first] = runs;
  if (first === undefined) return null;
  const count = Math.max(runs.length, system.deployments.filter((other) => calledAs(other) === calledAs(first)).length);
  if (count === 1) return calledAs(first);
  system.context.error('DS1267', span, `\`${node.deployment}\` can mean ${count} deployments, and an \`accept\` line applies to only one`, {
    help: `Give each deployment a name, as in \`run ${first.local} as orders on …\`, and use that name here.`,
  });
  return null;
}
