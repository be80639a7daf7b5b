import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { OutOfWork, orOutOfWork, type Work } from '../../../base/work.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type Condition, componentAt, componentsIn, directNeedsOf, isUseOf, neededBy, type ServiceGraph } from '../../services/graph.ts';
import { groupStartsOf } from '../../services/restarts.ts';
import {
  activeAfter,
  type Fault,
  type FoundSequence,
  nodesOfFaults,
  type Premise,
  type Sequence,
  type SequenceScope,
  SequenceSearch,
  stoppedAfter,
} from '../../services/sequences.ts';
import { coldStartOf } from '../../services/what-if.ts';
import { allowedFaults, silentOnRecovery } from './allowed-faults.ts';
import type { Survivals } from './survival.ts';

/** Null if there is no such sequence. */
export type SequenceResult = FoundSequence | OutOfWork | null;

type Answer = Sequence | OutOfWork | null;

/** Searches the sequences of failures and repairs that fault models allow, where their order matters because restarts can wait. */
export class FaultSequences {
  private readonly models = new Map<FaultModel, ModelSequences>();
  private readonly canWait: boolean;

  constructor(private readonly survivals: Survivals) {
    const { graph } = survivals;
    const coldStart = coldStartOf(graph);
    this.canWait = graph.components.some(({ startsAfter }, index) => startsAfter.length > 0 || !coldStart.comesBack(index));
  }

  /** The shortest sequence that stops a component which survives all faults that are allowed at once. */
  stopping(component: number, model: FaultModel): SequenceResult {
    return this.ask(component, model, (searches) => searches.stopping(component));
  }

  /** The shortest sequence after which a component is still down when only the faults that last longer than `limit` are left. */
  outlasting(component: number, model: FaultModel, limit: number): SequenceResult {
    return this.ask(component, model, (searches) => searches.outlasting(component, limit));
  }

  /** The parts that a component needs, and that may stay down after their repair. */
  waitingParts(component: number, model: FaultModel): number[] {
    const under = this.under(component, model);
    const loosest = under?.searches.at(-1)?.searches();
    if (under === null || loosest === undefined) return [];
    const { graph } = this.survivals;
    return neededBy(graph, component).filter((part) => {
      const { kind, startsAfter } = componentAt(graph, part);
      const mayBeBlocked = under.blockable.has(part) || componentsIn(graph, startsAfter).some((each) => !loosest.isAlwaysUp(each));
      return mayBeBlocked && (kind !== 'service' || !loosest.isAlwaysUp(part));
    });
  }

  /** If the loosest premise allows no sequence, the others needn't be searched. */
  private ask(component: number, model: FaultModel, question: (searches: Searches) => Answer): SequenceResult {
    let result: SequenceResult = null;
    for (const { premise, searches } of this.under(component, model)?.searches.toReversed() ?? []) {
      const answer = question(searches());
      if (answer === null) break;
      if (!(answer instanceof OutOfWork)) result = { sequence: answer, premise };
      else result ??= answer;
    }
    return result;
  }

  /** Null if the order of failures can't matter to the component. */
  private under(component: number, model: FaultModel): ModelSequences | null {
    if (!this.canWait) return null;
    const under = getOrInsert(this.models, model, () => this.prepare(model));
    return under.affected.has(component) ? under : null;
  }

  private prepare(model: FaultModel): ModelSequences {
    const { survivals } = this;
    const { system, graph } = survivals;
    const canStop = (component: number): boolean => orOutOfWork(() => survivals.breachOf(component, model)) !== null;
    const direct = directNeedsOf(graph);
    const cycles = [...strongComponents(direct.keys(), (each) => direct[each] ?? [])].flatMap((cycle) =>
      cycle.filter((each) => cycle.length > 1 || direct[each]?.includes(each)),
    );
    const isBlocked = (component: number): boolean =>
      componentAt(graph, component).startsAfter.length > 0 && orOutOfWork(() => survivals.blockedStartOf(component, model)) !== null;
    const blockable = new Set([...cycles.filter(canStop), ...[...direct.keys()].filter(isBlocked)]);
    const awaited = graph.components.map(({ needs, startsAfter }) => componentsIn(graph, [...needs, ...startsAfter]));
    const affected = new Set<number>();
    for (const cycle of blockable.size === 0 ? [] : strongComponents(awaited.keys(), (each) => awaited[each] ?? [])) {
      if (!cycle.some((each) => blockable.has(each) || awaited[each]?.some((next) => affected.has(next)))) continue;
      for (const each of cycle) affected.add(each);
    }
    const waitingDeployments = graph.components.flatMap(({ kind, members, uses, needs, startsAfter }) => {
      // Single members are known to restart without a used deployment whose outage the protocol tolerates.
      const implied = needs.flatMap((need) => (need.kind === 'atleast' && isUseOf(uses, need) ? need.of : []));
      const declared = kind === 'deployment' ? startsAfter.filter((item) => !implied.includes(item)) : [];
      return declared.length === 0 ? [] : [{ members, startsAfter: declared }];
    });
    const silent = silentOnRecovery(model);
    const premises: Premise[] = ['stated'];
    if (silent.length > 0) premises.push('repairs');
    if (waitingDeployments.length > 0) premises.push('members');
    const searchesFor = (premise: Premise): Searches => {
      const starts = new Map<number, readonly Condition[]>();
      const startsOf = (node: number): readonly Condition[] => starts.get(node) ?? groupStartsOf(graph, node);
      for (const { members, startsAfter } of premise === 'members' ? waitingDeployments : []) {
        for (const node of members) starts.set(node, [...startsOf(node), ...startsAfter]);
      }
      const allowed = allowedFaults(system, model, premise === 'stated' ? [] : silent);
      return new Searches({ graph, allowed, startsOf }, affected, canStop, (search) => orOutOfWork(() => search(survivals.work())));
    };
    return { blockable, affected, searches: premises.map((premise) => ({ premise, searches: once(() => searchesFor(premise)) })) };
  }
}

