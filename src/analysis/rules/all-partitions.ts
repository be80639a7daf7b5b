import { numbered } from '../../base/numbered.ts';
import { OutOfWork, orOutOfWork } from '../../base/work.ts';
import { zonesAround } from '../../language/model/placement.ts';
import { type PlacementRule, zoneTree } from '../../language/model/shards/placement-rule.ts';
import type { Sharding } from '../../language/model/shards/sharding.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { allowedClasses, Symmetry } from '../../theory/quorums/replica-classes.ts';
import { everyAllowedSet, everySimilarSet } from '../../theory/quorums/replica-cuts.ts';
import type { Facts } from '../facts/facts.ts';
import { otherReplicas, partitionOn, partitionsOf, placementRule, shardingOf } from '../facts/shards/partitions.ts';
import type { UpCondition } from '../facts/structure.ts';
import type { Clause } from './clauses.ts';

/*
 * Turns the liveness clauses of one partition into those of all partitions. The clauses are read for a few replica sets.
 * Where they differ only in a threshold over the replica set, that threshold is replaced by a formula for all sets.
 */

type Replicas = readonly number[];
type Clauses = Clause<UpCondition>[];

/** The most replica sets that a formula lists one by one. */
const maxListed = 600;

/** The conditions under which all partitions of the deployment are up. `read` gives those of one partition. */
export function clausesOfAllPartitions(facts: Facts, read: (partition: Facts) => Clauses): Clauses {
  const sharding = shardingOf(facts.deployment);
  if (sharding === undefined) return read(facts);
  const own = read(partitionOn(facts, sharding.replicas));
  const other = otherReplicas(facts.system, sharding);
  if (other === null) return own;
  const known = new Map<string, Clauses>();
  const clauseOn = (replicas: Replicas, index: number): Clause<UpCondition> => {
    const clauses = known.get(replicas.join()) ?? read(partitionOn(facts, replicas));
    known.set(replicas.join(), clauses);
    return clauses[index] as Clause<UpCondition>;
  };
  const families = orOutOfWork(() => familiesOf(facts, sharding, other));
  return own.map(({ text }, index): Clause<UpCondition> => {
    const merged =
      families instanceof OutOfWork ? families : orOutOfWork(() => merge(families, (replicas) => clauseOn(replicas, index), text));
    return merged instanceof OutOfWork ? { kind: 'unknown', text, reason: merged.reason } : merged;
  });
}

/** The replica sets of one size. */
interface Family {
  /** At least one set of every class, and two different sets if there are that many. */
  readonly samples: readonly Replicas[];
  /** The formula for "every set has this many nodes up". */
  readonly each: (needed: number) => QuorumSystem;
  /** The sites that choose their parts of a set independently. One set is then the worst for all sites at once. */
  readonly sites?: readonly PlacementRule[];
  /** All sets. Throws OutOfWork if there are too many. */
  readonly all: () => readonly Replicas[];
}

function familiesOf(facts: Facts, sharding: Sharding, other: Replicas): Family[] {
  const { system, deployment } = facts;
  const around = zonesAround(system.nodes, system.zones);
  const liveness = system.protocols[deployment.protocol]?.requirements.filter(({ kind }) => kind === 'liveness') ?? [];
  const samples = liveness.flatMap(({ condition }) => partitionsOf(facts, condition).map(({ replicas }) => replicas));
  const listable = (sets: readonly Replicas[]): readonly Replicas[] => {
    if (sets.length > maxListed) throw new OutOfWork('there are too many replica sets to enumerate');
    return sets;
  };
  if (sharding.assignment === null) {
    const rule = placementRule(system, sharding);
    const none = (): Symmetry => new Symmetry({ nodes: sharding.nodes, around, ofNode: String, ofZone: String });
    const all = (): readonly Replicas[] => listable(allowedClasses(rule, none(), facts.work()).map(({ replicas }) => replicas));
    const each = (needed: number): QuorumSystem => everyAllowedSet(rule, needed);
    return [{ samples: distinct([...samples, sharding.replicas, other]), each, all, sites: rule.sites }];
  }
  return [...Map.groupBy(distinct(sharding.assignment), ({ length }) => length)].map(([size, sets]) => ({
    samples: distinct([...samples.filter(({ length }) => length === size), ...sets.slice(0, 2)]),
    each: (needed) =>
      isListed(sets)
        ? {
            kind: 'atleast',
            count: sets.length,
            of: sets.map((set) => ({ kind: 'atleast', count: needed, of: set.map((node) => ({ kind: 'node', node })) })),
          }
        : everySimilarSet(zoneTree([...new Set(sets.flat())], around), sets, needed),
    all: () => listable(sets),
  }));
}

