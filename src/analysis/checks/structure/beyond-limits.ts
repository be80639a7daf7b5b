import { formatDuration, formatNumber, formatRatio } from '../../../base/units.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { linksCutBy } from '../../../language/model/cut-links.ts';
import { type ActiveFault, budgetCovers, missingBudget } from '../../../language/model/fault-budget.ts';
import { budgetOf, targetedLinks, targetedNodes } from '../../../language/model/fault-targets.ts';
import { LinkFinder } from '../../../language/model/network/link-finder.ts';
import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import type { Budget, BudgetKind, FaultModel, Loss, System } from '../../../language/model/system.ts';
import { nameBudget } from '../../../language/model/text/fault-verbs.ts';
import { largestDrift } from '../../facts/drift.ts';
import { longCrash } from './long-crash.ts';

/** Why a fault model doesn't cover an action, however few nodes it affects. */
export interface UncoveredFault {
  /** Completes "`F` doesn't allow this fault: …". */
  readonly reason: string;
  /** What to add to the fault model, or to the system. */
  readonly change: string;
}

/**
 * Compares the kind and the severity of one action with the budgets. `excessOf` counts nodes instead, and skips the actions
 * whose time or nodes a run chooses. Null if the model covers the action.
 */
export function uncoveredFault(system: System, scenario: Scenario, model: FaultModel, timed: FaultAction): UncoveredFault | null {
  const { action } = timed;
  const nodes = targetedNodes(action, system);
  const reaching = model.budgets.filter(
    (budget) => budget.kind === 'outage' || ('count' in budget && budget.nodes.some((node) => nodes.includes(node))),
  );
  // A Byzantine node may do anything.
  if (action.kind !== 'byzantine' && reaching.some(({ kind }) => kind === 'byzantine')) return null;
  const most = (limit: 'pause' | 'skew' | 'factor'): number =>
    Math.max(0, ...reaching.map((budget) => (budget.kind === 'timing' ? (budget[limit] ?? 0) : 0)));
  const give = (attribute: string): string => `Give \`${model.name}\` a \`${action.kind}\` budget for these nodes \`with (${attribute})\``;
  if (action.kind === 'pause' && action.for > most('pause')) {
    const allowed = most('pause') === 0 ? 'no pauses of these nodes' : `pauses of at most ${formatDuration(most('pause'))}`;
    return { reason: `it allows ${allowed}`, change: give(`for: ${formatDuration(action.for)}`) };
  }
  const earlier = activeBefore(scenario, timed).filter((each) => each.action.kind === action.kind);
  const earlierOn = (node: number): PlainAction[] =>
    earlier.flatMap((each) => (targetedNodes(each.action, system).includes(node) ? [each.action] : []));
  if (action.kind === 'skew') {
    const offsets = nodes.map((node) =>
      earlierOn(node).reduce((sum, each) => sum + (each.kind === 'skew' ? each.offset : 0), action.offset),
    );
    // Only an offset in the direction of this jump counts, so a correction isn't blamed for the offset that remains.
    const skew = Math.max(Math.abs(action.offset), ...offsets.map((offset) => offset * Math.sign(action.offset)));
    const allowed = most('skew') === 0 ? 'no clock skew on these nodes' : `a clock skew of at most ${formatDuration(most('skew'))}`;
    const total = skew > Math.abs(action.offset) ? `, and the jumps add up to ${formatDuration(skew)}` : '';
    if (skew > most('skew')) return { reason: `it allows ${allowed}${total}`, change: give(`offset: ${formatDuration(skew)}`) };
  }
  if (action.kind === 'slow' && !targetedLinks(action) && most('factor') > 0) {
    const factors = nodes.map((node) => earlierOn(node).reduce((product, each) => product * (each.kind === 'slow' ? each.factor : 1), 1));
    const factor = action.factor * Math.max(1, ...factors);
    const overlap = factor > action.factor ? ', and overlapping slowdowns multiply' : '';
    const limit = `a slowdown of at most ${formatNumber(most('factor'))}×${overlap}`;
    const reason = `it allows ${most('factor') === 1 ? 'no slowdown of these nodes' : limit}`;
    if (factor > most('factor')) return { reason, change: give(`factor: ${formatNumber(factor)}`) };
  }
  const sides = new Set(reaching.flatMap((budget) => (budget.kind === 'omission' ? [budget.side] : [])));
  if (action.kind === 'omission' && sides.size === 1 && !sides.has('both') && !sides.has(action.side)) {
    return {
      reason: `these nodes only lose messages that they ${[...sides][0]}`,
      change: `Remove \`side\` from the budget in \`${model.name}\``,
    };
  }
  if (action.kind === 'drift' && Math.abs(action.rate) > largestDrift(system, nodes)) {
    const limit = largestDrift(system, nodes);
    const reason = `these nodes are declared with ${limit === 0 ? 'no clock drift' : `a clock drift of at most ${formatRatio(limit)}`}`;
    return { reason, change: `Declare these nodes with \`(drift: ${formatRatio(Math.abs(action.rate))})\`` };
  }
  return (
    overtaking(system, action) ??
    lostData(action, model, reaching, () => comesBack(system, scenario, timed)) ??
    longPartition(scenario, model, timed) ??
    longCrash(system, scenario, model, timed) ??
    unbudgetedChoice(system, model, timed)
  );
}

/** When an action's own `for` ends it, in ns. */
export function endOf({ at, action }: FaultAction): number {
  return at + (('for' in action ? action.for : null) ?? Number.POSITIVE_INFINITY);
}

