import { combinations } from '../../../base/combinations.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { OutOfWork, orOutOfWork, type Work } from '../../../base/work.ts';
import type { CutBudget } from '../../../language/model/budget.ts';
import { canCut, canCutBetween, linksAmong } from '../../../language/model/cut-links.ts';
import { emptyColumns } from '../../../language/model/expand/link-columns.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import { endsOf, keepRows, linkAt } from '../../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { callingNodes, nodesBehind } from '../../needs/needed-nodes.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { nodeBudget } from '../../rules/fault-models.ts';
import { FaultTree } from '../../services/fault-tree.ts';
import { componentAt, deploymentsNeededBy, neededBy, type ServiceGraph } from '../../services/graph.ts';
import { Outage } from '../../services/what-if.ts';
import type { Survival } from '../assessment.ts';
import { mayCutMessages } from './dead-routes.ts';
import { type Breach, isBudgeted } from './gate-faults.ts';
import { ReachedNeeds } from './reached-needs.ts';

/** The steps that one search of a network costs besides its links. It limits a component to about a thousand sets of cut links. */
const searchCost = 20_000;

/**
 * Decides what the `cut` budgets of a fault model do to components that survive its other budgets. A component stops for certain if
 * its needs aren't met even with relaying through its other nodes. It survives for certain only if no protocol is affected, because
 * a protocol can fail although a quorum is connected: Raft without pre-vote keeps changing its leader.
 */
export class CutSearch {
  private readonly tree: FaultTree;
  private readonly verdicts = new Map<number, Survival>();
  private readonly cuts: readonly CutBudget[];
  private readonly withoutEnds: ReachedNeeds;

  /** @param work creates the limit of one search. */
  constructor(
    private readonly system: System,
    private readonly graph: ServiceGraph,
    private readonly model: FaultModel,
    private readonly needs: ReachedNeeds,
    private readonly work: () => Work,
  ) {
    this.tree = new FaultTree(graph, isBudgeted);
    this.cuts = model.cuts ?? [];
    const budgets = [...model.budgets, ...this.cuts.map((cut) => nodeBudget(cut, 'crash', cut.nodes, cut.count, true))];
    this.withoutEnds = new ReachedNeeds(system, { ...model, budgets }, this.tree, work);
  }

  of(component: number): Survival {
    return getOrInsert(this.verdicts, component, () => {
      const verdict = orOutOfWork(() => this.decide(component));
      return verdict instanceof OutOfWork ? { kind: 'undecided', gap: { kind: 'work-limit', search: 'cuts', limit: verdict } } : verdict;
    });
  }

