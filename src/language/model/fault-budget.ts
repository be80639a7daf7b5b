import type { PlainAction } from './builtins/fault-actions.ts';
import { isWithinCuts } from './cut-links.ts';
import { budgetChoices, isZoneWithin, maxBudgetChoices } from './domains.ts';
import { budgetOf, targetedLinks } from './fault-targets.ts';
import type { FaultAction } from './scenario.ts';
import type { Budget, BudgetKind, FaultModel, System } from './system.ts';

/*
 * Checks whether the faults that a scenario injects stay within a fault model. Budgets can overlap, so the faults that
 * are active at the same time are assigned to budgets by maximum bipartite matching. A fault that stays unmatched
 * exceeds the model.
 */

/** A fault of one node, or of one zone for `outage`, that a budget must cover. */
export interface ActiveFault {
  readonly kind: CountedKind;
  readonly target: number;
  /** The length of the pause in ns, if the node is paused. */
  readonly pause?: number;
  /** How long a crash or an outage lasts, in ns. Absent if any length will do. */
  readonly lasts?: number;
}

export type CountedKind = 'crash' | 'byzantine' | 'timing' | 'omission' | 'outage';

/** Describes how an action exceeds the fault model. */
export interface BudgetExcess {
  readonly action: FaultAction;
  /** The active faults after the action that no budget covers. `all` includes the covered ones too. */
  readonly faults: readonly ActiveFault[];
  readonly all: readonly ActiveFault[];
  /** The zones whose outage a budget covers. Their nodes aren't part of `all`. */
  readonly coveredZones: readonly number[];
  /** The kind of budget that the action needs and the model lacks, if any. */
  readonly missing: BudgetKind | null;
}

interface Ongoing {
  readonly action: FaultAction;
  /** The end of the fault in ns; Infinity if it is permanent. */
  readonly until: number;
}

/**
 * Finds the actions that increase the number of uncovered faults, or that need a budget which the model lacks. The
 * actions must be sorted by time. Actions whose time or targets are chosen at run time are skipped.
 */
export function excessOf(system: System, model: FaultModel, actions: readonly FaultAction[]): BudgetExcess[] {
  const found: BudgetExcess[] = [];
  let ongoing: Ongoing[] = [];
  let uncoveredBefore = 0;
  const limitsCrashes = model.budgets.some((budget) => 'lasts' in budget);
  const measure = (fault: FaultAction, node: number): number => (limitsCrashes ? measureCrash(actions, fault, node) : 0);
  for (const action of actions) {
    if (action.when || action.choices) continue;
    ongoing = after(
      ongoing.filter(({ until }) => until > action.at),
      action,
    );
    const { faults, ...active } = uncoveredFaults(system, model, ongoing, measure);
    if (faults.length > uncoveredBefore) found.push({ action, faults, ...active, missing: null });
    else {
      const missing = missingBudget(action, model);
      if (missing && !isWithinCuts(system, model, actions, action)) found.push({ action, faults: [], ...active, missing });
    }
    uncoveredBefore = faults.length;
  }
  return found;
}

/** How long a crash or an outage keeps a node down, in ns. It is 0 if only a run can tell, and Infinity if nothing ends it. */
export function measureCrash(actions: readonly FaultAction[], { action, at, when }: FaultAction, node: number): number {
  const own = ('for' in action ? action.for : null) ?? Infinity;
  if (action.kind !== 'crash') return own;
  const ends = actions.filter(({ action: other }) => (other.kind === 'recover' || other.kind === 'join') && other.nodes.includes(node));
  const isDelayed = when !== undefined || action.after_sends !== null || action.after_syncs !== null;
  if (ends.some((end) => end.when || end.choices || (isDelayed && end.at >= at))) return 0;
  return Math.min(own, ...ends.filter((end) => end.at >= at).map((end) => end.at - at));
}

