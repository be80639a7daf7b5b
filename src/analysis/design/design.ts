import { ifDecided, OutOfWork, Work } from '../../base/work.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { quorumText } from '../../language/model/text/quorum-text.ts';
import { FaultSelection } from '../../theory/quorums/budget-matroid.ts';
import { compile, type Formula } from '../../theory/quorums/formula.ts';
import { findSplit } from '../../theory/quorums/intersection.ts';
import type { Goal, Objective } from '../../theory/strategy/mix.ts';
import { type FoundSystem, type SearchResult, searchSystem } from '../../theory/strategy/search.ts';
import { type Choice, type Choices, type ReadWriteSystem, type Strategy, StrategySpace } from '../../theory/strategy/strategy.ts';
import type { OptimizationTask } from '../../theory/strategy/task.ts';
import { choiceWords, ratesOf } from '../facts/deployed.ts';
import { MeanTimes } from '../facts/mean-times.ts';
import { type ToleratedFaults, toleratedFaultsOf } from './faults.ts';
import { type Design, DesignError, type DesignPoint, type DesignRequest, type OperationShares, type QuorumShares } from './request.ts';
import { type DesignSubject, type QuorumClient, subjectOf } from './subject.ts';

/*
 * The entry point of `dsys design`. It translates a system and a request into an optimization task for
 * `theory/strategy`, breaks ties between equally good quorum systems by the other objectives, and compares the result
 * with the file's current quorums.
 */

export interface DesignOptions {
  /** A multiplier for the work limits of the searches. */
  readonly effort: number;
  readonly shouldStop?: (() => boolean) | undefined;
}

export interface DesignResult extends Design {
  /** The best quorums, as formulas. */
  readonly quorums: { readonly reads: Formula; readonly writes: Formula } | null;
}

/** Quorums with `times` the throughput of the file's quorums. */
export interface BetterQuorums {
  readonly times: number;
  readonly replaces: readonly [reads: string, writes: string];
  readonly quorums: { readonly reads: Formula; readonly writes: Formula };
}

/** The read fractions at which suggested quorums must not be worse than the current ones. */
const sharesAsked = [0, 0.1, 0.5, 0.9, 1];
/** The smallest gain in throughput that is worth suggesting. */
const worthwhile = 1.2;
/** Larger systems take too long to search while the user is typing. */
const maxNodesForSuggestion = 6;

/** Finds quorums that are clearly better than the file's and no worse at any tested read fraction. Null if none are found. */
export function betterQuorums(code: SystemCode, system: System, options: DesignOptions): BetterQuorums | null {
  const workload = [0.1, 0.5, 0.9].map((reads) => ({ reads, weight: 1 / 3 }));
  const limits = { minThroughput: null, maxLatency: null, maxNodes: null, spare: 0, survive: null };
  return ifDecided(() =>
    new Designer(code, system, { goal: 'throughput', workload, ...limits, from: null, quorums: null, nodes: [] }, options).better(),
  );
}

/** Finds the best quorums for a request, with their performance and the trade-offs. Throws DesignError if the request can't be met. */
export function designQuorums(code: SystemCode, system: System, request: DesignRequest, options: DesignOptions): DesignResult {
  try {
    return new Designer(code, system, request, options).design();
  } catch (error) {
    if (error instanceof OutOfWork) throw new DesignError(`\`${system.name}\` is too large: ${error.reason}`);
    throw error;
  }
}

const goals = { throughput: 'load', latency: 'latency', network: 'network' } as const satisfies Record<DesignRequest['goal'], Goal>;
/** The fractions of the peak throughput at which the trade-off is sampled. */
const shares = [0.9, 0.75, 0.5, 0.25];
/** The work for one point of the trade-off, as a fraction of that of the main search. Larger systems use the smaller fraction. */
const tradeOffWork = 0.2;
const hardTradeOffWork = 0.04;
/** The tolerance for rounding errors. */
const slack = 1 + 1e-9;

