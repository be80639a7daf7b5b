import { numbered } from '../../base/numbered.ts';
import type { Work } from '../../base/work.ts';
import { type Condition, componentAt, type ServiceGraph } from './graph.ts';
import { RestartRules, type Stopped } from './restarts.ts';

/** One failure that a fault model allows. */
export interface Fault {
  readonly kind: 'crash' | 'outage' | 'omission' | 'byzantine';
  /** The failure domain that fails as a whole, or -1 for the fault of a single node. */
  readonly domain: number;
  readonly nodes: readonly number[];
  /** The budgets that pay for it. Faults of single nodes are interchangeable for the fault model if these are equal. */
  readonly budgets: string;
  /** Whether its repair makes room for another fault. */
  readonly recovers: boolean;
  /** The time until its repair in ns, which can be infinite. */
  readonly length: number;
}

/** What a fault model allows over time. */
export interface AllowedFaults {
  readonly ofNode: (node: number) => readonly Fault[];
  /** Whether this fault can be added to those that are active. */
  readonly admits: (active: readonly Fault[], fault: Fault) => boolean;
}

export interface Step {
  readonly fault: Fault;
  readonly isRepair: boolean;
}

/** Failures and repairs in their order. The last step is a failure. */
export type Sequence = readonly Step[];

/** The faults that haven't been repaired at the end of a sequence. */
export function activeAfter(sequence: Sequence): Fault[] {
  return sequence.reduce<Fault[]>((active, step) => withStep(active, step), []);
}

function withStep(active: readonly Fault[], { fault, isRepair }: Step): Fault[] {
  return isRepair ? active.filter((other) => other !== fault) : [...active, fault];
}

export function nodesOfFaults(faults: readonly Fault[]): Set<number> {
  return new Set(faults.flatMap(({ nodes }) => nodes));
}

/** What has stopped at the end of a sequence. */
export function stoppedAfter(rules: RestartRules, sequence: Sequence): Stopped {
  return sequence.reduce((state, step) => stateAfter(rules, state, step), firstState(rules)).stopped;
}

function firstState(rules: RestartRules): State {
  return { active: [], stopped: rules.afterFailure(rules.nothingStopped(), []), previous: null };
}

function stateAfter(rules: RestartRules, state: State, step: Step): State {
  const active = withStep(state.active, step);
  const stopped = step.isRepair
    ? rules.afterRepair(state.stopped, nodesOfFaults(active))
    : rules.afterFailure(state.stopped, step.fault.nodes);
  return { active, stopped, previous: { state, step } };
}

interface State {
  readonly active: readonly Fault[];
  readonly stopped: Stopped;
  readonly previous: { readonly state: State; readonly step: Step } | null;
}

export interface SequenceScope {
  readonly graph: ServiceGraph;
  readonly allowed: AllowedFaults;
  /** What a failed node needs to start again. */
  readonly startsOf: (node: number) => readonly Condition[];
  /** Whether it is known that no sequence stops a component. The search leaves out whatever is only behind such components. */
  readonly isAlwaysUp: (component: number) => boolean;
}

/**
 * A breadth-first search for the shortest sequence of failures and repairs after which a condition is unmet. A state consists of the
 * active faults and of everything that has stopped. States that differ only by interchangeable nodes are visited once.
 */
export class SequenceSearch {
  readonly rules: RestartRules;
  /** The faults that can affect the condition. */
  readonly faults: readonly Fault[];
  /** The condition and all others that the search evaluates. */
  private readonly conditions: ReadonlySet<Condition>;
  /** Sets of interchangeable nodes. */
  private readonly classes: readonly (readonly number[])[];
  private readonly classOf = new Map<number, number>();
  /** The steps that one transition costs. */
  private readonly cost: number;

  constructor(
    private readonly scope: SequenceScope,
    private readonly condition: Condition,
  ) {
    const { graph, allowed, startsOf, isAlwaysUp } = scope;
    /** For each node, the thresholds that count it. */
    const places = new Map<number, string>();
    const components = new Set<number>();
    const numbers = new Map<unknown, number>();
    const reached = new Set([condition]);
    let size = 0;
    const addComponent = (component: number): void => {
      if (component < 0 || components.has(component) || isAlwaysUp(component)) return;
      components.add(component);
      const { kind, needs, startsAfter } = componentAt(graph, component);
      for (const each of kind === 'group' ? needs : [...needs, ...startsAfter]) reached.add(each);
    };
    for (const whole of reached) {
      const parts = whole.kind === 'atleast' ? whole.of : [whole];
      size += parts.length;
      parts.forEach((part, at) => {
        if (part.kind === 'atleast') reached.add(part);
        else if (part.kind === 'component') addComponent(part.component);
        else {
          addComponent(graph.nodes[part.node]?.component ?? -1);
          if (allowed.ofNode(part.node).length === 0) return;
          const weight = whole.kind === 'atleast' ? (whole.weights?.[at] ?? 1) : 1;
          places.set(part.node, `${places.get(part.node) ?? ''} ${numbered(numbers, whole)}*${weight}`);
          for (const each of startsOf(part.node)) reached.add(each);
        }
      });
    }
    const nodes = [...places.keys()].sort((a, b) => a - b);
    const signatureOf = (node: number): string => {
      const faults = allowed.ofNode(node).map((fault) => (fault.domain < 0 ? fault.budgets : numbered(numbers, fault)));
      return `${graph.nodes[node]?.group} ${places.get(node)} ${faults} ${startsOf(node).map((each) => numbered(numbers, each))}`;
    };
    this.classes = [...Map.groupBy(nodes, signatureOf).values()];
    this.classes.forEach((members, index) => {
      for (const node of members) this.classOf.set(node, index);
    });
    // A sequence is easier to read if the failure that blocks restarts comes before the restarts.
    const waits = (node: number): number => Number(startsOf(node).length > 0);
    this.faults = [...new Set(nodes.toSorted((a, b) => waits(a) - waits(b)).flatMap(allowed.ofNode))].sort(
      (a, b) => Number(a.recovers) - Number(b.recovers),
    );
    this.conditions = reached;
    this.rules = new RestartRules(graph, nodes, [...components].reverse(), startsOf);
    this.cost = 400 + 20 * (size + nodes.length) + ((graph.nodes.length + graph.components.length) >> 4);
  }

