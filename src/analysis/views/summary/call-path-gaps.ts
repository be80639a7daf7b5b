/*
 * The lines between a caller and its callee: links, access lines, and the faults of the caller and of relays. The requirements of
 * the callee don't see them. Each one that reaches a call leaves its promise open, unless the tables below say why it needn't.
 */

import { WeakMemo } from '../../../base/memo.ts';
import { once } from '../../../base/once.ts';
import type { Span } from '../../../base/source.ts';
import { formatBandwidth, formatDuration, formatRatio } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import { type Fate, gapId } from '../../../findings/gap-names.ts';
import type { Budget, BudgetKind } from '../../../language/model/budget.ts';
import { isEveryday } from '../../../language/model/builtins/impact.ts';
import { channelAttributes } from '../../../language/model/builtins/link-attributes.ts';
import { median } from '../../../language/model/distributions.ts';
import type { LinkAttributes } from '../../../language/model/network/network.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { System } from '../../../language/model/system.ts';
import type { Acceptance } from '../../../language/model/system-code.ts';
import { deploymentsBehind } from '../../../language/model/used-deployments.ts';
import { areLinked } from '../../facts/links.ts';
import { NodeSubset } from '../../facts/node-subset.ts';
import { controlMessageBytes } from '../../facts/transfers.ts';
import { callingNodes } from '../../needs/needed-nodes.ts';
import { serviceGraphOf } from '../../needs/service-graph.ts';
import { maxBriefStop } from '../../rules/disruptions.ts';
import { reaches } from '../../rules/gaps/fault-coverage.ts';
import { type Gap, subjectOf } from './gap.ts';
import { largest, linksBetween } from './surroundings.ts';

/** The way of the calls of a workload, or of the messages of a deployment. */
interface Path {
  /** Runs send the requests to a service as a whole, so they know less about them than about calls of operations. */
  readonly kind: 'operation' | 'service' | 'members';
  readonly name: string;
  /** The service or deployment at its end. */
  readonly callee: string;
  readonly span: Span;
  readonly clients: readonly number[];
  readonly relays: readonly number[];
  /** Of the deployments that may have to answer. */
  readonly members: readonly number[];
  readonly links: readonly LinkAttributes[];
  /** How long an answer may take, in ns. */
  readonly patience: number;
}

type TimingBudget = Extract<Budget, { readonly side: unknown }>;

interface Unread {
  readonly text: string;
  readonly fate: Fate;
}

/** The engine judges it, another item names it, or it keeps no call from being answered. */
const settled = (): null => null;

/** A call and its answer, and one round among the servers. */
const leastHops = 4;

const budgetReaders: Readonly<Record<BudgetKind, (system: System, path: Path, budget: Budget) => Unread | null>> = {
  crash: settled,
  outage: settled,
  omission: settled,
  byzantine: settled,
  partition: settled,
  duplicate: settled,

  loss(system, { kind, clients, relays }, budget) {
    // The load check counts the lost requests of a service.
    if (budget.kind !== 'loss' || kind === 'service' || isEveryday(channelAttributes.loss, budget.probability)) return null;
    if (!reaches(system, budget, new Set([...clients, ...relays]))) return null;
    return { text: `${formatRatio(budget.probability)} message loss`, fate: 'runs' };
  },

  timing: (system, path, budget) =>
    budget.kind === 'timing' ? (readSlowRelays(system, path, budget) ?? readSlowMembers(system, path, budget)) : null,
};

function readSlowRelays(system: System, { kind, relays, links, patience }: Path, budget: TimingBudget): Unread | null {
  if (!reaches(system, budget, new Set(relays))) return null;
  if (budget.factor === 1 && !budget.pause) return null;
  if (kind !== 'service') return { text: 'slow or paused relays', fate: 'runs' };
  const delay = (budget.pause ?? 0) + leastHops * budget.factor * findSlowest(links);
  return delay > patience ? { text: 'slow or paused relays', fate: 'limit' } : null;
}

/** A slow leader can meet every requirement, and keep its office, while all its answers come too late. */
function readSlowMembers(system: System, { members, links, patience }: Path, budget: TimingBudget): Unread | null {
  if (budget.factor === 1 || !reaches(system, budget, new Set(members))) return null;
  // Without a direct link, a message crosses at least two.
  const delay = leastHops * budget.factor * findSlowest(links) * (system.network.complete ? 1 : 2);
  return delay > patience ? { text: 'slow members', fate: 'runs' } : null;
}

const linkReaders: Readonly<Record<keyof typeof channelAttributes, (system: System, path: Path) => Unread | null>> = {
  loss: settled,
  duplicate: settled,
  reorder: settled,
  slow_start: settled,
  fifo: settled,
  metric: settled,
  reroute: settled,

  latency(_, { kind, links, patience }) {
    const latency = findSlowest(links);
    return kind === 'operation' && leastHops * latency > patience
      ? { text: `a latency of ${formatDuration(latency)}`, fate: 'runs' }
      : null;
  },

  bandwidth(system, path) {
    const bandwidth = findNarrowest(system, path);
    const isNarrow = (leastHops * 8e9 * controlMessageBytes) / bandwidth > path.patience;
    if (!isNarrow || path.kind === 'members') return null;
    return { text: `a bandwidth of ${formatBandwidth(bandwidth)}`, fate: path.kind === 'service' ? 'limit' : 'runs' };
  },
};

