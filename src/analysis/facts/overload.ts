import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { ifDecided, Work } from '../../base/work.ts';
import { listLinksIn } from '../../language/model/cut-links.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import { withoutLinks } from '../../language/model/network/link-id.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { usesCores } from '../../language/model/payloads.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { toPathFaults } from '../../theory/paths/failures.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { findMarginalCost } from './cost/profile.ts';
import type { MarginalCost } from './cost/profiler.ts';
import { estimateMargin } from './cost/routing.ts';
import { type CallLoad, hasLastingLoad, type LineLoad, type NodeLoad, type SystemLoad, systemLoad, workOfFlow } from './load.ts';
import { listLoadDoubts } from './load-doubts.ts';
import { mayOverload } from './may-overload.ts';
import { type Outage, worstOutages } from './outage.ts';

/* Decides which deployments can't carry their workloads, with or without faults. */

/** `Facts` has these too. */
export interface LoadSubject {
  readonly system: System;
  readonly options: { readonly effort?: number | undefined; readonly shouldStop?: (() => boolean) | undefined };
}

export type Overload =
  | {
      readonly kind: 'overloaded';
      readonly deployment: number;
      /** The overloaded members, the busiest first, or the ends of a saturated link, or all members at a ceiling. */
      readonly nodes: readonly number[];
      readonly utilisation: number;
      /** Set if this is full, and not the members themselves. */
      readonly line?: Pick<LineLoad, 'kind' | 'bandwidth'> | undefined;
      /** Null if it takes no fault. */
      readonly faults: FaultSet | null;
      readonly cut?: readonly LinkId[];
    }
  | {
      readonly kind: 'unknown';
      readonly deployment: number;
      /**
       * `cost`: the load couldn't be computed. `hit-rate`: members are overloaded only if enough calls miss a cache. `spare`: members
       * are overloaded, but the others could serve all calls without them. `close`: an estimate is too near the limit.
       */
      readonly reason: 'cost' | 'hit-rate' | 'spare' | 'close';
    };

/** At most one for each deployment of the system. It costs nothing without workloads. Throws Cancelled. */
export function overloadsUnder(subject: LoadSubject, model: FaultModel | null): readonly Overload[] {
  if (!hasLastingLoad(subject.system)) return [];
  const byModel = knownOverloads.get(lastingLoad(subject), () => new Map());
  return getOrInsert(byModel, model, () => subject.system.deployments.flatMap((each) => overloadOf(subject, each, model) ?? []));
}

// The fault-free load is cached by system and options, so it stands for both.
const knownOverloads = new WeakMemo<SystemLoad, Map<FaultModel | null, readonly Overload[]>>();
const knownOutages = new WeakMemo<SystemLoad, Map<FaultModel, OutageLoads>>();

/** The load of the calls that go on without a limit. */
export function lastingLoad({ system, options }: LoadSubject, down: readonly number[] = []): SystemLoad {
  return systemLoad(system, { lastingOnly: true, effort: options.effort ?? 1, shouldStop: options.shouldStop, down });
}

interface OutageLoads {
  readonly loads: readonly { readonly outage: Outage; readonly load: SystemLoad }[];
  /** The nodes whose worst outage wasn't found within the work limit. */
  readonly undecided: readonly number[];
}

/** The load after each of the worst outages of a fault model. */
export function loadsAfter(subject: LoadSubject, model: FaultModel): OutageLoads {
  const { effort = 1, shouldStop } = subject.options;
  const byModel = knownOutages.get(lastingLoad(subject), () => new Map());
  return getOrInsert(byModel, model, () => {
    const undecided: (readonly number[])[] = [];
    const outages = worstOutages(subject.system, model, effort, shouldStop, (nodes) => undecided.push(nodes));
    return { loads: outages.map((outage) => ({ outage, load: loadDuring(subject, outage) })), undecided: undecided.flat() };
  });
}

/** A reference run over an overloaded detour would count its own repeats, so it keeps the relays. */
function loadDuring({ system, options }: LoadSubject, { faults, down, cut }: Outage): SystemLoad {
  const ends = new Set([...listRunning(system).flatMap(({ members }) => members), ...system.workloads.flatMap(({ clients }) => clients)]);
  return systemLoad(system, {
    lastingOnly: true,
    effort: options.effort ?? 1,
    shouldStop: options.shouldStop,
    down: cut ? down.filter((node) => ends.has(node)) : down,
    avoided: toPathFaults(system, { faults, cut: cut ?? [] }),
  });
}