  /** Searches with the same shape differ only in names, so a sequence carries over by the positions of its faults in `faults`. */
  get shape(): string {
    const { graph, allowed, startsOf } = this.scope;
    const positions = <T>(items: Iterable<T>): ((item: T) => number) => {
      const known = new Map([...items].map((item, at) => [item, at]));
      return (item) => known.get(item) ?? -1;
    };
    const { nodes, components } = this.rules;
    const [node, component, condition, fault] = [
      positions(nodes),
      positions(components),
      positions(this.conditions),
      positions(this.faults),
    ];
    const partOf = (part: Condition): string => {
      if (part.kind === 'node') return `n${node(part.node)}/${component(graph.nodes[part.node]?.component ?? -1)}`;
      return part.kind === 'component' ? `c${component(part.component)}` : `t${condition(part)}`;
    };
    return JSON.stringify([
      [...this.conditions].map((each) => (each.kind === 'atleast' ? [each.count, each.of.map(partOf), each.weights] : partOf(each))),
      components
        .map((each) => componentAt(graph, each))
        .map(({ kind, needs, startsAfter }) => [needs, kind === 'group' ? [] : startsAfter].map((list) => list.map(condition))),
      nodes.map((each) => [allowed.ofNode(each).map(fault), startsOf(each).map(condition)]),
      this.faults.map(({ budgets, domain, length }) => [budgets, domain < 0, length]),
    ]);
  }

  /**
   * Null if there is no such sequence. Throws OutOfWork.
   * @param outlasts if given, the condition must still be unmet once all other faults have been repaired.
   */
  shortest(work: Work, outlasts?: (fault: Fault) => boolean): Sequence | null {
    const { rules, condition } = this;
    const first = firstState(rules);
    const isGoal = ({ active, stopped }: State): boolean =>
      !rules.holdsIn(stopped)(condition) &&
      (outlasts === undefined || !rules.holdsIn(rules.afterRepair(stopped, nodesOfFaults(active.filter(outlasts))))(condition));
    if (isGoal(first)) return [];
    const states = new Map([[this.keyOf(first), first]]);
    for (const state of states.values()) {
      work.spend(100 * this.faults.length);
      for (const step of this.stepsFrom(state)) {
        work.spend(this.cost);
        const next = stateAfter(rules, state, step);
        const key = this.keyOf(next);
        if (states.has(key)) continue;
        if (!step.isRepair && isGoal(next)) return sequenceTo(next);
        states.set(key, next);
      }
    }
    return null;
  }

  /** The latest fault is repaired first, so that of all shortest sequences, one that reads as a rolling restart is found. */
  private stepsFrom(state: State): Step[] {
    const { active } = state;
    const tried = new Set<string>();
    const isNew = ({ domain, nodes: [node = -1], budgets }: Fault): boolean =>
      domain >= 0 || tried.size < tried.add(`${this.classOf.get(node)} ${budgets} ${statusOf(state, node)}`).size;
    const repairs = active.filter((fault) => fault.recovers && isNew(fault)).reverse();
    const failures = this.faults.filter((fault) => !active.includes(fault) && isNew(fault) && this.scope.allowed.admits(active, fault));
    return [...repairs.map((fault) => ({ fault, isRepair: true })), ...failures.map((fault) => ({ fault, isRepair: false }))];
  }

  private keyOf({ active, stopped }: State): string {
    const { rules } = this;
    const single = active.filter(({ domain }) => domain < 0);
    const failed = [...nodesOfFaults(single)].map((node) => `${this.classOf.get(node)}:${statusOf({ active, stopped }, node)}`);
    const domains = active.flatMap(({ domain, budgets }) => (domain < 0 ? [] : `${domain}/${budgets}`));
    let key = `${failed.sort()} ${domains.sort()} `;
    for (const members of this.classes) key += `${members.reduce((sum, node) => sum + (stopped[node] as number), 0)},`;
    for (const component of rules.components) key += rules.isUp(stopped, component) ? '1' : '0';
    return key;
  }
}

function statusOf({ active, stopped }: Pick<State, 'active' | 'stopped'>, node: number): string {
  const own = active.filter(({ domain, nodes }) => domain < 0 && nodes[0] === node);
  return `${stopped[node]}${own.map(({ budgets }) => `/${budgets}`).sort()}`;
}

function sequenceTo(last: State): Sequence {
  const steps: Step[] = [];
  for (let { previous } = last; previous !== null; previous = previous.state.previous) steps.push(previous.step);
  return steps.reverse();
}

/**
 * What a sequence takes for granted. `stated`: only what the file says. `repairs`: that budgets without a `recovers` attribute
 * recover too. `members`: also that each member of a deployment waits for the deployment's `starts_after` items.
 */
export type Premise = 'stated' | 'repairs' | 'members';

export interface FoundSequence {
  readonly sequence: Sequence;
  readonly premise: Premise;
}
