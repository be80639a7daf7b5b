import { formatDuration, listed } from '../../../base/units.ts';
import { isRandom } from '../../../language/model/budget.ts';
import type { Requirement } from '../../../language/model/code.ts';
import { conjuncts } from '../../../language/model/conjuncts.ts';
import { networkFigures } from '../../../language/model/network-goal.ts';
import { zoneNames } from '../../../language/model/text/node-names.ts';
import { nameWeights } from '../../../language/model/weight-name.ts';
import { hasHostAmong } from '../../../theory/paths/sides.ts';
import { codeSummaryOf } from '../../facts/cost/code-summary.ts';
import type { Facts } from '../../facts/facts.ts';
import { findLoadLack, findUnknownLoads } from '../../facts/link-utilization.ts';
import { areLinked } from '../../facts/links.ts';
import { mentioned, mentions, withDependencies } from '../../facts/mentions.ts';
import { countUnmeasuredLinks, findLatencyDoubt, findLossDoubt } from '../../facts/network-figures.ts';
import { findRouteDelays } from '../../facts/route-delays.ts';
import { moreDomainsAdvice, moreZonesAdvice } from '../../fixes/fatal-failures.ts';
import { goalsOf } from '../../fixes/goals.ts';
import { type Advice, acceptHead, adviseRepair, canGrow, orAccept } from '../../harms/accept-lines.ts';
import { limitsByzantine, ruledOut } from '../../harms/clauses.ts';
import { needsAll } from '../../harms/violation.ts';
import type { RequirementFailure } from '../../rules/breaking-faults.ts';
import { namesNetwork } from '../../rules/network-notes.ts';
import { asWritten } from '../../wording/expression-text.ts';

/* What to do about a violated requirement. */

export const noQuorumHelp =
  'Add nodes to the quorum system, or correct its threshold. A lower threshold takes fewer nodes to make a decision.';

const lossRemedy =
  "If your connections resend lost messages, remove the `loss` and raise the links' `latency` instead. Otherwise use another protocol";

/** The clause that fixes the size of the role that these nodes have, such as `broker.size == 1`. */
function sizeClause(nodes: readonly number[], { system, deployment }: Facts): string | null {
  const clause = (system.protocols[deployment.protocol]?.requirements ?? [])
    .flatMap(({ condition }) => conjuncts(condition))
    .find((part) => {
      if (part.kind !== 'binary' || part.operator !== '==' || part.left.kind !== 'method' || part.left.method !== 'size') return false;
      const { receiver } = part.left;
      const role = receiver.kind === 'role' ? deployment.roles.find(({ name }) => name === receiver.name) : undefined;
      return role !== undefined && nodes.every((node) => role.nodes.includes(node));
    });
  return clause === undefined ? null : asWritten(clause);
}

/** The help text for a protocol whose members trust each other but can be Byzantine. */
export const trustHelp =
  'No number of members fixes this, because each trusts all others. Use a protocol for Byzantine nodes (see the library).';

/** The advice if the members are in too few zones or domains, which no setting changes. Null otherwise. */
export function zonesHelp(requirement: Requirement, failure: RequirementFailure, facts: Facts): string | null {
  const advice = adviseOnZones(requirement, failure, facts);
  return advice && `${advice}.`;
}

function adviseOnZones({ kind }: Requirement, { cause, part }: RequirementFailure, { system, model }: Facts): string | null {
  const budgets = model?.budgets ?? [];
  if (cause.kind === 'available') return cause.loss.how === 'too-few' ? moreDomainsAdvice(system, budgets, cause.part) : null;
  const isSplit = cause.kind === 'intersect' && cause.split.shared.length > 0;
  const isTooMany = kind === 'safety' && cause.kind === 'numbers' && limitsByzantine(part);
  return isSplit || isTooMany ? moreZonesAdvice(system, budgets) : null;
}

