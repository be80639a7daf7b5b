import type { Engine } from '../engine/index.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { needsBothMembers } from '../services/chain-facts.ts';
import type { Link } from '../services/what-if.ts';
import { needsAll } from './violation.ts';

/** An imperative without a full stop. Null unless a chain ends in a deployment that needs both of its members, but wouldn't need three. */
export function adviseOnPair({ system, graph }: Engine, chain: readonly Link[]): string | null {
  const last = chain.at(-1);
  const deployment = last?.reason.kind === 'nodes' && needsBothMembers(graph, last.component) && deploymentAt(system, last.component);
  if (!deployment || deployment.quorums.some(({ name }) => needsAll(name, { system, deployment }))) return null;
  return `Run \`${deployment.called}\` on a third node, in a place that fails with neither of the two`;
}
