import { failureKey, failuresIn } from '../nodes/host.ts';
import type { Violation } from '../properties/properties.ts';
import type { Symmetry } from '../reductions/symmetry.ts';
import type { StoredState } from '../states/state-set.ts';
import { Changed, type NewStateListener } from '../states/successor-buffer.ts';
import { dueIn } from '../transitions/time-steps.ts';
import { startStep, type TransitionSystem } from '../transitions/transition-system.ts';
import type { ViolationLog } from './violations.ts';

/** A new state that violates a property, or a failed step, which has an empty `vector`. */
interface PendingViolation extends StoredState {
  /** Its position among the successors of its parent. */
  readonly order: number;
  /** The outcome of a failed step. */
  readonly outcome: number;
}

const none: readonly Violation[] = [];

/**
 * Checks invariants, consistency criteria and asserts on each new state. Violations stay pending until the end of the batch, because the
 * workers of a parallel search must agree on the first one, and must build its trace together.
 */
export class SafetyCheck implements NewStateListener {
  private pending: PendingViolation[] = [];
  /** The properties and failure keys that have been pending before. */
  private readonly seen = new Set<number | string>();

  constructor(
    private readonly model: TransitionSystem,
    private readonly symmetry: Symmetry | null,
    private readonly violations: ViolationLog,
  ) {}

  onNewState(parent: number, order: number, vector: Int32Array, length: number, changed: number): void {
    const ofNodes = changed & Changed.nodes ? this.checkNodes(this.model.rules ? vector.subarray(0, length) : vector) : none;
    const ofHistory = changed & Changed.history ? this.checkHistory(vector) : none;
    if (ofNodes.length + ofHistory.length === 0) return;
    for (const { property } of [...ofNodes, ...ofHistory]) {
      if (this.isFirst(property)) this.pending.push({ parent, order, outcome: 0, vector: vector.slice(0, length) });
    }
  }

  onFailedStep(parent: number, order: number, outcome: number): void {
    for (const failure of failuresIn(this.model.cache.outcomes.failures[outcome])) {
      if (this.isFirst(failureKey(failure))) this.pending.push({ parent, order, outcome, vector: new Int32Array(0) });
    }
  }

  /** Checks the last step of a partial startup. Invariants must hold from the first node's start on. */
  checkStartup(prefix: readonly number[]): void {
    const { violations } = this;
    const { cache, properties, rules } = this.model;
    const { nodes, nodeStates, outcomes } = cache;
    const last = prefix.at(-1) as number;
    violations.reportFailures(last, () => ({ path: prefix.map(startStep), time: 0 }));
    if (outcomes.isFatal(last) || prefix.length >= nodes.length || nodeStates.isUnstarted[outcomes.nextOf(last)]) return;
    // The starts are a single step together with the instant messages that they send.
    if (rules && prefix.some((start) => outcomes.sentOf(start).some((message) => rules.isInstant(message)))) return;
    const states = nodes.map((_, at) => (at < prefix.length ? outcomes.nextOf(prefix[at] as number) : nodeStates.initial(at)));
    for (const { property, detail } of properties.checkStartup(cache, states, cache.nodeOf(last))) {
      if (!violations.has(property)) violations.found.push({ property, failure: null, detail, path: prefix.map(startStep), time: 0 });
    }
  }

  /** Builds counterexamples for the pending violations. */
  reportPending(): void {
    const { violations } = this;
    if (this.pending.length === 0) return;
    for (const each of this.pending.splice(0)) {
      const { outcome, vector } = each;
      if (vector.length === 0) {
        violations.reportFailures(outcome, (failure) => violations.traceTo(each, -1, failure));
        continue;
      }
      const ofHistory = this.model.properties.checksHistory ? this.checkHistory(vector) : none;
      for (const { property, detail } of [...this.checkNodes(vector), ...ofHistory]) violations.report(each, property, detail);
    }
  }

  /** Ignores properties for which a checkpoint already has a counterexample. */
  skip(found: readonly Violation[]): void {
    for (const { property } of found) this.seen.add(property);
  }

  /** The pending violations as integers, for `mergePending` on all workers. */
  encodePending(): readonly number[] {
    return this.pending.flatMap(({ parent, order, outcome, vector }) => [parent, order, outcome, vector.length, ...vector]);
  }

  /** Adopts the pending violations of all workers, in the order in which a single worker would have found them. */
  mergePending(encoded: readonly Int32Array[]): void {
    this.pending = [];
    for (const words of encoded) {
      for (let at = 0; at < words.length;) {
        const [parent = 0, order = 0, outcome = 0, length = 0] = words.subarray(at, at + 4);
        this.pending.push({ parent, order, outcome, vector: words.slice(at + 4, at + 4 + length) });
        at += 4 + length;
      }
    }
    this.pending.sort((a, b) => a.parent - b.parent || a.order - b.order);
  }

  private checkNodes(vector: Int32Array): readonly Violation[] {
    const { model, symmetry } = this;
    const due = dueIn(model, vector);
    return symmetry ? symmetry.checkOrbit(vector, due) : model.properties.checkNodes(model.cache, vector, due);
  }

  private checkHistory(vector: Int32Array): readonly Violation[] {
    const { histories, layout, properties } = this.model;
    return properties.checkHistory(histories, vector[layout.history] as number);
  }

  private isFirst(key: number | string): boolean {
    if (this.seen.has(key)) return false;
    this.seen.add(key);
    return true;
  }
}
