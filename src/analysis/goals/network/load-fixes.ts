import { counted, formatShare } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Fix } from '../../../findings/finding.ts';
import { nameLink } from '../../../language/model/network/link-names.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { System } from '../../../language/model/system.ts';
import type { Facts } from '../../facts/facts.ts';
import { findBusyLines } from '../../facts/link-utilization.ts';
import { searchLostRoute } from '../../facts/load-searches.ts';
import type { FixCandidate } from '../../fixes/candidates.ts';
import { sizeFixes } from '../../fixes/candidates.ts';
import type { FixDirection, FixTrials } from '../../fixes/fixes.ts';
import { relayDirections } from '../../fixes/relay-fixes.ts';
import { acceptanceOf } from '../../rules/accept.ts';
import type { LoadVerdict } from '../../rules/load-clause.ts';
import { exceedsLimit, findFloor } from '../../rules/load-clause.ts';
import type { Scorecard } from '../../scorecard/scorecard.ts';
import { scoreRequirements } from '../requirements/scores.ts';
import type { NetworkViolation } from './added-links.ts';
import { addedLinkDirections } from './added-links.ts';
import { type LinkNeed, listMoreCopies, raiseBandwidths } from './wider-links.ts';

/** A limit on `link_utilization` under one fault model. */
export interface LoadCase {
  readonly facts: Facts;
  readonly load: LoadVerdict;
}

/** The changes after which no link is too busy under any fault. The one that adds the least bandwidth comes first. */
export function findLoadFixes(trials: FixTrials, card: Scorecard): Fix[] {
  const { code, system } = trials;
  const cases = listCases(card);
  const needs = system.network.complete ? null : trials.attempt(() => listNeeds(trials, cases));
  if (!needs?.length) return [];
  const directions: FixDirection[] = [
    { candidates: raiseBandwidths(code, system, needs), monotone: false },
    ...listRelayDirections(system),
    { candidates: listMoreCopies(code, system, needs), monotone: true },
    { candidates: cases.flatMap(({ load }) => (load.isOver ? listOtherDucts(system, load) : [])), monotone: false },
  ];
  const fixes = trials.find(directions, (tried) => measureAfter(trials, cases, tried) !== null);
  const priceOf = (fix: Fix): number => (fix.edits.length > 0 ? sumBandwidth(trials.systemAfter(fix)!) : Number.MAX_VALUE);
  return fixes
    .sort((a, b) => priceOf(a) - priceOf(b))
    .map((fix, at) => {
      const utilization = fix.edits.length > 0 && measureAfter(trials, cases, trials.systemAfter(fix)!);
      const title = utilization ? `${fix.title}, which leaves the busiest link at ${formatShare(utilization)}` : fix.title;
      return { title, action: fix.action ?? fix.title, edits: fix.edits, ...(at === 0 && fix.edits.length > 0 && { preferred: true }) };
    });
}

/** The changes after which all traffic has a route. */
export function findRouteFixes(trials: FixTrials, violation: NetworkViolation): Fix[] {
  const { facts } = violation;
  const directions = [
    ...addedLinkDirections(trials, violation),
    ...relayDirections(trials.code, trials.system, facts.deployment, facts.model),
  ];
  return trials.find(directions, (tried) => {
    const after = trials.meter(facts, tried);
    return ifDecided(() => searchLostRoute(tried, after.model, after.work()) === null) === true;
  });
}

/** All that are decided, and not accepted. */
function listCases(card: Scorecard): LoadCase[] {
  const scores = card.system.deployments.flatMap((each) => (each.goal?.load ? scoreRequirements(card, each) : []));
  return scores.flatMap(({ facts, outcome, faults }) => {
    const { isAccepted } = acceptanceOf(card.acceptances, facts.deployment.called, ['stops'], [faults?.name ?? null]);
    return 'load' in outcome && outcome.load && !isAccepted ? { facts, load: outcome.load } : [];
  });
}

function listNeeds(trials: FixTrials, cases: readonly LoadCase[]): LinkNeed[] {
  return cases.flatMap(({ facts, load }) => {
    const lines = load.isOver ? findBusyLines(trials.meter(facts), { count: Infinity, floor: findFloor(load) }).lines : [];
    return lines
      .filter(({ kind, utilization }) => kind === 'link' && exceedsLimit(load, utilization))
      .map(({ gauge, utilization, sent }) => ({
        arc: gauge,
        isEnough: (bandwidth: number): boolean => !exceedsLimit(load, (utilization * sent.capacity[gauge]!) / bandwidth),
      }));
  });
}

/** The highest utilization in another version, or null unless it is within every limit. */
function measureAfter(trials: FixTrials, cases: readonly LoadCase[], tried: System): number | null {
  let highest = 0;
  for (const { facts, load } of cases) {
    const { lines, doubt } = findBusyLines(trials.meter(facts, tried), { count: 1, floor: 0 });
    const utilization = lines[0]?.utilization ?? 0;
    if (doubt || exceedsLimit(load, utilization)) return null;
    highest = Math.max(highest, utilization);
  }
  return highest;
}

/** More nodes in each group that only forwards. More senders or receivers would be other traffic. */
function listRelayDirections(system: System): FixDirection[] {
  const { groups, nodes, network, demands, workloads } = system;
  const busy = [
    demands?.from ?? [],
    demands?.to ?? [],
    ...workloads.map(({ clients }) => clients),
    ...listRunning(system).map(({ members }) => members),
  ];
  const taken = new Set(busy.flatMap((some) => Array.from(new Set(some), (node) => nodes[node]!.group)));
  return groups
    .filter(({ index, first }) => !taken.has(index) && !network.hosts?.[first])
    .map((group) => ({
      candidates: Array.from(sizeFixes(group), (fix) => ({
        ...fix,
        action: undefined,
        title: `Add ${counted(fix.cost, 'node')} to \`${group.name}\``,
      })),
      monotone: true,
    }));
}

/** Only the user knows whether there is another duct, so these have no edits. The new duct can fail like the old one. */
function listOtherDucts(system: System, { faults }: LoadVerdict): FixCandidate[] {
  return faults.outages.flatMap((index) => {
    const duct = system.zones[index]!;
    const { links = [] } = duct;
    const added = system.zones.length;
    const faultModels = system.faultModels.map((model) => ({
      ...model,
      budgets: model.budgets.map((each) =>
        each.kind === 'outage' && each.zones.includes(index) ? { ...each, zones: [...each.zones, added] } : each,
      ),
    }));
    return (links.length > 1 ? links.toReversed().slice(0, 4) : []).map((link): FixCandidate => {
      const kept = system.zones.with(index, { ...duct, links: links.filter((other) => other !== link) });
      const zones = [...kept, { ...duct, index: added, nodes: [], links: [link] }];
      const title = `Lay \`${nameLink(system, link)}\` in another ${duct.domainKind}`;
      return {
        title,
        edits: [],
        cost: 1,
        key: `duct ${index} ${link}`,
        overrides: null,
        change: () => ({ ...system, zones, faultModels }),
      };
    });
  });
}

function sumBandwidth({ network: { linkClass, classes, directed } }: System): number {
  return linkClass.reduce((sum, each, row) => sum + (classes[each]!.bandwidth ?? 0) * (directed[row] ? 1 : 2), 0);
}
