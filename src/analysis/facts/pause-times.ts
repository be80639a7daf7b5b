import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import type { DeclaredUptime, Deployment, System, Zone } from '../../language/model/system.ts';
import { yearNs } from '../../theory/probability/durability.ts';
import { certain, declaredChance } from '../../theory/probability/uptimes.ts';
import { type FaultSet, goneNodes, noFaults } from '../../theory/quorums/fault-sets.ts';
import { originalOf } from './alike.ts';
import { boundRow, listMentions, type Row } from './failed-turns.ts';
import { type FailureKind, type Pause, type PauseLength, pauseLength, pausesOf, turnsInARow, withUsedDeployments } from './pauses.ts';
import { listZonesAround } from './zone-index.ts';

/*
 * The downtime that pauses cause, for a client that needs all of some deployments. Which pauses a failure causes depends on who
 * holds which office, so each step works on a small probability distribution. Pauses that start together overlap, and the longest
 * one counts. Background pauses and the pauses of a used deployment come first, and add to it.
 */

/** One pause within a longer interruption. */
export interface PausePart {
  readonly pause: Pause;
  readonly time: number;
}

/** An interruption of `time` nanoseconds, with the pauses that make it up, in the order in which they happen. */
export interface Interruption {
  readonly time: number;
  readonly parts: readonly PausePart[];
}

/** A deployment whose pauses are missing from a figure, which is therefore only a lower bound. */
export interface UnknownPauses {
  readonly deployment: Deployment;
  readonly reason: string;
}

export interface YearlyPauses {
  /** The expected time in pauses, in nanoseconds per year of service. */
  readonly time: number;
  /** The node groups and zones whose failures cause pauses, the costliest first. */
  readonly causes: readonly PauseCause[];
  /** The part of `time` that each node's own failures cause. */
  readonly byNode: ReadonlyMap<number, number>;
  /** The node groups and zones that could cause pauses but have no `mtbf`. `canFail` says whether they declare an availability. */
  readonly withoutMtbf: readonly { readonly kind: PauseCause['kind']; readonly index: number; readonly canFail: boolean }[];
  readonly unknown: readonly UnknownPauses[];
}

export interface PauseCause {
  readonly kind: 'group' | 'zone';
  readonly index: number;
  /** The expected number of failures a year that cause a pause. */
  readonly count: number;
  /** The expected total length of their pauses, in nanoseconds. */
  readonly time: number;
}

/** The deployments, including used ones, whose pauses aren't known. */
export function unknownPauses(system: System, deployments: readonly Deployment[]): UnknownPauses[] {
  return withUsedDeployments(system, deployments).flatMap((deployment) => {
    const reason = pausesOf(system, deployment).unknown;
    return reason === null ? [] : [{ deployment, reason }];
  });
}

/**
 * The 99th percentile of the interruption when these faults happen at once and hit the leaders, if they can. Pass the nodes that a
 * partition cuts off as `omitting`. It doesn't say whether the deployments survive. Report `unknownPauses` with it.
 * @param rows for pauses whose nodes take turns in order: how many in a row can fail, if the faults stand for all of a fault model.
 */
export function longestPause(system: System, deployments: readonly Deployment[], faults: FaultSet, rows?: Rows): Interruption {
  const failure = failureOf(system, faults);
  const outcomes = outcomesOf(system, deployments, failure, (pause) => lengthIn(system, pause, failure, rows).p99, rows);
  const { time, parts } = outcomes.reduce((longest, next) => (next.time > longest.time ? next : longest), none);
  return { time, parts };
}

