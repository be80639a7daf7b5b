import { type FairnessLevel, fairnessOf } from '../../../language/model/exploration-rules.ts';
import { stepOf, type TransitionSystem } from '../transitions/transition-system.ts';

/** Something to which fairness applies: the delivery of a message, as its content id, or one timer of one node, as a negative number. */
export type Task = number;

const noTasks: readonly Task[] = [];

/**
 * The fairness assumptions of the liveness check. Sooner or later, every client calls, and every fault that the fault model calls temporary
 * ends. Under weak fairness, a task that stays enabled is taken. Under strong fairness, so is a timer that is enabled again and again, and
 * a message that is sent again and again.
 */
export class Fairness {
  /** By timeout action. */
  private readonly timerLevels: readonly FairnessLevel[];
  private readonly hasStrong: boolean;
  /** The outcomes of timeouts that change nothing, in the states that were examined so far. */
  private readonly idleOutcomes = new Set<number>();

  constructor(private readonly model: TransitionSystem) {
    const written = model.rules?.written;
    this.timerLevels = model.cache.programs.flatMap(({ timers }) => timers.map((name) => fairnessOf(written, name)));
    this.hasStrong = written?.fairness.some(({ level }) => level === 'strong') ?? false;
  }

  /** Whether a fair run can stop in this state. It is null if a timer should fire, but its budget is used up. */
  isQuiescent(vector: Int32Array, length: number): boolean | null {
    const { layout, rules } = this.model;
    if (!this.isEnvironmentDone(vector) || rules?.dueIn(vector, length)) return false;
    for (let slot = layout.head; slot < length; slot++) if (this.mustArrive(vector, length, vector[slot] as number)) return false;
    const timers = this.enabledTimers(vector);
    if (timers.length === 0) return true;
    return timers.some((task) => this.isAffordable(vector, task)) ? false : null;
  }

  /** Whether only messages and timers can force another step: clients have called the nodes that are up, and temporary faults are over. */
  isEnvironmentDone(vector: Int32Array): boolean {
    const { cache, callTargets, faults, histories, layout, networkFaults } = this.model;
    const { nodeStates } = cache;
    if (nodeStates.busyIn(vector) >= 0 || cache.nodes.some((_, at) => nodeStates.isDelayed(vector[at] as number))) return false;
    if (networkFaults && !networkFaults.mayPersist(vector[layout.faultState] as number)) return false;
    if (faults.hasDowntime && !faults.mayStayDown(nodeStates.crashStatusesIn(vector))) return false;
    return callTargets.every(
      (targets, call) =>
        histories.isOver(vector[layout.history] as number, call) ||
        histories.isWaiting(vector[layout.history] as number, call) ||
        !targets.some((at) => nodeStates.isUp(vector[at] as number)),
    );
  }

  /** The tasks that some fairness applies to. Null if a node is in the middle of its local events. `vector` has its exact length. */
  enabledIn(vector: Int32Array): readonly Task[] | null {
    const { cache, layout } = this.model;
    if (cache.nodeStates.busyIn(vector) >= 0) return null;
    const tasks = this.enabledTimers(vector);
    for (let slot = layout.head; slot < vector.length; slot++) {
      const message = vector[slot] as number;
      if (this.mustArrive(vector, vector.length, message)) tasks.push(cache.messages.contentOf(message));
    }
    return tasks;
  }

  /** The tasks that these transitions take. A timeout that changes nothing doesn't count. */
  takenBy(labels: readonly number[]): readonly Task[] {
    const { actions, nodeStates, outcomes } = this.model.cache;
    const tasks: Task[] = [];
    for (const label of labels) {
      const { outcome } = stepOf(label);
      const action = outcomes.action[outcome] as number;
      const after = outcomes.nextOf(outcome);
      if (action >= actions.firstMessage) tasks.push(action - actions.firstMessage);
      else if (action >= 0 && action < actions.crash && !this.idleOutcomes.has(outcome))
        tasks.push(this.timerTask(nodeStates.nodeIndex[after] as number, action));
    }
    return tasks;
  }

