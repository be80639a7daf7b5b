import { uniqueBy } from '../../../base/unique-by.ts';
import type { Handler } from '../../../language/model/code.ts';
import type { ExplorationRules } from '../../../language/model/exploration-rules.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { triggerHead } from '../../../language/model/trigger-names.ts';
import type { StepCache } from '../nodes/step-cache.ts';

export interface IdleHandler {
  /** Such as "on Ping", with its role if another role runs that handler. */
  readonly name: string;
  /** The same for a sentence. */
  readonly text: string;
}

/**
 * The handlers and answers that occurred in at least one run of a finished search. They are read from the step cache afterwards, so they
 * cost the search nothing. All workers cache the same steps, and a resumed search replays them, so all get the same coverage.
 */
export class Coverage {
  /** By call, every answer that it got. */
  readonly answers: readonly unknown[][];
  /** By deployment, then by `triggerHead`: the honest nodes on which it occurred. */
  private readonly triggered: readonly Map<string, Set<number>>[];

  /** `firesTimers`: false if no run has a timeout. The liveness check runs timer handlers all the same, to see whether they matter. */
  constructor(
    private readonly cache: StepCache,
    firesTimers: boolean,
    ownBudgets: ExplorationRules['timeouts'] = [],
  ) {
    const { actions, nodeStates, outcomes } = cache;
    this.answers = cache.calls.map(() => []);
    this.triggered = cache.programs.map(() => new Map());
    const fires = cache.programs
      .flatMap(({ timers }) => timers)
      .map((timer) => ownBudgets.find(({ name }) => name === timer))
      .map((own) => (own ? own.count !== 0 : firesTimers));
    const byzantine = new Set<number>();
    for (const { state, first } of cache.entries) {
      if (outcomes.action[first] === actions.byzantine) byzantine.add(nodeStates.nodeOf(state));
      if (fires[outcomes.action[first] as number] === false) continue;
      if (!nodeStates.isByzantine(state)) this.addStep(state, first);
      for (let outcome = first; outcome !== 0; outcome = outcomes.alternativeOf(outcome)) {
        for (const { call, value } of outcomes.answers[outcome] ?? []) this.answers[call]?.push(value);
        // Without a clock every message can arrive, but a large search skips the arrivals that change nothing.
        if (!cache.clock) for (const message of outcomes.emitted[outcome] ?? []) this.addArrival(message);
      }
    }
    // A forged message that has no effect is tried too, but it is never cached as a step.
    for (const [message, sender] of cache.messages.sender.entries()) if (byzantine.has(sender)) this.addArrival(message);
  }

  /** The handlers that no honest node ran, as they are written: `on timeout beat`. Those of a role without nodes are left out. */
  idleHandlers({ index, protocol, members, roles }: Deployment): readonly IdleHandler[] {
    const handlers = this.cache.system.protocols[protocol]?.handlers ?? [];
    const isIdle = ({ trigger, role, implied }: Handler): boolean => {
      if (implied || trigger.kind === 'start') return false;
      const nodes = role === null ? members : (roles.find(({ name }) => name === role)?.nodes ?? []);
      const triggered = this.triggered[index]?.get(triggerHead(trigger));
      return nodes.length > 0 && !nodes.some((node) => triggered?.has(node));
    };
    const isShared = (handler: Handler): boolean =>
      handlers.some((other) => triggerHead(other.trigger) === triggerHead(handler.trigger) && !other.implied && !isIdle(other));
    const idle = handlers.filter(isIdle).map((each): IdleHandler => {
      const head = `on ${triggerHead(each.trigger)}`;
      if (!isShared(each)) return { name: head, text: `\`${head}\`` };
      return { name: `${head} in ${each.role}`, text: `\`${head}\` in \`${each.role}\`` };
    });
    return uniqueBy(idle, ({ name }) => name);
  }

  /** Whether the nodes did nothing but start, although they have handlers for messages, calls or timers. */
  get isIdle(): boolean {
    const { deployments, protocols } = this.cache.system;
    const reacting = deployments.flatMap(({ index, protocol }) =>
      (protocols[protocol]?.handlers ?? [])
        .filter(({ trigger, implied }) => !implied && trigger.kind !== 'start')
        .map(({ trigger }) => ({ kind: trigger.kind, hasRun: this.triggered[index]?.has(triggerHead(trigger)) })),
    );
    return reacting.some(({ kind }) => kind !== 'recover') && !reacting.some(({ hasRun }) => hasRun);
  }

  private addStep(state: number, outcome: number): void {
    const { cache } = this;
    const { actions, outcomes, programs } = cache;
    const action = outcomes.action[outcome] as number;
    const node = cache.nodeStates.nodeOf(state);
    const taken = outcomes.localSteps.get(outcome);
    if (action >= actions.firstMessage) {
      this.addArrival(action - actions.firstMessage);
    } else if (action >= actions.firstCall) {
      const { deployment = 0, operation } = cache.calls[action - actions.firstCall] as StepCache['calls'][number];
      this.add(deployment, programs[deployment]?.operations[operation]?.name, node);
    } else if (taken) {
      this.add(taken.deployment, taken.trigger, node);
    } else if (action === actions.recover) {
      if (!cache.nodeStates.isUnstarted[state]) for (const { deployment } of programs) this.add(deployment, 'recover', node);
    } else if (action < actions.crash) {
      const { deployment, timer } = actions.timer(action);
      this.add(deployment, `timeout ${programs[deployment]?.timers[timer]}`, node);
    }
  }

  private addArrival(message: number): void {
    const { messages } = this.cache;
    this.add(messages.deploymentOf[message] as number, messages.typeOf(message).name, messages.receiverNode(message));
  }

  private add(deployment: number, head: string | undefined, node: number): void {
    const triggered = this.triggered[deployment];
    if (head !== undefined) triggered?.set(head, (triggered.get(head) ?? new Set<number>()).add(node));
  }
}