/** The active faults after an action. */
function after(ongoing: readonly Ongoing[], action: FaultAction): Ongoing[] {
  const done = action.action;
  if (done.kind === 'recover' || done.kind === 'join') {
    const back = new Set(done.nodes);
    return ongoing.flatMap((fault) => {
      const old = fault.action.action;
      if (old.kind !== 'crash') return [fault];
      const left = old.nodes.filter((node) => !back.has(node));
      return left.length === 0 ? [] : [{ ...fault, action: { ...fault.action, action: { ...old, nodes: left } } }];
    });
  }
  const lasts = 'for' in done ? done.for : null;
  return countedAs(done) !== null
    ? [...ongoing, { action, until: lasts === null ? Number.POSITIVE_INFINITY : action.at + lasts }]
    : [...ongoing];
}

/** The kind of budget against which the action's targets are counted; null if they are not counted. */
function countedAs(action: PlainAction): CountedKind | null {
  const budget = budgetOf(action);
  const isCounted = budget !== null && budget !== 'partition' && budget !== 'loss' && budget !== 'duplicate';
  // A node that leaves is absent rather than faulty, and churn affects nodes one after another.
  return isCounted && action.kind !== 'leave' && action.kind !== 'churn' ? budget : null;
}

/** Computes a maximum matching of the active faults to the model's budgets, and returns the faults that remain unmatched. */
function uncoveredFaults(
  system: System,
  model: FaultModel,
  ongoing: readonly Ongoing[],
  measure: (fault: FaultAction, node: number) => number,
): Omit<BudgetExcess, 'action' | 'missing'> {
  const failing = { byzantine: new Set<number>(), timing: new Set<number>(), omission: new Set<number>() };
  const pauses = new Map<number, number>();
  const zones = new Map<number, number>();
  const downtimes = new Map<number, number>();
  for (const { action } of ongoing) {
    const fault = action.action;
    const kind = countedAs(fault);
    if ('zone' in fault) keepLongest(zones, fault.zone, fault.for ?? Infinity);
    else if (kind && kind !== 'outage' && kind !== 'crash' && 'nodes' in fault) for (const node of fault.nodes) failing[kind].add(node);
    if (fault.kind === 'pause') for (const node of fault.nodes) keepLongest(pauses, node, fault.for);
    if (fault.kind === 'crash') for (const node of fault.nodes) keepLongest(downtimes, node, measure(action, node));
  }
  const { byzantine, timing: slow, omission: omitting } = failing;
  const outages = match(
    [...zones].map(([target, lasts]) => ({ kind: 'outage', target, lasts })),
    system,
    model.budgets,
  );
  // An outage that no outage budget covers counts as a crash of each node in the zone.
  for (const { target, lasts = 0 } of outages.uncovered)
    for (const node of system.zones[target]?.nodes ?? []) keepLongest(downtimes, node, lasts);
  const coveredZones = outages.payers.flat().map(({ target }) => target);
  const down = new Set(coveredZones.flatMap((zone) => system.zones[zone]?.nodes ?? []));
  const due: ActiveFault[] = [];
  for (const node of byzantine) due.push({ kind: 'byzantine', target: node });
  for (const [node, lasts] of downtimes)
    if (!down.has(node) && !byzantine.has(node)) due.push({ kind: 'crash', target: node, ...(lasts > 0 && { lasts }) });
  for (const node of slow) {
    if (down.has(node) || byzantine.has(node) || downtimes.has(node)) continue;
    const pause = pauses.get(node);
    due.push({ kind: 'timing', target: node, ...(pause !== undefined && { pause }) });
  }
  for (const node of omitting) if (!down.has(node) && !byzantine.has(node)) due.push({ kind: 'omission', target: node });
  return { faults: fewestUncovered(due, system, withoutPaid(system, model.budgets, outages.payers)), all: due, coveredZones };
}

function keepLongest(lengths: Map<number, number>, target: number, length: number): void {
  lengths.set(target, Math.max(length, lengths.get(target) ?? 0));
}

/** The budgets that are left for node faults. An outage budget that covers crashes becomes one that counts whole domains. */
function withoutPaid({ zones }: System, budgets: readonly Budget[], payers: readonly (readonly ActiveFault[])[]): Budget[] {
  return budgets.map((budget, index): Budget => {
    if (budget.kind !== 'outage' || !budget.coversCrashes) return budget;
    const nodes = [...new Set(budget.zones.flatMap((zone) => zones[zone]?.nodes ?? []))];
    const whole = { count: budget.count - (payers[index]?.length ?? 0), zones: budget.zones };
    return { ...budget, kind: 'crash', nodes, count: nodes.length, whole, side: 'both', factor: 1 };
  });
}

