import { getOrInsert } from '../../../base/get-or-insert.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import type { LoadDoubt, Pool } from '../../../base/traffic.ts';
import { capacityOfNode, poolNeed } from '../capacity.ts';
import { findServers } from '../find-servers.ts';
import { nodesOfQuorum } from '../quorum-values.ts';
import { allNeeds, type Dependencies, type Need, type Service } from '../service.ts';
import type { Deployment, System } from '../system.ts';
import type { TrafficSource } from '../traffic.ts';
import { sumAroundCycle } from './cycle-rates.ts';
import { boundRate, constantRate, noRate, productOf, type Rate, raisedTo, sumOf, variableRate } from './rates.ts';

/* Follows requests from the workloads along the needs. Rates multiply along a path, and add up where paths meet. */

export type Threshold = Extract<Need, { readonly kind: 'atleast' }>;
export type PoolNeed = Threshold & { readonly pool: Pool };

export type Flowing = Pick<System, 'groups' | 'nodes' | 'services' | 'dependencies' | 'deployments' | 'workloads' | 'protocols'>;

/** The load that one need puts on its nodes. */
export interface Use {
  readonly rate: Rate;
  /** The values that the variables of its own line have while it is in use. */
  readonly given: ReadonlyMap<number, 0 | 1>;
  readonly doubt: LoadDoubt | undefined;
  /** Set if the need states a rate, and the workloads never send more. */
  readonly isStated?: boolean;
}

/** A variable that is 1 while the items of a need before this one don't meet it. */
export interface Fallback {
  readonly choice: Threshold;
  readonly item: number;
}

/** The requests that reach something. */
interface Inflow {
  readonly rate: Rate;
  readonly doubt?: LoadDoubt | undefined;
  /** The rate that a `serving` need on the way states, although no workload has it. */
  readonly guess: number;
}

/** Where in a line a need is. */
interface Position {
  readonly inflow: Inflow;
  /** 1 while the line uses this need. */
  readonly inUse: Rate;
  readonly given: Use['given'];
  /** The nodes that the `serving` needs of the same owner name. Its other needs on them only say how many must be up. */
  readonly served: ReadonlySet<number>;
}

const one = constantRate(1);
const noInflow: Inflow = { rate: noRate, guess: 0 };

/** With more terms, a rate only counts as it is without failures. */
const mostTerms = 256;

export function isPoolNeed(need: Need): need is PoolNeed {
  return need.kind === 'atleast' && need.pool !== undefined;
}

export class Flow {
  /** With a pool around each need on nodes that requests reach. */
  readonly services: Service[];
  readonly dependencies: Dependencies[];
  uses = new Map<PoolNeed, Use>();
  /** By variable. The variables of caches come first: one for each node, and then for each deployment. */
  readonly fallbacks = new Map<number, Fallback>();
  /** The vertices are the services, then the deployments, then the node groups, then the nodes with needs of their own. */
  private inflows = new Map<number, Inflow[]>();
  private readonly blocks: ReadonlyMap<number, readonly number[]>;
  private readonly ownVertices: ReadonlyMap<number, number>;
  private readonly served: ReadonlySet<number>;
  private readonly firstVariables = new Map<Threshold, number>();
  private variables: number;

