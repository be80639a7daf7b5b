import { getOrInsert } from '../../base/get-or-insert.ts';
import { ifDecided, type Work } from '../../base/work.ts';
import type { Budget } from '../../language/model/budget.ts';
import { budgetChoices, type NodeBudget } from '../../language/model/domains.ts';
import type { Deployment, FaultModel } from '../../language/model/system.ts';
import { withDomains } from '../../theory/quorums/domain-faults.ts';
import { type FaultSet, noFaults } from '../../theory/quorums/fault-sets.ts';
import { nodesBehind } from '../needs/needed-nodes.ts';
import { componentOf, deploymentAt } from '../needs/service-graph.ts';
import { failuresIn } from '../needs/what-if.ts';
import { modelOf, nodeBudget } from '../rules/fault-models.ts';
import { componentAt, leavesOf, neededBy } from '../services/graph.ts';
import { type IsUnsafe, spreadLies } from '../services/lies.ts';
import { reliedOnBy, standbysOf } from '../services/stores.ts';
import type { Harm, Verdicts, Violation } from './assessment.ts';
import { type Forks, findForks } from './forks.ts';
import type { Survivals } from './needs/survival.ts';
import { listNodesUnder, listPromotions, type Moved, unmoved } from './promotions.ts';
import { interchangeableNodes, spendingsOf } from './recovery/disasters.ts';
import type { DeploymentRules } from './rules.ts';

export const harmless: Verdicts = { harms: [], gaps: [] };

export interface Attack {
  readonly byzantine: number[];
  readonly forks: readonly Harm[];
  readonly rest: readonly Budget[];
  readonly moved: Moved;
  /** What makes those stores move. */
  readonly failures: FaultSet;
}

/** The steps that one choice of Byzantine nodes counts as. It allows about a thousand while the user types. */
const workPerChoice = 5_000;
const workPerBreach = 3 * workPerChoice;

const isByzantine = (budget: Budget): budget is NodeBudget => budget.kind === 'byzantine';
const ascending = (nodes: Iterable<number>): number[] => [...new Set(nodes)].sort((a, b) => a - b);

/**
 * A node believes its dependencies, so it acts like a Byzantine node once Byzantine nodes alone meet one of its needs, or
 * deployments that fork do. This search tries each set of them, up to interchangeable nodes, and asks the protocol's requirements about
 * the members that they deceive.
 */
export class Deceptions {
  private readonly unsafe = new Map<string, boolean>();

  constructor(
    private readonly survivals: Survivals,
    private readonly rulesOf: (deployment: Deployment, faults: FaultModel | null) => DeploymentRules,
  ) {}

  /** The requirements of a deployment that hold under the faults themselves, but not with the members that they deceive. */
  of(component: number, faults: FaultModel | null): Verdicts {
    const { system } = this.survivals;
    const deployment = deploymentAt(system, component);
    if (!deployment) return harmless;
    const model = faults ?? modelOf(system, []);
    const { certain, possible } = findForks(system, this.listBelieved(deployment), faults, this.rulesOf);
    if (certain.length === 0 && possible === null && !model.budgets.some(isByzantine)) return harmless;
    const found = this.search(component, deployment, model, certain);
    if (possible === null || found.gaps.length > 0) return found;
    const worst = this.search(component, deployment, model, [possible]);
    const isOpen = worst.gaps.length > 0 || worst.harms.length > found.harms.length;
    return isOpen ? { ...found, gaps: [{ kind: 'deception', origin: component, isTooLarge: false, hasRivalForks: true }] } : found;
  }

  /** The other deployments whose answers can reach its members. */
  private listBelieved(deployment: Deployment): Deployment[] {
    const { system, graph } = this.survivals;
    const groupsOf = (nodes: readonly number[]): number[] => nodes.map((node) => graph.nodes[node]?.component ?? -1);
    const believed = new Set([componentOf(system, deployment), ...groupsOf(deployment.members)]);
    for (const user of believed) {
      const { nodes, components } = leavesOf(graph.components[user]?.believes ?? []);
      const members = components.flatMap((each) => deploymentAt(system, each)?.members ?? []);
      for (const each of [...components, ...groupsOf([...nodes, ...members])]) believed.add(each);
    }
    return [...believed].flatMap((each) => (each < 0 ? [] : (deploymentAt(system, each) ?? []))).filter((each) => each !== deployment);
  }

