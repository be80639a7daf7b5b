import { lostZones } from '../../analysis/fixes/fatal-failures.ts';
import { priceOf } from '../../analysis/fixes/prices.ts';
import { maxLocalLatency } from '../../analysis/fixes/regions.ts';
import { formatDuration } from '../../base/units.ts';
import { mean } from '../../language/model/distributions.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { Option } from './decision.ts';

/* The prices that only the user can agree to. */

/** The work limit for a price. */
const priceWork = { limit: 500_000 };

/** How the documentation of a parameter says that a larger value, or a later one of its list, makes writes wait. */
const slowerWrites = /\bPrice:\s+slower\s+writes/;

export function countConcessions(before: System, after: System): number {
  const isRisk = priceOf(before, after, true, priceWork)?.isRisk === true;
  const hasMoved = (node: number): boolean => {
    const { group, zone } = after.nodes[node] as System['nodes'][number];
    return !before.groups[group]?.placement.includes(zone);
  };
  const stretches = listStretches(before, after).filter(({ members }) => members.some(hasMoved));
  return Number(isRisk) + Number(lostZones(before, after) !== null) + listSlowedDeployments(before, after).length + stretches.length;
}

/** Completes "at the cost of …". The price of nodes is their number. */
export function describePrice(before: System, after: System, { isProposal, zones }: Option): string | null {
  const listZones = ({ nodes }: System): string => `${nodes.map(({ zone }) => zone)}`;
  if (listZones(before) === listZones(after))
    return priceOf(before, after, true, priceWork)?.text ?? (listSlowedDeployments(before, after).length > 0 ? 'slower writes' : null);
  const [stretch] = listStretches(before, after);
  if (stretch)
    return `round trips of up to ${formatDuration(2 * findLongestLink(after, stretch))} between the members of \`${stretch.called}\``;
  if (isProposal && zones) return 'calls and writes that cross regions';
  return lostZones(before, after) ?? (outgrows(before, after) ? 'more than twice the nodes' : null);
}

/** Whether a group has more than doubled, which often hides a flaw in the design. A node without a size is no group yet. */
export function outgrows(before: System, after: System): boolean {
  const sizes = new Map(before.groups.filter(({ sizeSpan }) => sizeSpan).map(({ name, size }) => [name, size]));
  return after.groups.some(({ name, size }) => size > 2 * (sizes.get(name) ?? size));
}

function listSlowedDeployments(before: System, after: System): Deployment[] {
  return after.deployments.filter(({ index, protocol, arguments: settings }) =>
    settings.some(({ value, span }, at) => {
      const { documentation = '', allowed, isDerived } = after.protocols[protocol]?.parameters[at] ?? {};
      const choices = allowed?.kind === 'list' ? allowed.items.map((item) => item.kind === 'literal' && item.value) : [];
      const rank = (each: unknown): number => (typeof each === 'string' ? choices.indexOf(each) : Number(each));
      return (
        (span !== null || isDerived) &&
        slowerWrites.test(documentation) &&
        rank(value) > rank(before.deployments[index]?.arguments[at]?.value)
      );
    }),
  );
}

/** The deployments whose members have moved far apart. */
function listStretches(before: System, after: System): Deployment[] {
  return after.deployments.filter((deployment) => {
    const old = before.deployments[deployment.index];
    return old && findLongestLink(after, deployment) > Math.max(maxLocalLatency, 2 * findLongestLink(before, old));
  });
}

/** The mean one-way latency between the farthest members, in ns. */
function findLongestLink({ network: { complete, kind, kinds, pairClass, classes } }: System, { members }: Deployment): number {
  const own = complete ? [...new Set(members.map((node) => kind[node] as number))] : [];
  const used = new Set(own.flatMap((from) => own.flatMap((to) => classes[pairClass[from * kinds + to] ?? -1] ?? [])));
  return Math.max(0, ...[...used].map(({ latency }) => mean(latency)));
}
