// Finds the faults behind a harm. A cause is named only if it follows from which nodes were up, or from where the calls went.
// A fault is named only if such a cause, or the times of the calls, tie the harm to it.

import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { FaultKind } from '../../../findings/explanation/trigger.ts';
import type { Metric } from '../../../language/model/metric.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { CallRecord, RowFilter, Rows } from '../clients/call-record.ts';
import { beginsIn } from '../clients/caller-outages.ts';
import type { Blame, ObservedRun } from './account.ts';
import type { InjectedFault } from './fault-periods.ts';
import type { InferredOutage } from './inferred-outages.ts';
import type { Observations, ObservedOperation } from './observe.ts';
import type { Period } from './summary.ts';

const cuts: readonly FaultKind[] = ['partition', 'isolation', 'cut'];
/** These leave every node up and in reach. */
const hindrances: readonly FaultKind[] = ['slow', 'drift', 'messages'];

/** A fault explains failed calls if it has hit at least this share of them. */
const tellingShare = 0.25;
/** Calls must also fare badly this many times as often with the fault as without it. */
const tellingFactor: number = 2;
/** Beside the main cause, a fault is named if it harms this share of the calls, and at least so many. */
const furtherShare = 0.1;
const minFurtherCalls = 3;
/** No headline could name more, and each takes a pass over all calls. */
const maxComparedFaults = 8;

/** The faults with which a period began. Calls that were in flight when a fault began start slightly before it. */
export function listFaultsAtStart(faults: readonly InjectedFault[], { from, to }: Period): InjectedFault[] {
  const slack = Math.min(1e9, (to - from) / 10);
  return faults.filter((fault) => fault.from <= from + slack && fault.to >= from);
}

/** The faults during which many of these calls were in flight, or else those before the first call. */
function listFaultsDuring({ faults, record }: ObservedOperation, calls: Rows): InjectedFault[] {
  const telling = faults.filter((fault) => calls.filter(overlaps(record, fault)).length >= tellingShare * calls.length);
  return telling.length > 0 ? telling : listFaultsAtStart(faults, periodOf(record, calls));
}

/** A call without an answer counts by its start alone. */
function overlaps(record: CallRecord, { from, to }: Period): RowFilter {
  return (row) => record.startOf(row) < to && (record.isGood(row) ? record.endOf(row) : record.startOf(row)) >= from;
}

/** The faults without which calls fared better than the harmed ones. The record says nothing about a fault that all calls have met. */
function listFaultsThatMatter(operation: ObservedOperation, harmed: Rows): InjectedFault[] {
  const { record, ended } = operation;
  const leastWait = harmed.reduce((least, row) => Math.min(least, record.isGood(row) ? record.waitOf(row) : Infinity), Infinity);
  const shareOfHarmed = (some: Rows): number => record.sum(some.filter((row) => record.waitOf(row) >= leastWait)) / record.sum(some);
  const isWorseDuring = (period: Period): boolean => {
    const parts = Map.groupBy(ended, overlaps(record, period));
    return parts.size === 2 && shareOfHarmed(parts.get(true)!) > tellingFactor * shareOfHarmed(parts.get(false)!);
  };
  // A harm can outlast its fault.
  return listFaultsDuring(operation, harmed).filter((fault) => isWorseDuring(fault) || isWorseDuring({ from: fault.from, to: Infinity }));
}

