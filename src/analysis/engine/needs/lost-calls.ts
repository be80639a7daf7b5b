import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { Work } from '../../../base/work.ts';
import { linksAmong, listLinksIn } from '../../../language/model/cut-links.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { type Arcs, arcsOf } from '../../../theory/paths/arcs.ts';
import { type Hop, Paths } from '../../../theory/paths/paths.ts';
import { withDomains } from '../../../theory/quorums/domain-faults.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import { boundReroute } from '../../facts/links.ts';
import type { Caller, CallingNode } from '../../needs/callers.ts';
import type { FaultWitness } from '../assessment.ts';
import type { CallerOutage } from '../caller-outages.ts';

/*
 * A route loses messages until the `reroute` of its broken link has passed, and for good if it crosses a relay that omits or is
 * Byzantine. All faults begin at once, which is the worst order. The search picks a target that still answers, and branches on the
 * faults that hit it or its routes, because no other fault changes them.
 */

/** The route from one node to another still takes the link between the two `ends`. */
export interface DeadRoute {
  readonly from: number;
  readonly to: number;
  readonly ends: readonly [number, number];
  /** In ns. Infinity if the second end drops the messages. */
  readonly reroute: number;
}

interface Failure {
  readonly id: number;
  /** The failures of one budget share this. */
  readonly allowance: { readonly count: number; readonly id: number };
  readonly kind: 'crash' | 'outage' | 'cut' | 'omission' | 'byzantine';
  readonly nodes: readonly number[];
  readonly links: readonly LinkId[];
  readonly zone: number;
}

/** What some failures do. Routes notice the `broken` arcs in time, but never the `silent` nodes. */
interface Damage {
  readonly failed: ReadonlySet<number>;
  readonly silent: ReadonlySet<number>;
  readonly broken: readonly number[];
}

/** What the routes to one target and back do at some moment. */
type Contact =
  | { readonly kind: 'none' }
  | { readonly kind: 'lost'; readonly route: DeadRoute }
  | { readonly kind: 'works'; arcs: number[] };

const stepsPerArc = 10;

/** Searches one fault model for routes that lose a caller's messages for longer than some time. Times are in ns. */
export class LostCalls {
  private readonly served = new Set<string>();
  private readonly failures = once((): FailureIndex => new FailureIndex(this.system, this.model));

  constructor(
    private readonly system: System,
    private readonly model: FaultModel,
    private readonly beyond: number,
  ) {}

  /** Faults that leave no route at all don't count. Throws OutOfWork. */
  find(caller: Caller, createWork: () => Work): CallerOutage | null {
    const { system, model, beyond } = this;
    const mayOmit = model.budgets.some((budget) => isSilent(budget) && 'count' in budget && budget.count > 0);
    if (system.network.complete || (boundReroute(system) <= beyond && !mayOmit)) return null;
    const routes = new Routes(system, caller.callee !== null, createWork());
    for (const call of caller.calls) {
      const key = `${routes.isTwoWay} ${call.targets} ${this.describeLinks(call.from)}`;
      const found = this.served.has(key) ? null : this.search(call, routes);
      if (found) return found;
      this.served.add(key);
    }
    return null;
  }

  private search(call: CallingNode, routes: Routes): CallerOutage | null {
    const sets = new Map<string, readonly Failure[]>([['', []]]);
    for (const chosen of sets.values()) {
      const damage = this.failures().toDamage(chosen);
      const arcs = routes.findWorking(call, damage, this.beyond);
      const end = arcs === null && routes.findEnd(call, damage, this.beyond);
      if (end) return { ...call, ...this.toWitness(chosen), time: end.reroute, route: end };
      for (const failure of this.failures().listHitting(arcs ?? [])) {
        routes.work.spend(stepsPerArc);
        const used = chosen.filter(({ allowance }) => allowance === failure.allowance).length;
        if (used >= failure.allowance.count || failure.nodes.includes(call.from) || chosen.includes(failure)) continue;
        const larger = [...chosen, failure].sort((a, b) => a.id - b.id);
        sets.set(`${larger.map(({ id }) => id)}`, larger);
      }
    }
    return null;
  }

  /** Equal for the nodes whose routes fail alike. Among equal routes, each node has its own. */
  private describeLinks(node: number): string {
    const { isMultipath, copy } = this.system.network;
    return isMultipath || copy ? `${node}` : this.failures().describeAround(node);
  }

