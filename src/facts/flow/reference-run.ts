import type { CallHandle, Instance, Payload } from '../../compiler/program.ts';
import { callBytes } from '../../model/message-size.ts';
import type { Work } from '../../theory/work.ts';
import { EventHeap } from './event-heap.ts';
import { type PartSetting, ReferencePart } from './reference-part.ts';
import { type Routes, sendingTime } from './routes.ts';
import { Tally } from './tally.ts';

/** Steps that one handler may take, as in a simulated run. */
export const handlerSteps = 100_000;

/** Work of one event: what it takes compared with a step of a search. */
const workOfEvent = 200;

const noLines: readonly number[] = [];

type What =
  | { readonly kind: 'message'; readonly index: number; readonly payload: Payload; readonly sender: number }
  | { readonly kind: 'request'; readonly index: number; readonly handle: Handle }
  | { readonly kind: 'answer'; readonly handle: Handle; readonly value: unknown }
  | { readonly kind: 'timer'; readonly index: number; readonly generation: number };

interface Event {
  time: number;
  order: number;
  readonly part: ReferencePart;
  readonly node: number;
  readonly what: What;
  readonly depth: number;
  readonly tally: Tally;
  /** Whether the node has done its service: then its handler runs. */
  served: boolean;
}

/** What waits at the node that acts until its step is over. */
interface LocalStep {
  readonly part: ReferencePart;
  readonly node: number;
  readonly handler: (instance: Instance) => void;
}

/** The deployment that makes a call of another one, and whether it has its answer. */
interface Caller {
  readonly part: ReferencePart;
  readonly use: number;
  done: boolean;
}

export class Handle implements CallHandle {
  constructor(
    readonly id: number,
    readonly operation: number,
    readonly fields: Payload,
    readonly client: number,
    readonly deployment: number,
    readonly tally: Tally,
    /** Null for a client's call. */
    readonly caller: Caller | null,
  ) {}
}

export interface RunSetting {
  /** The deployment whose flow is asked for, then those that it uses, each once. */
  readonly parts: readonly PartSetting[];
  /** Kinds of messages of all parts. */
  readonly kinds: number;
  readonly nodeCount: number;
  readonly routes: Routes;
  /** Mean service time of a message, ns, by node. */
  readonly service: Float64Array;
  /** Mean wait before the service besides that for messages of the same call, ns, by node. */
  readonly wait: Float64Array;
  /** The same for lines, as a multiple of the time that a message is sent for. */
  readonly lineWait: ReadonlyMap<number, number>;
  /** By node: 1 for one that is down from the beginning. */
  readonly down: Uint8Array;
  /** Of random numbers. */
  readonly seed: number;
  /** Whether bytes are counted line by line. */
  readonly countLines: boolean;
}

/**
 * One execution of a deployment's code without faults in which every message takes the mean latency of its way and every
 * service its mean, and that keeps the book of causes: what a handler sends, or a timer that it sets, is caused by what
 * caused the handler. One call at a time is put in; everything else is background. Deployments that are used run along; what they
 * do unasked is no background of the one that is looked at.
 */
export class ReferenceRun {
  time = 0;
  /** How many have been worked off. */
  events = 0;
  /** The longest delay of a timer that was set, ns. */
  longestTimer = 0;
  readonly background: Tally;
  /** What caused the handler that is running, and how many message delays lie behind it. */
  tally: Tally;
  depth = 0;
  readonly parts: readonly ReferencePart[];
  /** What the deployments that are used do unasked. */
  private readonly below: Tally;
  private readonly own: ReferencePart;
  private readonly heap = new EventHeap<Event>();
  private readonly busyUntil: Float64Array;
  private local: LocalStep[] = [];
  private orders = 0;
  private calls = 0;

