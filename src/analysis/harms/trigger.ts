import { uniqueBy } from '../../base/unique-by.ts';
import type { Fault, FaultKind, FaultLine, Trigger } from '../../findings/explanation/trigger.ts';
import type { Budget, BudgetKind, NodeFault } from '../../language/model/budget.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import { spanKey } from '../../language/model/span-key.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { nodeNames, zoneNames } from '../../language/model/text/node-names.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import type { Breach } from '../engine/index.ts';
import { listCuts, listFaults, listNodeFaults, listZoneFaults, partitionFault } from '../facts/named-faults.ts';
import type { PlannedFaults } from '../rules/fault-models.ts';
import type { Sequence } from '../services/sequences.ts';

/** The faults that a search has found. */
export interface Damage {
  readonly faults: FaultSet;
  readonly how?: Breach['how'];
  readonly cut?: readonly LinkId[] | undefined;
}

/** The searches treat a paused node as one that loses all messages, so the model decides what it is called. */
export function explainTrigger(system: System, model: FaultModel | null, { faults, how, cut = [] }: Damage): Trigger {
  const allows = (kind: NodeFault, node: number): boolean =>
    model?.budgets.some((each) => each.kind === kind && each.nodes.includes(node)) ?? false;
  const isPaused = (node: number): boolean => allows('timing', node) && !allows('omission', node);
  return createTrigger(system, model, [
    ...listFaults(system, { ...faults, omitting: faults.omitting.filter((node) => !isPaused(node)) }),
    ...listNodeFaults(system, 'pause', faults.omitting.filter(isPaused)),
    ...(how === 'partition' ? [partitionFault] : []),
    ...listCuts(system, cut),
  ]);
}

/** @param lasts how long a partition precedes the faults, in ns. Undefined if none does. */
export function withEarlierPartition(system: System, model: FaultModel | null, trigger: Trigger, lasts: number | undefined): Trigger {
  if (lasts === undefined) return trigger;
  const others = trigger.faults.filter(({ kind }) => kind !== 'partition');
  return { ...createTrigger(system, model, [{ ...partitionFault, ...(lasts < Infinity && { lasts }) }, ...others]), isOrdered: true };
}

/** Adds the lines of the model that allow the faults. */
export function createTrigger(system: System, model: FaultModel | null, faults: readonly Fault[]): Trigger {
  if (model === null) return { faults, model };
  const budgets = model.budgets.filter((budget) => faults.some((fault) => allowsFault(system, budget, fault)));
  return triggerWithin(model, budgets, faults);
}

export function triggerWithin(model: PlannedFaults, spent: readonly Budget[], faults: readonly Fault[]): Trigger {
  // Nobody wrote the budget for the nodes that a plan takes away.
  const { plan } = model;
  if (plan?.unplanned === null) return { faults, model: model.name };
  const budgets = plan ? spent.filter((budget) => budget !== model.budgets.at(-1)) : spent;
  const cuts = faults.some(({ kind }) => kind === 'cut') ? (model.cuts ?? []) : [];
  const lines = [...budgets.map(toFaultLine), ...cuts.map(({ span, count }): FaultLine => ({ span, kind: 'cut', count }))];
  const isRestart = (fault: Fault): boolean => {
    const allowing = budgets.filter(({ kind }) => kind === fault.kind);
    return allowing.length > 0 && allowing.every(isRolling);
  };
  return {
    faults: faults.map((fault) => (isRestart(fault) ? { ...fault, isRestart: true } : fault)),
    model: model.name,
    lines: lines.length > 0 ? uniqueBy(lines, ({ span }) => spanKey(span)) : [{ span: model.nameSpan, kind: null, count: null }],
  };
}

const allowedBy: Readonly<Record<BudgetKind, readonly FaultKind[]>> = {
  crash: ['crash', 'restart', 'disk-loss', 'write-loss'],
  outage: ['outage', 'corruption', 'restart', 'disk-loss', 'write-loss'],
  omission: ['omission'],
  byzantine: ['byzantine'],
  timing: ['slow', 'pause'],
  partition: ['partition', 'isolation'],
  loss: [],
  duplicate: [],
};

function isRolling(budget: Budget): boolean {
  return 'isRolling' in budget && budget.isRolling === true;
}

function allowsFault(system: System, budget: Budget, { kind, names }: Fault): boolean {
  if (!allowedBy[budget.kind].includes(kind)) return false;
  if (!('count' in budget)) return true;
  const targets =
    budget.kind === 'outage'
      ? budget.zones.map((zone) => system.zones[zone]?.fault?.name ?? system.zones[zone]?.name)
      : [...nodeNames(system, budget.nodes), ...zoneNames(system, budget.whole?.zones ?? []), ...(budget.externals?.names ?? [])];
  const hit = new Set<string | undefined>(names);
  return targets.some((name) => hit.has(name));
}

/** A line that counts something else than nodes, or that loses disks, gets no number. */
function toFaultLine(budget: Budget): FaultLine {
  const { span, kind } = budget;
  if (isRolling(budget)) return { span, kind: 'restart', count: null };
  const countsNodes = (kind === 'crash' || kind === 'byzantine' || kind === 'omission') && !budget.whole && !budget.stake && !budget.loses;
  return { span, kind: allowedBy[kind][0] ?? null, count: countsNodes ? budget.count : null };
}

/** A fault that is repaired at once is a restart, and crashes or restarts in a row are one fault. */
export function explainSequenceTrigger(system: System, model: FaultModel | null, sequence: Sequence): Trigger {
  const faults: Fault[] = [];
  for (const [at, { fault, isRepair }] of sequence.entries()) {
    const canRestart = fault.kind === 'crash' || fault.kind === 'outage';
    if (canRestart && isRepair && sequence[at - 1]?.fault === fault) continue;
    const begun = canRestart && sequence[at + 1]?.fault === fault ? 'restart' : fault.kind;
    const kind = isRepair ? 'repair' : begun;
    const [next] = fault.domain >= 0 ? listZoneFaults(system, kind, [fault.domain]) : listNodeFaults(system, kind, fault.nodes);
    const last = faults.at(-1);
    if (next === undefined) continue;
    if (fault.kind === 'crash' && !isRepair && last?.kind === kind && !last.noun)
      faults.splice(-1, 1, { ...last, names: [...last.names, ...next.names] });
    else faults.push(next);
  }
  return { ...createTrigger(system, model, faults), isOrdered: true };
}
