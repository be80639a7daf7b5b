/* What a design means for each of its parts, whatever the disaster. */
import {
  allEdges,
  allLines,
  type Backup,
  type Calls,
  type Deployment,
  type Design,
  type Edge,
  type Leaf,
  leavesOf,
  type Need,
  named,
  namesOf,
  needsOf,
  nodesOf,
  partsOf,
  reachable,
  requiredLeavesOf,
  targetsOf,
} from '../design.ts';

/** A node, a deployment, an external service or a service. */
export interface Part {
  readonly name: string;
  /** Its node group, or else its own name. */
  readonly store: string;
  readonly needs: readonly Need[];
  readonly startsAfter: readonly Need[];
  /** For a deployment, the `leader needs` of its node group. */
  readonly leaderNeeds: readonly Need[];
  readonly deployment?: Deployment | undefined;
}

/** A way to recover a store, other than waiting. */
export type Route = { readonly takes: number; readonly loses: number } & (
  | { readonly kind: 'promote'; readonly standby: string }
  | { readonly kind: 'restore'; readonly backup: Backup }
  | { readonly kind: 'rebuild'; readonly place: string | null }
);

const running: readonly Edge[] = ['needs', 'verifies'];

export class Layout {
  readonly parts: readonly Part[];
  /** The nodes of each group and deployment. */
  readonly nodes: ReadonlyMap<string, readonly string[]>;
  /** The routes of each store that has any. */
  readonly routes: ReadonlyMap<string, readonly Route[]>;
  /** The needs that have a timer. */
  readonly timed: readonly Need[];
  /** The `serving` needs. One that has an alternative may put no load on its nodes. */
  readonly loads: readonly { readonly leaf: Leaf & { rate: number }; readonly isCertain: boolean }[];
  /** The ways of requests that have no alternatives, each with its `serving` needs. The last of them is on nodes. */
  readonly paths: readonly { readonly rate: number; readonly through: readonly (Leaf & Calls)[] }[];
  /** Lines, and a line for each deployment that another one uses. */
  readonly lines: readonly { readonly edge: Edge | 'uses' | 'restore'; readonly need: Need; readonly names: readonly string[] }[];
  /** For each service, the stores whose losses certainly count against it, and all that may. */
  readonly storesOf: ReadonlyMap<string, { readonly sure: string[]; readonly possible: string[] }>;
  private readonly known = new Map<string, readonly Need[]>();

  constructor(readonly design: Design) {
    const { groups, deployments, externals, services, backups } = design;
    const partOf = (name: string, store = name): Part => ({
      name,
      store,
      needs: needsOf(design, store, running),
      startsAfter: needsOf(design, store, ['starts_after']),
      leaderNeeds: needsOf(design, named(deployments, name)?.group ?? '', ['leader needs']),
      deployment: named(deployments, name),
    });
    const hosted = [...groups.map(({ name }) => ({ name, group: name })), ...deployments];
    this.nodes = new Map(hosted.map(({ name, group }) => [name, nodesOf(named(groups, group)!)]));
    this.parts = [
      ...groups.flatMap((group) => nodesOf(group).map((node) => partOf(node, group.name))),
      ...[...externals, ...deployments, ...services].map(({ name }) => partOf(name)),
    ];
    const stores = namesOf([...groups, ...deployments, ...externals]);
    this.routes = new Map(stores.map((store) => [store, this.routesOf(store)] as const).filter(([, routes]) => routes.length > 0));
    this.storesOf = new Map(services.map(({ name }) => [name, this.storesBehind(name)]));
    this.timed = allLines(design).flatMap(({ need }) => partsOf(need).filter((part) => 'after' in part || 'lasts' in part));
    this.loads = allLines(design).flatMap(({ need }) => {
      const certain = requiredLeavesOf(need.kind === 'grace' ? need.of[0]! : need);
      return leavesOf(need).flatMap((leaf) => (leaf.kind === 'serving' ? { leaf, isCertain: certain.includes(leaf) } : []));
    });
    this.paths = design.traffic.flatMap(({ name, rate }) => this.pathsFrom(name, [], []).map((through) => ({ rate, through })));
    this.lines = [
      ...[...services, ...design.dependencies].flatMap(({ name, lines }) =>
        lines.map(({ edge, need }) => ({ edge: named(backups, name) ? ('restore' as const) : edge, need })),
      ),
      ...deployments.flatMap(({ uses }) => (uses ? { edge: 'uses' as const, need: { kind: 'part' as const, name: uses } } : [])),
    ].map((line) => ({ ...line, names: namesOf(leavesOf(line.need)) }));
  }

