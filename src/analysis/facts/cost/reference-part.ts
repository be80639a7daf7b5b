import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Random } from '../../../base/random.ts';
import type { Span } from '../../../base/source.ts';
import {
  type CallHandle,
  type Host,
  type Instance,
  maxHandlerSteps,
  type Payload,
  type Program,
  RuntimeFailure,
} from '../../../compiler/program.ts';
import { textBytes } from '../../../language/model/network/message-size.ts';
import { indexBelow, Sampler, timeBetween } from '../../../language/model/random/sampler.ts';
import type { Deployment } from '../../../language/model/system.ts';
import type { Distribution } from '../../../language/model/values.ts';
import type { Conditions, Handle, ReferenceRun } from './reference-run.ts';
import type { Tally } from './tally.ts';

/** A deployment that takes part in a reference execution. */
export interface PartSetting {
  readonly program: Program;
  readonly deployment: Deployment;
  /** The offset of its message kinds in the list of the kinds of all deployments. */
  readonly firstKind: number;
}

interface Timer {
  generation: number;
  set: boolean;
  tally: Tally;
}

/** One deployment in a reference execution. It holds the instances and timers, and is the host for their handlers. */
export class ReferencePart implements Host {
  private readonly payloadBytes = new Map<Payload, number>();
  fuel = 0;
  readonly program: Program;
  readonly deployment: Deployment;
  readonly firstKind: number;
  readonly instances: (Instance | undefined)[] = [];
  private readonly timers: Timer[];
  private readonly randoms = new Map<number, Random>();

  constructor(
    private readonly run: ReferenceRun,
    /** 0 for the deployment being profiled, and higher for the deployments that it uses. */
    private readonly place: number,
    setting: PartSetting,
    /** The tally for activity that no call causes. */
    readonly background: Tally,
    nodeCount: number,
    private readonly conditions: Conditions,
  ) {
    this.program = setting.program;
    this.deployment = setting.deployment;
    this.firstKind = setting.firstKind;
    this.timers = Array.from({ length: nodeCount * this.program.timers.length }, () => ({
      generation: 0,
      set: false,
      tally: background,
    }));
  }

  /** Expires a timer. Returns false if the event is stale because the timer was canceled or set again. */
  runsOut(node: number, index: number, generation: number): boolean {
    const timer = this.timer(node, index);
    if (!timer.set || timer.generation !== generation) return false;
    timer.set = false;
    return true;
  }

  send(node: number, target: number, message: number, payload: Payload): void {
    this.run.send(this, node, target, message, payload, this.program.sizeOf(message, payload));
  }

  broadcast(node: number, message: number, payload: Payload): void {
    const bytes = this.program.sizeOf(message, payload);
    for (const target of this.deployment.members) if (target !== node) this.run.send(this, node, target, message, payload, bytes);
  }

  /** The bytes that the values of `payload(…)` add to a message. */
  payloadBytesIn(message: number, payload: Payload): number {
    return getOrInsert(this.payloadBytes, payload, () => {
      const { program } = this;
      const values = program.fieldsOf(message, payload);
      const text = program.messages[message]?.fields.map(({ type }, at) => program.canonical(values[at], type)).join() ?? '';
      return Math.max(0, textBytes(text) - text.length);
    });
  }

  setTimer(node: number, index: number, delay: number): void {
    const { run } = this;
    const timer = this.timer(node, index);
    run.longestTimer = Math.max(run.longestTimer, delay);
    // Resetting a running timer keeps its original cause, so that a periodic timer remains background activity.
    if (!timer.set) {
      timer.tally = run.tally;
      timer.tally.pending += 1;
    }
    timer.set = true;
    timer.generation += 1;
    run.await(this, node, index, timer.generation, delay, timer.tally);
  }

  cancelTimer(node: number, index: number): void {
    const timer = this.timer(node, index);
    if (timer.set) timer.tally.pending -= 1;
    timer.set = false;
  }

  replyCall(node: number, call: CallHandle, value: unknown): void {
    const { caller } = call as Handle;
    if (caller !== null && call.client === node)
      this.run.hand(caller.part, node, (instance) => caller.part.answered(instance, call, value));
    else this.run.answer(this, node, call as Handle, value);
  }