/** The faults that stay unmatched under the best choice of faulty domains. */
function fewestUncovered(due: readonly ActiveFault[], system: System, budgets: readonly Budget[]): readonly ActiveFault[] {
  const nodes = due.map(({ target }) => target);
  let fewest = due;
  let tried = 0;
  for (const choice of budgetChoices(system.zones, budgets, nodes)) {
    const { uncovered } = match(due, system, choice.budgets);
    if (uncovered.length < fewest.length) fewest = uncovered;
    if (fewest.length === 0 || ++tried === maxBudgetChoices) break;
  }
  return fewest;
}

/** Maximum bipartite matching by Kuhn's augmenting paths. Each budget can take up to `count` faults. */
function match(
  due: readonly ActiveFault[],
  system: System,
  budgets: readonly Budget[],
): { payers: ActiveFault[][]; uncovered: ActiveFault[] } {
  const payers: ActiveFault[][] = budgets.map(() => []);
  const tryAssign = (fault: ActiveFault, visited: Set<number>): boolean => {
    for (let i = 0; i < budgets.length; i++) {
      const budget = budgets[i] as Budget;
      if (visited.has(i) || !budgetCovers(budget, fault, system)) continue;
      visited.add(i);
      const paid = payers[i] as ActiveFault[];
      if ('count' in budget && paid.length < budget.count) {
        paid.push(fault);
        return true;
      }
      for (let j = 0; j < paid.length; j++) {
        if (!tryAssign(paid[j] as ActiveFault, visited)) continue;
        paid[j] = fault;
        return true;
      }
    }
    return false;
  };
  const uncovered = due.filter((fault) => !tryAssign(fault, new Set()));
  return { payers, uncovered };
}

/** The kinds of fault that each budget covers. A Byzantine node may do anything, including crashing and being slow. */
const covers: Readonly<Record<string, readonly CountedKind[]>> = {
  crash: ['crash'],
  byzantine: ['byzantine', 'crash', 'timing', 'omission'],
  omission: ['omission'],
  timing: ['timing'],
};

/** Whether a budget allows this fault, regardless of its count. */
export function budgetCovers(budget: Budget, fault: ActiveFault, system: System): boolean {
  if ('lasts' in budget && (fault.lasts ?? 0) > (budget.lasts ?? Infinity)) return false;
  if (fault.kind === 'outage') {
    return budget.kind === 'outage' && budget.zones.some((zone) => isZoneWithin(system.zones, fault.target, zone));
  }
  const covered = covers[budget.kind];
  return (
    covered !== undefined &&
    'nodes' in budget &&
    budget.nodes !== null &&
    covered.includes(fault.kind) &&
    budget.nodes.includes(fault.target) &&
    (budget.kind !== 'timing' || (fault.pause ?? 0) <= (budget.pause ?? 0))
  );
}

/** The kinds of budget that permit each kind of fault. Link faults are not counted, so any one such budget is enough. */
const payers: Readonly<Record<BudgetKind, readonly BudgetKind[]>> = {
  crash: ['crash', 'byzantine'],
  omission: ['omission', 'byzantine'],
  timing: ['timing', 'byzantine'],
  byzantine: ['byzantine'],
  outage: ['outage'],
  partition: ['partition'],
  loss: ['loss', 'partition', 'omission', 'byzantine'],
  duplicate: ['duplicate', 'byzantine'],
};

/** For an action that is not counted against a budget, returns the kind of budget that it needs if the model lacks it. */
export function missingBudget({ action }: FaultAction, model: FaultModel): BudgetKind | null {
  const budget = budgetOf(action);
  if (budget === null || countedAs(action) || action.kind === 'leave') return null;
  // An isolated node is indistinguishable from a failed one, so crash and omission budgets permit isolation too.
  const isOfNodes = budget === 'partition' && 'nodes' in action && !targetedLinks(action);
  const paying = isOfNodes ? [...payers.partition, ...payers.omission, ...payers.crash] : payers[budget];
  return model.budgets.some(({ kind }) => paying.includes(kind)) ? null : budget;
}