  private pathsFrom(service: string, through: readonly (Leaf & Calls)[], above: readonly string[]): (Leaf & Calls)[][] {
    const { design } = this;
    const needed = (name: string) => targetsOf(design, name, [...running, 'prefers']);
    // The load in a cycle is not checked.
    if (above.includes(service) || reachable(needed(service), needed).has(service)) return [];
    const lines = needsOf(design, service, ['needs']).map((need) => (need.kind === 'grace' ? need.of[0]! : need));
    return lines.flatMap(requiredLeavesOf).flatMap((leaf) => {
      const next = leaf.kind === 'called' ? [...through, leaf] : [...through];
      if (named(design.services, leaf.name)) return this.pathsFrom(leaf.name, next, [...above, service]);
      return leaf.kind === 'called' && named(design.groups, leaf.name) ? [next] : [];
    });
  }

  private storesBehind(service: string) {
    const { design } = this;
    const { deployments, standbys, backups } = design;
    const direct = (name: string) =>
      targetsOf(design, name, [...running, 'prefers']).filter((other) => other !== named(deployments, name)?.uses);
    const indirect = (name: string) => [
      ...targetsOf(design, name, allEdges),
      ...namesOf([...standbys, ...backups].filter(({ original }) => original === name)),
      ...backups.flatMap((backup) => (backup.name === name ? backup.keptIn : [])),
    ];
    // A standby that nothing needs loses no write that was acknowledged.
    const needed = reachable([service], (name) => targetsOf(design, name, allEdges));
    const possible = [...reachable([service], indirect)].filter((store) => needed.has(store) || !named(standbys, store));
    // A reader of a standby may miss the writes that its original has lost.
    const read = [...needed, ...[...reachable([service], indirect)].flatMap((name) => targetsOf(design, name, allEdges))];
    possible.push(...reachable(read, (name) => standbys.flatMap((standby) => (standby.name === name ? standby.original : []))));
    return { sure: [...reachable([service], direct)], possible };
  }

  private routesOf(store: string): Route[] {
    const { standbys, backups, rebuilds } = this.design;
    const own = <Copy extends { original: string }>(copies: readonly Copy[]) => copies.filter(({ original }) => original === store);
    return [
      ...own(standbys).flatMap(({ name, lag, takes }): Route[] => [
        { kind: 'promote', standby: name, takes, loses: lag },
        ...this.routesOf(name).map((next) => ({ ...next, takes: next.takes + takes, loses: next.loses + lag })),
      ]),
      ...own(backups).map((backup): Route => ({ kind: 'restore', backup, takes: backup.takes, loses: backup.every })),
      ...own(rebuilds).map(({ place, takes }): Route => ({ kind: 'rebuild', place, takes, loses: 0 })),
    ];
  }

  /** What a copy lacks of a store that is gone. A partition can have kept the writes from it, unless it has no lag. */
  ageOf(loses: number, faults: readonly { origin: string; end: number }[]): number {
    return loses > 0 ? loses + Math.max(0, ...faults.flatMap(({ origin, end }) => (origin === 'partition' ? end : []))) : 0;
  }

  /** The declared dependencies of a store, of its node group and of the deployments that it uses. */
  declaredNeeds(store: string, edges: readonly Edge[]): readonly Need[] {
    const key = `${store} ${edges}`;
    if (!this.known.has(key)) {
      const owners = [...reachable([store], (name) => targetsOf(this.design, name, []))];
      this.known.set(
        key,
        owners.flatMap((owner) => needsOf(this.design, owner, edges)),
      );
    }
    return this.known.get(key)!;
  }

  /** A part, and those that it needs and that need it in turn. */
  cycleOf(part: string): string[] {
    const neededBy = (name: string) => reachable([name], (each) => targetsOf(this.design, each, [...running, 'leader needs']));
    return [...neededBy(part)].filter((other) => neededBy(other).has(part));
  }

  /** The store and the standbys that copy it, directly or not. */
  copiesOf(store: string): Set<string> {
    return reachable([store], (name) => namesOf(this.design.standbys.filter(({ original }) => original === name)));
  }

  /** Whether the file says that it holds data. */
  isDeclaredStore(store: string): boolean {
    const { standbys, backups, models } = this.design;
    const isCorruptible = models.some(({ budgets }) => budgets.some(({ kind, targets }) => kind === 'corrupt' && targets.includes(store)));
    return isCorruptible || [...standbys, ...backups].some(({ original }) => original === store);
  }
}