  constructor(
    private readonly system: Flowing,
    sources: readonly TrafficSource[],
  ) {
    const { services, dependencies, deployments, groups, nodes } = system;
    this.services = [...services];
    this.dependencies = [...dependencies];
    this.variables = nodes.length + deployments.length;
    const shared = services.length + deployments.length + groups.length;
    const owners = [...new Set(dependencies.flatMap(({ node }) => node ?? []))];
    this.ownVertices = new Map(owners.map((node, at) => [node, shared + at]));
    this.blocks = Map.groupBy(dependencies.keys(), (at) => {
      const { of, node } = dependencies[at] as Dependencies;
      return node === undefined ? this.ownerOf(of) : this.groupOf(node);
    });
    const vertices = Array.from({ length: shared + owners.length }, (_, at) => at);
    this.served = servedBy(vertices.flatMap((vertex) => this.linesOf(vertex)));
    for (const { callee, rate } of sources) this.send(this.ownerOf(callee), { rate: constantRate(rate), guess: 0 });
    const targets = vertices.map((vertex) => this.targetsOf(vertex));
    for (const part of [...strongComponents(vertices, (vertex) => targets[vertex] ?? [])].reverse()) {
      const isCycle = part.length > 1 || part.some((vertex) => targets[vertex]?.includes(vertex));
      if (isCycle && part.some((vertex) => isReached(this.inflowOf(vertex)))) this.passAround(part.reverse());
      else for (const vertex of part.reverse()) this.pass(vertex, this.inflowOf(vertex));
    }
  }

  private passAround(cycle: readonly number[]): void {
    const entering = new Map(cycle.map((vertex) => [vertex, this.inflowOf(vertex).rate]));
    const calls = new Map(cycle.map((vertex) => [vertex, new Map(this.traceRequest(vertex).filter(([callee]) => entering.has(callee)))]));
    for (const [vertex, total] of sumAroundCycle(entering, calls)) {
      const rate = total.size > mostTerms ? constantRate(total.get('') ?? 0) : total;
      this.pass(vertex, { rate, doubt: 'cycle', guess: 0 });
    }
  }

  /** The calls that one request to a vertex makes. It leaves no load behind. */
  private traceRequest(vertex: number): [callee: number, calls: Rate][] {
    const { inflows, uses } = this;
    [this.inflows, this.uses] = [new Map(), new Map()];
    const lines = this.linesOf(vertex);
    const start: Position = { inflow: { rate: one, guess: 0 }, inUse: one, given: new Map(), served: servedBy(lines) };
    for (const line of lines) this.walk(line, start);
    const calls = [...this.inflows.keys()].map((callee): [number, Rate] => [callee, this.inflowOf(callee).rate]);
    [this.inflows, this.uses] = [inflows, uses];
    return calls;
  }

  private ownerOf(owner: Dependencies['of'] | TrafficSource['callee']): number {
    const { services, deployments, groups } = this.system;
    if (owner.kind === 'service') return owner.service;
    if (owner.kind === 'deployment') return services.length + owner.deployment;
    return services.length + deployments.length + groups.findIndex(({ name }) => name === owner.group);
  }

  private groupOf(node: number): number {
    const { services, deployments, nodes } = this.system;
    return this.ownVertices.get(node) ?? services.length + deployments.length + (nodes[node]?.group ?? 0);
  }

  private linesOf(vertex: number): readonly Need[] {
    const service = this.system.services[vertex];
    if (service) return [...service.needs, ...service.prefers];
    return (this.blocks.get(vertex) ?? []).flatMap((block) => this.system.dependencies[block]?.needs ?? []);
  }

  private targetsOf(vertex: number): number[] {
    const targets = allNeeds(this.linesOf(vertex)).flatMap((need) => {
      if (need.kind === 'service') return need.service;
      const groups = this.nodesOf(need).map((node) => this.groupOf(node));
      return need.kind === 'deployment' ? [this.ownerOf(need), ...groups] : groups;
    });
    return [...new Set(targets)];
  }

  /** The nodes that a need names itself. Of a deployment, those that say what they can serve, if any do. */
  private nodesOf(need: Need): readonly number[] {
    if (need.kind === 'nodes') return [...nodesOfQuorum(need.quorum)];
    if (need.kind !== 'deployment') return [];
    const { nodes } = findServers(this.system, this.system.deployments[need.deployment] as Deployment);
    const sized = nodes.filter((node) => capacityOfNode(this.system, node) > 0);
    return sized.length > 0 ? sized : nodes;
  }

  private send(vertex: number, inflow: Inflow): void {
    if (!this.inflows.get(vertex)?.push(inflow)) this.inflows.set(vertex, [inflow]);
  }

