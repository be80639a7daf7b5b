import { BoundedMemo } from '../../base/memo.ts';
import { OutOfWork, type Work } from '../../base/work.ts';
import { type Budget, isRandom } from '../../language/model/budget.ts';
import { decideConnectivity } from '../../theory/graphs/connectivity.ts';
import { type Graph, without } from '../../theory/graphs/graph.ts';
import { findMissChance, type LazyGossip, listSilences, type Teller } from '../../theory/graphs/lazy-gossip.ts';
import { complement, mark } from '../../theory/node-marks.ts';
import { FaultFamily, unresponsive } from '../../theory/quorums/fault-sets.ts';
import type { Facts } from './facts.ts';

type NodeBudget = Extract<Budget, { readonly side: unknown }>;

/** A chance up to this one is only reported if a whole part of the network is no likelier to miss a message. */
const negligible = 0.001;

const known = new BoundedMemo<{ readonly chance: number }>();

/** A bound on the chance that some working member hears of a message from none of its neighbors. Throws OutOfWork. */
export function findGossipMiss(facts: Facts, gossip: LazyGossip): number {
  const { model, deployment } = facts;
  const drawn = model?.budgets.map(isRandom);
  const cuts = model?.cuts?.map((cut) => [cut.count, isRandom(cut)]);
  const key = facts.networkContent + facts.content + JSON.stringify([deployment.members, gossip, drawn, cuts]);
  return known.get(key, facts.work(10), (work) => ({ chance: Math.min(1, new GossipMiss(facts, gossip, work).find()) })).chance;
}

class GossipMiss {
  private readonly members: readonly number[];
  private readonly budgets: readonly Budget[];
  private readonly cutLinks: number;

  constructor(
    private readonly facts: Facts,
    private readonly gossip: LazyGossip,
    private readonly work: Work,
  ) {
    const cuts = facts.model?.cuts ?? [];
    if (cuts.some(isRandom)) throw new OutOfWork("the reach of gossip doesn't include links that are cut at random");
    this.members = facts.deployment.members;
    this.budgets = facts.model?.budgets ?? [];
    this.cutLinks = cuts.reduce((sum, { count }) => sum + count, 0);
  }

  find(): number {
    if (this.members.length < 2) return 0;
    if (this.facts.graph.complete) return this.findInMesh();
    const graph = without(this.facts.graph, complement(mark(this.members, this.facts.graph.nodeCount)));
    const tellers = this.listTellers(graph);
    const chosen = this.familyOf(this.budgets.filter((budget) => !isRandom(budget)));
    let sum = 0;
    for (const member of this.members) {
      const near = graph.in[member]!;
      const failed = Math.min(near.length, this.countFailures(chosen, near));
      this.work.spend(near.length * (1 + failed));
      sum += findMissChance(
        near.map((node) => tellers[node]!),
        failed,
      );
      if (sum >= 1) break;
    }
    if (sum <= negligible) this.rejectBottlenecks(graph, tellers);
    return sum;
  }

  private findInMesh(): number {
    const others = this.members.length - 1;
    const working = Math.max(0, others - this.countFailures(this.facts.family, this.members));
    // The only working member has nobody to hear from.
    return working === 0 && this.cutLinks === 0 ? 0 : (working + 1) * listSilences(this.gossip, others)[others]! ** working;
  }

  private listTellers({ out }: Graph): Teller[] {
    const silences = listSilences(
      this.gossip,
      out.reduce((most, { length }) => Math.max(most, length), 0),
    );
    const failures = new Float64Array(out.length);
    const targets = new Uint8Array(out.length).fill(this.cutLinks > 0 || this.facts.family.outageBudgets.length > 0 ? 1 : 0);
    for (const budget of this.budgets.filter(silencesNodes)) {
      for (const node of budget.nodes) {
        if (isRandom(budget)) failures[node]! += budget.count / budget.nodes.length;
        else targets[node] = 1;
      }
    }
    return out.map(({ length }, node) => ({
      silence: silences[length]!,
      failure: Math.min(1, failures[node]!),
      isTarget: targets[node] === 1,
    }));
  }

  /** The members of a part that few nodes join to the rest all miss a message together, however many neighbors each has. */
  private rejectBottlenecks(graph: Graph, tellers: readonly Teller[]): void {
    const whole = this.budgets.filter(silencesNodes).filter(({ count, nodes, whole, stake }) => !whole && !stake && count >= nodes.length);
    const gone = mark(
      whole.flatMap(({ nodes }) => nodes),
      graph.nodeCount,
    );
    const left = this.members.filter((node) => !gone[node]);
    const unheard = left.map((node) => tellers[node]!).map(({ silence, failure }) => failure + (1 - failure) * silence);
    const worst = unheard.reduce((most, chance) => Math.max(most, chance), 0);
    if (worst === 0) return;
    const needed = worst < 1 ? Math.ceil(Math.log(negligible) / Math.log(worst)) : left.length;
    const failed = this.countFailures(this.familyOf(this.budgets.filter((budget) => !isRandom(budget))), left);
    if (decideConnectivity(without(graph, gone), left, needed + failed, this.work)) return;
    throw new OutOfWork(`fewer than ${needed} working members may join two parts of the network, and gossip can miss them all`);
  }

  private familyOf(budgets: readonly Budget[]): FaultFamily {
    const { carried, model } = this.facts;
    return new FaultFamily(carried, model && { ...model, budgets });
  }

  private countFailures(family: FaultFamily, nodes: readonly number[]): number {
    const { value, atMost = value } = family.boundMaximum(unresponsive, nodes, this.work);
    return atMost + this.cutLinks;
  }
}

function silencesNodes(budget: Budget): budget is NodeBudget {
  return unresponsive.some((kind) => kind === budget.kind);
}
