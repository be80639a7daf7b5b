/*
 * Translates a scripted scenario into steps of the explorer, which is the inverse of `output/counterexample.ts`. Each action must match
 * exactly one step. Otherwise the exploration is refused, because it would start from a state that the scenario doesn't reach.
 */
import { formatDuration } from '../../../base/units.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { TraceStep, TransitionSystem } from '../transitions/transition-system.ts';
import { overBudget, whyDisabled, whyNeverAllowed } from './disabled-steps.ts';
import { labelsOf, pathOf, type Run, Runs } from './runs.ts';

/** `startup` gives up after this many initial states. */
const maxInitialStates = 100_000;
const untriedOutcome = 'the outcome of its `decide` is not among those that are explored';

/** The steps of a scenario that `refusedStart` accepts. Its calls are the first ones of the model. */
export function pathOfScenario(model: TransitionSystem, scenario: Scenario): readonly TraceStep[] {
  return new Script(model, scenario).follow();
}

class Script {
  private readonly runs: Runs;
  /** The runs that match the actions so far. They all have the same steps. */
  private current: readonly Run[] = [];
  /** The messages in flight, in the order in which they were sent. */
  private readonly inFlight: number[] = [];
  /** By node, the outcome that `decide` has chosen for its next step. */
  private readonly decided = new Map<number, number>();
  private at = 0;

  constructor(
    private readonly model: TransitionSystem,
    private readonly scenario: Scenario,
  ) {
    this.runs = new Runs(model);
  }

  follow(): readonly TraceStep[] {
    const { calls, cache, startFaults } = this.model;
    const { actions } = this.scenario;
    const callCount = this.scenario.calls.flatMap(({ clients }) => clients).length;
    // Where the explorer has no crash before a node's start, a crash right after it leads to the same state.
    const isEarly = (action: PlainAction, node: number): boolean =>
      action.kind === 'crash' ? startFaults.mayBeDown(cache.nodes.indexOf(node)) : action.kind === 'decide' || action.kind === 'byzantine';
    const split = actions.flatMap(({ at, action }) =>
      'nodes' in action && action.nodes
        ? action.nodes.map((node) => ({ at, action: { ...action, nodes: [node] }, isEarly: at === 0 && isEarly(action, node) }))
        : [{ at, action, isEarly: false }],
    );
    this.startup(split.flatMap((each) => (each.isEarly ? [each.action] : [])));
    // At one instant, a scenario's actions come before its calls.
    const events = [
      ...split.filter((each) => !each.isEarly).map(({ at, action }) => ({ at, take: () => this.inject(action) })),
      ...calls.slice(0, callCount).map(({ call: { at, operation, targets }, handle }) => ({
        at,
        take: () => this.step(targets[0] as number, cache.actions.firstCall + handle.id, `the call of \`${operation}\``),
      })),
    ];
    for (const { at, take } of events.sort((a, b) => a.at - b.at)) {
      this.at = at;
      take();
    }
    return pathOf(this.current[0] as Run);
  }

  /** Starts the nodes. The actions at 0s come before that. */
  private startup(early: readonly PlainAction[]): void {
    const { actions, nodes, outcomes } = this.model.cache;
    const first = nodes.map(() => actions.start);
    for (const action of early) {
      for (const node of 'nodes' in action ? (action.nodes ?? []) : []) {
        if (action.kind === 'decide') this.decided.set(node, action.outcome);
        // A node that never started has no data to lose.
        else first[nodes.indexOf(node)] = this.actionOf(action.kind === 'crash' ? { ...action, loses: null } : action);
      }
    }
    const matching = this.runs.initial(maxInitialStates).filter(({ origin: { path } }) =>
      nodes.every((node, at) => {
        const { outcome } = path[at] as TraceStep;
        return outcomes.action[outcome] === first[at] && !outcomes.midStepCrashes.has(outcome) && this.isDecided(node, [outcome]);
      }),
    );
    const starts = (run: Run): readonly number[] => run.origin.path.slice(0, nodes.length).map(({ outcome }) => outcome);
    // The choice of the nodes that omit messages is not part of a scenario.
    if (new Set(matching.map(({ origin }) => origin.path[nodes.length]?.outcome)).size > 1) {
      this.refuse('the start', "a scenario can't say which nodes have an `omission` fault");
    }
    const all = matching.flatMap((run) => this.drained(run));
    const whyNot = (): string =>
      first.flatMap((action, at) => (action === actions.start ? [] : (whyNeverAllowed(this.model, at, action) ?? [])))[0] ??
      (first.every((action) => action === actions.start) ? untriedOutcome : overBudget);
    this.choose(all, (run) => [...starts(run), ...labelsOf(run).map((label) => label >>> 1)], 'the start', whyNot);
    this.decided.clear();
  }

