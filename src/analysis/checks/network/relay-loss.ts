import { BoundedMemo } from '../../../base/memo.ts';
import { listed } from '../../../base/units.ts';
import type { Finding, Label } from '../../../findings/finding.ts';
import { zonesPhrase } from '../../../language/model/domains.ts';
import { statesRoutes } from '../../../language/model/needed-routes.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames, zoneNames } from '../../../language/model/text/node-names.ts';
import { sidesOf } from '../../../theory/graphs/connectivity.ts';
import { buildDuctedGraph, markLive } from '../../../theory/paths/ducted-graph.ts';
import { listSides, separateSides } from '../../../theory/paths/sides.ts';
import type { FaultKinds } from '../../../theory/quorums/fault-sets.ts';
import { articulationOf } from '../../facts/network-facts.ts';
import { linkDirections } from '../../fixes/link-fixes.ts';
import type { FixSearch } from '../../scorecard/check-findings.ts';
import { deploymentName, listedOr } from '../../wording/words.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { type RoutedDeployment, routedDeployments } from './routed-deployments.ts';

/** A single fault that disconnects members by taking down relays. */
interface RelayLoss {
  readonly relays: readonly number[];
  /** The zone whose outage takes down the relays, or null if a single node fails. */
  readonly zone: number | null;
  readonly sides: readonly (readonly number[])[];
}

/** The faults that stop a relay from forwarding. Byzantine relays are covered by DS3302. */
const stopped: FaultKinds = ['crash', 'omission'];

/**
 * DS3301: all messages between some members pass through a non-member that can fail, and no requirement covers that.
 * Members that are cut vertices appear only on the resilience card, because many protocols give one member a central
 * role on purpose.
 */
export function relayLosses(checked: SystemUnderCheck): Finding[] {
  const { system, code, withFixes } = checked;
  const reported = new Set<number>();
  const findings: Finding[] = [];
  for (const routed of routedDeployments(system, checked, (candidate) => concerns(system, candidate))) {
    const { deployment } = routed;
    if (reported.has(deployment.index)) continue;
    const { losses } = lossesOf(routed);
    const [worst] = losses;
    if (worst === undefined) continue;
    reported.add(deployment.index);
    const search: FixSearch = (trials) =>
      trials.find(linkDirections(code, system, deployment, worst.sides, routed.model), (tried) =>
        isFixed(tried, checked, deployment.index),
      );
    findings.push(withFixes(search, (fixes) => findingOf(routed, worst, losses, fixes)));
  }
  return findings;
}

/** Whether some node that is no member may fail, and no requirement is about the network. */
function concerns(system: System, { deployment, protocol, model }: Omit<RoutedDeployment, 'facts'>): boolean {
  if (statesRoutes(protocol)) return false;
  const inside = new Set(deployment.members);
  return model.budgets.some((budget) => {
    if (budget.kind === 'outage')
      return (
        budget.count > 0 &&
        budget.zones.some((zone) => system.zones[zone]?.links || system.zones[zone]?.nodes.some((node) => !inside.has(node)))
      );
    return (budget.kind === 'crash' || budget.kind === 'omission') && budget.count > 0 && budget.nodes.some((node) => !inside.has(node));
  });
}

const memo = new BoundedMemo<{ readonly losses: readonly RelayLoss[] }>();

function lossesOf({ facts }: RoutedDeployment): { readonly losses: readonly RelayLoss[] } {
  const { system, deployment, family } = facts;
  const { members } = deployment;
  return memo.get(`${facts.networkContent}|${members}|${facts.content}`, facts.work(), (work) => {
    const graph = buildDuctedGraph(facts.carried);
    const cost = graph.nodeCount + graph.out.reduce((sum, targets) => sum + targets.length, 0);
    const inside = new Set(members);
    const selection = family.newSelection(stopped);
    const losses: RelayLoss[] = [];
    for (const node of articulationOf(facts).points) {
      if (inside.has(node) || !selection.canFail(node)) continue;
      work.spend(cost);
      losses.push({ relays: [node], zone: null, sides: sidesOf(graph, members, [node]) });
    }
    for (const zone of new Set(family.outageBudgets.flatMap(({ count, zones }) => (count > 0 ? zones : [])))) {
      const lost = system.zones[zone]?.nodes ?? [];
      const relays = lost.filter((node) => !inside.has(node));
      if (relays.length === 0 && !system.zones[zone]?.links) continue;
      work.spend(2 * cost);
      // Check whether the loss of the relays alone disconnects the surviving members.
      const down = new Set(lost);
      const left = members.filter((node) => !down.has(node));
      const sides = listSides(graph, markLive(graph, relays, [zone]), left);
      if (sides.length > 1) losses.push({ relays, zone, sides });
    }
    return { losses };
  });
}