class Designer {
  private readonly subject: DesignSubject;
  private readonly losses: ToleratedFaults;
  private readonly figures: Omit<ReadWriteSystem, 'reads' | 'writes'>;
  /** Whether the file declares the capacities of all nodes. */
  private readonly isStated: boolean;
  private readonly isReachable: boolean;
  /** Groups of clients with the same latencies, in the order of `figures.askers`. */
  private readonly places: readonly (readonly number[])[];
  /** The secondary objective: latency, or the number of nodes contacted if all nodes are equally far away. */
  private readonly nearness: 'latency' | 'network';
  private readonly work: Work;
  private readonly sideWork: number;

  constructor(
    code: SystemCode,
    private readonly system: System,
    private readonly request: DesignRequest,
    { effort, shouldStop }: DesignOptions,
  ) {
    this.work = new Work(10_000_000 * effort, shouldStop);
    this.subject = subjectOf(code, system, request);
    this.losses = toleratedFaultsOf(system, this.subject.nodes, request);
    const { nodes, askers } = this.subject;
    this.sideWork = nodes.length > maxNodesForSuggestion ? hardTradeOffWork : tradeOffWork;
    const stated = ratesOf(system, 'stated');
    this.isStated = nodes.every((node) => Number.isFinite(stated.reads[node]) && Number.isFinite(stated.writes[node]));
    const rates = this.isStated ? stated : ratesOf(system, 'alike');
    const waits = placesOf(system, askers, nodes, this.work.again());
    const columns = new Map(nodes.map((node, i) => [node, i]));
    this.places = waits.map(({ from }) => from);
    this.isReachable = waits.every(({ row }) => row.every(Number.isFinite));
    this.nearness = this.isReachable && waits.some(({ row }) => new Set(row).size > 1) ? 'latency' : 'network';
    this.figures = {
      nodeCount: system.nodes.length,
      readCapacity: (node) => rates.reads[node] as number,
      writeCapacity: (node) => rates.writes[node] as number,
      latency: (node, asker) => waits[asker]?.row[columns.get(node) ?? -1] ?? 0,
      askers: waits.map(({ often }) => often),
    };
  }

  design(): DesignResult {
    const { request, subject, system } = this;
    if (!this.isStated && request.minThroughput !== null) {
      throw new DesignError('a limit on the throughput needs nodes with a `cpu`, or with a `read_capacity` and a `write_capacity`');
    }
    if (!this.isReachable && (request.goal === 'latency' || request.maxLatency !== null)) {
      throw new DesignError("some nodes can't be reached by those who ask, so their latency has no limit");
    }
    const goal = goals[request.goal];
    const limits = {
      ...(request.minThroughput === null ? {} : { loadLimit: 1 / request.minThroughput }),
      ...(request.maxLatency === null ? {} : { latencyLimit: request.maxLatency }),
      ...(request.maxNodes === null ? {} : { networkLimit: request.maxNodes }),
    };
    const result = this.search({ ...limits, minimize: goal }, 1);
    const { best, found } = this.refined(result, { ...limits, minimize: goal });
    const bound = goal === 'load' ? (this.isStated ? 1 / result.bound : result.bound) : result.bound;
    const replaces = subject.replaces;
    return {
      system: system.name,
      goal: request.goal,
      nodes: nodeNames(system, subject.nodes),
      survives: this.losses.text,
      best,
      isProved: result.isProved,
      bound: result.bound > 0 && Number.isFinite(bound) ? bound : null,
      today: this.today(goal),
      tradeOff: this.tradeOff(),
      replaces,
      assumed: [
        ...subject.assumed,
        ...(this.arePresentDisjoint()
          ? ["read and write quorums must intersect; your current ones don't, so a read can miss a write"]
          : []),
        ...(found ? this.losses.unmet([found.reads, found.writes], this.work.again()) : []).map(
          (name) => `the command line overrides the file's stricter fault model \`${name}\`, which these quorums may not survive`,
        ),
      ],
      quorums: found,
    };
  }