/** The expected pauses in a year. A failure that interrupts several of the deployments at once counts once. */
export function yearlyPauses(system: System, deployments: readonly Deployment[]): YearlyPauses {
  const signatures = pauseSignatures(system, deployments);
  const alike = new Map<string, number[]>();
  for (const [node, signature] of signatures) getOrInsert(alike, signature, () => []).push(node);
  const totals = (faults: FaultSet, declared: DeclaredUptime, nodes: readonly number[], times: number): { count: number; time: number } => {
    const failure = failureOf(system, faults);
    const timeOf = (pause: Pause): number => {
      const { mean } = lengthIn(system, pause, failure);
      const share = pause.shares ? shareOf(pause, nodes) / times : 0;
      return mean * Math.max(1, repairTime(declared) / periodOf(pause, mean, share));
    };
    const outcomes = outcomesOf(system, deployments, failure, timeOf).filter(({ time }) => time > 0);
    return { count: times * sum(outcomes, ({ chance }) => chance), time: times * sum(outcomes, ({ chance, time }) => chance * time) };
  };
  const byNode = new Map<number, number>();
  const involved = new Set([...signatures.keys()].map((node) => system.nodes[node]?.group ?? -1));
  const groups = [...involved]
    .sort((a, b) => a - b)
    .flatMap((index) => system.groups[index] ?? [])
    .map(({ index, attributes }) => {
      const own = [...alike.values()].filter(([node = -1]) => system.nodes[node]?.group === index);
      const each = own.map((nodes) => totals({ ...noFaults, crashed: nodes.slice(0, 1) }, attributes, nodes, nodes.length));
      own.forEach((nodes, at) => {
        for (const node of nodes) byNode.set(node, ((each[at]?.time ?? 0) / nodes.length) * (failuresPerYear(attributes) ?? 0));
      });
      return { kind: 'group' as const, index, declared: attributes, count: sum(each, (of) => of.count), time: sum(each, (of) => of.time) };
    });
  const zones = listZonesAround(system.zones, signatures.keys())
    .map((zone) => system.zones[zone] as Zone)
    .map((zone) => ({
      kind: 'zone' as const,
      index: zone.index,
      declared: zone,
      ...totals({ ...noFaults, outages: [zone.index] }, zone, zone.nodes, 1),
    }));
  const causes: PauseCause[] = [];
  const withoutMtbf: YearlyPauses['withoutMtbf'][number][] = [];
  for (const { kind, index, declared, count, time } of [...groups, ...zones]) {
    if (count === 0) continue;
    const down = declaredChance(declared)?.down ?? null;
    const failures = failuresPerYear(declared);
    if (failures !== null) causes.push({ kind, index, count: count * failures, time: time * failures });
    else if (down !== 0) withoutMtbf.push({ kind, index, canFail: down !== null });
  }
  causes.sort((a, b) => b.time - a.time);
  return { time: sum(causes, ({ time }) => time), causes, byNode, withoutMtbf, unknown: unknownPauses(system, deployments) };
}

const ownPauses = new WeakMemo<System, Map<Deployment, YearlyPauses>>();

/** The yearly pauses of one deployment, including those of the deployments that it uses. */
export function ownPausesOf(system: System, deployment: Deployment): YearlyPauses {
  const known = ownPauses.get(system, () => new Map());
  return getOrInsert(known, deployment, () => {
    const original = originalOf(system, deployment);
    if (original === null) return yearlyPauses(system, [deployment]);
    const { nodeFor } = original;
    const { time, causes, byNode, withoutMtbf } = ownPausesOf(system, original.deployment);
    const groups = new Map(original.deployment.members.map((node) => [system.nodes[node]?.group, system.nodes[nodeFor(node)]?.group]));
    const moved = <T extends Pick<PauseCause, 'kind' | 'index'>>(cause: T): T =>
      cause.kind === 'group' ? { ...cause, index: groups.get(cause.index) } : cause;
    return {
      time,
      causes: causes.map(moved),
      byNode: new Map(Array.from(byNode, ([node, part]) => [nodeFor(node), part])),
      withoutMtbf: withoutMtbf.map(moved),
      unknown: unknownPauses(system, [deployment]),
    };
  });
}