interface ModelSequences {
  /** The components whose restart can be blocked by faults that are allowed at once. Without any, nothing ever waits. */
  readonly blockable: ReadonlySet<number>;
  /** The components that rely on a blockable one, each after those that it relies on. */
  readonly affected: ReadonlySet<number>;
  /** The strictest premise comes first. */
  readonly searches: readonly { readonly premise: Premise; readonly searches: () => Searches }[];
}

/** The searches under one fault model and one premise. */
class Searches {
  private readonly scope: SequenceScope;
  private readonly stops = new Map<number, Answer>();
  private readonly unmet = new Map<Condition, Answer>();
  private readonly byShape = new Map<string, { readonly faults: readonly Fault[]; readonly answer: Answer }>();
  private readonly lasting = new Map<string, Answer>();

  /** @param canStop whether faults that are allowed at once may stop a component. */
  constructor(
    scope: Omit<SequenceScope, 'isAlwaysUp'>,
    private readonly affected: ReadonlySet<number>,
    private readonly canStop: (component: number) => boolean,
    private readonly limited: (search: (work: Work) => Sequence | null) => Answer,
  ) {
    this.scope = { ...scope, isAlwaysUp: this.isAlwaysUp };
    // In this order, each search can leave out the components that earlier ones have shown to stay up.
    for (const component of affected) {
      if (!canStop(component))
        this.stops.set(component, shortestOf(thresholdsOf(scope.graph, component, this.isAlwaysUp).map(this.whenUnmet)));
    }
  }

  readonly isAlwaysUp = (component: number): boolean =>
    this.affected.has(component) ? this.stops.get(component) === null : !this.canStop(component);

  stopping(component: number): Answer {
    return this.stops.get(component) ?? null;
  }

  outlasting(component: number, limit: number): Answer {
    if (this.isAlwaysUp(component)) return null;
    const { allowed } = this.scope;
    const outlasts = ({ length }: Fault): boolean => length > limit;
    return getOrInsert(this.lasting, `${component} ${limit}`, () => {
      const search = new SequenceSearch(this.scope, { kind: 'component', component });
      const { rules } = search;
      const comesBack = (stopped: Uint8Array, faults: readonly Fault[]): boolean =>
        rules.isUp(rules.afterRepair(stopped, nodesOfFaults(faults.filter(outlasts))), component);
      // No state is worse than the one in which everything has failed.
      if (comesBack(rules.afterFailure(rules.nothingStopped(), rules.nodes), rules.nodes.flatMap(allowed.ofNode))) return null;
      const stop = this.stopping(component);
      if (stop !== null && !(stop instanceof OutOfWork) && !comesBack(stoppedAfter(rules, stop), activeAfter(stop))) return stop;
      return this.run(search, limit);
    });
  }

  /** The condition must survive all faults that are allowed at once. */
  private readonly whenUnmet = (condition: Condition): Answer =>
    getOrInsert(this.unmet, condition, () => {
      const search = new SequenceSearch(this.scope, condition);
      const { nodes, components } = search.rules;
      const { startsOf } = this.scope;
      const mayWait = components.some((each) => this.affected.has(each)) || nodes.some((node) => startsOf(node).length > 0);
      return mayWait ? this.run(search, null) : null;
    });

  /** Most quorums of a large system differ only in the names of their nodes, so one search answers for all of them. */
  private run(search: SequenceSearch, limit: number | null): Answer {
    const { faults, answer } = getOrInsert(this.byShape, `${limit} ${search.shape}`, () => ({
      faults: search.faults,
      answer: this.limited((work) => search.shortest(work, limit === null ? undefined : ({ length }) => length > limit)),
    }));
    if (answer === null || answer instanceof OutOfWork) return answer;
    return answer.map((step) => ({ ...step, fault: search.faults[faults.indexOf(step.fault)] as Fault }));
  }
}

/** A component first stops when one of these conditions is unmet, so each of them is searched on its own, once for all services. */
function thresholdsOf(graph: ServiceGraph, component: number, isAlwaysUp: (component: number) => boolean): Condition[] {
  const essential = new Set([component]);
  const thresholds: Condition[] = [];
  for (const each of essential) {
    for (const need of componentAt(graph, each).needs) {
      if (need.kind !== 'component') thresholds.push(need);
      else if (!isAlwaysUp(need.component)) essential.add(need.component);
    }
  }
  return thresholds;
}

function shortestOf(answers: readonly Answer[]): Answer {
  const found = answers.filter((answer): answer is Sequence => answer !== null && !(answer instanceof OutOfWork));
  return found.sort((a, b) => a.length - b.length)[0] ?? answers.find((answer) => answer !== null) ?? null;
}