  better(): BetterQuorums | null {
    const { subject, isStated, figures, request } = this;
    const [oldReads, oldWrites] = this.present();
    if (!isStated || subject.replaces === null || !oldReads || !oldWrites || subject.nodes.length > maxNodesForSuggestion) return null;
    const { best, found } = this.refined(this.search({ minimize: 'load' }, 1), { minimize: 'load' });
    const today = this.today('load');
    if (!best?.throughput || !today?.throughput || found === null) return null;
    const times = best.throughput / today.throughput;
    if (times < worthwhile || (best.latency ?? 0) > (today.latency ?? 0) * slack) return null;
    const loads = (reads: Formula, writes: Formula): number[] => {
      const space = new StrategySpace({ ...figures, reads, writes }, this.work.again(), request.spare);
      return sharesAsked.map((share) => {
        const workload = [{ reads: share, weight: 1 }];
        return space.best(workload)?.load(workload) ?? Number.POSITIVE_INFINITY;
      });
    };
    const before = loads(oldReads, oldWrites);
    const isNeverWorse = loads(found.reads, found.writes).every((load, i) => load <= (before[i] as number) * slack);
    return isNeverWorse ? { times, replaces: subject.replaces, quorums: found } : null;
  }

  private search(objective: Objective, effort: number): SearchResult {
    const { subject, system, request } = this;
    const work = this.work.again(effort);
    const zones = Map.groupBy(subject.nodes, (node) => system.nodes[node]?.zone ?? -1);
    const task: OptimizationTask = {
      ...objective,
      nodes: subject.nodes,
      figures: this.figures,
      workload: request.workload,
      failures: request.spare,
      survives: this.losses.survives,
      groupings: zones.size > 1 ? [[...zones.values()]] : [],
    };
    return searchSystem(task, work);
  }

  /** Optimizes the remaining objectives lexicographically, among the quorums that are as good as those found. */
  private refined({ found }: SearchResult, objective: Objective): { best: DesignPoint | null; found: FoundSystem | null } {
    if (found === null) return { best: null, found };
    let chosen = found;
    let reached: Goal = objective.minimize ?? 'load';
    let limits: Objective = objective;
    for (const minimize of new Set<Goal>(['load', this.nearness])) {
      if (minimize === objective.minimize) continue;
      limits = { ...limits, [`${reached}Limit`]: chosen.value * slack, minimize };
      const other = this.search(limits, this.sideWork).found;
      if (other === null) break;
      chosen = other;
      reached = minimize;
    }
    const { reads, writes, strategy } = chosen;
    return { best: this.measured(reads, writes, objective) ?? this.point(reads, writes, strategy, false), found: chosen };
  }

  private measured(reads: Formula, writes: Formula, objective: Objective): DesignPoint | null {
    const { figures, request } = this;
    return ifDecided(() => {
      const space = new StrategySpace({ ...figures, reads, writes }, this.work.again(), request.spare);
      let limits = objective;
      let strategy: Strategy | null = null;
      const first = objective.minimize ?? 'load';
      for (const minimize of [first, ...(['load', 'latency', 'network'] as const).filter((other) => other !== first)]) {
        if (minimize === 'latency' && !this.isReachable) continue;
        // Each optimum leaves the next program almost no room, so the solver can cycle. That only loses the breaking of a tie.
        const next: Strategy | null = ifDecided(() => space.best(request.workload, { ...limits, minimize }));
        if (next === null) break;
        strategy = next;
        limits = { ...limits, [`${minimize}Limit`]: next[minimize](request.workload) * slack };
      }
      return strategy && this.point(reads, writes, strategy, this.isReachable);
    });
  }

