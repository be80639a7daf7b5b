import { unassigned } from '../../base/field-layout.ts';
import { Random } from '../../base/random.ts';
import { Sampler } from '../../language/model/random/sampler.ts';
import type { System } from '../../language/model/system.ts';

/** The bits of `NodeStatus.flags`. Most of them take a node's messages off the fast path. */
export enum Flag {
  down = 1,
  /** Drops some incoming messages. */
  omitsReceive = 2,
  /** Drops some outgoing messages. */
  omitsSend = 4,
  /** Its messages can wait in a queue. */
  queues = 8,
  /** Is Byzantine, so properties ignore it. */
  byzantine = 16,
  /** Will crash in the middle of a broadcast. See `sendsLeft`. */
  dying = 64,
  /** Is paused. See `pausedUntil`. */
  paused = 128,
  /** Has just resumed. Its buffered messages are delivered at the end of this instant, and new ones queue behind them. */
  catchesUp = 256,
  /** Runs the protocol, but its outgoing messages pass through a built-in Byzantine behavior. */
  lies = 32,
  /** Its `slowness` isn't 1. */
  slow = 512,
  /** A node without any of these flags handles a message as soon as it arrives. */
  hindersArrival = down | dying | omitsReceive | queues | paused | catchesUp,
}

/** The reasons for which a node is down. It is up when none is left. Outages have a separate counter, because zones may overlap. */
export enum Down {
  crashed = 1,
  left = 2,
}

/** The simulator's own state for each node: whether it is up, its clock, and its message queue. */
export class NodeStatus {
  private readonly flags: Uint16Array;
  /** The flags that any node has had so far. Most runs never set most flags, which saves a lookup per node. */
  private everSet: number = unassigned;
  /** How often a flag has been set or cleared. */
  flagChanges: number = 0;
  /** Bits of `Down`. */
  readonly downFor: Uint8Array;
  readonly outages: Uint16Array;
  /** Incremented by every crash, which invalidates the node's work in progress. */
  readonly epoch: Int32Array;
  /** Incremented by every crash and recovery, so that a scheduled recovery can tell whether it is still current. */
  readonly changes: Int32Array;
  readonly started: Uint8Array;
  /** A factor on the node's service times and on the latency of its outgoing messages. */
  readonly slowness: Float64Array;
  /** Local nanoseconds per nanosecond. */
  readonly clockRate: Float64Array;
  /** Local time at time zero, ns; changed by `skew`. */
  readonly clockOffset: Float64Array;
  /** The part of `clockOffset` that comes from clock jumps, in ns. */
  readonly skew: Float64Array;
  /** The time at which a paused node resumes, in ns. */
  readonly pausedUntil: Float64Array;
  /** The number of messages that a node can still send before its mid-broadcast crash. */
  readonly sendsLeft: Int32Array;
  /** The number of syncs before that crash. The last one sets `sendsLeft` to 0. */
  readonly syncsLeft: Int32Array;
  /** The shares of outgoing and incoming messages that a node drops. */
  readonly omitsSends: Float64Array;
  readonly omitsReceipts: Float64Array;

  /** Service time of a message by node; null where it takes none. */
  readonly service: readonly (Sampler | null)[];
  readonly busy: Uint8Array;
  /** First and last slot of the messages that wait at a node, -1 for none. */
  readonly queueHead: Int32Array;
  readonly queueTail: Int32Array;

  constructor(system: System, seed: number) {
    this.everSet = 0;
    const count = system.nodes.length;
    this.flags = new Uint16Array(count);
    this.downFor = new Uint8Array(count);
    this.outages = new Uint16Array(count);
    this.epoch = new Int32Array(count);
    this.changes = new Int32Array(count);
    this.started = new Uint8Array(count);
    this.slowness = new Float64Array(count).fill(1);
    this.clockRate = new Float64Array(count).fill(1);
    this.clockOffset = new Float64Array(count);
    this.skew = new Float64Array(count);
    this.pausedUntil = new Float64Array(count);
    this.sendsLeft = new Int32Array(count);
    this.syncsLeft = new Int32Array(count);
    this.omitsSends = new Float64Array(count);
    this.omitsReceipts = new Float64Array(count);
    this.busy = new Uint8Array(count);
    this.queueHead = new Int32Array(count).fill(-1);
    this.queueTail = new Int32Array(count).fill(-1);

    const samplers = system.groups.map((group) => (group.attributes.cpu ? new Sampler(group.attributes.cpu) : null));
    this.service = system.nodes.map((node) => samplers[node.group] ?? null);
    const clocks = new Random(seed, 'clocks');
    for (const node of system.nodes) {
      const drift = system.groups[node.group]?.attributes.drift ?? null;
      // Every node draws a number even without drift, so that adding drift to one group doesn't change the other
      // clocks.
      const position = 2 * clocks.nextFloat() - 1;
      if (drift !== null) this.clockRate[node.index] = 1 + position * drift;
      if (this.service[node.index]) this.setFlag(node.index, Flag.queues, true);
    }
  }

  isDown(node: number): boolean {
    return this.has(node, Flag.down);
  }

  /** Whether the node has any of these flags. */
  has(node: number, flag: number): boolean {
    return (this.everSet & flag) !== 0 && ((this.flags[node] as number) & flag) !== 0;
  }

  /** False where no node has any of these flags. */
  mayHave(flag: number): boolean {
    return (this.everSet & flag) !== 0;
  }

  setFlag(node: number, flag: number, on: boolean): void {
    const flags = this.flags[node] as number;
    this.flags[node] = on ? flags | flag : flags & ~flag;
    if (on) this.everSet |= flag;
    this.flagChanges += 1;
  }

  /** Local time of a node at `time`, whole ns. */
  localTime(node: number, time: number): number {
    return localTime(this.clockRate[node] as number, this.clockOffset[node] as number, time);
  }

  momentOf(node: number, local: number): number {
    return trueTime(this.clockRate[node] as number, this.clockOffset[node] as number, local);
  }
}

/** What a clock with this rate and offset shows at `time`, in whole ns. */
export function localTime(rate: number, offset: number, time: number): number {
  return Math.floor(time * rate + offset + 0.5);
}

/** The first time at which such a clock shows at least `local`. Rounding up ensures that no timer fires early. */
export function trueTime(rate: number, offset: number, local: number): number {
  let time = Math.ceil((local - 0.5 - offset) / rate);
  while (localTime(rate, offset, time) < local) time += 1;
  return time;
}
