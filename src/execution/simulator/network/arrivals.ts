import type { Random } from '../../../base/random.ts';
import type { Program } from '../../../compiler/program.ts';
import { relayedCallBytes } from '../../../language/model/network/message-size.ts';
import { usesCores } from '../../../language/model/payloads.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { Category, Cell, EventCode } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import { CoreCosts } from './core-costs.ts';
import { type Arrival, drawWork, MessageQueue } from './message-queue.ts';
import { listQueuedNodes } from './queued-nodes.ts';

/** Handles a message between its arrival at a node and its handler: it may be lost, queued, served, or relayed. */
export class Arrivals {
  readonly queues = new Map<number, MessageQueue>();
  /** Null if nothing takes time on cores. */
  readonly costs: CoreCosts | null;
  /** For each node without a `MessageQueue`, the share of the time that it has worked, and when its latest service ends. */
  private readonly used: Float64Array;
  private readonly doneAt: Float64Array;
  private readonly serviceDraws: Random;
  private readonly omissionDraws: Random;

  constructor(private readonly kernel: Kernel) {
    this.serviceDraws = kernel.random('service');
    this.omissionDraws = kernel.random('omission');
    this.used = new Float64Array(kernel.system.nodes.length);
    this.doneAt = new Float64Array(kernel.system.nodes.length);
    this.costs = usesCores(kernel.system) ? new CoreCosts(kernel) : null;
    for (const { members } of this.costs ? kernel.system.deployments : []) {
      for (const node of members) kernel.status.setFlag(node, Flag.queues, true);
    }
    for (const node of listQueuedNodes(kernel.system, kernel.scenario)) {
      this.queues.set(node, new MessageQueue(kernel, node, this.serviceDraws));
      kernel.status.setFlag(node, Flag.queues, true);
    }
  }

  /** By node, the work of protocols so far, as requests per second of the run. */
  measureRates(): Map<number, number> {
    return new Map(Array.from(this.queues, ([node, queue]) => [node, queue.measureRate()]));
  }

  /** The share of the measured time for which the node has worked. Null if its messages take no time. */
  measureUse(node: number): number | null {
    if (!this.kernel.status.has(node, Flag.queues)) return null;
    return this.queues.get(node)?.utilization ?? this.used[node]!;
  }

  /** Handles a message at its final receiver, which may be down, paused or busy. */
  arrive(slot: number): void {
    const { store, status, cut, held } = this.kernel;
    const at = slot << 3;
    const node = store.cells[at + Cell.node] as number;
    this.kernel.network.crashIfDue(node);
    this.kernel.hops?.arrived(slot);
    if (cut.active && this.kernel.network.isCutOff(slot)) this.lose(slot);
    else if (status.has(node, Flag.catchesUp)) held.hold(slot, node);
    else if (status.isDown(node)) this.reject(slot, node);
    else if (status.has(node, Flag.omitsReceive) && this.omissionDraws.chance(status.omitsReceipts[node] as number)) this.lose(slot);
    else if (status.has(node, Flag.paused)) this.hold(slot, node);
    else if (status.has(node, Flag.queues)) this.enqueue(slot, node);
    else this.kernel.handle(slot, null);
  }

  private hold(slot: number, node: number): void {
    const { recorder, store, held } = this.kernel;
    recorder?.queued(store.cells[(slot << 3) + Cell.number] as number, node);
    held.hold(slot, node);
  }

  private describe(slot: number, node: number): Arrival {
    const { store, calls, trails } = this.kernel;
    const at = slot << 3;
    const head = store.cells[at + Cell.head] as number;
    const category = (head >> 4) & 3;
    const pieces = this.countPieces(slot);
    const cost = this.costs?.take(slot, node) ?? 0;
    if (category === Category.answer) return { slot, sender: null, visits: 0, pieces, cost };
    if (calls?.isRecorded(store.payloads[slot])) return { slot, sender: null, visits: pieces, pieces, cost };
    const visits = this.findMessage(slot)?.isFree ? 0 : trails!.countVisits(head >> 8, store.cells[at + Cell.number] as number, node);
    return { slot, sender: store.cells[at + Cell.sender] as number, visits, pieces, cost };
  }

  /** Lets a node handle a message within this instant. A partition can no longer drop it. */
  markServed(slot: number, node: number): void {
    const { status, store, now } = this.kernel;
    const at = slot << 3;
    store.cells[at + Cell.head] = (store.cells[at + Cell.head] as number) | EventCode.served;
    store.cells[at + Cell.hop] = status.epoch[node] as number;
    store.queue.push(slot, now);
  }

  enqueue(slot: number, node: number): void {
    const { status, store, trails } = this.kernel;
    const queue = trails === null ? undefined : this.queues.get(node);
    if (queue !== undefined) {
      if (queue.add(this.describe(slot, node))) this.kernel.recorder?.queued(store.cells[(slot << 3) + Cell.number] as number, node);
      return;
    }
    if (status.busy[node] === 0) {
      this.serve(slot, node);
      return;
    }
    this.kernel.recorder?.queued(store.cells[(slot << 3) + Cell.number] as number, node);
    store.waiting[slot] = -1;
    if ((status.queueHead[node] as number) < 0) status.queueHead[node] = slot;
    else store.waiting[status.queueTail[node] as number] = slot;
    status.queueTail[node] = slot;
  }