  constructor(
    private readonly setting: RunSetting,
    private readonly work: Work,
  ) {
    const { parts, nodeCount, down } = setting;
    this.background = this.newTally(-1);
    this.below = parts.length === 1 ? this.background : this.newTally(-1);
    this.tally = this.background;
    this.busyUntil = new Float64Array(nodeCount);
    this.parts = parts.map(
      (part, place) => new ReferencePart(this, place, part, place === 0 ? this.background : this.below, nodeCount, setting.seed),
    );
    this.own = this.parts[0] as ReferencePart;
    for (const part of this.parts) {
      for (const node of part.deployment.members) if (down[node] === 0) part.instances[node] = part.program.instantiate(node, part);
    }
    // What is used stands behind those who use it, and starts before them.
    for (const part of [...this.parts].reverse()) {
      for (const node of part.deployment.members) {
        this.tally = part.background;
        part.start(node);
        this.drain();
      }
    }
    this.tally = this.background;
  }

  newTally(called: number): Tally {
    return new Tally(this.setting.kinds, this.setting.nodeCount, called);
  }

  neighbors(node: number): readonly number[] {
    return this.setting.routes.neighbors(node);
  }

  /** Lets time pass until `time` or until `most` events have been worked off; the number of them. */
  advance(time: number, most: number): number {
    let events = 0;
    while (events < most) {
      const next = this.heap.peek();
      if (next === undefined || next.time > time) break;
      this.step();
      events += 1;
    }
    if (events < most) this.time = Math.max(this.time, time);
    return events;
  }

  /**
   * Makes a call and works off what it causes, until nothing of it is left or the time has come. Background goes on meanwhile.
   * An answer that what goes on anyway will give, as the next block does, is waited for, but for no more than `late` events.
   */
  call(operation: number, fields: Payload, client: number, target: number, patience: number, late: number): Tally {
    const tally = this.newTally(target);
    this.tally = tally;
    this.depth = 0;
    const handle = this.handle(operation, fields, client, this.own.deployment.index, null);
    this.launch(this.own, client, target, { kind: 'request', index: operation, handle }, callBytes(Object.keys(fields).length));
    this.tally = this.background;
    const end = this.time + patience;
    while (tally.pending > 0) {
      const next = this.heap.peek();
      if (next === undefined || next.time > end) break;
      this.step();
    }
    if (tally.answeredAt >= 0) return tally;
    for (let events = 0; events < late && tally.answeredAt < 0; events++) {
      const next = this.heap.peek();
      if (next === undefined || next.time > end) break;
      this.step();
    }
    tally.rounds = -1;
    return tally;
  }

  /** A call, of a client or of a node, that belongs to what is running. */
  handle(operation: number, fields: Payload, client: number, deployment: number, caller: Caller | null): Handle {
    this.calls += 1;
    return new Handle(this.calls - 1, operation, fields, client, deployment, this.tally, caller);
  }

  // ---- events -------------------------------------------------------------------------------------------------------

  private step(): void {
    const event = this.heap.pop();
    if (event === undefined) return;
    this.events += 1;
    this.work.spend(workOfEvent);
    this.time = event.time;
    const { part, what, node, tally } = event;
    if (what.kind === 'timer') {
      if (!part.runsOut(node, what.index, what.generation)) return;
      tally.pending -= 1;
      this.act(event, part);
      return;
    }
    if (this.setting.down[node] === 1) {
      tally.pending -= 1;
      return;
    }
    if (!event.served) {
      if (what.kind === 'message') {
        tally.arrived(node);
        if (this.isBackgroundToo(part, tally)) this.background.arrived(node);
      }
      const service = this.setting.service[node] as number;
      const wait = this.setting.wait[node] as number;
      // The background does not queue: one that is more than a node can do would never let a call through.
      if (service + wait > 0 && tally !== this.background && tally !== this.below) {
        const begins = Math.max(this.time, this.busyUntil[node] as number);
        this.busyUntil[node] = begins + service;
        event.time = begins + service + wait;
        event.order = this.nextOrder();
        event.served = true;
        this.heap.push(event);
        return;
      }
    }
    tally.pending -= 1;
    if (what.kind !== 'answer') this.act(event, part);
    else if (what.handle.caller !== null) this.act(event, what.handle.caller.part);
    else if (tally.answeredAt < 0) {
      tally.answeredAt = this.time;
      tally.rounds = event.depth;
    }
  }

