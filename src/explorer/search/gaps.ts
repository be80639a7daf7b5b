import type { Exploration } from '../../model/exploration.ts';
import type { System } from '../../model/system.ts';
import { budgetsOf } from '../environment/explored-code.ts';
import { constraintsText } from '../properties/constraints.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';

/** The runs that the fault model allows and no search tries, as in `ExplorationReport.notChecked`. */
export function gapsOf(system: System, exploration: Exploration, model: TransitionSystem): readonly string[] {
  const recovers = budgetsOf(system, exploration).some((budget) => budget.kind === 'byzantine' && budget.count > 0 && budget.recovers);
  const cutting = model.constraints?.cutting ?? [];
  return [
    ...(cutting.length > 0 ? [`what happens after a run violates ${constraintsText(cutting, 'or')}`] : []),
    ...(recovers ? ['runs in which a Byzantine node becomes honest again (`recovers`)'] : []),
    ...(hasByzantineRelay(model) ? ['runs in which a Byzantine node alters a message that it relays for others'] : []),
  ];
}

/** Whether a message with fields was routed over a node that can be Byzantine. */
function hasByzantineRelay({ cache, faults, byzantineMessages }: TransitionSystem): boolean {
  if (!byzantineMessages) return false;
  return cache.outcomes.emitted.some((sent) =>
    sent.some((message) => {
      const { fields } = cache.messages.typeOf(message);
      const relays = faults.relays.between(cache.messages.sender[message] as number, cache.messages.receiverNode(message));
      return fields.length > 0 && relays.some((node) => faults.mayBeByzantine([node]));
    }),
  );
}
