/* A generated system as plain data. Times are whole seconds, and rates are requests a second. */

export interface Design {
  readonly zones: readonly Zone[];
  readonly domains: readonly Domain[];
  readonly groups: readonly Group[];
  readonly externals: readonly External[];
  readonly deployments: readonly Deployment[];
  readonly services: readonly Service[];
  readonly dependencies: readonly Dependencies[];
  readonly standbys: readonly Standby[];
  readonly backups: readonly Backup[];
  readonly rebuilds: readonly Rebuild[];
  readonly assumptions: readonly Assumption[];
  readonly models: readonly Model[];
  readonly accepts: readonly Accept[];
  readonly traffic: readonly Traffic[];
  readonly scenery: readonly Scenery[];
  /** All links of a whole design, in which each node group says whether it forwards. */
  readonly cables?: readonly Cable[] | undefined;
  /** Chooses among equivalent spellings and orders. 0 is the plainest. */
  readonly spelling: number;
  /** Chooses how `print-parts.ts` spreads the lines over parts and a variant. 0 leaves them in one system. */
  readonly packing: number;
}

/** What can fail and be repaired. */
export interface Fallible {
  readonly name: string;
  readonly rates: { readonly mtbf: number; readonly mttr: number } | null;
  /** Attributes that don't affect a recovery, as text. */
  readonly extras: readonly string[];
}

export interface Zone extends Fallible {
  readonly parent: string | null;
  readonly region: string | null;
}

export interface Domain extends Fallible {
  /** Zones, earlier domains, node groups and links. */
  readonly members: readonly string[];
}

export interface Group extends Fallible {
  readonly size: number;
  /** The innermost zones over which the nodes are placed round-robin. Without any, they are unplaced. */
  readonly zones: readonly string[];
  readonly capacity: number;
  /** The weight of the first node. The others weigh 1. */
  readonly weight: number | null;
}

export const isVirtual = ({ extras }: Group) => extras.includes('virtual: true');

/** A link in both directions. Domains and cuts name it. */
export interface Cable {
  readonly from: string;
  readonly to: string;
  readonly ms: number;
  readonly name: string | null;
  /** The number of parallel links. */
  readonly count: number;
}

export interface External extends Fallible {
  readonly place: string | null;
  readonly failover: number | null;
}

export type ProtocolName = 'Vote' | 'Pair' | 'Steady' | 'Opaque' | 'Front' | 'Etcd' | 'Postgres' | 'SQS' | 'Memorystore';

export interface Deployment {
  readonly name: string;
  readonly protocol: ProtocolName;
  readonly group: string;
  /** The failover time, if the protocol takes one. */
  readonly pause: number;
  readonly uses: string | null;
}

/** A need that names a service, an external service, a deployment or a whole node group. */
export type Leaf = {
  readonly name: string;
  /** Set for `own(GROUP)`: the node group that has this need. */
  readonly owner?: string;
} & (
  | { readonly kind: 'part' | 'all' | 'majority' }
  | { readonly kind: 'atleast' | 'weighted'; readonly count: number }
  /** A percentage of the nodes, or of their weight. */
  | { readonly kind: 'share'; readonly percent: number; readonly isWeighted: boolean }
  | { readonly kind: 'serving'; readonly rate: number }
  /** `serving(ITEM, calls: …)`, of nodes or of anything else. */
  | ({ readonly kind: 'called' } & Calls)
  /** `failover(GROUP, after: …)` */
  | { readonly kind: 'active'; readonly after: number }
);

export interface Calls {
  readonly calls: number;
  /** Limits and costs, as text. */
  readonly extras?: readonly string[];
  /** A node group, and its hits in percent. */
  readonly cache: { readonly name: string; readonly hits: number } | null;
  /** The number of keys, which have the same share unless they are `skewed` by Zipf's law. */
  readonly keys: { readonly count: number; readonly isSkewed: boolean } | null;
}

/** A workload that calls a service. */
export interface Traffic {
  readonly name: string;
  readonly rate: number;
  readonly timeout: number | null;
  readonly retries: number | null;
  readonly extras: readonly string[];
}

export type Need =
  | Leaf
  | { readonly kind: 'some'; readonly of: readonly Need[]; readonly count: number }
  | { readonly kind: 'failover'; readonly of: readonly Need[]; readonly after: number }
  | { readonly kind: 'grace'; readonly of: readonly Need[]; readonly lasts: number };

export type Edge = 'needs' | 'prefers' | 'starts_after' | 'verifies' | 'leader needs';

export interface Line {
  readonly edge: Edge;
  readonly need: Need;
}

export interface Goal {
  readonly model: string;
  readonly rto: number | null;
  readonly rpo: number | null;
}

export interface Service {
  readonly name: string;
  readonly lines: readonly Line[];
  readonly survives: readonly Goal[];
  /** In percent. */
  readonly availability: string | null;
  readonly downtime: number | null;
  /** Goals for latency and utilization, as text. */
  readonly loadGoals: readonly string[];
  /** Both sides are node groups. */
  readonly serves: { readonly side: string; readonly from: string | null } | null;
}

export interface Dependencies {
  /** A node group, a deployment or a backup. */
  readonly name: string;
  readonly lines: readonly Line[];
}

