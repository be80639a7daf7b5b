import { Fingerprint } from '../model/fingerprint.ts';
import type { Deployment, FaultModel, NodeFault, System } from '../model/system.ts';
import type { QuorumSystem, Value } from '../model/values.ts';
import type { DeploymentName, GivenName } from '../model/words/names.ts';
import {
  type Federated,
  federatedAvailability,
  federatedBlocking,
  federatedSplit,
  federatedSplitting,
  quorumContent,
} from '../theory/federated/answers.ts';
import { type Connectivity, connectivity, diameter } from '../theory/graphs/connectivity.ts';
import { graphOf } from '../theory/graphs/graph.ts';
import { BoundedMemo } from '../theory/memo.ts';
import { type Availability, isAvailable } from '../theory/quorums/availability.ts';
import { smallestBlockingSet } from '../theory/quorums/blocking.ts';
import { FaultFamily, type FaultKinds, type FaultSet, unresponsive } from '../theory/quorums/fault-sets.ts';
import { compile, type Formula, holds, leaves } from '../theory/quorums/formula.ts';
import { findSplit, type Split } from '../theory/quorums/intersection.ts';
import { OutOfWork, Work } from '../theory/work.ts';
import { answeringPart } from './answering.ts';
import { largestDrift } from './drift.ts';
import { hasLoad, type NodeLoad, type SystemLoad, systemLoad } from './load.ts';
import { longestPartition } from './longest-partition.ts';
import { type DiskLoss, lostDisks } from './lost-disks.ts';
import { messageLoss } from './message-loss.ts';
import { degreesOf, edgeConnectivityOf, hopsOf, separationOf, worstDiameterOf } from './network-facts.ts';
import { overTime } from './over-time.ts';
import { peakMembers, scalingOf } from './scaling.ts';
import { slowCpu, slowDelay, slowUtilisation } from './slow-members.ts';

/** How two quorum systems meet: in a member that no admissible fault set makes Byzantine, or not. */
export type Intersection =
  | { readonly verdict: 'holds' }
  | { readonly verdict: 'no-quorum' }
  | { readonly verdict: 'fails'; readonly split: Split };

/** A number of the fault model with a fault set that attains it. */
export interface Quantity {
  readonly value: number;
  readonly faults: FaultSet;
}

const counts: Partial<Record<GivenName, FaultKinds>> = {
  crashed: ['crash'],
  omitting: ['omission'],
  byzantine: ['byzantine'],
  faulty: unresponsive,
  ever_faulty: unresponsive,
  timing: ['timing'],
  slow_delay: ['timing'],
  slow_cpu: ['timing'],
  slow_utilisation: ['timing'],
};
const heaviest: Partial<Record<GivenName, FaultKinds>> = { crashed_weight: ['crash'], byzantine_weight: ['byzantine'] };

/** Which faults a number counts, undefined for numbers that count none. */
export function kindsCounted(name: GivenName): readonly NodeFault[] | undefined {
  return counts[name] ?? heaviest[name];
}

const counted =
  (name: DeploymentName) =>
  (facts: Facts): Value | undefined =>
    facts.quantity(name)?.value;

const values: Readonly<Record<DeploymentName, (facts: Facts) => Value | undefined>> = {
  crashed: counted('crashed'),
  omitting: counted('omitting'),
  byzantine: counted('byzantine'),
  faulty: counted('faulty'),
  ever_faulty: counted('ever_faulty'),
  wiped: (facts) => facts.lostDisks('wiped').value,
  wiped_weight: (facts) => facts.lostDisks('wiped_weight').value,
  lost: (facts) => facts.lostDisks('lost').value,
  timing: counted('timing'),
  crashed_weight: counted('crashed_weight'),
  byzantine_weight: counted('byzantine_weight'),
  delay: ({ system }) => system.timing.delay,
  gst: ({ system }) => system.timing.gst,
  slow_delay: (facts) => slowDelay(facts) ?? undefined,
  slow_cpu: (facts) => slowCpu(facts),
  connectivity: (facts) => facts.connectivity().value,
  edge_connectivity: (facts) => edgeConnectivityOf(facts).value,
  degree: (facts) => degreesOf(facts).least,
  diameter: (facts) => facts.diameter(),
  worst_diameter: (facts) => hopsOf(worstDiameterOf(facts)),
  stays_connected: (facts) => separationOf(facts) === null,
  peak_members: (facts) => facts.peakMembers(),
  utilisation: (facts) => facts.utilisation(),
  slow_utilisation: (facts) => slowUtilisation(facts),
  drift: ({ system, deployment }) => largestDrift(system, deployment.members),
  longest_partition: (facts) => longestPartition(facts),
  message_loss: (facts) => messageLoss(facts),
};

