import { Random } from '../../../base/random.ts';
import type { Hop } from '../../../theory/paths/paths.ts';
import { BurstLoss } from '../faults/burst-loss.ts';
import { covers, type LinkRule, type RulePeriod } from '../faults/link-faults.ts';
import type { Kernel } from '../kernel.ts';
import { numberLine } from '../network/links.ts';
import type { LostMessage } from './lost-messages.ts';

/** What links do to requests besides their usual latency: their own `loss`, and the faults of the run. Times are in ns. */
export class RequestLinks {
  private readonly periods: readonly RulePeriod[];
  private readonly random: Random;
  private readonly bursts: BurstLoss;
  private current = 0;

  private constructor(private readonly kernel: Kernel) {
    this.periods = [{ from: -Infinity, rules: [] }, ...kernel.network.linkFaults.periods];
    this.random = new Random(kernel.seed, 'request links');
    this.bursts = new BurstLoss(this.random);
  }

  /** Null if all links are healthy during the whole run. */
  static of(kernel: Kernel): RequestLinks | null {
    return hasLinkFaults(kernel) ? new RequestLinks(kernel) : null;
  }

  /**
   * How much later than usual a message arrives that is sent at this time.
   * @param route null if it takes a direct link.
   */
  cross(from: number, to: number, route: readonly Hop[] | null, time: number): number | LostMessage {
    const { cost, latency } = this.kernel.links;
    let [now, added] = [time, 0];
    for (const hop of route ?? this.listDirect(from, to)) {
      const released = this.findRelease(hop, now);
      if (released === Infinity) return { kind: 'hold', from, to, hop };
      const rules = this.listRules(hop, released);
      const share = this.drawLoss(hop, rules);
      if (share > 0) return { kind: 'loss', from, to, hop, share };
      const factor = rules.reduce((all, { kind, amount }) => (kind === 'slow' ? all * amount : all), 1);
      const slower = factor === 1 ? 0 : (factor - 1) * (latency[hop.linkClass]?.draw(this.random) ?? 0);
      const later = rules.reduce((sum, { kind, amount }) => (kind === 'delay' ? sum + amount : sum), released - now + slower);
      added += later;
      now += later + (cost[hop.linkClass] ?? 0);
    }
    return added;
  }

  /** No declared link leads to a client that is nowhere, or to a node that has been rebuilt elsewhere. */
  private listDirect(from: number, to: number): Hop[] {
    const { nodes, arcs } = this.kernel.links;
    const isDeclared = Math.min(from, to) >= 0 && Math.max(from, to) < nodes;
    const [start, end] = [from < 0 ? from : from % nodes, to < 0 ? to : to % nodes];
    return from === to ? [] : [{ from: start, to: end, linkClass: isDeclared ? arcs.classOf(from, to) : -1, arc: -1 }];
  }

  /** The share of messages that the link loses, if this one is among them. Otherwise 0. */
  private drawLoss(hop: Hop, rules: readonly LinkRule[]): number {
    const { nodes, loss, burst } = this.kernel.links;
    const [own, length] = [loss[hop.linkClass] ?? 0, burst[hop.linkClass] ?? 0];
    const spared = rules.reduce((all, { kind, amount }) => (kind === 'loss' ? all * (1 - amount) : all), 1);
    if (own === 0 && spared === 1) return 0;
    const line = numberLine(nodes, hop.from, hop.to, this.copyOf(hop));
    const isLost = length > 0 ? this.bursts.loses(line, own, length) : this.random.chance(own);
    return isLost || this.random.chance(1 - spared) ? 1 - (1 - own) * spared : 0;
  }

  /** The first time from this one at which no rule holds a message on the link. It is infinite if one does until the run ends. */
  private findRelease(hop: Hop, time: number): number {
    let released = time;
    while (released < Infinity && this.listRules(hop, released).some(({ kind }) => kind === 'hold'))
      released = this.periods[this.current + 1]?.from ?? Infinity;
    return released;
  }

  /** Requests overlap, so times come only roughly in order. */
  private listRules(hop: Hop, time: number): LinkRule[] {
    const { periods } = this;
    while ((periods[this.current + 1]?.from ?? Number.NaN) <= time) this.current++;
    while (periods[this.current]!.from > time) this.current--;
    const rules = periods[this.current]!.rules.filter((rule) => this.affects(rule, hop));
    for (const { action } of rules) if (action) this.kernel.effective.add(action);
    return rules;
  }

  /** A client that is nowhere counts as one more node, which only a set of all nodes includes. */
  private affects(rule: LinkRule, hop: Hop): boolean {
    if (Math.min(hop.from, hop.to) >= 0) return covers(rule, hop.from, hop.to, this.copyOf(hop));
    const has = (mask: Uint8Array, node: number): boolean => (node < 0 ? !mask.includes(0) : mask[node] === 1);
    const { from, to, where } = rule;
    if (where === 'either-end') return has(from, hop.from) || has(from, hop.to);
    return (has(from, hop.from) && has(to, hop.to)) || (where === 'between' && has(from, hop.to) && has(to, hop.from));
  }

  private copyOf({ arc }: Hop): number {
    return arc < 0 ? 0 : this.kernel.links.arcs.copyOf(arc);
  }
}

export function hasLinkFaults({ network, links }: Kernel): boolean {
  return network.linkFaults.periods.length > 0 || links.loss.some((share) => share > 0);
}