/** General advice for a violation. It is replaced by the titles of the fixes, if any are found. */
export function helpOf(requirement: Requirement, failure: RequirementFailure, facts: Facts): string | Advice {
  const { cause } = failure;
  switch (cause.kind) {
    case 'intersect':
      return facts.family.budgetsThatReach(['byzantine'], facts.deployment.members).length > 0
        ? 'Use larger quorums: any two must share more members than can be Byzantine.'
        : 'Use larger quorums, so that any two of them share a member.';
    case 'available':
      if (cause.loss.how === 'partition')
        return 'Choose quorums so that one side of every split keeps one, such as majorities of an odd number of members.';
      if (cause.loss.how === 'apart') return "Add links or relays, so that a few faults can't cut the members off from each other.";
      if (needsAll(cause.quorum, facts)) {
        return lastResort(
          requirement,
          facts,
          "Adding nodes doesn't help, because one failed node is always enough to cause this. Use another protocol",
        );
      }
      if (sizeClause(cause.nodes, facts) !== null) {
        return lastResort(
          requirement,
          facts,
          `Adding nodes doesn't help, because the protocol also requires \`${sizeClause(cause.nodes, facts)}\`. Use another protocol`,
        );
      }
      if (cause.isWeighted && haveWeights(cause.nodes, facts)) {
        const failed = zoneNames(facts.system, cause.loss.faults.outages);
        const weight = nameWeights(facts.system) ?? 'weight';
        if (failed.length > 0) return `Move members or ${weight} out of ${listed(failed)}, so that less of it can fail at once.`;
        return `Share the ${weight} among more members, or more evenly, so that less of it can fail at once.`;
      }
      return 'Add members that fail independently, or spread them over more failure domains.';
    case 'no-quorum':
      return noQuorumHelp;
    case 'explained':
      return cause.refutation.help;
    case 'no-delay':
      return facts.system.timing.span === null
        ? "Declare your network's bound on message delay: `timing partially_synchronous(delay: …, gst: …)`."
        : "No timeout is long enough for an asynchronous network. Use a protocol that doesn't rely on timeouts.";
    case 'cut-off':
      return 'Add links until every member can reach every other.';
    case 'numbers':
      return measureHelp(failure) ?? settingsHelp(requirement, failure, facts);
  }
}

/** Advice for an arithmetic clause that is about something else than settings, or null. */
function measureHelp({ part, used, transfer }: RequirementFailure): string | null {
  if (transfer) return 'Send less at once, add bandwidth, or allow more time.';
  if (namesNetwork(used)) return 'Add links between the members.';
  if (used.has('slow_utilisation')) return 'Use faster nodes (less `cpu` for each message), so that a slow member keeps up.';
  if (mentioned(part, 'intrinsic').has('availability'))
    return 'Add members in zones that fail independently, or repair nodes faster (`mttr`).';
  if (ruledOut(part) === 'byzantine') return trustHelp;
  if (ruledOut(part) !== 'drift') return null;
  return 'Let a time service such as NTP set the clocks, and remove `drift`. Declare the remaining clock error in a `skew` budget.';
}

/** The settings that the user can change to meet an arithmetic clause. */
export function settingsBehind(failure: RequirementFailure, { system, deployment }: Facts): string[] {
  const protocol = system.protocols[deployment.protocol];
  if (!protocol || failure.cause.kind !== 'numbers' || measureHelp(failure) !== null) return [];
  return [...mentioned(withDependencies(protocol, failure.part), 'parameter')].filter((name) => !goalsOf(protocol).has(name));
}

/** Advice for an arithmetic clause that no candidate fix satisfies. */
function settingsHelp(requirement: Requirement, failure: RequirementFailure, facts: Facts): string | Advice {
  const named = settingsBehind(failure, facts);
  if (named.length > 0)
    return `The requirement depends on ${listed(named)}. Run \`dsys check --fix\` to change several settings, or the nodes, together.`;
  const fault = ruledOut(failure.part);
  if (fault === undefined)
    return lastResort(requirement, facts, 'Change the nodes or links so that the requirement is met. Otherwise, use another protocol');
  if (fault === 'message_loss') return lastResort(requirement, facts, lossRemedy);
  return fault === 'wiped'
    ? lastResort(
        requirement,
        facts,
        "Never restart a member that has lost its disk under its old identity; replace it with a new member. If you can't rule that out, use another protocol",
      )
    : lastResort(requirement, facts, "The protocol doesn't tolerate this fault with any number of members. Use another protocol");
}

