import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Kernel } from '../kernel.ts';

/** Any uplink can be in the middle of a message. A queue of this share of the time so far shows that it doesn't keep up. */
const minBacklog = 0.1;

/** The uplink with the longest queue, if it is full. */
export function explainFullUplink({ system, network: { access }, now }: Kernel, members: readonly number[]): Fact[] {
  if (access === null || members.length === 0) return [];
  const node = members.reduce((a, b) => (access.endOf(b) > access.endOf(a) ? b : a));
  const { name, uplink = Infinity } = system.nodes[node]!;
  const backlog = access.endOf(node) - now;
  return backlog > minBacklog * now ? [{ kind: 'full-uplink', name, capacity: uplink, backlog, nodes: [name] }] : [];
}
