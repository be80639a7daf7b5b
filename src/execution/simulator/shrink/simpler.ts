import type { BuiltInBehavior } from '../../../language/model/builtins/behaviors.ts';
import { type ActionOf, faultActionWords, withDefaultArguments } from '../../../language/model/builtins/fault-actions.ts';
import { budgetOf, targetedLinks } from '../../../language/model/fault-targets.ts';
import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';

/** Whether the action ends a fault. */
export function isEnding({ action }: FaultAction): boolean {
  return faultActionWords[action.kind].ends !== undefined;
}

/** Whether the action may be permanent. A pause may not, nor may a fault from which the fault model requires recovery. */
export function canLastForever({ action }: FaultAction, { faultModels }: System, { faults }: Scenario): boolean {
  const budgets = faults === null ? [] : (faultModels[faults]?.budgets ?? []);
  const ends = budgets.some((budget) => budget.kind === budgetOf(action) && 'recovers' in budget && budget.recovers);
  return !ends && faultActionWords[action.kind].arguments.for?.required !== true;
}

/** A node that leaves at time 0 just doesn't take part, which doesn't count as a fault. */
export function staysAway({ at, action }: FaultAction): boolean {
  return at === 0 && action.kind === 'leave';
}

/** Whether the action counts as a fault. A late message doesn't, because the timing model allows it. */
export function isFault(timed: FaultAction): boolean {
  return !isEnding(timed) && !staysAway(timed) && timed.action.kind !== 'delay';
}

/** A delay in ns that is as good as infinite. */
const longDelay = 1e9;

/** Simpler actions to try instead of this one, the simplest first. */
export function simpler(timed: FaultAction, isAsynchronous: boolean): FaultAction[] {
  const { action } = timed;
  const with_ = (changed: FaultAction['action']): FaultAction => ({ ...timed, action: changed });
  const found: FaultAction[] = [];
  if (action.kind === 'crash' && (action.after_sends || action.after_syncs)) {
    found.push(with_(withDefaultArguments({ kind: 'crash', nodes: action.nodes, for: action.for })));
  }
  if (action.kind === 'delay') {
    if (action.for !== null) found.push({ ...with_({ ...action, for: null }), at: 0 });
    // With a much longer delay, it is clear that only the order matters.
    if (action.by < longDelay && isAsynchronous) found.push(with_({ ...action, by: longDelay }));
  }
  if (action.kind === 'byzantine') found.push(...plainerAttacks(action).map(with_));
  // A node with omission faults may lose all messages, whereas a link may only lose its declared share.
  if (action.kind === 'omission' && action.share < 1) found.push(with_({ ...action, share: 1 }));
  if ('nodes' in action && !targetedLinks(action) && action.nodes.length > 1) {
    for (const node of action.nodes) found.push(with_({ ...action, nodes: action.nodes.filter((other) => other !== node) }));
  }
  for (const end of ['from', 'to', 'deceives'] as const) {
    const nodes: readonly number[] =
      (end in action ? (action as { readonly [Each in typeof end]?: readonly number[] | null })[end] : null) ?? [];
    if (nodes.length < 2) continue;
    for (const node of nodes) found.push(with_({ ...action, [end]: nodes.filter((other) => other !== node) } as FaultAction['action']));
  }
  return found;
}

/** The single tactics that a behavior takes turns with. Each of them does the same in every seed. */
function plainerAttacks(action: ActionOf<'byzantine'>): ActionOf<'byzantine'>[] {
  const { behavior, eavesdrops, secret } = action;
  if (behavior.kind !== 'built-in') return [];
  const using = (name: BuiltInBehavior): ActionOf<'byzantine'> => ({ ...action, behavior: { kind: 'built-in', name } });
  if (secret === null && eavesdrops !== null && behavior.name !== 'twins') return [using('twins')];
  return secret !== null && eavesdrops === null && behavior.name === 'collude' ? [using('withhold')] : [];
}

/** Rounded versions of a time, the roundest first. */
export function rounder(time: number): number[] {
  const units = [1e9, 1e8, 1e7, 1e6, 1e5, 1e4, 1e3].filter((unit) => time % unit !== 0);
  return [...new Set(units.map((unit) => Math.round(time / unit) * unit))];
}
