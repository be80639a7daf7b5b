import type { ProtocolCode } from '../../../language/model/code.ts';
import type { LinkAttributes } from '../../../language/model/network/network.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { shortestTimer } from '../../facts/timer-durations.ts';
import { controlMessageBytes } from '../../facts/transfers.ts';
import { protocolsBehind } from '../../rules/gaps/fault-coverage.ts';
import { shortName } from '../../wording/names.ts';
import { deploymentGap, type Gap } from './gap.ts';

/** What a deployment runs on, and how much time its steps may take. */
export interface Surroundings {
  readonly system: System;
  readonly deployment: Deployment;
  readonly protocol: ProtocolCode;
  /** Between members, and from clients to members. */
  readonly links: readonly LinkAttributes[];
  readonly clientLinks: readonly LinkAttributes[];
  /** Its shortest timer, in ns. */
  readonly timer: number;
  /** The shorter of that and the `delay` of the timing model. */
  readonly deadline: number;
}

/** Null if it has no requirements, which the summary says already. */
export function findSurroundings(system: System, deployment: Deployment): Surroundings | null {
  if (protocolsBehind(system, deployment).every(({ requirements }) => requirements.length === 0)) return null;
  const clientLinks = system.workloads.flatMap(({ clients, calls }) =>
    calls.flatMap((call) => (call.deployment === deployment.index ? linksBetween(system, clients, call.targets) : [])),
  );
  const links = [...linksBetween(system, deployment.members, deployment.members), ...clientLinks];
  const timer = shortestTimer(system, deployment);
  const deadline = Math.min(timer, system.timing.delay ?? timer);
  return { system, deployment, protocol: system.protocols[deployment.protocol]!, links, clientLinks, timer, deadline };
}

/** The gap for a condition such as "5% message loss". */
export function createConditionGap({ system, deployment }: Surroundings, attribute: string, condition: string): Gap {
  const text = `how ${shortName(system, deployment)} copes with ${condition}, which no requirement covers`;
  return deploymentGap(deployment, 'uncovered-attribute', text, [attribute]);
}

/** Whether even a small message takes a tenth of the deadline to send. */
export function isNarrow({ deadline }: Surroundings, bandwidth: number): boolean {
  return (10 * 8e9 * controlMessageBytes) / bandwidth > deadline;
}

export function largest<T>(items: readonly T[], measure: (item: T) => number): number {
  return items.reduce((most, item) => Math.max(most, measure(item)), 0);
}

/** The link classes that messages between two sets of nodes can use. Where some pair has no direct link, that can be any. */
export function linksBetween({ network }: System, ones: readonly number[], others: readonly number[]): LinkAttributes[] {
  const found = new Set<number>();
  if (network.complete) {
    const byKind = (nodes: readonly number[]): number[] => [
      ...new Map(nodes.map((node) => [network.kind[node], node])).values(),
      ...new Map(nodes.toReversed().map((node) => [network.kind[node], node])).values(),
    ];
    const classOf = (from: number, to: number): number =>
      network.pairClass[(network.kind[from] as number) * network.kinds + (network.kind[to] as number)] as number;
    const seconds = byKind(others);
    for (const a of byKind(ones)) for (const b of seconds) if (a !== b) found.add(classOf(a, b)).add(classOf(b, a));
  } else {
    const [left, right] = [new Set(ones), new Set(others)];
    const isBetween = (from: number, to: number): boolean => (left.has(from) && right.has(to)) || (right.has(from) && left.has(to));
    let directions = 0;
    network.linkClass.forEach((linkClass, link) => {
      if (!isBetween(network.from[link] as number, network.to[link] as number)) return;
      found.add(linkClass);
      directions += network.directed[link] ? 1 : 2;
    });
    const shared = ones.filter((node) => right.has(node)).length;
    if (directions < 2 * left.size * right.size - shared * (shared + 1)) for (const linkClass of network.linkClass) found.add(linkClass);
  }
  return [...found].flatMap((linkClass) => network.classes[linkClass] ?? []);
}
