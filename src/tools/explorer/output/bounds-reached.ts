import { counted, formatDuration } from '../../../base/units.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { nameBudget } from '../../../language/model/text/fault-verbs.ts';
import { canDrawTimes, protocolsOf } from '../environment/explored-code.ts';
import type { ExplorationResult } from '../explore.ts';
import { repeatedTimer } from './repeated-timer.ts';
import { sharedTimeouts } from './rules-text.ts';

/** Whether the fault model allows further crashes, and a timer that can fire more often than the search lets it. */
function beyondBounds(
  system: System,
  { faults, rules }: Exploration,
  { limits, clock, undecided }: ExplorationResult,
): { readonly canCrashAgain: boolean; readonly timer: string | undefined } {
  const { crashes, timeouts } = limits;
  const budgets = system.faultModels[faults ?? -1]?.budgets ?? [];
  const canCrashAgain = crashes > 0 && budgets.some((budget) => budget.kind === 'crash' && budget.count > 0 && budget.recovers);
  // An undecided property has its own advice on timeouts.
  const isBounded = clock === null && timeouts !== null && timeouts > 0 && undecided.every((reason) => reason === undefined);
  const [timer] = isBounded ? protocolsOf(system).flatMap((protocol) => repeatedTimer(protocol, rules?.timeouts) ?? []) : [];
  return { canCrashAgain, timer };
}

/** Whether an `on start` changes what properties read. If so, a node that starts late could break an invariant. */
function hasVisibleStart({ cache: { actions, nodes, nodeStates, outcomes }, properties }: ExplorationResult): boolean {
  if (nodes.length < 2 || !properties.some(({ kind, isExploredOnly }) => kind === 'invariant' && !isExploredOnly)) return false;
  return [...outcomes.initialSteps].some((outcome) => {
    const started = outcomes.nextOf(outcome);
    const before = nodeStates.initial(nodeStates.nodeIndex[started] as number);
    return outcomes.action[outcome] === actions.start && nodeStates.view[started] !== nodeStates.view[before];
  });
}

/** What a proof takes for granted because its runs are bounded. */
export function boundsAssumed(system: System, exploration: Exploration, explored: ExplorationResult): string[] {
  const { canCrashAgain, timer } = beyondBounds(system, exploration, explored);
  const { limits, clock, choosesOmitting, limitsSlowNodes } = explored;
  const budgets = system.faultModels[exploration.faults ?? -1]?.budgets ?? [];
  const canRecur = budgets.some((budget) => budget.kind === 'outage' && budget.recovers);
  const isPermanent = budgets.some(
    (budget) => (budget.kind === 'crash' || budget.kind === 'outage') && budget.count > 0 && !budget.recovers,
  );
  const hasTemporary =
    limits.pauses > 0 ||
    budgets.some((budget) =>
      budget.kind === 'partition' ? budget.for !== null : (budget.kind === 'crash' || budget.kind === 'outage') && budget.recovers,
    );
  // These faults are possible throughout a run, so they have no beginning or end that would restart a liveness property.
  const lastingKinds = ['loss', 'duplicate', 'omission', 'timing'];
  const lasting = [...new Set(lastingKinds.flatMap((kind) => budgets.filter((budget) => budget.kind === kind).map(nameBudget)))];
  const hasFaults = lasting.length > 0 || [limits.crashes, limits.partitions, limits.pauses, limits.outages].some(Boolean);
  // No fault model limits how often these happen one after the other.
  const recurring = [
    [limits.duplicates, 'duplicate'],
    [limits.partitions, 'partition'],
    [limits.pauses, 'pause'],
    [canRecur ? limits.outages : 0, 'zone outage'],
  ] as const;
  return [
    ...(canCrashAgain ? [`a run has at most ${counted(limits.crashes, 'crash', 'crashes')} in total`] : []),
    ...(hasVisibleStart(explored) ? ['nodes start in the order of their declaration, before any message arrives'] : []),
    ...(limits.outages > 0 ? ['an outage takes down all nodes of its zone or domain, never only some'] : []),
    ...(exploration.liveness && hasTemporary ? ['every fault with `for` or `recovers` comes to an end'] : []),
    ...(isPermanent ? ['a failed node restarts only if its budget has `for` or `recovers: true`'] : []),
    ...(timer === undefined ? [] : [`a run has at most ${sharedTimeouts(explored)}`]),
    ...recurring.flatMap(([count, fault]) => (count ? `a run has at most ${counted(count, fault)} in total` : [])),
    ...(limits.duplicates > 1 ? ['no message arrives more than twice'] : []),
    ...(clock?.nodeClocks?.assumed ?? []),
    ...(clock && limits.partitions > 0 ? ['a partition loses messages but never delays them (a `slow` budget does)'] : []),
    ...(limits.byzantine > 0
      ? ["properties don't apply to the nodes that the `byzantine` budget makes faulty, even if they never lie"]
      : []),
    ...(limits.pauses > 0
      ? [
          'a node pauses only between handlers, so a pause never delays the messages that it sends',
          'after a pause, overdue timers fire before any waiting message or call is handled',
        ]
      : []),
    ...(clock && canDrawTimes(system, exploration)
      ? [`random durations are tried only at intervals of ${formatDuration(clock.step)}`]
      : []),
    ...(choosesOmitting ? ['an `omission` fault stays on the same node for the whole run'] : []),
    ...(limitsSlowNodes ? ['a slow node counts against the `slow` budget until its late messages have arrived'] : []),
    ...(clock && exploration.liveness && hasTemporary ? ["deadlines don't apply during a temporary fault"] : []),
    ...(exploration.liveness && lasting.length > 0
      ? [`an \`eventually\` only has to come true once, even if a later ${lasting.join(' or ')} fault undoes it`]
      : []),
    ...(exploration.liveness && hasFaults && protocolsOf(system).some(({ responses }) => responses.length > 0)
      ? ['a pending `leads_to` need not be fulfilled if its left side is false after a fault']
      : []),
    ...(clock
      ? [
          'handlers take no time, and without a fault, all nodes start together and timers fire on time',
          `a run lasts at most ${formatDuration(clock.end)}`,
          `events happen only at multiples of ${formatDuration(clock.step)}${clock.isRead ? ', halfway between them, just before a timer' : ''}, or when a timer or a message is due, so a bug with a window under ${formatDuration(clock.spacing)} can be missed`,
        ]
      : []),
  ];
}

/** Says where the system can go on although the runs of a proof end. The proof stands, because its claim names the bounds. */
export function boundsReached(system: System, exploration: Exploration, explored: ExplorationResult): string[] {
  const { canCrashAgain, timer } = beyondBounds(system, exploration, explored);
  const { crashes } = explored.limits;
  return [
    ...(canCrashAgain
      ? [
          `Each run has at most ${counted(crashes, 'crash', 'crashes')} in total, but the fault model allows another after each recovery: raise \`crashes\` to try more`,
        ]
      : []),
    ...(timer === undefined
      ? []
      : [`Each run has at most ${sharedTimeouts(explored)}, but \`${timer}\` can keep firing: raise \`timeouts\` to try more`]),
  ];
}
