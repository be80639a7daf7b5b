import { listLayersBelow, listRelays } from '../../../language/model/layers.ts';
import { messageNetworkOf } from '../../../language/model/network/carriers.ts';
import type { Deployment, Network } from '../../../language/model/system.ts';
import { ChangingRoutes } from '../../../theory/graphs/changing-routes.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import { PeerLists } from './peer-lists.ts';

/** A flood takes every way at once, so it needs none of these nodes while there is another. */
const unreliable = Flag.down | Flag.byzantine | Flag.omitsSend | Flag.omitsReceive | Flag.paused;

/** The connections that carry the messages of a deployment which runs `over` another. */
export class Overlay {
  /** From the top down. */
  readonly layers: readonly PeerLists[];
  /** The deployment whose messages make the connections, and whose routes they take. */
  readonly lowest: Deployment;
  readonly relays: readonly number[];
  private readonly network: Network;
  /** Null if a message crosses only one connection. */
  private readonly chains: ChangingRoutes | null;
  /** The `faultChanges` that `chains` have seen. */
  private seen: number = -1;

  constructor(
    private readonly kernel: Kernel,
    deployment: Deployment,
  ) {
    const { system, hosts } = kernel;
    const below = listLayersBelow(system, deployment);
    this.layers = below.map(({ index }) => {
      const host = hosts[index]!;
      host.peers ??= new PeerLists(host);
      return host.peers;
    });
    this.lowest = below.at(-1)!;
    this.network = messageNetworkOf(system, this.lowest);
    this.relays = listRelays(deployment);
    this.chains = this.relays.length > 0 ? new ChangingRoutes(system.nodes.length) : null;
    for (const { listeners } of this.chains ? this.layers : []) listeners.push((node, peer) => this.listChanged(node, peer));
  }

  /** Those that a node takes for connected. It can't know whether they agree. */
  listNeighbors(node: number): readonly number[] {
    const { layers } = this;
    const own = layers[0]!.of(node);
    return layers.length === 1 ? own : own.filter((peer) => layers.every((layer) => layer.of(node).includes(peer)));
  }

  /** The peer to which a node passes a message, or -1. */
  findNextPeer(at: number, to: number): number {
    const { chains } = this;
    if (chains !== null && this.seen !== this.faultChanges) this.followFaults(chains);
    const next = chains === null ? -1 : chains.findNext(at, to);
    if (next >= 0) return next;
    // The network decides whether a cut loses the message or holds it back.
    return this.isKept(at, to) ? to : -1;
  }

  /** Whether a message can leave a node on this connection, and its answer come back. */
  hasRoute(a: number, b: number): boolean {
    const { status } = this.kernel;
    return !status.isDown(a) && !status.isDown(b) && this.delivers(a, b) && this.delivers(b, a);
  }

  passesOn(node: number): boolean {
    return !this.kernel.status.has(node, unreliable);
  }

  private get faultChanges(): number {
    return this.kernel.status.flagChanges + this.kernel.routes.changes;
  }

  private isKept(a: number, b: number): boolean {
    for (const layer of this.layers) if (!layer.joins(a, b)) return false;
    return true;
  }

  private listChanged(node: number, peer: number): void {
    if (this.seen === this.faultChanges) this.updateConnection(this.chains!, node, peer);
  }

  private followFaults(chains: ChangingRoutes): void {
    this.seen = this.faultChanges;
    for (const node of this.relays) chains.setRelay(node, this.passesOn(node));
    for (const node of this.kernel.system.nodes.keys()) {
      for (const peer of new Set([...chains.listSuccessors(node), ...this.layers[0]!.of(node)])) this.updateConnection(chains, node, peer);
    }
  }

  private updateConnection(chains: ChangingRoutes, a: number, b: number): void {
    const works = this.isKept(a, b) && this.hasRoute(a, b);
    chains.setArc(a, b, works ? this.estimateTime(a, b) : Infinity);
    chains.setArc(b, a, works ? this.estimateTime(b, a) : Infinity);
  }

  private delivers(from: number, to: number): boolean {
    const { links, routes } = this.kernel;
    return this.hasDirectLink(from, to) || (!links.complete && routes.stateOf(this.network).delivers(from, to));
  }

  private hasDirectLink(from: number, to: number): boolean {
    const { links, cut } = this.kernel;
    return links.directClass(from, to) >= 0 && !(cut.active && cut.separates(from, to, 0));
  }

  /** In ns. The extra one prefers fewer connections among chains without latency. */
  private estimateTime(from: number, to: number): number {
    const { links, routes, status } = this.kernel;
    const isDirect = this.hasDirectLink(from, to);
    const mean = isDirect ? links.cost[links.directClass(from, to)]! : routes.stateOf(this.network).paths.summarizeLatencies(from, to);
    return 1 + mean * status.slowness[from]!;
  }
}