  private inflowOf(vertex: number): Inflow {
    const all = this.inflows.get(vertex);
    if (all === undefined) return noInflow;
    const rate = sumOf(all.map((each) => each.rate));
    const guess = Math.max(...all.map((each) => each.guess));
    if (rate.size > mostTerms) return { rate: constantRate(rate.get('') ?? 0), doubt: 'paths', guess };
    return { rate, doubt: all.find(({ doubt }) => doubt)?.doubt, guess };
  }

  /** Sends the requests that reach a vertex on to its needs. */
  private pass(vertex: number, arriving: Inflow): void {
    const lines = this.linesOf(vertex);
    const stated = lines.map((line) => (isPoolNeed(line) ? (line.pool.rate ?? 0) : 0));
    const inflow = { ...arriving, guess: Math.max(arriving.guess, ...stated) };
    const start: Position = { inflow, inUse: one, given: new Map(), served: servedBy(lines) };
    const walked = (needs: readonly Need[]): Need[] => needs.map((line) => this.walk(line, start));
    const service = this.services[vertex];
    if (service) this.services[vertex] = { ...service, needs: walked(service.needs), prefers: walked(service.prefers) };
    for (const at of this.blocks.get(vertex) ?? []) {
      const block = this.dependencies[at] as Dependencies;
      this.dependencies[at] = { ...block, needs: walked(block.needs) };
    }
  }

  private walk(need: Need, at: Position): Need {
    if (isPoolNeed(need)) return this.load(need, at);
    if (need.kind === 'service') {
      this.send(need.service, { ...at.inflow, rate: productOf(at.inflow.rate, at.inUse) });
      return need;
    }
    if (need.kind !== 'atleast' || need.failover?.active === 'any') return this.plain(need, at);
    if (need.calls) return this.call(need, at);
    return need.count < need.of.length ? this.choose(need, at) : { ...need, of: need.of.map((part) => this.walk(part, at)) };
  }

  /** Only misses pass a cache, and each node of it that is down loses its share of the hits. A deployment has all or none. */
  private call(need: Threshold, at: Position): Need {
    const [callee, cache] = need.of as [Need, PoolNeed | undefined];
    const { times = 1, hits = null } = need.calls ?? {};
    const scaled = (factor: Rate): Position => ({ ...at, inflow: { ...at.inflow, rate: productOf(at.inflow.rate, factor) } });
    const served = new Set<number>();
    if (times === 0) return need.calls && isPoolNeed(callee) ? (callee.of[0] as Need) : need;
    if (hits === null || cache === undefined) return { ...need, of: [this.walk(callee, { ...scaled(constantRate(times)), served })] };
    const whole = allNeeds([cache]).find((part) => part.kind === 'deployment');
    const parts = whole ? [this.system.nodes.length + whole.deployment] : cache.pool.nodes;
    const lost = parts.map((part) => variableRate(part, (times * hits) / parts.length));
    const front = whole ? { ...cache, pool: { ...cache.pool, nodes: this.nodesOf(whole), isReplicated: true as const } } : cache;
    const misses = sumOf([constantRate(times * (1 - hits)), ...lost]);
    return {
      ...need,
      of: [this.walk(callee, { ...scaled(misses), served }), this.load(front, scaled(constantRate(times)), whole && 'quorum')],
    };
  }

  /** Requests go to the first items that work. */
  private choose(need: Threshold, at: Position): Need {
    const { count, of } = need;
    const first = getOrInsert(this.firstVariables, need, () => {
      this.variables += of.length - count;
      return this.variables - of.length;
    });
    const isLacking = (item: number, sign = 1): Rate => (item < count ? constantRate(sign) : variableRate(first + item, sign));
    const parts = of.map((part, item) => {
      const isLeft = count === 1 && item + 1 < of.length;
      const inUse = productOf(at.inUse, isLeft ? sumOf([isLacking(item), isLacking(item + 1, -1)]) : isLacking(item));
      const given = new Map(at.given);
      for (let other = count; other < of.length; other++) if (other <= item || count === 1) given.set(first + other, other <= item ? 1 : 0);
      return this.walk(part, { ...at, inUse, given });
    });
    const choice = { ...need, of: parts };
    for (let item = count; item < of.length; item++) this.fallbacks.set(first + item, { choice, item });
    return choice;
  }

