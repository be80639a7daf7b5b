import { nodeLabel } from '../../base/node-label.ts';
import { networkOf, withHosts } from '../../language/model/network/carriers.ts';
import type { Network } from '../../language/model/network/network.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { Deployment, NodeAttributes, System } from '../../language/model/system.ts';
import { sidesOf } from '../../theory/graphs/connectivity.ts';
import type { Link } from '../../theory/graphs/edge-connectivity.ts';
import type { Graph } from '../../theory/graphs/graph.ts';
import { graphOf } from '../../theory/graphs/graph.ts';

/** Which links a fix may propose for a deployment, and on which nodes their paths may rely. */
export class LinkRule {
  /** The network of the deployment. Nodes that only forward because nobody said otherwise are hosts, if it can do without them. */
  readonly network: Network;
  /** The nodes that are linked to a member and pass its messages on, but are neither members nor clients. */
  readonly relays: readonly number[];
  private readonly graph: Graph;
  /** For each node: its group, and on a map also its name without the number. */
  private readonly tiers: readonly string[];
  /** For the nodes that stay behind others: the tiers to which they may be linked. */
  private readonly fronts = new Map<number, ReadonlySet<string>>();

  constructor(
    private readonly system: System,
    private readonly deployment: Deployment,
  ) {
    const { nodes, groups } = system;
    this.graph = graphOf(networkOf(system, deployment), nodes.length);
    this.tiers = nodes.map(({ group, name }) => (groups[group]!.map ? `${group} ${nodeLabel(name).replace(/\d+$/, '')}` : `${group}`));
    this.relays = this.listRelays(deployment);
    const outer = this.listOuterTiers();
    for (const tier of outer) this.keepBehind(tier, this.listNeighbors(tier));
    for (const each of [...listRunning(system), deployment]) this.keepBehind(this.listShielded(each), this.listRelays(each));
    this.network = this.dropCarriers([...this.listBusyGroups(), ...outer]);
  }

  readonly allows = ([a, b]: Link): boolean => {
    const { hosts } = this.network;
    if (hosts?.[a] && hosts[b]) return false;
    if (this.attributesOf(a).nat && this.attributesOf(b).nat) return false;
    return this.accepts(a, b) && this.accepts(b, a);
  };

  get allowsAll(): boolean {
    return this.fronts.size === 0 && !this.network.hosts && !this.system.groups.some(({ attributes }) => attributes.nat);
  }

  /** A member that is linked to no other, like a validator behind its sentries, is shielded on purpose. */
  listShielded(deployment: Deployment = this.deployment): number[] {
    if (this.listRelays(deployment).length === 0) return [];
    const own = new Set(deployment.members.map((node) => this.system.nodes[node]!.group));
    return deployment.members.filter((node) => {
      const neighbors = this.listNeighbors([node]);
      return (
        !this.attributesOf(node).forwards && neighbors.length > 0 && neighbors.every((other) => !own.has(this.system.nodes[other]!.group))
      );
    });
  }

  listNeighbors(nodes: readonly number[]): number[] {
    return [...new Set(nodes.flatMap((node) => this.graph.out[node] ?? []))].sort((a, b) => a - b);
  }

  private listRelays(deployment: Deployment): number[] {
    const { hosts } = networkOf(this.system, deployment);
    const taken = new Set([...deployment.members, ...this.system.workloads.flatMap(({ clients }) => clients)]);
    return this.listNeighbors(deployment.members).filter((node) => !taken.has(node) && !hosts?.[node]);
  }

  /** Those that are linked to several nodes of just one other tier, like servers to leaves. The fewest links per node come first. */
  private listOuterTiers(): number[][] {
    const { tiers } = this;
    const all = Map.groupBy(tiers.keys(), (node) => tiers[node]!);
    const isOuter = (tier: readonly number[]): boolean => {
      const neighbors = this.listNeighbors(tier);
      const [front, ...others] = new Set(neighbors.map((node) => all.get(tiers[node]!)!));
      return others.length === 0 && front !== tier && Math.min(neighbors.length, tier.length) > 1;
    };
    const countLinks = (tier: readonly number[]): number => tier.reduce((sum, node) => sum + this.graph.out[node]!.length, 0) / tier.length;
    const outer = [...all.values()].filter(isOuter).sort((a, b) => countLinks(a) - countLinks(b));
    // Of two tiers that only have each other, the second is the front of the first.
    const isFront = (tier: readonly number[], at: number): boolean =>
      this.listNeighbors(outer.slice(0, at).flat()).some((node) => tiers[node] === tiers[tier[0]!]);
    return outer.filter((tier, at) => !isFront(tier, at));
  }

  /** Those with a job of their own. */
  private listBusyGroups(): number[][] {
    const { system, deployment } = this;
    const busy = [...listRunning(system).flatMap(({ members }) => members), ...system.workloads.flatMap(({ clients }) => clients)];
    const own = new Set(deployment.members);
    return [
      ...Map.groupBy(
        busy.filter((node) => !own.has(node)),
        (node) => this.tiers[node],
      ).values(),
    ];
  }

  private dropCarriers(doubtful: readonly (readonly number[])[]): Network {
    const { system, deployment, graph } = this;
    const stated = new Set(deployment.carriers?.nodes);
    const countSides = (hosts: Uint8Array | undefined): number => sidesOf({ ...graph, hosts }, deployment.members, []).length;
    let network = networkOf(system, deployment);
    for (const nodes of doubtful) {
      const hosts = network.hosts?.slice() ?? new Uint8Array(graph.nodeCount);
      for (const node of nodes) if (!stated.has(node) && !this.attributesOf(node).forwards) hosts[node] = 1;
      if (countSides(hosts) <= countSides(network.hosts)) network = withHosts(network, hosts);
    }
    return network;
  }

  private keepBehind(nodes: readonly number[], front: readonly number[]): void {
    const tiers = new Set(front.map((node) => this.tiers[node]!));
    for (const node of nodes) this.fronts.set(node, tiers);
  }

  private accepts(node: number, other: number): boolean {
    const { nodes } = this.system;
    if (nodes[node]!.zone !== nodes[other]!.zone && this.isLocal(node)) return false;
    return this.fronts.get(node)?.has(this.tiers[other]!) ?? true;
  }

  /** A host whose links all stay in its zone, behind routers that are linked to their like. Those get the links between sites. */
  private isLocal(node: number): boolean {
    const { graph, tiers } = this;
    const { nodes } = this.system;
    const isSiteRouter = (router: number): boolean =>
      nodes[router]!.zone === nodes[node]!.zone && graph.out[router]!.some((other) => tiers[other] === tiers[router]);
    return this.network.hosts?.[node] === 1 && graph.out[node]!.length > 0 && graph.out[node]!.every(isSiteRouter);
  }

  private attributesOf(node: number): NodeAttributes {
    return this.system.groups[this.system.nodes[node]!.group]!.attributes;
  }
}