export function listCallPathGaps(system: System, acceptances: readonly Acceptance[]): Gap[] {
  return listPaths(system).flatMap((path) => {
    const all = [...listUnreadLinks(system, path), ...listUnreadBudgets(system, path)];
    return all.filter(({ gap }) => !mayStop(acceptances, path, gap.faultModels?.[0] ?? null));
  });
}

function listUnreadLinks(system: System, path: Path): Gap[] {
  return Object.entries(linkReaders).flatMap(([attribute, read]) => {
    const unread = read(system, path);
    return unread ? describe(path, unread, [attribute]) : [];
  });
}

function listUnreadBudgets(system: System, path: Path): Gap[] {
  return system.faultModels.flatMap(({ name, budgets }) =>
    budgets.flatMap((budget) => {
      const unread = budgetReaders[budget.kind](system, path, budget);
      if (!unread) return [];
      const item = describe(path, { ...unread, text: `${unread.text} under \`${name}\`` }, [subjectOf(budget.kind), name]);
      return { ...item, gap: { ...item.gap, faultModels: [name] } };
    }),
  );
}

function mayStop(acceptances: readonly Acceptance[], { name, callee }: Path, model: string | null): boolean {
  const lines = acceptances.filter(({ outcome, deployment }) => outcome === 'stops' && (deployment === name || deployment === callee));
  return lines.some(({ faultModel }) => (faultModel ?? model) === model);
}

function describe({ kind, name, span }: Path, { text, fate }: Unread, subjects: readonly string[]): Gap {
  const what = `how the ${kind === 'members' ? 'messages' : 'calls'} of \`${name}\` cope with ${text} on their way`;
  return { gap: { ...gapId('unread-path', [name, ...subjects]), fate }, text: what, span };
}

function listPaths(system: System): Path[] {
  const { workloads, traffic = [], deployments } = system;
  const ofOperations = workloads.flatMap(({ name, clients, calls }) =>
    calls.map(({ deployment, targets, timeout, span }): Path => {
      const { members, called: callee } = deployments[deployment]!;
      const links = [...linksBetween(system, clients, targets), ...linksBetween(system, members, members)];
      return {
        kind: 'operation',
        name,
        callee,
        span,
        clients,
        relays: listRelays(system, members),
        members: deploymentsBehind(system, deployments[deployment]!).flatMap((each) => each.members),
        links,
        patience: timeout ?? maxBriefStop,
      };
    }),
  );
  const relays = once(() => listRelays(system, listServing(system)));
  const allMembers = once(() => listRunning(system).flatMap(({ members }) => members));
  const ofServices = traffic.flatMap(({ workload: name, callee, clients, timeout, span }): Path | [] => {
    if (callee.kind !== 'service') return [];
    const links = system.network.classes;
    return {
      kind: 'service',
      name,
      callee: system.services[callee.service]!.name,
      span,
      clients,
      relays: relays(),
      members: allMembers(),
      links,
      patience: timeout ?? maxBriefStop,
    };
  });
  const hasBudgets = system.faultModels.some(({ budgets }) => budgets.some(({ kind }) => budgetReaders[kind] !== settled));
  const ofMembers = (hasBudgets ? listRunning(system) : []).flatMap(({ called: name, nameSpan: span, members }): Path | [] => {
    if (areLinked(system, NodeSubset.of(members))) return [];
    return {
      kind: 'members',
      name,
      callee: name,
      span,
      clients: [],
      relays: listRelays(system, members),
      members: [],
      links: [],
      patience: maxBriefStop,
    };
  });
  return [...ofOperations, ...ofServices, ...ofMembers];
}

/** The nodes of all services and deployments. */
function listServing(system: System): number[] {
  const graph = system.network.complete ? null : ifDecided(() => serviceGraphOf(system));
  return [...(graph ? callingNodes(graph) : []), ...listRunning(system).flatMap(({ members }) => members)];
}

/** The checks of the callee see the faults of its own nodes, also of those that forward. */
function listRelays({ network, nodes, groups }: System, members: readonly number[]): number[] {
  if (network.complete) return [];
  const own = new Set(members);
  return nodes.flatMap(({ index, group }) => (groups[group]!.attributes.forwards !== false && !own.has(index) ? index : []));
}

/** In ns. */
function findSlowest(links: readonly LinkAttributes[]): number {
  return largest(links, ({ latency }) => median(latency));
}

const narrowestLines = new WeakMemo<System['nodes'], number>();

function findNarrowest({ nodes }: System, { links }: Path): number {
  const ofNodes = narrowestLines.get(nodes, () =>
    nodes.reduce((least, { uplink = Infinity, downlink = Infinity }) => Math.min(least, uplink, downlink), Infinity),
  );
  return links.reduce((least, { bandwidth }) => Math.min(least, bandwidth ?? Infinity), ofNodes);
}