  /** The timers that these transitions set, which postpones them if they were already set. */
  restartedBy(labels: readonly number[]): readonly Task[] {
    const { nodeStates, outcomes } = this.model.cache;
    if (outcomes.restarts.size === 0) return noTasks;
    return labels.flatMap((label) => {
      const { outcome } = stepOf(label);
      const nodeIndex = nodeStates.nodeIndex[outcomes.nextOf(outcome)] as number;
      return outcomes.restarts.get(outcome)?.map((timer) => this.timerTask(nodeIndex, timer)) ?? noTasks;
    });
  }

  timerName(task: Task): string {
    return this.model.cache.programs.flatMap(({ timers }) => timers)[~task % this.timerLevels.length] as string;
  }

  /** The messages with strong fairness that these transitions send. It doesn't bridge a partition or a dead link, or help against a faulty node. */
  sentBy(vector: Int32Array, labels: readonly number[]): readonly Task[] {
    if (!this.hasStrong) return noTasks;
    const { cache, faults, layout, networkFaults, rules } = this.model;
    const { messages, nodeStates, outcomes } = cache;
    const canArrive = (message: number): boolean => {
      const way = messages.wayOf(message);
      const { from, to, relays } = way;
      const isFaulty = (node: number): boolean => faults.mayFailUnseen(node) || faults.mayGoDown(node) || faults.mayBeByzantine([node]);
      return (
        nodeStates.isUp(vector[messages.receiver[message] as number] as number) &&
        !faults.mayLoseAll(way) &&
        !networkFaults?.loses(vector[layout.faultState] as number, from, to) &&
        !(relays.length > 0 && (relays.some(isFaulty) || faults.hasPartitions))
      );
    };
    return labels
      .flatMap((label) => [...outcomes.sentOf(stepOf(label).outcome)])
      .filter((message) => rules?.fairnessOf(message) === 'strong' && canArrive(message))
      .map((message) => messages.contentOf(message));
  }

  isStrongTimer(task: Task): boolean {
    return task < 0 && this.timerLevels[~task % this.timerLevels.length] === 'strong';
  }

  /** False for a timer that has used up its budget. */
  isAffordable(vector: Int32Array, task: Task): boolean {
    const { budgets, layout } = this.model;
    return task >= 0 || budgets.mayFire(vector[layout.budgets] as number, ~task % this.timerLevels.length);
  }

  private timerTask(nodeIndex: number, action: number): Task {
    return ~(nodeIndex * this.timerLevels.length + action);
  }

  /** A timer is enabled if it is set, unless firing it only sets it again. Such a stuttering step can't fulfill an obligation. */
  private enabledTimers(vector: Int32Array): Task[] {
    const { cache } = this.model;
    const { actions, nodeStates, outcomes } = cache;
    const tasks: Task[] = [];
    for (let nodeIndex = 0; nodeIndex < this.model.layout.nodeCount; nodeIndex++) {
      const state = vector[nodeIndex] as number;
      for (const timer of nodeStates.timers[state] ?? []) {
        const action = actions.timeoutOf(timer);
        if (this.timerLevels[action] === 'none') continue;
        const first = cache.step(state, action, 0);
        if (outcomes.areNoOps(first, state)) this.idleOutcomes.add(first);
        else tasks.push(this.timerTask(nodeIndex, action));
      }
    }
    return tasks;
  }

  private mustArrive(vector: Int32Array, length: number, message: number): boolean {
    const { cache, layout, rules } = this.model;
    const { channel, mayBeLost, position, receiver } = cache.messages;
    if (mayBeLost[message] || !cache.nodeStates.isUp(vector[receiver[message] as number] as number)) return false;
    if (!rules?.written.fairness.length) return true;
    // A message that need not arrive also holds back those behind it on its FIFO channel.
    const holdsBack = (other: number): boolean =>
      channel[other] === channel[message] && (position[other] as number) < (position[message] as number) && !mayBeLost[other];
    return !vector
      .subarray(layout.head, length)
      .some((other) => (other === message || holdsBack(other)) && rules.fairnessOf(other) === 'none');
  }
}
