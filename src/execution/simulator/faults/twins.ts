/*
 * Twins (Bano et al., OPODIS 2021): a Byzantine node runs the unchanged protocol twice, with the same identity and key. Each
 * copy talks to only one side of the other nodes, so it proposes, votes and signs without knowing what the other copy did.
 */

import type { CallHandle, Instance, Payload, UsedAnswer } from '../../../compiler/program.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { Category } from '../events/event-store.ts';
import { isForeign } from '../foreign-program.ts';
import type { Kernel } from '../kernel.ts';
import { rivalCall } from './alteration.ts';

/** A message, call or answer that has reached its receiver. */
export interface Delivery {
  readonly category: number;
  readonly host: DeploymentHost;
  readonly sender: number;
  readonly node: number;
  /** The message type or the operation. */
  readonly index: number;
  /** The id of the message. */
  readonly number: number;
  readonly payload: unknown;
}

interface Twin {
  /** By deployment, the instances of the copy that isn't acting. */
  readonly resting: (Instance | undefined)[];
  /** 1 for each node that talks to the second copy. */
  readonly deceived: Uint8Array;
  /** Whether both copies get the messages of all honest nodes. */
  readonly eavesdrops: boolean;
}

/**
 * Runs the second copies. The first copy is the node's ordinary instance. For each step of the second copy, the two trade
 * places in all hosts, so composed protocols work as they do on any node.
 */
export class Twins {
  private readonly twins = new Map<number, Twin>();
  /** The ids of the messages in flight from a second copy to a node that has one too. */
  private readonly forSecondCopy = new Set<number>();
  private readonly rivalCalls = new WeakSet<CallHandle>();
  private isSecondActing = false;

  constructor(private readonly kernel: Kernel) {}

  /** Splits a node into two copies with its current state. A node that is already split keeps its copies, and only changes the sides. */
  begin(node: number, deceived: Uint8Array, eavesdrops: boolean): void {
    const resting = this.twins.get(node)?.resting ?? this.kernel.hosts.map((host) => this.copyOf(host, node));
    this.twins.set(node, { resting, deceived, eavesdrops });
  }

  /** Discards the second copy, if there is one. */
  end(node: number): void {
    if (!this.twins.delete(node)) return;
    for (const host of this.kernel.hosts) host.dropTimersOfSecondCopy(node);
  }

  /** Whether the acting copy of the node talks to the target. Among twins, each copy talks to the same copy of the others. */
  reaches(node: number, target: number): boolean {
    return this.twins.has(target) || this.isDeceived(node, target) === this.isSecondActing;
  }

  /** To be called for each message that a Byzantine node has sent. */
  sent(number: number, target: number): void {
    if (this.isSecondActing && this.twins.has(target)) this.forSecondCopy.add(number);
  }

  /** Gives the second copy its share of a delivery. Returns true if the first copy must not handle it. */
  deliver(delivery: Delivery): boolean {
    const { category, node, sender, number } = delivery;
    const isFromTwin = this.twins.has(sender);
    const isForSecond = isFromTwin ? this.forSecondCopy.delete(number) : this.isDeceived(node, sender);
    const twin = this.twins.get(node);
    if (!twin) return false;
    if (category === Category.request && !isFromTwin) this.makeRivalCall(delivery, isForSecond);
    const isForBoth = category === Category.protocol && !isFromTwin && twin.eavesdrops;
    if (isForSecond || isForBoth) this.asSecond(node, () => this.handle(delivery));
    return isForSecond && !isForBoth;
  }

  /** Whether the twins made the call up, so that nobody waits for its answer. */
  isMadeUp(call: CallHandle): boolean {
    return this.rivalCalls.has(call);
  }

  timeout(host: DeploymentHost, node: number, timer: number): void {
    const { kernel } = this;
    kernel.digest.add(kernel.now, timer | 0x1100_0000, node);
    kernel.recorder?.timeout(host.index, node, timer);
    this.asSecond(node, () => kernel.local(host, node, kernel.depth, 'timeout', timer, (instance) => instance.timeout(timer)));
  }

  /** Starts the second copy after the first, or restarts it after a crash of the node. */
  wake(node: number, handler: 'start' | 'recover'): void {
    const twin = this.twins.get(node);
    if (!twin) return;
    if (handler === 'recover') for (const instance of twin.resting) instance?.crash();
    this.asSecond(node, () => this.kernel.beginCopy(node, handler));
  }

  private isDeceived(node: number, other: number): boolean {
    return this.twins.get(node)?.deceived[other] === 1;
  }

  private copyOf(host: DeploymentHost, node: number): Instance | undefined {
    const first = host.instances[node];
    if (!first || isForeign(host.program)) return undefined;
    const second = host.program.instantiate(node, host);
    // An adversary that has replaced the protocol has other variables.
    const runsProtocol = first.constructor === second.constructor;
    if (this.kernel.status.started[node] === 1 && runsProtocol) second.restore(first.save());
    host.copyTimers(node);
    return second;
  }

  /** Gives the copy that a call doesn't reach a conflicting call, so that the two have different things to propose. */
  private makeRivalCall(delivery: Delivery, isForSecond: boolean): void {
    const { host, node, payload } = delivery;
    const rival = rivalCall(this.kernel.system, host, payload as CallHandle);
    if (!rival) return;
    this.rivalCalls.add(rival);
    const handle = (): void => this.handle({ ...delivery, payload: rival });
    if (isForSecond) handle();
    else this.asSecond(node, handle);
  }

  private handle({ category, host, sender, node, index, payload }: Delivery): void {
    const { kernel } = this;
    const step = (trigger: 'operation' | 'message', act: (instance: Instance) => void): void =>
      kernel.local(host, node, kernel.depth, trigger, index, act);
    if (category === Category.answer) kernel.answered(sender, payload as UsedAnswer);
    else if (category === Category.request) step('operation', (instance) => instance.operation(index, payload as CallHandle));
    else step('message', (instance) => instance.message(index, payload as Payload, sender));
  }

  private asSecond(node: number, step: () => void): void {
    this.swap(node);
    try {
      step();
    } finally {
      this.swap(node);
    }
  }

  private swap(node: number): void {
    const { resting } = this.twins.get(node) as Twin;
    this.isSecondActing = !this.isSecondActing;
    for (const host of this.kernel.hosts) {
      [host.instances[node], resting[host.index]] = [resting[host.index], host.instances[node]];
      host.copy = this.isSecondActing ? 1 : 0;
    }
  }
}