export interface Standby {
  readonly name: string;
  readonly original: string;
  readonly lag: number;
  readonly takes: number;
}

export interface Backup {
  readonly name: string;
  readonly original: string;
  readonly keptIn: string;
  readonly every: number;
  readonly takes: number;
}

export interface Rebuild {
  readonly original: string;
  readonly place: string | null;
  readonly takes: number;
}

export interface Assumption {
  readonly name: string;
  readonly maxLag: number | null;
  readonly failover: number | null;
}

export interface Model {
  readonly name: string;
  readonly budgets: readonly Budget[];
}

export interface Budget {
  readonly kind:
    | 'crash'
    | 'outage'
    | 'rolling'
    | 'omission'
    | 'timing'
    | 'byzantine'
    | 'corrupt'
    | 'partition'
    | 'cut'
    | 'loss'
    | 'duplicate';
  readonly count: number;
  /** A percentage of the weight of its groups, which then limits the faults besides `count`. */
  readonly stake?: number;
  /** Whether it counts zones, domains and external services rather than nodes. */
  readonly isOfPlaces: boolean;
  /** Without any, it is about all nodes or all innermost zones. */
  readonly targets: readonly string[];
  readonly recovers: boolean | null;
  readonly loses: 'all' | 'unsynced' | null;
  /** The longest pause of a timing budget, or the `for` of a partition, a crash or an outage. */
  readonly length: number | null;
  readonly extras: readonly string[];
}

export interface Accept {
  readonly outcome: 'stops' | 'lost_writes' | 'data_loss';
  readonly name: string;
  readonly under: string | null;
}

/** A line that the reference doesn't interpret. */
export interface Scenery {
  readonly text: string;
  /** How it can make things worse than the reference says. It never makes them better. */
  readonly doubt: string | null;
}

export const named = <Item extends { readonly name: string }>(items: readonly Item[], name: string | null) =>
  items.find((item) => item.name === name);

export const namesOf = (items: readonly { readonly name: string }[]) => items.map(({ name }) => name);

export const partsOf = (need: Need): Need[] => [need, ...('of' in need ? need.of.flatMap(partsOf) : [])];

export const leavesOf = (need: Need): Leaf[] => ('of' in need ? need.of.flatMap(leavesOf) : [need]);

/** The leaves without which the need can't be met. */
export function requiredLeavesOf(need: Need): Leaf[] {
  if (!('of' in need)) return [need];
  return need.kind === 'some' && need.count >= need.of.length ? need.of.flatMap(requiredLeavesOf) : [];
}

export const ownersOf = (design: Design): Dependencies[] => [...design.services, ...design.dependencies];

export const allLines = (design: Design) => ownersOf(design).flatMap(({ lines }) => lines);

export function withLines(design: Design, change: (lines: readonly Line[], owner: string) => readonly Line[]): Design {
  const changed = <Owner extends Dependencies>(owner: Owner) => ({ ...owner, lines: change(owner.lines, owner.name) });
  return { ...design, services: design.services.map(changed), dependencies: design.dependencies.map(changed) };
}

export function needsOf(design: Design, name: string, edges: readonly Edge[]): Need[] {
  const needs: Need[] = [];
  for (const owner of ownersOf(design))
    if (owner.name === name) for (const { edge, need } of owner.lines) if (edges.includes(edge)) needs.push(need);
  return needs;
}

/** The start, and whatever can be reached from it. */
export function reachable(start: readonly string[], next: (name: string) => readonly string[]): Set<string> {
  const found = new Set(start);
  for (const name of found) for (const other of next(name)) found.add(other);
  return found;
}

/** What the lines of these kinds name, and for a deployment its node group and the deployment that it uses. */
export function targetsOf(design: Design, name: string, edges: readonly Edge[]): string[] {
  const { group, uses } = named(design.deployments, name) ?? {};
  return [...namesOf(needsOf(design, name, edges).flatMap(leavesOf)), ...(group ? [group] : []), ...(uses ? [uses] : [])];
}

export const allEdges: readonly Edge[] = ['needs', 'prefers', 'starts_after', 'verifies', 'leader needs'];

/** The innermost zones of a zone, or of the whole system. */
export function innermostZones({ zones }: Pick<Design, 'zones'>, zone: string | null = null): string[] {
  const inner = zones.filter(({ parent }) => parent === zone);
  if (inner.length === 0) return zone === null ? [] : [zone];
  return inner.flatMap(({ name }) => innermostZones({ zones }, name));
}

export const labelOf = (domain: string) => (domain === 'pipe' ? 'duct' : 'provider');

export const nodesOf = ({ name, size }: Group) => Array.from({ length: size }, (_, at) => (size === 1 ? name : `${name}[${at}]`));

export const isRouter = ({ extras }: Group) => extras.includes('forwards: true');

/** The node groups on which no deployment runs. */
export const plainGroupsOf = ({ groups, deployments }: Design) =>
  namesOf(groups).filter((name) => !deployments.some(({ group }) => group === name));

export const storesOf = (design: Design) => [...plainGroupsOf(design), ...namesOf(design.deployments), ...namesOf(design.externals)];