  private toWitness(chosen: readonly Failure[]): FaultWitness {
    const listNodes = (kind: Failure['kind']): number[] =>
      chosen.flatMap((each) => (each.kind === kind ? each.nodes : [])).sort((a, b) => a - b);
    const outages = chosen.flatMap(({ kind, zone }) => (kind === 'outage' ? zone : []));
    const faults = {
      ...noFaults,
      crashed: listNodes('crash'),
      omitting: listNodes('omission'),
      byzantine: listNodes('byzantine'),
      outages,
    };
    const cut = chosen.flatMap(({ kind, links }) => (kind === 'cut' ? links : []));
    return { faults: withDomains(this.system, this.model, faults), ...(cut.length > 0 && { cut }) };
  }
}

function isSilent({ kind }: { readonly kind: string }): boolean {
  return kind === 'omission' || kind === 'byzantine';
}

/** The routes of calling nodes at some time after the faults. Every method can throw OutOfWork. */
class Routes {
  private readonly known = new Map<string, Paths>();
  private readonly arcs: Arcs;

  constructor(
    private readonly system: System,
    readonly isTwoWay: boolean,
    readonly work: Work,
  ) {
    this.arcs = arcsOf(system.network, system.nodes.length);
  }

  /** The arcs on which the contact with the first target that answers depends. Null if none does. */
  findWorking({ from, targets }: CallingNode, damage: Damage, time: number): number[] | null {
    for (const to of targets) {
      const contact = this.findContact(from, to, damage, time);
      if (contact.kind === 'works') return contact.arcs;
    }
    return null;
  }

  /** The dead route that recovers first, for a node that has no contact at `start`. Null if no target is left. */
  findEnd({ from, targets }: CallingNode, damage: Damage, start: number): DeadRoute | null {
    const ends = targets.flatMap((to): DeadRoute | [] => {
      let last: DeadRoute | null = null;
      while (last?.reroute !== Infinity) {
        const contact = this.findContact(from, to, damage, last?.reroute ?? start);
        if (contact.kind === 'none') return [];
        if (contact.kind === 'works') break;
        last = contact.route;
      }
      return last ?? [];
    });
    return ends.reduce<DeadRoute | null>((first, each) => (first && first.reroute <= each.reroute ? first : each), null);
  }

  private findContact(caller: number, target: number, damage: Damage, time: number): Contact {
    if (damage.failed.has(target)) return { kind: 'none' };
    const paths = this.avoid(damage.broken.filter((arc) => this.rerouteOf(arc) <= time));
    const pairs = [[caller, target] as const, ...(this.isTwoWay ? [[target, caller] as const] : [])];
    const taken = pairs.map(([from, to]) => ({ from, to, hops: paths.findRoute(from, to) }));
    if (taken.some(({ hops }) => hops === null)) return { kind: 'none' };
    const arcs: number[] = [];
    let silent: DeadRoute | null = null;
    for (const { from, to, hops } of taken) {
      const own = (hops as Hop[]).map(({ arc }) => arc);
      const deciding = [...own, ...paths.listDecidingArcs(from, to)];
      this.work.spend(stepsPerArc * deciding.length);
      const describe = (arc: number, reroute: number): DeadRoute => ({
        from,
        to,
        ends: [this.arcs.from[arc]!, this.arcs.to[arc]!],
        reroute,
      });
      const [broken] = own.filter((arc) => damage.broken.includes(arc)).sort((a, b) => this.rerouteOf(a) - this.rerouteOf(b));
      if (broken !== undefined) return { kind: 'lost', route: describe(broken, this.rerouteOf(broken)) };
      // Any of the equal routes may be the one that a message takes.
      const dropping = (paths.network.isMultipath ? deciding : own).find((arc) => damage.silent.has(this.arcs.to[arc]!));
      if (dropping !== undefined) silent ??= describe(dropping, Infinity);
      arcs.push(...deciding);
    }
    return silent ? { kind: 'lost', route: silent } : { kind: 'works', arcs };
  }

  private avoid(arcs: readonly number[]): Paths {
    this.work.spend(stepsPerArc + arcs.length);
    return getOrInsert(this.known, `${arcs}`, () => {
      const avoided = new Set(arcs);
      this.work.spend(this.arcs.to.length);
      return new Paths(this.system.network, this.system.nodes.length, { isCut: (arc) => avoided.has(arc) }, this.work);
    });
  }

