import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { listLayersBelow, listRelays } from '../../../language/model/layers.ts';
import { accessOf } from '../../../language/model/network/access.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { spreadsOf } from '../../facts/spreads.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { talks } from './routed-deployments.ts';

/** Connections exist only in runs. The other checks judge the links, which connections can't improve on. */
export function connectionGaps({ system, notChecked }: SystemUnderCheck): Finding[] {
  for (const upper of system.deployments) {
    const below = listLayersBelow(system, upper);
    const [lower] = below;
    if (!lower) continue;
    notChecked(gapId('connections'), `whether \`${lower.called}\` keeps \`${upper.called}\` connected`, upper);
    const costs = listRelays(upper).length > 0 ? listRelayCosts(system, below) : [];
    if (costs.length === 0) continue;
    notChecked(gapId('relay-costs'), `how ${listed(costs)} at the relays of \`${lower.called}\` slow down \`${upper.called}\``, upper);
  }
  return [];
}

/** A run sends only the first copy of a flood, and no relay looks at it. */
function listRelayCosts(system: System, below: readonly Deployment[]): string[] {
  const isLimited = accessOf(system).isLimited || system.network.classes.some(({ bandwidth }) => bandwidth !== null);
  const validates = spreadsOf(system).some(({ deployment, takes }) => takes > 0 && below.includes(deployment));
  return [...(isLimited ? ['duplicates'] : []), ...(validates ? ['checks of each message'] : [])];
}

/** DS3305: a protocol uses every link, although all of its members keep connections. */
export function unusedLayers({ code, system }: SystemUnderCheck): Finding[] {
  const layers = system.deployments.filter(({ protocol }) => system.protocols[protocol]!.connects);
  if (layers.length === 0) return [];
  return listRunning(system).flatMap((upper): Finding | [] => {
    if (upper.over !== undefined || !talks(system.protocols[upper.protocol]!) || dialsByItself(system, upper)) return [];
    const lower = findHighest(system, layers, upper);
    if (!lower) return [];
    return {
      code: 'DS3305',
      severity: 'hint',
      span: upper.nameSpan,
      message: `\`${upper.called}\` uses every link, whatever connections \`${lower.called}\` has.`,
      why: 'So peer limits, lost boot nodes and eclipses never affect it.',
      help: `If its messages travel on those connections, write \`over ${lower.called}\` before \`on\`.`,
      labels: [{ span: lower.nameSpan, message: 'this keeps connections' }],
      fixes: proposeOver(code, upper, lower),
    };
  });
}

/** Whether it makes connections to any member, as opposed to choosing among its neighbors. */
function dialsByItself({ protocols }: System, { protocol, carriers }: Deployment): boolean {
  return protocols[protocol]!.connects !== undefined && carriers?.hasRouters !== false;
}

function findHighest(system: System, layers: readonly Deployment[], upper: Deployment): Deployment | undefined {
  const members = new Set(upper.members);
  const isFitting = (lower: Deployment): boolean =>
    (upper.carriers?.hasRouters !== false || dialsByItself(system, lower)) &&
    !listLayersBelow(system, lower).includes(upper) &&
    members.isSubsetOf(new Set(lower.members));
  const rank = (lower: Deployment): number => listLayersBelow(system, lower).length + Number(!dialsByItself(system, lower));
  return layers.filter(isFitting).sort((a, b) => rank(b) - rank(a))[0];
}

function proposeOver({ runs, uri }: SystemCode, upper: Deployment, lower: Deployment): NonNullable<Finding['fixes']> {
  const span = runs[upper.index]?.layerSlot;
  const isNamed = runs.filter(({ called }) => called === lower.called).length === 1;
  // The line of a part can't name the layers of a system.
  if (span?.uri !== uri || !isNamed || upper.called.includes('.')) return [];
  return [{ title: `Run \`${upper.called}\` over \`${lower.called}\``, edits: [{ span, text: ` over ${lower.called}` }] }];
}
