import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { isChosen } from '../../../language/model/builtins/schedules.ts';
import { Category, Cell, EventCode } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';
import { numberLine } from '../network/links.ts';
import { BurstLoss } from './burst-loss.ts';
import { Reordering } from './reordering.ts';

/** A message about to cross one link, from `at` to `via`. */
export interface LinkTransit {
  readonly slot: number;
  readonly at: number;
  readonly via: number;
  readonly bytes: number;
  readonly linkClass: number;
}

/** An active fault of links, from an action of the scenario or from a fault budget. */
export interface LinkRule {
  /** `hold` keeps messages until the rule is removed. */
  readonly kind: 'loss' | 'duplicate' | 'reorder' | 'slow' | 'delay' | 'hold';
  /** Masks by node. */
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  /** The affected links: from `from` to `to`, between the sets in both directions, or every link with an end in `from`. */
  readonly where: 'along' | 'between' | 'either-end';
  /** Which of the parallel links between two nodes it affects; null for all. */
  readonly copy: number | null;
  /** A probability (`lose`, `duplicate`, `reorder`), a factor (`slow`) or ns (`delay`). */
  readonly amount: number;
  /** The affected message types by deployment. Null affects all messages, including calls and answers. */
  readonly messages: readonly ReadonlySet<number>[] | null;
  /** Absent for the rule of a fault budget. */
  readonly action?: PlainAction;
}

/** The rules that affect requests to services, from one time until the next period. */
export interface RulePeriod {
  readonly from: number;
  readonly rules: readonly LinkRule[];
}

/** The combined effect of all rules on one message. */
interface Effect {
  /** Probability that it survives the rules' losses. */
  survives: number;
  /** Probability that no copy is made. */
  single: number;
  /** Probability that it is not overtaken. */
  inOrder: number;
  factor: number;
  /** In ns. */
  delay: number;
  hold: LinkRule | null;
}

/**
 * Applies link faults other than the link's own loss, duplication and latency. The network calls this class only while
 * it is `active`, which is while a rule exists or if some link has burst loss or reordering.
 */
export class LinkFaults {
  active: boolean;
  /** Requests are sent after the run. It is empty if no rule has affected them. */
  readonly periods: RulePeriod[] = [];
  private readonly rules: LinkRule[] = [];
  private readonly held = new Map<LinkRule, LinkTransit[]>();
  private readonly always: boolean;
  private readonly bursts: BurstLoss;
  private readonly reordering: Reordering;

  constructor(private readonly kernel: Kernel) {
    const { burst, reorder } = kernel.links;
    this.always = burst.some((length) => length > 0) || reorder.some((share) => share > 0);
    this.active = this.always;
    this.bursts = new BurstLoss(kernel.random('bursts'));
    this.reordering = new Reordering(kernel, kernel.random('reordering'));
  }

  add(rule: LinkRule): void {
    this.rules.push(rule);
    this.active = true;
    this.notePeriod(rule);
    this.kernel.networkMonitor?.routesChanged();
  }

  /** Ends a rule, and sends the messages that it held in their original order. */
  remove(rule: LinkRule): void {
    const at = this.rules.indexOf(rule);
    if (at < 0) return;
    this.rules.splice(at, 1);
    this.notePeriod(rule);
    this.kernel.networkMonitor?.routesChanged();
    const held = this.held.get(rule) ?? [];
    this.held.delete(rule);
    for (const { slot, at: node, bytes } of held) {
      const { cells } = this.kernel.store;
      cells[slot << 3] = (cells[slot << 3] as number) & ~EventCode.relay;
      this.kernel.network.forward(slot, node, bytes);
    }
    // Stay active while a message is waiting to be overtaken.
    this.active = this.always || this.rules.length > 0 || this.reordering.isWaiting;
  }

  /** Sends a message over its link, subject to all active faults. */
  cross(passage: LinkTransit): void {
    const { kernel } = this;
    const { links, network } = kernel;
    const { slot, at, linkClass } = passage;
    if (network.isCutOff(slot)) {
      network.drop(slot);
      return;
    }
    const effect = this.effectOn(slot);
    if (effect.hold) {
      this.keep(effect.hold, passage);
      return;
    }
    network.access?.upload(at, passage.bytes);
    if (this.isLost(passage, effect)) {
      network.drop(slot);
      return;
    }
    // A search schedule can reorder any message by itself.
    const keepsOrder = links.fifo[linkClass] === 1 || isChosen(kernel.scenario.schedule);
    const reorder = keepsOrder ? 0 : joint(links.reorder[linkClass] as number, effect.inOrder);
    const copy = network.copyOf(slot, joint(links.duplicate[linkClass] as number, effect.single));
    this.launch(passage, effect, reorder);
    if (copy < 0) return;
    network.copied(copy);
    this.launch({ ...passage, slot: copy }, effect, reorder);
  }

