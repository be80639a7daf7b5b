/*
 * Collects the properties of an exploration, and evaluates the safety properties among them. Many states differ only in variables that no
 * property reads, so results are memoized by the view of the nodes and by the client history.
 */
import type { Span } from '../../../base/source.ts';
import type { CompiledProperty, Instance, Program } from '../../../compiler/program.ts';
import { RuntimeFailure } from '../../../compiler/program.ts';
import { type CriterionResult, checkCriterion } from '../../../execution/history/criteria.ts';
import type { SequentialModel } from '../../../execution/history/model.ts';
import { codeAround } from '../../../execution/simulator/places.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import { readsInFlight } from '../../../language/model/exploration-rules.ts';
import type { Expectation } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { System } from '../../../language/model/system.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import type { Clock } from '../environment/clock.ts';
import { protocolsOf, statementsOf } from '../environment/explored-code.ts';
import type { ClientHistories } from '../nodes/client-history.ts';
import type { StepFailure } from '../nodes/host.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import { PairInterner } from '../states/pair-interner.ts';
import type { MessageRules } from './exploration-rules.ts';
import { ViewMemo } from './view-memo.ts';

/** Something that must hold in every run, or that some run is expected to violate or reach. */
export interface Property {
  readonly kind: 'invariant' | 'always' | 'history' | 'eventually' | 'leads_to' | 'reachable' | 'assert';
  /** Its name in a sentence, such as `Agreement` or `linearizable(Register)`. For `reachable`, it is the condition. */
  readonly text: string;
  readonly span: Span;
  /** It is -1 for a consistency criterion. */
  readonly deployment: number;
  /** The index of the `expect` that refers to it, or -1. */
  readonly expectation: number;
  /** Whether some run is expected to violate it or, for `reachable`, to reach it. */
  readonly shouldBreak: boolean;
  /** Set if no scenario can check it, because the exploration declares it or it reads `in_flight`. */
  readonly isExploredOnly?: boolean;
}

type HistoryExpectation = Extract<Expectation['expect'], { kind: 'history' }>;

/** A property that a state violates. For `reachable`, reaching the condition counts as the violation. */
export interface Violation {
  readonly property: number;
  readonly detail: string;
}

const none: readonly Violation[] = [];

export class Properties {
  readonly all: readonly Property[];
  /** Whether some property depends on the time since the last fault. */
  readonly countsFromFaults: boolean;
  private readonly predicates: readonly (CompiledProperty | null)[];
  private readonly histories: readonly (HistoryExpectation | null)[];
  private readonly instances: (Instance | undefined)[][];
  /** By deployment, what its properties see while all nodes are up and honest, and whether they are in the loaded state. */
  private readonly faultless: readonly Observed[];
  private isFaultless = false;
  private readonly views = new PairInterner();
  /** The memoized violations, by view and by history id. */
  private nodeResults: ViewMemo<readonly Violation[]> | null = null;
  private readonly historyResults: (readonly Violation[])[] = [];
  /** The `always … after` properties, ordered by their delay in ns. */
  private readonly delayed: { readonly property: number; readonly after: number }[] = [];
  /** By property, its index in `delayed`, or -1. */
  private readonly delayOrder: readonly number[];
  /** By property, the reason why it could not be decided. */
  readonly undecided: (string | undefined)[] = [];
  /** By property, the lowest history id for which a criterion was undecided. */
  readonly undecidedAt: (number | undefined)[] = [];
  /** For each `reachable`, the error in which its condition ends in the initial state, or null. Every worker sees that state. */
  readonly initialErrors: Map<number, string | null> = new Map();
  /** Whether the code has an `assert` that no expectation names. */
  private readonly hasOpenAsserts: boolean;

