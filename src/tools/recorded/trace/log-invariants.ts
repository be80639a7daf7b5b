import type { Instance } from '../../../compiler/program.ts';
import { localForalls } from '../../../execution/simulator/monitors/counterexample.ts';
import type { Candidate } from './candidate.ts';
import { Interleavings, type Violation } from './interleavings.ts';
import type { LogLine } from './log.ts';
import { isMerged } from './log-order.ts';
import type { ReplayInput, ReplayResult } from './replay-types.ts';
import { skippedInvariants } from './replay-words.ts';

/** The nodes as the replay currently knows them. */
export interface ReplayedNodes {
  readonly instances: readonly (Instance | undefined)[];
  /** The status of each node that has taken a step. */
  readonly lives: ReadonlyMap<number, 'up' | 'down'>;
  /** The names of the nodes that have a log. */
  readonly logged: ReadonlySet<string>;
  /** Undefined if several states fit the log. */
  readonly stateOf: (node: number) => Candidate['state'] | undefined;
}

/** Checks the invariants after each replayed step, and at the end in the other orders of concurrent steps. */
export class LogInvariants {
  /** Whether a message has arrived from a member without a log. Until then, such members can still be in their initial state. */
  hasUnknownState = false;
  /** Whether an invariant is certainly broken, and whether one was skipped because a node's state was ambiguous. */
  isBroken = false;
  isSkipped = false;
  private readonly searches: readonly Interleavings[];
  /** Whether the log states an order for the steps of different nodes. */
  private readonly isMerged: boolean;
  /** The vector clock of each node, and of each message when it was first sent, since any later copy may be a duplicate. */
  private readonly clocks = new Map<number | string, readonly number[]>();
  /** The first line at which an invariant was false in a state that is partly unknown, by its name. */
  private readonly doubts = new Map<string, LogLine>();

  constructor(
    private readonly input: ReplayInput,
    private readonly nodes: ReplayedNodes,
  ) {
    const { system, deployment, program, log } = input;
    this.searches = program.invariants.map((invariant) => {
      const code = system.protocols[deployment.protocol]?.invariants.find(({ name }) => name === invariant.name);
      const arity = code ? localForalls(code.condition, true).length : 0;
      return new Interleavings(invariant, arity, program, nodes.instances, 200_000 + 5 * log.length);
    });
    this.isMerged = isMerged(log);
    for (const node of deployment.members) this.record(node, log[0] as LogLine);
  }

  /** Advances the vector clock of a node before its line is replayed. */
  tick(node: number, line: LogLine): void {
    const sent = line.event === 'receive' ? this.clocks.get(this.input.terms.keyOf(line)) : undefined;
    const clock = this.clockOf(node).map((time, at) => (at === node ? time + 1 : Math.max(time, sent?.[at] ?? 0)));
    this.clocks.set(node, clock);
  }

  noteSent(node: number, messageKey: string): void {
    if (!this.clocks.has(messageKey)) this.clocks.set(messageKey, this.clockOf(node));
  }

  /** Checks the current states of all nodes. Describes a violation only if the log shows that it happened. */
  checkStep(changed: number, line: LogLine): string | null {
    this.record(changed, line);
    for (const search of this.searches) {
      const violation = this.violation(search, changed, line);
      search.possible ??= violation;
      if (violation && (this.isMerged || search.arity === 1)) return this.broken(search, violation);
    }
    return null;
  }

  /** Null unless some order of the steps violates an invariant and the log doesn't rule that order out. */
  checkOtherOrders(): Pick<ReplayResult, 'verdict' | 'at' | 'why'> | null {
    const { members } = this.input.deployment;
    for (const search of this.searches) {
      const known = this.hasUnknownState ? members.filter((node) => search.arity > 0 && this.nodes.lives.has(node)) : members;
      // Every interleaving ends in the same state, so a violation there is certain even if the search is incomplete.
      const certain = search.search(known) ?? (search.possible && this.violation(search, -1, search.possible.line));
      if (certain) return { verdict: 'refused', at: certain.line, why: this.broken(search, certain) };
    }
    const { invariant, possible } = this.searches.find((search) => search.possible) ?? {};
    if (!possible || this.isMerged) return null;
    const why = `the invariant \`${invariant?.name}\` is violated${this.orderText(possible)}; to decide it, merge the logs into one file in order of time`;
    return { verdict: 'undecided', at: possible.line, why };
  }

  /** Sentences for `ReplayResult.notChecked`. */
  gaps(): readonly string[] {
    const violatedAt = (name: string, { file, line }: LogLine): string => `the invariant \`${name}\`, which is violated at ${file}:${line}`;
    return [
      ...(this.isSkipped ? [skippedInvariants] : []),
      ...this.searches.flatMap(({ invariant: { name }, possible, budget }) => {
        if (possible) return violatedAt(name, possible.line) + this.orderText(possible);
        return budget < 0 ? `the invariant \`${name}\` in every order of concurrent steps, because the search reached its limit` : [];
      }),
      ...[...this.doubts].map(([name, line]) => `${violatedAt(name, line)} unless a member without a log has changed its state`),
    ];
  }

  private clockOf(node: number): readonly number[] {
    return this.clocks.get(node) ?? this.input.system.nodes.map(() => 0);
  }

  private record(node: number, line: LogLine): void {
    const moment = { line, state: this.nodes.stateOf(node), isUp: this.nodes.lives.get(node) !== 'down', clock: this.clockOf(node) };
    for (const search of this.searches) search.record(node, moment);
  }

  private violation({ invariant, arity }: Interleavings, changed: number, line: LogLine): Violation | undefined {
    const { members } = this.input.deployment;
    const { instances, lives, logged, stateOf } = this.nodes;
    for (const member of members) {
      const state = stateOf(member);
      this.isSkipped ||= !state;
      if (!state) return undefined;
      instances[member]?.restore(state);
    }
    const correct = members.filter((member) => lives.get(member) !== 'down');
    let bindings = invariant.check(instances, members, correct, changed);
    if (bindings !== null && this.hasUnknownState) {
      const isLogged = (node: number): boolean => logged.has(this.input.terms.nameOf(node));
      bindings = arity > 0 ? invariant.check(instances, members.filter(isLogged), correct.filter(isLogged), changed) : null;
      if (bindings === null && !this.doubts.has(invariant.name)) this.doubts.set(invariant.name, line);
    }
    return bindings === null ? undefined : { line, bindings };
  }

  private broken({ invariant }: Interleavings, violation: Violation): string {
    this.isBroken = true;
    return `the invariant \`${invariant.name}\` is violated after this step${this.bindingsText(violation)}`;
  }

  private orderText(violation: Violation): string {
    return `${this.bindingsText(violation)} in one possible order of concurrent steps`;
  }

  private bindingsText({ bindings }: Violation): string {
    return bindings && ` (with ${this.input.terms.shown(bindings).replace(/(^|, )(\w+) = /g, '$1`$2` = ')})`;
  }
}
