import {
  type GivenAction,
  generatesActions,
  type LastingAction,
  type PlainAction,
  withDefaultArguments,
} from '../../../language/model/builtins/fault-actions.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { Kernel } from '../kernel.ts';
import { EventKind } from '../trace/trace.ts';
import { actionDetail } from './action-detail.ts';
import { type ActionEffects, actionEffectsIn, applyAction } from './apply-action.ts';
import { ConditionalFaults } from './conditional-faults.ts';
import { faultsChanged, undoAfter } from './fault-effects.ts';
import { FaultLedger } from './fault-ledger.ts';
import { NetworkFaults } from './network-faults.ts';
import { NodeCrashes } from './node-crashes.ts';

/**
 * Injects faults into a run and undoes them. Every fault, including those from chaos, churn and conditions, passes
 * through `apply` as a plain action. The log of these actions is therefore a schedule that repeats the run.
 */
export class Faults {
  /** The injected actions in order. */
  readonly applied: FaultAction[] = [];
  /** The lines of `replay`, by their cause. A `when` line reserves its place when it starts to wait. */
  private readonly lines = new Map<FaultAction, FaultAction | null>();
  private readonly churn: FaultAction[] = [];
  private keepsChurn = false;
  readonly ledger: FaultLedger;
  private readonly downs: NodeCrashes;
  private readonly network: NetworkFaults;
  private readonly effects: ActionEffects;
  readonly moments: ConditionalFaults;

  constructor(
    private readonly kernel: Kernel,
    seed: number,
  ) {
    this.moments = new ConditionalFaults(kernel, seed, (action, written) => this.apply(action, written));
    this.ledger = new FaultLedger(kernel.system.zones);
    this.downs = new NodeCrashes(kernel);
    this.network = new NetworkFaults(kernel);
    this.effects = actionEffectsIn(kernel, this.downs, this.network, (action, undo) => this.last(action, undo));
  }

  /** Schedules the scenario's actions, except for `chaos` and `churn` (see generators.ts). */
  schedule(actions: readonly FaultAction[]): void {
    for (const action of actions) {
      if (action.action.kind === 'churn') this.churn.push(action);
      if (generatesActions(action.action)) continue;
      this.ledger.write(action);
      const isPlain = !action.when && !action.choices;
      this.kernel.at(action.at, { run: () => (isPlain ? this.apply(action) : this.begin(action)) });
    }
  }

  /** A scenario that has these instead of its own actions repeats the run. */
  get replay(): FaultAction[] {
    const lines = [...this.lines.values()].filter((line) => line !== null);
    // The random stream of a `churn` depends on its place among the others, so they are all kept or none.
    const kept = this.keepsChurn ? this.churn : [];
    return [...lines.filter((line) => !kept.some(({ span }) => span === line.span)), ...kept];
  }

  /** Injects a generated fault now, and charges it to the budget with this index, or to none (-1). */
  inject(given: GivenAction, cause: FaultAction, budget: number): void {
    const action = withDefaultArguments(given);
    this.ledger.add(action, this.kernel.now, budget);
    this.keepsChurn ||= cause.action.kind === 'churn' && this.kernel.sharesInstant && this.kernel.now > cause.at;
    this.apply({ at: this.kernel.now, span: cause.span, action });
  }

  /** Starts a node, or wakes it if it has run before. */
  start(node: number): void {
    this.downs.start(node);
  }

  /** The action with its current targets, or null if no node matches. */
  chosen(action: FaultAction): PlainAction | null {
    return this.moments.chosen(action);
  }

  private begin(action: FaultAction): void {
    this.lines.set(action, null);
    this.moments.begin(action);
  }

  private apply(given: FaultAction, written: FaultAction = given): void {
    const applied = this.kernel.byzantine.tactics.decided(given);
    const { action } = applied;
    if (generatesActions(action)) return;
    this.applied.push(applied);
    // A fault with a fixed time comes first in its instant, so one that followed another event must keep its condition.
    const { when, at } = written;
    if (when && this.kernel.sharesInstant) this.lines.set(written, { ...applied, at, when });
    else this.lines.set(applied, applied);
    applyAction(this.effects, action);
  }

  /** Records a fault in the trace, and undoes it after its `for`. */
  private last(action: LastingAction, undo: () => void): void {
    const { kernel } = this;
    const id = this.network.newId();
    kernel.recorder?.noteTargets(id, action);
    kernel.recorder?.note(EventKind.links, -1, action.kind, actionDetail(action, kernel.system), id);
    faultsChanged(kernel);
    undoAfter(kernel, action.for, () => {
      undo();
      kernel.recorder?.note(EventKind.linksEnd, -1, action.kind, '', id);
      faultsChanged(kernel);
    });
  }
}
