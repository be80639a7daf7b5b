import { Work } from '../../base/work.ts';
import { mean } from '../../language/model/distributions.ts';
import type { FaultModel } from '../../language/model/system.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { boundRouteDelays } from '../../theory/delays/route-delays.ts';
import type { Facts } from './facts.ts';
import { slowestBetween } from './slowest.ts';

/** The maximum slowdown factor of each member, or 1 if no timing fault affects it. */
export function slownessOf({ family }: Facts): (node: number) => number {
  const most = new Map<number, number>();
  for (const budget of family.model?.budgets ?? []) {
    if (budget.kind !== 'timing' || budget.count === 0) continue;
    for (const node of budget.nodes) most.set(node, Math.max(most.get(node) ?? 1, budget.factor));
  }
  return (node) => most.get(node) ?? 1;
}

/** How long the slowest member works on a message on average, ns: its `cpu`, times the slowdown that the fault model allows. */
export function slowCpu(facts: Facts): number {
  const { system, deployment } = facts;
  const slowness = slownessOf(facts);
  return deployment.members.reduce((most, node) => {
    const { cpu = null } = system.groups[system.nodes[node]?.group ?? -1]?.attributes ?? {};
    return cpu === null ? most : Math.max(most, Math.max(0, mean(cpu)) * slowness(node));
  }, 0);
}

/** The highest utilization of a member that can be slow, multiplied by its slowdown. Undefined if the code fails at run time. */
export function slowUtilisation(facts: Facts): number | undefined {
  const slowness = slownessOf(facts);
  if (!facts.deployment.members.some((node) => slowness(node) > 1)) return 0;
  const load = facts.load();
  if (load?.unknown.includes(facts.deployment.index)) return undefined;
  const slow = load === null ? [] : facts.membersByLoad(load).filter(({ node }) => slowness(node) > 1);
  return slow.reduce((most, { node, utilisation }) => Math.max(most, utilisation * slowness(node)), 0);
}

/**
 * The median message delay between the two most distant members under the maximum slowdown, in ns, but at least Δ. Null
 * if the timing model has no Δ.
 */
export function slowDelay(facts: Facts): number | null {
  const { delay } = facts;
  return delay === null || isSurelyWithin(facts, delay) ? delay : Math.max(delay, slowest(facts) * usualTime(facts, delay));
}

/** Spares an overlay of two-way links the routes between all pairs. A derived Δ covers every route. */
function isSurelyWithin(facts: Facts, delay: number): boolean {
  const { network, timing } = facts.system;
  if (network.complete || slowest(facts) > 1) return false;
  if (facts.graph.directed) return false;
  if (timing.isDerived && slowCpu(facts) === 0) return true;
  return boundUsualTime(facts) <= delay;
}

/** From this many members, the routes between all pairs take longer than an edit may. */
const manyMembers = 300;

/** Bounds on `slowDelay`, where its exact value is costly. Otherwise null. */
export function boundSlowDelay(facts: Facts): { readonly low: number; readonly high: number } | null {
  const { system, deployment, delay: low } = facts;
  if (low === null || deployment.members.length < manyMembers || system.network.complete || facts.graph.directed) return null;
  return isSurelyWithin(facts, low) ? null : { low, high: Math.max(low, slowest(facts) * boundUsualTime(facts)) };
}

/** A median is at most twice the mean (Markov's inequality). */
function boundUsualTime(facts: Facts): number {
  const { high } = boundRouteDelays({ topology: facts.carried, model: null, members: facts.deployment.members, isMean: true }, new Work(1));
  return 2 * (high + slowCpu(facts));
}

/**
 * The message delay within a quorum, in ns. It is Δ if there is always a quorum without slow members, and otherwise
 * half a round trip to a slow member, but at least Δ. Null if the timing model has no Δ.
 */
export function quorumDelay(facts: Facts, quorum: QuorumSystem): number | null {
  const { deployment, family, delay } = facts;
  const slow = facts.quantity('timing')?.value ?? 0;
  if (delay === null || family.model === null || slow === 0) return delay;
  const prompt = facts.under(withoutSlow(family.model)).available(quorum).verdict;
  // If no quorum is available even with the slow members, the delay is irrelevant.
  if (prompt === 'holds' || facts.available(quorum).verdict !== 'holds') return delay;
  // Unless all members can be slow, assume that the requesting node is not, so that only one direction is slowed down.
  const askers = slow < deployment.members.length ? 1 : slowest(facts);
  return Math.max(delay, ((askers + slowest(facts)) / 2) * usualTime(facts, delay));
}

/** How many times slower the slowest member can be. */
function slowest(facts: Facts): number {
  const slowness = slownessOf(facts);
  return facts.deployment.members.reduce((worst, node) => Math.max(worst, slowness(node)), 1);
}

/** The fault-free median message delay between the two most distant members, in ns. */
export function usualTime(facts: Facts, most: number): number {
  const { members } = facts.deployment;
  const usual = slowestBetween(facts.carried, { froms: members, tos: members, most }, 'message', 0.5, facts.work());
  // Members that can't reach each other at all are ignored here.
  return usual?.delay ? usual.time : 0;
}

/** The fault model in which slow members do not answer. */
function withoutSlow(model: FaultModel): FaultModel {
  return { ...model, budgets: model.budgets.map((budget) => (budget.kind === 'timing' ? { ...budget, kind: 'omission' } : budget)) };
}