/** Whether the probability of a conjunction over these sets can be computed. Many sets can only be combined on few nodes. */
function isListed(sets: readonly Replicas[]): boolean {
  return sets.length <= 50 || (sets.length <= maxListed && new Set(sets.flat()).size <= 16);
}

/** Whether the formula for an assignment is exact. Otherwise, it also covers similar replica sets. */
export function isExactForAssignment(assignment: readonly Replicas[]): boolean {
  const areListed = (sets: readonly Replicas[]): boolean =>
    [...Map.groupBy(distinct(sets), ({ length }) => length).values()].every(isListed);
  // The start of a long assignment usually decides it.
  return areListed(assignment.slice(0, maxListed)) && areListed(assignment);
}

function distinct(sets: readonly Replicas[]): Replicas[] {
  const seen = new Map<string, number>();
  return sets.filter((set) => seen.size === numbered(seen, set.join()));
}

function merge(families: readonly Family[], clauseOn: (replicas: Replicas) => Clause<UpCondition>, text: string): Clause<UpCondition> {
  const clauses = families.flatMap(({ samples }) => samples.map(clauseOn));
  const decisive = clauses.find((clause) => clause.kind === 'unknown' || (clause.kind === 'constant' && !clause.holds));
  if (decisive !== undefined || clauses.every(({ kind }) => kind === 'constant'))
    return decisive ?? { kind: 'constant', text, holds: true };
  const conditionsOn = (sets: readonly Replicas[]): UpCondition[] =>
    sets.map(clauseOn).flatMap((clause) => (clause.kind === 'condition' ? [clause.condition] : []));
  const parts = families.flatMap((family) => {
    const sampled = conditionsOn(family.samples);
    if (sampled.length === 0) return [];
    return (sampled.length === family.samples.length && generalized(sampled, family)) || conditionsOn(family.all());
  });
  return {
    ...clauses.find(({ kind }) => kind === 'condition'),
    kind: 'condition',
    text,
    condition: parts.length === 1 ? (parts[0] as UpCondition) : { kind: 'atleast', count: parts.length, of: parts },
  };
}

type Condition = UpCondition | QuorumSystem;

/** The conjunction of a condition over all sets of a family, given its form for each sample. Null if it has no short form. */
function generalized<C extends Condition>(forms: readonly C[], family: Family): C | null;
function generalized(forms: readonly Condition[], family: Family): Condition | null {
  const first = forms[0] as Condition;
  if (areEqual(forms)) return first;
  const { samples, sites = [] } = family;
  const needed = commonThreshold(forms, samples);
  if (needed !== null) return family.each(needed);
  for (const site of sites) {
    const parts = samples.map((set) => set.filter((node) => site.root.nodes.includes(node)));
    const local = commonThreshold(forms, parts);
    if (local !== null) return everyAllowedSet(site, local);
  }
  if (forms.some(({ kind }) => kind !== first.kind)) return null;
  if (first.kind === 'quorum') {
    const quorum = generalized(
      (forms as (typeof first)[]).map((form) => form.quorum),
      family,
    );
    return quorum && { kind: 'quorum', quorum };
  }
  if (first.kind === 'members') {
    const formula = generalized(
      (forms as (typeof first)[]).map((form) => form.formula),
      family,
    );
    return formula && { kind: 'members', formula };
  }
  if (first.kind !== 'atleast') return null;
  const same = forms as readonly { readonly count: number; readonly of: readonly Condition[] }[];
  if (same.some(({ count, of }) => count !== first.count || of.length !== first.of.length)) return null;
  const columns = first.of.map((_, index) => same.map(({ of }) => of[index] as Condition));
  // "For all" distributes over a conjunction, and over any threshold in which only one part varies.
  if (sites.length === 0 && first.count < first.of.length && columns.filter((column) => !areEqual(column)).length > 1) return null;
  const of = columns.map((column) => generalized(column, family));
  return of.includes(null) ? null : ({ kind: 'atleast', count: first.count, of } as Condition);
}

function commonThreshold(forms: readonly Condition[], sets: readonly Replicas[]): number | null {
  const [first = null, ...others] = forms.map((form, index) => thresholdOver(form, sets[index] as Replicas));
  return others.every((each) => each === first) ? first : null;
}

function areEqual(forms: readonly Condition[]): boolean {
  return new Set(forms.map((form) => JSON.stringify(form))).size === 1;
}

/** The number of nodes that a condition needs, if it only counts the nodes of this replica set. */
function thresholdOver(form: Condition, replicas: Replicas): number | null {
  if (form.kind === 'node') return replicas.length === 1 && replicas[0] === form.node ? 1 : null;
  if (form.kind !== 'atleast') return null;
  const nodes = form.of.map((part) => (part.kind === 'node' ? part.node : -1)).sort((a, b) => a - b);
  return nodes.join() === replicas.join() ? form.count : null;
}