  private rerouteOf(arc: number): number {
    return this.system.network.classes[this.arcs.linkClass[arc]!]!.reroute ?? 0;
  }
}

/** The single failures that a fault model allows, by the nodes and arcs that they hit. */
class FailureIndex {
  private readonly ofNode = new Map<number, Failure[]>();
  private readonly ofArc = new Map<number, Failure[]>();
  private readonly arcs: Arcs;

  constructor(system: System, model: FaultModel) {
    this.arcs = arcsOf(system.network, system.nodes.length);
    for (const failure of listFailures(system, model)) {
      for (const node of failure.nodes) getOrInsert(this.ofNode, node, () => []).push(failure);
      for (const arc of this.listArcs(failure.links)) getOrInsert(this.ofArc, arc, () => []).push(failure);
    }
  }

  /** Those of the arcs and of their far ends. */
  listHitting(arcs: readonly number[]): Set<Failure> {
    return new Set(arcs.flatMap((arc) => [...(this.ofNode.get(this.arcs.to[arc]!) ?? []), ...(this.ofArc.get(arc) ?? [])]));
  }

  toDamage(chosen: readonly Failure[]): Damage {
    const stopping = chosen.filter((failure) => !isSilent(failure));
    const broken = stopping.flatMap(({ nodes, links }) => [...nodes.flatMap((node) => this.listEntering(node)), ...this.listArcs(links)]);
    return {
      failed: new Set(chosen.flatMap(({ nodes }) => nodes)),
      silent: new Set(chosen.filter(isSilent).flatMap(({ nodes }) => nodes)),
      broken,
    };
  }

  /** The links of a node, what can cut them, and the zones that fail with it. */
  describeAround(node: number): string {
    const { from, to, linkClass, starts } = this.arcs;
    const describe = (failures: readonly Failure[] = []): string => `${failures.map(({ allowance, zone }) => `${allowance.id}.${zone}`)}`;
    const leaving = Array.from({ length: starts[node + 1]! - starts[node]! }, (_, at) => starts[node]! + at);
    const links = [
      ...leaving.map((arc) => `>${to[arc]}:${linkClass[arc]}:${describe(this.ofArc.get(arc))}`),
      ...this.listEntering(node).map((arc) => `<${from[arc]}:${linkClass[arc]}:${describe(this.ofArc.get(arc))}`),
    ];
    return `${links.join(' ')} ${describe(this.ofNode.get(node))}`;
  }

  private listEntering(node: number): number[] {
    const { entering, enteringStarts } = this.arcs;
    return [...entering.subarray(enteringStarts[node], enteringStarts[node + 1])];
  }

  private listArcs(links: readonly LinkId[]): number[] {
    return links.flatMap((link) => this.arcs.listDirections(link));
  }
}

function listFailures(system: System, { budgets, cuts = [] }: FaultModel): Failure[] {
  type Hit = Omit<Failure, 'id' | 'allowance'>;
  const plain = { nodes: [], links: [], zone: -1 };
  const ofBudgets = budgets.flatMap((budget): { count: number; hits: Hit[] } | [] => {
    if (budget.kind === 'outage') {
      const toHit = (zone: number): Hit => ({ kind: 'outage', nodes: system.zones[zone]!.nodes, links: listLinksIn(system, [zone]), zone });
      return { count: budget.count, hits: budget.zones.map(toHit) };
    }
    const { kind } = budget;
    if (kind !== 'crash' && kind !== 'omission' && kind !== 'byzantine') return [];
    const { count, nodes, whole } = budget;
    if (!whole) return { count, hits: nodes.map((node) => ({ ...plain, kind, nodes: [node] })) };
    const allowed = new Set(nodes);
    const toHit = (zone: number): Hit => ({ ...plain, kind, zone, nodes: system.zones[zone]!.nodes.filter((node) => allowed.has(node)) });
    return { count: whole.count, hits: whole.zones.map(toHit) };
  });
  const ofCuts = cuts.map(({ count, links, nodes }) => ({
    count,
    hits: (links ?? linksAmong(system, nodes)).map((link): Hit => ({ ...plain, kind: 'cut', links: [link] })),
  }));
  const failures = [...ofBudgets, ...ofCuts].flatMap(({ count, hits }, id) => {
    const allowance = { count, id };
    return hits.map((hit) => ({ ...hit, allowance }));
  });
  return failures.map((failure, id) => ({ ...failure, id }));
}