/**
 * Each outage needs its own reference runs, so they are skipped while the user types if an overload is unlikely. A few protocols do
 * more work after an outage, so the thorough check still looks.
 */
export function skipsOutages(subject: LoadSubject): boolean {
  return (subject.options.effort ?? 1) <= 1 && !mayOverload(subject.system, lastingLoad(subject));
}

/** The nodes whose queues grow without limit, the busiest first. */
export function overloadedIn({ nodes }: SystemLoad): NodeLoad[] {
  return nodes
    .filter((load) => load.open - load.margin >= 1 || (load.utilisation >= 1 && load.certain() >= 1))
    .sort((a, b) => b.utilisation - a.utilisation || a.node - b.node);
}

/** The nodes whose estimated load is too near 100% to tell whether they keep up. */
export function closeIn(load: SystemLoad): NodeLoad[] {
  const overloaded = overloadedIn(load);
  return load.nodes.filter((node) => node.limits.some(({ open, margin }) => open + margin >= 1) && !overloaded.includes(node));
}

/** Up to this share of lost messages, the margin of an estimate covers them. */
const negligibleLoss = 0.01;

/** Whether a node or line stays overloaded if every call that may hit a cache does, and concurrent calls share what messages they can. */
export function isSurelyOverloaded({ system, options }: LoadSubject, { calls }: SystemLoad, loaded: NodeLoad | LineLoad): boolean {
  if ('node' in loaded && loaded.limits.some(({ certain }) => certain() >= 1)) return true;
  if (system.network.classes.some(({ loss }) => loss > negligibleLoss)) return false;
  const sumShares = (shares: readonly number[], partOf: (cost: MarginalCost) => number): number =>
    calls.reduce((sum, load, at) => {
      if (load.openRate === 0 || !shares[at] || mayHit(load)) return sum;
      const cost = ifDecided(() => findMarginalCost(system, load.call, new Work(workOfFlow, options.shouldStop)));
      return cost ? sum + shares[at] * partOf(cost) : sum;
    }, 0);
  if (!('node' in loaded)) return sumShares(loaded.shares, ({ bytes }) => bytes) >= 1 + estimateMargin;
  const isAlike = (node: number): boolean => system.nodes[node]!.group === system.nodes[loaded.node]!.group;
  return loaded.limits.some(({ limit, shares, ofServices, margin }) => {
    const partOf = ({ reached, arrivals }: MarginalCost): number =>
      Number(reached.some(isAlike)) * (limit.kind === 'cpu' ? arrivals / (1 + estimateMargin) : 1);
    return sumShares(shares, partOf) + ofServices - margin >= 1;
  });
}

/** A load that is too much even with warm caches, or else the load with cold ones, which may never fill if they cause an overload. */
export function decisiveLoad(load: SystemLoad): SystemLoad {
  return overloadedIn(load).length > 0 || load.lines().some(({ utilisation }) => utilisation >= 1) ? load : load.cold();
}

/** Whether a call counts as a miss although it can hit a cache. */
function mayHit({ profile, hits }: CallLoad): boolean {
  return profile?.isCached === true && hits === null;
}

/** Whether an overloaded node would keep up if all calls that may hit a cache did. */
export function dependsOnHits({ node, shares, utilisation, service }: NodeLoad, { calls }: SystemLoad): boolean {
  const saved = calls.map((call, i) => {
    const { targets, rate } = call;
    const requests = targets.includes(node) ? ((rate / targets.length) * service.mean) / 1e9 : 0;
    return mayHit(call) ? (shares[i] as number) - requests : 0;
  });
  return saved.reduce((left, share) => left - share, utilisation) < 1;
}

function overloadOf(subject: LoadSubject, deployment: Deployment, model: FaultModel | null): Overload | undefined {
  const calm = lastingLoad(subject);
  if (calm.calls.length === 0) return undefined;
  const always = judge(subject, deployment, calm, null);
  if (always?.kind === 'overloaded' || model === null || skipsOutages(subject)) return always;
  const { loads, undecided } = loadsAfter(subject, model);
  const found = loads.flatMap(({ load, outage }) => judge(subject, deployment, load, outage) ?? []);
  if (undecided.some((node) => deployment.members.includes(node)))
    found.push({ kind: 'unknown', deployment: deployment.index, reason: 'cost' });
  return found.find(({ kind }) => kind === 'overloaded') ?? always ?? found[0];
}