/** Whether the figure includes the pauses of everything that is declared to fail. */
export function countsAllPauses({ unknown, withoutMtbf }: YearlyPauses): boolean {
  return unknown.length === 0 && !withoutMtbf.some(({ canFail }) => canFail);
}

/** A key for each node that can cause a pause. Nodes with equal keys are in one group and can cause the same pauses. */
export function pauseSignatures(system: System, deployments: readonly Deployment[]): Map<number, string> {
  const pauses = withUsedDeployments(system, deployments).flatMap((deployment) => pausesOf(system, deployment).pauses);
  const signatures = new Map<number, string>();
  pauses.forEach(({ nodes, isInOrder }, at) => {
    const mentions = isInOrder ? listMentions(system) : [];
    for (const node of nodes) signatures.set(node, `${signatures.get(node) ?? system.nodes[node]?.group} ${at}${mentions[node] ?? ''}`);
  });
  return signatures;
}

/** Null without an `mtbf`. As for the availability, an `mtbf` alone doesn't count. */
function failuresPerYear(declared: DeclaredUptime): number | null {
  return declared.mtbf === null || declaredChance(declared) === null ? null : yearNs / declared.mtbf;
}

/** The mean time to repair that the availability implies, which takes precedence over `mttr`. */
function repairTime(declared: DeclaredUptime): number {
  const { up, down } = declaredChance(declared) ?? certain;
  return up === 0 ? 0 : ((declared.mtbf ?? 0) * down) / up;
}

function sum<T>(items: readonly T[], amountOf: (item: T) => number): number {
  return items.reduce((total, item) => total + amountOf(item), 0);
}

/** How each failed node has failed. */
type Failure = ReadonlyMap<number, FailureKind>;

/** A crash may be the loss of the whole machine, unless the node's group says `refuses: true`. */
function failureOf(system: System, faults: FaultSet): Failure {
  if (faults.outages.length === 0) return nodeFailures.get(system, () => new WeakMemo()).get(faults, () => failedNodes(system, faults));
  const known = outageFailures.get(system, () => new Map());
  return getOrInsert(known, JSON.stringify(faults), () => failedNodes(system, faults));
}

/** A zone can have thousands of nodes, and every deployment asks about the same outages. */
const outageFailures = new WeakMemo<System, Map<string, Failure>>();
const nodeFailures = new WeakMemo<System, WeakMemo<FaultSet, Failure>>();

function failedNodes(system: System, faults: FaultSet): Failure {
  const silent = new Set(goneNodes(system, { ...faults, crashed: [] }));
  const refuses = (node: number): boolean => system.groups[system.nodes[node]?.group ?? -1]?.attributes.refuses === true;
  return new Map(goneNodes(system, faults).map((node) => [node, !silent.has(node) && refuses(node) ? 'killed' : 'silent']));
}

interface Outcome extends Interruption {
  readonly chance: number;
}

/** A smaller probability is the rounding error of one that is 0. */
const negligible = 1e-12;

type Rows = ReadonlyMap<Pause, Row>;

type TimeOf = (pause: Pause) => number;

const none: Outcome = { time: 0, parts: [], chance: 1 };

function outcomesOf(system: System, deployments: readonly Deployment[], failure: Failure, timeOf: TimeOf, rows?: Rows): Outcome[] {
  const known = new Map<Deployment, Outcome[]>();
  const of = (deployment: Deployment): Outcome[] =>
    getOrInsert(known, deployment, () => {
      const { pauses, dependencies } = pausesOf(system, deployment);
      const drawn = (isBackground: boolean): Outcome[] =>
        longestOf(
          pauses.filter((pause) => pause.isBackground === isBackground),
          failure,
          timeOf,
        );
      const used = dependencies.map(({ deployment: other, tolerated }) => {
        const stops = ({ parts }: Outcome): boolean => sum(parts, ({ pause }) => lengthIn(system, pause, failure, rows).p99) > tolerated;
        return { all: of(other), stopping: of(other).map((each) => (stops(each) ? each : { ...none, chance: each.chance })) };
      });
      const delays = overlapping(used.map(({ all }) => all));
      const before = merged(drawn(true).flatMap((own) => delays.map((first) => inSequence(first, own))));
      const alone = overlapping(used.map(({ stopping }) => stopping));
      return merged(drawn(false).flatMap((own) => (own.time > 0 ? before : alone).map((first) => inSequence(first, own))));
    });
  // The outcomes of a deployment already include those of a used one that stops it.
  const included = new Set(
    deployments.flatMap((user) => pausesOf(system, user).dependencies.flatMap((used) => (used.tolerated === 0 ? [used.deployment] : []))),
  );
  return overlapping([...new Set(deployments)].filter((deployment) => !included.has(deployment)).map(of));
}

