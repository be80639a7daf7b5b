import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Work } from '../../../base/work.ts';
import { keepRows } from '../../../language/model/network/link-id.ts';
import type { System } from '../../../language/model/system.ts';
import { type Arcs, arcsOf } from '../../../theory/paths/arcs.ts';
import { type Hop, Paths } from '../../../theory/paths/paths.ts';
import type { CallingNode, DeadRoute } from '../../needs/callers.ts';
import type { Enough } from '../../services/support.ts';
import { type Damage, listEntering } from '../situations/failures.ts';

/** What the routes to one target and back do at some moment. */
type Contact =
  { readonly kind: 'none' } | { readonly kind: 'lost'; readonly route: DeadRoute } | { readonly kind: 'works'; arcs: number[] };

/** The nodes that are enough for the callee to serve at a target. */
type FindNeeds = (target: number) => Enough;

const stepsPerArc = 10;

/** The routes of calling nodes at some time after the faults. Every method can throw OutOfWork. */
export class CallerRoutes {
  private readonly known = new Map<string, Paths>();
  private readonly arcs: Arcs;

  constructor(
    private readonly system: System,
    private readonly isTwoWay: boolean,
    readonly work: Work,
  ) {
    this.arcs = arcsOf(system.network, system.nodes.length);
  }

  /** The arcs on which the contact with the first target that answers depends. Null if none does. */
  findWorking({ from, targets }: CallingNode, damage: Damage, time: number, findNeeds: FindNeeds): number[] | null {
    for (const to of targets) {
      const contact = this.findContact(from, to, damage, time);
      if (contact.kind !== 'works') continue;
      const needs = findNeeds(to);
      if (needs) return [...contact.arcs, ...this.listArcsAmong(needs)];
    }
    return null;
  }

  /** The dead route that recovers first, for a node that has no contact at `start`. Null if no target is left. */
  findEnd({ from, targets }: CallingNode, damage: Damage, start: number, findNeeds: FindNeeds): DeadRoute | null {
    const ends = targets.flatMap((to): DeadRoute | [] => {
      let last: DeadRoute | null = null;
      while (last?.reroute !== Infinity) {
        const contact = this.findContact(from, to, damage, last?.reroute ?? start);
        if (contact.kind === 'none') return [];
        if (contact.kind === 'works') break;
        last = contact.route;
      }
      return last && findNeeds(to) ? last : [];
    });
    return ends.reduce<DeadRoute | null>((first, each) => (first && first.reroute <= each.reroute ? first : each), null);
  }

  removeLinks({ failed, broken }: Damage): System {
    const { system, arcs, work } = this;
    const { from, to } = system.network;
    const rows = new Set(broken.map((arc) => arcs.row[arc]));
    work.spend(stepsPerArc * from.length);
    return { ...system, network: keepRows(system.network, (row) => !rows.has(row) && !failed.has(from[row]!) && !failed.has(to[row]!)) };
  }

  private listArcsAmong(nodes: readonly number[]): number[] {
    const among = new Set(nodes);
    return [...among].flatMap((node) => listEntering(this.arcs, node).filter((arc) => among.has(this.arcs.from[arc]!)));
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
      // Any of the equal routes may be the one that a message takes.
      const possible = paths.hasEqualRoutes ? deciding : own;
      const [broken] = possible.filter((arc) => damage.broken.includes(arc)).sort((a, b) => this.rerouteOf(a) - this.rerouteOf(b));
      if (broken !== undefined) return { kind: 'lost', route: describe(broken, this.rerouteOf(broken)) };
      const dropping = possible.find((arc) => damage.silent.has(this.arcs.to[arc]!));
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