const connectivities = new BoundedMemo<Connectivity>();
const diameters = new BoundedMemo<{ readonly hops: number | null }>();
const availabilities = new BoundedMemo<Availability>();
const intersections = new BoundedMemo<Intersection>();
const covers = new BoundedMemo<{ readonly sets: readonly FaultSet[] | null }>();
const blockings = new BoundedMemo<{ readonly nodes: readonly number[] | null; readonly size: number }>();
const splittings = new BoundedMemo<{ readonly nodes: readonly number[] | null; readonly size: number }>();

export interface FactsOptions {
  /** Steps that one question may take. */
  readonly limit?: number | undefined;
  /** Factor on the limit. */
  readonly effort?: number | undefined;
  readonly shouldStop?: (() => boolean) | undefined;
  /** Told when the load is asked for: answers then depend on what handlers do. */
  readonly onLoad?: (() => void) | undefined;
}

/**
 * What a protocol's requirements may ask about one deployment under one fault model, each computed when it is first
 * asked and remembered. Every question has its own work limit; one that passes it throws OutOfWork each time it is asked.
 */
export class Facts {
  readonly family: FaultFamily;
  private readonly quantities = new Map<GivenName, Quantity>();
  private readonly reached = new Map<string, FaultSet | null>();
  private knownLoad: SystemLoad | null | undefined;
  /** The fault model, as text: with the same content the same fault sets are admissible. */
  readonly content: string;

  constructor(
    readonly system: System,
    readonly deployment: Deployment,
    model: FaultModel | null,
    readonly options: FactsOptions = {},
  ) {
    this.family = new FaultFamily(system, model);
    this.content = contentOf(system, model);
  }

  /** The value of a name that requirements may use; undefined for all others, and where it has none. */
  given(name: GivenName): Value | undefined {
    return Object.hasOwn(values, name) ? (values[name as DeploymentName](this) ?? undefined) : undefined;
  }

  /** The number with its witness. */
  quantity(name: GivenName): Quantity | undefined {
    const known = this.quantities.get(name);
    if (known !== undefined) return known;
    const kinds = kindsCounted(name);
    if (kinds === undefined) return undefined;
    const weights = heaviest[name] === undefined ? undefined : this.weights();
    const family = name === 'ever_faulty' ? overTime(this.family) : this.family;
    const quantity = family.maximum(kinds, this.deployment.members, this.work(), weights);
    this.quantities.set(name, quantity);
    return quantity;
  }

  /** With its witness, in which members that lose their disks count as crashed. */
  lostDisks(loss: DiskLoss): Quantity {
    const known = this.quantities.get(loss) ?? lostDisks(loss, this, this.work());
    this.quantities.set(loss, known);
    return known;
  }

  /**
   * One fault set that reaches all of these numbers at once; null where they count no fault, or where no single set does:
   * a node that may crash or be Byzantine counts towards both numbers and can only do one of the two.
   */
  reaching(names: Iterable<GivenName>): FaultSet | null {
    const wanted = [...new Set(names)].filter((name) => (this.quantity(name)?.value ?? 0) > 0).sort();
    const key = wanted.join();
    const known = this.reached.get(key);
    if (known !== undefined) return known;
    const reachesAll = (faults: FaultSet): boolean =>
      wanted.every((name) => this.countedIn(faults, name) >= (this.quantity(name)?.value ?? 0) * (1 - 1e-9));
    const kinds = [...new Set(wanted.flatMap((name) => kindsCounted(name) ?? []))];
    const isWeighed = wanted.some((name) => heaviest[name] !== undefined);
    const together = (): FaultSet[] => {
      try {
        return [this.family.maximum(kinds, this.deployment.members, this.work(), isWeighed ? this.weights() : undefined).faults];
      } catch (error) {
        if (error instanceof OutOfWork) return [];
        throw error;
      }
    };
    const alone = wanted.flatMap((name) => this.quantity(name)?.faults ?? []).find(reachesAll);
    const found = wanted.length === 0 ? null : (alone ?? together().find(reachesAll) ?? null);
    this.reached.set(key, found);
    return found;
  }