  /** Delivers the answer to a call that the node made to a protocol that it uses. */
  answered(instance: Instance, call: CallHandle, value: unknown): void {
    const { caller } = call as Handle;
    if (caller === null || caller.done) return;
    caller.done = true;
    const { use } = caller;
    const trigger = this.program.localTriggers.findIndex(
      (each) => each.kind === 'answer' && each.use === use && each.index === call.operation,
    );
    if (trigger >= 0) instance.local?.(trigger, { call, value });
  }

  emit(node: number, event: number, payload: Payload): void {
    // Events cost nothing by themselves.
    if (this.place === 0) return;
    for (const part of this.run.parts) {
      part.deployment.uses.forEach(({ bound }, use) => {
        if (bound[node] !== this.deployment.index) return;
        const trigger = part.program.localTriggers.findIndex((each) => each.kind === 'event' && each.use === use && each.index === event);
        if (trigger >= 0) this.run.hand(part, node, (instance) => instance.local?.(trigger, payload));
      });
    }
  }

  used(node: number, use: number): Instance {
    const instance = this.partOf(node, use)?.instances[node];
    if (instance) return instance;
    throw new RuntimeFailure('a node runs nothing of what it uses', this.deployment.nameSpan);
  }

  callUsed(node: number, use: number, operation: number, fields: Payload, target: number, span: Span): CallHandle {
    const at = target < 0 ? node : target;
    const providers = this.deployment.uses[use]?.providers ?? [];
    const bound = this.partOf(node, use);
    const isMember = (part: ReferencePart | undefined): boolean => part?.deployment.members.includes(at) ?? false;
    const callee = isMember(bound) ? bound : this.run.parts.find((part) => providers.includes(part.deployment.index) && isMember(part));
    if (callee === undefined) throw new RuntimeFailure('a node is called that does not run what it is called for', span);
    const handle = this.run.handle(operation, fields, node, callee.deployment.index, { part: this, use, done: false });
    if (at === node) this.run.hand(callee, node, (instance) => instance.operation(operation, handle));
    else this.run.request(callee, at, handle);
    return handle;
  }

  assertionFailed(): void {
    // Simulations report failed assertions.
  }

  now(): number {
    // Mean delays have fractions. With their rounding errors, a timer set to `deadline - now` might never reach the deadline.
    return Math.floor(this.run.time);
  }

  random(node: number): number {
    this.run.tally.drew = true;
    return this.randomOf(node).nextFloat();
  }

  length(node: number, min: number, max: number): number {
    return timeBetween(min, max, this.random(node));
  }

  pick(node: number, count: number, weights?: readonly number[]): number {
    return indexBelow(count, this.random(node), weights);
  }

  draw(node: number, distribution: Distribution): number {
    return new Sampler(distribution).draw(this.randomOf(node));
  }

  byzantineNodes(): readonly number[] {
    return [];
  }
  instanceOf(): undefined {
    return undefined;
  }
  canSync(): boolean {
    return true;
  }
  neighbors(node: number): readonly number[] {
    return this.run.neighbors(node);
  }
  refusing(): readonly number[] {
    return [];
  }

  /** Starts the member's instance. */
  start(node: number): void {
    this.fuel = maxHandlerSteps;
    this.instances[node]?.start();
  }

  private partOf(node: number, use: number): ReferencePart | undefined {
    const bound = this.deployment.uses[use]?.bound[node] ?? -1;
    return this.run.parts.find(({ deployment }) => deployment.index === bound);
  }

  private timer(node: number, timer: number): Timer {
    return this.timers[node * this.program.timers.length + timer] as Timer;
  }

  private randomOf(node: number): Random {
    let random = this.randoms.get(node);
    if (random === undefined) {
      const { seed } = this.conditions;
      random = new Random(seed, this.place === 0 ? `reference ${node}` : `reference ${this.place}/${node}`);
      this.randoms.set(node, random);
    }
    return random;
  }
}
