import { describeParts } from '../../../base/network-text.ts';
import {
  counted,
  formatBandwidth,
  formatCount,
  formatDuration,
  formatShare,
  formatShareDown,
  listed,
  roundTo,
} from '../../../base/units.ts';
import { hasHubs } from '../../../theory/graphs/has-hubs.ts';
import { type Between, minPlottedNodes } from '../../../theory/graphs/profile.ts';
import type { BusyLink, TopologyOverview, TopologyUnderFaults } from './system-overview.ts';

/** The percentage of failed nodes at which the text compares luck with an attack. */
const comparedLoss = 20;

export interface TopologyWords {
  readonly title: string;
  readonly rows: readonly (readonly [label: string, text: string])[];
}

/** Leaves out the figures that say nothing about a network of this shape and size. */
export function wordTopology(topology: TopologyOverview): TopologyWords {
  const { nodes, links, parts, planes, behindHosts, neighbors, clustering, faultModels, hasOneWayLinks } = topology;
  const { least, median, most } = neighbors;
  const isMesh = least === nodes - 1 && !hasOneWayLinks;
  const hasStatistics = nodes >= minPlottedNodes && !isMesh && !planes && !behindHosts;
  const harmless = faultModels.filter(({ share, draws }) => share.least === 1 && !draws).map(({ name }) => name);
  const rows: [string, string | false][] = [
    ['already split', parts.length > 1 && !behindHosts && describeParts(parts)],
    ['planes', !!planes && `${planes} that don't reach each other; what follows is about the ${counted(parts[0]!, 'host')} on all of them`],
    [
      'behind hosts',
      !!behindHosts &&
        `${counted(behindHosts, 'node')}, since hosts forward nothing; what follows is about the other ${formatCount(parts[0]!)}`,
    ],
    ['split by', !isMesh && describeSinglePoints(topology)],
    ['paths', parts[0]! > 1 && describePaths(topology)],
    ['largest part', hasStatistics && describePercolation(topology)],
    ['stays connected', harmless.length > 0 && !isMesh && `under ${listed(harmless)}`],
    ...faultModels.map((model): [string, string | false] => [
      `under \`${model.name}\``,
      !harmless.includes(model.name) && describeFaults(model),
    ]),
  ];
  const figures = hasSmallCore(topology) ? [describeSmallCore(topology)] : rows.filter((row): row is [string, string] => !!row[1]);
  const loads = (topology.busiestLinks ?? []).map((link, at): [string, string] => [`busiest link ${at + 1}`, describeBusyLink(link)]);
  const size = `${counted(nodes, 'node')}, ${counted(links, 'link')}${hasOneWayLinks ? ', not all two-way' : ''}`;
  const degrees = least === most ? `${counted(most, 'neighbor')} each` : `${least} to ${counted(most, 'neighbor')} (median ${median})`;
  const clusters = hasStatistics && clustering > 0 ? `; clustering ${roundTo(clustering, 2)}` : '';
  return {
    title: isMesh ? `${size}; a full mesh` : `${size}; ${degrees}${clusters}`,
    rows: [...figures, ...loads],
  };
}

/** The figures are about the core. If most nodes are behind hosts, they would hide what splits the system. */
function hasSmallCore({ behindHosts = 0, parts }: TopologyOverview): boolean {
  return behindHosts > parts[0]!;
}

function describeSmallCore({ parts }: TopologyOverview): [label: string, text: string] {
  return [
    'behind hosts',
    `most nodes, since hosts forward nothing; without a protocol that relays, at most ${formatCount(parts[0]!)} reach each other`,
  ];
}

function describeBusyLink({ kind, name, to, bandwidth, utilization, isExact, damage }: BusyLink): string {
  const place = kind === 'link' ? `\`${name}\` toward \`${to}\`` : `the ${kind} of \`${name}\``;
  const load = `${isExact ? '' : 'at least '}${formatShare(utilization)} of ${formatBandwidth(bandwidth)}`;
  return `${load} on ${place}${damage === null ? ', even without faults' : ` if ${damage}`}`;
}

function describeSinglePoints({ cutNodes, bridges, worstNode, parts, behindHosts }: TopologyOverview): string {
  if (!cutNodes || !bridges) return 'not checked, because there are too many one-way links';
  if (cutNodes.length + bridges.length === 0) return `no single node or link${parts.length > 1 && !behindHosts ? ' any further' : ''}`;
  const anyOf = ({ length }: readonly unknown[], noun: string): string => `${length > 1 ? 'any of ' : ''}${counted(length, noun)}`;
  const worst = worstNode
    ? ` (${cutNodes.length > 1 ? 'worst: ' : ''}\`${worstNode.name}\`, cuts off ${formatCount(worstNode.cutsOff)})`
    : '';
  return [cutNodes.length > 0 && `${anyOf(cutNodes, 'node')}${worst}`, bridges.length > 0 && anyOf(bridges, 'link')]
    .filter(Boolean)
    .join(' or ');
}

function describePaths({ paths, parts, links, unmeasuredLinks, behindHosts }: TopologyOverview): string {
  const sampled = paths.sources < parts[0]! ? ` (from ${paths.sources} nodes)` : '';
  const mean = `${paths.meanHops.toFixed(1)} hops on average${sampled}`;
  const hops = formatBetween(paths.hops, (count) => counted(count, 'hop'));
  const guessed = unmeasuredLinks > 0 ? ` (guessing 1ms for ${counted(unmeasuredLinks, 'link')})` : '';
  const time = unmeasuredLinks < links ? ` and ${formatBetween(paths.latency, formatDuration)}${guessed}` : '';
  if (paths.hops.most === 1 && parts.length === 1) return time && `at most ${hops}${time}`;
  return `${mean}, at most ${hops}${time}${parts.length > 1 && !behindHosts ? ', in the largest part' : ''}`;
}

function formatBetween({ least, most }: Between, format: (value: number) => string): string {
  if (most === null) return `${format(least)} or more`;
  return least === most ? format(most) : `${format(least)} to ${format(most)}`;
}

function describePercolation({ percolation: { random, hubs }, neighbors, hasOneWayLinks }: TopologyOverview): string {
  const byLuck = `${formatShareDown(random[comparedLoss]!)} after ${comparedLoss}% fail at random`;
  const byAttack = hasHubs(neighbors) ? `; ${formatShareDown(hubs[comparedLoss]!)} without the top ${comparedLoss}% of hubs` : '';
  return `${byLuck}${byAttack}${hasOneWayLinks ? ', ignoring directions' : ''}`;
}

function describeFaults({ share: { least, most }, damage, draws }: TopologyUnderFaults): string {
  if (draws?.worst === 1 && draws.isExact) return `stays connected in all ${counted(draws.count, 'draw')}`;
  if (draws) {
    const mean = `${draws.isExact ? '' : 'at most '}${formatShareDown(draws.mean)} stay connected on average`;
    return `${mean}, and ${formatShareDown(draws.worst)} in the worst of ${counted(draws.count, 'draw')}`;
  }
  if (most === 1) return 'not checked, because the search hit its work limit';
  return `${formatShareDown(most)} stay connected${damage ? ` if ${damage}` : ''}${least < most ? '; other faults may do worse' : ''}`;
}