  /** How many members, or how much weight, a number counts in one fault set. */
  private countedIn(faults: FaultSet, name: GivenName): number {
    const kinds = kindsCounted(name) ?? [];
    const failed = new Set([
      ...(kinds.includes('crash') ? [...faults.crashed, ...faults.outages.flatMap((zone) => this.system.zones[zone]?.nodes ?? [])] : []),
      ...(kinds.includes('omission') ? faults.omitting : []),
      ...(kinds.includes('byzantine') ? faults.byzantine : []),
      ...(kinds.includes('timing') ? faults.slow : []),
    ]);
    const weights = heaviest[name] === undefined ? undefined : this.weights();
    return this.deployment.members.reduce((sum, node) => (failed.has(node) ? sum + (weights?.[node] ?? 1) : sum), 0);
  }

  private weights(): readonly number[] {
    return this.system.nodes.map((node) => node.weight);
  }

  connectivity(): Connectivity {
    const { network, nodes } = this.system;
    const { members } = this.deployment;
    if (network.complete) return { value: Math.max(0, members.length - 1), cut: [], sides: [] };
    return connectivities.get(`${networkContent(this.system)}|${members}`, this.work(30), (work) =>
      connectivity(graphOf(network, nodes.length), members, work),
    );
  }

  /** Hops between the members that are farthest apart; null when some cannot reach each other. */
  diameter(): number | null {
    const { network, nodes } = this.system;
    const { members } = this.deployment;
    if (network.complete) return members.length > 1 ? 1 : 0;
    return diameters.get(`${networkContent(this.system)}|${members}`, this.work(10), (work) => ({
      hops: diameter(graphOf(network, nodes.length), members, work),
    })).hops;
  }

  /** With how many members the protocol does most (Gunther 1993); Infinity when it declares no crosstalk. */
  peakMembers(): number {
    const scaling = scalingOf(this.system, this.deployment);
    return scaling === null ? Number.POSITIVE_INFINITY : peakMembers(scaling);
  }

  /** How busy the busiest member is under all workloads without faults; undefined where its code fails at run time. */
  utilisation(): number | undefined {
    const load = this.load();
    if (load === null) return 0;
    if (load.unknown.includes(this.deployment.index)) return undefined;
    return this.membersByLoad(load)[0]?.utilisation ?? 0;
  }

  /** The load under all workloads without faults; null where nothing is called or no service time is given. */
  load(): SystemLoad | null {
    const { effort, shouldStop, onLoad } = this.options;
    onLoad?.();
    if (this.knownLoad === undefined) {
      this.knownLoad = hasLoad(this.system) ? systemLoad(this.system, { ...(effort === undefined ? {} : { effort }), shouldStop }) : null;
    }
    return this.knownLoad;
  }

  /** The members with a service time, the busiest first. */
  membersByLoad(load: SystemLoad): readonly NodeLoad[] {
    const members = new Set(this.deployment.members);
    return load.nodes.filter(({ node }) => members.has(node)).sort((x, y) => y.utilisation - x.utilisation || x.node - y.node);
  }

  /** The links, as text. */
  get networkContent(): string {
    return networkContent(this.system);
  }

  /** Whether any allowed faults leave a quorum, of nodes that answer the deployment at all. */
  available(written: QuorumSystem): Availability {
    const quorum = answeringPart(this, written);
    return availabilities.get(`${quorumContent(quorum)}|${this.content}|${networkContent(this.system)}`, this.work(), (work) =>
      quorum.kind === 'slices' ? federatedAvailability(this.family, quorum, work) : isAvailable(this.family, quorum, work),
    );
  }

  intersect(first: QuorumSystem, second: QuorumSystem): Intersection {
    return this.meet([first, second]);
  }

  /**
   * Whether two or three quorums, one of each system, always share a member that stays outside `sets` admissible sets of
   * Byzantine members together.
   */
  meet(quorums: readonly QuorumSystem[], sets = 1): Intersection {
    const texts = quorums.map((quorum, i) => (i > 0 && quorum === quorums[0] ? '' : quorumContent(quorum)));
    return intersections.get(`${sets}|${texts.join('|')}|${this.content}`, this.work(), (work) => {
      const { nodeCount } = this.family;
      const [one, ...others] = quorums;
      if (one?.kind === 'slices' && sets === 1 && others.length === 1 && others[0] === one) {
        const found = federatedSplit(this.family, one, work);
        if (found === undefined) return { verdict: 'no-quorum' };
        return found === null ? { verdict: 'holds' } : { verdict: 'fails', split: found };
      }
      const compiled = new Map<QuorumSystem, Formula>();
      for (const quorum of quorums) if (!compiled.has(quorum)) compiled.set(quorum, compile(quorum));
      const [first, second, third] = quorums.map((quorum) => compiled.get(quorum));
      if (first === undefined || second === undefined) return { verdict: 'no-quorum' };
      if (![...compiled.values()].every((formula) => canForm(formula, nodeCount))) return { verdict: 'no-quorum' };
      const strikes = this.family.manifold(sets).strikes(['byzantine']);
      const split = findSplit({ first, second, ...(third === undefined ? {} : { third }), nodeCount, strikes, work });
      return split === null ? { verdict: 'holds' } : { verdict: 'fails', split };
    });
  }

