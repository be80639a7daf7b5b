import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { System } from '../../../language/model/system.ts';
import { coversUnsynced } from '../../facts/lost-disks.ts';

/** DS2014: `loses: unsynced` has no effect, because the affected protocols write everything to disk at once. */
export function ineffectiveLosses({ faultModels, deployments, protocols, zones }: System): Finding[] {
  return faultModels.flatMap(({ budgets }) =>
    budgets.flatMap((budget): Finding[] => {
      if (!('loses' in budget) || budget.loses !== 'unsynced') return [];
      const nodes = budget.kind === 'outage' ? budget.zones.flatMap((zone) => zones[zone]?.nodes ?? []) : budget.nodes;
      const affected = listRunning({ deployments }).filter(({ members }) => members.some((member) => nodes.includes(member)));
      const running = [...new Set(affected.flatMap(({ protocol }) => protocols[protocol] ?? []))];
      if (running.length === 0 || running.some(coversUnsynced)) return [];
      const names = listed(running.map(({ name, product }) => product?.name ?? name));
      const isProduct = running.some(({ product }) => product);
      return [
        {
          code: 'DS2014',
          severity: 'warning',
          span: budget.span,
          // The real server may well have a setting that delays its writes, which its model only reports as a risk.
          message: isProduct
            ? `\`loses: unsynced\` has no effect, because the model of ${names} doesn't distinguish synced from unsynced writes.`
            : `\`loses: unsynced\` has no effect: ${names} ${running.length > 1 ? 'have' : 'has'} no \`sync\`, so dsys assumes that every write reaches the disk at once.`,
          help: isProduct
            ? 'If your servers answer first, as some databases and queues do, say `loses: all`.'
            : "If your servers answer first, put `sync` after the `send` or `reply`. If you can't change the protocol, say `loses: all`.",
        },
      ];
    }),
  );
}
