import { haveSameNumbers } from '../../../base/same-numbers.ts';
import { dirtyBit } from '../../../compiler/emit/place.ts';
import { listNodes } from '../../../compiler/runtime/node-set.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { Flag } from '../node-status.ts';

const nobody: readonly number[] = [];

/** Whom the members of a deployment list in the variables of its `connects` line. */
export class PeerLists {
  /** The dirty bits of these variables. */
  readonly reads: number;
  /** Called when the first node has begun or ceased to list the second. */
  readonly listeners: ((node: number, peer: number) => void)[] = [];
  private readonly variables: readonly number[];
  /** Ascending, and replaced rather than changed. */
  private readonly lists: (readonly number[])[];

  constructor(readonly host: DeploymentHost) {
    const { system } = host.kernel;
    const { connects = [] } = system.protocols[host.deployment.protocol]!;
    this.variables = connects.map((name) => host.program.state.findIndex((each) => each.name === name));
    this.reads = this.variables.reduce((mask, at) => mask | dirtyBit(at), 0);
    this.lists = system.nodes.map(() => nobody);
  }

  of(node: number): readonly number[] {
    return this.lists[node]!;
  }

  /** Whether each lists the other. A Byzantine node takes any connection that another keeps with it. */
  joins(a: number, b: number): boolean {
    const { status } = this.host.kernel;
    const isListed = this.lists[a]!.includes(b);
    if (!isListed && !status.has(a, Flag.byzantine)) return false;
    return this.lists[b]!.includes(a) || (isListed && status.has(b, Flag.byzantine));
  }

  /** To be called when these variables may have changed. */
  read(node: number): void {
    const before = this.lists[node]!;
    const after = this.host.kernel.status.isDown(node) ? nobody : this.listPeers(node);
    if (haveSameNumbers(before, after)) return;
    this.lists[node] = after;
    for (const peer of new Set(before).symmetricDifference(new Set(after))) {
      for (const listener of this.listeners) listener(node, peer);
    }
  }

  private listPeers(node: number): number[] {
    const instance = this.host.instances[node]!;
    const peers = this.variables.flatMap((variable) => listNodes(instance.read(variable) ?? 0));
    return [...new Set(peers)].filter((peer) => peer !== node).sort((a, b) => a - b);
  }
}
