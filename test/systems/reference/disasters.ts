/* Every set of faults that a fault model allows, and what it reaches. */
import { type Budget, type Design, innermostZones, isVirtual, type Model, named, namesOf, nodesOf, reachable } from '../design.ts';

/** A time in seconds that is longer than any goal. */
export const long = 10_000;

export interface Fault {
  /** A node, a zone, a domain, an external service, or a corrupted store. */
  readonly target: string;
  readonly effect: 'unreachable' | 'stopped' | 'destroyed' | 'corrupted';
  readonly end: number;
  /** The kind and the attributes of its budget. */
  readonly origin: string;
}

export interface Disaster {
  readonly faults: readonly Fault[];
  readonly partition: { readonly sides: readonly (readonly string[])[]; readonly heals: number } | null;
}

export const allNodes = (design: Design) => design.groups.flatMap(nodesOf);
export const allMachines = (design: Design) => design.groups.filter((group) => !isVirtual(group)).flatMap(nodesOf);

function remembered<Value>(compute: (design: Design, name: string) => Value): typeof compute {
  const known = new WeakMap<Design, Map<string, Value>>();
  return (design, name) => {
    const values = known.get(design) ?? new Map<string, Value>();
    if (!values.has(name)) known.set(design, values.set(name, compute(design, name)));
    return values.get(name)!;
  };
}

/** The target of a fault, and the zones, domains and node groups that it includes. */
const includedIn = remembered(({ zones, domains }, target) =>
  reachable([target], (name) => named(domains, name)?.members ?? namesOf(zones.filter(({ parent }) => parent === name))),
);

export const nodesIn = remembered((design, target) => {
  const included = includedIn(design, target);
  return design.groups.flatMap((group) =>
    nodesOf(group).filter((node, at) => [node, group.name, group.zones[at % group.zones.length]].some((name) => included.has(name!))),
  );
});

export const zonesIn = remembered((design, place) => innermostZones(design).filter((zone) => includedIn(design, place).has(zone)));

/** The nodes, places and external services that these faults take out together. */
export function reachOf(design: Design, faults: readonly Fault[]): Set<string> {
  const whole = faults.filter(({ effect }) => effect !== 'unreachable');
  const places = new Set(whole.flatMap(({ target }) => [...includedIn(design, target)].filter((name) => !named(design.groups, name))));
  for (const { name } of [...design.zones, ...design.domains]) {
    const zones = zonesIn(design, name);
    if (zones.length > 0 && zones.every((zone) => places.has(zone))) places.add(name);
  }
  const externals = design.externals.filter(({ place }) => places.has(place!));
  return new Set([...places, ...namesOf(externals), ...faults.flatMap(({ target }) => nodesIn(design, target))]);
}

export function repairTimeOf({ zones, domains, externals, groups }: Design, target: string): number {
  const fallible = named([...zones, ...domains, ...externals], target) ?? groups.find((group) => nodesOf(group).includes(target));
  return fallible?.rates?.mttr ?? long;
}

/** Null if the budget takes nothing out. */
function faultOf(design: Design, { kind, recovers, loses, length }: Budget, target: string): Fault | null {
  const origin = `${kind} ${recovers} ${loses} ${length}`;
  switch (kind) {
    case 'crash':
    case 'outage':
      if (!recovers && length === null) return { target, origin, effect: 'destroyed', end: Infinity };
      return { target, origin, effect: loses === 'all' ? 'destroyed' : 'stopped', end: length ?? repairTimeOf(design, target) };
    case 'rolling':
      return { target, origin, effect: 'stopped', end: repairTimeOf(design, target) };
    case 'omission':
    case 'byzantine':
      return { target, origin, effect: 'unreachable', end: Infinity };
    case 'timing':
      return length === null ? null : { target, origin, effect: 'unreachable', end: length };
    case 'corrupt':
      return { target, origin, effect: 'corrupted', end: Infinity };
    case 'partition':
    case 'cut':
    case 'loss':
    case 'duplicate':
      return null;
  }
}