  private point(reads: Formula, writes: Formula, strategy: Strategy, isTimed: boolean): DesignPoint {
    const { system, request, isStated } = this;
    const load = strategy.load(request.workload);
    const shares = (all: readonly Choice[]): QuorumShares => {
      const choices = all.filter(({ probability }) => probability > 1e-6);
      return {
        text: choiceWords(choices, strategy.orbits, system, 5),
        quorums: choices.map(({ orbit, probability }) => ({
          share: probability,
          ways: orbit.ways,
          nodes: nodeNames(system, orbit.example),
        })),
      };
    };
    const of = (choices: Choices): OperationShares => ({ reads: shares(choices.reads), writes: shares(choices.writes) });
    const alike = new Map<string, OperationShares & { nodes: readonly number[] }>();
    strategy.own.forEach((choices, place) => {
      const own = of(choices);
      const key = `${own.reads.text}/${own.writes.text}`;
      const nodes = [...(alike.get(key)?.nodes ?? []), ...(this.places[place] as readonly number[])].sort((a, b) => a - b);
      alike.set(key, { ...own, nodes });
    });
    const clients = alike.size > 1 ? [...alike.values()].map((own) => ({ ...own, nodes: nodeNames(system, own.nodes) })) : [];
    return {
      reads: quorumText(reads, system),
      writes: quorumText(writes, system),
      throughput: isStated ? 1 / load : null,
      load: isStated ? null : load,
      latency: isTimed ? strategy.latency(request.workload) : null,
      network: strategy.network(request.workload),
      strategy: { ...of(strategy.choices), clients },
    };
  }

  private today(minimize: Goal): DesignPoint | null {
    const [reads, writes] = this.present();
    return reads && writes ? this.measured(reads, writes, { minimize }) : null;
  }

  /** Such quorums can have better figures than the optimum, so the result must say that they are unsafe. */
  private arePresentDisjoint(): boolean {
    const [first, second] = this.present();
    if (!first || !second) return false;
    const nodeCount = this.system.nodes.length;
    return (
      ifDecided(() => findSplit({ first, second, nodeCount, selection: new FaultSelection([], nodeCount), work: this.work.again() })) !==
      null
    );
  }

  /** The file's current quorums. */
  private present(): Formula[] {
    const { quorums } = this.system;
    return (this.subject.replaces ?? []).flatMap((name) =>
      quorums.filter((known) => known.name === name).map(({ system }) => compile(system)),
    );
  }

  /** Samples the trade-off from the highest throughput to the lowest value of the secondary objective. */
  private tradeOff(): DesignPoint[] {
    const highest = this.search({ minimize: 'load' }, this.sideWork);
    const points = [this.refined(highest, { minimize: 'load' }).best];
    const load = highest.found?.value;
    const minimize = this.nearness;
    if (load !== undefined) {
      for (const share of [...shares, 0]) {
        const objective: Objective = share === 0 ? { minimize } : { minimize, loadLimit: load / share };
        points.push(this.refined(this.search(objective, this.sideWork), objective).best);
      }
    }
    const known = new Set<string>();
    return points.flatMap((point) => {
      const key = point && [point.throughput ?? point.load, point.latency, point.network].map((value) => value?.toPrecision(6)).join();
      if (point === null || key === null || known.has(key)) return [];
      known.add(key);
      return [point];
    });
  }
}

/** A group of clients that have the same latencies. */
interface ClientGroup {
  readonly from: readonly number[];
  /** The group's share of all operations. */
  readonly often: number;
  /** The round-trip time to each server, in nanoseconds. */
  readonly row: readonly number[];
}

/** Groups the clients by their latencies. If all distances are equal, there is a single group. */
function placesOf(system: System, askers: readonly QuorumClient[], nodes: readonly number[], work: Work): ClientGroup[] {
  const times = new MeanTimes(system, work);
  const all = askers.map(({ node: from, often }): ClientGroup => {
    const row = nodes.map((node) => (node === from ? 0 : times.between(from, node) + times.between(node, from)));
    return { from: [from], often, row };
  });
  const apart = new Set(all.flatMap(({ row, from }) => row.filter((_, i) => nodes[i] !== from[0])));
  const [same] = apart;
  if (apart.size === 1 && same !== undefined) return [{ from: askers.map(({ node }) => node), often: 1, row: nodes.map(() => same) }];
  const places = new Map<string, ClientGroup>();
  for (const { from, often, row } of all) {
    const known = places.get(row.join());
    places.set(row.join(), { from: [...(known?.from ?? []), ...from], often: (known?.often ?? 0) + often, row });
  }
  return [...places.values()];
}
