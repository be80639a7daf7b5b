import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { listDuctedLinks } from '../../language/model/cut-links.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { type Hop, Paths } from '../../theory/paths/paths.ts';
import { targetsOf } from '../rules/gaps/fault-coverage.ts';
import { boundDelivery, certainDelivery, type Delivery, deliverAll, drawDelivery } from './delivery.ts';

/** A link, and the share of its messages that it loses. A client that is nowhere isn't among the `ends`. */
export interface LossyLink {
  readonly ends: readonly number[];
  readonly share: number;
  /** False if only its own `loss` counts. */
  readonly hasBudget: boolean;
}

type Link = Omit<Hop, 'arc'>;

/** What the `loss` of links and of one fault model does to a message between two nodes. A client that is nowhere is -1. */
export class LossyLinks {
  private readonly paths: Paths;
  private readonly routed = new Map<number, Delivery>();

  private constructor(
    private readonly system: System,
    private readonly model: FaultModel | null,
    private readonly budgets: readonly { readonly probability: number; readonly nodes: ReadonlySet<number> | null }[],
  ) {
    this.paths = new Paths(system.network, system.nodes.length);
  }

  /** Null if no link loses messages. */
  static of(system: System, model: FaultModel | null): LossyLinks | null {
    const budgets = (model?.budgets ?? []).flatMap((budget) =>
      budget.kind === 'loss' && budget.probability > 0
        ? { probability: budget.probability, nodes: budget.nodes && new Set(budget.nodes) }
        : [],
    );
    return budgets.length > 0 || system.network.classes.some(({ loss }) => loss > 0) ? new LossyLinks(system, model, budgets) : null;
  }

  /** Whether the other faults can move messages to other links. `best` then only holds without them. */
  readonly mayReroute: () => boolean = once(() => {
    const { system, model } = this;
    if (system.network.complete || model === null) return false;
    const isRelay = (node: number): boolean => !system.network.hosts?.[node];
    const hitsRelay = model.budgets.some((budget) => !('probability' in budget) && (targetsOf(system, budget)?.some(isRelay) ?? true));
    return hitsRelay || model.cuts !== undefined || listDuctedLinks(system, model).length > 0;
  });

  /** The call takes any of its equal routes, and that decides the route of the answer. */
  measureRoundTrip(from: number, to: number): Delivery {
    if (from === to) return certainDelivery;
    if (!this.isRouted(from, to)) return deliverAll(this.cross(this.findDirect(from, to)), this.cross(this.findDirect(to, from)));
    return getOrInsert(this.routed, from * this.system.nodes.length + to, () => {
      const there = this.paths.foldRoutes(from, to, certainDelivery, (next) =>
        drawDelivery(next.map(([hop, rest]) => [1 / next.length, deliverAll(this.cross(hop), rest)])),
      );
      const back = this.paths.foldRoutes(to, from, certainDelivery, (next) =>
        boundDelivery(next.map(([hop, rest]) => deliverAll(this.cross(hop), rest))),
      );
      // A missing route is judged elsewhere.
      const usual = deliverAll(there ?? certainDelivery, back ?? certainDelivery);
      return this.mayReroute() ? { ...deliverAll(this.worstRoute(), this.worstRoute()), best: usual.best } : usual;
    });
  }

  /** The link that loses most on a usual route between two nodes. Undefined if none loses any. */
  findLossiest(from: number, to: number): LossyLink | undefined {
    const listLinks = (a: number, b: number): readonly Link[] => {
      if (!this.isRouted(a, b)) return [this.findDirect(a, b)];
      const { arcs } = this.paths;
      const deciding = this.paths.reaches(a, b) ? this.paths.listDecidingArcs(a, b) : [];
      return deciding.map((arc) => ({ from: arcs.from[arc]!, to: arcs.to[arc]!, linkClass: arcs.linkClass[arc]! }));
    };
    const links = from === to ? [] : [...listLinks(from, to), ...listLinks(to, from)].map((link) => this.describe(link));
    return links.filter(({ share }) => share > 0).sort((a, b) => b.share - a.share)[0];
  }

  private describe(link: Link): LossyLink {
    const spared = this.measureSpared(link);
    const own = this.system.network.classes[link.linkClass]?.loss ?? 0;
    return { ends: [link.from, link.to].filter((node) => node >= 0), share: 1 - (1 - own) * spared, hasBudget: spared < 1 };
  }

  /** No route takes a link twice, or crosses a relay twice. */
  private readonly worstRoute = once((): Delivery => {
    const { network, nodes } = this.system;
    const { from, to, linkClass, row } = this.paths.arcs;
    const byLink = new Map<number, Delivery>();
    for (const arc of to.keys()) {
      const own = this.cross({ from: from[arc]!, to: to[arc]!, linkClass: linkClass[arc]! });
      byLink.set(row[arc]!, boundDelivery([own, byLink.get(row[arc]!) ?? own]));
    }
    const hops = Math.min(nodes.length - 1, 1 + nodes.filter(({ index }) => !network.hosts?.[index]).length);
    const takeWorst = (bound: keyof Delivery): number =>
      [...byLink.values()]
        .map((each) => each[bound])
        .sort((a, b) => a - b)
        .slice(0, hops)
        .reduce((all, each) => all * each, 1);
    return { best: 1, first: takeWorst('first'), retry: takeWorst('retry') };
  });

  private isRouted(from: number, to: number): boolean {
    return !this.system.network.complete && this.isDeclared(from, to);
  }

  /** A rebuilt node has a place beyond the declared nodes, and no declared links. */
  private isDeclared(from: number, to: number): boolean {
    return Math.min(from, to) >= 0 && Math.max(from, to) < this.system.nodes.length;
  }

  private findDirect(from: number, to: number): Link {
    const findNode = (place: number): number => (place < 0 ? place : place % this.system.nodes.length);
    return { from: findNode(from), to: findNode(to), linkClass: this.isDeclared(from, to) ? this.paths.arcs.classOf(from, to) : -1 };
  }

  /**
   * In Gilbert's model of bursts of mean length L at the mean rate s, a message is lost with the chance 1 − 1/L after a lost one, and
   * s / ((1 − s) L) after a delivered one. Whatever is known about earlier messages, its chance is between the two.
   */
  private cross(link: Link): Delivery {
    const spared = this.measureSpared(link);
    const { loss = 0, burst } = this.system.network.classes[link.linkClass] ?? {};
    const [inBurst, between] = burst ? [1 - 1 / burst, loss / ((1 - loss) * burst)] : [loss, loss];
    const deliver = (lost: number): number => spared * (1 - (loss > 0 ? lost : 0));
    return {
      best: deliver(Math.min(inBurst, between)),
      first: deliver(Math.max(loss, between)),
      retry: deliver(Math.max(inBurst, between)),
    };
  }

  private measureSpared({ from, to }: Link): number {
    const { length } = this.system.nodes;
    const covers = (nodes: ReadonlySet<number> | null): boolean => !nodes || nodes.size === length || nodes.has(from) || nodes.has(to);
    return this.budgets.reduce((all, { probability, nodes }) => (covers(nodes) ? all * (1 - probability) : all), 1);
  }
}