  /** A need without `serving` gets one call for each request. */
  private plain(need: Need, at: Position): Need {
    const { inflow, served } = at;
    const nodes = allNeeds([need]).flatMap((part) => this.nodesOf(part));
    if (nodes.length === 0 || nodes.some((node) => served.has(node))) return need;
    if (!isReached(inflow)) return this.guessed(need, nodes, at);
    if (need.kind === 'deployment')
      return this.load(
        routeToParts(need, nodes, findServers(this.system, this.system.deployments[need.deployment] as Deployment).parts),
        at,
      );
    if (need.kind !== 'nodes') return this.load(poolNeed(need, nodes, 'one'), at);
    const { quorum } = need;
    const isAny = nodes.length === 1 || (quorum.kind === 'atleast' && quorum.count === 1 && quorum.of.every(({ kind }) => kind === 'node'));
    return this.load(poolNeed(need, nodes, 'any'), at, isAny ? undefined : 'quorum');
  }

  /** Marks nodes that couldn't serve one call for each request that a `serving` need on the way states. */
  private guessed(need: Need, nodes: readonly number[], at: Position): Need {
    const { groups, nodes: all } = this.system;
    const capacity = nodes.reduce((sum, node) => sum + (groups[all[node]?.group ?? -1]?.attributes.capacity ?? Infinity), 0);
    if (need.kind !== 'nodes' || capacity >= at.inflow.guess || nodes.some((node) => this.served.has(node))) return need;
    return this.load(poolNeed(need, nodes, 'any'), at, 'guess');
  }

  private load(need: PoolNeed, { inflow, inUse, given }: Position, ownDoubt?: LoadDoubt): Need {
    const { nodes, rate: stated } = need.pool;
    const [written] = need.of;
    const rate = productOf(inflow.rate, inUse);
    const doubt = ownDoubt ?? inflow.doubt ?? (isReached(inflow) ? undefined : 'unreached');
    if (stated === undefined) this.uses.set(need, { rate, given, doubt });
    else {
      const isStated = boundRate(inflow.rate) <= stated;
      this.uses.set(need, { rate: productOf(raisedTo(stated, inflow.rate), inUse), given, doubt: undefined, isStated });
    }
    if (written?.kind === 'deployment') this.send(this.ownerOf(written), { ...inflow, rate });
    const groups = Map.groupBy(nodes, (node) => this.groupOf(node));
    const weightOf = (some: readonly number[]): number => some.reduce((sum, node) => sum + (capacityOfNode(this.system, node) || 1), 0);
    for (const [group, own] of groups) {
      const isSplit = groups.size > 1 && isReached(inflow);
      const share = constantRate(weightOf(own) / weightOf(nodes));
      this.send(group, { guess: 0, rate: productOf(rate, share), doubt: inflow.doubt ?? (isSplit ? 'split' : undefined) });
    }
    return need;
  }
}

function routeToParts(need: Need, nodes: readonly number[], parts: number | null): PoolNeed {
  if (parts === null) return poolNeed(need, nodes, 'any');
  return parts === 1 ? poolNeed(need, nodes, 'one') : poolNeed(need, nodes, 'parts', { parts });
}

function isReached({ rate, doubt }: Inflow): boolean {
  return rate.size > 0 || doubt !== undefined;
}

function servedBy(lines: readonly Need[]): Set<number> {
  return new Set(allNeeds(lines).flatMap((need) => (isPoolNeed(need) && need.pool.routing !== 'cache' ? need.pool.nodes : [])));
}
