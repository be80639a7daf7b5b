import type { Resource } from './documents.ts';
import { itemsOf } from './schema.ts';
import { selects } from './selector.ts';
import { type Service, type Workload, wholeOr } from './services.ts';

/** From small to large. */
export const kinds = ['machine', 'zone', 'region'] as const;
export type PlaceKind = (typeof kinds)[number];

const keys: Readonly<Record<PlaceKind, RegExp>> = { machine: /hostname/, zone: /zone/, region: /region/ };

interface Term {
  readonly topologyKey?: unknown;
  readonly labelSelector?: unknown;
  readonly whenUnsatisfiable?: unknown;
  readonly maxSkew?: unknown;
  readonly minDomains?: unknown;
}

/** What binds the scheduler: the pods that it counts, and how many of them it puts into one of so many places. */
interface Rule {
  readonly selector: unknown;
  most(places: number): number;
}

/** Most members that the scheduler may put into one place of a cluster with so many, if it obeys the rules for this kind of place. */
export function mostTogether({ workloads, neighbors, members }: Service, kind: PlaceKind, places: number): number {
  const rules = workloads.map((workload) => rulesOf(workload, kind, neighbors));
  const open = workloads.map(({ resource }) => Math.min(places, placesOpenTo(resource, kind)));
  const alone = workloads.map(({ replicas }, at) => Math.min(replicas, ...(rules[at] ?? []).map((rule) => rule.most(open[at] as number))));
  // Sets that are bound to different places don't meet.
  const bound = workloads.map(({ resource }) => boundTo(resource, kind));
  const meeting = [null, ...new Set(bound.flatMap((names) => [...(names ?? [])]))].map((place) =>
    alone.reduce((sum, count, at) => sum + (bound[at]?.has(place ?? '') === false ? 0 : count), 0),
  );
  const isForAll = ({ selector }: Rule): boolean => workloads.every(({ labels }) => selects(selector, labels));
  const together = rules.every((own) => own.some(isForAll))
    ? rules.map((own, at) => Math.min(...own.filter(isForAll).map((rule) => rule.most(open[at] as number))))
    : [members];
  return Math.min(Math.max(...meeting), Math.max(...together));
}

/**
 * Whether enough copies are up without so many members, all in one of so many zones, and those that are down already. Where products have
 * fewer copies than members, all copies of some piece of data may be there, unless they are known to be in different zones.
 */
export function canLose(
  { members, rule: { copies, needs, areInZones } }: Service,
  lost: number,
  zones: number | null = null,
  down = 0,
): boolean {
  const most = copies < members && areInZones && zones !== null ? Math.ceil(copies / zones) : copies;
  return copies - down - Math.min(lost, most) >= needs;
}

/** Over how many places a service must spread so that it can lose any of them, whatever the scheduler does; null if it never can. */
export function placesNeeded(service: Service, kind: PlaceKind): number | null {
  let needed: number | null = null;
  for (let places = service.members; places > 0; places--) {
    if (!canLose(service, mostTogether(service, kind, places), kind === 'zone' ? places : null)) break;
    needed = places;
  }
  return needed;
}

/** Places that all pods are bound to, and how many members the fullest has at least; null if some pods can run anywhere. */
export function boundPlaces(
  { workloads, members }: Service,
  kind: PlaceKind,
): { readonly names: readonly string[]; readonly fullest: number } | null {
  const bound = workloads.map(({ resource }) => boundTo(resource, kind));
  const names = [...new Set(bound.flatMap((each) => [...(each ?? [])]))].sort();
  if (names.length === 0 || bound.includes(null)) return null;
  const only = names.map((name) =>
    workloads.reduce((sum, { replicas }, at) => sum + (bound[at]?.size === 1 && bound[at].has(name) ? replicas : 0), 0),
  );
  return { names, fullest: Math.max(Math.ceil(members / names.length), ...only) };
}

/** Places that a node selector or a required node affinity leaves to the pods, by name; null for any. */
function boundTo(resource: Resource, kind: PlaceKind): ReadonlySet<string> | null {
  const pod = ['spec', 'template', 'spec'] as const;
  const selected = Object.entries((resource.get(...pod, 'nodeSelector') ?? {}) as Record<string, unknown>)
    .filter(([key]) => keys[kind].test(key))
    .map(([, value]) => new Set([String(value)]));
  const terms = resource.get(...pod, 'affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms');
  // One of the terms must hold, and in it all expressions.
  const alternatives = (Array.isArray(terms) ? (terms as readonly NodeTerm[]) : []).map((term) =>
    common(
      itemsOf(term?.matchExpressions)
        .filter(({ key, operator, values }) => keys[kind].test(String(key)) && operator === 'In' && Array.isArray(values))
        .map(({ values }) => new Set((values as readonly unknown[]).map(String))),
    ),
  );
  const either =
    alternatives.includes(null) || alternatives.length === 0 ? [] : [new Set(alternatives.flatMap((each) => [...(each ?? [])]))];
  return common([...selected, ...either]);
}

interface NodeTerm {
  readonly matchExpressions?: readonly { readonly key?: unknown; readonly operator?: unknown; readonly values?: unknown }[];
}

function common(sets: readonly ReadonlySet<string>[]): ReadonlySet<string> | null {
  const [first, ...others] = sets;
  return first ? new Set([...first].filter((name) => others.every((other) => other.has(name)))) : null;
}

/** A pod that is bound to two machines can't be in three zones. */
function placesOpenTo(resource: Resource, kind: PlaceKind): number {
  const inside = kinds.slice(0, kinds.indexOf(kind) + 1);
  return Math.min(...inside.map((each) => Math.max(1, boundTo(resource, each)?.size ?? Number.POSITIVE_INFINITY)));
}

/** Rules that only ask the scheduler don't count, nor do those for other pods. */
function rulesOf({ resource, labels }: Workload, kind: PlaceKind, neighbors: readonly Workload[]): readonly Rule[] {
  const required = resource.get(
    'spec',
    'template',
    'spec',
    'affinity',
    'podAntiAffinity',
    'requiredDuringSchedulingIgnoredDuringExecution',
  );
  const isMeant = ({ topologyKey, labelSelector }: Term): boolean => keys[kind].test(String(topologyKey)) && selects(labelSelector, labels);
  return [
    ...((Array.isArray(required) ? required : []) as readonly Term[])
      .filter(isMeant)
      .map(({ labelSelector }) => ({ selector: labelSelector, most: () => 1 })),
    ...constraintsOf(resource)
      .filter((term) => isBinding(term) && isMeant(term))
      .map(({ labelSelector, maxSkew, minDomains }) => {
        const skew = Math.max(1, wholeOr(maxSkew, 1));
        // A selector can count pods of other services too, which may then be in all other places.
        const pods = neighbors.reduce((sum, other) => sum + (selects(labelSelector, other.labels) ? other.replicas : 0), 0);
        // The place with the fewest pods has `skew` less than the fullest. Where places are missing, it counts as empty.
        const most = (places: number): number =>
          places < wholeOr(minDomains, 1) ? skew : Math.floor(skew + Math.max(0, pods - skew) / places);
        return { selector: labelSelector, most };
      }),
  ];
}

/** Others only ask the scheduler. */
export function isBinding({ whenUnsatisfiable }: Term): boolean {
  return whenUnsatisfiable !== 'ScheduleAnyway';
}

export function constraintsOf(resource: Resource): readonly Term[] {
  const constraints = resource.get('spec', 'template', 'spec', 'topologySpreadConstraints');
  return Array.isArray(constraints) ? (constraints as readonly Term[]) : [];
}