  constructor(
    private readonly system: System,
    exploration: Exploration,
    programs: readonly Program[],
    private readonly specifications: readonly (SequentialModel | null)[],
    clock: Clock | null,
    private readonly rules: MessageRules | null,
  ) {
    const all: Property[] = [];
    const properties: (CompiledProperty | null)[] = [];
    const histories: (HistoryExpectation | null)[] = [];
    const { expectations } = exploration;
    for (const [deployment, program] of programs.entries()) {
      const add = (kind: Property['kind'], compiled: Pick<CompiledProperty, 'name' | 'span'>, isStatePredicate = true): void => {
        const { name, span } = compiled;
        const expectation = expectations.findIndex(
          ({ expect }) => expect.kind === 'violated' && expect.property === name && expect.deployment === deployment,
        );
        all.push({ kind, text: name, span, deployment, expectation, shouldBreak: expectation >= 0 });
        properties.push(isStatePredicate ? (compiled as CompiledProperty) : null);
        histories.push(null);
      };
      for (const compiled of program.invariants) add('invariant', compiled);
      for (const own of exploration.rules?.invariants.filter((each) => each.deployment === deployment) ?? []) {
        add('invariant', { ...program.conditions.get(spanKey(own.condition.span)), name: own.name, span: own.span });
        all.push({ ...(all.pop() as Property), isExploredOnly: true });
      }
      for (const compiled of program.persistences) {
        // A property that applies only after the end of the run is left out, because it would hold vacuously.
        if (clock ? clock.gst + compiled.after > clock.end : compiled.after > 0) continue;
        if (clock) this.delayed.push({ property: all.length, after: compiled.after });
        add('always', compiled);
      }
      // `Obligations` evaluates these.
      if (exploration.liveness) {
        for (const compiled of program.eventualities) add('eventually', compiled, false);
        for (const compiled of program.responses) add('leads_to', compiled, false);
      }
    }
    for (const [expectation, { expect, text, span }] of expectations.entries()) {
      if (expect.kind === 'reachable') {
        const { deployment } = expect;
        const isExploredOnly = readsInFlight(expect.condition);
        all.push({ kind: 'reachable', text: expect.text, span, deployment, expectation, shouldBreak: true, isExploredOnly });
        properties.push(programs[deployment]?.conditions.get(spanKey(expect.condition.span)) ?? null);
        histories.push(null);
      }
      if (expect.kind === 'violated' && !all.some((other) => other.deployment === expect.deployment && other.text === expect.property)) {
        // It names no property, so it names a function with an `assert`.
        const { deployment, property } = expect;
        const protocol = system.protocols[system.deployments[deployment]?.protocol ?? -1];
        if (!protocol?.functions.some(({ name }) => name === property)) continue;
        all.push({ kind: 'assert', text: property, span, deployment, expectation, shouldBreak: true });
        properties.push(null);
        histories.push(null);
      }
      if (expect.kind !== 'history') continue;
      const criterion = expect.negated ? text.replace(/^not /, '') : text;
      all.push({ kind: 'history', text: criterion, span, deployment: -1, expectation, shouldBreak: expect.negated });
      properties.push(null);
      histories.push(expect);
    }
    this.delayed.sort((a, b) => a.after - b.after);
    this.delayOrder = all.map((_, at) => this.delayed.findIndex(({ property }) => property === at));
    this.countsFromFaults = this.delayed.some(({ after }) => after > 0);
    this.all = all;
    this.predicates = properties;
    this.histories = histories;
    this.instances = programs.map(() => new Array<Instance | undefined>(system.nodes.length).fill(undefined));
    this.faultless = this.instances.map((instances, deployment) => {
      const members = system.deployments[deployment]?.members ?? [];
      return { instances, members, correct: members };
    });
    this.hasOpenAsserts = protocolsOf(system).some((protocol, deployment) =>
      statementsOf(protocol, 'assert').some(({ span }) => this.expecting({ kind: 'assert', deployment, span }) < 0),
    );
  }

  /** Whether one of these violations is unexpected. */
  isBrokenBy(found: readonly Violation[]): boolean {
    return found.some(({ property }) => !this.all[property]?.shouldBreak);
  }

  /** Whether every property is expected to break and has its run, and no other `assert` is left to prove. */
  areAllWitnessedBy(found: readonly Violation[]): boolean {
    return found.length > 0 && found.length === this.all.length && !this.hasOpenAsserts && !this.isBrokenBy(found);
  }

  /** By deployment, the mask of the state variables that some property reads. */
  static reads(programs: readonly Program[], clock: Clock | null, { liveness, expectations, rules }: Exploration): readonly number[] {
    const reached = expectations.flatMap(({ expect }) => (expect.kind === 'reachable' ? [spanKey(expect.condition.span)] : []));
    for (const { condition } of rules ? [...rules.constraints, ...rules.invariants] : []) reached.push(spanKey(condition.span));
    const checked = programs.map(({ invariants, persistences, eventualities, responses, conditions }) => [
      ...invariants,
      ...reached.flatMap((key) => conditions.get(key) ?? []),
      ...persistences.filter(({ after }) => clock || after === 0),
      ...(liveness ? [...eventualities, ...responses] : []),
    ]);
    return readsOf(checked);
  }

