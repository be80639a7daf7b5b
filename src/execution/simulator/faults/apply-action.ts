import type { ActionOf, FaultActionName, GeneratingActionName, LastingAction } from '../../../language/model/builtins/fault-actions.ts';
import type { Zone } from '../../../language/model/system.ts';
import type { Kernel } from '../kernel.ts';
import { DecidedDraws } from '../random/decided-draws.ts';
import { DeceivedMembers } from '../services/deceived-members.ts';
import { ClockFaults } from './clock-faults.ts';
import { Corruptions } from './corruptions.ts';
import { DegradedNodes } from './degraded-nodes.ts';
import type { NetworkFaults } from './network-faults.ts';
import type { NodeCrashes } from './node-crashes.ts';
import { Pauses } from './pauses.ts';

/** Keeps a fault in effect for its duration, and then calls `undo`. */
export type KeepUntilUndone = (action: LastingAction, undo: () => void) => void;

/** The actions that affect a run directly. The others, `chaos` and `churn`, generate such actions. */
export type DirectActionName = Exclude<FaultActionName, GeneratingActionName>;
export type ActionEffects = { readonly [Name in DirectActionName]: (action: ActionOf<Name>) => void };

/**
 * The effect of each fault action on a run. `last` records a fault in the trace and undoes it after its `for`. Effects
 * that don't call `last` do both themselves.
 */
export function actionEffectsIn(kernel: Kernel, downs: NodeCrashes, network: NetworkFaults, last: KeepUntilUndone): ActionEffects {
  const degraded = new DegradedNodes(kernel);
  const pauses = new Pauses(kernel);
  const clocks = new ClockFaults(kernel);
  const corruptions = new Corruptions(kernel);
  const deceived = new DeceivedMembers(kernel);
  return {
    crash: (action) => downs.crash(action),
    recover: ({ nodes }) => downs.recover(nodes),
    outage: ({ zone, for: length, loses }) => downs.outage(kernel.system.zones[zone] as Zone, length, loses),
    partition: (action) => network.partition(action, action.sides),
    isolate: (action) =>
      network.partition(
        action,
        action.nodes.map((node) => [node]),
      ),
    heal: () => network.heal(),
    slow: (action) => (action.to ? last(action, network.rule(action, action.factor)) : degraded.slow(action)),
    pause: ({ nodes, for: length }) => pauses.begin(nodes, length),
    drift: ({ nodes, rate, for: length }) => clocks.drift(nodes, rate, length),
    omission: (action) => degraded.omit(action),
    loss: (action) => last(action, network.rule(action, action.probability)),
    duplicate: (action) => last(action, network.rule(action, action.probability)),
    reorder: (action) => last(action, network.rule(action, action.probability)),
    delay: (action) => last(action, network.rule(action, action.by)),
    hold: (action) => last(action, network.rule(action, 1)),
    cut: (action) => network.disconnect(action),
    skew: ({ nodes, offset }) => clocks.skew(nodes, offset),
    byzantine: (action) => {
      const victims = deceived.after(action);
      if (victims.length > 0) kernel.effective.add(action);
      for (const each of [action, ...victims]) corruptions.begin(each);
      deceived.watchPromotions(action, (later) => {
        if (later.length > 0) kernel.effective.add(action);
        for (const each of later) corruptions.begin(each);
      });
    },
    leave: ({ nodes }) => downs.leave(nodes),
    join: ({ nodes }) => downs.join(nodes),
    deliver: (action) => {
      pauses.endDue(action.to);
      onceBegun(kernel, () => kernel.scripted?.deliver(action));
    },
    fire: (action) => {
      pauses.endDue(action.nodes);
      onceBegun(kernel, () => kernel.scripted?.fire(action));
    },
    decide: ({ nodes, outcome }) => {
      kernel.decided ??= new DecidedDraws();
      for (const node of nodes) kernel.decided.decide(node, outcome);
    },
  };
}

/** Defers an action until the nodes have started, because no message is in flight and no timer is set before that. */
function onceBegun(kernel: Kernel, act: () => void): void {
  if (kernel.status.started.includes(1)) act();
  else kernel.at(kernel.now, { run: act });
}

export function applyAction<Name extends DirectActionName>(effects: ActionEffects, action: ActionOf<Name>): void {
  effects[action.kind](action);
}