  /** The nodes whose lies can reach members of a deployment, ascending. */
  sourcesOf(deployment: Deployment): number[] {
    const { system, graph } = this.survivals;
    const users = new Set([componentOf(system, deployment), ...deployment.members.map((node) => graph.nodes[node]?.component ?? -1)]);
    const { nodes, components } = leavesOf([...users].flatMap((user) => graph.components[user]?.believes ?? []));
    const behind = [...new Set([...components, ...nodes.map((node) => graph.nodes[node]?.component ?? -1)])].filter((each) => each >= 0);
    const members = behind.flatMap((each) => neededBy(graph, each)).flatMap((each) => componentAt(graph, each).members);
    const standbys = graph.copies ? [...reliedOnBy(graph, behind)].flatMap((each) => standbysOf(graph, each)) : [];
    return ascending([...nodes, ...members, ...listNodesUnder(graph, standbys), ...behind.flatMap((each) => nodesBehind(graph, each))]);
  }

  private search(origin: number, deployment: Deployment, model: FaultModel, forkSets: Forks['certain']): Verdicts {
    const { system } = this.survivals;
    const suspects = new Set(model.budgets.filter(isByzantine).flatMap(({ nodes }) => nodes));
    const sources = this.sourcesOf(deployment).filter((node) => suspects.has(node));
    if (sources.length + forkSets.length === 0) return harmless;
    const reported = new Set(this.rulesOf(deployment, model).violations.map(({ requirement }) => requirement));
    const harms: Harm[] = [];
    const isDecided = ifDecided(() => {
      let isCovered = true;
      const stopsAnyway = this.survivals.of(origin, model).kind === 'breach';
      const work = this.survivals.work();
      for (const { byzantine, forks, rest, moved, failures } of this.listAttacks(origin, model, sources, forkSets, work)) {
        const deceived = this.deceivedBy(byzantine, deployment, moved, forks);
        if (deceived.length === 0) continue;
        const wider = { ...model, budgets: [this.allOf([...byzantine, ...deceived]), ...rest] };
        const after = [...moved.values()].reduce((sum, { time }) => sum + time, 0);
        const report = (violations: readonly Violation[], witness: FaultSet): void => {
          for (const violation of violations.filter(({ requirement }) => !reported.has(requirement))) {
            reported.add(violation.requirement);
            const faults = withDomains(system, model, witness);
            harms.push({
              outcomes: violation.requirement.outcomes,
              origin,
              cause: { kind: 'deception', faults, deceived, violation, after, forks },
            });
          }
        };
        const { violations, gaps } = this.rulesOf(deployment, wider);
        isCovered &&= !gaps.some(({ kind }) => kind === 'byzantine' || kind === 'requirement');
        report(violations, { ...failures, byzantine: ascending([...byzantine, ...failures.byzantine]) });
        if (moved.size > 0) continue;
        const isStopKnown = stopsAnyway || harms.some(({ outcomes }) => outcomes.includes('stops'));
        const others = rest.length === 0 || isStopKnown ? noFaults : (this.findStoppingFaults(origin, wider, work) ?? noFaults);
        const attackers = ascending([...byzantine, ...others.byzantine.filter((node) => !deceived.includes(node))]);
        const faults = { ...others, byzantine: attackers };
        report(this.stopsWithStarved(deployment, wider, { ...faults, byzantine: [...attackers, ...deceived] }), faults);
      }
      return isCovered;
    });
    return { harms, gaps: isDecided ? [] : [{ kind: 'deception', origin, isTooLarge: isDecided === null }] };
  }

  /** The other budgets can take away the dependencies of members that aren't deceived. */
  findStoppingFaults(component: number, model: FaultModel, work: Work): FaultSet | undefined {
    work.spend(workPerBreach);
    return this.survivals.breachOf(component, model)?.faults;
  }

  /** The liveness requirements that fail once the members that get too few honest answers count as crashed as well. */
  private stopsWithStarved(deployment: Deployment, model: FaultModel, faults: FaultSet): Violation[] {
    const failures = failuresIn(this.survivals.system, faults);
    const { isNodeUp } = this.survivals.outageOf(failures);
    const starved = deployment.members.filter((node) => !isNodeUp(node) && !failures.nodes?.includes(node));
    if (starved.length === 0) return [];
    const budgets = [nodeBudget(model, 'crash', starved, starved.length, true), ...model.budgets];
    return this.rulesOf(deployment, { ...model, budgets }).violations.filter(({ requirement }) => requirement.kind === 'liveness');
  }