function lengthIn(system: System, pause: Pause, failure: Failure, rows?: Rows): PauseLength {
  const failed = pause.nodes.filter((node) => failure.has(node));
  const count = pause.shares ? Math.min(failed.length, turnsInARow(shareOf(pause, failed))) : failed.length;
  const kind = failed.some((node) => failure.get(node) === 'silent') ? 'silent' : 'killed';
  const length = pauseLength(pause, kind, count);
  if (!pause.isInOrder || count <= 1) return length;
  const { p99 } = pauseLength(pause, kind, Math.min(count, rows?.get(pause)?.length ?? boundRow(system, pause.nodes, failed)));
  return { mean: Math.min(length.mean, p99), p99 };
}

function shareOf({ shares }: Pause, nodes: readonly number[]): number {
  return sum(nodes, (node) => shares?.get(node) ?? 0);
}

/** `every` is the period for a node of average weight. With more of the turns, the time between two pauses shrinks. */
function periodOf({ every, shares }: Pause, length: number, share: number): number {
  if (every === null || !shares || every <= length) return every ?? Infinity;
  return length + (every - length) / (shares.size * share);
}

/** The longest of these pauses that the failure causes. Offices among the same nodes are held by different nodes. */
function longestOf(pauses: readonly Pause[], failure: Failure, timeOf: TimeOf): Outcome[] {
  const parts = pauses.map((pause) => ({ pause, time: timeOf(pause) })).sort((a, b) => b.time - a.time);
  const outcomes: Outcome[] = [];
  const spared = new Map<string, number>();
  let rest = 1;
  for (const part of parts) {
    const { nodes, scope } = part.pause;
    const failed = nodes.filter((node) => failure.has(node)).length;
    if (failed === 0 || rest < negligible) continue;
    const key = `${nodes}`;
    const holders = spared.get(key) ?? 0;
    const chance = Math.min(1, failed * part.pause.chance * (scope === 'one' ? nodes.length / (nodes.length - holders) : 1));
    spared.set(key, holders + 1);
    outcomes.push({ time: part.time, parts: [part], chance: rest * chance });
    rest *= 1 - chance;
  }
  return rest >= negligible ? [...outcomes, { ...none, chance: rest }] : outcomes;
}

function inSequence(first: Outcome, second: Outcome): Outcome {
  return { time: first.time + second.time, parts: [...first.parts, ...second.parts], chance: first.chance * second.chance };
}

/** The distribution of the longest of several independent interruptions. */
function overlapping(distributions: readonly (readonly Outcome[])[]): Outcome[] {
  return distributions.reduce<Outcome[]>(
    (all, next) => merged(all.flatMap((a) => next.map((b) => ({ ...(b.time > a.time ? b : a), chance: a.chance * b.chance })))),
    [none],
  );
}

/** Joins outcomes of equal length, which keeps the distributions small. */
function merged(outcomes: readonly Outcome[]): Outcome[] {
  const byTime = new Map<number, Outcome>();
  for (const outcome of outcomes) {
    const same = byTime.get(outcome.time);
    byTime.set(outcome.time, same ? { ...same, chance: same.chance + outcome.chance } : outcome);
  }
  return [...byTime.values()];
}
