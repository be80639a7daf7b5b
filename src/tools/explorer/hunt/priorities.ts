import type { Random } from '../../../base/random.ts';
import { isPlain, type TransitionSystem } from '../transitions/transition-system.ts';
import type { Run } from './runs.ts';

/** How many of the last steps of a run count as recent when a random run continues it. */
const recentSteps = 4;

/**
 * The weights with which a random run chooses its steps. Uniform choices would spend all timeouts at once and favor no node, but
 * deep bugs need lopsided runs. So each run draws its own priorities, as in swarm testing.
 */
export class Priorities {
  private readonly isPlain: boolean;
  private readonly maxKinds: number;
  /** By `kindOf`, drawn when first needed. */
  private ofKind: number[] = [];
  /** By node of the system, its side of an imagined partition. Messages across it wait for as long as anything else can happen. */
  private sides: readonly boolean[] = [];
  private ofDisturbance = 1;
  private ofRecent = 1;
  /** By message, the value of `steps` when it was last sent. */
  private readonly sentAt: number[] = [];
  private steps = 0;

  constructor(
    private readonly model: TransitionSystem,
    private readonly random: Random,
  ) {
    this.isPlain = isPlain(model) && !model.rules;
    this.maxKinds = Math.max(...model.cache.programs.map(({ messages }) => messages.length));
  }

  /** Draws the priorities for a run that continues this one. */
  begin({ trail }: Run): void {
    const { random } = this;
    this.ofKind = [];
    this.ofDisturbance = 1 / (1 << random.nextInt(9));
    this.ofRecent = 1 << (3 * random.nextInt(4));
    this.drawSides();
    this.steps += 1_000;
    for (let at = trail, left = recentSteps; at && left > 0; at = at.parent, left--)
      this.markSent(at.label, this.steps - recentSteps + left);
  }

  /** Takes note of the step that was chosen. */
  follow(label: number): void {
    this.markSent(label, ++this.steps);
    if (this.isDisturbance(label) && this.random.chance(0.25)) this.drawSides();
  }

  /** Whether a step is a timeout, a call or a fault. Between two of them, the protocol should have time to make progress. */
  isDisturbance(label: number): boolean {
    const { actions, outcomes } = this.model.cache;
    const action = outcomes.action[label >>> 1] as number;
    return label !== 0 && (action < actions.firstMessage ? action !== actions.local && action !== actions.recover : (label & 1) === 1);
  }

  /** The type of a step's message, or else its action. It is 0 if time passes. */
  kindOf(label: number): number {
    const { actions, messages, outcomes } = this.model.cache;
    const action = outcomes.action[label >>> 1] as number;
    if (action < actions.firstMessage) return action + 1;
    const message = action - actions.firstMessage;
    return actions.firstMessage + 1 + (messages.deploymentOf[message] as number) * this.maxKinds + (messages.kind[message] as number);
  }

  /** Whether a step from this state only removes a message, and no later step depends on that. */
  isUseless(label: number, from: Int32Array): boolean {
    const { actions, nodeStates, outcomes } = this.model.cache;
    const outcome = label >>> 1;
    if (!this.isPlain || (outcomes.action[outcome] as number) < actions.firstMessage || outcomes.sentCount(outcome) > 0) return false;
    const next = outcomes.nextOf(outcome);
    return next === from[nodeStates.nodeIndex[next] as number] && !outcomes.isAnswering(outcome) && !outcomes.isFailing(outcome);
  }

  weightOf(label: number): number {
    const { actions, messages, outcomes } = this.model.cache;
    const kind = this.kindOf(label);
    this.ofKind[kind] ??= this.random.chance(0.15) ? 1 / 256 : (1 << this.random.nextInt(3)) / 2;
    const weight = this.ofKind[kind];
    if (this.isDisturbance(label)) return weight * this.ofDisturbance;
    const message = (outcomes.action[label >>> 1] as number) - actions.firstMessage;
    if (message < 0) return weight;
    if (this.sides[messages.sender[message] as number] !== this.sides[messages.receiverNode(message)]) return weight / 2 ** 20;
    const age = this.steps - (this.sentAt[message] ?? 0);
    return weight * Math.max(1, this.ofRecent / (1 + age * age));
  }

  private drawSides(): void {
    const { random } = this;
    const { nodes, system } = this.model.cache;
    const apart = random.shuffle([...nodes]).slice(0, random.chance(0.25) ? 0 : 1 + random.nextInt(Math.max(1, nodes.length >> 1)));
    this.sides = system.nodes.map((_, node) => apart.includes(node));
  }

  private markSent(label: number, step: number): void {
    const { messages, outcomes } = this.model.cache;
    for (const message of outcomes.emitted[label >>> 1] as Int32Array) this.sentAt[messages.contentOf(message)] = step;
  }
}