  private decide(component: number): Survival {
    const { graph, system } = this;
    const nodes = this.nodesOf(component);
    if (!canCutBetween(system, this.model, nodes)) return { kind: 'holds' };
    const deployments = deploymentsNeededBy(graph, component);
    const affected = deployments.filter((each) =>
      system.network.complete
        ? canCutBetween(system, this.model, this.nodesOf(each))
        : mayCutMessages(system, deploymentAt(system, each)!, this.model, this.work),
    );
    const unproved: Survival | undefined =
      affected[0] === undefined ? undefined : { kind: 'undecided', gap: { kind: 'cut-links', origin: affected[0] } };
    if (!system.network.complete && !this.needs.onSides.isSplit) {
      const breach = this.needs.searchRoutes(component, this.model);
      return breach ? { kind: 'breach', breach } : (unproved ?? { kind: 'holds' });
    }
    // The nodes of a service don't relay messages for its deployments, so those are searched on their own.
    for (const each of componentAt(graph, component).kind === 'deployment' ? [] : affected) {
      const verdict = this.of(each);
      if (verdict.kind === 'breach' && !new Outage(graph, { components: [each] }).isUp(component)) return verdict;
    }
    const work = this.work();
    // Losing one end of a link is at least as bad as losing the link, and takes only one search.
    const isAmple = this.withoutEnds.breachOf(component) === null;
    const links = isAmple ? [] : linksAmong(system, nodes);
    const breachWithout = (isCut: (link: LinkId) => boolean): Breach | null => {
      work.spend(searchCost + 50 * links.length);
      const needs = new ReachedNeeds(withoutLinks(system, links, isCut), this.model, this.tree, this.work);
      return system.network.complete ? needs.onSides.breachOf(this.tree.works(component, work)) : needs.breachOf(component);
    };
    const breachOf = (cut: readonly LinkId[]): Breach | null => breachWithout((link) => cut.some((each) => `${each}` === `${link}`));
    const members = new Set(deployments.flatMap((each) => componentAt(graph, each).members));
    const isInGroup = ([a, b]: LinkId): boolean => graph.nodes[a]?.group === graph.nodes[b]?.group;
    // The search leaves out the nodes of others, which may connect two nodes of a group.
    const mayBeBridged = (link: LinkId): boolean => nodes.length < system.nodes.length && isInGroup(link) && !members.has(link[0]);
    let needsBridge = false;
    for (const all of isAmple ? [] : cutSets(this.cuts, links)) {
      if (breachOf(all) === null) continue;
      let cut = all.filter((link) => !mayBeBridged(link));
      if (cut.length < all.length && breachOf(cut) === null) {
        needsBridge = true;
        continue;
      }
      for (const link of cut) {
        const fewer = cut.filter((other) => other !== link);
        if (breachOf(fewer) !== null) cut = fewer;
      }
      return { kind: 'breach', breach: { ...(breachOf(cut) as Breach), cut } };
    }
    if (unproved) return unproved;
    // Listed links route messages around a cut.
    if (!system.network.complete) return { kind: 'holds' };
    const callers = callingNodes(graph);
    const matters = (link: LinkId): boolean => endsOf(link).some((node) => callers.has(node)) && !isInGroup(link);
    // A deployment doesn't fail over because a client can't reach its leader, so only the other end of a link can be spared.
    const canAvoid = ([link, ...rest]: readonly LinkId[], cut: readonly LinkId[], spared: readonly number[]): boolean =>
      link === undefined
        ? breachWithout((each) => cut.includes(each) || endsOf(each).some((node) => spared.includes(node))) === null
        : endsOf(link).some((node) => callers.has(node) && !members.has(node) && canAvoid(rest, cut, [...spared, node]));
    const undecided: Survival = { kind: 'undecided', gap: { kind: 'cut-calls' } };
    if (needsBridge) return undecided;
    if (isAmple) return nodes.some((node) => callers.has(node) && members.has(node)) ? undecided : { kind: 'holds' };
    for (const cut of cutSets(this.cuts, links)) if (!canAvoid(cut.filter(matters), cut, [])) return undecided;
    return { kind: 'holds' };
  }

  /** The nodes whose links concern a component, ascending. With listed links, any node can be a relay. */
  private nodesOf(component: number): number[] {
    const { graph, system } = this;
    if (!system.network.complete) return [...system.nodes.keys()];
    const members = neededBy(graph, component).flatMap((each) => componentAt(graph, each).members);
    return [...new Set([...nodesBehind(graph, component), ...members])].sort((a, b) => a - b);
  }
}

/** Sets of links that use up all budgets. Every allowed set is a subset of one of them. */
function* cutSets([budget, ...others]: readonly CutBudget[], links: readonly LinkId[]): Generator<LinkId[]> {
  if (budget === undefined) return yield [];
  const own = links.filter(canCut(budget));
  for (const chosen of combinations(own, Math.min(budget.count, own.length))) {
    const left = links.filter((link) => !chosen.includes(link));
    for (const rest of cutSets(others, left)) yield [...chosen, ...rest];
  }
}

/** The system without some of its links. A full mesh is reduced to `links`, so that other nodes don't count as relays. */
function withoutLinks(system: System, links: readonly LinkId[], isCut: (link: LinkId) => boolean): System {
  const { network } = system;
  if (!network.complete) return { ...system, network: keepRows(network, (row) => !isCut(linkAt(network, row))) };
  const kept = links.filter((link) => !isCut(link));
  const ends = { from: Int32Array.from(kept, ([a]) => a), to: Int32Array.from(kept, ([, b]) => b) };
  return { ...system, network: { ...network, ...emptyColumns(kept.length), ...ends, complete: false } };
}
