/* Explains why a step of a scenario is not a transition of the exploration that starts from it. Each text follows "because". */
import { NodeStatus } from '../environment/node-status.ts';
import { constraintsText } from '../properties/constraints.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';

export const overBudget = "the exploration's fault model doesn't allow that many faulty nodes at once";

/** `vector` is the state in which `node` can't take the action. */
export function whyDisabled(model: TransitionSystem, vector: Int32Array, node: number, action: number, leavesCopy: boolean): string {
  const { cache, constraints, faults, rules } = model;
  const { actions, messages, nodes, nodeStates } = cache;
  const nodeIndex = nodes.indexOf(node);
  const name = nameOf(model, node);
  const message = action - actions.firstMessage;
  if (rules && rules.dueIn(vector, vector.length) > 0) {
    if (message < 0 || !rules.isInstant(message)) return 'an `instant` message is still in flight, and must be delivered first';
  } else if (constraints?.cutOff(vector)) return `the state before it violates ${constraintsText(constraints.cutting, 'and')}`;
  if (nodeIndex < 0) return `${name} runs no protocol`;
  const status = nodeStates.status[vector[nodeIndex] as number] as number;
  if (action === actions.recover) {
    return status === NodeStatus.up ? `${name} is not down` : `the exploration's fault model doesn't let ${name} recover`;
  }
  const isTakeover = action > actions.byzantine && action < actions.firstCall;
  if (isTakeover || (actions.isCrash(action) && status === NodeStatus.up)) {
    if (isTakeover && nodeStates.isByzantine(vector[nodeIndex] as number)) return `${name} is already Byzantine`;
    return whyNeverAllowed(model, nodeIndex, action) ?? whyOverBudget(model, vector, action);
  }
  if (status !== NodeStatus.up) return `${name} is down`;
  if (message < 0) return "the exploration's limits don't allow it";
  const sender = messages.sender[message] as number;
  const link = `the link from ${nameOf(model, sender)} to ${name}`;
  if (leavesCopy && !faults.mayDuplicate(messages.wayOf(message)))
    return `neither the exploration's fault model nor ${link} duplicates messages`;
  const copies = [...vector.subarray(model.layout.head)].filter((each) => messages.contentOf(each) === message);
  if (copies.length === 0) return 'that message has been lost';
  return faults.isFifo(messages.wayOf(message))
    ? `${link} is FIFO, and an earlier message must arrive first`
    : "the exploration's limits don't allow it";
}

/** Why a crash or a takeover by an adversary can't happen in any state, or null if it can. */
export function whyNeverAllowed(model: TransitionSystem, nodeIndex: number, action: number): string | null {
  const { byzantineActions, cache, faults } = model;
  const { actions, nodes } = cache;
  const node = nodes[nodeIndex] as number;
  const forbidden = (fault: string): string =>
    `the exploration has no fault model that lets ${nameOf(model, node)} ${fault}: name one with \`under\``;
  if (!actions.isCrash(action)) {
    if (!faults.mayBeByzantine([node])) return forbidden('be Byzantine');
    if (byzantineActions.includes(actions.byzantine)) return 'the exploration needs `adversary: written` to follow an `adversary`';
    return byzantineActions.includes(action) ? null : "that `adversary` is for a protocol that this system doesn't run";
  }
  const allows = (status: number): boolean =>
    faults.allows(
      nodes.map((_, at) => (at === nodeIndex ? status : NodeStatus.up)),
      nodeIndex,
    );
  if (!allows(NodeStatus.crashed)) return forbidden('crash');
  return allows(action - actions.crash) ? null : forbidden('lose that data in a crash');
}

function whyOverBudget({ budgets, cache, layout }: TransitionSystem, vector: Int32Array, action: number): string {
  const isUsedUp = cache.actions.isCrash(action) && !budgets.mayCrash(vector[layout.budgets] as number);
  return isUsedUp ? 'the exploration has used up its crashes: set `crashes`, which counts those after the scenario' : overBudget;
}

const nameOf = ({ cache }: TransitionSystem, node: number): string => `\`${cache.system.nodes[node]?.name}\``;
