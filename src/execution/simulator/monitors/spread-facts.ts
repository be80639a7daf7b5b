import { measureWorkingNetwork } from '../../../analysis/rules/whole-network.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Arrivals } from '../../../findings/explanation/arrivals.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import { type Hop, sumHops } from '../../../findings/explanation/hops.ts';
import { listGroupUplinks } from '../../../language/model/network/group-uplinks.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import type { Reach } from './spread-log.ts';

export function listArrivals({ kernel, members }: DeploymentHost, reach: Reach, share: number | null, values: number): Arrivals {
  const { status, system } = kernel;
  return {
    nodes: reach.nodes,
    times: reach.times,
    missed: members.filter((node) => !reach.reached.has(node)),
    down: members.filter((node) => status.has(node, Flag.down)),
    byzantine: members.filter((node) => status.has(node, Flag.byzantine) && !status.has(node, Flag.down)),
    share,
    values,
    uplinks: listGroupUplinks(system, members),
  };
}

/**
 * Where the time of a spread went.
 * @param counted the nodes that count among those that the value has reached, of which `needed` complete its share.
 * @param values how many have spread in the run.
 */
export function explainSpread(host: DeploymentHost, reach: Reach, counted: readonly number[], needed: number, values: number): Fact[] {
  const { system } = host.kernel;
  const ends = [reach.nodes[0]!, counted[needed - 1]!];
  const nodes = nodeNames(system, ends);
  const [origin = '', name = ''] = nodes;
  if (origin === name) return [];
  const distance = measureDistance(host.kernel, ends);
  const place = reach.nodes.indexOf(counted.at(-1)!);
  const hops = traceWay(host.kernel, reach, place);
  const last = { name: system.nodes[reach.nodes[place]!]!.name, time: reach.times[place]! - reach.times[0]!, hops };
  const reached: Fact = { kind: 'last-reached', name, origin, distance, last, nodes };
  const uplinks = explainUplinks(host, ends[0]!, distance ?? 0, values);
  const [longest] = sumHops(hops);
  if (!longest) return [reached, ...uplinks];
  return [reached, { kind: 'way-time', ...longest }, ...(longest.part === 'uplinks' ? uplinks : [])];
}

function measureDistance({ system }: Kernel, ends: readonly number[]): number | null {
  const intact = { isUp: (): boolean => true, isCut: (): boolean => false };
  const sorted = ends.toSorted((a, b) => a - b);
  const path = ifDecided(() => measureWorkingNetwork(system, 'worst_latency', sorted, intact));
  return path && path.value < Infinity ? path.value : null;
}

/** Uplinks are left out unless they take longer than the distance. */
function explainUplinks(
  { kernel: { system, network }, members }: DeploymentHost,
  origin: number,
  distance: number,
  values: number,
): Fact[] {
  const uploads = members.map((node) => network.access?.uploadTimeOf(node) ?? 0).filter((each) => each > 0);
  const time = uploads.reduce((sum, each) => sum + each, 0) / Math.max(1, uploads.length) / values;
  if (time > distance) return [{ kind: 'uplink-time', time }];
  const ofOrigin = (network.access?.uploadTimeOf(origin) ?? 0) / values;
  return ofOrigin > distance ? [{ kind: 'uplink-time', time: ofOrigin, name: system.nodes[origin]!.name }] : [];
}

/** From the origin to the node at a place in the order. Empty unless each node has the value from one that had it when it sent. */
function traceWay({ system }: Kernel, { nodes, times, causes }: Reach, last: number): Hop[] {
  const places = new Map(nodes.map((node, place) => [node, place]));
  const hops: Hop[] = [];
  for (let place = last; place > 0;) {
    const cause = causes[place];
    const before = places.get(cause?.sender ?? -1) ?? place;
    if (!cause || before >= place || cause.sentAt < times[before]!) return [];
    const { sender, sentAt, inLines, arrivedAt } = cause;
    hops.push({
      from: system.nodes[sender]!.name,
      to: system.nodes[nodes[place]!]!.name,
      waiting: sentAt - times[before]!,
      uplinks: inLines,
      flight: arrivedAt - sentAt - inLines,
      handlers: times[place]! - arrivedAt,
    });
    place = before;
  }
  return hops.reverse();
}