function findingOf(
  { deployment, model, facts }: RoutedDeployment,
  worst: RelayLoss,
  losses: readonly RelayLoss[],
  fixes: Finding['fixes'] = [],
): Finding {
  const { system } = facts;
  const name = deploymentName(system, deployment);
  const [relay] = worst.relays;
  const what =
    worst.zone === null
      ? `\`${system.nodes[relay as number]?.name}\` fails`
      : `${zonesPhrase(system, [worst.zone])} fails and takes down ${relay === undefined ? 'its links' : listed(nodeNames(system, worst.relays))}`;
  const side = (nodes: readonly number[]): string => listed(nodeNames(system, nodes), 3);
  const [one, two] = separateSides(worst.sides) as [number[], number[]];
  const others = losses
    .slice(1)
    .map((loss) => (loss.zone === null ? nodeNames(system, loss.relays) : zoneNames(system, [loss.zone]))[0] as string);
  return {
    code: 'DS3301',
    severity: 'warning',
    span: deployment.nameSpan,
    message: `${name} splits if ${what}: no path is left between ${side(one.slice(0, 1))} and ${side(two.slice(0, 1))} (fault model \`${model.name}\`).`,
    why:
      `All messages between these members pass through ${worst.relays.length === 1 ? 'this relay' : 'these relays'}. No requirement covers that, because ` +
      '`crashed` and `faulty` count only members.',
    help:
      fixes[0] === undefined
        ? 'Add another path, such as a second relay that fails independently, or state in the protocol what must hold: `requires liveness available(…)` or `stays_connected`.'
        : `${fixes[0].title}, or state in the protocol what must hold: \`requires liveness available(…)\` or \`stays_connected\`.`,
    source: 'Menger 1927',
    notes: [
      `The remaining members split into: ${worst.sides.slice(0, 4).map(side).join(' | ')}${worst.sides.length > 4 ? ` and ${worst.sides.length - 4} more` : ''}.`,
      ...(others.length > 0 ? [`The same happens if ${listedOr(others)} fails.`] : []),
    ],
    labels: labelsOf(system, model, worst),
    witness: { kind: 'cut', nodes: nodeNames(system, worst.relays), sides: worst.sides.map((nodes) => nodeNames(system, nodes)) },
    fixes,
    numbers: { sides: worst.sides.length, members: deployment.members.length },
  };
}

function labelsOf(system: System, model: RoutedDeployment['model'], { relays, zone }: RelayLoss): Label[] {
  const labels: Label[] = [];
  const budget = model.budgets.find((known) =>
    zone === null
      ? stopped.includes(known.kind as 'crash') &&
        'countSpan' in known &&
        known.kind !== 'outage' &&
        known.count > 0 &&
        known.nodes.includes(relays[0] as number)
      : known.kind === 'outage' && known.count > 0 && known.zones.includes(zone),
  );
  if (budget !== undefined) labels.push({ span: budget.span, message: 'allows this fault' });
  const group = system.groups[system.nodes[relays[0] as number]?.group ?? -1];
  if (group !== undefined) labels.push({ span: group.nameSpan, message: 'relays messages between members' });
  return labels;
}

function isFixed(tried: System, checked: SystemUnderCheck, deployment: number): boolean {
  const ofIt = routedDeployments(tried, checked, (candidate) => candidate.deployment.index === deployment && concerns(tried, candidate));
  return ofIt.every((routed) => lossesOf(routed).losses.length === 0);
}