  /** Begins the service of a message; its handler runs when the service is over. */
  private serve(slot: number, node: number): void {
    const { status, store } = this.kernel;
    const at = slot << 3;
    status.busy[node] = 1;
    store.cells[at + Cell.head] = (store.cells[at + Cell.head] as number) | EventCode.served;
    store.cells[at + Cell.hop] = status.epoch[node] as number;
    const service = status.service[node];
    const work = service ? drawWork(service, this.countPieces(slot), this.serviceDraws) : 0;
    const time = (work + (this.costs?.take(slot, node) ?? 0)) * (status.slowness[node] as number);
    const done = this.kernel.now + Math.floor(time + 0.5);
    this.used[node]! += this.kernel.measureShare(this.kernel.now, done);
    this.doneAt[node] = done;
    // A service that outlasts the run keeps its node busy to the end.
    if (done > this.kernel.end) store.release(slot);
    else store.queue.push(slot, done);
  }

  /** How many times it takes the `cpu` of its node. A bundle and its answer take it once for each call. */
  private countPieces(slot: number): number {
    const message = this.findMessage(slot);
    if (message) return message.hasOwnCpu ? 0 : 1;
    const payload = this.kernel.store.payloads[slot] as { readonly call?: unknown };
    return this.kernel.calls?.countIn(payload.call ?? payload) ?? 1;
  }

  private findMessage(slot: number): Program['messages'][number] | undefined {
    const { store, hosts } = this.kernel;
    const head = store.cells[(slot << 3) + Cell.head] as number;
    if (((head >> 4) & 3) !== Category.protocol) return undefined;
    return hosts[head >> 8]?.program.messages[store.cells[(slot << 3) + Cell.index] as number];
  }

  served(slot: number): void {
    const { status, store } = this.kernel;
    const at = slot << 3;
    const node = store.cells[at + Cell.node] as number;
    this.kernel.network.crashIfDue(node);
    if (store.cells[at + Cell.hop] !== status.epoch[node]) {
      this.lose(slot);
      return;
    }
    // A paused node finishes its current work when it resumes.
    if (status.has(node, Flag.paused)) {
      const until = status.pausedUntil[node] as number;
      this.kernel.exposures.waited[node] = this.kernel.now;
      // If the pause outlasts the run, the message is never handled.
      if (until > this.kernel.end) store.release(slot);
      else store.queue.push(slot, until);
      return;
    }
    status.busy[node] = 0;
    const next = status.queueHead[node] as number;
    if (next >= 0) {
      status.queueHead[node] = store.waiting[next] as number;
      this.serve(next, node);
    }
    this.kernel.handle(slot, null);
  }

  /** Drops the queued messages of a node that goes down. */
  dropQueue(node: number): void {
    const { status, store } = this.kernel;
    status.epoch[node] = (status.epoch[node] as number) + 1;
    status.busy[node] = 0;
    this.used[node]! -= this.kernel.measureShare(this.kernel.now, this.doneAt[node]!);
    this.doneAt[node] = 0;
    this.costs?.forget(node);
    this.kernel.network.access?.dropUnsent(node);
    let slot = status.queueHead[node] as number;
    status.queueHead[node] = -1;
    for (const held of this.kernel.held.take(node)) this.lose(held);
    for (const queued of this.queues.get(node)?.clear() ?? []) this.lose(queued);
    while (slot >= 0) {
      const next = store.waiting[slot] as number;
      this.lose(slot);
      slot = next;
    }
  }

  /** Drops a message that reaches a node which is down, or that has waited for longer than its `queue`. */
  reject(slot: number, node: number): void {
    const { cells, payloads } = this.kernel.store;
    const payload = payloads[slot];
    const number = cells[(slot << 3) + Cell.number] as number;
    this.kernel.depth = cells[(slot << 3) + Cell.depth] as number;
    this.lose(slot);
    this.kernel.paths?.missed(number);
    const { calls, status } = this.kernel;
    if (!status.isDown(node) || calls?.refuses(node)) calls?.refuse(payload, node, number);
  }

  private lose(slot: number): void {
    this.kernel.digest.add(this.kernel.now, 1, this.kernel.store.cells[(slot << 3) + Cell.number] as number);
    this.kernel.network.drop(slot);
  }

  /** Forwards a message at a relay. Relays have no service time. */
  relay(slot: number): void {
    const { status, cut } = this.kernel;
    const { cells, payloads } = this.kernel.store;
    const at = slot << 3;
    const node = cells[at + Cell.node] as number;
    if (status.isDown(node) || (cut.active && this.kernel.network.isCutOff(slot))) {
      this.lose(slot);
      return;
    }
    if (status.has(node, Flag.paused)) {
      this.kernel.held.hold(slot, node);
      return;
    }
    const head = (cells[at] as number) & ~15;
    const index = cells[at + Cell.index] as number;
    this.kernel.depth = cells[at + Cell.depth] as number;
    cells[at] = head;
    cells[at + Cell.depth] = 0;
    this.kernel.digest.add(this.kernel.now, cells[at + Cell.number] as number, node);
    let bytes = relayedCallBytes;
    if (((head >> 4) & 3) === Category.protocol) {
      const host = this.kernel.hosts[head >> 8] as DeploymentHost;
      if (status.has(node, Flag.lies)) {
        const told = this.kernel.byzantine.relayed(host, node, index, payloads[slot] as object);
        if (told === null) {
          this.kernel.network.drop(slot);
          return;
        }
        payloads[slot] = told;
      }
      bytes = host.program.sizeOf(index, payloads[slot] as object);
      if (!this.kernel.network.legs?.endsAt(slot, node)) this.kernel.routes.noteRelay(node, host.deployment.carriers);
    } else this.kernel.routes.noteRelay(node);
    if (this.omitsRelayed(node)) this.lose(slot);
    else this.kernel.network.forward(slot, node, bytes);
  }

  private omitsRelayed(node: number): boolean {
    const { status } = this.kernel;
    if (status.has(node, Flag.omitsReceive) && this.omissionDraws.chance(status.omitsReceipts[node] as number)) return true;
    return status.has(node, Flag.omitsSend) && this.omissionDraws.chance(status.omitsSends[node] as number);
  }
}