/**
 * The earlier actions with a fixed time and fixed nodes that haven't expired when an action begins. An expired `hold` is included
 * if later ones may have kept its messages since then.
 */
export function activeBefore({ actions }: Scenario, timed: FaultAction): readonly FaultAction[] {
  if (timed.when || timed.choices) return [];
  const earlier = actions.slice(0, actions.indexOf(timed)).filter(({ when, choices }) => !when && !choices);
  const heldSince = earlier.reduceRight((since, each) => (each.action.kind === 'hold' && endOf(each) >= since ? each.at : since), timed.at);
  return earlier.filter((each) => (each.action.kind === 'hold' ? each.at >= heldSince : endOf(each) > timed.at));
}

/** A `hold` of one type of message lets the other types pass it. */
function overtaking({ network, nodes }: System, action: PlainAction): UncoveredFault | null {
  if (action.kind !== 'hold' || action.message === null) return null;
  const finder = new LinkFinder(network, nodes.length);
  if (![...finder.classes(action.from, action.to)].some((each) => finder.attributes(each).fifo)) return null;
  return { reason: 'other messages would overtake the held ones on a FIFO link', change: 'Remove `message` to hold all messages' };
}

const lossRank = (loss: Loss | null | undefined): number => (loss === 'all' ? 2 : loss === 'unsynced' ? 1 : 0);

/** Whether the scenario restarts a node that this action takes down: by the action's own `for`, or by a later action. */
function comesBack(system: System, { actions }: Scenario, down: FaultAction): boolean {
  const nodes = targetedNodes(down.action, system);
  return actions.some(({ action, at, when }) => {
    const restarts =
      ['recover', 'join'].includes(action.kind) || ((action.kind === 'crash' || action.kind === 'outage') && action.for !== null);
    const isLater = Boolean(when ?? down.when) || at + (('for' in action && action.for) || 0) >= down.at;
    return restarts && isLater && targetedNodes(action, system).some((node) => nodes.includes(node));
  });
}

function lostData(action: PlainAction, { name }: FaultModel, reaching: readonly Budget[], returns: () => boolean): UncoveredFault | null {
  if (action.kind !== 'crash' && action.kind !== 'outage') return null;
  const crashes = reaching.flatMap((budget) => (budget.kind === 'crash' || budget.kind === 'outage' ? [budget] : []));
  const losing = crashes.filter(({ loses }) => lossRank(loses) >= lossRank(action.loses));
  if (action.loses && losing.length > 0 && !losing.some(({ recovers }) => recovers) && returns()) {
    return {
      reason: 'a node that loses data never comes back under it',
      change: `Add \`recovers: true\` to the budget with \`loses\` in \`${name}\``,
    };
  }
  if (crashes.length === 0 || losing.length > 0) return null;
  return {
    reason: `no crash in it loses ${action.loses === 'all' ? 'a disk' : 'unsynced writes'}`,
    change: `Add \`loses: ${action.loses}\` to the budget in \`${name}\``,
  };
}

function longPartition(
  { actions, duration }: Scenario,
  { name, budgets }: FaultModel,
  { action, at, when }: FaultAction,
): UncoveredFault | null {
  if (action.kind !== 'partition' && action.kind !== 'isolate' && action.kind !== 'cut') return null;
  const limits = budgets.flatMap((budget) => (budget.kind === 'partition' ? [budget.for ?? Number.POSITIVE_INFINITY] : []));
  const heals = actions.filter((other) => other.action.kind === 'heal' && (other.when || other.at >= at));
  // Only a run can tell how long it lasts if a condition starts or heals it.
  if (limits.length === 0 || heals.some((other) => other.when) || (when && (action.for === null || heals.length > 0))) return null;
  const length = Math.min(action.for ?? duration, duration - at, ...heals.map((other) => other.at - at));
  if (length <= Math.max(...limits)) return null;
  return {
    reason: `its partitions heal within ${formatDuration(Math.max(...limits))}, and this one lasts ${formatDuration(length)}`,
    change: `Write \`partition with (for: ${formatDuration(length)})\` in \`${name}\``,
  };
}

export function missingBudgetText(system: System, { action }: FaultAction, kind: BudgetKind): string {
  return linksCutBy(system, action) && action.kind === 'cut'
    ? 'a cut link needs a `cut` or `partition` budget, and it has neither'
    : `it has no \`${nameBudget({ kind })}\` budget`;
}

/** An action whose time or nodes a run chooses, and for which no choice has a budget. */
function unbudgetedChoice(system: System, model: FaultModel, timed: FaultAction): UncoveredFault | null {
  const { name, budgets } = model;
  const { action, when, choices } = timed;
  const kind = budgetOf(action);
  if ((!when && !choices) || action.kind === 'leave' || action.kind === 'churn') return null;
  if (model.cuts && linksCutBy(system, action)) return null;
  if (kind === null) return null;
  const verb = nameBudget({ kind });
  if (missingBudget(timed, model))
    return { reason: missingBudgetText(system, timed, kind), change: `Add a \`${verb}\` budget to \`${name}\`` };
  if (kind !== 'crash' && kind !== 'omission' && kind !== 'timing' && kind !== 'byzantine') return null;
  const faults = targetedNodes(action, system).map((target): ActiveFault => ({ kind, target }));
  if (faults.length === 0 || faults.some((fault) => budgets.some((budget) => budgetCovers(budget, fault, system)))) return null;
  // A crash of one node is less than the outage of its zone.
  if (kind === 'crash' && budgets.some((budget) => budget.kind === 'outage')) return null;
  return { reason: `it has no \`${verb}\` budget for these nodes`, change: `Add \`${verb} …\` to \`${name}\`` };
}
