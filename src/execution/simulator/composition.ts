import type { Span } from '../../base/source.ts';
import { type CallHandle, type Instance, type Payload, RuntimeFailure, type UsedAnswer } from '../../compiler/program.ts';
import { callBytes } from '../../language/model/network/message-size.ts';
import type { System } from '../../language/model/system.ts';
import { usedHeight } from '../../language/model/uses.ts';
import { type LocalCaller, UsedCall } from './clients/used-call.ts';
import { DeploymentHost } from './deployment-host.ts';
import { Category } from './events/event-store.ts';
import type { Kernel } from './kernel.ts';
import { Flag } from './node-status.ts';
import { EventKind } from './trace/trace.ts';

/** Whether any deployment uses another. If not, the run needs nothing from this file. */
export function isComposed(system: System): boolean {
  return system.deployments.some(({ uses }) => uses.length > 0);
}

/** A handler that subscribes to an event of another deployment on the same node. */
interface Subscriber {
  readonly host: ComposedHost;
  /** Index into its Program.localTriggers. */
  readonly trigger: number;
  /** For each node, 1 if it is bound to the deployment that emits the event. */
  readonly bound: Uint8Array;
}

/** A pending call, event or answer between two protocols on one node. It is handled as a step of its own. */
interface LocalStep {
  readonly host: ComposedHost;
  /** As `Cell.depth`. */
  readonly depth: number;
  readonly act:
    | { readonly kind: 'call'; readonly call: UsedCall }
    | { readonly kind: 'event'; readonly trigger: number; readonly payload: Payload }
    | { readonly kind: 'answer'; readonly call: UsedCall; readonly by: number; readonly value: unknown };
}

/**
 * Composes protocols on one node as modules that exchange events through a local queue (Cachin, Guerraoui & Rodrigues
 * 2011, section 1.4). Entries that a step adds are handled right after that step, before anything else happens at the
 * node. The queue is therefore empty between the kernel's events, so all nodes can share one queue.
 */
export class Composition {
  /** The start order of deployments: a used protocol starts before its users. */
  readonly order: readonly DeploymentHost[];
  /** While a node starts, the deployments that haven't started yet. Their properties are not evaluated. */
  private starting: readonly DeploymentHost[] = [];
  private queue: LocalStep[] = [];
  /** True while local steps are running, which defers newly queued ones. */
  private busy = false;
  private calls = 0;

  constructor(
    private readonly kernel: Kernel,
    private readonly hosts: readonly DeploymentHost[],
  ) {
    const { system } = kernel;
    const height = ({ deployment }: DeploymentHost): number => usedHeight(deployment.protocol, system.deployments);
    this.order = [...hosts].sort((a, b) => height(a) - height(b) || a.index - b.index);
    for (const host of hosts) if (host instanceof ComposedHost) host.join(this, hosts);
  }

  /** Runs `on start` or `on recover` of all deployments of a node, and then the local steps that they queued. */
  begin(node: number, handler: 'start' | 'recover'): void {
    const outermost = !this.busy;
    this.busy = true;
    try {
      for (const [at, host] of this.order.entries()) {
        this.starting = this.order.slice(at + 1);
        this.kernel.act(host, node, handler);
        if (host.instances[node]) host.monitor.check(node, -1);
      }
    } finally {
      if (outermost) this.busy = false;
    }
    if (outermost) this.drain(node);
  }

  /** Runs the queued local steps after a step of the node. */
  drain(node: number): void {
    if (this.busy || this.queue.length === 0) return;
    const { kernel } = this;
    const { depth } = kernel;
    this.busy = true;
    try {
      for (let at = 0; at < this.queue.length && kernel.mayAct(node); at += 1) this.take(node, this.queue[at] as LocalStep);
    } finally {
      this.queue = [];
      this.busy = false;
      kernel.depth = depth;
    }
  }

  mayAsk(host: DeploymentHost): boolean {
    return !this.starting.includes(host);
  }

  nextCall(): number {
    this.calls += 1;
    return this.calls;
  }

  add(host: ComposedHost, act: LocalStep['act']): void {
    const { kernel } = this;
    this.queue.push({ host, act, depth: kernel.nextInInstant() });
  }

  /** Handles an answer that arrived over the network. */
  arrived(call: UsedCall, by: number, value: unknown): void {
    const { depth, decided } = this.kernel;
    call.caller.takeAnswer(call, by, value, depth);
    decided?.stepped(call.client);
  }