  /** The property that expects this failure, or -1. */
  expecting({ kind, deployment, span }: Pick<StepFailure, 'kind' | 'deployment' | 'span'>): number {
    const run = this.system.deployments[deployment];
    if (kind !== 'assert' || !run) return -1;
    const name = codeAround(this.system, run, span);
    return this.all.findIndex((property) => property.kind === 'assert' && property.deployment === deployment && property.text === name);
  }

  /** How many of the `delayed` properties must hold at a moment, given the moment of the last fault. */
  dueAt(clock: Clock, moment: number, fault: number): number {
    if (this.delayed.length === 0) return 0;
    const since = clock.timeOf(moment) - Math.max(clock.timeOf(fault), clock.gst);
    return this.delayed.filter(({ after }) => since >= after).length;
  }

  get checksHistory(): boolean {
    return this.histories.some((history) => history !== null);
  }

  /**
   * The memoized form of `evaluate`. `due` is from `dueAt`. If the exploration has rules, `states` must be a whole state with its exact
   * length.
   */
  checkNodes(cache: StepCache, states: ArrayLike<number>, due: number): readonly Violation[] {
    this.nodeResults ??= this.memoFor(cache);
    return this.isMidStep(states) ? none : this.nodeResults.get(states, due);
  }

  private memoFor(cache: StepCache): ViewMemo<readonly Violation[]> {
    return new ViewMemo(
      (vector, due) => this.stateViewOf(cache, vector, due),
      (vector, due) => this.evaluate(cache, vector, due),
    );
  }

  /** The consistency criteria that a client history violates. */
  checkHistory(histories: ClientHistories, historyId: number): readonly Violation[] {
    this.historyResults[historyId] ??= this.evaluateHistory(histories, historyId);
    return this.historyResults[historyId] as readonly Violation[];
  }

  /** Like `viewOf`, but it includes the messages that conditions read. */
  private stateViewOf(cache: StepCache, vector: ArrayLike<number>, due: number): number {
    const view = this.viewOf(cache, vector, due);
    return this.rules?.readsMessages ? this.rules.extendView(this.views, view, vector) : view;
  }

  /** No condition applies while an instant message is due. */
  isMidStep(vector: ArrayLike<number>): boolean {
    return this.rules !== null && this.rules.dueIn(vector, vector.length) > 0;
  }

  /** An id for everything that a protocol's properties depend on: the views of all nodes, and `due`. */
  viewOf(cache: StepCache, states: ArrayLike<number>, due: number): number {
    let key = due === 0 ? 0 : -due;
    const nodeCount = cache.nodes.length;
    // Interns the list one element at a time, as pairs of a prefix and the next view.
    for (let nodeIndex = 0; nodeIndex < nodeCount; nodeIndex++)
      key = this.views.intern(key, cache.nodeStates.view[states[nodeIndex] as number] as number);
    return key;
  }

  private evaluateHistory(histories: ClientHistories, historyId: number): readonly Violation[] {
    const broken: Violation[] = [];
    for (const [property, expect] of this.histories.entries()) {
      if (!expect) continue;
      const code = this.system.specifications[expect.specification];
      const model = this.specifications[expect.specification];
      if (!code || !model) continue;
      for (const history of this.system.deployments.flatMap(({ index }) => histories.histories(historyId, index, code))) {
        if (history.length === 0) continue;
        const result = judge(expect, history, model);
        if (result.verdict === 'unknown' && historyId < (this.undecidedAt[property] ?? Number.POSITIVE_INFINITY)) {
          this.undecided[property] = result.reason;
          this.undecidedAt[property] = historyId;
        }
        if (result.verdict === 'no') {
          broken.push({ property, detail: '' });
          break;
        }
      }
    }
    return broken;
  }

  /**
   * The invariants that a node's start violates before the later nodes have started. As in a simulation, only bindings with that node
   * count.
   */
  checkStartup(cache: StepCache, states: readonly number[], node: number): readonly Violation[] {
    const broken: Violation[] = [];
    for (const [property, { kind, deployment, isExploredOnly }] of this.all.entries()) {
      const compiled = kind === 'invariant' && !isExploredOnly ? this.predicates[property] : null;
      if (!compiled) continue;
      const observed = this.observe(cache, states, deployment);
      const detail = observed.members.includes(node) ? this.check(property, compiled, observed, node) : null;
      if (detail !== null) broken.push({ property, detail });
    }
    return broken;
  }