  /**
   * Fault sets of these kinds, at most `times` of them, that together touch all of `nodes`; null when no so many do. None
   * are needed for no nodes.
   */
  cover(nodes: readonly number[], times: number, kinds: FaultKinds): readonly FaultSet[] | null {
    return covers.get(`${times}|${kinds}|${nodes}|${this.content}`, this.work(), (work) => {
      const family = this.family.manifold(times);
      const { value, faults } = family.maximum(kinds, nodes, work);
      if (value < nodes.length) return { sets: null };
      const strikes = family.strikes(kinds);
      strikes.admits([...faults.crashed, ...faults.omitting, ...faults.byzantine, ...faults.slow], true);
      return { sets: this.family.deal(times, faults.outages, strikes) };
    }).sets;
  }

  /**
   * The smallest set of nodes whose loss leaves no quorum, null when even losing all leaves one; and of how many nodes the
   * system is made.
   */
  blocking(written: QuorumSystem): { readonly nodes: readonly number[] | null; readonly size: number } {
    const quorum = answeringPart(this, written);
    return blockings.get(quorumContent(quorum), this.work(), (work) => {
      if (quorum.kind === 'slices') return federatedBlocking(quorum, this.family.nodeCount, work);
      const formula = compile(quorum);
      return { nodes: smallestBlockingSet(formula, this.family.nodeCount, work), size: leaves(formula).length };
    });
  }

  /** The smallest set of nodes whose lying splits a federated system, null when none does; and of how many nodes it is made. */
  splitting(quorum: Federated): { readonly nodes: readonly number[] | null; readonly size: number } {
    return splittings.get(quorumContent(quorum), this.work(), (work) => federatedSplitting(quorum, this.family.nodeCount, work));
  }

  /** The work that one question may take. */
  work(times = 1): Work {
    const { limit = defaultLimit, effort = 1, shouldStop } = this.options;
    return new Work(times * limit * effort, shouldStop);
  }
}

/** Steps that one question may take: about a tenth of a second. */
export const defaultLimit = 6_000_000;

/** Whether all nodes together contain a quorum. */
function canForm(formula: Formula, nodeCount: number): boolean {
  const all = new Uint8Array(nodeCount);
  for (const node of leaves(formula)) all[node] = 1;
  return holds(formula, all);
}

/** Of a model, for the zones and nodes that it was last asked with: every deployment asks. */
const contents = new WeakMap<FaultModel, { readonly zones: System['zones']; readonly count: number; readonly content: string }>();

/** The budgets and zones, as text: what tells one family of fault sets from another. */
function contentOf(system: System, model: FaultModel | null): string {
  const { zones, nodes } = system;
  if (model === null) return `${nodes.length}`;
  const known = contents.get(model);
  if (known?.zones === zones && known.count === nodes.length) return known.content;
  const budgets = model.budgets.map((budget) => {
    if (budget.kind === 'outage') return [budget.count, budget.zones.map((zone) => [zone, system.zones[zone]?.nodes])];
    if (budget.kind === 'partition') return [budget.kind, budget.heals === null];
    return 'countSpan' in budget ? [budget.kind, budget.count, budget.nodes] : [];
  });
  const content = `${nodes.length}|${JSON.stringify(budgets)}`;
  contents.set(model, { zones, count: nodes.length, content });
  return content;
}

const networkContents = new WeakMap<System['network'], string>();

/** The links as text: what tells one network from another. */
export function networkContent(system: System): string {
  const { network } = system;
  if (network.complete) return 'complete';
  const known = networkContents.get(network);
  if (known !== undefined) return known;
  const links = new Fingerprint();
  for (let i = 0; i < network.from.length; i++) {
    links.word(network.from[i] as number);
    links.word(2 * (network.to[i] as number) + (network.directed[i] as number));
  }
  const content = `${system.nodes.length}|${links.text}`;
  networkContents.set(network, content);
  return content;
}
