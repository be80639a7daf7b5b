import { listed } from '../../../base/units.ts';
import type { Acceptance, AcceptedGap } from '../../model/system-code.ts';
import type { Accept, AcceptUnchecked, Assume, StepAcceptance, System } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { spanOf, spanOfProperty } from '../syntax.ts';
import { elaborateOutcome } from './requirement.ts';
import { faultsOf } from './scenario.ts';
import { calledAs, type SystemContext } from './system-context.ts';

/** Elaborates `accept OUTCOME of DEPLOYMENT under FAULTS because "…"`. Returns null after reporting an error. */
export function elaborateAcceptance(node: Accept, system: SystemContext): Acceptance | null {
  const { context } = system;
  if (system.isOtherAlternative(node.deployment)) return null;
  const outcome = elaborateOutcome(node.outcome, context);
  const deployment = deploymentOf(node, system);
  const faultModel = faultsOf(node, system);
  requireReason(node, system);
  // An unknown fault model must not widen the line to all fault models.
  if (outcome === null || deployment === null || (node.faults !== undefined && faultModel === null)) return null;
  return { outcome, deployment, faultModel, because: node.reason, span: spanOf(node) };
}

/** The lines `accept unchecked "…" in SCENARIO because "…"` of a system, without those that name an unknown scenario. */
export function elaborateAcceptedGaps({ name, members }: System, system: SystemContext): AcceptedGap[] {
  const scenarios = members.flatMap((member) => (member.$type === 'Scenario' || member.$type === 'Exploration' ? [member.name] : []));
  return members.flatMap((node) => {
    if (node.$type !== 'AcceptUnchecked') return [];
    requireReason(node, system);
    const { item, scenario = null, reason: because } = node;
    const itemSpan = spanOfProperty(node, 'item');
    if (scenario === null || scenarios.includes(scenario)) return [{ item, system: name, scenario, because, span: spanOf(node), itemSpan }];
    const span = spanOfProperty(node, 'scenario');
    const known = scenarios.length > 0 ? `Name one of ${listed(scenarios)}.` : `Remove \`in ${scenario}\`.`;
    const help = didYouMean(nearest(scenario, scenarios), span, known);
    system.context.unknown('DS1267', span, `\`${name}\` has no scenario or exploration \`${scenario}\``, help);
    return [];
  });
}

function listWorkloads(members: System['members']): string[] {
  return members.flatMap((member) => (member.$type === 'Workload' ? member.name : []));
}

export function requireReason(node: Accept | AcceptUnchecked | Assume | StepAcceptance, { context }: SystemContext): void {
  if (node.reason.trim() !== '') return;
  const isAssumed = node.$type === 'Assume';
  context.error('DS1267', spanOfProperty(node, 'reason'), `this \`${isAssumed ? 'assume' : 'accept'}\` gives no reason`, {
    why: 'Every report shows the reason, so that a reviewer can judge whether it still applies.',
    help: isAssumed ? 'Say where the figures come from.' : 'Say why this is acceptable.',
  });
}

function deploymentOf(node: Accept, system: SystemContext): string | null {
  const span = spanOfProperty(node, 'deployment');
  if (node.deployment === system.networkName) return node.deployment;
  const service = system.services.get(node.deployment);
  if (service !== undefined) {
    system.context.use(span, service);
    if (node.outcome.name === 'stops' || node.outcome.name === 'unsafe') return service.name;
    system.context.error('DS1267', span, `\`${service.name}\` is a service, so only \`stops\` and \`unsafe\` can be accepted`, {
      help: `Accept \`${node.outcome.name}\` for the deployment that causes it.`,
    });
    return null;
  }
  const isRun = system.deployments.some((run) => calledAs(run) === node.deployment || run.local === node.deployment);
  if (!isRun && listWorkloads(system.node.members).includes(node.deployment)) {
    const workload = system.workloads.get(node.deployment);
    if (workload) system.context.use(span, workload);
    if (node.outcome.name === 'stops') return node.deployment;
    system.context.error('DS1267', span, `\`${node.deployment}\` is a workload, and only \`stops\` can be accepted for a workload`, {
      help: `Accept \`${node.outcome.name}\` for the deployment that causes it.`,
    });
    return null;
  }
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
