import { formatDuration, formatRatio, roundTo } from '../../../base/units.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { exceeds } from '../../../language/model/distributions.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import { usesCores } from '../../../language/model/payloads.ts';
import type { System } from '../../../language/model/system.ts';
import type { WorkloadCall } from '../../../language/model/workload.ts';
import { declaredChance } from '../../../theory/probability/uptimes.ts';
import { reaches, requirementsUse } from '../../rules/gaps/fault-coverage.ts';
import { coreTime } from '../../wording/capacity-words.ts';
import { groupsAndNodes } from '../../wording/names.ts';
import { listLikelyFaults, listUncomparedCapacities, listUncoveredConditions } from './declared-gaps.ts';
import type { Gap } from './gap.ts';
import { listSlowTransfers, missingSizes } from './size-gaps.ts';
import { createConditionGap, findSurroundings, largest, linksBetween } from './surroundings.ts';

/** Up to this share of late messages, or of downtime, isn't worth a line. */
const everyday = 0.01;

/** The attributes of nodes, links and workloads that could change the verdict, but that no check takes into account. */
export function attributeGaps(system: System): Gap[] {
  return [
    ...listRunning(system).flatMap((deployment) => {
      const around = findSurroundings(system, deployment);
      const gaps =
        around &&
        listUncoveredConditions(around).flatMap(({ attribute, text, isMild }) =>
          isMild ? [] : createConditionGap(around, attribute, text),
        );
      const ofCores =
        around && usesCores(system) && around.protocol.timers.length > 0 ? [createConditionGap(around, 'cores', coreTime)] : [];
      return [...(gaps ?? []), ...ofCores, ...listSlowTransfers(system, deployment)];
    }),
    ...lateMessages(system),
    ...endlessWaits(system),
    ...system.deployments.flatMap((deployment) => listUncomparedCapacities(system, deployment)),
    ...missingSizes(system),
    ...listLikelyFaults(system, new Set(system.deployments.flatMap(({ members }) => members))),
  ];
}

/** What the results take for granted about the attributes of links and nodes. */
export function attributeAssumptions(system: System): string[] {
  const members = [...new Set(system.deployments.flatMap((deployment) => deployment.members))];
  return [...toleratedFaults(system), ...slowdownsWithoutCpu(system, members), ...unreliableNodes(system, members)];
}

/** Without `cpu`, a step takes no time, however slow the node is. */
function slowdownsWithoutCpu(system: System, members: readonly number[]): string[] {
  const budgets = system.faultModels.flatMap((model) => model.budgets);
  const slow = new Set(
    budgets.flatMap((budget) => (budget.kind === 'timing' && budget.count > 0 && budget.factor > 1 ? budget.nodes : [])),
  );
  const instant = members.filter((node) => slow.has(node) && !system.groups[system.nodes[node]?.group ?? -1]?.attributes.cpu);
  return instant.length === 0
    ? []
    : [`a slowdown of ${groupsAndNodes(system, instant)} only delays messages, because no \`cpu\` is declared`];
}

/** Members that are often down. DS3505 warns only if a fault budget is exceeded most of the time. */
export function unreliableNodes(
  system: System,
  members: readonly number[],
  hasGoal: boolean = requirementsUse(system.protocols, ['availability']),
): string[] {
  if (system.faultModels.length === 0 || hasGoal) return [];
  const downtimeOf = (node: number): number => declaredChance(system.groups[system.nodes[node]?.group ?? -1]?.attributes)?.down ?? 0;
  const unreliable = members.filter((node) => 1 - downtimeOf(node) < 1 - everyday);
  if (unreliable.length === 0) return [];
  const uptime = formatRatio(1 - largest(unreliable, downtimeOf));
  return [
    `no more nodes fail at once than a fault model allows, although the availability of ${groupsAndNodes(system, unreliable)} is as low as ${uptime}`,
  ];
}

/** The everyday link faults that library protocols are built for, although their requirements don't mention them. */
function toleratedFaults(system: System): string[] {
  const mild = listRunning(system)
    .flatMap((deployment) => findSurroundings(system, deployment) ?? [])
    .flatMap(listUncoveredConditions)
    .filter(({ isMild }) => isMild);
  return mild.length === 0 ? [] : [`the protocols tolerate ${joined([...new Set(mild.map(({ text }) => text))])}`];
}

/** Requirements and scenarios take `delay` at its word. Under `synchronous` timing, a late message is the error DS2104. */
function lateMessages(system: System): Gap[] {
  const { delay, model, span } = system.timing;
  if (delay === null || model !== 'partially_synchronous') return [];
  const everyone = system.nodes.map(({ index }) => index);
  const late = largest(linksBetween(system, everyone, everyone), ({ latency }) => exceeds(latency, delay));
  if (late <= everyday) return [];
  const text = `messages that take longer than the \`delay\` of ${formatDuration(delay)}, which ${formatRatio(roundTo(late, 2))} do on the slowest link`;
  return [{ gap: gapId('late-messages'), text, span: span ?? system.nameSpan }];
}

/** A client without `rate` and `timeout` never calls again once a request or an answer is lost. */
function endlessWaits(system: System): Gap[] {
  const budgets = system.faultModels.flatMap((model) => model.budgets).filter(({ kind }) => kind !== 'timing' && kind !== 'duplicate');
  const canHang = ({ rate, timeout, limit, targets }: WorkloadCall): boolean =>
    rate === null && timeout === null && limit === null && budgets.some((budget) => reaches(system, budget, new Set(targets)));
  return system.workloads.flatMap(({ name, calls }) => {
    const call = calls.find(canHang);
    if (call === undefined) return [];
    const text = `how long workload \`${name}\` waits after a fault, because \`${call.operation}\` has no \`timeout\` and a lost call blocks its client forever`;
    return [{ gap: gapId('endless-wait', [name]), text, span: call.span }];
  });
}