/** Keeps those of the faults that have taken away what the root cause lacks. */
export function blameFor({ system }: ObservedRun, causes: readonly Fact[], faults: readonly InjectedFault[]): Blame {
  const root = causes.at(-1);
  if (root?.kind !== 'too-few' && root?.kind !== 'down' && root?.kind !== 'split') return { faults, causes };
  const stopping = faults.filter(({ fault }) => !hindrances.includes(fault.kind));
  const isSplit = root.kind === 'split' || (root.kind === 'too-few' ? root.part !== undefined : root.state === 'unreachable');
  const isCut = ({ fault }: InjectedFault): boolean => isSplit && cuts.includes(fault.kind);
  // Any node may have been a relay.
  if (root.kind === 'split' || (isSplit && !stopping.some(isCut))) return { faults: stopping, causes };
  const needed = new Set(root.nodes);
  const isHit = ({ nodes }: InjectedFault): boolean => nodeNames(system, nodes).some((node) => needed.has(node));
  // Isolating other nodes matters only if none of these is isolated.
  const isIsolated = stopping.some((each) => isCut(each) && isHit(each));
  const guilty = stopping.filter((each) => isHit(each) || (isCut(each) && (each.nodes.length === 0 || !isIsolated)));
  return { faults: guilty.length > 0 ? guilty : faults, causes };
}

export function blameAt(run: ObservedRun, causes: readonly Fact[], faults: readonly InjectedFault[], time: number): Blame {
  return blameFor(
    run,
    causes,
    faults.filter(({ from, to }) => from <= time && time < to),
  );
}

export function blameOutage(run: ObservedRun, { facts, faults, from }: InferredOutage): Blame {
  return blameAt(run, facts, faults, from);
}

export function listOutagesOf({ outages }: Observations, deployment: number): InferredOutage[] {
  return outages.filter(({ isService, deployments }) => !isService && deployments[0] === deployment);
}

/** Why an operation gave no answer during its longest wait. */
export function blameWait(run: ObservedRun, { deployment, longestWait, stranding, faults }: ObservedOperation): Blame {
  const outage = listOutagesOf(run, deployment).find((each) => coversMost(each, longestWait));
  if (outage) return blameOutage(run, outage);
  if (stranding && coversMost(stranding, longestWait)) return blameAt(run, stranding.facts, faults, stranding.from);
  return { faults: listFaultsAtStart(faults, longestWait), causes: [] };
}

/** Why these calls failed or were slow. */
export function blameCalls(run: ObservedRun, operation: ObservedOperation, calls: Rows): Blame {
  const main = blameMostCalls(run, operation, calls);
  const further = listFurtherFaults(run, operation, calls, main.faults);
  const faults = further.length === 0 ? main.faults : run.faults.filter((fault) => [...main.faults, ...further].includes(fault));
  const causes = main.causes.length === 0 && faults.length > 1 ? explainLargestPart(run, operation, calls) : main.causes;
  return { faults, causes, needsNames: further.length > 0 || causes.length > main.causes.length };
}

/** The other faults that harm enough calls by themselves: through their targets, through an outage, or while no blamed fault can. */
function listFurtherFaults(run: ObservedRun, operation: ObservedOperation, calls: Rows, blamed: readonly InjectedFault[]): InjectedFault[] {
  const { record, ended, deployment, faults, findLastTarget } = operation;
  if (blamed.length === 0) return [];
  const isEnough = ({ length }: Rows): boolean => length >= Math.max(minFurtherCalls, furtherShare * calls.length);
  const harmed = new Set(calls);
  const measureHarm = (some: Rows): number => some.filter((row) => harmed.has(row)).length / Math.max(1, some.length);
  const outages = listOutagesOf(run, deployment).filter((outage) => isEnough(calls.filter(beginsIn(record, outage))));
  const ofOutages = outages.flatMap((outage) => blameOutage(run, outage).faults);
  const isWorse = (isChosen: RowFilter, others: Rows): boolean =>
    isEnough(calls.filter(isChosen)) && measureHarm(ended.filter(isChosen)) > tellingFactor * measureHarm(others);
  const calm = ended.filter((row) => !faults.some((fault) => overlaps(record, fault)(row)));
  const doesHarm = (fault: InjectedFault): boolean => {
    const isDuring = overlaps(record, fault);
    const hit = new Set(fault.nodes);
    const isToVictim: RowFilter = (row) => isDuring(row) && hit.has(findLastTarget(row));
    const toOthers = ended.filter((row) => isDuring(row) && !isToVictim(row));
    // A harm can outlast its fault.
    const rivals = blamed.filter(({ to }) => to > fault.from).map(({ from }) => overlaps(record, { from, to: Infinity }));
    const isAlone: RowFilter = (row) => isDuring(row) && !rivals.some((isAfter) => isAfter(row));
    return ofOutages.includes(fault) || isWorse(isToVictim, toOthers) || (calm.length > 0 && isWorse(isAlone, calm));
  };
  return faults.length > maxComparedFaults ? [] : faults.filter((fault) => !blamed.includes(fault) && doesHarm(fault));
}