function judge(
  subject: LoadSubject,
  { index: deployment, members }: Deployment,
  warm: SystemLoad,
  outage: Outage | null,
): Overload | undefined {
  const faults = outage?.faults ?? null;
  const load = decisiveLoad(warm);
  const ceiling = load.ceilings.find((each) => each.deployment === deployment);
  if (ceiling?.verdict === 'above' && ceiling.reader === null)
    return { kind: 'overloaded', deployment, nodes: members, utilisation: ceiling.utilisation, faults };
  const calls = load.calls.filter(({ call }) => call.deployment === deployment);
  const overloaded = overloadedIn(load).filter(({ node }) => members.includes(node));
  const lines = load.lines().filter(({ utilisation, shares }) => {
    const open = shares.filter((_, i) => load.calls[i]?.call.rate !== null).reduce((sum, share) => sum + share, 0);
    return utilisation >= 1 && open > 0 && calls.some((call) => (shares[load.calls.indexOf(call)] as number) > 0);
  });
  const [worst] = [...overloaded, ...lines];
  if (worst === undefined) {
    if (ceiling?.verdict === 'above') return { kind: 'unknown', deployment, reason: 'spare' };
    if (ceiling?.verdict === 'close' || busyAccess(load, members) || closeIn(load).some(({ node }) => members.includes(node)))
      return { kind: 'unknown', deployment, reason: 'close' };
    if (listLoadDoubts(subject.system, load).some(({ node }) => members.includes(node)))
      return { kind: 'unknown', deployment, reason: 'cost' };
    // A call that an outage leaves unanswered is a stop, which the protocol's requirements report.
    const isUnknown = calls.some(
      ({ profile }) => profile === null || usesCores(subject.system) || (outage === null && load.unknown.includes(deployment)),
    );
    return isUnknown ? { kind: 'unknown', deployment, reason: 'cost' } : undefined;
  }
  const isNode = 'node' in worst;
  if (isNode ? overloaded.every((node) => dependsOnHits(node, load)) : calls.some(mayHit))
    return { kind: 'unknown', deployment, reason: 'hit-rate' };
  const nodes = isNode ? overloaded.map(({ node }) => node) : [worst.from, worst.to];
  if (areSpare(subject, isNode ? nodes : [worst.to], outage)) return { kind: 'unknown', deployment, reason: 'spare' };
  const line = isNode ? undefined : { kind: worst.kind, bandwidth: worst.bandwidth };
  return { kind: 'overloaded', deployment, nodes, utilisation: worst.utilisation, line, faults, ...(outage?.cut && { cut: outage.cut }) };
}

/** Whether calls needn't wait for these nodes, as for a slow follower. */
function areSpare(subject: LoadSubject, nodes: readonly number[], outage: Outage | null): boolean {
  const ends = lastingLoad(subject).calls.flatMap(({ clients, targets }) => [...clients, ...targets]);
  if (nodes.some((node) => ends.includes(node))) return false;
  const { system, options } = subject;
  const cut = [...(outage?.cut ?? []), ...listLinksIn(system, outage?.faults.outages ?? [])];
  const without = lastingLoad(
    { system: cut.length > 0 ? { ...system, network: withoutLinks(system.network, cut) } : system, options },
    [...(outage?.down ?? []), ...nodes].sort((a, b) => a - b),
  );
  // Calls that have no other route wait for the detour.
  if (outage?.cut && without.calls.some(({ clients, targets }) => clients.length > 0 && targets.length === 0)) return false;
  return without.unknown.length === 0 && overloadedIn(without).length === 0;
}

/** The members' busiest uplink or downlink, if it is over half busy but not overloaded. Timeouts and repeats can then fill the rest. */
export function busyAccess(load: SystemLoad, members: readonly number[]): LineLoad | undefined {
  const busiest = load.lines().find(({ kind, from }) => kind !== 'link' && members.includes(from));
  return busiest && busiest.utilisation > 0.5 && busiest.utilisation < 1 ? busiest : undefined;
}