function candidatesOf(design: Design, { kind, isOfPlaces, targets }: Budget): readonly string[] {
  if (targets.length === 0) return isOfPlaces ? innermostZones(design) : allMachines(design);
  if (isOfPlaces || kind === 'corrupt') return targets;
  return targets.flatMap((target) => nodesIn(design, target)).filter((node) => allMachines(design).includes(node));
}

export function subsets<Item>(items: readonly Item[], most: number): Item[][] {
  if (most === 0) return [[]];
  return [[], ...items.flatMap((item, at) => subsets(items.slice(at + 1), most - 1).map((rest) => [item, ...rest]))];
}

/** The sets of failures that a budget allows. */
export function listAllowed<Item>(design: Design, budget: Budget, items: readonly Item[], nodeOf: (item: Item) => string): Item[][] {
  const { count, stake, targets } = budget;
  if (stake === undefined) return subsets(items, count);
  const weightOf = (node: string) => design.groups.find((group) => nodesOf(group)[0] === node)?.weight ?? 1;
  const weigh = (nodes: readonly string[]) => nodes.reduce((sum, node) => sum + weightOf(node), 0);
  const total = weigh(targets.flatMap((target) => nodesIn(design, target)));
  return subsets(items, items.length).filter((set) => 100 * weigh(set.map(nodeOf)) <= stake * total);
}

/** A budget lets all nodes of its places freeze, lie or drop messages, so any of them may also keep working. */
function partsOf(design: Design, { isOfPlaces }: Budget, faults: Fault[]): Fault[][] {
  const [first] = faults;
  if (!isOfPlaces || first?.effect !== 'unreachable') return [faults];
  const nodes = [...new Set(faults.flatMap(({ target }) => nodesIn(design, target)))];
  return subsets(nodes, nodes.length).flatMap((some) => (some.length === 0 ? [] : [some.map((target) => ({ ...first, target }))]));
}

function partitionsOf(design: Design, { budgets }: Model): Disaster['partition'][] {
  const budget = budgets.find(({ kind }) => kind === 'partition');
  if (budget === undefined) return [null];
  const nodes = allNodes(design);
  return subsets(nodes.slice(1), nodes.length).map((side) =>
    side.length === 0 ? null : { sides: [side, nodes.filter((node) => !side.includes(node))], heals: budget.length ?? Infinity },
  );
}

/** Beyond this many disasters in a fault model, the reference tries a sample, and so knows only lower bounds. */
const mostDisasters = 64;

export function disastersOf(design: Design, model: Model): { disasters: Disaster[]; isSample: boolean } {
  let sets: Fault[][] = [[]];
  for (const budget of model.budgets) {
    const faults = candidatesOf(design, budget).flatMap((target) => faultOf(design, budget, target) ?? []);
    const choices = listAllowed(design, budget, faults, ({ target }) => target).flatMap((chosen) => partsOf(design, budget, chosen));
    sets = sets.flatMap((set) => choices.map((more) => [...set, ...more]));
  }
  const all = partitionsOf(design, model).flatMap((partition) => sets.map((faults) => ({ faults, partition })));
  if (all.length <= mostDisasters) return { disasters: all, isSample: false };
  const sample = Array.from({ length: mostDisasters / 2 }, (_, at) => all[(at * 7919) % all.length]!);
  return { disasters: sample, isSample: true };
}

const keyWith = ({ faults, partition }: Disaster, detail: (fault: Fault) => string, heals = '') =>
  `${[...new Set(faults.map(detail))].sort().join(', ')}${partition ? ` | ${partition.sides[0]} cut off ${heals}` : ''}`;

/** Equal for disasters that are certainly the same. */
export const keyOf = (disaster: Disaster) =>
  keyWith(disaster, ({ target, origin }) => `${target} (${origin.replaceAll(' null', '')})`, `for ${disaster.partition?.heals}`);

/** Equal for disasters that hit the same things, in whatever way. */
export const targetsKeyOf = (disaster: Disaster) => keyWith(disaster, ({ target }) => target);