  private actionOf(action: PlainAction): number {
    const { actions } = this.model.cache;
    if (action.kind === 'byzantine' && action.behavior.kind === 'adversary') return actions.byzantine + 1 + action.behavior.adversary;
    if (action.kind !== 'crash') return actions.recover;
    return (
      actions.crash + (action.loses === null ? NodeStatus.crashed : action.loses === 'all' ? NodeStatus.lostDisk : NodeStatus.lostUnsynced)
    );
  }

  private inject(action: PlainAction): void {
    const { actions, messages, programs } = this.model.cache;
    if (action.kind === 'deliver') {
      const { from, to, message: name, nth, again } = action;
      const places = [...this.inFlight.keys()].filter((at) => {
        const each = this.inFlight[at] as number;
        return (
          messages.typeOf(each).name === name && from.includes(messages.sender[each] as number) && to.includes(messages.receiverNode(each))
        );
      });
      const what = `the delivery of \`${name}\``;
      const [message] = this.inFlight.splice(places[nth - 1] ?? this.refuse(what, 'no such message is in flight'), 1) as [number];
      if (again) this.inFlight.push(message);
      this.step(messages.receiverNode(message), actions.firstMessage + message, what, again);
      return;
    }
    for (const node of 'nodes' in action ? (action.nodes ?? []) : []) {
      if (action.kind === 'decide') this.decided.set(node, action.outcome);
      else if (action.kind !== 'fire') this.step(node, this.actionOf(action), `\`${action.kind}\``);
      else {
        const timers = programs.flatMap((program) => program.timers);
        const { nodes, nodeStates } = this.model.cache;
        const armed = nodeStates.timers[(this.current[0] as Run).vector[nodes.indexOf(node)] ?? -1] ?? [];
        const [timeout, ...others] = new Set(armed.map((each) => actions.timeoutOf(each)).filter((each) => timers[each] === action.timer));
        const what = `the timeout \`${action.timer}\``;
        if (others.length > 0) this.refuse(what, 'several protocols on its node have set a timer of that name');
        this.step(node, timeout ?? this.refuse(what, 'the timer is not set'), what);
      }
    }
  }

  /** Takes a step of a node, and the local steps that it causes. */
  private step(node: number, action: number, what: string, leavesCopy = false): void {
    const { cache } = this.model;
    const { outcomes } = cache;
    const before = labelsOf(this.current[0] as Run).length;
    const outcomesOf = (run: Run): readonly number[] => labelsOf(run).flatMap((label, at) => (at < before ? [] : [label >>> 1]));
    const isWanted = (label: number): boolean =>
      outcomes.action[label >>> 1] === action && cache.nodeOf(label >>> 1) === node && (label & 1) === Number(leavesCopy);
    const taken = this.current.flatMap((run) => this.runs.successorsOf(run, isWanted)).flatMap((run) => this.drained(run));
    const whole = taken.filter((run) => !outcomesOf(run).some((outcome) => outcomes.midStepCrashes.has(outcome)));
    const matching = whole.filter((run) => this.isDecided(node, outcomesOf(run)));
    this.choose(matching, outcomesOf, what, () =>
      whole.length > 0 ? untriedOutcome : whyDisabled(this.model, (this.current[0] as Run).vector, node, action, leavesCopy),
    );
    this.decided.delete(node);
  }

  /** The runs in which the nodes have handled their local events. */
  private drained(run: Run): readonly Run[] {
    const isBusy = this.model.cache.nodeStates.busyIn(run.vector) >= 0 && !this.runs.hasEnded(run);
    if (!isBusy) return [run];
    const { midStepCrashes } = this.model.cache.outcomes;
    return this.runs.successorsOf(run, (label) => !midStepCrashes.has(label >>> 1)).flatMap((next) => this.drained(next));
  }

  private isDecided(node: number, taken: readonly number[]): boolean {
    let left = this.decided.get(node);
    for (const outcome of taken) {
      const draws = this.model.cache.outcomes.draws[outcome];
      if (left === undefined || !draws) continue;
      if (left % draws.ways !== draws.outcome) return false;
      left = Math.floor(left / draws.ways);
    }
    return true;
  }

  private choose(matching: readonly Run[], outcomesOf: (run: Run) => readonly number[], what: string, whyNot: () => string): void {
    const { messages, outcomes } = this.model.cache;
    const [first = this.refuse(what, whyNot())] = matching;
    if (matching.some((run) => outcomesOf(run).join() !== outcomesOf(first).join())) {
      this.refuse(what, 'it has several outcomes: say with `decide` how its random choices come out');
    }
    this.current = matching;
    for (const outcome of outcomesOf(first)) {
      for (const message of outcomes.emitted[outcome] as Int32Array) this.inFlight.push(messages.contentOf(message));
    }
    if (this.runs.hasEnded(first)) this.refuse(what, 'it ends in an error, which `dsys run` shows');
  }

  private refuse(what: string, why: string): never {
    throw new CannotExplore(`${what} at ${formatDuration(this.at)} in \`${this.scenario.name}\` can't be repeated, because ${why}`);
  }
}