/** The outage or the split in which most of these calls began, if they are many. */
function explainLargestPart(run: ObservedRun, { deployment, stranding, record }: ObservedOperation, calls: Rows): readonly Fact[] {
  const periods = [...listOutagesOf(run, deployment), ...(stranding ? [stranding] : [])];
  const parts = periods.map((period) => ({ facts: period.facts, count: calls.filter(beginsIn(record, period)).length }));
  const [largest] = parts.filter(({ count }) => count >= tellingShare * calls.length).sort((a, b) => b.count - a.count);
  return largest?.facts ?? [];
}

function blameMostCalls(run: ObservedRun, operation: ObservedOperation, calls: Rows): Blame {
  const { deployment, stranding, faults, record } = operation;
  const hasMost = (period: Period): boolean => 2 * calls.filter(beginsIn(record, period)).length > calls.length;
  const outage = listOutagesOf(run, deployment).find(hasMost);
  if (outage) return blameOutage(run, outage);
  if (stranding && hasMost(stranding)) return blameAt(run, stranding.facts, faults, stranding.from);
  const unanswered = calls.filter((row) => !record.isGood(row));
  return blameTargets(run, operation, unanswered) ?? { faults: listFaultsThatMatter(operation, calls), causes: [] };
}

function blameTargets(run: ObservedRun, { record, findLastTarget }: ObservedOperation, failed: Rows): Blame | null {
  const hit = Map.groupBy(failed, (row) => faultAt(run, findLastTarget(row), record.startOf(row)));
  const faults = run.faults.filter((fault) => (hit.get(fault)?.length ?? -1) >= tellingShare * failed.length);
  if (faults.length === 0) return null;
  const calls = faults.flatMap((fault) => hit.get(fault) ?? []);
  const names = nodeNames(
    run.system,
    [...new Set(calls.map(findLastTarget))].sort((a, b) => a - b),
  );
  return { faults, causes: [{ kind: 'faulty-target', names, nodes: names, count: record.sum(calls), failed: record.sum(failed) }] };
}

/** The faults that have hit all these members, or else all faults if a run without them meets the expectations about the metric. */
export function listFaultsBehindSpread(run: ObservedRun, metric: Metric, unreached: readonly number[]): readonly InjectedFault[] {
  const hit = new Set(run.faults.flatMap(({ nodes }) => nodes));
  const missed = new Set(unreached);
  if (missed.size > 0 && unreached.every((node) => hit.has(node)))
    return run.faults.filter(({ nodes }) => nodes.some((node) => missed.has(node)));
  return run.faults.length > 0 && run.isMetWithoutFaults?.(metric) ? run.faults : [];
}

/** The fault that affects a node at some time of a call. */
export function faultAt({ faults }: Observations, node: number, from: number, to: number = from): InjectedFault | undefined {
  return faults.find((fault) => fault.from <= to && from < fault.to && fault.nodes.includes(node));
}

export function coversMost(period: Period, { from, to }: Period): boolean {
  return 2 * (Math.min(period.to, to) - Math.max(period.from, from)) > to - from;
}

export function periodOf(record: CallRecord, calls: Rows): Period {
  return calls.length === 0 ? { from: 0, to: 0 } : { from: record.startOf(calls[0]!), to: record.startOf(calls.at(-1)!) };
}