function lastResort({ outcomes }: Requirement, { deployment }: Facts, remedy: string): Advice {
  return orAccept(remedy, ...outcomes.map((outcome) => acceptHead(outcome, deployment.called)));
}

/** Replaces the general advice to add members or copies, once the search for fixes has tried it in vain. */
export function unfixedAdvice(requirement: Requirement, failure: RequirementFailure, facts: Facts): Advice | null {
  const ofZones = failure.cause.kind === 'available' && adviseOnZones(requirement, failure, facts);
  if (ofZones) return lastResort(requirement, facts, ofZones);
  const { cause } = failure;
  const lacksCopies = cause.kind === 'explained' && cause.refutation.forgotten !== undefined;
  const lacksMembers =
    cause.kind === 'available' && cause.loss.how === 'too-few' && !needsAll(cause.quorum, facts) && sizeClause(cause.nodes, facts) === null;
  // The fixes for a requirement try the constants too.
  const { nodes, groups } = facts.system;
  const unsized = facts.deployment.members.filter((node) => !groups[nodes[node]!.group]!.sizeSpan);
  return (lacksCopies || lacksMembers) && canGrow(facts.system, facts.deployment.members)
    ? lastResort(requirement, facts, adviseRepair(facts.system, unsized))
    : null;
}

export function adviseOnUndecided({ condition }: Requirement, facts: Facts): string {
  const { system, model } = facts;
  if (findLossDoubt(facts)) return 'Remove those links, or write their failure as a `cut` budget.';
  const names = mentioned(condition, 'given');
  if (names.has('link_utilization')) {
    const lack = findLoadLack(system, facts.deployment.members);
    if (lack === 'bandwidth' || findUnknownLoads(facts).lines.length > 0)
      return 'Give the links a `bandwidth`, on their lines, in the map or with a `channel`.';
    return lack
      ? 'Add a line such as `traffic a -> b with (rate: 1Gbps)`.'
      : 'Check the load under a fault model with a few crashes, cuts or outages.';
  }
  if (names.has('worst_latency') && countUnmeasuredLinks(system) > 0) return 'Give those links a latency, in the map or with a `channel`.';
  if (names.has('worst_latency') && findLatencyDoubt(facts)) return 'Limit the goal to another fault model, with `under`.';
  const { carriers, members, protocol } = facts.deployment;
  if (!system.network.complete && !carriers && codeSummaryOf(system.protocols[protocol]!).asksForNeighbors)
    return 'Add `carried by members` if its code relays messages, `carried by {}` if it only asks its neighbors, or else `carried by routers`.';
  if (!facts.deployment.goal && hasHostAmong(facts.carried.network, members) && !areLinked(system, facts.members))
    return 'Link the members to each other or to the same routers, or test it in a scenario.';
  const readsDelay = names.has('delay') || names.has('slow_delay') || mentions(condition, 'intrinsic', 'quorum_delay');
  const routes = readsDelay ? findRouteDelays(facts) : null;
  if (routes && routes.low < routes.high)
    return `State the delay that you expect, as in \`timing partially_synchronous(delay: ${formatDuration(routes.low)})\`.`;
  if (networkFigures.some((figure) => names.has(figure))) {
    const isDrawn = [...(model?.budgets ?? []), ...(model?.cuts ?? [])].some(isRandom);
    return `Leave the goal more room, or ${isDrawn ? 'accept a higher `risk`' : 'draw the faults with `chosen: random`, or limit them to `hubs(…)`'}.`;
  }
  if (model) return 'Use equal weights and whole groups in the fault budgets, or fewer nodes while you design.';
  return 'Use equal weights, quorums that share fewer nodes, or fewer nodes while you design.';
}

/** Equal weights tell nothing apart. */
export function haveWeights(nodes: readonly number[], { system }: Facts): boolean {
  return new Set(nodes.map((node) => system.nodes[node]?.weight)).size > 1;
}
