import { strongComponents } from '../../../base/strong-components.ts';
import { listed } from '../../../base/units.ts';
import { findLeastSum } from '../quorum-values.ts';
import type { Need } from '../service.ts';
import type { System } from '../system.ts';
import type { QuorumSystem } from '../values.ts';
import type { ExpandContext } from './context.ts';

type Parts = Pick<System, 'services' | 'dependencies' | 'deployments' | 'groups' | 'nodes'>;

/**
 * Rejects cycles of `needs` that run through an alternative. The parts of a cycle count as up until something stops one of them, so
 * such a cycle would hold itself up after all the other alternatives have failed.
 */
export function rejectAlternativeCycles(context: ExpandContext, { services, dependencies, deployments, groups, nodes }: Parts): void {
  if (services.length + dependencies.length === 0) return;
  // The vertices are the services, then the deployments, then the node groups.
  const ofDeployment = (deployment: number): number => services.length + deployment;
  const ofNode = (node: number): number => ofDeployment(deployments.length) + (nodes[node]?.group ?? 0);
  const names = [...services.map(({ name }) => name), ...deployments.map(({ called }) => called), ...groups.map(({ name }) => name)];
  const blocks = [
    ...services.map(({ index, needs, nameSpan }) => ({ vertex: index, needs, span: nameSpan })),
    ...dependencies.map(({ of, needs, span }) => ({
      vertex: of.kind === 'deployment' ? ofDeployment(of.deployment) : names.lastIndexOf(of.group),
      needs,
      span,
    })),
  ];
  /** Whether a need is met while exactly the vertices that pass the test are up. It asks about each one that the need names. */
  const isMet = (need: Need | QuorumSystem, isUp: (vertex: number) => boolean): boolean => {
    if (need.kind === 'service') return isUp(need.service);
    if (need.kind === 'deployment') return isUp(ofDeployment(need.deployment));
    if (need.kind === 'node') return isUp(ofNode(need.node));
    if (need.kind === 'nodes') return isMet(need.quorum, isUp);
    if (need.kind === 'atleast') return need.of.filter((part) => isMet(part, isUp)).length >= need.count;
    if (need.kind === 'slices') return false;
    return need.nodes.reduce((sum, node, at) => (isUp(ofNode(node)) ? sum + (need.weights[at] ?? 0) : sum), 0) >= findLeastSum(need);
  };
  const named = names.map(() => new Set<number>());
  for (const { vertex, needs } of blocks) for (const need of needs) isMet(need, (target) => named[vertex]?.add(target) !== undefined);
  const targetsOf = (vertex: number): number[] => {
    const deployment = vertex < services.length ? undefined : deployments[vertex - services.length];
    if (deployment === undefined) return [...(named[vertex] ?? [])];
    const { members, uses } = deployment;
    const used = uses.flatMap(({ bound }) => [...new Set(bound)].filter((each) => each >= 0));
    return [...(named[vertex] ?? []), ...new Set(members.map(ofNode)), ...used.map(ofDeployment)];
  };
  for (const cycle of strongComponents(names.keys(), targetsOf)) {
    if (cycle.length === 1 && !cycle.some((vertex) => named[vertex]?.has(vertex))) continue;
    const isAlternative = (vertex: number, target: number): boolean =>
      named[vertex]?.has(target) === true &&
      blocks.every((block) => block.vertex !== vertex || block.needs.every((need) => isMet(need, (other) => other !== target)));
    for (const vertex of cycle.toSorted((a, b) => a - b)) {
      const target = cycle.find((other) => isAlternative(vertex, other));
      const block = target === undefined ? undefined : blocks.find((each) => each.vertex === vertex && each.needs.length > 0);
      if (target === undefined || block === undefined) continue;
      const [name, other] = [`\`${names[vertex]}\``, `\`${names[target]}\``];
      const problem = target === vertex ? 'its own nodes' : `${other}, which depends on ${name} in turn`;
      context.report('DS1272', 'error', block.span, `${name} can't fall back on ${problem}.`, {
        why: 'The cycle would count as up even after everything else that it runs on has failed.',
        help: 'To describe a failover, let each side need only what it runs on, and add a service for both: `service Any { needs Eu or Us }`.',
        notes: cycle.length > 2 ? [`${listed(cycle.map((each) => names[each] ?? '').sort())} depend on each other.`] : [],
      });
      context.broken = true;
      break;
    }
  }
}