  /** Runs the handler that a part has for an event, and all that follows on its node. */
  private act({ node, what, tally, depth }: Event, part: ReferencePart): void {
    this.tally = tally;
    this.depth = depth;
    const instance = part.instances[node];
    if (instance !== undefined) {
      part.fuel = handlerSteps;
      if (what.kind === 'message') instance.message(what.index, what.payload, what.sender);
      else if (what.kind === 'timer') instance.timeout(what.index);
      else if (what.kind === 'request') instance.operation(what.index, what.handle);
      else part.answered(instance, what.handle, what.value);
      this.handled(part, instance);
    }
    this.drain();
    this.tally = this.background;
    this.depth = 0;
  }

  private handled(part: ReferencePart, instance: Instance): void {
    // Long handlers are rare, and what they take counts: copies of large collections are charged for by an eighth of them.
    this.work.spend(8 * (handlerSteps - part.fuel));
    instance.dirty = 0;
  }

  /** A step of another protocol on the node, once the running one is over: it has the same cause. */
  hand(part: ReferencePart, node: number, handler: (instance: Instance) => void): void {
    this.local.push({ part, node, handler });
  }

  private drain(): void {
    for (let at = 0; at < this.local.length; at++) {
      const { part, node, handler } = this.local[at] as LocalStep;
      this.work.spend(workOfEvent);
      const instance = part.instances[node];
      if (instance === undefined) continue;
      part.fuel = handlerSteps;
      handler(instance);
      this.handled(part, instance);
    }
    if (this.local.length > 0) this.local = [];
  }

  /** Sends something on its way to a node of a part. */
  launch(part: ReferencePart, from: number, to: number, what: Exclude<What, { kind: 'timer' }>, bytes: number): void {
    // An answer belongs to its call, whoever caused the handler that gives it.
    const tally = what.kind === 'answer' ? what.handle.tally : this.tally;
    const depth = from === to ? this.depth : this.depth + 1;
    const { routes, countLines, lineWait } = this.setting;
    const way = countLines ? routes.way(from, to) : null;
    const delay = way === null ? routes.delay(from, to) : way.delay + sendingTime(way, bytes, lineWait);
    if (!Number.isFinite(delay)) return;
    tally.pending += 1;
    this.heap.push({
      time: this.time + delay,
      order: this.nextOrder(),
      part,
      node: to,
      what,
      depth: what.kind === 'answer' && from !== to ? Math.max(2, depth) : depth,
      tally,
      served: false,
    });
  }

  /** Puts the end of a timer on the agenda. */
  await(part: ReferencePart, node: number, what: What, delay: number, tally: Tally): void {
    const { depth } = this;
    this.heap.push({ time: this.time + Math.max(0, delay), order: this.nextOrder(), part, node, what, depth, tally, served: true });
  }

  /** What the deployment does of its own in answer to what others do unasked is background too. */
  private isBackgroundToo(part: ReferencePart, tally: Tally): boolean {
    return tally === this.below && part === this.own && tally !== this.background;
  }

  /** Counts a message that is sent. */
  count(part: ReferencePart, from: number, to: number, message: number, bytes: number): void {
    // What is sent is kept until it arrives: large messages take memory and time.
    this.work.spend(bytes);
    const kind = part.firstKind + message;
    const lines = this.setting.countLines ? this.setting.routes.way(from, to).lines : noLines;
    this.tally.count(kind, from, to, bytes, lines);
    if (this.isBackgroundToo(part, this.tally)) this.background.count(kind, from, to, bytes, lines);
  }

  private nextOrder(): number {
    this.orders += 1;
    return this.orders;
  }
}