  /** Each choice of Byzantine nodes, first with all stores in place, and then after each promotion that the other budgets can cause. */
  *listAttacks(origin: number, model: FaultModel, sources: readonly number[], forkSets: Forks['certain'], work: Work): Generator<Attack> {
    for (const forks of forkSets) {
      work.spend(workPerChoice);
      yield { byzantine: [], forks, rest: model.budgets, moved: unmoved, failures: noFaults };
    }
    for (const { byzantine, rest } of this.choices(model, sources, work)) {
      const exact = { ...model, budgets: [this.allOf(byzantine), ...rest] };
      for (const forks of [[], ...forkSets]) {
        work.spend(forks.length * workPerChoice);
        yield { byzantine, forks, rest, moved: unmoved, failures: noFaults };
        for (const { moved, faults } of listPromotions(this.survivals, origin, byzantine, exact, work))
          yield { byzantine, forks, rest, moved, failures: faults };
      }
    }
  }

  /** Each way to spend Byzantine budgets on the sources, the fewest nodes first, with the budgets that are left for other faults. */
  private *choices(model: FaultModel, sources: readonly number[], work: Work): Generator<{ byzantine: number[]; rest: Budget[] }> {
    const { system, graph } = this.survivals;
    const isSource = new Set(sources);
    const classes = interchangeableNodes(system, graph, model).map((nodes) => nodes.filter((node) => isSource.has(node)));
    const others = model.budgets.filter((budget) => !isByzantine(budget));
    const seen = new Set<string>();
    for (const choice of budgetChoices(system.zones, model.budgets.filter(isByzantine), [...system.nodes.keys()])) {
      const budgets = choice.budgets.filter(isByzantine);
      for (let size = 1; size <= sources.length; size++) {
        work.spend(system.nodes.length);
        for (const spent of spendingsOf(budgets, classes, size)) {
          work.spend(20 * system.nodes.length);
          const left = budgets.flatMap((budget) => {
            const nodes = budget.nodes.filter((node) => !isSource.has(node));
            const count = Math.min(nodes.length, budget.count - (spent.find((each) => each.budget === budget)?.targets.length ?? 0));
            return count > 0 ? { ...budget, nodes, count } : [];
          });
          const byzantine = ascending(spent.flatMap(({ targets }) => targets));
          // The sets that fit a share of the stake overlap, so most of their subsets repeat.
          const key = `${byzantine} ${left.map(({ span, count, nodes }) => `${span.start}:${count}:${nodes}`).join(' ')}`;
          if (seen.has(key)) continue;
          seen.add(key);
          work.spend(workPerChoice);
          yield { byzantine, rest: [...left, ...others] };
        }
      }
    }
  }

  /** The honest members that act on wrong answers, which pass through any number of node groups, services and deployments. */
  deceivedBy(byzantine: readonly number[], deployment: Deployment, moved: Moved = unmoved, forks: readonly Harm[] = []): number[] {
    const { system, graph } = this.survivals;
    const forked = forks.map(({ origin }) => origin);
    const isUnsafe: IsUnsafe = (component, isWrong) => this.isUnsafe(component, isWrong);
    const { misled, isWrongNode } = spreadLies(graph, byzantine, moved, isUnsafe, forked);
    const areAll = misled.has(componentOf(system, deployment));
    return deployment.members.filter((node) => !byzantine.includes(node) && (areAll || isWrongNode(node)));
  }

  /** A deployment gives wrong answers unless its safety requirements are known to cover its wrong members. */
  private isUnsafe(component: number, isWrongNode: (node: number) => boolean): boolean {
    const { system } = this.survivals;
    const deployment = deploymentAt(system, component);
    const wrong = deployment?.members.filter(isWrongNode) ?? [];
    if (!deployment || wrong.length === 0) return false;
    return getOrInsert(this.unsafe, `${component} ${wrong}`, () => {
      const { requirements, gaps } = this.rulesOf(deployment, modelOf(system, [this.allOf(wrong)]));
      const isBroken = requirements.some(({ requirement, outcome }) => requirement.kind === 'safety' && outcome.holds !== true);
      return isBroken || gaps.some(({ kind }) => kind === 'byzantine');
    });
  }

  allOf(nodes: readonly number[]): Budget {
    return nodeBudget(this.survivals.system, 'byzantine', ascending(nodes), nodes.length);
  }
}