  /** Forgets the node's outstanding calls of one deployment, or of all deployments if `deployment` is null. */
  forget(node: number, deployment: number | null): void {
    for (const host of this.hosts) {
      if (host instanceof ComposedHost && (deployment === null || host.index === deployment)) host.forget(node);
    }
  }

  private take(node: number, { host, depth, act }: LocalStep): void {
    const { kernel } = this;
    switch (act.kind) {
      case 'call':
        kernel.digest.add(kernel.now, act.call.operation | 0x2000_0000, node);
        kernel.recorder?.local(host.index, node, 'call', act.call.operation, act.call.id);
        kernel.local(host, node, depth, 'operation', act.call.operation, (instance) => instance.operation(act.call.operation, act.call));
        return;
      case 'event':
        host.takeEvent(node, act.trigger, act.payload, depth);
        return;
      case 'answer':
        host.takeAnswer(act.call, act.by, act.value, depth);
    }
  }
}

/** The host of a deployment in a system with composed protocols. */
export class ComposedHost extends DeploymentHost implements LocalCaller {
  private composition: Composition | null = null;
  private all: readonly DeploymentHost[] = [];
  /** The subscribers of each event. */
  private subscribers: readonly (readonly Subscriber[])[] = [];
  /** Deployments whose properties read this one's state, with the variables that they read. */
  private watchers: readonly { readonly host: DeploymentHost; readonly reads: number; readonly bound: Uint8Array }[] = [];
  /** For each used protocol and operation, the handler of its answer, or -1. */
  private answers: readonly Int32Array[] = [];
  /** The current generation of each node. Answers to calls of earlier generations are ignored. */
  private readonly generations = new Int32Array(this.kernel.system.nodes.length);

  /** Connects this host to the others, after all have been created. */
  join(composition: Composition, hosts: readonly DeploymentHost[]): void {
    this.composition = composition;
    this.all = hosts;
    const bindings = hosts.flatMap((host) =>
      host.deployment.uses.map((use, at) => ({ host, at, bound: Uint8Array.from(use.bound, (index) => (index === this.index ? 1 : 0)) })),
    );
    const here = bindings.filter(({ bound }) => bound.includes(1));
    this.subscribers = this.program.events.map((_, event) =>
      here.flatMap(({ host, at, bound }) => {
        const trigger = host.program.localTriggers.findIndex(({ kind, use, index }) => kind === 'event' && use === at && index === event);
        return trigger < 0 || !(host instanceof ComposedHost) ? [] : [{ host, trigger, bound }];
      }),
    );
    this.watchers = here.flatMap(({ host, at, bound }) => {
      const reads = host.monitor.readsUsed(at);
      return reads === 0 ? [] : [{ host, reads, bound }];
    });
    this.answers = this.deployment.uses.map((_, at) => {
      const triggers = this.program.localTriggers;
      const found = triggers.flatMap(({ kind, use, index }, trigger) => (kind === 'answer' && use === at ? [{ index, trigger }] : []));
      const table = new Int32Array(Math.max(0, ...found.map(({ index }) => index)) + 1).fill(-1);
      for (const { index, trigger } of found) table[index] = trigger;
      return table;
    });
  }

  /** Forgets the node's outstanding calls. */
  forget(node: number): void {
    this.generations[node] = (this.generations[node] as number) + 1;
  }

  override stepped(node: number, instance: Instance): void {
    const { dirty } = instance;
    super.stepped(node, instance);
    for (const { host, reads, bound } of this.watchers) {
      if ((dirty & reads) !== 0 && bound[node] === 1 && this.composition?.mayAsk(host)) host.monitor.check(node, -1);
    }
    this.composition?.drain(node);
  }

  override emit(node: number, event: number, payload: Payload): void {
    super.emit(node, event, payload);
    for (const { host, trigger, bound } of this.subscribers[event] as readonly Subscriber[]) {
      if (bound[node] === 1) this.composition?.add(host, { kind: 'event', trigger, payload });
    }
  }

  override replyCall(node: number, call: CallHandle, value: unknown): void {
    // A node's answers to itself are part of its own state, so Byzantine behavior doesn't alter them.
    if (call instanceof UsedCall && call.client === node) {
      this.composition?.add(call.caller as ComposedHost, { kind: 'answer', call, by: node, value });
    } else super.replyCall(node, call, value);
  }