  /** Whether a rule drops every message on some links. */
  get losesAll(): boolean {
    return this.rules.some(({ kind, amount, messages }) => kind === 'loss' && amount >= 1 && messages === null);
  }

  /** The rules that make all messages on their links late. */
  listDelaying(): LinkRule[] {
    return this.rules.filter(({ kind, messages }) => messages === null && (kind === 'slow' || kind === 'delay' || kind === 'hold'));
  }

  /** The extra delay that the rules add to a message, in ns. */
  delayOn(slot: number): number {
    return this.rules.reduce((sum, rule) => (rule.kind === 'delay' && this.affects(rule, slot) ? sum + rule.amount : sum), 0);
  }

  private notePeriod(changed: LinkRule): void {
    if (affectsRequests(changed)) this.periods.push({ from: this.kernel.now, rules: this.rules.filter(affectsRequests) });
  }

  private launch(passage: LinkTransit, { factor, delay }: Effect, reorder: number): void {
    const { slot, at, via, bytes, linkClass } = passage;
    const arrival = this.kernel.network.arrivalOf(slot, at, via, bytes, linkClass, factor, delay);
    this.reordering.place(passage, arrival, reorder);
  }

  private isLost({ slot, at, via, linkClass }: LinkTransit, { survives }: Effect): boolean {
    const { links, network } = this.kernel;
    const share = links.loss[linkClass] as number;
    const length = links.burst[linkClass] as number;
    const inBurst = length > 0 && this.bursts.loses(numberLine(links.nodes, at, via, network.linkCopyOf(slot)), share, length);
    const loss = joint(length > 0 ? 0 : share, survives);
    return inBurst || (loss > 0 && network.lossDraws.chance(loss));
  }

  private keep(rule: LinkRule, passage: LinkTransit): void {
    const held = this.held.get(rule);
    if (held) held.push(passage);
    else this.held.set(rule, [passage]);
  }

  private effectOn(slot: number): Effect {
    const effect: Effect = { survives: 1, single: 1, inOrder: 1, factor: 1, delay: 0, hold: null };
    for (const rule of this.rules) {
      if (!this.affects(rule, slot)) continue;
      const { kind, amount } = rule;
      if (kind === 'loss') effect.survives *= 1 - amount;
      else if (kind === 'duplicate') effect.single *= 1 - amount;
      else if (kind === 'reorder') effect.inOrder *= 1 - amount;
      else if (kind === 'slow') effect.factor *= amount;
      else if (kind === 'delay') effect.delay += amount;
      else if (kind === 'hold') effect.hold ??= rule;
      else kind satisfies never;
    }
    return effect;
  }

  private affects(rule: LinkRule, slot: number): boolean {
    if (!this.matches(rule, slot)) return false;
    if (rule.action) this.kernel.effective.add(rule.action);
    return true;
  }

  private matches(rule: LinkRule, slot: number): boolean {
    const { cells } = this.kernel.store;
    const cell = slot << 3;
    const [head, index] = [cells[cell] as number, cells[cell + Cell.index] as number];
    const [at, via] = [cells[cell + Cell.hop] as number, cells[cell + Cell.node] as number];
    if (!covers(rule, at, via, this.kernel.network.linkCopyOf(slot))) return false;
    if (rule.messages === null) return true;
    return ((head >> 4) & 3) === Category.protocol && rule.messages[head >> 8]?.has(index) === true;
  }
}

/** Requests use connections, which hide duplicates and reordering. */
function affectsRequests({ kind, messages }: LinkRule): boolean {
  return messages === null && kind !== 'duplicate' && kind !== 'reorder';
}

/** Whether a rule concerns one of the links from `at` to `via`. */
export function covers({ from, to, where, copy: only }: LinkRule, at: number, via: number, copy: number): boolean {
  if (only !== null && only !== copy) return false;
  if (where === 'either-end') return from[at] === 1 || from[via] === 1;
  return (from[at] === 1 && to[via] === 1) || (where === 'between' && from[via] === 1 && to[at] === 1);
}

/** The probability that the link or a rule affects a message. `spared` is the probability that no rule does. */
function joint(share: number, spared: number): number {
  return spared === 1 ? share : 1 - (1 - share) * spared;
}
