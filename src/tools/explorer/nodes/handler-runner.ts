import { type CallHandle, type Instance, maxHandlerSteps, type Payload, type Program } from '../../../compiler/program.ts';
import type { Links } from '../../../execution/simulator/network/links.ts';
import type { Loss, System } from '../../../language/model/system.ts';
import type { Clock } from '../environment/clock.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { Actions } from './actions.ts';
import { Choices } from './choices.ts';
import { StepEffects, StepHost } from './host.ts';
import { afterCrash, LocalDispatcher, type LocalQueue, type LocalStep } from './local-queue.ts';
import type { MessageTable } from './messages.ts';

/** The protocol instances of one node, by deployment. */
export type NodeInstances = readonly (Instance | undefined)[];

/** By `NodeStatus`. */
const lossOf: readonly (Loss | undefined)[] = [undefined, undefined, 'unsynced', 'all'];

/**
 * Runs the compiled handlers, which are the same code that the simulator runs. A node has one set of instances for each behavior, and
 * states are loaded into them as needed. Behavior 0 is the honest protocol, and behavior `i + 1` is the system's adversary `i`.
 */
export class HandlerRunner {
  readonly effects: StepEffects;
  readonly choices = new Choices();
  readonly dispatcher: LocalDispatcher;
  /** By call, the answers that a Byzantine node can give. `ByzantineMessages` sets them. */
  forgedAnswers: readonly (readonly unknown[])[] = [];
  /** The number of steps that were run. */
  runs = 0;
  /** The entry that the latest `local` action handled. */
  localStep: LocalStep = { deployment: 0, text: '' };
  private readonly hosts: readonly StepHost[];
  private readonly instances: NodeInstances[] = [];
  /** The behavior of the node whose handler is running. */
  private behavior = 0;

  constructor(
    private readonly system: System,
    private readonly programs: readonly Program[],
    private readonly calls: readonly CallHandle[],
    private readonly actions: Actions,
    private readonly messages: MessageTable,
    links: Links,
    clock: Clock | null,
  ) {
    this.effects = new StepEffects(Math.max(1, actions.crash));
    this.dispatcher = new LocalDispatcher(system, programs);
    const running = (node: number): NodeInstances => this.instancesOf(node, this.behavior);
    const intern = messages.intern.bind(messages);
    let firstTimer = 0;
    this.hosts = system.deployments.map(({ members }, index) => {
      const program = programs[index] as Program;
      const host = new StepHost(program, members, links, this.effects, this.choices, firstTimer, intern, clock, this.dispatcher, running);
      firstTimer += program.timers.length;
      return host;
    });
  }

  instancesOf(node: number, behavior: number): NodeInstances {
    const { instances, system } = this;
    const key = behavior * system.nodes.length + node;
    instances[key] ??= system.deployments.map(({ members }, index) => {
      if (!members.includes(node)) return undefined;
      const host = this.hosts[index] as StepHost;
      const program = this.programs[index] as Program;
      return this.isReplaced(index, behavior) ? program.instantiateAdversary(node, host, behavior - 1) : program.instantiate(node, host);
    });
    return instances[key];
  }

  /** Begins a step of a node that has these timers and this queue. */
  begin(timers: readonly number[], localQueue: LocalQueue): void {
    this.effects.begin(timers, localQueue);
    this.runs += 1;
    for (const host of this.hosts) host.fuel = maxHandlerSteps;
  }

  /** Applies an action to a node's instances, and returns the node's new `NodeStatus`. */
  run(instances: NodeInstances, behavior: number, action: number, status: number): number {
    this.behavior = behavior;
    this.effects.byzantineNode = behavior === 0 ? -1 : (instances.find((instance) => instance !== undefined)?.node ?? -1);
    try {
      return this.dispatch(instances, action, status);
    } finally {
      this.behavior = 0;
    }
  }

  /** An adversary replaces its protocol on a node that was honest so far. The node's other protocols keep their state. */
  takeOver(node: number, honest: NodeInstances, behavior: number, isUp: boolean): void {
    const { actions, effects } = this;
    const instances = this.instancesOf(node, behavior);
    const isReplaced = (deployment: number): boolean => this.isReplaced(deployment, behavior);
    this.behavior = behavior;
    effects.byzantineNode = node;
    effects.timers = effects.timers.filter((armed) => !isReplaced(actions.timer(actions.timeoutOf(armed)).deployment));
    effects.localQueue = afterCrash(effects.localQueue, isReplaced);
    try {
      for (const [deployment, instance] of instances.entries()) {
        if (isReplaced(deployment)) instance?.crash('all');
        else instance?.restore(honest[deployment]?.save() ?? []);
      }
      if (isUp) for (const [deployment, instance] of instances.entries()) if (isReplaced(deployment)) instance?.start();
    } finally {
      this.behavior = 0;
    }
  }

  /** The deployment whose handler the latest step ran for this action. */
  deploymentOf(action: number): number {
    const { actions } = this;
    if (action < actions.crash) return actions.timer(action).deployment;
    if (action === actions.local) return this.localStep.deployment;
    if (action >= actions.firstMessage) return this.messages.deploymentOf[action - actions.firstMessage] as number;
    return action >= actions.firstCall ? (this.calls[action - actions.firstCall]?.deployment ?? 0) : 0;
  }

  private isReplaced(deployment: number, behavior: number): boolean {
    return this.programs[deployment]?.protocol === this.system.adversaries[behavior - 1]?.protocol;
  }

  private dispatch(instances: NodeInstances, action: number, status: number): number {
    const { actions, dispatcher, effects, messages } = this;
    if (action < actions.crash) {
      effects.cancelTimer(action);
      const { deployment, timer } = actions.timer(action);
      instances[deployment]?.timeout(timer);
    } else if (action < actions.recover) {
      effects.timers = [];
      effects.localQueue = afterCrash(effects.localQueue);
      for (const instance of instances) instance?.crash(lossOf[action - actions.crash]);
      return action - actions.crash;
    } else if (action === actions.recover) {
      for (const at of dispatcher.order) instances[at]?.recover();
      return NodeStatus.up;
    } else if (action === actions.pause) {
      return status;
    } else if (action === actions.local) {
      const { rest, run, step } = dispatcher.dequeue(effects.localQueue, instances);
      this.localStep = step;
      effects.localQueue = rest;
      run();
    } else if (action === actions.byzantine) {
      return NodeStatus.byzantine;
    } else if (action < actions.firstCall) {
      // Initial values may be random, so they are computed again for each outcome.
      for (const instance of instances) instance?.crash('all');
      for (const at of dispatcher.order) instances[at]?.start();
      return NodeStatus.up;
    } else if (action < actions.firstMessage) {
      const call = this.calls[action - actions.firstCall] as CallHandle;
      const forged = this.forgedAnswers[call.id] ?? [];
      if (status === NodeStatus.byzantine) effects.answers.push({ call, value: forged[this.choices.pick(forged.length)] });
      else instances[call.deployment ?? 0]?.operation(call.operation, call);
    } else {
      const message = action - actions.firstMessage;
      const instance = instances[messages.deploymentOf[message] as number];
      instance?.message(messages.kind[message] as number, messages.payload[message] as Payload, messages.sender[message] as number);
    }
    return status;
  }
}