  /** The state properties that a state violates. It must not be in the middle of a step. */
  evaluate(cache: StepCache, states: ArrayLike<number>, due: number): readonly Violation[] {
    this.load(cache, states);
    const broken: Violation[] = [];
    for (let property = 0; property < this.predicates.length; property++) {
      const compiled = this.predicates[property];
      if (!compiled || (this.delayOrder[property] as number) >= due) continue;
      const observed = this.observed(cache, states, (this.all[property] as Property).deployment);
      const detail = this.check(property, compiled, observed, -1);
      if (this.all[property]?.kind === 'reachable') {
        if (detail === null) broken.push({ property, detail: '' });
        if (!this.initialErrors.has(property))
          this.initialErrors.set(property, compiled.failure(observed.instances, observed.members, observed.correct, -1)?.message ?? null);
      } else if (detail !== null) broken.push({ property, detail });
    }
    return broken.length > 0 ? broken : none;
  }

  /** Evaluates a property. An error in it must not pass for the violation that the exploration expects. */
  private check(property: number, compiled: CompiledProperty, { instances, members, correct }: Observed, node: number): string | null {
    const detail = compiled.check(instances, members, correct, node);
    const { kind, shouldBreak } = this.all[property] as Property;
    const failure = detail !== null && shouldBreak && kind !== 'reachable' && compiled.failure(instances, members, correct, node);
    if (failure) throw new CannotExplore(`\`${compiled.name}\` ends in an error, which doesn't count as a violation: ${failure.message}`);
    return detail;
  }

  /** Loads the node states, and returns the arguments for the compiled properties of a deployment. */
  observe(cache: StepCache, states: ArrayLike<number>, deployment: number): Observed {
    this.loadNodes(cache, states);
    return this.observed(cache, states, deployment);
  }

  /** Shows the nodes and the messages of a state to the compiled conditions. */
  load(cache: StepCache, vector: ArrayLike<number>): void {
    if (this.rules?.readsMessages) this.rules.load(vector);
    this.loadNodes(cache, vector);
  }

  /** Like `observe`, for a state that is already loaded. */
  observed(cache: StepCache, states: ArrayLike<number>, deployment: number): Observed {
    const all = this.faultless[deployment] as Observed;
    if (this.isFaultless) return all;
    const stateOf = (node: number): number => states[cache.nodes.indexOf(node)] as number;
    const members = all.members.filter((node) => !cache.nodeStates.isByzantine(stateOf(node)));
    return { instances: all.instances, members, correct: members.filter((node) => cache.nodeStates.isUp(stateOf(node))) };
  }

  private loadNodes({ nodes, nodeStates }: StepCache, states: ArrayLike<number>): void {
    this.isFaultless = true;
    for (let at = 0; at < nodes.length; at++) {
      const state = states[at] as number;
      nodeStates.loadInto(state, this.instances);
      if (!nodeStates.isUp(state) || nodeStates.isByzantine(state)) this.isFaultless = false;
    }
  }
}

interface Observed {
  readonly instances: readonly (Instance | undefined)[];
  readonly members: readonly number[];
  readonly correct: readonly number[];
}

/** Combines the conditions of each deployment into one mask. A condition that reads a used protocol is assumed to read all variables. */
export function readsOf(conditions: readonly (readonly Pick<CompiledProperty, 'reads' | 'readsUsed'>[])[]): readonly number[] {
  const readsUsedProtocols = conditions.flat().some(({ readsUsed }) => readsUsed?.some((mask) => mask !== 0));
  return conditions.map((own) => (readsUsedProtocols ? -1 : own.reduce((mask, { reads }) => mask | reads, 0)));
}

function judge({ criterion }: HistoryExpectation, history: Parameters<typeof checkCriterion>[1], model: SequentialModel): CriterionResult {
  try {
    return checkCriterion(criterion, history, model, { shown: 'any' });
  } catch (failure) {
    if (failure instanceof RuntimeFailure) return { verdict: 'unknown', reason: `the specification failed: ${failure.message}` };
    throw failure;
  }
}