  used(node: number, use: number): Instance {
    const bound = this.deployment.uses[use]?.bound[node] ?? -1;
    const instance = this.all[bound]?.instances[node];
    if (instance) return instance;
    throw new RuntimeFailure(`\`${this.nameOf(node)}\` runs no \`${this.usedProtocol(use)}\``, this.deployment.nameSpan);
  }

  callUsed(node: number, use: number, operation: number, fields: Payload, target: number, span: Span): CallHandle {
    const callee = this.calleeOf(node, use, target, span);
    const at = target < 0 ? node : target;
    this.checkRole(callee, operation, at, span);
    const { kernel } = this;
    const number = this.composition?.nextCall() ?? 0;
    const call = new UsedCall(this, use, callee.index, operation, fields, node, number, this.generations[node] as number);
    kernel.digest.add(kernel.now, operation | 0x2100_0000, at);
    kernel.recorder?.called(EventKind.nodeCall, callee.index, call, at);
    if (at === node) this.composition?.add(callee, { kind: 'call', call });
    else if (kernel.status.has(node, Flag.lies)) kernel.byzantine.call(node, at, () => this.sendCall(callee, call, at));
    else this.sendCall(callee, call, at);
    return call;
  }

  private sendCall(callee: DeploymentHost, call: UsedCall, target: number): number {
    const bytes = callBytes(callee.program.operations[call.operation]?.fields.length ?? 0);
    return this.kernel.network.send(Category.request, callee.index, call.client, target, call.operation, call, bytes);
  }

  /** Handles an event of a used protocol as a step of its own. */
  takeEvent(node: number, trigger: number, payload: Payload, depth: number): void {
    const { kernel } = this;
    kernel.digest.add(kernel.now, trigger | 0x2200_0000, node);
    kernel.recorder?.local(this.index, node, 'event', trigger, -1);
    kernel.local(this, node, depth, 'local', trigger, (instance) => instance.local?.(trigger, payload));
  }

  /** Handles the answer to a call, unless the call was already answered or the node has forgotten it. */
  takeAnswer(call: UsedCall, by: number, value: unknown, depth: number): void {
    const { kernel } = this;
    const node = call.client;
    if (call.answered || call.generation !== this.generations[node]) return;
    call.answered = true;
    kernel.digest.add(kernel.now, call.operation | 0x2300_0000, node);
    kernel.recorder?.answered(EventKind.nodeAnswer, call.deployment, call, by, value);
    const trigger = this.answers[call.use]?.[call.operation] ?? -1;
    if (trigger < 0) return;
    const answer: UsedAnswer = { call, value };
    kernel.local(this, node, depth, 'local', trigger, (instance) => instance.local?.(trigger, answer));
  }

  /** The deployment that receives a call: the one that the caller is bound to, or else the one on the target node. */
  private calleeOf(node: number, use: number, target: number, span: Span): ComposedHost {
    const bound = this.all[this.deployment.uses[use]?.bound[node] ?? -1];
    if (bound instanceof ComposedHost && (target < 0 || bound.instances[target])) return bound;
    const providers = this.deployment.uses[use]?.providers ?? [];
    const at = target < 0 ? node : target;
    const running = this.all.filter((host) => providers.includes(host.deployment.index) && host.instances[at]);
    const [only] = running;
    if (running.length === 1 && only instanceof ComposedHost) return only;
    const name = `\`${this.nameOf(at)}\``;
    const words = running.length === 0 ? `${name} runs no` : `${name} runs more than one`;
    throw new RuntimeFailure(`${words} \`${this.usedProtocol(use)}\` that could be called`, span);
  }

  private checkRole(callee: DeploymentHost, operation: number, node: number, span: Span): void {
    const called = callee.program.operations[operation];
    const role = called?.role ?? null;
    if (role === null || callee.deployment.roles.some(({ name, nodes }) => name === role && nodes.includes(node))) return;
    const offers = `\`${called?.name}\` is an operation of the role \`${role}\` of \`${callee.program.protocol}\``;
    throw new RuntimeFailure(`${offers}, which \`${this.nameOf(node)}\` does not play`, span);
  }

  private nameOf(node: number): string {
    return this.kernel.system.nodes[node]?.name ?? String(node);
  }

  private usedProtocol(use: number): string {
    return this.kernel.system.protocols[this.deployment.uses[use]?.protocol ?? -1]?.name ?? '';
  }
}
