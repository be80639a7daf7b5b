import type { MessageRules } from '../properties/exploration-rules.ts';
import type { StateBuilder } from './state-builder.ts';
import type { TransitionSystem } from './transition-system.ts';

/**
 * The loss of a message as a transition. Usually a lost message simply stays in flight forever. That doesn't work for an instant message,
 * or for one that a condition can see.
 */
export class MessageLosses {
  /** By message, the outcome that stands for its loss. */
  private readonly outcomes: number[] = [];

  constructor(
    private readonly model: TransitionSystem,
    private readonly rules: MessageRules,
    private readonly state: StateBuilder,
    private readonly emit: (length: number, label: number) => void,
  ) {}

  /** Emits the losses of the current state. With `onlyDue`, only instant messages can be lost. */
  expand(onlyDue: boolean): void {
    const { rules } = this;
    const { current, length } = this.state;
    const { cache, layout } = this.model;
    const { messages, nodeStates } = cache;
    for (let slot = layout.head; slot < length; slot++) {
      const message = current[slot] as number;
      if (!messages.mayBeLost[message] && nodeStates.isUp(current[messages.receiver[message] as number] as number)) continue;
      if (slot > layout.head && message === current[slot - 1]) continue;
      if (onlyDue ? rules.isDue(current, message) : rules.isObserved(message)) this.lose(slot, message);
    }
  }

  private lose(slot: number, message: number): void {
    const { state } = this;
    const { cache, layout } = this.model;
    const { channel, isCut, position } = cache.messages;
    const next = state.copy();
    let length = layout.head;
    for (let i = layout.head; i < state.length; i++) {
      const other = next[i] as number;
      // A crash cuts off the end of a FIFO channel.
      const isBehind = channel[other] === channel[message] && (position[other] as number) > (position[message] as number);
      if (i !== slot && !(isBehind && isCut[message] && isCut[other])) next[length++] = other;
    }
    if (state.hasChannels) length = state.compactChannels(-1, length);
    state.updateObligations(false, length);
    this.emit(length, 2 * this.outcomeOf(message));
  }

  private outcomeOf(message: number): number {
    const { cache } = this.model;
    const { messages } = cache;
    const [from, to] = [messages.sender[message] as number, messages.receiverNode(message)];
    const event = { kind: 'lost message', name: messages.typeOf(message).name, from, to } as const;
    if (cache.clock) return cache.faultOutcome(event, this.state.moment);
    this.outcomes[message] ??= cache.faultOutcome(event, 0);
    return this.outcomes[message];
  }
}
